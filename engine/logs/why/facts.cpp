// The facts that can be asked about any case, and the way from a name to its function.

#include "logs/why/facts.h"

#include <cstdlib>
#include <map>

#include "base/text.h"
#include "json/did_you_mean.h"
#include "logs/lines/tables.h"
#include "logs/why/hearsay.h"

namespace raftarium::logs {

namespace {

using Takes = NamedFact::Takes;

constexpr TimeUs kCalmAgainUs = 120 * kSecondUs;  // a complaint that is not repeated for this long is over

// Whether any item of a list with commas passes the test.
template <class Test>
bool any_item(std::string_view list, const Test& test) {
  for (std::size_t at = 0; at <= list.size();) {
    const std::size_t end = std::min(list.find(',', at), list.size());
    if (test(list.substr(at, end - at))) return true;
    at = end + 1;
  }
  return false;
}

// Splits at the first mark. The second part is empty if there is none.
std::pair<std::string_view, std::string_view> split_at(std::string_view text, char mark) {
  const std::size_t at = std::min(text.find(mark), text.size());
  return {text.substr(0, at), text.substr(std::min(at + 1, text.size()))};
}

// Patterns are "kind", "kind/reason", "/reason" and "#sign".
bool matches(const Inquiry& in, const Event& event) {
  return any_item(in.argument, [&](std::string_view pattern) {
    if (pattern[0] == '#') return pattern.substr(1) == in.history.collection().sign(event);
    const auto [kind, reason] = split_at(pattern, '/');
    return (kind.empty() || kind == name_of(event.kind)) &&
           (reason.empty() || reason == name_of(event.reason));
  });
}

bool is_no_pattern(std::string_view pattern) {
  if (pattern.size() < 2 || pattern[0] == '#') return pattern.size() < 2;
  const auto [kind, reason] = split_at(pattern, '/');
  return (!kind.empty() && !kind_named(kind)) || (!reason.empty() && !reason_named(reason));
}

// Joins the matching lines of a time into one fact.
template <class Test>
std::optional<Fact> gather(const Inquiry& in, TimeUs from_us, TimeUs until_us, const Test& test) {
  std::optional<Fact> all;
  for (const Event& event : between(in.history, from_us, until_us)) {
    if (matches(in, event) && test(event)) join(all, fact_of(in.history, event));
  }
  return all;
}

std::optional<Fact> line_is(const Inquiry& in) {
  return holds(!in.about.lines.empty() && matches(in, in.event(in.about.lines.front())));
}

// Whether the line is by or about a member of the case.
bool concerns(const Inquiry& in, const Event& event) {
  return has_member(in.about.members, in.history.self(event)) ||
         has_member(in.about.members, in.history.peer(event));
}

std::optional<Fact> lines_near(const Inquiry& in) {
  return gather(in, in.about.from_us - kNearbyUs, in.about.until_us + kNearbyUs,
                [&](const Event& event) { return concerns(in, event); });
}
std::optional<Fact> lines_earlier(const Inquiry& in) {
  return gather(in, in.history.begin_us(), in.about.from_us - 1, [](const Event&) { return true; });
}
std::optional<Fact> lines_later(const Inquiry& in) {
  return gather(in, in.about.until_us + 1, in.history.end_us(), [](const Event&) { return true; });
}

// The time from the case to the next matching line, or to the end of the logs.
std::optional<Fact> time_until(const Inquiry& in) {
  const std::optional<Fact> end = lines_later(in);
  Fact time{{}, in.about.from_us, end ? end->from_us : in.history.end_us()};
  time.amount_us = time.until_us - time.from_us;
  time.goes_on = !end;
  time.bound = end ? Fact::Bound::Exact : Fact::Bound::AtLeast;
  return time;
}

std::optional<Fact> at_least(const Inquiry& in) {
  return holds(in.about.amount_us >= duration_in(in.argument));
}
std::optional<Fact> so_often(const Inquiry& in) { return holds(in.about.count >= number_in(in.argument)); }
std::optional<Fact> detail_is(const Inquiry& in) { return holds(lists(in.argument, in.about.detail)); }

// The members reached the others again, or found a leader, or went on for long without the complaint.
std::optional<Fact> is_over(const Inquiry& in) {
  const Fact& about = in.about;
  const auto mends = [&](const Event& event) {
    if (!has_member(about.members, in.history.self(event))) return false;
    if (about.others.empty()) return knows_leader(event);
    return is_heard(event.kind) && has_member(about.others, in.history.peer(event));
  };
  const auto goes_on = [&](std::uint32_t member) {
    return in.history.tells_of(member, about.until_us + kCalmAgainUs, in.history.end_us());
  };
  return holds(any_of(between(in.history, about.until_us + 1, in.history.end_us()), mends) ||
               (!about.members.empty() && all_of(about.members, goes_on)));
}

// It was over soon, as while a cluster or a pod starts.
std::optional<Fact> is_passing(const Inquiry& in) {
  return holds(in.about.until_us - in.about.from_us < 3 * kNearbyUs && is_over(in));
}

// The own logs of the other side show that it was down.
std::optional<Fact> others_were_down(const Inquiry& in) {
  return holds(any_of(in.about.others, [&](std::uint32_t other) {
    const Outage* outage = outage_of(in.chronicle, other, in.about.from_us);
    return outage != nullptr && outage->kind == Outage::Kind::Down && in.history.member(other).has_log();
  }));
}

std::optional<Fact> others_were_away(const Inquiry& in) {
  return holds(any_of(in.about.others, [&](std::uint32_t other) {
    return outage_of(in.chronicle, other, in.about.until_us) != nullptr;
  }));
}

// The member was paused at the time of its line. It then also reports slow syncs and late heartbeats.
std::optional<Fact> was_paused(const Inquiry& in) {
  return holds(!in.about.members.empty() &&
               is_paused(in.chronicle, in.about.members[0], in.about.from_us) &&
               is_paused(in.chronicle, in.about.members[0], in.about.until_us));
}

// The clock of one side was found to be wrong by a second or more.
std::optional<Fact> clock_was_corrected(const Inquiry& in) {
  const auto is_off = [&](std::uint32_t member) {
    return std::abs(in.history.member(member).offset_us) >= kSecondUs;
  };
  return holds(any_of(in.about.members, is_off) || any_of(in.about.others, is_off));
}

// The logs are too short for reigns and outages, so single complaints are all they can tell.
std::optional<Fact> is_fragment(const Inquiry& in) {
  const bool brief = in.history.end_us() - in.history.begin_us() < kNearbyUs;
  const bool starts = any_of(in.history.processes(), shows_start);
  return holds(in.chronicle.outages.empty() && (in.chronicle.reigns.empty() || (brief && !starts)));
}

// The cluster removed the member at this time, and it stayed removed.
std::optional<Fact> was_removed(const Inquiry& in, const std::vector<std::uint32_t>& members) {
  if (members.empty()) return std::nullopt;
  const Event* removal = last_of(
      between(in.history, in.history.begin_us(), in.about.until_us + kSecondUs), [&](const Event& event) {
        return is_one_of(event.kind, Kind::Removed, Kind::Added) && in.history.peer(event) == members[0];
      });
  if (removal == nullptr || removal->kind != Kind::Removed) return std::nullopt;
  // Consul removes a server that it cannot reach for a while, and adds it again later.
  const Membership last = membership_before(in.chronicle, members[0], in.history.end_us() + 1);
  if (last.since != nullptr && last.as != Membership::As::Nothing) return std::nullopt;
  return Fact{members, removal->time_us, in.about.until_us, 0, {index_of(in.history, removal)}};
}

// The member ended when it was removed, and was not started again.
std::optional<Fact> just_removed(const Inquiry& in) {
  std::optional<Fact> removal = was_removed(in, in.about.members);
  if (!removal || in.about.until_us - removal->from_us >= kNearbyUs) return std::nullopt;
  // After a restart, the member reads its removal again from its log.
  const auto& runs = in.history.member(in.about.members[0]).processes;
  const TimeUs started_us = runs.size() < 2 ? 0 : in.history.process(runs.back()).first_us;
  return started_us > in.about.from_us - kNearbyUs ? std::nullopt : removal;
}

// The other side still calls, although it was removed a while ago. Its last connections close by themselves.
std::optional<Fact> removed_caller(const Inquiry& in) {
  const std::optional<Fact> removal = was_removed(in, in.about.others);
  if (!removal || in.about.until_us <= removal->from_us + kBecauseUs) return std::nullopt;
  return Fact{in.about.others, in.about.from_us, in.about.until_us, 0, in.about.lines};
}

// The one member whose cluster id differs from that of several others. The details are its id and theirs.
std::optional<Fact> stranger(const Inquiry& in) {
  const Names& names = in.history.collection().names;
  std::map<std::uint32_t, Fact> suspects;
  for (const Event& event : in.history.events()) {
    if (event.reason != Reason::OtherCluster || in.history.peer(event) == kNobody) continue;
    Fact seen = fact_of(in.history, event);
    seen.other_detail = names.text(in.history.process(event).cluster);
    for (int side = 0; side < 2; ++side) {
      std::swap(seen.detail, seen.other_detail);
      if (const auto [known, first] = suspects.try_emplace(seen.members[0], seen); !first)
        known->second.join(seen);
      std::swap(seen.members, seen.others);
    }
  }
  std::erase_if(suspects, [](const auto& suspect) { return suspect.second.others.size() < 2; });
  return suspects.size() == 1 ? std::optional(suspects.begin()->second) : std::nullopt;
}

// A member of the case has an address at which other machines cannot reach it. The loopback address is fine if all
// members run on one machine, each with its own port.
std::optional<Fact> useless_address(const Inquiry& in) {
  const bool spread = any_of(in.history.members(), [&](const Member& member) {
    return !member.address.empty() && !is_loopback(member.address);
  });
  Fact found = in.about;
  found.members.clear();
  found.lines.clear();
  const auto check = [&](std::uint32_t member, const std::string& address, const Event& event) {
    const auto shares = [&](const Member& other) {
      return &other != &in.history.member(member) && other.address == address;
    };
    const bool useless =
        is_anywhere(address) || (is_loopback(address) && (spread || any_of(in.history.members(), shares)));
    if (!useless || has_member(found.members, member)) return;
    add_member(found.members, member);
    found.detail = address;
    if (in.history.member(member).name != address) found.other_detail = in.history.member(member).name;
    // Prefer a line that shows the address.
    const auto shows = [&](const Event& one) {
      return in.history.collection().text(one).find(address) != kNone;
    };
    const Event* best = first_of(between(in.history, event.time_us, event.time_us + kNearbyUs), shows);
    found.prove(index_of(in.history, best == nullptr ? &event : best));
  };
  const Names& names = in.history.collection().names;
  for (const Event& event :
       between(in.history, in.about.from_us - kNearbyUs, in.about.until_us + kNearbyUs)) {
    const std::uint32_t self = in.history.self(event);
    const std::uint32_t peer = in.history.peer(event);
    if (has_member(in.about.members, self))
      check(self,
            names.text(event.kind == Kind::Advertises ? event.detail : in.history.process(event).address),
            event);
    if (peer == kNobody || peer == self || !concerns(in, event) || is_heard(event.kind)) continue;
    const std::string& address = in.history.member(peer).address;
    check(peer, address.empty() ? in.history.member(peer).name : address, event);
  }
  for (const std::uint32_t member : in.about.members) add_member(found.others, member);
  return found.members.empty() ? std::nullopt : std::optional(found);
}

// The members with matching lines are at least half of the known voters, and no leader was elected afterwards.
std::optional<Fact> majority_says(const Inquiry& in) {
  const auto votes = [&](const Event& event) {
    return has_member(in.chronicle.voters, in.history.self(event));
  };
  std::optional<Fact> all = gather(in, in.history.begin_us(), in.history.end_us(), votes);
  if (!all || all->members.size() < 2 || all->members.size() * 2 < in.chronicle.voters.size())
    return std::nullopt;
  for (const std::uint32_t member : all->members) {
    const Event* last = last_of(in.history.events(), [&](const Event& event) {
      return in.history.self(event) == member && (matches(in, event) || knows_leader(event));
    });
    if (knows_leader(*last)) return std::nullopt;
  }
  const bool elected = any_of(between(in.history, all->until_us, in.history.end_us()), knows_leader);
  return elected ? std::nullopt : all;
}

// A member ignores a pre-vote as if it had a leader, although it has just said that it has none.
std::optional<Fact> pre_votes_ignored(const Inquiry& in) {
  std::map<std::uint32_t, const Event*> missing;  // by member, its last line about a missing leader
  for (const Event& event : between(in.history, in.about.from_us, in.about.until_us + in.timeout_us)) {
    const Event*& missed = missing[in.history.self(event)];
    if (is_one_of(event.kind, Kind::PreCandidate, Kind::NoLeader)) missed = &event;
    if (knows_leader(event) || event.kind == Kind::Follower) missed = nullptr;
    const bool ignores =
        event.kind == Kind::RefusedVote && event.reason == Reason::HasLeader && event.pre_vote;
    if (!ignores || missed == nullptr || missed->term != event.term || is_hashicorp(in.history, event))
      continue;
    if (!has_member(in.about.members, in.history.self(event))) continue;
    Fact fact = in.about;
    fact.lines = {index_of(in.history, &event), index_of(in.history, missed)};
    return fact;
  }
  return std::nullopt;
}

// A leader of hashicorp/raft waited for answers of the others, but no connection failed.
std::optional<Fact> only_late_answers(const Inquiry& in) {
  Inquiry failures = in;
  failures.argument = "peer_down";
  const auto failed = [&](const Event& event) {
    return concerns(in, event) && (!is_hashicorp(in.history, event) || event.duration_us == 0);
  };
  const std::optional<Fact> late = lines_near(failures);
  if (!late || late->amount_us > kNearbyUs) return std::nullopt;
  return gather(failures, in.about.from_us - kNearbyUs, in.about.until_us + kNearbyUs, failed)
             ? std::nullopt
             : late;
}

// The log of a candidate has only the entries that found a cluster: one per member, in the first term.
std::optional<Fact> never_joined(const Inquiry& in) {
  return holds(any_of(
      between(in.history, in.about.from_us, in.about.until_us + in.timeout_us), [&](const Event& event) {
        return event.kind == Kind::AskedVote && event.log.term == 1 &&
               event.log.index <= in.history.members().size() && event.term > 2 && concerns(in, event);
      }));
}

// The learners in the configuration of the case's line, if there are several. The others are its voters.
std::optional<Fact> learners(const Inquiry& in) {
  const std::uint32_t configuration =
      in.about.lines.empty() ? 0 : in.event(in.about.lines.front()).configuration;
  if (configuration == 0) return std::nullopt;
  Fact fact = in.about;
  const Configuration& told = in.history.collection().configurations[configuration - 1];
  fact.members = in.history.members_of(told.learners);
  fact.others = in.history.members_of(told.voters);
  return fact.members.size() > 1 ? std::optional(fact) : std::nullopt;
}

// Members whose logs do not cover the case. Also holds without members if only one is known.
std::optional<Fact> missing_logs(const Inquiry& in) {
  Fact missing;
  for (std::uint32_t member = 0; member < in.history.members().size(); ++member) {
    if (!in.history.member(member).is_client &&
        !in.history.tells_of(member, in.about.from_us - 3 * kNearbyUs, in.about.until_us + kSecondUs))
      missing.members.push_back(member);
  }
  return missing.members.empty() && in.history.members().size() > 1 ? std::nullopt : std::optional(missing);
}

std::optional<Fact> voters_are(const Inquiry& in) {
  return holds(in.chronicle.voters.size() == number_in(in.argument));
}

// The logs name so many members. There may be more.
std::optional<Fact> members_are(const Inquiry& in) {
  return holds(in.chronicle.voters.empty() && in.history.members().size() == number_in(in.argument));
}

// The cluster had one voter at this time, like a new one. Vault seals it after creating its keys.
std::optional<Fact> was_alone(const Inquiry& in) {
  const Event* last = last_of(between(in.history, in.history.begin_us(), in.about.from_us),
                              [](const Event& event) { return event.configuration != 0; });
  return holds(last != nullptr &&
               in.history.collection().configurations[last->configuration - 1].voters.size() == 1);
}

// All members use PreVote, as far as their logs show.
std::optional<Fact> has_pre_vote(const Inquiry& in) {
  const auto lacks = [](const Process& process) { return !process.pre_vote.value_or(true); };
  const auto asks = [](const Event& event) { return event.kind == Kind::PreCandidate || event.pre_vote; };
  return holds(!any_of(in.history.processes(), lacks) && any_of(in.history.events(), asks));
}

// Names the first reason why a request to shut down may be missing from the member's log. Empty if there is none.
std::string_view blind_spot(const History& history, std::uint32_t member, TimeUs ended_us) {
  const auto any = [&](const auto& test) { return any_process(history, member, test); };
  const auto reaches_back = [&](const Process& process) {
    return process.first_us + (shows_start(process) ? 0 : kFarewellUs) < ended_us;
  };
  if (!history.member(member).has_log()) return "no_log";
  if (history.program() == Dialect::Hashicorp && !tell_of_leaders(history)) return "errors_only";
  if (!any(reaches_back)) return "begins_late";
  if (any([](const Process& process) { return process.searched; })) return "filtered";
  // Even a short complete log contains more different lines.
  if (!any([](const Process& process) { return process.sentences.back() != 0; })) return "few_lines";
  const bool mixed = any([](const Process& process) { return process.mixed; });
  return mixed && history.collection().untold > 0 ? "mixed" : "";
}

std::optional<Fact> may_hide_stop(const Inquiry& in) {
  if (in.about.members.empty()) return std::nullopt;
  const std::string_view spot = blind_spot(in.history, in.about.members[0], in.about.from_us);
  return holds(!spot.empty() && (in.argument == "any" || lists(in.argument, spot)));
}

std::optional<Fact> lines_are_cut(const Inquiry& in) { return holds(in.history.collection().cut > 0); }
std::optional<Fact> are_filtered(const Inquiry& in) {
  return holds(any_of(in.history.processes(), [](const Process& process) { return process.searched; }));
}
std::optional<Fact> show_winners(const Inquiry& in) { return holds(tell_of_leaders(in.history)); }
std::optional<Fact> is_own_program(const Inquiry& in) { return holds(is_generic(in.history.program())); }
std::optional<Fact> the_case(const Inquiry& in) { return in.about; }
std::optional<Fact> still_goes_on(const Inquiry& in) { return holds(in.about.goes_on); }
std::optional<Fact> the_timeout(const Inquiry& in) { return Fact{{}, 0, 0, in.timeout_us}; }
std::optional<Fact> has_others(const Inquiry& in) { return holds(!in.about.others.empty()); }
std::optional<Fact> leader_at_end(const Inquiry& in) {
  const Reign* leader = leader_at(in.chronicle, in.about.until_us);
  return leader == nullptr ? std::nullopt : std::optional(Fact{{leader->member}});
}
std::optional<Fact> last_leader(const Inquiry& in) {
  if (in.chronicle.reigns.empty()) return std::nullopt;
  return Fact{{in.chronicle.reigns.back().member}};
}

// The Raft group, if the product has many: "region 12".
std::optional<Fact> the_group(const Inquiry& in) {
  const std::string& word = products()[in.history.product()].group_word;
  if (word.empty() || is_one_of(in.history.group(), Names::Id{0}, kNobody)) return std::nullopt;
  Fact group;
  group.detail = word + ' ' + in.history.text(in.history.group());
  return group;
}

constexpr NamedFact kFactsOfAnyCase[] = {
    {"case", the_case},
    {"is", line_is, Takes::Lines},
    {"near", lines_near, Takes::Lines},
    {"earlier", lines_earlier, Takes::Lines},
    {"later", lines_later, Takes::Lines},
    {"time_until", time_until, Takes::Lines},
    {"majority_says", majority_says, Takes::Lines},
    {"at_least", at_least, Takes::Duration},
    {"times", so_often, Takes::Number},
    {"voters", voters_are, Takes::Number},
    {"members", members_are, Takes::Number},
    {"detail_is", detail_is, Takes::Words},
    {"may_hide_stop", may_hide_stop, Takes::Words},
    {"goes_on", still_goes_on},
    {"over", is_over},
    {"passing", is_passing},
    {"others_were_down", others_were_down},
    {"others_were_away", others_were_away},
    {"paused", was_paused},
    {"clock_was_corrected", clock_was_corrected},
    {"only_late_answers", only_late_answers},
    {"never_joined", never_joined},
    {"learners", learners},
    {"unreached", has_others},
    {"leader_at_end", leader_at_end},
    {"fragment", is_fragment},
    {"just_removed", just_removed},
    {"removed_caller", removed_caller},
    {"stranger", stranger},
    {"useless_address", useless_address},
    {"pre_votes_ignored", pre_votes_ignored},
    {"missing_logs", missing_logs},
    {"was_alone", was_alone},
    {"pre_vote", has_pre_vote},
    {"lines_are_cut", lines_are_cut},
    {"filtered", are_filtered},
    {"show_winners", show_winners},
    {"own_program", is_own_program},
    {"group", the_group},
    {"timeout", the_timeout},
    {"last_leader", last_leader},
};

const NamedFact* fact_named(std::span<const NamedFact> facts, std::string_view name) {
  return first_of(facts, [&](const NamedFact& fact) { return name == fact.name; });
}

}  // namespace

void Fact::prove(EventIndex line) {
  if (line != kNoEvent && !is_in(lines, line) && lines.size() < kMostEvidence) lines.push_back(line);
}

void Fact::join(const Fact& more) {
  for (const std::uint32_t member : more.members) add_member(members, member);
  for (const std::uint32_t member : more.others) add_member(others, member);
  from_us = std::min(from_us, more.from_us);
  until_us = std::max(until_us, more.until_us);
  count += more.count;
  goes_on = goes_on || more.goes_on;
  if (detail.empty()) detail = more.detail;
  if (other_detail.empty()) other_detail = more.other_detail;
  const bool worse = more.amount_us > amount_us;
  const std::vector<EventIndex> rest = worse ? std::exchange(lines, more.lines) : more.lines;
  for (const EventIndex line : rest) prove(line);
  if (!worse) return;
  amount_us = more.amount_us;
  bound = more.bound;
}

Fact fact_of(const History& history, const Event& event) {
  Fact fact{{history.self(event)},
            event.time_us,
            event.until_us,
            std::abs(event.duration_us),
            {index_of(history, &event)}};
  add_member(fact.others, history.peer(event));
  fact.count = event.times;
  fact.number = event.log.index;
  fact.other_number = event.other_log.index;
  fact.detail = history.text(event.detail);
  if (history.leader(event) != kNobody) fact.other_detail = history.member(history.leader(event)).name;
  return fact;
}

Fact fact_of(const Outage& outage) {
  Fact fact{outage.members, outage.from_us, outage.until_us, outage.until_us - outage.from_us,
            outage.signs};
  fact.goes_on = !outage.came_back;
  if (!outage.came_back) fact.bound = Fact::Bound::AtLeast;
  if (!outage.is_beginning_seen()) fact.bound = Fact::Bound::AtMost;
  return fact;
}

bool lists(std::string_view words, std::string_view word) {
  return any_item(words, [&](std::string_view item) { return item == word; });
}

bool tell_of_leaders(const History& history) {
  const auto any = [&](auto... kinds) {
    return any_of(history.events(), [&](const Event& event) { return is_one_of(event.kind, kinds...); });
  };
  // A log filtered by a word that timeouts and candidacies share would also show the leader's lines.
  return is_generic(history.program()) ||
         any(Kind::Leader, Kind::Follows, Kind::Follower, Kind::NoLeader, Kind::CannotStand) ||
         (any(Kind::TimedOut) && any(Kind::Candidate, Kind::PreCandidate));
}

std::optional<Fact> ask(Inquiry inquiry, std::string_view question) {
  const auto [name, argument] = split_at(question, ':');
  inquiry.argument = argument;
  const NamedFact* fact = fact_named(kFactsOfAnyCase, name);
  if (fact == nullptr && inquiry.reign != nullptr) fact = fact_named(facts_of_falls(), name);
  if (fact == nullptr && inquiry.outage != nullptr) fact = fact_named(facts_of_outages(), name);
  return fact == nullptr ? std::nullopt : fact->find(inquiry);
}

std::string check_question(std::string_view question) {
  const auto [name, argument] = split_at(question, ':');
  std::vector<std::string> known;
  for (const auto facts :
       {std::span<const NamedFact>(kFactsOfAnyCase), facts_of_falls(), facts_of_outages()}) {
    for (const NamedFact& fact : facts) known.emplace_back(fact.name);
    const NamedFact* fact = fact_named(facts, name);
    if (fact == nullptr) continue;
    static constexpr const char* kExpected[] = {"no argument", "lines such as peer_down/refused or #sign",
                                                "a duration such as 1s", "a number", "words"};
    const bool valid[] = {argument.empty(), !any_item(argument, is_no_pattern),
                          duration_in(argument).has_value(), number_in(argument).has_value(),
                          !argument.empty()};
    const auto takes = static_cast<std::size_t>(fact->takes);
    return valid[takes]
               ? ""
               : base::text("the fact ", name, " expects ", kExpected[takes], ", got \"", argument, '"');
  }
  return base::text("unknown fact \"", name, '"', json::did_you_mean(name, known));
}

std::string check_condition(std::string_view condition) {
  for (const std::string_view fact : split(condition, " or ")) {
    if (std::string mistake = check_question(fact.substr(fact.starts_with('!') ? 1 : 0)); !mistake.empty())
      return mistake;
  }
  return {};
}

}  // namespace raftarium::logs

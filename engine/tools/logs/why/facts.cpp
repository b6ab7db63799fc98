// The facts that can be asked about any case, and the way from a name to its function.

#include "logs/why/facts.h"

#include <cstdlib>
#include <map>
#include <set>

#include "base/text.h"
#include "json/did_you_mean.h"
#include "logs/lines/tables.h"
#include "logs/why/liveness_evidence.h"

namespace raftarium::logs {

namespace {

using Takes = NamedFact::Takes;

// The events of the case, and those within an election timeout after it.
std::span<const Event> during(In in) {
  return in.history.between(in.about.from_us, in.about.until_us + in.history.timeout_us());
}

// The case with its sides exchanged, if its lines name a peer.
Answer other_side(In in) {
  Fact fact = in.about;
  std::swap(fact.members, fact.others);
  return holds(!fact.members.empty(), fact);
}

// The last change of the configuration comes after the case, and lists the other side.
Answer listed_later(In in) {
  const Event* last = in.history.last_configuration(in.history.end_us() + 1);
  if (last == nullptr || !last->is(Kind::Configuration) || last->time_us < in.about.until_us)
    return std::nullopt;
  const auto is_listed = [&](MemberId member) {
    return contains(in.history.voters(*last), member) || contains(in.history.learners(*last), member);
  };
  return holds(any_of(in.about.others, is_listed), {{}, last->time_us, last->time_us, 0, {last}});
}

// Any member of hashicorp/raft gives an address such as [::]:8201 as its own. That is the detail.
Answer wildcard_address(In in) {
  const Process* found = first_of(in.history.processes(), [&](const Process& process) {
    return process.dialect == Dialect::Hashicorp && is_anywhere(in.history.text(process.address));
  });
  return found == nullptr ? Answer() : Fact{.detail = in.history.text(found->address)};
}

// The clock of one side was found to be wrong by a second or more.
Answer clock_was_corrected(In in) {
  const auto is_off = [&](MemberId member) {
    return std::abs(in.history.member(member).offset_us) >= kSecondUs;
  };
  return holds(any_of(in.about.members, is_off) || any_of(in.about.others, is_off));
}

// The case's member reaches none of the other members, of which there are several.
Answer reaches_none(In in) {
  const auto is_listed = [&](MemberId member) {
    return in.history.member(member).is_client || contains(in.about.members, member) ||
           contains(in.about.others, member);
  };
  return holds(in.about.others.size() > 1 && all_of(in.history.everyone(), is_listed));
}

// The peer of the case's line leads in a lower term than its writer has, and no later leader is known. The numbers are
// the terms of the writer and the peer.
Answer outranks_leader(In in) {
  const LeaderTerm* leader = leader_at(in.chronicle, in.about.until_us);
  if (leader == nullptr || !contains(in.about.others, leader->member)) return std::nullopt;
  if (leader->ending != Ending::GoesOn && !leader->begun->is(Kind::LowerTerm)) return std::nullopt;
  Fact fact = in.about;
  fact.number = fact.lines[0]->term;
  fact.other_number = fact.lines[0]->other_term;
  return holds(is_one_of(leader->term, 0U, fact.other_number), fact);
}

// The writer of the case's line still led in the same term several election timeouts later.
Answer keeps_leading(In in) {
  const TimeUs later_us = in.about.until_us + 3 * in.history.timeout_us();
  const LeaderTerm* leader = leader_at(in.chronicle, later_us);
  return holds(leader != nullptr && contains(in.about.members, leader->member) &&
               leader->from_us <= in.about.until_us && leader->ending != Ending::HandedOver &&
               in.history.tells_of(leader->member, later_us));
}

// The cluster removed the member at this time, and it stayed removed.
Answer was_removed(In in, const MemberList& members) {
  if (members.empty()) return std::nullopt;
  const Event* removal = last_of(in.history.until(in.about.until_us + kSecondUs), [&](const Event& event) {
    return event.is(Kind::Removed, Kind::Added) && event.peer == members[0];
  });
  if (removal == nullptr || removal->kind != Kind::Removed) return std::nullopt;
  // Consul removes a server that it cannot reach for a while, and adds it again later.
  const Membership last = membership_before(in.chronicle, members[0], in.history.end_us() + 1);
  if (last.since != nullptr && last.as != Membership::As::Nothing) return std::nullopt;
  return Fact{members, removal->time_us, in.about.until_us, 0, {removal}};
}

// The removed members that do not run when the logs end.
Answer removed_members(In in) {
  MemberList removed;
  for (const Outage& outage : in.chronicle.outages) {
    if (outage.came_back) continue;
    for (const MemberId member : outage.members) {
      if (is_removed(in.history, in.chronicle, member)) add_member(removed, member);
    }
  }
  return holds(!removed.empty(), {removed});
}

// The cluster has removed the case's member by the end of the logs.
Answer stays_removed(In in) {
  return holds(!in.about.members.empty() && is_removed(in.history, in.chronicle, in.about.members[0]));
}

// The member ended when it was removed, and was not started again.
Answer just_removed(In in) {
  Answer removal = was_removed(in, in.about.members);
  if (!removal || in.about.until_us - removal->from_us >= kNearbyUs) return std::nullopt;
  // After a restart, the member reads its removal again from its log.
  const auto& runs = in.history.member(in.about.members[0]).processes;
  const TimeUs started_us = runs.size() < 2 ? 0 : in.history.process(runs.back()).first_us;
  return started_us > in.about.from_us - kNearbyUs ? std::nullopt : removal;
}

// The other side still calls, although it was removed a while ago. Its last connections close by themselves.
Answer removed_caller(In in) {
  const Answer removal = was_removed(in, in.about.others);
  if (!removal || in.about.until_us <= removal->from_us + kBecauseUs) return std::nullopt;
  return Fact{in.about.others, in.about.from_us, in.about.until_us, 0, in.about.lines};
}

// The one member whose cluster id differs from that of several others. The details are its id and theirs.
Answer stranger(In in) {
  std::map<MemberId, Fact> suspects;
  for (const Event& event : in.history.events()) {
    if (event.reason != Reason::OtherCluster || event.peer == kNobody) continue;
    Fact seen = fact_of(in.history, event);
    seen.other_detail = in.history.text(in.history.process(event).cluster);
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
Answer useless_address(In in) {
  const bool spread = any_of(in.history.members(), [&](const Member& member) {
    return !member.address.empty() && !is_loopback(member.address);
  });
  Fact found = in.about;
  found.members.clear();
  found.lines.clear();
  const auto check = [&](MemberId member, const std::string& address, const Event& event) {
    const auto shares = [&](const Member& other) {
      return &other != &in.history.member(member) && other.address == address;
    };
    const bool useless =
        is_anywhere(address) || (is_loopback(address) && (spread || any_of(in.history.members(), shares)));
    if (!useless || contains(found.members, member)) return;
    add_member(found.members, member);
    found.detail = address;
    if (in.history.member(member).name != address) found.other_detail = in.history.member(member).name;
    // Prefer a line that shows the address.
    const auto shows = [&](const Event& one) {
      return in.history.collection().text(one).contains(address);
    };
    const Event* best = first_of(in.history.between(event.time_us, event.time_us + kNearbyUs), shows);
    found.prove(best == nullptr ? &event : best);
  };
  for (const Event& event : nearby(in)) {
    const Names::Id own = event.is(Kind::Advertises) ? event.detail : in.history.process(event).address;
    if (contains(in.about.members, event.self)) check(event.self, in.history.text(own), event);
    if (!has_peer(event) || !concerns(in.about.members, event) || is_heard(event)) continue;
    const Member& peer = in.history.member(event.peer);
    check(event.peer, peer.address.empty() ? peer.name : peer.address, event);
  }
  add_members(found.others, in.about.members);
  return holds(!found.members.empty(), found);
}

// A member of hashicorp/raft runs at another address than before, and has sought a leader ever since. The details are
// the new address and the old one.
Answer moved(In in) {
  if (in.about.lines.empty() || !is_hashicorp(*in.about.lines[0])) return std::nullopt;
  const Event& line = *in.about.lines[0];
  const std::vector<std::uint32_t>& runs = in.history.member(line.self).processes;
  if (runs.size() < 2 || runs.back() != line.process) return std::nullopt;
  const Names::Id now = in.history.process(line).address;
  const Names::Id before = in.history.process(runs.front()).address;
  const auto is_real = [&](Names::Id address) {
    return address != 0 && !is_anywhere(in.history.text(address));
  };
  if (now == before || !is_real(now) || !is_real(before)) return std::nullopt;
  const auto settles = [&](const Event& event) {
    return event.self == line.self && (knows_leader(event) || event.is(Kind::Follower));
  };
  Fact fact = in.about;
  fact.others.clear();
  // In anonymised logs, both addresses read as the member's name.
  if (in.history.text(now) != in.history.text(before)) {
    fact.detail = in.history.text(now);
    fact.other_detail = in.history.text(before);
  }
  return holds(!any_of(in.history.since(line.time_us), settles), fact);
}

// A member ignores a pre-vote as if it had a leader, although it has just said that it has none.
Answer pre_votes_ignored(In in) {
  std::map<MemberId, const Event*> missing;  // by member, its last line about a missing leader
  for (const Event& event : during(in)) {
    const Event*& missed = missing[event.self];
    if (event.is(Kind::PreCandidate, Kind::NoLeader)) missed = &event;
    if (knows_leader(event) || event.is(Kind::Follower)) missed = nullptr;
    const bool ignores = event.is(Kind::RefusedVote) && event.reason == Reason::HasLeader && event.pre_vote;
    if (!ignores || missed == nullptr || missed->term != event.term || is_hashicorp(event)) continue;
    if (!contains(in.about.members, event.self)) continue;
    Fact fact = in.about;
    fact.lines = {&event, missed};
    return fact;
  }
  return std::nullopt;
}

// A leader of hashicorp/raft waited for answers of the others, but no connection failed.
Answer only_late_answers(In in) {
  const auto failed = [&](const Event& event) {
    return event.is(Kind::PeerDown) && concerns(in.about.members, event) &&
           (!is_hashicorp(event) || event.duration_us == 0);
  };
  const Answer late = ask(in, "near:peer_down");
  return late && late->amount_us <= kNearbyUs && !any_of(nearby(in), failed) ? late : std::nullopt;
}

// The log of a candidate has only the entries that found a cluster: one per member, in the first term. No leader of
// etcd has that term. The number is the candidate's term.
Answer never_joined(In in) {
  const bool is_etcd = in.history.product() == product_named("etcd");
  const Event* request = last_of(nearby(in), [&](const Event& event) {
    return event.is(Kind::AskedVote) && event.log.term == 1 && event.term > 2 &&
           (is_etcd || event.log.index <= in.history.members().size()) &&
           contains(in.about.members, event.self);
  });
  return request == nullptr ? Answer() : Fact{.number = request->term};
}

// The voters that had not answered when an election of the case's members failed.
Answer silent_voters(In in) {
  MemberList silent;
  for (const Event& event : during(in)) {
    if (contains(in.about.members, event.self) && event.is(Kind::TimedOut))
      add_members(silent, in.history.members_of(in.history.collection().configuration(event).silent));
  }
  return holds(!silent.empty(), {silent});
}

// A member of etcd started in the first term, although it had known a leader in a later one. The number is that term.
Answer began_anew(In in) {
  const Event* led = nullptr;
  for (const Event& event : in.history.until(in.about.until_us + kNearbyUs)) {
    if (!contains(in.about.members, event.self) || event.dialect != Dialect::Etcd) continue;
    if (knows_leader(event) && event.term > 1) led = &event;
    const bool is_first = event.is(Kind::Follower) && event.term == 1 && event.time_us >= in.about.from_us;
    if (led == nullptr || !is_first || event.process == led->process) continue;
    return Fact{.members = {event.self},
                .from_us = event.time_us,
                .until_us = event.time_us,
                .lines = {&event, led},
                .number = led->term};
  }
  return std::nullopt;
}

// The learners in the configuration of the case's line, if there are several. The others are its voters.
Answer learners(In in) {
  if (in.about.lines.empty()) return std::nullopt;
  Fact fact = in.about;
  fact.members = in.history.learners(*fact.lines.front());
  fact.others = in.history.voters(*fact.lines.front());
  return holds(fact.members.size() > 1, fact);
}

// Members whose logs do not cover the case. Also holds without members if only one is known.
Answer missing_logs(In in) {
  const MemberList missing = filtered(in.history.everyone(), [&](MemberId member) {
    return !in.history.member(member).is_client &&
           !in.history.tells_of(member, in.about.from_us - 3 * kNearbyUs, in.about.until_us + kSecondUs);
  });
  return holds(!missing.empty() || in.history.members().size() < 2, {missing});
}

// The cluster has at least so many members, and the logs show no more.
Answer members_are(In in) {
  return holds(!in.chronicle.size.is_exact && in.chronicle.size.members == number_in(in.argument));
}

// A line shows that the cluster has exactly so many voters.
Answer voters_are(In in) {
  return holds(in.chronicle.size.is_exact && in.chronicle.voters.size() == number_in(in.argument));
}

// The cluster had one voter at this time, like a new one. Vault seals it after creating its keys.
Answer was_alone(In in) {
  const Event* last = in.history.last_configuration(in.about.from_us);
  return holds(last != nullptr && in.history.collection().configuration(*last).voters.size() == 1);
}

// Connections were made and then closed. None was refused or timed out, so the addresses and ports are reachable.
Answer only_closed(In in) {
  bool closed = false;
  for (const Event& event : nearby(in)) {
    if (!event.is(Kind::PeerDown) || event.reason == Reason::None || !concerns(in.about.members, event))
      continue;
    if (event.reason != Reason::Closed) return std::nullopt;
    closed = true;
  }
  return holds(closed);
}

Answer only_connected(In in) {
  return holds(fail_after_connecting(in.history, in.about.members, in.about.from_us, in.about.until_us));
}

// The members that rejected a vote request of the case, by their own logs or by the candidate's.
MemberList rejecting_voters(In in) {
  MemberList voters = ask(in, "about:refused_vote").value_or(Fact()).members;
  add_members(voters, ask(in, "by:got_refusal").value_or(Fact()).others);
  return voters;
}

// Those of them that do not give the candidate's older log as their reason.
Answer other_rejections(In in) {
  const MemberList ahead = ask(in, "about:refused_vote/older_log").value_or(Fact()).members;
  const MemberList rest =
      filtered(rejecting_voters(in), [&](MemberId one) { return !contains(ahead, one); });
  return holds(!rest.empty(), {rest});
}

// The members that were asked for their vote, and that no line shows to have granted or rejected it.
Answer withheld_votes(In in) {
  MemberList answered = rejecting_voters(in);
  add_members(answered, ask(in, "by:got_vote").value_or(Fact()).others);
  add_members(answered, ask(in, "about:cast_vote").value_or(Fact()).members);
  const MemberList rest = filtered(ask(in, "by:asked_vote").value_or(Fact()).others,
                                   [&](MemberId one) { return !contains(answered, one); });
  return holds(!rest.empty(), {rest});
}

// A member has met more new terms than a cluster's first election and one split vote explain.
Answer rising_terms(In in) {
  std::map<MemberId, std::set<std::uint64_t>> terms;
  for (const Event& event : in.history.events()) {
    if (!event.is(Kind::HigherTerm)) continue;
    terms[event.self].insert(event.other_term);
    if (terms[event.self].size() > 2) return fact_of(in.history, event);
  }
  return std::nullopt;
}

// Members missed the leader or started an election during a leader term. One that has just started does not count.
Answer missed_leader(In in) {
  const TimeUs margin_us = 2 * in.history.timeout_us();
  Answer all;
  MemberList led;  // the members that have known a leader
  for (const Event& event : in.history.events()) {
    if (knows_leader(event)) add_member(led, event.self);
    if (!event.is(Kind::TimedOut, Kind::PreCandidate, Kind::Candidate, Kind::LostLeader)) continue;
    const LeaderTerm* leader_term = leader_at(in.chronicle, event.time_us);
    if (leader_term == nullptr || event.time_us < leader_term->from_us + margin_us ||
        (leader_term->ending != Ending::GoesOn && event.time_us > leader_term->until_us - margin_us))
      continue;
    if (contains(led, event.self) || !shows_start(in.history.process(event)))
      join(all, fact_of(in.history, event));
  }
  return all;
}

// The case's line is about an attempt to connect, as Go reports it.
Answer while_dialing(In in) {
  return holds(!in.about.lines.empty() &&
               in.history.collection().text(*in.about.lines[0]).contains("dial "));
}

// One of the case's lines contains these words, which are in lower case.
Answer quotes(In in) {
  return holds(any_of(in.about.lines, [&](const Event* line) {
    return has_word(in.history.collection().text(*line), in.argument);
  }));
}

// The port at which the member of an outage, or else the other side of the case, listens for its peers.
Answer peer_port(In in) {
  const MemberList& peers = in.outage != nullptr ? in.outage->members : in.about.others;
  if (peers.size() != 1) return std::nullopt;
  const std::string& address = in.history.member(peers[0]).address;
  const auto port = number_in(std::string_view(address).substr(address.rfind(':') + 1));
  return holds(port.has_value(), {.number = port.value_or(0)});
}

// Names the first reason why a request to shut down may be missing from the member's log. Empty if there is none.
std::string_view blind_spot(const History& history, MemberId member, TimeUs ended_us) {
  const auto any = [&](const auto& test) { return any_process(history, member, test); };
  const auto reaches_back = [&](const Process& process) {
    return process.first_us + (shows_start(process) ? 0 : kFarewellUs) < ended_us;
  };
  if (!history.member(member).has_log()) return "no_log";
  if (history.program() == Dialect::Hashicorp && !tell_of_leaders(history)) return "errors_only";
  if (!any(reaches_back)) return "begins_late";
  if (any(&Process::searched)) return "filtered";
  // Even a short complete log contains more different lines.
  if (!any([](const Process& process) { return process.sentences.back() != 0; })) return "few_lines";
  return any(&Process::mixed) && history.collection().untold > 0 ? "mixed" : "";
}

Answer may_hide_stop(In in) {
  if (in.about.members.empty()) return std::nullopt;
  const std::string_view spot = blind_spot(in.history, in.about.members[0], in.about.from_us);
  return holds(!spot.empty() && (in.argument == "any" || lists(in.argument, spot)));
}

Answer leader_at_end(In in) {
  const LeaderTerm* leader = leader_at(in.chronicle, in.about.until_us);
  return leader == nullptr ? Answer() : Fact{{leader->member}};
}

// The others are its chosen successor, if it transferred leadership.
Answer last_leader(In in) {
  if (in.chronicle.leader_terms.empty()) return std::nullopt;
  const LeaderTerm& last = in.chronicle.leader_terms.back();
  Fact fact{{last.member}};
  if (last.ending == Ending::HandedOver) add_member(fact.others, last.other);
  return fact;
}

// The writer of the case's line had begun to leave the cluster.
Answer was_leaving(In in) {
  const Event* leave = in.about.lines.empty() ? nullptr : leave_before(in.history, *in.about.lines[0]);
  return leave == nullptr ? Answer() : fact_of(in.history, *leave);
}

// The Raft group, if the product has many: "region 12".
Answer the_group(In in) {
  const std::string& word = products()[in.history.product()].group_word;
  if (word.empty() || is_one_of(in.history.group(), Names::Id{0}, kNobody)) return std::nullopt;
  return Fact{.detail = word + ' ' + in.history.text(in.history.group())};
}

// A member of the case has only its Raft id as its name, which means nothing without its group.
Answer named_by_id(In in) {
  return holds(any_of(in.about.members, [&](MemberId member) {
    return all_of(in.history.member(member).name, is_hex_digit);
  }));
}

constexpr NamedFact kFactsOfAnyCase[] = {
    {"case", [](In in) { return Answer(in.about); }},
    {"at_least", [](In in) { return holds(in.about.amount_us >= duration_in(in.argument)); },
     Takes::Duration},
    {"times", [](In in) { return holds(in.about.count >= number_in(in.argument)); }, Takes::Number},
    {"voters", voters_are, Takes::Number},
    {"members", members_are, Takes::Number},
    {"detail_is", [](In in) { return holds(lists(in.argument, in.about.detail)); }, Takes::Words},
    {"may_hide_stop", may_hide_stop, Takes::Words},
    {"goes_on", [](In in) { return holds(in.about.goes_on); }},
    {"clock_was_corrected", clock_was_corrected},
    {"only_late_answers", only_late_answers},
    {"never_joined", never_joined},
    {"began_anew", began_anew},
    {"learners", learners},
    {"unreached", [](In in) { return holds(!in.about.others.empty()); }},
    {"names_itself", [](In in) { return holds(in.about.others == in.about.members); }},
    {"was_leaving", was_leaving},
    {"leader_at_end", leader_at_end},
    {"reaches_none", reaches_none},
    {"outranks_leader", outranks_leader},
    {"keeps_leading", keeps_leading},
    {"silent_voters", silent_voters},
    {"quotes", quotes, Takes::Words},
    {"removed_members", removed_members},
    {"stays_removed", stays_removed},
    {"just_removed", just_removed},
    {"removed_caller", removed_caller},
    {"stranger", stranger},
    {"useless_address", useless_address},
    {"wildcard_address", wildcard_address},
    {"other_side", other_side},
    {"listed_later", listed_later},
    {"moved", moved},
    {"pre_votes_ignored", pre_votes_ignored},
    {"missing_logs", missing_logs},
    {"was_alone", was_alone},
    {"pre_vote", [](In in) { return holds(in.chronicle.uses_pre_vote); }},
    {"withheld_votes", withheld_votes},
    {"rejected", [](In in) { return holds(!rejecting_voters(in).empty()); }},
    {"other_rejections", other_rejections},
    {"only_closed", only_closed},
    {"only_connected", only_connected},
    {"missed_leader", missed_leader},
    {"rising_terms", rising_terms},
    {"while_dialing", while_dialing},
    {"peer_port", peer_port},
    {"lines_are_cut", [](In in) { return holds(in.history.collection().cut > 0); }},
    {"filtered", [](In in) { return holds(any_of(in.history.processes(), &Process::searched)); }},
    {"show_winners", [](In in) { return holds(tell_of_leaders(in.history)); }},
    {"own_program", [](In in) { return holds(is_generic(in.history.program())); }},
    {"group", the_group},
    {"named_by_id", named_by_id},
    {"timeout", [](In in) { return Answer(Fact{.amount_us = in.history.timeout_us()}); }},
    {"last_leader", last_leader},
};

const NamedFact* fact_named(std::span<const NamedFact> facts, std::string_view name) {
  return first_of(facts, [&](const NamedFact& fact) { return name == fact.name; });
}

}  // namespace

void Fact::prove(const Event* line) {
  if (line != nullptr && !contains(lines, line) && lines.size() < kMaxEvidence) lines.push_back(line);
}

void Fact::join(const Fact& more) {
  add_members(members, more.members);
  add_members(others, more.others);
  from_us = std::min(from_us, more.from_us);
  until_us = std::max(until_us, more.until_us);
  count += more.count;
  goes_on = goes_on || more.goes_on;
  if (detail.empty()) detail = more.detail;
  if (other_detail.empty()) other_detail = more.other_detail;
  const bool worse = more.amount_us > amount_us;
  const Lines rest = worse ? std::exchange(lines, more.lines) : more.lines;
  for (const Event* line : rest) prove(line);
  if (!worse) return;
  amount_us = more.amount_us;
  bound = more.bound;
}

Fact fact_of(const History& history, const Event& event) {
  Fact fact{{event.self}, event.time_us, event.until_us, std::abs(event.duration_us), {&event}};
  add_member(fact.others, event.peer);
  fact.count = event.times;
  fact.number = event.log.index;
  fact.other_number = event.other_index;
  fact.detail = history.text(event.detail);
  if (const MemberId leader = history.member_named(event.leader_name); leader != kNobody)
    fact.other_detail = history.member(leader).name;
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

bool fail_after_connecting(const History& history, const MemberList& members, TimeUs from_us,
                           TimeUs until_us) {
  static const WordList& phrases = word_list("after_connecting");
  bool any = false;
  for (const Event& event : history.between(from_us - kNearbyUs, until_us + kNearbyUs)) {
    if (!event.is(Kind::PeerDown) || event.reason == Reason::None || !concerns(members, event)) continue;
    const auto is_quoted = [&](std::string_view words) {
      return has_word(history.collection().text(event), words);
    };
    const bool is_of_tls = event.reason >= Reason::Certificate && event.reason <= Reason::NotTls;
    if (!is_of_tls && event.reason != Reason::Closed &&
        (event.reason != Reason::Timeout || !any_of(phrases.words, is_quoted)))
      return false;
    any = true;
  }
  return any;
}

bool is_removed(const History& history, const Chronicle& chronicle, MemberId member) {
  // Consul and Nomad remove a dead server by themselves, and add it again when it starts.
  if (history.program() == Dialect::Hashicorp && history.product() != product_named("vault")) return false;
  if (contains(chronicle.voters, member)) return false;
  const Membership now = membership_before(chronicle, member, history.end_us() + 1);
  if (now.since != nullptr) return now.as == Membership::As::Nothing;
  // A forced recovery shows no change: its survivor starts with fewer voters, and is elected.
  const Event* last =
      last_of(history.events(), [&](const Event& event) { return !history.voters(event).empty(); });
  if (last == nullptr || contains(history.learners(*last), member)) return false;
  const auto lists_it = [&](const Event& event) { return contains(history.voters(event), member); };
  const auto wins = [&](const Event& event) {
    return event.is(Kind::Leader) && event.process == last->process;
  };
  return any_of(history.events(), lists_it) && any_of(history.since(last->time_us), wins);
}

bool tell_of_leaders(const History& history) {
  const auto any = [&](auto... kinds) {
    return any_of(history.events(), [&](const Event& event) { return event.is(kinds...); });
  };
  // A log filtered by a word that timeouts and candidacies share would also show the leader's lines.
  return is_generic(history.program()) ||
         any(Kind::Leader, Kind::Follows, Kind::Follower, Kind::NoLeader, Kind::CannotStand) ||
         (any(Kind::TimedOut) && any(Kind::Candidate, Kind::PreCandidate));
}

Answer ask(Inquiry inquiry, std::string_view question) {
  const auto [name, argument] = split_at(question, ':');
  inquiry.argument = argument;
  const NamedFact* fact = fact_named(facts_of_lines(), name);
  if (fact == nullptr) fact = fact_named(kFactsOfAnyCase, name);
  if (fact == nullptr) fact = fact_named(facts_of_complaints(), name);
  if (fact == nullptr && inquiry.leader_term != nullptr) fact = fact_named(facts_of_falls(), name);
  if (fact == nullptr && inquiry.outage != nullptr) fact = fact_named(facts_of_outages(), name);
  return fact == nullptr ? std::nullopt : fact->find(inquiry);
}

std::string check_question(std::string_view question) {
  const auto [name, argument] = split_at(question, ':');
  std::vector<std::string> known;
  for (const auto facts : {std::span<const NamedFact>(kFactsOfAnyCase), facts_of_lines(),
                           facts_of_complaints(), facts_of_falls(), facts_of_outages()}) {
    for (const NamedFact& fact : facts) known.emplace_back(fact.name);
    const NamedFact* fact = fact_named(facts, name);
    if (fact == nullptr) continue;
    static constexpr const char* kExpected[] = {"no argument", "lines such as peer_down/refused or #sign",
                                                "a duration such as 1s", "a number", "words"};
    const bool valid[] = {argument.empty(), are_patterns(argument), duration_in(argument).has_value(),
                          number_in(argument).has_value(), !argument.empty()};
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

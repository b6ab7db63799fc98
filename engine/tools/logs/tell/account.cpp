#include "logs/tell/account.h"

#include <cstdlib>
#include <map>
#include <set>

#include "base/text.h"
#include "logs/tell/groups.h"
#include "logs/why/facts.h"
#include "logs/why/liveness_evidence.h"
#include "logs/why/unexplained.h"
#include "logs/why/wording.h"

namespace raftarium::logs {

namespace {

constexpr TimeUs kTogetherUs = 5 * kSecondUs;  // members that start within this time start together
constexpr TimeUs kAtOnceUs = kSecondUs;        // between lines about the same end

class Storyteller {
 public:
  Storyteller(const History& history, const Chronicle& chronicle)
      : history_(history), chronicle_(chronicle) {}

  std::vector<Sentence> tell() {
    for (const LeaderTerm& leader_term : chronicle_.leader_terms)
      won_.emplace(leader_term.member, leader_term.term);
    tell_beginnings();
    for (std::size_t i = 0; i < chronicle_.leader_terms.size(); ++i) tell_leader_term(i);
    tell_elections(chronicle_.leader_terms.size());
    for (const Outage& outage : chronicle_.outages) tell_outage(outage);
    for (const Change& change : chronicle_.changes) tell_change(change);
    tell_troubles();
    std::ranges::stable_sort(story_, {}, &Sentence::time_us);
    return std::move(story_);
  }

 private:
  // The circumstances that a sentence may ask for, as in {?told:sealed}.
  using Circumstances = std::map<std::string_view, bool>;

  // Adds a sentence of story.json at the start of the fact.
  void say(const std::string& phrase, const Fact& fact, const Event* event, bool about = false,
           Circumstances told = {}) {
    const auto ask = [&](std::string_view question) {
      return question.empty() ? fact : holds(told[question.substr(question.find(':') + 1)]);
    };
    std::string what = fill("{@story_" + phrase + '}', history_, phrases_, ask);
    if (what.starts_with("this ")) what[0] = 'T';
    // A line without a time gets that of its neighbour.
    const bool coarse = event != nullptr && (event->precision_us >= kSecondUs ||
                                             (!event->has_time && history_.collection().has_times));
    story_.push_back({fact.from_us, about || coarse, std::move(what), event});
  }

  // An outage that ends with the start has its own sentence.
  bool starts_again(MemberId member, TimeUs time_us) const {
    return any_of(chronicle_.outages, [&](const Outage& outage) {
      return outage.is_down(member) && outage.came_back && std::abs(outage.until_us - time_us) < kAtOnceUs;
    });
  }

  void tell_beginnings() {
    std::vector<Fact> starts;
    std::set<MemberId> seen;
    for (const Event& event : history_.events()) {
      if (event.is(Kind::CannotStand)) continue;  // KRaft names its voters before its start
      if (!seen.insert(event.self).second || !is_start(event) || starts_again(event.self, event.time_us))
        continue;
      if (starts.empty() || event.time_us - starts.back().from_us > kTogetherUs)
        starts.push_back(fact_of(history_, event));
      add_member(starts.back().members, event.self);
    }
    for (const Fact& start : starts) say("starts", start, start.lines[0]);
  }

  // Returns the members whose votes the leader had received when it was elected.
  MemberList voters_of(const LeaderTerm& leader_term) const {
    MemberList voters;
    for (const Event& event : history_.between(leader_term.from_us - 30 * kSecondUs,
                                               std::max(leader_term.from_us, leader_term.begun->time_us))) {
      const bool vote = event.is(Kind::GotVote) && !event.pre_vote && event.term == leader_term.term;
      if (vote && event.self == leader_term.member) add_member(voters, event.peer);
    }
    return voters;
  }

  void tell_leader_term(std::size_t index) {
    const LeaderTerm& leader_term = chronicle_.leader_terms[index];
    if (!leader_term.before) tell_elections(index);
    const bool over = leader_term.before && leader_term.until_us == leader_term.from_us &&
                      !leader_term.begun->is(Kind::LowerTerm);
    // In a filtered log, the line about the election may be missing. A follower in hashicorp/raft may not write one.
    constexpr TimeUs kMuchLaterUs = 60'000'000;
    const bool is_named_late = leader_term.by_others && is_hashicorp(*leader_term.begun) &&
                               leader_term.begun->time_us - leader_term.from_us > kMuchLaterUs;
    const bool unsure =
        leader_term.before && !over && (is_named_late || history_.process(*leader_term.begun).searched);
    // If only others mention a leader that they lost, the start of its leadership is unknown.
    const bool about = unsure || (!leader_term.before && leader_term.begun->time_us > leader_term.from_us);
    Fact begins{
        .members = {leader_term.member}, .from_us = leader_term.from_us, .number = leader_term.term};
    if (!leader_term.by_others && !leader_term.before) begins.others = voters_of(leader_term);
    say("leads", begins, leader_term.begun, about,
        {{"over", over},
         {"unsure", unsure},
         {"before", leader_term.before},
         {"by_others", leader_term.by_others}});
    if (leader_term.ending == Ending::GoesOn) return;

    Fact ends{{leader_term.member}, leader_term.until_us};
    add_member(ends.others, leader_term.other);
    if (leader_term.ended != nullptr)
      ends.number = std::max(leader_term.ended->other_term, leader_term.ended->term);
    if (ends.number <= leader_term.term) ends.number = 0;
    const bool unseen = !leader_term.is_end_seen();
    const bool inferred = any_of(chronicle_.outages_in(leader_term.until_us, leader_term.until_us),
                                 [&](const Outage& outage) {
                                   return outage.is_inferred && outage.has(leader_term.member) &&
                                          outage.from_us == leader_term.until_us;
                                 });
    say(base::text("ends_", name_of(leader_term.ending)), ends, leader_term.ended,
        leader_term.ending == Ending::Died && (unseen || inferred),
        {{"sealed", was_sealed({leader_term.ended})},
         {"unseen", unseen},
         {"by_itself", leader_term.tells_own_end()}});
  }

  // Tells the elections without a winner before this leader term, or after the last: those during the previous one, and
  // those after it.
  void tell_elections(std::size_t index) {
    const bool after = index == chronicle_.leader_terms.size();
    const Event* first = history_.events().data();
    const Event* until = after ? first + history_.events().size() : chronicle_.leader_terms[index].begun;
    if (index == 0) return tell_elections(first, until);
    const LeaderTerm& before = chronicle_.leader_terms[index - 1];
    const Event* fell = std::min(history_.since(before.until_us).data(), until);
    tell_elections(history_.since(before.from_us).data(), fell);
    tell_elections(fell, until);
  }

  void tell_elections(const Event* from, const Event* until) {
    Answer lost;
    for (const Event* event = from; event < until; ++event) {
      if (event->is(Kind::Candidate) && !won_.contains({event->self, event->term}))
        join(lost, fact_of(history_, *event));
    }
    if (!lost) return;
    if (lost->count <= lost->members.size()) lost->count = 0;
    const bool is_last = until == history_.events().data() + history_.events().size();
    say("loses", *lost, lost->lines[0], false,
        {{"open", is_last && history_.end_us() - lost->until_us < history_.timeout_us()}});
  }

  // Whether the sentence about a leader term covers this event.
  bool has_ended_leader_term(MemberId member, TimeUs time_us, Ending one, Ending other) const {
    return any_of(chronicle_.leader_terms_in(time_us - kAtOnceUs, time_us + kAtOnceUs),
                  [&](const LeaderTerm& leader_term) {
                    return leader_term.member == member &&
                           std::abs(leader_term.until_us - time_us) <= kAtOnceUs &&
                           is_one_of(leader_term.ending, one, other);
                  });
  }

  // Whether the crash has a sentence already, as the end of a leader term or the start of an outage.
  bool is_told(const Event& crash) const {
    const auto begins = [&](const Outage& outage) {
      return outage.is_down(crash.self) && std::abs(outage.from_us - crash.time_us) <= kAtOnceUs;
    };
    return has_ended_leader_term(crash.self, crash.time_us, Ending::Died, Ending::Died) ||
           any_of(chronicle_.outages_in(crash.time_us - kAtOnceUs, crash.time_us + kAtOnceUs), begins);
  }

  void tell_end(const Outage& outage) {
    const MemberId member = outage.members[0];
    if (has_ended_leader_term(member, outage.from_us, Ending::Died, Ending::Stopped)) return;
    const auto ends = [&](const Event& event) {
      return !outage.was_asked && is_fatal(event) && event.self == member;
    };
    const Event* crash =
        first_of(history_.between(outage.from_us - kAtOnceUs, outage.from_us + kAtOnceUs), ends);
    const bool refused_start = crash != nullptr && crash->kind == Kind::RefusedStart;
    const Event* sign = outage.first_sign();
    // A refused connection does not show since when the member is down.
    const bool refuses = !refused_start && sign != nullptr && sign->reason == Reason::Refused &&
                         sign->time_us == outage.from_us;
    say("down", fact_of(outage), crash != nullptr && !refuses ? crash : sign,
        crash == nullptr && !refuses && (outage.is_inferred || !outage.is_beginning_seen()),
        {{"refused_start", refused_start},
         {"refuses", refuses},
         {"sealed", was_sealed(outage.signs)},
         {"asked", outage.was_asked},
         {"crash", crash != nullptr},
         {"seen", outage.is_beginning_seen()}});
  }

  void tell_outage(const Outage& outage) {
    const bool about = outage.kind != Outage::Kind::Down;
    const bool connected = outage.kind == Outage::Kind::Unknown && !outage.came_back &&
                           fail_after_connecting(history_, outage.members, outage.from_us, outage.until_us);
    const Circumstances told = {{"sealed", was_sealed(outage.signs)},
                                {"connected", connected},
                                {"timed", history_.collection().has_times},
                                {"only_witness", is_only_witness(history_, outage)}};
    const Fact whole = fact_of(outage);
    const Fact fact = ask({history_, chronicle_, whole, nullptr, &outage}, "only_witness").value_or(whole);
    if (about) say(name_of(outage.kind), fact, outage.first_sign(), about, told);
    if (!about) tell_end(outage);
    const Fact back{.members = fact.members, .from_us = outage.until_us, .detail = length_of(outage)};
    if (outage.came_back) say(base::text(name_of(outage.kind), "_over"), back, nullptr, about, told);
  }

  void tell_change(const Change& change) {
    const bool removed = change.kind == Change::Kind::Removed;
    if (removed && has_ended_leader_term(change.member, change.time_us, Ending::Removed, Ending::Removed))
      return;
    say(name_of(change.kind), {{change.member}, change.time_us}, change.event);
  }

  // Tells about slow disks, alarms and failures once per member and minute.
  void tell_troubles() {
    std::map<std::tuple<TimeUs, MemberId, std::string>, Answer> troubles;
    for (const Event& event : history_.events()) {
      std::string phrase = base::text("line_", name_of(event.kind));
      if (!phrases_.contains("story_" + phrase) || (is_fatal(event) && is_told(event))) continue;
      const std::string with_reason = base::text(phrase, '/', name_of(event.reason));
      if (phrases_.contains("story_" + with_reason)) phrase = with_reason;
      if (event.is(Kind::RemovedSelf) &&
          membership_before(chronicle_, event.self, event.time_us + kAtOnceUs).since != nullptr)
        continue;
      // Every member reports an alarm.
      const bool of_all = event.is(Kind::Alarm, Kind::AlarmCleared);
      join(troubles[{event.time_us / (60 * kSecondUs), of_all ? kNobody : event.self, phrase}],
           fact_of(history_, event));
    }
    for (auto& [key, fact] : troubles) {
      fact->detail = duration(fact->amount_us);
      say(std::get<std::string>(key), *fact, *std::ranges::min_element(fact->lines), false,
          {{"often", fact->count > 1}});
    }
  }

  const Phrases& phrases_ = built_in_knowledge().phrases;
  const History& history_;
  const Chronicle& chronicle_;
  std::set<std::pair<MemberId, std::uint64_t>> won_;  // the leaders with their terms
  std::vector<Sentence> story_;
};

}  // namespace

Account::Account(Collection found, std::string_view group) : Account(History(std::move(found), group)) {}

Account::Account(History told)
    : history(std::move(told)),
      chronicle(make_chronicle(history)),
      diagnosis(diagnose(history, chronicle)),
      story(Storyteller(history, chronicle).tell()) {
  if (history.survey().groups == 0) return;
  diagnosis.trouble = diagnosis.trouble || history.survey().has_trouble();
  diagnosis.found_trouble = diagnosis.found_trouble || history.survey().has_trouble();
  diagnosis.healthy = diagnosis.healthy && !diagnosis.trouble;
  if (!diagnosis.findings.empty()) return;
  diagnosis.summary = summary_of_groups(history);
  if (const std::string count = count_unexplained(diagnosis); !count.empty())
    diagnosis.summary += " Unexplained: " + count + '.';
}

std::string quote(const History& history, const Event* event) {
  if (event == nullptr) return {};
  const std::string_view text = history.collection().text(*event);
  return base::text(history.collection().place(event->place), text.empty() ? "" : "  ", text);
}

std::string dated_quote(const History& history, const Event* event) {
  const std::string time = when(history, event->time_us);
  return (time.empty() || !event->has_time ? "" : time + "  ") + quote(history, event);
}

std::vector<std::pair<const char*, std::string>> parts_of(const Finding& finding) {
  std::vector<std::pair<const char*, std::string>> parts = {
      {"What to do", finding.remedy}, {"Risk", finding.harm}, {"See", finding.page}, {"Why", finding.why}};
  std::erase_if(parts, [](const auto& part) { return part.second.empty(); });
  return parts;
}

const char* sureness_in_words(const Finding& finding) {
  if (finding.cause == "unexplained") return "cause unknown";
  return finding.sureness == Sureness::Possible ? "only a guess" : name_of(finding.sureness);
}

std::string heading(const Account& account) {
  const History& history = account.history;
  std::set<std::string> versions;
  for (const Member& member : history.members()) {
    for (const std::uint32_t run : member.processes)
      versions.insert(history.text(history.process(run).version));
  }
  versions.erase("");
  std::string program = products()[history.product()].title;
  if (!versions.empty())
    program += (program.empty() ? "" : " ") + base::listed({versions.begin(), versions.end()});
  const auto [members, is_exact] = account.chronicle.size;
  const std::size_t with_log =
      count_of(history.members(), [](const Member& one) { return !one.is_client && one.has_log(); });
  std::string text;
  const auto add = [&](const char* separator, const std::string& part) {
    if (!part.empty()) text += (text.empty() ? "" : separator) + part;
  };
  if (members > 0) text = (is_exact ? "" : "at least ") + counted(members, "member");
  if (members > 0 && !account.chronicle.changes.empty()) text += " at the end";
  if (with_log > 0 && with_log < members) text += base::text(" (logs of ", with_log, ')');
  const TimeUs length_us = history.end_us() - history.begin_us();
  if (history.collection().has_times && length_us >= kSecondUs) add(", ", duration(length_us));
  if (!account.chronicle.leader_terms.empty())
    add(", ", counted(account.chronicle.leader_terms.size(), "leader term"));
  add(": ", program);
  if (history.groups() > 1) add(", ", "one of " + counted(history.groups(), "Raft group"));
  return text;
}

}  // namespace raftarium::logs

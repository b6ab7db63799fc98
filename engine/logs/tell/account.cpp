#include "logs/tell/account.h"

#include <cstdlib>
#include <map>
#include <set>

#include "base/text.h"
#include "logs/tell/groups.h"
#include "logs/why/hearsay.h"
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
    tell_beginnings();
    for (std::size_t i = 0; i < chronicle_.reigns.size(); ++i) tell_reign(i);
    tell_elections(chronicle_.reigns.size());
    for (const Outage& outage : chronicle_.outages) tell_outage(outage);
    for (const Change& change : chronicle_.changes) tell_change(change);
    tell_troubles();
    std::stable_sort(story_.begin(), story_.end(),
                     [](const Sentence& a, const Sentence& b) { return a.time_us < b.time_us; });
    return std::move(story_);
  }

 private:
  const std::vector<Event>& events() const { return history_.events(); }
  std::string name(std::uint32_t member) const { return logs::name(history_, member); }
  void say(TimeUs time_us, std::string what, EventIndex event, bool about = false) {
    const bool coarse = event != kNoEvent && events()[event].precision_us >= kSecondUs;
    if (what.starts_with("this ")) what[0] = 'T';
    story_.push_back({time_us, about || coarse, std::move(what), event});
  }

  // An outage that ends with the start has its own sentence.
  bool starts_again(std::uint32_t member, TimeUs time_us) const {
    return any_of(chronicle_.outages, [&](const Outage& outage) {
      return outage.kind == Outage::Kind::Down && outage.came_back && outage.members[0] == member &&
             std::abs(outage.until_us - time_us) < kAtOnceUs;
    });
  }

  void tell_beginnings() {
    std::multimap<TimeUs, std::pair<std::uint32_t, EventIndex>> first;
    std::set<std::uint32_t> seen;
    for (EventIndex i = 0; i < events().size(); ++i) {
      const Event& event = events()[i];
      const std::uint32_t self = history_.self(event);
      if (!seen.insert(self).second || !is_start(event) || starts_again(self, event.time_us)) continue;
      first.emplace(event.time_us, std::pair(self, i));
    }
    std::vector<std::uint32_t> together;
    TimeUs from_us = 0;
    EventIndex event = kNoEvent;
    const auto finish = [&] {
      if (together.empty()) return;
      std::sort(together.begin(), together.end());
      say(from_us, names(history_, together) + (together.size() == 1 ? " starts." : " start."), event);
      together.clear();
    };
    for (const auto& [time_us, who] : first) {
      if (!together.empty() && time_us - from_us > kTogetherUs) finish();
      if (together.empty()) {
        from_us = time_us;
        event = who.second;
      }
      together.push_back(who.first);
    }
    finish();
  }

  // Returns the members whose votes the leader had received when it was elected.
  std::vector<std::uint32_t> voters_of(const Reign& reign) const {
    std::vector<std::uint32_t> voters;
    for (const Event& event : between(history_, reign.from_us - 30 * kSecondUs,
                                      std::max(reign.from_us, events()[reign.begun].time_us))) {
      const bool vote = event.kind == Kind::GotVote && !event.pre_vote && event.term == reign.term;
      if (vote && history_.self(event) == reign.member) add_member(voters, history_.peer(event));
    }
    return voters;
  }

  void tell_reign(std::size_t index) {
    const Reign& reign = chronicle_.reigns[index];
    if (!reign.before) tell_elections(index);
    const bool over = reign.before && reign.until_us == reign.from_us;
    // In a filtered log, the line about the election may be missing.
    const bool unsure = reign.before && !over && reign.begun != kNoEvent &&
                        history_.process(events()[reign.begun]).searched;
    std::string what = name(reign.member) + (over ? " led" : " leads") +
                       (reign.term > 0 ? " in term " + std::to_string(reign.term) : std::string()) +
                       (over           ? " before these logs begin"
                        : unsure       ? ""
                        : reign.before ? " when these logs begin"
                                       : "");
    const bool seen = !reign.by_others && !reign.before;
    const auto voters = seen ? voters_of(reign) : std::vector<std::uint32_t>();
    if (!voters.empty()) what += ", with the votes of " + names(history_, voters);
    if (reign.by_others) what += ", as others say";
    if (unsure) what += "; since when these logs do not say";
    // If only others mention a leader that they lost, the start of its reign is unknown.
    const bool about = unsure || (!reign.before && reign.begun != kNoEvent &&
                                  events()[reign.begun].time_us > reign.from_us);
    say(reign.from_us, what + '.', reign.begun, about);
    const std::string led = name(reign.member) + " no longer leads";
    const std::string other = logs::name(history_, reign.other);
    switch (reign.ending) {
      case Ending::GoesOn:
        return;
      case Ending::HigherTerm: {
        const std::uint64_t term = reign.ended == kNoEvent ? 0
                                                           : std::max(events()[reign.ended].other_term,
                                                                      events()[reign.ended].term);
        return say(
            reign.until_us,
            led + ": " + (reign.other == kNobody ? "it has heard" : other + " has told it") + " of " +
                (term > reign.term ? "term " + std::to_string(term) : std::string("a higher term")) + '.',
            reign.ended);
      }
      case Ending::NoQuorum:
        return say(reign.until_us, led + ": it has not heard from a majority.", reign.ended);
      case Ending::HandedOver:
        return say(
            reign.until_us,
            name(reign.member) + " hands over" + (reign.other == kNobody ? "" : " to " + other) + '.',
            reign.ended);
      case Ending::Stopped:
        return say(reign.until_us,
                   led + (was_sealed(history_, {reign.ended}) ? ": it was sealed." : ": it was shut down."),
                   reign.ended);
      case Ending::Died: {
        const bool exact = is_end_seen(history_, reign);
        const bool inferred = any_of(chronicle_.outages, [&](const Outage& outage) {
          return outage.is_inferred && outage.has(reign.member) && outage.from_us == reign.until_us;
        });
        return say(reign.until_us, led + (exact ? "" : ", now or later") + ": its process has ended.",
                   reign.ended, !exact || inferred);
      }
      case Ending::Removed:
        return say(reign.until_us, led + ": it was removed from the cluster.", reign.ended);
      case Ending::Unseen:
        return say(reign.until_us, led + (tells_own_end(history_, reign) ? "." : ", as others say."),
                   reign.ended);
    }
  }

  // Tells the elections without a winner before this reign, or after the last one: those during the previous reign, and
  // those after it.
  void tell_elections(std::size_t index) {
    const bool after = index == chronicle_.reigns.size();
    const EventIndex until = after ? events().size() : chronicle_.reigns[index].begun;
    if (index == 0) return tell_elections(0, until);
    const Reign& before = chronicle_.reigns[index - 1];
    const EventIndex fell = std::min(history_.first_at(before.until_us), until);
    tell_elections(history_.first_at(before.from_us), fell);
    tell_elections(fell, until);
  }

  void tell_elections(EventIndex from, EventIndex until) {
    std::vector<std::uint32_t> who;
    std::uint64_t count = 0;
    EventIndex first = kNoEvent;
    for (EventIndex i = from; i < until; ++i) {
      const Event& event = events()[i];
      if (event.kind != Kind::Candidate) continue;
      const bool won = any_of(chronicle_.reigns, [&](const Reign& other) {
        return other.member == history_.self(event) && other.term == event.term;
      });
      if (won) continue;
      add_member(who, history_.self(event));
      ++count;
      if (first == kNoEvent) first = i;
    }
    if (count == 0) return;
    say(events()[first].time_us,
        names(history_, who) + (who.size() == 1 ? " stands" : " stand") + " for election and " +
            (who.size() == 1 ? "does" : "do") + " not win" +
            (count > who.size() ? ", " + times(count) + " in all" : "") + '.',
        first);
  }

  // Whether the sentence about a reign covers this event.
  bool has_ended_reign(std::uint32_t member, TimeUs time_us, Ending one, Ending other) const {
    return any_of(chronicle_.reigns, [&](const Reign& reign) {
      return reign.member == member && std::abs(reign.until_us - time_us) <= kAtOnceUs &&
             is_one_of(reign.ending, one, other);
    });
  }

  // Whether the crash has a sentence already, as the end of a reign or the start of an outage.
  bool is_told(const Event& crash) const {
    const std::uint32_t member = history_.self(crash);
    return has_ended_reign(member, crash.time_us, Ending::Died, Ending::Died) ||
           any_of(chronicle_.outages, [&](const Outage& outage) {
             return outage.kind == Outage::Kind::Down && outage.members[0] == member &&
                    std::abs(outage.from_us - crash.time_us) <= kAtOnceUs;
           });
  }

  void tell_end(const Outage& outage) {
    const std::uint32_t member = outage.members[0];
    if (has_ended_reign(member, outage.from_us, Ending::Died, Ending::Stopped)) return;
    const auto ends = [&](const Event& event) {
      return !outage.was_asked && is_fatal(event) && history_.self(event) == member;
    };
    const EventIndex crash =
        index_of(history_,
                 first_of(between(history_, outage.from_us - kAtOnceUs, outage.from_us + kAtOnceUs), ends));
    if (crash != kNoEvent && events()[crash].kind == Kind::RefusedStart)
      return say(outage.from_us, name(member) + " cannot start.", crash);
    const EventIndex sign = outage.signs.empty() ? kNoEvent : outage.signs.front();
    // A refused connection does not show since when the member is down.
    if (sign != kNoEvent && events()[sign].reason == Reason::Refused &&
        events()[sign].time_us == outage.from_us)
      return say(outage.from_us, name(member) + " refuses connections.", sign);
    say(outage.from_us,
        name(member) + (was_sealed(history_, outage.signs) ? " is sealed."
                        : outage.was_asked                 ? " is shut down."
                        : crash != kNoEvent                ? " crashes."
                        : outage.is_beginning_seen()       ? " goes down."
                                                           : " goes down, now or later."),
        crash != kNoEvent ? crash : sign,
        crash == kNoEvent && (outage.is_inferred || !outage.is_beginning_seen()));
  }

  void tell_outage(const Outage& outage) {
    const std::string whom = names(history_, outage.members);
    const bool one = outage.members.size() == 1;
    const EventIndex sign = outage.signs.empty() ? kNoEvent : outage.signs.front();
    const bool about = outage.kind != Outage::Kind::Down;
    std::string back =
        whom + (one ? " is" : " are") + " back, after " + duration(outage.until_us - outage.from_us) + '.';
    switch (outage.kind) {
      case Outage::Kind::Down:
        tell_end(outage);
        back = whom + (was_sealed(history_, outage.signs) ? " is unsealed" : " starts again") + ", after " +
               length_of(outage) + '.';
        break;
      case Outage::Kind::StoodStill:
        say(outage.from_us, "The process of " + whom + " stands still.", sign, about);
        back = whom + " goes on, after " + duration(outage.until_us - outage.from_us) + '.';
        break;
      case Outage::Kind::CutOff:
        if (is_only_witness(history_, outage)) {
          say(outage.from_us, whom + " reaches no other member.", sign, about);
          back = whom + " reaches others again, after " + duration(outage.until_us - outage.from_us) + '.';
          break;
        }
        say(outage.from_us, whom + (one ? " is" : " are") + " cut off from the others.", sign, about);
        break;
      case Outage::Kind::Link:
        say(outage.from_us, whom + " no longer reach each other.", sign, about);
        back = whom + " reach each other again, after " + duration(outage.until_us - outage.from_us) + '.';
        break;
      case Outage::Kind::Unknown:
        say(outage.from_us, whom + " is out of reach.", sign, about);
    }
    if (outage.came_back) say(outage.until_us, back, kNoEvent, about);
  }

  void tell_change(const Change& change) {
    const bool removed = change.kind == Change::Kind::Removed;
    if (removed && has_ended_reign(change.member, change.time_us, Ending::Removed, Ending::Removed)) return;
    static constexpr const char* kWords[] = {" is added as a voter.", " is added as a learner.",
                                             " becomes a voter.", " becomes a learner.",
                                             " is removed from the cluster."};
    say(change.time_us, name(change.member) + kWords[static_cast<std::size_t>(change.kind)], change.event);
  }

  // Tells about slow disks, alarms and failures once per member and minute.
  void tell_troubles() {
    static constexpr std::tuple<Kind, Reason, const char*> kTroubles[] = {
        {Kind::SlowSync, Reason::None, " for a sync"},
        {Kind::Failed, Reason::NoSpace, " has no space left"},
        {Kind::Failed, Reason::Damaged, " finds damaged data"},
        {Kind::Failed, Reason::None, " crashes"},
        {Kind::RefusedStart, Reason::None, " cannot start"},
        {Kind::RemovedSelf, Reason::None, " learns that it was removed"},
        {Kind::Alarm, Reason::NoSpace, " reports that the database has no space left"},
        {Kind::Alarm, Reason::None, " reports corrupt data"},
        {Kind::AlarmCleared, Reason::None, " reports that the alarm is disarmed"}};
    std::map<std::tuple<TimeUs, std::uint32_t, std::string_view>, Fact> troubles;
    for (const Event& event : events()) {
      const auto* words = first_of(std::span(kTroubles), [&](const auto& one) {
        return std::get<Kind>(one) == event.kind &&
               is_one_of(std::get<Reason>(one), Reason::None, event.reason);
      });
      if (words == nullptr || (is_fatal(event) && is_told(event))) continue;
      const bool in_changes =
          membership_before(chronicle_, history_.self(event), event.time_us + kAtOnceUs).since != nullptr;
      if (event.kind == Kind::RemovedSelf && in_changes) continue;
      // Every member reports an alarm.
      const bool of_all = is_one_of(event.kind, Kind::Alarm, Kind::AlarmCleared);
      const std::tuple key{event.time_us / (60 * kSecondUs), of_all ? kNobody : history_.self(event),
                           std::string_view(std::get<2>(*words))};
      const auto [known, first] = troubles.try_emplace(key, fact_of(history_, event));
      if (!first) known->second.join(fact_of(history_, event));
    }
    for (const auto& [key, fact] : troubles) {
      const EventIndex first = *std::min_element(fact.lines.begin(), fact.lines.end());
      const Kind kind = events()[first].kind;
      const bool often = fact.count > 1 && is_one_of(kind, Kind::SlowSync, Kind::Failed);
      std::string who = std::get<1>(key) == kNobody ? "The cluster" : name(fact.members[0]);
      if (kind == Kind::SlowSync)
        who =
            base::text("The disk of ", who, often ? " takes up to " : " takes ", duration(fact.amount_us));
      say(fact.from_us,
          base::text(who, std::get<2>(key), often ? ", " + times(fact.count) + " within a minute." : "."),
          first);
    }
  }

  const History& history_;
  const Chronicle& chronicle_;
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
  diagnosis.healthy = diagnosis.healthy && !diagnosis.trouble;
  if (diagnosis.findings.empty()) diagnosis.summary = summary_of_groups(history);
}

std::string quote(const History& history, EventIndex event) {
  if (event == kNoEvent) return {};
  const Event& one = history.events()[event];
  const std::string_view text = history.collection().text(one);
  return history.collection().place(one.place) + (text.empty() ? "" : "  ") + std::string(text);
}

std::string dated_quote(const History& history, EventIndex event) {
  const std::string time = when(history, history.events()[event].time_us);
  return (time.empty() || !history.events()[event].has_time ? "" : time + "  ") + quote(history, event);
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
    for (const std::uint32_t index : member.processes) {
      const Names::Id version = history.collection().processes[index].version;
      if (version != 0) versions.insert(history.collection().names.text(version));
    }
  }
  std::string program = products()[history.product()].title;
  if (!versions.empty())
    program += (program.empty() ? "" : " ") + base::listed({versions.begin(), versions.end()});
  std::size_t with_log = 0;
  std::size_t members = 0;
  for (const Member& member : history.members()) {
    members += member.is_client ? 0 : 1;
    with_log += member.has_log() && !member.is_client ? 1 : 0;
  }
  return counted(members, "member") +
         (with_log < members ? " (logs of " + std::to_string(with_log) + ")" : "") + ", " +
         (history.collection().has_times ? duration(history.end_us() - history.begin_us()) + ", " : "") +
         counted(account.chronicle.reigns.size(), "reign") + (program.empty() ? "" : ": " + program) +
         (history.groups() > 1 ? ", one of " + counted(history.groups(), "Raft group") : "");
}

}  // namespace raftarium::logs

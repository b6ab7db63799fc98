#include "logs/why/outages.h"

#include <map>
#include <set>

#include "logs/why/hearsay.h"
#include "logs/why/sides.h"

namespace raftarium::logs {

namespace {

constexpr TimeUs kStartUs = 2 * kSecondUs;    // until a new process answers all others
constexpr TimeUs kAnswerUs = 10 * kSecondUs;  // how long hashicorp/raft waits for an answer
constexpr TimeUs kEndUs = 2 * kSecondUs;      // a break this close to the end of the logs is no outage

// A time in which one member does not reach another one.
struct Silence {
  std::uint32_t self = kNobody;
  std::uint32_t peer = kNobody;
  TimeUs from_us = 0;
  TimeUs until_us = 0;  // the last complaint, or the next contact
  bool met_again = false;
  TimeUs refused_us = 0;  // since when connections were refused; 0 if none was
  TimeUs refused_until_us = 0;
  bool strong = false;  // more than an unanswered probe
  EventIndex sign = kNoEvent;
  bool faint = false;  // they had contact again at an unknown time
};

class Outages {
 public:
  explicit Outages(const History& history)
      : history_(history),
        heard_(history),
        callers_(history),
        count_(history.members().size()),
        had_leader_us_(count_, history.end_us()),
        gone_us_(count_, history.end_us() + 1),
        known_us_(count_, history.end_us() + 1),
        raft_us_(history.processes().size(), 0) {}

  std::vector<Outage> find() {
    for (const Event& event : history_.events()) {
      const std::uint32_t peer = history_.peer(event);
      const bool lost = event.kind == Kind::LostLeader || event.kind == Kind::TimedOut ||
                        (event.kind == Kind::PeerDown && event.reason == Reason::Closed);
      if (peer != kNobody && (lost || is_heard(event.kind)))
        known_us_[peer] = std::min(known_us_[peer], event.time_us);
      if (event.kind == Kind::Restored && raft_us_[event.process] == 0 && is_hashicorp(event))
        raft_us_[event.process] = event.time_us;
      if (event.kind == Kind::Leader) elected_us_ = std::max(elected_us_, event.time_us);
      if (!knows_leader(event)) continue;
      TimeUs& first = had_leader_us_[history_.self(event)];
      first = std::min(first, event.time_us);
    }
    // If the start of a log is missing, the member may have had a leader before.
    for (std::uint32_t member = 0; member < count_; ++member) {
      if (history_.member(member).has_log() && !begins(history_.member(member).processes.front()))
        had_leader_us_[member] = first_us(member);
    }
    find_ends();
    find_silences();
    for (Outage& outage : find_stalls(history_)) found_.push_back(std::move(outage));
    join_silences();
    sort_by(found_, &Outage::from_us);
    return std::move(found_);
  }

 private:
  const Process& process(std::uint32_t index) const { return history_.process(index); }
  const Event& line(EventIndex index) const { return history_.events()[index]; }
  TimeUs first_us(std::uint32_t member) const {
    return process(history_.member(member).processes.front()).first_us;
  }
  // When the process began to take part. A Vault is sealed after a start and takes part only once it is unsealed.
  TimeUs joins_us(std::uint32_t index) const { return std::max(process(index).first_us, raft_us_[index]); }
  TimeUs joins_first_us(std::uint32_t member) const {
    return joins_us(history_.member(member).processes.front());
  }
  bool begins(std::uint32_t index) const { return shows_start(process(index)); }
  // Connections that break at the end of the logs prove nothing, unless the others continued and elected a leader.
  bool is_last_moment(TimeUs time_us) const {
    return time_us > history_.end_us() - kEndUs && time_us >= elected_us_;
  }
  // Whether the member was still running after the end of its log, so that only a part of the log was given.
  bool outlives_its_log(std::uint32_t member, TimeUs time_us) const {
    const auto& processes = history_.member(member).processes;
    TimeUs end_us = 0;
    for (const std::uint32_t index : processes) {
      if (process(index).first_us <= time_us) end_us = std::max(end_us, process(index).last_us);
    }
    return end_us > 0 && end_us < time_us && heard_.last_us(member, end_us, time_us) > end_us + kSecondUs;
  }

  // If a process starts where another one ran before, that one has ended.
  void find_ends() {
    for (std::uint32_t member = 0; member < count_; ++member) {
      const auto& processes = history_.member(member).processes;
      for (std::size_t i = 1; i < processes.size(); ++i) {
        const Process& before = process(processes[i - 1]);
        const Process& after = process(processes[i]);
        if (!begins(processes[i])) continue;
        if (after.first_us < before.last_us) continue;  // the same run, in two files
        const TimeUs from_us = heard_.last_us(member, before.last_us, after.first_us - kSecondUs);
        const bool back = i + 1 < processes.size() || !stays_sealed(history_, processes[i]);
        found_.push_back({Outage::Kind::Down,
                          {member},
                          from_us,
                          back ? joins_us(processes[i]) : history_.end_us(),
                          {},
                          back});
      }
    }
    find_stops();
    // The end is when the process reports it, or when the first of the others notices it.
    for (EventIndex i = 0; i < history_.events().size(); ++i) {
      const Event& event = line(i);
      const bool asked = is_request_to_stop(history_, event);
      const bool says_so = asked || is_fatal(event);
      const std::uint32_t whom = event.kind == Kind::PeerDown ? history_.peer(event)
                                 : says_so                    ? history_.self(event)
                                                              : kNobody;
      if (whom == kNobody) continue;
      for (Outage& outage : found_) {
        if (outage.members[0] != whom || event.time_us > outage.until_us) continue;
        // A process may take some time to shut down. hashicorp/raft contacts a new learner just before it is running.
        const bool called = !says_so && is_hashicorp(event);
        const TimeUs early_us = asked ? kFarewellUs : called ? 0 : kSecondUs;
        const bool within =
            event.time_us >= outage.from_us - early_us && (!asked || is_last_run(event, outage));
        if (!within || (!outage.signs.empty() && !says_so)) continue;
        outage.was_asked = outage.was_asked || asked;
        outage.from_us = says_so ? event.time_us : std::max(outage.from_us, event.time_us);
        outage.signs.push_back(i);
      }
    }
    for (Outage& outage : found_) set_end(outage);
  }

  // hashicorp/raft may notice seconds later that a process is gone. It ended when the others began to miss it.
  void set_end(Outage& outage) const {
    if (outage.was_asked || outage.signs.empty()) return;
    const Event& sign = line(outage.signs.front());
    if (sign.reason != Reason::Refused || !is_hashicorp(sign)) return;
    TimeUs last_us = 0;  // of its own lines
    for (const std::uint32_t index : history_.member(outage.members[0]).processes) {
      if (process(index).last_us <= outage.from_us && !stays_sealed(history_, index))
        last_us = std::max(last_us, process(index).last_us);
    }
    const TimeUs seen_us = outage.from_us;
    set_beginning(outage);
    outage.from_us = std::max(outage.from_us, last_us);
    outage.is_inferred = outage.from_us != seen_us;
  }

  // Whether no other process of the member started between the event and the end of the outage.
  bool is_last_run(const Event& event, const Outage& outage) const {
    const auto& processes = history_.member(outage.members[0]).processes;
    return !any_of(processes, [&](std::uint32_t index) {
      return process(index).first_us > event.time_us && joins_us(index) < outage.until_us;
    });
  }

  // Finds members that shut down or crashed and did not start again, while the others continued.
  void find_stops() {
    for (EventIndex i = 0; i < history_.events().size(); ++i) {
      const Event& event = line(i);
      const bool failed = is_fatal(event);
      if (!failed && !is_request_to_stop(history_, event)) continue;
      const std::uint32_t self = history_.self(event);
      const bool last = history_.member(self).processes.back() == event.process;
      const bool known = any_of(found_, [&](const Outage& outage) {
        return outage.members[0] == self && event.time_us >= outage.from_us &&
               event.time_us <= outage.until_us;
      });
      if (!last || known || is_last_moment(event.time_us)) continue;
      // Others may reach it again, although its own log does not show its return.
      const Event* back = first_of(between(history_, event.time_us + kSecondUs, history_.end_us() - 1),
                                   [&](const Event& other) {
                                     return is_one_of(other.kind, Kind::PeerUp, Kind::Follows) &&
                                            history_.peer(other) == self && history_.self(other) != self;
                                   });
      found_.push_back({Outage::Kind::Down,
                        {self},
                        event.time_us,
                        back == nullptr ? history_.end_us() : back->time_us,
                        {i},
                        back != nullptr});
      found_.back().was_asked = !failed;
    }
  }

  bool is_down(std::uint32_t member, TimeUs time_us) const {
    return any_of(found_, [&](const Outage& outage) {
      return outage.kind == Outage::Kind::Down && outage.members[0] == member &&
             time_us >= outage.from_us - kSecondUs && time_us <= outage.until_us + kStartUs;
    });
  }

  // A member that shuts down closes its connections itself.
  bool is_ending(std::uint32_t member, TimeUs time_us) const {
    return any_of(found_, [&](const Outage& outage) {
      return outage.was_asked && outage.members[0] == member && time_us >= outage.from_us &&
             time_us < outage.until_us;
    });
  }

  // Whether the member is just starting for the first time, according to its log and the others.
  bool is_not_yet(std::uint32_t member, TimeUs time_us, Reason reason) const {
    if (!history_.member(member).has_log() || time_us >= joins_first_us(member) + kStartUs) return false;
    if (known_us_[member] + kAwakeUs < joins_first_us(member)) return false;
    // A connection that was closed must have been open before.
    if (reason == Reason::Closed && heard_.last_us(member, 0, time_us) > 0) return false;
    return begins(history_.member(member).processes.front());
  }

  bool is_hashicorp(const Event& event) const { return logs::is_hashicorp(history_, event); }
  // How long the silence had lasted before the event that complains about it.
  TimeUs waited_us(const Event& event) const {
    if (event.duration_us > 0 || !is_hashicorp(event) || event.reason != Reason::Timeout)
      return event.duration_us;
    return kAnswerUs;
  }
  // Only a leader reports that it reaches a member again. A former candidate may not.
  bool is_meeting(const Event& event, const Silence& silence) const {
    return !is_hashicorp(event) || event.time_us - silence.until_us < kAnswerUs + kGapUs / 2 ||
           (event.kind == Kind::PeerUp && callers_.calls(silence.self, silence.from_us, event.time_us));
  }

  // Every change of the configuration lists all members. Consul adds servers again that it had removed.
  void take_back(const Event& event, std::set<std::uint32_t>& removed) {
    if (event.configuration == 0) return;
    const Configuration& now = history_.configuration(event);
    for (const auto* names : {&now.voters, &now.learners}) {
      for (const std::uint32_t member : history_.members_of(*names)) removed.erase(member);
    }
  }

  void find_silences() {
    std::map<Pair, std::size_t> open;
    std::map<Pair, TimeUs> met_us;  // the last contact
    std::set<std::uint32_t> removed;
    for (EventIndex i = 0; i < history_.events().size(); ++i) {
      const Event& event = line(i);
      const std::uint32_t self = history_.self(event);
      const std::uint32_t peer = history_.peer(event);
      if (event.kind == Kind::Removed && peer != kNobody) {
        removed.insert(peer);
        gone_us_[peer] = event.time_us;
      }
      if (event.kind == Kind::Added && peer != kNobody) removed.erase(peer);
      if (event.kind == Kind::RemovedSelf) removed.insert(self);
      if (event.kind == Kind::Configuration && is_hashicorp(event)) take_back(event, removed);
      if (peer == kNobody || self == peer) continue;
      const auto at = open.find({self, peer});
      // Followers of hashicorp/raft name their leader when they first hear from it.
      const bool met_now = is_contact(event.kind) || (event.kind == Kind::Follower && is_hashicorp(event));
      if (met_now) met_us[{self, peer}] = event.time_us;
      if (met_now && at != open.end()) {
        const bool left = gone_us_[peer] > silences_[at->second].from_us && gone_us_[peer] < event.time_us;
        silences_[at->second].faint = !left && !is_meeting(event, silences_[at->second]);
        if (!silences_[at->second].faint) silences_[at->second].until_us = event.time_us;
        silences_[at->second].met_again = true;
        open.erase(at);
      }
      if (event.kind != Kind::PeerDown || event.reason == Reason::OtherCluster) continue;
      if (removed.count(peer) > 0 || removed.count(self) > 0 || is_down(peer, event.time_us)) continue;
      if (is_ending(self, event.time_us)) continue;
      if (is_not_yet(peer, event.time_us, event.reason)) continue;
      if (is_last_moment(event.time_us) && (at == open.end() || event.reason != Reason::Refused)) continue;
      // Requests that timed out, and probes, may be reported after the others are back.
      const auto met = met_us.find({self, peer});
      const TimeUs vain_us = is_hashicorp(event) ? waited_us(event) : kGivenUpUs;
      if (at == open.end() && (event.reason == Reason::Timeout || event.out_of_date) &&
          met != met_us.end() && event.until_us - met->second < vain_us - kAwakeUs)
        continue;
      const bool strong = event.reason != Reason::None;
      const TimeUs since_us = event.time_us - waited_us(event);
      if (at != open.end() && since_us - silences_[at->second].until_us <= kGapUs) {
        Silence& silence = silences_[at->second];
        silence.until_us = std::max(silence.until_us, event.until_us);
        if (event.reason == Reason::Refused) {
          if (silence.refused_us == 0) silence.refused_us = event.time_us;
          silence.refused_until_us = event.until_us;
        }
        if (strong && !silence.strong) silence.sign = i;
        silence.strong = silence.strong || strong;
        continue;
      }
      open[{self, peer}] = silences_.size();
      silences_.push_back({self, peer, since_us, event.until_us, false,
                           event.reason == Reason::Refused ? event.time_us : 0, event.until_us, strong, i});
    }
    // A removed member loses its connections, perhaps before it knows the reason.
    const auto leaves = [&](const Silence& silence) {
      const TimeUs gone_us = std::min(gone_us_[silence.self], gone_us_[silence.peer]);
      return !silence.met_again && silence.from_us > gone_us - kSecondUs;
    };
    std::erase_if(silences_, leaves);
  }

  bool stood_still(std::uint32_t member, TimeUs from_us, TimeUs until_us) const {
    return any_of(found_, [&](const Outage& outage) {
      return outage.kind == Outage::Kind::StoodStill && outage.members[0] == member &&
             outage.from_us < until_us && outage.until_us + kGapUs > from_us;
    });
  }

  // Silences that overlap have the same cause.
  void join_silences() {
    const auto weak = [&](const Silence& silence) {
      return !silence.strong || stood_still(silence.peer, silence.from_us, silence.until_us);
    };
    std::erase_if(silences_, weak);
    std::sort(silences_.begin(), silences_.end(),
              [](const Silence& a, const Silence& b) { return a.from_us < b.from_us; });
    std::vector<Silence> together;
    TimeUs until_us = 0;
    for (const Silence& silence : silences_) {
      // A member that continues after a pause finds its connections broken one after the other.
      if (!together.empty() && silence.from_us > until_us + kAwakeUs) {
        explain(together);
        together.clear();
      }
      until_us = together.empty() ? silence.until_us : std::max(until_us, silence.until_us);
      together.push_back(silence);
    }
    if (!together.empty()) explain(together);
  }

  // Returns the members that were present: those with a log of this time, or without any log, unless they were removed.
  std::vector<std::uint32_t> present(TimeUs from_us, TimeUs until_us) const {
    std::vector<std::uint32_t> members;
    for (std::uint32_t member = 0; member < count_; ++member) {
      const bool there = history_.tells_of(member, from_us - kGapUs - 1, until_us);
      const bool spoken_of = any_of(silences_, [&](const Silence& silence) {
        return silence.peer == member && silence.from_us <= until_us && silence.until_us >= from_us;
      });
      const bool unseen = !history_.member(member).has_log() || outlives_its_log(member, from_us);
      const bool elsewhere = unseen && gone_us_[member] > until_us;
      if (there || spoken_of || elsewhere) members.push_back(member);
    }
    return members;
  }

  std::set<std::uint32_t> complaining_of(std::uint32_t member, const std::vector<Silence>& together) const {
    std::set<std::uint32_t> complaining;
    for (const Silence& silence : together) {
      if (silence.peer == member) complaining.insert(silence.self);
    }
    return complaining;
  }

  // Whether a third member that does not complain heard from it during the silence.
  bool is_reached(const Silence& silence, const std::vector<Silence>& together) const {
    return heard_.by_others(silence.peer, complaining_of(silence.peer, together),
                            silence.from_us + kAwakeUs, silence.until_us - kStartUs);
  }

  // Returns the members that refused connections, and whose logs do not show that they were running.
  std::set<std::uint32_t> absent(const std::vector<Silence>& together) const {
    std::set<std::uint32_t> refused;
    std::set<std::uint32_t> running;
    for (const Silence& silence : together) {
      if (silence.refused_us == 0) continue;
      refused.insert(silence.peer);
      if (speaks(silence.peer, silence.refused_us, silence.refused_until_us + 1) ||
          is_reached(silence, together) ||
          heard_.is_kept(silence.peer, complaining_of(silence.peer, together), silence.from_us,
                         silence.until_us))
        running.insert(silence.peer);
    }
    for (const std::uint32_t member : running) refused.erase(member);
    return refused;
  }

  void explain(std::vector<Silence> together) {
    const std::set<std::uint32_t> gone = absent(together);
    for (const std::uint32_t member : gone) add_outage({member}, together);
    // The remaining silences have another cause.
    const auto is_about = [&](const Silence& silence) {
      return gone.count(silence.self) > 0 || gone.count(silence.peer) > 0;
    };
    std::erase_if(together, is_about);
    if (!together.empty()) explain_network(together);
  }

  void explain_network(const std::vector<Silence>& together) {
    TimeUs from_us = together.front().from_us;
    TimeUs until_us = together.front().until_us;
    TimeUs seen_us = history_.end_us();  // when the first member complains
    Breaks breaks;
    for (const Silence& silence : together) {
      seen_us = std::min(seen_us, line(silence.sign).time_us);
      until_us = std::max(until_us, silence.until_us);
      breaks.broken.insert(pair_of(silence.self, silence.peer));
      breaks.complaining.insert(silence.self);
    }
    for (const Event& event : between(history_, seen_us, until_us - kStartUs)) {
      const std::uint32_t peer = history_.peer(event);
      if (is_contact(event.kind) && peer != kNobody)
        breaks.whole.insert(pair_of(history_.self(event), peer));
    }
    breaks.seen_us = seen_us;
    breaks.until_us = until_us;
    const std::vector<std::vector<std::uint32_t>> sides =
        find_sides(history_, callers_, present(from_us, until_us), breaks);
    if (sides.size() < 2) return explain_links(together, from_us, until_us);
    for (std::size_t side = 1; side < sides.size(); ++side) add_outage(sides[side], together);
  }

  // Adds an outage for the members of one side, which are sorted.
  void add_outage(const std::vector<std::uint32_t>& side, const std::vector<Silence>& together) {
    Outage outage{Outage::Kind::CutOff, side, history_.end_us()};
    TimeUs met_us = history_.end_us();
    for (const Silence& silence : together) {
      if (outage.has(silence.self) == outage.has(silence.peer)) continue;
      outage.from_us = std::min(outage.from_us, silence.from_us);
      outage.until_us = std::max(outage.until_us, silence.until_us);
      if (silence.met_again && !silence.faint) met_us = std::min(met_us, silence.until_us);
      outage.came_back = outage.came_back || silence.met_again;
      if (outage.signs.size() < Outage::kMostSigns) outage.signs.push_back(silence.sign);
    }
    if (const TimeUs exact_us = told_beginning_us(outage, together); exact_us > 0)
      outage.from_us = exact_us;
    if (outage.came_back && met_us < history_.end_us()) outage.until_us = std::max(met_us, outage.from_us);
    outage.kind = kind_of(outage, together);
    set_beginning(outage);
    if (const TimeUs begun_us = new_beginning_us(outage); begun_us > 0) {
      outage.until_us = begun_us;
      outage.came_back = true;
    }
    if (is_farewell(outage, together) || is_moment(outage)) return;
    if (outage.kind == Outage::Kind::Down || !is_renewal(outage, together))
      found_.push_back(std::move(outage));
  }

  // A leader of hashicorp/raft reports since when it has not heard from a member. Other requests may have been lost
  // earlier. Returns 0 if there is no such report.
  TimeUs told_beginning_us(const Outage& outage, const std::vector<Silence>& together) const {
    TimeUs first_us = 0;
    for (const Silence& silence : together) {
      const Event& sign = line(silence.sign);
      const bool told = is_hashicorp(sign) && sign.duration_us > 0;
      if (told && outage.has(silence.self) != outage.has(silence.peer) &&
          (first_us == 0 || silence.from_us < first_us))
        first_us = silence.from_us;
    }
    return first_us;
  }

  // Whether the silence comes from a member that shut down or was removed. Its last lines complain about others, which
  // continue.
  bool is_farewell(const Outage& outage, const std::vector<Silence>& together) const {
    return !outage.came_back && all_of(together, [&](const Silence& silence) {
      const auto speaks_on = [&](std::uint32_t member) {
        return history_.tells_of(member, silence.until_us + kAwakeUs, history_.end_us());
      };
      return outage.has(silence.self) == outage.has(silence.peer) ||
             (speaks_on(silence.peer) && !speaks_on(silence.self));
    });
  }

  // Whether connections were refused only because the member was just starting or being added.
  bool is_moment(const Outage& outage) const {
    return outage.kind == Outage::Kind::Down && outage.came_back && !outage.signs.empty() &&
           is_hashicorp(line(outage.signs.front())) &&
           outage.until_us - line(outage.signs.front()).time_us < kAwakeUs;
  }

  // A connection that is restored at once was closed on purpose, and no member was away. If a member gives up a
  // connection and has it back at once, it may have been paused itself.
  bool is_renewal(const Outage& outage, const std::vector<Silence>& together) const {
    if (!outage.came_back || outage.signs.empty()) return false;
    const bool about_others = (outage.kind == Outage::Kind::Link || outage.kind == Outage::Kind::Unknown) &&
                              !is_missed(outage, together);
    // Without a connection that was given up, there was no silence.
    const bool at_once = outage.kind == Outage::Kind::StoodStill &&
                         !any_of(outage.signs, [this](EventIndex sign) { return is_given_up(sign); });
    const TimeUs seen_us = line(outage.signs.front()).time_us;
    return outage.until_us - (about_others || at_once ? seen_us : outage.from_us) < kAwakeUs;
  }

  // Whether the members that gave up the connection were running themselves: they had contact with others meanwhile, or
  // several of them had contact with each other.
  bool is_missed(const Outage& outage, const std::vector<Silence>& together) const {
    std::set<std::uint32_t> witnesses;
    for (const Silence& silence : together) {
      const bool outside =
          outage.has(silence.peer) && (!outage.has(silence.self) || outage.kind == Outage::Kind::Link);
      if (!outside || !is_given_up(silence.sign)) continue;
      const bool had_others = !any_of(together, [&](const Silence& other) {
        return other.self == silence.self && !outage.has(other.peer);
      });
      if (had_others && ran_before(history_, silence.sign)) return true;
      witnesses.insert(silence.self);
    }
    return witnesses.size() > 1 && !any_of(together, [&](const Silence& silence) {
             return witnesses.count(silence.self) > 0 && witnesses.count(silence.peer) > 0;
           });
  }

  // Whether the peer was paused: the other member missed it, while it wrote nothing until it continued. In a network
  // failure, both would complain. A paused process refuses no connections, and no other member hears from it.
  bool is_stall(const Silence& silence, const std::vector<Silence>& together) const {
    if (silence.refused_us > 0 || is_reached(silence, together)) return false;
    const TimeUs seen_us = line(silence.sign).time_us;
    return silence.met_again && silence.until_us - seen_us > 2 * election_timeout_us(history_) &&
           history_.tells_of(silence.peer, seen_us) &&
           !speaks(silence.peer, seen_us, silence.until_us - kAwakeUs);
  }

  // When the outage's member started, if the logs do not show that it ran before. 0 otherwise.
  TimeUs new_beginning_us(const Outage& outage) const {
    if (outage.members.size() > 1 || !history_.member(outage.members[0]).has_log()) return 0;
    const std::uint32_t first = history_.member(outage.members[0]).processes.front();
    const TimeUs begun_us = joins_us(first);
    const bool within = begun_us > outage.from_us && begun_us <= outage.until_us + kStartUs;
    return begins(first) && within ? begun_us : 0;
  }

  bool speaks(std::uint32_t member, TimeUs from_us, TimeUs until_us) const {
    return any_of(between(history_, from_us, until_us - 1),
                  [&](const Event& event) { return history_.self(event) == member; });
  }

  bool is_closed_first(const Outage& outage) const {
    return !outage.signs.empty() && line(outage.signs.front()).reason == Reason::Closed;
  }

  Outage::Kind kind_of(const Outage& outage, const std::vector<Silence>& together) const {
    if (outage.members.size() > 1) return Outage::Kind::CutOff;
    if (new_beginning_us(outage) > 0) return Outage::Kind::Down;
    const std::uint32_t member = outage.members[0];
    if (absent(together).count(member) > 0) return Outage::Kind::Down;
    const bool complains = any_of(together, [&](const Silence& silence) {
      return silence.self == member && silence.from_us < outage.until_us - kAwakeUs;
    });
    if (complains) return Outage::Kind::CutOff;
    if (!history_.member(member).has_log() || outlives_its_log(member, outage.from_us))
      return Outage::Kind::Unknown;
    // A running member that is cut off becomes a candidate or complains.
    if (speaks(member, outage.from_us, outage.until_us - kAwakeUs)) return Outage::Kind::CutOff;
    if (first_us(member) > outage.from_us) return Outage::Kind::Unknown;  // its log begins with its return
    // The system closes the connections of a process that ended, but not of a paused one. The line about its next start
    // may be missing, for example in a filtered log.
    const bool closed_first = is_closed_first(outage) && outage.until_us - outage.from_us > kSecondUs;
    if (outage.came_back) return closed_first ? Outage::Kind::Down : Outage::Kind::StoodStill;
    const bool closed =
        any_of(outage.signs, [&](EventIndex sign) { return line(sign).reason == Reason::Closed; });
    return closed ? Outage::Kind::Down : Outage::Kind::Unknown;
  }

  // Whether the outage's members included the leader that others missed.
  bool has_led(const Outage& outage, TimeUs time_us) const {
    return any_of(between(history_, time_us - 6 * kSecondUs, time_us), [&](const Event& event) {
      return event.kind == Kind::TimedOut && outage.has(history_.peer(event)) &&
             !outage.has(history_.self(event));
    });
  }

  // etcd gives up connections seconds after they break. Elections begin earlier, after one to two timeouts.
  void set_beginning(Outage& outage) const {
    const TimeUs timeout_us = election_timeout_us(history_);
    const TimeUs first_us = outage.from_us;
    // A process that ends closes its connections at once.
    if (outage.kind == Outage::Kind::Down && is_closed_first(outage)) return;
    // The event says, or its kind implies, since when there was silence. For a new leader, this may be too late.
    if (!outage.signs.empty() && waited_us(line(outage.signs.front())) > 0 && !has_led(outage, first_us))
      return;
    const TimeUs met_us = heard_.last_across(outage.members, first_us);
    for (const Event& event :
         between(history_, std::max(first_us - 6 * kSecondUs, met_us), first_us + timeout_us - 1)) {
      const std::uint32_t self = history_.self(event);
      const bool inside = outage.has(self);
      const bool stands = event.kind == Kind::TimedOut || (inside && event.kind == Kind::NoQuorum);
      const bool had_leader = event.peer != 0 || event.time_us >= had_leader_us_[self];
      // The first election and a repeated one do not show when a leader was lost.
      if (!stands || !had_leader || history_.collection().sign(event) == "election_failed") continue;
      outage.from_us = std::max(met_us, std::min(first_us, event.time_us - timeout_us * 3 / 2));
      return;
    }
    outage.from_us = std::max(met_us, given_up_us(outage.signs, first_us));
  }

  // Whether etcd gave up a silent connection.
  bool is_given_up(EventIndex sign) const {
    const Event& event = line(sign);
    return history_.process(event).dialect == Dialect::Etcd && event.reason == Reason::Timeout &&
           !event.out_of_date;
  }

  // When the connections broke that etcd gave up later.
  TimeUs given_up_us(const std::vector<EventIndex>& signs, TimeUs seen_us) const {
    if (signs.empty() || !is_given_up(signs.front())) return seen_us;
    const TimeUs first_us = line(signs.front()).time_us;
    TimeUs last_us = first_us;
    int streams = 0;
    for (const EventIndex sign : signs) {
      const Event& event = line(sign);
      if (!is_given_up(sign) || event.time_us > first_us + kBeatUs) continue;
      streams += 2;  // one stream for entries, and one for other messages
      last_us = std::max(last_us, event.until_us > first_us + kBeatUs ? event.time_us : event.until_us);
    }
    // Each stream had its last message before the break. The more streams, the closer the last of these messages was to
    // it.
    return std::min(seen_us, last_us - kGivenUpUs + kBeatUs / (streams + 1));
  }

  void explain_links(const std::vector<Silence>& together, TimeUs from_us, TimeUs until_us) {
    for (const Silence& silence : together) {
      if (is_stall(silence, together)) return add_outage({silence.peer}, together);
    }
    Outage outage{Outage::Kind::Link};
    const Silence* worst = &together.front();
    for (const Silence& silence : together) {
      if (silence.until_us - silence.from_us > worst->until_us - worst->from_us) worst = &silence;
      if (outage.signs.size() < Outage::kMostSigns) outage.signs.push_back(silence.sign);
      outage.came_back = outage.came_back || silence.met_again;
    }
    outage.members = {worst->self, worst->peer};
    outage.from_us = given_up_us({together.front().sign}, from_us);
    outage.until_us = until_us;
    // If one of the two stops writing, the link is not the cause. Either its process or only its log has ended.
    const TimeUs seen_us = line(worst->sign).time_us;
    for (const std::uint32_t member : {worst->self, worst->peer}) {
      const bool silent = history_.member(member).has_log() &&
                          !history_.tells_of(member, seen_us + kAwakeUs, history_.end_us());
      if (!silent || outage.came_back) continue;
      if (member == worst->self || outlives_its_log(member, history_.end_us())) return;
      outage.members = {member};
      outage.until_us = history_.end_us();
      outage.kind = kind_of(outage, together);
      set_beginning(outage);
      break;
    }
    if (!is_renewal(outage, together)) found_.push_back(std::move(outage));
  }

  const History& history_;
  Hearsay heard_;
  Callers callers_;
  std::size_t count_;
  std::vector<TimeUs> had_leader_us_;  // by member, since when
  std::vector<TimeUs> gone_us_;        // when it was removed
  std::vector<TimeUs> known_us_;       // since when others know of it
  std::vector<TimeUs> raft_us_;        // by process of hashicorp/raft, when its Raft began; 0 if unknown
  TimeUs elected_us_ = 0;              // when the last leader was elected
  std::vector<Silence> silences_;
  std::vector<Outage> found_;
};

}  // namespace

std::vector<Outage> find_outages(const History& history) { return Outages(history).find(); }

const char* name_of(Outage::Kind kind) {
  static constexpr const char* kNames[] = {"down", "stood_still", "cut_off", "link", "unknown"};
  return kNames[static_cast<std::size_t>(kind)];
}

bool was_sealed(const History& history, const std::vector<EventIndex>& signs) {
  const auto stops = [&](bool sealed) {
    return any_of(signs, [&](EventIndex sign) {
      return sign != kNoEvent && history.events()[sign].kind == Kind::Stopping &&
             (history.events()[sign].reason == Reason::Sealed) == sealed;
    });
  };
  return stops(true) && !stops(false);
}

bool stays_sealed(const History& history, std::uint32_t process) {
  const Process& one = history.process(process);
  // A log that contains only errors does not show when the member was unsealed.
  return one.dialect == Dialect::Hashicorp && one.begins && !one.restored &&
         any_process(history, history.member_of(process),
                     [](const Process& other) { return other.restored; });
}

}  // namespace raftarium::logs

// Finds out when members were down, paused or unreachable. Logs only mention failed connections and starting processes.
// The rest follows from who complains about whom, and who continues to write meanwhile.

#include <map>
#include <set>

#include "logs/why/liveness_evidence.h"
#include "logs/why/sides.h"

namespace raftarium::logs {

namespace {

constexpr TimeUs kStartUs = 2 * kSecondUs;    // until a new process answers all others
constexpr TimeUs kAnswerUs = 10 * kSecondUs;  // how long hashicorp/raft waits for an answer
constexpr TimeUs kEndUs = 2 * kSecondUs;      // a break this close to the end of the logs is no outage
constexpr TimeUs kNoticeUs = 6 * kSecondUs;   // from a missed leader to the first complaint, at most

using Is = Outage::Kind;

// A time in which one member does not reach another one.
struct Silence {
  MemberId self = kNobody;
  MemberId peer = kNobody;
  TimeUs from_us = 0;
  TimeUs until_us = 0;          // the last complaint, or the next contact
  const Event* sign = nullptr;  // the first one with a reason, which is more than an unanswered probe
  TimeUs refused_us = 0;        // since when connections were refused; 0 if none was
  TimeUs refused_until_us = 0;
  bool met_again = false;
  bool faint = false;  // they had contact again at an unknown time

  bool crosses(const Outage& outage) const { return outage.has(self) != outage.has(peer); }
};

// How long the silence had lasted before the event that complains about it.
TimeUs waited_us(const Event& event) {
  return event.duration_us <= 0 && is_hashicorp(event) && event.reason == Reason::Timeout
             ? kAnswerUs
             : event.duration_us;
}

// Whether etcd gave up a silent connection.
bool is_given_up(const Event* sign) {
  return sign->dialect == Dialect::Etcd && sign->reason == Reason::Timeout && !sign->out_of_date;
}

// When the connections broke that etcd gave up later.
TimeUs given_up_us(const Lines& signs, TimeUs seen_us) {
  if (signs.empty() || !is_given_up(signs.front())) return seen_us;
  const TimeUs first_us = signs.front()->time_us;
  TimeUs last_us = first_us;
  int streams = 0;
  for (const Event* sign : signs) {
    if (!is_given_up(sign) || sign->time_us > first_us + kBeatUs) continue;
    streams += 2;  // one stream for entries, and one for other messages
    last_us = std::max(last_us, sign->until_us > first_us + kBeatUs ? sign->time_us : sign->until_us);
  }
  // Each stream had its last message before the break. The more streams, the closer the last of these messages was to
  // it.
  return std::min(seen_us, last_us - kGivenUpUs + kBeatUs / (streams + 1));
}

bool is_closed(const Event* sign) { return sign != nullptr && sign->reason == Reason::Closed; }

class Outages {
 public:
  explicit Outages(const History& history) : history_(history) {}

  std::vector<Outage> find() {
    for (const Event& event : history_.events()) {
      const bool lost =
          event.is(Kind::LostLeader, Kind::TimedOut) || (event.is(Kind::PeerDown) && is_closed(&event));
      if (event.peer != kNobody && (lost || is_heard(event)))
        known_us_[event.peer] = std::min(known_us_[event.peer], event.time_us);
      if (event.is(Kind::Restored) && is_hashicorp(event)) raft_us_.emplace(event.process, event.time_us);
      if (event.is(Kind::Leader)) elected_us_ = std::max(elected_us_, event.time_us);
      if (knows_leader(event))
        had_leader_us_[event.self] = std::min(had_leader_us_[event.self], event.time_us);
    }
    for (const MemberId member : history_.everyone()) {
      if (begins_midway(history_, member)) had_leader_us_[member] = history_.first_run(member).first_us;
      find_restarts(member);
    }
    index_ = SpanIndex(found_);
    for (const Event& event : history_.events()) find_stop(event);
    for (const Event& event : history_.events()) find_end(event);
    for (Outage& outage : found_) set_end(outage);
    index_ = SpanIndex(found_);
    find_silences();
    for (Outage& outage : find_stalls(history_)) found_.push_back(std::move(outage));
    index_ = SpanIndex(found_);
    join_silences();
    std::ranges::stable_sort(found_, {}, &Outage::from_us);
    return std::move(found_);
  }

 private:
  std::vector<TimeUs> by_member(TimeUs time_us) const {
    return std::vector(history_.members().size(), time_us);
  }
  const Process& process(std::uint32_t index) const { return history_.process(index); }
  const std::vector<std::uint32_t>& runs(MemberId member) const {
    return history_.member(member).processes;
  }
  // Returns the member's first run that begins after this time.
  std::vector<std::uint32_t>::const_iterator run_after(MemberId member, TimeUs time_us) const {
    return std::ranges::partition_point(
        runs(member), [&](std::uint32_t index) { return process(index).first_us <= time_us; });
  }
  // When the process began to take part. A Vault is sealed after a start and takes part only once it is unsealed.
  TimeUs joins_us(std::uint32_t index) const {
    return std::max(process(index).first_us, raft_us_.contains(index) ? raft_us_.at(index) : 0);
  }
  // When the member took part for the first time. nullopt if its log does not show its start.
  std::optional<TimeUs> first_joins_us(MemberId member) const {
    if (runs(member).empty() || begins_midway(history_, member)) return std::nullopt;
    return joins_us(runs(member).front());
  }
  // Connections that break at the end of the logs prove nothing, unless the others continued and elected a leader.
  bool is_last_moment(TimeUs time_us) const {
    return time_us > history_.end_us() - kEndUs && time_us >= elected_us_;
  }
  // Whether the member was still running after the end of its log, so that only a part of the log was given.
  bool outlives_its_log(MemberId member, TimeUs time_us) const {
    const TimeUs end_us = history_.logged_until_us(member, time_us);
    return end_us > 0 && end_us < time_us &&
           liveness_.last_us(member, end_us, time_us) > end_us + kSecondUs;
  }
  // Whether the log is missing, or ended while the member was still running.
  bool is_unseen(MemberId member, TimeUs time_us) const {
    return runs(member).empty() || outlives_its_log(member, time_us);
  }
  bool writes_after(MemberId member, TimeUs time_us) const {
    return history_.tells_of(member, time_us + kAwakeUs, history_.end_us());
  }

  // If a process starts where another one ran before, that one has ended.
  void find_restarts(MemberId member) {
    const std::vector<std::uint32_t>& all = runs(member);
    for (std::size_t i = 1; i < all.size(); ++i) {
      const Process& before = process(all[i - 1]);
      const Process& after = process(all[i]);
      if (!shows_start(after) || after.first_us < before.last_us) continue;  // the same run, in two files
      const TimeUs from_us = liveness_.last_us(member, before.last_us, after.first_us - kSecondUs);
      const bool back = i + 1 < all.size() || !stays_sealed(history_, all[i]);
      found_.push_back(
          {Is::Down, {member}, from_us, back ? joins_us(all[i]) : history_.end_us(), {}, back});
    }
  }

  // The end is when the process reports it, or when the first of the others notices it.
  void find_end(const Event& event) {
    const bool asked = is_request_to_stop(history_, event);
    const bool says_so = asked || is_fatal(event);
    if (!says_so && !event.is(Kind::PeerDown)) return;
    // A process may take some time to shut down. hashicorp/raft contacts a new learner just before it is running.
    const TimeUs early_us = asked ? kFarewellUs : !says_so && is_hashicorp(event) ? 0 : kSecondUs;
    for (const std::size_t position : index_.positions(event.time_us, event.time_us + early_us)) {
      Outage& outage = found_[position];
      if (!outage.has(says_so ? event.self : event.peer) ||
          !touches(outage, event.time_us, event.time_us + early_us))
        continue;
      const auto starts_meanwhile = [&](std::uint32_t index) { return joins_us(index) < outage.until_us; };
      const auto next = run_after(event.self, event.time_us);
      if ((asked &&
           std::any_of(next, std::max(next, run_after(event.self, outage.until_us)), starts_meanwhile)) ||
          (!outage.signs.empty() && !says_so))
        continue;
      outage.was_asked = outage.was_asked || asked;
      outage.from_us = says_so ? event.time_us : std::max(outage.from_us, event.time_us);
      outage.signs.push_back(&event);
      index_.update(position, outage);
    }
  }

  // hashicorp/raft may notice seconds later that a process is gone. It ended when the others began to miss it.
  void set_end(Outage& outage) const {
    const Event* sign = outage.first_sign();
    if (outage.was_asked || sign == nullptr || sign->reason != Reason::Refused || !is_hashicorp(*sign))
      return;
    TimeUs last_us = 0;  // of its own lines
    const MemberId member = outage.members[0];
    for (auto run = run_after(member, outage.from_us); run != runs(member).begin() && last_us == 0;) {
      --run;
      if (process(*run).last_us <= outage.from_us && !stays_sealed(history_, *run))
        last_us = process(*run).last_us;
    }
    const TimeUs seen_us = outage.from_us;
    set_beginning(outage);
    outage.from_us = std::max(outage.from_us, last_us);
    outage.is_inferred = outage.from_us != seen_us;
  }

  // Finds a member that shut down or crashed and did not start again, while the others continued.
  void find_stop(const Event& event) {
    if (!is_fatal(event) && !is_request_to_stop(history_, event)) return;
    const auto is_it = [&](const Outage& outage) {
      return outage.has(event.self) && covers(outage, event.time_us);
    };
    if (runs(event.self).back() != event.process ||
        any_of(index_.find(found_, event.time_us, event.time_us), is_it) || is_last_moment(event.time_us))
      return;
    // Others may reach it again, although its own log does not show its return.
    const auto reaches = [&](const Event& other) {
      return other.is(Kind::PeerUp, Kind::Follows) && other.peer == event.self && has_peer(other);
    };
    const Event* back =
        first_of(history_.between(event.time_us + kSecondUs, history_.end_us() - 1), reaches);
    const TimeUs until_us = back == nullptr ? history_.end_us() : back->time_us;
    found_.push_back({Is::Down, {event.self}, event.time_us, until_us, {&event}, back != nullptr});
    found_.back().was_asked = !is_fatal(event);
    index_.add(found_.back());
  }

  // Whether the end of a process explains the complaint. A member that shuts down closes its connections itself.
  bool is_down(const Event& complaint) const {
    const TimeUs time_us = complaint.time_us;
    return any_of(index_.find(found_, time_us - kStartUs, time_us + kSecondUs), [&](const Outage& outage) {
      return (outage.has(complaint.peer) && touches(outage, time_us - kStartUs, time_us + kSecondUs)) ||
             (outage.has(complaint.self) && outage.was_asked && touches(outage, time_us + 1, time_us));
    });
  }

  // Whether the peer is just starting for the first time, according to its log and the others.
  bool is_not_yet(const Event& complaint) const {
    const std::optional<TimeUs> first_us = first_joins_us(complaint.peer);
    if (!first_us || complaint.time_us >= *first_us + kStartUs ||
        known_us_[complaint.peer] + kAwakeUs < *first_us)
      return false;
    // A connection that was closed must have been open before.
    return !is_closed(&complaint) || liveness_.last_us(complaint.peer, 0, complaint.time_us) <= 0;
  }

  void note_removal(const Event& event) {
    if (event.is(Kind::Removed) && event.peer != kNobody) {
      removed_.insert(event.peer);
      gone_us_[event.peer] = event.time_us;
    }
    if (event.is(Kind::Added)) removed_.erase(event.peer);
    if (event.is(Kind::RemovedSelf)) removed_.insert(event.self);
    if (!event.is(Kind::Configuration) || !is_hashicorp(event)) return;
    // Every change of the configuration lists all members. Consul adds servers again that it had removed.
    for (const MemberId member : history_.voters(event)) removed_.erase(member);
    for (const MemberId member : history_.learners(event)) removed_.erase(member);
  }

  void end_silence(Silence& silence, const Event& event) const {
    const bool left = gone_us_[event.peer] > silence.from_us && gone_us_[event.peer] < event.time_us;
    // Only a leader reports that it reaches a member again. A former candidate may not.
    const bool is_meeting =
        !is_hashicorp(event) || event.time_us - silence.until_us < kAnswerUs + kGapUs / 2 ||
        (event.is(Kind::PeerUp) && callers_.calls(silence.self, silence.from_us, event.time_us));
    silence.faint = !left && !is_meeting;
    if (!silence.faint) silence.until_us = event.time_us;
    silence.met_again = true;
  }

  void find_silences() {
    std::map<Pair, std::size_t> open;
    std::map<Pair, TimeUs> met_us;  // the last contact
    for (const Event& event : history_.events()) {
      note_removal(event);
      if (!has_peer(event)) continue;
      const Pair way(event.self, event.peer);
      const bool is_open = open.contains(way);
      // Followers of hashicorp/raft name their leader when they first hear from it.
      if (is_contact(event) || (event.is(Kind::Follower) && is_hashicorp(event))) {
        met_us[way] = event.time_us;
        if (is_open) end_silence(silences_[open.extract(way).mapped()], event);
      }
      if (!event.is(Kind::PeerDown) || event.reason == Reason::OtherCluster) continue;
      if (removed_.contains(event.peer) || removed_.contains(event.self) || is_down(event) ||
          is_not_yet(event))
        continue;
      if (is_last_moment(event.time_us) && (!is_open || event.reason != Reason::Refused)) continue;
      // Requests that timed out, and probes, may be reported after the others are back.
      const TimeUs vain_us = is_hashicorp(event) ? waited_us(event) : kGivenUpUs;
      const bool is_late = met_us.contains(way) && event.until_us - met_us[way] < vain_us - kAwakeUs;
      if (!is_open && (event.reason == Reason::Timeout || event.out_of_date) && is_late) continue;
      const TimeUs since_us = event.time_us - waited_us(event);
      if (!is_open || since_us - silences_[open[way]].until_us > kGapUs) {
        open[way] = silences_.size();
        silences_.push_back({event.self, event.peer, since_us});
      }
      Silence& silence = silences_[open[way]];
      silence.until_us = std::max(silence.until_us, event.until_us);
      if (event.reason == Reason::Refused && silence.refused_us == 0) silence.refused_us = event.time_us;
      if (event.reason == Reason::Refused) silence.refused_until_us = event.until_us;
      if (is_broken_connection(event) && silence.sign == nullptr) silence.sign = &event;
    }
  }

  // Silences that overlap have the same cause.
  void join_silences() {
    std::erase_if(silences_, [&](const Silence& silence) {
      // A removed member loses its connections, perhaps before it knows the reason.
      const bool leaves =
          silence.from_us > std::min(gone_us_[silence.self], gone_us_[silence.peer]) - kSecondUs;
      const auto meanwhile = index_.find(found_, silence.from_us - kGapUs + 1, silence.until_us - 1);
      const bool stood_still = any_of(meanwhile, [&](const Outage& outage) {
        return outage.is_paused(silence.peer) &&
               touches(outage, silence.from_us - kGapUs + 1, silence.until_us - 1);
      });
      return silence.sign == nullptr || (leaves && !silence.met_again) || stood_still;
    });
    std::ranges::sort(silences_, {}, &Silence::from_us);
    silence_index_ = SpanIndex(silences_);
    for (std::size_t i = 0; i < silences_.size();) {
      together_.clear();
      // A member that continues after a pause finds its connections broken one after the other.
      for (TimeUs until_us = silences_[i].until_us;
           i < silences_.size() && (together_.empty() || silences_[i].from_us <= until_us + kAwakeUs); ++i)
        until_us = std::max(until_us, together_.emplace_back(silences_[i]).until_us);
      const MemberList gone = absent();
      for (const MemberId member : gone) add_outage({member});
      // The remaining silences have another cause.
      std::erase_if(together_, [&](const Silence& one) {
        return contains(gone, one.self) || contains(gone, one.peer);
      });
      if (!together_.empty()) explain_network();
    }
  }

  // Returns the members that were present: those with a log of this time, or without any log, unless they were removed.
  MemberList present(TimeUs from_us, TimeUs until_us) const {
    return filtered(history_.everyone(), [&](MemberId member) {
      const auto is_about = [&](const Silence& silence) {
        return silence.peer == member && touches(silence, from_us, until_us);
      };
      return history_.tells_of(member, from_us - kGapUs - 1, until_us) ||
             any_of(silence_index_.find(silences_, from_us, until_us), is_about) ||
             (is_unseen(member, from_us) && gone_us_[member] > until_us);
    });
  }

  MemberList complaining_of(MemberId member) const {
    MemberList complaining;
    for (const Silence& silence : together_)
      add_member(complaining, silence.peer == member ? silence.self : kNobody);
    return complaining;
  }

  // Whether a third member that does not complain heard from it during the silence.
  bool is_reached(const Silence& silence, const MemberList& complaining) const {
    return liveness_.by_others(silence.peer, complaining, silence.from_us + kAwakeUs,
                               silence.until_us - kStartUs);
  }

  // Returns the members that refused connections, and whose logs do not show that they were running.
  MemberList absent() const {
    MemberList refused;
    MemberList running;
    std::map<MemberId, MemberList> complaining;
    for (const Silence& silence : together_) add_member(complaining[silence.peer], silence.self);
    for (const Silence& silence : together_) {
      if (silence.refused_us == 0 || contains(running, silence.peer)) continue;
      add_member(refused, silence.peer);
      if (speaks(silence.peer, silence.refused_us, silence.refused_until_us + 1) ||
          is_reached(silence, complaining[silence.peer]) ||
          liveness_.is_kept(silence.peer, complaining[silence.peer], silence.from_us, silence.until_us))
        add_member(running, silence.peer);
    }
    return filtered(refused, [&](MemberId member) { return !contains(running, member); });
  }

  void explain_network() {
    const TimeUs from_us = together_.front().from_us;
    Breaks breaks{history_.end_us(), together_.front().until_us};
    for (const Silence& silence : together_) {
      breaks.seen_us = std::min(breaks.seen_us, silence.sign->time_us);
      breaks.until_us = std::max(breaks.until_us, silence.until_us);
      breaks.broken.insert(std::minmax(silence.self, silence.peer));
      breaks.complaining.insert(silence.self);
    }
    for (const Event& event : history_.between(breaks.seen_us, breaks.until_us - kStartUs)) {
      if (is_contact(event)) breaks.whole.insert(std::minmax(event.self, event.peer));
    }
    const std::vector<MemberList> sides =
        find_sides(history_, callers_, present(from_us, breaks.until_us), breaks);
    if (sides.size() < 2) return explain_links(from_us, breaks.until_us);
    for (std::size_t side = 1; side < sides.size(); ++side) add_outage(sides[side]);
  }

  // Adds an outage for the members of one side, which are sorted.
  void add_outage(const MemberList& side) {
    Outage outage{Is::CutOff, side, history_.end_us()};
    const auto across =
        filtered(together_, [&](const Silence& silence) { return silence.crosses(outage); });
    TimeUs met_us = history_.end_us();
    for (const Silence& silence : across) {
      outage.from_us = std::min(outage.from_us, silence.from_us);
      outage.until_us = std::max(outage.until_us, silence.until_us);
      if (silence.met_again && !silence.faint) met_us = std::min(met_us, silence.until_us);
      add_sign(outage, silence);
    }
    // A leader of hashicorp/raft reports since when it has not heard from a member. Other requests may have been lost
    // earlier.
    const auto is_exact = [](const Silence& one) {
      return is_hashicorp(*one.sign) && one.sign->duration_us > 0;
    };
    if (const Silence* exact = first_of(across, is_exact); exact != nullptr && exact->from_us > 0)
      outage.from_us = exact->from_us;
    if (met_us < history_.end_us()) outage.until_us = std::max(met_us, outage.from_us);
    outage.kind = kind_of(outage);
    set_beginning(outage);
    if (begins_within(outage)) {
      outage.until_us = *first_joins_us(side[0]);
      outage.came_back = true;
    }
    // The last lines of a member that shut down or was removed complain about others, which continue.
    const auto is_farewell = [&](const Silence& one) {
      return writes_after(one.peer, one.until_us) && !writes_after(one.self, one.until_us);
    };
    if (outage.came_back ? !is_brief(outage) : !all_of(across, is_farewell))
      found_.push_back(std::move(outage));
  }

  static void add_sign(Outage& outage, const Silence& silence) {
    outage.came_back = outage.came_back || silence.met_again;
    if (outage.signs.size() < Outage::kMaxSigns) outage.signs.push_back(silence.sign);
  }

  // Connections may be refused only because the member is just starting or being added.
  bool is_brief(const Outage& outage) const {
    if (outage.kind != Is::Down) return is_renewal(outage);
    const Event* sign = outage.first_sign();
    return sign != nullptr && is_hashicorp(*sign) && outage.until_us - sign->time_us < kAwakeUs;
  }

  // A connection that is restored at once was closed on purpose, and no member was away. If a member gives up a
  // connection and has it back at once, it may have been paused itself.
  bool is_renewal(const Outage& outage) const {
    if (!outage.came_back || outage.signs.empty()) return false;
    const bool about_others = is_one_of(outage.kind, Is::Link, Is::Unknown) && !is_missed(outage);
    // Without a connection that was given up, there was no silence.
    const bool at_once = outage.kind == Is::StoodStill && !any_of(outage.signs, is_given_up);
    const TimeUs seen_us = outage.signs.front()->time_us;
    return outage.until_us - (about_others || at_once ? seen_us : outage.from_us) < kAwakeUs;
  }

  // Whether the members that gave up the connection were running themselves: they had contact with others meanwhile, or
  // several of them had contact with each other.
  bool is_missed(const Outage& outage) const {
    std::set<MemberId> witnesses;
    for (const Silence& silence : together_) {
      const bool outside =
          outage.has(silence.peer) && (!outage.has(silence.self) || outage.kind == Is::Link);
      if (!outside || !is_given_up(silence.sign)) continue;
      const bool had_others = !any_of(together_, [&](const Silence& other) {
        return other.self == silence.self && !outage.has(other.peer);
      });
      if (had_others && ran_before(*silence.sign)) return true;
      witnesses.insert(silence.self);
    }
    return witnesses.size() > 1 && !any_of(together_, [&](const Silence& silence) {
             return witnesses.contains(silence.self) && witnesses.contains(silence.peer);
           });
  }

  // Whether the peer was paused: the other member missed it, while it wrote nothing until it continued. In a network
  // failure, both would complain. A paused process refuses no connections, and no other member hears from it.
  bool is_stall(const Silence& silence) const {
    if (silence.refused_us > 0) return false;
    const TimeUs seen_us = silence.sign->time_us;
    return silence.met_again && silence.until_us - seen_us > 2 * history_.timeout_us() &&
           history_.tells_of(silence.peer, seen_us) &&
           !speaks(silence.peer, seen_us, silence.until_us - kAwakeUs) &&
           !is_reached(silence, complaining_of(silence.peer));
  }

  // Whether the member that closed a silent connection was running during the silence: it wrote lines or missed its
  // leader.
  bool ran_before(const Event& sign) const {
    const TimeUs silent_us = sign.time_us - kGivenUpUs;
    return any_of(history_.between(silent_us, sign.time_us - kAwakeUs), [&](const Event& event) {
      return (event.time_us > silent_us + kBeatUs || event.is(Kind::TimedOut)) && event.self == sign.self;
    });
  }

  // Whether the outage ends with the start of its only member, and the logs do not show that it ran before.
  bool begins_within(const Outage& outage) const {
    const TimeUs begun_us = outage.members.size() > 1 ? 0 : first_joins_us(outage.members[0]).value_or(0);
    return begun_us > 0 && begun_us > outage.from_us && begun_us <= outage.until_us + kStartUs;
  }

  bool speaks(MemberId member, TimeUs from_us, TimeUs until_us) const {
    return any_of(history_.between(from_us, until_us - 1),
                  [&](const Event& event) { return event.self == member; });
  }

  Outage::Kind kind_of(const Outage& outage) const {
    const auto has_log = [&](MemberId one) {
      return history_.tells_of(one, outage.from_us, outage.until_us);
    };
    if (outage.members.size() > 1) return any_of(outage.members, has_log) ? Is::CutOff : Is::Unknown;
    const MemberId member = outage.members[0];
    if (begins_within(outage) || contains(absent(), member)) return Is::Down;
    // If only the member's own complaints show the outage, it was running, however brief they are.
    const bool by_itself = complaining_of(member).empty() && !outage.came_back;
    const bool complains = any_of(together_, [&](const Silence& silence) {
      return silence.self == member && (by_itself || silence.from_us < outage.until_us - kAwakeUs);
    });
    if (complains) return Is::CutOff;
    if (is_unseen(member, outage.from_us)) return Is::Unknown;
    // A running member that is cut off becomes a candidate or complains.
    if (speaks(member, outage.from_us, outage.until_us - kAwakeUs)) return Is::CutOff;
    if (history_.first_run(member).first_us > outage.from_us)
      return Is::Unknown;  // it begins with the return
    // The system closes the connections of a process that ended, but not of a paused one. The line about its next start
    // may be missing, for example in a filtered log.
    const bool closed_first =
        is_closed(outage.first_sign()) && outage.until_us - outage.from_us > kSecondUs;
    if (outage.came_back) return closed_first ? Is::Down : Is::StoodStill;
    return any_of(outage.signs, is_closed) ? Is::Down : Is::Unknown;
  }

  // Whether the outage's members included the leader that others missed.
  bool has_led(const Outage& outage, TimeUs time_us) const {
    return any_of(history_.between(time_us - kNoticeUs, time_us), [&](const Event& event) {
      return event.is(Kind::TimedOut) && outage.has(event.peer) && !outage.has(event.self);
    });
  }

  // etcd gives up connections seconds after they break. Elections begin earlier, after one to two timeouts.
  void set_beginning(Outage& outage) const {
    const TimeUs timeout_us = history_.timeout_us();
    const TimeUs first_us = outage.from_us;
    // A process that ends closes its connections at once.
    if (outage.kind == Is::Down && is_closed(outage.first_sign())) return;
    // The event says, or its kind implies, since when there was silence. For a new leader, this may be too late.
    if (!outage.signs.empty() && waited_us(*outage.signs.front()) > 0 && !has_led(outage, first_us)) return;
    const TimeUs met_us = liveness_.last_across(outage.members, first_us);
    for (const Event& event :
         history_.between(std::max(first_us - kNoticeUs, met_us), first_us + timeout_us - 1)) {
      const bool inside = outage.has(event.self);
      const bool stands = event.is(Kind::TimedOut) || (inside && event.is(Kind::NoQuorum));
      const bool had_leader = event.peer_name != 0 || event.time_us >= had_leader_us_[event.self];
      // The first election and a repeated one do not show when a leader was lost.
      if (!stands || !had_leader || history_.collection().sign(event) == "election_failed") continue;
      outage.from_us = std::max(met_us, std::min(first_us, event.time_us - timeout_us * 3 / 2));
      return;
    }
    outage.from_us = std::max(met_us, given_up_us(outage.signs, first_us));
  }

  void explain_links(TimeUs from_us, TimeUs until_us) {
    for (const Silence& silence : together_) {
      if (is_stall(silence)) return add_outage({silence.peer});
    }
    const Silence* worst =
        &max_by(together_, [](const Silence& one) { return one.until_us - one.from_us; });
    Outage outage{
        Is::Link, {worst->self, worst->peer}, given_up_us({together_.front().sign}, from_us), until_us};
    for (const Silence& silence : together_) add_sign(outage, silence);
    // If one of the two stops writing, the link is not the cause. Either its process or only its log has ended.
    for (const MemberId member : {worst->self, worst->peer}) {
      if (outage.came_back || runs(member).empty() || writes_after(member, worst->sign->time_us)) continue;
      if (member == worst->self || outlives_its_log(member, history_.end_us())) return;
      outage.members = {member};
      outage.until_us = history_.end_us();
      outage.kind = kind_of(outage);
      set_beginning(outage);
      break;
    }
    if (!is_renewal(outage)) found_.push_back(std::move(outage));
  }

  const History& history_;
  LivenessEvidence liveness_{history_};
  Callers callers_{history_};
  std::vector<TimeUs> had_leader_us_ = by_member(history_.end_us());  // since when
  std::vector<TimeUs> gone_us_ = by_member(history_.end_us() + 1);    // when it was removed
  std::vector<TimeUs> known_us_ = by_member(history_.end_us() + 1);   // since when others know of it
  std::map<std::uint32_t, TimeUs> raft_us_;  // by process of hashicorp/raft, when its Raft began
  TimeUs elected_us_ = 0;                    // when the last leader was elected
  std::set<MemberId> removed_;
  std::vector<Silence> silences_;
  std::vector<Silence> together_;  // those that are being explained
  std::vector<Outage> found_;
  SpanIndex index_;  // of found_, without the outages that silences show
  SpanIndex silence_index_;
};

}  // namespace

std::vector<Outage> find_outages(const History& history) { return Outages(history).find(); }

const char* name_of(Outage::Kind kind) {
  static constexpr const char* kNames[] = {"down", "stood_still", "cut_off", "link", "unknown"};
  return kNames[static_cast<std::size_t>(kind)];
}

bool was_sealed(const Lines& signs) {
  const Lines stops =
      filtered(signs, [](const Event* sign) { return sign != nullptr && sign->is(Kind::Stopping); });
  return !stops.empty() && all_of(stops, [](const Event* stop) { return stop->reason == Reason::Sealed; });
}

bool stays_sealed(const History& history, std::uint32_t process) {
  const Process& one = history.process(process);
  // A log that contains only errors does not show when the member was unsealed.
  return one.dialect == Dialect::Hashicorp && one.begins && !one.restored &&
         history.was_restored(history.member_of(process));
}

}  // namespace raftarium::logs

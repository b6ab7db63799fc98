#include "logs/why/chronicle.h"

#include <deque>

#include "logs/why/hearsay.h"

namespace raftarium::logs {

namespace {

constexpr TimeUs kCalmUs = 500'000;  // a member replays its log until this long after it finds a leader
constexpr TimeUs kSeenUs = 500'000;  // how long a process may run before others see that it is back
constexpr TimeUs kOneChangeUs = 100'000;  // between lines about the same change

struct Belonging {
  std::vector<std::uint32_t> voters;
  std::vector<std::uint32_t> learners;
  friend bool operator==(const Belonging&, const Belonging&) = default;
};

Belonging belonging(const History& history, const Event& event) {
  const Configuration& configuration = history.configuration(event);
  return {history.members_of(configuration.voters), history.members_of(configuration.learners)};
}

// Returns the configuration before the first one mentioned: the same, with any member that is removed at that moment.
Belonging one_before(const History& history, Belonging told, EventIndex at) {
  const TimeUs time_us = history.events()[at].time_us;
  for (const Event& event : between(history, time_us, time_us + kOneChangeUs)) {
    if (event.kind == Kind::Removed) add_member(told.voters, history.peer(event));
  }
  return told;
}

void compare(const Belonging& before, const Belonging& after, TimeUs time_us, EventIndex event,
             std::vector<Change>& changes) {
  const auto add = [&](Change::Kind kind, std::uint32_t member) {
    changes.push_back({kind, member, time_us, event});
  };
  for (const std::uint32_t member : after.voters) {
    if (has_member(before.voters, member)) continue;
    add(has_member(before.learners, member) ? Change::Kind::Promoted : Change::Kind::AddedVoter, member);
  }
  for (const std::uint32_t member : after.learners) {
    if (has_member(before.learners, member)) continue;
    add(has_member(before.voters, member) ? Change::Kind::Demoted : Change::Kind::AddedLearner, member);
  }
  for (const auto* list : {&before.voters, &before.learners}) {
    for (const std::uint32_t member : *list) {
      if (!has_member(after.voters, member) && !has_member(after.learners, member))
        add(Change::Kind::Removed, member);
    }
  }
}

// Whether the member was cut off or down during an outage that the leader was not part of. If the only witness never
// hears of the leader again, the leader may be the one that failed.
bool is_apart(const History& history, const Chronicle& chronicle, std::uint32_t member,
              std::uint32_t leader, TimeUs time_us) {
  return any_of(chronicle.outages, [&](const Outage& outage) {
    return outage.has(member) && !outage.has(leader) && outage.from_us <= time_us + kSecondUs &&
           outage.until_us + kSecondUs >= time_us &&
           (!is_only_witness(history, outage) || is_heard_after(history, leader, time_us));
  });
}

// If only others mention a leader, it lost its majority when enough members that could hear it had lost it.
void find_last_word(const History& history, const Chronicle& chronicle, Reign& reign) {
  std::vector<EventIndex> lost(history.members().size(), kNoEvent);
  for (EventIndex i = reign.begun; i < history.events().size(); ++i) {
    const Event& event = history.events()[i];
    if (event.time_us > reign.until_us) break;
    const std::uint32_t self = history.self(event);
    const bool misses = event.kind == Kind::TimedOut || event.kind == Kind::Candidate ||
                        (event.kind == Kind::LostLeader && history.peer(event) == reign.member);
    if (misses && !is_apart(history, chronicle, self, reign.member, event.time_us))
      lost[self] = std::min(lost[self], i);
    if (event.kind == Kind::Follows && history.peer(event) == reign.member) lost[self] = kNoEvent;
    // A member that refuses a vote in the leader's name still hears it.
    if (history.leader(event) == reign.member) std::fill(lost.begin(), lost.end(), kNoEvent);
  }
  std::size_t telling = 0;
  for (std::uint32_t member = 0; member < lost.size(); ++member) {
    if (member != reign.member && history.tells_of(member, reign.from_us, reign.until_us)) ++telling;
  }
  const std::size_t needed = std::clamp<std::size_t>(telling, 1, (lost.size() + 1) / 2);
  const EventIndex own = lost[reign.member];  // it reports this itself
  std::sort(lost.begin(), lost.end());
  const EventIndex last = std::min(own, lost[needed - 1]);
  if (last == kNoEvent) return;
  reign.until_us = history.events()[last].time_us;
  reign.ending = Ending::Unseen;
  reign.ended = last;
}

// A leader was cut off if it missed its majority while that majority missed it and elected another one. A short cut
// leaves no other trace, because etcd gives up a connection only after seconds.
std::optional<Outage> unreported_cut(const History& history, const Chronicle& chronicle,
                                     const Reign& reign) {
  if (reign.ending != Ending::NoQuorum || history.program() == Dialect::Hashicorp ||
      outage_of(chronicle, reign.member, reign.until_us) != nullptr)
    return std::nullopt;
  const TimeUs timeout_us = election_timeout_us(history);
  const auto around = between(history, std::max(reign.from_us, reign.until_us - 2 * timeout_us),
                              reign.until_us + 4 * timeout_us);
  const auto by_other = [&](Kind kind) {
    return first_of(around, [&](const Event& event) {
      return event.kind == kind && history.self(event) != reign.member;
    });
  };
  const Event* missed = by_other(Kind::TimedOut);
  const Event* elected = by_other(Kind::Leader);
  if (missed == nullptr || elected == nullptr || missed->time_us > reign.until_us + timeout_us)
    return std::nullopt;
  const TimeUs from_us =
      std::max(reign.from_us, std::min(missed->time_us, reign.until_us) - timeout_us * 3 / 2);
  const auto later = between(history, from_us, history.end_us());
  const auto is_by = [&](const Event& event) { return history.self(event) == reign.member; };
  const auto is_about = [&](const Event& event) { return history.peer(event) == reign.member; };
  const Event* back = first_of(later, [&](const Event& event) {
    return is_heard(event.kind) && event.peer != 0 && is_by(event) != is_about(event) &&
           event.time_us > missed->time_us;
  });
  const bool slow =
      any_of(between(history, from_us, reign.until_us + kLongestSyncUs), [&](const Event& event) {
        return is_one_of(event.kind, Kind::SlowSync, Kind::LateHeartbeat) && is_by(event) &&
               event.time_us - event.duration_us < reign.until_us + timeout_us;
      });
  if (slow || (back != nullptr && back->time_us <= elected->time_us)) return std::nullopt;
  const TimeUs until_us = back == nullptr ? history.end_us() : back->time_us;
  const Event* failed = first_of(between(history, from_us, until_us), [&](const Event& event) {
    return event.kind == Kind::PeerDown && is_about(event);
  });
  Outage cut{Outage::Kind::CutOff,        {reign.member}, from_us, until_us,
             {index_of(history, missed)}, back != nullptr};
  if (failed != nullptr) cut.signs.insert(cut.signs.begin(), index_of(history, failed));
  return cut;
}

}  // namespace

std::vector<Change> find_changes(const History& history, const std::vector<Reign>& reigns) {
  constexpr std::size_t kRecent = 8;  // configurations that members may still be reading in their logs
  std::vector<Change> changes;
  std::vector<TimeUs> calm_from;
  for (const Member& member : history.members()) {
    // If a log begins in the middle, its member may have had a leader before.
    const Process* first = member.has_log() ? &history.process(member.processes.front()) : nullptr;
    const bool begins = first == nullptr || shows_start(*first);
    calm_from.push_back(begins ? history.end_us() : first->first_us + kCalmUs);
  }
  std::deque<Belonging> recent;
  Belonging now;
  for (EventIndex i = 0; i < history.events().size(); ++i) {
    const Event& event = history.events()[i];
    const std::uint32_t self = history.self(event);
    if (is_start(event)) calm_from[self] = history.end_us();
    const bool leads = event.kind == Kind::Leader || event.kind == Kind::Follows;
    // Only voters are elected. The logs may lack the line about the promotion.
    if (event.kind == Kind::Leader && has_member(now.learners, self)) {
      std::erase(now.learners, self);
      add_member(now.voters, self);
    }
    if (leads) calm_from[self] = std::min(calm_from[self], event.time_us + kCalmUs);
    if (event.configuration == 0) continue;
    const Belonging told = belonging(history, event);
    if (told == now || told.voters.empty()) continue;
    const bool calm = event.time_us >= calm_from[self];
    const bool known = is_in(recent, told);
    // Before the first leader, the largest configuration that any member reports is the first one.
    if (!calm) {
      if (changes.empty() &&
          told.voters.size() + told.learners.size() > now.voters.size() + now.learners.size()) {
        now = told;
      }
      continue;
    }
    const bool by_leader = any_of(reigns, [&](const Reign& reign) {
      return reign.member == self && reign.from_us <= event.time_us && reign.until_us >= event.time_us;
    });
    if (known && !by_leader) continue;
    if (now.voters.empty()) now = one_before(history, told, i);
    compare(now, told, event.time_us, i, changes);
    recent.push_back(now);
    if (recent.size() > kRecent) recent.pop_front();
    now = told;
  }
  return changes;
}

const char* name_of(Change::Kind kind) {
  static constexpr const char* kNames[] = {"added_voter", "added_learner", "promoted", "demoted",
                                           "removed"};
  return kNames[static_cast<std::size_t>(kind)];
}

Chronicle make_chronicle(const History& history) {
  Chronicle chronicle;
  chronicle.reigns = find_reigns(history);
  chronicle.outages = find_outages(history);
  chronicle.changes = find_changes(history, chronicle.reigns);
  // A process that crashed ended when others noticed, not when the next one started. A leader's reign ends when its
  // process starts again, even if some of its first lines precede the one about the start.
  for (Reign& reign : chronicle.reigns) {
    const bool open = reign.ending == Ending::Died || reign.ending == Ending::Unseen;
    for (const Outage& outage : chronicle.outages) {
      // If it led before the logs begin, they may only show that it was down by then.
      const bool within =
          outage.from_us >= reign.from_us || (reign.before && outage.until_us > reign.from_us);
      const bool died = outage.kind == Outage::Kind::Down && outage.members[0] == reign.member && within &&
                        outage.from_us <= reign.until_us;
      if (!died || (!open && !outage.was_asked && outage.until_us > reign.until_us + kSeenUs)) continue;
      reign.from_us = std::min(reign.from_us, outage.from_us);
      reign.until_us = outage.from_us;
      reign.ending = outage.was_asked ? Ending::Stopped : Ending::Died;
      // If only the next start shows the end, lines about the next leader are no evidence for it.
      const bool is_own = tells_own_end(history, reign);
      if (!outage.signs.empty()) reign.ended = outage.signs.front();
      if (outage.signs.empty() && !is_own) reign.ended = kNoEvent;
      break;
    }
  }
  // A removed leader hears no majority, because nobody answers it. The others miss it.
  for (Reign& reign : chronicle.reigns) {
    for (const Change& change : chronicle.changes) {
      const bool within = change.time_us >= reign.from_us && change.time_us <= reign.until_us;
      const bool removed = change.kind == Change::Kind::Removed && change.member == reign.member;
      const bool open = reign.ending == Ending::NoQuorum || reign.ending == Ending::Unseen;
      if (!open || !removed || !within) continue;
      if (reign.ending == Ending::Unseen) reign.until_us = change.time_us;
      reign.ending = Ending::Removed;
      reign.ended = change.event;
    }
  }
  for (Reign& reign : chronicle.reigns) {
    const bool open = reign.ending == Ending::GoesOn || reign.ending == Ending::Unseen;
    if (reign.by_others && open) find_last_word(history, chronicle, reign);
    if (const std::optional<Outage> cut = unreported_cut(history, chronicle, reign)) {
      const auto is_later = [&](const Outage& outage) { return outage.from_us > cut->from_us; };
      chronicle.outages.insert(std::find_if(chronicle.outages.begin(), chronicle.outages.end(), is_later),
                               *cut);
    }
  }
  for (const Event& event : history.events()) {
    if (event.configuration == 0) continue;
    Belonging last = belonging(history, event);
    if (!last.voters.empty()) chronicle.voters = std::move(last.voters);
  }
  return chronicle;
}

Membership membership_before(const Chronicle& chronicle, std::uint32_t member, TimeUs time_us) {
  using As = Membership::As;
  using Did = Change::Kind;
  Membership now;
  for (const Change& change : chronicle.changes) {
    if (change.member != member) continue;
    const bool learns = change.kind == Did::AddedLearner || change.kind == Did::Demoted;
    if (change.time_us < time_us) {
      now = {change.kind == Did::Removed ? As::Nothing : learns ? As::Learner : As::Voter, &change};
    } else if (now.since == nullptr) {
      // The change shows the member's role before it.
      const bool added = change.kind == Did::AddedVoter || change.kind == Did::AddedLearner;
      return {added ? As::Nothing : change.kind == Did::Promoted ? As::Learner : As::Voter, nullptr};
    }
  }
  return now;
}

const Outage* outage_of(const Chronicle& chronicle, std::uint32_t member, TimeUs time_us) {
  return last_of(chronicle.outages, [&](const Outage& outage) {
    return outage.from_us <= time_us && outage.until_us + kBecauseUs >= time_us && outage.has(member);
  });
}

bool is_paused(const Chronicle& chronicle, std::uint32_t member, TimeUs time_us) {
  return any_of(chronicle.outages, [&](const Outage& outage) {
    return outage.kind == Outage::Kind::StoodStill && outage.has(member) && time_us >= outage.from_us &&
           time_us <= outage.until_us + kSecondUs;
  });
}

const Reign* leader_at(const Chronicle& chronicle, TimeUs time_us) {
  const Reign* leader = nullptr;
  for (const Reign& reign : chronicle.reigns) {
    if (reign.from_us > time_us || reign.until_us < time_us) continue;
    if (leader == nullptr || reign.term >= leader->term) leader = &reign;
  }
  return leader;
}

}  // namespace raftarium::logs

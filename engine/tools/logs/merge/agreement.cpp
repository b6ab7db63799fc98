// Finds jumps of clocks by the messages between members.

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

#include "logs/merge/clocks.h"
#include "logs/merge/messages.h"

namespace raftarium::logs {

namespace {

// Checks whether the messages between all members agree with their clocks, and finds the jumps that explain the
// contradictions.
class Agreement {
 public:
  Agreement(Collection& found, const Members& members)
      : found_(found), members_(members), messages_(find_messages(found)) {
    const auto in_order = [&](const Event* one) { return writes_in_order(found.processes[one->process]); };
    std::erase_if(messages_, [&](Message one) { return !in_order(one.sent) || !in_order(one.received); });
  }

  void mend() {
    for (ClockJump& jump : found_.jumps) {
      if (has_time()) tune(jump);
    }
    Contradictions now = contradictions();
    for (std::size_t round = 0; round < kMaxRounds && now.sum_us >= kApartUs; ++round) {
      Plan best;
      for (const auto& [member, apart_us] : now.of_member) {
        if (apart_us < kApartUs || !has_time()) continue;
        Plan plan = plan_for(member, now.pairs);
        plan.left_us += now.sum_us - apart_us;
        const auto worth = [](const Plan& one) { return std::pair(one.left_us / kApartUs, one.silent_us); };
        if (plan.steps.empty() || plan.left_us > now.sum_us - kApartUs) continue;
        if (best.steps.empty() || worth(plan) < worth(best)) best = std::move(plan);
      }
      if (best.steps.empty()) break;
      carry_out(best);
      now = contradictions();
    }
    found_.clocks_contradict =
        any_of(now.pairs, [](const auto& one) { return one.second.contradiction_us() >= kApartUs; });
  }

 private:
  // Smaller differences mean an inexact clock, not a jump.
  static constexpr TimeUs kApartUs = 1'000'000;
  static constexpr std::size_t kMaxRounds = 20;
  static constexpr std::size_t kMostSteps = 20;  // of one clock; with more of them, something else is wrong
  static constexpr std::size_t kMaxParts = 200;
  // How many messages and events may be examined in total.
  static constexpr std::size_t kMaxWork = 100'000'000;

  struct Contradictions {
    Meetings pairs;
    std::map<MemberId, TimeUs> of_member;
    TimeUs sum_us = 0;
  };
  // A limit on how far another clock is ahead of the member's, from one message.
  struct Moment {
    Event* event = nullptr;  // the member's own event
    MemberId other = 0;
    Bounds bounds;
  };
  // A correction to add to a member's times from this event on.
  struct Step {
    Event* event = nullptr;
    TimeUs by_us = 0;
  };
  struct Plan {
    MemberId member = kNobody;
    std::vector<Step> steps{};
    TimeUs left_us = 0;    // contradictions that remain
    TimeUs silent_us = 0;  // silence before the steps that the steps do not explain
  };
  using Apart = std::map<MemberId, Bounds>;  // by the other member

  // Whether the limit of work allows another pass. If many clocks in large logs jump, some contradictions remain.
  bool has_time() {
    work_ += messages_.size() + found_.events.size();
    return work_ <= kMaxWork;
  }

  Contradictions contradictions() const {
    Contradictions all;
    all.pairs = meetings_in(messages_);
    for (const auto& [pair, bounds] : all.pairs) {
      const TimeUs apart_us = bounds.contradiction_us();
      all.sum_us += apart_us;
      all.of_member[pair.first] += apart_us;
      all.of_member[pair.second] += apart_us;
    }
    return all;
  }

  // For small contradictions, takes the middle.
  static Bounds settled(const Bounds& bounds) {
    return bounds.contradiction_us() == 0 ? bounds : exactly(bounds.nearest_us());
  }

  std::vector<Event*> events_of(MemberId member) const {
    std::vector<Event*> own;
    for (Event& event : found_.events) {
      if (event.self == member) own.push_back(&event);
    }
    std::ranges::stable_sort(own, {}, &Event::time_us);
    return own;
  }

  // Members whose clocks agree are treated as one. This makes up for pairs that exchanged few messages.
  struct Peer {
    MemberId as = kNobody;
    Bounds ahead;  // how far the clock of `as` is ahead of this one's
  };
  using Peers = std::map<MemberId, Peer>;
  static Peers peers_of(MemberId member, const Meetings& pairs) {
    Peers peers;
    for (const auto& [pair, met] : pairs) {
      if (pair.first != member && pair.second != member) continue;
      const MemberId other = pair.first == member ? pair.second : pair.first;
      const auto* same = first_of(peers, [&](const auto& known) {
        const Bounds apart = between(pairs, known.first, other);
        return known.second.as == known.first && apart.least && apart.most &&
               std::abs(*apart.most - *apart.least) < kApartUs / 4;
      });
      peers.emplace(other, same == nullptr ? Peer{other, exactly(0)}
                                           : Peer{same->first, between(pairs, same->first, other)});
    }
    return peers;
  }

  // Returns what each message that the member sent or received shows, in order of time.
  std::vector<Moment> moments_of(MemberId member) const {
    std::vector<Moment> moments;
    for (const auto& [sent, received] : messages_) {
      const bool sends = sent->self == member;
      if (!sends && received->self != member) continue;
      moments.push_back({sends ? sent : received, (sends ? received : sent)->self, {}});
      moments.back().bounds.add(*sent, *received, !sends);
    }
    std::ranges::stable_sort(moments, {}, [](const Moment& one) { return one.event->time_us; });
    return moments;
  }

  // Returns by how much a clock must have jumped between two parts of its log, according to most of the others. 0 if it
  // need not have.
  static TimeUs step_between(const Apart& before, const Apart& after,
                             const std::map<MemberId, TimeUs>& voices) {
    std::vector<std::pair<Bounds, TimeUs>> all;
    for (const auto& [other, bounds] : after) {
      if (before.contains(other))
        all.emplace_back(settled(bounds) + -settled(before.at(other)), voices.at(other));
    }
    TimeUs best_us = 0;
    TimeUs least_us = beside(all, 0);
    Bounds together;
    for (const auto& [one, count] : all) together.narrow(one);
    std::vector<TimeUs> tries{likely(together)};
    for (const auto& [one, count] : all) tries.push_back(likely(one));
    for (const TimeUs by_us : tries) {
      const TimeUs beside_us = beside(all, by_us);
      if (beside_us + kApartUs / 2 > least_us) continue;
      least_us = beside_us;
      best_us = by_us;
    }
    return best_us;
  }
  static TimeUs beside(const std::vector<std::pair<Bounds, TimeUs>>& all, TimeUs by_us) {
    TimeUs sum_us = 0;
    for (const auto& [one, count] : all) {
      if (one.least) sum_us += count * std::max<TimeUs>(0, *one.least - by_us);
      if (one.most) sum_us += count * std::max<TimeUs>(0, by_us - *one.most);
    }
    return sum_us;
  }
  // Chooses the most likely value within the bounds: zero, whole quarters of an hour, as for time zones and summer
  // time, or else the middle.
  static TimeUs likely(const Bounds& bounds) {
    const TimeUs nearest_us = bounds.nearest_us();
    if (nearest_us == 0 || bounds.contradiction_us() > 0) return nearest_us;
    const auto quarters_us = whole_quarters(nearest_us, std::abs(nearest_us) / 10);
    if (quarters_us && bounds.contains(*quarters_us)) return *quarters_us;
    const bool close = bounds.least && bounds.most && *bounds.most - *bounds.least < kApartUs;
    return close ? bounds.middle_us() : nearest_us;
  }

  // Goes through a member's messages. If one contradicts the earlier ones, the member's clock has jumped.
  Plan plan_for(MemberId member, const Meetings& pairs) const {
    const Peers peers = peers_of(member, pairs);
    std::map<MemberId, TimeUs> voices;
    for (const auto& [other, peer] : peers) ++voices[peer.as];
    std::vector<Moment> moments = moments_of(member);
    for (Moment& moment : moments)
      moment = {moment.event, peers.at(moment.other).as, moment.bounds + peers.at(moment.other).ahead};
    std::vector<std::size_t> begins{0};  // starts of the parts in which the messages agree
    std::vector<Apart> parts(1);
    for (std::size_t i = 0; i < moments.size(); ++i) {
      Bounds& bounds = parts.back()[moments[i].other];
      Bounds both = bounds;
      both.narrow(moments[i].bounds);
      if (both.contradiction_us() < kApartUs) {
        bounds = both;
        continue;
      }
      if (parts.size() > kMaxParts) return {};
      begins.push_back(i);
      parts.emplace_back()[moments[i].other] = moments[i].bounds;
    }
    Plan plan{member};
    const std::vector<Event*> own = events_of(member);
    Apart usual = parts[0];
    TimeUs by_us = 0;                 // what is added to its times so far
    std::map<MemberId, TimeUs> left;  // the largest remaining contradiction with each other member
    for (std::size_t part = 1; part < parts.size(); ++part) {
      const TimeUs next_us = step_between(usual, parts[part], voices);
      if (next_us != by_us) {
        const std::size_t at = first_after(moments, begins[part - 1], begins[part], usual, by_us, next_us);
        if (!add_step(plan, own, moments[at - 1].event->time_us, moments[at].event->time_us,
                      next_us - by_us))
          return {};
        by_us = next_us;
      }
      for (const auto& [other, bounds] : parts[part]) {
        Bounds both = usual[other];
        both.narrow(bounds + exactly(-by_us));
        left[other] = std::max(left[other], both.contradiction_us());
        usual[other] = both.contradiction_us() < kApartUs ? both : bounds + exactly(-by_us);
      }
    }
    for (const auto& [other, left_us] : left) plan.left_us += voices.at(other) * left_us;
    return plan.steps.size() > kMostSteps && !drifts(plan) ? Plan() : plan;
  }

  // Whether the clock is only too fast or too slow. Such a clock drifts far without jumping.
  static bool drifts(const Plan& plan) {
    return all_of(plan.steps, [](const Step& step) { return std::abs(step.by_us) < 2 * kApartUs; });
  }

  // The first contradicting message begins a part. Earlier messages may still belong after the jump.
  std::size_t first_after(const std::vector<Moment>& moments, std::size_t from, std::size_t at,
                          const Apart& usual, TimeUs before_us, TimeUs after_us) const {
    const auto is_after = [&](const Moment& moment) {
      if (!usual.contains(moment.other)) return false;
      const TimeUs told_us = moment.bounds.least ? *moment.bounds.least : *moment.bounds.most;
      const TimeUs usual_us = usual.at(moment.other).nearest_us();
      return std::abs(told_us - usual_us - after_us) < std::abs(told_us - usual_us - before_us);
    };
    while (at > from + 1 && is_after(moments[at - 1])) --at;
    return at;
  }

  // A clock that jumps forward leaves a gap in its log that is at least as long. A clock that jumps back can
  // do so in any pause, so the longest is chosen. Returns false if there is no such gap.
  bool add_step(Plan& plan, const std::vector<Event*>& own, TimeUs after_us, TimeUs until_us,
                TimeUs by_us) const {
    const auto end =
        std::ranges::partition_point(own, [&](const Event* event) { return event->time_us <= until_us; });
    auto at =
        std::ranges::partition_point(own, [&](const Event* event) { return event->time_us <= after_us; });
    std::optional<TimeUs> best_us;
    Step step;
    for (at = at == own.begin() ? std::next(at) : at; at < end; ++at) {
      const TimeUs silent_us = (*at)->time_us - (*std::prev(at))->time_us + std::min<TimeUs>(by_us, 0);
      const bool better = !best_us || (by_us < 0 ? silent_us < *best_us : silent_us > *best_us);
      if (silent_us < -kApartUs / 10 || !better) continue;
      best_us = silent_us;
      step = {*at, by_us};
    }
    if (!best_us) return false;
    plan.silent_us += *best_us;
    plan.steps.push_back(step);
    return true;
  }

  void carry_out(const Plan& plan) {
    const std::vector<Event*> own = events_of(plan.member);
    for (const auto& [first, by_us] : plan.steps) {
      if (!drifts(plan)) found_.jumps.push_back({first->process, first->place, Place(), by_us});
      move_times(found_, own, std::span(own).subspan(*position_in(own, first)), by_us);
    }
  }

  bool is_within(const Event* event, const ClockJump& jump) const {
    const std::uint32_t line = found_.written(event->place);
    return event->place.file == jump.until.file && line < found_.written(jump.until) &&
           line >= found_.written(jump.from);
  }

  // How far the clock of `other` is usually ahead of a member's, by their own messages and by those with third members.
  static Bounds usual_of(MemberId other, const Meetings& pairs, const Apart& met) {
    Bounds usual = met.contains(other) ? met.at(other) : Bounds();
    for (const auto& [third, bounds] : met) {
      const Bounds apart = between(pairs, other, third);
      if (apart.contradiction_us() == 0) usual.narrow(bounds + apart);
    }
    return usual;
  }

  // Refines a jump. The log's lines show only roughly how wrong the clock was. Messages show it better.
  void tune(ClockJump& jump) {
    const MemberId member = members_.of_process[jump.process];
    if (member == kNobody) return;
    Apart right;  // while the clock was right
    Apart wrong;
    for (const Moment& moment : moments_of(member))
      (is_within(moment.event, jump) ? wrong : right)[moment.other].narrow(moment.bounds);
    const Meetings pairs = meetings_in(messages_);
    Bounds all;
    for (const auto& [other, bounds] : wrong) all.narrow(bounds + -usual_of(other, pairs, right));
    const std::vector<Event*> own = events_of(member);
    const auto within = filtered(own, [&](const Event* event) { return is_within(event, jump); });
    if (within.empty()) return;
    const Bounds room = room_for(own, within, jump);
    TimeUs by_us = all.nearest_us();
    by_us = std::clamp(by_us, std::min<TimeUs>(room.least.value_or(by_us), 0),
                       std::max<TimeUs>(room.most.value_or(by_us), 0));
    move_times(found_, own, within, by_us);
    jump.by_us += by_us;
  }

  // How far a part of a log can be moved without changing the order of its lines.
  Bounds room_for(const std::vector<Event*>& own, const std::vector<Event*>& part,
                  const ClockJump& jump) const {
    Bounds room;
    for (const Event* event : own) {
      if (event->place.file != jump.until.file || is_within(event, jump)) continue;
      const bool after = found_.written(event->place) >= found_.written(jump.until);
      const TimeUs to_us = event->time_us - (after ? part.back() : part.front())->time_us;
      room.narrow(after ? Bounds{{}, to_us} : Bounds{to_us, {}});
    }
    return room;
  }

  Collection& found_;
  const Members& members_;
  std::vector<Message> messages_;
  std::size_t work_ = 0;
};

}  // namespace

void straighten_by_messages(Collection& found, const Members& members) { Agreement(found, members).mend(); }

}  // namespace raftarium::logs

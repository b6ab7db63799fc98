// Finds jumps of clocks by the messages between members.

#include <algorithm>
#include <cstdlib>
#include <map>
#include <tuple>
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
      : found_(found), members_(members), messages_(find_messages(found, members)) {
    const auto in_order = [&](std::size_t event) {
      return writes_in_order(found.processes[found.events[event].process]);
    };
    std::erase_if(messages_,
                  [&](const Message& one) { return !in_order(one.sent) || !in_order(one.received); });
  }

  void mend() {
    for (ClockJump& jump : found_.jumps) {
      if (has_time()) tune(jump);
    }
    Contradictions now = contradictions();
    for (std::size_t round = 0; round < kMostRounds && now.sum_us >= kApartUs; ++round) {
      Plan best;
      for (const auto& [member, apart_us] : now.of_member) {
        if (apart_us < kApartUs || !has_time()) continue;
        Plan plan = plan_for(member, now.pairs);
        plan.left_us += now.sum_us - apart_us;
        const auto worth = [](const Plan& one) {
          return std::tuple(one.left_us / kApartUs, one.silent_us);
        };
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
  static constexpr std::size_t kMostRounds = 20;
  static constexpr std::size_t kMostSteps = 20;  // of one clock; with more of them, something else is wrong
  static constexpr std::size_t kMostParts = 200;
  // How many messages and events may be examined in total.
  static constexpr std::size_t kMostWork = 100'000'000;

  struct Contradictions {
    Meetings pairs;
    std::map<std::uint32_t, TimeUs> of_member;
    TimeUs sum_us = 0;
  };
  // A limit on how far another clock is ahead of the member's, from one message.
  struct Moment {
    std::size_t event = 0;  // the member's own event
    std::uint32_t other = 0;
    Bounds bounds;
  };
  // A correction to add to a member's times from this event on.
  struct Step {
    std::size_t event = 0;
    TimeUs by_us = 0;
  };
  struct Plan {
    std::uint32_t member = kNobody;
    std::vector<Step> steps;
    TimeUs left_us = 0;    // contradictions that remain
    TimeUs silent_us = 0;  // silence before the steps that the steps do not explain
  };
  using Apart = std::map<std::uint32_t, Bounds>;  // by the other member

  // Whether the limit of work allows another pass. If many clocks in large logs jump, some contradictions remain.
  bool has_time() {
    work_ += messages_.size() + found_.events.size();
    return work_ <= kMostWork;
  }

  std::uint32_t self(std::size_t event) const { return members_.self(found_.events[event]); }
  TimeUs time_us(std::size_t event) const { return found_.events[event].time_us; }

  Contradictions contradictions() const {
    Contradictions all;
    all.pairs = meetings_in(messages_, found_, members_);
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

  std::vector<std::size_t> events_of(std::uint32_t member) const {
    std::vector<std::size_t> own;
    for (std::size_t i = 0; i < found_.events.size(); ++i) {
      if (self(i) == member) own.push_back(i);
    }
    sort_by(own, [this](std::size_t one) { return time_us(one); });
    return own;
  }

  // Members whose clocks agree are treated as one. This makes up for pairs that exchanged few messages.
  struct Peer {
    std::uint32_t as = kNobody;
    Bounds ahead;  // how far the clock of `as` is ahead of this one's
  };
  using Peers = std::map<std::uint32_t, Peer>;
  static Peers peers_of(std::uint32_t member, const Meetings& pairs) {
    Peers peers;
    for (const auto& [pair, met] : pairs) {
      if (pair.first != member && pair.second != member) continue;
      const std::uint32_t other = pair.first == member ? pair.second : pair.first;
      Peer peer{other, exactly(0)};
      for (const auto& [known, as] : peers) {
        const Bounds apart = between(pairs, known, other);
        if (as.as != known || !apart.least || !apart.most ||
            std::abs(*apart.most - *apart.least) >= kApartUs / 4)
          continue;
        peer = {known, apart};
        break;
      }
      peers.emplace(other, peer);
    }
    return peers;
  }

  // Returns what each message that the member sent or received shows, in order of time.
  std::vector<Moment> moments_of(std::uint32_t member) const {
    std::vector<Moment> moments;
    for (const auto& [sent, received] : messages_) {
      const bool sends = self(sent) == member;
      if (!sends && self(received) != member) continue;
      moments.push_back({sends ? sent : received, self(sends ? received : sent), {}});
      moments.back().bounds.add(found_.events[sent], found_.events[received], !sends);
    }
    sort_by(moments, [this](const Moment& one) { return time_us(one.event); });
    return moments;
  }

  // Returns by how much a clock must have jumped between two parts of its log, according to most of the others. 0 if it
  // need not have.
  static TimeUs step_between(const Apart& before, const Apart& after,
                             const std::map<std::uint32_t, TimeUs>& voices) {
    std::vector<std::pair<Bounds, TimeUs>> all;
    for (const auto& [other, bounds] : after) {
      const auto known = before.find(other);
      if (known == before.end()) continue;
      all.emplace_back(settled(bounds) + -settled(known->second), voices.at(other));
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
    return close ? *bounds.least + (*bounds.most - *bounds.least) / 2 : nearest_us;
  }

  // Goes through a member's messages. If one contradicts the earlier ones, the member's clock has jumped.
  Plan plan_for(std::uint32_t member, const Meetings& pairs) const {
    const Peers peers = peers_of(member, pairs);
    std::map<std::uint32_t, TimeUs> voices;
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
      if (parts.size() > kMostParts) return {};
      begins.push_back(i);
      parts.emplace_back()[moments[i].other] = moments[i].bounds;
    }
    Plan plan;
    plan.member = member;
    const std::vector<std::size_t> own = events_of(member);
    Apart usual = parts[0];
    TimeUs by_us = 0;                      // what is added to its times so far
    std::map<std::uint32_t, TimeUs> left;  // the largest remaining contradiction with each other member
    for (std::size_t part = 1; part < parts.size(); ++part) {
      const TimeUs next_us = step_between(usual, parts[part], voices);
      if (next_us != by_us) {
        const std::size_t at = first_after(moments, begins[part - 1], begins[part], usual, by_us, next_us);
        if (!add_step(plan, own, at == 0 ? 0 : time_us(moments[at - 1].event), time_us(moments[at].event),
                      next_us - by_us))
          return {};
        by_us = next_us;
      }
      for (const auto& [other, bounds] : parts[part]) {
        Bounds both = usual[other];
        both.narrow(bounds + exactly(-by_us));
        TimeUs& left_us = left[other];
        left_us = std::max(left_us, both.contradiction_us());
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
      const auto known = usual.find(moment.other);
      if (known == usual.end()) return false;
      const TimeUs told_us = moment.bounds.least ? *moment.bounds.least : *moment.bounds.most;
      const TimeUs usual_us = known->second.nearest_us();
      return std::abs(told_us - usual_us - after_us) < std::abs(told_us - usual_us - before_us);
    };
    while (at > from + 1 && is_after(moments[at - 1])) --at;
    return at;
  }

  // A clock that jumps forward leaves a gap in its log that is at least as long. A clock that jumps back can
  // do so in any pause, so the longest is chosen. Returns false if there is no such gap.
  bool add_step(Plan& plan, const std::vector<std::size_t>& own, TimeUs after_us, TimeUs until_us,
                TimeUs by_us) const {
    const auto later = [this](TimeUs time, std::size_t event) { return time < time_us(event); };
    const auto end = std::upper_bound(own.begin(), own.end(), until_us, later);
    auto at = std::upper_bound(own.begin(), own.end(), after_us, later);
    std::optional<TimeUs> best_us;
    Step step;
    for (at = at == own.begin() ? std::next(at) : at; at < end; ++at) {
      const TimeUs silent_us = time_us(*at) - time_us(*std::prev(at)) + std::min<TimeUs>(by_us, 0);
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
    const std::vector<std::size_t> own = events_of(plan.member);
    for (const Step& step : plan.steps) {
      const Event& first = found_.events[step.event];
      if (!drifts(plan)) found_.jumps.push_back({first.process, first.place, Place(), step.by_us});
    }
    // Start with the last step, so that the others keep their positions.
    for (std::size_t i = plan.steps.size(); i > 0; --i) {
      const auto begin = std::find(own.begin(), own.end(), plan.steps[i - 1].event);
      move_times(found_, own, {begin, own.end()}, plan.steps[i - 1].by_us);
    }
  }

  bool is_within(const Event& event, const ClockJump& jump) const {
    const auto written = [this](Place place) { return found_.written(place); };
    return event.place.file == jump.until.file && written(event.place) < written(jump.until) &&
           (!jump.from || written(event.place) >= written(jump.from));
  }

  // How far the clock of `other` is usually ahead of a member's, by their own messages and by those with third members.
  static Bounds usual_of(std::uint32_t other, const Meetings& pairs, const Apart& met) {
    Bounds usual;
    if (const auto known = met.find(other); known != met.end()) usual = known->second;
    for (const auto& [third, bounds] : met) {
      const Bounds apart = between(pairs, other, third);
      if (apart.contradiction_us() == 0) usual.narrow(bounds + apart);
    }
    return usual;
  }

  // Refines a jump. The log's lines show only roughly how wrong the clock was. Messages show it better.
  void tune(ClockJump& jump) {
    const std::uint32_t member = members_.of_process[jump.process];
    if (member == kNobody) return;
    Apart right;  // while the clock was right
    Apart wrong;
    for (const Moment& moment : moments_of(member))
      (is_within(found_.events[moment.event], jump) ? wrong : right)[moment.other].narrow(moment.bounds);
    const Meetings pairs = contradictions().pairs;
    Bounds all;
    for (const auto& [other, bounds] : wrong) all.narrow(bounds + -usual_of(other, pairs, right));
    const std::vector<std::size_t> own = events_of(member);
    std::vector<std::size_t> within = own;
    std::erase_if(within, [&](std::size_t event) { return !is_within(found_.events[event], jump); });
    if (within.empty()) return;
    const Bounds room = room_for(own, within, jump);
    TimeUs by_us = all.nearest_us();
    by_us = std::clamp(by_us, std::min<TimeUs>(room.least.value_or(by_us), 0),
                       std::max<TimeUs>(room.most.value_or(by_us), 0));
    move_times(found_, own, within, by_us);
    jump.by_us += by_us;
  }

  // How far a part of a log can be moved without changing the order of its lines.
  Bounds room_for(const std::vector<std::size_t>& own, const std::vector<std::size_t>& part,
                  const ClockJump& jump) const {
    Bounds room;
    for (const std::size_t i : own) {
      const Event& event = found_.events[i];
      if (event.place.file != jump.until.file || is_within(event, jump)) continue;
      const bool after = found_.written(event.place) >= found_.written(jump.until);
      const TimeUs to_us = event.time_us - time_us(after ? part.back() : part.front());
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

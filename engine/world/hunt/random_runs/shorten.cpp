#include "hunt/random_runs/shorten.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/text.h"
#include "hunt/random_runs/health.h"
#include "hunt/random_runs/simpler.h"
#include "hunt/random_runs/trial.h"
#include "sim/fields.h"

namespace raftarium::hunt {

namespace {

constexpr sim::TimeUs kMsUs = 1000;

class Shortener {
 public:
  Shortener(const lab::Scenario& scenario, const Failure& failure, const ShortenOptions& options,
            base::FunctionRef<bool(std::size_t)> go_on)
      : options_(options),
        go_on_(go_on),
        best_{scenario, failure, scenario.actions.size() - options.opening_actions},
        timeout_us_(is_scripted() ? options.scripted_pause_us : longest_timeout_us(scenario.cluster)) {
    options_.target.only = failure.reason;
  }

  // Tries harder only when easier tries gain nothing more.
  Shortened run() {
    attempt(best_.scenario);
    for (const std::uint64_t seeds : {1U, 4U, 16U, 64U}) {
      if ((is_fixed() && seeds > kMaxShifts) || (is_scripted() && seeds > 1)) break;
      seeds_ = seeds;
      while (round()) {
      }
    }
    return std::move(best_);
  }

 private:
  bool is_fixed() const { return options_.target.from_us > 0; }
  bool is_scripted() const { return options_.scripted_pause_us > 0; }
  std::size_t first() const { return options_.opening_actions; }
  std::size_t size() const { return best_.scenario.actions.size(); }
  bool has_time() {
    stopped_ = stopped_ || steps_ >= options_.most_steps || (go_on_ && !go_on_(size() - first()));
    return !stopped_;
  }

  bool round() {
    const std::uint64_t before = gains_;
    drop_beginning();
    drop_runs();
    drop_pairs();
    if (!is_fixed()) simplify_cluster();
    if (!is_scripted()) simplify_commands();
    close_gaps();
    return gains_ > before && !stopped_;
  }

  // Keeps the candidate if it fails for the same reason with one of the seeds.
  bool attempt(lab::Scenario candidate) {
    const sim::TimeUs last_us =
        candidate.actions.size() > first() ? candidate.actions.back().at_us : options_.target.from_us;
    const bool is_liveness = best_.failure.reason.is_liveness();
    sim::TimeUs end_us = (last_us / kMsUs + 1) * kMsUs + kCalmTimeouts * timeout_us_;
    if (!is_liveness) end_us = std::max(candidate.duration_us, last_us) + 2 * timeout_us_;
    end_us = std::min(end_us, lab::kMaxDurationUs);
    for (std::uint64_t i = 0; i < seeds_ && has_time(); ++i) {
      if (i > 0 && !vary(candidate, end_us)) break;
      const Tried tried = options_.play ? options_.play(candidate) : play(candidate, end_us);
      ++best_.tries;
      steps_ += tried.steps;
      if (!tried.failure) continue;
      keep(std::move(candidate), tried);
      return true;
    }
    return false;
  }

  Tried play(const lab::Scenario& candidate, sim::TimeUs end_us) const {
    Trial trial(candidate, options_.target);
    trial.finish(end_us);
    return {trial.failure(), trial.effective(), kStepsOfAStart + trial.world().steps()};
  }

  // Gives the candidate other luck: another seed or, if that must stay, slightly later actions.
  bool vary(lab::Scenario& candidate, sim::TimeUs& end_us) {
    if (!is_fixed()) {
      candidate.cluster.seed = ++last_seed_;
      for (sim::WorldConfig& own : candidate.cluster.own) own.seed = last_seed_;
      return true;
    }
    const sim::TimeUs by_us = timeout_us_ / (4 * static_cast<sim::TimeUs>(kMaxShifts)) / kMsUs * kMsUs;
    if (candidate.actions.size() <= first() || by_us == 0 || end_us + by_us > lab::kMaxDurationUs)
      return false;
    move_earlier(candidate, first(), -by_us);
    end_us += by_us;
    return true;
  }

  // Leaves out actions that had no effect, and the time after the failure.
  void keep(lab::Scenario candidate, const Tried& tried) {
    const std::vector<std::uint32_t>& effective = tried.effective;
    std::vector<lab::Action> kept;
    for (std::size_t i = 0; i < candidate.actions.size(); ++i) {
      const bool counts = i < first() || std::ranges::contains(effective, i + 1);
      if (counts) kept.push_back(std::move(candidate.actions[i]));
    }
    candidate.actions = std::move(kept);
    best_.failure = *tried.failure;
    candidate.duration_us = std::max(best_.failure.time_us, kMsUs);
    best_.scenario = std::move(candidate);
    ++gains_;
  }

  lab::Scenario without(std::size_t from, std::size_t count) const {
    lab::Scenario candidate = best_.scenario;
    const auto begin = candidate.actions.begin() + static_cast<std::ptrdiff_t>(from);
    candidate.actions.erase(begin, begin + static_cast<std::ptrdiff_t>(count));
    return candidate;
  }

  // The time between action `at` and what comes before it. After the last action: until the end.
  sim::TimeUs gap_before(const lab::Scenario& scenario, std::size_t at) const {
    const sim::TimeUs earliest_us =
        at > first() ? scenario.actions[at - 1].at_us : options_.target.from_us + (is_fixed() ? 1 : 0);
    return (at < scenario.actions.size() ? scenario.actions[at].at_us : scenario.duration_us) - earliest_us;
  }

  // Most failures need only the last few actions. Leaving out the time before them makes all later tries quick. The
  // random run's load stays.
  void drop_beginning() {
    const std::size_t from = first() + 1;
    for (std::size_t kept = 2; from + 2 * kept <= size() && !stopped_; kept += (kept + 1) / 2) {
      lab::Scenario candidate = without(from, size() - from - kept);
      const sim::TimeUs spare_us = gap_before(candidate, from) - 3 * timeout_us_;
      if (spare_us > 0) move_earlier(candidate, from, spare_us / kMsUs * kMsUs);
      attempt(std::move(candidate));
    }
  }

  // Delta debugging (Zeller and Hildebrandt, 2002), from the end, because earlier random draws then stay as they are.
  void drop_runs() {
    for (std::size_t length = std::max<std::size_t>((size() - first()) / 2, 1); length > 0; length /= 2) {
      for (std::size_t end = size(); end >= first() + length && !stopped_;
           end = std::min(end - length, size())) {
        attempt(without(end - length, length));
      }
    }
  }

  // A fault and its repair can often go only together.
  void drop_pairs() {
    constexpr std::size_t kFew = 20;
    if (size() - first() > kFew) return;
    for (std::size_t a = first(); a < size() && !stopped_; ++a) {
      for (std::size_t b = a + 1; b < size(); ++b) {
        const sim::Command& one = best_.scenario.actions[a].command;
        const sim::Command& other = best_.scenario.actions[b].command;
        if (one.node != other.node && other.node != raft::kNone) continue;
        lab::Scenario candidate = without(b, 1);
        candidate.actions.erase(candidate.actions.begin() + static_cast<std::ptrdiff_t>(a));
        if (attempt(std::move(candidate))) b = a;
      }
    }
  }

  template <class Change>
  bool attempt_with(const Change& change) {
    if (stopped_) return false;
    lab::Scenario candidate = best_.scenario;
    return change(candidate) && has_settings(candidate.cluster) && attempt(std::move(candidate));
  }

  bool has_settings(const sim::WorldConfig& cluster) const {
    if (options_.settings.empty()) return true;
    const auto wanted = lab::with_settings(cluster, options_.settings);
    return wanted && lab::setting_differences(cluster, *wanted).empty();
  }

  void simplify_cluster() {
    // A goal may name members.
    for (raft::NodeId node(best_.scenario.cluster.members); !node.is_zero() && !options_.target.goal;
         node = node - 1) {
      if (!attempt_with([&](lab::Scenario& candidate) { return remove_member(candidate, node); }))
        attempt_with([&](lab::Scenario& candidate) { return make_voter(candidate, node); });
    }
    if (is_scripted()) return;
    for (std::size_t i = 0; i < sim::settings().size(); ++i) {
      attempt_with([&](lab::Scenario& candidate) { return reset_setting(candidate, i); });
    }
    timeout_us_ = longest_timeout_us(best_.scenario.cluster);
  }

  void simplify_commands() {
    for (std::size_t i = first(); i < size(); ++i) {
      for (std::size_t way = 0; way < kWaysToSimplify; ++way) {
        const auto change = [&](lab::Scenario& candidate) {
          return i < candidate.actions.size() && simplify(candidate.actions[i].command, way);
        };
        while (attempt_with(change)) {
        }
      }
    }
  }

  // Halves pauses that are longer than an election timeout.
  void close_gaps() {
    for (std::size_t i = first(); i < size(); ++i) {
      const auto halve = [&](lab::Scenario& candidate) {
        if (i >= candidate.actions.size() || gap_before(candidate, i) <= timeout_us_ + kMsUs) return false;
        move_earlier(candidate, i, std::max<sim::TimeUs>(gap_before(candidate, i) / 2 / kMsUs, 1) * kMsUs);
        return true;
      };
      while (attempt_with(halve)) {
      }
    }
  }

  static constexpr std::uint64_t kMaxShifts = 16;
  static constexpr std::uint64_t kStepsOfAStart = 1000;  // making a world costs about as much

  ShortenOptions options_;
  base::FunctionRef<bool(std::size_t)> go_on_;
  Shortened best_;
  sim::TimeUs timeout_us_;
  std::uint64_t seeds_ = 1;  // for each candidate
  std::uint64_t last_seed_ = 0;
  std::uint64_t steps_ = 0;
  std::uint64_t gains_ = 0;
  bool stopped_ = false;
};

}  // namespace

Shortened shorten(const lab::Scenario& scenario, const Failure& failure, const ShortenOptions& options,
                  base::FunctionRef<bool(std::size_t)> go_on) {
  Shortened result = Shortener(scenario, failure, options, go_on).run();
  explain(result.scenario, result.failure,
          base::text("A random run of ", result.actions_before, " actions found this."));
  return result;
}

}  // namespace raftarium::hunt

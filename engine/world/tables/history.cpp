#include "tables/history.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "lab/timeline/run.h"
#include "tables/history_plan.h"
#include "tables/history_scenario.h"

namespace raftarium::tables {

// Looks for a contradiction, then for a plan, and then plays the plan. If the table is impossible, it does the same for
// larger clusters, because an exam may show only some of the servers.
class HistorySearch::Stages {
 public:
  explicit Stages(Table table) : table_(std::move(table)) {}

  bool advance(std::uint64_t work) {
    constexpr std::uint64_t kWorkOfProof = 200;
    for (std::uint64_t used = 0; used < work && !is_done_; ++used) {
      if (run_) {
        play();
      } else if (!planner_) {
        look_for_proof();
        used += kWorkOfProof;
      } else if (!planner_->step()) {
        begin_to_play();
      }
    }
    return is_done_;
  }
  const Occurrence& result() const { return result_; }

 private:
  bool is_enlarged() const { return result_.possible.has_value(); }

  void look_for_proof() {
    std::vector<Contradiction> found = contradictions(table_);
    if (found.empty()) {
      planner_.emplace(table_);
      return;
    }
    if (!is_enlarged()) {
      result_.possible = false;
      result_.why =
          "No run of Raft leads to this table, with fixed membership and disks that keep their data.";
      result_.contradictions = std::move(found);
    }
    enlarge();
  }

  void enlarge() {
    planner_.reset();
    run_.reset();
    is_done_ = table_.rows.size() >= kMaxServers;
    table_.rows.push_back({.unknown = true});
  }

  void give_up(const std::string& bounds) {
    if (is_enlarged()) return enlarge();
    result_.why = "No history found within these bounds: " + bounds + ".";
    is_done_ = true;
  }

  void begin_to_play() {
    const std::optional<HistoryPlan>& plan = planner_->plan();
    if (!plan)
      return give_up(
          base::text("no entry is ever overwritten, and at most ", kMaxPlanStates, " states are tried"));
    if (!plan->empty() && plan->back().term - starting_term(*plan) > kMaxPlayedTerms)
      return give_up(base::text("at most ", kMaxPlayedTerms, " elections are played"));
    scenario_ = std::make_shared<const lab::Scenario>(history_scenario(table_, planner_->tree(), *plan));
    run_.emplace(scenario_);
    run_->stop_telling();
  }

  void play() {
    const sim::World& world = run_->world();
    if (world.next_due_us() <= scenario_->duration_us) return run_->step();
    const auto holds = [&](const lab::Expectation& expectation) {
      return expectation.predicate.holds(world) != (expectation.kind == lab::Expectation::Kind::Never);
    };
    if (!std::ranges::all_of(scenario_->expectations, holds))
      return give_up("one plan is played, and the engine ended with other logs");
    is_done_ = true;
    if (is_enlarged()) {
      result_.why += base::text(" It can occur if these are only some of the servers, in a cluster of ",
                                table_.rows.size(), ".");
      return;
    }
    const HistoryPlan& plan = *planner_->plan();
    result_.possible = true;
    result_.why =
        "The engine has played a history that leads to these logs and terms. No other state is checked.";
    if (std::ranges::any_of(plan,
                            [](const PlannedTerm& term) { return term.wins && term.base == term.tip; }))
      result_.why += " It has a leader that appends no entry of its own.";
    result_.steps = steps_of(table_, planner_->tree(), plan);
    result_.history = *scenario_;
  }

  Table table_;
  Occurrence result_;
  bool is_done_ = false;
  std::optional<HistoryPlanner> planner_;
  std::shared_ptr<const lab::Scenario> scenario_;
  std::optional<lab::Run> run_;
};

HistorySearch::HistorySearch(Table table) : stages_(std::make_unique<Stages>(std::move(table))) {}
HistorySearch::HistorySearch(HistorySearch&& other) noexcept = default;
HistorySearch& HistorySearch::operator=(HistorySearch&& other) noexcept = default;
HistorySearch::~HistorySearch() = default;

bool HistorySearch::advance(std::uint64_t work) { return stages_->advance(work); }
const Occurrence& HistorySearch::result() const { return stages_->result(); }

Occurrence can_occur(const Table& table) {
  HistorySearch search(table);
  search.advance(raft::kNoLimit);
  return search.result();
}

}  // namespace raftarium::tables

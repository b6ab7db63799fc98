#pragma once
// SearchActivity: "Break this". The user names a goal, the host searches for a schedule that meets it, and the find
// becomes a branch.

#include "viz/app/activities/free_play.h"
#include "viz/app/host.h"

namespace raftarium::viz {

class SearchActivity : public FreePlay {
 public:
  // REQUIRES: host.search is set.
  SearchActivity(Workbench& bench, const Host& host) : FreePlay(bench), host_(host) {}

  void begin() override { offer(""); }
  void end() override { stop(); }
  void next() override;
  void back() override { offer(""); }
  void leave() override { navigator().leave_activity(false); }
  void hint() override;
  void choose(std::size_t answer) override;
  void write(const std::string& goal) override;
  void searched(const std::string& report, bool done) override;
  void play(std::int64_t to_us) override;
  void acted(const sim::Command& command, bool on_new_branch) override;
  void follow() override;
  void reverted() override { leave(); }  // the branches of the search may be gone
  bool allows_edits() const override { return stage_ == Stage::Shown; }

 private:
  enum class Stage : std::uint8_t { Offered, Searching, Found, Shown };

  void offer(const std::string& verdict);
  void stop();
  void show_find();
  std::size_t passed() const;

  const Host& host_;
  Stage stage_ = Stage::Offered;
  std::string goal_;
  lab::BranchId branch_ = 0;  // where the search began; later that of the find
  std::int64_t from_us_ = 0;
  lab::Scenario find_;     // see hunt/goals/goal_search.h
  std::size_t shown_ = 0;  // passed() when the card was made
};

}  // namespace raftarium::viz

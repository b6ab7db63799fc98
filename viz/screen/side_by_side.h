#pragma once
// SideBySide: two runs, A and B, as branches of one timeline. The laboratory, figures and videos each own the current
// one, which is A at first, and call follow() before they draw. The other one keeps to its time.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "lab/timeline/replay_settings.h"
#include "lab/timeline/timeline.h"
#include "viz/actions/selection.h"
#include "viz/frame/marks/focus_timer.h"
#include "viz/frame/sides.h"

namespace raftarium::viz {

// The changes that turn the settings of `from` into those of `to`: "pre_vote=false".
std::vector<std::string> changes_between(const sim::WorldConfig& from, const sim::WorldConfig& to);
// A branch's name: how its settings differ from those of the current branch.
std::string name_of_revision(const lab::Timeline& timeline, const lab::Scenario& revised);

class SideBySide {
 public:
  // If `other` is the current branch, B is a copy of A. REQUIRES: the branch exists.
  SideBySide(const lab::Timeline& current, lab::BranchId other, bool other_is_a = false);
  // B is a new branch that plays this scenario.
  SideBySide(const lab::Timeline& a, lab::Scenario b, const std::string& name);
  // The value of "compare" that leads to this comparison, not encoded yet.
  base::Result<std::string> link_value(const lab::Timeline& current) const;

  const lab::Timeline& other() const { return other_; }
  bool other_is_a() const { return other_is_a_; }
  const lab::Timeline& a(const lab::Timeline& current) const { return other_is_a_ ? other_ : current; }
  const lab::Timeline& b(const lab::Timeline& current) const { return other_is_a_ ? current : other_; }
  // For changes to the other run.
  lab::Timeline& change_other();
  // Makes the other run the current one.
  void swap_with(lab::Timeline& current);
  Selection& selection() { return selection_; }  // on the other run's stage

  // Takes the other run at most `most_steps` towards the current one's time. Returns whether it has arrived.
  bool keep_up(const lab::Timeline& current, std::uint64_t most_steps = raft::kNoLimit);
  // The same, and brings sides() up to date. `frame`: the current run's, which must stay valid as long as sides() is
  // used.
  void follow(const lab::Timeline& current, const Frame& frame, std::uint64_t most_steps = raft::kNoLimit);
  // Whether the last follow() left work for the next one.
  bool is_behind() const { return is_behind_; }
  const Sides& sides() const { return sides_; }

 private:
  void update_titles(const lab::Timeline& current);

  lab::Timeline other_;
  bool other_is_a_ = false;
  Selection selection_;
  Frame frame_;
  FocusTimer focus_timer_;
  Sides sides_;
  std::optional<std::array<std::shared_ptr<const DecisionMark>, 2>>
      differing_;  // of A and B, once they are found
  std::optional<lab::DifferenceSearch> search_;
  lab::BranchId searched_ = 0;          // the current branch when the search began
  std::uint64_t followed_version_ = 0;  // of the current run's frame
  raft::Index followed_entry_;
  bool is_behind_ = true;
};

// Applies a link's "with" to `a`, which then is at its beginning, and opens its "compare".
base::Status follow_settings_link(const std::string& query, lab::Timeline& a,
                                  std::optional<SideBySide>& runs, const lab::BuiltInScenario& built_in);

}  // namespace raftarium::viz

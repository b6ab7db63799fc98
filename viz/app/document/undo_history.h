#pragma once
// UndoHistory: the documents before and after the present one. It is the only undo stack, for edits in every view.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <ranges>
#include <string>
#include <utility>
#include <vector>

#include "viz/app/document/document.h"
#include "viz/app/document/session_store.h"

namespace raftarium::viz {

class UndoHistory {
 public:
  static constexpr std::size_t kMaxSteps = 500;

  struct Step {
    Document document;
    std::string setting{};        // that the edit changed; empty for other edits
    bool is_in_task = false;      // the edit was made in a lesson or an exercise
    SessionStore::Place place{};  // where the document was stored, if another one was opened next
    bool has_work = true;         // false if the user had only watched it by then
  };

  // Adds the state before an edit. With `continues`, the edit joins the last one, unless something came between.
  void record(Step before, bool continues) {
    const bool joins = std::exchange(is_open_, true) && continues && past_.back().setting == before.setting;
    future_.clear();
    if (joins) return;
    if (past_.size() == kMaxSteps) past_.erase(past_.begin());
    past_.push_back(std::move(before));
  }
  // Oldest first for Direction::Back. The last step is the next one in both directions.
  const std::vector<Step>& steps(Direction direction) const {
    return direction == Direction::Back ? past_ : future_;
  }
  // Exchanges the present document for the next one in this direction. REQUIRES: there is one. The way back
  // counts as a change of a setting only if this way does.
  Step travel(Direction direction, Document present, const SessionStore::Place& place, bool has_work,
              bool as_setting) {
    std::vector<Step>& from = direction == Direction::Back ? past_ : future_;
    Step next = std::move(from.back());
    from.pop_back();
    (direction == Direction::Back ? future_ : past_)
        .push_back({std::move(present), as_setting ? next.setting : "", next.is_in_task, place, has_work});
    is_open_ = false;
    return next;
  }
  // Forgets the steps since the document with this serial was left. Returns false if it has no step.
  bool forget_since(std::uint64_t serial) {
    const auto last = std::ranges::find_if(
        past_ | std::views::reverse, [&](const Step& step) { return step.document.serial == serial; });
    if (last == past_.rend()) return false;
    past_.erase(last.base(), past_.end());
    return true;
  }
  void forget_future() { future_.clear(); }
  void forget_tasks() {
    for (std::vector<Step>* steps : {&past_, &future_}) {
      if (std::erase_if(*steps, [](const Step& step) { return step.is_in_task; }) > 0) is_open_ = false;
    }
  }

 private:
  std::vector<Step> past_;
  std::vector<Step> future_;
  bool is_open_ = false;  // the last change of the history was record()
};

}  // namespace raftarium::viz

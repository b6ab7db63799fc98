#include "viz/app/activities/search_activity.h"

#include <algorithm>
#include <array>
#include <utility>

#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

// The search reads them as it reads what users write.
constexpr std::array kGoals{"Any safety violation", "Two leaders", "The newest write is lost",
                            "A stale read"};

// Each line of `says` is a paragraph.
Card search_card(const std::string& title, const std::string& says) {
  Card card;
  card.title = title;
  for (std::size_t at = 0; at < says.size();) {
    const std::size_t end = std::min(says.find('\n', at), says.size());
    card.text.push_back(lab::paragraph(says.substr(at, end - at)));
    at = end + 1;
  }
  card.leave = text::kEnough;
  return card;
}

}  // namespace

void SearchActivity::offer(const std::string& verdict) {
  stop();
  Card card = search_card(text::kBreakThis, text::kWhatShallHappen);
  for (const char* goal : kGoals) card.choices.push_back({Card::Choice::Mark::None, goal});
  card.field = text::kOwnGoal;
  card.verdict = verdict;
  bench().show(std::move(card));
}

void SearchActivity::stop() {
  if (std::exchange(stage_, Stage::Offered) == Stage::Searching) host_.search("");
}

void SearchActivity::choose(std::size_t answer) {
  if (answer < kGoals.size()) write(kGoals[answer]);
}

// A branch leaves its parent with its first act, so the search begins after the parent's last one.
void SearchActivity::write(const std::string& goal) {
  if (stage_ != Stage::Offered || goal.empty()) return;
  bench().playback().pause();
  timeline().seek_last_act();
  from_us_ = timeline().now_us() + 1;
  timeline().run_until(from_us_);
  branch_ = timeline().branch();
  goal_ = goal;
  stage_ = Stage::Searching;
  searched(text::kSearchBegins, false);
  host_.search(goal + "\n" + lab::to_json(timeline().recording(false), false));
}

void SearchActivity::searched(const std::string& report, bool done) {
  if (stage_ != Stage::Searching) return;
  if (auto find = done ? lab::parse_scenario("find", report) : base::Error{}) {
    find_ = std::move(*find);
    stage_ = Stage::Found;
    return show_find();
  }
  if (done) stage_ = Stage::Offered;
  Card card = search_card(goal_, report);
  card.part_of = text::kBreakThis;
  card.back = done ? text::kAnotherGoal : text::kStopSearch;
  bench().show(std::move(card));
}

// The actions that have happened, and one more at the find itself.
std::size_t SearchActivity::passed() const {
  if (stage_ != Stage::Shown || timeline().branch() != branch_) return 0;
  const std::int64_t now_us = timeline().now_us();
  std::size_t count = now_us >= find_.duration_us ? 1 : 0;
  for (const lab::NamedMoment& moment : find_.moments) count += moment.at_us <= now_us ? 1 : 0;
  return count;
}

void SearchActivity::show_find() {
  shown_ = passed();
  Card card = search_card("Found: " + find_.title, find_.description);
  card.part_of = text::kBreakThis;
  for (const lab::NamedMoment& moment : find_.moments)
    card.goals.push_back({moment.say, card.goals.size() < shown_});
  card.button = stage_ == Stage::Found ? text::kShowMe : text::kOnceMore;
  if (stage_ == Stage::Shown) card.hint = text::kToTheFind;
  bench().show(std::move(card));
}

void SearchActivity::next() {
  if (stage_ < Stage::Found) return FreePlay::next();
  timeline().switch_branch(branch_);
  if (timeline().branch() != branch_) return offer(text::kSearchOutdated);  // it was deleted
  timeline().seek_time(from_us_);
  if (stage_ == Stage::Found && !find_.actions.empty()) {
    timeline().branch_off(lab::journal_of(find_));
    branch_ = timeline().branch();
    timeline().rename_branch(branch_, find_.title);
  }
  stage_ = Stage::Shown;
  timeline().run_until(find_.duration_us);  // so that its marks are there
  constexpr std::int64_t kLeadUs = 20'000;
  const std::int64_t first_us = find_.actions.empty() ? from_us_ : find_.actions.front().at_us;
  timeline().seek_time(std::max(from_us_, first_us - kLeadUs));
  bench().playback().play();
  show_find();
}

void SearchActivity::hint() {
  bench().playback().pause();
  timeline().switch_branch(branch_);
  bench().seek(find_.duration_us);
}

// Stops at the find. The scenario's own cards stay away, because they would replace this one.
void SearchActivity::play(std::int64_t to_us) {
  const std::int64_t end_us = find_.duration_us;
  const bool stops =
      stage_ == Stage::Shown && timeline().branch() == branch_ && timeline().now_us() < end_us;
  timeline().run_until(stops ? std::min(to_us, end_us) : to_us, kStepsPerFrame);
  if (stops && timeline().now_us() == end_us) bench().playback().pause();
}

void SearchActivity::acted(const sim::Command& command, bool on_new_branch) {
  FreePlay::acted(command, on_new_branch);
  if (stage_ == Stage::Searching || stage_ == Stage::Found) offer(text::kSearchOutdated);
}

void SearchActivity::follow() {
  FreePlay::follow();
  if (!bench().chrome().card) return leave();
  if (stage_ == Stage::Shown && passed() != shown_) show_find();
}

}  // namespace raftarium::viz

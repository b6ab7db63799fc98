#include "classroom/catalog/course.h"

#include <algorithm>
#include <array>

#include "base/text.h"
#include "classroom/answers/answers.h"
#include "classroom/answers/handbook.h"

namespace raftarium::classroom {
namespace {

struct ChapterTasks {
  std::string_view chapter;
  std::string_view lessons;
  std::string_view exercises;
};

constexpr std::array<ChapterTasks, 13> kChapterTasks{{
    {"basics", "", "four_servers"},
    {"elections", "split_votes", "split_vote longest_log play_elections repair_up_to_date"},
    {"replication", "", "heartbeat_and_log play_replication"},
    {"log_repair", "figure_7",
     "votes_in_figure_7 possible_leaders deleted_entries refused_requests repair_log_matches stuck_follower"},
    {"terms_and_votes", "", "leaders_of_one_term second_leader"},
    {"safe_writes", "",
     "safe_entries majority_overwritten old_entries three_terms missing_entry play_leader repair_may_commit"},
    {"leader_changes", "failures timeouts",
     "finished_by_the_next missing_write fastest_failover play_everything"},
    {"partitions", "split_brain prevote paper_to_etcd",
     "minority_write returning_server returning_with_prevote unstable_leader"},
    {"clients", "reads", "retried_write stale_read fresh_read outdated_value quiet_start"},
    {"disks", "disks", "lying_disks confirmed_and_gone"},
    {"snapshots", "snapshots", ""},
    {"membership", "membership", "new_voter growing_cluster"},
    {"context", "", "best_leader_site"},
}};

constexpr const char* kFigure2 = "figure-2";

CourseItem answer_item(const std::string& id) { return {CourseItem::Kind::Answer, id}; }
CourseItem lesson_item(const std::string& name) { return {CourseItem::Kind::Lesson, name}; }

std::vector<CourseItem> order_of_path() {
  std::vector<CourseItem> order = first_path();
  order.insert(order.begin(), lesson_item(kTourLesson));
  return order;
}

// Without the tour, the exercises and the handbook.
std::vector<CourseItem> order_of_chapters() {
  std::vector<CourseItem> order;
  for (const lab::Chapter& chapter : chapters()) {
    if (is_in_handbook(chapter)) continue;
    for (const CourseItem& item : items_of(chapter)) {
      if (item.kind != CourseItem::Kind::Exercise && item != lesson_item(kTourLesson))
        order.push_back(item);
    }
  }
  return order;
}

std::vector<std::string> keys_of_story() {
  std::vector<std::string> keys;
  for (const lab::Answer& answer : invent_raft().answers) {
    if (!answer.run || !answer.run->puzzle) continue;
    for (const lab::BoardSwitch& rule : answer.run->puzzle->switches)
      keys.push_back(key_of_broken_rule(rule));
    if (answer.run->has_choice)
      keys.insert(keys.end(), {key_of_own_attack(answer), key_of_first_try(answer)});
  }
  return keys;
}

}  // namespace

std::vector<CourseItem> items_of(const lab::Chapter& chapter) {
  std::vector<CourseItem> items;
  if (chapter.name == kChapterTasks.front().chapter) items.push_back(lesson_item(kTourLesson));
  for (const lab::Answer& answer : chapter.answers) items.push_back(answer_item(answer.id));
  for (const ChapterTasks& tasks : kChapterTasks) {
    if (tasks.chapter != chapter.name) continue;
    for (const std::string& name : base::words_in(tasks.lessons)) items.push_back(lesson_item(name));
    for (const std::string& name : base::words_in(tasks.exercises))
      items.push_back({CourseItem::Kind::Exercise, name});
  }
  return items;
}

std::vector<CourseItem> first_path() {
  std::vector<CourseItem> path;
  for (const lab::Answer& answer : invent_raft().answers) {
    path.push_back(answer_item(answer.id));
    if (&answer == ending_of(invent_raft())) path.push_back(answer_item(kFigure2));
  }
  return path;
}

bool is_on_first_path(const CourseItem& item) {
  const std::vector<CourseItem> path = first_path();
  return std::ranges::contains(path, item);
}

std::string place_of_round(const lab::Chapter& chapter, const lab::Answer& answer) {
  std::size_t number = 0;
  std::size_t count = 0;
  bool is_extra = false;
  for (const lab::Answer& one : chapter.answers) {
    if (one.run && one.run->is_finale()) {
      if (number > 0) break;
      is_extra = true;
      count = 0;
    }
    if (!one.run || !one.run->has_choice) continue;
    ++count;
    if (&one == &answer) number = count;
  }
  return number == 0 ? "" : base::text(is_extra ? "Extra round " : "Round ", number, " of ", count);
}

const lab::Answer* ending_of(const lab::Chapter& chapter) {
  const auto attack = std::ranges::find_if(
      chapter.answers, [](const lab::Answer& one) { return one.run && one.run->is_finale(); });
  return chapter.answers.end() - attack > 1 ? &attack[1] : nullptr;
}

std::string key_of_own_attack(const lab::Answer& round) { return "attack:" + round.id; }
std::string key_of_broken_rule(const lab::BoardSwitch& rule) { return "broken:" + rule.round; }
std::string key_of_first_try(const lab::Answer& round) { return "first-try:" + round.id; }

std::optional<std::size_t> next_switch(const lab::Puzzle& board, const std::vector<std::string>& finished,
                                       std::optional<std::size_t> after) {
  for (std::size_t i = 0; i < board.switches.size(); ++i) {
    const std::size_t index = (after ? *after + 1 + i : i) % board.switches.size();
    const std::string key = key_of_broken_rule(board.switches[index]);
    if (index != after && !std::ranges::contains(finished, key)) return index;
  }
  return std::nullopt;
}

std::string name_of_rule(const lab::Chapter& chapter, const lab::BoardSwitch& rule) {
  for (const lab::Answer& round : chapter.answers) {
    if (round.id == rule.round && round.run) return "“" + round.run->right_option()->summary + "”";
  }
  return {};
}

bool has_played_story(const std::vector<std::string>& finished) {
  const std::vector<lab::Answer>& all = invent_raft().answers;
  return std::ranges::any_of(all, [&](const lab::Answer& one) {
    return one.run && one.run->has_choice && std::ranges::contains(finished, answer_item(one.id).key());
  });
}

std::string result_of_story(const std::vector<std::string>& finished) {
  std::string result;
  for (const std::string& key : keys_of_story()) result += std::ranges::contains(finished, key) ? '1' : '0';
  return result;
}

std::vector<std::string> keys_in_result(std::string_view result) {
  std::vector<std::string> keys = keys_of_story();
  for (std::size_t i = keys.size(); i-- > 0;) {
    if (i >= result.size() || result[i] != '1') keys.erase(keys.begin() + static_cast<std::ptrdiff_t>(i));
  }
  return keys;
}

std::optional<CourseItem> next_in_course(const CourseItem& item, bool on_first_path) {
  const bool is_round =
      item.kind == CourseItem::Kind::Answer && find_answer(item.name).chapter == &invent_raft();
  const bool follows_path = on_first_path || is_round || item == lesson_item(kTourLesson);
  const std::vector<CourseItem> order = follows_path ? order_of_path() : order_of_chapters();
  const auto at = std::ranges::find(order, item);
  return order.end() - at > 1 ? std::optional(at[1]) : std::nullopt;
}

std::optional<CourseItem> item_to_continue(const std::vector<std::string>& finished) {
  const auto is_open = [&](const CourseItem& item) { return !std::ranges::contains(finished, item.key()); };
  const std::vector<CourseItem> path = first_path();
  const bool is_in_story = !std::ranges::all_of(path, is_open);
  for (auto key = finished.rbegin(); key != finished.rend(); ++key) {
    for (const std::vector<CourseItem>& order : {order_of_path(), order_of_chapters()}) {
      const auto at =
          std::ranges::find_if(order, [&](const CourseItem& item) { return item.key() == *key; });
      // Figure 2 is in both. It counts for the path if the reader has come that way: up to release 9, past the finale.
      if (at == order.end() ||
          (at->name == kFigure2 && order.front().name == kTourLesson && is_open(at[-1]) && is_open(at[-2])))
        continue;
      // A single answer that was read out of order, as from a link, is a side trip.
      if (is_in_story && at != order.begin() && !is_on_first_path(*at) && is_open(at[-1])) continue;
      const auto from = at->name == kFigure2 && order.front().name == kTourLesson ? at - 1 : at;
      if (const auto next = std::find_if(from, order.end(), is_open); next != order.end()) return *next;
    }
  }
  for (const std::vector<CourseItem>& order : {path, order_of_chapters()}) {
    if (const auto next = std::ranges::find_if(order, is_open); next != order.end()) return *next;
  }
  return std::nullopt;
}

}  // namespace raftarium::classroom

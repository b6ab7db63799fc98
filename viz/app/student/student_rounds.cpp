// The part of StudentWork that is about rounds: which are done, and the attack and the first repair in each.

#include <algorithm>
#include <utility>

#include "base/hash.h"
#include "base/text.h"
#include "classroom/catalog/course.h"
#include "viz/actions/answer_card.h"
#include "viz/app/student/student_work.h"

namespace raftarium::viz {
namespace {

// Stored apart from the exercises, because earlier releases refuse a submission with turns.
std::string turns_by(const std::string& student) { return "turns of " + student; }

// Among what a student has finished: Show me was pressed in this round, although a point was at stake.
std::string key_of_forfeit(const std::string& round) { return "forfeit:" + round; }

std::string key_of_story_round(const lab::Answer& round) {
  return classroom::CourseItem{classroom::CourseItem::Kind::Answer, round.id}.key();
}

}  // namespace

// Teachers' files of the same name are told apart by their text.
std::string StudentWork::progress_key(const classroom::OwnTask& task) {
  base::Hasher hasher;
  hasher.add(task.text);
  return base::text(task.name, '#', hasher.digest());
}

const std::vector<StudentWork::StoredRound>& StudentWork::rounds_of(const std::string& task) const {
  const classroom::OwnTask* own = imported_.find(task);
  const std::string key = own != nullptr ? progress_key(*own) : task;
  const auto [cached, is_new] = rounds_.try_emplace(key);
  // The page may not have had the story's text at the last call.
  if (!is_new && (own != nullptr || !cached->second.empty())) return cached->second;
  for (classroom::AssignedRound& round :
       classroom::rounds_of(task, own != nullptr && own->is_lesson ? own->text : std::string())) {
    std::string stored = own != nullptr ? key + '/' + round.answer->id : key_of_story_round(*round.answer);
    cached->second.push_back({std::move(round), std::move(stored)});
  }
  return cached->second;
}

std::string StudentWork::key_of(const AnswerCard& card) const {
  if (card.is_built_in()) return key_of_story_round(*card.answer);
  const classroom::OwnTask* own = imported_.find(card.reading->name);
  return own != nullptr ? progress_key(*own) + '/' + card.answer->id : "";
}

bool StudentWork::has_read(const std::string& key) const {
  return std::find(read_.begin(), read_.end(), key) != read_.end();
}

const classroom::SubmittedTurn* StudentWork::find_turn(const std::string& key) const {
  const auto found = std::find_if(turns_.begin(), turns_.end(),
                                  [&](const classroom::SubmittedTurn& one) { return one.round == key; });
  return found == turns_.end() ? nullptr : &*found;
}

classroom::SubmittedTurn StudentWork::turn_of(const AnswerCard& card) {
  catch_up();
  const classroom::SubmittedTurn* stored = find_turn(key_of(card));
  return stored != nullptr ? *stored : classroom::SubmittedTurn{key_of(card)};
}

void StudentWork::store_turn(classroom::SubmittedTurn turn) {
  if (turn.round.empty()) return;
  std::erase_if(turns_, [&](const classroom::SubmittedTurn& one) { return one.round == turn.round; });
  if (turns_.size() == classroom::kMaxSubmittedTurns) turns_.erase(turns_.begin());
  turns_.push_back(std::move(turn));
  store_turns(student());
  recall_rounds();
}

void StudentWork::store_turns(const std::string& student) const {
  if (host_.keep) host_.keep(turns_by(student), classroom::to_json({"stored", {}, std::nullopt, turns_}));
}

void StudentWork::recall_rounds() {
  if (const std::string stored = host_.kept ? host_.kept(turns_by(student())) : ""; !stored.empty()) {
    if (auto read = classroom::read_submission("kept", stored)) turns_ = std::move(read->turns);
  }
  std::vector<std::string> tasks;
  for (const classroom::OwnTask& own : imported_.all()) tasks.push_back(own.name);
  if (chrome_.set && chrome_.set->place(classroom::kStoryTask) > 0)
    tasks.emplace_back(classroom::kStoryTask);
  chrome_.rounds.clear();
  for (const std::string& task : tasks) {
    RoundProgress progress;
    for (const StoredRound& one : rounds_of(task)) {
      const classroom::SubmittedTurn* turn = find_turn(one.key);
      ++progress.rounds;
      progress.done += has_read(one.key) ? 1U : 0U;
      progress.turns += one.round.has_turn() ? 1U : 0U;
      progress.own_attacks += turn != nullptr && turn->is_own_attack() ? 1U : 0U;
      progress.has_work = progress.has_work || turn != nullptr;
    }
    if (progress.rounds == 0) continue;
    chrome_.rounds[task] = progress;
    if (progress.done == progress.rounds && !chrome_.is_done(task)) chrome_.followed.push_back(task);
  }
}

const char* StudentWork::stake_in(const AnswerCard& card) const {
  if (!chrome_.set || !chrome_.set->counts_turns || card.reading == nullptr ||
      chrome_.set->place(card.reading->name) == 0 || !card.answer->run->has_choice)
    return nullptr;
  const classroom::SubmittedTurn* turn = find_turn(key_of(card));
  return turn != nullptr && turn->is_own_attack() ? "You have this turn's point."
         : has_read(key_of_forfeit(key_of(card)))
             ? "After Show me, this turn earns no point."
             : "A win earns a point, with hints too, but not after Show me.";
}

void StudentWork::note_attack(const AnswerCard& card, const lab::Moves& winning, bool was_shown) {
  if (!card.answer->run->has_choice) return;
  classroom::SubmittedTurn turn = turn_of(card);
  if (was_shown && turn.is_own_attack()) return;
  if (was_shown && stake_in(card) != nullptr) note_followed(key_of_forfeit(turn.round));
  turn.moves = winning;
  turn.was_shown = was_shown || has_read(key_of_forfeit(turn.round));
  store_turn(std::move(turn));
}

void StudentWork::note_repair(const AnswerCard& card, const std::string& option) {
  classroom::SubmittedTurn turn = turn_of(card);
  // A reader who returns to a round knows its answer.
  if (!card.answer->run->puzzle || !turn.first_repair.empty() || has_read(turn.round)) return;
  turn.first_repair = option;
  store_turn(std::move(turn));
}

void StudentWork::note_solved(const AnswerCard& card) {
  if (const std::string key = key_of(card); card.answer->run->has_choice && !key.empty())
    note_followed(key);
}

std::string StudentWork::answer_to_continue(const std::string& task) {
  catch_up();
  const classroom::AssignedRound* last = nullptr;
  for (const StoredRound& one : rounds_of(task)) {
    if (!has_read(one.key)) break;
    last = &one.round;
  }
  if (last == nullptr) return {};
  const std::vector<lab::Answer>& all = (last->own ? *last->own : classroom::invent_raft()).answers;
  return last->answer == &all.back() ? "" : last->answer[1].id;
}

}  // namespace raftarium::viz

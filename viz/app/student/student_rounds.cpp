// The part of StudentWork that is about rounds: which are done, and the attack and the first repair in each.

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/hash.h"
#include "base/text.h"
#include "classroom/catalog/course.h"
#include "viz/actions/answer_card.h"
#include "viz/app/student/student_work.h"

namespace raftarium::viz {
namespace {

std::string key_of_story_round(const lab::Answer& round) {
  return classroom::CourseItem{classroom::CourseItem::Kind::Answer, round.id}.key();
}

std::string name_of_own_moves(const std::string& student) { return "moves of " + student; }

// The last dash keeps "S1" from being the beginning of "S12".
std::string line_of_moves(const lab::Moves& moves) { return lab::to_link(moves) + '-'; }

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

void StudentWork::show_rounds() {
  std::vector<std::string> tasks;
  for (const classroom::OwnTask& own : imported_.all()) tasks.push_back(own.name);
  if (chrome_.set && chrome_.set->place(classroom::kStoryTask) > 0)
    tasks.emplace_back(classroom::kStoryTask);
  chrome_.rounds.clear();
  for (const std::string& task : tasks) {
    RoundProgress progress;
    for (const StoredRound& one : rounds_of(task)) {
      ++progress.rounds;
      progress.done += record_.has_finished(one.key) ? 1U : 0U;
      progress.turns += one.round.has_turn() ? 1U : 0U;
      progress.own_attacks += record_.has_point(one.key) ? 1U : 0U;
      progress.has_work = progress.has_work || record_.turn_in(one.key) != nullptr;
    }
    if (progress.rounds == 0) continue;
    chrome_.rounds[task] = progress;
    if (progress.done == progress.rounds && !chrome_.is_done(task)) chrome_.followed.push_back(task);
  }
}

StudentWork::Stake StudentWork::stake_in(const AnswerCard& card) const {
  if (!chrome_.set || !chrome_.set->counts_turns || card.reading == nullptr ||
      !chrome_.set->is_graded(card.reading->name) || !card.answer->run->has_choice)
    return Stake::None;
  const std::string key = key_of(card);
  const std::vector<StoredRound>& assigned = rounds_of(card.reading->name);
  if (!std::ranges::contains(assigned, key, &StoredRound::key)) return Stake::None;  // an extra round
  return record_.has_point(key) ? Stake::Won : record_.has_forfeited(key) ? Stake::Forfeited : Stake::Open;
}

std::string StudentWork::stake_in_words(const AnswerCard& card) const {
  constexpr std::size_t kMaxShownId = 40;
  const std::string id(base::beginning(student_, kMaxShownId));
  const std::string whose = id.empty() ? "" : "You play as " + id + ". ";
  switch (stake_in(card)) {
    case Stake::None:
      break;
    case Stake::Open:
      return whose + "Solving this earns a point. You may use hints, but not Show me.";
    case Stake::Won:
      return whose + "You have earned the point for this challenge.";
    case Stake::Forfeited:
      return whose + "You used Show me, so this challenge earns no point.";
  }
  return {};
}

void StudentWork::note_show_me(const AnswerCard& card) {
  if (stake_in(card) == Stake::Open) record(event::Forfeited{key_of(card)});
}

void StudentWork::note_attack(const AnswerCard& card, const lab::Moves& winning, bool was_shown) {
  if (const std::string key = key_of(card); card.answer->run->has_choice && !key.empty())
    record(event::WonTurn{key, winning, was_shown});
}

std::string StudentWork::note_repair(const AnswerCard& card, const std::string& option) {
  const std::string key = key_of(card);
  // A reader who returns to a round knows its answer.
  if (card.answer->run->puzzle && !key.empty() && !record_.has_finished(key))
    record(event::ChoseRepair{key, option});
  const classroom::SubmittedTurn* turn = record_.turn_in(key);
  return turn != nullptr ? turn->first_repair : "";
}

void StudentWork::note_solved(const AnswerCard& card) {
  if (const std::string key = key_of(card); card.answer->run->has_choice && !key.empty())
    note_followed(key);
}

void StudentWork::note_own_moves(const lab::Moves& moves) {
  constexpr std::size_t kMaxLines = 8;  // each open tab needs one
  std::vector<std::string> lines = base::words_in(stored(name_of_own_moves(student_)));
  std::string text = line_of_moves(moves);
  std::erase_if(lines, [&](const std::string& line) { return text.starts_with(line); });
  for (std::size_t i = 0; i < std::min(lines.size(), kMaxLines - 1); ++i) text += ' ' + lines[i];
  if (host_.keep) host_.keep(name_of_own_moves(student_), text);
}

bool StudentWork::are_own_moves(const lab::Moves& moves) const {
  const std::string lines = ' ' + stored(name_of_own_moves(student_)) + ' ' + stored(name_of_own_moves(""));
  return !moves.empty() && lines.contains(' ' + line_of_moves(moves));
}

std::string StudentWork::answer_to_continue(const std::string& task) {
  catch_up();
  const classroom::AssignedRound* last = nullptr;
  for (const StoredRound& one : rounds_of(task)) {
    if (!record_.has_finished(one.key)) break;
    last = &one.round;
  }
  if (last == nullptr) return {};
  const std::vector<lab::Answer>& all = (last->own ? *last->own : classroom::invent_raft()).answers;
  return last->answer == &all.back() ? "" : last->answer[1].id;
}

}  // namespace raftarium::viz

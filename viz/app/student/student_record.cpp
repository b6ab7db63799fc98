#include "viz/app/student/student_record.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "viz/actions/commands.h"

namespace raftarium::viz {
namespace {

constexpr std::string_view kRecordHeading = "record 1";

std::string key_of_forfeit(const std::string& round) { return "forfeit:" + round; }

// Returns whether it is new.
bool add_name(const std::string& name, std::vector<std::string>& names) {
  if (std::ranges::contains(names, name)) return false;
  names.push_back(name);
  return true;
}

classroom::SubmittedTurn& turn_to_change(const std::string& round, StudentRecord& record) {
  std::vector<classroom::SubmittedTurn>& turns = record.turns;
  if (const classroom::SubmittedTurn* known = record.turn_in(round))
    return turns[static_cast<std::size_t>(known - turns.data())];
  return turns.emplace_back(classroom::SubmittedTurn{round});
}

void add_attempt(event::Attempted attempt, const ImportedTasks& imported, StudentRecord& record) {
  classroom::SubmittedWork& fresh = attempt.work;
  const std::string name = listed_name(imported, fresh.exercise);
  const auto is_it = [&](const std::string& other) { return listed_name(imported, other) == name; };
  const auto known = std::ranges::find_if(
      record.exercises, [&](const classroom::SubmittedWork& one) { return is_it(one.exercise); });
  const bool is_revised = known != record.exercises.end() && known->revision != fresh.revision;
  // If a teacher has changed an exercise since, the student has to solve it again.
  if (is_revised && imported.find(name) != nullptr) std::erase(record.solved, name);
  const bool was_solved = std::ranges::any_of(record.solved, is_it);
  if (attempt.is_solved && !was_solved) record.solved.push_back(name);
  if (known == record.exercises.end()) return record.exercises.push_back(std::move(fresh));
  fresh.attempts = known->attempts += fresh.attempts;
  fresh.seconds = known->seconds += fresh.seconds;
  if (!is_revised && !known->first_answer.empty()) fresh.first_answer = known->first_answer;
  if (!is_revised && !known->first_reason.empty()) fresh.first_reason = known->first_reason;
  if (attempt.is_solved || !was_solved) *known = std::move(fresh);
}

void take_over(const StudentRecord& other, const ImportedTasks& imported, StudentRecord& record) {
  for (const classroom::SubmittedWork& work : other.exercises) {
    const bool is_solved = std::ranges::any_of(other.solved, [&](const std::string& name) {
      return listed_name(imported, name) == listed_name(imported, work.exercise);
    });
    add_attempt({work, is_solved}, imported, record);
  }
  for (const classroom::SubmittedTurn& turn : other.turns) {
    if (!turn.moves.empty())
      apply(event::WonTurn{turn.round, turn.moves, turn.was_shown}, imported, record);
    if (!turn.first_repair.empty())
      apply(event::ChoseRepair{turn.round, turn.first_repair}, imported, record);
  }
  for (const std::string& key : other.finished) add_name(key, record.finished);
}

void give_away(const StudentRecord& given, const ImportedTasks& imported, StudentRecord& record) {
  for (const classroom::SubmittedWork& work : given.exercises) {
    std::erase_if(record.exercises,
                  [&](const classroom::SubmittedWork& one) { return one.exercise == work.exercise; });
    std::erase(record.solved, listed_name(imported, work.exercise));
  }
  std::erase_if(record.turns,
                [&](const classroom::SubmittedTurn& one) { return given.turn_in(one.round) != nullptr; });
  std::erase_if(record.finished, [&](const std::string& key) { return given.has_finished(key); });
}

}  // namespace

bool StudentRecord::has_finished(const std::string& key) const {
  return std::ranges::contains(finished, key);
}

bool StudentRecord::has_forfeited(const std::string& round) const {
  return has_finished(key_of_forfeit(round));
}

const classroom::SubmittedTurn* StudentRecord::turn_in(const std::string& round) const {
  const auto found = std::ranges::find(turns, round, &classroom::SubmittedTurn::round);
  return found == turns.end() ? nullptr : &*found;
}

bool StudentRecord::has_point(const std::string& round) const {
  const classroom::SubmittedTurn* turn = turn_in(round);
  return turn != nullptr && turn->is_own_attack();
}

std::string listed_name(const ImportedTasks& imported, const std::string& exercise) {
  return imported.find(exercise) != nullptr ? exercise : classroom::present_name(exercise);
}

void apply(const StudentEvent& event, const ImportedTasks& imported, StudentRecord& record) {
  match(
      event, [&](const event::Attempted& attempt) { add_attempt(attempt, imported, record); },
      [&](const event::Finished& finished) { add_name(finished.key, record.finished); },
      [&](const event::Forfeited& forfeit) { add_name(key_of_forfeit(forfeit.round), record.finished); },
      [&](const event::WonTurn& win) {
        const bool was_shown = win.was_shown || record.has_forfeited(win.round);
        if (was_shown && record.has_point(win.round)) return;
        classroom::SubmittedTurn& turn = turn_to_change(win.round, record);
        turn.moves = win.moves;
        turn.was_shown = was_shown;
      },
      [&](const event::ChoseRepair& choice) {
        std::string& first = turn_to_change(choice.round, record).first_repair;
        if (first.empty()) first = choice.option;
      },
      [&](const event::TookOver& other) { take_over(other.work, imported, record); },
      [&](const event::GaveAway& given) { give_away(given.work, imported, record); });
}

std::string to_text(const StudentRecord& record) {
  std::string text(kRecordHeading);
  for (const std::vector<std::string>* names : {&record.finished, &record.solved}) {
    text += '\n';
    for (const std::string& name : *names) text += (&name == names->data() ? "" : " ") + name;
  }
  return text + '\n' + classroom::to_json({"stored", record.exercises, std::nullopt, record.turns});
}

base::Result<StudentRecord> read_record(std::string_view text, std::vector<std::string>* lost) {
  const auto take_line = [&] {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    return line;
  };
  if (take_line() != kRecordHeading) return base::Error{"it is damaged, or from a newer Raftarium"};
  StudentRecord record;
  record.finished = base::words_in(take_line());
  record.solved = base::words_in(take_line());
  classroom::RecoveredWork recovered = classroom::recover_work(text);
  record.exercises = std::move(recovered.work.exercises);
  record.turns = std::move(recovered.work.turns);
  if (recovered.lost.empty()) return record;
  // An exercise whose solution is lost must not look solved, because it cannot be submitted.
  std::erase_if(record.solved, [&](const std::string& name) {
    return std::ranges::none_of(record.exercises, [&](const classroom::SubmittedWork& one) {
      return classroom::present_name(one.exercise) == classroom::present_name(name);
    });
  });
  if (lost != nullptr) *lost = std::move(recovered.lost);
  return record;
}

}  // namespace raftarium::viz

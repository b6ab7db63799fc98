#include "classroom/making/table_exercise.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "base/hash.h"
#include "base/text.h"
#include "json/field_reader.h"
#include "lab/scenario/link.h"
#include "lab/scenario/scenario_json.h"
#include "tables/contradictions.h"
#include "tables/elections.h"
#include "tables/history.h"
#include "tables/loss.h"
#include "tables/repair.h"
#include "tables/safety.h"

namespace raftarium::classroom {

namespace {

using json::Json;

// Limits of the format of exercises.
constexpr std::size_t kMaxFeedback = 2000;
constexpr std::size_t kMaxExerciseCases = 10;

constexpr sim::TimeUs kIdleUs = 100'000;  // ends before any election timer

struct ExerciseDraft {
  const char* name;
  Json fields;
  // A run that shows the answer, and what the student is invited to watch in it.
  std::optional<lab::Scenario> illustration{};
  std::string watch{};
};

// Cuts between words, which keeps UTF-8 valid.
std::string as_feedback(const std::string& text) {
  constexpr std::size_t kRoom = kMaxFeedback - 200;  // for the invitation to watch
  return text.size() <= kRoom ? text : text.substr(0, text.rfind(' ', kRoom)) + " …";
}

Json stated_answer(const std::string& says, bool right, const std::string& why) {
  return {{"says", says}, {"right", right}, {"why", as_feedback(why)}};
}

// Marks these entries, or only the server if there are none.
std::string point_at(const std::string& server, std::size_t first, std::size_t last) {
  return first == 0 || last < first ? server : base::text(server, '[', first, '-', last, ']');
}

// A question whose answers are the numbers from 0 to `most`.
template <class Why>
Json numeric_question(const std::string& question, std::size_t most, std::size_t right, const Why& why) {
  Json answers = Json::array();
  for (std::size_t number = 0; number <= most; ++number)
    answers.push_back(stated_answer(std::to_string(number), number == right, why(number)));
  return {{"question", question},
          {"answers", std::move(answers)},
          {"because", as_feedback("Right. " + why(right))},
          {"solution", {{"answer", std::to_string(right)}}}};
}

base::Result<ExerciseDraft> draft_can_occur(const tables::Occurrence& found) {
  if (!found.possible) return base::Error{"An undecided question makes no exercise. " + found.why};
  const bool possible = *found.possible;
  std::string why = found.why;
  for (const std::string& step : found.steps) why += " " + step;
  if (!found.contradictions.empty())
    why = found.contradictions.front().rule + ": " + found.contradictions.front().why;
  const std::string verdict = possible ? "They can occur. " : "They cannot occur. ";
  return ExerciseDraft{
      "can_occur",
      {{"title", "Can this occur?"},
       {"misconception", "Logs can occur if they look plausible, and cannot if they conflict."},
       {"task", "Each entry shows its term. All servers follow Raft's rules, but may crash or be cut off."},
       {"question", "Can these logs occur?"},
       {"hints",
        {"A log has no holes, and its terms never decrease.",
         "Two logs with the same term at an index agree in all entries before it.",
         "Each term had at most one leader. Could it get a majority of the votes?"}},
       {"answers",
        {stated_answer("Yes", possible, verdict + why), stated_answer("No", !possible, verdict + why)}},
       {"because", as_feedback("Right. " + verdict + why)},
       {"solution", {{"answer", possible ? "Yes" : "No"}}}},
      found.history,
      "how they arise from empty logs"};
}

base::Result<ExerciseDraft> draft_who_wins(const tables::Table& table, const sim::WorldConfig& rules) {
  if (table.rows.size() < 2) return base::Error{"This question needs at least two servers."};
  const std::vector<tables::Candidacy> all = tables::elections(table);
  Json answers = Json::array();
  std::vector<std::size_t> winners;
  std::string solution;
  for (std::size_t row = 0; row < all.size(); ++row) {
    if (!all[row].certain) return base::Error{"An undecided question makes no exercise. " + all[row].why};
    std::string why = all[row].why;
    const std::vector<tables::Ballot>& ballots = all[row].ballots;
    const auto rejection = std::ranges::find_if(ballots, [&](const tables::Ballot& ballot) {
      return ballot.certain && !ballot.granted &&
             !table.rows[static_cast<std::size_t>(&ballot - ballots.data())].crashed;
    });
    if (!all[row].wins && !table.rows[row].crashed && rejection != ballots.end()) {
      why += base::text(" For example, ", table.name(static_cast<std::size_t>(rejection - ballots.begin())),
                        " rejects it, because ", rejection->why, ".");
    }
    answers.push_back(stated_answer(table.name(row), all[row].wins, why));
    if (!all[row].wins) continue;
    winners.push_back(row);
    solution += (solution.empty() ? "" : ", ") + table.name(row);
  }
  if (winners.empty()) return base::Error{"Nobody can be elected, because too many servers have crashed."};
  ExerciseDraft draft{
      "who_wins",
      {{"title", "Who can be elected?"},
       {"misconception", "Only the server with the longest log can be elected."},
       {"task", "Each entry shows its term. There is no leader, and any server may time out first."},
       {"question", "Who can be elected?"},
       {"several", true},
       {"hints",
        {base::text("A candidate needs ", table.majority(), " votes, its own included."),
         "A server rejects a candidate if its own log is more up to date.",
         "Order the logs by their last term, then by their length."}},
       {"answers", std::move(answers)},
       {"because", as_feedback(base::text(
                       "Right. A leader's log must be at least as up to date as those of a majority",
                       table == table.restarted() ? "" : ", without the crashed servers",
                       ". That is true of ", table.names(winners), "."))},
       {"solution", {{"answer", solution}}}}};
  for (const std::size_t row : winners) {
    const std::size_t last = table.rows[row].log.size();
    draft.fields["point"].push_back(point_at(table.name(row), last, last));
  }
  if (auto won = tables::repair(table, winners.front(), rules)) {
    draft.illustration = std::move(won->run);
    draft.watch = table.name(winners.front()) + " win";
  }
  return draft;
}

base::Result<ExerciseDraft> draft_safe_through(const tables::Table& table) {
  const tables::Safety found = tables::safety(table);
  if (!found.exact) return base::Error{"An undecided question makes no exercise. " + found.why};
  std::size_t longest = 0;
  for (const tables::Row& row : table.rows) longest = std::max(longest, row.log.size());
  if (longest == 0) return base::Error{"This question needs at least one entry."};
  // The entry that the student most likely took for safe.
  const auto most_held = [&](std::size_t index) {
    const tables::UnsafeEntry* best = nullptr;
    for (const tables::UnsafeEntry& one : found.unsafe) {
      if (one.entry.index.value() == index &&
          (best == nullptr || one.holders.size() > best->holders.size()))
        best = &one;
    }
    return best;
  };
  const auto safe = static_cast<std::size_t>(found.safe_through.value());
  const auto why = [&](std::size_t index) {
    if (index < safe)
      return base::text("More is safe: every server that can be elected has the same entry at index ",
                        index + 1, ".");
    const tables::UnsafeEntry* unsafe = index == safe ? nullptr : most_held(index);
    if (unsafe == nullptr) return found.why;
    return base::text("Entry ", index, " of term ", unsafe->entry.term, " is not safe. ", unsafe->why);
  };
  ExerciseDraft draft{"safe_through",
                      numeric_question("Through which index are the entries safe?", longest, safe, why)};
  draft.fields.update(
      {{"title", "Which entries are safe?"},
       {"misconception", "An entry is safe exactly if a majority stores it."},
       {"task", "Each entry shows its term. An entry is safe if no future leader can overwrite it."},
       {"hints",
        {"A leader overwrites the entries that it lacks.",
         "Which servers can be elected, now or after another leader has truncated some logs?",
         "Which entries do all of those servers have?"}}});
  draft.fields["indexes"] = true;
  const std::vector<tables::Candidacy> candidates = tables::elections(table.restarted());
  for (std::size_t row = 0; row < candidates.size(); ++row) {
    if (candidates[row].wins) draft.fields["point"].push_back(point_at(table.name(row), 1, safe));
  }
  const tables::UnsafeEntry* next = most_held(safe + 1);
  if (next == nullptr) return draft;
  if (auto lost = tables::run_that_loses(table, next->entry)) {
    draft.illustration = std::move(*lost);
    draft.watch = base::text("how entry ", safe + 1, " of term ", next->entry.term, " is lost");
  }
  return draft;
}

// Each follower with entries is a case, so that students get different ones.
base::Result<ExerciseDraft> draft_repair(const tables::Table& table, std::size_t leader,
                                         const sim::WorldConfig& rules) {
  if (leader >= table.rows.size())
    return base::Error{
        base::text("Expected a leader from row 1 to ", table.rows.size(), ", got ", leader + 1, ".")};
  auto found = tables::repair(table, leader, rules);
  if (!found) return found.error();
  for (tables::FollowerRepair& follower : found->followers) {
    // The question includes the write that replaces them.
    if (follower.surplus_from.is_zero()) continue;
    follower.truncated_from = follower.surplus_from;
    follower.words = base::text(table.name(follower.row), " deletes its entries from index ",
                                follower.surplus_from, ", where the new entry conflicts with them.");
  }
  std::stable_partition(found->followers.begin(), found->followers.end(),
                        [](const tables::FollowerRepair& one) { return !one.truncated_from.is_zero(); });
  std::vector<Json> cases;
  for (const tables::FollowerRepair& follower : found->followers) {
    const std::size_t length = table.rows[follower.row].log.size();
    if (length == 0 || cases.size() > kMaxExerciseCases) continue;
    const std::string name = table.name(follower.row);
    const std::size_t kept = follower.truncated_from.is_zero()
                                 ? length
                                 : static_cast<std::size_t>(follower.truncated_from.value() - 1);
    const auto why = [&](std::size_t count) {
      if (count == kept) return follower.words;
      if (count < kept)
        return base::text(name, " keeps more: the leader has the same entry at index ", count + 1, ".");
      return base::text(name, " keeps fewer: its entry at index ", count,
                        " is not in the leader's log, so it is deleted.");
    };
    cases.push_back(numeric_question("How many of its entries does " + name + " keep?", length, kept, why));
    cases.back()["point"].push_back(point_at(name, 1, kept));
  }
  if (cases.empty()) return base::Error{"This question needs a follower with at least one entry."};
  ExerciseDraft draft{"repair", cases.front(), std::move(found->run), "the repair"};
  if (cases.size() > 1) draft.fields["cases"] = std::vector<Json>(cases.begin() + 1, cases.end());
  draft.fields.update({{"title", "What will the leader do?"},
                       {"misconception", "A new leader only appends what its followers lack."},
                       {"task", base::text("Each entry shows its term. ", table.name(leader),
                                           " is elected in term ", found->term, ". It appends ",
                                           found->has_no_op ? "a no-op entry" : "a client's write",
                                           ", and replicates its log to all ",
                                           table == table.restarted() ? "" : "running ", "followers.")},
                       {"hints",
                        {"In the end, every log equals the leader's.",
                         "Find the follower's first entry that the leader does not have.",
                         "That entry and all after it are deleted."}}});
  return draft;
}

base::Result<ExerciseDraft> draft_about(const tables::Table& table, TableQuestion question,
                                        std::size_t leader, const tables::Occurrence* known,
                                        const sim::WorldConfig& rules) {
  if (question == TableQuestion::Occur)
    return draft_can_occur(known != nullptr ? *known : tables::can_occur(table));
  if (const std::vector<tables::Contradiction> all = tables::contradictions(table); !all.empty())
    return base::Error{"These logs cannot occur, so only \"Can this occur?\" makes an exercise. " +
                       all.front().why};
  if (question == TableQuestion::Elect) return draft_who_wins(table, rules);
  return question == TableQuestion::Safe ? draft_safe_through(table) : draft_repair(table, leader, rules);
}

Json exercise_file_of(const tables::Table& table, Json file, lab::Scenario scenario,
                      const std::string& watch) {
  // Anything that tells of the run would tell the answer.
  scenario.title = file["title"].get<std::string>();
  scenario.description.clear();
  scenario.moments.clear();
  scenario.expectations.clear();
  file["exercise"] = 1;
  file["scenario"] = lab::json_of(scenario);
  for (const tables::Row& row : table.rows) {
    Json shown = Json::object();
    if (!row.unknown) shown["log"] = Json::array();
    for (const raft::Term term : row.log) shown["log"].push_back(term.value());
    if (row.term) shown["term"] = row.term->value();
    if (row.crashed) shown["crashed"] = true;
    file["table"].push_back(std::move(shown));
  }
  if (watch.empty()) return file;
  const auto invite = [&](Json& one) {
    one["because"] = one["because"].get<std::string>() + " Press Play to watch " + watch + ".";
  };
  invite(file);
  if (file.contains("cases")) std::for_each(file["cases"].begin(), file["cases"].end(), invite);
  return file;
}

std::string about_crashes(const tables::Table& table, TableQuestion question) {
  std::vector<std::size_t> crashed;
  for (std::size_t row = 0; row < table.rows.size(); ++row) {
    if (table.rows[row].crashed) crashed.push_back(row);
  }
  if (crashed.empty()) return {};
  return base::text(' ', table.names(crashed), crashed.size() == 1 ? " has" : " have", " crashed",
                    question == TableQuestion::Occur  ? "."
                    : question == TableQuestion::Safe ? ", but may restart."
                                                      : ", and will not restart.");
}

bool fits_a_link(const Json& file) {
  constexpr std::size_t kAround = 100;  // the exercise's name
  const auto folded = lab::fold(json::dumped(file));
  return folded && folded->size() + kAround < lab::kMaxLinkBytes;
}

}  // namespace

base::Result<ExerciseFile> exercise_of(const tables::Table& table, TableQuestion question,
                                       std::size_t leader, const tables::Occurrence* known,
                                       const sim::WorldConfig& rules) {
  if (table.rows.empty()) return base::Error{"The table has no servers."};
  if (table.has_conflicting_commands())
    return base::Error{"An exercise shows only terms, but here the commands decide the answer."};
  tables::Table blank;
  blank.rows.reserve(table.rows.size());
  for (const tables::Row& row : table.rows) blank.rows.push_back({.name = row.name});
  auto idle = tables::scenario_of(blank);
  if (!idle) return idle.error();
  idle->duration_us = kIdleUs;
  // The texts call the servers what the screen calls them.
  tables::Table named = table;
  for (std::size_t row = 0; row < named.rows.size(); ++row)
    named.rows[row].name = idle->cluster.names.of(raft::NodeId(row + 1));

  auto draft = draft_about(named, question, leader, known, rules);
  if (!draft) return draft.error();
  draft->fields["task"] = draft->fields["task"].get<std::string>() + about_crashes(named, question);
  Json file = exercise_file_of(named, draft->fields, *idle, "");
  if (draft->illustration) {
    Json illustrated = exercise_file_of(named, draft->fields, *draft->illustration, draft->watch);
    if (fits_a_link(illustrated)) file = std::move(illustrated);
  }
  if (!fits_a_link(file)) file.erase("cases");
  const std::string text = json::dumped(file, 1) + '\n';
  base::Hasher hasher;
  hasher.add(text);
  return ExerciseFile{base::text(draft->name, "_", base::hex(hasher.digest()).substr(0, 6), ".json"), text};
}

}  // namespace raftarium::classroom

// The four questions, each with its short answer. The open one also has its reasons and its buttons.

#include <algorithm>
#include <array>
#include <string>

#include "base/strings.h"
#include "base/text.h"
#include "tables/loss.h"
#include "viz/log_editor/editor_parts.h"

namespace raftarium::viz {
namespace {

// Writes downwards from the top of `rest`.
struct Reasons {
  const EditorRoom& room;
  Rect rest;

  void write(const Pen& pen, std::string_view text, float gap) {
    if (!text.empty()) rest.cut_top(draw_wrapped(room.ui.list(), pen, rest.min(), rest.w, text) + gap);
  }
  void heading(std::string_view text, Rgb color) { write(room.ui.semibold(type::kBody, color), text, 3); }
  void say(std::string_view text) { write(room.ui.regular(type::kBody, room.ui.theme().text), text, 10); }
  void detail(std::string_view text, float gap = 5) {
    write(room.ui.regular(type::kBody, room.ui.theme().muted), text, gap);
  }
  void message(std::string_view text) {
    write(room.ui.regular(type::kSmall, room.ui.theme().text), text, 5);
  }
  bool button(std::string_view name, std::string_view label) {
    Rect row = rest.cut_top(room.control());
    rest.cut_top(12);
    return room.ui.button(row.cut_left(room.ui.button_width(label) + 8), {name, label, "", ""});
  }
};

void explain_occurrence(Reasons& out) {
  const TableAnswers& answers = out.room.answers;
  for (const tables::Contradiction& contradiction : answers.contradictions) {
    out.heading(contradiction.rule, out.room.ui.theme().bad);
    out.say(contradiction.why);
  }
  if (!answers.occurrence || !answers.contradictions.empty()) return;
  out.say(answers.occurrence->why);
  if (answers.occurrence->history && out.button("table.history", "Play the history"))
    out.room.play(*answers.occurrence->history);
  for (const std::string& step : answers.occurrence->steps) out.detail(step);
}

// One line for all voters that have the same reason.
void explain_rejections(Reasons& out, const std::vector<tables::Ballot>& ballots) {
  for (std::size_t first = 0; first < ballots.size(); ++first) {
    const tables::Ballot& ballot = ballots[first];
    if (ballot.granted) continue;
    std::vector<std::size_t> voters;
    for (std::size_t voter = 0; voter < ballots.size(); ++voter) {
      if (!ballots[voter].granted && ballots[voter].why == ballot.why) voters.push_back(voter);
    }
    if (voters.front() != first) continue;
    out.detail(base::text(ballot.certain ? "No vote from " : "Possibly no vote from ",
                          out.room.draft.table().names(voters), voters.size() == 1 ? ": " : ". For each, ",
                          ballot.why, '.'));
  }
}

void explain_elections(Reasons& out) {
  const tables::Table& table = out.room.draft.table();
  const Theme& theme = out.room.ui.theme();
  for (std::size_t row = 0; row < table.rows.size(); ++row) {
    if (table.rows[row].unknown) continue;
    const tables::Candidacy& candidacy = out.room.answers.elections[row];
    if (table.rows[row].crashed) {
      out.say(candidacy.why);
      continue;
    }
    out.heading(base::text(table.name(row),
                           candidacy.wins      ? " can win"
                           : candidacy.certain ? " cannot win"
                                               : " may win",
                           ": ", candidacy.votes, candidacy.votes == 1 ? " vote, " : " votes, ",
                           candidacy.needed, " needed"),
                candidacy.wins ? theme.good : theme.text);
    std::vector<std::string> voters;
    for (std::size_t voter = 0; voter < candidacy.ballots.size(); ++voter) {
      if (candidacy.ballots[voter].granted) voters.push_back(table.name(voter));
    }
    if (!voters.empty()) out.detail("Votes from " + base::listed(voters) + ".");
    explain_rejections(out, candidacy.ballots);
    out.rest.cut_top(6);
  }
}

void explain_safety(Reasons& out) {
  const tables::Safety& safety = out.room.answers.safety;
  out.say(safety.why);
  const tables::Commits& commits = out.room.answers.commits;
  if (!commits.servers.empty()) {
    out.heading("Highest possible commit index", out.room.ui.theme().text);
    out.say(tables::describe(out.room.draft.table(), commits));
  }
  for (const tables::UnsafeEntry& unsafe : safety.unsafe) {
    out.heading(base::text("Index ", unsafe.entry.index, ", term ", unsafe.entry.term, " can be lost"),
                out.room.ui.theme().text);
    out.detail(unsafe.why);
    if (out.button(base::text("table.loss.", unsafe.entry.index, '.', unsafe.entry.term), "Show me"))
      out.room.play(tables::run_that_loses(out.room.draft.table(), unsafe.entry));
  }
}

void explain_repair(Reasons& out) {
  const auto& repair = out.room.answers.repair;
  if (repair) out.say(*repair ? describe(**repair) : repair->error().message);
  const bool is_done = repair && *repair;
  if (is_done && out.button("table.repair", "Play it")) out.room.play((*repair)->run);
  out.detail("To choose another leader, select its row.", 12);
  if (!is_done) return;
  for (const tables::FollowerRepair& follower : (*repair)->followers) {
    out.heading(out.room.draft.table().name(follower.row), out.room.ui.theme().text);
    out.detail(follower.words);
    for (const tables::Probe& probe : follower.probes) out.message(describe(probe));
    std::string log = "Final log:";
    for (const raft::Term term : follower.final_log) log += base::text("  ", term);
    out.say(log);
  }
}

// Nullopt while that is not known.
std::optional<bool> can_occur(const EditorRoom& room) {
  if (!room.answers.contradictions.empty()) return false;
  return room.answers.occurrence ? room.answers.occurrence->possible : std::nullopt;
}

std::string occurrence_in_brief(const EditorRoom& room) {
  if (const std::optional<bool> possible = can_occur(room)) return *possible ? "Yes" : "No";
  return room.answers.occurrence ? "No history found within the bounds" : "Searching for a history …";
}

std::string winners_in_brief(const EditorRoom& room) {
  std::vector<std::string> names;
  for (std::size_t row = 0; row < room.answers.elections.size(); ++row) {
    if (room.answers.elections[row].wins) names.push_back(room.draft.table().name(row));
  }
  const auto& all = room.answers.elections;
  if (std::ranges::all_of(all, &tables::Candidacy::certain))
    return names.empty() ? "Nobody" : base::listed(names);
  return names.empty() ? "It depends on the unknown logs" : "At least " + base::listed(names);
}

std::string safety_in_brief(const EditorRoom& room) {
  const raft::Index through = room.answers.safety.safe_through;
  if (room.answers.safety.exact) return through.is_zero() ? "None" : base::text("Through index ", through);
  return through.is_zero() ? "None for certain" : base::text("At least through index ", through);
}

std::string leader_in_brief(const EditorRoom& room) {
  const std::string name = room.draft.table().name(room.draft.row());
  const tables::Candidacy& candidacy = room.answers.elections[room.draft.row()];
  if (candidacy.certain && !candidacy.wins) return name + " cannot be elected";
  const tables::Table& table = room.draft.table();
  if (!table.is_well_formed()) return "No cluster can hold these logs";
  const tables::Row& leader = table.rows[room.draft.row()];
  std::uint64_t conflicting = 0;
  std::uint64_t longer = 0;  // without a no-op entry, these conflict only with a client's write
  for (const tables::Row& row : table.rows) {
    const std::size_t shared = row.shared_with(leader);
    if (row.crashed || shared == row.log.size()) continue;
    ++(shared < leader.log.size() || room.rules.no_op_entry ? conflicting : longer);
  }
  if (conflicting + longer == 0) return name + (candidacy.certain ? " only appends" : " may be elected");
  if (conflicting == 0) return base::text("Its next entry truncates ", base::counted(longer, "log"));
  return base::text(name, " truncates ", base::counted(conflicting, "log"),
                    longer == 0 ? "" : base::text(", ", longer, " more later"));
}

struct QuestionRow {
  TableQuestion question;
  const char* name;
  const char* words;
  std::string (*in_brief)(const EditorRoom&);
  void (*explain)(Reasons&);
};
constexpr std::array<QuestionRow, 4> kQuestionRows = {{
    {TableQuestion::Occur, "table.occur", "Can this occur?", occurrence_in_brief, explain_occurrence},
    {TableQuestion::Elect, "table.elect", "Who can be elected?", winners_in_brief, explain_elections},
    {TableQuestion::Safe, "table.safe", "Which entries are safe?", safety_in_brief, explain_safety},
    {TableQuestion::Repair, "table.leader", "What will this leader do?", leader_in_brief, explain_repair},
}};

}  // namespace

float draw_table_answers(const EditorRoom& room, const Rect& area) {
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  Rect rest = area;
  for (const QuestionRow& row : kQuestionRows) {
    const Rect card = rest.cut_top(54);
    rest.cut_top(6);
    const std::string brief = row.in_brief(room);
    const bool is_open = room.question == row.question;
    const Item it = ui.item(row.name, card);
    ui.call(Words(row.words) + " " + brief, is_open);
    if (it.clicked) room.next_question = row.question;
    fill(ui.list(), card, ink(it.hovered ? theme.hover : theme.raised), kCorner);
    outline(ui.list(), card, ink(is_open ? theme.accent : theme.line), kCorner, is_open ? 2.0F : 1.0F);
    const std::optional<bool> verdict =
        row.question == TableQuestion::Occur ? can_occur(room) : std::nullopt;
    const Pen pen = ui.semibold(type::kLarge, !verdict ? theme.text : *verdict ? theme.good : theme.bad);
    draw_text(ui.list(), ui.regular(type::kBody, theme.muted), {card.x + 12, card.y + 16}, row.words);
    draw_text(ui.list(), pen, {card.x + 12, card.y + 37}, fitted(pen, brief, card.w - 24));
  }
  rest.cut_top(10);
  Reasons reasons{room, rest.inset(4, 0)};
  const Pen warning = ui.medium(type::kBody, theme.warning);
  if (room.rules.changed_rules != nullptr || room.rules.bugs.any())
    reasons.write(warning, "These answers follow the real rules. Only Play from here uses your changes.",
                  10);
  if (!room.answers.contradictions.empty() && room.question != TableQuestion::Occur)
    reasons.write(warning, tables::kTakenAsGiven, 10);
  kQuestionRows[static_cast<std::size_t>(room.question)].explain(reasons);
  ui.region("table.reasons", {rest.x, rest.y, rest.w, reasons.rest.y - rest.y});
  return reasons.rest.y - area.y;
}

}  // namespace raftarium::viz

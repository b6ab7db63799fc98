// The submission dialog: the student's id, the solved exercises, and how to send them to the teacher.

#include <imgui_internal.h>

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "classroom/exercises/exercise.h"
#include "viz/drawing/text.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {

namespace {

constexpr float kSubmissionMargin = 22;
constexpr float kSubmissionHead = 62;
constexpr float kSubmissionGap = 14;  // px between two parts

const ScenarioInfo* find_exercise(const Chrome& chrome, const std::string& name) {
  const auto at = std::ranges::find_if(chrome.scenarios, [&](const ScenarioInfo& info) {
    return info.kind == ScenarioInfo::Kind::Exercise && info.name == name;
  });
  return at == chrome.scenarios.end() ? nullptr : &*at;
}

// Titles of solved and unsolved exercises. With a teacher's set, only its exercises, in its order.
struct WorkCount {
  std::string solved;
  std::string open;       // only with a set
  std::string late;       // see Chrome::late
  std::size_t turns = 0;  // that earn points
  std::size_t own_attacks = 0;
  bool has_work = false;  // solved or not
};

WorkCount tally_of(const Chrome& chrome) {
  WorkCount tally;
  for (const std::string& name : chrome.tried)
    tally.has_work = tally.has_work || !chrome.set || chrome.set->is_graded(name);
  for (const std::string& name : chrome.set ? chrome.set->names : chrome.done) {
    const ScenarioInfo* exercise = find_exercise(chrome, name);
    if (chrome.set && (exercise == nullptr || chrome.set->is_practice(name)))
      continue;  // it earns no point
    std::string& list = chrome.is_late(name)   ? tally.late
                        : chrome.is_done(name) ? tally.solved
                                               : tally.open;
    // A teacher's own exercise has no title here.
    list += (list.empty() ? "" : ", ") + (exercise == nullptr ? name : exercise->title);
  }
  for (const auto& [task, progress] : chrome.rounds) {
    if (!chrome.set || !chrome.set->is_graded(task) || !chrome.has_points(*chrome.set)) continue;
    tally.has_work = tally.has_work || progress.has_work;
    if (!chrome.set->counts_turns) continue;
    tally.turns += progress.turns;
    tally.own_attacks += progress.own_attacks;
  }
  return tally;
}

// The paragraphs before and after the field for the id.
struct Says {
  std::string title = "Your submission";
  std::vector<std::string> before;
  std::vector<std::string> after;
};

// A title may be a question.
std::string with_full_stop(const std::string& titles) {
  return titles.ends_with('?') ? titles : titles + ".";
}

Says says_of(const Chrome& chrome, const WorkCount& tally) {
  Says says;
  if (chrome.student.empty()) {
    says.title = "Enter your student ID";
    says.before.push_back(chrome.set && !chrome.set->id.empty() ? "Your teacher asks for: " + chrome.set->id
                                                                : text::kWhoAreYou);
    const bool has_only_turns =
        tally.turns > 0 && tally.open.empty() && tally.solved.empty() && tally.late.empty();
    says.before.emplace_back(
        has_only_turns
            ? "Challenges that you solved before entering an ID still count. Nothing is uploaded."
            : text::kMadeFromId);
    if (!tally.solved.empty()) says.after.emplace_back(text::kSolvedByNobody);
    return says;
  }
  if (!chrome.replaced_student.empty()) {
    says.after.push_back(
        "This computer has work under the ID " + chrome.replaced_student +
        ". Was that a typo? Your challenges and lessons can be moved to the new ID. Exercises that were "
        "generated from the old ID must be solved again.");
    return says;
  }
  if (tally.turns > 0)
    says.after.push_back(
        base::text("Challenges solved without Show me: ", tally.own_attacks, " of ", tally.turns, '.'));
  if (!tally.solved.empty()) says.after.push_back("Solved: " + with_full_stop(tally.solved));
  if (says.after.empty()) says.after.emplace_back(text::kNoneSolved);
  if (!tally.late.empty())
    says.after.push_back("No point, because the first answer was wrong: " + with_full_stop(tally.late));
  if (!tally.open.empty()) says.after.push_back("Not solved yet: " + with_full_stop(tally.open));
  // Says where the file was saved, because this pop-up covers other notices.
  if (tally.has_work && tally.solved.empty() && tally.own_attacks == 0)
    says.after.back() += " You can submit your attempts anyway.";
  if (tally.has_work) says.after.push_back(chrome.notice.empty() ? text::kGiveToTeacher : chrome.notice);
  return says;
}

float height_of(const std::vector<std::string>& paragraphs, const Pen& pen, float width) {
  float height = 0;
  for (const std::string& one : paragraphs) height += wrapped_height(pen, width, one) + kSubmissionGap;
  return height;
}

void draw(const std::vector<std::string>& paragraphs, const Pen& pen, Ui& ui, Rect& rest) {
  for (const std::string& one : paragraphs) {
    draw_wrapped(ui.list(), pen, rest.min(), rest.w, one);
    rest.cut_top(wrapped_height(pen, rest.w, one) + kSubmissionGap);
  }
}

// Returns true if the id was entered.
bool draw_field(bool asked, bool is_new, const char* example, Selection& selection, Ui& ui, Rect row) {
  const Theme& theme = ui.theme();
  const Rect set = row.cut_right(ui.button_width("Use this ID"));
  row.cut_right(8);
  const Written written = ui.text_field(
      row,
      {"hand_in.student", ui.mono(type::kBody, theme.text), theme.ground, example, asked, "Student ID"},
      selection.submission.student);
  outline(ui.list(), row, ink(written.active ? theme.accent : theme.line), kCorner);
  const Button me{"hand_in.me", "Use this ID", "", "Enter", Icon::None, Button::Style::Plain, is_new};
  return ui.button(set, me) || (written.entered && is_new);
}

void draw_correction(const Chrome& chrome, CommandSink& commands, Ui& ui, Rect row) {
  const auto answer = [&](const char* name, const char* label, const Steering& command) {
    if (ui.button(row.cut_left(ui.button_width(label) + 8), {name, label, "", ""})) commands.steer(command);
    row.cut_left(8);
  };
  answer("hand_in.typo", "Yes, move it", cmd::CorrectStudent{});
  answer("hand_in.other", "No, it is not mine", cmd::SetStudent{chrome.student});
}

void draw_ways(const Chrome& chrome, bool ready, CommandSink& commands, Ui& ui, Rect row) {
  const auto give = [&](const char* name, const char* label, bool link, bool can, Button::Style style) {
    const Rect at = row.cut_left(ui.button_width(label) + 8);
    row.cut_left(8);
    if (ui.button(at, {name, label, "", "", Icon::None, style, ready && can}))
      commands.steer(cmd::Submit{link});
  };
  give("hand_in.file", "Save file", false, chrome.can_export, Button::Style::Primary);
  give("hand_in.link", "Copy link", true, chrome.can_share, Button::Style::Plain);
}

}  // namespace

void draw_hand_in(const Chrome& chrome, Selection& selection, CommandSink& commands, Ui& ui) {
  const bool asked = selection.open_popup == "hand_in";
  if (!asked && !ImGui::IsPopupOpen("hand_in")) {
    if (selection.wanted_popup != "hand_in") selection.submission.for_whom.clear();
    return;
  }
  const float target = ui.narrow() ? kTouchTarget : 32;
  const float width = std::min(520.0F, ImGui::GetIO().DisplaySize.x - 16);
  const float room = width - 2 * kSubmissionMargin;
  const Pen words = ui.regular(type::kBody, ui.theme().text);
  const WorkCount tally = tally_of(chrome);
  Says says = says_of(chrome, tally);
  const bool is_unassigned = !selection.submission.for_whom.empty() && !chrome.set;
  const bool is_of_file = is_unassigned && selection.submission.is_of_file;
  const bool offers_assignment = is_of_file && chrome.can_share && !ui.narrow();
  if (offers_assignment)
    says.after.emplace_back("A teacher needs no ID to put this exercise into an assignment.");
  if (is_unassigned && !is_of_file)
    says.after.emplace_back("This link opens the exercise itself. It is not a submission.");
  const bool known = !chrome.student.empty();
  const bool buttons = known || !selection.submission.for_whom.empty();
  const float height = kSubmissionHead + height_of(says.before, words, room) + target + kSubmissionGap +
                       height_of(says.after, words, room) + (buttons ? target : -kSubmissionGap) +
                       kSubmissionMargin;
  const bool has_other_student =
      std::exchange(selection.submission.shown, chrome.student) != chrome.student;
  if (asked || has_other_student) selection.submission.student = chrome.student;
  if (has_other_student && !asked)
    ImGui::ClearActiveID();  // a focused field would write its own copy of the text back
  if (!ui.open_popup("hand_in", asked, {}, {width, height}, true)) return;
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  const Rect whole{origin.x, origin.y, width, height};
  ui.region("hand_in", whole);
  Rect rest = whole.inset(kSubmissionMargin, 0);
  const Rect head = rest.cut_top(kSubmissionHead);
  draw_text(ui.list(), ui.semibold(type::kTitle, ui.theme().text), {head.x, head.y + 32}, says.title);
  draw(says.before, words, ui, rest);
  // Opens the exercise that was waiting for the id, even if none was given.
  const auto go_on = [&] {
    if (selection.submission.for_whom.empty()) return;
    commands.steer(cmd::OpenExercise{selection.submission.for_whom, false});
    ImGui::CloseCurrentPopup();
  };
  const bool is_new = classroom::normal_id(selection.submission.student) != chrome.student;
  const char* example = chrome.set && !chrome.set->id.empty() ? "" : "ada@example.org";
  if (draw_field(asked, is_new, example, selection, ui, rest.cut_top(target))) {
    commands.steer(cmd::SetStudent{selection.submission.student});
    go_on();
  }
  rest.cut_top(kSubmissionGap);
  draw(says.after, words, ui, rest);
  if (!chrome.replaced_student.empty()) {
    draw_correction(chrome, commands, ui, rest.cut_top(target));
  } else if (known) {
    draw_ways(chrome, tally.has_work && !is_new, commands, ui, rest.cut_top(target));
  } else if (buttons) {
    Rect row = rest.cut_top(target);
    const char* assign = "Create assignment …";
    if (offers_assignment && ui.button(row.cut_right(ui.button_width(assign)),
                                       {"hand_in.make_set", assign, text::kMakeSet, ""})) {
      selection.wanted_popup = "make_set";
      ImGui::CloseCurrentPopup();
    }
    const Rect at = row.cut_left(ui.button_width(text::kForNobody));
    if (ui.button(at, {"hand_in.nobody", text::kForNobody, text::kForNobodyTip, "", Icon::None,
                       Button::Style::Plain, true}))
      go_on();
  }
  const Rect close{origin.x + width - target - 10, origin.y + 12, target, target};
  if (ui.button(close, {"hand_in.close", "", "Close.", "Esc", Icon::Close, Button::Style::Ghost, true}) ||
      ImGui::IsKeyPressed(ImGuiKey_Escape))
    ImGui::CloseCurrentPopup();
  ui.close_popup();
}

}  // namespace raftarium::viz

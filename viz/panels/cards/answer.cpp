// An answer's panel: the question, its switch or slider, its steps and its text. Beside the user's own run, a button
// that opens the player takes the place of the control and the steps.

#include <algorithm>
#include <memory>
#include <utility>

#include "classroom/catalog/course.h"
#include "viz/actions/answer_card.h"
#include "viz/drawing/column.h"
#include "viz/drawing/prose.h"
#include "viz/panels/cards/card_parts.h"
#include "viz/panels/settings/settings_parts.h"

namespace raftarium::viz {
namespace {

struct AnswerProse : Prose {
  AnswerProse() : Prose(kTouchTarget) {}

  const lab::Answer* shown = nullptr;
  std::shared_ptr<const classroom::Reading> reading;  // so that no other answer can take that address
  std::uint64_t number = 0;                           // grows with each other answer
  std::span<const lab::Term* const> known;
};

// The glossary's terms in the order in which the course first uses them. Each answer is searched only once.
class CourseTerms {
 public:
  // Valid until the next call.
  std::span<const lab::Term* const> before(const lab::Answer& answer) {
    std::size_t number = 0;
    for (const lab::Chapter& chapter : classroom::chapters()) {
      for (const lab::Answer& earlier : chapter.answers) {
        if (&earlier == &answer) return {terms_.data(), counts_[number]};
        if (++number == counts_.size()) add(earlier);
      }
    }
    return terms_;
  }

 private:
  void add(const lab::Answer& answer) {
    for (const lab::TermPlace& place : lab::terms_in(lab::plain_text(answer.text))) {
      if (!std::ranges::contains(terms_, place.term)) terms_.push_back(place.term);
    }
    counts_.push_back(terms_.size());
  }

  std::vector<const lab::Term*> terms_;
  std::vector<std::size_t> counts_{0};  // of the terms before each answer
};

// The largest pen, up to `size`, with which a text fits. A teacher's may be longer than any of ours.
Pen pen_to_fit(const Ui& ui, float size, const Rect& room, std::string_view text) {
  while (size > type::kSmall && wrapped_height(ui.semibold(size, ui.theme().text), room.w, text) > room.h)
    size = size > type::kLarge ? type::kLarge : size > type::kBody ? type::kBody : type::kSmall;
  return ui.semibold(size, ui.theme().text);
}

struct AnswerPanel {
  const DockRoom& room;
  Column& column;
  const AnswerCard& card = *room.selection.answer;
  const lab::Answer& answer = *card.answer;
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();

  void question(const Pen& pen) const {
    column.paragraph(pen, card.heading(room.chrome.followed), "answer.question");
    if (ui.reads()) ui.listed().role = Listed::Role::Heading;
  }

  void draw_rule_switch(Rect box, Rgb tone) const {
    const bool is_on = card.position.variant == answer.run->usual;
    const Item it = ui.item("answer.without", box);
    ui.call(Words(answer.run->control) + ": " + card.variant().name, is_on);
    if (it.hovered) fill(ui.list(), box, ink(theme.accent, Ui::kPointed), 8);
    if (it.clicked) room.commands.steer(cmd::ChooseAnswer{is_on ? 1U : 0U});
    box = box.inset(12, 0);
    draw_switch(ui, "answer.switch", box.cut_right(34).center(), is_on);
    draw_text(ui.list(), ui.semibold(type::kBody, is_on ? theme.muted : tone), box.cut_right(32).center(),
              card.variant().name, Align::Center);
    const Pen pen = ui.semibold(type::kBody, theme.text);
    draw_wrapped(ui.list(), pen,
                 {box.x, box.center().y - wrapped_height(pen, box.w, answer.run->control) / 2}, box.w,
                 answer.run->control);
  }

  void draw_slider(Rect box) const {
    const Words label = Words(answer.run->control) + ": " + card.variant().name;
    const bool is_low = ui.narrow() || room.selection.presenting || card.demonstration;
    box = box.inset(ui.narrow() ? 6 : 12, is_low ? 3 : 8);
    const Rect slider = is_low ? box.cut_right(180) : box.cut_bottom(28);
    const Pen pen = ui.semibold(ui.narrow() ? type::kSmall : type::kBody, theme.text);
    Column{ui, true, box.x, box.w, box.center().y - wrapped_height(pen, box.w, label) / 2 - 1}.paragraph(
        pen, label, "answer.value");
    const std::size_t at = card.position.variant;
    if (const auto to =
            step_slider(ui, "answer.slider", slider, {at, at + 1, answer.run->variants.size()}).to)
      room.commands.steer(cmd::ChooseAnswer{*to});
  }

  void draw_control(const Rect& box) const {
    const Rgb tone = card.variant().harms ? theme.bad : theme.accent;
    fill(ui.list(), box, ink(theme.raised), 8);
    outline(ui.list(), box, ink(tone), 8);
    answer.run->has_slider ? draw_slider(box) : draw_rule_switch(box, tone);
  }

  void control() const {
    if (answer.run->control.empty()) return;
    column.row(ui.narrow()              ? 50.0F
               : answer.run->has_slider ? 76.0F
                                        : 56.0F,
               [&](const Rect& row) { draw_control(row.inset(-4, 0)); });
    column.gap(10);
  }

  void steps() const {
    const lab::AnswerVariant& variant = card.variant();
    for (std::size_t i = 0; i < std::min(card.steps_seen, variant.steps.size()); ++i) {
      const bool is_current = room.chrome.card->steps > 0 && i == room.chrome.card->step;
      const Column::Entry entry = column.entry(
          "answer.step." + digits(i + 1), ui.regular(type::kBody, is_current ? theme.text : theme.muted),
          variant.steps[i].says, 32);
      ui.listed().on = is_current;
      if (entry.clicked) room.commands.steer(cmd::GoToStep{i});
      const Rgb tone = variant.harms && i >= variant.shared ? theme.bad
                       : is_current                         ? theme.accent
                                                            : theme.muted;
      const Vec2 at{entry.area.x + 11, entry.area.y + 13};
      is_current ? ui.list()->AddCircleFilled(im(at), 11, ink(tone))
                 : ui.list()->AddCircle(im(at), 10.5F, ink(tone));
      draw_text(ui.list(), ui.semibold(type::kSmall, is_current ? theme.panel : tone), at, digits(i + 1),
                Align::Center);
    }
    column.row(20,
               [&](const Rect& row) { fill(ui.list(), {row.x, row.y + 8, row.w, 1}, ink(theme.line)); });
  }

  void watch_button() const {
    column.row(ui.narrow() ? kTouchTarget : 34, [&](const Rect& row) {
      const char* label = card.played_run != nullptr ? "Back to the steps" : "Watch it step by step";
      if (ui.button(row, {"answer.watch", label, "", "", Icon::None, Button::Style::Primary}))
        room.commands.steer(cmd::WatchAnswer{});
    });
    column.gap(12);
  }

  void draw_code_blocks(const AnswerProse& prose, const Rect& row) const {
    std::size_t number = 0;
    for (const Prose::CodeBlock& block : prose.code_blocks()) {
      fill(ui.list(), {row.x, row.y + block.top, row.w, block.bottom - block.top + kTouchTarget},
           ink(theme.raised), 8);
      Column footer{ui, true, row.x, row.w - 12, row.y + block.bottom};
      footer.target = kTouchTarget;
      if (room.chrome.can_copy &&
          footer.link("answer.copy." + digits(++number), "Copy", "Copy this command.", Align::Right))
        room.commands.steer(cmd::CopyCode{block.text});
    }
  }

  void follow(std::string_view link) const {
    if (link.empty()) return;
    const lab::LinkParts parts{std::string(link.substr(1)), {}};
    if (parts.has("code")) return room.commands.steer(cmd::OpenLaboratory{true, parts.value("code")});
    if (parts.has("answer"))
      room.commands.steer(
          cmd::OpenAnswer{parts.value("answer"), parts.has("moves") || parts.has("challenge")});
    if (parts.has("scenario")) room.commands.steer(cmd::OpenScenario{parts.value("scenario")});
    if (parts.has("exercise")) room.commands.steer(cmd::OpenExercise{parts.value("exercise"), false});
  }

  void text(const AnswerProse& prose) const {
    column.row(prose.height(), [&](const Rect& row) {
      draw_code_blocks(prose, row);
      follow(prose.draw(ui, row.min(), prose.known));
      ui.region("answer.text", row);
    });
    for (const lab::Paragraph& one : answer.text) {
      if (ui.reads()) ui.read(lab::plain_text({one}));
    }
    column.gap(10);
  }

  void neighbours() const {
    const Pen link = ui.medium(type::kBody, theme.accent);
    const Pen small = ui.regular(type::kSmall, theme.muted);
    if (!answer.source.empty())
      column.paragraph(small, Words("Sources: ") + answer.source, "answer.source");
    if (!answer.code.empty() && room.selection.code.offered &&
        column.entry("answer.code", link, "Show the code").clicked)
      room.commands.steer(cmd::OpenLaboratory{true});
    if (room.chrome.can_open_chapter && card.is_built_in() &&
        column.entry("answer.page", link, "Read this chapter as a page").clicked)
      room.commands.steer(cmd::ReadChapter{});
    column.gap(10);
    if (!answer.related.empty()) column.paragraph(small, "Related questions", "answer.related");
    for (const std::string& id : answer.related) {
      const lab::Answer* other = card.find(id).answer;
      if (other != nullptr && column.entry(Words("answer.related.") + id, link, other->question).clicked)
        room.commands.steer(cmd::OpenAnswer{id});
    }
  }
};

// Above the run on a phone.
void draw_answer_heading(const DockRoom& room) {
  Ui& ui = room.ui;
  Rect rest = room.area.inset(12, 0);
  Rect top = rest.cut_top(58);
  if (ui.button(top.cut_right(58).inset(0, 7), {"answer.read", "Read", "", ""}))
    room.selection.dock.high = true;
  ui.call("Read the answer");
  const std::string_view question = room.selection.answer->heading(room.chrome.followed);
  top.cut_right(6);
  const Pen pen = pen_to_fit(ui, type::kLarge, top.inset(0, 4), question);
  Column heading{ui, true, top.x, top.w, top.center().y - wrapped_height(pen, top.w, question) / 2};
  AnswerPanel{room, heading}.question(pen);
  Column below{ui, true, rest.x, rest.w, rest.y};
  AnswerPanel{room, below}.control();
}

// Above the run on a projector. The text and the list of steps would tell the class what happens next.
void draw_question_for_class(const DockRoom& room) {
  Ui& ui = room.ui;
  const lab::Answer& answer = *room.selection.answer->answer;
  line(ui.list(), {room.area.x, room.area.bottom()}, {room.area.right(), room.area.bottom()},
       ink(ui.theme().line));
  Rect rest = room.area.inset(22, 5);
  if (!answer.run->control.empty()) {
    Column unused{ui, true, 0, 0, 0};
    AnswerPanel{room, unused}.draw_control(rest.cut_right(answer.run->has_slider ? 400 : 340));
    rest.cut_right(12);
  }
  const std::string_view question = room.selection.answer->heading(room.chrome.followed);
  const Pen pen = pen_to_fit(ui, type::kTitle, rest.inset(0, -5), question);
  Column heading{ui, true, rest.x, rest.w, rest.center().y - wrapped_height(pen, rest.w, question) / 2};
  AnswerPanel{room, heading}.question(pen);
}

}  // namespace

void draw_answer(const DockRoom& room) {
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const lab::Answer& answer = *room.selection.answer->answer;
  const bool is_player = room.selection.guide.is_answer();
  fill(ui.list(), room.area, ink(theme.panel));
  ui.region("panel.answer", room.area);
  ui.begin_drawing();
  if (is_player && answer.run && ui.narrow() && !room.selection.dock.high) return draw_answer_heading(room);
  if (is_player && answer.run && !ui.narrow() &&
      (room.selection.presenting || room.selection.answer->demonstration))
    return draw_question_for_class(room);
  const bool is_page = is_player && !answer.run && !ui.narrow();
  ScrolledColumn column(ui, "answer_card", room.area, {18, is_page ? 36.0F : 16.0F});
  ui.scroll_by_keys("answer.scroll", room.area);
  AnswerProse& prose = ui.kept<AnswerProse>();
  if (std::exchange(prose.shown, &answer) != &answer) {
    ++prose.number;
    prose.reading = room.selection.answer->reading;
    prose.known = ui.kept<CourseTerms>().before(answer);
    ImGui::SetScrollY(0);
  }
  prose.lay_out(prose.number, answer.text, ui, is_page ? type::kLarge : type::kBody + 0.5F, column.width);
  const AnswerPanel panel{room, column};
  if (!is_player)
    column.paragraph(ui.semibold(type::kSmall, theme.accent), panel.card.chapter->title, "answer.chapter");
  if (is_player && !panel.card.is_built_in() && &answer == panel.card.chapter->answers.data() &&
      !panel.card.reading->description.empty()) {
    column.paragraph(ui.regular(type::kBody, theme.muted), panel.card.reading->description,
                     "answer.introduction");
    column.gap(6);
  }
  panel.question(ui.semibold(is_page ? type::kTitle + 5 : type::kTitle - 1, theme.text));
  if (is_player && !answer.run && !panel.card.is_solved) return;  // a class is being asked
  column.gap(4);
  if (is_player && panel.card.ends_board_only(room.chrome.followed)) {
    if (lay_out_board_ending(room, column)) panel.text(prose);
    return panel.neighbours();
  }
  column.paragraph(ui.semibold(is_page ? type::kLarge + 1 : type::kLarge - 1, theme.good), answer.lead,
                   "answer.lead");
  column.gap(8);
  if (answer.run && !is_player) panel.watch_button();
  if (answer.run && is_player && !ui.narrow()) {
    panel.control();
    panel.steps();
  }
  if (panel.card.is_ending()) lay_out_record(panel.card, room.chrome, column);
  panel.text(prose);
  panel.neighbours();
}

}  // namespace raftarium::viz

// The Code tab: the source that has just decided, or the topic or function that the user has opened (lab/code).

#include <algorithm>
#include <cmath>
#include <memory>
#include <optional>
#include <utility>

#include "viz/drawing/mentions.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/panels/inspector/sheet.h"
#include "viz/panels/rules/code_rows.h"
#include "viz/panels/rules/rules_parts.h"

namespace raftarium::viz {
namespace {

constexpr float kCodeMargin = 12;
constexpr float kCodePadding = 10;  // inside a block

// The page and its rows, which are made again only if one of their inputs changes.
struct CodeCache {
  std::shared_ptr<const LitRules> lit;
  std::optional<raft::Rule> chosen;
  std::vector<std::string> trail;
  Vec2 size;
  std::size_t skipped = 0;  // presses of "next decision" in this step
  bool is_stale = true;

  std::optional<lab::CodePage> page;       // nullopt: the list of topics
  std::vector<std::vector<CodeRow>> rows;  // of each block
  std::size_t position = 0;                // of the page among those of its step
  std::size_t count = 0;
  std::vector<float> scrolls;  // of the pages that Back returns to, and of this one
};

void choose_code_page(const sim::WorldConfig& cluster, CodeCache& cache) {
  cache.page.reset();
  cache.count = 0;
  if (!cache.trail.empty()) {
    cache.page = lab::code_about(cache.trail.back(), cluster);
    return;
  }
  std::vector<lab::CodePage> pages;
  if (cache.lit) pages = lab::code_of_step(cache.lit->decisions, cluster);
  const auto rank = [&](std::size_t i) {
    return std::pair(cache.chosen && pages[i].rule == cache.chosen, pages[i].rank);
  };
  std::size_t best = 0;
  for (std::size_t i = 0; i < pages.size(); ++i) best = rank(i) >= rank(best) ? i : best;
  if (cache.chosen && (pages.empty() || pages[best].rule != cache.chosen)) {
    cache.page = lab::code_about(lab::rule_text(*cache.chosen).name, cluster);
  } else if (!pages.empty()) {
    cache.count = pages.size();
    cache.position = (best + cache.skipped) % pages.size();
    cache.page = std::move(pages[cache.position]);
  }
}

// Returns whether the reader gets another page or layout, and not only the same one again.
bool update_code(const DockRoom& room, std::size_t columns, CodeCache& cache) {
  const Selection& selection = room.selection;
  const std::shared_ptr<const LitRules> lit = selection.guide.asked ? nullptr : room.frame.rules;
  const bool follows = selection.code.trail.empty();
  const bool has_stepped = follows && (lit ? lit->step : 0) != (cache.lit ? cache.lit->step : 0);
  if (follows && lit && cache.lit && lit->undecided_event != cache.lit->undecided_event)
    cache.is_stale = true;
  if (has_stepped || cache.chosen != selection.rulebook.chosen) {
    cache.skipped = 0;
    cache.is_stale = true;
  }
  const bool is_new = std::exchange(cache.is_stale, false) || cache.trail != selection.code.trail ||
                      cache.size.x != room.area.w || cache.size.y != room.area.h;
  if (!is_new && (!follows || lit == cache.lit)) return false;
  if (has_stepped) cache.scrolls.clear();
  if (follows) cache.lit = lit;
  cache.chosen = selection.rulebook.chosen;
  cache.trail = selection.code.trail;
  cache.size = {room.area.w, room.area.h};
  choose_code_page(cluster_of_rules(room.frame), cache);
  cache.rows.clear();
  if (!cache.page) return is_new;
  for (const lab::CodeBlock& block : cache.page->blocks) {
    const auto decides = [](const lab::CodeMark& mark) { return mark.decides; };
    const bool leads_on = !block.marks.empty() && std::ranges::none_of(block.marks, decides);
    cache.rows.push_back(code_rows(block, columns, leads_on && cache.page->node != raft::kNone));
  }
  return is_new;
}

Rgb token_color(const Theme& theme, lab::SourceToken::Kind kind) {
  using Kind = lab::SourceToken::Kind;
  return kind == Kind::Comment  ? theme.good
         : kind == Kind::Call   ? theme.accent
         : kind == Kind::Report ? theme.muted
         : kind == Kind::Plain  ? theme.text
                                : theme.keyword;
}

// Links in rows that wrap. If `draws` is false, only measures them.
struct CodeLinks {
  Ui& ui;
  bool draws;
  float left;
  float width;
  float& y;
  float used = 0;
  float height = ui.narrow() ? kTouchTarget : 24;

  Rect place(float wanted) {
    if (used + wanted > width + 12) end();
    return {left - 6 + std::exchange(used, used + wanted), y, wanted, height};
  }
  void end() { y += std::exchange(used, 0.0F) > 0 ? height : 0; }
  void label(const Pen& pen, std::string_view words, float padding = 6) {
    const Rect area = place(text_width(pen, words) + 2 * padding);
    if (draws) draw_text(ui.list(), pen, area.center(), words, Align::Center);
  }
  bool link(const Pen& pen, std::string_view name, std::string_view words, std::string_view spoken = "") {
    const Rect area = place(std::max(height, text_width(pen, words) + 12));
    if (!draws) return false;
    const Item it = ui.item(name, area);
    ui.call(spoken.empty() ? words : spoken);
    if (it.hovered) fill(ui.list(), area, ink(ui.theme().hover), kCorner);
    draw_text(ui.list(), pen, {area.x + 6, area.center().y}, words);
    return it.clicked;
  }
};

struct CodeColumn : CardColumn {
  CodeCache& cache;
  Pen code;
  Rect deciding{};  // the rows of the deciding line
  std::vector<std::string>& trail = room.selection.code.trail;
  Pen control = ui.medium(type::kBody, theme.accent);
  Pen remark = ui.regular(type::kSmall, theme.muted);
  Pen function = ui.mono(type::kSmall, theme.accent);

  void open(std::string_view subject) const { trail.emplace_back(subject); }

  void lack_of_decision() {
    if (cache.count == 0 || room.chrome.playing || cache.lit->decisions.back().event >= room.frame.event)
      return;
    const raft::NodeId server = cache.lit->server;
    const Words whose = server == raft::kNone ? Words() : " by " + server_name(room.frame, server);
    // After a jump or a pause, routine decisions may have followed the one that is shown.
    const Words words = cache.lit->undecided_event == room.frame.event
                            ? "This step has no decision" + whose + ". The last one was:"
                            : "An earlier decision" + whose + ":";
    y += 6;
    paragraph(ui.medium(type::kBody, theme.warning), words, "code.undecided");
  }

  void toolbar() {
    lack_of_decision();
    RulebookView& rulebook = room.selection.rulebook;
    CodeLinks row{ui, draws, x, width, y};
    if (cache.count > 0) {
      const std::optional<OtherRun>& other = room.chrome.other_run;
      const char* run = room.chrome.view != View::Compare || !other ? "At "
                        : other->is_a                               ? "B at "
                                                                    : "A at ";
      const Words when = run + text::seconds(cache.lit->time_us) + " s";
      row.label(ui.medium(type::kBody, theme.muted), when);
      if (draws) ui.read(when);
    } else if ((!cache.trail.empty() || cache.chosen) && row.link(control, "code.back", "← Back", "Back")) {
      trail.empty() ? rulebook.chosen.reset() : trail.pop_back();
    }
    if (cache.count > 1 &&
        row.link(control, "code.next",
                 "Decision " + digits(cache.position + 1) + " of " + digits(cache.count) + " →")) {
      ++cache.skipped;
      cache.is_stale = true;
    }
    // A phone has room for only one of the two tabs.
    if (ui.narrow() && rulebook.offered && row.link(control, "code.rules", "Rules"))
      room.selection.open(Tab::Rules);
    if (cache.page) {
      row.used = std::max(row.used, width - text_width(control, "Topics") - 1);
      if (row.link(control, "code.topics", "Topics")) open("");
    }
    row.end();
    y += ui.narrow() ? 0.0F : 4.0F;
    paragraph(ui.semibold(type::kLarge, theme.text),
              cache.page ? cache.page->title.c_str() : "The engine's source", "code.title");
  }

  void introduction() {
    if (!cache.page) return;
    const lab::CodePage& page = *cache.page;
    if (!page.instead.empty())
      paragraph(ui.medium(type::kBody, theme.warning), page.instead, "code.instead");
    if (!page.note.empty()) paragraph(ui.regular(type::kBody, theme.muted), page.note, "code.note");
    if (page.rule && room.selection.rulebook.silent == page.rule && cache.chosen == page.rule) {
      paragraph(ui.medium(type::kBody, theme.warning),
                Words("This rule will not fire soon. ") + lab::rule_text(*page.rule).provoke,
                "code.provoke");
    }
    CodeLinks row{ui, draws, x, width, y};
    for (std::size_t i = 0; i < page.path.size(); ++i) {
      const lab::Definition& step = *page.path[i];
      if (i > 0) row.label(remark, "›", 0);
      if (row.link(function, "code.path." + digits(i), step.short_name(),
                   Words(i > 0 ? "which calls " : "Path: ") + step.name))
        open(step.name);
    }
    row.end();
    if (!page.etcd.empty()) paragraph(remark, Words("In etcd: ") + page.etcd, "code.etcd");
    y += 2;
  }

  // `callees`: those that the block has offered already. Only the first call of each is a Tab stop.
  void span(const CodeSpan& span, const Rect& area, const Words& id,
            Passing<const lab::Definition*>& callees) const {
    const bool is_first = span.callee != nullptr && !std::ranges::contains(callees, span.callee);
    if (is_first) callees.push_back(span.callee);
    if (!draws) return;
    const Pen pen{code.font, code.size, ink(token_color(theme, span.kind))};
    if (ImGui::IsRectVisible(im(area.min()), im(area.max())))
      draw_text(ui.list(), pen, {area.x, area.center().y}, span.text);
    if (span.callee == nullptr || ui.narrow()) return;
    const Item it = ui.item(id + "." + digits(span.column), area, is_first);
    ui.call(Words("Open ") + span.callee->name);
    if (it.hovered) fill(ui.list(), {area.x, area.bottom() - 2, area.w, 1}, pen.color);
    if (it.clicked) open(span.callee->name);
  }

  void mark(const CodeRow& row, const Rect& area) {
    if (row.decides)
      deciding = deciding.empty() ? area : Rect{area.x, deciding.y, area.w, deciding.h + area.h};
    if (!draws) return;
    const Rgb tone = cache.page->instead.empty() ? theme.accent : theme.warning;
    fill(ui.list(), area, ink(blend(theme.ground, tone, row.decides ? kDecidingTint : kDecidingTint / 2)));
    fill(ui.list(), {area.x, area.y, row.decides ? 5.0F : 2.0F, area.h}, ink(tone));
    const Pen pen{code.font, code.size, ink(theme.warning)};
    draw_text(ui.list(), pen, {area.right() - kCodePadding, area.center().y},
              fitted(pen, row.values, area.w - 2 * kCodePadding), Align::Right);
  }

  void block(std::size_t number) {
    const lab::Definition& source = *cache.page->blocks[number].source;
    const std::vector<CodeRow>& rows = cache.rows[number];
    const float line = std::round(code.size * 1.2F);
    const float advance = text_width(code, "m");
    const Rect box{x, y, width, 32 + line * static_cast<float>(rows.size())};
    if (draws) {
      fill(ui.list(), box, ink(theme.ground), kCorner);
      outline(ui.list(), box, ink(theme.line), kCorner);
      const Words place = Words("engine/core/") + source.path + ":" + digits(source.number + source.head);
      draw_text(ui.list(), ui.mono(type::kSmall, theme.muted), {x + kCodePadding, y + 14}, place);
      ui.read(place, Listed::Role::Heading);
    }
    y += 26;
    const Words id = "code.call." + digits(number) + ".";
    Passing<const lab::Definition*> callees;
    for (std::size_t i = 0; i < rows.size(); ++i, y += line) {
      if (draws) ui.read(rows[i].spoken);
      if (rows[i].is_marked) mark(rows[i], {x + 1, y, width - 2, line});
      const Words row_id = id + digits(i);
      for (const CodeSpan& one : rows[i].spans) {
        const float left = x + kCodePadding + advance * static_cast<float>(one.column);
        span(one, {left, y, text_width(code, one.text), line}, row_id, callees);
      }
    }
    y = box.bottom() + 8;
    if (!ui.narrow()) return;
    // A name in the code is too small for a finger.
    CodeLinks row{ui, draws, x, width, y};
    for (std::size_t i = 0; i < callees.size(); ++i) {
      if (i == 0) row.label(remark, "Open");
      if (row.link(function, id + digits(i), callees[i]->short_name(), Words("Open ") + callees[i]->name))
        open(callees[i]->name);
    }
    row.end();
  }

  void actions(const lab::CodePage& page) {
    CodeLinks row{ui, draws, x, width, y};
    if (page.condition && can_change_rules(room) && row.link(control, "code.change", "Change this rule")) {
      room.selection.open(Tab::Rules);
      room.selection.rulebook.edit(*page.condition);
    }
    if (page.rule && room.frame.editable && row.link(control, "code.run", "Run until it next fires")) {
      room.selection.rulebook.choose(*page.rule);
      room.commands.steer(cmd::RunToRule{*page.rule});
    }
    if (page.blocks.empty()) return row.end();
    const lab::Definition& last = *page.blocks.back().source;
    if (!last.is_file() && row.link(control, "code.file", "Whole file")) open(last.path);
    if (room.chrome.can_copy && row.link(control, "code.copy", "Copy")) {
      std::string text;
      for (const lab::CodeBlock& one : page.blocks)
        text.append(text.empty() ? "" : "\n").append(one.source->text());
      room.commands.steer(cmd::CopyCode{text});
    }
    row.end();
  }

  void topics() {
    const bool is_hidden = room.selection.guide.asked || room.frame.rule_access == RuleAccess::Text;
    paragraph(ui.regular(type::kBody, theme.muted),
              is_hidden ? "Decisions are hidden until you have answered. You can still read about a topic."
                        : "Step or play to see the code behind each decision, or read about a topic.",
              "code.note");
    CodeLinks row{ui, draws, x, width, y};
    for (const lab::MarkEntry& entry : lab::mark_entries()) {
      if (entry.kind == "topic" && row.link(control, Words("code.topic.") + entry.name, entry.label))
        open(entry.name);
      row.end();
    }
  }

  // `pinned`: how many of the first two parts stay above the scrolled area.
  void scrolled(int pinned) {
    if (pinned < 1) toolbar();
    if (pinned < 2) introduction();
    if (!cache.page) return topics();
    for (std::size_t i = 0; i < cache.rows.size(); ++i) block(i);
    actions(*cache.page);
  }
};

}  // namespace

void draw_code(const DockRoom& room) {
  Ui& ui = room.ui;
  CodeCache& cache = ui.kept<CodeCache>();
  fill(ui.list(), room.area, ink(ui.theme().panel));
  ui.region("panel.code", room.area);
  ui.begin_drawing();  // the listing gets whole lines instead of tokens
  hold_while_reading(room, "code.");
  const float left = room.area.x + kCodeMargin;
  const float width = room.area.w - 2 * kCodeMargin;
  const Pen code = ui.mono(width > 760 ? type::kBody : type::kSmall, 0);
  const bool has_navigated = cache.trail != room.selection.code.trail;
  const bool is_new = update_code(
      room, static_cast<std::size_t>((width - 2 * kCodePadding) / text_width(code, "m")), cache);
  // The link that had the focus is gone.
  if (has_navigated && ui.focus().starts_with("code."))
    ui.focus_on(cache.trail.empty() ? "code.topics" : "code.back");

  const int pinned = room.area.h < 220 ? 0 : room.area.h < 420 || ui.narrow() ? 1 : 2;
  CodeColumn head{{room, true, left, width, room.area.y + 2}, cache, code};
  if (pinned > 0) head.toolbar();
  if (pinned > 1) head.introduction();
  Rect body = room.area;
  body.cut_top(head.y - body.y);
  CodeColumn measured{{room, false, left, width, 0}, cache, code};
  measured.scrolled(pinned);
  const std::size_t depth = cache.trail.size();
  if (is_new) {
    const float below = std::clamp((body.h - measured.deciding.h) / 2, 0.0F, 64.0F);
    const float to_mark = std::max(0.0F, measured.deciding.bottom() + below - body.h);
    ImGui::SetNextWindowScroll({0, depth + 1 < cache.scrolls.size() ? cache.scrolls[depth] : to_mark});
  }
  ImGui::SetNextWindowContentSize({1, measured.y + 8});
  ImGui::SetCursorScreenPos(im(body.min()));
  ImGui::BeginChild("code", {body.w, body.h}, ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
  cache.scrolls.resize(depth + 1);
  cache.scrolls.back() = ImGui::GetScrollY();
  CodeColumn column{{room, true, left, width, ImGui::GetCursorScreenPos().y}, cache, code};
  ui.scroll_by_keys("code.lines", body);
  column.scrolled(pinned);
  ui.region("code.deciding", column.deciding);
  fade_scrolled(body, ui.theme().panel);
  ImGui::EndChild();
}

void draw_code_links(std::initializer_list<std::string_view> topics, const char* prefix, const Asked& asked,
                     Sheet& sheet) {
  Ui& ui = sheet.ui;
  if (!asked.selection.code.offered || asked.selection.guide.plain || !ui.kept<Pointing>().is_interactive())
    return;
  sheet.heading("Source code");
  CodeLinks row{ui, true, sheet.area.x, sheet.area.w, sheet.y};
  for (const lab::MarkEntry& entry : lab::mark_entries()) {
    if (std::ranges::contains(topics, entry.name) &&
        row.link(ui.medium(type::kBody, ui.theme().accent), Words(prefix) + entry.name, entry.label))
      asked.commands.steer(cmd::ShowCode{std::string(entry.name)});
  }
  row.end();
}

}  // namespace raftarium::viz

#include "viz/desktop/open_view.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/encoding.h"

namespace raftarium::viz {
namespace {

class OpenView : public FullScreenView {
 public:
  OpenView(const std::vector<std::string>& recent, OpenViewHost host) : host_(std::move(host)) {
    for (const std::string& text : recent) {
      const std::filesystem::path path = text;
      std::error_code error;
      rows_.push_back({text, base::printable(path.filename().string()),
                       base::printable(path.parent_path().string()), std::filesystem::exists(path, error)});
    }
  }

  bool take_keys(Ui&) override { return ImGui::GetIO().WantTextInput; }

  DrawResult draw(Ui& ui, const Rect& window) override {
    constexpr float kWidest = 680;
    DrawResult result;
    Rect rest = window;
    const Rect bar = rest.cut_top(48);
    fill(ui.list(), bar, ink(ui.theme().panel));
    line(ui.list(), {bar.x, bar.bottom()}, {bar.right(), bar.bottom()}, ink(ui.theme().line));
    rest = rest.inset(16, 12);
    Rect head = bar.inset(16, 2);
    result.leaves = ui.button(head.cut_left(80).inset(0, 6), {"open.back", "Back", "", "Esc"});
    draw_text(ui.list(), ui.semibold(type::kTitle, ui.theme().text), {head.x + 16, head.center().y},
              "Open");
    rest = rest.inset(std::max(0.0F, (rest.w - kWidest) / 2), 0);
    rest.cut_top(std::min(40.0F, window.h / 25));
    paragraph(ui, rest,
              "Open a scenario, a lesson, an exercise or a cluster's logs, or drop them on the window.");
    if (host_.browse) {
      draw_dialog_buttons(ui, rest.cut_top(36));
    } else {
      draw_path_field(ui, rest.cut_top(36));
      rest.cut_top(10);
      paragraph(ui, rest,
                "File dialogs are turned off, or this desktop has neither an XDG portal nor zenity.");
    }
    rest.cut_top(24);
    draw_recent(ui, rest);
    return result;
  }

 private:
  struct Row {
    std::string path;
    std::string name;
    std::string folder;
    bool exists;
  };

  static void paragraph(Ui& ui, Rect& rest, std::string_view text) {
    rest.cut_top(
        draw_wrapped(ui.list(), ui.regular(type::kBody, ui.theme().muted), {rest.x, rest.y}, rest.w, text) +
        12);
  }

  void draw_dialog_buttons(Ui& ui, Rect row) const {
    const float width = std::min(160.0F, (row.w - 8) / 2);
    const char* const key = ImGui::GetIO().ConfigMacOSXBehaviors ? "Cmd + O" : "Ctrl + O";
    if (ui.button(row.cut_left(width), {"open.files", "Choose files …", "One file, or several logs.", key,
                                        Icon::None, Button::Style::Primary}))
      host_.browse(FileDialog::Kind::OpenFiles);
    row.cut_left(8);
    if (ui.button(row.cut_left(width), {"open.folder", "Choose a folder …", "All logs in a folder.", ""}))
      host_.browse(FileDialog::Kind::OpenFolder);
  }

  void draw_path_field(Ui& ui, Rect row) {
    const Theme& theme = ui.theme();
    const Rect button = row.cut_right(80);
    row.cut_right(8);
    const List keys = ui.list("open.path");
    const Written written =
        ui.text_field(row,
                      {"open.path", ui.regular(type::kBody, theme.text), theme.ground,
                       "Path of a file or a folder", std::exchange(is_new_, false) || keys.arrived},
                      typed_);
    outline(ui.list(), row, ink(written.active ? theme.accent : theme.line), kCorner);
    const bool clicked = ui.button(
        button, {"open.typed", "Open", "", "Enter", Icon::None, Button::Style::Primary, !typed_.empty()});
    if ((clicked || written.entered) && !typed_.empty()) host_.open(typed_);
  }

  void draw_recent(Ui& ui, Rect rest) {
    const Theme& theme = ui.theme();
    Rect head = rest.cut_top(32);
    draw_text(ui.list(), ui.semibold(type::kBody, theme.text), {head.x, head.center().y}, "Recent files");
    line(ui.list(), {head.x, head.bottom() + 2}, {head.right(), head.bottom() + 2}, ink(theme.line));
    rest.cut_top(12);
    if (rows_.empty()) return paragraph(ui, rest, "Files that you open or save are listed here.");
    const bool clears = ui.button(
        head.cut_right(ui.button_width("Clear list")).inset(0, 2),
        {"open.clear", "Clear list", "The files themselves stay.", "", Icon::None, Button::Style::Ghost});
    // A low window gets lower rows first, and then fewer.
    const float height = std::clamp(rest.h / static_cast<float>(rows_.size()), 26.0F, 38.0F);
    for (std::size_t i = 0; i < rows_.size() && rest.h + 1 >= height; ++i)
      draw_row(ui, i, rest.cut_top(height));
    if (!clears) return;
    host_.clear_recent();
    rows_.clear();
  }

  void draw_row(Ui& ui, std::size_t index, Rect area) const {
    const Row& row = rows_[index];
    const Theme& theme = ui.theme();
    // The highlight reaches beyond the column, so that the names line up with the heading.
    if (ui.button(area.inset(-12, 0), {Words("open.recent.") + std::to_string(index + 1), "", "", "",
                                       Icon::None, Button::Style::Row}))
      host_.open(row.path);
    const Pen pen = ui.medium(type::kBody, row.exists ? theme.text : theme.muted);
    const Rect name = area.cut_left(area.w * 0.45F);
    draw_text(ui.list(), pen, {name.x, name.center().y}, fitted_in_middle(pen, row.name, name.w - 8));
    const Pen small = ui.regular(type::kSmall, row.exists ? theme.muted : theme.warning);
    draw_text(ui.list(), small, {area.x, area.center().y},
              fitted_in_middle(small, row.exists ? row.folder : "Not found in " + row.folder, area.w));
  }

  OpenViewHost host_;
  std::vector<Row> rows_;
  std::string typed_;
  bool is_new_ = true;
};

}  // namespace

std::unique_ptr<FullScreenView> make_open_view(const std::vector<std::string>& recent, OpenViewHost host) {
  return std::make_unique<OpenView>(recent, std::move(host));
}

}  // namespace raftarium::viz

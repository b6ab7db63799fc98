#pragma once
// LogEditor: the view Edit logs. It shows the document's table as a grid, beside the answers to four questions about it
// (engine/world/tables).

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/result.h"
#include "classroom/making/drafts.h"
#include "viz/log_editor/editor_parts.h"
#include "viz/log_editor/paste_report.h"

namespace raftarium::viz {

class LogEditor {
 public:
  // `copy` also tells the user the outcome. Without `request_paste` (viz/app/host.h), the editor reads Dear ImGui's
  // clipboard.
  LogEditor(std::function<void(const std::string&)> copy, std::function<void()> request_paste)
      : copy_(std::move(copy)), request_paste_(std::move(request_paste)) {}

  // Reads a table's text or link into table(). If it cannot be read, the editor says why and shows an example, unless
  // it `is_shown` already: then nothing changes.
  base::Status open(const std::string& text, bool is_shown);
  // Both follow the document: its own table, or else the link to the logs of its present moment.
  void show(const EditedTable& table) { draft_.show(table); }
  void show_logs(const std::string& link);
  // A leader repairs the logs by the rules of this cluster.
  void use_rules_of(const sim::WorldConfig& cluster);

  EditedTable table() const { return draft_.edited(); }
  std::string link() const;  // with the open question
  std::uint64_t revision() const {
    return static_cast<std::uint64_t>(question_) + (question_ == TableQuestion::Repair ? draft_.row() : 0);
  }  // of that question
  bool is_busy() const { return search_ || answered_ != draft_.version(); }

  // Call before Ui::begin(). Returns true if the grid has the keyboard.
  bool take_keys(Ui& ui, CommandSink& commands);
  // A run may take the place of the answers.
  void draw(CommandSink& commands, Ui& ui, const Rect& area, bool has_answers);
  // The exercises about the table.
  std::shared_ptr<classroom::Drafts> drafts() const;

 private:
  void take_grid_keys(Ui& ui);
  void press_in_grid(Ui& ui, ImGuiKey key);
  EditorRoom room_for(CommandSink& commands, Ui& ui);
  void answer();
  void draw_panels(const EditorRoom& room, Rect rest, bool has_answers);
  float draw_grid(const EditorRoom& room, Rect area, float most_height);
  void draw_first_tools(const EditorRoom& room, ButtonFlow& flow);
  float draw_tools(const EditorRoom& room, const Rect& area);
  void draw_keypad(Ui& ui, const Rect& area);
  void paste_clipboard(const EditorRoom& room);
  void copy();
  void show_example(const base::Error& refusal);

  std::function<void(const std::string&)> copy_;
  std::function<void()> request_paste_;
  TableDraft draft_;
  TableDraft shown_;  // `draft_` when the frame began; `answers_` are about it
  PasteReport pasted_;
  std::string refusal_;         // why the table that was asked for is not shown
  std::uint64_t refused_ = 0;   // version of the draft that is shown instead
  std::uint64_t answered_ = 0;  // version of the draft
  TableAnswers answers_;
  std::optional<tables::HistorySearch> search_;  // nullopt once it has its answer
  TableQuestion question_ = TableQuestion::Occur;
  std::size_t leader_ = 0;
  std::string shown_logs_;  // the last link of show_logs(); the selected row stays until it changes
  sim::WorldConfig rules_ = lab::paper_cluster();
  int drawn_in_ = 0;  // number of the last picture that showed it
};

}  // namespace raftarium::viz

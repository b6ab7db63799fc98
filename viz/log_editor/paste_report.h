#pragma once
// PasteReport: a card that shows how a pasted text was read, with a button to correct each line.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tables/reading.h"
#include "viz/log_editor/editor_parts.h"

namespace raftarium::viz {

class PasteReport {
 public:
  // Replaces the draft's table. An error changes nothing.
  base::Status paste(std::string_view text, TableDraft& draft);
  // Returns the height that it took: 0 once the table has been edited, or the card closed.
  float draw(const EditorRoom& room, const Rect& area);
  // Belongs directly above the answers, and stays after the card is closed. Returns the height that it took.
  float draw_assumptions(const EditorRoom& room, const Rect& area) const;
  // Carries out a click of the last draw(). That waits, because draw() still reads the attempt that was clicked.
  base::Status apply_click(TableDraft& draft);

 private:
  struct Attempt {
    tables::Corrections corrections;
    tables::Reading reading;  // with the table as the draft holds it
  };
  base::Status read(std::string_view text, tables::Corrections corrections, TableDraft& draft);
  // Null once the table has been edited.
  const Attempt* attempt_of(const tables::Table& table) const;
  void draw_ignored(const EditorRoom& room, const Attempt& attempt, const tables::TextPart& part,
                    Rect& rest);
  void correct(const Attempt& attempt, std::size_t id, bool is_server);

  std::string text_;
  std::vector<Attempt> attempts_;  // the earlier ones are for Undo
  std::optional<tables::Corrections> clicked_;
  bool shows_all_ = false;
  bool is_dismissed_ = false;
};

}  // namespace raftarium::viz

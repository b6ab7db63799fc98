#pragma once
// Exports: everything that can be saved as a file. Pure: the host decides where files go.

#include <array>
#include <string>

#include "lab/timeline/timeline.h"
#include "viz/actions/selection.h"
#include "viz/actions/views.h"

namespace raftarium::viz {

struct ExportChoice {
  const char* word;         // "svg": the regions exports.svg and palette.export.svg
  const char* label;        // in a list
  const char* ending;       // of the file's name
  View view = View::Watch;  // that offers it; Watch stands for Compare too
  bool is_everywhere = false;

  bool is_of(View shown) const {
    return is_everywhere || view == (is_about_runs(shown) ? View::Watch : shown);
  }
};

// The first one is in the Share menu itself, and the others in its list of files.
inline constexpr std::array<ExportChoice, 10> kExports = {{
    {"film", "Image or video …", ""},  // Host::film
    {"svg", "Sequence diagram (SVG)", ".svg"},
    {"markdown", "Story (Markdown)", ".md"},
    {"session", "Save this branch (JSON)", ".json"},
    {"chart", "Chart (SVG)", ".svg", View::Measure},
    {"csv", "Every run (CSV)", ".csv", View::Measure},
    {"figures", "Figures (JSON)", ".json", View::Measure},
    {"experiment", "Save experiment (JSON)", ".experiment.json", View::Measure},
    {"table", "Table (text)", ".txt", View::Logs},
    {"branches", "Save workspace (JSON)", ".branches.json", View::Watch, true},  // a lab::KeptSession
}};

// Exports the current branch up to the position; for a diagram, the visible stretch of time, or all moves. Returns an
// empty text if `word` is not in kExports, or is not about one branch.
std::string export_text(const lab::Timeline& timeline, const std::string& word, const SequenceView& shown);
// The current branch as a scenario file, with the acts and notes after the position too.
std::string whole_branch(const lab::Timeline& timeline);
// Continues the confirmation of a link or file that leaves other branches out: ". It has only ...". Otherwise empty.
// `compared_run`: the letter of the current run in a comparison, or 0.
std::string other_branches_note(const lab::Timeline& timeline, char compared_run);

}  // namespace raftarium::viz

#include "viz/app/document/document.h"

#include <utility>

#include "measure/experiment.h"
#include "tables/table_link.h"
#include "viz/actions/log_table.h"

namespace raftarium::viz {

bool Document::has_same_content(const Document& document) const {
  const bool is_swapped = other == document.runs.branch && document.other == runs.branch;
  return notes == document.notes && (other == document.other || is_swapped) &&
         runs.has_same_branches(document.runs);
}

void store_notes(const Notes& notes, lab::KeptSession& session) {
  if (notes.question) session.question = to_json(*notes.question, false);
  if (notes.table) session.table = link_of(*notes.table);
}

base::Result<Notes> notes_in(const lab::KeptSession& session) {
  Notes notes;
  if (!session.question.empty()) {
    auto question = measure::open_experiment({.file = "question", .text = session.question});
    if (!question) return question.error();
    notes.question = std::make_shared<const measure::Experiment>(std::move(*question));
  }
  if (!session.table.empty()) {
    auto reading = tables::read_table(session.table);
    if (!reading) return base::Error{"table: " + reading.error().message};
    notes.table = EditedTable{std::move(reading->table), inherits_terms(session.table)};
  }
  return notes;
}

}  // namespace raftarium::viz

#pragma once
// ViewManager: switches between the four views, and connects Measure and Edit logs to the document.

#include <cstdint>
#include <string>

#include "viz/app/document/session_manager.h"
#include "viz/app/editors/comparer.h"
#include "viz/experiment/experiment_view.h"
#include "viz/log_editor/log_editor.h"

namespace raftarium::viz {

class ViewManager {
 public:
  // REQUIRES: all of them outlive this.
  ViewManager(const Host& host, Chrome& chrome, Workbench& bench, SessionManager& sessions,
              Comparer& comparer);

  // Opens the experiment's cluster in Measure. The arguments are those of measure::GivenExperiment.
  base::Status open_experiment(const std::string& file, const std::string& text);
  // Puts a table, given as text or as a link, into the document, and shows it. Opens a new cluster if necessary.
  base::Status open_table(const std::string& text);

  // REQUIRES for the following: a cluster is open.
  base::Status carry_out(const cmd::ViewCommand& command);
  bool can_show(View view) const { return why_closed(view) == nullptr; }
  // Brings the chart, the table and the chrome up to date with the document. Cheap if nothing has changed.
  void follow();
  ExperimentView& chart() { return chart_; }
  LogEditor& editor() { return editor_; }
  // Has the settings of a lesson's or an exercise's own experiment, while that is shown.
  const Frame& task_frame() const { return task_frame_; }

 private:
  const char* why_closed(View view) const;
  base::Status show(View view);
  base::Status take_task_experiment();
  void set_question(std::shared_ptr<const measure::Experiment> question);
  void set_table(std::optional<EditedTable> table);
  void ask_question();
  base::Status play_table();
  base::Status measure_rules();
  void continue_with(lab::Scenario scenario);

  const Host& host_;
  Chrome& chrome_;
  Workbench& bench_;
  SessionManager& sessions_;
  Comparer& comparer_;
  ExperimentView chart_;
  LogEditor editor_;
  Frame task_frame_;
  std::string task_experiment_;  // from which the document's question was made
  std::uint64_t followed_ = 0;   // Workbench::revision()
};

}  // namespace raftarium::viz

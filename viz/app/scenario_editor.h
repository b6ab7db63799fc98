#pragma once
// ScenarioEditor: carries out the edits of the open scenario. A change of an action starts a new branch, so Undo takes
// it back. A change of a text stays on the branch.

#include <cstddef>
#include <string>

#include "viz/app/catalog.h"
#include "viz/app/host.h"
#include "viz/app/workbench.h"

namespace raftarium::viz {

class ScenarioEditor {
 public:
  // REQUIRES: all four outlive this.
  ScenarioEditor(const Host& host, Workbench& bench, SessionManager& sessions, Catalog& catalog)
      : host_(host), bench_(bench), sessions_(sessions), catalog_(catalog) {}

  // Returns false if the steering is not an edit. REQUIRES: a cluster is open.
  bool carry_out(const Steering& steering);

 private:
  void edit(const Steering& steering);
  void show_list();
  void show_form(ScriptForm form);
  void apply(const ScriptForm& form);
  void remove(const ScriptForm& form);
  void move_action(std::size_t index, sim::TimeUs time_us);
  void revise(lab::Scenario script, const std::string& verb, std::size_t index);
  void annotate(lab::Scenario script, const std::string& notice);
  void save();
  void add_to_set();

  const Host& host_;
  Workbench& bench_;
  SessionManager& sessions_;
  Catalog& catalog_;
};

}  // namespace raftarium::viz

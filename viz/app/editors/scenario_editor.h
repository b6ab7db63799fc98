#pragma once
// ScenarioEditor: carries out the edits of the open scenario. A change of an action applies to B too, if that has the
// same actions.

#include <cstddef>
#include <string>

#include "viz/app/document/workbench.h"
#include "viz/app/host.h"
#include "viz/app/student/catalog.h"

namespace raftarium::viz {

class ScenarioEditor {
 public:
  // REQUIRES: all three outlive this.
  ScenarioEditor(const Host& host, Workbench& bench, Catalog& catalog)
      : host_(host), bench_(bench), catalog_(catalog) {}

  // REQUIRES: a cluster is open.
  void carry_out(const cmd::ScriptCommand& command);

 private:
  void show_list();
  void show_form(ScriptForm form);
  void apply(const ScriptForm& form);
  void remove(const ScriptForm& form);
  void move_action(std::size_t index, sim::TimeUs time_us);
  void revise(lab::Scenario script, const std::string& verb, std::size_t index);
  bool revise_other(const lab::Scenario& script, std::size_t index);
  void annotate(lab::Scenario script, const std::string& notice);
  void save();
  void add_to_set();

  const Host& host_;
  Workbench& bench_;
  Catalog& catalog_;
};

}  // namespace raftarium::viz

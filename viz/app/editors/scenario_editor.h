#pragma once
// ScenarioEditor: carries out the edits of the open scenario. A change of an action applies to B too, if that has the
// same actions.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "viz/app/document/workbench.h"
#include "viz/app/host.h"
#include "viz/app/student/catalog.h"

namespace raftarium::viz {

class ScenarioEditor {
 public:
  // REQUIRES: all three outlive this.
  ScenarioEditor(const Host& host, Workbench& bench, Catalog& catalog)
      : host_(host), bench_(bench), catalog_(catalog) {}

  // REQUIRES for both: a cluster is open.
  void carry_out(const cmd::ScriptCommand& command);
  // Makes these moves at the present position, and keeps the later ones.
  void insert(const std::vector<sim::Command>& commands, lab::Press press);

 private:
  void show_list();
  void show_form(ScriptForm form);
  void apply(const ScriptForm& form);
  void remove(const ScriptForm& form);
  void move_action(std::size_t index, sim::TimeUs time_us);
  void delete_actions(const cmd::DeleteActions& command);
  void reverse_delivery(std::size_t action);
  void revise(lab::Scenario script, const std::string& verb, std::size_t index);
  bool revise_other(const lab::Scenario& script, std::size_t index);
  void annotate(lab::Scenario script, const std::string& notice);
  void begin_note();
  void write_note(const cmd::WriteNote& note);
  void toggle_start();
  void set_notes(std::vector<lab::NamedMoment> moments, std::optional<lab::NamedMoment> start);
  void save();
  void add_to_set();

  const Host& host_;
  Workbench& bench_;
  Catalog& catalog_;
};

}  // namespace raftarium::viz

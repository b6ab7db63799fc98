#pragma once
// RuleRunner: carries out what the tabs Rules and Code ask for. It runs until a rule fires, changes rules or switches
// them off, and opens counterexamples and source code.

#include <memory>
#include <optional>
#include <string>

#include "lab/telling/counterexamples.h"
#include "lab/timeline/decisions.h"
#include "viz/app/document/session_manager.h"
#include "viz/app/editors/settings_editor.h"

namespace raftarium::viz {

class RuleRunner {
 public:
  // REQUIRES: all of them outlive this.
  RuleRunner(const Host& host, Chrome& chrome, Workbench& bench, SessionManager& sessions,
             SettingsEditor& settings)
      : host_(host), chrome_(chrome), bench_(bench), sessions_(sessions), settings_(settings) {}

  // REQUIRES: a cluster is open.
  void carry_out(const cmd::RuleCommand& command);
  // Opens the healthy run as A and the broken one as B. `label`: B's name. `how`: what is different in B.
  void compare(lab::RunPair pair, const std::string& label, std::string how);
  // Does one picture's share of a run to a rule.
  void advance();
  void cancel() { search_.reset(); }

 private:
  void run_to(raft::Rule rule);
  void show_code(const std::string& subject);
  void change(const std::string& settings);
  void change_rule(const cmd::ChangeRule& changed);
  void show_counterexample(raft::Bug bug);
  void show_verdict(bool compares);
  // The run that a change applies to: in Compare, B.
  const sim::WorldConfig& changed_cluster() const;

  const Host& host_;
  Chrome& chrome_;
  Workbench& bench_;
  SessionManager& sessions_;
  SettingsEditor& settings_;
  std::optional<lab::RuleSearch> search_;
  raft::Rule rule_{};
  std::int64_t until_us_ = 0;
};

}  // namespace raftarium::viz

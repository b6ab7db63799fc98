#pragma once
// RuleRunner: carries out what the Rules tab asks for. It runs until a rule fires, switches rules off and on, and opens
// counterexamples and source code.

#include <optional>
#include <string>

#include "lab/timeline/decisions.h"
#include "viz/app/session_manager.h"
#include "viz/app/settings_editor.h"

namespace raftarium::viz {

class RuleRunner {
 public:
  // REQUIRES: all of them outlive this.
  RuleRunner(const Host& host, Chrome& chrome, Workbench& bench, SessionManager& sessions,
             SettingsEditor& settings)
      : host_(host), chrome_(chrome), bench_(bench), sessions_(sessions), settings_(settings) {}

  // REQUIRES: a cluster is open.
  void carry_out(const cmd::RuleCommand& command);
  // Does one picture's share of a run to a rule.
  void advance();
  void cancel() { search_.reset(); }

 private:
  void run_to(raft::Rule rule);
  void show_source(raft::Rule rule);
  void show_counterexample(raft::Bug bug);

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

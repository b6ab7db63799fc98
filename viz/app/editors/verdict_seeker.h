#pragma once
// VerdictSeeker: has the host search for a verdict whenever the open cluster's rules change, and puts it in the Chrome.

#include <memory>
#include <string>

#include "viz/app/document/workbench.h"
#include "viz/app/host.h"

namespace raftarium::viz {

class VerdictSeeker {
 public:
  // REQUIRES: all of them outlive this.
  VerdictSeeker(const Host& host, Chrome& chrome, Workbench& bench)
      : host_(host), chrome_(chrome), bench_(bench) {}

  // Call it once for each picture.
  void follow();
  // Takes a report of Host::search. Returns false if the search is somebody else's.
  bool take(const std::string& report, bool done);

 private:
  const Host& host_;
  Chrome& chrome_;
  Workbench& bench_;
  // The rules that the Chrome's verdict is about.
  std::shared_ptr<const sim::ChangedRules> rules_;
  bool no_op_entry_ = false;
  std::string request_;
  bool searches_ = false;
  // The last answer, which a look at the paper's rules must not lose.
  std::string answered_;
  std::shared_ptr<const lab::RuleVerdict> answer_;
};

}  // namespace raftarium::viz

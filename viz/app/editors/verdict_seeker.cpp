#include "viz/app/editors/verdict_seeker.h"

#include <utility>

#include "viz/drawing/text.h"

namespace raftarium::viz {

void VerdictSeeker::follow() {
  // A task must not be solved by it, and "Break this" needs the host's search for itself.
  const bool may_search =
      host_.search && bench_.has_cluster() && bench_.activity().allows_edits() && !bench_.is_led();
  const sim::WorldConfig* cluster = may_search ? &bench_.timeline().scenario().cluster : nullptr;
  const auto rules = cluster != nullptr ? cluster->changed_rules : nullptr;
  if (rules == rules_ && (rules == nullptr || cluster->no_op_entry == no_op_entry_)) return;
  rules_ = rules;
  no_op_entry_ = rules != nullptr && cluster->no_op_entry;
  std::string request = rules != nullptr ? lab::verdict_request(*cluster) : "";
  if (request == request_) return;
  request_ = std::move(request);
  const bool is_known = request_.empty() || request_ == answered_;
  chrome_.verdict = request_ == answered_ ? answer_ : nullptr;
  chrome_.verdict_progress = is_known ? "" : text::kSearchBegins;
  if (std::exchange(searches_, !is_known) || !is_known) host_.search(is_known ? "" : request_);
  bench_.wake();
}

bool VerdictSeeker::take(const std::string& report, bool done) {
  if (!searches_) return false;
  bench_.wake();
  chrome_.verdict_progress = report;
  if (!done) return true;
  searches_ = false;
  auto verdict = lab::parse_verdict(report);
  if (!verdict) return true;  // the report says why
  answered_ = request_;
  chrome_.verdict = answer_ = std::make_shared<const lab::RuleVerdict>(std::move(*verdict));
  chrome_.verdict_progress.clear();
  return true;
}

}  // namespace raftarium::viz

#include "classroom/catalog/content_runs.h"

#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "classroom/catalog/former.h"
#include "classroom/catalog/library.h"
#include "lab/scenario/link.h"
#include "lab/scenario/link_parts.h"
#include "lab/timeline/document_link.h"
#include "lab/timeline/replay_settings.h"

namespace raftarium::classroom {
namespace {

ContentRuns runs_of_document(const lab::KeptSession& document, RunEnd end) {
  const lab::KeptBranches& branches = document.branches;
  lab::Timeline timeline(document.scenario);
  timeline.restore(branches).finish();
  const lab::Journal& journal = timeline.journal();
  const bool has_later_actions = !journal.empty() && journal.back().step >= timeline.world().steps();
  const bool goes_on = has_later_actions && end == RunEnd::LastAction;
  const lab::Instant position = timeline.instant();
  if (goes_on) timeline.seek_last_act();
  ContentRuns runs{timeline.recording(false)};
  runs.position = position;
  // With the saved digest, a replay that differs from what the user saw is reported.
  if (!goes_on) {
    runs.shown.recording->digest = branches.digest;
    runs.shown.recording->release = document.release;
  }
  if (end != RunEnd::LastAction && (has_later_actions || branches.time_us < runs.shown.duration_us))
    runs.shown.warnings.push_back("the document was saved at " + base::seconds(branches.time_us) +
                                  ", so the rest of its run is left out; Save scenario keeps all of it");
  if (branches.all.size() > (document.other ? 2U : 1U))
    runs.shown.warnings.push_back(base::text("the document has ", branches.all.size(),
                                             " branches, and shows \"",
                                             base::printable(branches.all[branches.at].name), '"'));
  if (!document.other) return runs;
  lab::Timeline other = timeline.cursor(static_cast<lab::BranchId>(*document.other));
  other.seek_place(timeline.now_us(), timeline.place());
  if (end == RunEnd::LastAction) other.seek_last_act();
  runs.other = other.recording(false);
  runs.other_is_a = document.other_is_a;
  runs.shows_both = document.view == "compare";
  return runs;
}

}  // namespace

base::Result<lab::KeptSession> document_in(const Content& content) {
  return content.link.empty() ? lab::read_session(content.name, content.bytes)
                              : lab::read_document_link(content.link);
}

base::Result<ContentRuns> runs_in(const Content& content, RunEnd end) {
  const std::string query = lab::parts_of_link(content.link).query;
  if (!content.links_scenario()) {
    if (content.kind == ContentKind::Document) {
      const auto document = document_in(content);
      if (!document) return document.error();
      ContentRuns runs = runs_of_document(*document, end);
      if (content.link.empty()) runs.shown.name = stem(content.name);
      return runs;
    }
    if (const base::Status fits = content.expect(ContentKind::Scenario); !fits) return fits.error();
  }
  const bool is_built_in = content.links_scenario() && !content.link.contains("#s=");
  auto scenario = is_built_in ? linked_scenario(query) : lab::open_given(content.name, content.bytes);
  if (!scenario) return scenario.error();
  return ContentRuns{std::move(*scenario), query};
}

base::Result<lab::Scenario> scenario_in(const Content& content) {
  auto runs = runs_in(content);
  if (!runs) return runs.error();
  auto scenario = lab::with_linked_settings(std::move(runs->shown), '?' + runs->query);
  if (scenario && (runs->other || base::query_value('?' + runs->query, "compare")))
    scenario->warnings.push_back(
        base::text("this plays only run ", runs->other_is_a ? 'B' : 'A', "; `compare` plays both"));
  return scenario;
}

base::Result<lab::Scenario> open_scenario(const std::string& given) {
  const auto content = read_content(given);
  return content ? scenario_in(*content) : content.error();
}

}  // namespace raftarium::classroom

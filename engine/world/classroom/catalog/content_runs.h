#pragma once
// The runs that a scenario, a link or a document contains, for the commands that play them.

#include <cstdint>
#include <optional>
#include <string>

#include "base/result.h"
#include "classroom/catalog/content.h"
#include "lab/scenario/scenario.h"
#include "lab/timeline/kept_session.h"
#include "lab/timeline/moments.h"

namespace raftarium::classroom {

// REQUIRES: the content is a document.
base::Result<lab::KeptSession> document_in(const Content& content);

// Where the recording of a document's branch ends, if it has actions after the saved position.
enum class RunEnd : std::uint8_t { Position, LastAction };

struct ContentRuns {
  lab::Scenario shown;  // without the changes that `query` asks for
  std::string query{};  // of a link
  // The rest is only for documents.
  std::optional<lab::Scenario> other{};  // of A and B
  bool other_is_a = false;
  bool shows_both = false;
  std::optional<lab::Instant> position{};
};
// A link that has a scenario before its document yields that scenario, as it did in earlier releases.
base::Result<ContentRuns> runs_in(const Content& content, RunEnd end = RunEnd::Position);

// The run that the content shows, with the settings that a link changes. Its warnings name what is left out.
base::Result<lab::Scenario> scenario_in(const Content& content);
// The same for read_content(given).
base::Result<lab::Scenario> open_scenario(const std::string& given);

}  // namespace raftarium::classroom

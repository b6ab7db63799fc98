#pragma once
// DocumentLoader: plays the branches of a linked document, within one EventBudget. A host can have that done in short
// parts before it opens the link, and so go on responding.

#include <cstdint>
#include <optional>
#include <string>

#include "base/result.h"
#include "lab/timeline/kept_session.h"
#include "lab/timeline/timeline.h"

namespace raftarium::viz {

class DocumentLoader {
 public:
  // Plays the next part, and returns whether more is left. It begins again if the document is another one.
  bool advance(const lab::KeptSession& document);
  // Plays whatever is left.
  base::Result<lab::Timeline> finish(const lab::KeptSession& document);
  void cancel() { load_.reset(); }

 private:
  struct Load {
    std::string json;  // of the document
    lab::Timeline timeline;
    std::uint64_t allowed_events = 0;
    bool is_done = false;
  };

  Load& play(const lab::KeptSession& document, std::uint64_t events);

  std::optional<Load> load_;
};

}  // namespace raftarium::viz

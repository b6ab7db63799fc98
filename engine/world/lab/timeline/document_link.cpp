#include "lab/timeline/document_link.h"

#include <algorithm>
#include <utility>

#include "base/duration.h"
#include "lab/scenario/link.h"
#include "lab/scenario/link_parts.h"
#include "lab/scenario/release.h"

namespace raftarium::lab {
namespace {

// Opening a document simulates all its branches, and a link must not start unbounded work.
base::Status check_length(const KeptBranches& branches) {
  constexpr sim::TimeUs kMaxLinkedUs = 600'000'000;
  sim::TimeUs total_us = 0;
  for (const KeptBranches::Branch& branch : branches.all)
    total_us += std::max(branch.end_us, branch.acts.empty() ? 0 : branch.acts.front().time_us);
  total_us = std::max(total_us, branches.time_us);
  if (total_us <= kMaxLinkedUs) return {};
  return base::Error{"link: expected branches of at most " + base::format_duration(kMaxLinkedUs) +
                     " in all, got " + base::format_duration(total_us) + "; save a file instead"};
}

}  // namespace

base::Result<std::string> with_document(const std::string& link, KeptSession session) {
  if (base::Status short_enough = check_length(session.branches); !short_enough)
    return short_enough.error();
  session.playing = false;
  session.release.clear();
  session.scenario = without_release(std::move(session.scenario));
  const auto folded = fold(to_json(session));
  if (!folded) return folded.error();
  return link + (link.contains('#') ? "&d=" : "#d=") + *folded;
}

std::string document_in_link(std::string_view link) {
  const std::string fragment = parts_of_link(link).fragment;
  const std::size_t at = fragment.starts_with("#d=") ? 0 : fragment.find("&d=");
  return at == std::string::npos ? "" : fragment.substr(at + 3);
}

base::Result<KeptSession> read_document_link(std::string_view link) {
  auto json = unfold_first(document_in_link(link));
  // Without the spaces, the words that follow a link in a mail look like a part of it.
  if (const std::size_t at = std::min(link.find("#d="), link.find("&d=")); !json && at != link.npos)
    json = unfold_first(link.substr(at + 3));
  auto session = json ? read_session("link", *json) : json.error();
  if (!session) return session;
  if (base::Status short_enough = check_length(session->branches); !short_enough)
    return short_enough.error();
  return session;
}

}  // namespace raftarium::lab

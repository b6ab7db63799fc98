#include "viz/app/document_link.h"

#include <algorithm>

#include "base/duration.h"
#include "lab/scenario/link.h"
#include "viz/actions/link_view.h"

namespace raftarium::viz {
namespace {

// Opening a document simulates all its branches, and a link must not start unbounded work.
base::Status check_length(const lab::KeptBranches& branches) {
  constexpr sim::TimeUs kMaxLinkedUs = 600'000'000;
  sim::TimeUs total_us = 0;
  for (const lab::KeptBranches::Branch& branch : branches.all)
    total_us += std::max(branch.end_us, branch.acts.empty() ? 0 : branch.acts.front().time_us);
  total_us = std::max(total_us, branches.time_us);
  if (total_us <= kMaxLinkedUs) return {};
  return base::Error{"link: expected branches of at most " + base::format_duration(kMaxLinkedUs) +
                     " in all, got " + base::format_duration(total_us) + "; save a file instead"};
}

}  // namespace

base::Result<std::string> with_document(const std::string& link, lab::KeptSession session) {
  if (base::Status short_enough = check_length(session.branches); !short_enough)
    return short_enough.error();
  session.playing = false;
  const auto folded = lab::fold(to_json(session));
  if (!folded) return folded.error();
  return link + (link.find('#') == std::string::npos ? "#d=" : "&d=") + *folded;
}

std::string document_in_link(std::string_view link) {
  const std::string fragment = parts_of_link(link).fragment;
  const std::size_t at = fragment.starts_with("#d=") ? 0 : fragment.find("&d=");
  return at == std::string::npos ? "" : fragment.substr(at + 3);
}

base::Result<lab::KeptSession> read_document_link(std::string_view link) {
  const auto json = lab::unfold_first(document_in_link(link));
  auto session = json ? lab::read_session("link", *json) : json.error();
  if (!session) return session;
  if (base::Status short_enough = check_length(session->branches); !short_enough)
    return short_enough.error();
  return session;
}

}  // namespace raftarium::viz

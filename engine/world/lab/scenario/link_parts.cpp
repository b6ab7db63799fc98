#include "lab/scenario/link_parts.h"

#include <algorithm>

#include "base/duration.h"
#include "base/encoding.h"
#include "lab/scenario/scenario.h"

namespace raftarium::lab {

bool LinkParts::has(std::string_view name) const {
  return base::query_value("?" + query, name).has_value();
}

std::string LinkParts::value(std::string_view name) const {
  return base::query_value("?" + query, name).value_or("");
}

base::Result<std::int64_t> LinkParts::time_us() const {
  if (!has("t")) return std::int64_t{0};
  auto time_us = base::parse_link_time(value("t"), kMaxDurationUs);
  if (time_us) return time_us;
  return base::Error{"link: t: " + time_us.error().message};
}

LinkParts parts_of_link(std::string_view link) {
  std::string whole(link);  // a mail may have broken it into lines
  std::erase_if(

      whole, [](char c) { return c == '\n' || c == '\r' || c == ' ' || c == '\t'; });
  const std::size_t fragment = std::min(whole.find('#'), whole.size());
  const std::size_t query = std::min(whole.find('?'), fragment);
  LinkParts parts{whole.substr(std::min(query + 1, fragment), fragment - std::min(query + 1, fragment)),
                  whole.substr(fragment)};
  if (parts.fragment.starts_with("#q=")) {
    const std::size_t end = std::min(parts.fragment.find('#', 1), parts.fragment.size());
    parts.query += (parts.query.empty() ? "" : "&") + parts.fragment.substr(3, end - 3);
    parts.fragment.erase(0, end);
  }
  // People also append options to the link of a scenario or a task. "&d=" is a document.
  const std::size_t options = parts.fragment.find('&');
  if ((parts.fragment.starts_with("#s=") || parts.fragment.starts_with("#t=")) &&
      options != std::string::npos && !parts.fragment.contains("&d=")) {
    parts.query += parts.fragment.substr(options + (parts.query.empty() ? 1 : 0));
    parts.fragment.resize(options);
  }
  return parts;
}

std::string with_short_query(const std::string& link) {
  constexpr std::size_t kMaxPart = 1000;
  const LinkParts parts = parts_of_link(link);
  std::string query;
  std::string moved;
  for (std::size_t at = 0, end = 0; at < parts.query.size(); at = end + 1) {
    end = std::min(parts.query.find('&', at), parts.query.size());
    (end - at > kMaxPart ? moved : query) += '&' + parts.query.substr(at, end - at);
  }
  if (moved.empty()) return link;
  return query.replace(0, 1, "?") + moved.replace(0, 1, "#q=") + parts.fragment;
}

bool is_any_link(std::string_view text) {
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  if (first == std::string_view::npos) return false;
  text.remove_prefix(first);
  const bool begins = text.front() == '?' || text.starts_with("#s=") || text.starts_with("#h=") ||
                      text.starts_with("#t=") || text.starts_with("#e=") || text.starts_with("#d=") ||
                      text.starts_with("http");
  return begins && text.find_first_of("?#") < text.find_first_of(" {\"");
}

std::string length_warning(std::string_view link) {
  constexpr std::size_t kMaxInClassroom = 2024;
  constexpr std::size_t kRoomForAddress = 60;
  if (link.size() + kRoomForAddress <= kMaxInClassroom) return {};
  return "The link has " + base::grouped(link.size()) +
         " characters plus the page's address, but Google Classroom takes only " +
         base::grouped(kMaxInClassroom) + ". Paste the link into a document, and attach that.";
}

}  // namespace raftarium::lab

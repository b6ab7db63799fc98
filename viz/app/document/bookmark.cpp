#include "viz/app/document/bookmark.h"

#include "base/encoding.h"
#include "base/text.h"
#include "viz/actions/link_view.h"

namespace raftarium::viz {

// The first line is a query. The page reads its beginning (web/page/storage_warning.mjs).
std::string to_text(const Bookmark& bookmark) {
  return base::text("place=", bookmark.place.number, "&first=", bookmark.place.first,
                    "&title=", base::query_encoded(bookmark.title), bookmark.has_work ? "&work" : "", "\n",
                    bookmark.link, bookmark.copy);
}

std::optional<Bookmark> parse_bookmark(std::string_view text) {
  const std::size_t end = text.find('\n');
  if (end == std::string_view::npos) return std::nullopt;
  const LinkParts line{std::string(text.substr(0, end)), {}};
  const auto number = [&](const char* name) { return number_in(line.value(name)).value_or(0); };
  Bookmark bookmark{.title = line.value("title"),
                    .place = {static_cast<std::size_t>(number("place")), 0, number("first")},
                    .has_work = line.has("work")};
  const std::string_view rest = text.substr(end + 1);
  if (rest.empty() == (bookmark.place.number == 0)) return std::nullopt;
  (rest.starts_with('?') ? bookmark.link : bookmark.copy) = rest;
  return bookmark;
}

}  // namespace raftarium::viz

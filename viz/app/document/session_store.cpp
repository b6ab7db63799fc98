#include "viz/app/document/session_store.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <string_view>

#include "base/sort.h"
#include "base/text.h"
#include "viz/actions/link_view.h"

namespace raftarium::viz {
namespace {

// The host cannot list its names, so this one has the highest place that was ever used.
constexpr const char* kLastPlaceKey = "last session";
constexpr std::string_view kUntouched = "untouched";

std::string name_of_place(std::size_t number) { return "session " + std::to_string(number); }

// A place contains a line and then the session. The line has the stamp, the title, how far the user got, the first
// stamp, kUntouched or anything else, the student and the author, separated by tabs. Earlier versions wrote fewer. A
// damaged session has an entry too, and take() explains what is wrong with it.
SessionStore::Entry entry_in(std::size_t number, std::string_view text) {
  std::string_view head = text.substr(0, text.find('\n'));
  std::array<std::string_view, 7> fields;
  std::size_t count = 0;
  for (std::size_t end = 0; end != head.npos && count < fields.size(); ++count) {
    end = head.find('\t');
    fields[count] = head.substr(0, end);
    head.remove_prefix(end == head.npos ? head.size() : end + 1);
  }
  const auto stamp = number_in(fields[0]);
  if (!stamp || count < 3) return {{number}, "A session", "It cannot be read.", "", text.size()};
  return {{number, *stamp, number_in(fields[3]).value_or(0)},
          std::string(fields[1]),
          std::string(fields[2]),
          std::string(fields[5]),
          text.size(),
          std::string(fields[6]),
          fields[4] == kUntouched};
}

std::string in_one_line(std::string text) {
  std::ranges::replace_if(text, [](char c) { return static_cast<unsigned char>(c) < ' '; }, ' ');
  return text;
}

std::uint64_t now_ms() {
  const auto since = std::chrono::system_clock::now().time_since_epoch();
  return static_cast<std::uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(since).count());
}

}  // namespace

std::size_t SessionStore::last_place() const {
  constexpr std::uint64_t kMaxPlaces = 1'000'000;  // a damaged number must not make the search endless
  if (!kept_) return 0;
  const std::uint64_t noted = number_in(kept_(kLastPlaceKey)).value_or(0);
  std::size_t last = std::max(kPlaces, static_cast<std::size_t>(noted > kMaxPlaces ? 0 : noted));
  while (!kept_(name_of_place(last + 1)).empty()) ++last;
  return last;
}

std::vector<SessionStore::Entry> SessionStore::entries() const {
  std::vector<Entry> all;
  for (std::size_t number = 1, last = last_place(); number <= last; ++number) {
    if (std::optional<Entry> entry = entry_numbered(number)) all.push_back(std::move(*entry));
  }
  base::sort_stably(all, [](const Entry& a, const Entry& b) { return a.place.stamp > b.place.stamp; });
  return all;
}

SessionStore::Outcome SessionStore::put(Place& place, Entry about, const lab::KeptSession& session) {
  if (!keep_ || !kept_) return Outcome::Refused;
  const std::string json = to_json(session);
  if (json.size() > kMostBytes) return Outcome::TooLarge;
  Place next = place;
  if (const std::optional<Entry> before = entry_at(place)) {
    if (!before->student.empty()) about.student = before->student;
    if (!before->author.empty()) about.author = before->author;
  } else {
    for (const Entry& entry : entries()) {
      newest_ = std::max(newest_, entry.place.stamp);
      if (about.is_untouched && entry.is_untouched) clear(entry.place);
    }
    next = {1};
    while (entry_numbered(next.number)) ++next.number;
    if (next.number > last_place()) keep_(kLastPlaceKey, std::to_string(next.number));
  }
  next.stamp = newest_ = std::max(now_ms(), newest_ + 1);
  if (next.first == 0) next.first = next.stamp;
  keep_(name_of_place(next.number),
        base::text(next.stamp, "\t", in_one_line(about.title), "\t", in_one_line(about.line), "\t",
                   next.first, "\t", about.is_untouched ? kUntouched : "", "\t", in_one_line(about.student),
                   "\t", in_one_line(about.author), "\n", json));
  if (!entry_at(next)) return Outcome::Refused;
  place = next;
  return Outcome::Stored;
}

base::Result<lab::KeptSession> SessionStore::take(const Place& place) {
  const std::string name = name_of_place(place.number);
  const std::string text = kept_ ? kept_(name) : "";
  if (text.empty()) return base::Error{"That session is no longer stored on this device."};
  const std::size_t head = text.find('\n');
  auto session = lab::read_session(name, head == text.npos ? "" : std::string_view(text).substr(head + 1));
  if (session.ok()) return session;
  std::string aside = name + " aside";
  for (int count = 2; !kept_(aside).empty(); ++count) aside = base::text(name, " aside ", count);
  if (keep_) keep_(aside, text);
  if (kept_(aside) != text)
    return base::Error{"That saved session cannot be opened: " + session.error().message};
  if (keep_) keep_(name, "");
  return base::Error{"That saved session cannot be opened. It has been renamed to \"" + aside +
                     "\": " + session.error().message};
}

std::optional<SessionStore::Entry> SessionStore::entry_numbered(std::size_t number) const {
  const std::string text = number != 0 && kept_ ? kept_(name_of_place(number)) : "";
  return text.empty() ? std::nullopt : std::optional(entry_in(number, text));
}

std::optional<SessionStore::Entry> SessionStore::find(const Place& place) const {
  const std::optional<Entry> entry = entry_numbered(place.number);
  return entry && entry->place.first == place.first ? entry : std::nullopt;
}

std::optional<SessionStore::Entry> SessionStore::entry_at(const Place& place) const {
  const std::optional<Entry> entry = entry_numbered(place.number);
  return entry && entry->place.stamp == place.stamp ? entry : std::nullopt;
}

std::string SessionStore::json_at(const Place& place) const {
  const std::string text = entry_at(place) ? kept_(name_of_place(place.number)) : "";
  return text.substr(text.find('\n') + 1);  // all of it, if it has a single line
}

void SessionStore::clear(const Place& place) {
  if (keep_ && entry_at(place)) keep_(name_of_place(place.number), "");
}

}  // namespace raftarium::viz

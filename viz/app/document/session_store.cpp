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

std::string name_of_place(std::size_t number) { return "session " + std::to_string(number); }

// A place contains a line and then the session. The line has the stamp, the title, how far the user got, the first
// stamp, the number of acts and the student, separated by tabs. Earlier versions wrote only the first three.
std::optional<SessionStore::Entry> entry_in(std::size_t number, std::string_view text) {
  std::string_view head = text.substr(0, text.find('\n'));
  std::array<std::string_view, 6> fields;
  std::size_t count = 0;
  for (std::size_t end = 0; end != head.npos && count < fields.size(); ++count) {
    end = head.find('\t');
    fields[count] = head.substr(0, end);
    head.remove_prefix(end == head.npos ? head.size() : end + 1);
  }
  const auto stamp = number_in(fields[0]);
  if (!stamp || count < 3) return std::nullopt;
  return SessionStore::Entry{{number, *stamp, number_in(fields[3]).value_or(0)},
                             std::string(fields[1]),
                             std::string(fields[2]),
                             number_in(fields[4]).value_or(0),
                             std::string(fields[5])};
}

std::string in_one_line(std::string text) {
  std::replace_if(
      text.begin(), text.end(), [](char c) { return static_cast<unsigned char>(c) < ' '; }, ' ');
  return text;
}

std::uint64_t now_ms() {
  const auto since = std::chrono::system_clock::now().time_since_epoch();
  return static_cast<std::uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(since).count());
}

// Returns the session to replace. REQUIRES: the newest are first, and all places are taken.
const SessionStore::Entry& least_missed(const std::vector<SessionStore::Entry>& all) {
  const auto over = std::find_if(all.rbegin(), all.rend(), [](const auto& one) { return one.is_over(); });
  if (over != all.rend()) return *over;
  return *std::min_element(all.rbegin(), all.rbegin() + SessionStore::kPlaces / 2,
                           [](const auto& a, const auto& b) { return a.acts < b.acts; });
}

std::uint64_t acts_in(const lab::KeptBranches& branches) {
  std::uint64_t acts = 0;
  for (const auto& branch : branches.all) acts += branch.acts.size();
  return acts;
}

}  // namespace

std::vector<SessionStore::Entry> SessionStore::entries() const {
  std::vector<Entry> all;
  for (std::size_t number = 1; kept_ && number <= kPlaces; ++number) {
    const std::string text = kept_(name_of_place(number));
    if (text.empty()) continue;
    // A damaged session is offered too. take() explains what is wrong with it.
    all.push_back(entry_in(number, text).value_or(Entry{{number}, "A session", "It cannot be read."}));
  }
  base::sort_stably(all, [](const Entry& a, const Entry& b) { return a.place.stamp > b.place.stamp; });
  return all;
}

bool SessionStore::put(Place& place, const std::string& title, const std::string& line,
                       const lab::KeptSession& session, std::string student) {
  if (!keep_ || !kept_) return false;
  const std::string json = to_json(session);
  if (json.size() > kMostBytes) return false;
  if (const std::optional<Entry> before = entry_at(place)) {
    if (!before->student.empty()) student = before->student;
  } else {
    const std::vector<Entry> all = entries();
    place = {all.size() < kPlaces ? 1 : least_missed(all).place.number};
    const auto taken = [&](const Entry& entry) { return entry.place.number == place.number; };
    while (all.size() < kPlaces && std::any_of(all.begin(), all.end(), taken)) ++place.number;
    if (!all.empty()) newest_ = std::max(newest_, all.front().place.stamp);
  }
  place.stamp = newest_ = std::max(now_ms(), newest_ + 1);
  if (place.first == 0) place.first = place.stamp;
  keep_(name_of_place(place.number),
        base::text(place.stamp, "\t", in_one_line(title), "\t", in_one_line(line), "\t", place.first, "\t",
                   acts_in(session.branches), "\t", in_one_line(student), "\n", json));
  return true;
}

base::Result<lab::KeptSession> SessionStore::take(const Place& place) {
  const std::string name = name_of_place(place.number);
  const std::string text = kept_ ? kept_(name) : "";
  if (text.empty()) return base::Error{"That session is no longer stored on this device."};
  const std::size_t head = text.find('\n');
  auto session = lab::read_session(name, head == text.npos ? "" : std::string_view(text).substr(head + 1));
  if (session.ok()) return session;
  if (keep_) keep_(name + " aside", text);
  if (kept_(name + " aside") != text)
    return base::Error{"That saved session cannot be opened: " + session.error().message};
  if (keep_) keep_(name, "");
  return base::Error{"That saved session cannot be opened. It has been renamed to \"" + name +
                     " aside\": " + session.error().message};
}

std::optional<SessionStore::Entry> SessionStore::entry_at(const Place& place) const {
  if (place.number == 0 || !kept_) return std::nullopt;
  auto entry = entry_in(place.number, kept_(name_of_place(place.number)));
  return entry && entry->place.stamp == place.stamp ? entry : std::nullopt;
}

void SessionStore::clear(const Place& place) {
  if (keep_ && entry_at(place)) keep_(name_of_place(place.number), "");
}

}  // namespace raftarium::viz

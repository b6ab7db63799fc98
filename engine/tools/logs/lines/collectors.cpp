#include "logs/lines/collectors.h"

#include <array>
#include <map>

#include "logs/lines/as_written.h"
#include "logs/lines/scan.h"
#include "logs/lines/tables.h"

namespace raftarium::logs {

namespace {

// The lists in words.json, in the order of Holds.
constexpr const char* kListsOfFields[] = {"collector_line",   "collector_wrapper", "collector_time",
                                          "collector_stream", "collector_host",    "collector_container"};

using Rank = std::pair<Holds, std::size_t>;  // with the position among the names of its kind

Rank rank_of(std::string_view name) {
  static const auto kRanks = [] {
    std::map<std::string_view, Rank> ranks;
    for (std::size_t holds = 0; holds < std::size(kListsOfFields); ++holds) {
      for (const std::string& word : word_list(kListsOfFields[holds]).words)
        ranks.emplace(word, Rank{static_cast<Holds>(holds), ranks.size()});
    }
    return ranks;
  }();
  std::array<char, 20> letters{};  // longer than all known names
  std::size_t size = 0;
  for (const char c : name) {
    if (is_letter(c) && size < letters.size()) letters[size++] = lower(c);
  }
  const auto found = kRanks.find({letters.data(), size});
  return found != kRanks.end() ? found->second : Rank{Holds::Nothing, 0};
}

// The same for a name inside any object: "kubernetes.pod_name", "k8s.pod.name".
Rank inner_rank_of(std::string_view name) {
  const std::size_t last = name.find_last_of("./");
  const Rank rank = rank_of(name.substr(last + 1));
  if (rank.first != Holds::Nothing || last == kNone || last == 0) return rank;
  return rank_of(name.substr(name.find_last_of("./", last - 1) + 1));
}

// The best value of each kind.
struct BestFields {
  BestFields(const Fields& fields, Rank (*rank_of_name)(std::string_view)) {
    for (const Fields::Field& field : fields.all()) {
      const auto [holds, rank] = rank_of_name(field.key);
      auto& one = best[static_cast<std::size_t>(holds)];
      if (!field.value.empty() && (one.second.empty() || rank < one.first)) one = {rank, field.value};
    }
  }
  std::string_view operator[](Holds holds) const { return best[static_cast<std::size_t>(holds)].second; }

  std::array<std::pair<std::size_t, std::string_view>, std::size(kListsOfFields) + 1> best{};
};

std::string_view line_field(const Fields& fields) {
  const std::string_view usual = fields.get("log", "message");
  return usual.empty() ? BestFields(fields, rank_of)[Holds::Line] : usual;
}

}  // namespace

std::string_view line_in(Fields& fields) {
  const std::string_view text = line_field(fields);
  if (text.size() < 2 || text[0] != '[' || !is_digit(text[1]) ||
      text.find_first_not_of("[]0123456789, ") != kNone)
    return text;
  // journald writes a text with colours as a list of bytes.
  std::string bytes;
  for (Scan scan(text.substr(1)); const auto byte = scan.take_number(); scan.skip_blanks()) {
    bytes += static_cast<char>(*byte);
    scan.take(',');
  }
  std::string held;
  return fields.hold(std::string(as_written(bytes, held)));
}

std::string_view time_in(const Fields& fields) {
  std::string_view time = fields.get("ts", "time");
  if (time.empty()) time = BestFields(fields, rank_of)[Holds::Time];
  // "3/1/2026, 10:00 AM" is ambiguous, and must not be taken for 3 seconds since 1970.
  return time.find_first_of("/.") < 3 && time.contains(' ') ? std::string_view() : time;
}

std::string_view source_in(Fields& fields) {
  const BestFields best(fields, inner_rank_of);
  if (!best[Holds::Stream].empty()) return trimmed(best[Holds::Stream]);
  const std::string_view tags = fields.get_inner({"tags", "ddtags", "resource.attributes"});
  for (const std::string& before : word_list("collector_tags").words) {
    Scan scan(tags);
    if (scan.take_until(before)) return up_to(scan.rest(), "\",");
  }
  // Members may share a host or a container's name, but not both.
  const std::string_view host = trimmed(best[Holds::Host]);
  const std::string_view container = trimmed(best[Holds::Container]);
  if (host.empty() || container.empty()) return host.empty() ? container : host;
  return fields.hold(std::string(host) + '/' + std::string(container));
}

bool enter_record(Fields& fields) {
  const std::string_view line = line_field(fields);
  if (line.empty()) {
    for (const Fields::Field& field : fields.all()) {
      const std::string_view outer = up_to(field.key, ".");
      const bool wraps = rank_of(outer).first <= Holds::Wrapper;
      if (wraps && outer.size() < field.key.size()) return fields.enter(outer);
    }
    return false;
  }
  // Datadog and Google move the program's message into their own field, and leave its other fields.
  const bool has_caller = fields.has("caller") || fields.has("attributes.caller");
  if (line[0] == '{' || !has_caller || fields.all().size() >= Fields::kMost) return false;
  fields.enter("attributes");
  fields.add("msg", line);
  return true;
}

std::size_t column_of(Holds holds, const std::vector<std::string>& names) {
  Rank best{holds, kNone};
  std::size_t column = kNone;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const Rank rank = inner_rank_of(names[i]);
    if (rank.first != holds || rank >= best) continue;
    best = rank;
    column = i;
  }
  return column;
}

}  // namespace raftarium::logs

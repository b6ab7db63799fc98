#include "cli/search.h"

#include <algorithm>
#include <optional>
#include <ostream>
#include <string_view>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "json/json_writer.h"
#include "search/search.h"

namespace raftarium::cli {
namespace {

// The screen's controls for playback (viz/actions/controls.cpp). Their words also occur in answers about Raft.
struct PlaybackControl {
  const char* label;
  const char* keys;
};
constexpr PlaybackControl kPlaybackControls[] = {
    {"Play or pause", "Space"},
    {"Step forward to the next change", "Right"},
    {"Step back to the last change", "Left"},
    {"Step forward one event", ">"},
    {"Step back one event", "<"},
    {"Go to the start", "Home"},
    {"Go to the end of this branch", "End"},
    {"Go to the next message", "M"},
    {"Go to the next election, commit or violation", "Shift + Right"},
    {"Go to the previous election, commit or violation", "Shift + Left"},
    {"Change the speed", "[ or ]"},
};

std::optional<search::Item> requested_control(const std::string& query) {
  const search::Task task(query);
  for (const PlaybackControl& control : kPlaybackControls) {
    if (!task.asks_for(control.label)) continue;
    return search::Item{search::Kind::Command, control.label, control.label,
                        base::text("On the screen, press ", control.keys, ". Press ? for all keys."),
                        "?scenario=new_cluster&paused&q=" + base::query_encoded(control.label)};
  }
  return std::nullopt;
}

void print_results_as_json(const std::string& query, const std::vector<search::Result>& results,
                           std::ostream& out) {
  json::JsonWriter json;
  json.open('{').field("query", query).field("has_answer", !results.empty()).key("results").open('[');
  for (const search::Result& result : results) {
    const search::Item& item = *result.item;
    json.open('{').field("kind", search::words_of(item.kind).name).field("title", item.title);
    json.field("text", item.text).field("link", item.link).close('}');
  }
  out << json.close(']').close('}').text() << '\n';
}

void print_indented(std::string_view text, std::ostream& out) {
  constexpr std::size_t kWidth = 96;
  while (!text.empty()) {
    const std::size_t end =
        text.size() <= kWidth ? text.size() : std::min(text.rfind(' ', kWidth), text.size());
    out << "  " << text.substr(0, end) << '\n';
    text.remove_prefix(std::min(end + 1, text.size()));
  }
}

// Only the closest result has its text, so that the heading does not scroll away.
void print_results(const std::vector<search::Result>& results, std::ostream& out) {
  if (results.empty()) {
    out << search::kNothingClose << '\n';
    return;
  }
  out << search::closest_heading(results.front().item->kind == search::Kind::Answer) << ":\n\n";
  for (const search::Result& result : results) {
    const search::Item& item = *result.item;
    out << search::words_of(item.kind).label << ": " << item.title << "  " << item.link << '\n';
    if (&result != &results.front()) continue;
    print_indented(item.text, out);
    if (results.size() > 1) out << '\n';
  }
  out << "\nAdd a link to the page's address, or open it with: raftarium desktop 'LINK'\n";
}

}  // namespace

int search_words(const SearchRequest& request, std::ostream& out, std::ostream& err) {
  std::string query;
  for (const std::string& word : request.words) query += base::text(query.empty() ? "" : " ", word);
  if (base::trimmed(query).empty()) {
    err << "search: expected a question or a few words, got none\n";
    return 2;
  }
  const std::optional<search::Item> control = requested_control(query);
  std::vector<search::Result> results = search::find(query, search::kUsualResults - (control ? 1U : 0U));
  if (control) results.insert(results.begin(), search::Result{&*control, search::kFullScore});
  request.json ? print_results_as_json(query, results, out) : print_results(results, out);
  return 0;
}

}  // namespace raftarium::cli

#include "viz/actions/search_results.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/sort.h"
#include "base/strings.h"
#include "base/text.h"
#include "classroom/answers/answers.h"
#include "lab/telling/rulebook.h"
#include "search/search.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

template <class Thing>
using Scored = std::vector<std::pair<std::int64_t, Thing>>;

template <class Thing>
std::vector<Thing> best_first(Scored<Thing> scored) {
  base::sort_stably(scored, [](const auto& a, const auto& b) { return a.first > b.first; });
  std::vector<Thing> things;
  things.reserve(scored.size());
  for (auto& one : scored) things.push_back(std::move(one.second));
  return things;
}

SearchResult result_of_answer(const std::string& id, const std::string& question) {
  return {{"answer." + id, question, "", Steering(cmd::OpenAnswer{id})}};
}

// A rule or a setting that cannot be shown now is told in a notice instead.
SearchResult result_of_item(const search::Item& item, const Chrome& chrome, const Selection& selection) {
  using search::Kind;
  SearchResult result{{base::text(search::words_of(item.kind).name, '.', item.name), item.title, "",
                       Steering(cmd::Say{base::text(base::trimmed(item.title, "."), ": ", item.text)})}};
  if (item.kind == Kind::Answer) result = result_of_answer(item.name, item.title);
  if (item.kind == Kind::Rule && selection.rulebook.offered) result.line.what = *lab::rule_named(item.name);
  if (item.kind == Kind::Setting && chrome.settings.kind == SettingsAccess::Kind::All)
    result.line.what = OpenSetting{item.name};
  if (const auto kind = gallery_kind(item.kind))
    result.line = line_that_opens({*kind, item.name, item.title, ""});
  result.line.label = item.title;
  result.kind = search::words_of(item.kind).label;
  result.text = item.text;
  return result;
}

std::vector<SearchResult> all_questions() {
  std::vector<SearchResult> all;
  for (const lab::Chapter& chapter : classroom::chapters()) {
    for (const lab::Answer& answer : chapter.answers) {
      all.push_back(result_of_answer(answer.id, answer.question));
      all.back().text = answer.lead;
      if (&answer == &chapter.answers.front()) all.back().heading = chapter.title;
    }
  }
  return all;
}

// In the palette, a command comes before anything else of one word, but not before a title that was typed in full.
std::int64_t bonus_of_commands(const std::string& query, SearchPurpose purpose) {
  if (purpose == SearchPurpose::Question) return 0;
  return base::words_in(query).size() == 1 ? 2 * search::kFullScore : 2 * search::kFullScore / 3;
}

// The command that the query asks for, or null.
const PaletteLine* requested_command(const std::vector<PaletteLine>& commands, const std::string& query) {
  const search::Task task(query);
  for (const PaletteLine& line : commands) {
    // "Stop at an election" does not stop an election.
    if (task.asks_how() ? line.name.starts_with("stop.")
                        : !std::holds_alternative<const Control*>(line.what))
      continue;
    const char* object = std::holds_alternative<sim::Command>(line.what) ? " server node " : " ";
    if (task.asks_for(line.label + object + line.words)) return &line;
  }
  return nullptr;
}

}  // namespace

SearchResults search_results(const std::vector<PaletteLine>& commands, const std::string& query,
                             SearchPurpose purpose, const Chrome& chrome, const Selection& selection) {
  constexpr std::size_t kCommandsAmongAnswers = 3;
  const char* missing = purpose == SearchPurpose::Question && !classroom::has_chapters()
                            ? classroom::kChaptersMissing
                            : nullptr;
  SearchResults results;
  if (base::trimmed(query).empty()) {
    if (purpose == SearchPurpose::Question) return {all_questions(), missing};
    for (const PaletteLine& line : commands) results.all.push_back({line});
    return results;
  }
  std::vector<search::Document> documents;
  documents.reserve(commands.size());
  for (const PaletteLine& line : commands) documents.push_back({{line.label}, line.words});
  Scored<SearchResult> scored;
  for (const search::Hit& hit : search::find_among(documents, query)) {
    if (purpose == SearchPurpose::Question && scored.size() == kCommandsAmongAnswers) break;
    scored.emplace_back(hit.score + bonus_of_commands(query, purpose),
                        SearchResult{commands[hit.document]});
  }
  // Only an item with exactly this title comes before a requested command. The palette has ranked its own hits.
  const PaletteLine* requested = requested_command(commands, query);
  if (requested != nullptr && (purpose == SearchPurpose::Question || scored.empty())) {
    std::erase_if(scored, [&](const auto& one) { return one.second.line.name == requested->name; });
    scored.emplace_back(search::kFullScore, SearchResult{*requested});
  }
  for (const search::Result& result : search::find(query))
    scored.emplace_back(result.score, result_of_item(*result.item, chrome, selection));
  results = {best_first(std::move(scored)), missing};
  if (results.all.empty()) {
    results.notice = classroom::has_chapters() ? search::kNothingClose : classroom::kChaptersMissing;
    return results;
  }
  // A scenario may have the name of a lesson or an exercise, but two rows with one name would share their clicks.
  std::set<std::string> names;
  for (SearchResult& result : results.all) {
    while (!names.insert(result.line.name).second) result.line.name += ".other";
  }
  SearchResult& first = results.all.front();
  first.heading = search::closest_heading(first.line.name.starts_with("answer."));
  return results;
}

GalleryMatches gallery_matches(const std::vector<ScenarioInfo>& all, const std::string& query) {
  constexpr std::size_t kShownAnswers = 3;
  GalleryMatches matches;
  std::vector<const ScenarioInfo*> own;
  std::vector<search::Document> documents;
  for (const ScenarioInfo& info : all) {
    if (info.group != text::kYours && !info.name.starts_with(classroom::kChapterPrefix)) continue;
    own.push_back(&info);
    documents.push_back({{info.title, info.name}, info.group, info.description});
  }
  Scored<const ScenarioInfo*> tiles;
  for (const search::Hit& hit : search::find_among(documents, query))
    tiles.emplace_back(hit.score, own[hit.document]);
  for (const search::Result& result : search::find(query, search::built_in_items().size())) {
    const search::Item& item = *result.item;
    if (item.kind == search::Kind::Answer && matches.answers.size() < kShownAnswers) {
      if (matches.answers.empty())
        matches.is_answer_best =
            std::ranges::all_of(tiles, [&](const auto& tile) { return tile.first < result.score; });
      matches.answers.push_back(result_of_answer(item.name, item.title));
    }
    for (const ScenarioInfo& info : all) {
      if (item.kind == search::Kind::Answer ? info.name.starts_with(classroom::kAnswerPrefix) &&
                                                  info.name.substr(info.name.find(':') + 1) == item.name
                                            : info.kind == gallery_kind(item.kind) &&
                                                  info.name == item.name && info.group != text::kYours)
        tiles.emplace_back(result.score, &info);
    }
  }
  for (const ScenarioInfo* tile : best_first(std::move(tiles))) {
    const ScenarioInfo* first = tile->twin ? tile - 1 : tile;
    if (std::ranges::contains(matches.tiles, first)) continue;
    matches.tiles.push_back(first);
    if (first != &all.back() && first[1].twin) matches.tiles.push_back(first + 1);
  }
  return matches;
}

}  // namespace raftarium::viz

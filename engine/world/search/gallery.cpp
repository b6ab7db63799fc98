#include "search/gallery.h"

#include <algorithm>
#include <span>
#include <utility>

#include "base/check.h"
#include "classroom/answers/chapter.h"
#include "classroom/catalog/library.h"
#include "embedded/exercises.h"
#include "embedded/lessons.h"
#include "embedded/scenarios.h"
#include "json/json_view.h"
#include "measure/experiment.h"
#include "search/lists.h"

namespace raftarium::search {
namespace {

// Returns the text between the two, and moves `text` behind them. Returns an empty text if they are not there.
std::string_view cut_between(std::string_view& text, std::string_view before, std::string_view after) {
  if (!text.starts_with(before)) return {};
  const std::size_t end = text.find(after, before.size());
  if (end == text.npos) return {};
  const std::string_view found = text.substr(before.size(), end - before.size());
  text.remove_prefix(end + after.size());
  return found;
}

// Whether the first line is the rest of a wrapped list item: it is indented, and no item itself.
bool continues_item(std::string_view markdown) {
  const std::size_t indent = markdown.find_first_not_of(' ');
  return indent > 0 && indent != std::string_view::npos && markdown[indent] != '\n' &&
         !markdown.substr(indent).starts_with("- ");
}

void read_entries(std::string_view list, Kind kind, std::vector<GalleryEntry>& all) {
  std::string_view group;
  for (std::string_view markdown = embedded_list(list); !markdown.empty();) {
    std::string_view line = cut_at(markdown, '\n');
    if (line.starts_with("## ")) group = line.substr(3);
    const bool twin = line.starts_with("  ");
    if (twin) line.remove_prefix(2);
    const std::string_view title = cut_between(line, "- [", "](");
    const std::string_view file = cut_between(line, "", "): ");
    if (title.empty() || file.empty()) continue;
    std::string caption(line);
    while (continues_item(markdown)) {
      const std::string_view more = cut_at(markdown, '\n');
      caption.append(" ").append(more.substr(more.find_first_not_of(' ')));
    }
    all.push_back({kind,
                   classroom::stem(file),
                   std::string(title),
                   {},
                   std::string(group),
                   std::move(caption),
                   twin});
  }
}

// Empty if there is no such file.
std::string_view text_of_file(std::span<const embedded::File> files, const std::string& name) {
  const std::string start = name + '.';
  for (const embedded::File& file : files) {
    if (file.name.starts_with(start)) return file.text();
  }
  return {};
}

std::string without_fenced_blocks(std::string_view markdown) {
  std::string text;
  for (bool is_fenced = false; !markdown.empty();) {
    const std::string_view line = cut_at(markdown, '\n');
    if (line.starts_with("```")) {
      is_fenced = !is_fenced;
    } else if (!is_fenced) {
      text.append(line) += '\n';
    }
  }
  return text;
}

// Reads only the words that the gallery shows. It opens in one frame, which is too short to read the files in full.
void describe_entry(GalleryEntry& entry) {
  if (entry.kind == Kind::Scenario && entry.description.empty())
    entry.description =
        json::view_of(text_of_file(embedded::scenarios::files(), entry.name))["description"].text();
  if (entry.kind == Kind::Exercise)
    entry.description =
        json::view_of(text_of_file(embedded::exercises::files(), entry.name))["task"].text();
  if (entry.kind != Kind::Lesson) return;
  const auto lesson = lab::parse_lesson(
      entry.name + ".md", without_fenced_blocks(text_of_file(embedded::lessons::files(), entry.name)));
  CHECK(lesson.ok(), lesson.error().message);
  entry.description = lab::plain_text(lesson->text);
  for (const lab::LessonStep& step : lesson->steps) entry.text += step.title + ". ";
}

std::vector<GalleryEntry> read_gallery() {
  std::vector<GalleryEntry> all;
  read_entries("lessons.md", Kind::Lesson, all);
  const auto lessons = std::ssize(all);
  read_entries("scenarios.md", Kind::Scenario, all);
  const std::string basics = all.begin()[lessons].group;
  all.insert(std::find_if(all.begin() + lessons, all.end(),
                          [&](const auto& entry) { return entry.group != basics; }),
             {Kind::Scenario, classroom::kNewClusterName, classroom::new_cluster().title,
              "Start from scratch: change the settings, inject faults, and save the result as a scenario.",
              basics, "Five servers, and nothing scripted."});
  for (const std::string& name : measure::built_in_experiments()) {
    const measure::Experiment experiment = measure::open_experiment({.text = name}).value();
    all.push_back({Kind::Experiment, name, experiment.title, experiment.description, "Experiments",
                   measure::info_of(experiment.question).words});
  }
  read_entries("exercises.md", Kind::Exercise, all);
  for (GalleryEntry& entry : all) describe_entry(entry);
  return all;
}

}  // namespace

const std::vector<GalleryEntry>& gallery_entries() {
  static const std::vector<GalleryEntry> kEntries = read_gallery();
  return kEntries;
}

std::string twin_of(std::string_view scenario) {
  std::vector<GalleryEntry> all;
  read_entries("scenarios.md", Kind::Scenario, all);
  for (std::size_t i = 1; i < all.size(); ++i) {
    if (all[i].twin && all[i].name == scenario) return all[i - 1].name;
    if (all[i].twin && all[i - 1].name == scenario) return all[i].name;
  }
  return {};
}

}  // namespace raftarium::search

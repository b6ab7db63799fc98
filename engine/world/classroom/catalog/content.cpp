#include "classroom/catalog/content.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "base/strings.h"
#include "base/text.h"
#include "classroom/answers/chapter.h"
#include "classroom/catalog/own_tasks.h"
#include "json/given_file.h"
#include "json/given_text.h"
#include "json/limits.h"
#include "lab/scenario/link_parts.h"
#include "lab/timeline/document_link.h"
#include "tables/reading.h"

namespace raftarium::classroom {
namespace {

struct ContentWords {
  const char* what;
  const char* use;
};
// In the order of ContentKind.
constexpr std::array<ContentWords, 14> kContentWords{{
    {"unknown content", "`raftarium help` lists what the commands read"},
    {"a scenario", "`raftarium run` plays it"},
    {"a whole document", "`raftarium run` plays its branch, and `raftarium desktop` opens all of it"},
    {"an experiment", "`raftarium measure` runs it"},
    {"a table of logs", "`raftarium ask` answers questions about it"},
    {"an answer", "`raftarium desktop` opens it, and `raftarium film` draws its steps"},
    {"a lesson", "`raftarium desktop` opens it, and `raftarium lesson check` tests its file"},
    {"an exercise", "`raftarium desktop` opens it, and `raftarium exercise check` tests its file"},
    {"an assignment", "`raftarium desktop` opens it, and `raftarium grade --set` grades its submissions"},
    {"a submission", "`raftarium grade` grades it"},
    {"the recording of a program", "`raftarium check` judges it"},
    {"the results of random runs", "`raftarium fuzz --merge` reads them"},
    {"an exported report",
     "it cannot be opened again, but `raftarium run` plays the scenario that it came from"},
    {"a JSON schema", "it is for editors"},
}};
static_assert(kContentWords.size() == static_cast<std::size_t>(ContentKind::Schema) + 1);

// In both tables the first match decides: a document may name its exercise, and an exercise may have an experiment.
using ContentSign = std::pair<std::string_view, ContentKind>;
constexpr std::array<ContentSign, 10> kContentFields{{
    {"hand_in", ContentKind::Submission},
    {"session", ContentKind::Document},
    {"exercise", ContentKind::Exercise},
    {"raftarium_check", ContentKind::ProgramRecording},
    {"raftarium_fuzz", ContentKind::FuzzResults},
    {"experiment", ContentKind::Experiment},
    {"raftarium", ContentKind::Scenario},
    {"question", ContentKind::Experiment},
    {"$schema", ContentKind::Schema},
    {"time_us", ContentKind::Report},
}};
constexpr std::array<ContentSign, 12> kContentLinkParts{{
    {"#h=", ContentKind::Submission},
    {"#e=", ContentKind::Experiment},
    {"experiment=", ContentKind::Experiment},
    {"logs=", ContentKind::Table},
    {"#s=", ContentKind::Scenario},
    {"lesson=", ContentKind::Lesson},
    {"exercise=", ContentKind::Exercise},
    {"set=", ContentKind::Assignment},
    {"#t=", ContentKind::Assignment},
    {"scenario=", ContentKind::Scenario},
    {"answer=", ContentKind::Answer},
    {"#d=", ContentKind::Document},
}};

std::size_t find_link_part(std::string_view text, std::string_view part) {
  if (part.starts_with('#')) return text.find(part);
  return std::min(text.find(base::text('?', part)), text.find(base::text('&', part), text.find('?')));
}

// "?task=4" is short enough to be typed from the printed worksheet (assets/answers/worksheet.md).
std::string with_task_expanded(std::string_view link) {
  constexpr std::array kTasks{"first_steps&t=0s",
                              "first_steps&t=1s",
                              "first_steps&t=1s",
                              "first_steps&t=1s",
                              "first_steps&t=1s",
                              "figure_7&t=190ms",
                              "figure_8_overwritten&t=1.5s",
                              "lost_before_replication&t=4.4s"};
  const lab::LinkParts parts = lab::parts_of_link(link);
  for (std::size_t i = 0; i < kTasks.size() && parts.fragment.empty(); ++i) {
    if (parts.value("task") == std::to_string(i + 1))
      return base::text('?', parts.query, "&scenario=", kTasks[i], "&paused&nonstop&predict");
  }
  return std::string(link);
}

// A link may be surrounded by words, as in a mail. JSON begins with characters that no address contains.
void recognise_link(std::string_view text, Content& content) {
  const bool is_bare = lab::is_any_link(text);
  if (!is_bare) text = text.substr(0, text.find_first_of("{\""));
  if (is_bare) text = content.link = with_task_expanded(text);
  for (const auto& [part, kind] : kContentLinkParts) {
    const std::size_t at = find_link_part(text, part);
    if (at == text.npos) continue;
    if (!is_bare) content.link = text.substr(text.rfind(' ', at) + 1);
    content.view = kind;
    content.kind = lab::document_in_link(content.link).empty() ? kind : ContentKind::Document;
    return;
  }
}

ContentKind kind_of_file(std::string_view text) {
  const bool is_json = base::trimmed(text).starts_with('{');
  for (const auto& [field, kind] : kContentFields) {
    if (!json::has_field(text, field)) continue;
    // Markdown around a scenario may also be a lesson whose steps have no blocks yet.
    return is_json || kind != ContentKind::Scenario ? kind : ContentKind::Unknown;
  }
  if (text.contains("\n| time | what | why |")) return ContentKind::Report;
  return !is_json && tables::resembles_table(text) ? ContentKind::Table : ContentKind::Unknown;
}

base::Status add_task_files(const std::string& given, ContentKind kind, std::vector<TaskFile>& files) {
  const auto content = read_content(given);
  if (!content) return content.error();
  if (!brings_tasks(content->link)) {
    if (base::Status fits = content->expect(kind); !fits) return fits;
    if (!content->link.empty()) return content->instead_of("a file, or a link that contains one");
    files.push_back({given, content->bytes});
    return {};
  }
  const auto tasks = tasks_in(content->link);
  if (!tasks) return tasks.error();
  const std::size_t before = files.size();
  for (const OwnTask& task : *tasks) {
    if (task.is_lesson == (kind == ContentKind::Lesson))
      files.push_back({task.name + (task.is_lesson ? ".md" : ".json"), task.text});
  }
  return files.size() > before ? base::Status() : content->instead_of(noun_of(kind));
}

}  // namespace

const char* noun_of(ContentKind kind) { return kContentWords.at(static_cast<std::size_t>(kind)).what; }

std::string describe(ContentKind kind) {
  return base::text(noun_of(kind), "; ", kContentWords.at(static_cast<std::size_t>(kind)).use);
}

bool Content::links_scenario() const {
  return find_link_part(link, "#s=") != link.npos || find_link_part(link, "scenario=") != link.npos;
}

base::Error Content::instead_of(const std::string& expected) const {
  return {base::text(name, ": expected ", expected, ", got ", link.empty() ? "" : "a link to ",
                     describe(kind))};
}

base::Status Content::expect(ContentKind wanted) const {
  return kind == ContentKind::Unknown || has(wanted) ? base::Status() : instead_of(noun_of(wanted));
}

Content recognise(std::string name, std::string bytes) {
  Content content{std::move(name), std::move(bytes)};
  const auto decoded = json::GivenText::whole("", content.bytes, json::kMaxJsonBytes);
  // Recordings and results may be longer than that. Anything else is left to its reader's error.
  if (!decoded && !content.bytes.starts_with('{')) return content;
  const std::string_view whole = decoded ? decoded->text() : content.bytes;
  const std::string_view text = base::trimmed(whole);
  // A string in JSON may quote a lesson's fence, but has no line break. A lesson's front matter may be JSON.
  const bool is_json = text.starts_with('{') && !text.contains("\n```") && !text.contains("\n~~~");
  if (!is_json &&
      (lab::is_lesson(content.bytes) || (text.starts_with("# ") && lab::is_chapter(content.bytes)))) {
    content.kind = ContentKind::Lesson;
    return content;
  }
  recognise_link(text, content);
  if (content.link.empty()) content.kind = kind_of_file(whole);  // a table's first cell may be empty
  return content;
}

std::string link_in_pasted(const std::string& text) {
  if (recognise("", text).link.empty()) return {};
  // Without spaces, it is one link that a mail may have broken into lines.
  const char* separators = !text.contains(' ') ? "" : " \t\r\n";
  for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
    end = std::min(text.find_first_of(separators, at), text.size());
    const lab::LinkParts parts = lab::parts_of_link(text.substr(at, end - at));
    Content content;
    std::string link = (parts.query.empty() ? "" : "?") + parts.query + parts.fragment;
    recognise_link(link, content);
    if (content.kind != ContentKind::Unknown || parts.query == "course") return link;
  }
  return {};
}

base::Result<Content> read_content(const std::string& given) {
  auto bytes = json::read_given_file(given);
  if (bytes) return recognise(json::given_name(given), std::move(*bytes));
  Content content = recognise(json::given_name(given), given);
  if (content.link.empty()) return bytes.error();
  return content;
}

std::vector<TaskFile> read_task_files(const std::vector<std::string>& given, ContentKind kind) {
  std::vector<TaskFile> files;
  for (const std::string& one : given) {
    if (const base::Status added = add_task_files(one, kind, files); !added)
      files.push_back({one, added.error()});
  }
  return files;
}

}  // namespace raftarium::classroom

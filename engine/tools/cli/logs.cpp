#include <algorithm>
#include <filesystem>
#include <optional>
#include <ostream>
#include <sstream>
#include <utility>

#include "base/encoding.h"
#include "base/escape.h"
#include "base/strings.h"
#include "base/text.h"
#include "classroom/catalog/content.h"
#include "cli/commands.h"
#include "cli/stopwatch.h"
#include "json/did_you_mean.h"
#include "logs/lines/tables.h"
#include "logs/merge/files.h"
#include "logs/merge/ndjson.h"
#include "logs/merge/reader.h"
#include "logs/tell/news.h"
#include "logs/tell/report.h"
#include "logs/tell/reproduce.h"
#include "logs/why/wording.h"
#include "output/backups.h"
#include "output/files.h"
#include "platform/console.h"

namespace raftarium::cli {

namespace {

namespace fs = std::filesystem;

std::vector<std::string> formats() {
  std::vector<std::string> names;
  for (std::size_t i = 1; i < logs::kDialects; ++i)
    names.emplace_back(name_of(static_cast<logs::Dialect>(i)));
  return names;
}

// Errors name files, so --anonymise only counts them.
void tell_complaints(const std::vector<std::string>& complaints, const LogsRequest& request,
                     std::ostream& err) {
  if (!request.anonymise) {
    for (const std::string& complaint : complaints) err << complaint << '\n';
  } else if (!complaints.empty()) {
    err << "logs: " << base::counted(complaints.size(), "file")
        << " cannot be read; leave out --anonymise to see why\n";
  }
}

// Reports the lines that did not become events.
void tell_left_out(const logs::Collection& found, std::ostream& err) {
  for (const auto& [unread, what] : {std::pair(&found.unread_raft, " about Raft not understood"),
                                     std::pair(&found.unread, " in an unknown format")}) {
    if (unread->lines == 0) continue;
    err << base::counted(unread->lines, "line") << what << ", for example " << found.place(unread->example)
        << (unread->text.empty() ? "" : ": ") << unread->text << '\n';
  }
  if (found.dropped > 0)
    err << "logs: too many events or groups, so " << base::counted(found.dropped, "event")
        << " had to be left out; read a shorter period\n";
  if (found.foreign != 0)
    err << "logs: found a log of " << logs::products()[found.foreign].title
        << ", of which only warnings and errors are shown\n";
}

// Explains why no events were found.
void tell_nothing(const logs::Collection& found, const std::string& format, std::ostream& err) {
  err << "logs: ";
  for (const logs::Process& process : found.processes) {
    if (process.product == 0 || !format.empty()) continue;
    err << "this is a log of " << logs::products()[process.product].title
        << ", but no line mentions an election or a fault; add the minutes before it, and the other members' logs\n";
    return;
  }
  if (found.foreign == 0)
    err << (found.lines == 0 ? "the files contain no lines"
                             : "found nothing about Raft in " + base::counted(found.lines, "line"));
  if (found.lines > 0 && found.foreign == 0 && !format.empty()) {
    err << " with --format " << format << "; leave out --format";
    if (found.otherwise != logs::Dialect::Unknown) err << " to read them as " << name_of(found.otherwise);
    err << '\n';
    return;
  }
  std::vector<std::string> titles;
  for (const logs::Product& product : logs::products()) {
    if (product.is_read && !product.is_library && !product.title.empty()) titles.push_back(product.title);
  }
  err << (found.foreign == 0 ? "; " : "") << "supported are logs of " << base::listed(titles)
      << ", and the format described in assets/docs/operators/log_format.md\n";
}

// If the logs contain several clusters and the busiest has no trouble, reports on another one that has.
logs::Account account_of(logs::Collection found, const LogsRequest& request) {
  constexpr std::size_t kMaxCopied = 300'000;  // events
  constexpr std::size_t kMaxClusters = 10;
  const auto tell = [&](logs::Collection all, const std::string& group) {
    logs::History history(std::move(all), group);
    if (request.anonymise) history.anonymise();
    return logs::Account(std::move(history));
  };
  if (!request.group.empty() || found.events.size() > kMaxCopied)
    return tell(std::move(found), request.group);
  logs::Account busiest = tell(found, {});
  const std::size_t clusters = busiest.history.survey().groups > 0 ? 1 : busiest.history.groups();
  for (std::size_t i = 0;
       clusters > 1 && !busiest.diagnosis.found_trouble && i < std::min(clusters, kMaxClusters); ++i) {
    if (logs::Account other = tell(found, logs::alias_of_group(i)); other.diagnosis.found_trouble)
      return other;
  }
  return busiest;
}

// Without --exit-code, only a broken rule of Raft counts, and only in a report.
int status_of(const logs::Account& account, const LogsRequest& request) {
  const auto& findings = account.diagnosis.findings;
  if (request.exit_code) return account.diagnosis.trouble ? 1 : 0;
  return !request.events && !request.follow && !findings.empty() && findings.front().cause == "broken_rule"
             ? 1
             : 0;
}

// "incident.json" has the twin "incident_mended.json".
std::string mended_twin_of(const fs::path& path) {
  return fs::path(path)
      .replace_filename(path.stem().string() + "_mended" + path.extension().string())
      .string();
}

// Writes the report with its diagram, and the reproduction with its twin if there is a remedy: all of them or none.
base::Status write_files(const logs::Account& account, const LogsRequest& request, std::ostream& out) {
  std::vector<std::pair<std::string, std::string>> contents;  // by path
  std::ostringstream told;
  if (!request.report.empty()) {
    const fs::path picture = fs::path(request.report).replace_extension(".svg");
    std::ostringstream diagram;
    std::ostringstream page;
    write_svg(account, diagram);
    write_markdown(account, picture.filename().string(), page);
    contents = {{picture.string(), diagram.str()}, {request.report, page.str()}};
  }
  if (!request.reproduce.empty()) {
    const auto made = logs::reproduce(account);
    if (!made) return made.error();
    for (const std::string& line : in_words(account, *made)) told << line << '\n';
    contents.emplace_back(request.reproduce, lab::to_json(made->scenario, true) + '\n');
    told << "To play it: raftarium run " << base::shell_path(request.reproduce);
    if (made->mended) {
      contents.emplace_back(mended_twin_of(request.reproduce), lab::to_json(*made->mended, true) + '\n');
      told << ' ' << base::shell_path(contents.back().first);
    }
    told << '\n';
  }
  output::Files files;
  for (const auto& content : contents) {
    const auto is_it = [&](const std::string& log) { return is_same_file(log, content.first); };
    if (std::ranges::any_of(request.paths, is_it))
      return base::Error{base::printable(content.first) +
                         " is one of the logs and would be overwritten; choose another file"};
    const bool is_named = content.first == request.report || content.first == request.reproduce;
    const std::string note = is_named ? "" : output::back_up(content.first, content.second, files);
    if (!note.empty()) told << base::printable(note) << '\n';
    files.add(content.first) << content.second;
  }
  base::Status written = files.commit();
  if (written) out << told.str();
  return written;
}

// Waits up to `most_us` for standard input, or just waits. Returns nullopt at the end of the input.
std::optional<std::string> wait(bool for_input, std::int64_t most_us) {
  if (for_input) return platform::wait_for_input(most_us);
  sleep_us(most_us);
  return "";
}

// Runs until it is interrupted, or the input ends and no files are watched.
int follow(const LogsRequest& request, logs::Reader& reader, std::ostream& out, std::ostream& err) {
  std::vector<std::string> paths = request.paths;
  bool input = std::erase(paths, "-") > 0;
  const bool files_too = !paths.empty();
  logs::GrowingFiles files(std::move(paths), reader);
  // After this silence, an election that is still open has failed.
  constexpr logs::TimeUs kSilenceUs = 10 * logs::kSecondUs;
  logs::News news;
  const logs::Collection& found = reader.collection();
  std::uint64_t progress = 0;
  logs::TimeUs silent_us = 0;
  bool told_final = true;
  bool told_nothing = false;
  int status = request.exit_code ? 2 : 0;
  while (true) {
    // Reports new lines in batches: the more events there are, the longer it takes to sort them.
    const auto most_us = static_cast<logs::TimeUs>(300'000 + 2 * found.events.size());
    const auto bytes = wait(input, most_us);
    if (bytes && input) files.add_input(*bytes);
    if (!bytes) files.end_input();
    input = input && bytes;
    files.read_more();
    tell_complaints(files.take_complaints(), request, err);
    if (input && !bytes->empty()) continue;
    const bool misread = found.otherwise != logs::Dialect::Unknown && found.events.empty();
    if (misread && !std::exchange(told_nothing, true)) tell_nothing(found, request.format, err);
    const bool ends = !input && !files_too;
    const bool grew = std::exchange(progress, found.progress()) != found.progress();
    silent_us = grew ? 0 : silent_us + most_us;
    const bool is_final = ends || silent_us > kSilenceUs;
    if (grew || (is_final && !told_final)) {
      const logs::Account account = account_of(found, request);
      for (const std::string& line : news.tell(account, is_final)) out << line << '\n';
      out.flush();
      told_final = is_final;
      status = status_of(account, request);
    }
    if (ends) return status;
  }
}

// Writes the answer in the requested form, and returns the exit status.
int answer(const logs::Account& account, const LogsRequest& request, std::ostream& out, std::ostream& err) {
  if (account.history.group() == logs::kNobody) {
    const std::string known = other_groups(account.history);
    err << "logs --group: no cluster, group or member "
        << (request.anonymise ? "has this name" : "is called \"" + request.group + '"') << "; "
        << (known.empty() ? "these logs contain only one: leave out --group" : "choose one of " + known)
        << '\n';
    return 2;
  }
  const int status = status_of(account, request);
  const bool for_programs = request.events || request.json;
  if (!request.report.empty() || !request.reproduce.empty()) {
    if (const auto written = write_files(account, request, for_programs ? err : out); !written) {
      err << "logs: " << written.error().message << '\n';
      return 2;
    }
    if (!for_programs) return status;
  }
  if (request.events) {
    for (const logs::Event& event : account.history.events())
      out << to_ndjson(account.history, event) << '\n';
  } else if (request.json) {
    write_json(account, out);
  } else {
    write_text(account, out);
  }
  return status;
}

// Returns the input if it is a single file or link of Raftarium's own. A pipe cannot be read a second time.
std::optional<classroom::Content> own_content(const LogsRequest& request, bool is_empty) {
  if (request.paths.size() != 1 || request.paths[0] == "-" || output::is_stream(request.paths[0]))
    return std::nullopt;
  auto content = classroom::read_content(request.paths[0]);
  if (!content || content->kind == classroom::ContentKind::Unknown) return std::nullopt;
  // A program's recording has lines that look like errors. Real logs may have one of our fields, or mention a link.
  if (content->kind != classroom::ContentKind::ProgramRecording) {
    const std::string_view text = base::trimmed(content->bytes);
    if (!is_empty || text.contains("}\n{") || (!content->link.empty() && content->link != text))
      return std::nullopt;
  }
  return std::move(*content);
}

}  // namespace

int read_logs(const LogsRequest& request, std::ostream& out, std::ostream& err) {
  std::optional<logs::Dialect> only;
  if (!request.format.empty()) {
    const auto names = formats();
    const auto found = std::ranges::find(names, request.format);
    if (found == names.end()) {
      err << "logs: unknown format \"" << request.format << '"' << json::did_you_mean(request.format, names)
          << "; known: " << base::listed(names) << '\n';
      return 2;
    }
    only = static_cast<logs::Dialect>(found - names.begin() + 1);
  }
  logs::Reader reader(only);
  if (request.follow) return follow(request, reader, out, err);
  const std::vector<std::string> complaints = logs::read_files(request.paths, reader);
  const logs::Collection& read = reader.collection();
  // Warnings and errors are an answer by themselves, unless events were asked for or --format hides them.
  const bool needs_events = request.events || read.otherwise != logs::Dialect::Unknown;
  // For --exit-code, the quiet log of a known product was read, and shows no trouble.
  const auto is_known = [](const logs::Process& process) { return process.product != 0; };
  const bool is_quiet = request.exit_code && std::ranges::any_of(read.processes, is_known);
  const bool is_empty = needs_events ? read.events.empty() : !read.has_content() && !is_quiet;
  if (const auto own = read.events.empty() ? own_content(request, is_empty) : std::nullopt) {
    err << "logs: " << own->instead_of("the logs of a real cluster").message << '\n';
    return 2;
  }
  const logs::Account account = account_of(reader.take(), request);
  const logs::Collection& found = account.history.collection();
  const int status = is_empty ? 2 : answer(account, request, out, err);
  out.flush();  // remarks about the input follow the answer
  tell_complaints(complaints, request, err);
  tell_left_out(found, err);
  if (is_empty && (found.lines > 0 || complaints.empty())) tell_nothing(found, request.format, err);
  return status;
}

}  // namespace raftarium::cli

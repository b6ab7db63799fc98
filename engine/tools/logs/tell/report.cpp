#include "logs/tell/report.h"

#include <set>
#include <utility>

#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "base/text.h"
#include "logs/merge/templates.h"
#include "logs/tell/groups.h"
#include "logs/tell/template_lists.h"
#include "logs/why/unexplained.h"
#include "logs/why/wording.h"

namespace raftarium::logs {

namespace {

using Json = nlohmann::ordered_json;

std::string title_of_story(const History& history) {
  const std::string when = date_and_zone(history);
  return "What happened" +
         (when.empty() ? " (in the order of the lines, which have no times)" : ", " + when);
}

std::string clock_line(const History& history) {
  std::string line;
  for (const Member& member : history.members()) {
    if (member.offset_us == 0) continue;
    line += (line.empty() ? "" : ", ") + member.name + " by " + duration(member.offset_us);
  }
  return line;
}

// A note about incomplete lines and about those whose member is unknown.
std::string untold_line(const History& history) {
  const std::uint64_t cut = history.collection().cut;
  const std::uint64_t untold = history.collection().untold;
  std::string line;
  if (cut > 0)
    line = counted(cut, "line") + (cut == 1 ? " is" : " are") +
           " cut off at the end. Complete lines may reveal more.";
  if (untold == 0) return line;
  return line + (line.empty() ? "" : " ") + "Several members write to one file, and " +
         counted(untold, "event") + (untold == 1 ? " names no member and is" : " name no member and are") +
         " left out. Use one file per member.";
}

// Escapes a text from the logs for Markdown, and keeps it on one line.
std::string markdown(const std::string& text) {
  std::string out;
  for (const char c : base::printable(text)) {
    if (std::string_view("\\`*_{}[]<>#|&~").contains(c)) out += '\\';
    out += c;
  }
  return out;
}

Json names_json(const History& history, const MemberList& members) {
  return mapped(members, [&](MemberId member) { return history.member(member).name; });
}

std::string iso(TimeUs time_us) { return date(time_us) + 'T' + time_of_day(time_us) + 'Z'; }
// The fraction of a time in whole seconds is only an estimate.
std::string iso(const History& history, TimeUs time_us) {
  const bool is_estimate = history.collection().has_times && is_in_seconds(history, time_us);
  return iso(is_estimate ? floor_div(time_us, kSecondUs) * kSecondUs : time_us);
}

Json templates_json(const History& history, const std::vector<const Template*>& all) {
  Json json = Json::array();
  for (const Template* lines : all) {
    // A time without a year cannot be written in this form.
    const TimeUs time_us = onset_us(history, *lines);
    json.push_back({{"level", name_of(lines->level)},
                    {"count", lines->count},
                    {"template", template_of(lines->text)},
                    {"from", lines->first && is_year_known(time_us) ? Json(iso(time_us)) : Json()},
                    {"time", first_time(history, *lines)},
                    {"guess", lines->guess},
                    {"line",
                     {{"file", history.collection().files[lines->place.file - 1]},
                      {"line", lines->place.line},
                      {"text", lines->text}}}});
  }
  return json;
}

void write_templates(const Account& account, std::ostream& out) {
  bool is_first = true;
  for (const TemplateList& list : template_lists(account)) {
    out << (std::exchange(is_first, false) ? "" : "\n") << list.title << '\n';
    for (const TemplateRow& row : list.rows) {
      out << "  " << row.label << "  " << account.history.collection().place(row.place) << "\n    "
          << row.text << '\n';
      if (!row.guess.empty()) out << "    " << row.guess << '\n';
    }
    if (!list.rest.empty()) out << "  " << list.rest << '\n';
  }
}

bool has_templates(const Diagnosis& diagnosis) {
  return !diagnosis.unexplained.empty() || !diagnosis.passing.empty();
}

Json line_json(const History& history, const Event* event) {
  if (event == nullptr) return nullptr;
  const Collection& found = history.collection();
  return {{"file", found.files[event->place.file - 1]},
          {"line", event->place.line},
          {"text", found.text(*event)}};
}

Json finding_json(const History& history, const Finding& finding) {
  Json json = {{"what", finding.what},
               {"cause", finding.cause},
               {"name", finding.name},
               {"sureness", name_of(finding.sureness)},
               {"planned", finding.planned},
               {"members", names_json(history, finding.members)},
               {"from", iso(history, finding.from_us)},
               {"until", iso(history, finding.until_us)},
               {"no_writes", nullptr},
               {"remedy", finding.remedy},
               {"harm", finding.harm},
               {"page", finding.page},
               {"why", finding.why},
               {"evidence", Json::array()}};
  if (const std::optional<Fact>& gap = finding.no_writes) {
    static constexpr const char* kBounds[] = {"exact", "about", "at_least", "at_most"};
    json["no_writes"] = {{"from", iso(history, gap->from_us)},
                         {"until", iso(history, gap->until_us)},
                         {"duration_us", gap->amount_us},
                         {"bound", kBounds[static_cast<std::size_t>(gap->bound)]},
                         {"goes_on", gap->goes_on},
                         {"through", names_json(history, gap->members)}};
  }
  for (const Event* event : finding.evidence) json["evidence"].push_back(line_json(history, event));
  if (!finding.rule.empty()) json["rule"] = finding.rule;
  return json;
}

}  // namespace

std::string other_groups(const History& history) {
  constexpr std::size_t kNamed = 8;
  std::set<std::string> names;
  for (const Process& process : history.processes()) {
    if (process.group != history.group() && process.group != 0) names.insert(history.text(process.group));
  }
  std::string options;
  std::size_t named = 0;
  for (const std::string& name : names) {
    if (named++ == kNamed) return base::text(options, " and ", names.size() - kNamed, " more");
    options += (options.empty() ? "--group " : ", --group ") + base::printable(name);
  }
  return options;
}

void write_text(const Account& account, std::ostream& out) {
  const History& history = account.history;
  const Diagnosis& diagnosis = account.diagnosis;
  // With many groups, the story of a single one is told only if it shows trouble.
  const bool has_many = history.survey().groups > 0;
  if (has_many && diagnosis.findings.empty() && !diagnosis.found_trouble) {
    write_groups(history, out);
    if (has_templates(diagnosis)) write_templates(account, out << '\n');
    return;
  }
  if (diagnosis.findings.empty()) out << diagnosis.summary << '\n' << diagnosis.advice << "\n\n";
  for (const Finding& finding : diagnosis.findings) {
    out << (&finding == &diagnosis.findings.front() ? "" : "Also: ") << finding.what << "  ("
        << sureness_in_words(finding) << ")\n";
    for (const auto& [label, text] : parts_of(finding)) out << "  " << label << ": " << text << '\n';
    for (const Event* event : finding.quoted()) out << "    " << dated_quote(history, event) << '\n';
    out << '\n';
  }
  write_templates(account, out);
  if (history.events().empty()) return;
  if (has_templates(diagnosis)) out << '\n';
  if (!account.story.empty()) out << title_of_story(history) << '\n';
  for (const Sentence& sentence : account.story) {
    out << (sentence.about ? " ~" : "  ") << when(history, sentence.time_us) << "  " << sentence.what
        << '\n';
  }
  std::string totals = heading(account);
  if (account.story.empty() && history.collection().has_times)
    totals += (totals.empty() ? "" : "; ") + date_and_zone(history);
  if (!totals.empty()) out << totals << '\n';
  if (const std::string clocks = clock_line(history); !clocks.empty())
    out << "\nClocks were corrected: " << clocks << ".\n";
  if (const std::string untold = untold_line(history); !untold.empty()) out << '\n' << untold << '\n';
  if (has_many)
    write_groups(history,
                 out << "\nThis was " << name_of_group(history) << "; --group shows another one.\n\n");
  if (const std::string others = other_groups(history); !others.empty() && !has_many)
    out << "\nThe other Raft groups in these logs: " << others << '\n';
}

void write_markdown(const Account& account, const std::string& diagram, std::ostream& out) {
  const History& history = account.history;
  const Diagnosis& diagnosis = account.diagnosis;
  out << "# " << markdown(diagnosis.summary) << "\n\n";
  if (diagnosis.findings.empty()) out << markdown(diagnosis.advice) << "\n\n";
  for (const Finding& finding : diagnosis.findings) {
    if (&finding != &diagnosis.findings.front()) out << "## Also: " << markdown(finding.what) << "\n\n";
    out << "**How sure:** " << sureness_in_words(finding) << ".\n\n";
    for (const auto& [label, text] : parts_of(finding))
      out << "**" << label << ":** " << (text == finding.page ? '<' + text + '>' : markdown(text))
          << "\n\n";
    for (const Event* event : finding.quoted())
      out << "- " << markdown(dated_quote(history, event)) << '\n';
    if (!finding.evidence.empty()) out << '\n';
  }
  for (const TemplateList& list : template_lists(account)) {
    out << "## " << list.title << "\n\n";
    for (const TemplateRow& row : list.rows) {
      out << "- " << row.label << ", " << markdown(history.collection().place(row.place)) << ": "
          << markdown(row.text) << '\n';
      if (!row.guess.empty()) out << "  - " << markdown(row.guess) << '\n';
    }
    out << '\n' << (list.rest.empty() ? "" : list.rest + "\n\n");
  }
  if (history.events().empty()) return;
  out << "## " << title_of_story(history) << "\n\n" << markdown(heading(account)) << "\n\n";
  if (!diagram.empty()) out << "![The leaders over time](<" << diagram << ">)\n\n";
  out << "| time | what happened | line |\n|---|---|---|\n";
  for (const Sentence& sentence : account.story) {
    const std::string place =
        sentence.event == nullptr ? "" : history.collection().place(sentence.event->place);
    out << "| " << (sentence.about ? "about " : "") << when(history, sentence.time_us) << " | "
        << markdown(sentence.what) << " | " << markdown(place) << " |\n";
  }
  if (const std::string untold = untold_line(history); !untold.empty())
    out << '\n' << markdown(untold) << '\n';
  if (history.survey().groups > 0)
    write_groups(history, out << "\n## All groups\n\nThe story above is that of "
                              << markdown(name_of_group(history)) << ".\n\n");
}

void write_json(const Account& account, std::ostream& out) {
  const History& history = account.history;
  const Collection& found = history.collection();
  Json json = {{"summary", account.diagnosis.summary},
               {"healthy", account.diagnosis.healthy},
               {"trouble", account.diagnosis.trouble},
               {"advice", account.diagnosis.advice},
               {"findings", Json::array()},
               {"product", products()[history.product()].name},
               {"zone_minutes", found.zone_us ? Json(*found.zone_us / (60 * kSecondUs)) : Json()},
               {"from", iso(history, history.begin_us())},
               {"until", iso(history, history.end_us())},
               {"members", Json::array()},
               {"voters", names_json(history, account.chronicle.voters)},
               {"size", account.chronicle.size.members},
               {"size_bound", account.chronicle.size.is_exact ? "exact" : "at_least"}};
  for (const char* list : {"leaders", "outages", "changes", "story"}) json[list] = Json::array();
  for (const Finding& finding : account.diagnosis.findings)
    json["findings"].push_back(finding_json(history, finding));
  json["unexplained"] = templates_json(history, account.diagnosis.unexplained);
  json["unexplained_errors"] = account.diagnosis.errors;
  json["unexplained_warnings"] = account.diagnosis.warnings;
  json["passing"] = templates_json(history, account.diagnosis.passing);
  if (history.events().empty()) json["from"] = json["until"] = nullptr;
  for (const Member& member : history.members()) {
    json["members"].push_back({{"name", member.name},
                               {"id", member.id},
                               {"address", member.address},
                               {"has_log", member.has_log()},
                               {"clock_offset_us", member.offset_us}});
  }
  for (const LeaderTerm& leader_term : account.chronicle.leader_terms) {
    json["leaders"].push_back(
        {{"member", history.member(leader_term.member).name},
         {"term", leader_term.term},
         {"from", iso(history, leader_term.from_us)},
         {"until", iso(history, leader_term.until_us)},
         {"ending", name_of(leader_term.ending)},
         {"other", leader_term.other == kNobody ? "" : history.member(leader_term.other).name},
         {"line", line_json(history, leader_term.begun)}});
  }
  for (const Outage& outage : account.chronicle.outages) {
    json["outages"].push_back({{"kind", name_of(outage.kind)},
                               {"members", names_json(history, outage.members)},
                               {"from", iso(history, outage.from_us)},
                               {"beginning_seen", outage.is_beginning_seen()},
                               {"until", iso(history, outage.until_us)},
                               {"came_back", outage.came_back}});
  }
  for (const Change& change : account.chronicle.changes) {
    json["changes"].push_back({{"kind", name_of(change.kind)},
                               {"member", history.member(change.member).name},
                               {"time", iso(history, change.time_us)},
                               {"line", line_json(history, change.event)}});
  }
  for (const Sentence& sentence : account.story) {
    json["story"].push_back({{"time", iso(history, sentence.time_us)},
                             {"about", sentence.about},
                             {"what", sentence.what},
                             {"line", line_json(history, sentence.event)}});
  }
  if (history.survey().groups > 0) json["groups"] = Json::parse(groups_as_json(history), nullptr, false);
  json["read"] = {{"lines", found.lines},
                  {"events", found.events_read},
                  {"twice", history.duplicates()},
                  {"not_understood", found.unread_raft.lines + found.unread.lines},
                  {"cut", found.cut},
                  {"of_nobody", found.untold}};
  out << base::printable_json(json.dump(-1, ' ', false, Json::error_handler_t::replace)) << '\n';
}

}  // namespace raftarium::logs

#include "logs/tell/template_lists.h"

#include <set>
#include <span>

#include "base/encoding.h"
#include "base/text.h"
#include "logs/why/unexplained.h"
#include "logs/why/wording.h"

namespace raftarium::logs {

namespace {

std::vector<TemplateRow> template_rows(const History& history, std::span<const Template* const> all,
                                       bool may_guess) {
  std::set<std::string_view> guessed;
  std::vector<TemplateRow> rows;
  for (const Template* lines : all) {
    const std::string time = first_time(history, *lines);
    const bool is_new = may_guess && !lines->guess.empty() && guessed.insert(lines->guess).second;
    rows.push_back({base::text(name_of(lines->level), ", ", times(lines->count),
                               time.empty()       ? ""
                               : lines->count > 1 ? ", first at "
                                                  : ", at ",
                               time),
                    lines->place, base::printable(lines->text),
                    is_new ? "Only a guess: " + std::string(lines->guess) : ""});
  }
  return rows;
}

}  // namespace

std::string first_time(const History& history, const Template& lines) {
  if (!lines.first) return {};
  const Stamp& stamp = *lines.first;
  const Collection& found = history.collection();
  const TimeUs zone_us = found.zone_us.value_or(kSecondUs * 60 * stamp.zone_minutes);
  const TimeUs local_us = stamp.time_us + (stamp.has_zone ? zone_us : 0);
  std::string text = time_of_day(local_us);
  if (stamp.precision_us >= kSecondUs) text.resize(text.find('.'));
  const std::string day = date(local_us).substr(stamp.has_year ? 0 : 5);
  const bool is_day_named = !history.events().empty() &&
                            date(history.begin_us() + zone_us).ends_with(day) &&
                            date(history.end_us() + zone_us).ends_with(day);
  return !stamp.has_date || is_day_named ? text : day + ' ' + text;
}

std::vector<TemplateList> template_lists(const Account& account) {
  const Diagnosis& diagnosis = account.diagnosis;
  const Collection& found = account.history.collection();
  std::vector<TemplateList> lists;
  if (const auto shown = most_telling(diagnosis); !shown.empty()) {
    const std::string count = count_unexplained(diagnosis);
    TemplateList& list = lists.emplace_back();
    list.title = count.empty() ? "Unexplained lines" : "Unexplained: " + count;
    list.rows = template_rows(account.history, shown, true);
    if (const std::size_t more = diagnosis.unexplained.size() - shown.size(); more > 0)
      list.rest = counted(more, "more message") + "; ./raftarium logs --json lists them all.";
    if (const std::uint64_t left = found.ungrouped_errors + found.ungrouped_warnings; left > 0)
      list.rest += " There are too many different messages, so " + counted(left, "line") +
                   " could only be counted; read a shorter period.";
  }
  // A finding knows more about a known error than a guess does, and the two could contradict each other.
  if (!diagnosis.passing.empty())
    lists.push_back({diagnosis.findings.empty()
                         ? "Known warnings and errors that show no cause by themselves"
                         : "Other known warnings and errors, which may or may not belong to the above",
                     template_rows(account.history, diagnosis.passing, diagnosis.findings.empty()), ""});
  return lists;
}

}  // namespace raftarium::logs

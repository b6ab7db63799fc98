#include "logs/why/unexplained.h"

#include <algorithm>
#include <tuple>
#include <vector>

#include "base/encoding.h"
#include "base/text.h"
#include "logs/why/wording.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kShownAlone = 10;
constexpr std::size_t kShownWithFindings = 5;
constexpr std::size_t kMaxSummaryBytes = 240;
constexpr TimeUs kLeadUpUs = 120 * kSecondUs;  // how long a cause may precede the trouble
constexpr TimeUs kLastingUs =
    30 * kSecondUs;  // known errors that end sooner are usual while a cluster starts

// The tables know the message, but it is fatal or goes on for long, and not during any finding or outage.
bool persists(const History& history, const Chronicle& chronicle, const Diagnosis& diagnosis,
              const Template& lines) {
  const bool is_fatal = lines.level == Level::Fatal;
  if (!lines.first) return is_fatal && diagnosis.findings.empty();
  if (!is_fatal && (lines.level < Level::Error || lines.count < 3)) return false;
  const TimeUs length_us = lines.last_us - lines.first->time_us;
  const TimeUs from_us = onset_us(history, lines);
  const auto is_meanwhile = [&](const Finding& finding) {
    return touches(finding, from_us - kLastingUs, from_us + length_us + kLastingUs);
  };
  return (is_fatal || length_us >= kLastingUs) && !any_of(diagnosis.findings, is_meanwhile) &&
         chronicle.outages_in(from_us, from_us + length_us).empty();
}

// Whether the findings quote every one of the lines. One is not enough, because the same message may be about another
// member, or from another time.
bool are_quoted(const Diagnosis& diagnosis, const Template& lines) {
  const auto is_quoted = [&](Place place) {
    return any_of(diagnosis.findings, [&](const Finding& finding) {
      return any_of(finding.quoted(), [&](const Event* line) { return line->place == place; });
    });
  };
  return lines.places.size() == lines.count && all_of(lines.places, is_quoted);
}

// Below the level warning, a sign reports trouble only if it shows a cause of trouble.
bool is_good_news(const History& history, const Knowledge& knowledge, const Template& lines) {
  if (lines.level >= Level::Warning || lines.sign == 0) return false;
  const std::string sign = '#' + history.collection().signs.text(lines.sign);
  return !any_of(knowledge.causes, [&](const Cause& cause) {
    return !cause.planned && !cause.shown_by.empty() &&
           lists(split_at(cause.shown_by[0], ':').second, sign);
  });
}

// Sorts by level, then by an onset near the trouble, then by rarity. Variants of a message come last in their level.
void rank_templates(const History& history, const Diagnosis& diagnosis, std::vector<const Template*>& all) {
  std::vector<TimeUs> troubles = mapped(diagnosis.findings, &Finding::from_us);
  const Template* fatal = first_of(history.collection().templates, [](const Template& lines) {
    return lines.level == Level::Fatal && lines.first;
  });
  if (fatal != nullptr) troubles.push_back(onset_us(history, *fatal));
  std::ranges::stable_sort(all, {}, [&](const Template* lines) {
    const TimeUs from_us = lines->first ? onset_us(history, *lines) : 0;
    const bool is_near = lines->first && any_of(troubles, [&](TimeUs trouble_us) {
                           return from_us >= trouble_us - kLeadUpUs && from_us <= trouble_us + kNearbyUs;
                         });
    // Some programs report errors of the system at a low level.
    const Level level = lines->guess.empty() ? lines->level : std::max(lines->level, Level::Warning);
    return std::tuple(-static_cast<int>(level), lines->is_variant, !is_near, lines->guess.empty(),
                      lines->count, from_us);
  });
}

// Rare errors must not hide one that floods the log.
void show_most_frequent(std::vector<const Template*>& all, std::size_t shown) {
  if (all.size() <= shown) return;
  const auto* most = &max_by(all, [](const Template* lines) {
    return std::pair(std::min(lines->level, Level::Error), lines->count);
  });
  const auto at = all.begin() + (most - all.data());
  const auto last_shown = all.begin() + static_cast<std::ptrdiff_t>(shown) - 1;
  if (at > last_shown) std::rotate(last_shown, at, at + 1);
}

std::string summary_of_unexplained(const History& history, const Chronicle& chronicle,
                                   const Diagnosis& diagnosis) {
  const std::string& text = diagnosis.unexplained.front()->text;
  const std::string_view quoted = base::beginning(text, kMaxSummaryBytes);
  const std::string count = count_unexplained(diagnosis);
  const bool is_one = diagnosis.errors + diagnosis.warnings <= 1;
  return base::text(
      chronicle.leader_terms.empty() ? "No known cause fits"
                                     : name(history, chronicle.leader_terms.back().member) + " leads",
      ", but ", count.empty() ? "a line reports an error of the system" : count,
      count.empty() ? ""
      : is_one      ? " is unexplained"
                    : " are unexplained",
      is_one ? ": " : ", such as: ", base::printable(quoted), quoted.size() < text.size() ? " ..." : "");
}

}  // namespace

TimeUs onset_us(const History& history, const Template& lines) {
  const Stamp stamp = lines.first.value_or(Stamp());
  TimeUs time_us = stamp.time_us;
  if (!history.events().empty() && is_date_known(history.begin_us())) {
    if (!stamp.has_date) time_us = on_day_of(time_us, history.begin_us());
    if (stamp.has_date && !stamp.has_year) time_us = in_year_of(time_us, history.begin_us());
  }
  return stamp.has_zone ? time_us : time_us - history.collection().zone_us.value_or(0);
}

void add_unexplained(const History& history, const Chronicle& chronicle, const Knowledge& knowledge,
                     Diagnosis& diagnosis) {
  const Collection& found = history.collection();
  const bool has_events = found.events_read > 0;
  std::vector<const Template*>& all = diagnosis.unexplained;
  std::vector<const Template*> passing;
  diagnosis.errors = found.ungrouped_errors;
  diagnosis.warnings = found.ungrouped_warnings;
  for (const Template& lines : found.templates) {
    // Without any event, nothing shows that a known message is harmless: it may repeat a line that is missing.
    if (!lines.is_known || !has_events || persists(history, chronicle, diagnosis, lines)) {
      all.push_back(&lines);
      if (lines.level >= Level::Warning)
        (lines.level == Level::Warning ? diagnosis.warnings : diagnosis.errors) += lines.count;
    } else if (!are_quoted(diagnosis, lines) && !is_good_news(history, knowledge, lines)) {
      passing.push_back(&lines);
    }
  }
  rank_templates(history, diagnosis, all);
  show_most_frequent(all, diagnosis.findings.empty() ? kShownAlone : kShownWithFindings);
  rank_templates(history, diagnosis, passing);
  diagnosis.passing = std::move(passing);
  if (all.empty()) {
    const auto is_error = [](const Template* lines) { return lines->level >= Level::Error; };
    if (diagnosis.findings.empty() && any_of(diagnosis.passing, is_error) &&
        !chronicle.leader_terms.empty())
      diagnosis.summary =
          name(history, chronicle.leader_terms.back().member) +
          " leads. These logs have errors, but only known ones that show no cause by themselves.";
    return;
  }
  // Healthy clusters write warnings too.
  diagnosis.trouble = diagnosis.trouble || diagnosis.errors > 0 || !has_events;
  diagnosis.healthy = diagnosis.healthy && !diagnosis.trouble;
  if (!diagnosis.findings.empty()) return;
  diagnosis.summary = summary_of_unexplained(history, chronicle, diagnosis);
  diagnosis.advice =
      "Search the product's issues for the lines below, and read the lines before them in every log.";
}

std::span<const Template* const> most_telling(const Diagnosis& diagnosis) {
  const std::size_t most = diagnosis.findings.empty() ? kShownAlone : kShownWithFindings;
  return std::span(diagnosis.unexplained).first(std::min(most, diagnosis.unexplained.size()));
}

std::string count_unexplained(const Diagnosis& diagnosis) {
  std::vector<std::string> parts;
  if (diagnosis.errors > 0) parts.push_back(counted(diagnosis.errors, "error"));
  if (diagnosis.warnings > 0) parts.push_back(counted(diagnosis.warnings, "warning"));
  return base::listed(parts);
}

}  // namespace raftarium::logs

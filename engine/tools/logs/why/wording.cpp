#include "logs/why/wording.h"

#include <cstdlib>

#include "base/text.h"
#include "logs/lines/tables.h"

namespace raftarium::logs {

namespace {

constexpr std::string_view kFieldsOfFacts =
    "members,others,amount,from,until,count,times,number,other_number,detail,other_detail,open";

// "{fact.field one/many}". The fact defaults to the principal one, and the field to the members.
struct Slot {
  explicit Slot(std::string_view text) {
    // The forms follow the field, which follows the last dot.
    const std::size_t start = text.rfind('.') + 1;
    if (text.find('/', start) != kNone) {
      const std::size_t blank = text.find(' ', start);
      const bool named = blank != kNone && lists(kFieldsOfFacts, text.substr(start, blank - start));
      forms = text.substr(named ? blank + 1 : 0);
      text = text.substr(0, named ? blank : 0);
    }
    const std::size_t dot = text.rfind('.');
    if (!text.empty()) field = text.substr(dot + 1);
    if (dot != kNone) question = text.substr(0, dot);
  }
  std::string_view question;
  std::string_view field = "members";
  std::string_view forms;
};

// Shows a time only as precisely as the length of its fact deserves. Returns an empty text if the logs have no times.
std::string rounded_time(const History& history, const Fact& fact, TimeUs time_us) {
  std::string text = when(history, time_us);
  const TimeUs span_us = fact.until_us - fact.from_us;
  const bool whole = span_us <= 0 || span_us >= 10 * kSecondUs || fact.goes_on;
  if (text.contains(".")) text.resize(text.size() - (whole ? 4 : span_us >= kSecondUs ? 2 : 0));
  return text;
}

// Returns an empty text if the value is unknown.
std::string value_of(const History& history, const Fact& fact, const Slot& slot) {
  static constexpr const char* kBounds[] = {"", "about ", "at least ", "at most "};
  const auto number = [](std::uint64_t value) {
    return value == 0 ? std::string() : std::to_string(value);
  };
  const std::string_view field = slot.field;
  const MemberList& members = field == "others" ? fact.others : fact.members;
  if (!slot.forms.empty()) {
    const auto [one, many] = split_at(slot.forms, '/');
    return std::string((field == "count" ? fact.count : members.size()) == 1 ? one : many);
  }
  if (field == "members" || field == "others") return names(history, members);
  if (field == "amount")
    return fact.amount_us < (fact.goes_on ? kSecondUs : 1000)
               ? ""
               : kBounds[static_cast<std::size_t>(fact.bound)] + duration(fact.amount_us);
  if (field == "from" || field == "until")
    return rounded_time(history, fact, field == "from" ? fact.from_us : fact.until_us);
  if (field == "open") return fact.goes_on ? "on" : "";
  if (field == "times") return fact.count == 0 ? "" : times(fact.count);
  if (field == "detail" || field == "other_detail")
    return field == "detail" ? fact.detail : fact.other_detail;
  return number(field == "count" ? fact.count : field == "number" ? fact.number : fact.other_number);
}

class Filler {
 public:
  Filler(const History& history, const Phrases& phrases, const Ask& fact)
      : history_(history), phrases_(phrases), fact_(fact) {}

  // Takes words up to the end of an alternative. Returns nullopt if a slot in them is empty, or if they are not wanted.
  std::optional<std::string> take(std::string_view& words, bool wanted, bool optional) const {
    std::string text;
    while (!words.empty() && words[0] != ']' && words[0] != '|') {
      if (words[0] == '[') {
        std::optional<std::string> chosen;
        while (words[0] != ']') {
          words.remove_prefix(1);
          if (auto one = take(words, wanted && !chosen, true)) chosen = std::move(one);
        }
        text += chosen.value_or("");
      } else if (words[0] == '{') {
        const std::size_t end = words.find('}');
        const auto value = wanted ? slot(words.substr(1, end - 1)) : std::nullopt;
        wanted = wanted && (value || !optional);
        text += value.value_or("");
        words.remove_prefix(end);
      } else {
        text += words[0];
      }
      words.remove_prefix(1);
    }
    return wanted ? std::optional(text) : std::nullopt;
  }

 private:
  std::optional<std::string> slot(std::string_view text) const {
    if (text[0] == '?' || text[0] == '!') {
      if (fact_(text.substr(1)).has_value() != (text[0] == '?')) return std::nullopt;
      return "";
    }
    if (text[0] == '@') {
      const auto phrase = phrases_.find(text.substr(1));
      std::string_view words = phrase == phrases_.end() ? std::string_view() : phrase->second;
      return take(words, true, false);
    }
    const Slot slot(text);
    const Answer fact = fact_(slot.question);
    std::string value = fact ? value_of(history_, *fact, slot) : std::string();
    // A form may be empty: "{/s}".
    return value.empty() && (!fact || slot.forms.empty()) ? std::nullopt : std::optional(std::move(value));
  }

  const History& history_;
  const Phrases& phrases_;
  const Ask& fact_;
};

std::string check_slot(std::string_view text, const Phrases& phrases) {
  if (text.empty()) return "expected a value between { and }";
  if (text[0] == '@')
    return phrases.contains(text.substr(1)) ? "" : base::text("unknown phrase \"", text.substr(1), '"');
  const bool is_condition = text[0] == '?' || text[0] == '!';
  const Slot slot(text);
  if (!is_condition && !lists(kFieldsOfFacts, slot.field))
    return base::text("expected one of ", kFieldsOfFacts, ", got \"", slot.field, '"');
  const std::string_view condition = is_condition ? text.substr(1) : slot.question;
  if (lists("repeats,several,fell", condition) || condition.starts_with("told:") ||
      (condition.empty() && !is_condition))
    return {};
  return check_condition(condition);
}

}  // namespace

std::string duration(TimeUs us) {
  if (us < 0) return "-" + duration(-us);
  if (us < kSecondUs) return base::text((us + 500) / 1000, " ms");
  const TimeUs tenths = (us + kSecondUs / 20) / (kSecondUs / 10);
  if (us < 120 * kSecondUs) return base::exact_decimal(tenths, 1) + " s";
  const TimeUs minutes = (us + 30 * kSecondUs) / (60 * kSecondUs);
  if (us < 7200 * kSecondUs) return base::text(minutes, " min");
  return base::text(minutes / 60, " h", minutes % 60 == 0 ? "" : base::text(' ', minutes % 60, " min"));
}

std::string length_of(const Outage& outage) {
  return (outage.is_beginning_seen() ? "" : "at most ") + duration(outage.until_us - outage.from_us);
}

std::string times(std::uint64_t count) {
  return count == 1 ? "once" : count == 2 ? "twice" : std::to_string(count) + " times";
}

std::string name(const History& history, MemberId member) {
  if (member == kNobody) return "a member";
  // Kafka's ids begin at 0, and "No writes through 0" is hard to read.
  static const ProductId kKafka = product_named("kafka");
  if (history.product() == kKafka && number_in(history.member(member).name))
    return "node " + history.member(member).name;
  // The name of a single pasted file says nothing about its writer.
  const bool nameless = history.collection().files.size() == 1 && history.member(member).has_log() &&
                        !history.is_named(member);
  if (!nameless) return history.member(member).name;
  if (count_of(history.members(), &Member::has_log) > 1)
    return base::text("the writer of line ", history.first_run(member).first.line);
  return history.member(member).is_client ? "this client" : "this member";
}

std::string names(const History& history, const MemberList& members) {
  return base::listed(mapped(members, [&](MemberId member) { return name(history, member); }));
}

bool is_in_seconds(const History& history, TimeUs time_us) {
  const auto events = history.between(time_us, time_us);
  const auto has_fraction = [](const Event& event) { return event.has_time && !event.in_seconds; };
  return !history.collection().has_fractions ||
         (any_of(events, &Event::in_seconds) && !any_of(events, has_fraction));
}

std::string when(const History& history, TimeUs time_us) {
  if (!history.collection().has_times) return {};
  const TimeUs zone_us = history.collection().zone_us.value_or(0);
  const bool one_day = date(history.begin_us() + zone_us) == date(history.end_us() + zone_us);
  std::string text = one_day || !history.collection().has_date ? time_of_day(time_us + zone_us)
                                                               : date_and_time(time_us + zone_us).substr(5);
  if (is_in_seconds(history, time_us)) text.resize(text.find('.'));
  return text;
}

std::string date_and_zone(const History& history) {
  const Collection& found = history.collection();
  if (!found.has_times || history.events().empty()) return {};
  const TimeUs zone_us = found.zone_us.value_or(0);
  const std::size_t year = found.has_year ? 0 : 5;
  const std::string first = date(history.begin_us() + zone_us).substr(year);
  const std::string last = date(history.end_us() + zone_us).substr(year);
  const std::string dates = !found.has_date ? "no date in the logs"
                                            : first + (first == last ? "" : " to " + last) +
                                                  (found.has_year ? "" : " (no year in the logs)");
  if (!found.zone_us) return dates + ", times as in the logs, which name no zone";
  if (found.has_several_zones) return dates + ", times in UTC, because the logs use several zones";
  return dates + ", times in UTC" +
         (zone_us == 0 ? "" : (zone_us < 0 ? "-" : "+") + time_of_day(std::abs(zone_us)).substr(0, 5));
}

std::string fill(std::string_view words, const History& history, const Phrases& phrases, const Ask& fact) {
  return Filler(history, phrases, fact).take(words, true, false).value_or("");
}

std::string check_template(std::string_view words, const Phrases& phrases) {
  int depth = 0;
  for (std::size_t at = 0; at < words.size(); ++at) {
    depth += words[at] == '[' ? 1 : words[at] == ']' ? -1 : 0;
    if (depth < 0 || (depth == 0 && words[at] == '|')) return base::text("expected [ before ", words[at]);
    if (words[at] != '{') continue;
    const std::size_t end = words.find('}', at);
    if (end == kNone) return "expected } after {";
    if (std::string mistake = check_slot(words.substr(at + 1, end - at - 1), phrases); !mistake.empty())
      return mistake;
    at = end;
  }
  return depth == 0 ? "" : "expected ] after [";
}

}  // namespace raftarium::logs

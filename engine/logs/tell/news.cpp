#include "logs/tell/news.h"

#include <set>

#include "logs/why/wording.h"

namespace raftarium::logs {

namespace {

// Returns the first event of an election that may still be won when the logs end, or kNoEvent.
EventIndex open_election(const History& history) {
  EventIndex first = kNoEvent;
  for (EventIndex i = 0; i < history.events().size(); ++i) {
    const Kind kind = history.events()[i].kind;
    if (kind == Kind::Leader || kind == Kind::Follows) first = kNoEvent;
    if (seeks_votes(history.events()[i]) && first == kNoEvent) first = i;
  }
  const bool is_recent = first != kNoEvent &&
                         history.end_us() - history.events()[first].time_us < election_timeout_us(history);
  return is_recent ? first : kNoEvent;
}

}  // namespace

std::vector<News::Item> News::items_of(const Account& account, bool holds_back) {
  const History& history = account.history;
  const EventIndex open = holds_back ? open_election(history) : kNoEvent;
  // Times may change slightly as clocks are corrected, so a sentence is identified by its line.
  const auto place = [&](EventIndex event) {
    return event == kNoEvent ? std::string() : history.collection().place(history.events()[event].place);
  };
  std::vector<Item> items;
  for (const Sentence& sentence : account.story) {
    const bool is_open = open != kNoEvent && sentence.event != kNoEvent && sentence.event >= open;
    if (!is_open)
      items.push_back({place(sentence.event),
                       (sentence.about ? " ~" : "  ") + when(history, sentence.time_us) + "  ",
                       sentence.what});
  }
  if (open != kNoEvent) {
    const Event& event = history.events()[open];
    items.push_back({place(open), "  " + when(history, event.time_us) + "  ",
                     name(history, history.self(event)) + " stands for election.", true});
    return items;
  }
  for (const Finding& finding : account.diagnosis.findings) {
    items.push_back(
        {finding.cause + names(history, finding.members), "  why: ", finding.what + ' ' + finding.why});
    if (!finding.remedy.empty()) items.push_back({{}, "  what to do: ", finding.remedy, true});
    if (!finding.harm.empty()) items.push_back({{}, "  risk: ", finding.harm, true});
  }
  return items;
}

std::vector<std::string> News::tell(const Account& account, bool is_final) {
  const bool holds_back = !is_final && open_election(account.history) != kNoEvent;
  const std::vector<Item> items = items_of(account, holds_back);
  std::set<std::pair<std::string, std::string>> known;
  std::set<std::pair<std::string, std::string>> current;
  std::set<std::string> renewed;
  for (const Item& item : told_) known.emplace(item.subject, item.text);
  for (const Item& item : items) {
    current.emplace(item.subject, item.text);
    if (!item.subject.empty() && !known.contains({item.subject, item.text})) renewed.insert(item.subject);
  }
  std::vector<std::string> lines;
  std::set<std::string> corrected;
  std::erase_if(told_, [&](const Item& item) {
    if (item.stays || current.contains({item.subject, item.text})) return false;
    if (renewed.contains(item.subject)) {
      corrected.insert(item.subject);
    } else if (holds_back) {
      return false;
    } else {
      lines.push_back("  taken back: " + item.text);
    }
    return true;
  });
  for (const Item& item : items) {
    if (!known.emplace(item.subject, item.text).second) continue;
    lines.push_back(item.lead + (corrected.contains(item.subject) ? "Correction: " : "") + item.text);
    told_.push_back(item);
  }
  return lines;
}

}  // namespace raftarium::logs

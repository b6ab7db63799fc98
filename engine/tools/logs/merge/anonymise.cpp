// Replaces all names in a history. A word of a quoted line stays only if it is known to be harmless, because a host, a
// user or a key may look like any word.

#include <algorithm>
#include <map>
#include <set>

#include "logs/lines/rows.h"
#include "logs/lines/scan.h"
#include "logs/lines/tables.h"
#include "logs/merge/history.h"

namespace raftarium::logs {

namespace {

bool is_of_name(char c) { return is_alnum(c) || is_one_of(c, '.', '-', '_') || (c & 0x80) != 0; }

// Returns the end of the word, the IPv6 address or the path that begins at `at`.
std::size_t end_of_token(std::string_view text, std::size_t at) {
  const bool follows_word =
      at > 0 && (is_of_name(text[at - 1]) || text[at - 1] == ':' || text[at - 1] == '/');
  if (text[at] == '/' && !follows_word)
    return end_of_run(text, at, [](char c) { return is_of_name(c) || c == '/'; });
  const std::size_t open = text[at] == '[' ? 1 : 0;
  const std::size_t close =
      end_of_run(text, at + open, [](char c) { return is_hex_digit(c) || c == ':' || c == '.'; });
  const std::string_view six = text.substr(at, close - at);
  if (six.contains("::") || std::ranges::count(six, ':') > 3)
    return close + (text.substr(close).starts_with(']') ? open : 0);
  std::size_t end = end_of_run(text, at, is_of_name);
  while (end > at + 1 && (text[end - 1] == '.' || text[end - 1] == '-')) --end;
  return std::max(end, at + 1);
}

// Terms, indices, ports, durations and dates. Longer numbers may be ids.
bool is_amount(std::string_view word) {
  constexpr std::size_t kMostDigits = 10;
  const bool is_date = word.starts_with("20") && word.size() >= 10 && word[4] == '-' && word[7] == '-';
  if (word.ends_with('Z') && word.size() <= 3) word.remove_suffix(1);
  return (number_in(word) && word.size() <= kMostDigits) || duration_in(word) ||
         (is_date && word.find_first_not_of("0123456789-T") == kNone);
}

class Mask {
 public:
  Mask() {
    const auto allow = [this](std::string_view text) {
      for (std::size_t at = 0, end = 0; at < text.size(); at = end) {
        end = end_of_token(text, at);
        allowed_.insert(lowered(text.substr(at, end - at)));
      }
    };
    for (const char* list : {"quoted_fields", "harmless", "failures", "error_fields", "guesses"}) {
      for (const std::string& word : word_list(list).words) allow(word);
    }
    for (const std::string_view text : fixed_texts()) allow(text);
    for (std::size_t kind = 0; kind < kKinds; ++kind) allow(name_of(static_cast<Kind>(kind)));
  }

  void know(std::string_view text, const std::string& alias) {
    if (text.empty()) return;
    aliases_.emplace(text, alias);
    // If a machine has several members, only the port distinguishes them.
    if (const std::size_t colon = text.rfind(':'); colon != kNone && number_in(text.substr(colon + 1))) {
      const auto [at, first] = aliases_.emplace(text.substr(0, colon), alias);
      if (at->second != alias) at->second.clear();
    }
    // Ids also appear as decimal numbers.
    if (const auto id = hex_in(text); id && text.size() >= 8) aliases_.emplace(std::to_string(*id), alias);
  }

  std::string operator()(std::string_view text) {
    std::string out;
    for (std::size_t at = 0, end = 0; at < text.size(); at = end) {
      end = end_of_token(text, at);
      const std::string_view word = text.substr(at, end - at);
      const std::size_t port =
          text.substr(end).starts_with(':') ? text.find_first_not_of("0123456789", end + 1) : end;
      auto known = aliases_.find(text.substr(at, port - at));
      if (known == aliases_.end()) known = aliases_.find(word);
      const bool is_looked_up = text.substr(0, at).ends_with("lookup ");
      const bool is_host = is_looked_up || (word.size() > 2 && word.find_first_of(".:") != kNone);
      const bool is_allowed = known == aliases_.end() && !is_looked_up && allowed_.contains(lowered(word));
      if (known != aliases_.end() && !known->second.empty()) {
        out += known->second;
      } else if (word[0] == '/' && word.size() > 1) {
        out += "/...";
      } else if ((word.size() == 1 && !is_of_name(word[0])) || is_amount(word) || is_allowed) {
        out += word;
      } else {
        auto& others = is_host ? hosts_ : words_;
        out += (is_host ? "host" : "x") +
               std::to_string(others.emplace(word, others.size() + 1).first->second);
      }
    }
    return out;
  }

 private:
  std::set<std::string> allowed_;
  std::map<std::string, std::string, std::less<>> aliases_;  // empty if several members share the text
  std::map<std::string, std::size_t, std::less<>> hosts_;
  std::map<std::string, std::size_t, std::less<>> words_;
};

bool is_in_tables(const std::string& sign) {
  const auto has = [&](const MessageRow& row) { return row.sign == sign; };
  return any_of(built_in_message_tables().messages.rows, has) ||
         any_of(built_in_message_tables().errors.rows, has);
}

// Removes the keys and values that clients have sent.
std::string without_contents(std::string_view text, Kind kind) {
  if (kind == Kind::Committed) return std::string(text.substr(0, text.find(" entry=")));
  const std::size_t first = kind == Kind::SlowApply ? text.find('"') : kNone;
  if (first == kNone) return std::string(text);
  return std::string(text.substr(0, first)) + "\"\"" + std::string(text.substr(text.rfind('"') + 1));
}

// Names each file after the member whose log it contains.
std::vector<std::string> aliases_of_files(const Collection& found, const Members& members) {
  std::vector<std::set<std::string>> writers(found.files.size());
  for (const Member& member : members.all) {
    for (const std::uint32_t process : member.processes)
      writers[found.processes[process].first.file - 1].insert(member.name);
  }
  std::map<std::string, int> times;
  std::vector<std::string> names;
  for (const auto& who : writers) {
    const std::string stem = who.size() == 1 ? *who.begin() : "logs";
    const int count = ++times[stem];
    names.push_back(stem + (count > 1 ? "-" + std::to_string(count) : "") + ".log");
  }
  return names;
}

}  // namespace

void History::anonymise() {
  Mask mask;
  auto& members = members_.all;
  const bool all_on_one =
      count_of(members, [](const Member& member) { return is_loopback(member.address); }) > 1;
  // Every machine has these addresses, so they reveal nothing. They matter if a member advertises one.
  const auto is_telling = [&](const std::string& address) {
    const bool is_plain =
        address.find_first_not_of("0123456789.:[]") == kNone || address.starts_with("localhost:");
    return is_plain && (is_anywhere(address) || (is_loopback(address) && !all_on_one));
  };
  for (std::size_t i = 0; i < members.size(); ++i) {
    // With ten members or more, all numbers have two digits, so that the names stay sorted.
    const std::string alias = (members.size() > 9 && i < 9 ? "n0" : "n") + std::to_string(i + 1);
    for (std::string* const name : {&members[i].id, &members[i].name, &members[i].address}) {
      if (name->empty() || (name == &members[i].address && is_telling(*name))) continue;
      mask.know(std::exchange(*name, alias), alias);
    }
  }
  std::vector<std::string> names(found_.names.size());
  const std::vector<Names::Id> groups = groups_in(found_);
  for (std::size_t i = 0; i < groups.size(); ++i) {
    const std::string& name = found_.names.text(groups[i]);
    const bool is_harmless = (number_in(name) && is_amount(name)) || product_named(name) != 0;
    names[groups[i]] = is_harmless ? name : alias_of_group(i);
  }
  for (const Process& process : found_.processes) {
    const std::string& version = found_.names.text(process.version);
    names[process.version] = version.substr(0, version.find_first_not_of("v0123456789."));
  }
  for (Names::Id id = 1; id < names.size(); ++id) {
    const std::string& name = found_.names.text(id);
    const MemberId member = members_.of_name[id];
    if (is_telling(name)) names[id] = name;
    if (member != kNobody) mask.know(name, members[member].name);
    if (member != kNobody && names[id].empty()) names[id] = members[member].name;
  }
  for (std::size_t i = 0; i < found_.processes.size(); ++i) {
    const MemberId member = members_.of_process[i];
    mask.know(found_.names.text(found_.processes[i].label), member == kNobody ? "" : members[member].name);
  }
  Collection masked;
  // Contents are renumbered, because a short text could be guessed from its number.
  std::map<std::uint64_t, std::uint64_t> contents;
  for (Event& event : found_.events) {
    if (event.content != 0)
      event.content = contents.emplace(event.content, contents.size() + 1).first->second;
    event.text = masked.keep_text(mask(without_contents(found_.text(event), event.kind)));
    if (event.detail != 0 && names[event.detail].empty()) {
      const std::string& detail = found_.names.text(event.detail);
      names[event.detail] =
          event.reason == Reason::Unresolved ? mask("lookup " + detail).substr(7) : mask(detail);
    }
    // In the format for any program, a sign is free text.
    if (event.sign != 0 && is_generic(process(event).dialect) && !is_in_tables(found_.sign(event)))
      event.sign = found_.signs.id(mask(found_.sign(event)));
  }
  for (Template& lines : found_.templates) lines.text = mask(lines.text);
  for (Names::Id id = 1; id < names.size(); ++id) {
    if (names[id].empty()) names[id] = "other-" + std::to_string(id);
  }
  for (std::size_t i = 0; i < survey_.stores.size(); ++i)
    survey_.stores[i].name = "store-" + std::to_string(i + 1);
  found_.names.rename(std::move(names));
  found_.texts = std::move(masked.texts);
  found_.files = aliases_of_files(found_, members_);
  found_.unread.text.clear();
  found_.unread_raft.text.clear();
}

}  // namespace raftarium::logs

#include "logs/lines/pattern.h"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "json/did_you_mean.h"
#include "logs/lines/scan.h"

namespace raftarium::logs {

namespace {

using FieldType = Pattern::Type;

struct SlotName {
  const char* name;
  FieldType type;  // Server stands for the product's type of ids
};
// In the order of Slot.
constexpr SlotName kSlotNames[kSlots] = {
    {"_", FieldType::Word},
    {"self", FieldType::Server},
    {"peer", FieldType::Server},
    {"leader", FieldType::Server},
    {"cluster", FieldType::Hex},
    {"group", FieldType::Number},
    {"store", FieldType::Number},
    {"own_name", FieldType::Word},
    {"own_address", FieldType::Word},
    {"peer_name", FieldType::Word},
    {"peer_address", FieldType::Word},
    {"leader_address", FieldType::Word},
    {"term", FieldType::Number},
    {"other_term", FieldType::Number},
    {"log_term", FieldType::Number},
    {"index", FieldType::Number},
    {"other_log_term", FieldType::Number},
    {"other_index", FieldType::Number},
    {"vote", FieldType::Vote},
    {"duration", FieldType::Duration},
    {"detail", FieldType::Word},
    {"error", FieldType::Text},
    {"voters", FieldType::Text},
    {"outgoing", FieldType::Text},
    {"learners", FieldType::Text},
    {"peers", FieldType::Text},
    {"votes", FieldType::Text},
    {"servers", FieldType::Text},
    {"members", FieldType::Text},
    {"version", FieldType::Word},
    {"heartbeat", FieldType::Duration},
    {"election_timeout", FieldType::Duration},
    {"lease", FieldType::Duration},
    {"pre_vote", FieldType::Word},
    {"no_pre_vote", FieldType::Word},
    {"rest", FieldType::Text},
};

constexpr std::size_t kMaxAlternatives = 64;
constexpr std::size_t kMaxIdDigits = 20;
constexpr std::size_t kMaxIndexedBytes = 16 * 1024;   // of a message
constexpr std::uint32_t kNoLetters = 2'166'136'261U;  // FNV-1a

std::uint32_t hash_with(std::uint32_t hash, char c) {
  return (hash ^ static_cast<unsigned char>(c | ' ')) * 16'777'619U;
}

// Turns "a <b|c>" into "a b" and "a c". Without a bar, the brackets are text. Stops after too many.
void expand_choices(const std::string& text, std::size_t from, std::vector<std::string>& all) {
  if (all.size() > kMaxAlternatives) return;
  const std::size_t bar = text.find('|', from);
  if (bar == kNone) return all.push_back(text);
  const std::size_t open = text.rfind('<', bar);
  const std::size_t close = text.find('>', bar);
  if (open == kNone || open < from || close == kNone) return expand_choices(text, bar + 1, all);
  for (std::size_t at = open + 1; at <= close;) {
    const std::size_t end = std::min(text.find('|', at), close);
    expand_choices(text.substr(0, open) + text.substr(at, end - at) + text.substr(close + 1),
                   open + end - at, all);
    at = end + 1;
  }
}

}  // namespace

const std::vector<std::string>& Pattern::type_names() {
  static const std::vector<std::string> kTypes = {"word", "number", "hex",  "duration",
                                                  "url",  "server", "vote", "text"};
  return kTypes;
}

base::Result<std::vector<Pattern>> Pattern::parse(std::string_view text, Type ids) {
  std::vector<std::string> texts;
  expand_choices(std::string(text), 0, texts);
  if (texts.size() > kMaxAlternatives)
    return base::Error{"expected at most 64 combinations of alternatives"};
  std::vector<Pattern> all(texts.size());
  for (std::size_t i = 0; i < texts.size(); ++i) {
    if (const base::Status added = all[i].add(texts[i], ids); !added) return added.error();
  }
  return all;
}

// Reads "peer" or "peer:hex".
base::Result<Pattern::Step> Pattern::field_of(std::string_view text, Type ids) {
  if (text == "*") return Step{Type::Text};
  const std::string name(up_to(text, ":"));
  const auto names = mapped(kSlotNames, [](const SlotName& slot) { return std::string(slot.name); });
  const std::size_t slot = position_in(names, name).value_or(kSlots);
  if (slot == kSlots) return base::Error{"unknown field {" + name + "}" + json::did_you_mean(name, names)};
  Step step{kSlotNames[slot].type == Type::Server ? ids : kSlotNames[slot].type, static_cast<Slot>(slot)};
  if (name.size() == text.size()) return step;
  const std::string type(text.substr(name.size() + 1));
  const auto found = position_in<Type>(type_names(), type);
  if (!found) return base::Error{"unknown type \"" + type + "\"" + json::did_you_mean(type, type_names())};
  step.type = *found;
  return step;
}

base::Status Pattern::add(std::string_view text, Type ids) {
  is_whole_ = text.ends_with("{$}");
  if (is_whole_) text.remove_suffix(3);
  bool is_optional = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char next = at + 1 < text.size() ? text[at + 1] : ' ';
    if (text.substr(at, 3) == "{?}") {
      is_optional = true;
      at += 2;
      continue;
    }
    if (text[at] == '{' && ((next >= 'a' && next <= 'z') || next == '*' || next == '_')) {
      const std::size_t close = text.find('}', at);
      if (close == kNone) return base::Error{"expected } after " + std::string(text.substr(at))};
      const auto step = field_of(text.substr(at + 1, close - at - 1), ids);
      if (!step) return step.error();
      if (!steps_.empty() && steps_.back().type == Type::Text)
        return base::Error{"expected fixed words before " + std::string(text.substr(at, close + 1 - at))};
      steps_.push_back(*step);
      at = close;
    } else {
      if (steps_.empty() || steps_.back().type != Type::Fixed || is_optional) steps_.emplace_back();
      steps_.back().fixed += lower(text[at]);
    }
    if (std::exchange(is_optional, false)) steps_.back().is_optional = true;
  }
  while (required_ < steps_.size() && !steps_[required_].is_optional) ++required_;
  for (std::size_t step = 0; step < required_; ++step) weight_ += steps_[step].fixed.size();
  return {};
}

// Whether a field may continue the last word of this fixed text.
bool Pattern::is_open(std::size_t step) const {
  return step + 1 < steps_.size() && !steps_[step + 1].is_optional && steps_[step + 1].type != Type::Number;
}

// Returns npos if the fixed text is not at `at`. A blank stands for any number of them.
std::size_t Pattern::end_of_fixed(std::size_t step, std::string_view text, std::size_t at) const {
  const std::string& fixed = steps_[step].fixed;
  for (const char c : fixed) {
    if (at == text.size() || (c == ' ' ? !is_blank(text[at]) : c != lower(text[at]))) return kNone;
    at = c == ' ' ? end_of_run(text, at, is_blank) : at + 1;
  }
  const bool within_word = at < text.size() && is_letter(text[at]) && is_letter(fixed.back());
  return within_word && !is_open(step) ? kNone : at;
}

// Returns the first position from `at` to `last` where the step's fixed text begins, or npos.
std::size_t Pattern::find_fixed(std::size_t step, std::string_view text, std::size_t at,
                                std::size_t last) const {
  if (step == steps_.size() || steps_[step].type != Type::Fixed) return kNone;
  const char first = steps_[step].fixed[0];
  for (const std::size_t from = at; at <= last && at < text.size(); ++at) {
    if (first == ' ' ? !is_blank(text[at]) || (at > from && is_blank(text[at - 1]))
                     : first != lower(text[at]))
      continue;
    const bool within_word = at > 0 && is_letter(first) && is_letter(text[at - 1]);
    if (!within_word && end_of_fixed(step, text, at) != kNone) return at;
  }
  return kNone;
}

// Returns npos if no value of the step's type is at `at`.
std::size_t Pattern::end_of_field(std::size_t step, std::string_view text, std::size_t at) const {
  const Type type = steps_[step].type;
  if (type == Type::Text) {
    const std::size_t end = find_fixed(step + 1, text, at, text.size());
    return end == kNone && !is_open(step) ? text.size() : end;
  }
  if (type == Type::Number || type == Type::Hex) {
    const std::size_t end = end_of_run(text, at, type == Type::Hex ? is_hex_digit : is_digit);
    const bool goes_on = type == Type::Hex && end < text.size() && is_letter(text[end]);
    return end == at || end - at > kMaxIdDigits || goes_on ? kNone : end;
  }
  if (type == Type::Duration)
    return end_of_run(text, at,
                      [](char c) { return is_alnum(c) || c == '.' || c == '-' || (c & 0x80) != 0; });
  if (type == Type::Server && text.substr(at, 1) == "{")
    return std::min(text.find('}', at), text.size() - 1) + 1;
  const std::size_t blank = end_of_run(text, at, [](char c) { return !is_blank(c); });
  return std::min(blank, find_fixed(step + 1, text, at, blank));
}

// Returns the position after the step, or npos if it does not fit.
std::size_t Pattern::take(std::size_t step, std::string_view text, std::size_t at, Values& values) const {
  const Type type = steps_[step].type;
  if (type == Type::Fixed) return end_of_fixed(step, text, at);
  const std::size_t end = end_of_field(step, text, at);
  if (end == kNone) return kNone;
  std::string_view value = text.substr(at, end - at);
  if (type == Type::Server && value.starts_with("{")) {
    // "{Voter vault-2 10.0.0.2:8201}"
    Scan server(value.substr(1, value.find('}') - 1));
    server.take_word();
    value = server.take_word();
    values.offer(Slot::PeerAddress, server.take_word());
  }
  if (type != Type::Text) value = Scan(value).take_word();
  if (type == Type::Url) value = address_in(value);
  if (type == Type::Vote && !has_word(value, "vote")) return kNone;
  while (type == Type::Hex && value.size() > 1 && value[0] == '0') value.remove_prefix(1);
  // raft-rs writes "vote" in the message, and "MsgRequestPreVote" in a field.
  const Slot slot = steps_[step].slot;
  const bool is_plain_vote =
      slot == Slot::Vote && !has_word(value, "prevote") && !has_word(value, "pre-vote");
  const auto repeats = [&](const Step& earlier) { return earlier.slot == slot; };
  const bool differs = slot != Slot::None && !values[slot].empty() && values[slot] != value;
  if (differs && std::any_of(steps_.data(), steps_.data() + step, repeats)) return kNone;
  if (!is_plain_vote && value != "<nil>") values.offer(slot, value);
  return end;
}

bool Pattern::fits(std::string_view text, Values& values) const {
  const Values::Filled before = values.filled();
  bool has_required = required_ == 0;
  std::size_t at = 0;
  std::size_t matched = 0;  // the end of the last section that fit
  for (std::size_t step = 0; step < steps_.size(); ++step) {
    if (steps_[step].is_optional) at = matched = at == kNone ? matched : at;
    if (at != kNone) at = take(step, text, at, values);
    if (at == kNone && step < required_) break;
    has_required = step + 1 >= required_;
  }
  if (has_required && (!is_whole_ || at == text.size())) return true;
  values.go_back(before);
  return false;
}

std::vector<std::string_view> Pattern::keys() const {
  std::vector<std::string_view> words;
  for (std::size_t step = 0; step < required_; ++step) {
    const std::string_view fixed = steps_[step].fixed;
    const bool begins =
        step == 0 || steps_[step - 1].type == Type::Text || steps_[step - 1].type == Type::Number;
    for (std::size_t at = 0; at < fixed.size(); ++at) {
      const std::size_t end = end_of_run(fixed, at, is_letter);
      if (end > at && (at > 0 || begins) && (end < fixed.size() || !is_open(step)))
        words.push_back(fixed.substr(at, end - at));
      at = end;
    }
  }
  return words;
}

PatternIndex::PatternIndex(const std::vector<const Pattern*>& patterns) {
  std::map<std::string_view, std::size_t> uses;
  for (const Pattern* pattern : patterns) {
    for (const std::string_view key : pattern->keys()) ++uses[key];
  }
  while (buckets_.size() < 4 * patterns.size()) buckets_.resize(2 * buckets_.size());
  for (std::size_t i = 0; i < patterns.size(); ++i) {
    const std::vector<std::string_view> keys = patterns[i]->keys();
    const auto is_rarer = [&](std::string_view a, std::string_view b) {
      return uses[a] * b.size() < uses[b] * a.size();  // short words are more frequent in other messages
    };
    std::uint32_t hash = kNoLetters;
    for (const char c : *std::ranges::min_element(keys, is_rarer)) hash = hash_with(hash, c);
    buckets_[hash & (buckets_.size() - 1)].push_back({hash, static_cast<std::uint32_t>(i)});
  }
}

std::size_t PatternIndex::look_up(std::string_view text, Candidates& found) const {
  text = text.substr(0, kMaxIndexedBytes);
  std::size_t count = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (!is_letter(text[at])) continue;
    std::uint32_t hash = kNoLetters;
    for (; at < text.size() && is_letter(text[at]); ++at) hash = hash_with(hash, text[at]);
    for (const Entry& entry : buckets_[hash & (buckets_.size() - 1)]) {
      const bool is_new = entry.hash == hash && !contains(std::span(found.data(), count), entry.pattern);
      if (is_new && count < found.size()) found[count++] = entry.pattern;
    }
  }
  std::sort(found.data(), found.data() + count);
  return count;
}

std::string_view address_in(std::string_view url) {
  // A bracket opens a list, unless it holds an address of IPv6, as in "[::1]:2380".
  const auto is_of_ipv6 = [](char c) { return is_hex_digit(c) || c == ':' || c == '.'; };
  const auto opens_list = [&] {
    const std::string_view inside = url.substr(0, end_of_run(url, 1, is_of_ipv6));
    return inside.find(':') == inside.rfind(':');
  };
  while (!url.empty() && ((url[0] == '[' && opens_list()) || url[0] == '"')) url.remove_prefix(1);
  if (const std::size_t scheme = url.find("://"); scheme != kNone) url.remove_prefix(scheme + 3);
  return url.substr(0, url.find_first_of("/\",] ", url.empty() || url[0] != '[' ? 0 : url.find(']') + 1));
}

}  // namespace raftarium::logs

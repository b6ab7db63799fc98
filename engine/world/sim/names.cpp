#include "sim/names.h"

#include <algorithm>
#include <utility>

#include "base/duration.h"
#include "base/encoding.h"
#include "base/writing_systems.h"
#include "sim/command.h"

namespace raftarium::sim {

namespace {

bool is_word_byte(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

// Unicode's spaces beyond ASCII, including those without width.
bool is_blank(char32_t code) {
  constexpr std::u32string_view kSingle = U"\u00a0\u00ad\u1680\u202f\u205f\u2060\u3000\ufeff";
  return (code >= 0x2000 && code <= 0x200b) || kSingle.contains(code);
}

bool has_form_of_name(std::string_view text) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (!is_name_byte(text[at]) || is_blank(base::character_at(text, at).code)) return false;
  }
  return true;
}

}  // namespace

Names::Names(std::vector<std::string> given) {
  if (!given.empty()) given_ = std::make_shared<const std::vector<std::string>>(std::move(given));
}

std::string Names::of(raft::NodeId node) const {
  const std::span<const std::string> all = given();
  if (node.value() == 0 || node.value() > all.size()) return name(node);
  const std::string& own = all[static_cast<std::size_t>(node.value() - 1)];
  return own.empty() ? name(node) : own;
}

std::optional<raft::NodeId> Names::find(std::string_view name, std::size_t members) const {
  for (std::size_t id = 1; id <= members; ++id) {
    if (of(raft::NodeId{id}) == name) return raft::NodeId{id};
  }
  for (std::size_t id = 1; id <= members; ++id) {
    if (sim::name(raft::NodeId{id}) == name) return raft::NodeId{id};
  }
  return std::nullopt;
}

std::size_t Names::length_at_start(std::string_view text) const {
  std::size_t longest = 0;
  for (const std::string& name : given()) {
    if (!text.starts_with(name) || (text.size() > name.size() && is_word_byte(text[name.size()]))) continue;
    longest = std::max(longest, name.size());
  }
  return longest;
}

std::span<const std::string> Names::given() const {
  if (given_ == nullptr) return {};
  return {given_->data(), given_->size()};
}

bool Names::operator==(const Names& other) const {
  const std::span<const std::string> ours = given();
  const std::span<const std::string> theirs = other.given();
  return std::ranges::equal(ours, theirs);
}

bool is_name_byte(char byte) {
  return is_word_byte(byte) || static_cast<unsigned char>(byte) >= 0x80 ||
         std::string_view("-.:/@[]").contains(byte);
}

base::Status check_name(const Names& names, raft::NodeId node) {
  const std::string own = names.of(node);
  const std::string quoted = '"' + base::printable(base::first_characters(own, kMaxNameLength)) + '"';
  const auto expected = [&](const std::string& what) {
    return base::Error{"expected " + what + ", got " + quoted};
  };
  if (base::character_count(own) > kMaxNameLength) {
    return base::Error{"expected a name of at most " + std::to_string(kMaxNameLength) +
                       " characters, got " + std::to_string(base::character_count(own))};
  }
  if (base::printable(own) != own) return expected("a name without control characters");
  if (!has_form_of_name(own))
    return expected("a name of letters, digits and - _ . : / @ [ ], without spaces");
  if (own.front() == '.' || own.front() == '-' || own.back() == '.')
    return expected("a name that does not begin with . or -, and does not end with .");
  if (own.find_first_not_of("0123456789") == std::string::npos || base::parse_duration(own).ok())
    return expected("a name that is not a number or a time");
  const bool is_numbered = (own.front() == 'S' || own.front() == 's') && own.size() > 1 &&
                           own.find_first_not_of("0123456789", 1) == std::string::npos;
  if (is_numbered && own.substr(1) != std::to_string(node.value()))
    return base::Error{quoted + " reads as another server's number; this server is " + name(node)};
  for (raft::NodeId other(1); other < node; ++other) {
    if (own == names.of(other)) return base::Error{quoted + " is already the name of " + name(other)};
  }
  return {};
}

}  // namespace raftarium::sim

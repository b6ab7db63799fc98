#include "lab/code/source_index.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/text.h"
#include "embedded/code.h"

namespace raftarium::lab {
namespace {

constexpr std::string_view kCppKeywords =
    " auto bool break case class const constexpr continue default else enum explicit false for friend if inline int"
    " namespace nullptr operator override private protected public return static static_cast struct switch"
    " template this true typename using virtual void while ";

// The text before a called name, and the scope of the callee.
constexpr auto kCallReceivers = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"Rules::", "Rules::"},
    {"Rules().", "Rules::"},
    {"BugSwitches::", "BugSwitches::"},
    {"raft_->", "Core::"},
    {"node_->", "RawNode::"},
    {"log.", "RaftLog::"},
    {"tracker.", "Tracker::"},
    {"config.voters.", "JointConfig::"},
    {"self->", "Progress::"},
    {"core_.", "Core::"},
    {"log_.", "RaftLog::"},
    {"tracker_.", "Tracker::"},
    {"peer.", "Progress::"},
    {"requests_.", "BasicRequests::"},
    {"storage_.", "DurableStorage::"},
    {"wal_.", "Wal::"},
    {"ticket.", "Wal::SyncTicket::"},
});

bool is_identifier_char(char c) {
  return c == '_' || (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

std::string_view without_comment(std::string_view line) {
  return without_margins(line.substr(0, line.find("//")));
}

// "BasicMember::pump" for "void BasicMember<M>::pump(Output& output) {". Empty if the line begins no function.
std::string function_name_in(std::string_view code) {
  if (code.find('(') >= code.find('=')) return "";
  code = code.substr(0, code.find('('));
  std::string name(code.substr(code.rfind(' ') + 1));
  if (const std::size_t open = name.find('<'); open != std::string::npos)
    name.erase(open, name.find('>') + 1 - open);
  return name;
}

// Adds the functions and types that are defined directly in a file or in a type.
void index_scope(const Definition& scope, const std::string& indent, std::vector<Definition>& all) {
  const std::span<const std::string_view> lines = scope.lines;
  const auto is_preamble = [](std::string_view line) {
    return without_margins(line).starts_with("//") || without_margins(line).starts_with("template <");
  };
  for (std::size_t at = 0; at < lines.size(); ++at) {
    const std::size_t head = at;
    const std::string_view code = without_comment(lines[at]);
    if (lines[at].find_first_not_of(' ') != indent.size() || is_preamble(lines[at])) continue;
    const bool is_type = (code.starts_with("struct ") || code.starts_with("class ")) && code.ends_with('{');
    const std::string name = is_type ? base::words_in(code)[1] : function_name_in(code);
    if (name.empty()) continue;
    const auto ends_in = [&](char c) { return without_comment(lines[at]).ends_with(c); };
    while (at + 1 < lines.size() && !ends_in(';') && !ends_in('{') && !ends_in('}')) ++at;
    if (ends_in(';')) continue;  // only a declaration
    if (ends_in('{')) {
      while (at + 1 < lines.size() && !lines[at].starts_with(indent + '}')) ++at;
    }
    std::size_t first = head;
    while (first > 0 && is_preamble(lines[first - 1])) --first;
    const auto own = lines.subspan(first, at + 1 - first);
    Definition found{scope.is_file() ? name : base::text(scope.name, "::", name),
                     scope.path,
                     scope.number + first,
                     head - first,
                     {own.begin(), own.end()}};
    if (is_type) index_scope(found, indent + "  ", all);
    all.push_back(std::move(found));
  }
}

// The index lists each definition before the one that contains it, so the first match is the innermost.
const Definition& innermost_at(std::string_view path, std::size_t number) {
  return *std::ranges::find_if(definitions(), [&](const Definition& one) {
    return one.number <= number && number < one.number + one.lines.size() && one.path == path;
  });
}

const Definition* callee_of(std::string_view before, std::string_view name, const Definition& caller) {
  for (const auto& [receiver, scope] : kCallReceivers) {
    if (before.ends_with(receiver)) return definition_named(base::text(scope, name));
  }
  if (before.ends_with('.') || before.ends_with("->") || before.ends_with("::")) return nullptr;
  if (caller.text().contains(base::text("auto ", name, " ="))) return nullptr;  // a lambda
  const std::string scope = caller.name.substr(0, caller.name.rfind(':') + 1);
  if (const Definition* sibling = definition_named(base::text(scope, name))) return sibling;
  // ChangedRules derives from BugSwitches, and that from Rules.
  for (const char* parent : {"BugSwitches::", "Rules::"}) {
    if (scope != "ChangedRules::" && scope != "BugSwitches::") break;
    if (const Definition* inherited = definition_named(base::text(parent, name))) return inherited;
  }
  // Every module has overloads of describe(), and most are not embedded.
  return name == "describe" ? nullptr : definition_named(name);
}

SourceToken first_source_token(std::string_view rest) {
  using Kind = SourceToken::Kind;
  if (rest.starts_with("//")) return {Kind::Comment, rest};
  std::size_t size = 1;
  if (rest[0] == '"') {
    while (size < rest.size() && rest[size] != '"') size += rest[size] == '\\' ? 2U : 1U;
    return {Kind::Literal, rest.substr(0, size + 1)};
  }
  if (!is_identifier_char(rest[0])) return {Kind::Plain, rest.substr(0, 1)};
  while (size < rest.size() && is_identifier_char(rest[size])) ++size;
  const std::string_view word = rest.substr(0, size);
  if (word[0] <= '9') return {Kind::Literal, word};
  return {kCppKeywords.contains(base::text(' ', word, ' ')) ? Kind::Keyword : Kind::Plain, word};
}

}  // namespace

std::string_view Definition::short_name() const {
  return std::string_view(name).substr(name.rfind(':') + 1);
}

std::string_view Definition::text() const {
  const auto before_last = static_cast<std::size_t>(lines.back().data() - lines.front().data());
  return {lines.front().data(), before_last + lines.back().size() + 1};
}

std::span<const Definition> definitions() {
  static const std::vector<Definition> kAll = [] {
    std::vector<Definition> all;
    for (const std::string_view path : embedded_lines("sources.txt")) {
      Definition file{std::string(path), path, 1, 0, embedded_lines(path.substr(path.rfind('/') + 1))};
      index_scope(file, "", all);
      all.push_back(std::move(file));
    }
    return all;
  }();
  return kAll;
}

const Definition* definition_named(std::string_view name) {
  for (const Definition& one : definitions()) {
    if (one.name == name) return &one;
  }
  return nullptr;
}

std::vector<SourceToken> source_tokens(const Definition& within, std::size_t line) {
  const std::string_view text = within.lines.at(line);
  const Definition& caller = innermost_at(within.path, within.number + line);
  const bool is_report = without_margins(text).starts_with("report(");
  std::vector<SourceToken> tokens;
  for (std::size_t at = 0; at < text.size(); at += tokens.back().text.size()) {
    SourceToken& token = tokens.emplace_back(first_source_token(text.substr(at)));
    if (is_report) token.kind = SourceToken::Kind::Report;
    const bool is_called =
        text.substr(at + token.text.size()).starts_with('(') || text.substr(0, at).ends_with("&Rules::");
    if (token.kind != SourceToken::Kind::Plain || !is_called) continue;
    const Definition* callee = callee_of(text.substr(0, at), token.text, caller);
    if (callee != nullptr && callee->name != caller.name)
      token = {SourceToken::Kind::Call, token.text, callee};
  }
  return tokens;
}

std::vector<std::string_view> embedded_lines(std::string_view file) {
  const auto bytes = embedded::code::find(file);
  std::vector<std::string_view> lines;
  for (std::string_view rest(reinterpret_cast<const char*>(bytes.data()), bytes.size()); !rest.empty();) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    lines.push_back(line.substr(0, line.find('\r')));
  }
  return lines;
}

std::string_view without_margins(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  return text.substr(0, text.find_last_not_of(' ') + 1);
}

}  // namespace raftarium::lab

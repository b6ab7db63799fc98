#include "check/course/lab_persister.h"

#include <algorithm>
#include <utility>

#include "base/strings.h"

namespace raftarium::check {

namespace {

// What the lab's methods do, in the form of effect_of().
constexpr std::pair<std::string_view, std::string_view> kPersisterEffects[] = {
    {"Save", "ps.raftstate=raftstate;ps.snapshot=snapshot;"},
    {"SaveStateAndSnapshot", "ps.raftstate=state;ps.snapshot=snapshot;"},
    {"SaveRaftState", "ps.raftstate=state;"},
    {"ReadRaftState", "returnps.raftstate;"},
    {"ReadSnapshot", "returnps.snapshot;"},
    {"RaftStateSize", "returnlenps.raftstate;"},
    {"SnapshotSize", "returnlenps.snapshot;"}};

std::string without_go_comments(std::string_view source) {
  std::string code;
  while (!source.empty()) {
    std::size_t length = 1;
    if (source.starts_with("//")) {
      length = source.find('\n');
    } else if (source.starts_with("/*")) {
      length = std::min(source.find("*/", 2), source.size()) + 2;
    } else {
      code += source.front();
    }
    source.remove_prefix(std::min(length, source.size()));
  }
  return code;
}

// The statements of a body without locks, blanks, parentheses and `clone`, which older labs lack.
std::string effect_of(std::string_view body) {
  constexpr std::string_view kClone = "clone";
  std::string effect;
  while (!body.empty()) {
    std::string statement(body.substr(0, body.find_first_of("\n;")));
    body.remove_prefix(std::min(statement.size() + 1, body.size()));
    std::erase_if(statement, [](char c) { return c <= ' ' || c == '(' || c == ')'; });
    if (const std::size_t at = statement.find(kClone); at != std::string::npos)
      statement.erase(at, kClone.size());
    if (!statement.empty() && !statement.contains(".mu.")) effect += statement + ";";
  }
  return effect;
}

}  // namespace

std::vector<std::string> edited_persister_methods(std::string_view source) {
  constexpr std::string_view kMethod = "\nfunc (";
  const std::string code = without_go_comments(source);
  std::string_view rest = code;
  const auto take_until = [&](std::string_view end) {
    const std::string_view taken = rest.substr(0, rest.find(end));
    rest.remove_prefix(std::min(taken.size() + end.size(), rest.size()));
    return taken;
  };
  std::vector<std::string> edited;
  for (take_until(kMethod); !rest.empty(); take_until(kMethod)) {
    if (!take_until(")").ends_with("Persister")) continue;
    const std::string_view name = base::trimmed(take_until("("));
    if (name == "Copy" || name == "Checkpoint") continue;  // only the tester calls these
    take_until("{");
    const std::string effect = effect_of(take_until("}"));
    const std::pair<std::string_view, std::string_view> method(name, effect);
    if (!std::ranges::contains(kPersisterEffects, method)) edited.emplace_back(name);
  }
  return edited;
}

}  // namespace raftarium::check

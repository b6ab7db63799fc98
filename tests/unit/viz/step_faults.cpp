#include "step_faults.h"

#include <algorithm>
#include <set>

#include "viz/drawing/mentions.h"
#include "viz/frame/marks/decision.h"

namespace raftarium::viz {
namespace {

// "x = 2" is one word, "x=2".
std::vector<std::string> words_of_step(std::string text) {
  for (std::size_t at = text.find(" = "); at != text.npos; at = text.find(" = ")) text.replace(at, 3, "=");
  std::vector<std::string> words(1);
  for (const char sign : text) {
    if (std::isalnum(static_cast<unsigned char>(sign)) != 0 || sign == '=') {
      words.back() += sign;
    } else if (!words.back().empty()) {
      words.emplace_back();
    }
  }
  return words;
}

bool has_term(const Frame& frame, const std::string& number) {
  const auto is_it = [&](const EntryView& entry) { return std::to_string(entry.term.value()) == number; };
  return std::ranges::any_of(frame.members, [&](const MemberView& member) {
    return std::ranges::any_of(member.entries, is_it) || std::ranges::any_of(member.harm.lost, is_it);
  });
}

}  // namespace

std::vector<std::string> step_faults(const std::string& sentence, const Frame& frame,
                                     const Regions& regions, const std::vector<NotedText>& texts) {
  std::set<std::string> drawn;  // words, and each number in a text about terms as "term 2"
  for (const NotedText& text : texts) {
    const Vec2 at = text.at;
    if (!regions.find("stage")->contains(at) &&
        !(regions.find("panel.dock") != nullptr && regions.find("panel.dock")->contains(at)))
      continue;
    for (const std::string& word : words_of_step(text.text)) {
      drawn.insert(word);
      if (text.text.contains("erm")) drawn.insert("term " + word);
    }
  }
  std::vector<std::string> faults;
  const auto expect = [&](bool is_shown, const std::string& what) {
    if (!is_shown) faults.push_back("not on the stage: " + what);
  };
  for (const Mention& mention : mentions_in(sentence, frame.names, sim::kMaxMembers)) {
    const std::string named = sentence.substr(mention.at, mention.size);
    const raft::Index index = mention.what.entry;
    const auto is_marked = [&](const CellMark& mark) { return mark.first <= index && index <= mark.last; };
    const std::vector<CellMark>& cells = frame.decision->cells;
    const bool has_number = drawn.contains("index") && drawn.contains(std::to_string(index.value()));
    expect(index.is_zero() ? drawn.contains(named) : has_number || std::ranges::any_of(cells, is_marked),
           named);
  }
  const std::set<std::string> variables{"votedFor",     "commitIndex", "lastApplied",  "nextIndex",
                                        "matchIndex",   "readIndex",   "prevLogIndex", "prevLogTerm",
                                        "lastLogIndex", "lastLogTerm", "leaderCommit"};
  const std::vector<std::string> words = words_of_step(sentence);
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string& word = words[i];
    if (variables.contains(word) || word.contains('='))
      expect(drawn.contains(word) ||
                 (word.ends_with("Index") && drawn.contains(word.substr(0, word.size() - 5))),
             word);
    if (i > 0 && words[i - 1] == "term" && std::isdigit(static_cast<unsigned char>(word[0])) != 0)
      expect(drawn.contains("term " + word) || (drawn.contains(word) && has_term(frame, word)),
             "term " + word);
  }
  return faults;
}

}  // namespace raftarium::viz

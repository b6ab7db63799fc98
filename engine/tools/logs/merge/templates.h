#pragma once
// TemplateTable: counts the warnings and errors of any program by template, which is a message without its numbers,
// ids and addresses. Memory is bounded, however many different messages there are.

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "logs/files/joiner.h"
#include "logs/merge/collection.h"

namespace raftarium::logs {

// Turns `dial tcp 10.0.0.2:2380: refused peer=n2` into `dial tcp *:*: refused peer=*`.
std::string template_of(std::string_view message);

class TemplateTable {
 public:
  // Each level has its own limit, so that a flood of warnings leaves room for a later error. So have known lines.
  static constexpr std::size_t kMaxPerLevel = 2000;
  // Messages that begin with the same words may differ in a name that is not masked. Further ones share a template.
  static constexpr std::size_t kMaxPerOpening = 20;
  static constexpr std::size_t kMaxTextBytes = 600;

  explicit TemplateTable(Collection& found) : found_(found) {}

  // Counts the line if it is a warning or worse, a complaint, or quotes an error of the system. Returns whether it did.
  // `is_expected`: the line is harmless where it stands, even if no table knows it.
  bool add(const WholeLine& line, std::uint32_t file, const Record& record, const Reading& reading,
           bool is_expected);

 private:
  struct Occurrence {
    Level level;
    Place place;
    const std::optional<Stamp>& stamp;
    bool is_known;
  };

  void add_message(const Occurrence& line, std::string_view message);
  std::size_t count_near_equals(std::string_view message);
  std::size_t& size_for(const Occurrence& line) { return sizes_[{line.level, line.is_known}]; }
  Template* find_or_add(const Occurrence& line, const std::string& key);

  Collection& found_;
  std::map<std::string, std::size_t, std::less<>> positions_;  // in Collection::templates
  std::map<std::string, std::size_t, std::less<>> openings_;   // how many templates begin with these words
  std::map<std::uint64_t, std::size_t> near_equals_;           // how many have all words but one in common
  std::map<std::pair<Level, bool>, std::size_t> sizes_;        // by level, and by whether they are known
  std::string key_;
};

}  // namespace raftarium::logs

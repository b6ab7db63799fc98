#pragma once
// Prose: separates log lines from the text that people put around them in issues, chats and notes: sentences, headings,
// Markdown fences, bullets and shell commands. Fences and captions divide a text into parts, which may come from
// different members and times.

#include <cstdint>
#include <string>
#include <string_view>

namespace raftarium::logs {

class Prose {
 public:
  enum class Is : std::uint8_t {
    Log,      // a log line, or the continuation of one
    Excerpt,  // a log line that markup or a sentence encloses, so it has no continuation
    Text,
    Command,
  };
  // Classifies the next line, and removes the markup around a log line.
  Is read(std::string_view& line);

  std::uint32_t part() const { return part_; }
  void begin_part() { ++part_; }
  // The member that the last caption names, or an empty text.
  const std::string& name() const { return name_; }
  bool is_fenced() const { return is_fenced_; }
  bool is_found() const { return is_found_; }  // whether there was any prose so far

 private:
  Is read_fence(std::string_view& line);
  bool is_caption(std::string_view line) const;
  Is classify(std::string_view& line);

  std::uint32_t part_ = 0;
  std::string name_;
  bool is_fenced_ = false;
  bool is_found_ = false;
  bool ends_part_ = false;  // the last line closed a fence
  bool after_log_ = false;
};

}  // namespace raftarium::logs

#pragma once
// Reader: takes log lines from files in any order, and collects what they say about Raft. A Joiner restores each line,
// its Source finds its time and process, and the EventBuffer stores its event. The TemplateTable counts the warnings
// and errors. Memory is bounded, however many lines there are.

#include <cstdint>
#include <deque>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "logs/files/joiner.h"
#include "logs/files/unpack.h"
#include "logs/merge/event_buffer.h"
#include "logs/merge/source.h"
#include "logs/merge/templates.h"

namespace raftarium::logs {

class Reader : public LineSink {
 public:
  // `only` is the dialect of all lines, if it should not be detected. Texts with the newest line first are reversed.
  // Lines after end_text(), as in growing logs, are taken as they arrive.
  explicit Reader(std::optional<Dialect> only = std::nullopt) : only_(only) {}
  Reader(const Reader&) = delete;
  Reader& operator=(const Reader&) = delete;

  void begin_text(const std::string& name) override;
  void line(std::string_view text, std::uint64_t number) override;
  void end_text() override;
  // For several growing texts: the next lines belong to this one. Texts are numbered from 1 in the order of
  // begin_text().
  void go_on(std::uint32_t file);

  const Collection& collection() const { return found_; }
  Collection take() { return std::move(found_); }

 private:
  struct Text {
    Joiner joiner;
    std::uint32_t part = 0;
    std::string panic = {};  // Go's repetition of the last line of the level "panic"
    // By label. A host's journal has one for each product, the most recent one first.
    std::map<Names::Id, std::list<Source>> sources = {};
  };
  struct Role {
    bool leads = false;
    std::uint64_t next_term = 0;  // of its candidacy, once it has won the pre-vote
  };

  void read(const WholeLine& line);
  bool repeats_panic();
  bool quote_exception(std::string_view exception, std::uint32_t line);
  void keep_unread(const WholeLine& line);
  void note_zone(const Stamp& stamp);
  Source& source_of(const WholeLine& line);
  void introduce(Process& process);
  bool refine_by_role(std::uint32_t index);

  std::optional<Dialect> only_;
  Collection found_;
  EventBuffer buffer_{found_};
  TemplateTable templates_{found_};
  std::deque<Text> texts_;
  std::uint32_t file_ = 0;
  Unread unread_before_;                   // without the current text
  std::vector<Role> roles_;                // by process
  std::map<TimeUs, std::uint64_t> zones_;  // the number of lines in each
  std::set<AliasRecord> aliases_;
  Record record_;
  Reading reading_;
};

}  // namespace raftarium::logs

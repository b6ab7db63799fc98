#pragma once
// Reader: takes log lines from files in any order, and collects what they say about Raft. Memory is bounded, however
// many lines there are: similar events in a row are counted as one, and beyond a limit, the least important ones are
// dropped.

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "logs/files/unpack.h"
#include "logs/lines/order.h"
#include "logs/lines/search_word.h"
#include "logs/lines/width.h"
#include "logs/merge/collection.h"

namespace raftarium::logs {

class Reader : public LineSink {
 public:
  static constexpr std::size_t kMostEvents = std::size_t{1} << 20U;
  static constexpr std::size_t kMostTextBytes = std::size_t{32} << 20U;
  static constexpr std::size_t kMostProcesses = 20'000;

  // `only` is the dialect of all lines, if it should not be detected. Texts with the newest line first are reversed.
  // Lines after end_text(), as in growing logs, are taken as they arrive.
  explicit Reader(std::optional<Dialect> only = std::nullopt) : only_(only) {}

  void begin_text(const std::string& name) override;
  void line(std::string_view text, std::uint64_t number) override;
  void end_text() override;
  // For several growing texts: the next lines belong to this one. Texts are numbered from 1 in the order of
  // begin_text().
  void go_on(std::uint32_t file);

  const Collection& collection() const { return found_; }
  Collection take() { return std::move(found_); }

 private:
  using PlaceKey = std::pair<std::uint32_t,
                             Names::Id>;  // a file and a label: lines with both in common are read in order
  struct Speakers {
    std::uint32_t current = kNobody;
    std::map<std::pair<Names::Id, Names::Id>, std::uint32_t> by_id;  // by group and id
    std::map<Names::Id, Names::Id> id_of_name;                       // ids and names that occurred together
    std::vector<std::uint32_t> all;
    SearchWord word;  // common to all lines
    int returns = 0;  // how often an earlier speaker returned after another one
    TimeUs last_us = 0;
    TimeUs before_pause_us = 0;       // the last line before a pause in the log
    TimeUs after_pause_us = 0;        // the first line after it
    std::vector<std::size_t> coarse;  // events since the last exact time that have only seconds
    std::vector<std::size_t> early;   // events without a time, which get that of the next line
  };
  using Like = std::tuple<std::uint32_t, Kind, Reason, Names::Id, Names::Id, Names::Id, bool>;
  static Like like(const Event& event) {
    return {event.process, event.kind,   event.reason,     event.peer,
            event.sign,    event.detail, event.out_of_date};
  }

  void settle();
  void hand_on();
  void name_parts();
  void split(std::string_view text, std::uint32_t number);
  void flush();
  std::size_t end_of_cut(std::string_view text) const;
  void take(std::string_view text, std::uint32_t number);
  void read(std::string_view text, bool is_cut = false);
  bool understand(std::string_view text);
  using Completeness = std::tuple<bool, bool, std::size_t, std::uint64_t, std::size_t, int>;
  Completeness completeness(bool was_cut) const;
  void keep_unread(std::string_view text);
  void try_otherwise(std::string_view text);
  TimeUs time_of_line(Speakers& speakers);
  void tell_first_server(const Process& process);
  void tell_pre_vote(std::uint32_t process);
  void date_early(Speakers& speakers, TimeUs time_us);
  std::uint32_t speaker(Speakers& speakers, bool& guessed);
  Names::Id own_id(Speakers& speakers);
  std::uint32_t begin_process(Speakers& speakers);
  std::uint32_t begin_anew(Speakers& speakers);
  void begin_raft(Speakers& speakers);
  void come_back_to(Speakers& speakers, std::uint32_t process);
  bool names_itself(std::uint32_t index);
  void introduce(std::uint32_t index);
  bool keep_event(std::uint32_t process, bool guessed, TimeUs time_us);
  bool is_like_before(const Event& event);
  std::uint32_t keep_text(std::string_view text);
  std::string_view whole_message();
  std::string_view whole_saying();
  std::uint32_t keep_configuration();

  std::optional<Dialect> only_;
  bool holds_ = false;  // keeps the lines of this text until its direction is known
  Order order_;
  bool in_parts_ = false;          // this text was too long to be held at once
  std::size_t first_process_ = 0;  // the first one of this text
  Collection found_;
  std::map<PlaceKey, Speakers> speakers_;
  std::map<Like, std::size_t> like_;
  std::vector<bool> leads_;               // by process, as far as its role is known
  std::vector<std::uint64_t> next_term_;  // by process, the term of its next candidacy
  std::map<Acquaintance, bool> acquainted_;
  std::uint32_t file_ = 0;
  std::vector<Names::Id> headers_;  // by file, the last header of tail or head: "==> n1.log <=="
  std::vector<Width> widths_;       // by file
  std::string waiting_;             // a line that may continue in the next one
  std::uint32_t waiting_line_ = 0;
  std::size_t waiting_parts_ = 0;
  std::string rewritten_;
  std::string joined_;
  Record record_;
  Reading reading_;
};

}  // namespace raftarium::logs

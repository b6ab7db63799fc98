#include "logs/merge/reader.h"

#include <algorithm>
#include <cstdlib>
#include <set>

#include "base/encoding.h"
#include "base/hash.h"
#include "logs/lines/as_written.h"
#include "logs/lines/tables.h"
#include "logs/lines/understand.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kMostWaiting = 16 * 1024;  // bytes of a wrapped line
constexpr std::size_t kMostParts = 40;
constexpr int kMostReturns = 5;  // if members' logs are appended to each other rather than mixed
constexpr std::size_t kMostExample = 300;
constexpr std::size_t kMostContent = 60;
constexpr TimeUs kPauseUs = 500'000;         // a silence that separates parts of a log
constexpr TimeUs kFirstWordsUs = 2'000'000;  // how long a program may write before the line about its start
constexpr std::int32_t kCoarseUs = 100'000;
constexpr std::size_t kMostCoarse = 10'000;
constexpr TimeUs kMostApartUs = 2'000'000;  // between similar events that are counted as one
constexpr TimeUs kMostSpanUs = 10'000'000;  // from the first to the last of them

// The length of the shortest id. It is short if an id was broken or joined in the wrong place.
std::size_t shortest(const std::vector<std::string_view>& ids) {
  std::size_t least = ids.empty() ? 0 : ids.front().size();
  for (const std::string_view id : ids) least = std::min(least, id.size());
  return least;
}

// Events that come in large numbers, so that counting them loses nothing.
bool is_flood(Kind kind) {
  switch (kind) {
    case Kind::PeerDown:
    case Kind::NoLeader:
    case Kind::CannotStand:
    case Kind::Sign:
    case Kind::Alarm:
    case Kind::Advertises:
    case Kind::LowerTerm:
    case Kind::SlowApply:
    case Kind::SlowSync:
    case Kind::LateHeartbeat:
    case Kind::Overloaded:
    case Kind::ClockApart:
    case Kind::RefusedRemoved:
    case Kind::Appended:
    case Kind::Committed:
    case Kind::Failed:
      return true;
    default:
      return false;
  }
}

// Each of these events identifies one entry.
bool is_entry(const Event& event) { return event.kind == Kind::Committed && event.log.index > 0; }

// Returns the same number for the same text. Texts written by to_ndjson() are such numbers already.
std::uint64_t number_of_content(std::string_view text) {
  if (text.empty()) return 0;
  if (text.size() == 17 && text[0] == '#' && std::all_of(text.begin() + 1, text.end(), is_hex_digit)) {
    std::uint64_t number = 0;
    for (const char c : text.substr(1)) number = number * 16 + hex_value(c);
    return number;
  }
  base::Hasher hasher;
  hasher.add(text);
  return std::max<std::uint64_t>(hasher.digest(), 1);
}

// Events without which there is no history.
bool is_vital(Kind kind) {
  switch (kind) {
    case Kind::Started:
    case Kind::Restored:
    case Kind::RefusedStart:
    case Kind::Stopping:
    case Kind::Leader:
    case Kind::Candidate:
    case Kind::NoQuorum:
    case Kind::Configuration:
    case Kind::Added:
    case Kind::Promoted:
    case Kind::Removed:
    case Kind::RemovedSelf:
      return true;
    default:
      return false;
  }
}

void note_sentence(Process& process, std::string_view message) {
  const auto free = std::find(process.sentences.begin(), process.sentences.end(), 0U);
  if (free == process.sentences.end()) return;
  const std::uint64_t sentence = sentence_in(message.substr(0, kMostExample));
  if (std::find(process.sentences.begin(), free, sentence) == free) *free = sentence;
}

// Whether the program's Raft part wrote the line, according to its logger or source file.
bool is_of_raft(const Record& record) {
  const std::string_view caller = record.fields.get("caller");
  const std::string_view part = record.logger.empty() ? caller.substr(0, caller.find('/'))
                                                      : record.logger.substr(record.logger.rfind('.') + 1);
  return part == "raft" || part == "rafthttp";
}

}  // namespace

void Reader::begin_text(const std::string& name) {
  settle();  // a growing log's last line may still be waiting for its rest
  found_.files.push_back(name);
  found_.newest_first.push_back(false);
  holds_ = true;
  first_process_ = found_.processes.size();
  file_ = static_cast<std::uint32_t>(found_.files.size());
  headers_.push_back(0);
  widths_.emplace_back();
}

void Reader::end_text() { settle(); }

void Reader::go_on(std::uint32_t file) {
  if (file == file_) return;
  settle();
  file_ = file;
}

// Ends the text. Any later lines are taken as they arrive.
void Reader::settle() {
  hand_on();
  holds_ = false;
  flush();
  if (std::exchange(in_parts_, false)) name_parts();
}

// If no line of a part names its member, uses the one from the other parts, if it is the only one there.
void Reader::name_parts() {
  std::map<Names::Id, std::set<Names::Id>> ids;  // by label
  for (std::size_t i = first_process_; i < found_.processes.size(); ++i) {
    const Process& process = found_.processes[i];
    if (process.id != 0) ids[process.label].insert(process.id);
  }
  for (std::size_t i = first_process_; i < found_.processes.size(); ++i) {
    Process& process = found_.processes[i];
    const std::set<Names::Id>& known = ids[process.label];
    if (process.id == 0 && known.size() == 1) process.id = *known.begin();
  }
}

void Reader::hand_on() {
  if (order_.is_empty()) return;
  found_.newest_first[file_ - 1] = order_.runs_backwards();
  order_.hand_on([this](std::string_view text, std::uint64_t number) {
    split(text, static_cast<std::uint32_t>(number));
  });
}

void Reader::line(std::string_view text, std::uint64_t number) {
  ++found_.lines;
  found_.bytes += text.size() + 1;
  text = as_written(text, rewritten_);
  widths_[file_ - 1].measure(text);
  if (!holds_) return split(text, static_cast<std::uint32_t>(number));
  order_.add(text, number);
  if (!order_.is_enough()) return;
  holds_ = order_.runs_backwards();
  hand_on();
  if (!holds_) return;
  // An older part follows. It is read like a file of its own, as after log rotation.
  flush();
  in_parts_ = true;
  speakers_.erase(speakers_.lower_bound({file_, 0}), speakers_.lower_bound({file_ + 1, 0}));
}

void Reader::split(std::string_view text, std::uint32_t number) {
  // Objects may have been pasted without a line break. Inside a string, the quote would have a backslash.
  for (std::size_t end = text.find("}{\""); end != kNone; end = text.find("}{\"")) {
    take(text.substr(0, end + 1), number);
    text.remove_prefix(end + 1);
  }
  take(text, number);
}

void Reader::take(std::string_view text, std::uint32_t number) {
  const bool surely = text.size() > 1 && (text[0] == '{' ? text[1] == '"' : false);
  if (!surely && !waiting_.empty() && !begins_record(text)) {
    if (waiting_parts_ < kMostParts && waiting_.size() + text.size() < kMostWaiting) {
      waiting_ += '\n';
      waiting_ += text;
      ++waiting_parts_;
    }
    return;
  }
  flush();
  waiting_ = text;
  waiting_line_ = number;
}

// Returns the end of a text that was cut at the file's width, including its continuations. If it was not cut, this is
// the end of the first line. An object without its closing brace was cut, however long it is.
std::size_t Reader::end_of_cut(std::string_view text) const {
  std::size_t end = text.find('\n');
  const std::string_view first = trimmed(text.substr(0, end));
  if (first.find("{\"") != kNone && first.back() != '}') return text.size();
  for (std::size_t from = 0;
       end < text.size() && widths_[file_ - 1].is_full(text.substr(from, end - from));) {
    from = end + 1;
    end = std::min(text.find('\n', from), text.size());
  }
  return end;
}

// Handles a complete line. A wrapped line was broken at a blank or within a word.
void Reader::flush() {
  if (waiting_.empty()) return;
  const std::string text = std::exchange(waiting_, {});
  const bool whole = std::exchange(waiting_parts_, 0) == 0;
  // Lines with braces are excluded, because they show by themselves where they were cut.
  if (whole && widths_[file_ - 1].cuts(text) && text.find("{\"") == kNone)
    return read(whole_words(text), true);
  if (whole) return read(text);
  const std::string_view first = std::string_view(text).substr(0, text.find('\n'));
  const std::size_t end = end_of_cut(text);
  const bool was_cut = end > first.size();
  if (was_cut) widths_[file_ - 1].wraps();
  understand(first);
  std::string best;
  auto most = completeness(was_cut);
  for (const char between : {' ', '\0'}) {
    joined_.clear();
    for (const char c : std::string_view(text).substr(0, between == '\0' && was_cut ? end : text.size())) {
      if (c != '\n') {
        joined_ += c;
      } else if (between != '\0' && !joined_.empty() && !is_blank(joined_.back())) {
        joined_ += between;
      }
    }
    understand(joined_);
    if (completeness(was_cut) <= most) continue;
    most = completeness(was_cut);
    best = joined_;
  }
  read(best.empty() ? first : best);
}

// Rates how much of an event and its names was read. In a cut line, longer ids and numbers are better.
Reader::Completeness Reader::completeness(bool was_cut) const {
  const auto much = [&](auto value) { return was_cut ? value : std::min<decltype(value)>(value, 1); };
  std::size_t names = 0;
  for (const Introduction& introduction : reading_.introductions) {
    for (const std::string_view name : {introduction.id, introduction.name, introduction.address})
      names += name.find(' ') != kNone ? 0 : much(name.size());
  }
  if (!reading_.is_event) return {!record_.is_cut, false, 0, 0, names, 0};
  const Saying& saying = reading_.saying;
  const int rest = (saying.reason != Reason::None ? 1 : 0) + (saying.duration_us != 0 ? 1 : 0) +
                   (saying.log.index != 0 ? 1 : 0) + static_cast<int>(shortest(reading_.voters));
  return {!record_.is_cut, true, much(saying.peer.size()), much(saying.term), names, rest};
}

bool Reader::understand(std::string_view text) { return understand_line(text, only_, record_, reading_); }

void Reader::keep_unread(std::string_view text) {
  const std::string_view logger = record_.logger;
  const bool raft = logger == "raft" || (logger.size() > 5 && logger.substr(logger.size() - 5) == ".raft");
  if (record_.stamp && !raft) return;  // the line is about something else
  Unread& unread = raft ? found_.unread_raft : found_.unread;
  if (unread.lines++ > 0) return;
  unread.example = {file_, waiting_line_};
  unread.text = base::beginning(text, kMostExample);
}

// Checks whether the line would be understood without the given dialect.
void Reader::try_otherwise(std::string_view text) {
  const std::optional<Dialect> only = std::exchange(only_, std::nullopt);
  if (understand(text) && reading_.is_event && record_.dialect != *only) found_.otherwise = record_.dialect;
  only_ = only;
}

void Reader::read(std::string_view text, bool is_cut) {
  if (trimmed(text).empty()) return;
  // tail and head write "==> n1.log <==" above a file.
  if (begins_with(text, "==> ") && text.size() > 8 && text.substr(text.size() - 4) == " <==") {
    headers_[file_ - 1] = found_.names.id(text.substr(4, text.size() - 8));
    return;
  }
  if (only_ && found_.events.empty() && found_.otherwise == Dialect::Unknown) try_otherwise(text);
  const bool known = understand(text);
  if (!products()[reading_.product].is_read) {
    found_.foreign = reading_.product;
    return;
  }
  is_cut = is_cut || record_.is_cut;
  if (is_cut) ++found_.cut;
  if (!known && !is_cut) keep_unread(text);
  if (!known && !record_.stamp) return;
  const Names::Id label = record_.label.empty() ? headers_[file_ - 1] : found_.names.id(record_.label);
  Speakers& speakers = speakers_[{file_, label}];
  if (speakers.last_us == 0 && !record_.stamp && record_.dialect != Dialect::Trace && !reading_.is_event)
    return;
  // In the formats for any program, all lines contain the same names.
  const bool has_names = record_.dialect == Dialect::Own || record_.dialect == Dialect::Trace;
  if (!has_names) speakers.word.add(record_.message, is_of_raft(record_));
  const TimeUs time_us = time_of_line(speakers);
  bool guessed = false;
  const std::uint32_t process = speaker(speakers, guessed);
  if (process == kNobody) return;
  Process& who = found_.processes[process];
  if (who.label == 0) who.label = label;
  if (who.searched != speakers.word.is_found()) {
    for (const std::uint32_t one : speakers.all) found_.processes[one].searched = speakers.word.is_found();
  }
  note_sentence(who, record_.message);
  if (who.lines++ == 0) {
    who.first = {file_, waiting_line_};
    who.first_us = time_us;
  }
  // If lines of several members alternate, the guessed member is uncertain.
  if (!guessed || !who.mixed || who.lines == 1) {
    who.last = {file_, waiting_line_};
    who.last_us = time_us;
  }
  if (begins_with(record_.message, "adding lan server")) tell_first_server(who);
  introduce(process);
  if (record_.dialect == Dialect::Hashicorp) tell_pre_vote(process);
  if (!reading_.is_event || names_itself(process) || !keep_event(process, guessed, time_us)) return;
  if (record_.stamp && record_.stamp->precision_us > kCoarseUs && speakers.coarse.size() < kMostCoarse) {
    speakers.coarse.push_back(found_.events.size() - 1);
  }
  const Kind kind = reading_.saying.kind;
  const bool heads =
      record_.dialect == Dialect::Hashicorp && (kind == Kind::Started || kind == Kind::Stopping);
  if (record_.stamp || (speakers.last_us >= kSecondUs && !heads)) return;
  // Earlier lines without a time belong to another process.
  std::erase_if(speakers.early, [&](std::size_t at) { return found_.events[at].process != process; });
  if (speakers.early.size() < kMostCoarse) speakers.early.push_back(found_.events.size() - 1);
}

// The first server that Consul adds is itself. In JSON, its name appears nowhere else.
void Reader::tell_first_server(const Process& process) {
  constexpr std::uint64_t kFirstLines = 50;
  if (process.name != 0 || !process.restored || process.lines > kFirstLines) return;
  for (Introduction& introduction : reading_.introductions) introduction.of_self = true;
}

// hashicorp/raft writes "entering candidate state" with the next term before the pre-vote. The term begins only with
// "pre-vote successful". There is no pre-vote if the member was handed the leadership.
void Reader::tell_pre_vote(std::uint32_t process) {
  Saying& saying = reading_.saying;
  if (!reading_.is_event || !found_.processes[process].pre_vote.value_or(false)) return;
  next_term_.resize(found_.processes.size(), 0);
  if (saying.kind == Kind::Candidate && begins_with(record_.message, "entering") && saying.term > 0) {
    next_term_[process] = saying.term--;
    saying.kind = Kind::PreCandidate;
  } else if (saying.kind == Kind::Leader && saying.term == 0) {
    saying.term = next_term_[process];
  }
}

// "==> Vault server started!" has no time and precedes the lines that have one.
void Reader::date_early(Speakers& speakers, TimeUs time_us) {
  for (const std::size_t at : speakers.early) {
    Event& event = found_.events[at];
    Process& process = found_.processes[event.process];
    if (process.first_us < kSecondUs || process.first_us == event.time_us) process.first_us = time_us;
    event.time_us = event.until_us = time_us;
  }
  speakers.early.clear();
  speakers.last_us = time_us;
}

// A time in seconds is limited by the times of the neighbouring lines.
TimeUs Reader::time_of_line(Speakers& speakers) {
  if (!record_.stamp) return speakers.last_us += reading_.is_event ? 1 : 0;
  Stamp& stamp = *record_.stamp;
  found_.has_times = true;
  if (stamp.has_zone) {
    const TimeUs zone_us = kSecondUs * 60 * stamp.zone_minutes;
    found_.has_several_zones = found_.has_several_zones || found_.zone_us.value_or(zone_us) != zone_us;
    found_.zone_us = found_.has_several_zones ? 0 : zone_us;
  }
  // A time from syslog gets the year of the neighbouring lines.
  if (!stamp.has_year && is_year_known(speakers.last_us))
    stamp.time_us = in_year_of(stamp.time_us, speakers.last_us);
  if (!speakers.early.empty()) date_early(speakers, stamp.time_us);
  if (stamp.precision_us > kCoarseUs) {
    const TimeUs end_us = stamp.time_us + stamp.precision_us;
    if (speakers.last_us > stamp.time_us && speakers.last_us < end_us) stamp.time_us = speakers.last_us;
    stamp.precision_us = static_cast<std::int32_t>(end_us - stamp.time_us);
  } else {
    for (const std::size_t at : speakers.coarse) {
      Event& event = found_.events[at];
      const TimeUs between_us = stamp.time_us - event.time_us;
      if (between_us >= 0 && between_us < event.precision_us) {
        event.precision_us = static_cast<std::int32_t>(between_us) + 1;
      }
    }
    speakers.coarse.clear();
  }
  // After a pause, another member's log may have been appended.
  if (speakers.last_us > 0 && std::abs(stamp.time_us - speakers.last_us) > kPauseUs) {
    speakers.before_pause_us = speakers.last_us;
    speakers.after_pause_us = stamp.time_us;
  }
  return speakers.last_us = stamp.time_us;
}

// Consul's and Nomad's servers name the leader, and so does the leader itself.
bool Reader::names_itself(std::uint32_t index) {
  leads_.resize(found_.processes.size(), false);
  const Saying& saying = reading_.saying;
  if (saying.kind == Kind::Leader) leads_[index] = true;
  if (saying.kind == Kind::Follower || saying.kind == Kind::Candidate) leads_[index] = false;
  if (saying.kind != Kind::Follows || record_.dialect != Dialect::Hashicorp || !leads_[index]) return false;
  Process& process = found_.processes[index];
  if (process.name == 0) process.name = found_.names.id(saying.peer);
  return true;
}

std::uint32_t Reader::begin_process(Speakers& speakers) {
  if (found_.processes.size() >= kMostProcesses) return kNobody;
  found_.processes.emplace_back();
  found_.processes.back().mixed = speakers.returns > kMostReturns;
  speakers.current = static_cast<std::uint32_t>(found_.processes.size() - 1);
  speakers.all.push_back(speakers.current);
  return speakers.current;
}

// Starts a new process after the current one. If there was a pause shortly before, the old process ended there, because
// the first lines of the new one may precede the line about its start.
std::uint32_t Reader::begin_anew(Speakers& speakers) {
  const TimeUs speaks_us = speakers.last_us - speakers.after_pause_us;
  const bool after_pause = speaks_us >= 0 && speaks_us < kFirstWordsUs && speakers.before_pause_us > 0;
  if (speakers.current != kNobody && after_pause && speakers.returns <= kMostReturns)
    found_.processes[speakers.current].last_us = speakers.before_pause_us;
  return begin_process(speakers);
}

void Reader::come_back_to(Speakers& speakers, std::uint32_t process) {
  speakers.current = process;
  // A program with several groups writes for all of them.
  if (found_.processes[process].group != 0 || ++speakers.returns <= kMostReturns) return;
  for (const std::uint32_t one : speakers.all) found_.processes[one].mixed = true;
}

// Returns the id of the member that wrote the line: from the line itself, or by a name that occurred with an id before.
// If there is only one member so far, its name is not enough, because a new member may have taken it over.
Names::Id Reader::own_id(Speakers& speakers) {
  Names::Id id = found_.names.id(reading_.saying.self);
  Names::Id name = 0;
  for (const Introduction& introduction : reading_.introductions) {
    if (!introduction.of_self) continue;
    if (id == 0) id = found_.names.id(introduction.id);
    if (name == 0) name = found_.names.id(introduction.name);
  }
  if (name == 0) return id;
  if (id != 0) {
    speakers.id_of_name[name] = id;
  } else if (const auto known = speakers.id_of_name.find(name);
             known != speakers.id_of_name.end() && speakers.returns > kMostReturns) {
    id = known->second;
  }
  return id;
}

// The program's Raft part starts again without a line about the program's start. Vault does this whenever it is
// unsealed.
void Reader::begin_raft(Speakers& speakers) {
  const std::uint32_t before = speakers.current;
  if (begin_anew(speakers) == kNobody) return;
  const Process& same = found_.processes[before];
  if (!same.begins || same.mixed || speakers.by_id.size() > 1) return;
  Process& process = found_.processes[speakers.current];
  process.id = same.id;
  process.name = same.name;
  process.address = same.address;
  if (process.id != 0) speakers.by_id[{process.group, process.id}] = speakers.current;
}

// Returns the process that wrote the current line.
std::uint32_t Reader::speaker(Speakers& speakers, bool& guessed) {
  const auto process = [&](std::uint32_t index) -> Process& { return found_.processes[index]; };
  const Saying& saying = reading_.saying;
  const Names::Id id = own_id(speakers);
  if (reading_.is_event && saying.kind == Kind::Started) {
    // The first lines of a process may precede the one about its start.
    const bool fresh = speakers.current != kNobody && !process(speakers.current).restored &&
                       process(speakers.current).id == 0 && process(speakers.current).events == 0;
    if (!fresh) begin_anew(speakers);
    if (speakers.current != kNobody) process(speakers.current).begins = true;
  }
  if (speakers.current == kNobody && begin_process(speakers) == kNobody) return kNobody;
  const bool restored = reading_.is_event && saying.kind == Kind::Restored;
  if (id == 0) {
    if (restored && process(speakers.current).restored) begin_raft(speakers);
    if (restored && speakers.current != kNobody) process(speakers.current).restored = true;
    guessed = true;
    return speakers.current;
  }
  const Names::Id group = found_.names.id(saying.group);
  const auto known = speakers.by_id.find({group, id});
  const bool is_current = process(speakers.current).id == id && process(speakers.current).group == group;
  if (!is_current) {
    if (process(speakers.current).id == 0) {
      process(speakers.current).id = id;  // the process has just reported its name
      process(speakers.current).group = group;
      speakers.by_id[{group, id}] = speakers.current;
    } else if (known != speakers.by_id.end()) {
      come_back_to(speakers, known->second);
    } else {
      begin_process(speakers);
      if (speakers.current == kNobody) return kNobody;
      process(speakers.current).id = id;
      process(speakers.current).group = group;
      speakers.by_id[{group, id}] = speakers.current;
    }
  }
  if (reading_.is_event && saying.kind == Kind::Started) process(speakers.current).says_begin = true;
  if (restored) {
    if (process(speakers.current).restored && begin_anew(speakers) != kNobody) {
      process(speakers.current).id = id;
      process(speakers.current).group = group;
      speakers.by_id[{group, id}] = speakers.current;
    }
    if (speakers.current != kNobody) process(speakers.current).restored = true;
  }
  return speakers.current;
}

void Reader::introduce(std::uint32_t index) {
  Process& process = found_.processes[index];
  const auto fill = [](auto& field, auto value) {
    if (field == decltype(value){}) field = value;
  };
  if (process.dialect == Dialect::Unknown) process.dialect = record_.dialect;
  if (reading_.product != 0 && (process.product == 0 || products()[process.product].is_library))
    process.product = reading_.product;
  fill(process.heartbeat_us, reading_.settings.heartbeat_us);
  fill(process.election_us, reading_.settings.election_us);
  fill(process.version, found_.names.id(reading_.settings.version));
  fill(process.cluster, found_.names.id(reading_.settings.cluster));
  if (reading_.settings.pre_vote) process.pre_vote = reading_.settings.pre_vote;
  for (const Introduction& introduction : reading_.introductions) {
    const Acquaintance one{found_.names.id(introduction.id), found_.names.id(introduction.name),
                           found_.names.id(introduction.address)};
    const bool whole = one.id != 0 && (one.name != 0 || one.address != 0);
    if (introduction.of_self && whole && acquainted_.emplace(one, true).second)
      found_.acquaintances.push_back(one);
    if (introduction.of_self) {
      fill(process.id, one.id);
      fill(process.name, one.name);
      fill(process.address, one.address);
      continue;
    }
    if (acquainted_.size() < Names::kMost && acquainted_.emplace(one, true).second) {
      found_.acquaintances.push_back(one);
    }
  }
}

std::uint32_t Reader::keep_text(std::string_view text) {
  text = base::beginning(text, kMostExample);
  if (text.empty() || found_.texts.size() + text.size() + 1 > kMostTextBytes) return 0;
  const auto at = static_cast<std::uint32_t>(found_.texts.size());
  found_.texts += text.substr(0, text.find('\0'));
  found_.texts += '\0';
  return at;
}

// Returns the message with the fields that add information.
std::string_view Reader::whole_message() {
  static constexpr std::array<std::string_view, 12> kTelling = {
      "remote-peer-id",    "peer-id", "to",        "peer",      "from",  "took",
      "exceeded-duration", "term",    "leader-id", "server-id", "error", "removed-remote-peer-id"};
  if (record_.dialect == Dialect::Own && record_.fields.has("text")) return record_.fields.get("text");
  if (record_.dialect == Dialect::Own || record_.dialect == Dialect::Trace) return whole_saying();
  if (record_.fields.empty()) return record_.message;
  joined_ = record_.message;
  for (const std::string_view key : kTelling) {
    const std::string_view value = record_.fields.get(key);
    if (value.empty() || joined_.find(value) != std::string::npos) continue;
    joined_ += ' ';
    joined_ += key;
    joined_ += '=';
    joined_ += value;
  }
  return joined_;
}

// "n1 committed term=2 log_term=2 index=7"
std::string_view Reader::whole_saying() {
  const Saying& saying = reading_.saying;
  joined_ = saying.self;
  joined_ += joined_.empty() ? "" : " ";
  joined_ += record_.message;
  const auto add = [&](const char* name, std::string_view value) {
    if (!value.empty()) joined_ += std::string(" ") + name + '=' + std::string(value);
  };
  const auto number = [&](const char* name, std::uint64_t value) {
    if (value != 0) add(name, std::to_string(value));
  };
  add("peer", saying.peer);
  number("term", saying.term);
  number("other_term", saying.other_term);
  number("log_term", saying.log.term);
  number("index", saying.log.index);
  add("entry", base::beginning(saying.content, kMostContent));
  return joined_;
}

std::uint32_t Reader::keep_configuration() {
  if (reading_.voters.empty() && reading_.learners.empty()) return 0;
  Configuration configuration;
  const auto put = [&](const std::vector<std::string_view>& from, std::vector<Names::Id>& to) {
    for (const std::string_view id : from) to.push_back(found_.names.id(id));
    std::sort(to.begin(), to.end());
  };
  put(reading_.voters, configuration.voters);
  put(reading_.outgoing, configuration.outgoing);
  put(reading_.learners, configuration.learners);
  auto& all = found_.configurations;
  const auto same = std::find(all.rbegin(), all.rend(), configuration);
  if (same != all.rend()) return static_cast<std::uint32_t>(all.rend() - same);
  if (all.size() >= Names::kMost) return 0;
  all.push_back(std::move(configuration));
  return static_cast<std::uint32_t>(all.size());
}

bool Reader::is_like_before(const Event& event) {
  const auto [found, first] = like_.try_emplace(like(event), found_.events.size());
  if (first) return false;
  Event& before = found_.events[found->second];
  const TimeUs most = found_.events.size() > kMostEvents / 2 ? 60 * kMostSpanUs : kMostSpanUs;
  const bool near = event.time_us >= before.until_us && event.time_us - before.until_us <= kMostApartUs &&
                    event.time_us - before.time_us <= most;
  if (!near) {
    found->second = found_.events.size();
    return false;
  }
  before.until_us = event.time_us;
  before.duration_us = std::max(before.duration_us, event.duration_us);
  before.log = event.log;
  ++before.times;
  return true;
}

bool Reader::keep_event(std::uint32_t process, bool guessed, TimeUs time_us) {
  ++found_.events_read;
  ++found_.by_dialect[static_cast<std::size_t>(record_.dialect)];
  const Saying& saying = reading_.saying;
  Event event;
  event.time_us = event.until_us = time_us;
  event.term = saying.term;
  event.other_term = saying.other_term;
  event.log = saying.log;
  event.content = number_of_content(saying.content);
  event.other_log = saying.other_log;
  event.duration_us = saying.duration_us;
  event.process = process;
  event.peer = found_.names.id(saying.peer);
  event.leader = found_.names.id(saying.leader);
  event.detail = found_.names.id(saying.detail);
  event.sign = found_.signs.id(saying.sign);
  event.of_client = saying.of_client;
  event.has_time = record_.stamp.has_value();
  event.place = {file_, waiting_line_};
  event.precision_us = record_.stamp ? record_.stamp->precision_us : 1;
  event.kind = saying.kind;
  event.reason = saying.reason;
  event.pre_vote = saying.pre_vote;
  event.out_of_date = saying.out_of_date;
  event.guessed = guessed;
  const bool flood = is_flood(event.kind) && !is_entry(event);
  if (flood && is_like_before(event)) return false;
  const bool full = found_.events.size() >= kMostEvents ||
                    (found_.events.size() >= kMostEvents * 3 / 4 && !is_vital(event.kind));
  if (full) {
    ++found_.dropped;
    if (flood) like_.erase(like(event));
    return false;
  }
  event.configuration = keep_configuration();
  // Entries may use only half of the space, so that rare events can keep their texts.
  const bool room = !is_entry(event) || found_.texts.size() < kMostTextBytes / 2;
  event.text = room ? keep_text(whole_message()) : 0;
  found_.events.push_back(event);
  if (event.kind != Kind::Started) ++found_.processes[process].events;
  return true;
}

}  // namespace raftarium::logs

#include "logs/merge/source.h"

#include <algorithm>
#include <cstdlib>

#include "logs/merge/members.h"

namespace raftarium::logs {

namespace {

constexpr int kMaxReturns = 5;        // if members' logs are appended to each other rather than mixed
constexpr TimeUs kPauseUs = 500'000;  // a silence that separates the runs of a program
constexpr TimeUs kFirstWordsUs = 2'000'000;  // how long a program may write before the line about its start
constexpr TimeUs kLongestCopyUs = 600 * kSecondUs;  // ends a run on a copy whose last lines were left out
constexpr std::size_t kMaxUnrefined = 10'000;
constexpr std::size_t kMaxSentenceBytes = 300;

template <class... Kinds>
bool says(const Reading& reading, Kinds... kinds) {
  return reading.is_event && is_one_of(reading.saying.kind, kinds...);
}

// Whether the program's Raft part wrote the line, according to its logger or source file.
bool is_of_raft(const Record& record) {
  const std::string_view part = record.logger.empty() ? up_to(record.fields.get("caller"), "/")
                                                      : record.logger.substr(record.logger.rfind('.') + 1);
  return part == "raft" || part == "rafthttp";
}

}  // namespace

bool Source::is_of_copy(Record& record, const Reading& reading) {
  const bool starts = says(reading, Kind::Started);
  if (reading.begins_copy) {
    const bool is_new = !copy_;
    copy_ = {record.stamp, starts};
    if (!is_new || !record.stamp) return true;
    time_of(*record.stamp);
    if (end_at_pause()) last_us_ = before_pause_us_;
    return true;
  }
  if (!copy_) return false;
  const bool is_timed = copy_->since && copy_->since->has_zone && record.stamp && record.stamp->has_zone;
  const TimeUs since_us = is_timed ? record.stamp->time_us - copy_->since->time_us : 0;
  const bool is_real = starts && std::exchange(copy_->has_started, true);
  if (reading.ends_copy || is_real || since_us < -kSecondUs || since_us > kLongestCopyUs) copy_.reset();
  return copy_ && !says(reading, Kind::Failed, Kind::RefusedStart, Kind::Alarm);
}

Event Source::add(Record& record, const Reading& reading, Place place) {
  Event line;
  line.place = place_ = place;
  line.has_time = record.stamp.has_value();
  line.in_seconds = has_whole_seconds(record);
  line.time_us = line.until_us =
      line.has_time ? time_of(*record.stamp) : (last_us_ += reading.is_event ? 1 : 0);
  if (line.has_time) line.precision_us = record.stamp->precision_us;
  if (reading.known && is_built_on(reading.product, product_)) product_ = reading.product;
  // In the formats for any program, all lines contain the same words.
  const bool is_named = is_generic(record.dialect);
  const bool was_searched = word_.is_found();
  if (!is_named) word_.add(record.message, is_of_raft(record));
  if (word_.is_found() != was_searched) {
    for (const std::uint32_t one : all_) found_.processes[one].searched = !was_searched;
  }
  const Names::Id id = own_id(reading);
  const Names::Id group = found_.names.id(reading.saying.group);
  const bool is_new = current_ == kNobody || says(reading, Kind::Started, Kind::Restored) ||
                      ((id != 0 || group != 0) && !by_id_.contains({group, id}));
  const bool has_name = group != 0 || reading.saying.group.empty();
  if (!has_name || (is_new && found_.processes.size() >= kMaxProcesses)) return line;
  line.process = group != 0 ? writer_in(group, reading, id, is_named) : writer(reading, id);
  if (id == 0 && group == 0) {
    line.guessed = !follow_address(reading);
    line.process = current_;
  }
  Process& process = found_.processes[line.process];
  note_line(process, record, reading, line);
  if (process.host != kNobody) note_line(found_.processes[process.host], record, reading, line);
  return line;
}

void Source::note_line(Process& process, const Record& record, const Reading& reading, const Event& line) {
  if (process.dialect == Dialect::Unknown) process.dialect = record.dialect;
  // A line that was understood shows the product better than one that was not.
  if (!is_built_on(process.product, product_)) process.product = product_;
  if (is_built_on(reading.product, process.product)) process.product = reading.product;
  if (process.store == 0) process.store = found_.names.id(reading.settings.store);
  if (!reading.settings.store.empty() && reading.settings.store != found_.names.text(process.store))
    process.has_several_stores = true;
  process.has_times = process.has_times || line.has_time;
  process.has_zone = zone_us_.has_value();
  auto& sentences = process.sentences;
  if (sentences.back() == 0) {
    const std::uint64_t sentence = sentence_in(record.message.substr(0, kMaxSentenceBytes));
    *std::ranges::find_if(sentences, [&](auto one) { return one == 0 || one == sentence; }) = sentence;
  }
  if (process.lines++ == 0) process.first_us = line.time_us;
  // If lines of several members alternate, the guessed member is uncertain.
  if (!line.guessed || !process.mixed || process.lines == 1) process.last_us = line.time_us;
}

void Source::note_event() {
  const std::size_t at = found_.events.size() - 1;
  const Event& event = found_.events[at];
  if (event.precision_us > kCoarseUs && coarse_.size() < kMaxUnrefined) coarse_.push_back(at);
  // A banner such as "==> Vault server started!" precedes its lines. Other lines without a time follow theirs,
  // unless they follow a banner.
  const bool is_banner = event.is(Kind::Started, Kind::Stopping) ||
                         (!early_.empty() && found_.events[early_.back()].process == event.process);
  if (event.has_time || (last_us_ >= kSecondUs && !is_banner)) return;
  std::erase_if(early_, [&](std::size_t one) { return found_.events[one].process != event.process; });
  if (early_.size() < kMaxUnrefined) early_.push_back(at);
}

// Lines without a zone are in the zone of the other lines, even those that were read before it was known.
void Source::set_zone(TimeUs zone_us) {
  if (std::exchange(zone_us_, zone_us) || last_us_ < kSecondUs) return;
  last_us_ -= zone_us;
  for (const std::uint32_t one : all_) {
    found_.processes[one].move(-zone_us);
    found_.processes[one].has_zone = true;
  }
  for (std::size_t at = first_event_; at < found_.events.size(); ++at) {
    Event& event = found_.events[at];
    if (std::ranges::binary_search(all_, event.process)) event.move(-zone_us);
  }
}

TimeUs Source::time_of(Stamp& stamp) {
  if (stamp.has_zone) set_zone(kSecondUs * 60 * stamp.zone_minutes);
  // A missing date or year is that of the line before.
  const TimeUs before_us = last_us_ + (stamp.has_zone ? 0 : zone_us_.value_or(0));
  if (!stamp.has_date) {
    stamp.time_us = on_day_of(stamp.time_us, last_us_ < kSecondUs ? kNoDateUs + kDayUs / 2 : before_us);
  } else if (!stamp.has_year && is_date_known(last_us_)) {
    stamp.time_us = in_year_of(stamp.time_us, before_us);
  }
  if (!stamp.has_zone) stamp.time_us -= zone_us_.value_or(0);
  for (const std::size_t at : std::exchange(early_, {})) {
    Event& event = found_.events[at];
    Process& process = found_.processes[event.process];
    if (process.first_us < kSecondUs || process.first_us == event.time_us) process.first_us = stamp.time_us;
    last_us_ = event.time_us = event.until_us = stamp.time_us;
  }
  // A time in seconds is limited by the times of the neighbouring lines.
  if (stamp.precision_us > kCoarseUs) {
    const TimeUs end_us = stamp.time_us + stamp.precision_us;
    if (last_us_ > stamp.time_us && last_us_ < end_us) stamp.time_us = last_us_;
    stamp.precision_us = static_cast<std::int32_t>(end_us - stamp.time_us);
  } else {
    for (const std::size_t at : std::exchange(coarse_, {})) {
      Event& event = found_.events[at];
      const TimeUs between_us = stamp.time_us - event.time_us;
      if (between_us >= 0 && between_us < event.precision_us)
        event.precision_us = static_cast<std::int32_t>(between_us) + 1;
    }
  }
  if (last_us_ > 0 && std::abs(stamp.time_us - last_us_) > kPauseUs) {
    before_pause_us_ = last_us_;
    after_pause_us_ = stamp.time_us;
  }
  return last_us_ = stamp.time_us;
}

// Returns the id of the member that wrote the line: from the line itself, or by a name that occurred with an id before.
// If there is only one member so far, its name is not enough, because a new member may have taken it over.
Names::Id Source::own_id(const Reading& reading) {
  Names::Id id = found_.names.id(reading.saying.self);
  Names::Id name = 0;
  for (const Introduction& introduction : reading.introductions) {
    if (introduction.of_self && id == 0) id = found_.names.id(introduction.id);
    if (introduction.of_self && name == 0) name = found_.names.id(introduction.name);
  }
  if (name == 0) return id;
  if (id != 0) return id_of_name_[name] = id;
  return returns_ > kMaxReturns ? id_of_name_[name] : 0;
}

std::uint32_t Source::add_process() {
  Process& process = found_.processes.emplace_back();
  process.label = label_;
  process.part = part_;
  process.first = place_;
  process.mixed = returns_ > kMaxReturns;
  process.searched = word_.is_found();
  return all_.emplace_back(static_cast<std::uint32_t>(found_.processes.size() - 1));
}

// If there was a pause shortly before a start, the current process ended there. The first lines of the new one may
// precede the line about its start.
bool Source::end_at_pause() {
  const TimeUs speaks_us = last_us_ - after_pause_us_;
  const bool after_pause = speaks_us >= 0 && speaks_us < kFirstWordsUs && before_pause_us_ > 0;
  if (current_ == kNobody || !after_pause || returns_ > kMaxReturns) return false;
  current().last_us = before_pause_us_;
  return true;
}

void Source::begin_anew() {
  end_at_pause();
  current_ = add_process();
}

void Source::identify(Names::Id id) {
  current().id = id;
  if (id != 0) by_id_[{0, id}] = current_;
}

void Source::come_back_to(std::uint32_t process) {
  current_ = process;
  if (++returns_ != kMaxReturns + 1) return;
  for (const std::uint32_t one : all_) found_.processes[one].mixed = true;
}

// hashicorp/raft tells its role with its address instead of its id. Returns whether the line is of this kind.
bool Source::follow_address(const Reading& reading) {
  const Introduction* own = first_of(
      reading.introductions, [](const Introduction& one) { return one.of_self && !one.address.empty(); });
  if (own == nullptr || is_anywhere(own->address)) return false;
  const Names::Id address = found_.names.id(own->address);
  const bool is_role = says(reading, Kind::Follower, Kind::Candidate, Kind::Leader);
  const auto known = by_address_.find(address);
  // Other lines may give the same member another address, such as its name in DNS.
  if (is_role && current().address != 0 && current().address != address) {
    if (known == by_address_.end()) {
      if (with_role_ == current_ && found_.processes.size() < kMaxProcesses) current_ = add_process();
    } else if (found_.processes[known->second].address != current().address) {
      come_back_to(known->second);
    }
  }
  by_address_[address] = current_;
  if (is_role) with_role_ = current_;
  return is_role;
}

std::uint32_t Source::writer(const Reading& reading, Names::Id id) {
  const bool starts = says(reading, Kind::Started);
  // The first lines of a process may precede the one about its start.
  if (current_ == kNobody || (starts && (current().restored || current().id != 0 || current().events > 0)))
    begin_anew();
  if (id != 0 && current().id != id) {
    const auto known = by_id_.find({0, id});
    if (current().id == 0 || known == by_id_.end()) {
      if (current().id != 0) current_ = add_process();
      identify(id);
    } else {
      come_back_to(known->second);
    }
  }
  current().begins = current().begins || starts;
  current().says_begin = current().says_begin || (starts && id != 0);
  if (says(reading, Kind::Restored) && std::exchange(current().restored, true)) {
    // Raft starts again without a line about the program's start. Vault does this whenever it is unsealed.
    const Process before = current();
    const bool is_same = id == 0 && before.begins && !before.mixed && by_id_.size() <= 1;
    begin_anew();
    identify(is_same ? before.id : id);
    current().name = is_same ? before.name : 0;
    current().address = is_same ? before.address : 0;
    current().restored = true;
  }
  return current_;
}

// A program with many groups has one process as their host, and one more for each group. `is_named`: the host has the
// same id as its groups' members.
std::uint32_t Source::writer_in(Names::Id group, const Reading& reading, Names::Id id, bool is_named) {
  if (current_ == kNobody && !is_named) current_ = add_process();
  const auto named = by_id_.find({0, id});
  const std::uint32_t host = !is_named ? current_ : named != by_id_.end() ? named->second : kNobody;
  // Some lines name only the group.
  auto known = id == 0 ? by_id_.lower_bound({group, 0}) : by_id_.find({group, id});
  if (known == by_id_.end()) known = by_id_.find({group, 0});
  std::uint32_t index = kNobody;
  if (known != by_id_.end() && known->first.first == group) {
    const Process& before = found_.processes[known->second];
    const bool again = before.host != host || (says(reading, Kind::Started) && before.events > 0) ||
                       (says(reading, Kind::Restored) && before.restored);
    if (!again) index = known->second;
    if (id == 0) id = before.id;
    if (known->first.second != id) by_id_.erase(known);
  }
  if (index == kNobody) index = add_process();
  Process& process = found_.processes[by_id_[{group, id}] = index];
  process.id = id;
  process.group = group;
  process.host = host;
  process.begins = process.says_begin = process.begins || says(reading, Kind::Started);
  process.restored = process.restored || says(reading, Kind::Restored);
  return index;
}

}  // namespace raftarium::logs

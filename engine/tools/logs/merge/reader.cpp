#include "logs/merge/reader.h"

#include <algorithm>

#include "base/encoding.h"
#include "logs/lines/tables.h"
#include "logs/lines/understand.h"

namespace raftarium::logs {

void Reader::begin_text(const std::string& name) {
  end_text();  // a growing log's last line may still be waiting for its rest
  found_.files.push_back(name);
  found_.newest_first.push_back(false);
  texts_.push_back({Joiner(only_, [this](const WholeLine& line) { read(line); })});
  file_ = static_cast<std::uint32_t>(texts_.size());
}

void Reader::line(std::string_view text, std::uint64_t number) {
  ++found_.lines;
  found_.bytes += text.size() + 1;
  texts_[file_ - 1].joiner.add(text, number);
}

void Reader::end_text() {
  if (file_ == 0) return;
  texts_[file_ - 1].joiner.settle();
  found_.newest_first[file_ - 1] = texts_[file_ - 1].joiner.is_newest_first();
  // On a page that people wrote, lines that are no log are expected.
  if (texts_[file_ - 1].joiner.has_prose()) found_.unread = unread_before_;
  unread_before_ = found_.unread;
}

void Reader::go_on(std::uint32_t file) {
  if (file != file_) end_text();
  file_ = file;
}

void Reader::read(const WholeLine& line) {
  if (only_ && found_.events.empty() && understand_line(line.text, std::nullopt, record_, reading_) &&
      reading_.is_event && record_.dialect != *only_)
    found_.otherwise = record_.dialect;
  const bool known =
      understand_line(line.is_command ? std::string_view() : line.text, only_, record_, reading_);
  PrefixClocks& clocks = texts_[file_ - 1].joiner.clocks();
  clocks.learn(record_, true);
  clocks.adjust(record_);
  if (!known && is_exception(record_.logger) &&
      quote_exception(std::string(record_.logger).append(": ").append(record_.message), line.number - 1))
    return;
  if (!products()[reading_.product].is_read) {
    found_.foreign = reading_.product;
    templates_.add(line, file_, record_, reading_, false);
    return;
  }
  if (reading_.is_event && repeats_panic()) {
    templates_.add(line, file_, record_, reading_, true);
    return;
  }
  // A source changes the stamp, so the line is counted first.
  Source* const writer = known || record_.stamp ? &source_of(line) : nullptr;
  const bool is_counted =
      templates_.add(line, file_, record_, reading_, writer != nullptr && writer->is_in_copy());
  if (line.is_cut || record_.is_cut) {
    ++found_.cut;
  } else if (!known && !is_counted && !line.is_command) {
    keep_unread(line);
  }
  if (writer == nullptr) return;
  if (record_.stamp) note_zone(*record_.stamp);
  Source& source = *writer;
  if (source.is_of_copy(record_, reading_)) return;
  const bool is_loose = line.is_loose && !record_.stamp;
  if (is_loose && !source.has_begun() && !reading_.is_event) return;
  Event event = source.add(record_, reading_, {file_, line.number});
  if (event.process == kNobody) {
    found_.dropped += reading_.is_event ? 1 : 0;
    return;
  }
  event.is_loose = is_loose;
  introduce(found_.processes[event.process]);
  if (!reading_.is_event || !refine_by_role(event.process)) return;
  if (reading_.peers.empty()) reading_.peers.push_back(reading_.saying.peer);
  for (const std::string_view peer : reading_.peers) {
    reading_.saying.peer = peer;
    if (buffer_.keep(event, record_, reading_)) source.note_event();
  }
  if (const std::string_view next = up_to(line.continuation, "\n"); is_exception(next))
    quote_exception(next, line.number);
}

// Adds an exception to the text of the known failure in that line. Returns false if the line has none.
bool Reader::quote_exception(std::string_view exception, std::uint32_t line) {
  if (found_.events.empty()) return false;
  Event& event = found_.events.back();
  if (event.place != Place{file_, line} || !event.is(Kind::Failed, Kind::RefusedStart) || event.sign == 0 ||
      found_.texts.size() + 2 * EventBuffer::kMaxQuoted > EventBuffer::kMaxTextBytes)
    return false;
  event.text = found_.keep_text(std::string(found_.text(event))
                                    .append(" | ")
                                    .append(base::beginning(exception, EventBuffer::kMaxQuoted)));
  return true;
}

// After a line of the level "panic", Go prints its message again, but without the error that explains it.
bool Reader::repeats_panic() {
  std::string& panic = texts_[file_ - 1].panic;
  const bool repeats = !panic.empty() && record_.message == panic;
  panic = record_.fields.get("level") == "panic" ? "panic: " + std::string(record_.message) : "";
  return repeats;
}

void Reader::keep_unread(const WholeLine& line) {
  // In the format for any program, an event may be misspelt or lack its member. Raftarium's own events are numbered.
  // Without a member, the object looks like a collector's, whose field "event" has the line.
  constexpr std::size_t kMaxNameBytes = 20;
  const bool is_bare = record_.stamp && record_.body.size() < kMaxNameBytes;
  const std::string_view event = is_bare ? record_.body : record_.fields.get("event");
  const bool is_mistake =
      record_.dialect == Dialect::Own ? !number_in(event) : kind_named(event).has_value();
  const bool of_raft = is_mistake || record_.logger == "raft" || record_.logger.ends_with(".raft");
  if (!of_raft && record_.stamp) return;
  Unread& unread = of_raft ? found_.unread_raft : found_.unread;
  if (unread.lines++ > 0) return;
  unread.example = {file_, line.number};
  unread.text = base::beginning(line.text, EventBuffer::kMaxQuoted);
}

// The logs have one zone if nine of ten lines agree, because a collector may date a few lines in its own zone.
void Reader::note_zone(const Stamp& stamp) {
  found_.has_times = true;
  found_.has_fractions = found_.has_fractions || !has_whole_seconds(record_);
  if (!stamp.has_zone) return;
  ++zones_[kSecondUs * 60 * stamp.zone_minutes];
  std::uint64_t all = 0;
  std::pair<std::uint64_t, TimeUs> most;
  for (const auto& [zone_us, lines] : zones_) {
    all += lines;
    most = std::max(most, std::pair(lines, zone_us));
  }
  found_.has_several_zones = most.first * 10 < all * 9;
  found_.zone_us = found_.has_several_zones ? 0 : most.second;
}

Source& Reader::source_of(const WholeLine& line) {
  Text& text = texts_[file_ - 1];
  if (std::exchange(text.part, line.part) != line.part) text.sources.clear();
  const Names::Id label = found_.names.id(record_.label.empty() ? line.caption : record_.label);
  std::list<Source>& sources = text.sources[label];
  const ProductId product = reading_.known ? reading_.product : ProductId{0};
  const auto fits = std::ranges::find_if(sources, [&](const Source& source) {
    return is_built_on(source.product(), product) || is_built_on(product, source.product());
  });
  if (fits == sources.end()) return sources.emplace_front(found_, label, line.part);
  sources.splice(sources.begin(), sources, fits);
  return sources.front();
}

void Reader::introduce(Process& process) {
  constexpr std::uint64_t kFirstLines = 50;
  const auto fill = [](auto& field, auto value) {
    if (field == 0) field = value;
  };
  fill(process.heartbeat_us, reading_.settings.heartbeat_us);
  fill(process.election_us, reading_.settings.election_us);
  fill(process.version, found_.names.id(reading_.settings.version));
  fill(process.cluster, found_.names.id(reading_.settings.cluster));
  if (reading_.settings.pre_vote) process.pre_vote = reading_.settings.pre_vote;
  const bool is_early = process.name == 0 && process.restored && process.lines <= kFirstLines;
  for (const Introduction& introduction : reading_.introductions) {
    const AliasRecord one{found_.names.id(introduction.id), found_.names.id(introduction.name),
                          found_.names.id(introduction.address)};
    if (introduction.of_self || (introduction.of_self_if_first && is_early)) {
      fill(process.id, one.id);
      fill(process.name, one.name);
      fill(process.address, one.address);
      if (one.id == 0 || (one.name == 0 && one.address == 0)) continue;
    }
    if (aliases_.size() < Names::kMost && aliases_.insert(one).second) found_.aliases.push_back(one);
  }
}

// Some lines depend on the ones before. Returns false if the line is no event after all.
bool Reader::refine_by_role(std::uint32_t index) {
  roles_.resize(found_.processes.size());
  Role& role = roles_[index];
  Process& process = found_.processes[index];
  Saying& saying = reading_.saying;
  // With PreVote, a candidate logs the next term before the pre-vote. There is no pre-vote after a transfer.
  if (process.pre_vote.value_or(false) && saying.term_is_next && saying.term > 0) {
    role.next_term = saying.term--;
    saying.kind = Kind::PreCandidate;
  }
  if (saying.kind == Kind::Leader && saying.term == 0) saying.term = role.next_term;
  if (is_one_of(saying.kind, Kind::Leader, Kind::Follower, Kind::Candidate))
    role.leads = saying.kind == Kind::Leader;
  // All servers of Consul and Nomad name the new leader, so the leader names itself.
  if (!saying.may_name_self || !role.leads) return true;
  if (process.name == 0) process.name = found_.names.id(saying.peer);
  return false;
}

}  // namespace raftarium::logs

#include "logs/lines/understand.h"

#include <algorithm>
#include <string>

#include "base/encoding.h"
#include "logs/lines/rows.h"

namespace raftarium::logs {

namespace {

constexpr int kMaxMessagePrefixes = 3;

// PD writes etcd's messages in TiKV's form, so these two dialects mix.
bool may_write(const Product& product, Dialect form) {
  if (product.dialect == Dialect::Unknown || form == Dialect::Unknown) return true;
  return (product.dialect == Dialect::Hashicorp) == (form == Dialect::Hashicorp);
}

// Whether a person may have written the line: it has no time, level or logger, and does not begin like an error.
bool may_be_sentence(std::string_view line, const Record& record) {
  const auto opens = [&](std::string_view opening) { return begins_with(record.message, opening); };
  return record.message.size() == trimmed(line).size() && !any_of(word_list("error_openings").words, opens);
}

TimeUs microseconds_in(std::string_view text) {
  if (text.empty()) return 0;
  if (const auto ns = number_in(text)) return static_cast<TimeUs>(*ns / 1000);  // as Go writes them in JSON
  return duration_in(text).value_or(0);
}

// Reads "1261494130475480991 4158118007251786778" or "1, 2".
void read_id_list(std::string_view text, bool as_hex, Fields& fields, std::vector<std::string_view>& ids) {
  for (Scan scan(text); !scan.done();) {
    std::string_view id = scan.take_word();
    if (as_hex) id = fields.hold(base::hex(number_in(id).value_or(0)));
    if (as_hex) id.remove_prefix(std::min(id.find_first_not_of('0'), id.size()));
    if (!id.empty()) ids.push_back(id);
  }
}

// Reads "[{Suffrage:Voter ID:a Address:10.0.0.1:8300} {Suffrage:Nonvoter …}]".
void read_server_list(std::string_view text, Reading& reading) {
  for (Scan scan(text); scan.take_until("{suffrage:");) {
    const bool voter = scan.take("voter");
    if (!scan.take_until("id:")) return;
    const std::string_view id = scan.take_word();
    if (!scan.take_until("address:")) return;
    (voter ? reading.voters : reading.learners).push_back(id);
    reading.introductions.push_back({false, id, {}, up_to(scan.rest(), "} ")});
  }
}

// Reads KRaft's "1=GRANTED, 2=UNRECORDED" or "1=VoterState(replicaKey=ReplicaKey(id=1, …), state=GRANTED), …".
void read_vote_list(std::string_view text, Reading& reading) {
  for (const std::string_view part : split(text, ", ")) {
    const auto [key, value] = split_at(part, '=');
    if (number_in(key)) reading.voters.push_back(key);
    if (value.starts_with("UNRECORDED") && !reading.voters.empty())
      reading.silent.push_back(reading.voters.back());
  }
}

// Reads "n1=http://10.0.0.1:2380,n2=http://10.0.0.2:2380".
void read_member_list(std::string_view list, Reading& reading) {
  for (const std::string_view one : split(list, ",")) {
    const auto [name, url] = split_at(one, '=');
    if (name != one) reading.introductions.push_back({false, {}, name, address_in(url)});
  }
}

// Finds addresses in "read tcp 10.0.0.1:50212->10.0.0.2:2380: i/o timeout" and "dial tcp 10.0.0.2:2380: …". A fragment
// may have them nowhere else. The servers of a cluster use the same port, unless they share a machine.
void introduce_ends(std::string_view error, Fields& fields, Reading& reading) {
  Scan scan(error);
  if (!scan.take_until(" tcp ")) return;
  const std::string_view ends = scan.take_word();
  const std::size_t arrow = ends.find("->");
  const std::string_view there = arrow == kNone ? ends : ends.substr(arrow + 2);
  const std::string_view here = arrow == kNone ? std::string_view() : ends.substr(0, arrow);
  // The server's port is the lower one, because systems assign high ports to clients.
  constexpr std::uint64_t kFirstAssigned = 32'768;
  const auto port_of = [&](std::string_view address) {
    const std::size_t colon = address.rfind(':');
    return colon == kNone ? kFirstAssigned : number_in(address.substr(colon + 1)).value_or(kFirstAssigned);
  };
  const std::uint64_t port = std::min(port_of(here), port_of(there));
  if (port >= kFirstAssigned) return;
  if (port == port_of(there)) reading.introductions.push_back({false, reading.saying.peer, {}, there});
  const std::string_view host = here.substr(0, here.rfind(':'));
  if (host.empty() || host == there.substr(0, there.rfind(':'))) return;
  reading.introductions.push_back(
      {true, {}, {}, fields.hold(std::string(host) + ':' + std::to_string(port))});
}

// In the format for any program, all fields but the time, the member and the event are optional.
Level level_if_incomplete(const Saying& saying) {
  const bool lacks_peer = saying.is(Kind::PeerDown) && saying.peer.empty();
  const bool lacks_reason = saying.is(Kind::Alarm) && saying.reason == Reason::None;
  if ((lacks_peer || lacks_reason) && saying.sign.empty()) return Level::Error;
  const bool lacks_duration = saying.is(Kind::SlowApply, Kind::LateHeartbeat) && saying.duration_us == 0;
  const bool lacks_sign = saying.is(Kind::Sign) && saying.sign.empty() && saying.reason == Reason::None;
  const bool lacks_receiver = saying.is(Kind::Overloaded) && saying.peer.empty();
  return lacks_duration || lacks_sign || lacks_receiver ? Level::Warning : Level::Unknown;
}

// Matches one record against the tables.
class LineMatcher {
 public:
  LineMatcher(Record& record, Reading& reading) : record_(record), reading_(reading) {}

  // In a sentence, only rows that match from its first word on count, because it may quote a message.
  void read(bool is_sentence) {
    is_sentence_ = is_sentence;
    const Dialect form = record_.dialect;
    for (const std::string_view name :
         {record_.source.substr(std::min(record_.source.rfind('.'), record_.source.size())), record_.logger,
          record_.fields.get("caller"), record_.program}) {
      if (reading_.product == 0) reading_.product = product_of(name);
    }
    std::string_view text = record_.message;
    message_ = find(tables_.messages, text);
    for (int i = 0; i < kMaxMessagePrefixes && message_ != nullptr && has(Slot::Rest); ++i) {
      text = values_[Slot::Rest];
      values_.forget(Slot::Rest);
      message_ = find(tables_.messages, text);
    }
    if (message_ != nullptr) read_all(message_->fields);
    read_all(tables_.fields[message_ != nullptr ? message_->product : reading_.product]);
    if (message_ == nullptr) values_.offer(Slot::Error, record_.fields.get("error", "err"));
    if (message_ == nullptr) values_.offer(Slot::Error, text);
    read_error(values_[Slot::Error]);
    reading_.passes_on_error = message_ != nullptr && has(Slot::Error);
    const Product& product = tables_.products[reading_.product];
    // A product's fatal line ends its process, even if no row knows the words. A source in Go alone does not show the
    // product, because clients such as TiDB write the same form.
    const bool is_sure = reading_.product != 0 && (message_ != nullptr || !record_.source.ends_with(".go"));
    const bool is_stack = !product.stack_mark.empty() && text.starts_with(product.stack_mark);
    const bool is_fatal = is_sure && !is_stack && is_one_of(record_.fields.get("level"), "fatal", "panic");
    reading_.known = (message_ != nullptr || error_ != nullptr || is_fatal) &&
                     (product.is_read || reading_.product == 0);
    if (reading_.known) {
      // Other programs use etcd's core too, but only etcd writes it in this form.
      if (product.is_library && form == Dialect::Etcd) reading_.product = product_named("etcd");
      if (form == Dialect::Unknown) record_.dialect = product.dialect;
      tell_event();
      if (is_fatal && !reading_.is_event) reading_.say(Kind::Failed).reason = Reason::Panic;
      tell_members();
      tell_settings();
      reading_.begins_copy = is(RowMark::BeginsCopy);
      reading_.ends_copy = is(RowMark::EndsCopy);
    }
    reading_.saying.self = values_[Slot::Self];
    const bool is_of_machine = message_ != nullptr && message_->is(RowMark::OfMachine);
    reading_.saying.group =
        (reading_.known || has(Slot::Self)) && !is_of_machine ? values_[Slot::Group] : "";
    reading_.settings.cluster = values_[Slot::Cluster];
  }

  Reason reason_of(std::string_view error) {
    const MessageRow* row = find(tables_.errors, error);
    return row != nullptr ? row->reason : Reason::None;
  }

 private:
  // Looks up "agent.server.raft", then "agent.server", then "agent".
  ProductId product_of(std::string_view name) const {
    while (!name.empty()) {
      const auto found = tables_.loggers.find(name);
      if (found != tables_.loggers.end() && may_write(tables_.products[found->second], record_.dialect))
        return found->second;
      const std::size_t cut = std::min(name.find('/'), name.rfind('.'));
      name = name.substr(0, cut == kNone ? 0 : cut);
    }
    return 0;
  }

  bool read_field(const FieldRule& rule) {
    std::string_view text;
    for (std::size_t i = 0; i < rule.names.size() && text.empty(); ++i)
      text = record_.fields.get(rule.names[i]);
    const auto fits = [&](const Pattern& pattern) { return pattern.fits(text, values_); };
    return !text.empty() && any_of(rule.patterns, fits);
  }
  void read_all(const std::vector<FieldRule>& rules) {
    for (const FieldRule& rule : rules) read_field(rule);
  }

  // Returns the first row that fits, or null.
  const MessageRow* find(const RowList& list, std::string_view text) {
    PatternIndex::Candidates candidates;
    const std::size_t count = list.index.look_up(text, candidates);
    for (std::size_t i = 0; i < count; ++i) {
      const auto [pattern, row] = list.choices[candidates[i]];
      if (!may_write(tables_.products[row->product], record_.dialect) ||
          (is_sentence_ && pattern->floats()))
        continue;
      const Values::Filled before = values_.filled();
      const auto holds = [&](const FieldRule& rule) { return read_field(rule); };
      if (!pattern->fits(text, values_) || !all_of(row->conditions, holds)) {
        values_.go_back(before);
        continue;
      }
      reading_.rows.emplace_back(row->place);
      const bool is_vague = reading_.product == 0 || tables_.products[reading_.product].is_library;
      if (is_vague && row->product != 0 && (&list == &tables_.messages || row->event))
        reading_.product = row->product;
      return row;
    }
    return nullptr;
  }

  // An error explains its message. Without a message, it counts only as an event of a known product.
  void read_error(std::string_view text) {
    if (!text.empty()) error_ = find(tables_.errors, text);
    reading_.has_error_words = error_ != nullptr;
    if (error_ == nullptr || message_ != nullptr) return;
    if (!error_->event || (reading_.product == 0 && !error_->is(RowMark::Anywhere))) error_ = nullptr;
  }

  bool is(RowMark mark) const {
    return (message_ != nullptr && message_->is(mark)) ||
           (error_ != nullptr && error_->is(mark) && row_of_event() == error_);
  }
  const MessageRow* row_of_event() const {
    if (error_ == nullptr) return message_;
    return message_ == nullptr || !message_->event || error_->is(RowMark::Overrides) ? error_ : message_;
  }
  std::uint64_t number(Slot slot) const { return number_in(values_[slot]).value_or(0); }
  bool has(Slot slot) const { return !values_[slot].empty(); }

  bool error_has(std::string_view list) const {
    return any_of(word_list(list).words,
                  [&](std::string_view words) { return has_word(values_[Slot::Error], words); });
  }

  // Whether the error may have come in a reply, so that it says nothing about the writer's machine. An error while
  // connecting is the writer's own, unless a server met it when it forwarded the request.
  bool is_relayed() const {
    if (error_ == nullptr) return false;
    const bool of_machine = error_->is(RowMark::OfMachine);
    const bool of_connection = error_->reason >= Reason::Unresolved && error_->reason <= Reason::NotTls;
    if ((of_machine || of_connection) && error_has("of_forwarded_calls")) return true;
    return of_machine && !error_has("of_dialing") && (is(RowMark::CallsPeer) || error_has("of_calls"));
  }

  void tell_relayed_error(Saying& saying) const {
    if (row_of_event() == message_ && saying.is(Kind::Failed, Kind::RefusedStart)) {
      saying.reason = message_->reason;
      saying.sign = message_->sign;
      return;
    }
    saying.kind = Kind::Sign;
    saying.reason = Reason::Relayed;
    saying.of_client = saying.of_client || message_ == nullptr;
  }

  void tell_event() {
    if (row_of_event() == nullptr || !row_of_event()->event || (is(RowMark::NeedsTime) && !record_.stamp))
      return;
    const MessageRow& row = *row_of_event();
    Saying& saying = reading_.say(*row.event);
    saying.reason = row.reason;
    saying.sign = row.sign;
    if (error_ != nullptr) {
      const bool says_more =
          row.reason == Reason::None || (error_->event == row.event && error_->reason != Reason::None);
      if (says_more) saying.reason = error_->reason;
      if (!error_->sign.empty()) saying.sign = error_->sign;
    }
    if (saying.is(Kind::PeerDown) && saying.reason == Reason::None && error_ == nullptr && has(Slot::Error))
      tell_unknown_error(saying);
    // Only in hashicorp/raft can an address stand for an id.
    const bool by_address = !has(Slot::Peer) && record_.dialect == Dialect::Hashicorp;
    saying.peer = values_[by_address ? Slot::PeerAddress : Slot::Peer];
    // etcd raises an alarm for the member 0 if it cannot tell which one is meant.
    if (saying.is(Kind::Alarm, Kind::AlarmCleared) && saying.peer == "0") saying.peer = {};
    saying.leader = values_[has(Slot::Leader) ? Slot::Leader : Slot::LeaderAddress];
    saying.detail = values_[Slot::Detail];
    saying.term = number(Slot::Term);
    saying.other_term = number(Slot::OtherTerm);
    saying.log = {number(Slot::LogTerm), number(Slot::Index)};
    saying.other_log_term = number(Slot::OtherLogTerm);
    saying.other_index = number(Slot::OtherIndex);
    saying.duration_us = microseconds_in(values_[Slot::Duration]);
    saying.pre_vote = is(RowMark::PreVote) || has(Slot::Vote);
    saying.out_of_date = is(RowMark::OutOfDate);
    saying.of_client = is(RowMark::OfClient);
    saying.term_is_next = is(RowMark::TermIsNext);
    saying.may_name_self = is(RowMark::MayNameSelf);
    if (is_relayed()) tell_relayed_error(saying);
    // A refusal that names both logs has one of two reasons (§5.4.1).
    if (saying.kind == Kind::RefusedVote && saying.reason == Reason::None && has(Slot::OtherIndex)) {
      const bool older = std::pair(saying.other_log_term, saying.other_index) <
                         std::pair(saying.log.term, saying.log.index);
      saying.reason = older ? Reason::OlderLog : Reason::AlreadyVoted;
    }
  }

  // A request has failed with an error that no row knows. If the answer could not be read, the peer is running.
  void tell_unknown_error(Saying& saying) {
    reading_.has_unknown_error = true;
    if (error_has("of_answers")) saying.kind = Kind::PeerUp;
  }

  void tell_members() {
    const auto introduce = [&](bool of_self, std::string_view id, std::string_view name,
                               std::string_view address) {
      const int names = (id.empty() ? 0 : 1) + (name.empty() ? 0 : 1) + (address.empty() ? 0 : 1);
      if (names > 1 || (of_self && id.empty() && names > 0))
        reading_.introductions.push_back({of_self, id, name, address, is(RowMark::SelfIfFirst)});
    };
    introduce(false, values_[Slot::Peer], values_[Slot::PeerName], values_[Slot::PeerAddress]);
    introduce(false, values_[Slot::Leader], {}, values_[Slot::LeaderAddress]);
    introduce(true, values_[Slot::Self], values_[Slot::OwnName], values_[Slot::OwnAddress]);
    read_id_list(values_[Slot::Voters], is(RowMark::DecimalIds), record_.fields, reading_.voters);
    read_id_list(values_[Slot::Outgoing], is(RowMark::DecimalIds), record_.fields, reading_.outgoing);
    read_id_list(values_[Slot::Learners], is(RowMark::DecimalIds), record_.fields, reading_.learners);
    read_id_list(values_[Slot::Peers], false, record_.fields, reading_.peers);
    if (has(Slot::Votes)) read_vote_list(values_[Slot::Votes], reading_);
    read_server_list(values_[Slot::Servers], reading_);
    if (has(Slot::Members)) read_member_list(values_[Slot::Members], reading_);
    const bool misses_peer =
        reading_.is_event && reading_.saying.kind == Kind::PeerDown && !reading_.saying.peer.empty();
    if (misses_peer && !has(Slot::Self) && record_.dialect != Dialect::Hashicorp)
      introduce_ends(values_[Slot::Error], record_.fields, reading_);
  }

  void tell_settings() {
    Settings& settings = reading_.settings;
    settings.version = values_[Slot::Version].substr(begins_with(values_[Slot::Version], "v") ? 1 : 0);
    settings.store = values_[Slot::Store];
    settings.heartbeat_us = microseconds_in(values_[Slot::Heartbeat]);
    // Vault's election timeout is longer until it has joined. The lease is always half of the final one.
    settings.election_us = std::max(microseconds_in(values_[Slot::ElectionTimeout]),
                                    2 * microseconds_in(values_[Slot::Lease]));
    if (has(Slot::PreVote)) settings.pre_vote = begins_with(values_[Slot::PreVote], "true");
    if (has(Slot::NoPreVote)) settings.pre_vote = begins_with(values_[Slot::NoPreVote], "false");
    if (is(RowMark::UsesPreVote)) settings.pre_vote = true;
  }

  const MessageTables& tables_ = built_in_message_tables();
  Record& record_;
  Reading& reading_;
  Values values_;
  bool is_sentence_ = false;
  const MessageRow* message_ = nullptr;
  const MessageRow* error_ = nullptr;
};

}  // namespace

bool understand_line(std::string_view line, std::optional<Dialect> only, Record& record, Reading& reading) {
  reading.clear();
  take_apart(line, record);
  if (only) record.dialect = *only;
  if (record.dialect != Dialect::Own && record.dialect != Dialect::Trace) {
    LineMatcher(record, reading).read(may_be_sentence(line, record));
    return reading.known;
  }
  // These lines are checked against Raft's rules, so they must be complete.
  if (record.is_cut) return false;
  if (record.dialect == Dialect::Trace) return read_trace(record, reading);
  if (!read_own(record, reading)) return false;
  if (const std::string_view error = record.fields.get("reason", "error");
      !error.empty() && reading.saying.reason == Reason::None)
    reading.saying.reason = LineMatcher(record, reading).reason_of(error);
  reading.level_if_incomplete = level_if_incomplete(reading.saying);
  return true;
}

}  // namespace raftarium::logs

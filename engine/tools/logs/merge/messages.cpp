#include "logs/merge/messages.h"

#include <tuple>

namespace raftarium::logs {

namespace {

enum class What : std::uint8_t { Ask, Answer, LeaderTerm, Transfer };
using Shows = std::pair<Kind, What>;
constexpr Shows kSends[] = {{Kind::AskedVote, What::Ask},
                            {Kind::CastVote, What::Answer},
                            {Kind::RefusedVote, What::Answer},
                            {Kind::TransferBegun, What::Transfer},
                            {Kind::Leader, What::LeaderTerm}};
constexpr Shows kReceives[] = {{Kind::HigherTerm, What::Ask},         {Kind::CastVote, What::Ask},
                               {Kind::GotVote, What::Answer},         {Kind::GotRefusal, What::Answer},
                               {Kind::TransferAsked, What::Transfer}, {Kind::Follows, What::LeaderTerm},
                               {Kind::Follower, What::LeaderTerm}};

// Identifies a message by its kind, sender, receiver and term, and by whether it is a pre-vote.
using MessageKey = std::tuple<What, MemberId, MemberId, std::uint64_t, bool>;

template <class Table>
std::optional<MessageKey> key_of(const Event& event, const Table& table, MemberId from, MemberId to) {
  const std::uint64_t term = event.is(Kind::HigherTerm) ? event.other_term : event.term;
  for (const auto& [kind, what] : table) {
    if (kind != event.kind || term == 0 || from == kNobody || from == to) continue;
    return MessageKey{what, from, what == What::LeaderTerm ? kNobody : to, term,
                      what <= What::Answer && event.pre_vote};
  }
  return std::nullopt;
}

}  // namespace

std::vector<Message> find_messages(Collection& found) {
  std::map<MessageKey, Event*> all;
  for (Event& event : found.events) {
    const auto key = key_of(event, kSends, event.self, event.peer);
    if (key && (all[*key] == nullptr || event.time_us < all[*key]->time_us)) all[*key] = &event;
  }
  std::vector<Message> messages;
  for (Event& event : found.events) {
    const auto key = key_of(event, kReceives, event.peer, event.self);
    if (key && all.contains(*key)) messages.push_back({all[*key], &event});
  }
  return messages;
}

Meetings meetings_in(const std::vector<Message>& messages) {
  Meetings meetings;
  for (const auto& [sent, received] : messages)
    meetings[std::minmax(sent->self, received->self)].add(*sent, *received, sent->self < received->self);
  return meetings;
}

TimeUs Bounds::nearest_us() const {
  if (contradiction_us() > 0) return *most + (*least - *most) / 2;
  if (least && *least > 0) return *least;
  return most && *most < 0 ? *most : 0;
}

void Bounds::add(const Event& sent, const Event& received, bool to_second) {
  const TimeUs difference = sent.time_us - (received.time_us + received.precision_us - 1);
  narrow(to_second ? Bounds{difference, {}, 1} : Bounds{{}, -difference, 1});
}

void Bounds::narrow(const Bounds& by) {
  if (by.least) least = std::max(least.value_or(*by.least), *by.least);
  if (by.most) most = std::min(most.value_or(*by.most), *by.most);
  messages += by.messages;
}

Bounds operator+(const Bounds& a, const Bounds& b) {
  return {a.least && b.least ? std::optional(*a.least + *b.least) : std::nullopt,
          a.most && b.most ? std::optional(*a.most + *b.most) : std::nullopt};
}

Bounds operator-(const Bounds& bounds) {
  return {bounds.most.transform(std::negate()), bounds.least.transform(std::negate())};
}

}  // namespace raftarium::logs

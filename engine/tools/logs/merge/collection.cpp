#include "logs/merge/collection.h"

#include "logs/lines/tables.h"

namespace raftarium::logs {

Names::Id Names::id(std::string_view text) {
  if (text.empty()) return 0;
  if (const auto found = ids_.find(text); found != ids_.end()) return found->second;
  if (texts_.size() >= kMost) return 0;
  const auto id = static_cast<Id>(texts_.size());
  texts_.emplace_back(text);
  ids_.emplace(texts_.back(), id);
  return id;
}

std::optional<Names::Id> Names::find(std::string_view text) const {
  const auto found = ids_.find(text);
  return found == ids_.end() ? std::nullopt : std::optional(found->second);
}

void Names::rename(std::vector<std::string> texts) {
  texts_ = std::move(texts);
  ids_.clear();
  for (Id id = 1; id < texts_.size(); ++id) ids_.emplace(texts_[id], id);
}

bool is_built_on(ProductId product, ProductId library) {
  while (product != library && product != 0) product = products()[product].library;
  return product == library;
}

void Process::learn_from(const Process& other) {
  for (const auto field : {&Process::name, &Process::address, &Process::cluster, &Process::version}) {
    if (this->*field == 0) this->*field = other.*field;
  }
  if (heartbeat_us == 0) heartbeat_us = other.heartbeat_us;
  if (election_us == 0) election_us = other.election_us;
  if (!pre_vote) pre_vote = other.pre_vote;
  if (sentences.back() == 0 && other.sentences.back() != 0) sentences = other.sentences;
  if (is_built_on(other.product, product)) product = other.product;
}

void drop_wild_guesses(Collection& found) {
  for (Process& process : found.processes) {
    if (process.mixed) process.name = 0;
    if (process.mixed && process.id != 0) process.address = 0;
    process.begins = process.begins && (!process.mixed || process.says_begin);
  }
  found.untold += std::erase_if(found.events, [&](const Event& event) {
    return event.guessed && found.processes[event.process].mixed;
  });
  std::vector<bool> has_log(found.files.size() + 1, false);
  for (const Event& event : found.events)
    has_log[event.place.file] = has_log[event.place.file] || event.has_time;
  std::erase_if(found.events,
                [&](const Event& event) { return event.is_loose && has_log[event.place.file]; });
}

std::uint32_t Collection::keep_text(std::string_view text) {
  if (text.empty()) return 0;
  const auto at = static_cast<std::uint32_t>(texts.size());
  texts.append(text.substr(0, text.find('\0'))).append(1, '\0');
  return at;
}

std::string Collection::place(Place place) const {
  return place ? files[place.file - 1] + ':' + std::to_string(place.line) : std::string();
}

}  // namespace raftarium::logs

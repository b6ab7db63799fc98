#include "viz/incident/incident_source.h"

#include <algorithm>
#include <utility>

namespace raftarium::viz {
namespace {

constexpr const char* kNoLineYet = "Select a sentence to see the log line behind it.";
constexpr const char* kInferred =
    "No log line states this directly: it is inferred from what the servers logged around that time.";
constexpr const char* kBetween = "The logs show nothing new at this moment.";

}  // namespace

IncidentSource::IncidentSource(std::shared_ptr<const IncidentModel> model)
    : model_(std::move(model)), no_line_(kNoLineYet) {
  set_time(history().end_us());
}

void IncidentSource::update(std::shared_ptr<const IncidentModel> model) {
  const logs::Place place = line_ == nullptr ? logs::Place() : line_->place;
  shown_.evidence.clear();  // it points into the old model
  model_ = std::move(model);
  line_ = logs::last_of(history().events(), [&](const logs::Event& event) { return event.place == place; });
  set_time(time_us_);
}

const Frame& IncidentSource::frame(const Looking& /*looking*/) {
  if (std::exchange(is_stale_, false)) {
    shown_ = build_incident_frame(history(), model_->moments.at(time_us_));
    shown_.frame.event = events_until(time_us_);
  }
  return shown_.frame;
}

std::size_t IncidentSource::events_until(logs::TimeUs time_us) const {
  const auto& turns = model_->moments.turns();
  const auto later = std::ranges::partition_point(
      turns, [&](const logs::Moments::Turn& turn) { return turn.time_us <= time_us; });
  return static_cast<std::size_t>(later - turns.begin());
}

void IncidentSource::set_time(logs::TimeUs time_us) {
  time_us_ = time_us;
  is_stale_ = true;
  const auto& story = model_->account.story;
  const auto later = std::ranges::partition_point(
      story, [&](const logs::Sentence& sentence) { return sentence.time_us <= time_us; });
  sentences_ = static_cast<std::size_t>(later - story.begin());
}

void IncidentSource::go_to(logs::TimeUs time_us, const logs::Event* line, const char* no_line) {
  if (history().members().empty()) return;
  set_time(std::clamp(time_us, history().begin_us(), history().end_us()));
  line_ = line;
  no_line_ = no_line;
  ++moves_;
}

void IncidentSource::seek_time(std::int64_t time_us) { go_to(time_us, nullptr, kBetween); }

void IncidentSource::seek_event(std::uint64_t event) {
  const auto& turns = model_->moments.turns();
  const auto count = static_cast<std::size_t>(std::min<std::uint64_t>(event, turns.size()));
  if (count == 0) return seek_start();
  go_to(turns[count - 1].time_us, turns[count - 1].says, kInferred);
}

void IncidentSource::seek_line(const logs::Event& line) { go_to(line.time_us, &line, kInferred); }

void IncidentSource::seek_sentence(std::size_t index) {
  const logs::Sentence& sentence = model_->account.story[index];
  go_to(sentence.time_us, sentence.event, kInferred);
  sentences_ = index + 1;  // several may have the same time
}

void IncidentSource::step(Direction direction) {
  const std::size_t event =
      direction == Direction::Forward ? events_until(time_us_) + 1 : events_until(time_us_ - 1);
  if (event >= 1 && event <= model_->moments.turns().size()) seek_event(event);
}

base::Status IncidentSource::step_to_mark(Direction direction, std::uint32_t /*kinds*/) {
  const auto& story = model_->account.story;
  if (direction == Direction::Forward) {
    if (sentences_ < story.size()) seek_sentence(sentences_);
  } else if (sentences_ > 0 && story[sentences_ - 1].time_us < time_us_) {
    seek_sentence(sentences_ - 1);  // first to the beginning of the current one
  } else if (sentences_ > 1) {
    seek_sentence(sentences_ - 2);
  }
  return {};
}

base::Status IncidentSource::act(const sim::Command& /*command*/) {
  return base::Error{"These are logs of a real cluster. Reproduce the incident to act on it."};
}

void IncidentSource::show_evidence(std::size_t annotation) {
  if (annotation < shown_.evidence.size() && shown_.evidence[annotation] != nullptr)
    line_ = shown_.evidence[annotation];
}

}  // namespace raftarium::viz

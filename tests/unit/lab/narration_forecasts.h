#pragma once
// Holds the story's predictions, such as "It cannot win", to the steps that follow. A prediction lapses with the next
// fault or repair, because it describes the cluster as it is.

#include <functional>
#include <string>
#include <vector>

#include "narration_facts.h"

namespace raftarium::lab::facts {

class Forecasts {
 public:
  // Call this with each moment, before its lines. Returns the predictions that it refutes, or an empty text.
  std::string check(const sim::World& world);
  // Notes the predictions of a line about the last step of `world`.
  void hear(const sim::World& world, const StoryLine& line);

 private:
  struct Forecast {
    std::string said;
    std::function<bool(const sim::World&, const sim::Event&)> is_refuted_by;
  };
  std::vector<Forecast> open_;
};

}  // namespace raftarium::lab::facts

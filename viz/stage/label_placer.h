#pragma once
// LabelPlacer: places the labels of the stage. Fixed things reserve their space. Each label requests one of several
// places, and place() decides. Lines pass behind whatever has a place. Pure.
//
// Invariants, after place():
// - A placed label is within the bounds, and touches no other label and nothing that was reserved as a box or a disc.
// - No label loses a place to one of a later priority. Within a priority, labels with a new key choose last, and the
//   others in the order of their requests.
// - A label with a key leaves its last place only if that is taken or crossed by a line, or for a better form.

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "viz/drawing/geometry.h"
#include "viz/drawing/words.h"

namespace raftarium::viz {

// A moving label comes late, so that it displaces nothing.
enum class Priority : std::uint8_t { Harm, Button, Tally, Decision, Count, Note, Corner, Message };

struct Candidate {
  Rect box;
  float cost = 0;
  std::size_t form = 0;  // which of the label's forms this is, such as a brief one
};

// Identifies a label from one frame to the next. If its anchor moves, it counts as a new label.
struct LabelKey {
  std::string_view
      kind{};     // a literal; empty if the label travels, or points at something, and so has no last place
  Vec2 anchor{};  // position of the thing that it labels
  friend bool operator==(const LabelKey&, const LabelKey&) = default;
};

struct LabelRequest {
  const char* name;  // for dropped()
  Priority priority;
  Passing<Candidate> candidates{};
  bool is_on_line = false;  // it labels a line, so covering one costs nothing
  LabelKey key{};
};

// Where a label was in the last frame.
struct LastPlace {
  LabelKey key;
  Priority priority;
  Rect box;
};
using LabelMemory = std::vector<LastPlace>;

class LabelPlacer {
 public:
  using Handle = std::size_t;

  // place() reads `memory`, and replaces it with the places of this frame. It may be null.
  explicit LabelPlacer(const Rect& bounds, LabelMemory* memory = nullptr)
      : bounds_(bounds), memory_(memory) {}

  void reserve(const Rect& box);
  void reserve(Vec2 center, float radius) { discs_.push_back({center, radius}); }
  // Lines may cross this box.
  void keep_labels_off(const Rect& box);
  // A label may cover a line, at this cost.
  void reserve(std::span<const Vec2> line, float cost);

  Handle request(LabelRequest request);
  // Gives each request its cheapest free candidate, in the order of priority. A label's last place counts as the
  // cheapest of its form. It calls `reserves` once, before the requests from priority `after` on.
  // REQUIRES: it is called once.
  void place(Priority after = Priority::Message, const std::function<void()>& reserves = {});
  // Its box is empty if the request was dropped. REQUIRES: place() was called.
  const Candidate& placed(Handle handle) const { return placed_.at(handle); }
  bool is_placed() const { return placed_.size() == requests_.size(); }
  Passing<const LabelRequest*> dropped() const;

  // Whether the box is within the bounds, and touches no rectangle and no disc.
  bool is_free(const Rect& box) const;
  // Whether a line at this point can be seen.
  bool shows(Vec2 point) const;
  // The parts of a line that run through no rectangle and no disc.
  Passing<Passing<Vec2>> visible_parts(std::span<const Vec2> line) const;
  bool is_clear(std::span<const Vec2> line) const;
  // Moves the box into the bounds.
  Rect inside(Rect box) const;

 private:
  struct Disc {
    Vec2 center;
    float radius;
  };
  struct Segment {
    Vec2 from;
    Vec2 to;
    float cost;
  };
  using Interval = std::pair<float, float>;  // shares of a segment

  // Nullopt if its key is new. Empty if it has no key, or was dropped.
  std::optional<Rect> last_place_of(const LabelRequest& request) const;
  Candidate choose(const LabelRequest& request, const Rect& last) const;
  Passing<Interval> hidden_parts(Vec2 from, Vec2 to) const;
  float cost_of_lines(const Rect& box) const;

  Rect bounds_;
  LabelMemory* memory_;
  Passing<Rect> boxes_;
  Passing<Rect> blank_boxes_;
  Passing<Disc> discs_;
  Passing<Segment> segments_;
  Passing<LabelRequest> requests_;
  Passing<Candidate> placed_;
};

}  // namespace raftarium::viz

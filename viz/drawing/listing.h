#pragma once
// Listing: everything in a picture that can be read or done, with its role, name and state. Ui fills it while the
// panels draw, so it cannot differ from the picture. The Tab key, the page's elements (web/page/beside.mjs) and tests
// all use it.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "viz/drawing/geometry.h"

namespace raftarium::viz {

// The panels in Tab order.
enum class Area : unsigned char {
  TopBar,
  Settings,
  Card,
  Stage,
  Transport,
  Inspector,
  Story,
  Rules,
  Code,
  Properties,
  Dock,
  Timeline,
  Popup
};

struct Listed {
  // None: a Tab stop whose contents are listed one by one.
  enum class Role : unsigned char { None, Text, Heading, Button, Field };
  std::string id;  // for Ui::press() and the focus; empty for texts
  std::string name;
  std::string more;  // the tooltip, or the text in a field
  Rect place;
  Role role = Role::None;
  Area area = Area::Stage;
  bool stop = false;  // of the Tab key
  bool disabled = false;
  bool on = false;  // chosen, switched on, or expanded
  bool is_switch = false;
  bool expands = false;  // shows and hides a list
  bool current = false;  // its list has the focus, and the arrow keys are at it
  bool named = false;    // false: texts that are drawn on it make its name
};

class Listing {
 public:
  // Keeps the memory for the next picture.
  void clear() { size_ = 0; }
  // The result is valid until the next call.
  Listed& add(Listed::Role role, Area area, std::string_view id, const Rect& place);
  // Adds a drawn text to the name of the button that it lies on. Other texts are listed, one for each line, if
  // `area` is not null.
  void add_text(std::string_view text, Vec2 at, const Area* area);
  std::size_t size() const { return size_; }
  const Listed& operator[](std::size_t i) const { return all_[i]; }
  Listed& last() { return all_[size_ - 1]; }  // REQUIRES: not empty.
  // [[id, role, area, name, more, flags], ...] with numbers for role and area. Flags: 1 stop, 2 disabled, 4 on,
  // 8 has the focus, 16 is a switch, 32 expands.
  std::string json(std::string_view focus) const;

  // Puts the Tab stops in order. The functions below need it.
  void sort();
  // Returns null if there is no such stop.
  const Listed* stop(std::string_view id) const;
  // Wraps around. Returns the first stop, or the last if `direction` is negative, if `id` is not there; empty if there
  // are no stops.
  std::string_view beside(std::string_view id, int direction) const;
  // The nearest stop in that direction, or empty if there is none.
  std::string_view towards(std::string_view id, Vec2 way) const;
  // The last stop before `id` that is in `others` too, or empty if there is none.
  std::string_view last_before(std::string_view id, const Listing& others) const;

 private:
  std::size_t find(std::string_view id) const;  // its position in stops_, or stops_.size()

  std::vector<Listed> all_;
  std::size_t size_ = 0;
  std::vector<std::size_t> stops_;  // positions in all_
};

}  // namespace raftarium::viz

#pragma once
// Ui: the drawing kit of every panel. Wraps the current ImGui window: text in the theme's fonts, buttons with a name,
// a tooltip and a place in the listing (listing.h), and the list of regions that tests click on.

#include <imgui.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "viz/drawing/draw.h"
#include "viz/drawing/geometry.h"
#include "viz/drawing/listing.h"
#include "viz/drawing/theme.h"

namespace raftarium::viz {

// A list of names in one buffer, which is reused from picture to picture.
class Names {
 public:
  void clear() {
    text_.clear();
    ends_.clear();
  }
  void add(std::string_view name) {
    text_ += name;
    ends_.push_back(text_.size());
  }
  std::size_t size() const { return ends_.size(); }
  std::string_view operator[](std::size_t i) const {
    const std::size_t from = i == 0 ? 0 : ends_[i - 1];
    return std::string_view(text_).substr(from, ends_[i] - from);
  }
  // Returns the last match, or size() if there is none.
  std::size_t find(std::string_view name) const {
    for (std::size_t i = size(); i-- > 0;) {
      if ((*this)[i] == name) return i;
    }
    return size();
  }

 private:
  std::string text_;
  std::vector<std::size_t> ends_;
};

// Areas by name. If a name was added twice, the later one counts.
class Regions {
 public:
  void clear() {
    names_.clear();
    areas_.clear();
    touch_.clear();
  }
  // `touch`: size of the touch target, including parts that are scrolled out of sight; zero if it cannot be touched.
  void add(std::string_view name, const Rect& area, Vec2 touch = {}) {
    names_.add(name);
    areas_.push_back(area);
    touch_.push_back(touch);
  }
  const Rect* find(std::string_view name) const {
    const std::size_t at = names_.find(name);
    return at == names_.size() ? nullptr : &areas_[at];
  }
  std::map<std::string, Rect> sorted() const {
    std::map<std::string, Rect> all;
    for (std::size_t i = 0; i < areas_.size(); ++i) all[std::string(names_[i])] = areas_[i];
    return all;
  }
  // {"stage": [x, y, width, height], ...}, multiplied by `scale`.
  std::string json(float scale) const;
  // Everything that can be touched, with its size.
  std::map<std::string, Vec2> touchable() const {
    std::map<std::string, Vec2> all;
    for (std::size_t i = 0; i < touch_.size(); ++i) {
      if (touch_[i].x > 0) all[std::string(names_[i])] = touch_[i];
    }
    return all;
  }

 private:
  Names names_;
  std::vector<Rect> areas_;
  std::vector<Vec2> touch_;
};

enum class Icon : unsigned char {
  None,
  ToStart,
  Back,
  Play,
  Pause,
  Step,
  ToEnd,
  Minus,
  Plus,
  Help,
  Theme,
  Share,
  Chevron,
  More,
  Undo,
  Redo,
  Dots,
  Close,
  Branch,
  Pencil,
  Sliders,
  Search
};

struct Button {
  std::string_view name;   // of its region and for the focus: "transport.play"
  std::string_view label;  // may be empty when there is an icon
  std::string_view tooltip;
  std::string_view key;  // shown in the tooltip: "Space"
  Icon icon = Icon::None;
  enum class Style : unsigned char { Plain, Primary, Danger, Ghost, Row } style = Style::Plain;
  bool enabled = true;
  bool busy = false;  // cannot be pressed now, but keeps the focus
};

struct Item {
  bool hovered = false;
  bool held = false;
  // Held, or released in this picture. A quick drag brings its last moves together with the release.
  bool gripped = false;
  bool dragged = false;  // gripped, and the pointer has left the place of the press
  bool clicked = false;
  bool focused = false;
};

// A text field of one line.
struct TextField {
  std::string_view name;
  Pen pen;
  Rgb ground;
  const char* hint = "";
  bool take = false;         // takes the keyboard from now on
  std::string_view label{};  // in the listing; empty: the hint
};

struct Written {
  bool active = false;   // has the keyboard
  bool begun = false;    // got the keyboard with this picture
  bool left = false;     // lost it with this picture
  bool entered = false;  // Enter was pressed
};

// Keyboard input to a list whose items the arrow keys go through.
struct List {
  bool focused = false;
  bool arrived = false;  // Tab has just reached it
  int moved = 0;         // steps to move; negative: back
  bool entered = false;  // Enter or Space was pressed

  bool shows() const { return arrived || moved != 0; }  // the current item has to be scrolled into sight
};

class Ui {
  struct ScopeState;

 public:
  // Lets a panel be drawn more than once in a picture, such as two stages side by side. While a scope exists, all
  // names get its prefix ("b." makes the region "b.member.1"), and panels get caches, animations and pop-ups of their
  // own. REQUIRES: it begins and ends within one ImGui window.
  class Scope {
   public:
    Scope(Ui& ui, std::string_view prefix);
    ~Scope();
    Scope(const Scope&) = delete;
    Scope& operator=(const Scope&) = delete;

   private:
    Ui& ui_;
    ScopeState* outer_;
  };

  Ui(const Fonts& fonts) : fonts_(fonts) {}  // NOLINT: a kit of tools, made once

  // `real_s`: seconds since the last picture, for animations.
  void begin(const Theme& theme, bool narrow, bool reduced_motion, double real_s);
  void end();

  const Theme& theme() const { return *theme_; }
  bool narrow() const { return narrow_; }
  bool reduced_motion() const { return reduced_motion_; }
  ImDrawList* list() const { return ImGui::GetWindowDrawList(); }

  // Sizes are em sizes, as usual. ImGui's sizes include ascent and descent.
  Pen regular(float size, Rgb color, float alpha = 1) const {
    return pen(fonts_.regular, size * kInter, color, alpha);
  }
  Pen medium(float size, Rgb color, float alpha = 1) const {
    return pen(fonts_.medium, size * kInter, color, alpha);
  }
  Pen semibold(float size, Rgb color, float alpha = 1) const {
    return pen(fonts_.semibold, size * kInter, color, alpha);
  }
  Pen mono(float size, Rgb color, float alpha = 1) const {
    return pen(fonts_.mono, size * kMono, color, alpha);
  }

  // An invisible area that can be clicked. If two overlap, the first one made gets the pointer.
  Item item(std::string_view name, const Rect& area, bool focusable = true);
  // Returns false for the second half of a double click, so that it does not press whatever has moved under the
  // pointer meanwhile. Clicking the same thing twice, as when stepping, counts. `what`: name of the thing clicked.
  bool counts(std::string_view what) { return counts_click(scoped(what)); }
  // After a click on an item that is drawn while this is set, further quick clicks at that place hit nothing at all.
  // A card changes under the pointer, and so does everything around it.
  void set_each_alone(bool alone) { each_alone_ = alone; }
  // Sets the panel to which everything drawn from now on belongs.
  void begin_area(Area area);
  // Leaves the texts that the panel draws from now on out of the listing, because they are labels of a drawing.
  void begin_drawing() { is_drawing_ = true; }
  // Shows no tooltip for the pointer until it moves, because something else has come under it.
  void hush() { hushed_at_ = vec(ImGui::GetIO().MousePos); }

  // The listing of the last picture. Unless reads() is set, it has little more than the Tab stops.
  const Listing& listing() const { return last_order_; }
  bool reads() const { return reads_; }
  void set_reads(bool reads) { reads_ = reads; }
  // The last item in the listing, to set its state.
  Listed& listed() { return is_listed_ ? order_.last() : unlisted_; }
  // Names the last item, if the texts on it do not.
  void call(std::string_view name, bool on = false);
  // Lists a text that is not drawn, or not as a whole.
  void read(std::string_view text, Listed::Role role = Listed::Role::Text);
  // Lists a button that is not drawn as one. It has the focus for one picture only.
  Item unseen_item(std::string_view id, std::string_view name);
  // Presses a button of the listing, or Enter in a field, with the next picture.
  void press(std::string_view id) { pressed_ = id; }
  // Replaces the text of a field of the listing with the next picture.
  void write(std::string_view id, std::string_view text) {
    written_in_ = id;
    written_ = text;
  }

  // Makes a list a single Tab stop. Its panel marks the current item.
  List list(std::string_view name);
  // Draws the focus ring around an item of a list, and scrolls to it if the list asks for that.
  void mark(const List& list, const Rect& area);
  // For lists of plain text: Up and Down scroll the child window that begins at `area`, if it has more than fits.
  void scroll_by_keys(std::string_view name, const Rect& area);
  // The focus ring. item() draws it; call this if something is drawn over it later.
  void ring(const Rect& area);
  // Names the visible part of an area, for tests and automation. It cannot be clicked.
  void region(std::string_view name, const Rect& area) { add_region(scoped(name), area, {}); }
  // For things that are hit by their position, without an item of their own. The touch target reaches `reach` px from
  // the middle of `area` in each direction.
  void reachable(std::string_view name, const Rect& area, float reach) {
    add_region(scoped(name), area, {2 * reach, 2 * reach});
  }
  void reachable(std::string_view name, const Rect& area, Vec2 size) {
    add_region(scoped(name), area, size);
  }
  Written text_field(const Rect& area, const TextField& field, std::string& text);
  // True while a text field waits for the keyboard. Dear ImGui needs two pictures for that, and typed text would be
  // lost.
  bool awaits_keyboard() const { return !awaited_.empty(); }
  bool button(const Rect& area, const Button& button);
  float button_width(std::string_view label) const;
  // For the last item. Shown after a short delay, unless it would cover the item or its neighbours.
  void tooltip(std::string_view text, std::string_view key = {});
  // Shown at once at the pointer, for shapes that are not items.
  void tooltip_now(std::string_view text, std::string_view second = {});
  // Shown beside the thing that has the keyboard's focus.
  void tooltip_at(const Rect& area, std::string_view text, std::string_view second = {});

  // A pop-up has a Tab order of its own. If open() returns true, draw its content and then call close().
  // One that is centred between the window's sides is a dialog, and dims what is behind it.
  bool open_popup(const char* name, bool asked_for, Vec2 at, Vec2 size, bool centered = false);
  void close_popup();
  // Closes every open pop-up when it is drawn next.
  void close_popups() { close_popups_ = true; }
  bool popup_is_open() const { return popup_open_; }
  std::string_view popup_name() const { return popup_name_; }  // of the last one that was drawn

  // Keyboard focus. Tab and Shift+Tab move it; Enter and Space activate the focused item. It is scrolled into sight.
  void move_focus(int direction);
  // Moves the focus in this direction. If nothing is there, up and down go to the previous and next item, and wrap
  // around.
  void move_focus(Vec2 way);
  // Tab goes to this item first, if no other has the focus. Call it in each picture.
  void set_first_stop(std::string_view name) { first_stop_ = scoped(name); }
  // If the focused item of a card has disappeared, this item gets the focus as soon as it is drawn. Call it in each
  // picture.
  void inherit_focus(std::string_view name);
  // The item may be drawn with this picture or the next.
  void focus_on(std::string_view name) { set_focus(scoped(name)); }
  bool has_focus(std::string_view name) const { return focus_ == scoped(name); }
  void move_in_list(int steps) { list_moved_ = steps; }
  void activate_focus() { activate_ = true; }
  void clear_focus() {
    focus_.clear();
    left_at_.clear();
    card_lost_focus_ = false;
  }
  const std::string& focus() const { return focus_; }  // with the prefix of its scope

  const Regions& regions() const { return regions_; }
  // A region of the current scope, or null if it has not been drawn.
  const Rect* find_region(std::string_view name) const { return regions_.find(scoped(name)); }
  // The regions that take text.
  const Regions& text_fields() const { return text_fields_; }

  // Share of the accent colour that a button takes on under the pointer, and while it is pressed.
  static constexpr float kPointed = 0.1F;
  static constexpr float kHeld = 0.14F;

  // Animates a value: it glides to `target` within `seconds`. A value that the last picture did not show starts at
  // its target, and with reduced motion all do.
  float eased(std::string_view name, float target, float seconds);
  // How much of the animation after the last change of `value` has been shown, 0..1; 1 if it has not changed.
  float changed(std::string_view name, std::uint64_t value, float seconds);
  double real_s() const { return real_s_; }
  // Cached data of a panel, one object for each type and scope, kept from picture to picture. The object itself has to
  // record what it was computed from, and check whether that is still current.
  template <class T>
  T& kept() {
    static char type;  // its address stands for T
    std::shared_ptr<void>& held = state().kept[&type];
    if (held == nullptr) held = std::make_shared<T>();
    return *static_cast<T*>(held.get());
  }
  // Smooths a clock that jumps: how far the displayed time lags behind `now_us`. 0 while `live`.
  double lag(double now_us);
  void set_live(bool live) { live_ = live; }
  bool live() const { return live_; }
  // The user has paused, and nothing has moved since. The picture stays as it was while time ran.
  void set_frozen(bool frozen) { frozen_ = frozen; }
  bool frozen() const { return frozen_; }

  // Host::open_manual, for the laboratory and for every full-screen view. Empty if there is no manual.
  std::function<void(const std::string& page)> open_manual;
  std::function<void(const std::string& url)> open_url;  // Host::open_url

 private:
  static constexpr float kInter = 1.21F;  // (ascent + descent) / em of the face
  static constexpr float kMono = 1.32F;
  struct ScopeState {
    std::string prefix;
    std::map<const void*, std::shared_ptr<void>> kept;
    double lag_us = 0;
    double lag_of_us = 0;
  };
  ScopeState& state() { return scope_ != nullptr ? *scope_ : root_; }
  // The result is valid until the picture ends. The private functions take names that have their prefix already.
  std::string_view scoped(std::string_view name) const { return scope_ == nullptr ? name : prefixed(name); }
  std::string_view prefixed(std::string_view name) const;
  void add_region(std::string_view name, const Rect& area, Vec2 touch);
  bool counts_click(std::string_view what);
  void set_focus(std::string_view name);
  void move_in_card();
  // Beside the panel or list that contains `area`, or below `area` if that is the whole window.
  void tooltip_beside(const Rect& area, std::string_view text, std::string_view second);
  bool is_second_click() const;
  Listed& add_listed(Listed::Role role, std::string_view id, const Rect& area);
  void listen();
  void await(std::string_view field, const Written& written, bool take);
  // A size may be computed from room that is not there, and Dear ImGui asserts that it is positive.
  static Pen pen(ImFont* font, float size, Rgb color, float alpha) {
    return {font, size > 1 ? size : 1, ink(color, alpha)};
  }

  Fonts fonts_;
  const Theme* theme_ = nullptr;
  bool narrow_ = false;
  bool reduced_motion_ = false;
  bool activate_ = false;
  std::string clicked_;  // name of the last item clicked
  double clicked_s_ = -1;
  Vec2 clicked_at_;
  bool each_alone_ = false;
  bool clicked_alone_ = false;     // each_alone_ at the last click
  std::optional<Vec2> hushed_at_;  // the pointer's position
  bool reads_ = false;
  bool is_drawing_ = false;
  bool is_listed_ = false;  // the last item is the last one in order_
  Listed unlisted_;
  std::string pressed_;
  std::string written_in_;
  std::string written_;
  std::string first_stop_;
  bool has_tooltip_ = false;  // in this picture
  bool focus_moved_ = false;
  bool card_lost_focus_ = false;  // its focused item has disappeared, and nothing has had the focus since
  bool popup_open_ = false;
  std::string popup_name_;
  bool close_popups_ = false;
  double real_s_ = 0;
  bool live_ = false;
  bool frozen_ = false;
  std::string focus_;
  std::string focus_before_;  // focus before a pop-up opened; restored after that
  std::string left_at_;       // if the focused item has disappeared: the stop before it
  bool popup_was_open_ = false;
  int list_moved_ = 0;
  Area area_ = Area::TopBar;
  std::optional<Rect> focused_area_;  // of the last item if it has the focus
  Listing order_;                     // of this frame
  Listing last_order_;                // of the frame before, which Tab uses
  Regions regions_;
  Regions text_fields_;
  std::string awaited_;       // the text field that waits for the keyboard
  int awaited_pictures_ = 0;  // for how many pictures it has waited
  bool awaited_seen_ = false;
  struct Glide {
    float value = 0;
    float from = 0;
    float to = 0;
    float share = 1;
    std::uint64_t what = 0;
    std::uint64_t picture = 0;  // last picture that showed it
  };
  std::map<std::string, Glide, std::less<>> glides_;
  std::pair<Glide*, bool> glide(std::string_view name);  // and whether it is new
  std::uint64_t picture_ = 0;
  ScopeState root_;
  std::map<std::string, ScopeState, std::less<>> scopes_;  // by prefix
  ScopeState* scope_ = nullptr;                            // null outside of all scopes
};

void draw_icon(ImDrawList* list, Icon icon, Vec2 center, float size, ImU32 color);

}  // namespace raftarium::viz

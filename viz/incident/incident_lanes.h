#pragma once
// The lanes of an incident: one line per server, with time from left to right and a colour for each term. They show
// reigns, outages and votes. The playhead marks the moment that the rest of the window shows.

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "logs/merge/votes.h"
#include "logs/tell/at_moment.h"
#include "logs/tell/axis.h"
#include "logs/why/wording.h"
#include "viz/drawing/ui.h"

namespace raftarium::viz {

// An account, prepared for drawing.
struct IncidentModel {
  // A process in one term.
  struct Stretch {
    logs::TimeUs from_us = 0;
    logs::TimeUs until_us = 0;
    std::uint64_t term = 0;
  };

  explicit IncidentModel(logs::Account its_account);
  IncidentModel(const IncidentModel&) = delete;
  IncidentModel& operator=(const IncidentModel&) = delete;

  logs::Account account;
  logs::Axis axis;
  std::vector<logs::Vote> votes;
  logs::Moments moments;
  std::vector<std::vector<Stretch>> lanes;  // by member
};

class IncidentLanes {
 public:
  // `grows`: the newest moment stays in sight until the user looks elsewhere. `briefly`: at first, only the last
  // minute.
  IncidentLanes(std::shared_ptr<const IncidentModel> model, bool grows, bool briefly);
  void update(std::shared_ptr<const IncidentModel> model);

  static constexpr float kHours = 26;  // px above the lanes
  void draw(Ui& ui, Rect area, float lane);
  void handle_keys();

  // The moment at the playhead.
  const logs::Moment& moment() const { return moment_; }
  // The line that is shown, or null. Then the text that is shown instead.
  const logs::Event* chosen() const { return chosen_; }
  const char* no_line() const { return no_line_; }
  // The number of sentences up to the playhead. The last of them is the current one.
  std::size_t sentences() const { return sentences_; }
  // True if the newest moment is in sight, or if the logs do not grow and all of them are.
  bool is_newest() const { return newest_; }

  void go_to_event(const logs::Event* event);
  void go_to_sentence(std::size_t index);
  void step(int way);           // to the next or previous moment at which something changes
  void step_in_story(int way);  // the same by sentences
  void choose(const logs::Event* event) { chosen_ = event; }  // keeps the line shown
  void show_newest();
  void leave_newest() { newest_ = false; }

 private:
  const logs::Account& account() const { return model_->account; }
  const logs::History& history() const { return account().history; }
  const Theme& theme() const { return ui_->theme(); }
  Rgb colour(std::uint64_t term) const;
  float x(const Rect& area, logs::TimeUs time_us) const;
  bool in_sight(logs::TimeUs from_us, logs::TimeUs until_us) const;
  void look_at(logs::TimeUs from_us, logs::TimeUs span_us);
  void zoom(float factor, float at);
  void set_moment(logs::TimeUs time_us);
  void go_to(logs::TimeUs time_us, const logs::Event* says, const char* no_line);
  void go_to_place(float place, const Rect& area);
  bool move(const Rect& area);

  Rect playhead(const Rect& hours) const;  // the label with its time
  void draw_hours(const Rect& hours, const Rect& area);
  void draw_votes(const Rect& area, float lane);
  void draw_name(std::uint32_t member, const Rect& names, float y);
  void draw_lane(std::uint32_t member, const Rect& area, float y);
  void draw_outage(const logs::Outage& outage, std::uint32_t member, const Rect& area, float y, float lane);
  void draw_unseen(const logs::Outage& outage, std::uint32_t member, const Rect& area, const Rect& box);
  void draw_reign(const logs::Reign& reign, const Rect& area, float y);
  void draw_playhead(const Rect& area, const Rect& hours);

  std::shared_ptr<const IncidentModel> model_;
  bool grows_;
  logs::Moment moment_;
  const logs::Event* chosen_ = nullptr;
  const char* no_line_;
  std::size_t sentences_ = 0;
  // The visible span, in the axis' time.
  logs::TimeUs from_us_ = 0;
  logs::TimeUs span_us_ = 1;
  logs::TimeUs wanted_us_;  // length of the span, once the logs are that long
  bool newest_ = true;      // follows the logs as they grow
  // For the current picture.
  Ui* ui_ = nullptr;
  Item item_;
  const logs::Event* marked_ = nullptr;  // under the pointer
  bool takes_playhead_ = false;          // the pointer is dragging it
};

}  // namespace raftarium::viz

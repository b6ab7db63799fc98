#include "viz/figure/figure.h"

#include <imgui_internal.h>

#include <algorithm>
#include <array>
#include <utility>

#include "base/duration.h"
#include "base/encoding.h"
#include "base/text.h"
#include "json/json_writer.h"
#include "lab/scenario/action.h"
#include "lab/scenario/link.h"
#include "lab/timeline/replay_settings.h"
#include "viz/actions/acts.h"
#include "viz/actions/link_view.h"
#include "viz/actions/step_look.h"
#include "viz/figure/parts.h"
#include "viz/frame/find.h"
#include "viz/panels/compare/side_by_side.h"
#include "viz/panels/panels.h"
#include "viz/panels/settings/settings_parts.h"
#include "viz/screen/full_screen_view.h"
#include "viz/screen/timeline_source.h"

namespace raftarium::viz {
namespace {

constexpr float kFigureNarrowBelow = 600;         // px; the stage has the whole width here
constexpr std::int64_t kAftermathUs = 2'000'000;  // stays to be played after an act
constexpr double kFigureNoticeS = 4;
// In the order of Act. The table of controls has them too, but would add all its tooltips to each figure's download.
constexpr std::array kActLabels{"Crash",    "Restart",  "Pause", "Resume", "Isolate",
                                "Time out", "Transfer", "Write", "Write",  "Heal all"};
static_assert(kActLabels.size() == static_cast<std::size_t>(Act::HealAll) + 1);

base::Result<std::int64_t> time_in_query(const LinkParts& parts, const char* name, std::int64_t usual_us) {
  if (!parts.has(name)) return usual_us;
  auto time_us = base::parse_link_time(parts.value(name), Figure::kLatestUs);
  if (time_us) return time_us;
  return base::Error{std::string(name) + ": " + time_us.error().message};
}

base::Status seek_named_moment(lab::Timeline& timeline, const std::string& number) {
  constexpr std::int64_t kPartUs = 100'000;
  const std::uint64_t wanted = number_in(number).value_or(0);
  const std::size_t count = timeline.scenario().moments.size();
  const std::int64_t end_us = std::min(timeline.scenario().duration_us, Figure::kLatestUs);
  while (wanted >= 1 && wanted <= count) {
    for (const lab::MomentPlace place : timeline.moments()) {
      if (place.number + 1 != wanted || !place.has_come(timeline.instant())) continue;
      timeline.seek_moment(place);
      return {};
    }
    if (timeline.now_us() >= end_us) return base::Error{"moment: number " + number + " does not come"};
    timeline.run_until(std::min(end_us, timeline.now_us() + kPartUs));
  }
  return base::Error{"moment: expected the number of one of the scenario's " + std::to_string(count) +
                     " moments, got \"" + std::string(base::beginning(number, 40)) + "\""};
}

base::Result<SettingsAccess> named_settings(std::string names) {
  std::ranges::replace(names, ',', ' ');
  SettingsAccess access{SettingsAccess::Kind::Named, base::words_in(names)};
  if (access.names.empty()) return SettingsAccess();
  if (access.names.size() > lab::kMaxNamedSettings)
    return base::Error{
        base::text("settings: expected at most ", lab::kMaxNamedSettings, ", got ", access.names.size())};
  for (const std::string& name : access.names) {
    if (const auto known = lab::parse_setting_change(name + '=', {}); !known)
      return base::Error{"settings: " + known.error().message};
  }
  return access;
}

}  // namespace

base::Status Figure::open(const std::string& name, std::string_view text, const std::string& query) {
  auto scenario = lab::open_given(name, text);
  if (!scenario) return scenario.error();
  const LinkParts parts{query, {}};
  const std::int64_t shared_us = std::min(scenario->recording ? scenario->end_us() : 0, kLatestUs);
  const bool replays = parts.has("replay") && scenario->recording;
  const auto at_us = time_in_query(parts, "t", replays ? 0 : shared_us);
  const auto from_us = time_in_query(parts, "from", 0);
  const auto until_us =
      time_in_query(parts, "until", replays ? shared_us : std::min(scenario->duration_us, kLatestUs));
  for (const auto* time_us : {&at_us, &from_us, &until_us}) {
    if (!time_us->ok()) return time_us->error();
  }
  auto settings = named_settings(parts.value("settings"));
  if (!settings) return settings.error();
  lab::Timeline timeline(std::move(scenario).value());
  std::optional<SideBySide> runs;
  if (base::Status linked = follow_settings_link(query, timeline, runs, {}); !linked) return linked;
  const auto position = position_in_link(parts);
  if (!position && parts.has("event")) return position.error();
  if (replays && !parts.has("t") && !parts.has("moment")) {
    timeline.seek_time(shared_us);  // so that its moves are known
    seek_start_of_replay(timeline, *from_us, timeline.position());
    if (const std::string title = replay_title(parts.value("replay")); !title.empty())
      timeline.annotate(title, timeline.scenario().description, timeline.scenario().moments);
  } else if (parts.has("event")) {
    timeline.seek({*at_us, position->event, true});
  } else if (!parts.has("moment")) {
    timeline.seek_time(parts.has("t") ? *at_us : std::max(*at_us, *from_us));
  } else if (base::Status found = seek_named_moment(timeline, parts.value("moment")); !found) {
    return found;
  }
  Selection selection;
  selection.chosen = true;  // or the stage would give hints that are meant for the laboratory
  if (base::Status looked = look_as_linked(query, build_frame(timeline), selection); !looked) return looked;

  timeline_ = std::move(timeline);
  side_by_side_ = std::move(runs);
  settings_ = std::move(*settings);
  selection_ = std::move(selection);
  opened_ = timeline_->position();
  is_replay_ = replays;
  from_us_ = std::min(*from_us, opened_.time_us);
  const bool goes_on = *until_us > opened_.time_us || parts.has("until") ||
                       (replays && next_replayed_move(*timeline_, *until_us));
  until_us_ =
      std::max(opened_.time_us, goes_on ? *until_us : std::min(opened_.time_us + kAftermathUs, kLatestUs));
  logs_ = parts.has("logs");
  touched_ = parts.has("with");
  offers_network_ = is_frozen_ = false;
  notice_s_ = 0;
  playback_.pause();
  frame_ = {};
  focus_timer_ = {};
  step_.reset();
  if (parts.has("answer_step")) open_step(parts.value("answer_step"));
  refresh();
  return {};
}

void Figure::open_step(const std::string& query) {
  timeline_->seek_time(read_figure_step(query, 0).end.time_us);  // servers may have joined by then
  step_ = read_figure_step(query, timeline_->world().members().size());
  selection_ = answer_selection(step_->look, 0, step_->marks);
  if (selection_.tab != Tab::Disk)
    selection_.tab = Tab::Logs;  // each panel adds to every figure's download
  from_us_ = step_->begin.time_us;
  opened_ = {from_us_};
  until_us_ = step_->end.time_us;
  playback_.set_playing(step_->plays && !reduced_motion_);
  classroom::seek_step_end(*timeline_, playback_.playing() ? step_->begin : step_->end);
}

void Figure::set_playing(bool playing) {
  wake();
  is_frozen_ = !playing && (is_frozen_ || playback_.is_live());
  if (!playing) return playback_.pause();
  if (timeline_->now_us() >= until_us_ && !next_replayed_move(*timeline_, until_us_))
    seek(opened_.time_us < until_us_ || is_replay_ ? opened_ : lab::Position{from_us_});
  playback_.play();
}

void Figure::set_speed(double factor) {
  const auto faster =
      std::ranges::find_if(kSpeeds, [&](const Speed& speed) { return speed.factor > factor * 1.0001; });
  playback_.set_speed(static_cast<int>(faster - kSpeeds.begin()) - 1);
}

void Figure::seek(std::int64_t time_us) {
  seek(lab::Position{std::clamp<std::int64_t>(time_us, 0, kLatestUs)});
}

void Figure::seek(const lab::Position& position) {
  is_frozen_ = false;
  focus_timer_ = {};
  position.event == raft::kNoLimit ? timeline_->seek_time(position.time_us) : timeline_->seek(position);
  refresh();
}

void Figure::seek_move(int number) {
  playback_.pause();
  if (const auto position = timeline_->moves()->after_move(number)) seek(*position);
}

void Figure::step(bool forward) {
  playback_.pause();
  if (const auto moves = timeline_->moves(); !moves->columns.empty()) {
    const int number = moves->number_at(frame_.event);
    const bool is_at_its_end = moves->after_move(number) == timeline_->position();
    const int wanted = forward ? number + 1 : is_at_its_end ? number - 1 : number;
    if (moves->after_move(wanted) && (forward || number > 0)) return seek_move(wanted);
  }
  const std::int64_t now_us = timeline_->now_us();
  if (!forward) {
    std::int64_t before_us = from_us_;
    for (const lab::StoryLine& line : frame_.story) {
      if (line.time_us < now_us) before_us = std::max(before_us, line.time_us);
    }
    return seek(before_us);
  }
  const auto has_news = [&] {
    const auto newest = timeline_->story(1);
    return !newest.empty() && newest.back().time_us > now_us;
  };
  for (std::uint64_t i = 0; i < kStepsPerFrame && timeline_->now_us() < until_us_ && !has_news(); ++i)
    timeline_->step_event();
  seek(std::min(timeline_->now_us(), until_us_));
}

base::Status Figure::perform(std::string_view action) {
  const auto command =
      lab::parse_action(action, frame_.members.size(), timeline_->scenario().cluster.names);
  return command ? carry_out(*command) : command.error();
}

base::Status Figure::carry_out(const sim::Command& command) {
  if (follows_step() && timeline_->world().check(command)) timeline_->cancel_script(false);
  if (base::Status done = timeline_->act(command); !done) return done;
  if (side_by_side_ && command.message == 0 && !side_by_side_->change_other().act(command))
    say("This was possible only in A.");
  if (follows_step()) playback_.pause();  // which drops its aim
  touched_ = true;
  until_us_ = std::max(until_us_, std::min(timeline_->now_us() + kAftermathUs, kLatestUs));
  refresh();
  return {};
}

std::vector<Figure::Offered> Figure::offers() const {
  std::vector<Offered> all;
  if (selection_.tab == Tab::Disk && step_) return all;  // they would cover it, and it needs the selection
  const auto offer = [&](Act what, raft::NodeId id) {
    all.push_back({kActLabels.at(static_cast<std::size_t>(what)), command_for(frame_, what, id)});
  };
  if (const LinkView* link = find_link(frame_, selection_.link.from, selection_.link.to)) {
    sim::Command command =
        about(link->cut ? sim::Command::Kind::Heal : sim::Command::Kind::Cut, link->from);
    command.peer = link->to;
    all.push_back({link->cut ? "Heal" : "Cut", std::move(command)});
  } else if (offers_network_) {
    for (const Act what : {Act::Put, Act::HealAll}) offer(what, raft::kNone);
  } else if (const MemberView* member = find_member(frame_, selection_.member)) {
    for (const Act what : acts_for(*member)) offer(what, member->id);
  }
  return all;
}

void Figure::choose(std::size_t offer) {
  std::vector<Offered> all = offers();
  if (offer < all.size()) act(std::move(all[offer].command));
  selection_.clear();
  offers_network_ = false;
  wake();
}

void Figure::steer(Steering steering) {
  if (const auto* said = std::get_if<cmd::Say>(&steering)) say(said->notice);
  if (const auto* change = std::get_if<cmd::ChangeSettings>(&steering)) changes_.push_back(change->lines);
}

// A figure has no way back to other branches, so each change replaces the last one.
base::Status Figure::change_setting(const std::string& lines) {
  lab::Timeline& changed = side_by_side_ ? side_by_side_->change_other() : *timeline_;
  auto scenario = lab::replay_with_settings(changed, lines);
  if (!scenario) return scenario.error();
  const std::int64_t time_us = timeline_->now_us();
  changed.revise(std::move(*scenario), "B", true);
  touched_ = true;
  seek(time_us);
  return {};
}

base::Result<std::string> Figure::link() const { return lab::to_link(timeline_->recording(false)); }

void Figure::set_colours(bool dark, Rgb ground, Rgb accent) {
  constexpr Rgb kWhite = 0xFFFFFF;
  theme_ = dark ? dark_theme() : light_theme();
  if (ground <= kWhite) theme_.ground = theme_.panel = ground;
  if (accent <= kWhite) {
    theme_.accent = accent;
    theme_.on_accent = ink_on(accent);
  }
  apply_style(theme_);
  wake();
}

void Figure::say(const std::string& notice) {
  notice_ = notice;
  notice_s_ = kFigureNoticeS;
}

void Figure::refresh() {
  from_us_ = std::min(from_us_, timeline_->now_us());
  until_us_ = std::max(until_us_, timeline_->now_us());
  const lab::AnswerStep* reached = follows_step() && !playback_.playing() ? &step_->marks : nullptr;
  Looking looking{raft::kNone, selection_.logs.from};
  looking.decision = !playback_.is_live();
  looking.disks = selection_.may_show_disks();
  looking.waiting = looking.shows_waiting =
      !side_by_side_ && (playback_.shows_move() || (looking.decision && is_at_move(*timeline_)));
  frame_ = step_ ? answer_frame(*timeline_, selection_, reached, std::move(frame_))
                 : build_frame(*timeline_, looking, std::move(frame_));
  if (!follows_step()) focus_timer_.direct(*timeline_, playback_.clock(), frame_);
  if (step_) frame_.focus.reset();  // the step has a sentence of its own
  if (side_by_side_) side_by_side_->follow(*timeline_, frame_);
  wake();
}

void Figure::play_on(double real_s) {
  const bool aims = follows_step() && playback_.playing();
  if (aims) playback_.aim_at(*timeline_, until_us_, kLongestStepS);
  const std::int64_t forward_us =
      playback_.advance(real_s, &*timeline_, until_us_, step_ ? nullptr : &focus_timer_);
  if (aims && timeline_->now_us() + forward_us >= until_us_) {
    classroom::seek_step_end(*timeline_, step_->end);
    playback_.pause();
    return refresh();
  }
  if (!playback_.playing()) return;
  const std::int64_t to_us = std::min(timeline_->now_us() + forward_us, until_us_);
  const auto run_to = [&](std::int64_t until_us) { timeline_->run_until(until_us, kStepsPerFrame); };
  if (!step_) {
    const lab::Instant before = timeline_->instant();
    playback_.play_moves(*timeline_, to_us, run_to);
    const auto moment = timeline_->moment_since(before);
    if (moment && (is_replay_ || timeline_->scenario().moments[moment->number].is_note())) {
      timeline_->seek_moment(*moment);
      playback_.pause();
    }
  } else if (forward_us > 0) {
    run_to(to_us);
  }
  if (timeline_->now_us() >= until_us_ && playback_.is_live()) playback_.pause();
  refresh();
}

void Figure::draw_panels(const Rect& window) {
  Rect stage = window;
  selection_.stage.offers_actions = false;
  const bool has_bar = !settings_.names.empty();
  const Rect bar = stage.cut_top(!has_bar ? 0 : ui_.narrow() ? kTouchTarget + 6 : kTouchTarget);
  const raft::Index first = selection_.logs.from;
  if (side_by_side_) {
    draw_sides(side_by_side_->sides(), selection_, side_by_side_->selection(), *this, ui_, stage);
    side_by_side_->selection().open_popup.clear();
  } else if (step_) {
    const Rect panel = draw_answer_stage(frame_, selection_, *this, ui_, stage);
    if (!panel.empty()) draw_disk(frame_, selection_, *this, ui_, panel, nullptr);
  } else {
    const Rect logs = stage.cut_bottom(logs_ && !selection_.stage.rows ? logs_share(frame_, window.h) : 0);
    draw_stage(frame_, selection_, *this, ui_, stage,
               {.shows_logs = logs.empty(), .offers_sequence = selection_.stage.sequence});
    if (!logs.empty()) draw_logs(frame_, selection_, *this, ui_, logs);
  }
  if (has_bar) {
    const SettingsRoom room{side_by_side_ ? *side_by_side_->sides().runs[1].frame : frame_,
                            side_by_side_ ? &frame_ : nullptr,
                            settings_,
                            selection_,
                            *this,
                            ui_};
    draw_settings_bar(room, bar);
    draw_setting_popup(room);
  }
  draw_all_signs(selection_, ui_);
  if (selection_.logs.from != first) refresh();
  // The offers take the place of the laboratory's menu.
  if (selection_.open_popup == "menu") {
    offers_network_ = selection_.menu.member == raft::kNone;
  } else if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) {
    offers_network_ = false;
  }
  selection_.open_popup.clear();
}

void Figure::draw(double real_s) {
  picture_memory::begin();
  settle_s_ = std::max(0.0, settle_s_ - real_s);
  notice_s_ = std::max(0.0, notice_s_ - real_s);
  if (!is_open()) return;
  play_on(real_s);
  if (!step_ && !playback_.playing() && frame_.event > 0 && !frame_.decision) refresh();
  const Rect window{0, 0, ImGui::GetIO().DisplaySize.x, ImGui::GetIO().DisplaySize.y};
  ui_.begin(theme_, window.w < kFigureNarrowBelow, reduced_motion_, real_s);
  ui_.set_live(playback_.is_live());
  is_frozen_ = is_frozen_ && !playback_.playing();
  ui_.set_frozen(is_frozen_);
  begin_whole_window();
  draw_panels(window);
  ImGui::End();
  ui_.end();
  for (const std::string& change : std::exchange(changes_, {})) {
    if (const base::Status done = change_setting(change); !done) say(done.error().message);
  }
  for (const sim::Command& command : std::exchange(acts_, {})) {
    const std::string why = refusal_of(frame_, command);
    const base::Status done = why.empty() ? carry_out(command) : base::Error{why};
    if (done) {
      playback_.play();
    } else {
      say(done.error().message);
    }
  }
}

std::string Figure::state_json() const {
  json::JsonWriter json;
  json.open('{').field("title", std::string_view(frame_.scenario_title)).field("time_us", frame_.time_us);
  json.field("from_us", from_us_).field("until_us", until_us_).field("playing", playback_.playing());
  json.field("touched", touched_).field("follows_step", follows_step());
  const lab::NamedMoment* last = nullptr;
  bool stands_at_it = false;
  for (const lab::MomentPlace& place : timeline_->moments()) {
    if (!place.has_come(timeline_->instant())) continue;
    last = &timeline_->scenario().moments[place.number];
    stands_at_it =
        !playback_.playing() && !touched_ && place.time_us == frame_.time_us && !last->name.empty();
  }
  const auto moves = timeline_->moves();
  const lab::MoveList::Note* note = moves->note_at(timeline_->position());
  const lab::NamedMoment* written = note != nullptr ? &moves->scenario->moments[note->moment] : nullptr;
  const bool has_moves = !moves->columns.empty() && moves->columns.back().time_us == until_us_;
  json.field("move", moves->number_at(frame_.event)).field("moves", has_moves ? moves->last_number() : 0);
  json.field("note", written != nullptr && written->name.empty() ? written->say.c_str() : "")
      .field("is_replay", is_replay_);
  const bool runs = playback_.is_live() || is_frozen_;
  const Caption caption =
      frame_.story.empty() ? Caption() : caption_for(frame_, decision_to_mark(frame_), runs);
  json.field("what", std::string_view(stands_at_it ? last->name + "." : kept(caption.what)));
  json.field("why", std::string_view(stands_at_it ? last->say : kept(caption.why)));
  json.field("when", std::string_view(stands_at_it ? Words() : caption.when));
  json.field("moment", last != nullptr ? last->name.c_str() : "");
  json.field("notice", notice_s_ > 0 ? notice_.c_str() : "").key("offers").open('[');
  for (const Offered& offer : offers()) json.value(offer.label);
  json.close(']').key("colours").open('{').field("ground", theme_.ground).field("raised", theme_.raised);
  json.field("line", theme_.line).field("text", theme_.text).field("muted", theme_.muted);
  json.field("bad", theme_.bad).field("accent", theme_.accent).field("on-accent", theme_.on_accent);
  return json.close('}').close('}').text();
}

}  // namespace raftarium::viz

#include "viz/screen/cluster_screen.h"

#include <algorithm>
#include <array>
#include <utility>

#include "viz/frame/find.h"
#include "viz/screen/pointing.h"

namespace raftarium::viz {

void refuse_other_popups(const Selection& selection, DrawResult& result) {
  static constexpr std::array<std::string_view, 7> kOfEveryScreen{"",     "speed", "menu",      "form",
                                                                  "help", "signs", "properties"};
  if (!std::ranges::contains(kOfEveryScreen, selection.open_popup)) result.refuse(kOnlyInTheLaboratory);
}

const Frame& ClusterScreen::frame() {
  const DockTab::Needs needs = dock_tab(selection_.tab).needs;
  const bool trace = selection_.needs_trace() || selection_.message != 0;
  const bool is_still = !playback_.is_live();
  // A text that describes the picture has chosen what is in it.
  const bool is_authored = selection_.guide.is_answer() || selection_.guide.asked ||
                           (chrome_.card && !chrome_.card->line.empty());
  const bool shows_waiting = !is_authored && chrome_.view == View::Watch && !chrome_.shows_game();
  return source_->frame({needs == DockTab::Needs::Disk ? selection_.member : raft::kNone,
                         selection_.logs.from, trace, !playback_.playing(), selection_.settings.from_now_on,
                         rules_looking(), is_still && !selection_.guide.asked, playback_.clock(),
                         selection_.may_show_disks(), is_still, is_still && shows_waiting,
                         selection_.shows_moves(), !chrome_.delivers_all && !playback_.playing()});
}

RulesLooking ClusterScreen::rules_looking() const {
  const bool is_code = selection_.shows_code();
  if (is_code ? selection_.guide.asked : !selection_.shows_rules()) return {};
  const bool plays = playback_.is_live();
  return {true,
          selection_.chosen && selection_.message == 0 ? selection_.member : raft::kNone,
          is_code ? 0 : selection_.message,
          plays ? static_cast<std::int64_t>(playback_.factor() * RulesLooking::kHoldS * 1e6) : 0,
          plays && selection_.rulebook.frozen,
          is_code};
}

void ClusterScreen::handle_keys(Ui& ui, KeyScope keys) {
  const Frame& shown = frame();
  if (!selection_.chosen) {
    // Show the leader until the user selects something. The Disk tab shows the disk that matters, if one does.
    const MemberView* leader = current_leader(shown);
    selection_.member = leader != nullptr ? leader->id : raft::kNone;
    if (selection_.tab == Tab::Disk && selection_.dock.is_shown && shown.notable_disk != raft::kNone)
      selection_.member = shown.notable_disk;
  }
  const std::optional<Card>& card = chrome_.card;
  const bool has_card = card && is_about_runs(chrome_.view);
  selection_.guide.enter = !has_card               ? Guidance::Enter::Nothing
                           : !card->button.empty() ? Guidance::Enter::Button
                           : card->choices.empty() ? Guidance::Enter::Nothing
                                                   : Guidance::Enter::Choices;
  viz::handle_keys(shown, selection_, commands_, ui, keys);
  // Dear ImGui closes what opens in its first picture, when the window under it takes the keyboard.
  if (!selection_.wanted_popup.empty() && ImGui::GetFrameCount() > 1)
    selection_.open_popup = std::exchange(selection_.wanted_popup, {});
}

Sight ClusterScreen::arrange(PanelSet& panels, const Frame& frame, const Ui& ui) const {
  const Card* card = chrome_.card && is_about_runs(chrome_.view) ? &*chrome_.card : nullptr;
  Sight sight = sight_;
  if (selection_.tab == Tab::Logs) sight.logs = logs_height(frame, ui.narrow());
  sight.code = selection_.shows_code();
  sight.answer = selection_.answer != nullptr;
  const bool is_task = selection_.guide.is_lesson() || (chrome_.shows_exercise() && !ui.narrow());
  sight.reading = selection_.shows_answer() || (is_task && selection_.shows_rules());
  sight.dock_open = selection_.wants_dock();
  sight.caption = frame.cluster != nullptr;
  panels.arrange(sight, frame, ui);
  if (sight.texts_first()) sight.logs = 0;
  sight.steady = card != nullptr && card->shape != Card::Shape::Free;
  sight.acts = sight.inspector && selection_.chosen && selection_.side == Tab::Member;
  sight.still = card != nullptr && card->still;
  sight.servers = static_cast<float>(frame.members.size());
  return sight;
}

// A new violation takes the panel, until the user opens something else or goes back in time. It does not take it
// from the code, from an answer, or from a rule that the user is working with.
void ClusterScreen::follow_violations(const Frame& frame) {
  const bool broken = !frame.broken.empty();
  // On a phone it would take the room of the stage, whose caption tells of it.
  if (broken != std::exchange(was_broken_, broken) && !keeps_side_panel_ && !selection_.shows_code() &&
      !selection_.shows_answer() &&
      !(selection_.shows_rules() && (selection_.rulebook.chosen || selection_.rulebook.edited)))
    selection_.violation = !selection_.narrow || (selection_.dock.is_shown && !chrome_.card);
  if (!broken || !sight_.properties) selection_.violation = false;
}

// The list opens at the first move by hand, unless that was made in the inspector, which it would replace.
void ClusterScreen::follow_moves(const Frame& frame, const Ui& ui) {
  MovesView& view = selection_.moves;
  view.offered = frame.moves != nullptr && frame.lists_moves;
  if (!view.offered || !selection_.shows_moves()) view.writes = MovesView::Writes::Nothing;
  if (!view.offered || !selection_.shows_moves()) view.inserts = false;
  if (!view.offered || view.has_opened || ui.narrow() || !chrome_.can_hide_controls) return;
  const lab::MoveList& list = *frame.moves;
  const std::size_t made = list.made_by(frame.event);
  if (std::exchange(seen_actions_, made) == made && list.columns.empty()) return;
  const bool has_acted_in_pause =
      !playback_.playing() && frame.waiting.is_by_hand && list.action(made - 1).is_recorded;
  const bool is_in_use =
      !side_.empty() && (side_.contains(vec(ImGui::GetIO().MousePos)) || !ui.focus().empty());
  if (list.columns.empty() && !(has_acted_in_pause && side_.empty())) return;
  view.has_opened = true;
  const bool is_free = selection_.side == Tab::Story || (selection_.side == Tab::Member && !is_in_use);
  if (is_free && !selection_.violation) selection_.open(Tab::Moves);
}

// A ring that a dock has made low has no room for its logs and walls, so free play shows the rows instead. The Logs tab
// has the logs already, and the rows cannot show sites.
void ClusterScreen::fit_arrangement(const Frame& frame, const Sight& sight, const Layout& layout) {
  constexpr float kMinRingHeight = 290;
  const bool wants_rows = !layout.narrow && !layout.dock.empty() && layout.stage.h < kMinRingHeight &&
                          selection_.tab != Tab::Logs && !selection_.guide.leads() && !sight.hall &&
                          frame.cluster != nullptr && frame.cluster->sites.empty();
  if (arrangement_ == Arrangement::Default && wants_rows && !had_rows_) {
    arrangement_ = Arrangement::RowsWhileLow;
    selection_.stage.rows = had_rows_ = true;
  } else if (arrangement_ == Arrangement::RowsWhileLow && !wants_rows) {
    arrangement_ = Arrangement::Default;
    // An answer or a lesson has set its own arrangement.
    if (!selection_.guide.leads()) selection_.stage.rows = had_rows_ = false;
  }
}

void ClusterScreen::draw(PanelSet& panels, Ui& ui) {
  const Vec2 window = vec(ImGui::GetIO().DisplaySize);
  ui.set_live(playback_.is_live());
  if (selection_.blank) return fill(ui.list(), {0, 0, window.x, window.y}, ink(0));
  const Frame& shown = frame();
  chrome_.playing = playback_.playing();
  chrome_.speed = playback_.speed();
  chrome_.factor = playback_.factor();
  if (playback_.playing() || frozen_at_ != std::pair(shown.event, shown.time_us)) frozen_at_.reset();
  ui.set_frozen(frozen_at_.has_value());
  selection_.guide.line = chrome_.card ? std::string_view(chrome_.card->line) : "";
  if (selection_.stage.rows != std::exchange(had_rows_, selection_.stage.rows)) {
    arrangement_ = selection_.guide.leads() ? Arrangement::Default : Arrangement::Chosen;
    selection_.stage.sequence = selection_.stage.sequence && selection_.guide.leads();
    // The rows show all that the Logs tab would.
    if (had_rows_ && selection_.tab == Tab::Logs) selection_.close_dock();
  }
  selection_.narrow = ui.narrow();
  if ((!ui.narrow() || selection_.guide.is_answer()) && dock_tab(selection_.tab).side)
    selection_.tab = Tab::Logs;
  selection_.code.offered = selection_.rulebook.offered = shown.rule_access != RuleAccess::None;
  follow_moves(shown, ui);
  if (!selection_.has_tab(selection_.tab)) selection_.tab = Tab::Logs;
  if (!selection_.has_tab(selection_.side)) selection_.side = Tab::Story;
  follow_violations(shown);
  const Sight sight = arrange(panels, shown, ui);
  const Rect of_card{0, 0, card_width(window, sight), 0};
  const float card =
      !chrome_.card ? 0
      : chrome_.shows_exercise()
          ? exercise_card_height({shown, chrome_, selection_, commands_, ui, of_card}, !sight.step_bar)
          : card_height(*chrome_.card, ui, ui.narrow(), of_card.w, !sight.step_bar);
  const Layout layout = compute_layout(window, selection_.dock.high, card, sight);
  selection_.dock.is_shown = layout.dock.h > 0;
  side_ = layout.side;
  fit_arrangement(shown, sight, layout);
  begin_pointing(shown, selection_, ui);
  draw_panels(panels, {shown, chrome_, selection_, commands_, ui, layout}, sight);
  end_pointing(shown, selection_, ui);
  selection_.open_popup.clear();
}

void ClusterScreen::carry_out_commands(DrawResult& result) {
  const CommandQueue::Batch batch = commands_.take();
  const auto report = [&](const base::Status& done) {
    if (!done) result.refuse(done.error().message);
  };
  for (const Steering& steering : batch.steerings) {
    match(
        steering, [&](const cmd::Move& wanted) { report(move(wanted)); },
        [&](const cmd::Pace& pace) { control_playback(pace); },
        [&](const cmd::Undo&) {
          playback_.pause();
          report(source_->undo());
        },
        [&](const cmd::Say& said) { result.refuse(said.notice); },
        [&](const auto&) { result.refuse(kOnlyInTheLaboratory); });
  }
  for (const sim::Command& command : batch.acts) report(act(command));
  result.moves = result.moves || !batch.empty();
}

base::Status ClusterScreen::move(const cmd::Move& move) {
  playback_.pause();
  frozen_at_.reset();
  selection_.follow_decisions();
  base::Status done;
  match(
      move,
      [&](const cmd::Step& step) {
        step.by_event ? source_->step(step.direction) : source_->step_to_change(step.direction);
      },
      [&](const cmd::NextMessage&) { source_->step_to_message(); },
      [&](const cmd::ToMark& to) { done = source_->step_to_mark(to.direction, to.kinds); },
      [&](const cmd::ToStart&) { source_->seek_start(); }, [&](const cmd::ToEnd&) { source_->seek_end(); },
      [&](const cmd::SeekEvent& seek) { source_->seek_event(seek.event); },
      [&](const cmd::SeekTime& seek) { source_->seek_time(seek.time_us); },
      [&](const cmd::Seek& seek) { source_->seek(seek.position); },
      [&](const cmd::SeekOrigin& seek) { source_->seek_origin(seek.value); });
  return done;
}

void ClusterScreen::control_playback(const cmd::Pace& pace) {
  match(
      pace,
      [&](const cmd::TogglePlay&) {
        const bool was_live = playback_.is_live();
        playback_.set_playing(!playback_.playing());
        if (was_live) frozen_at_ = std::pair(frame().event, frame().time_us);
      },
      [&](const cmd::SetSpeed& set) { playback_.set_speed(set.speed); },
      [&](const cmd::ChangeSpeed& change) { playback_.change_speed(change.steps); });
}

base::Status ClusterScreen::act(const sim::Command& command) {
  base::Status done = source_->act(command);
  note_act(command, done.ok());
  return done;
}

void ClusterScreen::note_act(const sim::Command& command, bool is_done) {
  selection_.follow_decisions();
  // Keep this member selected, so that pressing the same button again does not hit the next leader.
  if (is_done && command.node != raft::kNone && command.node == selection_.member) selection_.chosen = true;
}

}  // namespace raftarium::viz

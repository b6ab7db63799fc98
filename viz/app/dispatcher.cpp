#include "viz/app/dispatcher.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/text.h"
#include "viz/app/activities/search_activity.h"
#include "viz/drawing/text.h"
#include "viz/frame/summary.h"

namespace raftarium::viz {
namespace {

// Returns true, and says so, if going to another moment would show the answer to a card's question.
bool waits_for_answer(Workbench& bench) {
  if (bench.shows_preview() || !bench.activity().waits_for_answer()) return false;
  const std::optional<Card>& card = bench.chrome().card;
  bench.say(card && card->shape == Card::Shape::Game ? text::kDecideFirst
            : card && card->grid                     ? text::kSolveFirst
                                                     : text::kPredictFirst,
            false);
  return true;
}

// The name of the setting that the command changes, or an empty text. Growing and shrinking the cluster count as two.
std::string setting_of(const Steering& steering, Workbench& bench) {
  const auto* change = std::get_if<cmd::ChangeSettings>(&steering);
  if (change == nullptr || !bench.has_cluster()) return {};
  const std::string name = change->lines.substr(0, change->lines.find('='));
  if (bench.view() == View::Compare) return name + " of B";
  const bool grows =
      change->lines == base::text("members=", bench.timeline().scenario().cluster.members + 1);
  return grows ? "more members" : name;
}

// At the question of a round, a presenter's remote moves through the options before it goes back.
bool highlights_last_option(Workbench& bench) {
  const std::optional<Card>& card = bench.chrome().card;
  return bench.selection().guide.round && card && !card->choices.empty() &&
         card->choices.back().mark == Card::Choice::Mark::Chosen;
}

bool continues_edit(const Steering& steering) {
  const auto* typed = std::get_if<cmd::SetTable>(std::get_if<cmd::ViewCommand>(&steering));
  return typed != nullptr && typed->continues;
}

// What a lesson does by itself is no edit of the user's.
bool may_edit(const Steering& steering, bool is_led) {
  return match(
      steering, [](const cmd::Move&) { return false; }, [](const cmd::Pace&) { return false; },
      [](const cmd::Undo&) { return false; }, [](const cmd::Redo&) { return false; },
      [](const cmd::ToMoment&) { return false; }, [](cmd::ByHand) { return false; },
      [&](const cmd::CardCommand&) { return !is_led; }, [](const auto&) { return true; });
}

// Whether it makes a task, a game or a search the user's own. Elsewhere only edits do, because a card's buttons are
// part of watching.
bool is_work(const Steering& steering, const Workbench& bench) {
  const bool has_task = bench.is_led() || bench.chrome().shows_game();
  return match(
      steering, [](const cmd::PlayAs&) { return true; }, [](const cmd::BreakThis&) { return true; },
      [&](const cmd::CardCommand&) { return has_task; }, [&](const cmd::ToMoment&) { return has_task; },
      [](const auto&) { return false; });
}

// Whether it leaves the activity, does not touch its run, or waits for that by itself.
bool works_while_loading(const Steering& steering) {
  const auto* button = std::get_if<cmd::CardButton>(std::get_if<cmd::CardCommand>(&steering));
  return match(
      steering, [](const cmd::Opening&) { return true; }, [](const cmd::AnswerCommand&) { return true; },
      [](const cmd::Share& share) { return !share.dares; }, [](const cmd::ToggleTheme&) { return true; },
      [](const cmd::Export&) { return true; }, [](const cmd::ToggleBreakpoint&) { return true; },
      [](const cmd::ToggleSlowMotion&) { return true; }, [](const cmd::Say&) { return true; },
      [&](const auto&) { return button != nullptr && *button == cmd::CardButton::Leave; });
}

}  // namespace

void Dispatcher::run(double real_s) {
  Workbench& bench = to_.bench;
  const CommandQueue::Batch batch = bench.screen().commands().take();
  if (batch.empty()) return deliver_more(real_s);
  const auto is_about_looks = [](const Steering& steering) {
    return std::holds_alternative<cmd::ToggleTheme>(steering) ||
           std::holds_alternative<cmd::ToggleControls>(steering);
  };
  if (!batch.acts.empty() || !std::ranges::all_of(batch.steerings, is_about_looks)) deliveries_.stop();
  if (bench.opening().is_busy()) return;
  if (to_.host.commanded) to_.host.commanded(batch);
  to_.rules.cancel();
  const bool had_cluster = bench.has_cluster();
  const std::uint64_t revision = bench.revision();
  // The next change of a drag replays up to the same moment.
  const auto is_setting = [](const Steering& steering) {
    return std::holds_alternative<cmd::ChangeSettings>(steering);
  };
  if (!batch.acts.empty() || !std::ranges::all_of(batch.steerings, is_setting))
    bench.source().cancel_seek();
  bool pressed_card = false;
  const bool was_playing = bench.playback().playing();
  for (const Steering& steering : batch.steerings) {
    if (bench.opening().is_busy()) break;
    if (bench.is_loading() && !works_while_loading(steering)) continue;
    pressed_card = pressed_card || std::holds_alternative<cmd::CardCommand>(steering);
    if (is_work(steering, bench)) to_.sessions.note_work();
    if (may_edit(steering, bench.is_led())) {
      bench.edit([&] { dispatch(steering); }, setting_of(steering, bench), continues_edit(steering));
    } else {
      dispatch(steering);
    }
  }
  if (bench.opening().is_busy()) return bench.opening().then([this] { to_.sessions.keep(); });
  if (!batch.acts.empty() && had_cluster && bench.has_cluster() && !bench.is_loading()) act(batch.acts);
  const bool has_paused = was_playing && !bench.playback().playing() && to_.sessions.place().number != 0;
  if (pressed_card || has_paused || (bench.revision() != revision && bench.is_edited()))
    to_.sessions.keep();
  to_.chrome.delivers_all = deliveries_.is_running();
  bench.refresh();
}

void Dispatcher::dispatch(const Steering& steering) {
  Workbench& bench = to_.bench;
  Chrome& chrome = to_.chrome;
  if (!bench.has_cluster() && !std::holds_alternative<cmd::Opening>(steering)) return;
  match(
      steering, [&](const cmd::Opening& command) { open(command); },
      [&](const cmd::Move& wanted) { move([&] { seek(wanted); }); },
      [&](const cmd::ToMoment& to) {
        if (bench.shows_preview() || (bench.view() != View::Watch && !bench.is_led())) return;
        if (to.skips) return bench.activity().skip(to.direction);
        if (to.direction == Direction::Forward && bench.activity().takes_remote()) return;
        if (to.direction == Direction::Back && highlights_last_option(bench))
          return bench.activity().back();
        move([&] {
          to.direction == Direction::Forward ? bench.activity().next_moment()
                                             : bench.activity().previous_moment();
        });
      },
      [&](const cmd::Pace& pace) {
        // An answer has no control for the speed, and its steps have no fixed one.
        if (const auto* change = std::get_if<cmd::ChangeSpeed>(&pace);
            change && bench.selection().guide.is_answer())
          return bench.say(bench.playback().change_tempo(change->steps), false);
        if (!std::holds_alternative<cmd::TogglePlay>(pace) || !waits_for_answer(bench))
          bench.screen().control_playback(pace);
      },
      [&](const cmd::Branching& command) { to_.comparer.carry_out(command); },
      [&](const cmd::ChangeSettings& change) { bench.notices().report(to_.settings.change(change.lines)); },
      [&](const cmd::RollOutSettings& change) {
        bench.notices().report(to_.settings.roll_out(change.lines));
      },
      [&](const cmd::RuleCommand& command) { to_.rules.carry_out(command); },
      [&](const cmd::AnswerCommand& command) { to_.answers.carry_out(command); },
      [&](const cmd::ScriptCommand& command) { to_.editor.carry_out(command); },
      [&](const cmd::ViewCommand& command) { bench.notices().report(to_.views.carry_out(command)); },
      [&](const cmd::CardCommand& command) { press_card(command); },
      [&](cmd::ByHand wanted) { act_by_hand(wanted); }, [&](const cmd::Undo&) { travel(Direction::Back); },
      [&](const cmd::Redo&) { travel(Direction::Forward); },
      [&](const cmd::Share& share) {
        if (share.dares) {
          to_.sharing.dare();
        } else {
          to_.sharing.share(share.is_moment);
        }
      },
      [&](cmd::MakeExercise wanted) { bench.notices().report(to_.maker.carry_out(wanted)); },
      [&](const cmd::Export& file) {
        if (!bench.is_loading()) return to_.sharing.export_file(file.word);
        bench.loader().then([this, file] { to_.sharing.export_file(file.word); }, "Nothing was exported.");
      },
      [&](const cmd::ToggleTheme&) { to_.appearance.toggle_theme(); },
      [&](const cmd::ToggleControls&) {
        const bool all = bench.selection().all_controls = !bench.selection().all_controls;
        if (to_.host.keep) to_.host.keep(kControlsKey, all ? "all" : "few");
        if (!all) bench.selection().close_side();
        if (!all) bench.selection().close_dock();
      },
      [&](const cmd::ToggleBreakpoint& toggle) { chrome.breakpoints ^= toggle.bit; },
      [&](const cmd::ToggleSlowMotion&) {
        chrome.slow_motion = !chrome.slow_motion;
        bench.say(chrome.slow_motion ? "Slow motion is on for elections, crashes and violations."
                                     : "Slow motion is off.",
                  false);
      },
      [&](const cmd::Quiz&) { bench.activity().ask(); },
      [&](const cmd::BreakThis&) {
        if (!chrome.can_search) return;
        bench.playback().pause();
        bench.set_view(View::Watch);
        bench.begin(std::make_unique<SearchActivity>(bench, to_.host));
      },
      [&](const cmd::PlayAs& play) {
        bench.notices().report(to_.tasks.play_as(play.server, bench.timeline().world().config()));
      },
      [&](const cmd::Say& said) { bench.say(said.notice, said.is_bad); });
}

void Dispatcher::open(const cmd::Opening& command) {
  Notices& notices = to_.bench.notices();
  match(
      command, [&](const cmd::OpenScenario& open) { notices.report(open_built_in(open.name)); },
      [&](const cmd::ShowMechanism& show) {
        notices.report(to_.answers.demonstrate(kMechanisms.at(show.index)));
      },
      [&](const cmd::OpenExperiment& open) {
        notices.report(to_.views.open_experiment(open.name, open.name));
      },
      [&](const cmd::OpenAnswer& open) { notices.report(to_.answers.ask(open.id, open.at_puzzle)); },
      [&](const cmd::OpenCourseItem& open) { to_.answers.open_in_course(open); },
      [&](const cmd::OpenLesson& open) { notices.report(to_.tasks.open_lesson(open.name)); },
      [&](const cmd::OpenExercise& open) {
        if (!to_.desk.asks_for_id_first(open.name, !open.asks_for_id))
          notices.report(to_.tasks.open_exercise(open.name, true));
      },
      [&](const cmd::OpenSession& open) {
        if (open.number == 0) return to_.show_sessions();
        static_cast<void>(
            to_.bench.opening().begin(to_.opener.resume(open.number)));  // it reports by itself
      },
      [&](const cmd::GoHome&) { to_.tasks.go_home(to_.appearance.reduced_motion()); },
      [&](const cmd::ResumeCluster& own) {
        SessionManager& sessions = to_.sessions;
        const bool ends_demonstration = to_.bench.selection().guide.is_answer();
        Opener::Job job =
            sessions.rewind_to(own)
                ? sessions.resume(own)
                : to_.opener.follow(ends_demonstration ? sessions.origin() : sessions.to_continue());
        notices.report(to_.bench.opening().begin(std::move(job)));
      },
      [&](const cmd::ChooseFiles&) {
        if (to_.host.choose_files) to_.host.choose_files();
      },
      [&](const FileCommand& file) {
        if (to_.host.file) to_.host.file(file);
      },
      [&](const cmd::ShareAssignment&) { to_.sharing.share_task_set(); },
      [&](const cmd::SetStudent& student) { to_.desk.set_student(student.id); },
      [&](const cmd::CorrectStudent&) { to_.desk.correct_student(); },
      [&](const cmd::SwitchStudent&) { to_.desk.switch_student(); },
      [&](const cmd::Submit& submit) { to_.desk.hand_in(submit.as_link); });
}

// A new cluster keeps the settings that the user has given to the last one.
base::Status Dispatcher::open_built_in(const std::string& name) {
  Workbench& bench = to_.bench;
  std::string changes;
  if (name == kNewClusterName && to_.chrome.scenario == name && to_.chrome.can_hide_controls &&
      bench.has_cluster()) {
    for (const std::string& change :
         changes_between(new_cluster().cluster, bench.timeline().scenario().cluster))
      changes += (changes.empty() ? "" : ";") + change;
  }
  const base::Status opened = to_.opener.open_built_in(name);
  return opened && !changes.empty() ? to_.settings.change(changes, true) : opened;
}

// Only the document's own runs can be changed, so a run beside the chart opens in Watch first.
void Dispatcher::act(const std::vector<sim::Command>& commands, lab::Press press) {
  Workbench& bench = to_.bench;
  if (bench.is_led()) to_.sessions.note_work();
  if (!commands.empty() && bench.activity().takes_command(commands.front())) return;
  if (bench.shows_preview()) {
    if (const base::Status opened = to_.views.carry_out(cmd::OpenRun{}); !opened)
      return bench.notices().report(opened);
    bench.screen().frame();
  }
  if (bench.is_led() && !is_about_runs(bench.view())) bench.set_view(View::Watch);
  if (bench.selection().guide.is_answer() && bench.source().check(commands.front()))
    to_.answers.carry_out(cmd::TakeOver{});
  const bool inserts =
      bench.selection().moves.inserts && to_.chrome.can_edit && bench.view() == View::Watch;
  bench.edit([&] { inserts ? to_.editor.insert(commands, press) : to_.comparer.act(commands, press); }, {},
             press == lab::Press::Same);
}

void Dispatcher::act_by_hand(cmd::ByHand move) {
  Workbench& bench = to_.bench;
  if (move == cmd::ByHand::DropAll) return act({{.kind = sim::Command::Kind::DropAll}});
  if (to_.chrome.delivers_all && move == cmd::ByHand::DeliverAll) return;  // the second press stops it
  bench.playback().pause();
  const std::optional<sim::Command> next = bench.screen().frame().waiting.next;
  if (!next) return bench.say("No message is waiting.", false);
  if (move == cmd::ByHand::DeliverAll) {
    deliveries_.start();
  } else if (move == cmd::ByHand::OneRound) {
    act(std::vector(bench.screen().frame().waiting.round), lab::Press::Round);
  } else {
    act({*next});
  }
}

void Dispatcher::deliver_more(double real_s) {
  Workbench& bench = to_.bench;
  if (!bench.has_cluster() || bench.playback().playing() || bench.is_loading() || bench.opening().is_busy())
    deliveries_.stop();
  if (deliveries_.is_due(real_s)) {
    const std::uint64_t event = bench.screen().frame().event;
    const std::optional<sim::Command> next = bench.screen().frame().waiting.next;
    if (next && deliveries_.made() <= Deliveries::kMaxMoves)
      act({*next}, deliveries_.made() > 1 ? lab::Press::Same : lab::Press::All);
    const Frame& frame = bench.screen().frame();
    const auto moves = bench.timeline().moves();
    if (frame.event == event) {
      deliveries_.stop();
    } else if (const std::size_t made = moves->made_by(frame.event); made > 0 && frame.waiting.next) {
      if (const auto& report = moves->action(made - 1).report;
          report && report->impact >= lab::Impact::Commit)
        deliveries_.linger();
    }
    if (next && deliveries_.made() > Deliveries::kMaxMoves)
      bench.say(base::text("Stopped after ", Deliveries::kMaxMoves, " moves. The cluster is still busy."),
                false);
    if (!next && deliveries_.made() > 2) {
      const std::size_t left = frame.waiting.held_back;
      const Words except = left == 0 ? Words() : ", except " + digits(left) + " held back";
      summary_ = {kept("All delivered" + except + ". " + summary_of(frame)), frame.digest};
      bench.say(summary_.text, false);
    }
    to_.sessions.keep();
    bench.refresh();
  }
  if (!summary_.text.empty() && bench.has_cluster() && bench.timeline().digest() != summary_.digest &&
      std::exchange(summary_.text, {}) == to_.chrome.notice)
    bench.notices().dismiss();
  if (std::exchange(to_.chrome.delivers_all, deliveries_.is_running()) || deliveries_.is_running())
    bench.wake();
}

void Dispatcher::move(const std::function<void()>& go) {
  Workbench& bench = to_.bench;
  if (waits_for_answer(bench)) return;
  if (!bench.activity().allows_moves())
    return bench.say("You can move through time when the game is over.", false);
  bench.playback().pause();
  bench.selection().rulebook.chosen.reset();
  bench.selection().moves.inserts = false;
  go();
  if (!bench.shows_preview()) bench.activity().moved();
}

void Dispatcher::seek(const cmd::Move& wanted) {
  Workbench& bench = to_.bench;
  if (const base::Status moved = bench.screen().move(wanted); !moved)
    return bench.say(moved.error().message, false);
  const lab::Timeline& shown =
      bench.shows_preview() ? bench.preview().source().timeline() : bench.timeline();
  if (const auto* origin = std::get_if<cmd::SeekOrigin>(&wanted))
    bench.say(origin_in_words(shown, origin->value), false);
}

void Dispatcher::travel(Direction direction) {
  to_.bench.selection().moves.inserts = false;
  if (to_.bench.can_travel(direction))
    return to_.bench.notices().report(to_.bench.opening().begin(to_.sessions.travel(direction)));
  to_.bench.say(direction == Direction::Back ? "There is nothing to undo." : "There is nothing to redo.",
                false);
}

void Dispatcher::press_card(const cmd::CardCommand& command) {
  Activity& activity = to_.bench.activity();
  match(
      command,
      [&](cmd::CardButton button) {
        if (button == cmd::CardButton::Next) activity.next();
        if (button == cmd::CardButton::Back) activity.back();
        if (button == cmd::CardButton::Leave)
          to_.chrome.tries_draft ? open(to_.maker.way_back()) : activity.leave();
        if (button == cmd::CardButton::Hint) activity.hint();
        if (button == cmd::CardButton::StartOver) activity.start_over();
        if (button == cmd::CardButton::GiveUp) activity.give_up();
        if (button == cmd::CardButton::ShowMe) activity.show_solution();
      },
      [&](const cmd::ChooseAnswer& answer) { activity.choose(answer.index); },
      [&](const cmd::GoToStep& step) { activity.skip_to(step.index); },
      [&](const cmd::WriteAnswer& answer) { activity.write(answer.text); });
}

}  // namespace raftarium::viz

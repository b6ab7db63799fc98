#include "viz/app/activities/exercise_activity.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "classroom/exercises/start.h"
#include "viz/actions/step_look.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

constexpr const char* kTimeStandsStill =
    "The clock is stopped for the rest of this exercise. Deliver messages and fire timers manually.";
constexpr const char* kWrongClaimCounts =
    "Try as often as you like, but a wrong \"It cannot be done\" loses the point.";
constexpr double kLongestGapS = 0.1;  // a longer gap between two pictures was not spent on the exercise

// A bit for each kind of command that Exercising::refusal() can accept.
std::uint64_t allowed_acts_of(const classroom::Exercise& exercise) {
  using Kind = classroom::ExerciseKind;
  if (exercise.goals.empty() && exercise.kind() != Kind::FindBug && exercise.kind() != Kind::Repair)
    return 0;
  std::uint64_t acts = 0;
  for (unsigned bit = 0; bit < sim::kCommandKinds; ++bit) {
    if (exercise.limit_of(static_cast<sim::Command::Kind>(bit)) > 0) acts |= std::uint64_t{1} << bit;
  }
  return acts;
}

// Whether the stage's rows can show these logs whole. Only the table has room for long ones, and a look for gaps.
bool fit_into_rows(const classroom::Exercise& exercise) {
  constexpr std::size_t kMaxEntries = 12;
  std::vector<std::vector<raft::Term>> logs = exercise.scenario.cluster.logs;
  if (!exercise.table.empty()) logs.clear();
  for (const classroom::ShownLog& row : exercise.table) {
    if (!row.terms || std::ranges::contains(*row.terms, raft::Term())) return false;
    logs.push_back(*row.terms);
  }
  return !exercise.scenario.start && !logs.empty() && logs.size() <= 7 &&
         std::ranges::all_of(logs, [](const auto& log) { return log.size() <= kMaxEntries; });
}

bool has_servers_to_tick(const classroom::Exercise& exercise) {
  const sim::WorldConfig& cluster = exercise.scenario.cluster;
  return exercise.several && std::ranges::all_of(exercise.answers, [&](const lab::TaskChoice& answer) {
           return cluster.names.find(answer.says, cluster.members).has_value();
         });
}

}  // namespace

void ExerciseActivity::begin() {
  bench().playback().pause();
  bench().playback().set_speed(own().scenario.start ? kAutoSpeed : kUsualSpeed);
  // The stage must not invite actions where the task is to watch.
  bench().selection().guide.mode = own().goals.empty() ? Guidance::Mode::Task : Guidance::Mode::FreePlay;
  bench().selection().guide.allowed_acts = allowed_acts_of(own());
  // A prediction only plays its run. The other kinds move in time, and a fault is looked for in all panels.
  using Kind = classroom::ExerciseKind;
  bench().sight().timeline = own().kind() != Kind::Predict;
  bench().sight().story =
      own().kind() == Kind::FindBug || own().kind() == Kind::Repair || own().is_by_hand();
  if (own().scenario.start) {
    classroom::go_to_start(timeline()).finish();
    if (own().is_by_hand()) bench().selection().side = Tab::Moves;
    return show();
  }
  had_rows_ = bench().selection().stage.rows;
  arrange_logs();
  show();
}

// The ring shows only the end of each log.
void ExerciseActivity::arrange_logs() {
  Selection& selection = bench().selection();
  if (fit_into_rows(own())) {
    selection.stage.rows = true;
    selection.stage.sequence = false;
    return selection.close_dock();
  }
  const bool lacks_logs = !own().scenario.cluster.logs.empty() && !selection.stage.rows;
  if (own().states_answers() || lacks_logs) selection.open(Tab::Logs);
  if (own().states_answers()) selection.dock.high = true;  // the logs are the question
}

void ExerciseActivity::end() {
  if (fit_into_rows(own())) bench().selection().stage.rows = had_rows_;
  bench().sight() = {};
  bench().playback().set_speed(kAutoSpeed);
  bench().selection().guide.mode = Guidance::Mode::FreePlay;
  bench().selection().guide.allowed_acts.reset();
  if (own().states_answers() || bench().selection().tab == Tab::Logs) bench().selection().close_dock();
}

// A built-in task names the settings that matter. A teacher's own task may rely on the bar.
SettingsAccess ExerciseActivity::settings() const {
  const bool is_built_in = classroom::find_exercise(own().name) != nullptr;
  return {is_built_in ? SettingsAccess::Kind::Hidden : SettingsAccess::Kind::Locked};
}

void ExerciseActivity::show() {
  Card card = progress_.card();
  const Chrome& chrome = bench().chrome();
  card.is_uncounted = needs_id_;
  if (progress_.lacks_goal() && !own().is_by_hand() && timeline().now_us() < own().scenario.end_us())
    card.verdict += " Press Play to see what happens next.";
  if (chrome.tries_draft) card.leave = "Back to editing";
  if (progress_.solved()) offer_what_follows(own(), chrome, card);
  if (own().has_rounds() && chrome.is_done(own().name) && !progress_.solved())
    card.text.insert(card.text.begin(), lab::paragraph(text::kOnlyPractice));
  if (chrome.set && chrome.set->is_practice(own().name)) {
    card.text.insert(card.text.begin(),
                     lab::paragraph(text::kPracticeInAssignment, lab::Phrase::Face::Strong));
    card.is_uncounted = false;
  } else if (chrome.set && chrome.set->counts_first && chrome.set->is_graded(own().name) &&
             own().has_fixed_question()) {
    const classroom::SubmittedWork* stored = work_.find(own().name);
    const bool has_failed = stored != nullptr && stored->revision == own().revision &&
                            classroom::fails_at_first(own(), *stored);
    const char* terms = has_failed && !progress_.solved() ? text::kFirstWasWrong
                        : own().is_by_hand()              ? kWrongClaimCounts
                                                          : text::kOnlyFirstCounts;
    card.text.insert(
        own().is_by_hand() ? card.text.end() : card.text.begin(),
        own().is_by_hand() ? lab::paragraph(terms) : lab::paragraph(terms, lab::Phrase::Face::Strong));
    if (has_failed && progress_.solved()) card.verdict += std::string(" ") + text::kNotAtFirst;
  }
  bench().source().invalidate();  // for trim()
  bench().show(std::move(card));
}

void ExerciseActivity::keep_submission() {
  auto fresh = progress_.take_submission();
  if (!fresh || bench().chrome().tries_draft) return;
  // A prediction can be submitted while its run plays, and then counts like any other.
  const bool is_solved =
      progress_.solved() || (fresh->attempts == 0 && classroom::judge(own(), fresh->work).solved);
  work_.add(std::move(*fresh), is_solved);
}

// The answer was judged when it was given, so judging it again is not another attempt.
void ExerciseActivity::recall_answer() {
  const classroom::SubmittedWork* before = work_.find(own().name);
  if (before != nullptr && before->revision == own().revision &&
      bench().chrome().is_done(classroom::present_name(own().name)))
    progress_.answer_again(before->work, timeline());
  progress_.take_submission();
}

void ExerciseActivity::show_solved() {
  const classroom::SubmittedWork* before = work_.find(own().name);
  if (own().has_rounds()) return;
  if (before != nullptr && before->revision != own().revision) return;  // its answers are others now
  if (progress_.waits_for_answer() && !own().states_answers()) bench().seek(timeline().scenario().end_us());
  recall_answer();
  show();
}

void ExerciseActivity::restore(const lab::KeptSession& /*session*/) {
  progress_.look_again(timeline());
  recall_answer();
  show();
}

// The exercise begins again as the new student's variant.
void ExerciseActivity::student_changed(bool /*is_another*/) {
  const auto known = find_exercise(imported_, own().name);
  navigator().begin_exercise(known ? *known : own(), true);
}

bool ExerciseActivity::is_overtaken() {
  if (!own().has_rounds() || progress_.is_settled() || work_.next_attempt(own()).round <= own().round)
    return false;
  back();
  bench().say(text::kAnsweredElsewhere, false);
  return true;
}

void ExerciseActivity::next() {
  bench().notices().dismiss();  // the dialog for submitting would repeat it
  if (progress_.solved()) return navigator().open_next_exercise(own().name);
  if (progress_.is_settled()) return back();
  if (const auto picked = progress_.picked()) return choose(*picked);
  if (progress_.repairs() || is_overtaken()) return;  // a rule's field has the button that checks
  progress_.check(timeline());
  keep_submission();
  show();
}

void ExerciseActivity::hint() {
  if (progress_.offers_submission()) {
    bench().notices().dismiss();
    bench().selection().wanted_popup = "hand_in";
  } else {
    progress_.hint();
    show();
  }
}

void ExerciseActivity::choose(std::size_t answer) {
  if (is_overtaken()) return;
  const bool predicts = progress_.waits_for_answer() && experiment().empty() && !own().states_answers();
  progress_.choose(answer, timeline());
  if (own().indexes) bench().selection().entry.reset();
  if (progress_.pick(std::nullopt)) bench().selection().clear();
  keep_submission();
  show();
  if (!predicts || progress_.waits_for_answer() || timeline().now_us() >= timeline().scenario().end_us())
    return;
  // The user waits for the result now, so the rest takes 12 s if the fastest speed allows it.
  constexpr double kMaxS = 12;
  bench().playback().hurry(timeline().scenario().end_us() - timeline().now_us(), kMaxS);
  bench().playback().play();
}

void ExerciseActivity::write(const std::string& answer) {
  progress_.write(answer, timeline());
  keep_submission();
  show();
}

void ExerciseActivity::play(std::int64_t to_us) {
  const std::int64_t end_us = timeline().scenario().end_us();
  to_us = std::min(to_us, std::max(end_us, timeline().now_us()));
  const bool news = play_until(to_us, [&] { return progress_.look(timeline()); });
  const bool is_at_end = timeline().now_us() >= end_us;
  if ((news && progress_.solved()) || is_at_end) bench().playback().pause();
  if (!news) {
    if (is_at_end) bench().say(own().is_by_hand() ? kTimeStandsStill : text::kExerciseIsOver, false);
    return;
  }
  if (own().goals.empty()) bench().playback().set_speed(kUsualSpeed);  // choose() had made it faster
  keep_submission();
  show();
}

void ExerciseActivity::acted(const sim::Command& command, bool on_new_branch) {
  FreePlay::acted(command, on_new_branch);
  if (!own().is_by_hand() || !progress_.look(timeline())) return;
  keep_submission();
  show();
}

void ExerciseActivity::moved() {
  if (own().is_by_hand() && timeline().now_us() > own().scenario.end_us()) {
    timeline().seek_time(own().scenario.end_us());
    bench().say(kTimeStandsStill, false);
  }
  progress_.look_again(timeline());
  keep_submission();
  show();
}

std::string ExerciseActivity::refusal(const sim::Command& command) const {
  return progress_.refusal(timeline(), command);
}

void ExerciseActivity::begin_picture(double real_s) { progress_.spend(std::min(real_s, kLongestGapS)); }

// A click on the stage only picks an answer. If it gave that answer, a look at a server could cost the point.
void ExerciseActivity::follow() {
  FreePlay::follow();
  if (!progress_.waits_for_answer()) return;
  Selection& selection = bench().selection();
  std::string clicked;
  if (selection.chosen && selection.member != raft::kNone)
    clicked = timeline().world().name(selection.member);
  if (own().indexes) clicked = selection.entry ? base::text(*selection.entry) : "";
  const auto found = std::ranges::find(own().answers, clicked, &lab::TaskChoice::says);
  std::optional<std::size_t> answer;
  if (found != own().answers.end()) answer = static_cast<std::size_t>(found - own().answers.begin());
  if (!own().several) {
    if (progress_.pick(answer)) show();
  } else if (answer) {
    selection.clear();
    choose(*answer);
  }
}

// The first caption, which would otherwise repeat the card's title.
const char* ExerciseActivity::invitation() const {
  if (own().is_by_hand()) return "Click a server or a waiting message to make a move.";
  if (!progress_.waits_for_answer())
    return bench().playback().playing() ? "The clock is running." : "Press Play to let the clock run.";
  if (own().indexes) return "Click an entry to choose its index.";
  if (has_servers_to_tick(own())) return "Click a server to choose it.";
  const bool plays = own().experiment.json.empty() && !own().states_answers();
  return plays ? "Choose an answer, then watch what happens." : "The clock is paused until you answer.";
}

void ExerciseActivity::trim(Frame& frame) const {
  if (progress_.is_quiet()) progress_.keep_quiet(frame);
  if (progress_.is_settled() && !own().points.empty() && frame.time_us == 0)
    mark_points(own().points, frame);
  frame.students_moves.clear();
  if (frame.moves != nullptr && !own().is_by_hand()) {
    const lab::MoveList& list = *frame.moves;
    for (const lab::MoveList::Move& move : list.moves) {
      if (move.first < list.made_by(frame.event) && list.action(move.first).is_recorded)
        frame.students_moves.push_back(list.label_of(move));
    }
  }
  frame.scenario_title = invitation();
  frame.scenario_description.clear();
}

}  // namespace raftarium::viz

#include "viz/app/activities/lesson_activity.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "lab/scenario/settings.h"
#include "lab/timeline/replay_settings.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

// 1 if the last of the first `count` steps that names this part of the screen shows it, -1 if it hides it, else 0.
// `when` gets the number of that step.
int state_of(std::string_view part, const std::vector<lab::LessonStep>& steps, std::size_t count,
             std::size_t* when = nullptr) {
  while (count-- > 0) {
    if (when != nullptr) *when = count;
    for (const auto* names : {&steps[count].shows, &steps[count].hides}) {
      if (std::ranges::contains(*names, part)) return names == &steps[count].shows ? 1 : -1;
    }
  }
  return 0;
}

bool only_tells(const lab::LessonStep& step) {
  return !step.by_hand && step.answers.empty() && step.acts.empty() && !step.until.holds &&
         step.compares.empty();
}

bool needs_laboratory(const lab::LessonStep& step) {
  const auto is_panel = [](const std::string& part) {
    return part != "logs" && part != "votes" && part != "values";
  };
  return step.by_hand || !step.settings.empty() || !step.compares.empty() || !step.experiment.empty() ||
         std::ranges::any_of(step.shows, is_panel);
}

bool follows_decisions(Tab tab) { return tab == Tab::Rules || tab == Tab::Code; }

bool cuts_links(sim::Command::Kind kind) {
  using Kind = sim::Command::Kind;
  return kind == Kind::Partition || kind == Kind::Cut || kind == Kind::Isolate;
}

// Whether the user's command may be a part of the act that a step asks for.
bool serves(const sim::Command& command, const sim::Command& asked) {
  if (asked.kind == sim::Command::Kind::Partition) return cuts_links(command.kind);
  if (asked.kind == sim::Command::Kind::HealAll && command.kind == sim::Command::Kind::Heal) return true;
  const bool is_named = asked.node != raft::kNone && asked.node.value() <= sim::kMaxMembers;
  return command.kind == asked.kind && (!is_named || command.node == asked.node);
}

}  // namespace

void LessonActivity::begin() {
  bench().selection().stage.rows = false;  // its cards describe the ring
  bench().playback().set_speed(kAutoSpeed);
  if (now().opens_scenario()) {
    open_cluster();
  } else if (bench().has_cluster()) {
    own_ = timeline().recording(false);
    own_event_ = timeline().event_count();
  }
  begin_step();
}

void LessonActivity::end() {
  StepPlayer::end();
  navigator().lesson_left(is_at_last_step());
}

lab::Timeline* LessonActivity::second() {
  return bench().runs() != nullptr ? &bench().runs()->change_other() : nullptr;
}

void LessonActivity::open(const lab::TaskStep& step, lab::Scenario scenario) {
  const Tab side = bench().selection().side;
  bench().load(step.scenario ? lesson_.name : step.opens, std::move(scenario));
  if (follows_decisions(side)) bench().selection().side = side;
}

void LessonActivity::open_second(lab::Scenario scenario) {
  const std::string name = name_of_revision(timeline(), scenario);
  bench().begin_comparison({timeline(), std::move(scenario), name});
  arrange_screen();
  if (skips_to_) show_skipping();
}

const lab::LessonStep* LessonActivity::comparing_step() const {
  for (std::size_t i = at_ + 1; i-- > 0;) {
    if (!lesson_.steps[i].compares.empty()) return &lesson_.steps[i];
    if (lesson_.steps[i].opens_scenario()) break;
  }
  return nullptr;
}

void LessonActivity::skip_to(std::size_t step) {
  if (!bench().has_cluster()) return;
  skips_to_ = std::min(step, lesson_.steps.size() - 1);
  loader().add(play_steps_before(*skips_to_));
}

// Plays the lesson from the last step that opens a cluster. Going back in the present cluster would not do: everything
// done since would happen again by itself.
lab::Resumable<> LessonActivity::play_steps_before(std::size_t step) {
  at_ = step;
  while (at_ > 0 && !now().opens_scenario()) --at_;
  if (own_ && !now().opens_scenario()) {
    bench().load(std::string(bench().chrome().scenario), *own_);
    bench().seek(0);  // ends the slow way to the end of the recording
    show_skipping();
    co_await timeline().run_until_in_parts(own_->recording->at_us);
  }
  classroom::EventBudget budget;
  for (open_cluster(); at_ < step; ++at_) {
    co_await do_acts();
    const classroom::StepRun run = co_await classroom::run_step(timeline(), now(), budget);
    if (!run.reached && budget.is_spent()) co_return too_long(budget.refusal());
  }
  skips_to_.reset();
  begin_step();
  navigator().keep_session();
}

// Loading a cluster removes the card, and without one the screen would be that of free play.
void LessonActivity::show_skipping() {
  if (bench().chrome().card) return;
  bench().playback().pause();
  arrange_screen();
  Card card;
  card.shape = Card::Shape::Slide;
  card.part_of = lesson_.title;
  card.title = lesson_.steps[step()].title;
  card.button = text::kNext;
  card.busy = true;
  card.leave = text::kLeaveLesson;
  bench().show(std::move(card));
}

void LessonActivity::too_long(const std::string& refusal) {
  const char* what = std::exchange(skips_to_, std::nullopt) ? "skip to that step: " : "play this step: ";
  begin_step();
  enter(Phase::Detour);
  bench().say(base::text("This lesson is too long to ", what, refusal, '.'), true);
  navigator().keep_session();
}

// REQUIRES: the cluster is where the step begins.
void LessonActivity::begin_step() {
  bench().playback().pause();
  if (!bench().has_cluster()) return;
  stops_ = hints_ = 0;
  has_acted_ = has_strayed_ = false;
  chosen_.reset();
  right_.reset();
  arrange_screen();
  if (is_at_last_step()) work_.note_followed(lesson_.name);
  enter(is_at_last_step() && only_tells(now()) ? Phase::Over : Phase::Ready);
}

// Shows the parts of the screen that the lesson has introduced and not hidden again.
void LessonActivity::arrange_screen() {
  const std::vector<lab::LessonStep>& steps = lesson_.steps;
  const auto shows = [&](std::string_view part) { return state_of(part, steps, at_ + 1) > 0; };
  Sight& sight = bench().sight();
  Selection& selection = bench().selection();
  sight = {shows("story"), shows_server_ = shows("server"), shows("properties"), shows("timeline"), false};
  const bool is_tour = state_of("signs", steps, 1) < 0 && std::ranges::none_of(steps, needs_laboratory);
  selection.guide.mode = is_tour ? Guidance::Mode::Tour : Guidance::Mode::Lesson;
  if (at_ == 0 && dock_tab(selection.tab).side) selection.tab = Tab::Logs;
  std::size_t newest = 0;
  for (const DockTab& tab : kDockTabs) {
    std::size_t when = 0;
    if (tab.side || state_of(tab.name, steps, at_ + 1, &when) <= 0 || when < newest) continue;
    newest = when;
    sight.dock = true;
    selection.tab = tab.tab;
  }
  selection.dock.is_open = sight.dock;
  selection.stage.sequence = state_of(kSequenceAsTab, steps, at_ + 1) > 0;
  const int signs = state_of("signs", steps, at_ + 1);
  selection.guide.plain = signs < 0 || (signs == 0 && state_of("signs", steps, steps.size()) != 0);
  selection.guide.votes = shows("votes");
  selection.guide.values = shows("values");
  if (selection.guide.plain) selection.clear();
  // Open the side panel that the lesson has introduced last, unless the student follows the rules or the code.
  std::size_t story_since = 0;
  std::size_t server_since = 0;
  state_of("story", steps, at_ + 1, &story_since);
  state_of("server", steps, at_ + 1, &server_since);
  if (at_ == 0 || !follows_decisions(selection.side))
    selection.side = shows_server_ && server_since >= story_since ? Tab::Member : Tab::Story;
  if (SideBySide* runs = bench().runs()) {
    Selection& of_b = runs->selection();
    of_b.guide.mode = Guidance::Mode::Task;
    of_b.guide.plain = selection.guide.plain;
    of_b.guide.votes = selection.guide.votes;
    of_b.guide.values = selection.guide.values;
  }
  selection.guide.asked_acts = 0;
  static_assert(sim::kCommandKinds <= 64);
  for (const sim::Command& act : now().acts) {
    if (now().by_hand) selection.guide.asked_acts |= std::uint64_t{1} << static_cast<unsigned>(act.kind);
  }
}

void LessonActivity::show_step() {
  const lab::LessonStep& step = now();
  Card card;
  card.shape = Card::Shape::Slide;
  card.part_of = lesson_.title;
  card.title = step.title;
  card.progress = std::to_string(at_ + 1) + " of " + std::to_string(lesson_.steps.size());
  card.share = static_cast<float>(at_ + 1) / static_cast<float>(lesson_.steps.size());
  card.step = at_;
  card.steps = lesson_.steps.size();
  if (at_ > 0) card.back = text::kCardBack;
  card.leave = text::kLeaveLesson;
  if (phase() == Phase::Detour) {
    if (!step.settings.empty()) card.text = step.text;  // it tells what to try
    card.text.push_back(lab::paragraph(text::kDetour));
  } else if (stops_ > 0 && (phase() == Phase::Stopped || phase() == Phase::Running)) {
    show_stop(card);
  } else {
    card.text = step.text;
    if (!step.experiment.empty()) card.measure = step.button.empty() ? text::kRunExperiment : step.button;
    for (std::size_t i = 0; i < hints_; ++i) {
      card.text.push_back(lab::paragraph(step.hints[i]));
      card.text.back().item = true;
    }
    show_answers(card);
  }
  const char* next = step.button.empty() || !step.experiment.empty() ? text::kNext : step.button.c_str();
  switch (phase()) {
    case Phase::Ready:
      if (waits_for_user()) {
        card.hint = hints_ < step.hints.size() ? text::kHint : text::kDoIt;
      } else if (step.answers.empty()) {
        card.button = next;
      }
      break;
    case Phase::Running:
    case Phase::Stopped:
      card.busy = bench().playback().playing();
      card.button = card.busy ? text::kTimeRuns : text::kContinue;
      break;
    case Phase::Judged:
      card.button = next;
      break;
    case Phase::Detour:
      card.button = text::kBackToLesson;
      break;
    case Phase::Over:
      card.button = bench().chrome().set ? text::kNextTask
                    : is_on_path()       ? text::kInventRaft
                                         : text::kNextLesson;
      if (!bench().chrome().set) card.hint = "Course";
      card.leave = only_tells(step) && step.button != text::kNext && step.experiment.empty() ? step.button
                                                                                             : text::kDone;
      break;
  }
  card.keeps_caption = bench().selection().guide.is_taken_over = phase() == Phase::Detour || has_strayed_;
  if (!card.keeps_caption) card.line = card.title;
  bench().show(std::move(card));
}

// The step's title would describe an earlier moment, so a stop has its own.
void LessonActivity::show_stop(Card& card) const {
  const lab::TaskStop& stop = now().stops[stops_ - 1];
  card.title = stop.title;
  if (stop.title.empty()) card.title = kept("At " + text::seconds(run_.stops[stops_ - 1].time_us) + " s");
  card.text.push_back(lab::paragraph(stop.says));
}

// Marks the chosen answer. The right one and the reason follow when the goal is reached.
void LessonActivity::show_answers(Card& card) const {
  using Mark = Card::Choice::Mark;
  const std::vector<lab::TaskChoice>& answers = now().answers;
  if (!now().question.empty())
    card.text.push_back(lab::paragraph(now().question, lab::Phrase::Face::Strong));
  for (std::size_t i = 0; i < answers.size(); ++i) {
    const bool chosen = chosen_ == i;
    Mark mark = chosen ? Mark::Chosen : Mark::None;
    if (right_ && chosen) mark = Mark::Wrong;
    if (right_ == i) mark = Mark::Right;
    card.choices.push_back({mark, answers[i].says});
  }
  card.still = !answers.empty() && !chosen_;
  if (!chosen_) return;
  card.waits = !right_;
  card.is_good = !right_ || chosen_ == right_;
  card.verdict = right_ ? answers[*chosen_].why : text::kWaitAndSee;
}

lab::Resumable<> LessonActivity::do_acts() {
  if (skips_to_) show_skipping();
  const base::Status done = co_await classroom::begin_step(*this, now());
  bench().notices().report(done);
}

// Finds the times of the stops and of the goal in a copy of the cluster. Returns false if the goal does not come.
lab::Resumable<bool> LessonActivity::foresee(std::int64_t patience_us) {
  lab::Timeline copy = timeline().copy();
  classroom::EventBudget budget;
  run_ = co_await classroom::run_step(copy, now(), budget, patience_us);
  co_return run_.reached;
}

void LessonActivity::run_step() { loader().add(act_and_run()); }

lab::Resumable<> LessonActivity::act_and_run() {
  co_await do_acts();
  co_await foresee(classroom::kStepPatienceUs);
  enter(Phase::Running);
  if (target().time_us <= timeline().now_us()) play(timeline().now_us());
}

// The user predicts what will happen. Now it happens.
void LessonActivity::choose(std::size_t answer) {
  watch_user();
  if (phase() != Phase::Ready || answer >= now().answers.size()) return;
  chosen_ = answer;
  run_step();
}

classroom::StepEnd LessonActivity::target() const {
  const lab::Instant& end = stops_ < run_.stops.size() ? run_.stops[stops_] : run_.end;
  // What holds right after the acts does not wait for the rest of their instant.
  const bool is_here = end.time_us == since().time_us && end.event <= since().event;
  return {end.time_us, is_here ? std::optional(since().event) : std::nullopt};
}

void LessonActivity::arrive() {
  if (stops_ == run_.stops.size()) return end_step();
  ++stops_;
  enter(Phase::Stopped);
}

// The step's goal is reached, or its question is done with.
void LessonActivity::end_step() {
  const lab::LessonStep& step = now();
  const bool judges = !step.answers.empty() && !right_;
  if (judges) {
    right_ = step.answers.size();
    for (std::size_t i = step.answers.size(); i-- > 0;) {
      if (classroom::is_right(step.answers[i], {&timeline().world()})) right_ = i;
    }
  }
  if (is_at_last_step()) return enter(Phase::Over);
  if (judges) return enter(Phase::Judged);
  if (step.by_hand)
    return skip_to(at_ + 1);  // the user may have found another way than the next card tells of
  ++at_;
  open_cluster();
  begin_step();
  navigator().keep_session();
}

bool LessonActivity::is_on_path() const {
  return !bench().chrome().set && follows_path_at({classroom::CourseItem::Kind::Lesson, lesson_.name});
}

void LessonActivity::open_next_lesson() {
  work_.note_followed(lesson_.name);
  if (bench().chrome().set) {
    if (!navigator().open_next_task(lesson_.name)) leave();
  } else if (is_on_path()) {
    continue_course({classroom::CourseItem::Kind::Lesson, lesson_.name});
  } else if (!navigator().open_next_lesson(lesson_.name)) {
    leave();
    bench().selection().wanted_popup = "gallery";
  }
}

// Shows the next hint. After the last one, does the acts for the user.
void LessonActivity::hint() {
  if (phase() == Phase::Over) return bench().open_popup("course");
  watch_user();
  if (bench().is_loading() || phase() != Phase::Ready || !waits_for_user()) return;
  if (hints_ < now().hints.size()) {
    ++hints_;
    return show_step();
  }
  skip_to(at_);  // takes back what the user has done so far
  run_step();
}

void LessonActivity::next() {
  watch_user();
  if (bench().is_loading()) return;
  switch (phase()) {
    case Phase::Ready:
      if (!waits_for_user() && now().answers.empty()) return run_step();
      bench().playback().pause();
      return bench().say(waits_for_user() ? text::kActFirst : text::kPredictFirst, false);
    case Phase::Running:
      return bench().playback().play();
    case Phase::Stopped:
      return enter(Phase::Running);
    case Phase::Judged:
      return end_step();
    case Phase::Detour:
      return skip_to(at_);
    case Phase::Over:
      return open_next_lesson();
  }
}

void LessonActivity::leave() {
  navigator().leave_activity(true);
  if (!is_at_last_step()) bench().say(text::kLessonLeft, false);
}

void LessonActivity::back() {
  if (at_ > 0) skip_to(at_ - 1);
}

void LessonActivity::will_act(const sim::Command& command) {
  const auto is_served = [&](const sim::Command& asked) { return serves(command, asked); };
  const bool is_asked_for = now().by_hand && std::ranges::any_of(now().acts, is_served);
  if (is_asked_for && phase() != Phase::Detour) return;
  if (!std::exchange(has_strayed_, true) && phase() == Phase::Running) bench().playback().pause();
  bench().cancel_script();
  if (phase() == Phase::Over) show_step();
}

lab::Resumable<> LessonActivity::follow_users_acts() {
  constexpr std::int64_t kSoonUs = 15'000'000;
  const bool reaches_goal = co_await foresee(kSoonUs);
  enter(reaches_goal ? Phase::Running : phase() == Phase::Ready ? phase() : Phase::Detour);
}

// Notices what the user has done to the cluster or to time.
void LessonActivity::watch_user() {
  if (phase() == Phase::Detour || phase() == Phase::Over) return;
  const lab::Instant here = timeline().instant();
  const bool may_act = phase() == Phase::Ready || (phase() == Phase::Running && stops_ == 0);
  if (std::exchange(has_acted_, false)) {
    if (has_strayed_ || !may_act || (phase() == Phase::Ready && here.time_us != since().time_us))
      return enter(Phase::Detour);
    return loader().add(follow_users_acts());
  }
  if (!is_on_course()) enter(Phase::Detour);
}

void LessonActivity::follow() {
  Selection& selection = bench().selection();
  // The inspector appears when the user needs it.
  bench().sight().inspector = shows_server_ || (selection.chosen && selection.subject() != Subject{});
  if (!now().points.empty() && phase() == Phase::Ready) selection.pointed = now().points.front();
  StepPlayer::follow();
}

// A lesson that compares has the bar in every step, so that its card stays in place.
SettingsAccess LessonActivity::settings() const {
  std::vector<std::string> names = now().settings;
  const auto add = [&](const lab::LessonStep& step) {
    if (step.compares.empty()) return;
    const std::string& name = lab::setting_named(step.compares.substr(0, step.compares.find('=')))->name;
    if (!std::ranges::contains(names, name)) names.push_back(name);
  };
  if (const lab::LessonStep* step = comparing_step()) add(*step);
  if (!names.empty()) return {SettingsAccess::Kind::Named, std::move(names)};
  std::ranges::for_each(lesson_.steps, add);
  return {names.empty() ? SettingsAccess::Kind::Hidden : SettingsAccess::Kind::Locked, std::move(names)};
}

// Any other change leaves the lesson's path.
bool LessonActivity::takes_change(const std::string& changes) {
  watch_user();
  if (phase() != Phase::Ready || now().compares.empty()) return false;
  const auto wanted = lab::replay_with_settings(timeline(), now().compares);
  const auto made = lab::replay_with_settings(timeline(), changes);
  if (!wanted || !made || !lab::setting_differences(wanted->cluster, made->cluster).empty()) return false;
  run_step();
  return true;
}

// The card describes the cluster.
void LessonActivity::trim(Frame& frame) const { frame.scenario_description.clear(); }

void LessonActivity::keep(lab::KeptSession& session) const {
  session.lesson.name = lesson_.name;
  session.lesson.at = step();
  session.lesson.begins.assign(step() + 1, {0, own_event_});
  if (!skips_to_) return;
  // The run is only halfway to that step, so restore() has to begin it again.
  session.branches = lab::Timeline(session.scenario).kept();
  session.other.reset();
}

// Begins the step again: its hints and the chosen answer are not stored. The user's own branches stay, as a detour.
void LessonActivity::restore(const lab::KeptSession& session) {
  if (!lesson_.steps.front().opens_scenario()) {
    const std::uint64_t here = timeline().event_count();
    timeline().seek_event(own_event_ = session.lesson.begins.front().event);
    own_ = timeline().recording(false);
    timeline().seek_event(here);
  }
  at_ = std::min(session.lesson.at, lesson_.steps.size() - 1);
  begin_step();
  const bool has_begun = session.branches.all.front().end_event > 0 || session.branches.has_acts();
  if (phase() == Phase::Over && has_begun) return;
  if (session.branches.all.size() > (comparing_step() != nullptr ? 2U : 1U)) return enter(Phase::Detour);
  skip_to(at_);
}

}  // namespace raftarium::viz

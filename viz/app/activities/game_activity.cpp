#include "viz/app/activities/game_activity.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <memory>
#include <utility>

#include "base/text.h"
#include "classroom/game/mistakes.h"
#include "viz/app/activities/decision_card.h"
#include "viz/drawing/text.h"
#include "viz/frame/veil.h"

namespace raftarium::viz {
namespace {

// As in lab::KeptActivity, in the order of GameActivity::Phase. A game that is over is not stored.
constexpr std::array kGamePhases{"waiting", "asking", "judged", "harm"};

// Returns the decision about a message that the current branch has, or null.
const sim::Command* decision_about(const lab::Timeline& timeline, std::uint64_t message) {
  for (const lab::JournalItem& item : timeline.journal()) {
    if (item.command.kind == sim::Command::Kind::Decide && item.command.message == message)
      return &item.command;
  }
  return nullptr;
}

bool is_recorded(const lab::Timeline& timeline, const classroom::PlayedPoint& played) {
  const sim::Command* const decision = decision_about(timeline, played.point.id);
  return decision != nullptr && *decision == classroom::recorded(played.point, played.choice);
}

// Only the run with changed rules is not a continuation of the game.
bool is_other_run(const lab::Scenario& run) { return run.cluster.changed_rules != nullptr; }

// Tells a verdict on a changed rule as one on the mistake that the rule makes.
void retell_for_game(const classroom::MistakeText& mistake, lab::RuleVerdict& verdict) {
  lab::Scenario& run = *verdict.run;
  // The card's title has no room for a whole headline, such as "Unsafe: servers reach different states".
  if (verdict.kind == lab::RuleVerdict::Kind::Stuck) {
    run.title = "The cluster is stuck";
  } else if (const std::size_t colon = run.title.find(": "); colon != std::string::npos) {
    run.title.erase(0, colon + 2);
    run.title[0] = static_cast<char>(std::toupper(run.title[0]));
  }
  run.description =
      base::text("This is another run, with ", run.cluster.members, " servers. They all make ",
                 mistake.is_exact ? "your mistake" : "a mistake like yours", ": they ", mistake.says, ".");
  verdict.sentences = {run.description};
  for (const lab::NamedMoment& moment : run.moments) verdict.sentences.push_back(moment.say);
  if (run.moments.size() > 1) run.moments.front().name = "The mistake";
}

}  // namespace

void GameActivity::begin() {
  Selection& selection = bench().selection();
  selection.clear();
  selection.close_dock();
  selection.guide.mode = Guidance::Mode::Task;
  bench().playback().pause();
  bench().note_change();
  if (!is_other_run(timeline().scenario())) show();  // otherwise restore() follows
}

void GameActivity::end() {
  stop_search();
  bench().note_change();
  bench().selection().guide.mode = Guidance::Mode::FreePlay;
  if (phase_ == Phase::Harm) bench().playback().set_speed(own_speed_);
}

void GameActivity::enter(Phase phase) {
  stop_search();
  phase_ = phase;
  branch_ = timeline().branch();
  step_ = timeline().world().steps();
  bench().source().invalidate();
  bench().note_change();
  show();
}

// A level is stored with the student's work instead.
void GameActivity::keep(lab::KeptSession& session) const {
  if (bench().is_led() || phase_ == Phase::Over) return;
  session.activity = lab::KeptActivity{player_.value(), kGamePhases.at(static_cast<std::size_t>(phase_))};
  if (phase_ != Phase::Harm) return;
  for (const std::string& sentence : consequence_->sentences)
    session.activity->explanation += sentence + '\n';
  for (std::size_t at = 0; at < session.branches.all.size(); ++at) {
    if (session.branches.all[at].id == branch_) session.activity->branch = at;
  }
}

void GameActivity::restore(const lab::KeptSession& session) {
  if (bench().is_led() || !session.activity) return;
  const lab::KeptActivity& game = *session.activity;
  const auto was = [&](Phase phase) {
    return game.phase == kGamePhases.at(static_cast<std::size_t>(phase));
  };
  branch_ = was(Phase::Harm) ? static_cast<lab::BranchId>(game.branch) : timeline().branch();
  recall_decisions(timeline().cursor(branch_));
  if (point_ && branch_ != timeline().branch()) {
    consequence_.emplace().run = timeline().scenario();
    for (std::size_t at = 0, end = 0; (end = game.explanation.find('\n', at)) != std::string::npos;
         at = end + 1)
      consequence_->sentences.push_back(game.explanation.substr(at, end - at));
    harm_branch_ = timeline().branch();
    phase_ = Phase::Harm;
    bench().source().invalidate();
    return show();
  }
  if (is_other_run(timeline().scenario())) {
    timeline().switch_branch(branch_);
    bench().source().rebuild();
  }
  enter(point_ && was(Phase::Judged) ? Phase::Judged : Phase::Waiting);
  if (was(Phase::Asking)) play(session.branches.time_us + 1);  // time stops just before the message arrives
}

// The journal has only the answers, so the decisions are found by playing it again.
void GameActivity::recall_decisions(const lab::Timeline& game) {
  const lab::Journal& journal = game.journal();
  if (journal.empty()) return;
  sim::TimeUs end_us = journal.back().time_us;
  for (const lab::BranchView& branch : game.branches()) {
    if (branch.id == game.branch())
      end_us = std::min(end_us, branch.end_us);  // a link's limit counts no more
  }
  lab::Run run(std::make_shared<const lab::Scenario>(game.scenario()));
  run.stop_telling();
  for (; run.has_due(end_us, journal); run.step(journal)) {
    const lab::JournalItem* item = run.due(journal);
    auto point = item != nullptr ? classroom::decision_point_of(run.world(), player_) : std::nullopt;
    if (!point || item->command != classroom::recorded(*point, item->command.choice)) continue;
    point_ = std::move(point);
    choice_ = item->command.choice;
    outcome_ = classroom::outcome_of(run.world(), *point_, choice_);
    played_.push_back({*point_, choice_});
  }
}

bool GameActivity::is_at_decision() const {
  return timeline().branch() == branch_ && timeline().world().steps() == step_;
}

bool GameActivity::is_asked(const classroom::DecisionPoint& point) const {
  constexpr std::size_t kRemembered = 8;
  const auto recent = played_.end() - static_cast<std::ptrdiff_t>(std::min(played_.size(), kRemembered));
  return decision_about(timeline(), point.id) == nullptr &&
         std::none_of(recent, played_.end(), [&](const classroom::PlayedPoint& one) {
           return classroom::repeats(point, one.point);
         });
}

void GameActivity::play(std::int64_t to_us) {
  if (!is_veiled()) {
    const std::int64_t end_us = timeline().scenario().end_us();
    timeline().run_until(std::min(to_us, end_us), kStepsPerFrame);
    if (timeline().now_us() >= end_us) bench().playback().pause();
    return;
  }
  if (phase_ != Phase::Waiting) return bench().playback().pause();
  auto point =
      classroom::run_to_decision(timeline(), player_, to_us, kStepsPerFrame,
                                 [&](const classroom::DecisionPoint& one) { return is_asked(one); });
  if (point) stop_for(std::move(*point));
}

void GameActivity::stop_for(classroom::DecisionPoint point) {
  bench().playback().pause();
  point_ = std::move(point);
  choice_ = {};
  consequence_.reset();
  why_unharmed_.clear();
  enter(Phase::Asking);
}

bool GameActivity::replay_decision(const sim::Choice& choice, sim::TimeUs until_us) {
  point_ = classroom::run_to_decision(timeline(), player_, until_us, raft::kNoLimit,
                                      [&](const classroom::DecisionPoint& one) { return is_asked(one); });
  choice_ = choice;
  return point_ && record();
}

bool GameActivity::record() {
  const sim::Command command = classroom::recorded(*point_, choice_);
  if (!timeline().act(command)) return false;
  played_.push_back({*point_, choice_ = command.choice});
  std::erase_if(undone_, [&](const classroom::PlayedPoint& one) { return is_recorded(timeline(), one); });
  return true;
}

void GameActivity::answer() {
  if (!may_answer()) return;
  outcome_ = classroom::outcome_of(timeline().world(), *point_, choice_);
  if (!record()) return enter(Phase::Waiting);
  answered();
  enter(Phase::Judged);
}

void GameActivity::go_on() {
  bench().playback().play();
  enter(Phase::Waiting);
}

void GameActivity::choose(std::size_t answer) {
  if (phase_ == Phase::Over) {
    const auto missed = classroom::missed_rules(played_);
    if (answer < missed.size()) bench().steer(cmd::OpenLesson{missed[answer]->lesson});
  } else if (phase_ == Phase::Asking) {
    choice_ = with_answer(*point_, choice_, answer);
    show();
  }
}

void GameActivity::next() {
  switch (phase_) {
    case Phase::Waiting:
      return bench().playback().play();
    case Phase::Asking:
      return classroom::is_complete(*point_, choice_) ? answer()
                                                      : bench().say("Answer each question first.", false);
    case Phase::Judged:
      return go_on();
    case Phase::Harm:
      return return_to_game();
    case Phase::Over:
      return leave();
  }
}

// A class votes first, so the presenter may show the answer without giving one.
bool GameActivity::takes_remote() {
  if (phase_ == Phase::Asking && !classroom::is_complete(*point_, choice_)) {
    hint();
  } else {
    next();
  }
  return true;
}

void GameActivity::hint() {
  if (phase_ == Phase::Asking && bench().selection().presenting) {
    choice_ = {};
    answer();
  } else if (phase_ == Phase::Judged) {
    look_for_harm();
  } else if (phase_ == Phase::Harm) {
    replay_harm();
  }
}

void GameActivity::leave() {
  if (!is_veiled() || right_decisions(played_) == played_.size()) return navigator().leave_activity(false);
  bench().playback().pause();
  enter(Phase::Over);
}

void GameActivity::look_for_harm() {
  if (card().hint.empty()) return;
  if (consequence_ && consequence_->run) return show_harm();
  const classroom::MistakeKind mistake = classroom::mistakes_in(*point_, choice_).front();
  if (!why_unharmed_.empty())
    return start_search(lab::verdict_request(classroom::cluster_that_makes(mistake)));
  if (const char* limit = classroom::text_of(mistake).limit) {
    why_unharmed_ =
        base::text("This mistake is dangerous, but the simulated server cannot make it: it ", limit, ".");
  } else if (const auto so_far = classroom::with_choice_enforced(timeline(), *point_, choice_)) {
    return start_search(std::string(lab::kConsequenceRequest) + lab::to_json(*so_far, false));
  } else {
    why_unharmed_ = "This run cannot be played out, because its actions wait for messages.";
  }
  show();
}

void GameActivity::start_search(const std::string& request) {
  progress_ = text::kSearchBegins;
  show();
  host_.search(request);
}

void GameActivity::stop_search() {
  if (!std::exchange(progress_, {}).empty()) host_.search("");
}

void GameActivity::searched(const std::string& report, bool done) {
  if (phase_ != Phase::Judged || progress_.empty()) return;
  bench().wake();
  progress_ = done ? "" : report;
  auto verdict = done ? lab::parse_verdict(report) : base::Error{};
  if (done && !verdict) bench().say(report, true);
  if (!verdict) return show();
  if (verdict->run) {
    if (is_other_run(*verdict->run))
      retell_for_game(classroom::text_of(classroom::mistakes_in(*point_, choice_).front()), *verdict);
    consequence_ = std::move(*verdict);
    return show_harm();
  }
  if (why_unharmed_.empty()) {
    const std::string saved = classroom::what_saved(timeline().world(), *point_, choice_);
    why_unharmed_ =
        saved.empty()
            ? "This mistake is dangerous, although the search found no safety violation in this run."
            : verdict->headline + ' ' + saved;
    consequence_ = std::move(*verdict);
  } else {
    bench().say("The search found no safety violation in other runs either.", true);
  }
  show();
}

void GameActivity::show_harm() {
  const lab::Scenario& run = *consequence_->run;
  own_speed_ = bench().playback().speed();
  const auto branch_off = [&] {
    if (is_other_run(run)) timeline().seek_time(0);  // or revise() would play it as far as the game has got
    bench().revise(run, is_other_run(run) ? "another run" : "your decision");
  };
  if (bench().is_led()) {
    branch_off();
  } else {
    bench().edit(branch_off);
  }
  harm_branch_ = timeline().branch();
  phase_ = Phase::Harm;
  replay_harm();
  show();
}

void GameActivity::replay_harm() {
  constexpr std::int64_t kLeadUs = 12'000;
  constexpr double kMaxS = 8;
  // The player has not seen how another run begins.
  const std::int64_t from_us =
      is_other_run(timeline().scenario()) ? 0 : std::max<std::int64_t>(0, point_->arrives_us - kLeadUs);
  bench().seek(from_us);
  bench().playback().set_speed(kUsualSpeed - 3);
  bench().playback().hurry(timeline().scenario().end_us() - from_us, kMaxS);
  bench().playback().play();
}

void GameActivity::return_to_game() {
  bench().playback().pause();
  bench().playback().set_speed(own_speed_);
  bench().source().cancel_seek();
  timeline().switch_branch(branch_);
  bench().source().seek_end();
  // In a level, that branch would show the other servers' logs later on.
  if (bench().is_led()) bench().notices().report(timeline().delete_branch(*harm_branch_));
  harm_branch_.reset();
  bench().source().rebuild();
  bench().selection().clear();
  bench().selection().close_dock();
  enter(Phase::Judged);
}

// Play does the same as the card's button.
void GameActivity::begin_picture(double /*real_s*/) {
  if (phase_ == Phase::Judged && bench().playback().playing()) go_on();
}

// Returns true if the answers that count have changed.
bool GameActivity::follow_journal() {
  const auto counts = [&](const classroom::PlayedPoint& one) { return is_recorded(timeline(), one); };
  if (std::ranges::all_of(played_, counts) && std::ranges::none_of(undone_, counts)) return false;
  std::vector<classroom::PlayedPoint> all = std::exchange(played_, {});
  all.append_range(undone_);
  undone_.clear();
  for (classroom::PlayedPoint& one : all) (counts(one) ? played_ : undone_).push_back(std::move(one));
  return true;
}

// The user may act on the cluster, go to another moment or branch, or undo a decision.
void GameActivity::follow() {
  if (phase_ == Phase::Harm) {
    if (timeline().branch() == harm_branch_) return;
    return timeline().branch() == branch_ ? return_to_game() : leave();
  }
  if (phase_ == Phase::Over) return;
  if (!classroom::why_unplayable(timeline().world().config()).empty() || timeline().world().bends_rules() ||
      player_.value() > timeline().world().config().members)
    return navigator().leave_activity(false);
  const bool has_changed = follow_journal();
  if (has_changed && timeline().run().due(timeline().journal()) == nullptr) {
    if (auto point = classroom::decision_point_of(timeline().world(), player_); point && is_asked(*point))
      return stop_for(std::move(*point));
  }
  if (has_changed || (phase_ != Phase::Waiting && !is_at_decision())) return enter(Phase::Waiting);
  const bool is_outdated =
      shown_event_ != timeline().event_count() || shown_playing_ != bench().playback().playing();
  if ((phase_ == Phase::Waiting && is_outdated) || shown_presenting_ != bench().selection().presenting)
    show();
}

void GameActivity::trim(Frame& frame) const {
  if (!is_veiled()) return;
  hide_from(player_, timeline(), frame);
  // A message that waits for the player's decision stays clear of the server.
  for (MessageView& view : frame.messages) {
    if (view.message.to != player_) continue;
    view.times_known = false;
    view.travelled *= 0.85;
  }
}

void GameActivity::add_consequence(Card& card) const {
  if (classroom::first_mistake(*point_, choice_) == nullptr || choice_ == sim::Choice{}) return;
  card.button = "Follow the rule";
  if (!classroom::is_complete(*point_, choice_)) return;  // only a file can have such an answer
  const classroom::MistakeKind mistake = classroom::mistakes_in(*point_, choice_).front();
  if (!classroom::is_dangerous(mistake)) {
    card.verdict += base::text("\n\nA one-off mistake like this only causes a delay. ",
                               classroom::text_of(mistake).says);
    return;
  }
  if (!why_unharmed_.empty()) card.verdict += "\n\n" + why_unharmed_;
  if (consequence_ && !consequence_->run) card.rule = consequence_->sentences.front();
  if (!progress_.empty()) {
    card.rule = progress_ + " …";
  } else if (host_.search) {
    const bool is_elsewhere =
        !why_unharmed_.empty() || (consequence_ && consequence_->run && is_other_run(*consequence_->run));
    card.hint = is_elsewhere ? "Show a counterexample" : "See what it breaks";
  }
}

Card GameActivity::harm_card() const {
  Card card;
  card.part_of = "What your decision breaks";
  card.title = consequence_->run->title;
  for (const std::string& sentence : consequence_->sentences) card.text.push_back(lab::paragraph(sentence));
  if (outcome_ != choice_ && !is_other_run(*consequence_->run))
    card.text.push_back(lab::paragraph("The server follows your answer as closely as a Raft server can."));
  card.button = "Back to the game";
  card.hint = text::kOnceMore;
  return card;
}

Card GameActivity::card() const {
  if (phase_ == Phase::Harm) return harm_card();
  Card card = phase_ == Phase::Over ? summary_card(played_)
              : phase_ == Phase::Waiting
                  ? state_card(timeline().world(), player_)
                  : decision_card(*point_, choice_, timeline().world().config().names);
  card.still = phase_ == Phase::Asking || phase_ == Phase::Judged;
  card.button = text::kContinue;
  if (phase_ == Phase::Waiting) {
    card.busy = bench().playback().playing();
    card.button = card.busy ? text::kTimeRuns : played_.empty() ? "Start" : text::kContinue;
  } else if (phase_ == Phase::Asking) {
    card.button = "Decide";
    card.busy = !classroom::is_complete(*point_, choice_);
    if (bench().selection().presenting) card.hint = "Show the answer";
  } else if (phase_ == Phase::Judged) {
    add_verdict(*point_, choice_, timeline().world().config(), card);
    add_consequence(card);
  }
  complete(card);
  return card;
}

void GameActivity::complete(Card& card) const {
  card.part_of = played_.empty() ? "Be the server"
                                 : base::text(right_decisions(played_), " of ", played_.size(), " right");
  card.leave = "Stop playing";
  if (phase_ == Phase::Over) {
    card.part_of = "Be the server";
    card.button = text::kDone;
    card.leave.clear();
  } else if (phase_ == Phase::Waiting) {
    card.text.push_back(lab::paragraph(
        "Time stops when your server has to decide. The other servers are shown as you last heard from them. To "
        "make something happen, write a value, or crash or cut off a server."));
  }
}

void GameActivity::show() {
  shown_event_ = timeline().event_count();
  shown_playing_ = bench().playback().playing();
  shown_presenting_ = bench().selection().presenting;
  bench().show(card());
}

}  // namespace raftarium::viz

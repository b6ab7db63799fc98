#include "viz/app/activities/answer_runner.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "viz/app/activities/answer_activity.h"
#include "viz/app/activities/taken_over.h"

namespace raftarium::viz {
namespace {

// The welcome screen and a game have no side panel, and the run of another answer would seem to belong to this one.
bool has_room_for_answer(const Workbench& bench) {
  using Shape = Card::Shape;
  const Shape shape = bench.chrome().card ? bench.chrome().card->shape : Shape::Free;
  return bench.has_cluster() && is_about_runs(bench.view()) && shape != Shape::Welcome &&
         shape != Shape::Game && shape != Shape::Step;
}

bool is_round(const lab::Answer& answer) { return answer.run && answer.run->is_round(); }

AnswerCard card_at_start(const classroom::AnswerPlace& place) {
  return {place, {place.answer->run ? place.answer->run->usual : 0}};
}

}  // namespace

base::Status AnswerRunner::play(const AnswerCard& card) {
  std::optional<AnswerActivity::Opening> opening;
  if (card.answer->run) {
    opening = classroom::play_nearest(*card.answer, card.position);
    bool is_played = false;
    bench_.frame_budget().spend([&](std::int64_t& left) { return is_played = opening->advance(left); },
                                true);
    if (is_played && !opening->result().played) return opening->result().played.error();
  }
  sessions_.leave();
  if (card.reading == nullptr && card.chapter == &classroom::invent_raft()) work_.set_follows_path(true);
  bench_.begin(std::make_unique<AnswerActivity>(bench_, work_, host_, card, std::move(opening)));
  sessions_.announce();
  bench_.refresh();
  return {};
}

base::Status AnswerRunner::open(const std::string& id, const lab::LinkParts& link) {
  const classroom::AnswerPlace place = classroom::find_answer(id);
  if (place.answer == nullptr) return classroom::unknown_answer(id);
  return play_as_linked(card_at_start(place), link);
}

base::Status AnswerRunner::open(classroom::Reading reading, const lab::LinkParts& link) {
  const auto place = reading.answer_in(link);
  AnswerCard card = card_at_start(place ? *place : reading.answers.front());
  card.reading = std::make_shared<const classroom::Reading>(std::move(reading));
  base::Status opened = play_as_linked(std::move(card), place ? link : lab::LinkParts{});
  if (!place) bench_.say("link: " + place.error().message, true);
  return opened;
}

base::Status AnswerRunner::play_as_linked(AnswerCard card, const lab::LinkParts& link) {
  const auto position = classroom::position_in_link(*card.answer, link);
  // The moves are the reader's work, so a mistake elsewhere in the link does not cost them.
  const auto moves = position || !link.has("moves")
                         ? position
                         : classroom::position_in_link(
                               *card.answer, {"moves=" + base::query_encoded(link.value("moves")), {}});
  if (moves) card.position = *moves;
  for (const Mechanism& mechanism : kMechanisms) {
    if (link.has("see") && card.reading == nullptr && card.answer->id == mechanism.answer)
      card.demonstration = Demonstration{&mechanism, {}};
  }
  if (link.has("result") && card.is_ending()) card.friends_result = link.value("result");
  if (!card.position.step && !is_round(*card.answer) && (host_.reduced_motion || link.has("paused")))
    card.position.step = 0;
  base::Status opened = play(card);
  if (!position) bench_.say(position.error().message, true);
  return opened;
}

base::Status AnswerRunner::ask(const std::string& id, bool at_puzzle) {
  const lab::LinkParts link{at_puzzle ? "moves=" : "", {}};
  if (const auto shown = bench_.selection().answer;
      shown && shown->reading && shown->reading->find(id).answer != nullptr) {
    AnswerCard card = card_at_start(shown->reading->find(id));
    card.reading = shown->reading;
    return play_as_linked(std::move(card), link);
  }
  const lab::Answer* answer = classroom::find_answer(id).answer;
  const bool has_own_run =
      !bench_.selection().guide.has_few_controls || bench_.chrome().scenario != kNewClusterName;
  if (const auto shown = bench_.selection().answer;
      answer != nullptr && is_round(*answer) && shown && !shown->reading &&
      bench_.selection().guide.is_answer() && shown->chapter != &classroom::invent_raft()) {
    AnswerCard card = card_at_start(classroom::find_answer(id));
    card.linked_from = shown->answer;
    return play_as_linked(std::move(card), link);
  }
  if (answer == nullptr || at_puzzle || !has_room_for_answer(bench_) ||
      (!bench_.is_led() && (answer->run || !has_own_run)))
    return open(id, link);
  bench_.playback().pause();
  return show(id);
}

base::Status AnswerRunner::demonstrate(const Mechanism& mechanism) {
  const classroom::AnswerPlace place = classroom::find_answer(mechanism.answer);
  if (place.answer == nullptr) return classroom::unknown_answer(mechanism.answer);
  const std::shared_ptr<const AnswerCard> before = bench_.selection().answer;
  AnswerCard card{place, {classroom::variant_without_rule(*place.answer->run)}};
  card.demonstration = {
      &mechanism, before && before->demonstration ? before->demonstration->back : sessions_.way_back()};
  return play(card);
}

base::Status AnswerRunner::show(const std::string& id) {
  const classroom::AnswerPlace place = classroom::find_answer(id);
  if (place.answer == nullptr) return classroom::unknown_answer(id);
  bench_.selection().answer = std::make_shared<const AnswerCard>(card_at_start(place));
  bench_.selection().open(Tab::Answer);
  bench_.note_change();
  bench_.refresh();
  return {};
}

void AnswerRunner::open_in_course(const cmd::OpenCourseItem& command) {
  using Kind = classroom::CourseItem::Kind;
  work_.set_follows_path(command.on_first_path);
  sessions_.prefer_course();
  const std::string& name = command.item.name;
  if (command.item.kind == Kind::Answer) bench_.notices().report(open(name));
  if (command.item.kind == Kind::Lesson) bench_.steer(cmd::OpenLesson{name});
  if (command.item.kind == Kind::Exercise) bench_.steer(cmd::OpenExercise{name, false});
}

// The code is shown with the values of the step that applies the answer's rule.
void AnswerRunner::go_to_deciding_step(const AnswerCard& card, bool restores_rule) {
  if (restores_rule) {
    const std::size_t step = bench_.activity().step();
    bench_.activity().choose(card.answer->run->usual);
    bench_.loader().then([this, step] { bench_.activity().skip_to(step); });
  }
  bench_.loader().then([this, rule = card.answer->rule] {
    const std::vector<lab::AnswerStep>& steps = bench_.selection().answer->variant().steps;
    const auto decides = [&](const lab::AnswerStep& step) {
      return step.until.server != raft::kNone && step.until.rule == rule;
    };
    const auto found = std::ranges::find_if(steps, decides);
    if (found != steps.end() && !decides(steps[bench_.activity().step()]))
      bench_.activity().skip_to(static_cast<std::size_t>(found - steps.begin()));
  });
}

void AnswerRunner::leave_player(std::unique_ptr<Activity> next) {
  const bool has_rows = bench_.selection().stage.rows;
  bench_.selection().side = Tab::Answer;
  bench_.begin(std::move(next));
  bench_.selection().stage.rows = has_rows;
  bench_.playback().pause();
  bench_.selection().dock.high = false;
  bench_.selection().chosen = bench_.selection().subject() != Subject{};
  sessions_.announce();
  bench_.note_change();
}

void AnswerRunner::take_over() {
  if (!bench_.selection().guide.is_answer() || bench_.is_loading()) return;
  leave_player(std::make_unique<TakenOver>(bench_, bench_.selection().answer));
  bench_.refresh();
}

void AnswerRunner::open_laboratory(const cmd::OpenLaboratory& open) {
  const std::shared_ptr<const AnswerCard> card = bench_.selection().answer;
  const bool is_in_player = card != nullptr && bench_.selection().guide.is_answer();
  const bool shows_rule = is_in_player && open.at_code && card->answer->run;
  // The reader looks for the line that prevents the harm.
  const bool restores_rule = shows_rule && card->variant().harms && !is_round(*card->answer);
  if (shows_rule) go_to_deciding_step(*card, restores_rule);
  bench_.loader().then([=, this] {
    if (is_in_player) leave_player(std::make_unique<FreePlay>(bench_));
    if (restores_rule)
      bench_.say("This is the safe run, which shows the line of code that prevents the safety violation.",
                 false);
    if (card != nullptr && open.at_code && !card->answer->code.empty())
      bench_.steer(cmd::ShowCode{card->answer->code});
    if (!open.subject.empty()) bench_.steer(cmd::ShowCode{open.subject});
  });
}

void AnswerRunner::carry_out(const cmd::AnswerCommand& command) {
  const std::shared_ptr<const AnswerCard> card = bench_.selection().answer;
  match(
      command,
      [&](const cmd::ExplainLine& line) {
        const lab::Answer* answer = classroom::answer_explaining(line.citation).answer;
        if (answer == nullptr) return bench_.say(line.citation, false);
        bench_.playback().pause();
        bench_.notices().report(show(answer->id));
      },
      [&](const cmd::WatchAnswer&) {
        if (card != nullptr) bench_.notices().report(play(*card));
      },
      [&](const cmd::OpenLaboratory& open) {
        bench_.loader().then([this, open] { open_laboratory(open); }, "The laboratory was not opened.");
      },
      [&](const cmd::TakeOver&) { take_over(); },
      [&](const cmd::ReadChapter&) {
        if (card != nullptr && host_.open_chapter)
          host_.open_chapter(card->chapter->name + ".html#" + card->answer->id);
      });
}

}  // namespace raftarium::viz

#include "viz/app/document/sharing.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "base/text.h"
#include "classroom/catalog/event_budget.h"
#include "classroom/catalog/library.h"
#include "classroom/catalog/own_tasks.h"
#include "lab/scenario/link.h"
#include "lab/timeline/document_link.h"
#include "viz/actions/answer_card.h"
#include "viz/actions/exports.h"
#include "viz/actions/link_view.h"
#include "viz/app/activities/replay.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {

std::string Sharing::moment() const {
  const lab::Timeline& timeline = bench_.timeline();
  return moment_in_link(timeline.scenario().cluster.version, timeline.position(),
                        bench_.playback().playing(), bench_.selection());
}

// A run has one title, so one that is typed in the Share menu renames it.
void Sharing::keep_typed_title() {
  ShareState& menu = bench_.selection().share;
  const std::string typed = replay_title(menu.title);
  if (typed.empty() || menu.title == menu.suggested || bench_.is_led() || !replay_to_share(bench_)) return;
  bench_.rename(typed);
  menu = {typed, typed};
}

std::optional<ReplayLink> Sharing::replay() const {
  std::optional<ReplayLink> replay = replay_to_share(bench_);
  const ShareState& menu = bench_.selection().share;
  if (const std::string typed = replay_title(menu.title);
      replay && !typed.empty() && menu.title != menu.suggested)
    replay->title = typed;
  return replay;
}

// A run that ends with a move has its range in moves.
std::string Sharing::moment_to_film(const lab::Timeline& run,
                                    const std::optional<ReplayLink>& story) const {
  lab::Position position = run.position();
  position.is_at_event = position.is_at_event || run.place();
  std::string query = moment_in_link(run.scenario().cluster.version, position, false, bench_.selection());
  if (!story) return query;
  query += base::text("&replay=", base::query_encoded(story->title), "&from=", story->from_us);
  const auto moves = run.moves();
  const int last = moves->number_at(position.event);
  if (last == 0 || moves->columns.empty() || moves->after_move(last) != position) return query;
  int first = 1;
  while (!moves->start && first < last && moves->after_move(first)->time_us < story->from_us) ++first;
  return base::text(query, "&range=", first, '-', last);
}

// The part of a query that opens the second run, or an empty text if there is none.
base::Result<std::string> Sharing::comparison() const {
  const SideBySide* runs = bench_.side_by_side();
  if (runs == nullptr) return std::string();
  const auto value = runs->link_value(bench_.timeline());
  if (!value) return value.error();
  return "&compare=" + base::query_encoded(*value);
}

// A link to a lesson leads to the beginning of its step, and one to an exercise has none of the work. The page adds the
// assignment to its address by itself.
base::Result<std::string> Sharing::link_of_task(const std::string& position, bool is_address) const {
  const Activity::Task task = bench_.activity().task();
  const std::optional<TaskSet>& set = bench_.chrome().set;
  const auto brings = imported_.link_to(task.name, set);
  if (!brings) return brings.error();
  return lab::with_short_query(base::text('?', task.word(), '=', base::query_encoded(task.name), position,
                                          set && !is_address ? "&" + to_link(*set).substr(1) : "",
                                          *brings));
}

void Sharing::dare() {
  const std::optional<Card>& card = bench_.chrome().card;
  if (host_.share && card && card->can_dare) share_task(bench_.activity().position_to_dare());
}

void Sharing::share_task(const Activity::SharedPosition& position) {
  const auto link = position.answer.empty()
                        ? link_of_task(position.query, false)
                        : lab::with_short_query("?answer=" + position.answer + position.query);
  if (!link) return bench_.say(link.error().message, true);
  bench_.notices().copy(host_.share, *link, "Link", bench_.is_exercising() ? text::kSharedWithoutWork : "",
                        position.remark);
  // The page puts a shared link into its address, but a reload needs the reader's progress too.
  if (position.query != bench_.activity().position_in_link()) told_position_.reset();
}

// Refuses a task when it is chosen, and not only when the teacher has finished.
void Sharing::follow_task_set() {
  const MakingSet& making = bench_.selection().gallery.making;
  if (!making.on || std::exchange(chosen_tasks_, making.set.names) == making.set.names) return;
  bench_.notices().dismiss();  // it may be about the link to the previous tasks
  if (const auto brings = imported_.link_to(chosen_tasks_); !brings)
    bench_.say(brings.error().message, true);
}

void Sharing::share_task_set() {
  const TaskSet& set = bench_.selection().gallery.making.set;
  if (!host_.share || set.names.empty()) return;
  const auto brings = imported_.link_to(set.names);
  if (!brings) return bench_.say(brings.error().message, true);
  bench_.notices().copy(host_.share, to_link(set) + *brings, "Link", "", "It opens this assignment.");
}

// A built-in scenario without manual acts needs only its name, its version and the time. Any other link contains the
// branch up to the current time. `more`: further parts of the query, each after an ampersand.
base::Result<Sharing::ViewLink> Sharing::link_of_cluster(const lab::Timeline& run, bool is_address,
                                                         const std::string& more) const {
  const lab::Journal& acts = run.journal();
  const bool is_whole = acts.empty() || acts.back().step < run.world().steps();
  const bool is_touched = !acts.empty() && acts.front().step < run.world().steps();
  // A time alone does not tell how many of its events have happened.
  const bool is_between_events =
      run.has_more_now() && (run.event_count() > 0 || !acts.empty()) && !is_address;
  if (bench_.is_built_in() && run.plays_original() && !is_touched && !is_between_events) {
    const int version = run.scenario().cluster.version;
    const std::string when = !is_address                       ? "&" + moment()
                             : version < lab::kScenarioVersion ? "&v=" + std::to_string(version)
                                                               : "";
    return ViewLink{"?scenario=" + bench_.chrome().scenario + when + more, is_whole};
  }
  const std::shared_ptr<const AnswerCard>& card = bench_.selection().answer;
  const std::string answer = card != nullptr && card->is_built_in() ? "&answer=" + card->answer->id : "";
  std::string view = (is_address ? answer : view_in_link(bench_.selection())) + more;
  if (view.starts_with('&')) view.erase(0, 1);
  const auto link = lab::to_link(run.recording(false));
  if (!link) return link.error();
  return ViewLink{(view.empty() ? "" : "?" + view) + "#s=" + *link, is_whole};
}

base::Result<Sharing::ViewLink> Sharing::link_of_view(bool is_address) {
  views_.follow();
  const lab::Timeline& current = bench_.timeline();
  const Notes& notes = bench_.notes();
  const std::vector<lab::BranchView> branches = current.branches();
  const bool is_single = branches.size() == 1 && branches.front().name == "main";
  const auto only_if = [](base::Result<ViewLink> link, bool has_all) {
    if (link) link->is_whole = link->is_whole && has_all;
    return link;
  };
  switch (bench_.view()) {
    case View::Watch:
      break;
    case View::Compare: {
      SideBySide& runs = *bench_.runs();
      runs.keep_up(current);
      const auto compared = comparison();
      if (!compared) return compared.error();
      const bool is_pair = branches.size() == 2 && current.branch() == 0 &&
                           branches.front().name == "main" && bench_.has_variant() && !runs.other_is_a() &&
                           runs.other().journal().empty() && current.journal().empty() &&
                           !compared->ends_with('=') &&
                           runs.other().scenario().title == current.scenario().title;
      return only_if(link_of_cluster(runs.a(current), is_address, *compared),
                     (is_single || is_pair) && notes == Notes{});
    }
    case View::Measure: {
      // The link of an experiment that cannot run would be refused.
      if (views_.chart().is_refused()) return only_if(link_of_cluster(current, is_address, ""), false);
      const auto link = to_link(views_.chart().experiment());
      if (!link) return link.error();
      const bool is_same = current.journal().empty() && !current.has_more_now() &&
                           lab::to_json(views_.chart().experiment().scenario, false) ==
                               lab::to_json(current.scenario(), false);
      const std::string time = current.now_us() == 0 ? "" : "?t=" + std::to_string(current.now_us());
      return ViewLink{time + *link, is_single && is_same && !notes.table};
    }
    case View::Logs: {
      const std::string table = views_.editor().link();
      const bool is_new = bench_.chrome().scenario == kNewClusterName && bench_.is_built_in() &&
                          current.plays_original() && current.journal().empty() &&
                          (is_address || (current.event_count() == 0 && current.now_us() == 0));
      return only_if(
          is_new ? ViewLink{table, true} : link_of_cluster(current, is_address, "&" + table.substr(1)),
          is_single && !notes.question);
    }
  }
  return only_if(link_of_cluster(current, is_address, ""), is_single && notes == Notes{});
}

// If the document is too large, this is only the link of its view.
base::Result<Sharing::ViewLink> Sharing::link_of_document(bool is_address) {
  base::Result<ViewLink> link = link_of_view(is_address);
  if (!link) return link;
  lab::KeptSession session = sessions_.session();
  if (session.activity) link->is_whole = false;
  // The rest of the receiver's budget is for going to the position.
  if (link->is_whole || bench_.timeline().events_to_restore() > classroom::EventBudget::kMaxEvents / 10 * 9)
    return link;
  const auto whole = with_document(link->text, std::move(session));
  return whole ? ViewLink{*whole, true} : link;
}

void Sharing::tell_changes() {
  follow_task_set();
  const bool presents = bench_.selection().presenting;
  if (std::exchange(told_presenting_, presents) != presents && host_.presents) host_.presents(presents);
  const std::pair now(bench_.revision(), views_.editor().revision());
  // The address of a newly opened task has no position, even if the task before it was at the same one.
  std::string position = bench_.activity().position_in_link();
  if (!position.empty()) position += bench_.activity().task().name;
  const bool has_stepped = std::exchange(told_position_, position) != position;
  if (!host_.changed || !bench_.has_cluster() || (std::exchange(told_, now) == now && !has_stepped)) return;
  auto link =
      bench_.activity().shares_cluster() && !bench_.is_led() ? link_of_document(true) : base::Error{};
  if (const auto task = has_stepped && bench_.is_led()
                            ? link_of_task(bench_.activity().position_in_link(), true)
                            : base::Error{})
    link = ViewLink{*task};
  // A lesson opens its comparisons by itself, so they are no places to go back to.
  const View view = bench_.is_led() && bench_.view() == View::Compare ? View::Watch : bench_.view();
  host_.changed(link ? link->text : "",
                view_info(view).name + std::string(bench_.shows_preview() ? " run" : ""));
}

void Sharing::share(bool is_moment) {
  if (!host_.share) return;
  keep_typed_title();
  const std::optional<ReplayLink> story = replay();
  if (bench_.is_led() && bench_.view() != View::Measure && !story)
    return share_task(bench_.activity().position_to_share());
  const auto link = bench_.is_led() ? link_of_view(false) : link_of_document(false);
  if (!link) return bench_.say(link.error().message, true);
  const bool replays = story && !is_moment;
  bench_.notices().copy(host_.share, replays ? as_replay(link->text, *story) : link->text, "Link",
                        link->is_whole || bench_.is_led()
                            ? ""
                            : "It contains only this view, because the rest is too large. Use \"Save "
                              "workspace\" to keep everything.",
                        replays ? "It replays your actions up to this moment." : "");
}

base::Status Sharing::share_exercise(const std::string& file, const std::string& json) {
  if (!host_.share) return base::Error{"Links cannot be copied here."};
  const auto task = classroom::read_own_task(file, json);
  if (!task) return task.error();
  imported_.add(*task);  // for an assignment
  const auto brings = classroom::to_link(std::vector{*task});
  if (!brings) return base::Error{"It has no link, so save its file: " + brings.error().message};
  bench_.notices().copy(
      host_.share, classroom::link_to_assign(task->name, *find_exercise(imported_, task->name)) + *brings,
      "Link for your students", "Keep this link: you need it for grading.");
  return {};
}

base::Result<std::string> Sharing::file_of(const std::string& word) {
  if (word == "table") return tables::to_text(views_.editor().table().table) + '\n';
  if (word != "branches") return export_text(bench_.timeline(), word, bench_.selection().sequence);
  std::string text = lab::to_json(sessions_.session());
  if (const auto read = lab::read_session(bench_.chrome().scenario, text); !read)
    return base::Error{"Not saved, because the file could not be opened again: " + read.error().message};
  return text;
}

// A built-in scenario keeps the short name that its links have, until it gets another title.
std::string Sharing::file_stem() const {
  const std::string& name = bench_.chrome().scenario;
  const std::string& title = bench_.timeline().scenario().title;
  if (bench_.view() == View::Measure && !views_.chart().experiment().title.empty())
    return classroom::name_from_title(views_.chart().experiment().title);
  const auto built_in = classroom::built_in_scenario(name);
  return title.empty() || (built_in && built_in->title == title) ? name : classroom::name_from_title(title);
}

void Sharing::export_file(const std::string& word) {
  keep_typed_title();
  const std::string name = file_stem();
  if (bench_.activity().has_secrets())
    return bench_.say("Finish this first. The file would give it away.", false);
  if ((word == "film" && host_.film) || (word == "embed" && host_.embed)) {
    bench_.playback().pause();
    // A run that the reader has changed has no steps.
    if (const auto card = bench_.selection().answer;
        word == "film" && bench_.selection().guide.is_answer() && bench_.chrome().card->steps > 0)
      return host_.film(card->answer->id, card->chapter->markdown,
                        "answer=" + card->answer->id + classroom::to_link(*card->answer, card->position));
    const auto compared = comparison();
    if (!compared) return bench_.say(compared.error().message, true);
    const SideBySide* runs = bench_.side_by_side();
    lab::Timeline& a =
        runs != nullptr && runs->other_is_a() ? bench_.runs()->change_other() : bench_.timeline();
    const std::optional<ReplayLink> story = replay();
    if (word == "film") return host_.film(name, whole_branch(a), moment_to_film(a, story) + *compared);
    const auto link = link_of_cluster(a, false, *compared);
    if (!link) return bench_.say(link.error().message, true);
    return host_.embed(story ? as_replay(link->text, *story) : link->text);
  }
  if (!host_.save) return;
  const auto choice =
      std::ranges::find_if(kExports, [&](const ExportChoice& one) { return word == one.word; });
  if (choice == kExports.end()) return bench_.say("export: unknown kind \"" + word + "\"", true);
  const bool is_result = choice->view == View::Measure;
  const base::Result<std::string> text = is_result ? views_.chart().file(word) : file_of(word);
  if (!text) return bench_.say(text.error().message, true);
  const auto saved =
      host_.save(name + (is_result ? views_.chart().file_suffix(word) : "") + choice->ending, *text);
  if (!saved) return bench_.say(saved.error().message, true);
  const bool is_of_branch = choice->view == View::Watch && !choice->is_everywhere;
  bench_.say(*saved + (is_of_branch ? other_branches_note(bench_.timeline(), bench_.compared_run()) : ""),
             false);
}

}  // namespace raftarium::viz

// One document in four views: Undo, Redo, links and stored sessions, also under random use.

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "base/prng.h"
#include "base/text.h"
#include "course.h"
#include "lab/scenario/link.h"
#include "lab/scenario/settings.h"
#include "lab/timeline/document_link.h"
#include "manual_runner.h"
#include "routes.h"
#include "screen.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::viz {
namespace {

// A window whose host remembers what it is given.
struct Laboratory {
  explicit Laboratory(Vec2 size = {1280, 800}) : screen(size, host()) {
    screen.app().set_nonstop();
    screen.app().ui().set_reads(true);
  }
  explicit Laboratory(const std::string& opened, Vec2 size = {1280, 800}) : Laboratory(size) {
    open(opened);
  }

  Host host() {
    Host made;
    made.runner = runner;
    made.share = [this](const std::string& shared) { link = shared; };
    made.save = [this](const std::string& name, const std::string& text) {
      saved = text;
      return base::Result<std::string>(name);
    };
    made.film = [this](const std::string&, const std::string& session, const std::string& view) {
      files.video = session;
      files.video_view = view;
    };
    made.choose_files = [] {};
    made.search = [](const std::string&) {};
    made.keep = [this](const std::string& name, const std::string& text) { store[name] = text; };
    made.kept = [this](const std::string& name) { return store[name]; };
    made.changed = [this](const std::string& now, const std::string&) { address = now; };
    return made;
  }
  void open(const std::string& opened) {
    screen.take_over();
    const base::Status done = screen.app().open_link(opened);
    REQUIRE_MESSAGE(done.ok(), opened, ": ", done.error().message);
    finish_seeking();
  }
  void finish_seeking() {
    do {
      screen.draw();
    } while (screen.app().seeking());
  }
  void steer(Steering steering) {
    screen.app().steer(std::move(steering));
    finish_seeking();
    screen.draw();
  }
  bool says(const std::string& region, const std::string& words) {
    return screen.words_in(region).contains(words);
  }
  std::string setting(const char* name) const { return lab::setting_text(*screen.frame().cluster, name); }
  std::string file_of(Steering command) {
    saved.clear();
    screen.app().steer(std::move(command));
    screen.draw();
    return saved;
  }
  void open_file(const std::string& text) {
    screen.take_over();
    REQUIRE(screen.app().open_text("saved.json", text).ok());
    screen.app().set_playing(false);
    finish_seeking();
  }
  void crash(unsigned server) {
    screen.app().act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(server)});
    screen.draw(2);
  }
  void name_moment(const std::string& name) { steer(cmd::WriteNote{std::nullopt, name}); }
  // A copy, from the session.
  lab::Timeline timeline() {
    const lab::KeptSession session = screen.app().session();
    lab::Timeline copy(session.scenario);
    copy.restore(session.branches).finish();
    REQUIRE_MESSAGE(copy.digest() == session.branches.digest, to_json(session));
    return copy;
  }

  std::string saved;
  HandedOut files;
  std::shared_ptr<ManualRunner> runner = std::make_shared<ManualRunner>();
  std::map<std::string, std::string> store;
  std::string link;
  std::string address;
  Screen screen;
};

// The content of a document, the digest of its world, and its view. A link holds acts as actions of its scenario, so
// this does not tell the two apart.
std::string digest_of(const lab::KeptSession& session, bool with_table = true) {
  std::string all = base::text("digest ", session.branches.digest, " at ", session.branches.time_us, " on ",
                               session.branches.at, " in ", session.view, '\n');
  for (std::size_t at = 0; at < session.branches.all.size(); ++at) {
    const lab::KeptBranches::Branch& branch = session.branches.all[at];
    lab::Scenario own = at == 0 ? session.scenario : branch.scenario.value_or(lab::Scenario{});
    for (const lab::JournalItem& act : branch.acts)
      own.actions.push_back({act.command, act.time_us, std::nullopt, act.step});
    all += base::text(branch.parent, ' ', session.other == at ? "" : branch.name, ' ', own.title, ' ',
                      lab::to_json({.cluster = own.cluster, .actions = own.actions}, false), '\n');
  }
  if (session.other) all += base::text(session.other_is_a ? "A " : "B ", *session.other, '\n');
  all += session.question.empty() ? to_json(measure::Experiment(), false) : session.question;
  return with_table ? all + '\n' + session.table : all;
}

struct RandomUser : Laboratory {
  RandomUser(std::uint64_t seed, Vec2 size) : Laboratory(size), prng(seed, 71) {
    constexpr std::array kOpened{"?scenario=new_cluster&paused",
                                 "?scenario=split_brain&v=8&t=1s&paused",
                                 "?scenario=disruptive_returner&v=8&t=1s&paused",
                                 "?experiment=three_sites",
                                 "?logs=figure_8",
                                 "?scenario=first_election&v=7&t=1s&paused"};
    open(kOpened.at(seed % kOpened.size()));
    if (below(3) > 0)
      steer(cmd::ChangeSettings{"latency_mean=0s"});  // broadcasts then arrive in one instant
  }

  std::uint32_t below(std::size_t bound) { return prng.below(static_cast<std::uint32_t>(bound)); }
  template <class Items>
  auto one_of(const Items& items) {
    return items[below(items.size())];
  }

  // As a screen reader does. Returns false if there is no such button.
  bool press_any(std::string_view beginning) {
    std::vector<std::string> ids;
    const Listing& all = screen.app().ui().listing();
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (all[i].role == Listed::Role::Button && !all[i].disabled && all[i].id.starts_with(beginning))
        ids.emplace_back(all[i].id);
    }
    if (ids.empty()) return false;
    screen.app().ui().press(one_of(ids));
    screen.draw(2);
    return true;
  }

  void change_setting() {
    constexpr std::array kChanges{
        "members=3",        "members=4",          "members=6",   "pre_vote=false",
        "pre_vote=true",    "check_quorum=false", "latency=5ms", "election_timeout=300ms",
        "bugs=second_vote", "S2.pre_vote=false",  "seed=7",      "preset=paper"};
    below(6) == 0 ? steer(cmd::RollOutSettings{"check_quorum=false"})
                  : steer(cmd::ChangeSettings{one_of(kChanges)});
  }

  void act() {
    using Kind = sim::Command::Kind;
    constexpr std::array kKinds{Kind::Crash,     Kind::Crash,     Kind::Restart,      Kind::Isolate,
                                Kind::Timeout,   Kind::AddServer, Kind::RemoveServer, Kind::HealAll,
                                Kind::Put,       Kind::Read,      Kind::Drop,         Kind::Deliver,
                                Kind::Duplicate, Kind::Pause,     Kind::Resume};
    const Kind kind = one_of(kKinds);
    const bool has_server = kind != Kind::AddServer && kind != Kind::RemoveServer && kind != Kind::HealAll;
    sim::Command command{.kind = kind};
    if (sim::is_about_message(kind)) {
      if (screen.frame().messages.empty()) return;
      command.message = one_of(screen.frame().messages).id;
    } else if (sim::is_of_clients(kind)) {
      command.key = "x";
      if (kind == Kind::Put) command.value = std::to_string(below(100));
    } else if (has_server) {
      command.node = raft::NodeId(1 + below(3));
    }
    screen.app().act(command);
    screen.draw(2);
  }

  void stop_within_instant() {
    lab::Timeline ahead = timeline();
    for (int left = 12; left > 0; --left) {
      ahead.step_event();
      if (ahead.now_us() > 4'000'000) return;
      if (ahead.place() && below(3) > 0) break;
    }
    steer(cmd::SeekEvent{ahead.event_count()});
    for (std::uint32_t left = below(3); left > 0; --left) act();
  }

  int notes_written = 0;
  void name_moment_and_act() {
    const lab::Timeline before = timeline();
    const std::string text = "Look " + std::to_string(++notes_written);
    name_moment(text);
    if (screen.app().ui().popup_is_open()) screen.key(ImGuiKey_Escape);
    if (below(2) == 0) act();
    const lab::Timeline after = timeline();
    const auto moments = after.scenario().moments;
    const auto note = std::ranges::find(moments, text, &lab::NamedMoment::say);
    if (note != moments.end())
      REQUIRE(digest_at_moment(after, static_cast<std::size_t>(note - moments.begin())) == before.digest());
  }

  void use_branches() {
    const lab::BranchId branch = one_of(screen.frame().branches).id;
    steer(one_of(std::array<cmd::Branching, 7>{cmd::SwitchBranch{branch}, cmd::DeleteBranch{branch},
                                               cmd::RenameBranch{branch, "试验"}, cmd::CompareWith{branch},
                                               cmd::FocusOtherRun{}, cmd::FocusOtherRun{},
                                               cmd::KeepRun{below(2) == 0}}));
  }

  void use_view() {
    if (press_any(below(2) == 0 ? "run.open" : "run.back")) return;
    if (screen.app().view() == View::Logs) {
      screen.app().ui().clear_focus();
      if (below(2) == 0) return screen.type(one_of(std::array{"1", "2", " ", ";", "_", "?", "12"}));
      press_any(one_of(std::array{"table.play", "table.add", "table.remove", "table.crash", "table.figure",
                                  "table.take", "table.history", "table.leader"}));
    } else if (screen.app().view() == View::Measure && below(2) == 0) {
      press_any("experiment.question");
      press_any(one_of(std::array{"experiment.question.f", "experiment.question.l", "experiment.question.t",
                                  "experiment.fault"}));
    } else if (screen.app().view() == View::Measure) {
      if (runner->plan && runner->played == 0) runner->play(1);
      screen.draw(2);
      press_any(one_of(std::array{"experiment.median", "experiment.loss"}));
    } else {
      steer(cmd::MoveAction{below(3), 100'000 * static_cast<sim::TimeUs>(1 + below(15))});
    }
  }

  void step() {
    const std::array<std::function<void()>, 14> steps{
        [&] { stop_within_instant(); },
        [&] { stop_within_instant(); },
        [&] { name_moment_and_act(); },
        [&] { steer(cmd::ShowView{one_of(kViews).view}); },
        [&] { steer(cmd::ShowView{one_of(kViews).view}); },
        [&] { change_setting(); },
        [&] { act(); },
        [&] { act(); },
        [&] { steer(cmd::SeekTime{static_cast<std::int64_t>(below(1'500'000))}); },
        [&] { steer(cmd::Step{below(2) == 0 ? Direction::Back : Direction::Forward}); },
        [&] { use_branches(); },
        [&] { use_view(); },
        [&] { use_view(); },
        [&] { steer(below(3) == 0 ? Steering(cmd::Redo{}) : cmd::Undo{}); }};
    one_of(steps)();
    screen.app().set_playing(false);
    if (screen.app().ui().popup_is_open()) screen.key(ImGuiKey_Escape);
  }

  base::Prng prng;
};

// Returns whether there was something to undo.
bool expect_undo_and_redo(Laboratory& user, const std::string& digest) {
  user.screen.draw();
  if (user.screen.view("can_undo") != "true") return false;
  user.screen.app().steer(cmd::Undo{});
  user.screen.draw();
  user.screen.app().steer(cmd::Redo{});
  user.screen.draw();
  REQUIRE(digest_of(user.screen.app().session()) == digest);
  return true;
}

// Returns whether a session was stored.
bool expect_reopened(Laboratory& user, Laboratory& other) {
  const lab::KeptSession session = user.screen.app().session();
  // The link to the logs of the present moment has them as a table.
  const bool has_table = !session.table.empty() || session.view != "logs";
  user.screen.app().steer(cmd::Share{.is_moment = true});
  user.screen.draw();
  user.screen.app().copied(true);
  REQUIRE(user.screen.app().notice().starts_with("Link copied."));
  user.screen.app().keep_session();
  other.screen.take_over();
  other.screen.app().close();
  other.open(user.link);
  REQUIRE_MESSAGE(digest_of(other.screen.app().session(), has_table) == digest_of(session, has_table),
                  user.link);
  other.screen.app().close();
  other.store = user.store;
  const bool is_stored = user.screen.app().is_stored();
  if (is_stored) {
    REQUIRE(other.screen.app().resume(0));
    REQUIRE(digest_of(other.screen.app().session()) == digest_of(session));
  }
  user.screen.take_over();
  return is_stored;
}

// Counts in `seen` what the files had to keep.
void expect_same_in_files(Laboratory& user, Laboratory& other, std::map<std::string, std::size_t>& seen) {
  const lab::Timeline shown = user.timeline();
  user.files = {user.file_of(cmd::SaveScenario{}), user.file_of(cmd::Export{"session"}), "", ""};
  if (user.screen.app().view() != View::Compare) user.file_of(cmd::Export{"film"});
  expect_same_by_every_route(shown, user.files);
  seen["within an instant"] += shown.place() ? 1 : 0;
  seen["videos"] += user.files.video.empty() ? 0 : 1;
  const lab::Scenario script = shown.script();
  const auto has_place = [](const auto& one) { return one.follows.has_value(); };
  seen["placed actions"] += std::ranges::any_of(script.actions, has_place) ? 1 : 0;
  seen["placed moments"] += std::ranges::any_of(script.moments, has_place) ? 1 : 0;

  INFO(user.files.scenario);
  other.open_file(user.files.scenario);
  other.steer(cmd::SeekEvent{shown.event_count()});
  REQUIRE(other.screen.frame().digest == shown.digest());
  REQUIRE(other.screen.frame().violations == shown.world().violations().size());
  other.steer(cmd::ChangeSettings{unused_setting(shown)});
  REQUIRE(other.screen.frame().digest == shown.digest());
  user.screen.take_over();
}

constexpr const char* kFixedLatency =
    R"({"raftarium": 8, "title": "Five", "seed": 1, "duration": "2s", "cluster": {
  "election_timeout": ["400ms", "900ms"], "heartbeat": "200ms", "pre_vote": false, "latency_min": "80ms",
  "latency_mean": "0s"}})";

TEST_SUITE("document") {
  // --long makes 10,000 steps.
  TEST_CASE(
      "after each random step, Undo and Redo, its link, its session and its files restore the document") {
    const test::Seeds users = test::seeds_of("RAFTARIUM_DOCUMENT_SEEDS", {90, 89 + 36 / test::kOneIn});
    constexpr int kSteps = 25;
    // Files take most of the time, so a short run saves only those of its first users.
    const std::uint64_t last_saver =
        users.last - users.first < 36 ? users.first + 1 + 4 / test::kOneIn : users.last;
    std::map<std::string, std::size_t> seen;
    std::map<std::string, std::size_t> in_files;
    Laboratory other(Vec2{390, 664});
    for (std::uint64_t seed = users.first; seed <= users.last; ++seed) {
      RandomUser user(seed, seed % 5 == 0 ? Vec2{390, 664} : Vec2{1280, 800});
      for (int step = 0; step < kSteps; ++step) {
        INFO("seed ", seed, ", step ", step);
        user.step();
        const lab::KeptSession session = user.screen.app().session();
        ++seen["view " + session.view];
        seen["two runs"] += session.other ? 1 : 0;
        seen["undone"] += expect_undo_and_redo(user, digest_of(session)) ? 1 : 0;
        seen["stored"] += expect_reopened(user, other) ? 1 : 0;
        if (seed <= last_saver) expect_same_in_files(user, other, in_files);
      }
    }
    EXPECT(in_files.size() == 4);
    for (const auto& one : in_files) EXPECT_MESSAGE(one.second > last_saver - users.first, one.first);
    EXPECT(seen.size() == 7);
    for (const auto& one : seen)
      EXPECT_MESSAGE(one.second > (users.last + 1 - users.first) * kSteps / 20, one.first);
  }

  TEST_CASE("an action between simultaneous events falls between the same ones in A and in B") {
    Laboratory user;
    user.open_file(kFixedLatency);
    user.steer(cmd::SeekEvent{3});
    user.crash(5);
    user.steer(cmd::ShowView{View::Compare});
    user.steer(cmd::ChangeSettings{"request_timeout=2s"});
    user.crash(4);
    user.crash(3);
    user.steer(cmd::SeekTime{1'000'000});
    const std::uint64_t in_a = user.screen.frame().digest;
    user.steer(cmd::FocusOtherRun{});
    EXPECT(user.screen.frame().cluster->request_timeout_us == 2'000'000);
    EXPECT(user.screen.frame().digest == in_a);
    EXPECT(user.timeline().world().leader() == raft::NodeId(1));
    user.steer(cmd::ChangeSettings{"latency_min=90ms"});
    EXPECT(
        user.screen.app().notice().contains("\"crash S5\" keeps its time, but the run has changed: "
                                            "it used to come right after a message from S1 to S3"));
  }

  TEST_CASE("cards and actions of one instant replay in the order in which they were made") {
    for (const cmd::Move& there : {cmd::Move(cmd::SeekEvent{3}), cmd::Move(cmd::SeekTime{700'000})}) {
      Laboratory user;
      user.open_file(kFixedLatency);
      user.steer(there);
      for (const unsigned server : {5U, 4U, 3U}) {
        if (server != 4) user.name_moment("Predict");
        user.crash(server);
      }
      const auto crashed_at_cards = [&] {
        user.open_file(user.file_of(cmd::SaveScenario{}));
        std::string counts;
        for (int card = 0; card < 2; ++card) {
          user.steer(cmd::ToMoment{Direction::Forward});
          const auto& members = user.screen.frame().members;
          counts += std::to_string(std::ranges::count(

              members, Process::Crashed, &MemberView::process));
        }
        return counts;
      };
      EXPECT_MESSAGE(crashed_at_cards() == "02", user.saved);
      user.steer(cmd::MoveAction{0, 1'500'000});
      EXPECT(crashed_at_cards() == "01");
    }
  }

  TEST_CASE("Undo removes a crash, also from the stored session, and Redo brings it back") {
    Laboratory user("?scenario=first_election&v=8&t=1s&paused");
    user.screen.key(ImGuiKey_1);
    user.screen.key(ImGuiKey_C);
    user.screen.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    user.screen.play_until(1'500'000);
    EXPECT(user.screen.frame().members[0].process == Process::Running);
    EXPECT(!user.store["session 1"].contains("\"crash\""));
    EXPECT(user.address == "?scenario=first_election");
    ImGui::GetIO().AddKeyEvent(ImGuiMod_Shift, true);
    user.screen.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    EXPECT(user.screen.frame().members[0].process == Process::Crashed);
  }

  TEST_CASE("switching views keeps B, the question and the table, and Measure has a row for A and for B") {
    Laboratory user("?scenario=first_election&v=8&t=1s&paused");
    user.screen.click("settings.more");
    user.screen.click("settings.more");
    user.screen.click("view.compare");
    user.screen.click("view.logs");
    user.screen.click("table.figure_7");
    user.screen.click("view.measure");
    user.screen.click("experiment.question");
    user.screen.click("experiment.fault.pause");
    user.screen.key(ImGuiKey_Escape);
    user.screen.click("view.watch");
    EXPECT(user.screen.frame().members.size() == 7);
    user.screen.click("settings.check_quorum");
    const bool checks = user.screen.frame().cluster->check_quorum;
    user.screen.click("view.logs");
    EXPECT(user.screen.has("table.cell.7.11"));
    user.screen.click("view.measure");
    const std::vector<measure::Row> rows = user.runner->plan->rows;
    REQUIRE(rows.size() == 2);
    for (std::size_t i = 0; i < 2; ++i) {
      EXPECT(rows[i].label == (i == 0 ? "A" : "B"));
      EXPECT(rows[i].scenario.cluster.members == (i == 0 ? 5U : 7U));
      EXPECT(rows[i].scenario.cluster.check_quorum == checks);
      EXPECT(rows[i].options.fault == measure::LeaderFault::Pause);
    }
  }

  TEST_CASE("Play from here keeps the settings") {
    Laboratory user("?scenario=three_sites&paused");
    user.steer(cmd::ChangeSettings{"bugs=second_vote"});
    const std::array kept{user.setting("election_timeout"), user.setting("sites"), user.setting("bugs")};
    user.screen.click("view.logs");
    user.screen.click("table.figure_8");
    user.screen.click("table.play");
    EXPECT(user.screen.view("view") == "watch");
    EXPECT(user.screen.frame().members.size() == 5);
    EXPECT(std::array{user.setting("election_timeout"), user.setting("sites"), user.setting("bugs")} ==
           kept);
  }

  TEST_CASE("Compare inspects the run that was clicked, and moves an action in both") {
    Laboratory user("?scenario=disruptive_returner&v=8&t=3s&paused");
    user.screen.click("view.compare");
    user.screen.click("b.member.2");
    EXPECT(user.screen.has("panel.inspector"));
    EXPECT(user.screen.view("selected") == "2");
    EXPECT(user.setting("pre_vote") == "on");
    const Vec2 action = user.screen.region("timeline.action.0").center();
    const sim::TimeUs before_us = *user.screen.frame().actions->front().time_us;
    user.screen.drag({action, action + Vec2{40, 0}});
    user.finish_seeking();
    const sim::TimeUs moved_us = *user.screen.frame().actions->front().time_us;
    EXPECT(moved_us > before_us);
    user.screen.click("side.focus");
    EXPECT(user.setting("pre_vote") == "off");
    EXPECT(user.screen.frame().actions->front().time_us == moved_us);
  }

  TEST_CASE("Compare on a phone has both logs, the panels and an exit") {
    Laboratory user("?scenario=disruptive_returner&v=8&t=3s&paused&compare=pre_vote=true", {390, 664});
    user.screen.click("tab.logs");
    EXPECT(user.screen.has("log.1.1"));
    EXPECT(user.screen.has("b.log.1.1"));
    user.screen.click("tab.story");
    user.screen.click("side.b");
    EXPECT(user.screen.has("panel.story"));
    user.screen.click("views");
    user.screen.click("views.watch");
    EXPECT(user.screen.view("view") == "watch");
    EXPECT(user.setting("pre_vote") == "on");
  }

  TEST_CASE("every address opens, also that of a counterexample and of a new cluster") {
    Laboratory user("?scenario=new_cluster&v=8&t=1s");
    user.steer(cmd::ShowCounterexample{raft::Bug::SecondVote});
    const std::string digest = digest_of(user.screen.app().session());
    Laboratory other(user.address);
    EXPECT(other.screen.has("b.stage"));
    EXPECT(digest_of(other.screen.app().session()) == digest);
  }

  TEST_CASE("fewer servers and then more are two steps, so Compare begins where the user turned") {
    Laboratory user("?scenario=new_cluster&paused");
    for (const char* button :
         {"settings.fewer", "settings.fewer", "settings.more", "settings.more", "view.compare"}) {
      user.screen.click(button);
      user.finish_seeking();
    }
    EXPECT(user.says("settings.members", "A 3 · B 5"));
  }

  TEST_CASE("after a removal, Measure's bar counts the servers that it measures") {
    Laboratory user("?scenario=first_election&v=8&t=1.5s&paused");
    user.screen.click("stage.remove_server");
    user.steer(cmd::SeekTime{2'500'000});
    user.steer(cmd::ShowView{View::Measure});
    EXPECT(user.says("settings.members", "4 servers"));
    REQUIRE(user.runner->plan != nullptr);
    EXPECT(user.runner->plan->experiment.scenario.cluster.members == 4);
    user.steer(cmd::ShowView{View::Logs});
    EXPECT_FALSE(user.screen.has("settings.members"));
  }

  TEST_CASE(
      "in Figure 8 with the bug, the leader's log is not said to be overwritten, and only A is safe") {
    Laboratory user("?scenario=new_cluster&paused");
    user.steer(cmd::ShowCounterexample{raft::Bug::OldTermCommits});
    std::string harm = user.screen.words_in("b.harm.5");
    std::ranges::replace(harm, '\n', ' ');
    EXPECT_MESSAGE(harm.contains("lacked a committed"), harm);
    EXPECT_FALSE(user.says("b.stage", "will be overwritten"));
    EXPECT(user.screen.words_in("safety") == "A safe\n");
  }

  TEST_CASE("the tour ends by showing the four views") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      Laboratory student("?lesson=first_steps", size);
      const char* views = size.x > 900 ? "view.measure" : "views";
      EXPECT_FALSE(student.screen.has(views));
      for (std::size_t step = 1; step < built_in_lessons().front().steps.size(); ++step)
        take_step(student.screen);
      student.screen.draw(3);
      student.screen.click(views);
      if (size.x <= 900) student.screen.click("views.measure");
      EXPECT(student.screen.app().view() == View::Measure);
    }
  }

  TEST_CASE("the clock stops after an hour, and what is done there is stored") {
    lab::Scenario slow = lab::parse_scenario("slow", R"({"raftarium": 8, "title": "Slow", "duration": "1s",
        "cluster": {"members": 1, "tick": "1s"}})")
                             .value();
    Laboratory user("#s=" + lab::to_link(slow).value());
    Workbench& bench = user.screen.app().workbench();
    bench.timeline().run_until(lab::kMaxDurationUs - 1000);
    for (int press = 0; press < 2; ++press) {
      user.screen.app().set_playing(true);
      user.screen.draw(30);
      EXPECT(bench.timeline().now_us() == lab::kMaxDurationUs);
      EXPECT(bench.chrome().notice.starts_with("Paused: a run lasts at most one hour"));
    }
    user.screen.app().act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(1)});
    user.screen.draw(2);
    EXPECT(user.screen.app().session().branches.all.front().acts.size() == 1);
  }

  TEST_CASE("a document that its receiver would refuse is shared as its view") {
    const auto busy = lab::parse_scenario("busy", R"({"raftarium": 8, "title": "Busy", "duration": "600s",
        "cluster": {"members": 15, "tick": "1ms"}})");
    Laboratory user("#s=" + lab::to_link(busy.value()).value());
    user.screen.app().set_playing(false);
    lab::Timeline& timeline = user.screen.app().workbench().timeline();
    const auto crash_at = [&](sim::TimeUs time_us, std::uint64_t server) {
      timeline.seek_time(time_us);
      user.screen.app().act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(server)});
      user.screen.draw(2);
    };
    crash_at(1'000'000, 5);
    crash_at(900'000, 4);
    REQUIRE(lab::document_in_link(user.address) != "");
    crash_at(150'000'000, 3);
    EXPECT(user.address.contains("#s="));
    EXPECT(lab::document_in_link(user.address) == "");
  }

  TEST_CASE("a link that would simulate for too long is refused") {
    Laboratory user("?scenario=new_cluster&paused");
    lab::KeptSession session = user.screen.app().session();
    session.branches.all.front().end_us = lab::kMaxDurationUs;
    EXPECT_FALSE(with_document("", session).ok());
    EXPECT_FALSE(user.screen.app().open_link("#d=" + lab::fold(to_json(session)).value()).ok());
  }

  TEST_CASE(
      "a link within the limit of time is refused if it has too many events, and the user's work stays") {
    Laboratory user("?scenario=split_brain&paused");
    lab::KeptSession session = user.screen.app().session();
    session.scenario = lab::parse_scenario("busy", R"({"raftarium": 8, "title": "Busy", "duration": "600s",
        "cluster": {"members": 15, "tick": "1ms"}})")
                           .value();
    session.branches.all.front().end_us = session.scenario.duration_us;
    REQUIRE(user.screen.app().open_link(with_document("", session).value()).ok());
    while (user.screen.app().opening().is_busy()) user.screen.draw();
    EXPECT(user.screen.app().notice() ==
           "link: expected at most 2,000,000 events in all; ask for a file instead");
    user.screen.draw(2);
    EXPECT(user.screen.view("scenario") == "split_brain");
  }

  TEST_CASE("More has at most ten items, and the gallery finds experiments and a new cluster") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      Laboratory user("?scenario=split_brain&paused", size);
      user.screen.click("more");
      EXPECT(user.screen.app().ui().listing().size() <= 10);
      user.screen.key(ImGuiKey_Escape);
      for (const auto& [words, tile] :
           {std::pair{"experiment", "experiment.figure_16"}, {"new cluster", "scenario.new_cluster"}}) {
        user.screen.click("scenarios");
        user.screen.app().ui().write("gallery.field", words);
        user.screen.draw(3);
        EXPECT(user.screen.has(tile));
        user.screen.key(ImGuiKey_Escape);
      }
    }
  }
}

}  // namespace
}  // namespace raftarium::viz

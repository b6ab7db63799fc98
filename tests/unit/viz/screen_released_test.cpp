// A device's store and links, as earlier releases wrote them (tests/released), still open.

#include <algorithm>
#include <array>
#include <fstream>
#include <map>
#include <memory>
#include <set>

#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "classroom/answers/answers.h"
#include "classroom/catalog/former.h"
#include "json/given_file.h"
#include "lab/timeline/run.h"
#include "manual_runner.h"
#include "screen.h"
#include "support/test.h"
#include "viz/actions/answer_card.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

using Texts = std::map<std::string, std::string>;

// The folders of these releases have the same layout.
constexpr std::array kSinceThird{"third", "fourth", "fifth", "sixth"};
constexpr std::array kSinceFourth{"fourth", "fifth", "sixth"};
constexpr std::array kSinceFifth{"fifth", "sixth"};
constexpr std::array kSinceSixth{"sixth"};
// These have only the formats that they added.
constexpr const char* kSeventh = "seventh";
constexpr const char* kEighth = "eighth";
constexpr const char* kNinth = "ninth";
constexpr const char* kTenth = "tenth";
constexpr const char* kEleventh = "eleventh";

nlohmann::json released(const std::string& release, const std::string& file) {
  std::ifstream stream(RAFTARIUM_RELEASED "/" + release + "/" + file);
  return nlohmann::json::parse(stream);
}

constexpr double kNoTimeS = 1e-9;  // Dear ImGui refuses 0

// The view, the branches, the second run, the question, the table, and the game or counterexample.
void expect_document(const lab::KeptSession& session, const nlohmann::json& then) {
  nlohmann::json now{{"view", session.view}, {"table", session.table}};
  for (const lab::KeptBranches::Branch& branch : session.branches.all) now["names"].push_back(branch.name);
  if (session.other) now[session.other_is_a ? "a" : "b"] = *session.other;
  if (!session.question.empty()) now["question"] = nlohmann::json::parse(session.question);
  if (session.activity)
    now["activity"] = {{"player", session.activity->player}, {"phase", session.activity->phase}};
  EXPECT(now.dump() == then.dump());
}

// Draws until the screen has arrived, without letting time run.
void expect_run(Screen& screen, const nlohmann::json& then) {
  screen.draw(3, kNoTimeS);
  while (screen.app().seeking()) screen.draw(1, kNoTimeS);
  EXPECT(screen.frame().time_us == then["time_us"].get<std::int64_t>());
  EXPECT(base::hex(screen.frame().digest) == then["digest"].get<std::string>());
  if (then.contains("document")) expect_document(screen.app().session(), then["document"]);
  if (then.contains("step")) EXPECT(nlohmann::json::parse(screen.view("card"))["progress"] == then["step"]);
}

// Without a runner, a document that was left in Measure opens in Watch.
Host host_with_runner() {
  Host host;
  host.runner = std::make_shared<ManualRunner>();
  return host;
}

Host device_with(Texts& kept, std::string& saved) {
  Host host = host_with_runner();
  host.keep = [&kept](const std::string& name, const std::string& text) { kept[name] = text; };
  host.kept = [&kept](const std::string& name) { return kept[name]; };
  host.save = [&saved](const std::string& name, const std::string& text) {
    saved = text;
    return base::Result<std::string>(name);
  };
  return host;
}

void expect_session(Texts kept, std::size_t place, const nlohmann::json& then) {
  CAPTURE(then["scenario"].get<std::string>());
  std::string saved;
  Screen screen({1280, 800}, device_with(kept, saved));
  REQUIRE(screen.app().resume(place));
  expect_run(screen, then);
  EXPECT(screen.app().notice() == "");
  EXPECT(screen.app().is_led() == then["led"].get<bool>());
  EXPECT(screen.frame().branches.size() == then["branches"].get<std::size_t>());
}

// Opens the link, and then the link that is shared from there. "b" is the second run of a comparison.
void expect_linked_run(const nlohmann::json& then) {
  std::string link = "https://example.org/" + then["link"].get<std::string>();
  Host host = host_with_runner();
  host.share = [&link](const std::string& shared) { link = shared; };
  for (int round = 0; round < 2; ++round) {
    const std::string opened = link;  // NOLINT(performance-unnecessary-copy-initialization): `link` changes
    CAPTURE(opened);
    Screen screen({1280, 800}, host);
    REQUIRE(screen.app().open_link(opened).ok());
    expect_run(screen, then);
    // This preset has another meaning now, and the screen says so.
    const bool has_old_preset = opened.contains("v=7") && opened.ends_with("preset=paper");
    EXPECT((has_old_preset ? screen.app().notice().starts_with("Warning: with a scenario of version 7")
                           : screen.app().notice().empty()));
    screen.app().steer(cmd::Share{.is_moment = true});
    screen.draw(1, kNoTimeS);
    if (!then.contains("b")) continue;
    screen.app().steer(cmd::KeepRun{true});
    expect_run(screen, then["b"]);
  }
}

// Opens the link, which leads to an answer, and to a step if that answer has a run.
void expect_answer(Screen& screen, const nlohmann::json& then) {
  CAPTURE(then["link"].get<std::string>().substr(0, 80));
  REQUIRE(screen.app().open_link(then["link"].get<std::string>()).ok());
  screen.draw(3, kNoTimeS);
  const std::shared_ptr<const AnswerCard> card = screen.app().workbench().selection().answer;
  REQUIRE(card != nullptr);
  EXPECT(card->answer == card->find(then["answer"].get<std::string>()).answer);
  // The open board has taken the place of the last round's steps.
  if (then["answer"] == "invent-attack") {
    EXPECT((card->position.moves && card->spec().puzzle->is_open()));
  } else if (then.contains("step")) {
    EXPECT(card->position.step == then["step"].get<std::size_t>() - 1);
  }
  if (then.contains("position")) EXPECT(card->variant().name == then["position"].get<std::string>());
  if (then.contains("harms")) EXPECT(card->variant().harms == then["harms"].get<bool>());
  if (!then.contains("digest")) return;
  // A win on a board plays on from the moment at which the release's run ended.
  const std::vector<lab::AnswerStep>& steps = card->variant().steps;
  const auto won = std::ranges::find_if(
      steps, [](const lab::AnswerStep& step) { return step.says.ends_with("See where that leads."); });
  const auto skip_to = [&](std::size_t step) {
    screen.app().workbench().activity().skip_to(step);
    screen.draw(3, kNoTimeS);
  };
  if (won != steps.end()) skip_to(static_cast<std::size_t>(won - steps.begin()));
  EXPECT(base::hex(screen.frame().digest) == then["digest"].get<std::string>());
  if (won != steps.end()) skip_to(steps.size() - 1);
}

bool shows(Screen& screen, const std::string& words) {
  screen.draw(3);
  const std::vector<NotedText> texts = screen.written();
  return std::ranges::any_of(texts, [&](const NotedText& one) { return one.text.contains(words); });
}

std::size_t moves_made(const Screen& screen) {
  std::size_t made = 0;
  while (screen.has("card.made." + std::to_string(made + 1))) ++made;
  return made;
}

}  // namespace

TEST_CASE("sessions and work that the second release has kept open whole") {
  Texts kept = released("second", "device.json").get<Texts>();
  std::string saved;
  Screen screen({1280, 800}, device_with(kept, saved));
  const auto resume = [&](const std::string& name) {
    for (std::size_t place = 1; place <= SessionStore::kPlaces; ++place) {
      if (!kept["session " + std::to_string(place)].contains('"' + name + '"')) continue;
      REQUIRE(screen.app().resume(place));
      screen.draw(3);
      EXPECT(screen.app().notice() == "");
      return;
    }
    FAIL("no session of ", name);
  };
  resume("first_election");
  EXPECT(screen.frame().branches.size() == 2);
  EXPECT(find_member(screen.frame(), raft::NodeId(2))->process == Process::Crashed);
  resume("first_steps");
  EXPECT(screen.view("card").contains("3 of 7"));
  resume("split_vote");
  EXPECT(screen.app().is_led());
  EXPECT(find_member(screen.frame(), raft::NodeId(1))->status.hard_state.term == raft::Term(1));

  screen.app().steer(cmd::Submit{});
  screen.draw(3);
  const auto submission = classroom::read_submission("saved", saved);
  REQUIRE(submission.ok());
  EXPECT(submission->student == "ada@example.org");
  EXPECT(submission->exercises.front().exercise == "longest_log");
}

TEST_CASE("links with contents that the second release has made open on the screen") {
  const Texts links = released("second", "links.json").get<Texts>();
  for (const auto& each : Texts{{"session", "S2"},
                                {"own_tasks", "cut_in_half"},
                                {"set", "Week 3"},
                                {"hand_in", "ada@example.org"}}) {
    CAPTURE(each.first);
    Screen screen;
    REQUIRE(screen.app().open_link("https://example.org/" + links.at(each.first)).ok());
    screen.draw(3);
    std::string all = screen.app().view_json();
    for (const NotedText& text : screen.written()) all += text.text;
    EXPECT(all.contains(each.second));
  }
}

TEST_CASE("links of earlier releases open the same run, and so do the links that are shared from there") {
  for (const std::string release : kSinceThird) {
    CAPTURE(release);
    const nlohmann::json links = released(release, "links.json");
    for (const char* name :
         {"moment", "moment_with_view", "moment_in_figure_8", "start", "session", "file"})
      expect_linked_run(links[name]);
  }
}

TEST_CASE("links of earlier releases with changed settings and comparisons open the same runs") {
  for (const std::string release : kSinceFourth) {
    for (const nlohmann::json& then : released(release, "comparisons.json")) expect_linked_run(then);
  }
}

TEST_CASE("links of earlier releases with a document open all of it, in each view") {
  for (const std::string release : kSinceFifth) {
    for (const nlohmann::json& then : released(release, "documents.json")) expect_linked_run(then);
  }
}

TEST_CASE(
    "a link with the version of an earlier release plays each built-in scenario as that release did") {
  for (const auto& release : Texts{{"third", "6"}, {"fourth", "7"}, {"fifth", "8"}, {"sixth", "8"}}) {
    for (const auto& then : released(release.first, "built_in.json").get<Texts>()) {
      const std::string query = "scenario=" + then.first + "&v=" + release.second;
      CAPTURE(query);
      const auto scenario = classroom::linked_scenario(query);
      REQUIRE(scenario.ok());
      lab::Run run(std::make_shared<const lab::Scenario>(*scenario));
      run.stop_telling();
      run.run_until(scenario->end_us(), lab::journal_of(*scenario));
      EXPECT(base::hex(run.world().digest()) == then.second);
    }
  }
}

TEST_CASE("links of earlier releases to a step of a lesson open that step") {
  for (const std::string release : kSinceSixth)
    expect_linked_run(released(release, "links.json")["lesson_step"]);
}

TEST_CASE("the worksheet's links of earlier releases open the same run, and hide its outcome") {
  for (const std::string release : kSinceSixth) {
    for (const nlohmann::json& then : released(release, "predictions.json")) {
      const std::string link = then["link"];
      CAPTURE(link);
      Screen screen;
      REQUIRE(screen.app().open_link(link).ok());
      expect_run(screen, then);
      EXPECT(screen.frame().scenario_description.empty());
      EXPECT(screen.app().workbench().timeline().scenario().moments.empty());
    }
  }
}

// Links say ?answer=ID or answers/CHAPTER.html#ID.
TEST_CASE("each answer of earlier releases is found by its id, and from the same chapter") {
  for (const std::string release : {"sixth", kSeventh, kEighth, kNinth}) {
    const nlohmann::json chapters = released(release, "answers.json");
    for (const auto& chapter : chapters.items()) {
      for (const std::string& id : chapter.value().get<std::vector<std::string>>()) {
        const classroom::AnswerPlace found = classroom::find_answer(id);
        REQUIRE_MESSAGE(found.answer != nullptr, id,
                        ": add it to \"formerly\" of the answer that replaces it");
        EXPECT_MESSAGE(
            (found.chapter->name == chapter.key() || found.answer->former_chapter == chapter.key()), id);
      }
    }
  }
}

TEST_CASE("links of earlier releases open the same step of an answer, with its switch, slider or option") {
  Screen screen;
  for (const nlohmann::json& steps : {released(kSeventh, "steps.json"), released(kEighth, "rounds.json")}) {
    REQUIRE(steps.size() > 20);
    for (const nlohmann::json& then : steps) {
      expect_answer(screen, then);
      EXPECT(screen.app().notice() == "");
    }
  }
}

// The screen may warn about a chapter, such as one with a false check, but must still play it.
TEST_CASE("links of earlier releases to teachers' chapters open the same step of the same run") {
  Screen screen;
  for (const char* release : {kEighth, kNinth}) {
    const nlohmann::json steps = released(release, "chapter_steps.json");
    REQUIRE_FALSE(steps.empty());
    for (const nlohmann::json& then : steps) expect_answer(screen, then);
  }
}

TEST_CASE("teachers' chapters of earlier releases open as files") {
  Screen screen;
  for (const auto& each : Texts{{"eighth/chapters/attack.md", "bug-switch"},
                                {"eighth/chapters/choice.md", "when-to-reply"},
                                {"eighth/chapters/false_check.md", "1"},
                                {"eighth/chapters/slider.md", "copies"},
                                {"eighth/chapters/switch.md", "1"},
                                {"ninth/chapters/disks.md", "tear"},
                                {"ninth/chapters/lost_write.md", "hasty-leader"},
                                {"ninth/chapters/turn.md", "1"},
                                {"tenth/chapters/board.md", "hasty-leader"}}) {
    CAPTURE(each.first);
    const auto text = json::read_given_file(RAFTARIUM_RELEASED "/" + each.first);
    REQUIRE(screen.app().open_text(each.first.substr(each.first.rfind('/') + 1), text.value()).ok());
    screen.draw(3);
    EXPECT(screen.view("answer") == each.second);
  }
}

TEST_CASE("links of earlier releases open a turn after the same moves, at its choice, or with its repair") {
  nlohmann::json turns = released(kNinth, "turns.json");
  for (const nlohmann::json& then : released(kTenth, "turns.json")) turns.push_back(then);
  REQUIRE(turns.size() > 30);
  Screen screen;
  for (const nlohmann::json& then : turns) {
    CAPTURE(then["link"].get<std::string>().substr(0, 80));
    expect_answer(screen, then);
    EXPECT(screen.app().notice() == "");
    const bool is_unsolved = then["state"] == "unsolved";
    EXPECT(screen.has("card.move") == is_unsolved);
    if (is_unsolved) EXPECT(moves_made(screen) == then["moves"].get<std::size_t>());
    if (then["state"] == "solved") EXPECT(screen.has("card.choice.0"));
    const AnswerCard& card = *screen.app().workbench().selection().answer;
    EXPECT((&card.variant() == card.spec().right_option()) == (then["state"] == "repaired"));
  }
}

TEST_CASE("the challenges of the ninth release open their round's turn") {
  const nlohmann::json challenges = released(kNinth, "challenges.json");
  REQUIRE(challenges.size() > 10);
  Screen screen;
  for (const nlohmann::json& then : challenges) {
    CAPTURE(then["link"].get<std::string>().substr(0, 80));
    expect_answer(screen, then);
    EXPECT_FALSE(screen.app().workbench().chrome().notice_is_bad);
    EXPECT(screen.has("card.move"));
  }
}

TEST_CASE("a reader of the ninth release keeps their record, and continues at the same round") {
  Texts kept = released(kNinth, "device.json").get<Texts>();
  std::string saved;
  Screen screen({1280, 800}, device_with(kept, saved));
  REQUIRE(screen.app().open_link("?scenario=first_election&paused").ok());
  screen.app().welcome();
  screen.draw(3);
  screen.click("card.next");
  screen.draw(3);
  EXPECT(screen.view("answer") == "invent-timeouts");
  REQUIRE(screen.app().open_link("?answer=invent-done").ok());
  screen.draw(3);
  EXPECT(screen.words_in("record.attacks").contains("1 of 10"));
  EXPECT(screen.words_in("record.repairs").contains("2 of 10"));
}

TEST_CASE("a first play of the ninth release, with a torn write, reopens from its session and its link") {
  expect_session(released(kNinth, "device.json").get<Texts>(), 1,
                 released(kNinth, "sessions.json").front());
  const nlohmann::json then = released(kNinth, "links.json")["first_play"];
  expect_linked_run(then);
  Screen screen;
  REQUIRE(screen.app().open_link(then["link"].get<std::string>()).ok());
  expect_run(screen, then);
  EXPECT(screen.frame().cluster->client_failover);
  EXPECT(screen.has("disk.strip.1"));
}

TEST_CASE("links of the tenth release open a board with the same rule off, after the same moves") {
  const nlohmann::json boards = released(kTenth, "boards.json");
  REQUIRE(boards.size() > 20);
  Screen screen;
  for (const nlohmann::json& then : boards) {
    CAPTURE(then["link"].get<std::string>().substr(0, 80));
    expect_answer(screen, then);
    EXPECT_FALSE(screen.app().workbench().chrome().notice_is_bad);
    const AnswerCard& card = *screen.app().workbench().selection().answer;
    const classroom::AnswerPosition& position = card.position;
    const std::string off = position.off ? card.spec().puzzle->switches.at(*position.off).round : "";
    EXPECT(off == then["off"].get<std::string>());
    EXPECT(lab::to_link(position.moves.value()) == then["moves"].get<std::string>());
    EXPECT(lab::to_link(position.friends_moves) == then.value("challenge", ""));
    const std::string& title = screen.app().workbench().chrome().card.value().title;
    EXPECT_MESSAGE((title.contains(" it in ")) == (then["state"] == "broken"), title);
  }
}

TEST_CASE("links of the tenth release choose the controls, and keep the side panel closed") {
  const nlohmann::json links = released(kTenth, "links.json");
  for (const char* name : {"closed_side", "few_controls", "all_controls"}) {
    CAPTURE(name);
    const nlohmann::json& then = links[name];
    Screen screen({1280, 800}, {}, Screen::Controls::AsStored);
    REQUIRE(screen.app().open_link(then["link"].get<std::string>()).ok());
    expect_run(screen, then);
    EXPECT(screen.app().workbench().selection().member == raft::NodeId(2));
    EXPECT(screen.has("panel.inspector") == then["has_side"].get<bool>());
    EXPECT(screen.has("view.compare") == then["all_controls"].get<bool>());
  }
}

TEST_CASE("an address of the tenth release keeps the reader's progress in a round") {
  Screen screen;
  expect_answer(screen, released(kTenth, "links.json")["progress"]);
  const classroom::AnswerPosition& position = screen.app().workbench().selection().answer->position;
  EXPECT(position.solver == classroom::AnswerPosition::Solver::Reader);
  EXPECT(position.tried == std::set{position.variant});
}

TEST_CASE("a student of the tenth release keeps her session, controls, record and turns") {
  Texts kept = released(kTenth, "device.json").get<Texts>();
  expect_session(kept, 1, released(kTenth, "sessions.json").front());
  const nlohmann::json links = released(kTenth, "links.json");
  std::string saved;
  Screen screen({1280, 800}, device_with(kept, saved), Screen::Controls::AsStored);
  EXPECT(screen.app().workbench().selection().all_controls);
  REQUIRE(screen.app().open_link("?answer=invent-done").ok());
  screen.draw(3);
  EXPECT(screen.sentence_in("record.rules").contains(": 1 of 7 "));
  REQUIRE(screen.app().open_link(links["story"].get<std::string>()).ok());
  EXPECT(shows(screen, "2 of 10 rounds done, 1 of 10 points"));
  for (const auto& each :
       Texts{{"assignment", "homework/points.json"}, {"practice", "homework/practice.json"}}) {
    REQUIRE(screen.app().open_link(links[each.first].get<std::string>()).ok());
    screen.app().steer(cmd::Submit{});
    screen.draw(3);
    for (const char* key : {"student", "assignment", "turns"})
      EXPECT(nlohmann::json::parse(saved)[key].dump() == released(kTenth, each.second)[key].dump());
  }
}

TEST_CASE("moves by hand of the eleventh release reopen from their sessions, links and files") {
  const nlohmann::json sessions = released(kEleventh, "sessions.json");
  REQUIRE(sessions.size() == 2);
  std::size_t place = 0;
  for (const nlohmann::json& then : sessions)
    expect_session(released(kEleventh, "device.json").get<Texts>(), ++place, then);
  const nlohmann::json links = released(kEleventh, "links.json");
  for (const std::string name : {"time_0", "later"}) expect_linked_run(links["moment_" + name]);
  Screen screen;
  REQUIRE(screen.app().open_text("branches.json", released(kEleventh, "branches.json").dump()).ok());
  expect_run(screen, sessions.back());
}

TEST_CASE("replays of the eleventh release play under their title, up to the shared moment") {
  const nlohmann::json links = released(kEleventh, "links.json");
  for (const char* name : {"replay_time_0", "replay_later", "replay_of_answer"}) {
    CAPTURE(name);
    const nlohmann::json& then = links[name];
    Screen screen;
    REQUIRE(screen.app().open_link(then["link"].get<std::string>()).ok());
    screen.draw(3, kNoTimeS);
    EXPECT(base::hex(screen.frame().digest) != then["digest"].get<std::string>());
    for (int frames = 0; screen.view("playing") == "true"; ++frames) {
      REQUIRE(frames < 2000);
      screen.draw(1, Screen::kLongPictureS);
    }
    expect_run(screen, then);
    EXPECT(screen.frame().scenario_title == then["title"].get<std::string>());
    EXPECT(screen.app().workbench().chrome().card.value().title == "End of the replay");
  }
}

TEST_CASE("a link of the eleventh release has the many moves of a board after #q=") {
  const nlohmann::json then = released(kEleventh, "links.json")["long_board"];
  Screen screen;
  REQUIRE(screen.app().open_link(then["link"].get<std::string>()).ok());
  do screen.draw(3, kNoTimeS);
  while (screen.app().workbench().is_loading());
  EXPECT(lab::to_link(screen.app().workbench().selection().answer->position.moves.value()) ==
         then["moves"].get<std::string>());
  EXPECT(base::hex(screen.frame().digest) == then["digest"].get<std::string>());
}

TEST_CASE("two students of the eleventh release each submit what they submitted then") {
  const std::string assignment = released(kEleventh, "links.json")["assignment"];
  Texts kept = released(kEleventh, "students.json").get<Texts>();
  std::string saved;
  Screen screen({1280, 800}, device_with(kept, saved));
  const auto expect_submission = [&](const std::string& file) {
    CAPTURE(file);
    REQUIRE(screen.app().open_link(assignment).ok());
    screen.app().steer(cmd::Submit{});
    screen.draw(3);
    for (const char* key : {"student", "assignment", "turns", "exercises"})
      EXPECT(nlohmann::json::parse(saved)[key].dump() == released(kEleventh, file)[key].dump());
  };
  expect_submission("homework/ada.json");
  // She has pressed Show me in this round.
  REQUIRE(
      screen.app().open_link(assignment + "&lesson=chapter:invent_raft&answer=invent-terms&moves=").ok());
  screen.draw(3);
  EXPECT(
      screen.app().workbench().chrome().card.value().verdict.ends_with("this challenge earns no point."));
  screen.app().steer(cmd::SetStudent{"ben@example.org"});
  screen.draw(3);
  expect_submission("homework/ben.json");
}

TEST_CASE("a student of the eighth release keeps the reading that they have done in an assignment") {
  const nlohmann::json links = released(kEighth, "links.json");
  Texts kept = released(kEighth, "device.json").get<Texts>();
  std::string saved;
  Screen screen({1280, 800}, device_with(kept, saved));
  REQUIRE(screen.app().open_link(links["assignment"].get<std::string>()).ok());
  EXPECT(shows(screen, "4 of 5 done"));
  expect_answer(screen, {{"link", links["round_in_assignment"]}, {"answer", "invent-timeouts"}});
}

TEST_CASE("a reader of the eighth release continues Invent Raft at the same round") {
  for (const char* device : {"device.json", "device_without_id.json"}) {
    CAPTURE(device);
    Texts kept = released(kEighth, device).get<Texts>();
    std::string saved;
    Screen screen({1280, 800}, device_with(kept, saved));
    REQUIRE(screen.app().open_link("?scenario=first_election&paused").ok());
    screen.app().welcome();
    screen.draw(3);
    screen.click("card.next");
    screen.draw(3);
    EXPECT(screen.view("answer") == "invent-timeouts");
  }
}

TEST_CASE("a device of the seventh release keeps its first play and its progress in the course") {
  Texts kept = released(kSeventh, "device.json").get<Texts>();
  const nlohmann::json then = released(kSeventh, "first_play.json");
  std::string saved;
  Screen screen({1280, 800}, device_with(kept, saved));
  REQUIRE(screen.app().resume(0));
  expect_run(screen, then);
  REQUIRE(screen.app().open_link("?course").ok());
  screen.draw(3);
  const Chrome& chrome = screen.app().workbench().chrome();
  for (const char* done :
       {"answer:what-raft-solves", "answer:longest-log", "answer:disaster-recovery", "elections"})
    EXPECT_MESSAGE(chrome.is_done(done), done);
  EXPECT_FALSE(chrome.is_done("answer:figure-8"));
}

TEST_CASE("links of earlier releases to tables open the same table and question") {
  for (const std::string release : kSinceFourth) {
    for (const std::string& link : released(release, "table_links.json").get<std::vector<std::string>>()) {
      std::string shared;
      Host host;
      host.share = [&shared](const std::string& given) { shared = given; };
      Screen screen({1280, 800}, host);
      REQUIRE(screen.app().open_link("https://example.org/" + link).ok());
      screen.app().steer(cmd::Share{});
      screen.draw(3);
      EXPECT(shared == link);
    }
  }
}

TEST_CASE("a teacher's own lesson from an earlier release plays the scenario that it was written for") {
  for (const std::string release : kSinceThird) {
    CAPTURE(release);
    const nlohmann::json then = released(release, "links.json")["own_lesson"];
    Screen screen;
    REQUIRE(screen.app().open_link(then["link"].get<std::string>()).ok());
    screen.draw(3);
    screen.click("card.next");
    screen.play_on();
    expect_run(screen, then);
  }
}

TEST_CASE("links of earlier releases to tasks and to a submission open") {
  for (const std::string release : kSinceThird) {
    CAPTURE(release);
    const nlohmann::json links = released(release, "links.json");
    for (const auto& each : Texts{{"lesson", "elections"},
                                  {"exercise", "missing_write"},
                                  {"own_exercise", "first_leader"},
                                  {"set", "Week 4"},
                                  {"hand_in", "cy@example.org"}}) {
      CAPTURE(each.first);
      Screen screen;
      REQUIRE(screen.app().open_link(links[each.first]["link"].get<std::string>()).ok());
      screen.draw(3);
      if (each.first == "set")
        screen.key(ImGuiKey_G);  // the link opens a lesson; the gallery shows its set
      std::string all = screen.app().view_json();
      for (const NotedText& text : screen.written()) all += text.text;
      EXPECT(all.contains(each.second));
    }
  }
}

TEST_CASE("sessions of earlier releases reopen the same run, also in lessons and exercises") {
  for (const std::string release : kSinceThird) {
    CAPTURE(release);
    const Texts kept = released(release, "device.json").get<Texts>();
    std::size_t place = 0;
    for (const nlohmann::json& then : released(release, "sessions.json"))
      expect_session(kept, ++place, then);
    EXPECT(place == 9);
  }
}

TEST_CASE("sessions of earlier releases continue in the middle of each lesson and exercise") {
  for (const std::string release : kSinceFourth) {
    CAPTURE(release);
    for (const nlohmann::json& then : released(release, "task_sessions.json"))
      expect_session(then["device"].get<Texts>(), then["place"].get<std::size_t>(), then);
  }
}

TEST_CASE("a file of an earlier release with all branches opens whole") {
  for (const std::string release : kSinceFourth) {
    CAPTURE(release);
    const nlohmann::json then = released(release, "sessions.json").front();
    Screen screen;
    REQUIRE(screen.app().open_text("branches.json", released(release, "branches.json").dump()).ok());
    expect_run(screen, then);
    EXPECT(screen.frame().branches.size() == then["branches"].get<std::size_t>());
  }
}

TEST_CASE("work that an earlier release has stored is submitted with the revision that it solves") {
  for (const std::string release : kSinceFourth) {
    CAPTURE(release);
    Texts kept = released(release, "device.json").get<Texts>();
    const nlohmann::json then = nlohmann::json::parse(kept.at("work of ada@example.org"));
    std::string saved;
    Screen screen({1280, 800}, device_with(kept, saved));
    REQUIRE(screen.app().open_exercise("split_vote").ok());
    screen.app().steer(cmd::Submit{});
    screen.draw(3);
    EXPECT(nlohmann::json::parse(saved)["exercises"] == then["exercises"]);
  }
}

TEST_CASE("an exercise that a student has begun in the fourth release stays at its version") {
  Texts kept = released("fourth", "device.json").get<Texts>();
  std::string saved;
  Screen screen({1280, 800}, device_with(kept, saved));
  REQUIRE(screen.app().open_exercise("longest_log").ok());
  screen.draw(3);
  EXPECT(screen.frame().cluster->version == 7);
  REQUIRE(screen.app().open_exercise("four_servers").ok());
  screen.draw(3);
  EXPECT(screen.frame().cluster->version == lab::kScenarioVersion);
}

TEST_CASE("names and new links open today's content") {
  std::string link;
  Host host;
  host.share = [&link](const std::string& shared) { link = shared; };
  Screen screen({1280, 800}, host);
  for (const char* query : {"?lesson=first_steps", "?exercise=split_vote", "?scenario=split_brain&paused"})
    REQUIRE(screen.app().open_link(query).ok());
  screen.app().steer(cmd::Share{});
  screen.draw(1, kNoTimeS);
  EXPECT(link.starts_with("?scenario=split_brain&v=" + std::to_string(sim::kNewestVersion) + "&t="));
  REQUIRE(screen.app().open_link(link).ok());
  screen.draw(1, kNoTimeS);
  EXPECT(screen.frame().cluster->version == sim::kNewestVersion);
}

}  // namespace raftarium::viz

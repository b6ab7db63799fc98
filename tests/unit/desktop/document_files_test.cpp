// The File menu with real files, on a screen without a window.

#include "viz/desktop/document_files.h"

#include <filesystem>

#include <nlohmann/json.hpp>

#include "../viz/screen.h"
#include "base/encoding.h"
#include "json/given_file.h"
#include "output/files.h"
#include "output/temporary.h"
#include "support/test.h"
#include "viz/desktop/save_plan.h"

namespace raftarium::viz {
namespace {

constexpr const char* kWeek3 = R"({"$schema": "schema.json", "raftarium": 8, "title": "Week 3", "seed": 1,
  "duration": "3s", "cluster": {"members": 5}, "expect": [{"eventually": "leaders == 1", "by_ms": 2000}],
  "moments": [{"at": "2s", "name": "Calm", "say": "Who leads?"}]})";
constexpr const char* kClean = "Week 3 (doc.json) - Raftarium";
constexpr const char* kChanged = "*Week 3 (doc.json) - Raftarium";

// What outlasts the program.
struct Computer {
  std::unique_ptr<output::TemporaryPath> folder =
      output::TemporaryPath::make_folder("raftarium ü&#%+").value();
  std::map<std::string, std::string> state;
  bool stores = true;

  Computer() { write(kWeek3); }
  std::string path(const std::string& name = "doc.json") const {
    return (std::filesystem::path(folder->path()) / name).string();
  }
  void write(const std::string& text) const { REQUIRE(output::write_file(path(), text).ok()); }
  std::string read() const { return json::read_given_file(path()).value(); }
};

// Starts with the last workspace, or else with doc.json, paused at one second.
struct Program {
  Computer& computer;
  std::vector<FileCommand> commands;
  std::optional<std::string> chosen;  // the answer of the Save dialog
  bool has_quit = false;
  Screen screen{{1280, 800}, host()};
  App& app = screen.app();
  DocumentFiles files{app, services()};

  explicit Program(Computer& on) : computer(on) {
    if (!files.reopen(parse_workspace(computer.state["workspace"])).value()) {
      REQUIRE(files.open({computer.path()}).ok());
      app.set_playing(false);
      app.seek(1'000'000);
    }
    settle();
  }
  Host host() {
    Host host;
    host.file = [this](const FileCommand& command) { commands.push_back(command); };
    host.keep = [this](const std::string& name, const std::string& text) { computer.state[name] = text; };
    host.kept = [this](const std::string& name) { return computer.state[name]; };
    return host;
  }
  DocumentFiles::Services services() {
    return {[this](const std::vector<std::string>& names) {
              const auto text = json::read_given_file(names.front());
              return text ? app.open_text(names.front(), *text) : base::Status(text.error());
            },
            [this](const std::string&) { return chosen; }, [](const std::string&) {},
            [this](const std::string& text) {
              if (computer.stores) computer.state["workspace"] = text;
              return computer.stores;
            },
            [this] { has_quit = true; }};
  }
  void settle() {
    for (const FileCommand& command : std::exchange(commands, {})) files.carry_out(command);
    screen.draw(3);
    files.follow();
  }
  void steer(Steering steering) {
    app.steer(std::move(steering));
    settle();
  }
  void click(const std::string& name) {
    screen.click(name);
    settle();
  }
  void menu(const std::string& name) {
    click("file");
    click("file." + name);
  }
  void crash(ImGuiKey server) {
    screen.key(server);
    screen.key(ImGuiKey_C);
    settle();
  }
  bool asks(const std::string& words) {
    return screen.has("file_prompt.text") && app.file_menu().prompt.text.contains(words);
  }
  std::uint64_t digest() { return app.workbench().timeline().digest(); }
};

TEST_CASE("the title marks unsaved changes through Save, Undo, Redo and another document") {
  Computer computer;
  Program program(computer);
  program.menu("save");
  EXPECT(computer.read() == kWeek3);
  EXPECT(program.files.title() == kClean);
  program.crash(ImGuiKey_1);
  EXPECT(program.files.title() == kChanged);
  program.steer(cmd::Undo{});
  EXPECT(program.files.title() == kClean);
  program.steer(cmd::Redo{});
  program.menu("new");
  EXPECT(program.app.notice().starts_with("Your changes to doc.json are not in the file yet"));
  program.menu("save");  // asks for a name, which is cancelled
  EXPECT(computer.read() == kWeek3);
  program.steer(cmd::Undo{});
  EXPECT(program.files.title() == kChanged);
  program.menu("save");
  EXPECT(program.files.title() == kClean);

  const lab::Scenario saved = lab::parse_scenario("doc", computer.read()).value();
  EXPECT(saved.expectations.size() == 1);
  EXPECT(saved.moments.size() == 1);
  EXPECT(computer.read().contains(R"("$schema": "schema.json")"));
  lab::Timeline replay(saved);
  replay.run_until(1'500'000);
  program.app.seek(1'500'000);
  EXPECT(replay.digest() == program.digest());
  program.steer(cmd::Undo{});
  EXPECT(program.files.title() == kChanged);
}

TEST_CASE("a scenario stays a scenario if the only other branch is its first playback") {
  Computer computer;
  Program program(computer);
  program.app.seek(0);
  program.crash(ImGuiKey_2);
  program.menu("save");
  EXPECT(program.files.title() == kClean);
  EXPECT(lab::parse_scenario("doc", computer.read()).value().actions.back().command.node ==
         raft::NodeId(2));
}

TEST_CASE("Save asks before a file loses anything") {
  const std::map<std::string, void (*)(Program&)> causes{
      {"its expectations", [](Program& p) { p.steer(cmd::ChangeSettings{"members=3"}); }},
      {"changed on disk", [](Program& p) { p.computer.write(std::string(kWeek3) + "\n"); }},
      {"a table of logs", [](Program& p) { p.app.paste_table("?logs=figure_7"); }},
      {"several branches",
       [](Program& p) {
         p.crash(ImGuiKey_1);
         p.app.seek(0);
         p.crash(ImGuiKey_2);
       }},
      {"its present format", [](Program& p) {
         p.computer.write(lab::to_json(p.app.workbench().timeline().recording(true), true));
         REQUIRE(p.files.open({p.computer.path()}).ok());
         p.crash(ImGuiKey_2);
       }}};
  for (const auto& cause : causes) {
    CAPTURE(cause.first);
    Computer computer;
    Program program(computer);
    cause.second(program);
    const std::string before = computer.read();
    program.menu("save");
    REQUIRE(program.asks(cause.first));
    program.screen.key(ImGuiKey_Enter);  // Save as, which is cancelled
    program.settle();
    EXPECT(program.app.notice().starts_with("Cancelled"));
    EXPECT(computer.read() == before);
    program.menu("save");
    program.click("file_prompt.replace");
    EXPECT(computer.read() != before);
    EXPECT(program.files.title() == kClean);
    program.menu("save");
    EXPECT(!program.asks(""));
    EXPECT(program.files.open({computer.path()}).ok());
  }
}

TEST_CASE(
    "Save asks before it leaves out an expectation that now fails, and keeps one that failed before") {
  Computer computer;
  computer.write(
      R"({"raftarium": 8, "title": "Week 3", "duration": "3s", "expect": [{"eventually": "leaders == 1"},
    {"never": "S2.process == crashed"}, {"eventually": "max_term == 99"}]})");
  Program program(computer);
  program.crash(ImGuiKey_2);
  program.menu("save");
  REQUIRE(program.asks("the expectations that this run fails"));
  program.click("file_prompt.replace");
  const lab::Scenario saved = lab::parse_scenario("doc", computer.read()).value();
  REQUIRE(saved.expectations.size() == 2);
  EXPECT(saved.expectations[0].predicate.text() == "leaders == 1");
  EXPECT(saved.expectations[1].predicate.text() == "max_term == 99");
}

TEST_CASE("Save asks before the copy of a built-in scenario loses its moments") {
  Computer computer;
  const std::string path = computer.path("leader_crash.json");
  std::filesystem::copy_file("assets/scenarios/leader_crash.json", path);
  Program program(computer);
  REQUIRE(program.files.open({path}).ok());
  program.steer(cmd::ChangeSettings{"members=3"});
  program.menu("save");
  EXPECT(program.asks("its expectations and named moments"));
}

TEST_CASE("in an answer, Save names the button that leads to a run that can be saved") {
  Computer computer;
  Program program(computer);
  REQUIRE(program.app.open_link("?answer=longest-log&step=2").ok());
  program.settle();
  program.menu("save");
  EXPECT(program.app.notice() == "Nothing was saved. Press \"Open in the laboratory\" first.");
}

TEST_CASE("a lesson reopens at its step, and Save never writes its file") {
  Computer computer;
  const std::string lesson = json::read_given_file("assets/lessons/elections.md").value();
  const std::string path = computer.path("mine.md");
  REQUIRE(output::write_file(path, lesson).ok());
  {
    Program program(computer);
    REQUIRE(program.files.open({path}).ok());
    program.app.workbench().activity().skip_to(2);
    program.settle();
    program.menu("save");
    EXPECT(program.app.notice().starts_with("Nothing was saved"));
    program.menu("quit");
    EXPECT(program.has_quit);
  }
  Program program(computer);
  EXPECT(program.app.workbench().activity().step() == 2);
  EXPECT(program.files.title().ends_with("(mine.md) - Raftarium"));
  program.steer(cmd::CardButton::Leave);
  program.chosen = computer.path("after.json");
  program.menu("save");
  EXPECT(program.files.title().ends_with("(after.json) - Raftarium"));
  EXPECT(json::read_given_file(path).value() == lesson);
}

TEST_CASE("a lesson reloads when its file is saved, until something else is opened") {
  Computer computer;
  const std::string lesson = json::read_given_file("assets/lessons/elections.md").value();
  const std::string path = computer.path("mine.md");
  const auto reloads = [&](Program& program, const std::string& title) {
    REQUIRE(output::write_file(path, "# " + title + lesson.substr(lesson.find('\n'))).ok());
    return program.files.reload_lesson() && program.files.title() == title + " (mine.md) - Raftarium";
  };
  {
    Program program(computer);
    EXPECT(!reloads(program, "Closed"));
    REQUIRE(program.files.open({path}).ok());
    program.app.workbench().activity().skip_to(2);
    EXPECT(reloads(program, "Opened"));
    program.settle();
    program.menu("quit");
  }
  Program program(computer);
  REQUIRE(output::write_file(path, lesson + "\n## More\n\n```raftarium\n{\n").ok());
  EXPECT(program.files.reload_lesson());
  EXPECT(program.app.notice().contains("is not closed"));
  EXPECT(reloads(program, "Restored"));
  EXPECT(program.app.workbench().activity().step() == 2);
  program.steer(cmd::CardButton::Leave);
  EXPECT(reloads(program, "Left"));
  program.settle();
  program.menu("new");
  EXPECT(!reloads(program, "Replaced"));
}

TEST_CASE("a chapter's file opens again at the same question and step, even if it is too long for a link") {
  Computer computer;
  const std::string path = computer.path("mine.md");
  std::string chapter = "# Mine\n## Why?\n**So.**\n";
  for (std::uint64_t i = 1; i < 2000; ++i)
    chapter += "\n" + std::to_string(i * i * 0x9e3779b97f4a7c15U) + "\n";
  chapter +=
      "## Who leads?\n**S2.**\n```raftarium\n"
      R"({"open": "first_steps", "steps": [{"until": "max_term == 1", "say": "A.", "check": "leaders == 0"},)"
      R"({"until": "leaders == 1", "say": "B.", "check": "S2.role == leader"}]})"
      "\n```\n";
  REQUIRE(output::write_file(path, chapter).ok());
  {
    Program program(computer);
    REQUIRE(program.files.open({path}).ok());
    program.steer(cmd::OpenAnswer{"2"});
    program.steer(cmd::GoToStep{1});
    program.files.carry_out({FileCommand::Kind::Quit});
  }
  Program program(computer);
  EXPECT(program.screen.view("answer") == "2");
  EXPECT(program.app.workbench().activity().step() == 1);
  EXPECT(program.files.title() == "Mine (mine.md) - Raftarium");
  EXPECT(program.files.reload_lesson());
}

TEST_CASE("Save as and exports keep a file of another kind") {
  Computer computer;
  const std::string lesson = json::read_given_file("assets/lessons/elections.md").value();
  const std::string exercise = json::read_given_file("assets/exercises/split_vote.json").value();
  const std::map<std::string, std::string> others{
      {"week4.md", lesson}, {"week4.txt", lesson}, {"quiz.json", exercise}, {"slide.PNG", "image"}};
  for (const auto& [name, text] : others) {
    Program program(computer);
    const std::string path = computer.path(name);
    program.chosen = path;
    REQUIRE(output::write_file(path, text).ok());
    program.menu("save_as");
    EXPECT(program.asks("Choose another name"));
    for (const char* suggested : {"story.md", "diagram.svg"})
      EXPECT(!write_chosen_file(path, suggested, "export").ok());
    EXPECT(text_on_disk(path) == text);
  }
  EXPECT(write_chosen_file(computer.path("week 4.1"), "diagram.svg", "export").ok());
}

TEST_CASE("a failed save says why, and Quit waits for one that succeeds") {
  Computer computer;
  Program program(computer);
  program.crash(ImGuiKey_1);
  std::filesystem::remove_all(computer.path(""));
  program.menu("quit");
  program.click("file_prompt.save");
  EXPECT(program.asks("doc.json cannot be written"));
  EXPECT(program.files.title() == kChanged);
  EXPECT(!program.has_quit);
  std::filesystem::create_directory(computer.path(""));
  program.chosen = computer.path();
  program.click("file_prompt.save_as");
  EXPECT(program.has_quit);
  EXPECT(lab::read_session("doc", computer.read()).value().branches.digest == program.digest());
}

TEST_CASE("Quit asks about a document without a file only if it cannot be stored") {
  for (const bool stores : {true, false}) {
    Computer computer;
    computer.stores = stores;
    Program program(computer);
    program.menu("new");
    program.crash(ImGuiKey_1);
    program.menu("quit");
    EXPECT(program.asks("may be lost") == !stores);
    REQUIRE(program.files.open({computer.path()}).ok());
    program.settle();
    EXPECT(!program.asks(""));
    program.menu("quit");
    EXPECT(program.asks("Undo returns to them") == !stores);
    EXPECT(program.has_quit == stores);
  }
}

TEST_CASE("unsaved changes come back with their moment, view and file") {
  Computer computer;
  std::uint64_t digest = 0;
  {
    Program program(computer);
    program.crash(ImGuiKey_1);
    program.steer(cmd::ShowView{View::Compare});
    program.steer(cmd::Step{Direction::Forward});
    digest = program.digest();
    program.menu("quit");
    program.click("file_prompt.quit");
    EXPECT(program.has_quit);
    EXPECT(computer.read() == kWeek3);
  }
  computer.write(std::string(kWeek3) + "\n");
  Program program(computer);
  EXPECT(program.digest() == digest);
  EXPECT(program.app.view() == View::Compare);
  EXPECT(program.files.title() == kChanged);
  program.menu("save");
  EXPECT(program.asks("changed on disk"));
  EXPECT(computer.state["session 2"].empty());  // the gallery has no second copy
}

TEST_CASE("the next start reads a changed file again, and keeps the content of a deleted one") {
  Computer computer;
  Program(computer).menu("quit");
  EXPECT(Program(computer).files.title() == kClean);
  computer.write(R"({"raftarium": 8, "title": "Week 4", "seed": 1, "duration": "3s"})");
  EXPECT(Program(computer).files.title() == "Week 4 (doc.json) - Raftarium");
  std::filesystem::remove(computer.path());
  Program program(computer);
  EXPECT(program.files.title() == "*Week 4 (doc.json) - Raftarium");
  EXPECT(program.app.notice().starts_with("This is doc.json as you left it."));
  EXPECT(program.app.is_stored());  // the workspace was its only copy
  const std::string whole = computer.state["workspace"];
  EXPECT(!program.files.reopen(parse_workspace(whole.substr(0, whole.size() - 5))).ok());
}

TEST_CASE("an exercise without a session is reopened") {
  Computer computer;
  Program(computer).steer(cmd::OpenExercise{"split_vote", false});
  EXPECT(Program(computer).app.workbench().activity().task().name == "split_vote");
}

TEST_CASE("the workspaces of earlier releases reopen the same run, file and view") {
  for (const std::string release : {"sixth", "eighth", "eleventh"}) {
    const std::string text =
        json::read_given_file("tests/released/" + release + "/workspaces.json").value();
    for (const nlohmann::json& then : nlohmann::json::parse(text)) {
      CAPTURE(then["name"].get<std::string>());
      Computer computer;
      then["device"].get_to(computer.state);
      if (then.contains("file")) {
        // The document is in another folder now.
        std::string& workspace = computer.state["workspace"];
        workspace.replace(0, workspace.find('&'), "file=" + base::query_encoded(computer.path()));
        computer.write(then["file"]);
      }
      Program program(computer);
      EXPECT_FALSE(program.app.workbench().chrome().notice_is_bad);
      EXPECT(base::hex(program.digest()) == then["digest"].get<std::string>());
      EXPECT(program.app.is_led() == then["led"].get<bool>());
      for (const char* field : {"scenario", "tab"})
        EXPECT(program.screen.view(field) == then[field].get<std::string>());
      if (then.contains("file"))
        EXPECT(program.files.title() == (then["unsaved"].get<bool>() ? kChanged : kClean));
    }
  }
}

TEST_CASE("the workspaces of the ninth release reopen a turn after its first move") {
  const std::string text = json::read_given_file("tests/released/ninth/workspaces.json").value();
  for (const nlohmann::json& then : nlohmann::json::parse(text)) {
    CAPTURE(then["name"].get<std::string>());
    Computer computer;
    then["device"].get_to(computer.state);
    if (then.contains("file")) {
      // The chapter is in another folder now.
      const std::string path = computer.path("lost_write.md");
      std::string& workspace = computer.state["workspace"];
      workspace.replace(0, workspace.find('&'), "file=" + base::query_encoded(path));
      std::filesystem::copy_file("tests/released/ninth/" + then["file"].get<std::string>(), path);
    }
    Program program(computer);
    EXPECT_FALSE(program.app.workbench().chrome().notice_is_bad);
    EXPECT(program.screen.view("answer") == then["answer"].get<std::string>());
    EXPECT((program.screen.has("card.made.1") && program.screen.has("card.move")));
    if (then.contains("digest")) EXPECT(base::hex(program.digest()) == then["digest"].get<std::string>());
  }
}

TEST_CASE(
    "the workspaces of the tenth release reopen an open board after its first move, with a rule off") {
  const std::string text = json::read_given_file("tests/released/tenth/workspaces.json").value();
  for (const nlohmann::json& then : nlohmann::json::parse(text)) {
    CAPTURE(then["name"].get<std::string>());
    Computer computer;
    then["device"].get_to(computer.state);
    Program program(computer);
    EXPECT_FALSE(program.app.workbench().chrome().notice_is_bad);
    EXPECT(program.screen.view("answer") == then["answer"].get<std::string>());
    EXPECT(program.app.workbench().chrome().card.value().puzzle.value().made.size() == 1);
    EXPECT(program.app.link_to_task(false).contains("&off=" + then["off"].get<std::string>()));
    if (then.contains("digest")) EXPECT(base::hex(program.digest()) == then["digest"].get<std::string>());
  }
}

TEST_CASE("the File menu names the keys of macOS, and is under More in a narrow window") {
  Computer computer;
  Program program(computer);
  ImGui::GetIO().ConfigMacOSXBehaviors = true;
  program.click("file");
  EXPECT(program.screen.words_in("file.save") == "Save\nCmd + S\n");
  program.screen.key(ImGuiKey_Escape);
  program.screen.resize({390, 844});
  for (const char* name : {"more", "more.file", "file.quit"}) program.click(name);
  EXPECT(program.has_quit);
}

}  // namespace
}  // namespace raftarium::viz

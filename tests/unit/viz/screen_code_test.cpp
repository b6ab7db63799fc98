// The Code tab, as a user meets it.

#include "classroom/catalog/library.h"
#include "course.h"
#include "screen.h"
#include "support/test.h"
#include "text_faults.h"
#include "viz/panels/rules/code_rows.h"

namespace raftarium::viz {
namespace {

class CodeReader : public Screen {
 public:
  explicit CodeReader(Vec2 size = {1280, 800}, Host host = {}) : Screen(size, std::move(host)) {
    app().ui().set_reads(true);
    app().set_reduced_motion(true);
    app().set_nonstop();
    REQUIRE(app().open_link("?paused&nonstop&tab=code&scenario=first_election").ok());
    draw(3);
  }

  void push(const std::string& id) {
    REQUIRE_MESSAGE(app().ui().listing().stop(id) != nullptr, id);
    app().ui().press(id);
    draw(3);
  }
  void show(std::string_view subject) {
    app().steer(cmd::ShowCode{std::string(subject)});
    draw(3);
  }
  void run_to(const char* rule) {
    show(rule);
    push("code.run");
  }
  bool reads(const std::string& words) {
    return read(app().ui().narrow() ? Area::Dock : Area::Code).contains(words);
  }
  void proofread() {
    for (const std::string& fault : text_faults(written())) EXPECT_MESSAGE(fault.empty(), fault);
    for (const std::string& fault : control_faults(app().ui())) EXPECT_MESSAGE(fault.empty(), fault);
  }
};

}  // namespace

TEST_SUITE("code tab") {
  TEST_CASE("it follows the step, with the deciding line in sight at every size") {
    for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {960, 700}, {390, 664}}) {
      CodeReader reader(size);
      reader.run_to("vote");
      EXPECT(reader.reads(
          "Deciding line: return candidate.index >= mine.index; Values: lastLogIndex 0 >= mine 0: true"));
      EXPECT(reader.reads("vote_ = request.from; Values: votedFor S"));
      EXPECT_FALSE(reader.reads("report("));
      EXPECT(reader.reads("which calls Rules::is_up_to_date"));
      EXPECT(reader.reads("In etcd: raftLog.isUpToDate"));
      const std::string title = reader.words_in("code.title");
      reader.click("code.next");
      EXPECT(reader.words_in("code.title") != title);
      bool has_won = false;
      for (int step = 0; step < 20; ++step) {
        reader.key(ImGuiKey_RightArrow);
        EXPECT(reader.has("code.deciding"));
        reader.proofread();
        has_won = has_won || reader.reads("wins the election");
      }
      EXPECT(has_won);
    }
  }

  TEST_CASE("a step without a decision says so, and the other dialect is folded") {
    CodeReader reader;
    reader.run_to("send_heartbeats");
    EXPECT(reader.reads("6 lines of etcd's dialect"));
    EXPECT_FALSE(reader.reads("MsgHeartbeat"));
    EXPECT_FALSE(reader.has("code.undecided"));
    reader.key(ImGuiKey_C);
    EXPECT(reader.reads("This step has no decision"));
    reader.proofread();
    reader.key(ImGuiKey_LeftArrow);
    EXPECT_FALSE(reader.has("code.undecided"));
    reader.app().seek(1'000'001);
    reader.draw(3);
    EXPECT(reader.reads("An earlier decision"));
  }

  TEST_CASE("a higher term shows where votedFor is cleared, and no comment is folded in half") {
    CodeReader reader;
    reader.run_to("higher_term");
    EXPECT(reader.reads("vote_ = kNone; Values: a new term clears votedFor"));
    EXPECT(reader.reads("With CheckQuorum, a candidate's term may be ignored."));
  }

  TEST_CASE("a call opens with a click or with the keyboard, and Back or a step returns") {
    std::string copied;
    Host host;
    host.copy = [&copied](const std::string& text) { copied = text; };
    CodeReader reader({1280, 800}, std::move(host));
    reader.run_to("higher_term");
    const Listed* call = reader.element(Listed::Role::Button, "Open Core::become_follower");
    REQUIRE(call != nullptr);
    const std::string id = call->id;
    reader.click(id);
    EXPECT(reader.words_in("code.title") == "Core::become_follower\n");
    reader.push("code.copy");
    EXPECT(copied == lab::definition_named("Core::become_follower")->text());
    reader.click("code.back");
    reader.app().ui().focus_on(id);
    reader.key(ImGuiKey_Enter);
    EXPECT_FALSE(reader.has("code.deciding"));
    EXPECT(reader.view("focus") == "code.back");
    reader.push("code.file");
    EXPECT(reader.reads("namespace raftarium::raft {"));
    reader.proofread();
    reader.click("transport.step");
    EXPECT(reader.has("code.deciding"));
  }

  TEST_CASE("the rules, the disk and the inspector lead to the code, and every topic is readable") {
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      CodeReader reader(size);
      reader.run_to("commit");
      reader.click(size.x < kNarrowBelow ? "code.rules" : "tab.rules");
      reader.push("rules.source");
      EXPECT(reader.has("code.deciding"));
      reader.click("tab.disk");
      reader.push("disk.code.wal_sync");
      EXPECT(reader.reads("disk.sync(file)"));
      reader.click("tab.member");
      reader.push("inspector.code.entry");
      EXPECT(reader.reads("struct Entry {"));
      for (const lab::MarkEntry& entry : lab::mark_entries()) {
        if (entry.kind != "topic") continue;
        reader.push("code.topics");
        reader.push("code.topic." + std::string(entry.name));
        EXPECT(reader.reads("In etcd: "));
        reader.proofread();
      }
      reader.show("nothing");
      EXPECT(reader.view("notice").contains("No rule, topic or function"));
    }
  }

  TEST_CASE("a lesson has the tab, which shows no decision while a question is open") {
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}, {844, 390}}) {
      CodeReader student(size);
      REQUIRE(student.app().open_lesson("elections").ok());
      student.draw(3);
      const auto toggle = [&] {
        student.click("more");
        student.push("more.code");
      };
      int questions = 0;
      int decisions = 0;
      const auto look = [&] {
        const bool is_asked = student.has("card.choice.0") && !student.has("card.verdict");
        EXPECT_FALSE(student.has("panel.code"));
        toggle();
        REQUIRE(student.has("panel.code"));
        student.proofread();
        EXPECT_FALSE((is_asked && student.reads("Deciding line")));
        questions += is_asked ? 1 : 0;
        decisions += student.has("code.deciding") ? 1 : 0;
        toggle();
      };
      for (int step = 0; step < 4; ++step) take_step(student, look);
      EXPECT(questions > 0);
      EXPECT(decisions > 0);
    }
  }

  TEST_CASE("a quiz, an exercise and a game show no decision") {
    CodeReader reader;
    reader.run_to("commit");
    reader.key(ImGuiKey_Y);
    EXPECT_FALSE(reader.reads("Deciding line"));
    reader.push("card.choice.0");
    EXPECT(reader.frame().rules != nullptr);
    for (const classroom::Exercise& exercise : classroom::exercises()) {
      CAPTURE(exercise.name);
      REQUIRE(reader.app().open_exercise(exercise.name).ok());
      reader.show("vote");
      EXPECT(reader.frame().rules == nullptr);
      EXPECT(reader.has("panel.code") == (exercise.repair.empty() && exercise.level.empty()));
      EXPECT_FALSE(reader.reads("Deciding line"));
    }
  }

  TEST_CASE("wrapped rows fit a phone, and lose no character of any source") {
    constexpr std::size_t kColumns = 44;
    const auto letters = [](std::string text) {
      std::erase_if(text, [](char c) { return c == ' ' || c == '\n' || c == '/'; });
      return text;
    };
    for (const lab::Definition& file : lab::definitions()) {
      if (!file.is_file()) continue;
      std::string shown;
      for (const CodeRow& row : code_rows({&file}, kColumns, false)) {
        for (const CodeSpan& span : row.spans) {
          shown += span.text;
          const auto ascii = std::ranges::count_if(span.text, [](char c) { return c >= ' ' && c <= '~'; });
          if (span.column + static_cast<std::size_t>(ascii) > kColumns)
            DOCTEST_FAIL_CHECK(file.name, ": ", span.text);
        }
      }
      EXPECT_MESSAGE((letters(shown) == letters(std::string(file.text()))), file.name);
    }
  }
}

}  // namespace raftarium::viz

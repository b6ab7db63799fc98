// The log editor: typing, pasting, its answers, its runs, and the ways to it.

#include <string>

#include "screen.h"
#include "support/test.h"
#include "tables/table_link.h"
#include "viz/actions/log_table.h"

namespace raftarium::viz {
namespace {

struct TableUser {
  explicit TableUser(const std::string& link, Vec2 size = {1280, 800}) : screen(size, host()) {
    // Dear ImGui's own clipboard would be the system's on some platforms.
    ImGui::GetPlatformIO().Platform_ClipboardUserData = &clipboard;
    ImGui::GetPlatformIO().Platform_GetClipboardTextFn = [](ImGuiContext*) { return copied().c_str(); };
    ImGui::GetPlatformIO().Platform_SetClipboardTextFn = [](ImGuiContext*, const char* text) {
      copied() = text;
    };
    REQUIRE(screen.app().open_link(link).ok());
    screen.draw(3);
  }
  static std::string& copied() {
    return *static_cast<std::string*>(ImGui::GetPlatformIO().Platform_ClipboardUserData);
  }
  Host host() {
    Host made;
    made.save = [this](const std::string& name, const std::string& text) {
      file = text;
      return base::Result<std::string>(name);
    };
    made.share = made.copy = [this](const std::string& link) { clipboard = link; };
    made.changed = [this](const std::string& link, const std::string&) { last = link; };
    return made;
  }
  bool says(const std::string& region, const std::string& part) {
    return screen.words_in(region).contains(part);
  }
  std::string link() {
    screen.app().steer(cmd::Share{});
    screen.draw(2);
    return clipboard;
  }

  std::string last;
  std::string file;
  std::string clipboard;
  Screen screen;
};

}  // namespace

TEST_SUITE("log editor") {
  TEST_CASE("log editor: a button changes the table only for the next frame") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 2000}}) {
      for (const char* button : {"table.add", "table.remove", "table.paste", "table.crash", "table.clear",
                                 "table.figure_6", "table.cell.2.1", "table.elect"}) {
        CAPTURE(size.x);
        CAPTURE(button);
        TableUser user("?logs=1.2-1-1.1.1&ask=repair", size);
        user.clipboard = "1; 1; 1; 1; 1 1";
        const std::string before =
            user.screen.words_in("table.reasons") + user.screen.words_in("table.grid");
        user.screen.app().ui().press(button);
        const std::vector<NotedText> pressed = user.screen.written();
        EXPECT(user.screen.words_in("table.reasons", pressed) +
                   user.screen.words_in("table.grid", pressed) ==
               before);
        user.screen.draw(2);
        EXPECT(user.screen.words_in("table.reasons") + user.screen.words_in("table.grid") != before);
      }
    }
  }

  TEST_CASE("log editor: terms are typed as they are written, and undone") {
    TableUser user("?logs=empty");
    user.screen.type("1 1 12; 1 _ 2; ?");
    EXPECT(user.link() == "?logs=1.1.12-1.0.2-unknown");
    user.screen.click("table.cell.1.0");
    user.screen.type("13");
    user.screen.key(ImGuiKey_Enter);
    user.screen.key(ImGuiKey_End);
    user.screen.key(ImGuiKey_Backspace);
    EXPECT(user.link() == "?logs=1.1.12.t13-1-unknown");
    user.screen.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    EXPECT(user.link() == "?logs=1.1.12.t13-1.0.2-unknown");
  }

  TEST_CASE("log editor: on a phone, the count of hidden entries leads to them") {
    TableUser user("?logs=figure_7", {390, 664});
    REQUIRE_FALSE(user.screen.has("table.cell.1.8"));
    user.screen.click("table.more.1");
    user.screen.draw(2);
    EXPECT(user.screen.has("table.cell.1.8"));
  }

  TEST_CASE("log editor: a swipe shows other indexes, and typing returns to the cursor") {
    TableUser user("?logs=figure_7", {390, 664});
    const std::string before = user.link();
    const Vec2 from = user.screen.region("table.cell.3.5").center();
    user.screen.drag({from, from - Vec2{100, 0}, from - Vec2{4.5F * kTouchTarget, 0}});
    user.screen.draw(2);
    EXPECT_FALSE(user.screen.has("table.cell.1.4"));
    EXPECT(user.screen.has("table.cell.1.5"));
    EXPECT(user.screen.has("table.cell.1.9"));
    EXPECT(user.screen.has("table.ended.3"));
    EXPECT_FALSE(user.screen.has("table.ended.1"));
    EXPECT(user.link() == before);
    user.screen.click("table.key.2");
    user.screen.draw(2);
    EXPECT(user.screen.has("table.cell.1.1"));
    EXPECT(user.link().starts_with("?logs=2.1.1."));
  }

  TEST_CASE("log editor: a pasted table is answered, and a bad one changes nothing") {
    TableUser user("?logs=figure_7");
    EXPECT(user.says("table.elect", "leader, a, c and d"));
    EXPECT(user.says("table.leader", "leader truncates 2 logs, 2 more later"));
    user.clipboard = "1\t1\t3\n1\t2\t3\n1\n";
    user.screen.key(ImGuiKey_V, ImGuiMod_Ctrl);
    EXPECT(user.says("table.occur", "No"));
    EXPECT(user.says("table.reasons", "Log Matching"));
    EXPECT(user.screen.has("table.wrong.1.3"));
    user.clipboard = "?logs=1.x";
    user.screen.key(ImGuiKey_V, ImGuiMod_Ctrl);
    EXPECT(user.screen.app().notice().contains("got \"x\""));
    EXPECT(user.link() == "?logs=1.1.3-1.2.3-1");
  }

  TEST_CASE("log editor: a paste shows what was ignored, and one click corrects it") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      TableUser user("?scenario=first_election&paused", size);
      REQUIRE(user.screen.app()
                  .open_text("pasted",
                             "Logs of the midterm\nS1: 1 1 2\nS2: 1 1\nS3: 1 3\nspare 4\n-----\nPage 4")
                  .ok());
      user.screen.draw(3);
      for (const char* words : {"Read 3 servers", "Logs of the midterm", "spare 4", "Page 4"})
        EXPECT(user.says("table.pasted", words));
      EXPECT(user.screen.region("table.pasted").right() <= size.x);
      EXPECT(user.screen.region("table.pasted").bottom() <= user.screen.region("table.cell.1.1").y);
      if (size.x < kNarrowBelow) user.screen.scroll_to("table.occur", "table.pasted");
      EXPECT(user.screen.region("table.occur").bottom() < size.y - 2 * kTouchRow);
      user.screen.wheel(1'000);
      for (const auto& target : user.screen.app().regions().touchable()) {
        if (size.x < kNarrowBelow)
          EXPECT_MESSAGE(std::min(target.second.x, target.second.y) >= kTouchTarget, target.first);
      }
      user.screen.click("table.ignored");
      EXPECT(user.says("table.pasted", "a border"));
      user.screen.click("table.use.5");
      EXPECT(user.last == "?scenario=first_election&logs=1.1.2-1.1-1.3-4&names=S1+S2+S3+spare");
      user.screen.click("table.drop.2");
      EXPECT(user.last == "?scenario=first_election&logs=1.1.2-1.3-4&names=S1+S3+spare");
      EXPECT(user.says("table.pasted", "dropped by you"));
      user.screen.click("transport.undo");
      user.screen.click("table.drop.4");
      EXPECT(user.last == "?scenario=first_election&logs=1.1.2-1.1-1.3");
      user.screen.click("table.dismiss");
      EXPECT(!user.screen.has("table.pasted"));
    }
  }

  TEST_CASE("log editor: an assumption stands directly above the answers, also after Dismiss") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      TableUser user("?scenario=first_election&paused", size);
      REQUIRE(user.screen.app().open_text("pasted", "S1: 1 - 2\nS2: 1 1 2").ok());
      user.screen.draw(3);
      user.screen.click("table.dismiss");
      EXPECT(!user.screen.has("table.pasted"));
      EXPECT(user.says("table.occur", "No"));
      EXPECT(user.says("table.assumed", "hole"));
      const Rect assumed = user.screen.region("table.assumed");
      const Rect verdict = user.screen.region("table.occur");
      EXPECT(assumed.x == doctest::Approx(verdict.x));
      EXPECT(assumed.bottom() == doctest::Approx(verdict.y));
      user.screen.click("table.cell.1.2");
      user.screen.type("1");
      EXPECT(!user.screen.has("table.assumed"));
    }
  }

  TEST_CASE("log editor: it shows crashed servers, commands and commit indexes") {
    TableUser user("?logs=1.1.crashed-1.1-1&commands=add+cmp+add+ret+_");
    EXPECT(user.says("table.reasons", "Log Matching"));
    EXPECT(user.says("table.cell.2.2", "ret"));
    EXPECT(!user.says("table.elect", "S1"));
    user.screen.click("table.crash");
    EXPECT(user.says("table.elect", "S1 and S2"));
    user.screen.click("table.cell.2.2");
    user.screen.type("1");
    user.screen.click("table.safe");
    EXPECT(user.says("table.reasons", "S1: 2, S2: 2, S3: 1"));
  }

  TEST_CASE("log editor: each run leads back to the table") {
    TableUser user("?logs=figure_8");
    const auto watch = [&](const char* button) {
      user.screen.click(button);
      user.screen.click("run.back");
    };
    for (int i = 0; i < 500 && !user.screen.has("table.history"); ++i) user.screen.draw();
    watch("table.history");
    user.screen.click("table.safe");
    EXPECT(user.says("table.safe", "Through index 1"));
    watch("table.loss.2.2");
    user.screen.click("table.leader");
    watch("table.repair");
    EXPECT(user.link() == std::string(tables::kTableExamples.back().link) + "&ask=repair&leader=1");
    user.screen.click("table.play");
    EXPECT(user.screen.frame().members.at(0).entries.at(2).term == raft::Term(4));
  }

  TEST_CASE("log editor: it opens with the matrix's logs, but not in an exercise") {
    TableUser user("?scenario=first_election&t=2s&paused");
    const MemberView first = user.screen.frame().members.at(0);
    user.screen.click("view.logs");
    const auto table = tables::read_table(user.link());
    REQUIRE(table.ok());
    EXPECT(table->table.rows.at(0).log.size() == first.entries.size());
    EXPECT(table->table.rows.at(0).term == first.status.hard_state.term);
    REQUIRE(user.screen.app().open_exercise("split_vote").ok());
    user.screen.draw(3);
    EXPECT_FALSE(user.screen.has("view.logs"));
    user.screen.app().steer(cmd::ShowView{View::Logs});
    user.screen.draw(3);
    EXPECT(user.screen.view("view") == "watch");
    EXPECT(!user.screen.app().open_text("pasted", "1 1 2; 1 1; 1 3").ok());
    EXPECT(!is_log_table("2024-05-01 12:00:01 raft: 1 became leader at term 2\n"));
  }

  TEST_CASE("log editor: the terms of a run give way to a later entry, and given terms do not") {
    for (const bool is_given : {false, true}) {
      TableUser user(is_given ? "?logs=1.t1-1.t1-1.t1" : "?scenario=first_election&t=2s&paused");
      if (!is_given) user.screen.click("view.logs");
      user.screen.key(ImGuiKey_End);
      user.screen.type("2");
      for (int i = 0; i < 200 && !user.screen.has("table.history"); ++i) user.screen.draw();
      EXPECT(user.says("table.occur", is_given ? "No" : "Yes"));
    }
  }

  TEST_CASE("log editor: the row called leader leads when Figure 7 is played") {
    TableUser user("?logs=figure_7");
    user.screen.click("table.play");
    user.screen.app().seek(1'000'000);
    user.screen.draw(3);
    const raft::Status& first = user.screen.frame().members.at(0).status;
    EXPECT(first.soft_state.role == raft::Role::Leader);
    EXPECT(first.hard_state.term == raft::Term(8));
  }

  TEST_CASE("log editor: an exercise's link and file follow the chosen question") {
    TableUser user("?logs=figure_7");
    user.screen.click("table.exercise");
    user.screen.draw(3);
    user.screen.click("maker.draft.2");
    user.screen.click("maker.draft.1");
    EXPECT(user.screen.sentence_in("maker.detail").starts_with("Right answer: Leader, a, c, d"));
    EXPECT(user.file.empty());
    user.screen.click("maker.save");
    user.screen.click("maker.link");
    EXPECT(user.file.contains("\"exercise\""));
    REQUIRE(user.screen.app().open_link(user.clipboard).ok());
    user.screen.draw(3);
    EXPECT(user.screen.app().is_led());
    EXPECT(user.screen.frame().members.size() == 7);
  }

  TEST_CASE("log editor: a link may choose the dialect of the repair") {
    TableUser user("?logs=1.1.2-1.3-1&ask=repair&leader=2&with=dialect=etcd");
    EXPECT(user.screen.frame().cluster->base_dialect == sim::BaseDialect::Etcd);
    EXPECT(user.link().contains("logs=1.1.2-1.3-1&ask=repair&leader=2"));
  }

  TEST_CASE("log editor: a no-op entry truncates longer logs at once") {
    const std::string link = "?logs=figure_7&ask=repair&leader=2";
    EXPECT(TableUser(link).says("table.leader", "a truncates 2 logs, 3 more later"));
    EXPECT(TableUser(link + "&with=dialect=etcd").says("table.leader", "a truncates 5 logs"));
  }

  TEST_CASE("log editor: the answers say what they leave out") {
    const std::string link = "?logs=5.6.7-5.8-5.8&ask=elect";
    EXPECT(!TableUser(link).says("table.reasons", "real rules"));
    EXPECT(TableUser(link + "&with=up_to_date=true").says("table.reasons", "follow the real rules"));
    EXPECT(TableUser("?logs=1.1.3.2-1.1.3.2-1&ask=safe").says("table.reasons", "cannot occur"));
  }

  TEST_CASE("log editor: a paste is taken if Ctrl is up again before the next picture") {
    TableUser user("?logs=figure_7");
    user.clipboard = "1 2; 1 3; 1";
    ImGuiIO& io = ImGui::GetIO();
    io.AddKeyEvent(ImGuiMod_Ctrl, true);
    user.screen.draw(1);
    io.AddKeyEvent(ImGuiKey_V, true);
    io.AddKeyEvent(ImGuiMod_Ctrl, false);
    io.AddKeyEvent(ImGuiKey_V, false);
    user.screen.draw(3);
    EXPECT(user.link() == "?logs=1.2-1.3-1");
  }

  TEST_CASE("log editor: a repair plays slowly enough to watch") {
    TableUser user("?logs=1.1.2-1.3-1&ask=repair&leader=2");
    user.screen.click("table.repair");
    EXPECT(user.screen.view("speed") == "auto");
    TableUser at_fixed_speed("?logs=1.1.2-1.3-1&ask=repair&leader=2");
    at_fixed_speed.screen.app().workbench().playback().set_speed(kUsualSpeed);
    at_fixed_speed.screen.click("table.repair");
    REQUIRE(at_fixed_speed.screen.view("speed").starts_with("1/"));
    EXPECT(std::stoi(at_fixed_speed.screen.view("speed").substr(2)) >= 20);
  }

  TEST_CASE("log editor: a link or a key presents a table") {
    EXPECT(TableUser("?logs=figure_7&present").screen.view("presenting") == "true");
    TableUser user("?logs=figure_7");
    user.screen.key(ImGuiKey_Q);
    EXPECT(user.screen.view("presenting") == "true");
  }

  TEST_CASE("log editor: a phone has a keypad, and compacted logs are explained") {
    TableUser user("?logs=compacted.1.t1", {390, 664});
    EXPECT(user.says("table.refusal", "compacted"));
    for (const auto& target : user.screen.app().regions().touchable())
      EXPECT_MESSAGE(std::min(target.second.x, target.second.y) >= kTouchTarget, target.first);
    for (const char* name : {"table.cell.4.2", "table.key.2", "table.key.→", "table.key.4"})
      user.screen.click(name);
    EXPECT(user.link() == "?logs=1.2.4-1.2-1.2-1.2.4-1.3");
  }
}

}  // namespace raftarium::viz

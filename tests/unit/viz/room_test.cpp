// The stage in a lecture room: its sizes in presentation mode, and the details that answers draw.

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "asker.h"
#include "classroom/answers/answer_run.h"
#include "classroom/answers/answers.h"
#include "step_faults.h"
#include "support/seeds.h"
#include "viz/frame/stored_log.h"

namespace raftarium::viz {
namespace {

// Returns the scale of the interface.
float fit_to_window(Screen& screen, Vec2 window) {
  const float scale = screen.app().fit(window, window);
  screen.draw(3);
  screen.finish_gliding();
  return scale;
}

// In px of the window: the height of each server, of the legend and of the smallest text, and the area of a cell.
std::map<std::string, float> sizes_on_stage(Screen& screen, Vec2 window) {
  const float scale = fit_to_window(screen, window);
  std::map<std::string, float> sizes{{"text", window.y}};
  for (const std::string& name : screen.regions()) {
    const Rect box = screen.region(name);
    if (name.starts_with("member.") || name == "entry_signs") sizes[name] = box.h * scale;
    if (name.starts_with("log.")) sizes["cell"] = std::max(sizes["cell"], box.w * box.h * scale * scale);
  }
  for (const NotedText& text : screen.written()) {
    if (screen.region("stage").contains(text.at))
      sizes["text"] = std::min(sizes["text"], text.height * scale);
  }
  return sizes;
}

void expect_no_smaller_in_presentation(Screen& screen) {
  for (const Vec2 window : {Vec2{1280, 720}, {1280, 800}, {1920, 1080}}) {
    screen.app().workbench().selection().presenting = false;
    const std::map<std::string, float> usual = sizes_on_stage(screen, window);
    screen.app().present();
    std::map<std::string, float> presented = sizes_on_stage(screen, window);
    EXPECT(usual.contains("member.1"));
    for (const auto& one : usual) {
      INFO(one.first, " at ", window.x, " x ", window.y);
      EXPECT(presented[one.first] >= one.second);
    }
  }
}

std::string link_to_step(const char* id, int step) {
  return std::string("?answer=") + id + "&step=" + std::to_string(step);
}

}  // namespace

TEST_SUITE("the stage in a room") {
  TEST_CASE("the picture of a step does not contradict its sentence") {
    struct Step {
      std::string link;
      const char* shown;
      const char* absent;
    };
    const std::vector<Step> steps{{link_to_step("check-quorum", 4), "Acknowledged", "Client waits"},
                                  {link_to_step("next-and-match", 2), "confirm entry 4", "x=1.4"},
                                  {link_to_step("compaction", 3), "through index 40", "\nsnapshot\n"},
                                  {link_to_step("leader-read", 3) + "&without", "stale read", "readIndex"}};
    for (const Step& step : steps) {
      for (const char* mode : {"", "&present"}) {
        Asker asker(step.link + mode, {1280, 720});
        asker.watch_step();
        const std::string words = asker.words_in("stage");
        INFO(step.link, mode, ": ", words);
        EXPECT(words.contains(step.shown));
        EXPECT_FALSE(words.contains(step.absent));
      }
    }
  }

  TEST_CASE("the term of an entry without a command stays inside its cell") {
    Asker asker(link_to_step("next-and-match", 2) + "&present", {1280, 720});
    fit_to_window(asker, {1280, 720});
    const Rect cell = asker.region("log.2.1");
    int texts = 0;
    for (const NotedText& text : asker.written()) {
      if (text.lines.empty() || !cell.contains(text.lines.front().center())) continue;
      ++texts;
      EXPECT(text.lines.front().w <= cell.w - 4);
    }
    EXPECT(texts == 1);
  }

  TEST_CASE("presentation mode makes nothing smaller in free play") {
    Screen screen({1280, 720}, {}, Screen::Controls::AsStored);
    REQUIRE(screen.app().open_link("?scenario=new_cluster&t=2s&paused").ok());
    screen.draw(3);
    screen.key(ImGuiKey_P);
    screen.app().set_playing(true);
    screen.play_until(2'200'000);
    screen.app().set_playing(false);
    screen.click("moves.close");
    fit_to_window(screen, {1920, 1080});
    REQUIRE((screen.has("log.1.1") && screen.has("entry_signs")));
    expect_no_smaller_in_presentation(screen);
  }

  TEST_CASE("presentation mode makes nothing smaller in an answer") {
    for (const char* id : {"roles", "election", "life-of-a-write", "next-and-match", "uncommitted-limit",
                           "compaction", "two-leaders", "log-repair"}) {
      INFO(std::string(id));
      Asker teacher(link_to_step(id, 2));
      expect_no_smaller_in_presentation(teacher);
    }
  }

  TEST_CASE("at 1280 x 720, whatever a step's sentence names is at least 22 px high") {
    Asker teacher("?answer=roles&present");
    const float scale = fit_to_window(teacher, {1280, 720});
    for (const lab::Chapter& chapter : classroom::chapters()) {
      for (const lab::Answer& answer : test::some_of(chapter.answers)) {
        for (std::size_t number = 0; answer.run && number < answer.run->variants.size(); ++number) {
          const lab::AnswerVariant& variant = answer.run->variants[number];
          for (std::size_t step = variant.shared; step < variant.steps.size(); ++step) {
            const std::string link = "?answer=" + answer.id + classroom::to_link(answer, {number, step});
            INFO(link);
            teacher.go(link);
            teacher.proofread();
            std::vector<NotedText> large = teacher.written();
            std::erase_if(large, [&](const NotedText& text) { return text.height * scale < 22; });
            for (const std::string& fault :
                 step_faults(variant.steps[step].says, teacher.frame(), teacher.app().regions(), large))
              EXPECT_MESSAGE(fault.empty(), fault);
          }
        }
      }
    }
  }

  TEST_CASE("the diagram of roles has each server in its role, and lights the step's transition") {
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      Asker student(link_to_step("roles", 1), size);
      EXPECT(student.words_in("roles.candidate") == "candidate\nS1\n");
      EXPECT(student.words_in("roles.follower") == "follower\nS2  S3\n");
      EXPECT(student.has("roles.lit.follower.candidate"));
      EXPECT_FALSE(student.has("roles.pre-candidate"));
      student.go(link_to_step("roles", 3));
      EXPECT(student.words_in("roles.leader") == "leader\nS1\n");
      EXPECT((student.has("roles.lit.candidate.leader") && !student.has("roles.lit.follower.candidate")));
      student.go(link_to_step("roles", 6));
      EXPECT(student.sentence_in("roles.lit.leader.follower").starts_with("sees a higher term"));
    }
  }

  TEST_CASE("with PreVote, the diagram of roles has the pre-candidate") {
    const std::string chapter = R"(# A
## Why?
**So.**
```raftarium
{ "raftarium": 8, "title": "A", "duration": "1s",
  "cluster": { "members": 3, "pre_vote": true, "election_timeout": "10s",
  "own": { "S1": { "election_timeout": ["200ms", "200ms"] } } } }
```
```raftarium
{ "steps": [{ "until": "S1.role == pre_candidate", "point": ["decision", "roles"], "say": "S1 asks.",
  "check": "S1.term == 0" }] }
```
)";
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      Asker student("?answer=roles", size);
      REQUIRE(student.app().open_text("a.md", chapter).ok());
      student.draw(3);
      student.watch_step();
      EXPECT(student.words_in("roles.pre-candidate") == "pre-candidate\nS1\n");
      EXPECT(student.has("roles.lit.follower.pre-candidate"));
      student.proofread();
    }
  }

  TEST_CASE("matchIndex and nextIndex are shown for all followers at once") {
    Asker student(link_to_step("next-and-match", 3));
    EXPECT(student.words_in("match.2") == "4\n");
    EXPECT(student.words_in("next.2") == "5\n");
    EXPECT(student.words_in("match.3") == "0\n");
    EXPECT(student.words_in("next.3") == "4 → 3\n");
    EXPECT(student.region("progress.match.2").right() ==
           doctest::Approx(student.region("log.2.4").right()));
    EXPECT_FALSE(student.has("progress.match.3"));
    const Rect column = student.region("log.1.3");
    EXPECT(column.contains({student.region("progress.next.3").center().x, column.center().y}));
  }

  TEST_CASE("the uncommitted bytes are those by which the leader refuses a write") {
    Asker student(link_to_step("uncommitted-limit", 3));
    const std::vector<EntryView>& entries = student.frame().members[0].entries;
    REQUIRE(entries.size() == 2);
    const std::size_t bytes = entries[0].data.size() + entries[1].data.size();
    EXPECT((bytes <= 90 && bytes + entries[1].data.size() > 90));
    EXPECT(student.words_in("stage.figure").contains(std::to_string(bytes) + " of 90 bytes"));
    EXPECT(student.has("uncommitted.limit"));
    student.go("?answer=uncommitted-limit&without&step=4");
    EXPECT(student.words_in("stage.figure").contains("no limit"));
    EXPECT_FALSE(student.has("uncommitted.limit"));
  }

  TEST_CASE("the snapshot, Compact and the release of the WAL are three steps") {
    Asker student("?answer=compaction");
    for (int step = 1; step <= 3; ++step) {
      CAPTURE(step);
      student.go(link_to_step("compaction", step + 1));
      EXPECT(student.has("compaction.lit." + std::to_string(step)));
      const bool has_first_file = student.frame().members[0].storage.log->disk.exists("00000001.wal");
      EXPECT(has_first_file == (step < 3));
      EXPECT((student.words_in("stage").contains("memory: 1–")) == (step < 2));
      EXPECT((student.words_in("stage").contains("disk: 1–")) == has_first_file);
    }
  }

  TEST_CASE("an entry that a log has never had is missing, and not struck out") {
    const lab::Answer& answer = *classroom::find_answer("granting-a-vote").answer;
    Asker student("?answer=granting-a-vote&without&step=" +
                  std::to_string(answer.run->variants[1].steps.size()));
    EXPECT(student.words_in("replaced.3.1").contains("missing"));
  }
}

}  // namespace raftarium::viz

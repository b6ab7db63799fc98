// The labels and the buttons of the messages that wait while the clock is paused.

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "lecturer.h"

namespace raftarium::viz {

TEST_SUITE("waiting messages") {
  TEST_CASE("beside a read and an election, a link with a message has a label, on a phone all but one") {
    for (const char* dialect : kBothDialects) {
      for (const Vec2 size : {Vec2{1366, 650}, {390, 664}}) {
        for (std::size_t rival = 1; rival < 5; ++rival) {
          CAPTURE(dialect);
          CAPTURE(size.x);
          CAPTURE(rival);
          Lecturer lecturer(dialect, size);
          const auto dots = [&] {
            const std::vector<NotedText> texts = lecturer.written();
            std::set<std::string> stacks;
            for (const MessageView& view : lecturer.frame().messages) {
              const std::string stack =
                  base::text("waiting.", view.message.from.value(), '.', view.message.to.value());
              if (view.waits && !is_routine(view) && lecturer.words_in(stack, texts).empty())
                stacks.insert(stack);
            }
            return stacks.size();
          };
          lecturer.at_server(0, "propose");
          lecturer.push("deliver_next");
          lecturer.deliver(0, 1);
          lecturer.at_server(0, "read");
          lecturer.at_client_message("request", 0, "deliver");
          EXPECT(dots() == 0);
          lecturer.at_server(rival, "timeout");
          EXPECT(dots() <= 1);
          if (lecturer.has("moves.close")) lecturer.click("moves.close");
          lecturer.finish_gliding();
          EXPECT(dots() <= (size.x < 400 ? 1 : 0));
          // The heartbeat before it has become stale, and waits too.
          if (rival > 1)
            EXPECT_FALSE(lecturer.sentence_in(lecturer.stack(0, rival)).starts_with("heartbeat"));
        }
      }
    }
  }

  TEST_CASE("a stack offers its messages in turn, and the logs show what their sender knows") {
    Lecturer lecturer("etcd");
    for (int write = 0; write < 2; ++write) {
      lecturer.at_server(0, "propose");
      lecturer.push("deliver_next");
    }
    const std::string follower = base::text(lecturer.ids[2].value());
    for (const char* label : {"x=1", "x=2", "x=1"}) {
      lecturer.click(lecturer.stack(0, 2));
      lecturer.finish_gliding();
      EXPECT(lecturer.sentence_in(lecturer.stack(0, 2)).starts_with(label));
      EXPECT(lecturer.sentence_in("match." + follower) == "1 ");
      EXPECT(lecturer.sentence_in("next." + follower) == "4 ");
    }
  }

  TEST_CASE("the pointer or the focus on Deliver next marks the message that it will deliver") {
    for (const char* dialect : kBothDialects) {
      CAPTURE(dialect);
      Lecturer lecturer(dialect);
      lecturer.at_server(0, "heartbeat");
      lecturer.at_server(0, "propose");
      EXPECT_FALSE(lecturer.has("next_message"));
      const auto expect_mark_at = [&](const std::string& stack) {
        lecturer.draw(2);
        REQUIRE(lecturer.has("next_message"));
        EXPECT(lecturer.region("next_message").center() == lecturer.region(stack).center());
      };
      lecturer.move(lecturer.region("deliver_next").center());
      expect_mark_at(base::text("waiting.request.", lecturer.ids[0].value()));
      lecturer.push("deliver_next");
      // The heartbeats are older than the entry, which stands in front of them otherwise.
      for (int follower = 0; follower < 4; ++follower) {
        const sim::Flight& next = lecturer.world().flights().at(lecturer.frame().waiting.next->message);
        const std::string stack =
            base::text("waiting.", next.message.from.value(), '.', next.message.to.value());
        expect_mark_at(stack);
        EXPECT_FALSE(lecturer.sentence_in(stack).starts_with("x=1"));
        lecturer.push("deliver_next");
      }
      lecturer.move({0, 0});
      lecturer.draw(2);
      EXPECT_FALSE(lecturer.has("next_message"));
      lecturer.app().ui().focus_on("deliver_next");
      lecturer.draw(2);
      EXPECT(lecturer.has("next_message"));
    }
  }

  TEST_CASE("a stack tells copies from different messages") {
    Lecturer lecturer("paper");
    lecturer.at_server(0, "propose");
    lecturer.push("deliver_next");
    lecturer.on_message(0, 1, "duplicate");
    EXPECT(lecturer.sentence_in(lecturer.stack(0, 1)) == "x=1 ×2 ");
    lecturer.at_server(0, "propose");
    lecturer.at_client_message("request", 0, "deliver");
    EXPECT(lecturer.sentence_in(lecturer.stack(0, 1)).ends_with(" +2 "));
  }

  TEST_CASE("a message that is held back is counted") {
    Lecturer lecturer("paper");
    lecturer.at_server(0, "propose");
    lecturer.push("deliver_next");
    lecturer.delay(0, 1);
    lecturer.click("deliver_all");
    while (lecturer.app().workbench().chrome().delivers_all) lecturer.draw(1, Screen::kLongPictureS);
    EXPECT(lecturer.view("notice").starts_with("All delivered, except 1 held back."));
    EXPECT(lecturer.sentence_in("waiting_count") == "1 held back ");
  }

  TEST_CASE("a message that will be lost hides none that will arrive") {
    Lecturer lecturer("paper");
    lecturer.at_server(1, "isolate");
    lecturer.at_server(1, "timeout");
    lecturer.push("try.undo_split");
    lecturer.at_server(0, "heartbeat");
    lecturer.deliver(0, 1);
    lecturer.deliver(1, 0);
    lecturer.expect_said("{0} steps down: a message from {1} has term");
  }

  TEST_CASE("on a phone, no label stands on the line of another link") {
    for (const char* dialect : kBothDialects) {
      for (int writes = 1; writes <= 3; ++writes) {
        CAPTURE(dialect);
        CAPTURE(writes);
        Lecturer lecturer(dialect, {390, 664});
        for (int i = 0; i < writes; ++i) {
          lecturer.at_server(0, "propose");
          lecturer.at_client_message("request", 0, "deliver");
        }
        const auto server = [&](std::size_t who) {
          return lecturer.region(base::text("member.", lecturer.ids[who].value())).center();
        };
        for (std::size_t to = 1; to < 5; ++to) {
          const Vec2 label = lecturer.region(lecturer.stack(0, to)).center();
          if (lecturer.sentence_in(lecturer.stack(0, to)).contains("→")) continue;  // it names its receiver
          const float own = distance_to_segment(label, server(0), server(to));
          for (std::size_t other = 1; other < 5; ++other)
            EXPECT(distance_to_segment(label, server(0), server(other)) >= std::min(8.0F, own - 4));
        }
      }
    }
  }

  TEST_CASE("on a phone, Undo stays under the finger") {
    Lecturer lecturer("paper", {390, 664});
    for (int i = 0; i < 2; ++i) lecturer.at_server(0, "propose");
    const Vec2 undo = lecturer.region("transport.undo").center();
    lecturer.click("transport.undo");
    REQUIRE(lecturer.has("transport.redo"));
    EXPECT(lecturer.region("transport.undo").center() == undo);
  }

  TEST_CASE("on a phone, a menu hides the notice from before it") {
    Lecturer lecturer("paper", {390, 664});
    lecturer.app().workbench().say("All delivered.", false);
    lecturer.draw(2);
    REQUIRE(lecturer.has("notice"));
    lecturer.click("more");
    EXPECT_FALSE(lecturer.has("notice"));
  }
}

}  // namespace raftarium::viz

// The open board of Invent Raft on the screen, and the story's ending.

#include <map>
#include <string>

#include "asker.h"
#include "base/text.h"
#include "classroom/answers/answers.h"

namespace raftarium::viz {
namespace {

class BoardPlayer : public Asker {
 public:
  explicit BoardPlayer(const std::string& link = "?answer=invent-attack&moves=", Vec2 size = {1280, 800},
                       const std::string& finished = {})
      : Asker(link, size, sharing_host(finished)) {}

  // The link that was shared last, by any player.
  static std::string& shared() {
    static std::string link;
    return link;
  }
  void watch_moves() {
    for (int frames = 0; card().puzzle->is_playing; ++frames, draw(1, 0.25)) REQUIRE(frames < 2000);
    draw(2);
  }
  void play(const std::string& moves) {
    const lab::Moves all = *lab::moves_in_link(moves);
    for (const lab::Move& move : all) {
      click(base::text("member.", move.server.value()));
      click(std::string("offer.") + sim::describe(move.action));
      watch_moves();
      proofread();
    }
  }
  void flip(int rule) {
    if (has("round.protocol")) push("round.protocol");
    push(base::text("switch.", rule));
  }

 private:
  static Host sharing_host(const std::string& finished) {
    Host host;
    host.kept = [finished](const std::string& name) { return name == "lessons" ? finished : ""; };
    host.share = [](const std::string& link) { shared() = link; };
    return host;
  }
};

std::string all_rounds() {
  std::string keys;
  for (const lab::Answer& answer : classroom::invent_raft().answers)
    keys += answer.run && answer.run->has_choice ? "answer:" + answer.id + ' ' : "";
  return keys;
}

bool is_within(const Rect& part, const Rect& whole) {
  return whole.contains(part.min() + Vec2{1, 1}) && whole.contains(part.max() - Vec2{1, 1});
}

}  // namespace

TEST_SUITE("the open board on the screen") {
  TEST_CASE("moves that are made one by one give the run and the captions of their link") {
    BoardPlayer reader;
    std::string moves;
    for (const char* move : {"put.S1", "isolate.S3", "put.S1", "crash.S1", "heal.S3", "timeout.S3",
                             "restart.S1", "timeout.S2", "put.S2"}) {
      reader.take_over();
      reader.play(move);
      moves += (moves.empty() ? "" : "-") + std::string(move);
      BoardPlayer linked("?answer=invent-attack&moves=" + moves);
      EXPECT_MESSAGE((linked.frame().digest == reader.frame().digest &&
                      linked.frame().time_us == reader.frame().time_us),
                     moves);
      EXPECT(linked.card().verdict == reader.card().verdict);
    }
    reader.take_over();
  }

  TEST_CASE(
      "an attack outlasts switching its rule on and off, Undo brings back a cleared board, and Left loses nothing") {
    const lab::BoardSwitch& rule =
        classroom::find_answer("invent-attack").answer->run->puzzle->switches.front();
    const std::string start = "?answer=invent-attack&off=" + rule.round + "&moves=";
    BoardPlayer reader(start);
    reader.key(ImGuiKey_LeftArrow);
    EXPECT(reader.app().link_to_task(false) == start);
    reader.play(lab::to_link(rule.attack));
    const std::string won = reader.app().link_to_task(false);
    reader.push("card.next");
    reader.watch_moves();
    reader.flip(2);
    reader.watch_moves();
    EXPECT(reader.app().link_to_task(false) == won);
    reader.push("card.start_over");
    reader.push("card.back");
    EXPECT(reader.app().link_to_task(false) == won);
    reader.go("?answer=invent-attack&moves=put.S1-dance.S1");
    EXPECT(reader.app().notice().ends_with(R"(got "dance.S1")"));
  }

  TEST_CASE("after each move, every server says whether it could win, and the card says why") {
    for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {390, 664}}) {
      CAPTURE(size.x);
      BoardPlayer reader("?answer=invent-attack&moves=", size);
      reader.play("put.S1-isolate.S3-put.S1-crash.S1-heal.S3-timeout.S3");
      EXPECT(reader.card().title == "Make Raft lose y=2. Every move is allowed.");
      EXPECT(reader.words_in("outlook.1").starts_with("Yes, "));
      EXPECT(reader.words_in("outlook.2") == "Yes\nand it has y=2\n");
      EXPECT(reader.words_in("outlook.3").starts_with("No\n"));
      EXPECT(reader.card().puzzle->argument.ends_with(
          "if servers do not lie and disks keep what they synced."));
      if (size.x > 390) EXPECT((reader.has("protocol.lit.8") && !reader.has("protocol.lit.7")));
      for (const char* name : {"card.back", "card.start_over", "card.give_up"}) EXPECT(reader.has(name));
      reader.push("card.back");
      EXPECT(reader.card().puzzle->made.size() == 5);
      reader.push("card.start_over");
      EXPECT(reader.card().puzzle->made.empty());
    }
  }

  TEST_CASE("the last running server could not win now") {
    BoardPlayer reader("?answer=invent-attack&moves=crash.S1-crash.S2");
    EXPECT(reader.words_in("outlook.3") == "Yes, once a voter is back\n");
  }

  TEST_CASE("with a rule off the stage warns, the attack wins, and the same moves fail with the rule on") {
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      CAPTURE(size.x);
      BoardPlayer reader("?answer=invent-attack&moves=", size);
      reader.flip(8);
      reader.play("isolate.S2-put.S1");
      EXPECT(reader.sentence_in("card.warning") ==
             "S2 lacks the acknowledged write x=1, but could win an election. ");
      EXPECT(
          reader.words_in("outlook.2").starts_with(size.x > 390 ? "Yes, once reconnected" : "Yes, later"));
      reader.play("heal.S2-timeout.S2");
      if (size.x > 390) EXPECT(reader.has("promise.broken"));
      EXPECT(reader.card().title.starts_with("You broke it in 4 moves."));
      EXPECT(reader.card().verdict.ends_with("and is told that there is no x."));
      reader.push("card.next");
      reader.watch_moves();
      EXPECT(reader.card().title == "With the rule on, the same moves fail.");
      EXPECT(reader.card().puzzle->made.size() == 4);
      reader.push("card.give_up");
      EXPECT(reader.view("answer") == "invent-done");
      EXPECT(reader.sentence_in("record.rules").contains(": 1 of 7 "));
    }
  }

  TEST_CASE("each switch has a hint and Show me, which earns no place in the record") {
    BoardPlayer reader;
    for (const int rule : {2, 4, 6, 7, 8, 9, 10}) {
      CAPTURE(rule);
      const lab::Moves before = reader.card().puzzle->made;
      reader.flip(rule);
      reader.watch_moves();
      EXPECT(reader.card().puzzle->made == before);
      if (!before.empty()) reader.push("card.start_over");
      reader.push("card.hint");
      EXPECT(reader.card().verdict.starts_with("Hint: "));
      reader.push("card.show");
      reader.watch_moves();
      EXPECT(reader.card().title.starts_with("This breaks it in "));
      reader.proofread();
    }
    reader.push("card.next");
    reader.watch_moves();
    reader.push("card.back");
    EXPECT(reader.card().title == "Make Raft lose x=1. Every move is allowed.");
    reader.push("card.give_up");
    EXPECT(reader.sentence_in("record.rules").contains(": 0 of 7 "));
  }

  TEST_CASE("a dare hides the attack, and a stranger gets some context and a way to round 1") {
    {
      BoardPlayer reader("?answer=invent-attack&off=invent-commit");
      reader.play("isolate.S1-put.S1-timeout.S3");
      reader.push("card.dare");
    }
    EXPECT(!BoardPlayer::shared().contains("isolate"));
    BoardPlayer stranger(BoardPlayer::shared());
    EXPECT(stranger.card().title == "With one rule off, a friend broke this in 3 moves. Can you?");
    EXPECT(stranger.card().verdict.starts_with("Raft's leader copies each write"));
    stranger.proofread();
    stranger.push("card.show");
    stranger.watch_moves();
    EXPECT(lab::to_link(stranger.card().puzzle->made) == "isolate.S1-put.S1-timeout.S3");
    stranger.push("card.round_1");
    EXPECT(stranger.view("answer") == "invent-copies");
  }

  TEST_CASE("moves after an earlier win return with the rule, and with Undo") {
    const std::string moves = "isolate.S1-put.S1-timeout.S2-put.S2-crash.S3";
    for (const bool undoes : {false, true}) {
      BoardPlayer reader("?answer=invent-attack&moves=" + moves);
      reader.flip(2);
      EXPECT(reader.card().puzzle->made.size() == 3);
      undoes ? reader.push("card.back") : reader.flip(2);
      reader.watch_moves();
      EXPECT(lab::to_link(reader.card().puzzle->made) == moves);
    }
  }

  TEST_CASE("the board assumes no round, and argues only after an election has failed to lose the write") {
    BoardPlayer reader("?answer=invent-attack");
    EXPECT(reader.card().title.starts_with("Raft promises"));
    reader.push("card.next");
    reader.watch_step();
    EXPECT(reader.sentence_in("protocol.title") == "Raft's rules ");
    reader.play("isolate.S3-put.S1-heal.S3");
    EXPECT_FALSE(reader.has("card.argument"));
    reader.play("timeout.S3");
    EXPECT(reader.sentence_in("card.argument").starts_with("A majority stored x=1"));
  }

  TEST_CASE("a switch that wins plays the last move, and with the rule on again only that rule is lit") {
    BoardPlayer reader("?answer=invent-attack&moves=isolate.S1-put.S1-timeout.S3");
    reader.flip(2);
    EXPECT(reader.card().verdict.starts_with("S3 times out."));
    reader.watch_moves();
    reader.push("card.next");
    reader.watch_moves();
    for (const bool reloads : {false, true}) {
      if (reloads) reader.go(reader.app().link_to_task(false));
      EXPECT(
          reader.card().verdict ==
          "The rule is “Confirm only with a majority”. The rule first affects move 2. The write x = 1 was never "
          "acknowledged.");
      for (int rule = 1; rule <= 10; ++rule)
        EXPECT(reader.has(base::text("protocol.lit.", rule)) == (rule == 2));
    }
    reader.proofread();
    reader.push("card.next");
    EXPECT(reader.app().link_to_task(false) == "?answer=invent-attack&off=invent-votes&moves=");
  }

  TEST_CASE("the moves of Show me do not become the reader's by switches") {
    BoardPlayer reader("?answer=invent-attack&off=invent-commit");
    reader.play("put.S1");
    reader.push("card.show");
    for (const int rule : {10, 2}) {
      reader.watch_moves();
      reader.flip(rule);
    }
    reader.watch_moves();
    EXPECT(reader.card().title == "This breaks it in 3 moves.");
    EXPECT_FALSE(reader.app().workbench().chrome().is_done("broken:invent-commit"));
  }

  TEST_CASE("a drop keeps nobody waiting, and a click on a server skips to the next move") {
    BoardPlayer reader;
    reader.click("member.3");
    reader.click("offer.drop.1");
    EXPECT((reader.card().puzzle->made.size() == 1 && !reader.card().puzzle->is_playing));
    reader.click("member.1");
    reader.click("offer.put");
    REQUIRE(reader.card().puzzle->is_playing);
    reader.click("member.3");
    reader.draw(2);
    EXPECT((!reader.card().puzzle->is_playing && reader.has("offer.timeout")));
  }

  TEST_CASE("two drops in different directions wall nobody off") {
    BoardPlayer reader("?answer=invent-attack&moves=drop.S1.S2-drop.S3.S1");
    EXPECT(reader.frame().islands.size() == 1);
    reader.go("?answer=invent-attack&moves=drop.S2.S3-isolate.S1");
    EXPECT(reader.frame().islands.size() == 2);
  }

  TEST_CASE("a shared win shows all of its moves and replays them, and a dare names the missing rule") {
    const lab::BoardSwitch& rule =
        classroom::find_answer("invent-attack").answer->run->puzzle->switches.at(3);
    const std::string start = "?answer=invent-attack&off=" + rule.round;
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      CAPTURE(size.x);
      BoardPlayer reader(start + "&moves=" + lab::to_link(rule.attack), size);
      if (size.x > 390) EXPECT((reader.has("card.made.1") && reader.has("card.made.6")));
      if (size.x == 390)
        EXPECT(reader.sentence_in("card.moves") == "Moves: " + lab::labels_of(rule.attack) + ". ");
      reader.proofread();
      reader.push("card.replay");
      EXPECT((reader.card().puzzle->is_playing && reader.card().puzzle->made.size() == 1));
      reader.go(start + "&challenge=" + lab::to_challenge(rule.attack));
      EXPECT(reader.sentence_in("card.argument").starts_with("“Check the previous entry” is off."));
      EXPECT(is_within(reader.region("card.argument"), reader.region("panel.card")));
    }
  }

  TEST_CASE("the write at stake stays in sight behind many others") {
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      CAPTURE(size.x);
      std::string link = "?answer=invent-attack&moves=put.S1-isolate.S1";
      for (int i = 0; i < 9; ++i) link += "-put.S1";
      BoardPlayer reader(link, size);
      reader.draw(3);
      EXPECT(reader.words_in("lit.2.1").contains("x=1"));
      EXPECT(reader.region("lit.2.1").x > reader.region("member.2").center().x);
    }
  }

  TEST_CASE("without all rounds, the ending offers the next rule, the story and a dare") {
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      BoardPlayer reader("?answer=invent-done", size, "answer:invent-copies broken:invent-commit");
      EXPECT(reader.sentence_in("answer.question").starts_with("Why Raft is hard to break"));
      EXPECT((reader.has("record.attacks") && !reader.has("answer.text")));
      EXPECT((reader.card().button == "Continue the story" && reader.card().hint == "Dare a friend"));
      reader.proofread();
      reader.push("ending.names");
      EXPECT(reader.has("answer.text"));
      reader.push("ending.next_rule");
      EXPECT(reader.app().link_to_task(false) == "?answer=invent-attack&off=invent-votes&moves=");
      reader.push("card.give_up");
      reader.push("card.next");
      EXPECT(reader.view("answer") == "invent-commit");
    }
  }

  TEST_CASE("the ending has one button to share, and one next step") {
    BoardPlayer reader("?answer=invent-done", {1280, 800}, all_rounds());
    reader.push("card.hint");
    EXPECT(BoardPlayer::shared() == "?answer=invent-attack&moves=");
    EXPECT_FALSE(reader.has("link.1"));
    reader.push("card.next");
    EXPECT(reader.view("answer") == "figure-2");
  }
}

}  // namespace raftarium::viz

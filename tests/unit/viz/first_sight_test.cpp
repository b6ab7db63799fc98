// Free play as it opens: few controls, the ring beside the logs, and the row of suggestions.

#include <map>

#include "base/text.h"
#include "free_player.h"
#include "text_faults.h"
#include "viz/actions/acts.h"
#include "viz/actions/link_view.h"
#include "viz/actions/suggestions.h"

namespace raftarium::viz {
namespace {

constexpr std::array<Vec2, 5> kFirstSizes{{{1280, 800}, {1366, 650}, {390, 664}, {844, 390}, {1920, 1080}}};

// The buttons that the keyboard reaches, without the servers and messages.
std::vector<std::string> buttons_in_sight(Screen& screen) {
  screen.app().ui().set_reads(true);
  screen.draw(3);
  std::vector<std::string> ids;
  const Listing& listing = screen.app().ui().listing();
  for (std::size_t i = 0; i < listing.size(); ++i) {
    if (listing[i].role == Listed::Role::Button && listing[i].stop) ids.push_back(listing[i].id);
  }
  return ids;
}

Host device_of(std::map<std::string, std::string>& kept) {
  Host host;
  host.keep = [&kept](const std::string& name, const std::string& text) { kept[name] = text; };
  host.kept = [&kept](const std::string& name) { return kept[name]; };
  host.share = [](const std::string&) {};
  return host;
}

}  // namespace

TEST_SUITE("first sight") {
  TEST_CASE("free play, a scenario and presentation mode open with about twenty controls") {
    for (const Vec2 size : kFirstSizes) {
      CAPTURE(size.x);
      std::map<std::string, std::string> kept;
      FreePlayer visitor(size, device_of(kept));
      const auto expect_few = [&](const std::string& where) {
        const std::vector<std::string> ids = buttons_in_sight(visitor);
        EXPECT_MESSAGE(ids.size() <= 22, where, ": ", base::listed(ids));
        for (const char* name : {"caption.what", "stage.write", "try.split", "transport.play", "timeline"})
          EXPECT_MESSAGE(visitor.has(name), where, " lacks ", std::string(name));
        for (const char* name :
             {"panel.side", "panel.settings", "tab.logs", "stage.add_server", "view.compare"})
          EXPECT_MESSAGE(!visitor.has(name), where, " has ", std::string(name));
        for (const std::string& fault : control_faults(visitor.app().ui()))
          EXPECT_MESSAGE(fault.empty(), fault);
      };
      expect_few("free play");
      visitor.click("member.2");
      EXPECT_FALSE(visitor.has("panel.side"));
      REQUIRE(visitor.app().open("split_brain").ok());
      expect_few("a scenario");
      visitor.key(ImGuiKey_Q);
      expect_few("presentation mode");
    }
  }

  TEST_CASE(
      "All controls adds the rest without moving a button of the top bar, and the device remembers it") {
    std::map<std::string, std::string> kept;
    {
      FreePlayer visitor({1280, 800}, device_of(kept));
      visitor.app().set_playing(false);
      const std::vector<std::string> few = buttons_in_sight(visitor);
      const Rect button = visitor.region("controls");
      visitor.click("controls");
      const std::vector<std::string> all = buttons_in_sight(visitor);
      EXPECT(visitor.region("controls") == button);
      EXPECT(all.size() > 2 * few.size());
      for (const std::string& id : few) EXPECT_MESSAGE((visitor.has(id) || id.starts_with("caption.")), id);
    }
    FreePlayer again({390, 664}, device_of(kept));
    EXPECT(again.has("settings.pre_vote"));
    again.click("more");
    again.click("more.controls");
    EXPECT_FALSE(again.has("settings.pre_vote"));
    EXPECT(kept["controls"] == "few");
  }

  TEST_CASE("a link shows the view, the tab or the setting that it names") {
    const std::vector<std::pair<std::string, std::string>> links{
        {"&controls=all", "view.compare"},
        {"&tab=disk", "tab.disk"},
        {"&tab=story", "panel.story"},
        {"&side=story", "panel.story"},
        {"&tab=rules", "panel.side"},
        {"&server=S2", "panel.inspector"},
        {"&with=pre_vote%3Dfalse", "settings.pre_vote"},
        {"&stage=rows", "stage.ring"},
        {"&disks=on", "stage.disks"},
        {"&compare=pre_vote%3Dtrue", "view.watch"}};
    for (const auto& link : links) {
      const std::string query = link.first;
      const std::string region = link.second;
      CAPTURE(query);
      Screen screen({1280, 800}, {}, Screen::Controls::AsStored);
      REQUIRE(screen.app().open_link("?scenario=first_election&nonstop&t=1000000&paused" + query).ok());
      screen.draw(4);
      EXPECT(screen.has(region));
    }
  }

  TEST_CASE("a scenario that is paused after a jump has no longer its title as the caption") {
    Screen screen({1280, 800}, {}, Screen::Controls::AsStored);
    REQUIRE(screen.app().open("first_election").ok());
    screen.draw(2);
    screen.app().workbench().timeline().seek_time(900'000);
    screen.draw();
    screen.app().set_playing(false);
    screen.draw(2);
    EXPECT(screen.frame().focus->topic != lab::Topic::Detail);
  }

  TEST_CASE("a link to a selected server keeps its panel shut if it was, and a panel can be closed") {
    FreePlayer visitor;
    visitor.click("member.2");
    const Selection& selection = visitor.app().workbench().selection();
    EXPECT(view_in_link(selection) == "server=S2&side=none");
    Selection linked;
    REQUIRE(look_as_linked(view_in_link(selection), visitor.frame(), linked).ok());
    EXPECT_FALSE(linked.wants_side());
    visitor.key(ImGuiKey_W);
    EXPECT(visitor.has("panel.story"));
    visitor.click("side.close");
    EXPECT_FALSE(visitor.has("panel.side"));
  }

  TEST_CASE("a setting that the user has changed stays in sight, also after it is changed back") {
    FreePlayer visitor;
    visitor.app().steer(cmd::ChangeSettings{"check_quorum=true"});
    visitor.draw(3);
    EXPECT_FALSE(visitor.has("settings.pre_vote"));
    visitor.click("settings.check_quorum");
    EXPECT_FALSE(visitor.frame().cluster->check_quorum);
    EXPECT(visitor.has("settings.check_quorum"));
  }

  TEST_CASE("no button moves between the ring and the rows, and a server's actions stand once") {
    for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {390, 664}, {1920, 1080}}) {
      CAPTURE(size.x);
      FreePlayer visitor(size, {}, Screen::Controls::All);
      std::map<std::string, Rect> places;
      for (const char* name : {"client", "stage.write", "stage.read", "stage.disks", "stage.add_server",
                               "stage.remove_server"}) {
        if (visitor.has(name)) places[name] = visitor.region(name);
      }
      EXPECT(places.size() >= 4);
      visitor.click("stage.rows");
      for (const auto& place : places)
        EXPECT_MESSAGE(visitor.region(place.first) == place.second, place.first);
    }
    FreePlayer visitor({1280, 800}, {}, Screen::Controls::All);
    visitor.click("member.2");
    EXPECT((visitor.has("offer.crash") && visitor.has("act.pause") && !visitor.has("act.crash")));
  }

  TEST_CASE("beside the aligned logs the ring has no cells, and a tally keeps its place") {
    for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {1920, 1080}}) {
      CAPTURE(size.x);
      FreePlayer visitor(size);
      const std::string tally = base::text("callouts.", visitor.leader().value());
      std::optional<Rect> first;
      for (int write = 0; write < 4; ++write) {
        visitor.click("stage.write");
        visitor.seconds_until([&] {
          if (visitor.has(tally) && !first) first = visitor.region(tally);
          if (visitor.has(tally))
            EXPECT(overlap(visitor.region(tally), first->inset(first->w / 3, first->h / 3)));
          return count_waiting(visitor.frame()) == 0;
        });
      }
      EXPECT(first.has_value());
      for (const std::string& name : visitor.regions()) {
        if (name.starts_with("log."))
          EXPECT_MESSAGE(visitor.region("stage.logs").contains(visitor.region(name).center()), name);
      }
      EXPECT(visitor.region(base::text("log.", visitor.leader().value(), ".4")).x >
             visitor.region("log.2.1").x);
    }
  }

  TEST_CASE("the logs name the looks of an entry, and a reply's arrow ends with its event") {
    FreePlayer visitor;
    EXPECT_FALSE(visitor.has("entry_signs"));
    visitor.click("stage.write");
    visitor.expect_caption("is acknowledged");
    EXPECT(visitor.words_in("entry_signs") ==
           "not committed\ncommitted\ncommitted, and its server knows\n");
    EXPECT(visitor.has("client.reply_arrow"));
    const std::int64_t time_us = visitor.frame().time_us;
    visitor.seconds_until([&] { return visitor.frame().time_us > time_us; });
    EXPECT_FALSE(visitor.has("client.reply_arrow"));
  }

  TEST_CASE("beside a side panel, the heading of the logs gives way to the buttons") {
    FreePlayer visitor({1280, 800}, {}, Screen::Controls::All);
    visitor.click("member.2");
    REQUIRE((visitor.has("stage.logs") && visitor.has("stage.add_server")));
    for (const std::string& fault : text_faults(visitor.written())) EXPECT_MESSAGE(fault.empty(), fault);
  }

  TEST_CASE("a phone's ring has brief cells") {
    FreePlayer visitor({390, 664});
    visitor.click("stage.write");
    visitor.expect_caption("is acknowledged");
    EXPECT(visitor.words_in("log.1.1") == "x=1\n");
  }

  TEST_CASE("a click that closes a server's buttons cuts no link") {
    FreePlayer visitor;
    visitor.app().set_playing(false);
    visitor.click("member.2");
    visitor.click("link.4.5");
    EXPECT_FALSE(visitor.has("offer.more"));
    EXPECT_FALSE(find_link(visitor.frame(), raft::NodeId(4), raft::NodeId(5))->cut);
  }

  TEST_CASE("each mechanism plays by itself, first the harm and then the cure, and one press returns") {
    const std::map<std::string, std::pair<const char*, const char*>> endings{
        {"see.torn_write",
         {"told that its write is saved, but it is lost", "the client is told that it is saved"}},
        {"see.snapshot", {"The logs only grow", "the logs stay short"}},
        {"see.pre_vote", {"The client's write has to wait", "the client's write is saved"}},
        {"see.check_quorum", {"The client waits", "tells it that x = 2 is saved"}},
        {"see.read_index", {"the client gets the stale x = 1", "The client gets x = 2"}}};
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      FreePlayer visitor(size);
      visitor.click("stage.write");
      visitor.wait(1);
      visitor.seconds_until([&] { return !visitor.frame().requests.front().open; });
      visitor.app().set_playing(false);
      for (visitor.draw(3); visitor.frame().waiting.next; visitor.draw(2))
        visitor.app().seek(visitor.frame().time_us + 10'000);
      const std::uint64_t digest = visitor.frame().digest;
      for (const Mechanism& mechanism : kMechanisms) {
        INFO(size.x, " ", std::string(mechanism.control));
        if (size.x < 900) visitor.click("try");
        visitor.click((size.x < 900 ? "try." : "") + std::string(mechanism.control));
        const std::optional<Card>& card = visitor.app().workbench().chrome().card;
        const auto [harm, cure] = endings.at(mechanism.control);
        double seconds = visitor.seconds_until([&] { return card->harms; });
        EXPECT(card->title.contains(harm));
        EXPECT(card->verdict.starts_with("First, without"));
        for (const std::string& fault : text_faults(visitor.written()))
          EXPECT_MESSAGE(fault.empty(), fault);
        seconds += visitor.seconds_until([&] { return card->finishes; });
        EXPECT(card->title.contains(cure));
        EXPECT(visitor.sentence_in("answer.question") == std::string(mechanism.question) + ' ');
        EXPECT((seconds > 15 && seconds < 36));
        if (std::getenv("RAFTARIUM_TRACE") != nullptr) MESSAGE(seconds);
        visitor.click("answer.return");
        visitor.draw(3);
        EXPECT(visitor.frame().digest == digest);
        EXPECT_FALSE(visitor.app().workbench().selection().stage.rows);
      }
    }
  }

  TEST_CASE("the user can pause a mechanism, take it over, and still return to their cluster") {
    FreePlayer visitor;
    visitor.click("stage.write");
    const std::uint64_t seed = visitor.frame().seed;
    visitor.click("see.pre_vote");
    const std::optional<Card>& card = visitor.app().workbench().chrome().card;
    for (const bool is_reading : {false, true}) {
      visitor.seconds_until([&] { return card->waits != is_reading; });
      visitor.click("transport.play");
      const std::int64_t paused_us = visitor.frame().time_us;
      visitor.wait(10);
      EXPECT(visitor.frame().time_us == paused_us);
      visitor.click("transport.play");
      EXPECT(visitor.seconds_until([&] { return visitor.frame().time_us > paused_us; }) < 5);
    }
    visitor.act(about(sim::Command::Kind::Crash, raft::NodeId(1)));
    EXPECT(visitor.sentence_in("caption.what").starts_with("S1 crashes."));
    visitor.click("back_to_step");
    visitor.draw(3);
    visitor.click("answer.return");
    visitor.draw(3);
    EXPECT((visitor.frame().seed == seed && visitor.frame().members.size() == 5));
    EXPECT(visitor.frame().requests.size() == 1);
  }

  TEST_CASE("the keyboard focus stays on a suggested fault") {
    FreePlayer visitor;
    visitor.app().ui().focus_on("try.crash");
    visitor.draw(2);
    visitor.key(ImGuiKey_Enter);
    EXPECT(visitor.view("focus") == "try.undo_crash");
  }

  TEST_CASE("the blue button leads from a write to a crash, a catch-up, a partition and the mechanisms") {
    FreePlayer visitor;
    using Next = Suggestions::Next;
    const auto press_next = [&](Next next, const char* button) {
      REQUIRE_MESSAGE(
          visitor.seconds_until([&] { return suggestions_for(visitor.frame()).next == next; }, 60) < 60,
          std::string(button));
      visitor.click(button);
    };
    press_next(Next::Write, "stage.write");
    press_next(Next::Process, "try.crash");
    press_next(Next::Write, "stage.write");
    press_next(Next::Process, "try.undo_crash");
    visitor.expect_caption("has caught up");
    press_next(Next::Network, "try.split");
    press_next(Next::Write, "stage.write");
    visitor.expect_caption("cannot commit", 1);
    press_next(Next::Network, "try.undo_split");
    EXPECT(visitor.frame().islands.size() == 1);
    const Chrome& chrome = visitor.app().workbench().chrome();
    REQUIRE(visitor.seconds_until(
                [&] { return next_mechanism(visitor.frame(), chrome) == kMechanisms.data(); }, 60) < 60);
    visitor.click("see.torn_write");
    for (const Mechanism& mechanism : kMechanisms) {
      visitor.draw(3);
      EXPECT(visitor.view("answer") == mechanism.answer);
      REQUIRE(visitor.seconds_until([&] { return chrome.card->finishes; }, 60) < 60);
      visitor.click("card.next");
    }
    visitor.draw(3);
    EXPECT(visitor.frame().members.size() == 5);
    EXPECT(next_mechanism(visitor.frame(), chrome) == nullptr);
  }

  TEST_CASE("a suggestion or a request closes the bar at a server") {
    FreePlayer visitor;
    for (const char* button : {"stage.write", "try.split"}) {
      visitor.click("member.3");
      REQUIRE(visitor.has("offer.crash"));
      visitor.click(button);
      EXPECT_FALSE(visitor.has("offer.crash"));
      visitor.key(ImGuiKey_Escape);
    }
  }

  TEST_CASE("a read during a pause waits to be delivered") {
    FreePlayer visitor;
    visitor.click("transport.play");
    visitor.click("stage.read");
    EXPECT(visitor.view("playing") == "false");
    REQUIRE(visitor.frame().waiting.clients.size() == 1);
    EXPECT(visitor.frame().waiting.clients.front().label == "read x");
  }
}

}  // namespace raftarium::viz

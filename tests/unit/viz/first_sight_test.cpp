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
    EXPECT(screen.frame().focus->kind != Focus::Kind::None);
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

  TEST_CASE(
      "one press shows each mechanism within twenty seconds, and Undo brings the user's cluster back") {
    const std::map<std::string, std::vector<const char*>> points{
        {"see.torn_write", {"the last record on its disk is torn", "cuts the torn tail", "has caught up"}},
        {"see.snapshot", {"which S1 has compacted away", "installs a snapshot"}},
        {"see.pre_vote", {"its term stays 1", "Its pre-votes have raised no term"}},
        {"see.check_quorum", {"S1 cannot commit", "(CheckQuorum)"}},
        {"see.read_index", {"cannot confirm that it still leads", "S1 steps down"}}};
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      FreePlayer visitor(size);
      visitor.click("stage.write");
      visitor.wait(1);
      const std::uint64_t seed = visitor.frame().seed;
      for (const Mechanism& mechanism : kMechanisms) {
        INFO(size.x, " ", std::string(mechanism.control));
        if (visitor.has("see")) visitor.click("see");
        visitor.click((size.x < 900 ? "see." : "") + std::string(mechanism.control));
        double seconds = 0;
        for (const char* words : points.at(mechanism.control))
          seconds += visitor.seconds_until_caption(words, 20);
        EXPECT(seconds <= 20);
      }
      visitor.click("transport.undo");
      EXPECT(visitor.frame().seed == seed);
      EXPECT(visitor.frame().requests.size() == 1);
    }
  }

  TEST_CASE("the user can take a mechanism's run over") {
    FreePlayer visitor;
    visitor.click("see.pre_vote");
    visitor.wait(1);
    visitor.click("try.crash");
    visitor.expect_caption("S1 crashes.", 1);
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
    for (const Mechanism& mechanism : kMechanisms) {
      const auto is_next = [&] {
        return next_mechanism(visitor.frame(), visitor.view("scenario")) == &mechanism;
      };
      REQUIRE_MESSAGE(visitor.seconds_until(is_next, 60) < 60, std::string(mechanism.control));
      visitor.click(mechanism.control);
    }
  }

  TEST_CASE("a narrow window has the next mechanism beside the list of all five") {
    FreePlayer visitor({900, 700});
    visitor.click("see");
    visitor.click("see.see.torn_write");
    EXPECT(visitor.seconds_until([&] { return visitor.has("see.snapshot"); }, 60) < 60);
    EXPECT((visitor.has("see") && !visitor.has("see.pre_vote")));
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

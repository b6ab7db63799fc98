// The rows of the menus, chosen by pointer. Each act is undone, which has to restore the digest. Checks the engine's
// state.

#include <algorithm>
#include <array>

#include "screen.h"
#include "support/test.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

using raft::NodeId;

// A cluster of five with a leader and a stored value, paused, with a follower selected.
struct Menus : Screen {
  Menus() : Screen({1280, 800}, still()) {
    REQUIRE(app().open("first_election").ok());
    play_until(1'300'000);
    REQUIRE(current_leader(frame()) != nullptr);
    leader = current_leader(frame())->id;
    follower = NodeId(leader.value() == 1 ? 2 : 1);
    select(follower);
  }
  static Host still() {
    Host host;
    host.reduced_motion = true;
    return host;
  }
  void select(NodeId id) { click("member." + std::to_string(id.value())); }
  const MemberView& member() const { return *find_member(frame(), follower); }
  const LinkView& link() const { return *find_link(frame(), NodeId(1), NodeId(2)); }
  void run(std::int64_t us) { play_until(frame().time_us + us); }

  void choose(const std::string& opener, const std::string& row,
              ImGuiMouseButton button = ImGuiMouseButton_Right) {
    click(opener, button);
    click("menu." + row);
    EXPECT(view("popup") == "false");
  }
  void choose_by_button(const std::string& opener, const std::string& row) {
    choose(opener, row, ImGuiMouseButton_Left);
  }

  NodeId leader;
  NodeId follower;
};

// A row of a menu, and what is true after a click on it.
template <class View>
struct Row {
  const char* name;
  bool (*holds)(const View&);
};

bool fails_next(const MemberView& member, storage::DiskOp op) {
  return member.next_faults == std::vector<NextFault>{{op, storage::DiskFault::Error}};
}

constexpr std::array<Row<MemberView>, 4> kActs = {{
    {"crash", [](const MemberView& m) { return m.process == Process::Crashed; }},
    {"pause", [](const MemberView& m) { return m.process == Process::Paused; }},
    {"timeout", [](const MemberView& m) { return m.status.soft_state.role == raft::Role::Candidate; }},
    {"propose", [](const MemberView& m) { return m.process == Process::Running; }},
}};

constexpr std::array<Row<MemberView>, 9> kOfDisks = {{
    {"slow", [](const MemberView& m) { return m.disk.sync_min_us == 200'000; }},
    {"full", [](const MemberView& m) { return m.disk.full; }},
    {"lie", [](const MemberView& m) { return m.disk.syncs_lie; }},
    {"flaky", [](const MemberView& m) { return m.disk.short_write_per_million == 50'000; }},
    {"snapshot", [](const MemberView& m) { return !m.snapshot_index.is_zero(); }},
    {"tear", [](const MemberView& m) { return m.process == Process::Crashed; }},
    {"kill", [](const MemberView& m) { return m.process == Process::Crashed; }},
    {"fail_sync", [](const MemberView& m) { return fails_next(m, storage::DiskOp::Sync); }},
    {"fail_write", [](const MemberView& m) { return fails_next(m, storage::DiskOp::Write); }},
}};

constexpr std::array<Row<LinkView>, 7> kOfLinks = {{
    {"cut", [](const LinkView& link) { return link.cut; }},
    {"slow", [](const LinkView& link) { return link.latency_min_us == 100'000; }},
    {"reorder", [](const LinkView& link) { return link.latency_mean_us == 100'000; }},
    {"lossy", [](const LinkView& link) { return link.loss_per_million == 300'000; }},
    {"twice", [](const LinkView& link) { return link.duplicate_per_million == 300'000; }},
    {"replay", [](const LinkView& link) { return link.replay_per_million == 300'000; }},
    {"clog", [](const LinkView& link) { return link.clogged; }},
}};

}  // namespace

TEST_SUITE("menus") {
  TEST_CASE("the menu of a member crashes, pauses, times out, writes and isolates") {
    Menus menus;
    const std::string name = "member." + std::to_string(menus.follower.value());
    for (const Row<MemberView>& row : kActs) {
      menus.does(
          row.name, [&] { menus.choose(name, row.name); }, [&] { return row.holds(menus.member()); });
    }
    const std::vector<NodeId> alone = {menus.follower};
    menus.does(
        "isolate", [&] { menus.choose(name, "isolate"); },
        [&] {
          const auto& islands = menus.frame().islands;
          return std::ranges::contains(islands, alone);
        });
  }

  TEST_CASE("the menu of a link has every fault, and heals") {
    Menus menus;
    for (const Row<LinkView>& row : kOfLinks) {
      menus.does(
          row.name, [&] { menus.choose("link.1.2", std::string("link.") + row.name); },
          [&] { return row.holds(menus.link()); });
    }
    menus.click("link.1.2");
    REQUIRE(menus.link().cut);
    menus.does("heal", [&] { menus.choose("link.1.2", "link.heal"); }, [&] { return !menus.link().cut; });
  }

  TEST_CASE("the menu of a disk has every fault, and a new disk for a crashed member") {
    Menus menus;
    for (const Row<MemberView>& row : kOfDisks) {
      const std::string name = std::string("disk.") + row.name;
      const auto choose = [&] {
        if (name == "disk.snapshot")
          return menus.choose("member." + std::to_string(menus.follower.value()), name);
        menus.click("act.disk");
        if (!menus.has("menu." + name)) menus.click("menu.disk.rare");
        menus.click("menu." + name);
        EXPECT(menus.view("popup") == "false");
      };
      menus.does(row.name, choose, [&] { return row.holds(menus.member()); });
    }
    menus.key(ImGuiKey_C);
    menus.does(
        "wipe", [&] { menus.choose_by_button("act.disk", "disk.wipe"); },
        [&] { return menus.member().status.hard_state.term == raft::Term(0); });
  }

  TEST_CASE("a client asks through a member, or by its own menu") {
    Menus menus;
    menus.select(menus.leader);
    const std::size_t before = menus.frame().requests.size();
    const std::array<std::array<const char*, 2>, 7> ways = {{{"put", "write"},
                                                             {"put_bare", "write"},
                                                             {"read", "(ReadIndex)"},
                                                             {"read_lease", "(lease)"},
                                                             {"read_local", "(local)"},
                                                             {"swap", "swap"},
                                                             {"delete", "delete"}}};
    for (const auto& [name, text] : ways) {
      const std::string row = std::string("client.") + name;
      const auto asked = [&, words = text] {
        const auto& requests = menus.frame().requests;
        return requests.size() == before + 1 && requests.back().text.contains(words);
      };
      menus.does(row, [&] { menus.choose_by_button("act.ask", row); }, asked);
      menus.does("client: " + row, [&] { menus.choose("client", row); }, asked);
    }
    menus.does(
        "load", [&] { menus.choose_by_button("act.ask", "client.load"); },
        [&] { return menus.frame().story.back().what.starts_with("5 clients begin"); });
  }

  TEST_CASE("the menu of a message drops, delays, duplicates and delivers it") {
    Menus menus;
    // Half way, and alone on its way, so that no other message covers it.
    const auto halfway = [&]() -> const MessageView* {
      const auto& all = menus.frame().messages;
      for (const MessageView& one : all) {
        const auto beside = std::ranges::count_if(all, [&](const MessageView& other) {
          return other.message.from == one.message.from && other.message.to == one.message.to;
        });
        if (!one.doomed && beside == 1 && one.travelled > 0.3 && one.travelled < 0.7) return &one;
      }
      return nullptr;
    };
    for (int i = 0; i < 400 && halfway() == nullptr; ++i) menus.key(ImGuiKey_RightArrow);
    REQUIRE(halfway() != nullptr);
    const MessageView message = *halfway();
    const std::size_t count = menus.frame().messages.size();
    const auto flying = [&]() -> const MessageView* {
      for (const MessageView& one : menus.frame().messages) {
        if (one.id == message.id) return &one;
      }
      return nullptr;
    };
    const auto does = [&](const std::string& row, const auto& holds) {
      menus.does(
          row, [&] { menus.choose("message." + std::to_string(message.id), "message." + row); }, holds);
    };
    does("drop", [&] { return flying() == nullptr; });
    does("delay", [&] { return flying() != nullptr && flying()->deliver_us > message.deliver_us; });
    does("duplicate", [&] { return menus.frame().messages.size() == count + 1; });
    does("deliver",
         [&] { return flying() == nullptr && menus.frame().decision->server == message.message.to; });
  }

  TEST_CASE("a removed member votes again, and replaces another one through a joint configuration") {
    Menus menus;
    const auto standing = [&](NodeId id) { return standing_of(menus.frame().configuration, id); };
    const auto proposed = [&] {
      return find_member(menus.frame(), menus.leader)->entries.back().type != raft::EntryType::Normal;
    };
    menus.does("remove", [&] { menus.choose_by_button("act.members", "members.remove"); }, proposed);
    menus.choose_by_button("act.members", "members.remove");
    menus.run(300'000);
    REQUIRE(standing(menus.follower) == Standing::Outside);
    menus.choose_by_button("act.members", "members.add");
    menus.run(300'000);
    EXPECT(standing(menus.follower) == Standing::Voter);
    menus.choose_by_button("act.members", "members.remove");
    menus.run(300'000);
    const NodeId other(menus.leader.value() == 3 ? 4 : 3);
    menus.select(other);
    const std::string id = std::to_string(menus.follower.value());
    menus.palette("replace s" + id, "members.replace." + id);
    menus.run(600'000);
    EXPECT(menus.frame().configuration.voters_outgoing.empty());
    EXPECT(standing(menus.follower) == Standing::Voter);
    EXPECT(standing(other) == Standing::Outside);
  }
}

}  // namespace raftarium::viz

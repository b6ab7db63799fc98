// The disks and the snapshots on the stage, against the bytes of the simulated disks.

#include <algorithm>
#include <map>

#include "base/prng.h"
#include "base/text.h"
#include "screen.h"
#include "storage/recovery.h"
#include "support/seeds.h"
#include "support/test.h"
#include "viz/actions/acts.h"
#include "viz/frame/stored_log.h"

namespace raftarium::viz {
namespace {

class DiskScreen : public Screen {
 public:
  DiskScreen(const std::string& cluster, const std::string& actions, bool rows, Vec2 size = {1280, 800},
             std::uint64_t seed = 1)
      : Screen(size) {
    REQUIRE(app()
                .open_text("test.json",
                           base::text(R"({"raftarium": 8, "title": "T", "duration": "6s", "seed": )", seed,
                                      R"(, "cluster": {)", cluster,
                                      R"(}, "actions": [{"at": "10ms", "do": "timeout", "node": "S1"})",
                                      actions, "]}"))
                .ok());
    app().set_playing(false);
    app().workbench().selection().stage.rows = rows;
  }
  void go_to(std::int64_t ms) {
    app().seek(ms * 1000);
    draw(6, kLongPictureS);
  }
  bool says(const std::string& region, const std::string& text) {
    std::string words = words_in(region);
    std::ranges::replace(words, '\n', ' ');
    return words.contains(text);
  }
  const storage::MemoryDisk& disk(std::uint64_t id) {
    return *app().workbench().timeline().world().disk(raft::NodeId(id));
  }
  // By index: "synced", "torn" and so on.
  std::map<std::uint64_t, std::string> drawn_records(std::uint64_t id) const {
    std::map<std::uint64_t, std::string> records;
    for (const char* state : {"synced", "unsynced", "kept", "torn", "lost"}) {
      const std::string prefix = base::text("disk.", state, ".", id, ".");
      for (const std::string& name : regions()) {
        if (name.starts_with(prefix)) records[std::stoull(name.substr(prefix.size()))] = state;
      }
    }
    return records;
  }
};

storage::Recovered recovered_from(storage::MemoryDisk disk) {
  auto found = storage::recover(disk, std::nullopt, disk.names());
  REQUIRE(found.ok());
  return std::move(*found);
}

// Compares what the stage reads from a disk with what a restart would find, with and without the page cache.
void expect_as_recovered(const storage::MemoryDisk& disk, const StoredLog& log) {
  const storage::Recovered found = recovered_from(disk.without_faults());
  storage::MemoryDisk durable = disk.without_faults();
  durable.crash([] { return false; });
  const storage::Recovered synced = recovered_from(durable);
  EXPECT_FALSE(log.is_damaged);
  EXPECT(log.snapshot == (found.snapshot != nullptr ? found.snapshot->index : raft::Index()));
  EXPECT(log.last.index == found.replay.last_index());
  EXPECT(log.has_torn_tail == found.end.torn.has_value());
  EXPECT(log.term ==
         std::max(found.replay.hard_state().term, found.votes ? found.votes->term : raft::Term()));
  EXPECT(log.entries.empty() == (log.last.index == log.snapshot));
  // Only the end of the log is read.
  raft::Index index = log.last.index - log.entries.size();
  EXPECT(index >= log.snapshot);
  for (const StoredEntry& stored : log.entries) {
    index = index + 1;
    CAPTURE(index.value());
    EXPECT(stored.entry.index == index);
    EXPECT(stored.entry.term == found.replay.entries().term(index).term);
    EXPECT((stored.state == StoredEntry::State::Synced) ==
           (index <= synced.replay.last_index() &&
            synced.replay.entries().term(index).term == stored.entry.term));
  }
}

// Writes on slow disks. S3 is down for long enough to need the leader's snapshot, and then any server loses power.
std::string writes_and_power_failures(base::Prng& dice) {
  std::string actions = R"(, {"at": "200ms", "do": "set_disk", "sync_min": "20ms"},
      {"at": "250ms", "do": "crash", "node": "S3"}, {"at": "900ms", "do": "restart", "node": "S3"})";
  for (std::uint64_t ms = 300; ms < 2400; ms += 40) {
    actions += base::text(R"(, {"at_ms": )", ms, R"(, "do": "put", "key": "x", "value": ")",
                          std::string(8 + dice.below(700), 'v'), "\"}");
  }
  for (std::uint64_t ms = 950; ms < 2400; ms += 500) {
    const std::string node = base::text(R"(, "node": "S)", 1 + dice.below(3), "\"}");
    actions += base::text(R"(, {"at_ms": )", ms + dice.below(200), R"(, "do": "crash", "unsynced": "torn")",
                          node, R"(, {"at_ms": )", ms + 350, R"(, "do": "restart")", node);
  }
  return actions;
}

bool has_run_of(char letter, const storage::MemoryDisk& disk) {
  const std::vector<std::uint8_t> bytes = disk.contents("00000001.wal");
  return std::search_n(bytes.begin(), bytes.end(), 8, static_cast<std::uint8_t>(letter)) != bytes.end();
}

constexpr const char* kThree = R"("members": 3, "latency_min": "10ms", "latency_mean": "0s")";
constexpr const char* kTear = R"(, {"at": "500ms", "do": "put", "key": "x", "value": "7"},
    {"at": "1s", "do": "tear_write", "node": "S3"}, {"at": "1s", "do": "put", "key": "x", "value": "8"},
    {"at": "2s", "do": "restart", "node": "S3"})";

}  // namespace

TEST_SUITE("disks on the stage") {
  TEST_CASE("after random power failures, each drawn record is what the disk's bytes say") {
    std::map<std::string, int> seen;
    const test::Seeds seeds = test::seeds_of("RAFTARIUM_POWER_FAILURES", {1, test::sized(24, 60, 2000)});
    for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
      CAPTURE(seed);
      base::Prng dice(seed);
      // The entry at index 2 consists of the letter b, and so on.
      std::string actions = R"(, {"at": "300ms", "do": "set_disk", "sync_min": "60ms"})";
      for (std::size_t index = 2; index <= 6; ++index) {
        actions += base::text(
            R"(, {"at_ms": )", 400 + 25 * index, R"(, "do": "put", "key": "x", "value": ")",
            std::string(8 + dice.below(seed % 2 == 0 ? 900 : 90), static_cast<char>('a' + index - 1)),
            "\"}");
      }
      const std::uint64_t id = 1 + dice.below(3);
      const std::int64_t crash_ms = 465 + dice.below(120);
      actions += base::text(R"(, {"at_ms": )", crash_ms,
                            R"(, "do": "crash", "unsynced": "torn", "node": "S)", id, "\"}");
      DiskScreen screen(kThree, actions, true, {1280, 800}, seed);

      screen.go_to(crash_ms - 1);
      storage::MemoryDisk durable = screen.disk(id).without_faults();
      durable.crash([] { return false; });
      const std::uint64_t synced = recovered_from(durable).replay.last_index().value();
      const std::uint64_t written =
          recovered_from(screen.disk(id).without_faults()).replay.last_index().value();
      EXPECT(screen.drawn_records(id).size() == written);
      for (const auto& [index, state] : screen.drawn_records(id))
        EXPECT(state == (index <= synced ? "synced" : "unsynced"));

      screen.go_to(crash_ms + 1);
      const storage::Recovered left = recovered_from(screen.disk(id).without_faults());
      EXPECT(screen.frame().members[id - 1].status.last_index == left.replay.last_index());
      EXPECT(screen.drawn_records(id).size() >= written);
      // A long note takes their place.
      if (const std::string strip = base::text("disk.strip.", id); screen.says(strip, "vote")) {
        EXPECT(screen.says(strip, " S1"));
        EXPECT(screen.says(strip, "term") ==
               screen.says(strip, base::text("term ", left.replay.hard_state().term, ", vote")));
        ++seen["vote"];
      }
      for (const auto& record : screen.drawn_records(id)) {
        const std::uint64_t index = record.first;
        const std::string& state = record.second;
        CAPTURE(index);
        ++seen[state];
        EXPECT((state == "synced" || state == "kept") == (index <= left.replay.last_index().value()));
        if (state == "kept") EXPECT(index > synced);
        if (state == "torn") EXPECT(left.end.torn.has_value());
        if (state == "lost") EXPECT_FALSE(has_run_of(static_cast<char>('a' + index - 1), screen.disk(id)));
      }
    }
    for (const char* state : {"kept", "torn", "lost", "vote"}) EXPECT_MESSAGE(seen[state] > 0, state);
  }

  TEST_CASE("with snapshots, the stage reads from each disk what a restart would recover") {
    std::map<std::string, int> seen;
    const test::Seeds seeds = test::seeds_of("RAFTARIUM_POWER_FAILURES", {1, test::sized(4, 10, 1000)});
    for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
      CAPTURE(seed);
      base::Prng dice(seed);
      const std::string cluster =
          base::text(kThree, R"(, "wal_segment_bytes": 4096, "snapshot_entries": )", 3 + dice.below(18),
                     R"(, "snapshot_keep_entries": )", dice.below(3));
      DiskScreen screen(cluster, writes_and_power_failures(dice), true, {1280, 800}, seed);
      for (std::int64_t ms = 300; ms < 2600; ms += 13) {
        CAPTURE(ms);
        screen.app().seek(ms * 1000);
        screen.draw();
        for (const MemberView& member : screen.frame().members) {
          const std::uint64_t id = member.id.value();
          CAPTURE(id);
          const StoredLog log = read_stored_log(screen.disk(id), {});
          expect_as_recovered(screen.disk(id), log);
          if (log.snapshot.is_zero()) continue;
          ++seen[log.has_torn_tail ? "torn after a snapshot" : "snapshot"];
          if (!screen.disk(id).exists("00000001.wal")) ++seen["deleted segment"];
          if (member.process != Process::Crashed) continue;
          EXPECT(member.status.last_index == log.last.index);
          EXPECT(member.snapshot_index <= log.snapshot);  // its log may keep entries behind the snapshot
          for (const auto& record : screen.drawn_records(id)) {
            const bool is_intact = record.second == "synced" || record.second == "kept";
            EXPECT(is_intact == (log.find(raft::Index(record.first)) != nullptr));
            ++seen["drawn"];
          }
        }
        for (const MessageView& view : screen.frame().messages)
          seen["sent snapshot"] += static_cast<int>(view.message.type == raft::MessageType::MsgSnap);
      }
    }
    for (const char* what :
         {"snapshot", "torn after a snapshot", "deleted segment", "sent snapshot", "drawn"})
      EXPECT_MESSAGE(seen[what] > 0, what);
  }

  TEST_CASE(
      "a torn write is drawn and told from the sync to the repair, as a ring and as rows, also on a phone") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      for (const bool rows : {false, true}) {
        CAPTURE(size.x);
        CAPTURE(rows);
        DiskScreen screen(kThree, kTear, rows, size);
        screen.go_to(900);
        EXPECT_FALSE(screen.has("disk.strip.3"));
        screen.go_to(1040);
        EXPECT(screen.drawn_records(3).at(3) == "unsynced");
        EXPECT(screen.says("disk.strip.3", "syncing"));
        screen.go_to(1070);
        EXPECT(screen.drawn_records(3).at(3) == "torn");
        EXPECT(screen.says("stage", "memory is empty"));
        EXPECT_FALSE(screen.has("log.3.2"));
        EXPECT(screen.says("panel.caption", "Only a part of the record with entry 3 has reached its disk"));
        screen.go_to(2000);
        EXPECT(screen.says("panel.caption", "cuts the torn tail"));
        EXPECT(screen.says("disk.strip.3", "cut off"));
        EXPECT(screen.has("log.3.2"));
        screen.go_to(2400);
        EXPECT(screen.drawn_records(3).at(3) == "synced");
        screen.go_to(5500);
        EXPECT_FALSE(screen.has("disk.strip.3"));
      }
    }
  }

  TEST_CASE("the tabs Disk and Server say the same of a torn write as the stage") {
    DiskScreen screen(kThree, kTear, false);
    screen.app().workbench().selection().select(raft::NodeId(3));
    screen.app().workbench().selection().open(Tab::Disk);
    screen.go_to(1070);
    EXPECT(screen.says("disk.summary", "x=8 is torn"));
    EXPECT(screen.says("panel.inspector", "x=8 is torn"));
  }

  TEST_CASE("three gestures tear a write without a slow disk, in a server's menu or in the Disk tab") {
    for (const auto& [second, third] :
         {std::pair("offer.more", "menu.disk.tear_write"), {"tab.disk", "act.disk.tear_write"}}) {
      DiskScreen screen(kThree, "", false);
      screen.go_to(500);
      for (const char* region : {"member.2", second, third}) screen.click(region);
      screen.go_to(700);
      EXPECT(screen.drawn_records(2).at(2) == "torn");
    }
  }

  TEST_CASE("A torn write says what to watch for until it happens, and Disk then shows the torn server") {
    Screen screen;
    REQUIRE(screen.app().open("torn_write").ok());
    screen.app().set_playing(true);
    bool has_said = false;
    for (int i = 0; screen.draw(1, 0.1), screen.view("playing") == "true"; ++i) {
      REQUIRE(i < 100);
      has_said = has_said || screen.view("notice").starts_with("Watch for this");
    }
    EXPECT(has_said);
    EXPECT(screen.view("notice") == "");
    screen.click("tab.disk");
    EXPECT(screen.frame().disk->member == raft::NodeId(3));
  }

  TEST_CASE("in a lesson's ring, a crashed server's indexes stand between its empty memory and its disk") {
    DiskScreen screen(kThree, kTear, false);
    screen.app().workbench().selection().guide.mode = Guidance::Mode::Lesson;
    screen.go_to(1070);
    const std::vector<NotedText> all = screen.written();
    const auto memory = std::ranges::find(all, "memory is empty", &NotedText::text);
    REQUIRE(memory != all.end());
    const Rect strip = screen.region("disk.strip.3");
    const Rect between{strip.x, memory->at.y + 8, strip.w, strip.y - memory->at.y - 8};
    EXPECT(std::ranges::any_of(
        all, [&](const NotedText& one) { return one.text == "index 1" && between.contains(one.at); }));
  }

  TEST_CASE("the story leaves out the padding of a long value") {
    DiskScreen screen(kThree,
                      base::text(R"(, {"at": "200ms", "do": "put", "key": "x", "value": "2)",
                                 std::string(900, 'v'), "\"}"),
                      false);
    screen.go_to(500);
    EXPECT(screen.says("panel.story", "write x=2"));
    EXPECT_FALSE(screen.says("panel.story", "vv"));
  }

  TEST_CASE("the button Disks shows them; seven servers have one each, and of fifteen one is shown") {
    for (const bool rows : {false, true}) {
      for (const std::size_t servers : {7U, 15U}) {
        DiskScreen screen(base::text(R"("members": )", servers), "", rows);
        screen.go_to(500);
        const auto strips = [&] {
          const std::vector<std::string> all = screen.regions();
          return std::ranges::count_if(
              all, [](const std::string& name) { return name.starts_with("disk.strip."); });
        };
        EXPECT(strips() == 0);
        screen.click("stage.disks");
        screen.go_to(600);
        EXPECT(strips() == (servers == 7 ? 7 : 1));
        screen.click("stage.disks");
        EXPECT(strips() == 0);
      }
    }
  }

  TEST_CASE("a snapshot is a short block with its state, which stays in view and travels to a follower") {
    const char* actions = R"(, {"at": "200ms", "do": "crash", "node": "S3"},
        {"at": "300ms", "do": "load", "key": "k", "count": 5}, {"at": "800ms", "do": "put", "key": "x", "value": "6"},
        {"at": "1s", "do": "snapshot", "node": "S1"}, {"at": "1100ms", "do": "load", "key": "k", "count": 6},
        {"at": "2s", "do": "restart", "node": "S3"})";
    for (const bool rows : {false, true}) {
      CAPTURE(rows);
      DiskScreen screen(kThree, actions, rows);
      for (const std::int64_t ms : {1000, 1900}) {
        screen.go_to(ms);
        EXPECT(screen.says("snapshot.1", "x=6"));
        EXPECT(screen.region("snapshot.1").w < 130);
      }
      const auto is_snapshot = [](const MessageView& view) {
        return view.message.type == raft::MessageType::MsgSnap;
      };
      screen.go_to(2000);
      for (int step = 0; step < 40 && std::ranges::none_of(screen.frame().messages, is_snapshot); ++step)
        screen.click("transport.step");
      screen.draw(6, Screen::kLongPictureS);
      EXPECT(screen.says("waiting.1.3", "snapshot: k0=5  x=6"));
      screen.go_to(3000);
      EXPECT(screen.says("snapshot.3", "x=6"));
    }
  }
}

}  // namespace raftarium::viz

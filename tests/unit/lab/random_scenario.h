#pragma once
// Random scenarios, for tests that must hold for every story.

#include <array>
#include <cstdint>
#include <string>

#include "base/prng.h"
#include "base/text.h"
#include "raft/dialect.h"

namespace raftarium::lab::facts {

// A text whose parts are evaluated in order, so that a seed gives the same random run with every compiler. Braces
// guarantee that order; function calls do not.
struct InOrder {
  template <class... Parts>
  explicit InOrder(const Parts&... parts) : text(base::text(parts...)) {}
  std::string text;
};

// A cluster with random actions of nearly every kind. A harsh one also breaks what Raft relies on: disks lose what was
// saved, clusters are started anew by one member, and leases are longer than others wait.
class RandomRun {
 public:
  explicit RandomRun(std::uint64_t seed, bool harsh = false) : seed_(seed), prng_(seed), harsh_(harsh) {}

  // Adds faults that make one server's view differ from the world: links that fail in one direction, disks that hang
  // or lie, unequal timers, and actions on single messages.
  RandomRun& lopsided() {
    lopsided_ = true;
    return *this;
  }

  // Uses the paper's dialect, or every second time a mixture. Needs the newest version.
  RandomRun& on_paper() {
    on_paper_ = true;
    return *this;
  }

  // `version` 0: one of the first three.
  std::string json(int version = 0) {
    members_ = 1 + below(7);
    std::string actions;
    const std::uint32_t count = 5 + below(30);
    for (std::uint32_t i = 0; i < count; ++i) {
      const std::string time = InOrder{"\"at_ms\": ", 300 + below(7000), ", "}.text;
      const std::string what = action();
      actions += InOrder{i == 0 ? "{" : ",\n{", what.starts_with("\"when") ? "" : time, what, "}"}.text;
    }
    if (members_ > 2 && one_in(3)) actions += replacement();
    const auto early = static_cast<int>(1 + below(3));
    return InOrder{"{\"raftarium\": ",
                   version == 0 ? early : version,
                   ", \"title\": \"Storm\", \"seed\": ",
                   seed_,
                   ", \"duration_ms\": 8000, \"cluster\": ",
                   cluster(),
                   ", \"actions\": [",
                   actions,
                   "]}"}
        .text;
  }

 private:
  std::uint32_t below(std::uint32_t limit) { return prng_.below(limit); }
  bool one_in(std::uint32_t n) { return below(n) == 0; }
  std::string member() { return InOrder{"\"S", 1 + below(members_), "\""}.text; }
  std::string who() { return one_in(3) ? "\"leader\"" : member(); }
  std::string two(const char* first, const char* second) {
    const std::uint32_t a = below(members_);
    const std::uint32_t b = members_ == 1 ? 0 : (a + 1 + below(members_ - 1)) % members_;
    return InOrder{"\"", first, "\": \"S", a + 1, "\", \"", second, "\": \"S", b + 1, "\""}.text;
  }

  // Removes a member. A new machine takes its name, and is added.
  std::string replacement() {
    const std::string node = member();
    std::uint32_t at_ms = 1000 + below(4000);
    std::string actions;
    for (const std::string& step :
         {"\"do\": \"reconfigure\", \"remove\": [" + node + "]", "\"do\": \"crash\", \"node\": " + node,
          "\"do\": \"wipe\", \"joins\": true, \"node\": " + node, "\"do\": \"restart\", \"node\": " + node,
          "\"do\": \"reconfigure\", \"add\": [" + node + "]"}) {
      actions += InOrder{",\n{\"at_ms\": ", at_ms, ", ", step, "}"}.text;
      at_ms += 300;
    }
    return actions;
  }

  std::string cluster() {
    std::string out = InOrder{"{\"members\": ", members_}.text;
    const auto add = [&](const char* field, const auto& value) {
      out += InOrder{", \"", field, "\": ", value}.text;
    };
    if (on_paper_) {
      add("dialect", "\"paper\"");
      for (const char* extension : {"pre_vote", "check_quorum", "no_op_entry"})
        add(extension, one_in(4) ? "true" : "false");
      for (const raft::DialectRow& option : raft::kDialectOptions) {
        if (seed_ % 2 == 0 && one_in(3)) add(option.name, "true");
      }
    }
    if (!on_paper_ && one_in(3)) add("pre_vote", "false");
    if (!on_paper_ && one_in(4)) add("check_quorum", "false");
    if (one_in(3)) add("loss_per_million", below(200'000));
    if (one_in(4)) add("duplicate_per_million", below(200'000));
    if (one_in(5)) add("replay_per_million", below(50'000));
    if (one_in(3)) add("sync_min_us", below(20'000));
    if (one_in(3)) add("snapshot_entries", 3 + below(20));
    if (one_in(6)) add("step_us", 100 + below(2000));
    if (harsh_ && !out.contains("check_quorum")) {
      add("lease_reads", "true");
      add("own", InOrder{"{", member(), ": {\"election_ticks\": ", 20 + below(100), "}}"}.text);
    }
    if (lopsided_ && one_in(2)) add("storage", "\"blocking\"");
    if (lopsided_ && !harsh_ && one_in(2))
      add("own", InOrder{"{", member(), ": {\"election_ticks\": ", 8 + below(200), "}}"}.text);
    if (members_ > 2 && one_in(4)) add("spares", InOrder{"[\"S", members_, "\"]"}.text);
    if (members_ > 3 && one_in(4)) add("learners", "[\"S1\"]");
    return out + "}";
  }

  std::string action() {
    const auto simple = [&](const char* what) {
      return InOrder{"\"do\": \"", what, "\", \"node\": ", who()}.text;
    };
    if (harsh_ && one_in(4)) return harsh_action();
    if (lopsided_ && members_ > 1 && one_in(2)) return lopsided_action();
    switch (below(29)) {
      case 0:
      case 1:
        return InOrder{simple("crash"), one_in(2)   ? ", \"unsynced\": \"torn\""
                                        : one_in(2) ? ", \"unsynced\": \"kept\""
                                                    : ""}
            .text;
      case 2:
      case 3:
      case 4:
        return "\"do\": \"restart\", \"node\": \"crashed\"";
      case 5:
        return simple("pause");
      case 6:
        return InOrder{"\"do\": \"resume\", \"node\": ", member()}.text;
      case 7:
        return simple("isolate");
      case 8:
        return "\"do\": \"heal_all\"";
      case 9:
        return members_ < 2 ? simple("timeout") : InOrder{"\"do\": \"cut\", ", two("from", "to")}.text;
      case 10:
        return members_ < 2 ? simple("timeout") : InOrder{"\"do\": \"heal\", ", two("from", "to")}.text;
      case 11:
        return members_ < 2 ? simple("timeout")
                            : InOrder{"\"do\": \"partition\", \"size\": ", 1 + below(members_ - 1)}.text;
      case 12:
        return simple("timeout");
      case 13:
        return members_ < 2
                   ? simple("timeout")
                   : InOrder{"\"do\": \"transfer\", \"from\": \"leader\", \"to\": ", member()}.text;
      case 14:
        return InOrder{simple("drift"), ", \"drift_ppm\": ", static_cast<int>(below(400'000)) - 200'000}
            .text;
      case 15:
        return InOrder{simple("jump"), ", \"delay_us\": ", 1000 + below(400'000)}.text;
      case 16:
        return "\"do\": \"wipe\", \"node\": \"crashed\"";
      case 17:
        return InOrder{"\"do\": \"set_disk\", \"node\": ", member(), ", \"sync_min_us\": ", below(300'000)}
            .text;
      case 18:
        return InOrder{"\"do\": \"fail_disk\", \"node\": ", member(), ", \"call\": \"",
                       one_in(2) ? "write" : "sync", "\", \"fault\": \"error\""}
            .text;
      case 19:
        return simple("snapshot");
      case 20:
        return InOrder{"\"do\": \"reconfigure\", \"remove\": [", member(), "]"}.text;
      case 21:
        return InOrder{"\"do\": \"reconfigure\", \"",
                       one_in(2) ? "add" : "add_learners",
                       "\": [",
                       member(),
                       "]",
                       one_in(3) ? ", \"transition\": \"explicit\"" : ""}
            .text;
      case 22:
        return "\"do\": \"leave_joint\"";
      case 23:
        return InOrder{"\"do\": \"set_process\", \"node\": ", member(), ", \"step_us\": ", below(3) * 2500}
            .text;
      case 24:
        return InOrder{
            "\"do\": \"nemesis\", \"faults\": [\"crash\", \"pause\", \"partition\", \"cut\", \"clog\", "
            "\"delay\", \"drift\", \"jump\"], \"strikes\": ",
            1 + below(10), ", \"between_us\": 200000, \"lasts_us\": 300000"}
            .text;
      case 25:
        return "\"do\": \"load\", \"key\": \"k\", \"count\": 30, \"clients\": 3, \"every_us\": 50000, "
               "\"reads_per_million\": 300000";
      case 26:
        return "\"do\": \"read\", \"key\": \"x\"";
      case 27:
        return InOrder{"\"do\": \"swap\", \"key\": \"x\", \"expected\": \"", below(3), "\", \"value\": \"",
                       below(3), "\""}
            .text;
      default:
        return InOrder{"\"do\": \"put\", \"key\": \"x\", \"value\": \"", below(3), "\"",
                       one_in(3) ? ", \"session\": false" : ""}
            .text;
    }
  }

  std::string lopsided_action() {
    const auto set_link = [&](std::uint32_t latency_us, const char* rest) {
      return InOrder{"\"do\": \"set_link\", ",
                     two("from", "to"),
                     ", \"latency_min_us\": ",
                     latency_us,
                     ", \"latency_mean_us\": 1000, \"loss_per_million\": ",
                     rest}
          .text;
    };
    switch (below(8)) {
      case 0:
      case 1:
        return InOrder{"\"do\": \"cut\", ", two("from", "to")}.text;
      case 2:
        return set_link(1000, one_in(2) ? "1000000" : "0, \"clogged\": true");
      case 3:
        return set_link(below(400'000), "0");
      case 4:
        return InOrder{"\"do\": \"set_disk\", \"node\": ", who(),
                       one_in(3) ? ", \"syncs_lie\": true" : ", \"sync_min_us\": 3000000"}
            .text;
      case 5:
        return "\"do\": \"read\", \"key\": \"x\"";
      default: {
        constexpr std::array kActions{"drop\"", "duplicate\"", "deliver\"",
                                      "delay\", \"delay_us\": 300000"};
        return InOrder{"\"when\": {\"message_sent\": {\"from\": ",
                       member(),
                       ", \"nth\": ",
                       1 + below(100),
                       "}}, \"do\": \"",
                       kActions.at(below(4))}
            .text;
      }
    }
  }

  std::string harsh_action() {
    switch (below(4)) {
      case 0:
        return "\"do\": \"restart\", \"node\": \"crashed\", \"force_new_cluster\": true";
      case 1:
        return "\"do\": \"read\", \"key\": \"x\", \"mode\": \"lease\"";
      case 2:
        return InOrder{"\"do\": \"damage\", \"node\": ", member(),
                       ", \"file\": \"00000001.wal\", \"offset\": ", 512 * below(8), ", \"zeroed\": true"}
            .text;
      default:
        return InOrder{"\"do\": \"transfer\", \"from\": \"leader\", \"to\": ", member()}.text;
    }
  }

  std::uint64_t seed_;
  base::Prng prng_;
  bool harsh_;
  bool lopsided_ = false;
  bool on_paper_ = false;
  std::uint32_t members_ = 0;
};

}  // namespace raftarium::lab::facts

// Suggestions for unknown words: by spelling, or by the names that other systems use.

#include "json/did_you_mean.h"

#include "lab/scenario/scenario.h"
#include "lab/scenario/scenario_words.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

TEST_CASE("the nearest word is suggested, but only if it is similar") {
  const std::vector<std::string> known{"partition", "put", "pause", "wipe", "do"};
  EXPECT(json::did_you_mean("partitoin", known) == " (did you mean \"partition\"?)");
  EXPECT(json::did_you_mean("puse", known) == " (did you mean \"pause\"?)");
  for (const char* same : {"Put", "PUT ", "ｐｕｔ"})
    EXPECT(json::did_you_mean(same, known) == " (did you mean \"put\"?)");
  for (const std::string& far : {std::string("elephant"), std::string("at"), std::string("wrong"),
                                 std::string(), std::string(100'000, 'p')}) {
    EXPECT(json::did_you_mean(far, known).empty());
  }
}

std::string about_action(const std::string& fields) {
  const auto scenario = parse_scenario(
      "s.json", R"({"raftarium": 1, "title": "T", "duration_ms": 1000, "actions": [{)" + fields + "}]}");
  return scenario ? "" : scenario.error().message;
}

TEST_CASE("names of etcd, Kubernetes, Consul and the paper lead to our actions") {
  const std::vector<std::pair<const char*, const char*>> names{{"write", "put"},
                                                               {"set", "put"},
                                                               {"get", "read"},
                                                               {"kill", "crash"},
                                                               {"stop", "crash"},
                                                               {"start", "restart"},
                                                               {"add", "reconfigure"},
                                                               {"remove", "reconfigure"},
                                                               {"removeServer", "remove_server"},
                                                               {"disconnect", "isolate"},
                                                               {"compact", "snapshot"},
                                                               {"compareAndSwap", "swap"},
                                                               {"transfer-leader", "transfer"},
                                                               {"campaign", "timeout"},
                                                               {"freeze", "pause"}};
  for (const auto& [one, meant] : names) {
    const auto& said = one;  // structured bindings cannot be captured
    CAPTURE(said);
    EXPECT(about_action(std::string(R"("at_ms": 1, "do": ")") + said + '"') ==
           std::string(R"(s.json:1:84: actions[0].do: unknown action ")") + said + "\" (did you mean \"" +
               meant + "\"?)");
  }
}

TEST_CASE("a misnamed field is reported once, and not also as missing") {
  EXPECT(about_action(R"("ts": 7, "do": "crash", "server": "S1")") ==
         "s.json:1:66: actions[0].ts: unknown field (did you mean \"at_ms\"?)\n"
         "s.json:1:90: actions[0].server: unknown field (did you mean \"node\"?)");
  EXPECT(about_action(R"("at_ms": 7, "action": "crash", "id": "S1")") ==
         "s.json:1:78: actions[0].action: unknown field (did you mean \"do\"?)\n"
         "s.json:1:97: actions[0].id: unknown field (did you mean \"node\"?)");
}

TEST_CASE("a voter is demoted by adding it as a learner") {
  EXPECT(about_action(R"("at_ms": 7, "do": "reconfigure", "demote": ["S3"])") ==
         "s.json:1:99: actions[0].demote: unknown field (did you mean \"add_learners\"?)");
}

TEST_CASE("a word that means something else is not suggested") {
  const std::vector<std::pair<const char*, std::vector<std::string>>> unlike{
      {"deploy", {"delay"}},
      {"rename", {"resume"}},
      {"min_term", {"max_term"}},
      {"no_pre_vote", {"pre_vote"}},
      {"unwipe", {"wipe"}},
      {"node4", {"node1", "node2"}},
      {"witnesses", {"learners"}},
      {"restore", {"restart"}},
      {"sleep", {"pause"}},
      {"send", {"deliver"}},
      {"latency_max", {"latency_min"}}};
  for (const auto& one : unlike) {
    CAPTURE(one.first);
    EXPECT(json::meant_word(one.first, one.second).empty());
  }
  EXPECT(json::meant_word("unisolate", {"isolate", "heal_all"}) == "heal_all");
  EXPECT(about_action(R"("at_ms": 1, "do": "restore")").contains("\"restore\" (there are no backups"));
  EXPECT(about_action(R"("at_ms": 1, "do": "set_link", "node": "S1")").contains("a link has two ends"));
  EXPECT(about_action(R"("at_ms": 1.0000000000000000001, "do": "heal_all")").contains("a tiny fraction"));
  const auto cluster = parse_scenario(
      "s.json", R"({"raftarium": 1, "title": "T", "duration_ms": 1, "cluster": {"witnesses": 1}})");
  EXPECT(cluster.error().message.ends_with(
      "cluster.witnesses: unknown field (there are no witnesses: every voter keeps the whole log)"));
}

TEST_CASE("a suggestion never changes the unit of a time") {
  const std::vector<std::string> known{"tick", "tick_us", "at", "at_ms", "at_us"};
  EXPECT(json::meant_word("tick_ms", known) == "tick");
  EXPECT(json::meant_word("tickIntervalMs", known) == "tick");
  EXPECT(json::meant_word("at_seconds", known) == "at");
  EXPECT(json::meant_word("at_ns", known) == "at");
  EXPECT(json::meant_word("time_ms", known) == "at_ms");
}

TEST_CASE("members: s1 means S1, and names with the same number are suggested") {
  EXPECT(about_action(R"("at_ms": 1, "do": "crash", "node": "s1")").empty());
  for (const char* near : {"\"node1\"", "\"n1\"", "\"1\"", "1", "\"server-1\""}) {
    CAPTURE(near);
    EXPECT(about_action(std::string(R"("at_ms": 1, "do": "crash", "node": )") + near)
               .contains("(did you mean \"S1\"?)"));
  }
}

TEST_CASE("no valid action is taken for another one") {
  std::vector<std::string> actions;
  for (std::size_t i = 0; i < sim::kCommandKinds; ++i)
    actions.emplace_back(sim::describe(static_cast<sim::Command::Kind>(i)));
  for (const std::string& word : actions) EXPECT(json::meant_word(word, actions) == word);
}

}  // namespace
}  // namespace raftarium::lab

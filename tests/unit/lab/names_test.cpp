// Servers with names in scenarios, predicates, lessons and exports.

#include "sim/names.h"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/text.h"
#include "classroom/lessons/lesson.h"
#include "lab/exports/export.h"
#include "lab/scenario/action.h"
#include "lab/scenario/link.h"
#include "lab/scenario/scenario.h"
#include "lab/telling/narration_fold.h"
#include "lab/timeline/play.h"
#include "support/test.h"

namespace raftarium::lab::with_names {
namespace {

using raft::NodeId;

constexpr const char* kThree = R"("members": ["fra", "ams", "iad"])";

std::string file(const std::string& cluster, const std::string& more = "", int version = kScenarioVersion) {
  return "{\"raftarium\": " + std::to_string(version) +
         R"(, "title": "T", "duration": "2s", "cluster": {)" + cluster + "}" +
         (more.empty() ? "" : ", " + more) + "}";
}

Scenario parsed(const std::string& text) {
  auto scenario = parse_scenario("s.json", text);
  REQUIRE_MESSAGE(scenario.ok(), scenario.error().message);
  return std::move(*scenario);
}

// The error without file, line and column.
std::string complaint(const std::string& text) {
  const auto scenario = parse_scenario("s.json", text);
  return scenario ? "" : scenario.error().message.substr(scenario.error().message.find(": ") + 2);
}

std::string exported(const Scenario& scenario, ExportFormat format) {
  std::string text;
  export_run(scenario, {format}, [&](std::string_view piece) { text += piece; });
  return text;
}

bool has(const std::string& text, std::string_view part) { return text.contains(part); }

TEST_CASE("a name and an S-number mean the same server everywhere, and the name is written") {
  const auto with = [](const std::string& one, const std::string& two, const std::string& three) {
    return parsed(file(std::string(kThree) + ", \"learners\": [" + three + "], \"spares\": [" + two +
                           "], \"logs\": {" + one + ": [1]}, \"own\": {" + two + ": {\"pre_vote\": false}}",
                       R"("actions": [{"at": "1s", "do": "cut", "from": )" + one + ", \"to\": " + two +
                           R"(}, {"at": "1s", "do": "partition", "groups": [[)" + three +
                           R"(], ["others"]]},
            {"when": {"crashed": {"node": )" +
                           two + R"(}}, "do": "reconfigure", "promote": [)" + three + "]}]"));
  };
  const Scenario named = with("\"fra\"", "\"ams\"", "\"iad\"");
  EXPECT(named.cluster.members == 3);
  EXPECT(named.actions.at(0).command.peer == NodeId(2));
  EXPECT_FALSE(named.cluster.of(NodeId(2)).pre_vote);
  const std::string text = to_json(named, false);
  EXPECT(text == to_json(with("\"S1\"", "\"S2\"", "\"S3\""), false));
  EXPECT(text == to_json(from_link(to_link(named).value()).value(), false));
  EXPECT(
      has(text, R"("members":["fra","ams","iad"],"learners":["iad"],"spares":["ams"],"logs":{"fra":[1]})"));
  EXPECT(parse_action(R"({"do": "crash", "node": "iad"})", 3, named.cluster.names)->node == NodeId(3));
}

TEST_CASE("the names that people use work in actions and predicates") {
  for (const std::string name :
       {"eu-west-1", "etcd-0", "münchen", "node1.example.org", "東京", "10.0.0.1:2380", "10.0.0.1",
        "[::1]:2380", "1a", "a", "leader-1", "leader.example.org", "b.c", "S2"}) {
    CAPTURE(name);
    const Scenario scenario =
        parsed(file(R"("members": ["b", ")" + name + R"(", "b.c.d"])",
                    base::text(R"("actions": [{"at": "1ms", "do": "timeout", "node": ")", name,
                               R"("}], "expect": [{"at": "1s", "that": ")", name,
                               ".role == leader and b.leader==", name, " and (", name,
                               " == b.c.d.vote) and b.c.d.voter\"}]")));
    EXPECT(play(scenario, {}).ok);
  }
}

TEST_CASE("names that could be misread are refused") {
  const std::vector<std::pair<std::string, std::string>> cases{
      {R"("")", "expected a name"},
      {"5", "expected a name, got 5"},
      {R"("fra")", "already the name of S1"},
      {'"' + std::string(65, 'x') + '"', "at most 64 characters, got 65"},
      {R"("leader")", "reserved"},
      {R"("others")", "reserved"},
      {R"("crashed")", "reserved"},
      {R"("term")", "reserved"},
      {R"("and")", "reserved"},
      {R"("clients")", "reserved"},
      {R"("S1")", "this server is S2"},
      {R"("s9")", "this server is S2"},
      {R"("7")", "not a number or a time"},
      {R"("5m")", "not a number or a time"},
      {R"("fra.term")", "an attribute of fra"},
      {R"("leader.role")", "an attribute of leader"},
      {R"("a\u001b[2J")", "control characters"},
      {R"("a\nb")", "control characters"},
      {R"("a\u202eb")", "control characters"},
      {R"("New York")", "without spaces"},
      {R"("a\u00a0b")", "without spaces"},
      {R"("a,b")", "letters, digits"},
      {R"("<b>")", "letters, digits"},
      {R"("a.")", "does not end with"}};
  for (const auto& one : cases) {
    const std::string said = complaint(file(R"("members": ["fra", )" + one.first + "]"));
    EXPECT_MESSAGE((said.starts_with("cluster.members[1]: ") && has(said, one.second)), one.first, ": ",
                   said);
    EXPECT(said.find_first_of("\n\x1b") == std::string::npos);
  }
  EXPECT(complaint(file(R"("members": [])")) == "cluster.members: expected 1 to 15 names, got 0");
  EXPECT(complaint(file(kThree, "", 6)) == R"(cluster.members: names need "raftarium": 7 or later, got 6)");
  EXPECT_FALSE(sim::check(sim::WorldConfig{.version = 6, .names = sim::Names({"fra"})}).ok());
  EXPECT_FALSE(sim::check(sim::WorldConfig{.names = sim::Names({"S2"})}).ok());
}

TEST_CASE("errors use the names") {
  EXPECT(
      complaint(file(kThree, R"("actions": [{"at": "1s", "do": "crash", "node": "fre"}])")) ==
      R"(actions[0].node: expected fra, ams, iad or one of: leader, follower, got "fre" (did you mean "fra"?))");
  EXPECT(
      has(complaint(file(R"("members": ["eu-west-1"])", R"("expect": [{"never": "eu-wset-1.term > 1"}])")),
          R"(got "eu-wset-1" (did you mean "eu-west-1"?))"));
  const std::string three = kThree;
  EXPECT(complaint(file(three + R"(, "own": {"ams": {}, "S2": {}})")) ==
         R"(cluster.own: "ams" and "S2" are the same server)");
  EXPECT(has(complaint(file(three + R"(, "learners": ["ams"], "spares": ["S2"])")), "ams is named twice"));
  EXPECT(has(complaint(file(three + R"(, "logs": {"iad": [2, 1]})")), "logs: iad: expected terms"));
  EXPECT(has(complaint(file(three, R"("expect": [{"never": "fra.voters == \"fra,lhr\""}])")),
             "expected some of fra, ams, iad"));
}

TEST_CASE("keys and values that look like servers stay as they are") {
  const Scenario scenario = parsed(file(kThree, R"json(
    "actions": [{"at": "1ms", "do": "timeout", "node": "fra"}, {"at": "1s", "do": "put", "key": "S1", "value": "S2"},
                {"at": "1s", "do": "put", "key": "fra", "value": "ams,fra"}],
    "expect": [{"at": "2s", "that": "ams.value(\"S1\") == \"S2\" and ams.value(\"fra\") == \"ams,fra\""},
               {"at": "2s", "that": "all(voters == \"iad, fra,S2\" and learners == \"\")"}])json"));
  EXPECT(play(scenario, {}).ok);
  EXPECT(has(exported(scenario, ExportFormat::Story), "A client asks fra to write S1=S2."));
  EXPECT(has(to_json(scenario, false), R"("key":"S1","value":"S2")"));
}

TEST_CASE("names are text in exports, and events keep their numbers") {
  Scenario scenario = parsed(file(R"("members": ["_a_", "[b]"])"));
  EXPECT(has(exported(scenario, ExportFormat::Markdown), R"(from \_a\_, \[b\].)"));
  EXPECT(has(exported(scenario, ExportFormat::Events),
             R"("node":1,"peer":2,"node_name":"_a_","peer_name":"[b]")"));
  scenario.cluster.names = {};
  EXPECT_FALSE(has(exported(scenario, ExportFormat::Events), "node_name"));
}

TEST_CASE("lines about different servers are not folded") {
  const auto lines = [](const sim::Names& names, const std::string& prefix) {
    StoryFold fold;
    for (int i = 10; i <= 15; ++i) {
      StoryLine line;
      line.what = "The append to " + prefix + std::to_string(i) + " is lost.";
      line.names = names;
      fold.add(line);
    }
    return fold.lines().size();
  };
  EXPECT(lines({}, "entry ") == StoryFold::kInFull);
  EXPECT(lines({}, "S") == 6);
  EXPECT(lines(sim::Names({"n-10", "n-11", "n-12", "n-13", "n-14", "n-15"}), "n-") == 6);
}

TEST_CASE("a lesson's steps use the names of the scenario that is open") {
  const auto block = [](const std::string& json) { return "```raftarium\n" + json + "\n```\n"; };
  const std::string start =
      "# L\n\n## One\n\n" + block(R"({"button": "Go", "point": ["iad"]})") + block(file(kThree));
  const auto lesson = parse_lesson(
      "l.md",
      start + "\n## Two\n\n" +
          block(
              R"({"try": [{"do": "jump", "node": "ams", "delay": "1s"}], "until": "ams.role == leader"})"));
  REQUIRE_MESSAGE(lesson.ok(), lesson.error().message);
  EXPECT(lesson->steps.at(0).points == std::vector{NodeId(3)});
  EXPECT(lesson->steps.at(1).acts.at(0).node == NodeId(2));
  EXPECT(lesson->steps.at(1).acts.at(0).delay_us == 1'000'000);
  EXPECT_FALSE(
      parse_lesson("l.md", start + "\n## Two\n\n" +
                               block(R"({"open": "first_steps", "button": "Go", "point": ["iad"]})"))
          .ok());
}

}  // namespace
}  // namespace raftarium::lab::with_names

#include "tables/table.h"

#include <string>
#include <utility>

#include "base/prng.h"
#include "lab/timeline/play.h"
#include "support/seeds.h"
#include "support/test.h"
#include "typed.h"

namespace raftarium::tables {
namespace {

std::string read_back(std::string_view text) {
  const auto table = parse_table(text);
  return table ? to_text(*table) : table.error().message;
}

std::string whole_story_of(const lab::Scenario& scenario) {
  std::string story;
  lab::play(scenario, [&](const lab::StoryLine& line) { story += line.what + ' ' + line.why + '\n'; });
  return story;
}

TEST_CASE("a table is read in the forms in which people bring it") {
  for (
      const char* text : {
          "1 1 2; 1 1; 1 3",
          "1,1,2;1,1;1,3",
          "\uFEFF1\u00A01 2\r\n1 1\r\n\r\n1 3\r\n",
          "1 1 2;\n1 1;\n1 3;\n",
          "1\t1\t2\n1\t1\t\n1\t3\t\n",
          "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t1\t\nS3\t1\t3\t",
          "S1;1;1;2\nS2;1;1;\nS3;1;3;",
          "server,1,2,3\n1,1,1,2\n2,1,1,\n3,1,3,",
          "| | 1 | 2 | 3 |\n|---|:-:|---|---|\n| **S1** | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | 1 | 3 | – |",
          "| server | log |\n|---|---|\n| S1 | 1 1 2 |\n| S2 | 1, 1 |\n| S3 | 1 3 |",
          "[[1,1,2],[1,1],[1,3]]",
          R"({"S1": [1, 1, 2], "S2": [1, 1], "S3": [1, 3]})",
          "[1][1][2]\n[1][1]\n[1] [3]",
          "index 1 2 3\nServer 1 1 1 2\nServer 2: 1 1\ns3:1 3",
          "```text\nS1: 1 1 2\nS2: 1 1\nS3: 1 3\n```",
          "Question 4\n- S1: 1 1 2 (leader)\n> S2: 1 1\n• S3's log: １ ３",
          "1) 1 1 2\n2) 1 1\n3) 1 3",
          "1 1 2 | 1 1 | 1 3",
          "S1: 1 1 2, S2: 1 1, S3: 1 3",
          "sep=,\nserver,1.0,2.0,3.0\nS1,1.0,1.0,2.0\nS2,1.0,1.0,\nS3,1.0,3.0,\n,,,",
          "Server,Entry 1,Entry 2,Entry 3\nS1,1,1,2\nS2,1,1,\nS3,1,3,",
          "server,first,second,third\nS1,1,1,2\nS2,1,1,\nS3,1,3,",
          "index,S1,S2,S3\n1,1,1,1\n2,1,1,3\n3,2,,",
          "S1 & 1 & 1 & 2 \\\\\n\\hline\nS2 & 1 & 1 & \\\\\nS3 & 1 & 3 &",
          "T1 T1 T2; t1 t1 _; 1 3 -",
      }) {
    INFO(text);
    EXPECT(read_back(text) == "1 1 2; 1 1; 1 3");
  }
}

TEST_CASE("labels, current terms, holes, and empty and unknown logs are kept") {
  for (const auto& [text, expected] : std::initializer_list<std::pair<const char*, const char*>>{
           {"leader for term 8 1 4\n(a) 1\nb) 1\nfollower 1 4", "leader: 1 4 @8; a: 1; b: 1; S4: 1 4"},
           {"fra 1 1\nams 1\niad", "fra: 1 1; ams: 1; iad: -"},
           {"1 @3; 1 (term 2); S3 (currentTerm=4): 1; @0", "1 @3; 1 @2; 1 @4; - @0"},
           {"server\tcurrent term\t1\t2\tcommit\nS1\t3\t1\t2\t1\nS2\t\t1\t\t0", "1 2 @3; 1"},
           {"1 _ 2; 2 1; 1 0; ; -; ?", "1 _ 2; 2 1; 1 0; -; -; ?"},
           {"1\t\t2\n\t\t\n1", "1 _ 2; -; 1"},
           {"1 2 3\n1 1\n1", "1 2 3; 1 1; 1"},
           {"index: 1 2 3\nterm: 1 1 2", "1 1 2"},
           {"   3 4\nS1: 3\nS2: 3 4", "3 3 3; 3 3 3 4"},
           {"1 x←3 1 y <- 1 2 x=2; 1:x←3 1(y←1); 1 add, 3 put x 5",
            "1:x=3 1:y=1 2:x=2; 1:x=3 1:y=1; 1:add 3:put_x_5"},
           {"1; (1,1) (2,1)", "1; 1 1"},
           {"index 0 1\nS1: 0 1", "1"},
           {"leader 1 1; follower 1; follower 2", "leader: 1 1; S2: 1; S3: 2"},
           {"S0: 1; S1: 1", "S0: 1; S1: 1"}}) {
    EXPECT(read_back(text) == expected);
    EXPECT(read_back(expected) == expected);
  }
}

TEST_CASE("what is not a table is refused with its row") {
  for (const auto& [text, expected] : std::initializer_list<std::pair<std::string, const char*>>{
           {" \n", "got nothing"},
           {"1 1; 1 x", "row 2: expected a term such as 2"},
           {"hello", "row 1: expected a term such as 2"},
           {"1 -1", "got \"-1\""},
           {"1 1.5", "got \"1.5\""},
           {"1 99999999999999999999999", "expected a term up to 1000000000"},
           {"1; (1,1) (4,1)", "row 2: expected a term with an index that counts up"},
           {"1 ? 2", "got both"},
           {"1 @x", "expected a current term"},
           {"a: 1; a: 1", "row 2: expected another name than that of row 1"},
           {"index 40 41\nS1: 1 1", "expected a first index up to 30"},
           {std::string(60'000, '('), "open brackets"},
           {"1 \xFF", "expected UTF-8"},
           {std::string(15, ';'), "expected at most 15 servers, got 16"},
           {"1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1", "at most 30 entries, got 31"},
           {std::string(1 << 20, '1'), "expected at most 65536 bytes"}}) {
    const std::string got = read_back(text);
    EXPECT_MESSAGE(got.contains(expected), got);
  }
}

TEST_CASE("any text is refused or gives a table that is read back unchanged") {
  const std::vector<std::string> pieces{
      "1", "2", "0", " ", " ", ";",    "\n",    "\t",     ",", "|", "_", "-", "?", "@",   "S2",     ":",
      "[", "]", "(", ")", "=", "term", "index", "server", "a", "T", "←", ".", "/", "log", "leader", "---"};
  base::Prng prng(1);
  const std::size_t runs = test::sized(10'000, 50'000, 500'000);
  std::size_t accepted = 0;
  for (std::size_t run = 0; run < runs; ++run) {
    std::string text;
    for (auto count = prng.below(12); count > 0; --count)
      text += pieces[prng.below(static_cast<std::uint32_t>(pieces.size()))];
    const auto table = parse_table(text);
    if (!table) continue;
    ++accepted;
    const auto again = parse_table(to_text(*table));
    REQUIRE_MESSAGE((again && *again == *table), text, " became ", to_text(*table));
  }
  EXPECT(accepted > runs / 50);
}

TEST_CASE("a table's scenario begins with its logs and terms, and can be saved") {
  const auto scenario = scenario_of(typed("leader: 1 1 2 @5; a: 1 1 @2; - @0"));
  REQUIRE(scenario.ok());
  const auto saved = lab::parse_scenario("logs.json", lab::to_json(*scenario, false));
  REQUIRE_MESSAGE(saved.ok(), saved.error().message);
  EXPECT(to_text(table_of(*sim::World::create(saved->cluster))) == "Leader: 1 1 2 @5; a: 1 1 @2; S3: - @0");
  EXPECT(lab::play(*saved, {}).ok);
  for (const char* text : {"1 _ 2", "2 1", "1 3; 2 3", "1 2 @1", "1 2; 1 @1; 1 @1"})
    EXPECT_MESSAGE(!scenario_of(typed(text)).ok(), text);
}

TEST_CASE("a server that begins in an earlier term cannot win a term that has had a leader") {
  lab::Scenario scenario = *scenario_of(typed("1 3; 1; 1 @2"));
  scenario.cluster.pre_vote = false;
  sim::World world = *sim::World::create(scenario.cluster);
  REQUIRE(world.apply({.kind = sim::Command::Kind::Timeout, .node = raft::NodeId(3)}).ok());
  world.run_until(100'000);
  EXPECT(world.member(raft::NodeId(3)).node().term() == raft::Term(3));
  EXPECT(world.leader() == raft::kNone);
}

TEST_CASE("without a no-op entry the logs stay, no bug is told, and a read gets one on demand") {
  lab::Scenario scenario = *scenario_of(typed("1; 1; 1"));
  scenario.cluster.no_op_entry = false;
  scenario.actions.push_back({{.kind = sim::Command::Kind::Read, .key = "x"}, 1'000'000});
  const std::string story =
      whole_story_of(*lab::parse_scenario("logs.json", lab::to_json(scenario, false)));
  EXPECT_MESSAGE(!story.contains("BUG"), story);
  EXPECT_MESSAGE(story.contains("read x (ReadIndex) returns 1.1"), story);
  lab::Scenario earlier = scenario;
  sim::use_dialect(sim::BaseDialect::Etcd, earlier.cluster);
  earlier.cluster.no_op_entry = false;
  earlier.cluster.allowed_fixes = sim::Fixes::all().without("no_op_on_demand");
  EXPECT(whole_story_of(earlier).contains("reads wait until a write commits"));
  sim::World world = *sim::World::create(scenario.cluster);
  world.run_until(1'000'000);
  REQUIRE(world.leader() != raft::kNone);
  EXPECT(table_of(world).highest_log_term() == raft::Term(1));
}

}  // namespace
}  // namespace raftarium::tables

#include "classroom/catalog/former.h"

#include <string>
#include <vector>

#include "classroom/catalog/library.h"
#include "classroom/lessons/lesson_check.h"
#include "embedded/former_exercises.h"
#include "embedded/former_lessons.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::classroom {

TEST_CASE("A link without a version means the former copy only if it points into the run") {
  for (const char* query :
       {"scenario=a&t=2800000", "scenario=a&t=0&paused", "scenario=a&moment=2&until=3200000",
        "scenario=a&from=5", "entry=5&scenario=a", "message=3", "request=1"}) {
    EXPECT_MESSAGE(version_in_link(query).value() == kFormerVersion, query);
  }
  for (const char* query : {"scenario=a", "scenario=a&paused&tab=disk&server=S3", "scenario=a&t=2.8s",
                            "scenario=a&moment=2&until=3200ms", "scenario=a&t="}) {
    EXPECT_MESSAGE(version_in_link(query).value() == lab::kScenarioVersion, query);
  }
  EXPECT(version_in_link("scenario=a&v=7&t=2800000").value() == 7);
  EXPECT(version_in_link("scenario=a&v=2&t=2.8s").value() == 2);
  for (const char* query : {"v=", "v=0", "v=-1", "v=7x", "v=99999999999"})
    EXPECT(version_in_link(query).error().message.starts_with("link: v: expected a scenario version"));
}

TEST_CASE("The newest version means today's content") {
  EXPECT(to_json(built_in_scenario("split_brain", lab::kScenarioVersion).value(), false) ==
         to_json(built_in_scenario("split_brain").value(), false));
  EXPECT_FALSE(former_lesson("elections", lab::kScenarioVersion));
}

TEST_CASE("A scenario without a copy is today's at the version of the reference") {
  lab::Scenario expected = built_in_scenario("split_brain").value();
  expected.cluster.version = 7;
  EXPECT(to_json(built_in_scenario("split_brain", 7).value(), false) == to_json(expected, false));
  EXPECT(scenario_beside(expected, "first_election")->cluster.version == 7);
  EXPECT(built_in_scenario("split_brain", 99)->cluster.version == lab::kScenarioVersion);
}

TEST_CASE("Each release has its own copy of a scenario that has changed since") {
  const auto at = [](int version) { return built_in_scenario("lease_read_slow_clock", version).value(); };
  EXPECT(at(6).cluster.version <= 6);
  EXPECT(at(7).cluster.version == 7);
  EXPECT(at(7).name == "lease_read_slow_clock");
  EXPECT_FALSE(at(7).cluster.lease_reads);
  EXPECT(at(8).cluster.lease_reads);
  EXPECT_FALSE(built_in_scenario("lease_read_slow_clock.4", 6).ok());
}

TEST_CASE("An old version finds newer scenarios too, but no unknown one") {
  EXPECT(built_in_scenario("brain_split", 2).error().message.starts_with("unknown scenario"));
  EXPECT(built_in_scenario("three_sites", 2)->cluster.version == 7);  // newer than the third release
}

TEST_CASE("A lesson opens the former copy of a scenario unless it names a newer version") {
  const auto opened = [](const std::string& version) {
    const auto lesson =
        lab::parse_lesson("a.md", "# A\n\n## B\n\n```raftarium\n{ \"open\": \"split_brain\", " + version +
                                      "\"button\": \"Play\" }\n```\n");
    REQUIRE_MESSAGE(lesson.ok(), lesson.error().message);
    return to_json(scenario_of(lesson->steps.front()).value(), false);
  };
  EXPECT(opened("") == to_json(built_in_scenario("split_brain", 2).value(), false));
  EXPECT(opened("\"version\": 7, ") == to_json(built_in_scenario("split_brain", 7).value(), false));
  EXPECT(opened("\"version\": 8, ") == to_json(built_in_scenario("split_brain").value(), false));
}

TEST_CASE("Every former lesson can still be followed to its end") {
  const auto files = embedded::former_lessons::files();
  REQUIRE(files.size() == 25);
  for (std::size_t i = 0; i < files.size(); i += test::sized(4, 1, 1)) {
    const int version = files[i].name.ends_with(".4.md") ? 7 : kFormerVersion;
    const auto text = former_lesson(std::string(files[i].name.substr(0, files[i].name.find('.'))), version);
    REQUIRE(text);
    EXPECT(*text == files[i].text());
    const auto lesson = lab::parse_lesson(std::string(files[i].name), *text);
    REQUIRE_MESSAGE(lesson.ok(), lesson.error().message);
    for (const std::string& what : check(*lesson)) FAIL(what);
  }
}

TEST_CASE("The former versions of a renamed exercise are in the order of their releases") {
  std::string names;
  for (const Exercise& one : former_versions("confirmed_and_gone")) names += one.name + " ";
  EXPECT(names == "early_answer early_answer confirmed_and_gone confirmed_and_gone ");
}

TEST_CASE("An exercise at the fourth release's version is that release's copy, if it has one") {
  std::size_t copies = 0;
  for (const embedded::File& file : embedded::former_exercises::files()) {
    if (!file.name.ends_with(".4.json")) continue;
    ++copies;
    const std::string name = stem(stem(file.name));
    CAPTURE(name);
    const Exercise then = read_exercise(name + ".json", file.text()).value();
    EXPECT(find_exercise(name, then.revision) != nullptr);
    EXPECT(at_earlier_versions(*find_exercise(name)).at(0).revision == then.revision);
    std::vector<Exercise> former = former_versions(name);
    std::erase_if(former, [](const Exercise& one) { return one.scenario.cluster.version > 7; });
    EXPECT(former.back().revision == then.revision);
  }
  EXPECT(copies > 0);
}

TEST_CASE("An exercise that was reworded after a release keeps its revision and its runs") {
  std::size_t copies = 0;
  for (const embedded::File& file : embedded::former_exercises::files()) {
    if (!file.name.ends_with(".5.json") && !file.name.ends_with(".8.json")) continue;
    ++copies;
    const std::string name = stem(stem(file.name));
    CAPTURE(name);
    const Exercise then = read_exercise(name + ".json", file.text()).value();
    EXPECT(find_exercise(name)->revision != then.revision);
    EXPECT(find_exercise(name, then.revision) != nullptr);
    EXPECT(former_versions(name).back().revision == then.revision);
    for (const char* student : {"a1", "b2", "c3", "d4"}) {
      EXPECT(lab::to_json(exercise_for(*find_exercise(name), student).scenario, false) ==
             lab::to_json(exercise_for(then, student).scenario, false));
    }
  }
  EXPECT(copies > 0);
}

}  // namespace raftarium::classroom

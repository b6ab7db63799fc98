// Logs of real clusters, compared with the truth. RAFTARIUM_CLUSTER_LOGS names a folder with one subfolder per run:
// the members' logs (*.log), and truth.txt with what was done and when: "2026-12-17T19:02:44.275+00:00 n3 leads".

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>

#include "lab/timeline/play.h"
#include "lines.h"
#include "logs/merge/ndjson.h"
#include "logs/merge/reader.h"
#include "logs/tell/at_moment.h"
#include "logs/tell/reproduce.h"
#include "logs/why/facts.h"
#include "support/skip.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

namespace {

namespace fs = std::filesystem;

constexpr logs::TimeUs kNearUs = 300'000;     // for leaders and processes
constexpr logs::TimeUs kAboutUs = 1'500'000;  // for cuts, which are inferred from timeouts
constexpr logs::TimeUs kChangeUs = 500'000;   // for a request, until it is applied

std::vector<fs::path> below(const fs::path& folder) {
  std::vector<fs::path> paths;
  for (const auto& entry : fs::directory_iterator(folder)) paths.push_back(entry.path());
  std::ranges::sort(paths);
  return paths;
}

logs::Collection read_folder(const fs::path& folder) {
  logs::Reader reader;
  for (const fs::path& path : below(folder)) {
    if (path.extension() != ".log") continue;
    std::ifstream in(path, std::ios::binary);
    const std::string bytes{std::istreambuf_iterator<char>(in), {}};
    logs::Unpacker unpacker(path.filename().string(), reader);
    REQUIRE(unpacker.add(bytes).ok());
    REQUIRE(unpacker.finish().ok());
  }
  return reader.take();
}

struct Fact {
  logs::TimeUs time_us;
  std::string what;
};
std::vector<Fact> truth_of(const fs::path& folder) {
  std::ifstream in(folder / "truth.txt");
  std::vector<Fact> facts;
  for (std::string line; std::getline(in, line);) {
    logs::Scan scan(line);
    const auto stamp = logs::take_stamp(scan);
    REQUIRE_MESSAGE(stamp.has_value(), line);
    facts.push_back({stamp->time_us, std::string(logs::trimmed(scan.rest()))});
  }
  return facts;
}

class Story {
 public:
  explicit Story(const fs::path& folder)
      : history_(read_folder(folder)), chronicle_(logs::make_chronicle(history_)) {}

  // Returns the member with this name, such as "n3".
  std::uint32_t member(const std::string& name) const {
    for (std::uint32_t i = 0; i < history_.members().size(); ++i) {
      if (history_.member(i).name == name) return i;
    }
    return logs::kNobody;
  }
  bool leads(const std::string& name, logs::TimeUs time_us) const {
    const logs::LeaderTerm* found = nullptr;
    for (const logs::LeaderTerm& leader_term : chronicle_.leader_terms) {
      const bool over =
          leader_term.ending != logs::Ending::GoesOn && leader_term.until_us < time_us - kNearUs;
      if (leader_term.from_us <= time_us + kNearUs && !over) found = &leader_term;
    }
    return found != nullptr && found->member == member(name);
  }
  // True if there is an outage of this kind and these members, near these times.
  bool outage(logs::Outage::Kind kind, std::vector<std::uint32_t> members, logs::TimeUs from_us,
              logs::TimeUs until_us, logs::TimeUs near_us) const {
    std::ranges::sort(members);
    return std::ranges::any_of(chronicle_.outages, [&](const logs::Outage& outage) {
      const auto near = [&](logs::TimeUs a, logs::TimeUs b) {
        return b == 0 || std::abs(a - b) <= near_us;
      };
      return outage.kind == kind && outage.members == members && near(outage.from_us, from_us) &&
             near(outage.until_us, until_us);
    });
  }
  bool changed(logs::Change::Kind kind, const std::string& name, logs::TimeUs time_us) const {
    return std::ranges::any_of(chronicle_.changes, [&](const logs::Change& change) {
      return change.kind == kind && change.member == member(name) &&
             std::abs(change.time_us - time_us) <= kChangeUs;
    });
  }
  std::size_t outages() const { return chronicle_.outages.size(); }
  bool keeps_the_rules() const { return logs::find_broken_rules(history_).empty(); }
  std::string first_cause() const {
    const logs::Diagnosis diagnosis = logs::diagnose(history_, chronicle_);
    return diagnosis.findings.empty() ? "healthy" : diagnosis.findings.front().cause;
  }

 private:
  logs::History history_;
  logs::Chronicle chronicle_;
};

std::vector<std::string> names_in(const std::string& text) {
  std::vector<std::string> names;
  for (std::size_t i = 0; i + 1 < text.size(); ++i) {
    const bool begins = i == 0 || !std::isalnum(static_cast<unsigned char>(text[i - 1]));
    if (text[i] == 'n' && begins && logs::is_digit(text[i + 1])) names.push_back(text.substr(i, 2));
  }
  return names;
}

// Returns the cause that the report must list first. Causes that changed the leader come before others.
std::string cause_in(const std::vector<Fact>& facts) {
  std::string cause = "healthy";
  std::string leader;
  std::string suspect;  // the cause, if another member leads next
  std::string harmless;
  for (const Fact& fact : facts) {
    const std::string& what = fact.what;
    const std::vector<std::string> names = names_in(what);
    const auto is = [&](const char* words) { return what.contains(words); };
    const bool led = std::ranges::contains(names, leader);
    if (is("kill -9 ")) {
      suspect = led ? "leader_died" : "";
      harmless = "member_down";
    } else if (is("stop ")) {
      suspect = led ? "leader_stalled" : "";
      harmless = "member_stalled";
    } else if (is("cut ")) {
      suspect = led ? "leader_cut_off" : "returner";
      harmless = "member_cut_off";
    } else if (is("remove ")) {
      suspect = led ? "leader_removed" : "";
    } else if (is("move leader")) {
      suspect.clear();
    } else if (is(" leads")) {
      if (!leader.empty() && names.at(0) != leader && !suspect.empty() && cause == "healthy")
        cause = suspect;
      leader = names.at(0);
    }
  }
  return cause != "healthy" || harmless.empty() ? cause : harmless;
}

void expect_truth(const fs::path& folder) {
  using Kind = logs::Outage::Kind;
  const Story story(folder);
  const std::vector<Fact> facts = truth_of(folder);
  std::size_t outages = 0;
  std::vector<std::string> killed;
  for (std::size_t i = 0; i < facts.size(); ++i) {
    const auto time_us = facts[i].time_us;
    const std::string& what = facts[i].what;
    CAPTURE(folder.string());
    CAPTURE(what);
    const std::vector<std::string> names = names_in(what);
    const auto is = [&](const char* words) { return what.contains(words); };
    const auto after = [&](const std::string& words) {
      for (std::size_t next = i + 1; next < facts.size(); ++next) {
        if (facts[next].what.starts_with(words)) return facts[next].time_us;
      }
      return logs::TimeUs{0};
    };
    if (is(" leads") && !is("remove")) {
      EXPECT(story.leads(names.at(0), time_us));
    } else if (is("kill -9 ")) {
      const auto back_us = after("start " + names.at(0));
      EXPECT(story.outage(Kind::Down, {story.member(names.at(0))}, time_us, back_us, kNearUs));
      ++outages;
    } else if (is("stop ")) {
      const auto back_us = after(names.at(0) + " goes on");
      EXPECT(story.outage(Kind::StoodStill, {story.member(names.at(0))}, time_us, back_us, kNearUs));
      ++outages;
    } else if (is("cut ")) {
      std::vector<std::uint32_t> members;
      members.reserve(names.size());
      for (const std::string& name : names) members.push_back(story.member(name));
      EXPECT(story.outage(Kind::CutOff, members, time_us, after("heal"), kAboutUs));
      ++outages;
    } else if (is("as a learner")) {
      EXPECT(story.changed(logs::Change::Kind::AddedLearner, names.at(0), time_us));
    } else if (is("promote ")) {
      EXPECT(story.changed(logs::Change::Kind::Promoted, names.at(0), time_us));
    } else if (is("remove ")) {
      EXPECT(story.changed(logs::Change::Kind::Removed, names.at(0), time_us));
    }
  }
  EXPECT(story.outages() == outages);  // and no others
  EXPECT(story.keeps_the_rules());
  EXPECT(story.first_cause() == cause_in(facts));
}

// Checks that the stage shows the true state at each moment.
void expect_stage(const fs::path& folder) {
  const logs::Account account(read_folder(folder));
  const logs::Moments moments(account);
  const std::vector<Fact> facts = truth_of(folder);
  const auto index = [&](const std::string& name) {
    const auto& members = account.history.members();
    const auto found = std::ranges::find(members, name, &logs::Member::name);
    REQUIRE(found != members.end());
    return static_cast<std::size_t>(found - members.begin());
  };
  for (std::size_t i = 0; i < facts.size(); ++i) {
    const std::string& what = facts[i].what;
    CAPTURE(folder.string());
    CAPTURE(what);
    const std::vector<std::string> names = names_in(what);
    const auto is = [&](const char* words) { return what.contains(words); };
    // Looks halfway to the next action, when all members have noticed this one.
    const auto until_next = [&](const std::string& words) {
      std::size_t next = i + 1;
      while (next < facts.size() && !facts[next].what.starts_with(words)) ++next;
      const logs::TimeUs end_us = next < facts.size() ? facts[next].time_us : account.history.end_us();
      return moments.at(facts[i].time_us + (end_us - facts[i].time_us) / 2);
    };
    if (is(" leads") && !is("remove")) {
      const logs::Moment moment = moments.at(facts[i].time_us + kNearUs);
      EXPECT(moment.members[index(names.at(0))].role.value == raft::Role::Leader);
    } else if (is("kill -9 ")) {
      const logs::Moment moment = until_next("start " + names.at(0));
      EXPECT(moment.members[index(names.at(0))].state == logs::MemberState::Down);
    } else if (is("stop ")) {
      const logs::Moment moment = until_next(names.at(0) + " goes on");
      EXPECT(moment.members[index(names.at(0))].state == logs::MemberState::StandsStill);
    } else if (is("cut ")) {
      const logs::Moment moment = until_next("heal");
      for (std::size_t member = 0; member < moment.members.size(); ++member) {
        const std::string& name = account.history.members()[member].name;
        const bool cut_off = std::ranges::contains(names, name);
        EXPECT((moment.sides[member] == moment.sides[index(names[0])]) == cut_off);
      }
    } else if (is("remove ")) {
      const logs::Moment moment = moments.at(facts[i].time_us + 2 * kChangeUs);
      EXPECT(moment.members[index(names.at(0))].state == logs::MemberState::Removed);
    } else if (is("as a learner")) {
      EXPECT(moments.at(facts[i].time_us - kChangeUs).members[index(names.at(0))].state ==
             logs::MemberState::NotAdded);
      EXPECT(until_next("promote").members[index(names.at(0))].learner);
    }
  }
}

// Checks that the laboratory reproduces the incident, and that the remedy keeps a healthy leader.
void expect_again(const fs::path& folder) {
  CAPTURE(folder.string());
  const logs::Account account(read_folder(folder));
  const auto made = logs::reproduce(account);
  REQUIRE_MESSAGE(made.ok(), made.error().message);
  EXPECT(made->same_course);
  EXPECT(made->course == logs::course_of(account));
  const auto opened = lab::parse_scenario("incident.json", lab::to_json(made->scenario, true));
  REQUIRE_MESSAGE(opened.ok(), opened.error().message);
  EXPECT(lab::play(*opened, nullptr).ok);
  for (const logs::Finding& finding : account.diagnosis.findings) {
    if (finding.cause != "returner") continue;
    REQUIRE(made->mended.has_value());
    EXPECT(made->mended->cluster.pre_vote);
    EXPECT(lab::play(*made->mended, nullptr).ok);
    const auto fell = logs::leader_at(account.chronicle, finding.from_us)->member;
    const auto& course = made->mended_course;
    EXPECT(course ==
           std::vector<std::uint32_t>(made->course.begin(),
                                      made->course.begin() + static_cast<std::ptrdiff_t>(course.size())));
    EXPECT(std::ranges::count(course, fell) <= 1);
  }
}

// Checks that the story stays the same without names, and when read back from its own events.
void expect_same_elsewhere(const fs::path& folder) {
  CAPTURE(folder.string());
  const auto times = [](const logs::Account& account) {
    std::string all;
    for (const logs::Sentence& sentence : account.story) all += logs::time_of_day(sentence.time_us) + ' ';
    return all + account.diagnosis.summary.substr(account.diagnosis.summary.find(' '));
  };
  const logs::Account account(read_folder(folder));
  logs::History nameless(read_folder(folder));
  nameless.anonymise();
  EXPECT(times(logs::Account(std::move(nameless))) == times(account));
  std::vector<std::string> lines;
  for (const logs::Event& event : account.history.events())
    lines.push_back(to_ndjson(account.history, event));
  EXPECT(times(logs::Account(logs::read_lines(lines))) == times(account));
}

template <class Check>
void for_each_cluster(const Check& check) {
  const char* folder = std::getenv("RAFTARIUM_CLUSTER_LOGS");
  if (folder == nullptr || *folder == '\0') {
    test::skip(
        "RAFTARIUM_CLUSTER_LOGS is not set; point it at a folder of clusters' logs, each with truth.txt");
    return;
  }
  std::size_t clusters = 0;
  for (const fs::path& path : below(folder)) {
    if (!fs::exists(path / "truth.txt")) continue;
    check(path);
    ++clusters;
  }
  EXPECT(clusters > 0);
}

}  // namespace

TEST_CASE("reports on real clusters match what was done to them") { for_each_cluster(expect_truth); }

TEST_CASE("real clusters: the stage shows the true state at each moment") {
  for_each_cluster(expect_stage);
}

TEST_CASE("real clusters: anonymised and exported logs give the same story") {
  for_each_cluster(expect_same_elsewhere);
}

TEST_CASE("real clusters: the laboratory reproduces the incidents") { for_each_cluster(expect_again); }

#include <algorithm>
#include <functional>
#include <ostream>
#include <utility>

#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "base/text.h"
#include "classroom/catalog/content_runs.h"
#include "cli/commands.h"
#include "json/given_file.h"
#include "lab/scenario/release.h"
#include "lab/scenario/rollout.h"
#include "lab/telling/leases.h"
#include "lab/telling/narration_fold.h"
#include "lab/timeline/play.h"
#if RAFTARIUM_HAS_REAL_DISK
#include "cli/data_directory.h"
#endif

namespace raftarium::cli {

namespace {

nlohmann::json as_json(const std::vector<lab::ActionOutcome>& outcomes) {
  nlohmann::json all = nlohmann::json::array();
  for (const lab::ActionOutcome& outcome : outcomes) {
    all.push_back({{"action", outcome.action}, {"what", outcome.what}, {"why", outcome.why}});
  }
  return all;
}

nlohmann::json as_json(const std::vector<sim::KnownBugHit>& hits) {
  nlohmann::json all = nlohmann::json::array();
  for (const sim::KnownBugHit& hit : hits) {
    all.push_back({{"bug", sim::describe(hit.bug)},
                   {"what", sim::explain(hit.bug)},
                   {"time_us", hit.time_us},
                   {"node", hit.node.value()}});
  }
  return all;
}

nlohmann::json corrections_as_json(const lab::Scenario& scenario, const lab::Played& played) {
  nlohmann::json all = nlohmann::json::array();
  if (played.differs_from_recording && lab::may_be_corrected(scenario.recording->release))
    all.push_back({{"name", "changelog"}, {"what", lab::explain_difference(scenario.recording->release)}});
  return all;
}

nlohmann::json as_json(const std::string& file, const lab::Scenario& scenario, const lab::Played& played) {
  nlohmann::json verdicts = nlohmann::json::array();
  for (const lab::Verdict& v : played.verdicts) {
    verdicts.push_back({{"expectation", v.expectation}, {"met", v.met}, {"why", v.why}});
  }
  nlohmann::json violations = nlohmann::json::array();
  for (const sim::Violation& v : played.violations) {
    const auto fact = [](const sim::Fact& f) {
      return nlohmann::json{{"node", f.node.value()}, {"event", f.event}, {"what", f.what}};
    };
    nlohmann::json violation{{"property", sim::describe(v.property)},
                             {"time_us", v.time_us},
                             {"event", v.event},
                             {"last_us", v.last_us},
                             {"last_event", v.last_event},
                             {"times", v.times},
                             {"why", v.why},
                             {"facts", {fact(v.earlier), fact(v.later)}}};
    if (const std::size_t at = violations.size(); at < played.causes.size()) {
      violation["causes"] = nlohmann::json::array();
      for (const lab::CausalStep& step : played.causes[at]) {
        violation["causes"].push_back({{"event", step.event},
                                       {"time_us", step.time_us},
                                       {"node", step.node.value()},
                                       {"left_out", step.left_out},
                                       {"what", step.what}});
      }
    }
    violations.push_back(std::move(violation));
  }
  nlohmann::json faults = nlohmann::json::object();
  for (std::size_t i = 0; i < sim::kFaultCount; ++i) {
    const auto fault = static_cast<sim::Fault>(i);
    if (played.faults.of(fault) > 0) faults[sim::describe(fault)] = played.faults.of(fault);
  }
  nlohmann::json moments = nlohmann::json::array();
  for (const lab::MomentOutcome& m : played.moments) {
    moments.push_back({{"name", m.name}});
    if (m.came) {
      moments.back()["time_us"] = m.came->time_us;
      if (m.came->event > 0) moments.back()["event"] = m.came->event;
    } else {
      moments.back()["why"] = m.why;
    }
  }
  nlohmann::json unjudged = nlohmann::json::array();
  for (const lab::Unjudged& u : played.unjudged) unjudged.push_back({{"what", u.what}, {"why", u.why}});
  nlohmann::json members = nlohmann::json::array();
  for (raft::NodeId node(1); node.value() <= scenario.cluster.members; ++node)
    members.push_back(scenario.cluster.names.of(node));
  return {{"file", file},
          {"title", scenario.title},
          {"members", std::move(members)},
          {"ok", played.ok},
          {"digest", base::hex(played.digest)},
          {"events", played.events},
          {"time_us", played.time_us},
          {"faults", std::move(faults)},
          {"expectations", verdicts},
          {"moments", moments},
          {"unjudged", unjudged},
          {"undone", as_json(played.undone)},
          {"refused", as_json(played.refused)},
          {"displaced", as_json(played.displaced)},
          {"known_bugs", as_json(played.known_bugs)},
          {"corrections", corrections_as_json(scenario, played)},
          {"unlisted_violations", played.unlisted_violations},
          {"violations", violations}};
}

void report(std::ostream& out, const lab::Played& played) {
  for (const lab::Verdict& v : played.verdicts) {
    out << (v.met ? "  met     " : "  NOT MET ") << base::printable(v.expectation + "  (" + v.why) << ")\n";
  }
  for (const lab::Unjudged& u : played.unjudged) {
    out << "  not judged  " << base::printable(u.what + "  (" + u.why) << ")\n";
  }
  for (const lab::ActionOutcome& outcome : played.refused) {
    out << "  refused  action " << outcome.action << ", "
        << base::printable(outcome.what + ": " + outcome.why) << '\n';
  }
  std::string fired;
  for (std::size_t i = 0; i < sim::kFaultCount; ++i) {
    const auto fault = static_cast<sim::Fault>(i);
    if (played.faults.of(fault) == 0) continue;
    fired += std::string(fired.empty() ? "" : ", ") + sim::describe(fault) + ' ' +
             std::to_string(played.faults.of(fault));
    // These names suggest a number of links or servers.
    if (fault == sim::Fault::LinkCut || fault == sim::Fault::ReceiverDown ||
        fault == sim::Fault::NetworkFull)
      fired += " (messages lost)";
    if (fault == sim::Fault::Clogged) fired += " (messages held)";
  }
  if (!fired.empty()) out << "  faults  " << fired << '\n';
  for (std::size_t i = 0; i < played.violations.size(); ++i) {
    const sim::Violation& v = played.violations[i];
    out << "  VIOLATED " << sim::describe(v.property) << " at " << base::seconds(v.time_us) << ": "
        << base::printable(v.why);
    if (v.times > 1) out << "  (seen " << v.times << " times, last at " << base::seconds(v.last_us) << ')';
    out << '\n';
    if (i >= played.causes.size()) continue;
    for (const lab::CausalStep& step : played.causes[i]) {
      if (step.left_out > 0) out << "           ... " << step.left_out << " more steps\n";
      out << "           " << base::seconds(step.time_us) << "  event " << step.event << "  "
          << base::printable(step.what) << '\n';
    }
  }
  if (played.unlisted_violations > 0) {
    out << "  more violations are not listed; they were seen " << played.unlisted_violations << " times\n";
  }
}

// A fault that a later version fixes must not look like a fault of today's engine.
void note_old_version(std::ostream& out, const sim::WorldConfig& cluster, const lab::Played& played) {
  for (const sim::KnownBugHit& hit : played.known_bugs) {
    out << "  note  " << cluster.names.of(hit.node) << " hit the known bug " << sim::describe(hit.bug)
        << " at " << base::seconds(hit.time_us) << ": " << sim::explain(hit.bug) << '\n';
  }
  out << "  note  a file of version " << cluster.version
      << " replays without the engine's later fixes; set \"raftarium\": " << sim::kNewestVersion
      << " in it to play the current engine\n";
}

// For the last line: how many actions and checks did not work out.
std::string remarks(const lab::Played& played) {
  std::string all;
  for (const auto& [count, what] :
       {std::pair(played.undone.size(), "undone"), std::pair(played.refused.size(), "refused"),
        std::pair(played.displaced.size(), "displaced"), std::pair(played.unjudged.size(), "not judged")}) {
    if (count > 0) all += (all.empty() ? "" : ", ") + std::to_string(count) + ' ' + what;
  }
  return all.empty() ? all : "  (" + all + ")";
}

// The reader accepts any server in "follows", because stored work keeps its places when its cluster shrinks.
// A recording is judged by its digest instead.
void judge_followed_servers(const lab::Scenario& written, std::size_t servers, lab::Played& played) {
  if (written.recording) return;
  const auto judge = [&](const char* field, const auto& all) {
    for (std::size_t i = 0; i < all.size(); ++i) {
      const sim::Place place = all[i].follows.value_or(sim::Place{});
      const raft::NodeId node = std::max(place.node, place.from);
      if (node.value() <= servers) continue;
      played.ok = false;
      played.verdicts.push_back({base::text(field, '[', i, "].follows names servers of the cluster"), false,
                                 "there is no " + written.cluster.names.of(node)});
    }
  };
  judge("actions", written.actions);
  judge("moments", written.moments);
}

using Tell = std::function<void(const lab::StoryLine&)>;

#if RAFTARIUM_HAS_REAL_DISK

// Describes what a member found on its disk.
std::string describe(const storage::DurableStorage& storage) {
  if (storage.is_blank()) return "an empty disk";
  const raft::Index last = storage.last_index();
  const raft::Index snapshot = storage.snapshot().snapshot->index;
  std::string text = "term " + std::to_string(storage.hard_state().term.value());
  text += last.is_zero() ? ", an empty log" : ", log through index " + std::to_string(last.value());
  text +=
      snapshot.is_zero() ? ", no snapshot" : ", snapshot through index " + std::to_string(snapshot.value());
  if (storage.report().torn) text += "; " + storage::describe(*storage.report().torn);
  for (const std::string& warning : storage.report().warnings) text += "; " + warning;
  return text;
}

// Plays on real disks, and also checks that everything acknowledged in earlier runs is still there.
base::Result<lab::Played> play_on_disks(const RunOptions& options, const lab::Scenario& scenario,
                                        std::ostream& out, std::ostream& err, const Tell& tell) {
  auto directory =
      DataDirectory::open(options.data, options.resume, scenario.cluster.members, scenario.cluster.seed);
  if (!directory) return directory.error();
  if (!directory->warning().empty()) err << "warning: " << base::printable(directory->warning()) << '\n';
  bool told = !options.resume || options.quiet || options.json;
  const auto watch = [&](const sim::World& world) {
    if (!told) {
      told = true;
      for (const raft::NodeId node : world.members()) {
        out << "  " << world.name(node) << " finds " << describe(world.member(node).storage()) << '\n';
      }
    }
    directory->watch(world);
  };
  auto played = lab::play(scenario, {directory->disks(), options.resume, watch}, tell);
  if (!played) return played;
  if (directory->failure()) {
    played->ok = false;
    played->verdicts.push_back({"acknowledged writes are recorded", false, directory->failure()->message});
  }
  if (!options.resume) return played;
  const std::string what = "all " + std::to_string(directory->acknowledged().size()) +
                           " writes that were acknowledged before are there";
  lab::Verdict verdict{what, directory->verified() && directory->lost().empty(), "they are"};
  if (!directory->verified()) verdict.why = "there was no leader to ask";
  if (!directory->lost().empty()) {
    verdict.why =
        std::to_string(directory->lost().size()) + " are lost, the first: " + directory->lost().front();
  }
  played->ok = played->ok && verdict.met;
  played->verdicts.push_back(std::move(verdict));
  return played;
}

#endif

base::Result<lab::Played> play([[maybe_unused]] const RunOptions& options, const lab::Scenario& scenario,
                               [[maybe_unused]] std::ostream& out, [[maybe_unused]] std::ostream& err,
                               const Tell& tell) {
#if RAFTARIUM_HAS_REAL_DISK
  if (!options.data.empty()) return play_on_disks(options, scenario, out, err, tell);
#endif
  return lab::play(scenario, tell);
}

}  // namespace

int run(const RunOptions& options, std::ostream& out, std::ostream& err) {
  if (!options.data.empty() && options.files.size() > 1) {
    err << "run --data: expected one scenario, got " << options.files.size() << '\n';
    return 2;
  }
  int status = 0;
  for (const std::string& file : options.files) {
    const auto content = classroom::read_content(file);
    const auto written = content ? classroom::scenario_in(*content) : content.error();
    const auto scenario = replayed_with_options(written, options.settings, err);
    // The folder of scenarios also contains their schema.
    if (content && content->kind == classroom::ContentKind::Schema) {
      if (!options.json) out << "skip " << json::given_name(file) << ": a schema, not a scenario\n";
      continue;
    }
    if (!scenario) {
      err << scenario.error().message << '\n';
      status = 2;
      continue;
    }
    if (const std::string warning = lab::warning_about(*scenario); !warning.empty())
      err << "warning: " << json::given_name(file) << ": " << warning << '\n';
    const bool story = !options.quiet && !options.json;
    if (story)
      out << base::printable(scenario->title) << "  (" << json::given_name(file) << ", seed "
          << scenario->cluster.seed << ")\n";
    lab::StoryFold fold;
    const auto say = [&](const lab::StoryLine& line) { out << "  " << lab::printed(line) << '\n'; };
    auto result = play(options, *scenario, out, err, [&](const lab::StoryLine& line) {
      if (!story) return;
      fold.add(line);
      fold.tell_settled(say);
    });
    fold.tell_rest(say);
    if (!result) {
      err << base::printable(result.error().message) << '\n';
      status = 2;
      continue;
    }
    lab::Played& played = *result;
    judge_followed_servers(*written, std::max(lab::most_servers(*written), lab::most_servers(*scenario)),
                           played);
    if (!played.ok && status == 0) status = 1;
    if (options.json) {
      out << as_json(file, *scenario, played).dump(-1, ' ', true, nlohmann::json::error_handler_t::replace)
          << '\n';
      continue;
    }
    if (story || !played.ok) report(out, played);
    if (played.differs_from_recording)
      out << "  note  " << lab::explain_difference(scenario->recording->release) << '\n';
    const bool is_old = scenario->cluster.version < sim::kNewestVersion;
    if (played.known_bugs.empty() ? story && !played.ok && is_old : story || !played.ok)
      note_old_version(out, scenario->cluster, played);
    if (story) out << "  ";
    out << (played.ok ? "ok" : "FAILED") << ' ' << base::printable(scenario->name) << " digest "
        << base::hex(played.digest) << " events " << played.events << remarks(played) << '\n';
    if (story) out << '\n';
  }
  return status;
}

}  // namespace raftarium::cli

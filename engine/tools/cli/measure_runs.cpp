#include "cli/measure_runs.h"

#include <algorithm>
#include <atomic>
#include <future>
#include <map>
#include <memory>
#include <system_error>
#include <thread>
#include <utility>

#include "base/encoding.h"
#include "base/hash.h"
#include "base/text.h"
#include "cli/hunting.h"
#include "cli/shards.h"
#include "cli/stopwatch.h"
#include "hunt/common/shard_fields.h"
#include "hunt/common/workers.h"
#include "json/given_text.h"
#include "measure/result_files.h"

namespace raftarium::cli {

namespace {

using measure::Plan;
using Samples = std::vector<measure::Sample>;

constexpr std::size_t kMaxShardBytes = 256U << 20U;
constexpr char kShardSeparator = '.';  // not a character of measure::packed()

// Shards must agree in all of this. Their seeds are compared separately.
std::string what_is_measured(measure::Experiment experiment) {
  experiment.runs = experiment.first_seed = 0;
  base::Hasher hasher;
  hasher.add(measure::to_json(experiment, false));
  return base::text(info_of(experiment.question).name, ' ', base::hex(hasher.digest()).substr(0, 8));
}

// The contents of one or more files.
struct ShardsOfExperiment : hunt::Shards {
  Plan plan;
  std::map<std::uint64_t, Samples> samples{};  // by shard

  base::Status join(const ShardsOfExperiment& other) {
    base::Status status = add_shards(other, "experiment");
    if (status) samples.insert_range(other.samples);
    return status;
  }
};

// Empties the string of the field "samples" and returns it, because it may be longer than a JsonText may be.
std::string cut_samples(std::string& json) {
  constexpr std::string_view kKey = "\"samples\"";
  for (std::size_t key = json.find(kKey); key != json.npos; key = json.find(kKey, key + 1)) {
    const std::size_t colon = json.find_first_not_of(" \t\r\n", key + kKey.size());
    if (colon == json.npos || json[colon] != ':') continue;
    const std::size_t begin = json.find('"', colon) + 1;  // npos + 1 is 0
    const std::size_t end = json.find('"', begin);
    if (begin == 0) break;
    std::string samples = json.substr(begin, end - begin);
    json.erase(begin, samples.size());
    return samples;
  }
  return {};
}

bool unpack_samples(std::string_view text, ShardsOfExperiment& into) {
  if (std::ranges::count(text, kShardSeparator) + 1 != std::ssize(into.shards)) return false;
  for (const std::uint64_t shard : into.shards) {
    const std::string_view own = text.substr(0, text.find(kShardSeparator));
    text.remove_prefix(std::min(own.size() + 1, text.size()));
    auto samples = measure::unpacked(into.plan, own);
    if (!samples || samples->size() / into.plan.rows.size() > into.seeds_of(shard).count()) return false;
    into.samples[shard] = std::move(*samples);
  }
  return true;
}

base::Result<ShardsOfExperiment> read_shard_file(const std::string& file, const std::string& bytes) {
  const auto decoded = json::GivenText::decode(file, bytes, kMaxShardBytes);
  if (!decoded) return decoded.error();
  std::string rest = decoded->text();
  const std::string samples = cut_samples(rest);
  const auto text = json::JsonText::read(file, rest);
  if (!text) return text.error();
  const json::Json& root = text->root();
  if (!root.is_object() || !root.contains("raftarium_measure") || !root.contains("samples"))
    return text->error("",
                       "expected the output of `raftarium measure --shard I/N --json`, got something else");
  json::FieldReader reader(*text);
  (void)reader.integer(root, "", "raftarium_measure", 1, measure::kResultsVersion);
  hunt::Shards shards = hunt::read_shards(reader, root);
  if (reader.complaints() > 0) return reader.error();
  auto experiment = measure::open_experiment({file, rest});
  if (!experiment) return experiment.error();
  auto plan = measure::plan_of(std::move(*experiment));
  if (!plan) return text->error("experiment", plan.error().message);
  const hunt::Seeds seeds = all_seeds(*plan);
  if (shards.what != what_is_measured(plan->experiment) || shards.first_seed != seeds.first ||
      shards.last_seed != seeds.last)
    return text->error("experiment", "expected the experiment that was played, got one that was edited");
  ShardsOfExperiment read{std::move(shards), std::move(*plan)};
  if (!unpack_samples(samples, read))
    return text->error("samples", "expected the runs of these shards, got damaged data");
  return read;
}

std::string packed_by_shard(const Measured& measured) {
  const hunt::Shards& shards = measured.shards;
  std::map<std::uint64_t, Samples> by_shard;
  for (std::size_t run = 0; run < measured.seeds.size(); ++run) {
    Samples& samples = by_shard[shards.shard_of(measured.seeds[run])];
    for (std::size_t row = 0; row < measured.plan.rows.size(); ++row)
      samples.push_back(measured.results.at(row, run));
  }
  std::string all;
  for (const std::uint64_t shard : shards.shards)
    all += measure::packed(measured.plan, by_shard[shard]) + kShardSeparator;
  all.pop_back();
  return all;
}

// Shared with the threads that play, which outlive an interrupted play_experiment().
struct RunsInPlay {
  RunsInPlay(Plan given_plan, const hunt::Seeds& given_seeds)
      : plan(std::move(given_plan)),
        seeds(given_seeds),
        samples(static_cast<std::size_t>(seeds.count()) * plan.rows.size()),
        is_done(samples.size()) {}

  void play(std::size_t i) {
    if (is_stopped) return;
    ++begun;
    const std::size_t rows = plan.rows.size();
    samples[i] = measure::play_run(plan, i % rows, seeds.at(i / rows) - plan.seed_of(0));
    is_done[i] = true;
  }

  Plan plan;
  hunt::Seeds seeds;
  Samples samples;
  std::vector<std::atomic<bool>> is_done;  // by sample
  std::atomic<std::size_t> begun{0};
  std::atomic<bool> is_stopped{false};
  std::promise<void> ended;
};

// One run can take minutes, so the caller's thread only watches. Returns false if no thread can be started.
bool play_in_background([[maybe_unused]] const std::shared_ptr<RunsInPlay>& runs,
                        [[maybe_unused]] std::size_t jobs,
                        [[maybe_unused]] base::FunctionRef<bool(std::uint64_t)> go_on) {
#ifdef __EMSCRIPTEN__
  return false;
#else
  const std::future<void> ended = runs->ended.get_future();
  std::thread player;
  try {
    player = std::thread([runs, jobs] {
      hunt::in_parallel(runs->samples.size(), jobs, [&](std::size_t i) { runs->play(i); });
      runs->ended.set_value();
    });
  } catch (const std::system_error&) {
    return false;
  }
  while (!runs->is_stopped && !is_ready_within(ended, 50'000))
    runs->is_stopped = !go_on(runs->begun.load());
  runs->is_stopped ? player.detach() : player.join();
  return true;
#endif
}

}  // namespace

bool Measured::is_interrupted() const {
  std::uint64_t planned = 0;
  for (const std::uint64_t shard : shards.shards) planned += shards.seeds_of(shard).count();
  return seeds.size() < planned;
}

hunt::Seeds all_seeds(const Plan& plan) { return {plan.seed_of(0), plan.seed_of(plan.runs) - 1}; }

Measured play_experiment(Plan plan, const hunt::Seeds& seeds, std::size_t jobs,
                         base::FunctionRef<bool(std::uint64_t)> go_on) {
  const std::size_t rows = plan.rows.size();
  const auto runs = std::make_shared<RunsInPlay>(plan, seeds);
  if (!play_in_background(runs, jobs, go_on)) {
    for (std::size_t i = 0; i < runs->samples.size() && go_on(i); ++i) runs->play(i);
  }
  std::size_t end = 0;
  while (end < runs->samples.size() && runs->is_done[end]) ++end;
  // Abandoned runs still write to later samples.
  Samples samples = runs->is_stopped ? Samples(runs->samples.data(), runs->samples.data() + end)
                                     : std::move(runs->samples);
  samples.resize(end / rows * rows);
  std::vector<std::uint64_t> played(end / rows);
  for (std::size_t run = 0; run < played.size(); ++run) played[run] = seeds.at(run);
  measure::Results results(plan);
  results.add(0, std::move(samples));
  hunt::Shards shards = hunt::one_shard(what_is_measured(plan.experiment), seeds);
  return {std::move(plan), std::move(shards), std::move(played), std::move(results)};
}

Measured play_experiment(Plan plan) {
  const hunt::Seeds seeds = all_seeds(plan);
  return play_experiment(std::move(plan), seeds, jobs_of({}), [](std::uint64_t) { return true; });
}

std::string to_json(const Measured& measured, bool as_shard) {
  json::JsonWriter out;
  measure::write_fields(measured.plan, measured.results, out.open('{'));
  if (measured.is_interrupted()) out.field("interrupted", true);
  if (as_shard) {
    const json::Json fields = hunt::fields_of(measured.shards);
    for (const auto& field : fields.items()) out.key(field.key()).raw(json::dumped(field.value()));
    out.field("samples", packed_by_shard(measured));
  }
  return base::printable_json(out.close('}').take());
}

base::Result<Measured> merge_experiments(const std::vector<std::string>& files) {
  auto all = merge_files<ShardsOfExperiment>(files, kMaxShardBytes, read_shard_file);
  if (!all) return all.error();
  const std::size_t rows = all->plan.rows.size();
  std::vector<std::uint64_t> seeds;
  Samples samples;
  for (std::uint64_t seed = all->first_seed; seed <= all->last_seed; ++seed) {
    const auto shard = all->samples.find(all->shard_of(seed));
    const auto at = static_cast<std::size_t>((seed - all->first_seed) / all->of_shards) * rows;
    if (shard == all->samples.end() || at >= shard->second.size()) continue;
    seeds.push_back(seed);
    samples.insert(samples.end(), &shard->second[at], &shard->second[at] + rows);
  }
  measure::Results results(all->plan);
  results.add(0, std::move(samples));
  const hunt::Shards& shards = *all;
  return Measured{all->plan, shards, std::move(seeds), std::move(results)};
}

}  // namespace raftarium::cli

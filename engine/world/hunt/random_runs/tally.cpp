#include "hunt/random_runs/tally.h"

#include <algorithm>
#include <utility>

#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "base/text.h"
#include "hunt/common/shard_fields.h"
#include "json/field_reader.h"

namespace raftarium::hunt {

namespace {

constexpr int kTallyVersion = 1;
constexpr std::int64_t kUnnamedDefaultVersion = 6;  // of shards without "default_version"
constexpr std::size_t kMaxText = 4096;

// Returns true if the reason is new.
bool add_finding(std::vector<Finding>& findings, const Finding& found) {
  const auto known = std::ranges::find(findings, found.reason, &Finding::reason);
  const bool is_new = known == findings.end();
  if (is_new) {
    findings.push_back(found);
  } else {
    const std::uint64_t random_runs = known->random_runs + found.random_runs;
    if (found.seed < known->seed) *known = found;
    known->random_runs = random_runs;
  }
  std::ranges::sort(findings, {}, &Finding::seed);
  return is_new;
}

// `what` names the scenario version of random clusters only if it is not the default. So the shard of a program with
// another default gets that version added, at the place where `fuzz --as-version` has it.
void name_version(std::string& what, std::int64_t default_version) {
  const std::size_t goal = std::min(what.find(", goal "), what.size());
  const bool has_version = what.find(", as version ") < goal || what.find(", scenario ") < goal;
  if (default_version != sim::kNewestVersion && !has_version)
    what.insert(goal, base::text(", as version ", default_version));
}

class TallyReader {
 public:
  explicit TallyReader(const json::JsonText& text) : fields_(text) {}

  base::Result<Tally> read(const json::Json& root) {
    if (!root.is_object() || !root.contains("raftarium_fuzz")) {
      fields_.complain("", "expected the output of `raftarium fuzz --json`, got something else");
      return fields_.error();
    }
    (void)fields_.integer(root, "", "raftarium_fuzz", 1, kTallyVersion);
    Tally tally{read_shards(fields_, root)};
    tally.default_version =
        fields_.integer(root, "", "default_version", 1, 1000).value_or(kUnnamedDefaultVersion);
    name_version(tally.what, tally.default_version);
    tally.random_runs = number(root, "", "storms");
    const auto digest = base::parse_hex(fields_.text(root, "", "digest", kMaxText, true));
    if (!digest) fields_.complain("digest", "expected 16 hexadecimal digits");
    tally.digest = digest.value_or(0);
    for (const CoveragePart& part : kCoverageParts) {
      // Shards of earlier releases do not count rules.
      if (part.counts != &Coverage::rules || root.contains(part.name))
        read_counts(root, part.name, tally.coverage.*part.counts);
    }
    read_findings(root, tally);
    if (fields_.complaints() > 0) return fields_.error();
    return tally;
  }

 private:
  std::uint64_t number(const json::Json& object, const std::string& path, const char* field) {
    return read_count(fields_, object, path, field, kMaxSeed);
  }

  void read_counts(const json::Json& root, const char* name, Counts& counts) {
    const auto part = root.find(name);
    if (part == root.end() || !part->is_object())
      return fields_.complain(name, "expected an object of counts");
    for (const auto& item : part->items()) counts[item.key()] = number(*part, name, item.key().c_str());
  }

  void read_findings(const json::Json& root, Tally& tally) {
    constexpr std::size_t kMaxReasons = 100;
    const json::Json* findings = fields_.array(root, "", "findings", kMaxReasons);
    for (std::size_t i = 0; findings != nullptr && i < findings->size(); ++i) {
      const json::Json& one = (*findings)[i];
      const std::string path = json::FieldReader::item("findings", i);
      if (!fields_.is_object(one, path, {"reason", "storms", "seed", "why", "file"})) continue;
      add_finding(tally.findings,
                  {fields_.text(one, path, "reason", kMaxText, true), number(one, path, "storms"),
                   number(one, path, "seed"), fields_.text(one, path, "why", kMaxText, true),
                   fields_.text(one, path, "file", kMaxText, false)});
    }
  }

  json::FieldReader fields_;
};

}  // namespace

Tally empty_tally(std::string what, const Seeds& seeds) { return {one_shard(std::move(what), seeds)}; }

bool Tally::add(std::uint64_t seed, const RandomRun& random_run) {
  ++random_runs;
  digest += random_run.digest;
  coverage.add(random_run.coverage);
  if (!random_run.failure) return false;
  return add_finding(findings, {describe(random_run.failure->reason), 1, seed,
                                random_run.failure->why.substr(0, kMaxText / 2)});
}

base::Status Tally::join(const Tally& other) {
  if (auto status = add_shards(other, "search"); !status) return status;
  default_version = std::min(default_version, other.default_version);
  random_runs += other.random_runs;
  digest += other.digest;
  coverage.add(other.coverage);
  for (const Finding& finding : other.findings) add_finding(findings, finding);
  return {};
}

std::string to_json(const Tally& tally) {
  json::Json all{{"raftarium_fuzz", kTallyVersion},   {"default_version", tally.default_version},
                 {"storms", tally.random_runs},       {"digest", base::hex(tally.digest)},
                 {"never", tally.coverage.missing()}, {"findings", json::Json::array()}};
  all.update(fields_of(tally));
  for (const CoveragePart& part : kCoverageParts) all[part.name] = tally.coverage.*part.counts;
  for (const Finding& f : tally.findings) {
    all["findings"].push_back(
        {{"reason", f.reason}, {"storms", f.random_runs}, {"seed", f.seed}, {"why", f.why}});
    if (!f.file.empty()) all["findings"].back()["file"] = f.file;
  }
  return base::printable_json(json::dumped(all));
}

base::Result<Tally> read_tally(const std::string& file, std::string_view json) {
  const auto text = json::JsonText::read(file, json);
  if (!text) return text.error();
  return TallyReader(*text).read(text->root());
}

}  // namespace raftarium::hunt

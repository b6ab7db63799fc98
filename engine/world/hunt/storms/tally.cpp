#include "hunt/storms/tally.h"

#include <algorithm>
#include <utility>

#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "base/text.h"
#include "json/field_reader.h"

namespace raftarium::hunt {

namespace {

constexpr int kTallyVersion = 1;
constexpr std::int64_t kUnnamedDefaultVersion = 6;  // of shards without "default_version"
constexpr std::size_t kMostText = 4096;

// Returns true if the reason is new.
bool add_finding(std::vector<Finding>& findings, const Finding& found) {
  const auto known = std::find_if(findings.begin(), findings.end(),
                                  [&](const Finding& finding) { return finding.reason == found.reason; });
  const bool is_new = known == findings.end();
  if (is_new) {
    findings.push_back(found);
  } else {
    const std::uint64_t storms = known->storms + found.storms;
    if (found.seed < known->seed) *known = found;
    known->storms = storms;
  }
  std::sort(findings.begin(), findings.end(),
            [](const Finding& a, const Finding& b) { return a.seed < b.seed; });
  return is_new;
}

std::string search_of(const Tally& tally) {
  return base::text(tally.what, ", seeds ", tally.first_seed, "..", tally.last_seed, " in ",
                    tally.of_shards, " shards");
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
    Tally tally;
    (void)fields_.integer(root, "", "raftarium_fuzz", 1, kTallyVersion);
    tally.what = fields_.text(root, "", "what", kMostText, true);
    name_version(tally.what,
                 fields_.integer(root, "", "default_version", 1, 1000).value_or(kUnnamedDefaultVersion));
    tally.first_seed = number(root, "", "first_seed");
    tally.last_seed = number(root, "", "last_seed");
    tally.of_shards = number(root, "", "of_shards", kMaxShards);
    tally.storms = number(root, "", "storms");
    const auto digest = base::parse_hex(fields_.text(root, "", "digest", kMostText, true));
    if (!digest) fields_.complain("digest", "expected 16 hexadecimal digits");
    tally.digest = digest.value_or(0);
    read_shards(root, tally);
    for (const CoveragePart& part : kCoverageParts)
      read_counts(root, part.name, tally.coverage.*part.counts);
    read_findings(root, tally);
    if (fields_.complaints() > 0) return fields_.error();
    return tally;
  }

 private:
  std::uint64_t number(const json::Json& object, const std::string& path, const char* field,
                       std::uint64_t most = kMaxSeed) {
    if (!object.contains(field)) fields_.miss(path, {field}, base::text("expected \"", field, "\""));
    return static_cast<std::uint64_t>(
        fields_.integer(object, path, field, 0, static_cast<std::int64_t>(most)).value_or(0));
  }

  void read_shards(const json::Json& root, Tally& tally) {
    const json::Json* shards = fields_.array(root, "", "shards", kMaxShards);
    for (const json::Json& shard : shards == nullptr ? json::Json::array() : *shards) {
      const std::uint64_t least = tally.shards.empty() ? 1 : tally.shards.back() + 1;
      if (!shard.is_number_unsigned() || shard < least || shard > tally.of_shards) break;
      tally.shards.push_back(shard.get<std::uint64_t>());
    }
    if (tally.shards.empty() || tally.shards.size() < shards->size())
      fields_.complain("shards", base::text("expected growing numbers from 1 to ", tally.of_shards));
  }

  void read_counts(const json::Json& root, const char* name, Counts& counts) {
    const auto part = root.find(name);
    if (part == root.end() || !part->is_object())
      return fields_.complain(name, "expected an object of counts");
    for (const auto& item : part->items()) counts[item.key()] = number(*part, name, item.key().c_str());
  }

  void read_findings(const json::Json& root, Tally& tally) {
    constexpr std::size_t kMostReasons = 100;
    const json::Json* findings = fields_.array(root, "", "findings", kMostReasons);
    for (std::size_t i = 0; findings != nullptr && i < findings->size(); ++i) {
      const json::Json& one = (*findings)[i];
      const std::string path = json::FieldReader::item("findings", i);
      if (!fields_.is_object(one, path, {"reason", "storms", "seed", "why", "file"})) continue;
      add_finding(tally.findings,
                  {fields_.text(one, path, "reason", kMostText, true), number(one, path, "storms"),
                   number(one, path, "seed"), fields_.text(one, path, "why", kMostText, true),
                   fields_.text(one, path, "file", kMostText, false)});
    }
  }

  json::FieldReader fields_;
};

}  // namespace

Tally empty_tally(std::string what, const Seeds& seeds) {
  return {std::move(what), seeds.first, seeds.last, seeds.shards, {seeds.shard}};
}

bool Tally::add(std::uint64_t seed, const Storm& storm) {
  ++storms;
  digest += storm.digest;
  coverage.add(storm.coverage);
  if (!storm.failure) return false;
  return add_finding(
      findings, {describe(storm.failure->reason), 1, seed, storm.failure->why.substr(0, kMostText / 2)});
}

base::Status Tally::join(const Tally& other) {
  if (search_of(other) != search_of(*this))
    return base::Error{"expected a shard of the same search (" + search_of(*this) + "), got " +
                       search_of(other)};
  for (const std::uint64_t shard : other.shards) {
    if (std::binary_search(shards.begin(), shards.end(), shard))
      return base::Error{
          base::text("expected each shard once, got shard ", shard, "/", of_shards, " again")};
  }
  shards.insert(shards.end(), other.shards.begin(), other.shards.end());
  std::sort(shards.begin(), shards.end());
  storms += other.storms;
  digest += other.digest;
  coverage.add(other.coverage);
  for (const Finding& finding : other.findings) add_finding(findings, finding);
  return {};
}

std::vector<std::uint64_t> Tally::missing_shards() const {
  std::vector<std::uint64_t> missing;
  for (std::uint64_t shard = 1; shard <= of_shards; ++shard) {
    if (!std::binary_search(shards.begin(), shards.end(), shard)) missing.push_back(shard);
  }
  return missing;
}

std::string to_json(const Tally& tally) {
  json::Json all{{"raftarium_fuzz", kTallyVersion},
                 {"what", tally.what},
                 {"default_version", sim::kNewestVersion},
                 {"first_seed", tally.first_seed},
                 {"last_seed", tally.last_seed},
                 {"of_shards", tally.of_shards},
                 {"shards", tally.shards},
                 {"storms", tally.storms},
                 {"digest", base::hex(tally.digest)},
                 {"never", tally.coverage.missing()},
                 {"findings", json::Json::array()}};
  for (const CoveragePart& part : kCoverageParts) all[part.name] = tally.coverage.*part.counts;
  for (const Finding& f : tally.findings) {
    all["findings"].push_back(
        {{"reason", f.reason}, {"storms", f.storms}, {"seed", f.seed}, {"why", f.why}});
    if (!f.file.empty()) all["findings"].back()["file"] = f.file;
  }
  return base::printable_json(json::dumped(all));
}

base::Result<Tally> read_tally(const std::string& file, std::string_view json) {
  const auto text = json::JsonText::parse(file, json);
  if (!text) return text.error();
  return TallyReader(*text).read(text->root());
}

}  // namespace raftarium::hunt

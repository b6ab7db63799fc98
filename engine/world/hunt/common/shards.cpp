#include "hunt/common/shards.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "hunt/common/shard_fields.h"

namespace raftarium::hunt {

namespace {

constexpr std::size_t kMaxBytesOfWhat = 4096;
constexpr std::uint64_t kLargestExactNumber = (std::uint64_t{1} << 53U) - 1;  // in every JSON reader

std::string job_of(const Shards& shards) {
  return base::text(shards.what, ", seeds ", shards.first_seed, "..", shards.last_seed, " in ",
                    shards.of_shards, " shards");
}

}  // namespace

Shards one_shard(std::string what, const Seeds& seeds) {
  return {std::move(what), seeds.first, seeds.last, seeds.shards, {seeds.shard}};
}

base::Status Shards::add_shards(const Shards& other, const char* job) {
  if (job_of(other) != job_of(*this))
    return base::Error{
        base::text("expected a shard of the same ", job, " (", job_of(*this), "), got ", job_of(other))};
  for (const std::uint64_t shard : other.shards) {
    if (std::ranges::binary_search(shards, shard))
      return base::Error{
          base::text("expected each shard once, got shard ", shard, "/", of_shards, " again")};
  }
  shards.append_range(other.shards);
  std::ranges::sort(shards);
  return {};
}

std::vector<std::uint64_t> Shards::missing_shards() const {
  std::vector<std::uint64_t> missing;
  for (std::uint64_t shard = 1; shard <= of_shards; ++shard) {
    if (!std::ranges::binary_search(shards, shard)) missing.push_back(shard);
  }
  return missing;
}

json::Json fields_of(const Shards& shards) {
  return {{"what", shards.what},
          {"first_seed", shards.first_seed},
          {"last_seed", shards.last_seed},
          {"of_shards", shards.of_shards},
          {"shards", shards.shards}};
}

Shards read_shards(json::FieldReader& reader, const json::Json& root) {
  Shards read{reader.text(root, "", "what", kMaxBytesOfWhat, true),
              read_count(reader, root, "", "first_seed", kLargestExactNumber),
              read_count(reader, root, "", "last_seed", kLargestExactNumber),
              read_count(reader, root, "", "of_shards", kMaxShards)};
  const json::Json* shards = reader.array(root, "", "shards", kMaxShards);
  for (const json::Json& shard : shards == nullptr ? json::Json::array() : *shards) {
    const std::uint64_t least = read.shards.empty() ? 1 : read.shards.back() + 1;
    if (!shard.is_number_unsigned() || shard < least || shard > read.of_shards) break;
    read.shards.push_back(shard.get<std::uint64_t>());
  }
  if (read.shards.empty() || read.shards.size() < shards->size())
    reader.complain("shards", base::text("expected growing numbers from 1 to ", read.of_shards));
  return read;
}

std::uint64_t read_count(json::FieldReader& reader, const json::Json& object, const std::string& path,
                         const char* field, std::uint64_t most) {
  if (!object.contains(field)) reader.miss(path, {field}, base::text("expected \"", field, "\""));
  return static_cast<std::uint64_t>(
      reader.integer(object, path, field, 0, static_cast<std::int64_t>(most)).value_or(0));
}

}  // namespace raftarium::hunt

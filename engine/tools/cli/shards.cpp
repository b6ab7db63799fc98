#include "cli/shards.h"

#include <charconv>
#include <ostream>
#include <tuple>

#include "base/text.h"
#include "classroom/catalog/content.h"
#include "cli/hunting.h"
#include "hunt/random_runs/random_run.h"

namespace raftarium::cli {

namespace {

// Reads "A" or "A" `between` "B". The first stands for both.
std::optional<std::pair<std::uint64_t, std::uint64_t>> two_numbers(std::string_view text,
                                                                   std::string_view between) {
  const auto number = [](std::string_view digits) -> std::optional<std::uint64_t> {
    std::uint64_t value = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
    return error == std::errc() && end == digits.data() + digits.size() ? std::optional(value)
                                                                        : std::nullopt;
  };
  const std::size_t at = text.find(between);
  const auto first = number(text.substr(0, at));
  const auto second = at == text.npos ? first : number(text.substr(at + between.size()));
  if (!first || !second) return std::nullopt;
  return std::pair(*first, *second);
}

}  // namespace

base::Result<std::pair<std::uint64_t, std::uint64_t>> read_seed_range(const std::string& text) {
  const auto range = two_numbers(text, "..");
  if (range && range->first <= range->second && range->second <= hunt::kMaxSeed) return *range;
  return base::Error{base::text("--seeds: expected a seed, or FIRST..LAST as in 1..1000, up to ",
                                hunt::kMaxSeed, ", got \"", text, "\"")};
}

base::Result<hunt::Seeds> with_shard(hunt::Seeds seeds, const std::string& shard) {
  if (shard.empty()) return seeds;
  const auto read = shard.contains('/') ? two_numbers(shard, "/") : std::nullopt;
  if (!read || read->first == 0 || read->first > read->second || read->second > hunt::kMaxShards) {
    return base::Error{base::text("--shard: expected I/N as in 2/4, with I from 1 to N and N up to ",
                                  hunt::kMaxShards, ", got \"", shard, "\"")};
  }
  std::tie(seeds.shard, seeds.shards) = *read;
  return seeds;
}

base::Error with_content(base::Error error, const std::string& text) {
  using Kind = classroom::ContentKind;
  const Kind kind = classroom::recognise("", text).kind;
  if (kind != Kind::Unknown && kind != Kind::FuzzResults && kind != Kind::Experiment)
    error.message += "\nThe file is " + describe(kind);
  return error;
}

int status_of_merge(const hunt::Shards& merged, int status, std::ostream& err) {
  std::vector<std::string> missing;
  for (const std::uint64_t shard : merged.missing_shards()) missing.push_back(std::to_string(shard));
  if (missing.empty()) return status;
  err << "Missing shards of " << merged.of_shards << ": " << base::listed(missing) << '\n';
  return 1;
}

}  // namespace raftarium::cli

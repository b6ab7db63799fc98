#pragma once
// Random runs of a careless program, whose operator and clients make mistakes. It sets only the options that start()
// demands, and reads only messages and results from its output. It may stall, but it must never be wrong.

#include <array>
#include <bitset>
#include <cstdint>
#include <string>

namespace raftarium::simulation {

enum class Mistake : std::uint8_t {
  WipesDisk,
  RepeatsFirstStart,  // on a wiped disk
  SwapsFolders,       // with a second cluster of the same program, and so of the same number
  MisroutesMessages,
  StartsAlone,  // a member that is to be added is the only voter of its Options::first
  ReusesIds,
  ForgetsUpgrade,
  OmitsSequence,
  SharesClientId,
  RetriesLate,    // after other clients have displaced its session
  ReadsByLease,   // with pauses, and calls of campaign()
  HasSomeClocks,  // the same, where only some members have a clock, and they catch up on missed ticks
};
inline constexpr std::array kMistakeNames{
    "wipes a disk",   "repeats a first start", "swaps folders",      "misroutes messages", "starts alone",
    "reuses ids",     "forgets an upgrade",    "omits the sequence", "shares a client id", "retries late",
    "reads by lease", "has some clocks"};
using Mistakes = std::bitset<kMistakeNames.size()>;

struct CarelessResult {
  std::string failure;  // empty if nothing was wrong
  std::uint64_t acknowledged_writes = 0;
  std::uint64_t answered_reads = 0;
  std::uint64_t reads_at_replacements = 0;  // answered by a machine whose id had been used before
};

CarelessResult play_careless_run(std::uint64_t seed, Mistakes mistakes);

}  // namespace raftarium::simulation

#pragma once
// CRC-32C (Castagnoli), the checksum of all data on disk. For records of the sizes used here, it detects all errors
// of up to three bits and all bursts of up to 32 bits.

#include <cstdint>
#include <span>

namespace raftarium::base {

// The checksum of `data`, continued from `crc`: crc32c(b, crc32c(a)) is the checksum of a followed by b. Uses the
// processor's instruction (SSE 4.2) if there is one, otherwise tables. Both give the same result.
std::uint32_t crc32c(std::span<const std::uint8_t> data, std::uint32_t crc = 0);

// Same, and copies `data` to `out`. Long data bypasses the processor's cache. This costs next to nothing beside the
// checksum, and keeps the cache free for the next reads. REQUIRES: `out` is a multiple of 16.
std::uint32_t crc32c_copy(std::span<const std::uint8_t> data, std::uint8_t* out);

// The two implementations, for tests that compare them.
std::uint32_t crc32c_by_table(std::span<const std::uint8_t> data, std::uint32_t crc = 0);
bool crc32c_has_instruction();
// REQUIRES: crc32c_has_instruction().
std::uint32_t crc32c_by_instruction(std::span<const std::uint8_t> data, std::uint32_t crc = 0);

}  // namespace raftarium::base

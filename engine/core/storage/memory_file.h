#pragma once
// FileContent: the bytes of a file in memory. Copies share chunks until one of them writes.

#include <array>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

namespace raftarium::storage {

inline constexpr std::uint64_t kSectorBytes = 512;  // a disk writes a sector completely or not at all

class FileContent {
 public:
  static constexpr std::uint64_t kChunkBytes = 4096;
  static constexpr std::uint64_t kChunkSectors = kChunkBytes / kSectorBytes;

  std::uint64_t size() const { return size_; }
  // Bytes past the end read as zeros. MemoryDisk limits its reads to size().
  void read(std::uint64_t offset, std::span<std::uint8_t> out) const;
  // Extends the file if necessary.
  void write(std::uint64_t offset, std::span<const std::uint8_t> data);
  void resize(std::uint64_t size);
  // Whether both surely have the same contents, because neither was written to since one was copied from the other.
  bool shares(const FileContent& other) const { return size_ == other.size_ && chunks_ == other.chunks_; }
  // Takes over a chunk of `other`, sharing it until one of the two is written to.
  void share_chunk(std::size_t chunk, const FileContent& other);
  // Copies some sectors of a chunk from `other`. `sectors` has one bit for each.
  void take_sectors(std::size_t chunk, std::uint8_t sectors, const FileContent& other);

 private:
  using Chunk = std::array<std::uint8_t, kChunkBytes>;
  Chunk& own(std::size_t chunk);

  std::uint64_t size_ = 0;
  std::vector<std::shared_ptr<Chunk>> chunks_;  // null: zeros
};

}  // namespace raftarium::storage

#include "storage/vote_file.h"

#include <algorithm>
#include <string_view>

#include "base/crc32c.h"
#include "storage/little_endian.h"
#include "storage/snapshot_store.h"

namespace raftarium::storage {

namespace {

constexpr std::string_view kMagic = "RAFTVOTE";
constexpr std::size_t kCrcAt = 12;

std::uint64_t place_of(std::uint64_t number) { return number % kVoteCopies * kVoteCopyDistance; }

// Covers everything except the checksum itself.
std::uint32_t checksum(std::span<const std::uint8_t> bytes) {
  return base::crc32c(bytes.subspan(kCrcAt + 4), base::crc32c(bytes.first(kCrcAt)));
}

base::Error refuse(std::uint64_t at, const std::string& what) {
  return base::Error{std::string(kVoteFileName) + '+' + std::to_string(at) + ": " + what};
}

}  // namespace

std::array<std::uint8_t, kVoteRecordBytes> encode(const VoteRecord& record, const Identity& identity) {
  std::array<std::uint8_t, kVoteRecordBytes> bytes{};
  std::ranges::copy(kMagic, bytes.begin());
  put(&bytes[8], kVoteVersion);
  put(&bytes[16], record.number);
  put(&bytes[24], identity.cluster);
  put(&bytes[32], identity.member.value());
  put(&bytes[40], record.term.value());
  put(&bytes[48], record.vote.value());
  put(&bytes[56], record.save);
  put(&bytes[64], record.next_life);
  put(&bytes[kCrcAt], checksum(bytes));
  return bytes;
}

base::Result<std::optional<VoteRecord>> decode_vote(std::span<const std::uint8_t> bytes, std::uint64_t at,
                                                    const Identity& identity) {
  const bool intact = bytes.size() >= kVoteRecordBytes &&
                      std::equal(kMagic.begin(), kMagic.end(), bytes.begin()) &&
                      get<std::uint32_t>(&bytes[kCrcAt]) == checksum(bytes.first(kVoteRecordBytes));
  if (!intact) return std::optional<VoteRecord>();
  if (const auto version = get<std::uint32_t>(&bytes[8]); version != kVoteVersion) {
    return refuse(at + 8, "unknown format version: expected " + std::to_string(kVoteVersion) + ", got " +
                              std::to_string(version) + "; use the release that wrote it");
  }
  const Identity whose{get<std::uint64_t>(&bytes[24]), raft::NodeId(get<std::uint64_t>(&bytes[32]))};
  if (whose != identity) {
    return refuse(at + 24, "the vote belongs to another member: expected " + describe(identity) + ", got " +
                               describe(whose));
  }
  return std::optional(VoteRecord{get<std::uint64_t>(&bytes[16]),
                                  raft::Term(get<std::uint64_t>(&bytes[40])),
                                  raft::NodeId(get<std::uint64_t>(&bytes[48])),
                                  get<std::uint64_t>(&bytes[56]), get<std::uint64_t>(&bytes[64])});
}

base::Result<FoundVotes> VoteFile::read(Disk& disk, const std::vector<std::string>& names,
                                        const Identity& identity) {
  FoundVotes found;
  if (!std::ranges::binary_search(names, kVoteFileName)) return found;
  const auto file = disk.open(kVoteFileName, false);
  if (!file) return file.error();
  base::Status status;
  for (std::uint64_t copy = 0; status && copy < kVoteCopies; ++copy) {
    const std::uint64_t at = copy * kVoteCopyDistance;
    std::array<std::uint8_t, kVoteRecordBytes> bytes{};
    const auto got = disk.read(*file, at, bytes);
    const auto record = got ? decode_vote(std::span(bytes).first(*got), at, identity) : got.error();
    if (!record) {
      status = record.error();
    } else if (!*record) {
      found.warnings.push_back(refuse(at, "this copy of term and vote is damaged").message);
    } else if (!found.newest || found.newest->number < (*record)->number) {
      found.newest = **record;
    }
  }
  disk.close(*file);
  if (!status) return status.error();
  return found;
}

base::Result<VoteFile> VoteFile::create(Disk& disk, const Identity& identity, const VoteRecord& first) {
  const std::string temporary = std::string(kVoteFileName) + std::string(kTemporarySuffix);
  const auto file = create_anew(disk, temporary);
  if (!file) return file.error();
  VoteFile votes(disk, identity, *file, {});
  base::Status status;
  for (std::uint64_t copy = 0; status && copy < kVoteCopies; ++copy) status = votes.put_copy(first);
  if (status) status = disk.sync(*file);
  if (status) status = disk.rename(temporary, kVoteFileName);
  if (status) status = disk.sync_directory();
  if (status) return votes;
  disk.close(*file);
  return status.error();
}

base::Result<VoteFile> VoteFile::open(Disk& disk, const Identity& identity, const VoteRecord& newest) {
  const auto file = disk.open(kVoteFileName, true);
  if (!file) return file.error();
  return VoteFile(disk, identity, *file, newest);
}

base::Status VoteFile::put_copy(VoteRecord record) {
  record.number = newest_.number + 1;
  if (auto status = disk_->write(file_, place_of(record.number), encode(record, identity_)); !status)
    return status;
  newest_ = record;
  return {};
}

base::Status VoteFile::note_durable(std::uint64_t save) {
  VoteRecord record = newest_;
  ++record.number;
  record.save = save;
  return disk_->write(file_, place_of(record.number), encode(record, identity_));
}

base::Status VoteFile::write(VoteRecord record) {
  if (auto status = put_copy(record); !status) return status;
  return disk_->sync(file_);
}

}  // namespace raftarium::storage

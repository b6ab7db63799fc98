#include "storage/snapshot_head.h"

#include <algorithm>

#include "base/codec.h"
#include "base/crc32c.h"
#include "storage/hex.h"
#include "storage/little_endian.h"

namespace raftarium::storage {

namespace {

constexpr std::string_view kSnapshotMagic = "RAFTSNAP";
constexpr std::size_t kBodyBytesAt = 48;
constexpr std::size_t kBodyCrcAt = 56;
constexpr std::size_t kHeadCrcAt = 60;

base::Error refuse(const Mark& mark, std::size_t offset, const std::string& what) {
  return {"snapshot " + snapshot_name(mark) + '+' + std::to_string(offset) + ": " + what};
}

void put_members(base::ByteWriter& out, const std::vector<raft::NodeId>& members) {
  out.u32(static_cast<std::uint32_t>(members.size()));
  for (const raft::NodeId member : members) out.u64(member.value());
}

bool get_members(base::ByteReader& in, std::vector<raft::NodeId>& members) {
  const std::uint32_t count = in.u32();
  if (!in.ok() || count > kMaxConfMembers || count > in.remaining() / 8) return false;
  members.reserve(count);
  for (std::uint32_t i = 0; i < count; ++i) members.emplace_back(in.u64());
  return in.ok();
}

bool get_addresses(base::ByteReader& in, std::vector<raft::Address>& addresses) {
  const std::uint32_t count = in.u32();
  if (!in.ok() || count > kMaxConfMembers || count > in.remaining() / 12) return false;
  addresses.resize(count);
  for (raft::Address& address : addresses) {
    address.node = raft::NodeId(in.u64());
    address.text = std::string(in.text());
  }
  return in.ok();
}

bool get_conf_state(base::ByteReader& in, std::uint32_t version, raft::ConfState& conf) {
  if (!get_members(in, conf.voters) || !get_members(in, conf.learners) ||
      !get_members(in, conf.voters_outgoing) || !get_members(in, conf.learners_next)) {
    return false;
  }
  const std::uint8_t auto_leave = in.u8();
  conf.auto_leave = auto_leave != 0;
  return in.ok() && auto_leave <= 1 && (version == 1 || get_addresses(in, conf.addresses));
}

}  // namespace

base::Status check_members(const raft::ConfState& configuration) {
  const std::size_t members = std::max(
      {configuration.voters.size(), configuration.learners.size(), configuration.voters_outgoing.size(),
       configuration.learners_next.size(), configuration.addresses.size()});
  if (members <= kMaxConfMembers) return {};
  return base::Error{"snapshot: expected at most " + std::to_string(kMaxConfMembers) + " members, got " +
                     std::to_string(members)};
}

std::string encode_configuration(const raft::ConfState& configuration) {
  base::ByteWriter out;
  put_members(out, configuration.voters);
  put_members(out, configuration.learners);
  put_members(out, configuration.voters_outgoing);
  put_members(out, configuration.learners_next);
  out.u8(configuration.auto_leave ? 1 : 0);
  if (configuration.addresses.empty()) return out.str();
  out.u32(static_cast<std::uint32_t>(configuration.addresses.size()));
  for (const raft::Address& address : configuration.addresses) {
    out.u64(address.node.value());
    out.text(address.text);
  }
  return out.str();
}

std::string encode_head(const raft::Snapshot& snapshot, const Identity& identity, std::uint64_t body_bytes,
                        std::uint32_t body_crc) {
  std::string head(kSnapshotHeaderBytes, '\0');
  std::ranges::copy(kSnapshotMagic, head.begin());
  auto* at = reinterpret_cast<std::uint8_t*>(head.data());
  put(at + 8, snapshot.conf_state.addresses.empty() ? 1U : kSnapshotVersion);
  put(at + 12, static_cast<std::uint32_t>(encode_configuration(snapshot.conf_state).size()));
  put(at + 16, identity.cluster);
  put(at + 24, identity.member.value());
  put(at + 32, snapshot.index.value());
  put(at + 40, snapshot.term.value());
  put(at + kBodyBytesAt, body_bytes);
  put(at + kBodyCrcAt, body_crc);
  put(at + kHeadCrcAt, base::crc32c(bytes_of(head).first(kHeadCrcAt)));
  return head;
}

base::Result<SnapshotHead> decode_head(std::string_view begins, std::uint64_t file_bytes, const Mark& mark,
                                       const std::optional<Identity>& identity) {
  const std::uint8_t* at = bytes_of(begins).data();
  if (begins.size() < kSnapshotHeaderBytes) {
    return refuse(mark, 0,
                  "the header is cut off: expected " + std::to_string(kSnapshotHeaderBytes) +
                      " bytes, got " + std::to_string(begins.size()));
  }
  if (!begins.starts_with(kSnapshotMagic)) {
    return refuse(mark, 0,
                  "not a snapshot: expected " + hex_bytes(bytes_of(kSnapshotMagic), kSnapshotMagic.size()) +
                      " (\"RAFTSNAP\"), got " +
                      hex_bytes(bytes_of(begins).first(kSnapshotMagic.size()), kSnapshotMagic.size()));
  }
  const std::uint32_t header_crc = base::crc32c(bytes_of(begins).first(kHeadCrcAt));
  if (const auto got = get<std::uint32_t>(at + kHeadCrcAt); got != header_crc) {
    return refuse(mark, kHeadCrcAt,
                  "checksum mismatch in the header: expected " + hex32(header_crc) + ", got " + hex32(got));
  }
  const auto version = get<std::uint32_t>(at + 8);
  if (version == 0 || version > kSnapshotVersion) {
    return refuse(mark, 8,
                  "unknown format version: expected 1 to " + std::to_string(kSnapshotVersion) + ", got " +
                      std::to_string(version) + "; use the release that wrote it");
  }
  const Identity whose{get<std::uint64_t>(at + 16), raft::NodeId(get<std::uint64_t>(at + 24))};
  if (identity && whose != *identity) {
    return refuse(
        mark, 16,
        "the snapshot of another member: expected " + describe(*identity) + ", got " + describe(whose));
  }
  const Mark of{raft::Term(get<std::uint64_t>(at + 40)), raft::Index(get<std::uint64_t>(at + 32))};
  if (of != mark) {
    return refuse(mark, 32,
                  "the snapshot does not match its file name: expected index " +
                      std::to_string(mark.index.value()) + " term " + std::to_string(mark.term.value()) +
                      ", got index " + std::to_string(of.index.value()) + " term " +
                      std::to_string(of.term.value()));
  }
  const SnapshotHead head{version, get<std::uint32_t>(at + 12), get<std::uint64_t>(at + kBodyBytesAt),
                          get<std::uint32_t>(at + kBodyCrcAt)};
  if (head.body_bytes != file_bytes - kSnapshotHeaderBytes) {
    return refuse(mark, kBodyBytesAt,
                  "expected " + std::to_string(head.body_bytes) + " bytes after the header, got " +
                      std::to_string(file_bytes - kSnapshotHeaderBytes));
  }
  return head;
}

base::Result<raft::Snapshot> decode_configuration(std::string_view bytes, const SnapshotHead& head,
                                                  const Mark& mark) {
  raft::Snapshot snapshot;
  base::ByteReader in(bytes);
  const bool whole = get_conf_state(in, head.version, snapshot.conf_state);
  if (!whole || !in.at_end() || in.offset() != head.conf_bytes) {
    return refuse(mark, kSnapshotHeaderBytes,
                  "expected a configuration of " + std::to_string(head.conf_bytes) + " bytes");
  }
  snapshot.index = mark.index;
  snapshot.term = mark.term;
  return snapshot;
}

base::Error body_mismatch(const Mark& mark, std::uint32_t expected, std::uint32_t got) {
  return refuse(mark, kSnapshotHeaderBytes,
                "checksum mismatch: expected " + hex32(expected) + ", got " + hex32(got));
}

}  // namespace raftarium::storage

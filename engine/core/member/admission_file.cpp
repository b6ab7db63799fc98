#include "member/admission_file.h"

#include <algorithm>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "base/codec.h"
#include "base/crc32c.h"
#include "base/text.h"

namespace raftarium::member {

namespace {

constexpr std::uint64_t kAdmissionMagic = 0x544d444154464152;  // "RAFTADMT"
constexpr std::uint32_t kAdmissionVersion = 1;
constexpr std::uint32_t kAdmittedFlag = 1;
constexpr std::uint32_t kFounderFlag = 2;
constexpr std::size_t kMaxAdmissionBytes = 512;

std::uint32_t crc_of(std::string_view bytes) {
  return base::crc32c({reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()});
}

base::Result<std::optional<AdmissionFile>> decode_admission(std::string_view bytes) {
  const std::string_view body = bytes.substr(0, bytes.size() - std::min<std::size_t>(4, bytes.size()));
  base::ByteReader in(body);
  if (in.u64() != kAdmissionMagic || base::ByteReader(bytes.substr(body.size())).u32() != crc_of(body)) {
    return base::Error{base::text(kAdmissionFileName, ": expected a correct checksum, got ", bytes.size(),
                                  " damaged bytes; keep these files, and replace the member")};
  }
  if (const std::uint32_t version = in.u32(); version != kAdmissionVersion) {
    return base::Error{base::text(kAdmissionFileName, "+8: unknown format version: expected ",
                                  kAdmissionVersion, ", got ", version, "; use the release that wrote it")};
  }
  const std::uint32_t flags = in.u32();
  AdmissionFile file{(flags & kAdmittedFlag) != 0,
                     in.u64(),
                     in.u64(),
                     in.u64(),
                     {raft::Term(in.u64()), raft::Index(in.u64())},
                     (flags & kFounderFlag) != 0};
  while (in.ok() && !in.at_end()) file.earlier_origins.push_back(in.u64());
  return std::optional(std::move(file));
}

}  // namespace

base::Result<std::optional<AdmissionFile>> AdmissionFile::load(storage::Disk& disk) {
  const auto names = disk.list();
  if (!names) return names.error();
  if (!std::ranges::binary_search(*names, kAdmissionFileName)) return std::optional<AdmissionFile>();
  const auto file = disk.open(kAdmissionFileName, false);
  if (!file) return file.error();
  std::string bytes(kMaxAdmissionBytes, '\0');
  const auto size = disk.read(*file, 0, {reinterpret_cast<std::uint8_t*>(bytes.data()), bytes.size()});
  disk.close(*file);
  if (!size) return size.error();
  return decode_admission(std::string_view(bytes).substr(0, *size));
}

base::Status AdmissionFile::store(storage::Disk& disk) const {
  base::ByteWriter out;
  out.u64(kAdmissionMagic);
  out.u32(kAdmissionVersion);
  out.u32((is_admitted ? kAdmittedFlag : 0) | (may_found ? kFounderFlag : 0));
  out.u64s(token, origin, first_hash, vote_floor.term.value(), vote_floor.index.value());
  for (const std::uint64_t earlier : earlier_origins) out.u64(earlier);
  out.u32(crc_of(out.str()));
  return storage::replace_file(disk, kAdmissionFileName, out.str());
}

}  // namespace raftarium::member

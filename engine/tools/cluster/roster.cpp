#include "cluster/roster.h"

#include <algorithm>
#include <span>
#include <tuple>
#include <utility>

#include "base/codec.h"
#include "base/crc32c.h"
#include "base/text.h"

namespace cluster {

namespace {

constexpr std::string_view kMachineMagic = "RAFTMACH";
constexpr std::uint32_t kMachineVersion = 2;

std::pair<std::uint64_t, bool> rank(const Machine& machine) {
  return {machine.generation, machine.is_admitted};
}

bool has_replaced(const Machine& successor, const Machine& other) {
  return rank(successor) == rank(other) && other.incarnation && successor.incarnation > other.incarnation;
}

std::span<const std::uint8_t> bytes_of(std::string_view text) {
  return {reinterpret_cast<const std::uint8_t*>(text.data()), text.size()};
}

std::uint32_t checksum(std::string_view bytes) { return base::crc32c(bytes_of(bytes)); }

void put(const Machine& machine, base::ByteWriter& out) {
  out.u64s(machine.id.value(), machine.generation, machine.token, machine.is_admitted, machine.run,
           machine.batches);
}

void put(const Roster& roster, base::ByteWriter& out) {
  out.u64(roster.machines().size());
  for (const auto& [id, machine] : roster.machines()) put(machine, out);
}

Machine take_machine(base::ByteReader& in) {
  return {raft::NodeId(in.u64()), in.u64(), in.u64(), in.u64() != 0, in.u64(), in.u64()};
}

Roster take_roster(base::ByteReader& in) {
  Roster roster;
  for (std::uint64_t left = in.u64(); left > 0 && in.ok(); --left) roster.merge(take_machine(in));
  return roster;
}

// They come last, because version 1 of the file has the machines without them.
void put_incarnations(const Machine& self, const Roster& roster, base::ByteWriter& out) {
  const auto put_one = [&](const Machine& one) {
    out.u64(one.incarnation ? one.incarnation->value() + 1 : 0);
  };
  put_one(self);
  for (const auto& [id, machine] : roster.machines()) put_one(machine);
}

void take_incarnations(base::ByteReader& in, Machine& self, Roster& roster) {
  const auto take_one = [&](Machine one) {
    if (const std::uint64_t number = in.u64(); number != 0) one.incarnation = raft::Epoch(number - 1);
    return one;
  };
  self = take_one(self);
  const Roster without = std::exchange(roster, {});
  for (const auto& [id, machine] : without.machines()) roster.merge(take_one(machine));
}

base::Result<MachineFile> decode_copy(std::string_view bytes) {
  const base::Error damaged{base::text(kMachineFileName, " is damaged. ", kKeepTheData)};
  if (!bytes.starts_with(kMachineMagic)) return damaged;
  base::ByteReader in(bytes.substr(kMachineMagic.size()));
  const std::uint32_t version = in.u32();
  if (in.ok() && (version == 0 || version > kMachineVersion)) {
    return base::Error{base::text(kMachineFileName, ": unknown format version: expected 1 to ",
                                  kMachineVersion, ", got ", version, "; use the release that wrote it")};
  }
  MachineFile file{in.u64(), take_machine(in), raft::Epoch(in.u64()), take_roster(in)};
  if (version > 1) {
    file.forced = in.u64();
    file.stores = in.u64();
    take_incarnations(in, file.self, file.roster);
  }
  const std::uint32_t expected = checksum(bytes.substr(0, kMachineMagic.size() + in.offset()));
  if (in.u32() != expected || !in.ok()) return damaged;
  return file;
}

}  // namespace

bool Roster::merge(const Machine& machine) {
  if (machine.generation == 0) return false;
  Machine& known = machines_[machine.id];
  const Machine before = known;
  const auto news = [](const Machine& one) { return std::tuple(rank(one), one.batches, one.incarnation); };
  if (rank(machine) == rank(known) && machine.token != known.token) {
    known = {machine.id, machine.generation, kContestedToken, machine.is_admitted};
  } else if (has_replaced(machine, known) ||
             (!has_replaced(known, machine) && news(machine) > news(known))) {
    known = machine;
  }
  return known.generation != before.generation || known.token != before.token ||
         has_replaced(known, before);
}

Standing Roster::judge(const Machine& machine, std::uint64_t found_batches) const {
  const auto at = machines_.find(machine.id);
  if (at == machines_.end()) return Standing::Good;
  const Machine& known = at->second;
  if (known.token != machine.token) return rank(known) >= rank(machine) ? Standing::Rival : Standing::Good;
  if (has_replaced(known, machine)) return Standing::Rival;
  if (has_replaced(machine, known)) return Standing::Good;
  return known.run != machine.run && known.batches > found_batches ? Standing::RolledBack : Standing::Good;
}

Standing Roster::judge_self(const Machine& self, std::uint64_t found_batches) const {
  const auto at = machines_.find(self.id);
  const bool is_ahead =
      at != machines_.end() && at->second.run == self.run && at->second.batches > self.batches;
  return is_ahead ? Standing::RolledBack : judge(self, found_batches);
}

std::uint64_t Roster::generation_for(const Machine& machine) const {
  const auto at = machines_.find(machine.id);
  if (at == machines_.end()) return 1;
  return at->second.generation + (at->second.token == machine.token ? 0 : 1);
}

std::string encode(const MachineFile& file) {
  base::ByteWriter out;
  for (const char letter : kMachineMagic) out.u8(static_cast<std::uint8_t>(letter));
  out.u32(kMachineVersion);
  out.u64(file.cluster);
  put(file.self, out);
  out.u64(file.incarnation.value());
  put(file.roster, out);
  out.u64s(file.forced, file.stores);
  put_incarnations(file.self, file.roster, out);
  out.u32(checksum(out.str()));
  return out.str();
}

base::Result<MachineFile> decode_machine_file(std::string_view bytes) {
  auto first = decode_copy(bytes);
  auto second = decode_copy(bytes.substr(std::min(bytes.size(), kMachineCopyBytes)));
  return second && (!first || second->stores > first->stores) ? std::move(second) : std::move(first);
}

base::Result<std::optional<MachineFile>> MachineFile::load(storage::Disk& disk) {
  const auto names = disk.list();
  if (!names) return names.error();
  if (!std::ranges::contains(*names, kMachineFileName)) return std::optional<MachineFile>();
  const auto file = disk.open(kMachineFileName, false);
  if (!file) return file.error();
  std::string bytes(kMaxRosterBytes, '\0');
  const auto size =
      disk.read(*file, 0, std::span(reinterpret_cast<std::uint8_t*>(bytes.data()), bytes.size()));
  disk.close(*file);
  if (!size) return size.error();
  auto decoded = decode_machine_file(std::string_view(bytes).substr(0, *size));
  if (!decoded) return decoded.error();
  return std::optional(std::move(*decoded));
}

base::Status MachineFile::store(storage::Disk& disk) const {
  MachineFile next = *this;
  ++next.stores;
  std::string bytes = encode(next);
  if (bytes.size() > kMachineCopyBytes)
    return base::Error{base::text(kMachineFileName, ": expected at most ", kMachineCopyBytes, " bytes")};
  if (stores == 0) {
    bytes.resize(kMachineCopyBytes);
    return replace_file(disk, kMachineFileName, bytes + bytes);
  }
  const auto file = disk.open(kMachineFileName, true);
  if (!file) return file.error();
  base::Status status = disk.write(*file, stores % 2 * kMachineCopyBytes, bytes_of(bytes));
  if (status) status = disk.sync(*file);
  disk.close(*file);
  return status;
}

std::string encode(const Introduction& introduction) {
  base::ByteWriter out;
  put(introduction.sender, out);
  out.u64(introduction.found_batches);
  put(introduction.roster, out);
  out.u64s(introduction.epoch.value(), introduction.members.size());
  for (const raft::Address& member : introduction.members) {
    out.u64(member.node.value());
    out.text(member.text);
  }
  out.u64s(introduction.incarnation.value(), introduction.has_majority,
           introduction.sender_incarnation.value());
  put_incarnations(introduction.sender, introduction.roster, out);
  return out.str();
}

std::optional<Introduction> decode_introduction(std::string_view bytes) {
  base::ByteReader in(bytes);
  Introduction introduction{take_machine(in), in.u64(), take_roster(in), raft::Epoch(in.u64())};
  for (std::uint64_t left = in.u64(); left > 0 && in.ok(); --left)
    introduction.members.push_back({raft::NodeId(in.u64()), std::string(in.text())});
  introduction.incarnation = raft::Epoch(in.u64());
  introduction.has_majority = in.u64() != 0;
  introduction.sender_incarnation = raft::Epoch(in.u64());
  take_incarnations(in, introduction.sender, introduction.roster);
  return in.ok() ? std::optional(std::move(introduction)) : std::nullopt;
}

}  // namespace cluster

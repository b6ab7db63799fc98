#pragma once
// Repairs a log from outside the member. The only repair is to cut a torn tail. Opening the member does that too;
// this is for users who want to see it and to keep the bytes.

#include <optional>
#include <string>

#include "base/result.h"
#include "storage/disk.h"
#include "storage/wal_reader.h"

namespace raftarium::storage {

struct WalRepair {
  std::optional<TornTail> cut;  // nullopt if nothing was wrong
  std::string kept_in;          // the file with the bytes that were cut
};

// Copies the torn bytes to a file beside the segment ("00000003.wal.torn-8192", or "00000003.wal.torn-8192.2" if that
// exists with other bytes), then cuts them. Safe to repeat after an interruption. Changes nothing and fails if
// durable data is damaged or if the directory is in use.
base::Result<WalRepair> repair_wal(Disk& disk);

}  // namespace raftarium::storage

#include "logs/lines/understand.h"

#include "logs/lines/words.h"

namespace raftarium::logs {

bool understand_line(std::string_view line, std::optional<Dialect> only, Record& record, Reading& reading) {
  reading.clear();
  take_apart(line, record);
  if (only) record.dialect = *only;
  // Lines that are checked against Raft's rules must be complete.
  const bool is_judged = record.dialect == Dialect::Own || record.dialect == Dialect::Trace;
  if (record.is_cut && is_judged) return false;
  if (read_end(record, reading)) return true;
  switch (record.dialect) {
    case Dialect::Own:
      return read_own(record, reading);
    case Dialect::Trace:
      return read_trace(record, reading);
    case Dialect::Hashicorp:
      return read_hashicorp(record, reading);
    case Dialect::Etcd:
    case Dialect::Tikv:
      return read_core(record, reading) || read_etcd(record, reading);
    case Dialect::Unknown:
      break;
  }
  if (read_core(record, reading) || read_etcd(record, reading)) {
    record.dialect = Dialect::Etcd;
  } else if (read_hashicorp(record, reading)) {
    record.dialect = Dialect::Hashicorp;
  }
  return reading.known;
}

}  // namespace raftarium::logs

#include "member/requests.h"

namespace raftarium::member {

const char* describe(RequestEnd end) {
  switch (end) {
    case RequestEnd::Committed:
      return "committed";
    case RequestEnd::Refused:
      return "refused";
    case RequestEnd::Dropped:
      return "dropped";
    case RequestEnd::TimedOut:
      return "timed out";
    case RequestEnd::Unknown:
      return "unknown";
  }
  return "unknown";
}

const char* describe(ReadMode mode) {
  switch (mode) {
    case ReadMode::Linearizable:
      return "linearizable";
    case ReadMode::Lease:
      return "lease";
    case ReadMode::Serializable:
      return "serializable";
  }
  return "unknown";
}

template class BasicRequests<StoreMachine>;

}  // namespace raftarium::member

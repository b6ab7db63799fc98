#include "platform/left_out.h"

namespace raftarium::platform {

namespace {

const char* words_for(Need need) {
  if (need == Need::Processes) return "Linux's child processes and sockets";
  if (need == Need::RealDisk) return "the write-ahead log on a POSIX file system";
  if (need == Need::Checkout) return "a checkout of the sources";
  return "the Linux build of this program";
}

}  // namespace

std::string left_out(std::string_view what, Need need) {
  return std::string(what) + " is not available on " RAFTARIUM_SYSTEM ": it needs " + words_for(need) +
         ". Use " RAFTARIUM_INSTEAD " instead.";
}

std::string left_out_note() { return "Not available on " RAFTARIUM_SYSTEM "; use " RAFTARIUM_INSTEAD; }

}  // namespace raftarium::platform

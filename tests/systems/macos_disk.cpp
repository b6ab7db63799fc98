// Runs storage/file_system_macos.cpp on Linux, against a model of macOS's fcntl() and fsync(), for systems_test.py.
//
//   macos_disk sync ERROR ERROR    the errors of F_FULLFSYNC and of fsync(), by macOS's numbers; 0 is a success
//   macos_disk reserve ERROR SIZE  the error of F_PREALLOCATE, and the size to which a file of 10 bytes shall grow
//
// Prints the calls, the result, errno after a failure, and the size of the file.

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <string>

// NOLINTBEGIN: the names and numbers are those of macOS
#undef ENOTSUP
#undef EOPNOTSUPP
#define ENOTSUP 45
#define EOPNOTSUPP 102
enum { F_PEOFPOSMODE = 3, F_ALLOCATEALL = 4, F_PREALLOCATE = 42, F_FULLFSYNC = 51 };
struct fstore_t {
  unsigned fst_flags;
  int fst_posmode;
  off_t fst_offset;
  off_t fst_length;
};
// NOLINTEND

namespace {

int fcntl_error = 0;
int fsync_error = 0;

int end_call(const std::string& name, int error) {
  std::printf("%s ", name.c_str());
  errno = error;
  return error == 0 ? 0 : -1;
}

int model_fcntl(int /*file*/, int command, const fstore_t* request = nullptr) {
  if (command == F_FULLFSYNC) return end_call("F_FULLFSYNC", fcntl_error);
  if (command != F_PREALLOCATE || request->fst_posmode != F_PEOFPOSMODE || request->fst_offset != 0)
    return end_call("unknown", EINVAL);
  return end_call("F_PREALLOCATE+" + std::to_string(request->fst_length), fcntl_error);
}

int model_fsync(int /*file*/) { return end_call("fsync", fsync_error); }

}  // namespace

#define fcntl model_fcntl                 // NOLINT
#define fsync model_fsync                 // NOLINT
#include "storage/file_system_macos.cpp"  // NOLINT(bugprone-suspicious-include)

int main(int count, char** words) {
  namespace file_system = raftarium::storage::file_system;
  const int file = ::fileno(std::tmpfile());
  if (count != 4 || ::ftruncate(file, 10) != 0) return 2;
  const bool syncs = std::string(words[1]) == "sync";
  const int last = std::stoi(words[3]);
  fcntl_error = std::stoi(words[2]);
  fsync_error = last;
  const int result = syncs ? file_system::sync_data(file) : file_system::reserve(file, last);
  const int error = result == 0 ? 0 : errno;
  std::printf("= %d, errno %d, %s bytes\n", result, error,
              std::to_string(::lseek(file, 0, SEEK_END)).c_str());
}

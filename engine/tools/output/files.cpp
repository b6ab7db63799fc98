#include "output/files.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <charconv>
#include <cstdio>
#include <filesystem>
#include <optional>
#include <ostream>
#include <streambuf>
#include <system_error>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "output/temporary.h"

namespace raftarium::output {

namespace {

namespace fs = std::filesystem;

// The place that a path leads to.
struct Target {
  fs::path path;  // of a regular file: after following symbolic links
  int error = 0;
  int descriptor = -1;  // 1 for /dev/stdout
  bool is_stream = false;
  std::optional<struct stat> old{};  // nullopt if the file is new

  fs::path folder() const { return path.has_parent_path() ? path.parent_path() : "."; }
};

Target find_target(const std::string& path) {
  constexpr int kMostLinks = 40;
  Target target{path};
  std::error_code error;
  for (int links = 0; links < kMostLinks && fs::is_symlink(target.path, error); ++links) {
    // The shell may have opened a regular file as /dev/stdout, perhaps with >>. Replacing or reopening that file would
    // lose what it already contains.
    if (fs::equivalent(target.folder(), "/dev/fd", error)) {
      const std::string number = target.path.filename().string();
      std::from_chars(number.data(), number.data() + number.size(), target.descriptor);
      target.is_stream = true;
      return target;
    }
    target.path = target.folder() / fs::read_symlink(target.path, error);
  }
  struct stat old {};
  if (::stat(path.c_str(), &old) != 0) {
    if (errno != ENOENT || path.empty()) target.error = errno;
    if (target.error == 0 && !target.path.has_filename()) target.error = EISDIR;  // "new/"
  } else if (S_ISDIR(old.st_mode)) {
    target.error = EISDIR;
  } else if (::access(path.c_str(), W_OK) != 0) {
    target.error = errno;  // rename() would replace a read-only file
  } else {
    target.is_stream = !S_ISREG(old.st_mode);
    target.old = old;
  }
  return target;
}

base::Error unwritable(const std::string& path, int error, std::string_view detail = {}) {
  return {base::text(base::printable(path), " cannot be written: ", std::generic_category().message(error),
                     detail)};
}

// The old file itself is writable in this case, so the system's reason alone would puzzle.
std::string_view folder_detail(const Target& target) {
  return target.old ? " (replacing it safely needs a new file in its folder)" : "";
}

// Returns errno, or 0 if files can be created in the folder.
int error_of_folder(fs::path folder, bool may_be_new) {
  while (::access((folder / ".").c_str(), W_OK | X_OK) != 0) {
    if (errno != ENOENT || !may_be_new || folder.empty()) return errno;
    folder = folder.parent_path();
  }
  return 0;
}

// Hidden, so that commands that read a whole folder skip it. Short, because the target's name may be of the longest.
std::string temporary_beside(const Target& target) {
  static std::atomic<unsigned> count{0};
  return (target.folder() / base::text(".raftarium-", ::getpid(), "-", ++count, ".part")).string();
}

// Failures are ignored: some file systems have neither owners nor permissions.
void copy_access(const struct stat& old, int descriptor) {
  const bool has_group = ::fchown(descriptor, old.st_uid, old.st_gid) == 0 ||
                         ::fchown(descriptor, static_cast<uid_t>(-1), old.st_gid) == 0;
  // Another group must not inherit the rights of the old one, so it gets those of everybody.
  const mode_t group = has_group ? old.st_mode & 070U : (old.st_mode & 07U) << 3U;
  ::fchmod(descriptor, (old.st_mode & 0707U) | group);
}

}  // namespace

// One file from its creation to its rename. After the first error it does nothing more.
class Files::Pending : private std::streambuf {
 public:
  Pending(std::string path, const Options& options)
      : path_(std::move(path)), target_(find_target(path_)), sync_(options.sync) {
    setp(buffer_.data(), buffer_.data() + buffer_.size());
    handle_signals();
    if (target_.error != 0) {
      fail(target_.error);
    } else if (target_.is_stream) {
      descriptor_ =
          target_.descriptor >= 0 ? ::dup(target_.descriptor) : ::open(path_.c_str(), O_WRONLY | O_CLOEXEC);
      if (descriptor_ < 0) fail(errno);
    } else {
      create_temporary(options.make_folders);
    }
  }
  Pending(const Pending&) = delete;
  Pending& operator=(const Pending&) = delete;
  ~Pending() override {
    if (descriptor_ >= 0) ::close(descriptor_);
  }

  std::ostream& stream() { return stream_; }
  const base::Status& status() const { return status_; }

  void refuse_if_same(const Pending& other) {
    std::error_code error;
    if (target_.is_stream || !status_ || target_.path.filename() != other.target_.path.filename() ||
        !fs::equivalent(target_.folder(), other.target_.folder(), error))
      return;
    status_ = base::Error{base::printable(path_) + " cannot be written: two outputs have this name"};
  }

  // Some file systems report a full disk only at the sync or the close.
  void close() {
    drain();
    if (status_ && temporary_ && sync_ && ::fsync(descriptor_) != 0 && errno != EINVAL) fail(errno);
    if (descriptor_ >= 0 && ::close(std::exchange(descriptor_, -1)) != 0) fail(errno);
  }

  // With `may_undo`, a hard link keeps the old file until this object ends.
  void replace(bool may_undo) {
    if (!temporary_) return;
    if (may_undo && target_.old) {
      const std::string name = temporary_beside(target_);
      if (::link(target_.path.c_str(), name.c_str()) == 0) backup_.emplace(name);
    }
    if (std::rename(temporary_->path().c_str(), target_.path.c_str()) != 0) fail(errno);
  }

  // Without hard links there is no backup, and the new file stays.
  void undo() {
    if (backup_) std::rename(backup_->path().c_str(), target_.path.c_str());
    if (temporary_ && !target_.old) ::unlink(target_.path.c_str());
  }

 private:
  void fail(int error, std::string_view detail = {}) {
    if (status_) status_ = unwritable(path_, error, detail);
  }

  void create_temporary(bool make_folders) {
    const CriticalSection critical;
    std::error_code error;
    if (make_folders) fs::create_directories(target_.folder(), error);
    if (error) return fail(error.value());
    std::string name;
    do {
      name = temporary_beside(target_);
      descriptor_ =
          ::open(name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, target_.old ? 0600 : 0666);
    } while (descriptor_ < 0 && errno == EEXIST);
    if (descriptor_ < 0) return fail(errno, folder_detail(target_));
    temporary_.emplace(name);
    if (target_.old) copy_access(*target_.old, descriptor_);
  }

  bool drain() {
    for (const char* at = pbase(); status_ && at < pptr();) {
      const ssize_t written = ::write(descriptor_, at, static_cast<std::size_t>(pptr() - at));
      if (written >= 0) at += written;
      if (written < 0 && errno != EINTR) fail(errno);
    }
    setp(buffer_.data(), buffer_.data() + buffer_.size());
    return status_.ok();
  }

  int_type overflow(int_type c) override {
    if (!drain()) return traits_type::eof();
    if (!traits_type::eq_int_type(c, traits_type::eof())) sputc(traits_type::to_char_type(c));
    return traits_type::not_eof(c);
  }

  std::string path_;  // as the user gave it
  Target target_;
  bool sync_;
  base::Status status_;
  int descriptor_ = -1;
  std::optional<TemporaryPath> temporary_;  // nullopt for a stream
  std::optional<TemporaryPath> backup_;
  std::array<char, 1U << 16U> buffer_{};
  std::ostream stream_{this};
};

Files::Files(Options options) : options_(options) {}

Files::~Files() = default;

std::ostream& Files::add(const std::string& path) {
  auto file = std::make_unique<Pending>(path, options_);
  for (const auto& earlier : pending_) file->refuse_if_same(*earlier);
  return pending_.emplace_back(std::move(file))->stream();
}

base::Status Files::commit() {
  const std::vector<std::unique_ptr<Pending>> files = std::exchange(pending_, {});
  for (const auto& file : files) {
    file->close();
    if (!file->status()) return file->status();
  }
  const CriticalSection critical;
  for (std::size_t i = 0; i < files.size(); ++i) {
    files[i]->replace(/*may_undo=*/i + 1 < files.size());
    if (files[i]->status()) continue;
    for (std::size_t done = 0; done < i; ++done) files[done]->undo();
    return files[i]->status();
  }
  return {};
}

base::Status write_file(const std::string& path, std::string_view bytes, Options options) {
  Files files(options);
  files.add(path) << bytes;
  return files.commit();
}

base::Status check_writable(const std::string& path, Options options) {
  const Target target = find_target(path);
  if (target.error != 0) return unwritable(path, target.error);
  if (target.is_stream) return {};
  const int error = error_of_folder(target.folder(), options.make_folders);
  return error == 0 ? base::Status() : unwritable(path, error, folder_detail(target));
}

base::Status check_writable_folder(const std::string& path) {
  const int error = error_of_folder(path, /*may_be_new=*/true);
  return error == 0 ? base::Status() : unwritable(path, error);
}

bool is_stream(const std::string& path) { return find_target(path).is_stream; }

}  // namespace raftarium::output

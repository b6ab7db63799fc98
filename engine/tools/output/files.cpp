#include "output/files.h"

#include <array>
#include <atomic>
#include <filesystem>
#include <optional>
#include <ostream>
#include <streambuf>
#include <system_error>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "output/temporary.h"
#include "platform/files.h"

namespace raftarium::output {

namespace {

namespace fs = std::filesystem;
using platform::find_target;
using platform::Target;

base::Error unwritable(const std::string& path, std::error_code error, std::string_view detail = {}) {
  return {base::text(base::printable(path), " cannot be written: ", error.message(), detail)};
}

// The old file itself is writable in this case, so the system's reason alone would puzzle.
std::string_view folder_detail(const Target& target) {
  return target.exists ? " (replacing it safely needs a new file in its folder)" : "";
}

// No error if files can be created in the folder.
std::error_code error_of_folder(fs::path folder, bool may_be_new) {
  while (true) {
    const std::error_code error = platform::check_folder(folder);
    // A missing drive, such as Q:\ on Windows, is its own parent.
    if (error != std::errc::no_such_file_or_directory || !may_be_new || !folder.has_relative_path())
      return error;
    folder = folder.parent_path();
  }
}

// Hidden, so that commands that read a whole folder skip it. Short, because the target's name may be of the longest.
std::string temporary_beside(const Target& target) {
  static std::atomic<unsigned> count{0};
  return (target.folder() / base::text(".raftarium-", platform::process_id(), "-", ++count, ".part"))
      .string();
}

}  // namespace

// One file from its creation to its rename. After the first error it does nothing more.
class Files::Pending : private std::streambuf {
 public:
  Pending(std::string path, const std::string& like, const Options& options)
      : path_(std::move(path)), target_(find_target(path_)), sync_(options.sync) {
    setp(buffer_.data(), buffer_.data() + buffer_.size());
    handle_signals();
    if (target_.error) {
      note(target_.error);
    } else if (target_.is_stream) {
      note(file_.open_stream(target_));
    } else {
      create_temporary(options.make_folders, like.empty() ? target_ : find_target(like));
    }
  }
  Pending(const Pending&) = delete;
  Pending& operator=(const Pending&) = delete;
  ~Pending() override { file_.close(); }  // before the temporary file is removed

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
    if (status_ && temporary_ && sync_) note(file_.sync());
    note(file_.close());
  }

  // With `may_undo`, a hard link keeps the old file until this object ends.
  void replace(bool may_undo) {
    if (!temporary_) return;
    if (may_undo && target_.exists) {
      const std::string name = temporary_beside(target_);
      std::error_code error;
      fs::create_hard_link(target_.path, name, error);
      if (!error) backup_.emplace(name);
    }
    note(platform::replace_file(temporary_->path(), target_.path));
  }

  // Without hard links there is no backup, and the new file stays.
  void undo() {
    if (backup_) platform::replace_file(backup_->path(), target_.path);
    if (temporary_ && !target_.exists) platform::remove_file(target_.path.string().c_str());
  }

 private:
  void note(std::error_code error, std::string_view detail = {}) {
    if (error && status_) status_ = unwritable(path_, error, detail);
  }

  void create_temporary(bool make_folders, const Target& like) {
    const CriticalSection critical;
    std::error_code error;
    if (make_folders) fs::create_directories(target_.folder(), error);
    if (error) return note(error);
    std::string name;
    do {
      name = temporary_beside(target_);
      error = file_.create(name, like);
    } while (error == std::errc::file_exists);
    if (error) return note(error, folder_detail(target_));
    temporary_.emplace(name);
  }

  bool drain() {
    if (status_) note(file_.write({pbase(), static_cast<std::size_t>(pptr() - pbase())}));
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
  platform::WritableFile file_;
  std::optional<TemporaryPath> temporary_;  // nullopt for a stream
  std::optional<TemporaryPath> backup_;
  std::array<char, 1U << 16U> buffer_{};
  std::ostream stream_{this};
};

Files::Files(Options options) : options_(options) {}

Files::~Files() = default;

std::ostream& Files::add(const std::string& path, const std::string& like) {
  auto file = std::make_unique<Pending>(path, like, options_);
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
  if (target.error) return unwritable(path, target.error);
  if (target.is_stream) return {};
  const std::error_code error = error_of_folder(target.folder(), options.make_folders);
  return error ? unwritable(path, error, folder_detail(target)) : base::Status();
}

base::Status check_writable_folder(const std::string& path) {
  const std::error_code error = error_of_folder(path, /*may_be_new=*/true);
  return error ? unwritable(path, error) : base::Status();
}

bool is_stream(const std::string& path) { return find_target(path).is_stream; }

}  // namespace raftarium::output

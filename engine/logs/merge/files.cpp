#include "logs/merge/files.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <system_error>

#include "json/given_file.h"

namespace raftarium::logs {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kChunk = std::size_t{1} << 20U;
constexpr std::size_t kMostFiles = 10'000;

// Returns all files in a folder, sorted by name, or the path itself if it is no folder.
std::vector<std::string> files_of(const std::string& path, std::vector<std::string>& complaints) {
  std::error_code error;
  if (path == "-" || !fs::is_directory(path, error)) return {path};
  std::vector<std::string> files;
  fs::recursive_directory_iterator at(path, fs::directory_options::skip_permission_denied, error);
  for (; !error && at != fs::recursive_directory_iterator(); at.increment(error)) {
    std::error_code ignored;
    if (at->is_regular_file(ignored) && !is_of_macos(at->path().string()))
      files.push_back(at->path().string());
    if (files.size() >= kMostFiles) {
      complaints.push_back(path + ": has more than " + std::to_string(kMostFiles) +
                           " files; the others are left out");
      break;
    }
  }
  if (error) complaints.push_back(path + ": " + error.message());
  if (files.empty()) complaints.push_back(path + ": the folder has no files");
  std::sort(files.begin(), files.end());
  return files;
}

base::Status read_file(const std::string& path, LineSink& sink) {
  const std::string name = json::given_name(path);
  const auto refuse = [&](const char* what) {
    return base::Error{name + ": " + what + ": " + std::generic_category().message(errno)};
  };
  const auto close = [](std::FILE* file) { return file == stdin ? 0 : std::fclose(file); };
  const std::unique_ptr<std::FILE, decltype(close)> file(
      path == "-" ? stdin : std::fopen(path.c_str(), "rb"), close);
  if (!file) return refuse("cannot be opened");
  Unpacker unpacker(name, sink);
  std::string chunk(kChunk, '\0');
  while (true) {
    errno = 0;
    const std::size_t size = std::fread(chunk.data(), 1, chunk.size(), file.get());
    if (size == 0) break;
    if (base::Status status = unpacker.add(std::string_view(chunk).substr(0, size)); !status) return status;
  }
  const base::Status read = std::ferror(file.get()) == 0 ? base::Status() : refuse("cannot be read");
  base::Status ended = unpacker.finish();
  return read ? ended : read;
}

}  // namespace

std::vector<std::string> read_files(const std::vector<std::string>& paths, LineSink& sink) {
  std::vector<std::string> complaints;
  for (const std::string& path : paths) {
    for (const std::string& file : files_of(path, complaints)) {
      if (const base::Status status = read_file(file, sink); !status)
        complaints.push_back(status.error().message);
    }
  }
  return complaints;
}

// A growing file. Its lines are assigned to it even if other files have grown meanwhile.
class GrowingFiles::File : public LineSink {
 public:
  File(const std::string& path, Reader& reader)
      : path_(path),
        reader_(reader),
        unpacker_(std::make_unique<Unpacker>(json::given_name(path), *this)) {}

  base::Status open() {
    errno = 0;
    file_ = Handle(std::fopen(path_.c_str(), "rb"));
    if (file_) return {};
    ended_ = true;
    return base::Error{path_ + ": cannot be opened: " + std::generic_category().message(errno)};
  }
  // Returns whether something has arrived.
  base::Result<bool> read_more(std::string& chunk) {
    if (ended_ || !file_) return false;
    std::error_code error;
    const std::uintmax_t size = fs::file_size(path_, error);
    if (!error && size < read_) {  // a new file has taken its name
      static_cast<void>(unpacker_->finish());
      unpacker_ = std::make_unique<Unpacker>(path_, *this);
      read_ = 0;
      if (const base::Status status = open(); !status) return status.error();
    }
    bool came = false;
    std::clearerr(file_.get());
    while (const std::size_t part = std::fread(chunk.data(), 1, chunk.size(), file_.get())) {
      came = true;
      read_ += part;
      if (const base::Status status = add(std::string_view(chunk).substr(0, part)); !status)
        return status.error();
    }
    return flush(came) || came;
  }
  base::Status add(std::string_view bytes) {
    base::Status status = unpacker_->add(bytes);
    ended_ = !status;
    return status;
  }
  // A line without an end may still be being written. If nothing follows until the next call, it is complete for now.
  bool flush(bool came) {
    const bool rests = !came && std::exchange(fresh_, false);
    if (rests) unpacker_->flush();
    fresh_ = fresh_ || came;
    return rests;
  }
  base::Status finish() {
    ended_ = true;
    return unpacker_->finish();
  }

  void begin_text(const std::string& name) override {
    reader_.begin_text(name);
    place_ = static_cast<std::uint32_t>(reader_.collection().files.size());
  }
  void line(std::string_view text, std::uint64_t number) override {
    reader_.go_on(place_);
    reader_.line(text, number);
  }
  void end_text() override { reader_.end_text(); }

 private:
  struct Close {
    void operator()(std::FILE* file) const { std::fclose(file); }
  };
  using Handle = std::unique_ptr<std::FILE, Close>;

  std::string path_;
  Reader& reader_;
  std::unique_ptr<Unpacker> unpacker_;
  Handle file_;
  std::uint32_t place_ = 0;  // the number of its text among the reader's files
  std::uintmax_t read_ = 0;
  bool fresh_ = false;  // something arrived in the last call
  bool ended_ = false;
};

GrowingFiles::GrowingFiles(std::vector<std::string> paths, Reader& reader)
    : paths_(std::move(paths)), reader_(reader) {}
GrowingFiles::~GrowingFiles() = default;

void GrowingFiles::find_files() {
  std::vector<std::string> ignored;  // a folder may be empty at first
  for (const std::string& path : paths_) {
    for (const std::string& file : files_of(path, ignored)) {
      const auto [at, first] = files_.try_emplace(file);
      if (!first) continue;
      at->second = std::make_unique<File>(file, reader_);
      if (const base::Status status = at->second->open(); !status)
        complaints_.push_back(status.error().message);
    }
  }
}

bool GrowingFiles::read_more() {
  find_files();
  std::string chunk(kChunk, '\0');
  bool came = false;
  for (const auto& [path, file] : files_) {
    const auto more = file->read_more(chunk);
    if (!more) complaints_.push_back(more.error().message);
    came = came || (more && *more);
  }
  if (came) reader_.end_text();
  return came;
}

void GrowingFiles::add_input(std::string_view bytes) {
  if (!input_) input_ = std::make_unique<File>("-", reader_);
  if (!bytes.empty()) {
    if (const base::Status status = input_->add(bytes); !status)
      complaints_.push_back(status.error().message);
  }
  if (input_->flush(!bytes.empty())) reader_.end_text();
}

void GrowingFiles::end_input() {
  if (!input_) return;
  if (const base::Status status = input_->finish(); !status) complaints_.push_back(status.error().message);
}

std::vector<std::string> GrowingFiles::take_complaints() { return std::exchange(complaints_, {}); }

}  // namespace raftarium::logs

#include "logs/merge/files.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <system_error>

#include "json/given_file.h"

namespace raftarium::logs {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kChunk = std::size_t{1} << 20U;
constexpr std::size_t kMaxFiles = 10'000;

// Returns all files in a folder, sorted by name, or the path itself if it is no folder.
std::vector<std::string> files_of(const std::string& path, std::vector<std::string>& complaints) {
  std::error_code error;
  if (path == "-" || !fs::is_directory(path, error)) return {path};
  std::vector<std::string> files;
  fs::recursive_directory_iterator at(path, fs::directory_options::skip_permission_denied, error);
  for (; !error && at != fs::recursive_directory_iterator(); at.increment(error)) {
    std::error_code ignored;
    const std::string file = json::with_slashes(at->path().string());
    if (at->is_regular_file(ignored) && !is_of_macos(file)) files.push_back(file);
    if (files.size() >= kMaxFiles) {
      complaints.push_back(path + ": has more than " + std::to_string(kMaxFiles) +
                           " files; the others are skipped");
      break;
    }
  }
  if (error) complaints.push_back(path + ": " + error.message());
  if (files.empty()) complaints.push_back(path + ": the folder has no files");
  std::ranges::sort(files);
  return files;
}

// A file that is read as far as it has been written. After an error, it takes no more bytes.
class OpenFile {
 public:
  OpenFile(const std::string& path, LineSink& sink, std::vector<std::string>& complaints)
      : name_(json::given_name(path)),
        complaints_(complaints),
        unpacker_(name_, sink),
        file_(path == "-" ? stdin : std::fopen(path.c_str(), "rb")) {
    if (!file_) refuse("cannot be opened");
  }

  // Returns whether something has arrived.
  bool read_more(std::string& chunk) {
    const std::uintmax_t before = size_;
    while (file_) {
      std::clearerr(file_.get());
      const std::size_t part = std::fread(chunk.data(), 1, chunk.size(), file_.get());
      if (part == 0 && std::ferror(file_.get()) != 0) refuse("cannot be read");
      if (part == 0) break;
      add(std::string_view(chunk).substr(0, part));
    }
    return size_ > before;
  }
  void add(std::string_view bytes) {
    size_ += bytes.size();
    if (file_) note(unpacker_.add(bytes));
  }
  // A line without an end may still be being written. If nothing follows until the next call, it is complete for now.
  bool flush(bool came) {
    const bool rests = std::exchange(came_before_, came) && !came;
    if (rests && file_) unpacker_.flush();
    return rests;
  }
  void finish() {
    if (file_ || size_ > 0) note(unpacker_.finish());
  }
  std::uintmax_t size() const { return size_; }

 private:
  struct Close {
    void operator()(std::FILE* file) const {
      if (file != stdin) std::fclose(file);
    }
  };
  void refuse(const char* what) {
    note(base::Error{name_ + ": " + what + ": " + std::generic_category().message(errno)});
  }
  void note(const base::Status& status) {
    if (status) return;
    complaints_.push_back(status.error().message);
    file_.reset();
  }

  std::string name_;
  std::vector<std::string>& complaints_;
  Unpacker unpacker_;
  std::unique_ptr<std::FILE, Close> file_;
  std::uintmax_t size_ = 0;
  bool came_before_ = false;
};

}  // namespace

std::vector<std::string> read_files(const std::vector<std::string>& paths, LineSink& sink) {
  std::vector<std::string> complaints;
  std::string chunk(kChunk, '\0');
  for (const std::string& path : paths) {
    for (const std::string& name : files_of(path, complaints)) {
      OpenFile file(name, sink, complaints);
      file.read_more(chunk);
      file.finish();
    }
  }
  return complaints;
}

// Assigns the lines of a growing file to it, even if other files have grown meanwhile.
struct GrowingFiles::File : LineSink {
  File(const std::string& path, GrowingFiles& all)
      : reader(all.reader_), open(path, *this, all.complaints_) {}

  void begin_text(const std::string& name) override {
    reader.begin_text(name);
    number = static_cast<std::uint32_t>(reader.collection().files.size());
  }
  void line(std::string_view text, std::uint64_t line_number) override {
    reader.go_on(number);
    reader.line(text, line_number);
  }
  void end_text() override { reader.end_text(); }

  Reader& reader;
  std::uint32_t number = 0;  // of its text among the reader's files
  OpenFile open;
};

GrowingFiles::GrowingFiles(std::vector<std::string> paths, Reader& reader)
    : paths_(std::move(paths)), reader_(reader) {}
GrowingFiles::~GrowingFiles() = default;

bool GrowingFiles::read_more() {
  std::vector<std::string> ignored;  // a folder may be empty at first
  for (const std::string& path : paths_) {
    for (const std::string& file : files_of(path, ignored)) files_.try_emplace(file);
  }
  std::string chunk(kChunk, '\0');
  bool any = false;
  for (auto& [path, file] : files_) {
    std::error_code error;  // a missing file has the largest size
    const bool is_rotated = file && fs::file_size(path, error) < file->open.size();
    if (is_rotated) {
      // Its last lines may not be read under its new name, if it has replaced a file that is open already.
      any = file->open.read_more(chunk) || any;
      file->open.finish();
    }
    if (is_rotated || !file) file = std::make_unique<File>(path, *this);
    const bool came = file->open.read_more(chunk);
    any = file->open.flush(came) || came || any;
  }
  if (any) reader_.end_text();
  return any;
}

void GrowingFiles::add_input(std::string_view bytes) {
  if (!input_) input_ = std::make_unique<File>("-", *this);
  input_->open.add(bytes);
  if (input_->open.flush(!bytes.empty())) reader_.end_text();
}

void GrowingFiles::end_input() {
  if (input_) input_->open.finish();
}

std::vector<std::string> GrowingFiles::take_complaints() { return std::exchange(complaints_, {}); }

}  // namespace raftarium::logs

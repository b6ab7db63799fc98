#include "cli/program_archives.h"

#include <algorithm>
#include <fstream>
#include <string_view>
#include <utility>

#include "archive/gzip_stream.h"
#include "archive/tar_stream.h"
#include "archive/zip_archive.h"
#include "base/encoding.h"
#include "base/text.h"
#include "gradebook/collector.h"
#include "output/extensions.h"
#include "output/files.h"
#include "output/temporary.h"

namespace raftarium::cli {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMaxProgramFiles = 20'000;
constexpr std::size_t kMaxEntryBytes = 64U << 20U;

std::string shown_name(const fs::path& path) { return base::printable(path.filename().string()); }

// ".." counts as hidden too.
bool is_left_out(const fs::path& name) { return gradebook::is_hidden_file(name.string()); }

// Returns an empty path if the entry is left out.
fs::path target_of_entry(const std::string& entry, const fs::path& to) {
  const fs::path path = fs::path(entry).lexically_normal();
  const bool is_kept = path.is_relative() && std::ranges::none_of(path, is_left_out);
  return is_kept && !path.empty() && path != "." ? to / path : fs::path();
}

base::Status write_entry(const fs::path& target, std::string_view bytes) {
  return output::write_file(target.string(), bytes, {.make_folders = true, .sync = false});
}

}  // namespace

std::vector<fs::path> children_of(const fs::path& folder) {
  std::vector<fs::path> children;
  std::error_code error;
  for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    if (!is_left_out(at->path().filename()) && !at->is_symlink(error)) children.push_back(at->path());
  }
  std::ranges::sort(children);
  return children;
}

std::string archive_stem(const std::string& name) {
  const std::string extension = output::extension_of(name);
  const fs::path stem = fs::path(name).stem();
  if (extension == ".gz") return output::extension_of(stem.string()) == ".tar" ? stem.stem().string() : "";
  return extension == ".zip" || extension == ".tgz" || extension == ".tar" ? stem.string() : "";
}

base::Status ProgramCopier::count(const fs::path& source, std::size_t files, std::uint64_t bytes) {
  files_ += files;
  bytes_ += bytes;
  if (files_ <= kMaxProgramFiles && bytes_ <= most_bytes_) return {};
  return base::Error{base::text(shown_name(source), ": expected at most ", kMaxProgramFiles, " files and ",
                                most_bytes_ >> 20U, " MiB")};
}

base::Status ProgramCopier::copy(const fs::path& from, const fs::path& to) {
  std::vector<fs::path> left{from};
  for (std::size_t i = 0; i < left.size(); ++i) {
    const fs::path path = left[i];
    std::error_code error;
    for (fs::path& child : children_of(path)) left.push_back(std::move(child));
    const bool is_file = fs::is_regular_file(path, error);
    if (auto counted = count(from, 1, is_file ? fs::file_size(path, error) : 0); !counted) return counted;
    if (!is_file) continue;
    const fs::path target = i == 0 ? to : to / path.lexically_relative(from);
    const output::CriticalSection critical;
    fs::create_directories(target.parent_path(), error);
    if (!fs::copy_file(path, target, fs::copy_options::overwrite_existing, error))
      return base::Error{shown_name(path) + " cannot be copied: " + error.message()};
  }
  return {};
}

base::Status ProgramCopier::unpack(const fs::path& file, const fs::path& to) {
  std::string first(archive::kTarBlock, '\0');
  std::ifstream(file, std::ios::binary).read(first.data(), archive::kTarBlock);
  const bool has_gzip = archive::is_gzip(first);
  return has_gzip || archive::is_tar(first) ? unpack_tar(file, has_gzip, to) : unpack_zip(file, to);
}

base::Status ProgramCopier::unpack_zip(const fs::path& file, const fs::path& to) {
  std::ifstream in(file, std::ios::binary);
  auto zip = archive::ZipArchive::open(in, shown_name(file));
  if (!zip) return zip.error();
  for (const archive::ZipEntry& entry : zip->entries()) {
    const fs::path target = target_of_entry(entry.path, to);
    if (entry.is_folder() || target.empty()) continue;
    const std::uint64_t before = zip->handled_bytes();
    const auto bytes = zip->read(entry, kMaxEntryBytes);
    if (!bytes) return bytes.error();
    if (auto counted = count(file, 1, zip->handled_bytes() - before); !counted) return counted;
    if (auto written = write_entry(target, *bytes); !written) return written;
  }
  return {};
}

class ProgramCopier::TarFiles : public archive::FileSink {
 public:
  explicit TarFiles(fs::path to) : to_(std::move(to)) {}

  base::Status begin_file(const std::string& path) override {
    target_ = target_of_entry(path, to_);
    bytes_.clear();
    return written_;
  }
  void add_to_file(std::string_view bytes) override {
    if (!target_.empty()) bytes_ += bytes;
  }
  void end_file() override {
    if (target_.empty()) return;
    ++files_;
    written_ = write_entry(target_, bytes_);
  }

  // The number of files since the last call.
  std::size_t take_count() { return std::exchange(files_, 0); }
  const base::Status& written() const { return written_; }

 private:
  fs::path to_;
  fs::path target_;
  std::string bytes_;
  std::size_t files_ = 0;
  base::Status written_;
};

base::Status ProgramCopier::unpack_tar(const fs::path& file, bool has_gzip, const fs::path& to) {
  TarFiles files(to);
  archive::TarStream tar(files);
  archive::GzipStream gzip;
  base::Status counted;
  const auto add = [&](std::string_view bytes) {
    counted = count(file, files.take_count(), bytes.size());
    return counted ? tar.add(bytes) : counted;
  };
  std::ifstream in(file, std::ios::binary);
  std::string piece(std::size_t{1} << 16U, '\0');
  base::Status status;
  while (status && in.read(piece.data(), static_cast<std::streamsize>(piece.size())).gcount() > 0) {
    const std::string_view bytes(piece.data(), static_cast<std::size_t>(in.gcount()));
    status = has_gzip ? gzip.add(bytes, add) : add(bytes);
  }
  if (status && has_gzip) status = gzip.finish();
  if (status) status = tar.finish();
  if (!counted) return counted;
  return status ? files.written() : base::Error{shown_name(file) + ": " + status.error().message};
}

}  // namespace raftarium::cli

// Reads gzip, tar and zip. Each file in them is unpacked as if it had been given by itself.

#include "archive/gzip_stream.h"
#include "archive/tar_stream.h"
#include "archive/zip_stream.h"
#include "logs/files/formats.h"
#include "logs/lines/scan.h"

namespace raftarium::logs {

namespace {

// Adds the file's name and format to an error of its stream.
base::Status named(const Origin& origin, const char* format, const base::Status& status) {
  if (status) return {};
  return base::Error{origin.name + ": as " + format + ", " + status.error().message};
}

class Gzip : public Unpacker::Format {
 public:
  explicit Gzip(const Origin& origin)
      : origin_(origin), inner_(inner_name(origin.name), origin.sink, origin.layer + 1) {}

  base::Status add(std::string_view bytes) override {
    base::Status inner;  // its errors have a name already
    const base::Status status =
        gzip_.add(bytes, [&](std::string_view part) { return inner = inner_.add(part); });
    return inner ? named(origin_, "gzip", status) : inner;
  }
  base::Status finish() override {
    if (base::Status status = inner_.finish(); !status) return status;
    return named(origin_, "gzip", gzip_.finish());
  }

 private:
  static std::string inner_name(const std::string& name) {
    if (name.ends_with(".tgz")) return name.substr(0, name.size() - 4) + ".tar";
    return name.ends_with(".gz") ? name.substr(0, name.size() - 3) : name;
  }

  Origin origin_;
  Unpacker inner_;
  archive::GzipStream gzip_;
};

// `Stream` is the reader of tar or zip.
template <class Stream>
class Archive : public Container, protected archive::FileSink {
 public:
  Archive(const Origin& origin, const char* format) : Container(origin), format_(format) {}

  base::Status add(std::string_view bytes) override { return named(origin(), format_, stream_.add(bytes)); }
  base::Status finish() override { return first_error(named(origin(), format_, stream_.finish())); }

 protected:
  base::Status begin_file(const std::string& path) override {
    begin_entry(path, origin().sink);
    return {};
  }

 private:
  void add_to_file(std::string_view bytes) override { add_to_entry(bytes); }
  void end_file() override { end_entry(); }

  const char* format_;
  Stream stream_{*this};
};

// Office programs save their files as zip archives, too.
class Zip : public Archive<archive::ZipStream> {
 public:
  explicit Zip(const Origin& origin) : Archive(origin, "zip") {}

 private:
  base::Status begin_file(const std::string& path) override {
    if (path.starts_with("xl/"))
      return base::Error{"it is a workbook; save the sheet with the lines as CSV"};
    if (path.starts_with("word/") || path == "content.xml")
      return base::Error{"it is a document; save it as plain text"};
    const bool is_folder = path.empty() || path.ends_with('/');
    return is_folder ? base::Status() : Archive::begin_file(path);
  }
};

}  // namespace

bool is_of_macos(std::string_view path) {
  const std::string_view name = path.substr(path.rfind('/') + 1);
  return name.starts_with("._") || name == ".DS_Store" || path.contains("__MACOSX/");
}

void Container::begin_entry(const std::string& path, LineSink& sink) {
  if (is_of_macos(path)) return;
  entry_ = std::make_unique<Unpacker>(path.empty() ? origin_.name : origin_.name + '/' + path, sink,
                                      origin_.layer + 1);
}

base::Status Container::first_error(const base::Status& own) const {
  if (errors_ < 2) return errors_ == 0 ? own : first_;
  return base::Error{first_.error().message + "; " + std::to_string(errors_ - 1) +
                     (errors_ == 2 ? " other file" : " other files") + " beside it cannot be read either"};
}

void Container::note(const base::Status& status) {
  if (status) return;
  if (errors_++ == 0) first_ = status;
  entry_.reset();
}

std::unique_ptr<Unpacker::Format> make_archive(const Origin& origin, std::string_view begin) {
  if (archive::is_gzip(begin)) return std::make_unique<Gzip>(origin);
  if (archive::is_tar(begin)) return std::make_unique<Archive<archive::TarStream>>(origin, "tar");
  return archive::is_zip(begin) ? std::make_unique<Zip>(origin) : nullptr;
}

}  // namespace raftarium::logs

#pragma once
// Unpacker: takes the bytes of a file as they arrive and passes on the lines of the texts in it. The file may be a text
// in UTF-8 or UTF-16, a gzip file, or an archive (tar, zip, a mail) with many files. Memory is bounded, however long
// the file is.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "base/result.h"

namespace raftarium::logs {

// Receives the lines.
class LineSink {
 public:
  virtual ~LineSink() = default;
  virtual void begin_text(const std::string& name) = 0;  // "logs.tar.gz/n1.log"
  // Lines are counted from 1, and come without their end.
  virtual void line(std::string_view text, std::uint64_t number) = 0;
  virtual void end_text() = 0;
};

// Whether macOS has added this file to a folder or an archive, for the attributes of other files.
bool is_of_macos(std::string_view path);

class Unpacker {
 public:
  static constexpr std::size_t kMaxLineBytes = 256 * 1024;  // the rest of a longer line is ignored
  static constexpr int kMaxLayers = 4;                      // archives inside each other

  Unpacker(std::string name, LineSink& sink, int layer = 0);
  ~Unpacker();
  Unpacker(const Unpacker&) = delete;
  Unpacker& operator=(const Unpacker&) = delete;

  // An error describes what is wrong with the file, and ends it. Earlier lines have been passed on.
  base::Status add(std::string_view bytes);
  // Call this after the last bytes.
  base::Status finish();
  // Passes on the last line without waiting for its end, and continues. For files that grow.
  void flush();

  // The content of one kind of file.
  class Format;

 private:
  base::Status begin();  // chooses the format by the first bytes

  std::string name_;
  LineSink& sink_;
  int layer_;
  std::string first_;  // collected until the format is clear
  std::unique_ptr<Format> format_;
  bool ended_ = false;
};

}  // namespace raftarium::logs

#pragma once
// Reads log files that users name: a file, a folder with everything in it, an archive, or the standard input.

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "logs/merge/reader.h"

namespace raftarium::logs {

// Reads all files, those of a folder sorted by name. Returns a sentence for each one that cannot be read.
std::vector<std::string> read_files(const std::vector<std::string>& paths, LineSink& sink);

// The same for files that grow. Includes files that are added to a folder later. If log rotation starts a file again,
// it is read from the start.
class GrowingFiles {
 public:
  GrowingFiles(std::vector<std::string> paths, Reader& reader);
  ~GrowingFiles();
  GrowingFiles(const GrowingFiles&) = delete;
  GrowingFiles& operator=(const GrowingFiles&) = delete;

  // Passes on what has arrived, without waiting. Returns false if there was nothing, not even the rest of a line.
  bool read_more();
  // For the standard input, which the caller waits for: adds what has arrived, which may be nothing.
  void add_input(std::string_view bytes);
  void end_input();
  // Returns the problems with files since the last call.
  std::vector<std::string> take_complaints();

 private:
  struct File;

  std::vector<std::string> paths_;
  Reader& reader_;
  std::map<std::string, std::unique_ptr<File>> files_;
  std::unique_ptr<File> input_;
  std::vector<std::string> complaints_;
};

}  // namespace raftarium::logs

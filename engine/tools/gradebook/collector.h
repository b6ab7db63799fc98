#pragma once
// Collector: gathers submissions as teachers get them: single files, documents, and the zip archives that school
// systems make of a whole class.

#include <cstdint>
#include <iosfwd>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace raftarium::archive {
class ZipArchive;
}

namespace raftarium::gradebook {

struct HandedIn {
  std::string file;  // its path, which includes the archives around it
  std::string bytes;
  std::string sender{};  // the id of the student who handed it in, if the archive has a list of them
};

struct SubmissionFiles {
  std::vector<HandedIn> files;
  std::vector<std::string> unread{};     // messages about files that could not be read
  std::vector<HandedIn> unread_files{};  // for each message its file, without bytes
};

class Collector {
 public:
  // Archives are replaced by their contents, even if a student has submitted one. Leaves out the files that operating
  // systems and LMSs add.
  void add(const std::string& name, std::string bytes) { add(name, std::move(bytes), 0); }
  // For an archive that is too large to hold. REQUIRES: `in` can seek.
  void add_archive(std::istream& in, const std::string& name) { add_archive(in, name, 1); }
  // Notes a file that could not be read. `why` names it.
  void complain(const std::string& name, std::string why);
  SubmissionFiles take();

 private:
  // `layer`: the number of archives around the file.
  void add(const std::string& name, std::string bytes, int layer);
  void add_archive(std::istream& in, const std::string& name, int layer);
  void add_document(archive::ZipArchive& zip, const std::string& name);
  void add_mail(const std::string& name, const std::string& bytes, int layer);
  void note_submitters(const std::string& folder, const std::string& yaml);

  SubmissionFiles found_;
  std::map<std::string, std::string> senders_;  // by folder
  std::uint64_t unfolded_ = 0;                  // includes damaged files
};

// True for files and folders that macOS and Windows add.
bool is_hidden_file(const std::string& name);

}  // namespace raftarium::gradebook

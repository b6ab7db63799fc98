#pragma once
// Formats: the kinds of files that the Unpacker reads. Private to logs/.

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "logs/files/unpack.h"

namespace raftarium::logs {

class Unpacker::Format {
 public:
  virtual ~Format() = default;
  virtual base::Status add(std::string_view bytes) = 0;
  virtual base::Status finish() = 0;
  virtual void flush() {}
};

struct Origin {
  std::string name;
  LineSink& sink;
  int layer = 0;  // the number of archives around the file
};

// A file with other files in it. If one cannot be read, the others still are.
class Container : public Unpacker::Format {
 public:
  explicit Container(Origin origin) : origin_(std::move(origin)) {}

 protected:
  const Origin& origin() const { return origin_; }
  // An empty path stands for the container's own text.
  void begin_entry(const std::string& path, LineSink& sink);
  void add_to_entry(std::string_view bytes) {
    if (entry_) note(entry_->add(bytes));
  }
  void end_entry() {
    if (entry_) note(entry_->finish());
    entry_.reset();
  }
  // Returns the errors of the entries, or else `own`.
  base::Status first_error(const base::Status& own = {}) const;

 private:
  void note(const base::Status& status);

  Origin origin_;
  std::unique_ptr<Unpacker> entry_;
  base::Status first_;
  std::size_t errors_ = 0;
};

// Each returns null unless the first bytes of a file have this format.
std::unique_ptr<Unpacker::Format> make_archive(const Origin& origin, std::string_view begin);
// A mail, or the body of one in its encoded form.
std::unique_ptr<Unpacker::Format> make_mail(const Origin& origin, std::string_view begin);
// JSON that spans several lines. The sink gets a line for each object in it.
std::unique_ptr<Unpacker::Format> make_documents(LineSink& sink, std::string_view begin);

// Returns null unless the line has the names of a table's columns. The sink gets a JSON object for each further row.
std::unique_ptr<LineSink> make_table(LineSink& sink, std::string_view line);

// Returns the plain text of the next bytes.
using Decoder = std::function<std::string(std::string_view)>;
// For a web page or for string literals. Empty for other texts.
Decoder make_decoder(std::string_view begin);

}  // namespace raftarium::logs

#pragma once
// Documents: splits JSON that spans several lines into objects, and passes on each as one line. The text may be a list
// of objects, objects formatted for people, or the response of a service (Loki, CloudWatch, Elasticsearch) that
// contains such a list. Private to logs/.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::logs {

class Documents {
 public:
  // Receives an object and the number of the line in which it begins.
  using Take = std::function<void(std::string_view text, std::uint64_t line)>;

  // Whether a text that begins like this is such JSON.
  static bool begin(std::string_view text);

  explicit Documents(Take take) : take_(std::move(take)) {}
  void add(std::string_view bytes) {
    for (const char c : bytes) add(c);
  }
  // Passes on the last object, even if it is incomplete.
  void finish();

 private:
  // A list inside an object. Its items are passed on instead of the object.
  struct List {
    std::string before;  // the object's text before the list
    std::size_t depth = 0;
    std::uint64_t line = 0;
    std::vector<std::string> columns;  // in quotes; empty unless its items are rows of a table
    std::string source;                // of all its items, in quotes
    bool any = false;                  // an item was passed on
  };

  void add(char c);
  void add_between(char c);
  bool opens_list();
  void end_list(std::string_view begin);
  void end_object();
  std::string object_of_row() const;
  void keep(char c);

  Take take_;
  std::string text_;            // the current object without spaces between its words
  std::size_t depth_ = 0;       // of nested objects
  std::uint64_t line_ = 0;      // completed lines
  std::uint64_t begun_at_ = 0;  // the line in which the object begins
  bool in_quotes_ = false;
  bool escaped_ = false;
  bool handed_out_ = false;  // its items were passed on already
  std::vector<List> lists_;
  std::vector<std::size_t> commas_;  // between the cells of a row
};

}  // namespace raftarium::logs

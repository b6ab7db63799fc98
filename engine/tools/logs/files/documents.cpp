// Splits JSON that spans several lines into objects, and passes on each as one line. The text may be a list of objects,
// objects formatted for people, or the response of a service (Loki, CloudWatch, Elasticsearch) that contains such a
// list.

#include "json/json_view.h"
#include "json/json_writer.h"
#include "logs/files/formats.h"
#include "logs/lines/collectors.h"
#include "logs/lines/tables.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kMaxLists = 4;  // nested in each other

// Whether the text ends with the name of a service's list of results: `"hits":`
bool ends_with_list(std::string_view text) {
  text = trimmed(text);
  if (!text.ends_with(':')) return false;
  text = trimmed(text.substr(0, text.size() - 1));
  if (!text.ends_with('"')) return false;
  text.remove_suffix(1);
  return word_list("collector_lists").has(text.substr(text.rfind('"') + 1));
}

bool has_documents(std::string_view text) {
  const std::size_t first = past_blanks(text, 0);
  const std::size_t second = past_blanks(text, first + 1);
  if (second == text.size()) return false;
  if (text[first] == '[') return text[second] == '{';
  if (text[first] != '{' || text[second] != '"') return false;
  if (text.substr(first, second - first).find_first_of("\r\n") != kNone) return true;
  // In log lines, `"hits": [ {` occurs only inside quotes.
  text = up_to(text, "\n");
  for (std::size_t at = text.find('['); at != kNone; at = text.find('[', at + 1)) {
    const std::string_view item = text.substr(past_blanks(text, at + 1));
    if ((item.starts_with('{') || item.starts_with('[')) && ends_with_list(text.substr(0, at))) return true;
  }
  return text.starts_with("{\"columns\":[");
}

class Documents : public Unpacker::Format {
 public:
  explicit Documents(LineSink& sink) : sink_(sink) {}

  base::Status add(std::string_view bytes) override {
    for (const char c : bytes) take(c);
    return {};
  }
  // Passes on the last object, even if it is incomplete.
  base::Status finish() override {
    if (!text_.empty()) sink_.line(std::exchange(text_, {}), line_ + 1);
    return {};
  }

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

  void keep(char c) {
    if (text_.size() < Unpacker::kMaxLineBytes) text_ += c;
  }

  void take(char c) {
    if (c == '\n') ++line_;
    if (in_quotes_) {
      keep(c);
      in_quotes_ = escaped_ || c != '"';
      escaped_ = !escaped_ && c == '\\';
      return;
    }
    if (depth_ == 0) return add_between(c);
    if (is_space(c) || (c == '[' && opens_list())) return;
    if (c == ',' && depth_ == 1 && text_[0] == '[') commas_.push_back(text_.size());
    keep(c);
    in_quotes_ = c == '"';
    if (c == '{' || c == '[') ++depth_;
    if ((c == '}' || c == ']') && --depth_ == 0) end_object();
  }

  // Handles a character outside of all objects.
  void add_between(char c) {
    if (text_.empty()) {
      if (is_space(c) || c == ',') return;
      if (c == ']') return end_list("[]");
      if (c == '[' && lists_.empty()) return;
      if (c == '{' || c == '[') {
        begun_at_ = line_ + 1;
        depth_ = 1;
        handed_out_ = false;
        commas_.clear();
        return keep(c);
      }
      if (!lists_.empty()) {  // the list contains something else, which stays in the object
        end_list("[");
        ++depth_;
        return take(c);
      }
    }
    if (c != '\n') return keep(c);
    sink_.line(text_, line_);  // the text is no JSON after all
    text_.clear();
  }

  // Begins a list if the object's text ends with the name of one.
  bool opens_list() {
    if (lists_.size() >= kMaxLists || !ends_with_list(text_)) return false;
    Fields fields;
    fields.read_cut_json(text_);
    List list{text_, std::exchange(depth_, 0), begun_at_, {}, {}, handed_out_};
    for (const json::JsonView::Field& column : json::view_of(fields.get("columns", "fields")).fields()) {
      const json::JsonView name = column.value.is_object() ? column.value["name"] : column.value;
      if (name.is_string()) list.columns.emplace_back(name.raw());
    }
    const std::string_view source = source_in(fields);
    list.source = !source.empty()  ? json::quoted(source)
                  : lists_.empty() ? std::string()
                                   : lists_.back().source;
    lists_.push_back(std::move(list));
    text_.clear();
    return true;
  }

  // Returns to the object around the list. `begin` stands for the list in its text.
  void end_list(std::string_view begin) {
    if (lists_.empty()) return;
    List& list = lists_.back();
    text_ = std::move(list.before.append(begin));
    depth_ = list.depth;
    begun_at_ = list.line;
    handed_out_ = list.any;
    lists_.pop_back();
  }

  void end_object() {
    const bool inherits = !lists_.empty() && !lists_.back().source.empty() && text_.starts_with("{\"");
    if (inherits) text_.insert(1, "\"hostname\":" + lists_.back().source + ',');
    if (!handed_out_) sink_.line(text_[0] == '[' ? object_of_row() : text_, begun_at_);
    for (List& list : lists_) list.any = true;
    text_.clear();
  }

  // Azure, Splunk and Elastic name the columns before the rows. CloudWatch Insights names each cell:
  // {"field":"@message","value":"…"}. Loki has a time and a line: ["1766012599311000000","…"].
  std::string object_of_row() const {
    constexpr std::string_view kField = "{\"field\":";
    constexpr std::string_view kValue = ",\"value\":";
    const List& list = lists_.back();
    const bool is_pair = list.columns.empty() && !text_.substr(1, kField.size()).starts_with(kField);
    const std::vector<std::string> pair = {"\"time\"", "\"line\""};
    const std::vector<std::string>& columns = is_pair ? pair : list.columns;
    std::string object =
        is_pair ? list.before.substr(0, list.before.rfind('"', list.before.size() - 3)) : "{";
    for (std::size_t i = 0, from = 1; i <= commas_.size() && from < text_.size(); ++i) {
      const std::size_t end = std::min(i < commas_.size() ? commas_[i] : kNone, text_.size() - 1);
      const std::string cell = text_.substr(from, end - from);
      from = end + 1;
      if (const std::size_t value = cell.find(kValue);
          cell.starts_with(kField) && value != kNone && value > kField.size()) {
        object +=
            cell.substr(kField.size(), value - kField.size()) + ':' + cell.substr(value + kValue.size());
        object.back() = ',';
      } else if (i < columns.size()) {
        object += columns[i] + ':' + cell + ',';
      }
    }
    if (object.ends_with(',')) object.pop_back();
    return object.append(is_pair ? list.depth : 1, '}');
  }

  LineSink& sink_;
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

}  // namespace

std::unique_ptr<Unpacker::Format> make_documents(LineSink& sink, std::string_view begin) {
  return has_documents(begin) ? std::make_unique<Documents>(sink) : nullptr;
}

}  // namespace raftarium::logs

#include "logs/lines/tables.h"

#include <algorithm>
#include <limits>

#include "base/check.h"
#include "embedded/log_tables.h"
#include "logs/lines/rows.h"
#include "logs/lines/table_row.h"

namespace raftarium::logs {

namespace {

template <class Enum>
json::Words names_of_all(std::size_t count) {
  json::Words names;
  for (std::size_t i = 0; i < count; ++i) names.emplace_back(name_of(static_cast<Enum>(i)));
  return names;
}

// Reads one file into the tables.
class MessageLoader {
 public:
  MessageLoader(std::string_view name, const json::Words& products, MessageTables& tables)
      : name_(name), products_(products), tables_(tables) {}

  void read(const TableRow& root) {
    if (!root.is_object({"about", "product", "fields", "messages", "errors", "words", "phrases", "causes",
                         "procedures", "remedies"}))
      return;
    if (root.has("product")) read_product(root, root.at("product"));
    for (const TableRow& row : root.list("messages")) read_row(row, "", tables_.messages);
    for (const TableRow& row : root.list("errors")) read_row(row, "{*}", tables_.errors);
    for (const std::string& name : root.keys("words")) read_words(root.at("words"), name);
  }

 private:
  void read_product(const TableRow& root, const TableRow& row) {
    if (!row.is_object({"name", "title", "library", "is_library", "dialect", "loggers", "ids",
                        "election_timeout_ms", "election_timeout_us", "group", "store", "stack_mark"}))
      return;
    product_ = static_cast<ProductId>(tables_.products.size());
    Product& product = tables_.products.emplace_back();
    product.name = row.text("name", true);
    product.title = row.text("title", true);
    product.library = row.choice<ProductId>("library", products_, 0);
    product.is_library = row.truth("is_library");
    product.dialect = row.choice("dialect", {"unknown", "etcd", "hashicorp", "tikv"}, Dialect::Unknown);
    product.election_us =
        row.in.time(row.value, row.path, "election_timeout", 3600 * kSecondUs).value_or(0);
    product.group_word = row.text("group");
    product.store_word = row.text("store");
    product.stack_mark = row.text("stack_mark");
    product.is_read = product.library != 0;
    ids_ = row.choice("ids", Pattern::type_names(), Pattern::Type::Word);
    if (std::ranges::count(products_, product.name) > 1)
      row.complain("name", "another file describes this product too");
    tables_.fields.push_back(read_fields(root, "fields"));
    for (const std::string& logger : row.texts("loggers")) {
      if (!tables_.loggers.emplace(logger, product_).second)
        row.complain("loggers", "expected names that no other product has, got \"" + logger + '"');
    }
  }

  void read_words(const TableRow& lists, const std::string& name) {
    WordList& known = tables_.words[name];
    if (!lists.value[name].is_object()) {
      known.words = known.meanings = lists.texts(name.c_str());
      return;
    }
    known.words = lists.keys(name.c_str());
    known.meanings =
        mapped(known.words, [&](const std::string& word) { return lists.at(name).text(word); });
  }

  std::vector<Pattern> read_patterns(const TableRow& row, const std::string& field,
                                     const char* before = "") {
    const std::string words = row.text(field, true);
    if (words.empty()) return {};
    auto patterns = Pattern::parse(before + words, ids_);
    if (patterns) return std::move(*patterns);
    row.complain(field, patterns.error().message);
    return {};
  }

  // {"remote-peer-id|peer-id": "{peer}"}
  std::vector<FieldRule> read_fields(const TableRow& row, const char* field) {
    return mapped(row.keys(field), [&](const std::string& key) {
      const std::vector<std::string_view> names = split(key, "|");
      return FieldRule{{names.begin(), names.end()}, read_patterns(row.at(field), key)};
    });
  }

  // `before` is put in front of the row's words.
  void read_row(const TableRow& from, const char* before, RowList& list) {
    static const json::Words kMarks = {"pre_vote",     "uses_pre_vote", "out_of_date",   "of_client",
                                       "term_is_next", "may_name_self", "self_if_first", "decimal_ids",
                                       "overrides",    "anywhere",      "begins_copy",   "ends_copy",
                                       "needs_time",   "calls_peer",    "of_machine"};
    static const json::Words kEvents = names_of_all<Kind>(kKinds);
    static const json::Words kWhys = names_of_all<Reason>(kReasons);
    if (!from.is_object({"words", "if", "fields", "event", "reason", "sign", "marks", "versions", "note",
                         "sample", "yields"}))
      return;
    MessageRow& row = list.rows.emplace_back();
    row.place = std::string(name_) + ": " + from.path;
    row.product = product_;
    row.words = read_patterns(from, "words", before);
    if (any_of(row.words, [](const Pattern& one) { return one.keys().empty(); }))
      from.complain("words", "expected at least one whole fixed word in each alternative, before any {?}");
    row.conditions = read_fields(from, "if");
    row.fields = read_fields(from, "fields");
    if (from.has("event")) row.event = from.choice("event", kEvents, Kind::Started);
    row.reason = from.choice("reason", kWhys, Reason::None);
    row.sign = from.text("sign", row.event == Kind::Sign);
    for (const TableRow& mark : from.list("marks"))
      row.marks |= 1U << mark.in.choice(mark.value, mark.path, kMarks).value_or(0);
    for (const char* field : {"versions", "sample", "yields"}) from.text(field, true);
    if (row.event) tables_.products[product_].is_read = true;
  }

  std::string_view name_;
  const json::Words& products_;  // of all files
  MessageTables& tables_;
  ProductId product_ = 0;
  Pattern::Type ids_ = Pattern::Type::Word;
};

// Tries the patterns in the order of their rank, the highest first.
template <class Rank>
void index_rows(RowList& list, const Rank& rank) {
  for (const MessageRow& row : list.rows) {
    for (const Pattern& pattern : row.words) list.choices.push_back({&pattern, &row});
  }
  std::ranges::stable_sort(list.choices, std::greater(),
                           [&](RowList::Choice one) { return rank(*one.row, *one.pattern); });
  list.index = PatternIndex(mapped(list.choices, &RowList::Choice::pattern));
}

// Prefixes come first. Then the row that demands most wins, so the order of rows does not matter.
std::size_t rank_of_message(const MessageRow& row, const Pattern& pattern) {
  std::size_t rank = pattern.weight() + (pattern.has(Slot::Rest) ? TableRow::kMostBytes : 0);
  for (const FieldRule& rule : row.conditions) rank += 1 + rule.patterns[0].weight();
  return rank;
}

}  // namespace

base::Result<MessageTables> load_message_tables(const std::vector<TableFile>& files) {
  if (files.size() > std::numeric_limits<ProductId>::max())
    return base::Error{"expected at most 255 tables"};
  std::vector<json::JsonText> texts;
  json::Words names{""};
  for (const TableFile& file : files) {
    auto text = json::JsonText::read(std::string(file.name), file.text);
    if (!text) return text.error();
    const json::Json& root = texts.emplace_back(std::move(*text)).root();
    if (!root.contains("product")) continue;
    const json::Json& product = root["product"];
    names.push_back(
        product.contains("name") && product["name"].is_string() ? product["name"].get<std::string>() : "?");
  }
  MessageTables tables;
  for (std::size_t i = 0; i < files.size(); ++i) {
    json::FieldReader in(texts[i]);
    MessageLoader(files[i].name, names, tables).read({in, texts[i].root()});
    if (in.complaints() > 0) return in.error();
  }
  index_rows(tables.messages, rank_of_message);
  // An error text often wraps others, so errors keep their order. Those of products come first.
  index_rows(tables.errors,
             [](const MessageRow& row, const Pattern&) { return row.product != 0 ? 1U : 0U; });
  return tables;
}

std::vector<TableFile> built_in_tables() {
  return mapped(embedded::log_tables::files(),
                [](const embedded::File& file) { return TableFile{file.name, file.text()}; });
}

const MessageTables& built_in_message_tables() {
  static const base::Result<MessageTables> kLoaded = load_message_tables(built_in_tables());
  return kLoaded.value();
}

const std::vector<Product>& products() { return built_in_message_tables().products; }

ProductId product_named(std::string_view name) {
  const Product* product = first_of(products(), [&](const Product& one) { return one.name == name; });
  return static_cast<ProductId>(product == nullptr ? 0 : product - products().data());
}

const WordList& word_list(std::string_view name) {
  const auto found = built_in_message_tables().words.find(name);
  CHECK(found != built_in_message_tables().words.end(), name);
  return found->second;
}

std::vector<std::string_view> fixed_texts() {
  std::vector<std::string_view> texts;
  const auto add = [&](const std::vector<Pattern>& patterns) {
    for (const Pattern& pattern : patterns) {
      for (const std::string_view text : pattern.fixed_texts()) texts.push_back(text);
    }
  };
  const MessageTables& tables = built_in_message_tables();
  for (const RowList* list : {&tables.messages, &tables.errors}) {
    for (const MessageRow& row : list->rows) {
      add(row.words);
      for (const FieldRule& rule : row.fields) {
        add(rule.patterns);
        texts.append_range(rule.names);
      }
    }
  }
  return texts;
}

}  // namespace raftarium::logs

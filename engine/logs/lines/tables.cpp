#include "logs/lines/tables.h"

#include <algorithm>
#include <limits>

#include "base/check.h"
#include "embedded/log_tables.h"
#include "json/field_reader.h"
#include "logs/lines/rows.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kMostRowBytes = 2000;  // of one text
constexpr std::size_t kMostRowsInFile = 5000;

template <class Enum>
json::Words names_of_all(std::size_t count) {
  json::Words names;
  for (std::size_t i = 0; i < count; ++i) names.emplace_back(name_of(static_cast<Enum>(i)));
  return names;
}

// Reads one file into the tables.
class MessageLoader {
 public:
  MessageLoader(std::string_view name, const json::JsonText& text, const json::Words& products,
                MessageTables& tables)
      : name_(name), root_(text.root()), reader_(text), products_(products), tables_(tables) {}

  base::Status read() {
    if (reader_.is_object(root_, "",
                          {"about", "product", "fields", "messages", "errors", "words", "phrases", "causes",
                           "remedies"})) {
      if (root_.contains("product")) read_product(root_["product"]);
      read_rows("messages", tables_.messages.rows);
      read_rows("errors", tables_.errors.rows);
      if (root_.contains("words")) read_words(root_["words"]);
    }
    if (reader_.complaints() > 0) return reader_.error();
    return {};
  }

 private:
  using Json = json::Json;

  std::string text(const Json& object, const std::string& path, const char* field, bool required = false) {
    return reader_.text(object, path, field, kMostRowBytes, required);
  }
  std::optional<std::size_t> choice(const Json& object, const std::string& path, const char* field,
                                    const json::Words& known) {
    if (!object.contains(field)) return std::nullopt;
    return reader_.choice(object[field], json::FieldReader::join(path, field), known);
  }
  // Calls `take` with each element of a list and its path.
  template <class Take>
  void each(const Json& object, const std::string& path, const char* field, const Take& take) {
    const Json* list = reader_.array(object, path, field, kMostRowsInFile);
    for (std::size_t i = 0; list != nullptr && i < list->size(); ++i)
      take((*list)[i], json::FieldReader::item(json::FieldReader::join(path, field), i));
  }

  void read_product(const Json& object) {
    const std::string path = "product";
    if (!reader_.is_object(object, path,
                           {"name", "title", "library", "is_library", "dialect", "loggers", "ids",
                            "election_timeout_ms", "election_timeout_us", "group", "store"}))
      return;
    Product product;
    product.name = text(object, path, "name", true);
    product.title = text(object, path, "title", true);
    product.library = static_cast<ProductId>(choice(object, path, "library", products_).value_or(0));
    product.is_library = reader_.truth(object, path, "is_library").value_or(false);
    product.dialect = static_cast<Dialect>(
        choice(object, path, "dialect", {"unknown", "etcd", "hashicorp", "tikv"}).value_or(0));
    product.election_us = reader_.time(object, path, "election_timeout", 3600 * kSecondUs).value_or(0);
    product.group_word = text(object, path, "group");
    product.store_word = text(object, path, "store");
    product.is_read = product.library != 0;
    ids_ = static_cast<Pattern::Type>(choice(object, path, "ids", Pattern::type_names()).value_or(0));
    if (std::count(products_.begin(), products_.end(), product.name) > 1)
      reader_.complain("product.name", "another file describes this product too");
    product_ = static_cast<ProductId>(tables_.products.size());
    tables_.products.push_back(std::move(product));
    tables_.fields.push_back(read_fields(root_, "", "fields"));
    each(object, path, "loggers", [&](const Json& logger, const std::string& where) {
      if (!logger.is_string() || !tables_.loggers.emplace(logger.get<std::string>(), product_).second)
        reader_.complain(where, "expected a name that no other product has, got " + json::kind_of(logger));
    });
  }

  void read_words(const Json& lists) {
    for (const auto& list : lists.items()) {
      for (const auto& one : list.value().items()) {
        if (!one.value().is_string())
          return reader_.complain("words." + list.key(),
                                  "expected texts, got " + json::kind_of(one.value()));
        WordList& known = tables_.words[list.key()];
        known.meanings.push_back(one.value().get<std::string>());
        known.words.push_back(list.value().is_object() ? one.key() : known.meanings.back());
      }
    }
  }

  std::vector<Pattern> read_patterns(const std::string& words, const std::string& path) {
    auto patterns = Pattern::parse(words, ids_);
    if (patterns) return std::move(*patterns);
    reader_.complain(path, patterns.error().message);
    return {};
  }

  // {"remote-peer-id|peer-id": "{peer}"}
  std::vector<FieldRule> read_fields(const Json& object, const std::string& outer, const char* field) {
    std::vector<FieldRule> rules;
    if (!object.contains(field)) return rules;
    const std::string path = json::FieldReader::join(outer, field);
    const Json& all = object[field];
    if (!all.is_object()) reader_.complain(path, "expected an object, got " + json::kind_of(all));
    for (auto one = all.begin(); all.is_object() && one != all.end(); ++one) {
      const std::string& names = one.key();
      FieldRule& rule = rules.emplace_back();
      rule.patterns =
          read_patterns(text(all, path, names.c_str(), true), json::FieldReader::join(path, names));
      for (const std::string_view name : split(names, "|")) rule.names.emplace_back(name);
    }
    return rules;
  }

  void read_rows(const char* section, std::vector<MessageRow>& rows) {
    const json::Words known = {"words", "if",       "fields", "event",  "reason", "sign",
                               "marks", "versions", "note",   "sample", "yields"};
    const json::Words marks = {"pre_vote",      "uses_pre_vote", "out_of_date", "of_client", "term_is_next",
                               "may_name_self", "self_if_first", "decimal_ids", "overrides", "anywhere"};
    const json::Words kinds = names_of_all<Kind>(kKinds);
    const json::Words reasons = names_of_all<Reason>(kReasons);
    const bool is_error = &rows == &tables_.errors.rows;
    each(root_, "", section, [&](const Json& object, const std::string& path) {
      if (!reader_.is_object(object, path, known)) return;
      MessageRow& row = rows.emplace_back();
      row.place = std::string(name_) + ": " + path;
      row.product = product_;
      if (const std::string words = text(object, path, "words", true); !words.empty())
        row.words = read_patterns(is_error ? "{*}" + words : words, path + ".words");
      if (any_of(row.words, [](const Pattern& one) { return one.keys().empty(); }))
        reader_.complain(path + ".words",
                         "expected at least one whole fixed word in each alternative, before any {?}");
      row.conditions = read_fields(object, path, "if");
      row.fields = read_fields(object, path, "fields");
      if (const auto kind = choice(object, path, "event", kinds)) row.event = static_cast<Kind>(*kind);
      row.reason = static_cast<Reason>(choice(object, path, "reason", reasons).value_or(0));
      row.sign = text(object, path, "sign", row.event == Kind::Sign);
      each(object, path, "marks", [&](const Json& mark, const std::string& where) {
        if (const auto bit = reader_.choice(mark, where, marks)) row.marks |= 1U << *bit;
      });
      for (const char* field : {"versions", "sample", "yields"}) text(object, path, field, true);
      if (row.event) tables_.products[product_].is_read = true;
    });
  }

  std::string_view name_;
  const Json& root_;
  json::FieldReader reader_;
  const json::Words& products_;  // of all files
  MessageTables& tables_;
  ProductId product_ = 0;
  Pattern::Type ids_ = Pattern::Type::Word;
};

// Tries the patterns in the order of their rank, the highest first.
template <class Rank>
void index_rows(RowList& list, const Rank& rank) {
  std::multimap<std::size_t, RowList::Choice, std::greater<>> ranked;
  for (const MessageRow& row : list.rows) {
    for (const Pattern& pattern : row.words)
      ranked.emplace(rank(row, pattern), RowList::Choice{&pattern, &row});
  }
  std::vector<const Pattern*> patterns;
  for (const auto& one : ranked) {
    list.choices.push_back(one.second);
    patterns.push_back(one.second.pattern);
  }
  list.index = PatternIndex(patterns);
}

// Prefixes come first. Then the row that demands most wins, so the order of rows does not matter.
std::size_t rank_of_message(const MessageRow& row, const Pattern& pattern) {
  std::size_t rank = pattern.weight() + (pattern.has(Slot::Rest) ? kMostRowBytes : 0);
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
    auto text = json::JsonText::parse(std::string(file.name), file.text);
    if (!text) return text.error();
    const json::Json& root = texts.emplace_back(std::move(*text)).root();
    if (!root.contains("product")) continue;
    const json::Json& product = root["product"];
    names.push_back(
        product.contains("name") && product["name"].is_string() ? product["name"].get<std::string>() : "?");
  }
  MessageTables tables;
  for (std::size_t i = 0; i < files.size(); ++i) {
    const base::Status read = MessageLoader(files[i].name, texts[i], names, tables).read();
    if (!read) return read.error();
  }
  index_rows(tables.messages, rank_of_message);
  // An error text often wraps others, so errors keep their order. Those of products come first.
  index_rows(tables.errors,
             [](const MessageRow& row, const Pattern&) { return row.product != 0 ? 1U : 0U; });
  return tables;
}

std::vector<TableFile> built_in_tables() {
  std::vector<TableFile> all;
  for (const embedded::File& file : embedded::log_tables::files()) all.push_back({file.name, file.text()});
  return all;
}

const MessageTables& built_in_message_tables() {
  static const base::Result<MessageTables> kLoaded = load_message_tables(built_in_tables());
  return kLoaded.value();
}

const std::vector<Product>& products() { return built_in_message_tables().products; }

ProductId product_named(std::string_view name) {
  for (std::size_t i = 0; i < products().size(); ++i) {
    if (products()[i].name == name) return static_cast<ProductId>(i);
  }
  return 0;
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
        texts.insert(texts.end(), rule.names.begin(), rule.names.end());
      }
    }
  }
  return texts;
}

}  // namespace raftarium::logs

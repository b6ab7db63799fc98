#pragma once
// The files of assets/logs, which are built in. Each may have the sections "messages", "causes" and "remedies". A file
// with a "product" describes that product.

#include <string>
#include <string_view>
#include <vector>

#include "logs/lines/event.h"
#include "logs/lines/record.h"

namespace raftarium::logs {

struct TableFile {
  std::string_view name;  // "vault.json"
  std::string_view text;
};
// In the order of their names. The texts have no line breaks, so tests read the files themselves to report lines.
std::vector<TableFile> built_in_tables();

struct Product {
  std::string name;       // "vault"
  std::string title;      // "Vault"
  ProductId library = 0;  // the product whose messages it also writes: hashicorp for Vault
  Dialect dialect = Dialect::Unknown;
  bool is_library = false;   // a line of it may come from any product that uses it
  bool is_read = true;       // false if its logs are only recognised
  TimeUs election_us = 0;    // its default election timeout; 0 if unknown
  std::string group_word{};  // "region"; empty if a process has only one Raft group
  std::string store_word{};  // "store": a process with many groups
  std::string stack_mark{};  // begins each line of a stack after the prefix; empty if there is none
};
// The first one is the unknown product, which has no name.
const std::vector<Product>& products();
// Returns 0 if there is no such product.
ProductId product_named(std::string_view name);

// A list of words.json. Each word may have a meaning.
struct WordList {
  std::vector<std::string> words;
  std::vector<std::string> meanings;

  bool has(std::string_view word) const { return contains(words, lowered(word)); }  // ignores case
  // Returns an empty text if the word is missing. Case matters.
  std::string_view meaning(std::string_view word) const {
    const auto at = position_in(words, word);
    return at ? std::string_view(meanings[*at]) : std::string_view();
  }
};
// REQUIRES: words.json has this list.
const WordList& word_list(std::string_view name);

// The fixed parts of all messages and errors, in lower case, and the names of their fields.
std::vector<std::string_view> fixed_texts();

}  // namespace raftarium::logs

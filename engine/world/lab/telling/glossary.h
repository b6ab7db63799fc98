#pragma once
// Glossary: the words of Raft, each explained in a sentence or two with a place to read more. The program includes
// assets/docs/students/glossary.md, so that the page and the tooltips say the same.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace raftarium::lab {

struct Term {
  std::string word;  // "election timeout"
  std::vector<std::string>
      also;  // other forms and names, such as "election timer"; plurals are recognised without being listed
  std::string says;    // one or two sentences, without markup
  std::string source;  // "Raft paper §5.2"
};

// In the order of the page.
const std::vector<Term>& glossary();

// Finds a term by any of its forms, in any case: "Terms", "quorum", "MsgHup". Returns null if there is none.
const Term* term_of(std::string_view word);

// A term found in a text.
struct TermPlace {
  std::size_t at = 0;
  std::size_t size = 0;
  const Term* term = nullptr;  // lives as long as the program
};
// Returns all terms in the text, in order. Only whole words match, and the longest term wins: "election timeout" is one
// term, not two. Each call searches all of `text`, so keep the result for a text that is drawn repeatedly.
std::vector<TermPlace> terms_in(std::string_view text);

// Reads a glossary from Markdown. Each term is "### word", a paragraph, and a line "*source · also: other, names*". "##
// ..." begins a group. Text before the first group is ignored. An error says the line.
base::Result<std::vector<Term>> read_glossary(std::string_view markdown);

}  // namespace raftarium::lab

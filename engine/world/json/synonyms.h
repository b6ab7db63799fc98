#pragma once
// Words that other programs and papers use for ours. They appear in suggestions only; none is accepted as input.
// Private to json/.

#include <string_view>
#include <vector>

namespace raftarium::json {

struct Synonyms {
  std::string_view meant;  // our word
  std::string_view said;   // their words, separated by spaces, in lower case and without _ and -
};
// If a word is in several rows, the first row that is valid in that place wins.
const std::vector<Synonyms>& synonyms();

// Words for things that Raftarium lacks or measures differently. A similar word of ours would do something else.
struct Explanation {
  std::string_view beside;  // applies where this word of ours is valid
  std::string_view said;    // as in Synonyms
  std::string_view text;
};
const std::vector<Explanation>& explanations();

}  // namespace raftarium::json

#include "sim/wording.h"

#include "base/check.h"
#include "sim/frozen_texts.h"
#include "sim/requests.h"
#include "sim/world_config.h"

namespace raftarium::sim {

Wording::Wording(const WorldConfig& config)
    : names_(config.names), is_frozen_(!config.has("digest_without_text")) {}

std::string Wording::result_of(const Request& read) const {
  return is_frozen_ && !read.found ? frozen::kNoValue : told(read);
}

std::string Wording::word(const Request& request) const {
  return is_frozen_ ? frozen::describe(request) : describe(request);
}

std::string Wording::fill(std::string_view sentence, std::initializer_list<std::string> values) {
  constexpr std::size_t kPlaceholder = 3;  // characters of "{0}"
  std::string filled;
  for (std::size_t at = sentence.find('{'); at != std::string_view::npos; at = sentence.find('{')) {
    const auto number = static_cast<std::size_t>(sentence.at(at + 1) - '0');
    CHECK(number < values.size(), "no value for the first placeholder of \"", sentence, '"');
    filled.append(sentence.substr(0, at)).append(values.begin()[number]);
    sentence.remove_prefix(at + kPlaceholder);
  }
  return filled.append(sentence);
}

}  // namespace raftarium::sim

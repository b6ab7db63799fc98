#include "sim/old_versions/wording.h"

#include "base/check.h"
#include "sim/old_versions/frozen_texts.h"
#include "sim/placeholders.h"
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
  return fill_placeholders(sentence, [&](std::string_view digit) {
    const auto number = static_cast<std::size_t>(digit.at(0) - '0');
    CHECK(number < values.size(), "no value for a placeholder of \"", sentence, '"');
    return values.begin()[number];
  });
}

}  // namespace raftarium::sim

#include "check/record/outcome.h"

#include <algorithm>
#include <string>

#include "base/text.h"
#include "check/record/words.h"

namespace raftarium::check {

namespace {

constexpr std::int64_t kPreconditionFailed = 22;
constexpr std::int64_t kDefiniteCodes[] = {1, 10, 11, 12, 14, 20, 21, 22, 30};

}  // namespace

base::Result<Outcome> outcome_of(std::string_view asked, const json::JsonView& answer) {
  const std::string type = answer["type"].text();
  if (type == base::text(asked, "_ok")) {
    if (asked != "read" || !answer["value"].raw().empty()) return Outcome::Done;
    return base::Error{"read_ok; expected the field \"value\" in it"};
  }
  if (type != "error")
    return base::Error{base::text(body_in_words(answer.raw()), "; expected ", asked, "_ok or error")};
  // Maelstrom's library for Go leaves out the code 0, which means a timeout.
  if (answer["code"].is_missing()) return Outcome::Open;
  const auto code = answer["code"].number();
  if (!code) return base::Error{"an error; expected a number in its field \"code\""};
  if ((*code == kNoSuchKey && asked != "write") || (*code == kPreconditionFailed && asked == "cas"))
    return Outcome::Done;
  const bool is_definite = std::ranges::contains(kDefiniteCodes, *code);
  return is_definite ? Outcome::Refused : Outcome::Open;
}

}  // namespace raftarium::check

#pragma once
// JsonView: a checked JSON value as a view into its text. It copies nothing, because every line that a foreign program
// prints passes through here, and most of each line is only handed on. For files that people write, see JsonText.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace raftarium::json {

inline constexpr int kMaxJsonLevels = 64;

// The text must outlive the view. A default view is a missing value.
class JsonView {
 public:
  struct Field;

  JsonView() = default;
  // The error has the column, from 1, and what was expected there.
  static base::Result<JsonView> parse(std::string_view text);

  std::string_view raw() const { return raw_; }
  bool is_missing() const { return raw_.empty() || raw_ == "null"; }
  bool is_object() const { return raw_.starts_with('{'); }
  bool is_string() const { return raw_.starts_with('"'); }
  bool is_true() const { return raw_ == "true"; }
  // Rounds fractions up. Returns nullopt for other values, and beyond 18 digits.
  std::optional<std::int64_t> number() const;
  // 0 unless it is a positive number.
  std::uint64_t count() const;
  // A string's content, or the JSON of any other value. Empty if it is missing.
  std::string text() const;

  // The fields of an object or the items of an array, which have no names. Empty for other values.
  std::vector<Field> fields() const;
  JsonView operator[](std::string_view name) const;

 private:
  explicit JsonView(std::string_view raw) : raw_(raw) {}
  template <class Take>
  void each(const Take& take) const;

  std::string_view raw_;
};

struct JsonView::Field {
  std::string_view name;  // as written, without its quotes
  JsonView value;
};

// A missing value if `text` is not JSON.
JsonView view_of(std::string_view text);

}  // namespace raftarium::json

#include "json/json_text.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "json/json_path.h"

namespace raftarium::json {
namespace {

// Gives the value at the offset `patch` the places of all fields that only the value at `original` has.
void inherit_places(const JsonPlaces& places, std::size_t original, std::size_t patch, JsonPlaces& merged) {
  const std::string prefix = place_key(original, "");
  for (auto at = places.lower_bound(prefix); at != places.end() && at->first.starts_with(prefix); ++at) {
    const auto [own, is_inherited] =
        merged.emplace(place_key(patch, at->first.substr(prefix.size())), at->second);
    if (!is_inherited) inherit_places(places, at->second.value, own->second.value, merged);
  }
}

}  // namespace

base::Result<JsonText> JsonText::read(std::string file, std::string_view text) {
  auto given = GivenText::decode(file, text, kMaxJsonBytes);
  if (!given) return given.error();
  JsonText out;
  out.file_ = std::move(file);
  out.given_ = std::move(*given);
  const std::optional<SyntaxError> wrong = read_json(out.given_.text(), out.root_, out.places_);
  if (!wrong) return out;
  Mistakes only;
  only.add(wrong->offset, wrong->what);
  return out.error(only);
}

JsonText JsonText::patched(nlohmann::json root, const std::string& patch) const {
  JsonText out = *this;
  out.root_ = std::move(root);
  out.context_ = "with " + patch + ": ";
  out.places_[""] = place_of(patch);
  inherit_places(places_, value_at(""), value_at(patch), out.places_);
  return out;
}

JsonPlace JsonText::place_of(std::string_view path) const {
  JsonPlace place = places_.at("");
  while (!path.empty()) {
    // The last step may be an unknown field, whose name can contain dots and brackets.
    auto found = places_.find(place_key(place.value, path));
    if (found != places_.end()) return found->second;
    const std::size_t end = std::min(path.find_first_of(".[", 1), path.size());
    found = places_.find(place_key(place.value, path.substr(0, end)));
    if (found == places_.end()) return {place.value, place.value};
    place = found->second;
    path.remove_prefix(end);
    if (path.starts_with('.')) path.remove_prefix(1);
  }
  return place;
}

std::size_t JsonText::inside(std::string_view path, std::size_t byte) const {
  const std::string_view text = given_.text();
  std::size_t at = value_at(path);
  at += base::character_at(text, at).bytes;  // the quote
  for (std::size_t passed = 0; passed < byte && at < text.size();) {
    if (text[at] != '\\') {
      ++at;
      ++passed;
    } else if (text.substr(at, 2) != "\\u") {
      at += 2;
      ++passed;
    } else {
      // Two escapes form a character of four bytes, so each counts as two.
      const char32_t code = static_cast<char32_t>(
          base::parse_hex("000000000000" + std::string(text.substr(at + 2, 4))).value_or(0));
      passed += code < 0x80 ? 1 : code < 0x800 || (code >= 0xd800 && code < 0xe000) ? 2 : 3;
      at += 6;
    }
  }
  return at;
}

base::Error JsonText::error(std::string_view path, const std::string& what) const {
  Mistakes one;
  one.add(value_at(path), path.empty() ? what : std::string(path) + ": " + what);
  return error(one);
}

}  // namespace raftarium::json

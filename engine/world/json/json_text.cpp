#include "json/json_text.h"

#include <utility>

#include "base/encoding.h"

namespace raftarium::json {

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
  const std::string prefix = patch + '.';
  for (auto at = places_.lower_bound(prefix); at != places_.end() && at->first.starts_with(prefix); ++at)
    out.places_[at->first.substr(prefix.size())] = at->second;
  return out;
}

JsonPlace JsonText::place_of(std::string_view path) const {
  auto found = places_.find(path);
  const bool there = found != places_.end();
  while (found == places_.end()) {
    const std::size_t cut = path.find_last_of(".[");
    path = path.substr(0, cut == std::string_view::npos ? 0 : cut);
    found = places_.find(path);
  }
  return there ? found->second : JsonPlace{found->second.value, found->second.value};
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

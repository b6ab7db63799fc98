#pragma once
// JsonText: a JSON document that remembers the line and column of each value, so that its readers can report where a
// mistake is.

#include <cstddef>
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "base/result.h"
#include "json/did_you_mean.h"
#include "json/given_text.h"
#include "json/json_reader.h"
#include "json/mistakes.h"

namespace raftarium::json {

class JsonText {
 public:
  // Refuses invalid JSON, texts that exceed a limit, and objects with the same field twice.
  static base::Result<JsonText> read(std::string file, std::string_view text);

  // This document with another root, which results from applying the merge patch at the path `patch`. Values that come
  // from the patch have their positions there, and errors name the patch.
  JsonText patched(nlohmann::json root, const std::string& patch) const;

  const nlohmann::json& root() const { return root_; }
  base::Error error(const Mistakes& mistakes) const { return mistakes.error(file_, given_, context_); }

  // The position of the value at a path, or of its name. For a missing value, that of the one it would be in.
  std::size_t value_at(std::string_view path) const { return place_of(path).value; }
  std::size_t name_at(std::string_view path) const { return place_of(path).name; }
  // The position in the file of byte `byte` of the string at `path`. They differ if the string contains escapes.
  std::size_t inside(std::string_view path, std::size_t byte) const;

  // "split_brain.json:14:9: actions[3].do: WHAT"
  base::Error error(std::string_view path, const std::string& what) const;

 private:
  JsonPlace place_of(std::string_view path) const;

  std::string file_;
  std::string context_;  // precedes each mistake
  GivenText given_;
  nlohmann::json root_;
  JsonPlaces places_;
};

}  // namespace raftarium::json

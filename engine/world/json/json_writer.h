#pragma once
// JsonWriter: writes JSON on one line, one value after another. It adds commas and quotes; the caller is responsible
// for the structure. It builds no tree, so it suits output that is written for every frame or message.

#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

namespace raftarium::json {

// `text` as a JSON string. Invalid UTF-8 becomes U+FFFD.
std::string quoted(std::string_view text);

class JsonWriter {
 public:
  JsonWriter& open(char bracket);
  JsonWriter& close(char bracket);
  JsonWriter& key(std::string_view name);
  JsonWriter& value(std::string_view text);
  JsonWriter& value(const char* text) { return value(std::string_view(text)); }
  JsonWriter& value(bool truth) { return raw(truth ? "true" : "false"); }
  // Fractions are written with six significant digits.
  template <class T>
  JsonWriter& value(T number)
    requires std::is_arithmetic_v<T>
  {
    if constexpr (std::is_floating_point_v<T>) {
      return fraction(static_cast<double>(number));
    } else {
      return raw(std::to_string(number));
    }
  }
  template <class T>
  JsonWriter& field(std::string_view name, const T& what) {
    return key(name).value(what);
  }
  // Appends JSON text as it is.
  JsonWriter& raw(std::string_view json);
  const std::string& text() const { return out_; }
  // Moves the text out. Nothing may be written afterwards.
  std::string take() { return std::move(out_); }

 private:
  JsonWriter& fraction(double number);
  void separate();

  std::string out_;
  bool fresh_ = true;  // the next value needs no comma
};

}  // namespace raftarium::json

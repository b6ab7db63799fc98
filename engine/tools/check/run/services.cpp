#include "check/run/services.h"

#include <algorithm>
#include <charconv>

#include "base/text.h"
#include "json/json_cursor.h"
#include "json/json_writer.h"

namespace raftarium::check {

namespace {

constexpr std::string_view kOracle = "lin-tso";
constexpr std::string_view kServiceNames[] = {"lin-kv", "seq-kv", "lww-kv", kOracle};

// 1500, 1500.0 and 1.5e3 all become "15e2". A double would confuse large integers.
std::string canonical_number(std::string_view number) {
  const std::size_t e = std::min(number.find_first_of("eE"), number.size());
  std::string_view power = number.substr(std::min(e + 1, number.size()));
  if (power.starts_with('+')) power.remove_prefix(1);
  std::int32_t written = 0;
  if (!power.empty() &&
      std::from_chars(power.data(), power.data() + power.size(), written).ec != std::errc())
    return std::string(number);
  std::int64_t exponent = written;
  std::string digits;
  bool is_fraction = false;
  for (const char c : number.substr(0, e)) {
    is_fraction = is_fraction || c == '.';
    if (c == '.' || c == '-') continue;
    if (is_fraction) --exponent;
    if (c != '0' || !digits.empty()) digits += c;
  }
  for (; digits.ends_with('0'); ++exponent) digits.pop_back();
  return digits.empty() ? "0" : base::text(number.starts_with('-') ? "-" : "", digits, "e", exponent);
}

// The same text for equal values, whatever their blanks, escapes and order of fields.
std::string canonical_json(const json::JsonView& value) {
  if (value.is_missing()) return "null";
  if (value.is_string()) return json::quoted(value.text());
  if (value.raw() == "true" || value.raw() == "false") return value.text();
  if (!value.is_object() && !value.raw().starts_with('[')) return canonical_number(value.raw());
  std::string text(1, value.raw().front());
  std::map<std::string, std::string> fields;
  for (const auto& [name, item] : value.fields()) {
    if (value.is_object()) {
      fields[json::unescaped(name)] = canonical_json(item);
    } else {
      text += canonical_json(item) + ",";
    }
  }
  for (const auto& [name, item] : fields) text += base::text(json::quoted(name), ":", item, ",");
  return text + value.raw().back();
}

std::string service_error(int code) { return base::text(R"("type":"error","code":)", code); }

}  // namespace

bool Services::has(std::string_view name) { return std::ranges::contains(kServiceNames, name); }

std::string Services::serve(const std::string& service, const json::JsonView& request) {
  const std::string type = request["type"].text();
  if (service == kOracle)
    return type == "ts" ? base::text(R"("type":"ts_ok","ts":)", timestamps_++) : service_error(10);
  if (type != "read" && type != "write" && type != "cas") return service_error(10);
  const std::pair key(service, canonical_json(request["key"]));
  const auto stored = values_.find(key);
  if (stored == values_.end()) {
    const bool creates = type == "write" || (type == "cas" && request["create_if_not_exists"].is_true());
    if (!creates) return service_error(20);
  } else if (type == "read") {
    return R"("type":"read_ok","value":)" + stored->second;
  } else if (type == "cas" &&
             canonical_json(json::view_of(stored->second)) != canonical_json(request["from"])) {
    return service_error(22);
  }
  const json::JsonView value = request[type == "cas" ? "to" : "value"];
  values_[key] = value.is_missing() ? "null" : value.raw();
  return R"("type":")" + type + "_ok\"";
}

}  // namespace raftarium::check

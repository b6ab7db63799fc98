#include "cluster/http_response.h"

#include <algorithm>
#include <array>
#include <ctime>
#include <string_view>
#include <utility>

#include "base/text.h"
#include "cluster/limits.h"

namespace cluster {

namespace {

constexpr std::size_t kUsualHead = 256;  // typical size of a response without its body

constexpr std::array<std::pair<int, const char*>, 17> kReasons{{{200, "OK"},
                                                                {202, "Accepted"},
                                                                {400, "Bad Request"},
                                                                {401, "Unauthorized"},
                                                                {403, "Forbidden"},
                                                                {404, "Not Found"},
                                                                {405, "Method Not Allowed"},
                                                                {410, "Gone"},
                                                                {412, "Precondition Failed"},
                                                                {413, "Content Too Large"},
                                                                {414, "URI Too Long"},
                                                                {431, "Request Header Fields Too Large"},
                                                                {501, "Not Implemented"},
                                                                {503, "Service Unavailable"},
                                                                {504, "Gateway Timeout"},
                                                                {505, "HTTP Version Not Supported"},
                                                                {507, "Insufficient Storage"}}};

const char* reason(int status) {
  const auto at =
      std::ranges::find_if(kReasons, [status](const auto& known) { return known.first == status; });
  return at == kReasons.end() ? "Status" : at->second;
}

// The time for the Date header. Formatted once a second.
const std::string& date_now() {
  static std::time_t known = 0;
  static std::string text;
  const std::time_t now = std::time(nullptr);
  if (now == known) return text;
  std::tm parts{};
  ::gmtime_r(&now, &parts);
  std::array<char, 40> date{};
  std::strftime(date.data(), date.size(), "%a, %d %b %Y %H:%M:%S GMT", &parts);
  known = now;
  return text = date.data();
}

}  // namespace

std::string quoted(const std::string& text) {
  static constexpr char kDigits[] = "0123456789abcdef";
  std::string out = "\"";
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto c = static_cast<unsigned char>(text[i]);
    const std::size_t length = c < 0x80 ? 1 : c >= 0xf0 && c < 0xf5 ? 4 : c >= 0xe0 ? 3 : c >= 0xc2 ? 2 : 0;
    std::size_t there = length == 0 || c >= 0xf5 ? 0 : 1;
    while (there > 0 && there < length && i + there < text.size() && (text[i + there] & 0xc0) == 0x80)
      ++there;
    if (there == 0 || there < length) {
      out += "\\ufffd";
    } else if (c == '"' || c == '\\') {
      out += {'\\', text[i]};
    } else if (c < 0x20) {
      out += {'\\', 'u', '0', '0', kDigits[c >> 4U], kDigits[c & 15U]};
    } else {
      out += text.substr(i, length);
      i += length - 1;
    }
  }
  return out + "\"";
}

Response refusal(int status, const std::string& why) {
  return {status, "{\"error\":" + quoted(why) + "}\n"};
}

BadRequest no_memory() {
  return {503,
          raftarium::base::text("this attempt had no effect: large requests and replies use all ",
                                kMaxPortBytes >> 20U, " MiB that this member has for them. Retry later")};
}

std::string text_of(const Response& response, const Framing& framing, bool with_body) {
  std::string out;
  out.reserve(kUsualHead + response.body.size());
  const auto add = [&](const auto&... words) { (out.append(words), ...); };
  add("HTTP/1.1 ", std::to_string(response.status), " ", reason(response.status));
  add("\r\nDate: ", std::string_view(date_now()), "\r\nContent-Type: ", response.type);
  add("\r\nContent-Length: ", std::to_string(response.body.size()), "\r\n");
  for (const auto& [name, value] : response.headers) {
    add(std::string_view(name), ": ", std::string_view(value), "\r\n");
  }
  if (!framing.keeps_open) {
    out += "Connection: close\r\n";
  } else if (framing.is_old) {
    out += "Connection: keep-alive\r\n";
  }
  out += "\r\n";
  if (with_body) out += response.body;
  return out;
}

}  // namespace cluster

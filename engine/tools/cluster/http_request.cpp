#include "cluster/http_request.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <utility>
#include <vector>

#include "base/text.h"
#include "cluster/limits.h"

namespace cluster {

namespace {

constexpr std::size_t kMaxLine = 4096;  // of a chunk's size or a trailer

BadRequest too_many(int status, const char* what, std::size_t max, const char* unit,
                    const std::string& got) {
  return {status, raftarium::base::text("expected ", what, "at most ", max, ' ', unit, ", got ", got)};
}

std::string at_least(std::size_t count) { return std::to_string(count) + " or more"; }

BadRequest bad_escape() { return {400, "expected %25 for each % in the address"}; }

// A method or the name of a header.
bool is_token(std::string_view text) {
  constexpr std::string_view kOthers = "!#$%&'*+-.^_`|~";
  return !text.empty() && std::ranges::all_of(text, [&](unsigned char c) {
    return std::isalnum(c) != 0 || kOthers.contains(static_cast<char>(c));
  });
}

bool has_control_characters(std::string_view text) {
  return std::ranges::any_of(text, [](unsigned char c) { return (c < 0x20 && c != '\t') || c == 0x7f; });
}

// Forms, URLSearchParams and most libraries write a blank in a query as "+".
std::optional<BadRequest> read_query(std::string_view query, Fields& fields) {
  std::size_t count = 0;
  for (std::size_t i = 0; i < query.size(); ++i) {
    if (query[i] != '&' && (i == 0 || query[i - 1] == '&')) ++count;
  }
  if (count > kMaxParameters) return too_many(400, "", kMaxParameters, "parameters", std::to_string(count));
  while (!query.empty()) {
    query.remove_prefix(std::min(query.find_first_not_of('&'), query.size()));
    std::string pair(until(query, "&"));
    if (pair.empty()) break;
    std::ranges::replace(pair, '+', ' ');
    std::string_view value = pair;
    auto name = decoded(until(value, "="));
    auto what = decoded(value);
    if (!name || !what) return bad_escape();
    fields.emplace_back(std::move(*name), std::move(*what));
  }
  return std::nullopt;
}

// Reads "/kv/a?read=lease" or "http://localhost:8101/kv/a?read=lease" (RFC 9112, section 3.2).
std::optional<BadRequest> read_target(std::string_view target, Request& request) {
  const std::size_t scheme = target.find("://");
  if (!target.starts_with('/') && scheme != std::string_view::npos) {
    target.remove_prefix(scheme + 3);
    const std::size_t host = std::min(target.find_first_of("/?"), target.size());
    request.host = lower(target.substr(0, host));
    target.remove_prefix(host);
  }
  auto path = decoded(until(target, "?"));
  if (!path) return bad_escape();
  request.path = path->empty() ? "/" : std::move(*path);
  return read_query(target, request.query);
}

std::optional<BadRequest> check(const Fields& headers) {
  const bool are_valid = std::ranges::all_of(headers, [](const auto& field) {
    return is_token(field.first) && !has_control_characters(field.second);
  });
  if (are_valid) return std::nullopt;
  return BadRequest{400, "expected headers such as \"Name: value\", each on one line"};
}

std::optional<BadRequest> read_host(Request& request, bool is_old) {
  const auto is_host = [](const auto& field) { return field.first == "host"; };
  const auto hosts = std::ranges::count_if(request.headers, is_host);
  if (hosts > 1 || (hosts == 0 && !is_old)) return BadRequest{400, "expected one Host header"};
  if (hosts == 1 && request.host.empty()) request.host = lower(*request.headers.find("host"));
  return std::nullopt;
}

// The scheme is case-insensitive, and any number of spaces may follow it (RFC 9110, section 11).
std::optional<BadRequest> read_token(Request& request) {
  const std::string* last = request.headers.find("authorization");
  if (last == nullptr) return std::nullopt;
  for (const auto& [name, value] : request.headers) {
    if (name == "authorization" && value != *last)
      return BadRequest{400, "expected one Authorization header"};
  }
  std::string_view credentials = *last;
  if (lower(until(credentials, " ")) == "bearer") request.token = trimmed(credentials);
  return std::nullopt;
}

// RFC 9112, sections 6.1 and 6.3.
std::optional<BadRequest> check_codings(const std::vector<std::string>& codings) {
  if (std::ranges::count(codings, "chunked") != 1 || codings.back() != "chunked")
    return BadRequest{400, "Transfer-Encoding: expected chunked once, as the last coding"};
  if (codings.size() > 1)
    return BadRequest{501, "Transfer-Encoding: expected only chunked, got " + excerpt(codings.front())};
  return std::nullopt;
}

// If the length of the body is in doubt, it could be taken for another request. So the request is refused.
std::optional<BadRequest> read_body_size(const Fields& headers, Framing& framing) {
  std::string_view length;  // without leading zeros
  for (const auto& [name, value] : headers) {
    if (name != "content-length") continue;
    std::string_view rest = value;
    do {  // a proxy may have joined equal lines: "3, 3" (RFC 9110, section 8.6)
      std::string_view number = trimmed(until(rest, ","));
      while (number.size() > 1 && number.front() == '0') number.remove_prefix(1);
      const bool is_number =
          !number.empty() && number.find_first_not_of("0123456789") == std::string_view::npos;
      if (!is_number || (!length.empty() && length != number))
        return BadRequest{400, "Content-Length: expected one number"};
      length = number;
    } while (!rest.empty());
  }
  if (headers.find("transfer-encoding") != nullptr) {
    if (!length.empty() || framing.is_old)
      return BadRequest{400, "Transfer-Encoding: expected in HTTP/1.1, and without Content-Length"};
    if (auto wrong = check_codings(headers.elements("transfer-encoding"))) return wrong;
    framing.is_chunked = true;
  }
  if (length.empty()) return std::nullopt;
  const auto [end, error] =
      std::from_chars(length.data(), length.data() + length.size(), framing.body_size);
  if (error == std::errc() && framing.body_size <= kMaxBodyBytes) return std::nullopt;
  return too_many(413, "a body of ", kMaxBodyBytes, "bytes", excerpt(length));
}

}  // namespace

std::optional<BadRequest> HeadScanner::scan(std::string_view bytes) {
  // Empty lines before a request are ignored (RFC 9112, section 2.2). They count for its limit, so they must end.
  if (scanned_ == begin_)
    scanned_ = begin_ = std::min(bytes.find_first_not_of("\r\n", begin_), bytes.size());
  do {
    const std::size_t feed = bytes.find('\n', scanned_);
    const bool has_ended = feed != std::string_view::npos;
    scanned_ = has_ended ? feed + 1 : bytes.size();
    if (headers_at_ == 0) {
      if (scanned_ > kMaxRequestLineBytes)
        return too_many(414, "a request line of ", kMaxRequestLineBytes, "bytes", at_least(scanned_));
      if (has_ended) headers_at_ = line_at_ = scanned_;
      continue;
    }
    if (scanned_ - headers_at_ > kMaxHeaderBytes)
      return too_many(431, "headers of ", kMaxHeaderBytes, "bytes", at_least(scanned_ - headers_at_));
    if (!has_ended) break;
    const std::string_view line = bytes.substr(line_at_, feed - line_at_);
    line_at_ = scanned_;
    is_complete_ = line.empty() || line == "\r";
    if (!is_complete_ && ++headers_ > kMaxHeaders)
      return too_many(431, "", kMaxHeaders, "headers", at_least(headers_));
  } while (!is_complete_ && scanned_ < bytes.size());
  return std::nullopt;
}

std::optional<BadRequest> read_head(std::string_view head, Request& request, Framing& framing) {
  std::string_view line = next_line(head);
  request.method = until(line, " ");
  const std::string_view target = until(line, " ");
  const bool is_http = line.size() == 8 && line.starts_with("HTTP/") && line[6] == '.';
  if (!is_http || !is_token(request.method) || target.empty())
    return BadRequest{400, "expected a request such as \"GET /status HTTP/1.1\""};
  if (line[5] != '1') return BadRequest{505, "expected HTTP/1.1"};
  framing.is_old = line[7] == '0';
  if (auto wrong = read_target(target, request)) return wrong;
  request.headers = read_headers(head);
  const Fields& headers = request.headers;
  if (auto wrong = check(headers)) return wrong;
  framing.keeps_open = !headers.lists("connection", "close") &&
                       (!framing.is_old || headers.lists("connection", "keep-alive"));
  framing.awaits_continue = !framing.is_old && headers.lists("expect", "100-continue");
  if (auto wrong = read_body_size(headers, framing)) return wrong;
  if (auto wrong = read_token(request)) return wrong;
  return read_host(request, framing.is_old);
}

void ChunkedBody::begin_chunk(std::string_view size) {
  size = trimmed(size.substr(0, size.find(';')));  // extensions are ignored
  const auto [end, error] = std::from_chars(size.data(), size.data() + size.size(), left_, 16);
  const bool is_valid = !size.empty() && end == size.data() + size.size();
  state_ = !is_valid              ? State::Invalid
           : error != std::errc() ? State::TooLarge
           : left_ == 0           ? State::Trailers
                                  : State::Data;
}

ChunkedBody::State ChunkedBody::take(std::string& bytes, std::string& body, std::size_t most) {
  std::string_view rest = bytes;
  while (state_ < State::Complete) {
    if (state_ == State::Data) {
      if (left_ > most - body.size()) {
        state_ = State::TooLarge;
        break;
      }
      const std::string_view data = rest.substr(0, left_);
      body += data;
      rest.remove_prefix(data.size());
      left_ -= data.size();
      if (left_ > 0) break;
      state_ = State::AfterData;
    }
    if (!rest.contains('\n')) {
      if (rest.size() > kMaxLine) state_ = State::Invalid;
      break;
    }
    const std::string_view line = next_line(rest);
    if (state_ == State::Size) {
      begin_chunk(line);
    } else if (state_ == State::AfterData) {
      state_ = line.empty() ? State::Size : State::Invalid;
    } else if (line.empty()) {
      state_ = State::Complete;
    } else {
      trailer_bytes_ += line.size();
      if (trailer_bytes_ > kMaxHeaderBytes) state_ = State::TooManyTrailers;
    }
  }
  bytes.erase(0, bytes.size() - rest.size());
  return state_;
}

}  // namespace cluster

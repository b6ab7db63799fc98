#include "lab/scenario/link.h"

#include <algorithm>
#include <array>
#include <cctype>

#include <zlib.h>

#include "base/check.h"
#include "base/codec.h"
#include "base/crc32c.h"
#include "base/encoding.h"
#include "base/strings.h"
#include "json/given_text.h"
#include "json/limits.h"
#include "lab/scenario/release.h"

namespace raftarium::lab {

namespace {

constexpr char kVersion = 1;
constexpr int kRawDeflate = -15;  // tells zlib to expect no header
constexpr std::string_view kMarker = "#s=";

// The most frequent words are last, where deflate reaches them with the shortest distances. This text is part of
// version 1: changing it requires a new version.
constexpr std::string_view kDictionary =
    R"~("never":"violations > 0""always":"max_term""time_ms""candidate_stood":{"stepped_down":{"log_truncated":{)~"
    R"~("message_lost":{"message_delivered":{"request_done":{"request":"snapshot_sent":{"restarted":{"crashed":{)~"
    R"~("sources":["Raft paper §5.4","dissertation §"],"request_timeout_us":"request_deadline_us":"tick_us":)~"
    R"~("heartbeat_ticks":"election_ticks":"latency_min_us":"latency_mean_us":"loss_per_million":)~"
    R"~("check_quorum":false,"pre_vote":false,"description":"recording":{"digest":"","events":)~"
    R"~("when":{"leader_elected":{"term":"when":{"message_sent":{"type":"MsgApp","from":"nth":"after_ms":)~"
    R"~(,"do":"set_link","from":"S1","to":"S2"},"do":"transfer","do":"timeout","do":"isolate","do":"pause",)~"
    R"~("do":"resume","node":"do":"delete","key":"do":"cut","from":"do":"heal","from":"count(process == running))~"
    R"~( == "that":"requests(committed) == all(value(\"x\") == \"1\") and any(role == leader and minority)","at_ms":)~"
    R"~("do":"restart","node":"crashed"},{"at_ms":"do":"partition","groups":[["leader","follower"],["others"]]},)~"
    R"~({"at_us":,"step":,"do":"heal_all"},{"at_ms":,"do":"put","key":"x","value":"1","through":"leader"},{"at_ms":)~"
    R"~(00,"do":"crash","node":"leader"}],"expect":[{"eventually":"leaders == 1","from_ms":,"by_ms":000}]})~"
    R"~({"raftarium":1,"title":"","seed":7,"duration_ms":000,"cluster":{"members":5},"actions":[{"at_ms":)~";

Bytef* dictionary() { return const_cast<Bytef*>(reinterpret_cast<const Bytef*>(kDictionary.data())); }

std::string deflated(std::string_view text) {
  z_stream stream{};
  CHECK(deflateInit2(&stream, Z_BEST_COMPRESSION, Z_DEFLATED, kRawDeflate, 9, Z_DEFAULT_STRATEGY) == Z_OK,
        "zlib failed to initialise");
  CHECK(deflateSetDictionary(&stream, dictionary(), kDictionary.size()) == Z_OK,
        "zlib refuses the dictionary");
  std::string out(deflateBound(&stream, static_cast<uLong>(text.size())) + 64, '\0');
  stream.next_in = const_cast<Bytef*>(reinterpret_cast<const Bytef*>(text.data()));
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = reinterpret_cast<Bytef*>(out.data());
  stream.avail_out = static_cast<uInt>(out.size());
  const int status = deflate(&stream, Z_FINISH);
  CHECK(status == Z_STREAM_END, "zlib ends with ", status);
  out.resize(stream.total_out);
  deflateEnd(&stream);
  return out;
}

// A link ends with the checksum of its JSON.
constexpr std::size_t kChecksumBytes = 4;
std::uint32_t checksum_of(std::string_view json) {
  return base::crc32c({reinterpret_cast<const std::uint8_t*>(json.data()), json.size()});
}

// Stops at the limits, so that nothing larger is ever held in memory.
base::Result<std::string> inflated(std::string_view bytes) {
  z_stream stream{};
  CHECK(inflateInit2(&stream, kRawDeflate) == Z_OK, "zlib failed to initialise");
  CHECK(inflateSetDictionary(&stream, dictionary(), kDictionary.size()) == Z_OK,
        "zlib refuses the dictionary");
  stream.next_in = const_cast<Bytef*>(reinterpret_cast<const Bytef*>(bytes.data()));
  stream.avail_in = static_cast<uInt>(bytes.size());
  const std::size_t most = std::min(kMaxLinkJsonBytes, bytes.size() * kMaxLinkRatio);
  std::string out;
  std::array<char, 4096> part{};
  int status = Z_OK;
  while (status == Z_OK && out.size() <= most) {
    stream.next_out = reinterpret_cast<Bytef*>(part.data());
    stream.avail_out = static_cast<uInt>(part.size());
    status = inflate(&stream, Z_NO_FLUSH);
    out.append(part.data(), part.size() - stream.avail_out);
  }
  const std::string_view rest = bytes.substr(bytes.size() - stream.avail_in);
  inflateEnd(&stream);
  if (out.size() > most) {
    return base::Error{"link: it decompresses to more than " + std::to_string(most) + " bytes"};
  }
  if (status == Z_BUF_ERROR) return base::Error{"link: it ends too early; was it copied completely?"};
  if (status != Z_STREAM_END) return base::Error{"link: damaged: it cannot be decompressed"};
  if (rest.size() > kChecksumBytes) return base::Error{"link: there is something after its end"};
  if (rest.size() < kChecksumBytes)
    return base::Error{"link: it ends too early; was it copied completely?"};
  const std::uint32_t expected = checksum_of(out);
  if (const std::uint32_t got = base::ByteReader(rest).u32(); got != expected) {
    return base::Error{"link: damaged: expected checksum " + base::hex(expected).substr(8) + ", got " +
                       base::hex(got).substr(8) + "; was it copied completely?"};
  }
  return out;
}

std::string fragment_of(std::string_view json) {
  base::ByteWriter checksum;
  checksum.u32(checksum_of(json));
  return base::base64url(kVersion + deflated(json) + checksum.str());
}

// The first character of `text`, for an error. Unprintable bytes are shown as numbers, because the text is from others.
std::string shown(std::string_view text) {
  const auto first = static_cast<unsigned char>(text.front());
  if (first >= 0x20 && first < 0x7f) return "\"" + std::string(1, text.front()) + "\"";
  return "byte " + std::to_string(first);
}

// Removes the line breaks and surrounding spaces that files and mails add.
std::string in_one_piece(std::string_view text) {
  std::string link(text);
  link.erase(std::remove_if(link.begin(), link.end(), [](char c) { return c == '\n' || c == '\r'; }),
             link.end());
  return std::string(base::trimmed(link));
}

}  // namespace

base::Result<std::string> to_link(const Scenario& scenario) {
  return fold(to_json(without_release(scenario), false));
}

base::Result<std::string> fold(std::string json) {
  if (json.size() > kMaxLinkJsonBytes) {
    return base::Error{"a link holds at most " + std::to_string(kMaxLinkJsonBytes) + " bytes, this has " +
                       std::to_string(json.size()) + "; save a file instead"};
  }
  std::string link = fragment_of(json);
  // Programs that recognise addresses in texts often leave out a sign at the end. Another space in the JSON changes the
  // last character.
  while (std::isalnum(static_cast<unsigned char>(link.back())) == 0 && json.size() < kMaxLinkJsonBytes) {
    link = fragment_of(json += ' ');
  }
  if (link.size() > kMaxLinkBytes) {
    return base::Error{"the link would have " + std::to_string(link.size()) + " characters, more than " +
                       std::to_string(kMaxLinkBytes) + "; save a file instead"};
  }
  return link;
}

bool is_link(std::string_view text) { return text.substr(0, kMarker.size()) == kMarker; }

base::Result<Scenario> open_given(const std::string& name, std::string_view bytes) {
  const auto given = json::GivenText::decode(name, bytes, json::kMaxJsonBytes);
  if (!given) return given.error();
  const std::string text = in_one_piece(given->text());
  // JSON begins with characters that no address contains.
  const std::size_t marker = text.find(kMarker);
  const bool link = marker != std::string::npos && text.find_first_of("{\"") > marker;
  return link ? from_link(given->text()) : parse_scenario(name, bytes);
}

base::Result<Scenario> from_link(std::string_view given) {
  const std::string whole = in_one_piece(given);
  const std::size_t at = whole.find(kMarker);
  auto json = unfold(at == std::string::npos ? whole : whole.substr(at + kMarker.size()));
  if (const std::size_t begin = given.find(kMarker); !json && begin != std::string_view::npos) {
    if (auto first = unfold_first(given.substr(begin + kMarker.size()))) json = std::move(first);
  }
  if (!json) return json.error();
  return parse_scenario("link", *json);
}

base::Result<std::string> unfold_first(std::string_view text) {
  constexpr std::size_t kMostLines = 20;  // that may be parts of a link
  std::string link;
  std::vector<std::size_t> ends;  // of the lines
  for (const char c : text) {
    if (link.size() > kMaxLinkBytes) break;
    if (c == '\r') continue;
    if (c == '\n') {
      if (!ends.empty() && ends.back() == link.size()) break;  // an empty line
      ends.push_back(link.size());
    } else if (base::not_base64url({&c, 1}) == 0) {
      break;
    } else {
      link += c;
    }
  }
  auto json = unfold(link);
  for (std::size_t i = 0; !json && i < std::min(ends.size(), kMostLines); ++i) {
    if (auto shorter = unfold(std::string_view(link).substr(0, ends[ends.size() - 1 - i]))) return shorter;
  }
  return json;
}

base::Result<std::string> unfold(std::string_view link) {
  if (link.size() > kMaxLinkBytes) {
    return base::Error{"link: expected at most " + std::to_string(kMaxLinkBytes) + " characters, got " +
                       std::to_string(link.size())};
  }
  if (const std::size_t at = base::not_base64url(link); at != std::string_view::npos) {
    return base::Error{"link: character " + std::to_string(at + 1) +
                       ": expected a letter, a digit, - or _, got " + shown(link.substr(at)) +
                       "; was it copied completely?"};
  }
  const auto bytes = base::parse_base64url(link);
  if (!bytes) {
    return base::Error{
        "link: expected an end after whole bytes, got " + std::to_string(link.size()) +
        " characters, of which the last has bits that belong to nothing; was it copied completely?"};
  }
  if (bytes->empty()) return base::Error{"link: it is empty"};
  if (bytes->front() != kVersion) {
    return base::Error{"link: expected version " + std::to_string(kVersion) + ", got " +
                       std::to_string(static_cast<unsigned char>(bytes->front())) +
                       "; was it copied completely? A newer version needs a newer Raftarium"};
  }
  return inflated(std::string_view(*bytes).substr(1));
}

}  // namespace raftarium::lab

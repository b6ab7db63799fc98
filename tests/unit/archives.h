#pragma once
// Makes archives for tests.

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include <zlib.h>

#include "support/test.h"

namespace raftarium::test {

// Returns a deflate stream without the header of gzip or zip.
inline std::string deflated(std::string text) {
  z_stream stream{};
  REQUIRE(deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, -MAX_WBITS, 8, Z_DEFAULT_STRATEGY) == Z_OK);
  std::string out(deflateBound(&stream, static_cast<uLong>(text.size())), '\0');
  stream.next_in = reinterpret_cast<Bytef*>(text.data());
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = reinterpret_cast<Bytef*>(out.data());
  stream.avail_out = static_cast<uInt>(out.size());
  REQUIRE(deflate(&stream, Z_FINISH) == Z_STREAM_END);
  out.resize(out.size() - stream.avail_out);
  deflateEnd(&stream);
  return out;
}

inline std::string gzip(const std::string& text) {
  return std::string("\x1f\x8b\x08\x08\0\0\0\0\0\x03name\0", 15) + deflated(text) + "checksum";
}

// An entry's name decides its type: pax records, a long name of GNU tar, or a file.
inline std::string tar(const std::vector<std::pair<std::string, std::string>>& files) {
  std::string out;
  for (const auto& [name, text] : files) {
    std::string header(512, '\0');
    header.replace(0, name.size(), name);
    std::string size = "00000000000";
    for (std::size_t i = size.size(), left = text.size(); left > 0; left /= 8) {
      size[--i] = static_cast<char>('0' + left % 8);
    }
    header.replace(124, 11, size);
    header[156] = name.starts_with("PaxHeaders/") ? 'x' : name == "././@LongLink" ? 'L' : '0';
    header.replace(257, 5, "ustar");
    out += header + text + std::string((512 - text.size() % 512) % 512, '\0');
  }
  return out + std::string(1024, '\0');
}

inline std::string little_endian(std::uint64_t value, std::size_t bytes) {
  std::string out;
  for (; bytes > 0; --bytes, value >>= 8U) out += static_cast<char>(value & 0xffU);
  return out;
}

// Writes a zip archive the way streaming programs do (APPNOTE.TXT, 4.4.4): the headers before the data have no sizes.
// These follow the data, and the directory has them too. The first file is not compressed.
// `is_large`: the directory uses the fields of Zip64.
inline std::string zip(const std::vector<std::pair<std::string, std::string>>& files,
                       bool is_large = false) {
  const auto little = little_endian;
  const auto add = [](std::string& to, const auto&... parts) { (to.append(parts), ...); };
  const auto fits = [&](std::uint64_t value) { return little(is_large ? 0xffffffffU : value, 4); };
  std::string out;
  std::string directory;
  for (const auto& [path, text] : files) {
    const bool is_stored = out.empty();
    const std::string packed = is_stored ? text : deflated(text);
    const auto sum = crc32(0, reinterpret_cast<const Bytef*>(text.data()), static_cast<uInt>(text.size()));
    std::string method;
    add(method, little(8, 2), little(is_stored ? 0 : 8, 2), little(0, 4));
    std::string extra;
    if (is_large)
      add(extra, little(1, 2), little(24, 2), little(text.size(), 8), little(packed.size(), 8),
          little(out.size(), 8));
    add(directory, "PK\1\2", little(20, 2), little(20, 2), method, little(sum, 4), fits(packed.size()));
    add(directory, fits(text.size()), little(path.size(), 2), little(extra.size(), 2), little(0, 10));
    add(directory, fits(out.size()), path, extra);
    add(out, "PK\3\4", little(20, 2), method, little(0, 12), little(path.size(), 2), little(0, 2), path);
    add(out, packed, "PK\7\x8", little(sum, 4), little(packed.size(), 4), little(text.size(), 4));
  }
  const std::uint64_t directory_at = out.size();
  out += directory;
  if (is_large) {
    const std::uint64_t end_at = out.size();
    const std::string count = little(files.size(), 8);
    add(out, "PK\6\6", little(44, 8), little(45, 2), little(45, 2), little(0, 8), count, count);
    add(out, little(directory.size(), 8), little(directory_at, 8), "PK\6\7", little(0, 4),
        little(end_at, 8), little(1, 4));
  }
  const std::string count = little(is_large ? 0xffffU : files.size(), 2);
  add(out, "PK\5\6", little(0, 4), count, count, fits(directory.size()), fits(directory_at), little(0, 2));
  return out;
}

}  // namespace raftarium::test

#include "archive/zip_entry.h"

#include <algorithm>

#include "base/encoding.h"

namespace raftarium::archive {

namespace {

constexpr std::size_t kDirectoryBytes = 46;
constexpr std::uint64_t kZip64Field = 1;  // contains the numbers that need more than four bytes (4.5.3)

// Reads the fields that both records have, in the same order.
ZipEntry read_common(std::string_view fields) {
  ZipEntry entry;
  const std::uint64_t flags = zip_number(fields, 0, 2);
  entry.is_locked = (flags & 1U) != 0;
  entry.has_sizes_behind = (flags & 8U) != 0;
  entry.method = static_cast<std::uint16_t>(zip_number(fields, 2, 2));
  entry.checksum = static_cast<std::uint32_t>(zip_number(fields, 8, 4));
  entry.packed_bytes = zip_number(fields, 12, 4);
  entry.bytes = zip_number(fields, 16, 4);
  return entry;
}

// The characters from 128 on in code page 437, the encoding of names that are not in UTF-8 (appendix D).
constexpr std::u32string_view kCodePage =
    U"ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐"
    U"└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0";
static_assert(kCodePage.size() == 128);

// UTF-8 is recognised by its bytes, because many programs do not set the flag for it.
bool is_utf8(std::string_view text) {
  std::size_t at = 0;
  while (const std::size_t bytes = base::character_at(text, at).bytes) at += bytes;
  return at == text.size();
}

void set_path(ZipEntry& entry, std::string_view name) {
  if (is_utf8(name)) {
    entry.path = name;
  } else {
    for (const char c : name) {
      const auto byte = static_cast<unsigned char>(c);
      base::append_utf8(entry.path, byte < 128 ? byte : kCodePage[byte - 128U]);
    }
  }
  std::ranges::replace(entry.path, '\\', '/');  // written by some programs on Windows
}

// The field contains, in this order, only the numbers that did not fit.
void read_zip64(std::string_view fields, ZipEntry& entry) {
  while (fields.size() >= 4) {
    const std::uint64_t kind = zip_number(fields, 0, 2);
    const std::size_t size = zip_number(fields, 2, 2);
    std::string_view field = fields.substr(4, size);
    fields.remove_prefix(std::min(fields.size(), 4 + size));
    if (kind != kZip64Field) continue;
    for (std::uint64_t* value : {&entry.bytes, &entry.packed_bytes, &entry.at}) {
      if (*value != kZipUnknownSize || field.size() < 8) continue;
      *value = zip_number(field, 0, 8);
      field.remove_prefix(8);
    }
  }
}

}  // namespace

std::string_view ZipEntry::why_unreadable() const {
  if (is_locked) return "needs a password; unpack it first";
  if (method != 0 && !is_deflated()) return "uses an unknown compression method; unpack it first";
  return {};
}

bool is_zip(std::string_view first_bytes) {
  const std::string_view sign = first_bytes.substr(0, kZipHeaderSign.size());
  return sign == kZipHeaderSign || sign == kZipEndSign;
}

std::optional<ZipRecord> read_zip_header(std::string_view bytes) {
  if (bytes.size() < kZipHeaderBytes) return std::nullopt;
  const std::size_t name = zip_number(bytes, 26, 2);
  const std::size_t fields = zip_number(bytes, 28, 2);
  const std::size_t size = kZipHeaderBytes + name + fields;
  if (bytes.size() < size) return std::nullopt;
  ZipEntry entry = read_common(bytes.substr(6));
  set_path(entry, bytes.substr(kZipHeaderBytes, name));
  // Here the field always has both sizes.
  if (entry.packed_bytes == kZipUnknownSize) entry.bytes = kZipUnknownSize;
  read_zip64(bytes.substr(kZipHeaderBytes + name, fields), entry);
  return ZipRecord{std::move(entry), size};
}

std::optional<ZipRecord> read_zip_directory_record(std::string_view bytes) {
  if (bytes.size() < kDirectoryBytes) return std::nullopt;
  const std::size_t name = zip_number(bytes, 28, 2);
  const std::size_t fields = zip_number(bytes, 30, 2);
  const std::size_t comment = zip_number(bytes, 32, 2);
  const std::size_t size = kDirectoryBytes + name + fields + comment;
  if (bytes.size() < size) return std::nullopt;
  ZipEntry entry = read_common(bytes.substr(8));
  entry.at = zip_number(bytes, 42, 4);
  set_path(entry, bytes.substr(kDirectoryBytes, name));
  read_zip64(bytes.substr(kDirectoryBytes + name, fields), entry);
  return ZipRecord{std::move(entry), size};
}

std::uint64_t zip_number(std::string_view bytes, std::size_t at, std::size_t size) {
  std::uint64_t value = 0;
  for (std::size_t i = size; i > 0; --i)
    value = value << 8U | static_cast<unsigned char>(bytes[at + i - 1]);
  return value;
}

}  // namespace raftarium::archive

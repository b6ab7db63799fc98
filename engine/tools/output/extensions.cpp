#include "output/extensions.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <filesystem>
#include <vector>

#include "base/encoding.h"
#include "base/text.h"

namespace raftarium::output {

namespace {

struct ContentRow {
  const char* name;
  const char* extensions;
};
// In the order of Content.
constexpr std::array<ContentRow, 7> kContents{{{"plain text", ".txt .log"},
                                               {"Markdown", ".md .markdown"},
                                               {"JSON", ".json"},
                                               {"one JSON object per line", ".ndjson .jsonl .log"},
                                               {"SVG", ".svg"},
                                               {"CSV or JSON", ".csv .tsv .json"},
                                               {"SVG, CSV or JSON", ".svg .csv .json"}}};
// Formats that no command writes.
constexpr const char* kForeignExtensions =
    ".xlsx .xlsm .xlsb .xls .ods .numbers .docx .doc .odt .rtf .pptx .pdf .ps .eps .tex .rst .html .htm .xml "
    ".yaml .yml .toml .tla .dot .png .jpg .jpeg .gif .webp .bmp .tif .tiff .svgz .webm .mp4 .mov "
    ".zip .gz .tgz .xz .bz2 .zst .7z .tar .parquet .sqlite .db .wal .py .go .cpp .sh";

bool lists_extension(const char* extensions, const std::string& extension) {
  const std::vector<std::string> all = base::words_in(extensions);
  return std::ranges::contains(all, extension);
}

}  // namespace

std::string extension_of(const std::string& path) {
  std::string extension = std::filesystem::path(path).extension().string();
  for (char& c : extension) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return extension;
}

bool is_known_extension(const std::string& extension) {
  return lists_extension(kForeignExtensions, extension) ||
         std::ranges::any_of(
             kContents, [&](const ContentRow& row) { return lists_extension(row.extensions, extension); });
}

base::Status check_extension(const std::string& path, Content content) {
  const ContentRow& row = kContents.at(static_cast<std::size_t>(content));
  const std::string extension = extension_of(path);
  // All of our formats are text.
  if (extension == ".txt" || lists_extension(row.extensions, extension) || !is_known_extension(extension))
    return {};
  return base::Error{base::text("the output is ", row.name, ": expected a name that ends in ",
                                base::listed(base::words_in(row.extensions), "or"), ", got \"",
                                base::printable(path), "\"")};
}

base::Status check_extension_like(const std::string& path, const std::string& suggested) {
  const std::string wanted = extension_of(suggested);
  for (const Content content : {Content::Text, Content::Markdown, Content::Json, Content::JsonLines}) {
    if (lists_extension(kContents.at(static_cast<std::size_t>(content)).extensions, wanted))
      return check_extension(path, content);
  }
  if (extension_of(path) == wanted || !is_known_extension(extension_of(path))) return {};
  return base::Error{
      base::text("expected a name that ends in ", wanted, ", got \"", base::printable(path), "\"")};
}

}  // namespace raftarium::output

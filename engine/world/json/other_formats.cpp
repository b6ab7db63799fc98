#include "json/other_formats.h"

#include <algorithm>
#include <array>
#include <vector>

#include "base/text.h"
#include "json/json_cursor.h"
#include "json/json_reader.h"

namespace raftarium::json {

namespace {

struct Signature {
  std::string_view begins;
  const char* format;  // with advice, if there is any
};

constexpr std::array<Signature, 8> kBinarySignatures{
    {{"PK\x03\x04", "a ZIP archive or an office document; unpack it, or save the text as plain text"},
     {"\xd0\xcf\x11\xe0", "an office document; save the text as plain text"},
     {"\x1f\x8b", "a gzip file; unpack it first"},
     {"%PDF-", "a PDF document"},
     {"\x89PNG", "a PNG image"},
     {"\xff\xd8\xff", "a JPEG image"},
     {"GIF87a", "a GIF image"},
     {"GIF89a", "a GIF image"}}};

constexpr const char* kYaml = "YAML; convert it to JSON first";
constexpr const char* kToml = "TOML or INI; convert it to JSON first";
constexpr const char* kHtml = "HTML; download the raw file, not the web page that shows it";

// The first match decides. Letters match in any case.
constexpr std::array<Signature, 9> kTextSignatures{{{"%yaml", kYaml},
                                                    {"```yaml", kYaml},
                                                    {"```yml", kYaml},
                                                    {"```toml", kToml},
                                                    {"{\\rtf", "rich text (RTF); save it as plain text"},
                                                    {"{:", "EDN; convert it to JSON first"},
                                                    {"<!doctype html", kHtml},
                                                    {"<html", kHtml},
                                                    {"<", "XML; convert it to JSON first"}}};

OtherFormat found_at(std::size_t offset, const char* format) {
  return {offset, base::text("expected JSON, got ", format)};
}

bool begins_in_any_case(std::string_view text, std::string_view lower_case) {
  const auto same = [](char wanted, char c) {
    return wanted == (c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
  };
  return text.size() >= lower_case.size() &&
         std::equal(lower_case.begin(), lower_case.end(), text.begin(), same);
}

std::string_view without_indent(std::string_view text) {
  return text.substr(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
}

// Without indentation. Leaves out blank lines, comments and bare fences of Markdown.
std::vector<std::string_view> content_lines(std::string_view text) {
  std::vector<std::string_view> lines;
  for (text = without_indent(text); !text.empty(); text = without_indent(text)) {
    std::string_view line = text.substr(0, text.find_first_of("\r\n"));
    text.remove_prefix(line.size());
    line = line.substr(0, line.find_last_not_of(" \t") + 1);
    if (!is_one_of("#;", line.front()) && !line.starts_with("//") && line != "```") lines.push_back(line);
  }
  return lines;
}

// The length of the bare or quoted key at the start of `text`, or 0.
std::size_t key_length(std::string_view text) {
  if (text.empty()) return 0;
  if (is_one_of("\"'", text.front())) return text.find(text.front(), 1) + 1;
  if (!is_one_of(kJsonLetters, text.front())) return 0;
  const auto is_part = [](char c) { return is_one_of(kJsonLetters, c) || is_one_of("0123456789-.", c); };
  return static_cast<std::size_t>(std::find_if_not(text.begin(), text.end(), is_part) - text.begin());
}

// The value of "key: value" or "key = value", or nullopt for other lines.
std::optional<std::string_view> value_after(std::string_view line, char separator) {
  const std::size_t key = key_length(line);
  const std::string_view rest = without_indent(line.substr(key));
  if (key == 0 || !rest.starts_with(separator)) return std::nullopt;
  if (separator == ':' && rest.size() > 1 && !is_one_of(" \t", rest[1])) return std::nullopt;  // a URL
  return without_indent(rest.substr(1));
}

// "{do: crash}". JavaScript leaves out the quotes of names too, but not those of strings.
bool is_flow_yaml(std::string_view text) {
  if (!is_one_of("{[", text.front())) return false;
  const std::string_view first = text.substr(std::min(text.find_first_not_of("{[ \t\r\n"), text.size()));
  if (!value_after(first, ':') || !is_one_of(kJsonLetters, first.front())) return false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '"') at = std::min(end_of_quoted(text, at), text.size()) - 1;
    if (text[at] == '\'') at = std::min(text.find('\'', at + 1), text.size() - 1);
    if (text[at] != ':') continue;
    const std::string_view value = without_indent(text.substr(at + 1));
    if (value.empty() || !is_one_of(kJsonLetters, value.front())) continue;
    const std::string_view word = value.substr(0, key_length(value));
    if (word != "true" && word != "false" && word != "null") return true;
  }
  return false;
}

// Whether the first line is "key: value" or "key = value", and does not merely introduce JSON or a remark.
bool begins_with_entry(const std::vector<std::string_view>& lines, char separator) {
  const std::string_view first = lines.front();
  const auto value = value_after(first, separator);
  if (!value) return false;
  if (first.starts_with('"') && (first.ends_with(',') || first.ends_with('{')))
    return false;  // lacks its first brace
  if (value->starts_with('{'))
    return value->ends_with('}') && lines.size() > 1 && value_after(lines[1], separator).has_value();
  return lines.size() > 1 || first.front() < 'A' || first.front() > 'Z';
}

bool is_toml_table(std::string_view line) {
  const std::string_view name = line.substr(std::min(line.find_first_not_of('['), line.size()));
  return line.starts_with('[') && key_length(name) > 0 && name.substr(key_length(name)).starts_with(']');
}

bool is_csv(const std::vector<std::string_view>& lines) {
  if (lines.size() < 2 || key_length(lines[0]) == 0 ||
      lines[0].find_first_of(":{") != std::string_view::npos)
    return false;
  const std::string_view after_heading = lines[0].substr(key_length(lines[0]));
  if (after_heading.size() < 2 || !is_one_of(",;\t", after_heading[0]) || after_heading[1] == ' ')
    return false;
  const auto separators = [&](std::string_view line) {
    return std::count(line.begin(), line.end(), after_heading[0]);
  };
  return separators(lines[0]) == separators(lines[1]);
}

}  // namespace

std::optional<OtherFormat> binary_format(std::string_view bytes) {
  for (const Signature& signature : kBinarySignatures) {
    if (bytes.starts_with(signature.begins)) return found_at(0, signature.format);
  }
  return std::nullopt;
}

std::optional<OtherFormat> text_format(std::string_view text) {
  const std::vector<std::string_view> lines = content_lines(text);
  if (lines.empty()) return std::nullopt;
  const auto offset_of = [&](std::string_view line) {
    return static_cast<std::size_t>(line.data() - text.data());
  };
  const std::string_view first = lines.front();
  const std::size_t start = offset_of(first);
  for (const Signature& signature : kTextSignatures) {
    if (begins_in_any_case(first, signature.begins)) return found_at(start, signature.format);
  }
  if (first == "---" || first.starts_with("--- ") || is_flow_yaml(text.substr(start)))
    return found_at(start, kYaml);
  for (const std::string_view line : lines) {
    if (line == "```yaml" || line == "```yml") return found_at(offset_of(line), kYaml);
    const std::size_t offset = offset_of(line);
    // JSON, perhaps below the headers of a mail.
    if (line.starts_with('{') && (offset == 0 || is_one_of("\r\n", text[offset - 1]))) return std::nullopt;
  }
  if ((first == "-" && lines.size() > 1) || first.starts_with("- ") || begins_with_entry(lines, ':'))
    return found_at(start, kYaml);
  if (begins_with_entry(lines, '=') ||
      (is_toml_table(first) && lines.size() > 1 && value_after(lines[1], '=')))
    return found_at(start, kToml);
  if (is_csv(lines)) return found_at(start, "a table (CSV)");
  return std::nullopt;
}

}  // namespace raftarium::json

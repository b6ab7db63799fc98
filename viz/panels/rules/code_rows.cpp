#include "viz/panels/rules/code_rows.h"

#include <algorithm>
#include <string_view>

#include "base/strings.h"
#include "base/text.h"

namespace raftarium::viz {
namespace {

using TokenKind = lab::SourceToken::Kind;

std::size_t code_columns(std::string_view text) {
  const auto begins_character = [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; };
  return static_cast<std::size_t>(std::ranges::count_if(text, begins_character));
}

// Not an indented example or an item of a list, whose line breaks matter.
bool is_prose_comment(std::string_view line) {
  line = lab::without_margins(line);
  return line.starts_with("// ") && line[3] != ' ' && line[3] != '-' && line.find(". ") != 4;
}

struct CodeWrapper {
  std::size_t columns;
  std::vector<CodeRow> rows{};
  std::size_t column = 0;

  void begin_row(std::size_t indent) {
    rows.emplace_back();
    column = indent;
  }

  void put(const lab::SourceToken& token) {
    std::vector<CodeSpan>& spans = rows.back().spans;
    if (spans.empty() && token.text == " ") return;
    if (spans.empty() || spans.back().kind != token.kind)
      spans.push_back({token.kind, column, "", token.callee});
    spans.back().text += token.text;
    column += code_columns(token.text);
  }

  void put_words(TokenKind kind, std::string_view text, std::size_t indent) {
    while (!text.empty()) {
      const std::string_view word = text.substr(0, text.find(' ', 1));
      text.remove_prefix(word.size());
      if (column + code_columns(word) > columns) {
        begin_row(indent);
        if (kind == TokenKind::Comment && word != "//") put({kind, "//"});
      }
      put({kind, word});
    }
  }

  // Breaks at a space. An expression that is longer than a row breaks between its tokens.
  void put_line(const std::vector<lab::SourceToken>& tokens, std::size_t indent) {
    const std::size_t hanging = indent + 4;
    for (std::size_t i = 0; i < tokens.size(); ++i) {
      const lab::SourceToken& token = tokens[i];
      std::size_t width = code_columns(token.text);
      if (i > 0 && (tokens[i - 1].text == " " || tokens[i - 1].text == "(")) {
        std::size_t word = 0;
        for (std::size_t k = i; k < tokens.size() && tokens[k].text != " "; ++k)
          word += code_columns(tokens[k].text);
        if (hanging + word <= columns) width = std::max(width, word);
      }
      const bool is_first = rows.back().spans.empty();
      if (!is_first && column + width > columns) begin_row(hanging);
      if (token.kind == TokenKind::Comment || token.kind == TokenKind::Literal) {
        put_words(token.kind, token.text, is_first ? indent : hanging);
      } else {
        put(token);
      }
    }
  }

  // Marks the rows from `first` on. The values get rows of their own if they do not fit beside the code.
  void mark(std::size_t first, const lab::CodeMark& mark) {
    if (!mark.values.empty() && column + 2 + code_columns(mark.values) > columns) begin_row(0);
    for (const std::string& word : base::words_in(mark.values)) {
      if (code_columns(rows.back().values) + 1 + code_columns(word) > columns) begin_row(0);
      rows.back().values += (rows.back().values.empty() ? "" : " ") + word;
    }
    for (std::size_t i = first; i < rows.size(); ++i) {
      rows[i].is_marked = true;
      rows[i].decides = mark.decides;
    }
    rows[first].spoken = base::text(mark.decides ? "Deciding line: " : "Marked line: ", rows[first].spoken,
                                    mark.values.empty() ? "" : " Values: ", mark.values);
  }
};

const lab::DialectFold* dialect_fold_at(const lab::CodeBlock& block, std::size_t line) {
  for (const lab::DialectFold& fold : block.folds) {
    if (fold.line <= line && line < fold.line + fold.count) return &fold;
  }
  return nullptr;
}

// A line that does not help to understand a mark beside it.
bool is_aside(const lab::CodeBlock& block, std::size_t line) {
  const std::string_view text = lab::without_margins(block.source->lines[line]);
  return text.starts_with("report(") || dialect_fold_at(block, line) != nullptr;
}

// How many lines from `line` on are neither the function's name nor next to a mark.
std::size_t foldable_lines(const lab::CodeBlock& block, std::size_t line) {
  std::size_t end = line;
  const auto is_near = [&](const lab::CodeMark& mark) {
    return mark.line == end || (mark.line <= end + 1 && end <= mark.line + 1 && !is_aside(block, end));
  };
  while (end + 1 < block.source->lines.size() && end != block.source->head &&
         std::ranges::none_of(block.marks, is_near))
    ++end;
  // Half a comment can say something else than the whole.
  const auto is_comment = [&](std::size_t at) {
    return lab::without_margins(block.source->lines[at]).starts_with("//");
  };
  while (end > line && is_comment(end) && is_comment(end - 1)) --end;
  return end - line;
}

}  // namespace

std::vector<CodeRow> code_rows(const lab::CodeBlock& block, std::size_t columns, bool folds) {
  const lab::Definition& source = *block.source;
  const std::size_t margin = source.lines[source.head].find_first_not_of(' ');
  CodeWrapper out{columns};
  for (std::size_t line = folds ? source.head : 0; line < source.lines.size(); ++line) {
    const std::size_t first = out.rows.size();
    std::string text(lab::without_margins(source.lines[line]));
    const std::size_t indent =
        std::min(std::max(source.lines[line].find(text), margin) - margin, columns / 4);
    out.begin_row(indent);
    if (const std::size_t folded = folds ? foldable_lines(block, line) : 0; folded > 1) {
      text = base::text("… ", folded, " more lines");
      out.column = 2;
      out.put({TokenKind::Call, text, &source});
      line += folded - 1;
    } else if (const lab::DialectFold* other = dialect_fold_at(block, line)) {
      text = base::text("… ", base::counted(other->count, "line"), " of ",
                        other->is_etcd ? "etcd's" : "the paper's", " dialect");
      out.put({TokenKind::Call, text, &source});
      line = other->line + other->count - 1;
    } else if (is_prose_comment(text)) {
      while (line + 1 < source.lines.size() && is_prose_comment(source.lines[line + 1]))
        text += lab::without_margins(source.lines[++line]).substr(2);
      out.put_words(TokenKind::Comment, text, indent);
    } else {
      out.put_line(lab::source_tokens(source, line), indent);
    }
    out.rows[first].spoken = text;
    for (const lab::CodeMark& mark : block.marks) {
      if (mark.line == line) out.mark(first, mark);
    }
  }
  return out.rows;
}

}  // namespace raftarium::viz

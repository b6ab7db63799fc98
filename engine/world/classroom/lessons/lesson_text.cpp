#include "classroom/lessons/lesson_text.h"

#include <md4c.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <utility>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "base/writing_systems.h"
#include "classroom/lessons/lesson_source.h"
#include "json/given_text.h"

namespace raftarium::lab {
namespace {

// The entities that people use. md4c passes them on unchanged.
constexpr std::array<std::pair<std::string_view, char32_t>, 22> kNamedEntities{
    {{"amp", '&'},    {"lt", '<'},     {"gt", '>'},      {"quot", '"'},   {"apos", '\''},  {"nbsp", ' '},
     {"ndash", U'–'}, {"mdash", U'—'}, {"hellip", U'…'}, {"lsquo", U'‘'}, {"rsquo", U'’'}, {"ldquo", U'“'},
     {"rdquo", U'”'}, {"larr", U'←'},  {"rarr", U'→'},   {"le", U'≤'},    {"ge", U'≥'},    {"ne", U'≠'},
     {"times", U'×'}, {"sect", U'§'},  {"copy", U'©'},   {"middot", U'·'}}};

// Returns 0 for an unknown entity.
char32_t entity_code(std::string_view entity) {
  entity = base::trimmed(entity, "&;");
  for (const auto& [name, code] : kNamedEntities) {
    if (name == entity) return code;
  }
  if (!entity.starts_with('#')) return 0;
  const bool is_hex = entity.find_first_of("xX") == 1;
  std::uint32_t code = 0;
  std::from_chars(entity.data() + (is_hex ? 2 : 1), entity.data() + entity.size(), code, is_hex ? 16 : 10);
  return code < ' ' || code > 0x10ffff || (code >= 0xd800 && code < 0xe000) ? 0 : code;
}

// Each step's block needs one of these fields.
bool resembles_step(std::string_view json) {
  constexpr std::array kFields{"button", "ask", "try", "compare"};
  return std::ranges::any_of(kFields, [&](const char* name) { return json::has_field(json, name); });
}
// The block of a chapter's answer. Other JSON may have "steps" too, but these do not "say" anything.
bool resembles_run(std::string_view json) { return json::has_field(json, "steps") && json.contains("say"); }
bool resembles_block(std::string_view json) {
  return resembles_step(json) || json::has_field(json, "until") || json::has_field(json, "raftarium");
}

std::string_view view_of(const MD_ATTRIBUTE& attribute) { return {attribute.text, attribute.size}; }

std::string_view html_attribute(std::string_view tag, const std::string& name) {
  const std::size_t at = tag.find(' ' + name + '=');
  if (at == tag.npos) return {};
  tag.remove_prefix(at + name.size() + 2);
  return tag.find_first_of("\"'") == 0 ? tag.substr(1, tag.find(tag[0], 1) - 1)
                                       : tag.substr(0, tag.find_first_of(" >"));
}

// Lessons come from strangers, so other schemes, such as file: and javascript:, give an empty text.
std::string clickable_url(std::string_view url) {
  if (!url.starts_with("https://") && !url.starts_with("http://") && !url.starts_with("mailto:")) return {};
  std::string safe;
  for (std::size_t at = 0; at < url.size(); at += url.substr(at, 5) == "&amp;" ? 5 : 1) {
    const auto byte = static_cast<unsigned char>(url[at]);
    safe += byte <= ' ' || byte > '~' || byte == '"' ? base::percent_escape(byte) : std::string(1, url[at]);
  }
  return safe;
}

// The query of a link into the laboratory, or empty for any other link. The file and the heading in
// "10_disks.md?answer=wal#heading" are for readers of the Markdown itself, as on GitHub.
std::string_view laboratory_query(std::string_view url) {
  const std::size_t start = url.find('?');
  if (start == url.npos || url.substr(0, start).contains(':')) return {};
  const std::string_view query = start == 0 ? url : url.substr(start, url.find('#', start) - start);
  if (query.starts_with("?answer=") || query.starts_with("?scenario=") || query.starts_with("?exercise="))
    return query;
  return {};
}

std::vector<Phrase> with_bare_urls_linked(const std::vector<Phrase>& phrases) {
  std::vector<Phrase> linked;
  for (const Phrase& phrase : phrases) {
    std::string_view rest = phrase.text;
    const bool is_plain = phrase.url.empty() && phrase.face != Phrase::Face::Code;
    for (std::size_t at = 0; is_plain && (at = rest.find("http", at)) != rest.npos;) {
      std::string_view url = rest.substr(at, rest.find(' ', at) - at);
      url = base::trimmed(url, !url.contains('(') ? ".,;:!?\"')]" : ".,;:!?\"'");
      if (std::string target = clickable_url(url); !target.empty()) {
        if (at > 0) linked.push_back({std::string(rest.substr(0, at)), phrase.face});
        linked.push_back({std::string(url), phrase.face, std::move(target)});
        rest.remove_prefix(std::exchange(at, 0) + url.size());
      } else {
        at += url.size();
      }
    }
    if (!rest.empty()) linked.push_back({std::string(rest), phrase.face, phrase.url});
  }
  return linked;
}

// Collects what md4c reports.
class LessonBuilder {
 public:
  LessonBuilder(LessonSource& source, bool is_chapter) : source_(source), is_chapter_(is_chapter) {}

  void enter(MD_BLOCKTYPE type, const void* detail) {
    end();
    paragraph_.continues = false;
    if (type == MD_BLOCK_H) {
      level_ = static_cast<const MD_BLOCK_H_DETAIL*>(detail)->level;
      if (level_ == 2) out.sections.emplace_back();
    } else if (type == MD_BLOCK_CODE) {
      const std::string_view info = view_of(static_cast<const MD_BLOCK_CODE_DETAIL*>(detail)->info);
      move_to(info);
      fence_ = Fence{first_word_of(info), "", {line_}};
    } else if (type == MD_BLOCK_UL) {
      lists_.emplace_back();
    } else if (type == MD_BLOCK_OL) {
      lists_.emplace_back(static_cast<const MD_BLOCK_OL_DETAIL*>(detail)->start);
    } else if (type == MD_BLOCK_LI) {
      paragraph_.item = true;
      paragraph_.number = lists_.back();
      if (lists_.back()) ++*lists_.back();
    } else if (type == MD_BLOCK_QUOTE) {
      ++quotes_;
    } else if (type == MD_BLOCK_TABLE) {
      begin_table(*static_cast<const MD_BLOCK_TABLE_DETAIL*>(detail));
    } else if (type == MD_BLOCK_TH || type == MD_BLOCK_TD) {
      paragraph_.column = column_++;
      paragraph_.columns = columns_;
    }
    // An HTML tag that is never closed ends with its paragraph.
    strong_ = type == MD_BLOCK_H || type == MD_BLOCK_TH ? 1 : 0;
    code_ = 0;
    url_.clear();
  }

  void leave(MD_BLOCKTYPE type) {
    if (type == MD_BLOCK_H) end_heading();
    if (type == MD_BLOCK_CODE) end_fence(*std::exchange(fence_, std::nullopt));
    if (resembles_block(plain_text())) warn(kNotABlock);
    end();
    strong_ = code_ = 0;
    if (type == MD_BLOCK_LI) paragraph_ = {};
    if (type == MD_BLOCK_UL || type == MD_BLOCK_OL) lists_.pop_back();
    if (type == MD_BLOCK_QUOTE) --quotes_;
    if (type == MD_BLOCK_TR) end_row();
  }

  void span(MD_SPANTYPE type, const void* detail, bool enters) {
    if (type == MD_SPAN_CODE) code_ += enters ? 1 : -1;
    if (type == MD_SPAN_STRONG || type == MD_SPAN_EM) strong_ += enters ? 1 : -1;
    if (type == MD_SPAN_A) link(view_of(static_cast<const MD_SPAN_A_DETAIL*>(detail)->href), enters);
    if (type == MD_SPAN_IMG) image(view_of(static_cast<const MD_SPAN_IMG_DETAIL*>(detail)->src), enters);
  }

  void text(MD_TEXTTYPE type, std::string_view what) {
    const bool is_in_file = move_to(what);
    if (fence_) {
      if (fence_->language.empty() && fence_->text.empty()) fence_->block.line = line_ - 1;
      fence_->text += what;
      if (is_in_file) fence_->block.pieces.push_back({at_ - what.size(), what.size()});
    } else if (type == MD_TEXT_HTML) {
      tag_ += is_in_file ? what : " ";  // a tag may have several lines
      if (tag_.ends_with('>')) html_tag(std::exchange(tag_, {}));
    } else if (type == MD_TEXT_BR) {
      break_line();
    } else if (type == MD_TEXT_SOFTBR) {
      const bool is_ideographic = base::is_ideographic(last_code_);
      if (!paragraph_.phrases.empty()) add(" ");
      after_ideographic_line_ = is_ideographic;
    } else if (type == MD_TEXT_ENTITY && entity_code(what) != 0) {
      std::string character;
      base::append_utf8(character, entity_code(what));
      add(character);
    } else {
      if (type == MD_TEXT_ENTITY) warn(base::text(what, " is shown as written; type the character itself"));
      if (what.starts_with("##") && code_ <= 0) warn(R"(this is no step: its line must begin with "## ")");
      add(what);
    }
  }

  LessonText out;

 private:
  struct Fence {
    std::string language;
    std::string text;
    Block block;
  };
  static constexpr const char* kNotABlock =
      "this is shown as text; a block that runs needs its own ```raftarium fence, under a \"##\" heading";

  void warn(const std::string& what) { source_.warnings.emplace(line_, what); }

  // Returns false if `part` is not a piece of the file.
  bool move_to(std::string_view part) {
    const std::size_t from = offset_within(source_.markdown, part.data());
    if (from == part.npos) return false;
    for (; at_ < from + part.size(); ++at_) line_ += source_.markdown[at_] == '\n' ? 1 : 0;
    return true;
  }

  std::string plain_text() const {
    std::string text;
    for (const Phrase& phrase : paragraph_.phrases) text += phrase.text;
    return text;
  }

  void add(std::string_view what) {
    auto& phrases = paragraph_.phrases;
    // Chinese and Japanese have no spaces, so the end of a line in the file must not become one.
    if (std::exchange(after_ideographic_line_, false) &&
        base::is_ideographic(base::character_at(what, 0).code) && !phrases.empty())
      phrases.back().text.pop_back();
    last_code_ = base::code_before(what, what.size());
    const auto face = code_ > 0     ? Phrase::Face::Code
                      : strong_ > 0 ? Phrase::Face::Strong
                                    : Phrase::Face::Plain;
    if (phrases.empty() || phrases.back().face != face || phrases.back().url != url_)
      phrases.push_back({{}, face, url_});
    phrases.back().text += what;
  }

  void link(std::string_view url, bool enters) {
    if (const std::string_view query = laboratory_query(url); is_chapter_ && !query.empty()) {
      url_ = enters ? query : "";
      return;
    }
    if (!enters && !url.empty() && clickable_url(url).empty())
      warn(base::text("the link to \"", base::beginning(url, 60),
                      "\" cannot be clicked: expected https://, http:// or mailto:"));
    url_ = enters ? clickable_url(url) : "";
  }

  void image(std::string_view url, bool enters) {
    if (enters) {
      const std::string_view all = source_.markdown;
      if (const std::size_t at = all.find("![", at_); at != all.npos) move_to(all.substr(at, 2));
      warn(kNoImages);
      if (url_.empty()) url_ = clickable_url(url);
    }
    add(enters ? "[Image: " : "]");
    if (!enters && url_ == clickable_url(url)) url_.clear();
  }
  static constexpr const char* kNoImages = "an image cannot be shown, only its description";

  void html_tag(const std::string& tag) {
    const std::string name = first_word_of(tag);
    const auto is_among = [&](std::string_view names) { return names.contains(' ' + name + ' '); };
    const bool opens = !tag.starts_with("</");
    if (name.size() == 1 && tag.contains(' ') && tag.find_first_of("=/") == tag.npos) {
      add(tag);  // "a<b and c>d" compares
    } else if (is_among(" b strong i em u mark ")) {
      strong_ += opens ? 1 : -1;
    } else if (is_among(" code kbd tt samp ")) {
      code_ += opens ? 1 : -1;
    } else if (is_among(" br p div center hr summary section figure figcaption blockquote ul ol li tr ")) {
      break_line();
    } else if (is_among(" sup sub td th ")) {
      if (opens) add(name == "sup" ? "^" : name == "sub" ? "_" : " ");
    } else if (name == "a") {
      link(html_attribute(tag, "href"), false);  // warns
      link(html_attribute(tag, "href"), opens);
    } else if (name == "img") {
      warn(kNoImages);
      add(base::text("[Image: ", html_attribute(tag, "alt"), "]"));
    } else if (is_among(" details table iframe video audio pre h1 h2 h3 h4 ")) {
      if (opens) warn("the HTML element <" + name + "> has no effect, and only its text is shown");
    } else if (!is_among(" span small font abbr thead tbody ")) {
      if (opens) warn("<" + name + "> is shown as written");
      add(tag);
    }
  }

  void break_line() {
    if (paragraph_.phrases.empty()) return;
    if (level_ > 0 || paragraph_.columns > 0) return add(" ");
    end();
    paragraph_.continues = true;
  }

  void end_heading() {
    const unsigned level = std::exchange(level_, 0);
    if (level > 2) return;
    if (level == 1 && !out.title.empty())
      return warn(R"(a second title is shown as text; a step begins with "##")");
    for (const Phrase& phrase : paragraph_.phrases) {
      if (!phrase.url.empty()) warn("a link in a heading cannot be clicked");
    }
    (level == 1 ? out.title : out.sections.back().title) = base::trimmed(plain_text());
    paragraph_ = {};
  }

  void end_fence(Fence fence) {
    const bool is_meant = fence.language == "raftarium" || resembles_block(fence.text) ||
                          (is_chapter_ && resembles_run(fence.text));
    if (is_meant && (fence.language == "raftarium" || fence.language == "json") && !out.sections.empty())
      return out.sections.back().blocks.push_back(std::move(fence.block));
    const auto warn_here = [&](const char* what) { source_.warnings.emplace(fence.block.line, what); };
    if (is_meant || fence.language == "json" || json::has_field(fence.text, "steps") ||
        is_lesson(fence.text))
      warn_here(kNotABlock);
    for (const char* drawn : {"math", "mermaid", "plantuml", "dot"}) {
      if (fence.language == drawn)
        warn_here("a diagram or formula cannot be drawn, so its source is shown");
    }
    code_ = 1;
    for (std::string_view rest = base::trimmed(fence.text, "\n"); !rest.empty();) {
      const std::string_view line = rest.substr(0, rest.find('\n'));
      add(line.empty() ? " " : line);
      break_line();
      rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    }
  }

  // Short rows are filled with empty cells, so a small file could ask for millions.
  void begin_table(const MD_BLOCK_TABLE_DETAIL& table) {
    constexpr std::uint64_t kMaxCells = 20'000;
    cells_ += std::uint64_t{table.col_count} * table.body_row_count;
    columns_ = cells_ <= kMaxCells ? table.col_count : 0;
    if (columns_ == 0) warn("the next table has too many cells, so they are shown one below the other");
  }

  void end_row() {
    column_ = 0;
    std::string_view rest = std::string_view(source_.markdown).substr(at_);
    rest = rest.substr(0, rest.find('\n'));
    if (rest.find_first_not_of("| \t", rest.find('|')) != rest.npos)
      warn("this row has more cells than the header, and those are left out");
  }

  void end() {
    if (paragraph_.phrases.empty() && paragraph_.columns == 0) return;
    paragraph_.phrases = with_bare_urls_linked(paragraph_.phrases);
    paragraph_.depth = static_cast<unsigned>(lists_.size());
    paragraph_.quoted = quotes_ > 0;
    (out.sections.empty() ? out.text : out.sections.back().text).push_back(std::exchange(paragraph_, {}));
  }

  LessonSource& source_;
  bool is_chapter_;
  std::size_t at_ = 0;    // end of the last text that md4c has reported
  std::size_t line_ = 1;  // of at_
  Paragraph paragraph_;
  std::optional<Fence> fence_;
  std::vector<std::optional<unsigned>> lists_;  // next number of each open list; nullopt for bullets
  std::string url_;
  std::string tag_;
  int strong_ = 0;
  int code_ = 0;
  int quotes_ = 0;
  unsigned level_ = 0;       // of the open heading
  std::uint64_t cells_ = 0;  // in all tables
  unsigned column_ = 0;
  unsigned columns_ = 0;
  char32_t last_code_ = 0;               // last character of the text so far
  bool after_ideographic_line_ = false;  // the text ends with an ideograph and the space for a line end
};

LessonBuilder& builder(void* data) { return *static_cast<LessonBuilder*>(data); }

}  // namespace

bool is_lesson(std::string_view bytes) {
  const auto given = json::GivenText::whole("", bytes, kMaxLessonBytes);
  if (!given) return false;
  const std::string_view text = given->text();
  for (const std::string_view mark : {"```", "~~~"}) {
    for (std::size_t at = text.find(mark); at != text.npos;) {
      const std::size_t from = std::min(text.find_first_not_of(mark, at), text.size());
      at = text.find(mark, from);
      const std::string_view fenced = text.substr(from, at - from);
      const std::string language = first_word_of(fenced);
      if (language == "raftarium" ||
          (language == "json" && (resembles_step(fenced) || resembles_run(fenced))))
        return true;
    }
  }
  return false;
}

std::string LessonText::only(const Block& block) const {
  std::string all;
  std::size_t at = 0;
  // Only the line breaks and the last line's width matter for the places in errors.
  const auto blank_up_to = [&](std::size_t end) {
    for (std::size_t line_end = whole.find('\n', at); line_end < end; line_end = whole.find('\n', at)) {
      all += '\n';
      at = line_end + 1;
    }
    all.append(end - at, ' ');
  };
  for (const Piece& piece : block.pieces) {
    blank_up_to(piece.from);
    all.append(whole, piece.from, piece.size);
    at = piece.from + piece.size;
  }
  blank_up_to(whole.size());
  return all;
}

bool LessonText::is_closed(const Block& block) const {
  const auto is_fence = [&](std::size_t from) {
    const std::string_view rest = base::trimmed(std::string_view(whole).substr(from), " \t\r\n>");
    return rest.starts_with("```") || rest.starts_with("~~~");
  };
  for (const Piece& piece : block.pieces) {
    if (piece.size > 0 && is_fence(piece.from)) return false;
  }
  return block.pieces.empty() || is_fence(block.pieces.back().from + block.pieces.back().size);
}

base::Result<LessonText> read_lesson_text(const std::string& file, std::string_view markdown,
                                          bool is_chapter) {
  auto given = json::GivenText::whole(file, markdown, kMaxLessonBytes);
  if (!given) return given.error();
  LessonSource source = lesson_source(given->text());
  LessonBuilder all(source, is_chapter);
  const std::string& text = source.markdown;
  MD_PARSER parser{};
  // A block of HTML would swallow the headings and fences that directly follow it.
  parser.flags = MD_FLAG_NOHTMLBLOCKS | MD_FLAG_TABLES | MD_FLAG_NOINDENTEDCODEBLOCKS;
  parser.enter_block = [](MD_BLOCKTYPE type, void* detail, void* data) {
    return builder(data).enter(type, detail), 0;
  };
  parser.leave_block = [](MD_BLOCKTYPE type, void*, void* data) { return builder(data).leave(type), 0; };
  parser.enter_span = [](MD_SPANTYPE type, void* detail, void* data) {
    return builder(data).span(type, detail, true), 0;
  };
  parser.leave_span = [](MD_SPANTYPE type, void* detail, void* data) {
    return builder(data).span(type, detail, false), 0;
  };
  parser.text = [](MD_TEXTTYPE type, const MD_CHAR* what, MD_SIZE size, void* data) {
    return builder(data).text(type, {what, size}), 0;
  };
  if (md_parse(text.data(), static_cast<MD_SIZE>(text.size()), &parser, &all) != 0)
    return base::Error{file + ": this Markdown cannot be read"};
  if (all.out.title.empty()) all.out.title = std::move(source.title);
  all.out.whole = std::move(source.markdown);
  for (const auto& [line, what] : source.warnings)
    all.out.warnings.push_back(base::text(file, ':', line, ": ", what));
  return std::move(all.out);
}

}  // namespace raftarium::lab

#include "lab/scenario/lesson_text.h"

#include <md4c.h>

#include <array>
#include <functional>
#include <utility>

#include "base/encoding.h"
#include "base/writing_systems.h"
#include "json/given_text.h"

namespace raftarium::lab {
namespace {

// Collects what md4c reports. Fences marked "raftarium" or "json" are blocks; others are text.
class LessonBuilder {
 public:
  explicit LessonBuilder(std::string markdown) { out.whole = std::move(markdown); }

  void enter(MD_BLOCKTYPE type, const void* detail) {
    if (type == MD_BLOCK_H) {
      level_ = static_cast<const MD_BLOCK_H_DETAIL*>(detail)->level;
      if (level_ == 2) out.sections.emplace_back();
      begin(false);
    } else if (type == MD_BLOCK_CODE) {
      const MD_ATTRIBUTE& language = static_cast<const MD_BLOCK_CODE_DETAIL*>(detail)->lang;
      const std::string_view said =
          language.text == nullptr ? "" : std::string_view(language.text, language.size);
      in_block_ = (said == "raftarium" || said == "json") && !out.sections.empty();
      if (in_block_) {
        out.sections.back().blocks.emplace_back();
      } else {
        begin(false);
      }
      face_ = Phrase::Face::Code;
    } else if (type == MD_BLOCK_LI) {
      begin(true);
    } else if (type == MD_BLOCK_P && !(paragraph_.item && paragraph_.phrases.empty())) {
      begin(false);
    }
  }

  void leave(MD_BLOCKTYPE type) {
    if (type == MD_BLOCK_H && level_ <= 2) {
      std::string title;
      for (const Phrase& phrase : std::exchange(paragraph_, {}).phrases) title += phrase.text;
      (level_ == 1 ? out.title : out.sections.back().title) = std::move(title);
    }
    if (type == MD_BLOCK_CODE) {
      in_block_ = false;
      face_ = Phrase::Face::Plain;
    }
    end();
  }

  void span(MD_SPANTYPE type, bool enters) {
    const bool code = type == MD_SPAN_CODE;
    if (!code && type != MD_SPAN_STRONG && type != MD_SPAN_EM) return;
    face_ = !enters ? Phrase::Face::Plain : code ? Phrase::Face::Code : Phrase::Face::Strong;
  }

  void text(MD_TEXTTYPE type, std::string_view what) {
    if (in_block_) {
      // Keep positions in the text instead of copies. Line ends are there already.
      const std::string_view whole = out.whole;
      if (std::less<>()(what.data(), whole.data()) ||
          !std::less<>()(what.data(), whole.data() + whole.size()))
        return;
      out.sections.back().blocks.back().push_back(
          {static_cast<std::size_t>(what.data() - whole.data()), what.size()});
      return;
    }
    const bool is_line_end = type == MD_TEXT_SOFTBR || type == MD_TEXT_BR;
    if (is_line_end) what = " ";
    if (type == MD_TEXT_ENTITY) what = character_of(what);
    auto& phrases = paragraph_.phrases;
    // Chinese and Japanese have no spaces, so the end of a line in the file must not become one.
    if (std::exchange(after_ideographic_line_, is_line_end && base::is_ideographic(last_code_)) &&
        base::is_ideographic(base::character_at(what, 0).code) && !phrases.empty())
      phrases.back().text.pop_back();
    last_code_ = base::code_before(what, what.size());
    if (phrases.empty() || phrases.back().face != face_) phrases.push_back({{}, face_});
    phrases.back().text += what;
  }

  LessonText out;

 private:
  // The entities that people use. md4c passes them on unchanged.
  static std::string_view character_of(std::string_view entity) {
    static constexpr std::array<std::pair<std::string_view, std::string_view>, 5> kKnown{
        {{"&amp;", "&"}, {"&lt;", "<"}, {"&gt;", ">"}, {"&quot;", "\""}, {"&nbsp;", " "}}};
    for (const auto& [name, character] : kKnown) {
      if (name == entity) return character;
    }
    return entity;
  }
  void begin(bool item) {
    end();
    paragraph_.item = item;
  }
  void end() {
    if (!paragraph_.phrases.empty())
      (out.sections.empty() ? out.text : out.sections.back().text).push_back(std::move(paragraph_));
    paragraph_ = {};
  }

  Paragraph paragraph_;
  Phrase::Face face_ = Phrase::Face::Plain;
  unsigned level_ = 0;
  bool in_block_ = false;
  char32_t last_code_ = 0;  // last character of the text so far
  bool after_ideographic_line_ =
      false;  // the text so far ends with an ideograph and the space for a line end
};

LessonBuilder& builder(void* data) { return *static_cast<LessonBuilder*>(data); }

}  // namespace

bool is_lesson(std::string_view bytes) {
  const auto given = json::GivenText::whole("", bytes, kMaxLessonBytes);
  return given && (given->text().find("```raftarium") != std::string::npos ||
                   given->text().find("~~~raftarium") != std::string::npos);
}

std::string LessonText::only(const Block& block) const {
  std::string all = whole;
  for (char& c : all) {
    if (c != '\n' && c != '\r') c = ' ';
  }
  for (const Piece& piece : block) all.replace(piece.from, piece.size, whole, piece.from, piece.size);
  return all;
}

base::Result<LessonText> read_lesson_text(const std::string& file, std::string_view markdown) {
  auto given = json::GivenText::whole(file, markdown, kMaxLessonBytes);
  if (!given) return given.error();
  LessonBuilder all(given->text());
  const std::string& text = all.out.whole;
  MD_PARSER parser{};
  parser.flags = MD_FLAG_NOHTML | MD_FLAG_NOINDENTEDCODEBLOCKS;
  parser.enter_block = [](MD_BLOCKTYPE type, void* detail, void* data) {
    return builder(data).enter(type, detail), 0;
  };
  parser.leave_block = [](MD_BLOCKTYPE type, void*, void* data) { return builder(data).leave(type), 0; };
  parser.enter_span = [](MD_SPANTYPE type, void*, void* data) { return builder(data).span(type, true), 0; };
  parser.leave_span = [](MD_SPANTYPE type, void*, void* data) {
    return builder(data).span(type, false), 0;
  };
  parser.text = [](MD_TEXTTYPE type, const MD_CHAR* what, MD_SIZE size, void* data) {
    return builder(data).text(type, {what, size}), 0;
  };
  if (md_parse(text.data(), static_cast<MD_SIZE>(text.size()), &parser, &all) != 0)
    return base::Error{file + ": this Markdown cannot be read"};
  return std::move(all.out);
}

}  // namespace raftarium::lab

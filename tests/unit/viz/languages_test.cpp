// Texts in Chinese, Japanese, Korean and other scripts that the built-in fonts lack.

#include <utility>

#include "screen.h"
#include "support/test.h"
#include "text_faults.h"
#include "viz/drawing/system_font.h"

namespace raftarium::viz {
namespace {

std::string repeated_text(std::string_view text, int times) {
  std::string all;
  for (int i = 0; i < times; ++i) all += text;
  return all;
}

// Stands in for a system whose only font has the ideographs, as filled squares.
struct SquareFont {
  SquareFont() {
    use_system_fonts([](char32_t code, float em_px, bool bold) -> std::optional<GlyphImage> {
      if (code < 0x4E00 || code > 0x9FFF) return std::nullopt;
      const int side = static_cast<int>(em_px) - (bold ? 0 : 2);
      const auto pixels = static_cast<std::size_t>(side) * static_cast<std::size_t>(side);
      return GlyphImage{em_px, 0, -side, side, side, std::vector<std::uint8_t>(pixels, 255)};
    });
  }
  ~SquareFont() { use_system_fonts(nullptr); }
};

// The lines of a lesson's card that contain `sign`.
std::vector<std::string> lines_of_card(const std::string& text, const std::string& sign) {
  Screen screen;
  const std::string lesson = "# 课\n\n## 一\n\n" + text +
                             "\n\n```raftarium\n{ \"open\": \"first_steps\", \"button\": \"走\" }\n```\n";
  REQUIRE(screen.app().open_text("课.md", lesson).ok());
  screen.draw(30);
  const std::vector<NotedText> texts = screen.written();
  for (const std::string& fault : text_faults(texts)) EXPECT_MESSAGE(false, fault);
  std::vector<std::string> lines;
  float y = 0;
  for (const NotedText& piece : texts) {
    if (std::exchange(y, piece.at.y) != piece.at.y || lines.empty()) lines.emplace_back();
    lines.back() += piece.text;
  }
  std::erase_if(lines, [&](const std::string& line) { return !line.contains(sign); });
  return lines;
}

TEST_SUITE("languages") {
  TEST_CASE(
      "a missing character comes from the system, in the font's weight and for the screen's density") {
    const SquareFont system;
    const Screen screen;
    const auto& fonts = ImGui::GetIO().Fonts->Fonts;
    for (int i = 0; i < fonts.Size; ++i) {
      CAPTURE(i);
      ImFontBaked& baked = *fonts[i]->GetFontBaked(24, 2);  // 20 px to the em
      const ImFontGlyph glyph = *baked.FindGlyph(U'中');
      EXPECT(glyph.AdvanceX == 20);
      EXPECT(glyph.X1 - glyph.X0 == (i == 2 ? 20 : 19));
      EXPECT(glyph.Y1 == baked.Ascent);
      const ImFontGlyph box = *baked.FindGlyph(U'□');
      const ImFontGlyph missing = *baked.FindGlyph(U'리');
      EXPECT(missing.X1 - missing.X0 == box.X1 - box.X0);
      EXPECT(missing.AdvanceX == 20);
    }
    EXPECT(fonts[0]->GetFontBaked(242)->GetCharAdvance(U'中') ==
           200);  // this size is measured without drawing
  }

  TEST_CASE("a wrapped text breaks between ideographs, and keeps punctuation with its word") {
    const SquareFont system;
    const Screen screen;
    const Pen pen{ImGui::GetIO().Fonts->Fonts[0], 12, 0};  // 10 px to the em
    EXPECT(fitted_lines(pen, "一二三四五六", 45, 9) == "一二三四\n五六");
    EXPECT(fitted_lines(pen, "一二三四。五", 45, 9) == "一二三\n四。五");
    EXPECT(fitted_lines(pen, "一二三（四）", 45, 9) == "一二三\n（四）");
    EXPECT(fitted_lines(pen, "S1 一二三四", 45, 9) == "S1 一二三\n四");
    EXPECT(fitted_lines(pen, "리더를 선출", 45, 9) == "리더를\n선출");
    EXPECT(fitted_lines(pen, "一二", 1, 2) == "一\n…");
    EXPECT(fitted(pen, "一二三四五六", 45) == "一二三…");
  }

  TEST_CASE("a lesson without spaces stays on its card") {
    const SquareFont system;
    for (int shift = 0; shift < 7; ++shift) {
      const std::string text = repeated_text("台", shift) + repeated_text("选出**领导**，（者）", 12);
      const std::vector<std::string> lines = lines_of_card(text, "领");
      EXPECT(lines.size() >= 4);
      for (const std::string& line : lines) {
        CAPTURE(line);
        EXPECT_FALSE((line.starts_with("，") || line.starts_with("）") || line.ends_with("（")));
      }
    }
    EXPECT(lines_of_card(repeated_text("리더", 30), "리").size() >= 3);
  }

  TEST_CASE("a typed name keeps characters beyond U+FFFF, and is cut between characters") {
    Screen screen;
    REQUIRE(screen.app().open("first_election").ok());
    screen.draw(3);
    screen.key(ImGuiKey_B);
    screen.click("branch.rename.0");
    screen.type("𠮷" + repeated_text("田", 61));
    screen.key(ImGuiKey_Enter);
    EXPECT(screen.frame().branches[0].name == "𠮷" + repeated_text("田", 59));
  }
}

}  // namespace
}  // namespace raftarium::viz

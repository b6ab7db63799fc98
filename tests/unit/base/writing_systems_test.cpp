#include "base/writing_systems.h"

#include <string>

#include "support/test.h"

namespace raftarium::base {
namespace {

std::string with_breaks(std::string_view text) {
  std::string marked;
  for (std::size_t at = 0; at <= text.size(); ++at) {
    if (breaks_without_space(text, at)) marked += '|';
    marked += text.substr(at, 1);
  }
  return marked;
}

TEST_CASE("A line may break beside an ideograph, but not inside brackets or before punctuation") {
  EXPECT(with_breaks("领导者，任期。") == "领|导|者，|任|期。");
  EXPECT(with_breaks("叫做“任期”（term）的") == "叫|做|“任|期”|（term）|的");
  EXPECT(with_breaks("用Raft的S1,S2") == "用|Raft|的|S1,S2");
  EXPECT(with_breaks("「リーダー」をチェック") == "「リー|ダー」|を|チェッ|ク");
  EXPECT(with_breaks("𠮷田") == "𠮷|田");
}

TEST_CASE("Other texts break only at their spaces") {
  for (const char* text : {"", "00000001.wal", "리더를 선출합니다", "выборы", "一 二\n三", "\xe4\xb8"})
    EXPECT(with_breaks(text) == text);
}

TEST_CASE("Scripts that need shaping or run right to left have names") {
  EXPECT(complex_script(U'ق') == "Arabic");
  EXPECT(complex_script(U'ב') == "Hebrew");
  EXPECT(complex_script(U'न') == "Devanagari");
  EXPECT(complex_script(U'ก') == "Thai");
  for (const char32_t code : std::u32string_view(U"aầжλ中リ리\ufeff")) EXPECT(complex_script(code).empty());
}

}  // namespace
}  // namespace raftarium::base

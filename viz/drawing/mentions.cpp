#include "viz/drawing/mentions.h"

#include <algorithm>
#include <charconv>

namespace raftarium::viz {
namespace {

bool is_word_byte(char c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

struct Numeral {
  std::uint64_t value = 0;  // 0 if there is none
  std::size_t size = 0;
};

// The whole number that `text` begins with. "5th" and "1.5" are none.
Numeral numeral_at_start(std::string_view text) {
  Numeral numeral;
  const char* end = std::from_chars(text.data(), text.data() + text.size(), numeral.value).ptr;
  numeral.size = static_cast<std::size_t>(end - text.data());
  const std::string_view rest = text.substr(numeral.size);
  const bool has_fraction = rest.size() > 1 && rest[0] == '.' && rest[1] >= '0' && rest[1] <= '9';
  return has_fraction || (!rest.empty() && is_word_byte(rest[0])) ? Numeral() : numeral;
}

// Figure 7 has a server called "a". Unlike the article, it is followed by punctuation, a verb or a connective.
bool begins_with_article(std::string_view text) {
  constexpr std::string_view kAfterNames[] = {
      "and",  "or",   "but",     "to",    "in",     "on",      "at",      "by",  "of",     "for",   "from",
      "with", "that", "through", "after", "before", "because", "again",   "can", "cannot", "could", "may",
      "must", "will", "would",   "had",   "did",    "voted",   "already", "now", "still"};
  if (!text.starts_with("a ") && !text.starts_with("A ")) return false;
  text.remove_prefix(2);
  const auto length = std::ranges::find_if_not(text, is_word_byte) - text.begin();
  const std::string_view next = text.substr(0, static_cast<std::size_t>(length));
  const bool is_verb = next.ends_with('s') && !next.ends_with("ss") && !next.ends_with("us");
  return !next.empty() && !is_verb && !std::ranges::contains(kAfterNames, next);
}

// These return the end of what they have found at `at`, or `at` itself.
std::size_t add_server_mention(std::string_view text, std::size_t at, const sim::Names& names,
                               std::size_t servers, Passing<Mention>& found) {
  const std::string_view rest = text.substr(at);
  if (begins_with_article(rest)) return at;
  Numeral name{0, names.length_at_start(rest)};
  if (name.size > 0) {
    const auto given = names.given();
    const auto place = std::ranges::find(given, rest.substr(0, name.size));
    name.value = static_cast<std::uint64_t>(place - given.begin()) + 1;
  } else if (rest[0] == 'S') {
    name = numeral_at_start(rest.substr(1));
    ++name.size;
  }
  if (name.value == 0 || name.value > servers) return at;
  found.push_back({at, name.size, {raft::NodeId(name.value)}});
  return at + name.size;
}

std::size_t add_entry_mentions(std::string_view text, std::size_t at, Passing<Mention>& found) {
  // Adds the number that follows one of the words at `at`, and moves on.
  const auto take = [&](std::initializer_list<std::string_view> words, bool with_word) {
    for (const std::string_view word : words) {
      if (!text.substr(at).starts_with(word)) continue;
      const Numeral index = numeral_at_start(text.substr(at + word.size()));
      if (index.value == 0) continue;
      const std::size_t from = with_word ? at : at + word.size();
      at += word.size() + index.size;
      found.push_back({from, at - from, {{}, raft::Index(index.value)}});
      return true;
    }
    return false;
  };
  if (take({"entry ", "Entry ", "index ", "Index "}, true)) return at;
  bool goes_on = take({"entries ", "Entries ", "indexes ", "Indexes "}, true);
  while (goes_on) goes_on = take({", ", " and ", " to ", " through ", "–", " … "}, false);
  return at;
}

}  // namespace

Passing<Mention> mentions_in(std::string_view text, const sim::Names& names, std::size_t servers) {
  Passing<Mention> found;
  for (std::size_t at = 0; at < text.size();) {
    std::size_t end = at;
    if (at == 0 || !is_word_byte(text[at - 1])) {
      end = add_server_mention(text, at, names, servers, found);
      if (end == at) end = add_entry_mentions(text, at, found);
    }
    at = std::max(end, at + 1);
  }
  return found;
}

Rect place_of(const Mention& mention, const Pen& pen, Vec2 top_left, float width, std::string_view text) {
  const Rect whole = place_in_wrapped(pen, top_left, width, text, mention.at, mention.size);
  const std::string_view words = text.substr(mention.at, mention.size);
  const std::size_t space = words.find(' ');
  if (space == std::string_view::npos || whole.w + 1 >= text_width(pen, words)) return whole;
  return place_in_wrapped(pen, top_left, width, text, mention.at + space + 1, mention.size - space - 1);
}

void draw_mention(Ui& ui, const Rect& words, const Mentioned& what) {
  constexpr float kFingerSlack = 8;  // px around a chip that a tap may hit
  Pointing& pointing = ui.kept<Pointing>();
  const Theme& theme = ui.theme();
  const Rect chip = words.inset(-1, 0.5F);
  const float slack = ui.narrow() ? kFingerSlack : 1;
  const Vec2 pointer = vec(ImGui::GetIO().MousePos);
  const Rect reach = chip.inset(-slack, -slack);
  // A direct hit wins over a neighbour's slack.
  if (ImGui::IsMouseHoveringRect(im(reach.min()), im(reach.max())) &&
      ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem) &&
      (pointing.pointed == Mentioned{} || chip.contains(pointer))) {
    pointing.pointed = what;
    const bool is_click = ImGui::IsMouseReleased(ImGuiMouseButton_Left) &&
                          reach.contains(vec(ImGui::GetIO().MouseClickedPos[ImGuiMouseButton_Left]));
    if (is_click) pointing.clicked = what;
  }
  const bool is_server = what.server != raft::kNone;
  const bool is_lit = is_server ? what.server == pointing.lit.server : what.entry == pointing.lit.entry;
  if (is_lit) {
    fill(ui.list(), chip, ink(theme.accent, 0.22F), 4);
    fill(ui.list(), {chip.x, chip.bottom() - 1, chip.w, 2}, ink(theme.accent), 1);
  }
  ui.region(is_server ? "mention.server." + digits(what.server.value())
                      : "mention.entry." + digits(what.entry.value()),
            chip);
}

void draw_card_mention(Ui& ui, const Rect& words, const Mentioned& what) {
  draw_mention(ui, words, what);
  Pointing& pointing = ui.kept<Pointing>();
  if (pointing.count++ != pointing.current || !pointing.keys.focused) return;
  pointing.pointed = what;
  if (pointing.keys.entered) pointing.clicked = what;
  ui.mark(pointing.keys, words);
}

void draw_card_mentions(Ui& ui, const Pen& pen, Vec2 top_left, float width, std::string_view text) {
  for (const Mention& mention : ui.kept<Pointing>().find(text))
    draw_card_mention(ui, place_of(mention, pen, top_left, width, text), mention.what);
}

}  // namespace raftarium::viz

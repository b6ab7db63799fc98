#include "tables/reader/words.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "tables/table.h"

namespace raftarium::tables::reader {

namespace {

// In lower case, without blanks and underscores.
constexpr std::pair<Meaning, std::string_view> kVocabulary[] = {
    {Meaning::Server, " server servers serverid node nodes nodeid peer replica member id name "},
    {Meaning::Role, " leader follower followers candidate "},
    {Meaning::Log, " log logs entries terms logentries logterms logcontents rf.log "},
    {Meaning::Term,
     " term currentterm curterm currterm rf.currentterm cur.term curr.term term# latesttermseen"
     " current.term epoch currentepoch "},
    {Meaning::Index, " index indexes indices idx logindex # slot entry logentry position pos "},
    {Meaning::Command, " command commands cmd op "},
    {Meaning::Variable,
     " commit committed commitindex commitidx applied lastapplied nextindex matchindex votedfor vote votes"
     " lastindex lastterm lastlogindex lastlogterm length loglength logsize len"
     " role state status leaderid currentleader "},
    {Meaning::Caption,
     " total sum max min average page figure table question exercise problem majority quorum"
     " quiz exam lecture slide "},
    {Meaning::Crashed, " crashed crash down dead offline failed stopped killed † "},
    {Meaning::Empty, " empty none emptylog noentries "},
    {Meaning::Gap, " nan null nil n/a na . · "},
    {Meaning::Filler, " current for in of at is has now the "}};

}  // namespace

Meaning meaning_of(std::string_view words) {
  if (words.empty() || is_digit(words[0])) return Meaning::None;
  if (consists_of(words, "_-")) return Meaning::Gap;
  std::string key = lower_case(words.substr(0, words.find('(')));
  std::erase_if(key, [](char c) { return c == ' ' || c == '_' || c == ':'; });
  if (key == "term" && lower_case(words).contains("last")) key = "lastterm";  // "term (last entry)"
  key = ' ' + key + ' ';
  for (const auto& [meaning, known] : kVocabulary) {
    if (known.contains(key)) return meaning;
  }
  return Meaning::None;
}

bool means(std::string_view words, std::initializer_list<Meaning> any) {
  return std::ranges::contains(any, meaning_of(words));
}

bool is_among(std::string_view words, std::string_view word) {
  return words.contains(' ' + lower_case(word) + ' ');
}

bool mentions(std::string_view text, std::string_view words) {
  for (std::size_t begin = 0, end = 1; begin < text.size(); begin = end++) {
    if (!is_letter(text[begin])) continue;
    const auto is_capital = [&](std::size_t at) { return text[at] >= 'A' && text[at] <= 'Z'; };
    while (end < text.size() && is_letter(text[end]) && (!is_capital(end) || is_capital(end - 1))) ++end;
    if (is_among(words, text.substr(begin, end - begin))) return true;
  }
  return false;
}

bool has_other_role(std::string_view text, std::string_view role) {
  return mentions(text, lower_case(role) == "leader" ? " follower followers candidate " : " leader ");
}

bool names_progress(std::string_view word) {
  const std::string lower = lower_case(word);
  return lower.starts_with("next") || lower.starts_with("match");
}

bool tells_snapshot(const std::string& field) {
  std::string key = lower_case(field);
  std::erase_if(key, [](char c) { return c == ' ' || c == '_'; });
  const auto has = [&](const char* part) { return key.contains(part); };
  const std::size_t digit = key.find_first_of("123456789");
  return (has("snap") || has("lastinclude") || has("compacted")) && digit != std::string::npos &&
         !key.substr(0, digit).ends_with('-');
}

bool resembles_server(std::string_view word) {
  constexpr std::string_view kRoots[] = {"serv",   "nod",    "noeud",  "nœud", "knoten", "repli",
                                         "répli",  "Сервер", "сервер", "Узел", "узел",   "节点",
                                         "服务器", "ノード", "サーバ", "노드", "서버"};
  const std::string lower = lower_case(word);
  return std::ranges::any_of(kRoots, [&](std::string_view root) { return lower.starts_with(root); });
}

bool Token::is_number() const { return is_word() && number_in(text); }
bool Token::is_term() const { return is_word() && term_in(text); }
bool Token::is_name() const {
  if (!is_word() || !is_letter(text[0]) || meaning == Meaning::Gap) return false;
  // "T3" is a term, also with a sign beside its number.
  const bool is_like_term =
      (text[0] == 'T' || text[0] == 't') && text.size() > 1 && !has_letter(text.substr(1));
  return !is_like_term && (meaning == Meaning::Crashed || !is_symbol(text));
}

Tokens::Tokens(std::string_view text) : text_(text) {
  constexpr std::string_view kBetween = " \t,|\"";
  for (std::size_t at = text.find_first_not_of(kBetween); at < text.size();
       at = text.find_first_not_of(kBetween, all_.back().end)) {
    Token token{.kind = Token::Kind::Word,
                .is_glued = !all_.empty() && all_.back().end == at,
                .begin = at,
                .end = at + 1};
    for (std::size_t before = all_.empty() ? 0 : all_.back().end; before < at; ++before)
      token.separators += text[before] == ',' || text[before] == '|' ? 1 : 0;
    const char c = text[at];
    if (const std::size_t close = closing_bracket(text, at); close != std::string_view::npos) {
      token.kind = Token::Kind::Group;
      token.bracket = c;
      token.end = close + 1;
      token.text = base::trimmed(text.substr(at + 1, close - at - 1));
    } else if (c == ':' || c == ')' || c == '=') {
      token.kind = c == '=' ? Token::Kind::Equals : Token::Kind::Colon;
    } else {
      if (c != '@') token.end = std::min(text.find_first_of(" \t,|\":=@()[{<", at + 1), text.size());
      token.text = text.substr(at, token.end - at);
      token.meaning = meaning_of(token.text);
    }
    all_.push_back(std::move(token));
  }
  all_.emplace_back();
}

std::string Tokens::text(std::size_t first, std::size_t last) const {
  last = std::min(last, size());
  return first < last ? text_.substr(all_[first].begin, all_[last - 1].end - all_[first].begin) : "";
}

std::size_t closing_bracket(std::string_view text, std::size_t open) {
  const std::size_t kind = kOpeningBrackets.find(text[open]);
  std::size_t depth = 0;
  for (std::size_t at = open; kind != std::string_view::npos && at < text.size(); ++at) {
    if (text[at] == text[open]) ++depth;
    if (text[at] == kClosingBrackets[kind] && --depth == 0) return at;
  }
  return std::string_view::npos;
}

std::vector<std::string> cut_at(std::string_view text, char separator) {
  std::vector<std::string> parts;
  const std::size_t digit = text.find_first_of(kDigits);
  const std::size_t end = std::min({text.find(" # ", digit), text.find(" //", digit), text.size()});
  std::size_t begin = 0;
  for (std::size_t at = 0; at < (separator == ',' ? end : text.size()); ++at) {
    const std::size_t close = text[at] == '"' ? text.find('"', at + 1) : closing_bracket(text, at);
    if (close != std::string_view::npos) {
      at = close;
    } else if (text[at] == separator) {
      parts.emplace_back(base::trimmed(text.substr(begin, at - begin)));
      begin = at + 1;
    }
  }
  parts.emplace_back(base::trimmed(text.substr(begin)));
  return parts;
}

std::string joined(const std::vector<std::string>& parts, std::string_view between) {
  std::string text;
  for (const std::string& part : parts) {
    if (!text.empty() && !part.empty()) text += between;
    text += part;
  }
  return text;
}

bool is_digit(char c) { return c >= '0' && c <= '9'; }
bool is_letter(char c) {
  return ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') || static_cast<unsigned char>(c) >= 0x80;
}

bool is_symbol(std::string_view word) {
  const char32_t code = base::character_at(word, 0).code;
  const bool is_circled = code >= 0x2460 && code <= 0x24FF;  // a letter or number, which may be a name
  return (code >= 0xA1 && code <= 0xBF) || code == 0xD7 || code == 0x336 ||
         (code >= 0x2000 && code <= 0x2BFF && !is_circled) || (code >= 0xE000 && code <= 0xF8FF) ||
         code == 0xFE0F || (code >= 0x1F000 && code <= 0x1FFFF);
}

bool has_letter(std::string_view text) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (is_letter(text[at]) && base::character_at(text, at).bytes > 0 && !is_symbol(text.substr(at)))
      return true;
  }
  return false;
}

bool has_word(std::string_view text) {
  for (std::size_t begin = 0, end = 0; begin < text.size(); begin = ++end) {
    while (end < text.size() && is_letter(text[end])) ++end;
    const std::string_view word = text.substr(begin, end - begin);
    if (word.size() > 2 && has_letter(word.substr(1)) &&
        means(word, {Meaning::None, Meaning::Variable, Meaning::Caption}))
      return true;
  }
  return false;
}

bool has_any(std::string_view text, std::string_view characters) {
  return text.find_first_of(characters) != std::string_view::npos;
}

bool consists_of(std::string_view text, std::string_view characters) {
  return text.find_first_not_of(characters) == std::string_view::npos;
}

std::string lower_case(std::string_view text) {
  std::string lower(text);
  for (char& c : lower) {
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  }
  return lower;
}

std::string_view stem_of(std::string_view text) {
  return text.substr(0, text.find_last_not_of(kDigits) + 1);
}

std::optional<std::uint64_t> number_in(std::string_view word) {
  if (word.ends_with(".0") || word.ends_with(".00")) word = word.substr(0, word.rfind('.'));
  if (word.empty() || !consists_of(word, kDigits)) return std::nullopt;
  std::uint64_t number = 0;
  for (const char c : word)
    number = std::min(10 * number + static_cast<std::uint64_t>(c - '0'), kMaxTerm + 1);
  return number;
}

std::optional<std::uint64_t> term_in(std::string_view word) {
  return number_in(word.substr(word.starts_with('T') || word.starts_with('t') ? 1 : 0));
}

std::string as_marked_terms(const std::string& list) {
  const Tokens tokens(list);
  std::string marked;
  for (std::size_t at = 0; at < tokens.size(); ++at) {
    const std::string_view stem = stem_of(tokens[at].text);
    if (lower_case(stem) != "term" || tokens[at].separators > (at == 0 ? 0U : 1U)) return {};
    std::string number = tokens[at].text.substr(stem.size());
    if (number.empty()) number = tokens[++at].text;
    if (!number_in(number)) return {};
    marked += (marked.empty() ? "T" : " T") + number;
  }
  return marked;
}

bool has_bare_pairs(const std::string& text) {
  const auto is_pair = [](const std::string& word) {
    const Texts halves = cut_at(base::trimmed(word, "[]{}|,"), ',');
    return halves.size() == 2 && term_in(halves[0]) && term_in(halves[1]);
  };
  const Texts words = base::words_in(text);
  return std::ranges::adjacent_find(words, [&](const std::string& a, const std::string& b) {
           return is_pair(a) && is_pair(b) && !has_any(a, "]}") && !a.ends_with('|') && is_digit(b[0]);
         }) != words.end();
}

bool is_time_stamp(std::string_view word) {
  word = base::trimmed(word, "[]");
  if (word.size() < 8 || !consists_of(word, "0123456789:/-.,TZ+")) return false;
  return (word[2] == ':' && word[5] == ':') ||
         (number_in(word.substr(0, 4)) && word[4] == word[7] && has_any(word.substr(4, 1), "/-"));
}

bool counts_up(const std::vector<std::uint64_t>& numbers) {
  return std::ranges::adjacent_find(numbers, [](auto a, auto b) { return b != a + 1; }) == numbers.end();
}

}  // namespace raftarium::tables::reader

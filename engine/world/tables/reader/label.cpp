#include "tables/reader/label.h"

#include <algorithm>

#include "base/encoding.h"

namespace raftarium::tables::reader {

namespace {

bool is_one_letter(std::string_view word) {
  return !word.empty() && is_letter(word[0]) && base::character_at(word, 0).bytes == word.size();
}

bool can_be_in_label(const Token& token) {
  return token.is_name() && token.meaning != Meaning::Term && token.meaning != Meaning::Crashed &&
         token.meaning != Meaning::Empty;
}

void name_label(std::vector<std::string> words, Label& label) {
  label.meaning = meaning_of(joined(words, ""));
  const bool is_bare_number = words.size() == 1 && is_digit(words[0][0]);
  for (std::string& word : words) {
    if (word.size() > 4 && (word.ends_with(".log") || word.ends_with("_log"))) word.resize(word.size() - 4);
    if (word.size() > 1 && word.ends_with('.')) word.pop_back();
    label.has_role = label.has_role || meaning_of(word) == Meaning::Role;
  }
  const auto erase = [&](Meaning meaning) {
    std::erase_if(words, [&](const auto& word) { return meaning_of(word) == meaning; });
  };
  if (words.size() > 1) erase(Meaning::Filler);
  erase(Meaning::Log);
  if (words.size() == 1 || (!words.empty() && meaning_of(words.back()) != Meaning::Server))
    erase(Meaning::Server);
  if (words.size() > 1 && meaning_of(words.back()) == Meaning::Role && has_any(words[0], kDigits))
    label.remarks.push_back(words.back());
  if (words.size() > 1 || (words.size() == 1 && lower_case(words[0]).starts_with("follower")))
    erase(Meaning::Role);
  label.words = words.size();
  if (words.empty()) return;
  std::string& name = label.name = joined(words, "_");
  const std::string stem = lower_case(stem_of(name));
  if (stem.size() < name.size()) {
    const bool is_default = stem.empty() || stem == "s" || stem == "s_" || stem == "server" || stem == "#";
    if (is_default) name = 'S' + name.substr(stem.size());
    label.series = is_bare_number ? "1" : is_default ? kUsualSeries : stem + '1';
  } else if (const std::size_t last = name.find_last_of("_-") + 1; is_one_letter(name.substr(last))) {
    label.series = name.substr(0, last) + (name.back() >= 'A' && name.back() <= 'Z' ? 'A' : 'a');
  }
}

class LabelReader {
 public:
  LabelReader(const Tokens& tokens, const LabelClues& clues) : tokens_(tokens), clues_(clues) {}

  Label read() {
    take_beginning();
    while (take_next()) ++at_;
    take_remark();
    if (at_ > 0 && tokens_[at_].is_mark()) label_.mark = tokens_[at_++].is_colon() ? ':' : '=';
    label_.tokens = at_;
    name_label(words_, label_);
    return label_;
  }

 private:
  void take_beginning() {
    const Token& first = tokens_[0];
    // Any word with a colon is a label, also "T1:" and "10.0.0.1:2380:".
    std::size_t end = 1;
    while (tokens_[end].is_glued && (tokens_[end].is_word() || tokens_[end].is_colon())) ++end;
    if (first.is_word() && first.meaning != Meaning::Term && tokens_[end - 1].is_colon() &&
        !has_any(tokens_.text(0, end), "@")) {
      take(tokens_.text(0, end - 1), end - 1);
    } else if (first.meaning == Meaning::Server && tokens_[1].is_mark() && tokens_[2].is_word() &&
               clues_.has_list) {
      take(first.text, 1);
    } else if (first.is_term() && (clues_.is_numbered || (tokens_[1].is_colon() && !tokens_[2].is_glued))) {
      take(first.is_number() ? std::to_string(*number_in(first.text)) : first.text, 1);
    } else if (first.is_word() && ((first.text.ends_with('.') && number_in(first.text + '0')) ||
                                   (first.text[0] == '#' && number_in(first.text.substr(1))))) {
      // In "1. S1: 1 1", the number is only that of a list.
      at_ = 1;
      if (!tokens_[1].is_name() || !(tokens_[2].is_mark() || tokens_[2].is_term() || tokens_[3].is_mark()))
        take(first.text, 1);
    } else if (first.is_group() && is_bracketed_name()) {
      for (const Token& token : Tokens(first.text)) take(token.text, 1);
      label_.mark = ')';
    }
    // "id: 1, log: [1, 1]"
    if (at_ == 1 && first.meaning == Meaning::Server && tokens_[2].is_word() && clues_.has_list) {
      take(tokens_[2].text, 3);
      label_.mark = ':';
    }
  }

  // "S1 old leader:"
  void take_remark() {
    std::size_t end = at_;
    while (can_be_in_label(tokens_[end]) && tokens_[end].meaning != Meaning::Variable &&
           !has_any(tokens_[end].text, kDigits))
      ++end;
    if (at_ == 0 || end == at_ || !tokens_[end].is_colon() || tokens_[end + 1].is_glued ||
        (clues_.has_list && !tokens_[end + 1].is_group()))
      return;
    label_.remarks.push_back(tokens_.text(at_, end));
    at_ = end;
  }

  bool is_bracketed_name() const {
    const Tokens inner(tokens_[0].text);
    if (inner.size() == 1 && inner[0].is_number())
      return tokens_[1].is_mark() || tokens_[1].is_term() || tokens_[1].meaning == Meaning::Log ||
             tokens_[1].meaning == Meaning::Term;
    return can_be_in_label(inner[0]) && (inner.size() == 1 || (inner.size() == 2 && inner[1].is_word() &&
                                                               tokens_[0].bracket != clues_.entry_bracket));
  }

  void take(const std::string& word, std::size_t next) {
    words_.push_back(word);
    at_ = next;
  }

  bool is_complete() const {
    return label_.mark != 0 ||
           std::ranges::any_of(words_, [](const auto& word) { return has_any(word, kDigits); });
  }

  // "Follower 1: 1 3" against "Follower 1 3"
  bool number_is_in_label() const {
    if (words_.empty() || is_complete()) return false;
    const std::size_t next = at_ + (tokens_[at_ + 1].bracket == '(' ? 2 : 1);
    const bool ends_label = tokens_[next].is_colon() && !tokens_[next + 1].is_glued;
    return ends_label || clues_.is_numbered || (clues_.is_whole_cell && next >= tokens_.size()) ||
           tokens_[next].meaning == Meaning::Log || meaning_of(words_.back()) == Meaning::Server ||
           (clues_.has_list && meaning_of(words_.back()) == Meaning::Role);
  }

  bool take_group(const Token& group) {
    const Tokens inner(group.text);
    const Token& next = tokens_[at_ + 1];
    if (words_.empty()) return false;
    const bool is_id = inner[0].is_number() ? group.is_glued && (next.is_mark() || next.is_name())
                                            : inner[0].is_name() && group.text.size() <= 2 &&
                                                  meaning_of(words_.back()) != Meaning::None;
    // In "Leader [X]", the brackets may be those of the log or of an entry.
    const bool may_be_log = (group.bracket == '[' || group.bracket == clues_.entry_bracket) &&
                            !group.is_glued && !next.is_mark() && !clues_.is_whole_cell;
    if (inner.size() == 1 && is_id && !may_be_log && !is_complete()) {
      words_.push_back(inner[0].text);
      return true;
    }
    if (!next.is_colon()) return false;
    label_.remarks.push_back(group.text);
    return true;
  }

  bool take_next() {
    constexpr std::size_t kMaxWords = 20;
    const Token& token = tokens_[at_];
    if (words_.size() == kMaxWords) return false;
    if (token.is_group()) return take_group(token);
    if (token.is_number() ? !number_is_in_label() : !can_be_in_label(token)) return false;
    if (token.meaning == Meaning::Filler && tokens_[at_ + 1].meaning == Meaning::Term) return false;
    if (!words_.empty() && token.meaning != Meaning::Role && token.meaning != Meaning::Log) {
      const bool is_field =
          token.meaning == Meaning::Variable ||
          (tokens_[at_ + 1].is_equals() && tokens_[at_ + 2].is_glued && tokens_[at_ + 2].is_word());
      if (is_field || is_complete()) return false;
    }
    words_.push_back(token.text);
    return true;
  }

  const Tokens& tokens_;
  const LabelClues& clues_;
  std::size_t at_ = 0;
  std::vector<std::string> words_;
  Label label_;
};

}  // namespace

Label label_of(const Tokens& tokens, const LabelClues& clues) { return LabelReader(tokens, clues).read(); }

}  // namespace raftarium::tables::reader

#include "tables/reader/servers.h"

#include <algorithm>
#include <utility>

#include "base/strings.h"
#include "base/text.h"
#include "tables/reader/signs.h"

namespace raftarium::tables::reader {

namespace {

class ServerFinder {
 public:
  ServerFinder(Sheet& sheet, const Header& header)
      : sheet_(sheet),
        header_(header),
        first_(header.row ? *header.row + 1 : 0),
        parsed_(parse_rows(sheet.rows, header.style)),
        is_used_(parsed_.size()) {
    for (const Ruler& ruler : header.rulers) parsed_[ruler.row] = {.label = {.meaning = Meaning::Index}};
    if (!sheet.is_one_line) attach_command_rows();
    find_core();
  }

  base::Result<std::vector<ServerRow>> find(const Corrections& corrections) {
    // Without any readable log, the likeliest row explains the refusal, not the title.
    for (std::size_t at = first_; core_.empty() && at < parsed_.size(); ++at) {
      if (!parsed_[at].label.series.empty() && !parsed_[at].error.empty() && !is_beside_table(at))
        return sheet_.error(at, parsed_[at].error);
    }
    std::vector<ServerRow> servers;
    for (std::size_t at = 0; at < parsed_.size(); ++at) {
      if (is_used_[at]) continue;
      const TextRow& text = sheet_.rows[at];
      const ParsedRow& row = parsed_[at];
      const Verdict why =
          !corrections.contains(at) ? judge(at) : Verdict(corrections.at(at) ? kServer : "dropped by you");
      if (!why) return why.error();
      if (*why != kServer) {
        ignore(at, *why, corrections.contains(at));
        if (corrections.contains(at) || (row.error.empty() && !row.is_prose() &&
                                         (row.has_log || (row.label.words == 1 && at != header_.row))))
          sheet_.report.ignored.back().id = at;
        continue;
      }
      if (!row.error.empty()) return sheet_.error(at, row.error);
      if (header_.row && sheet_.rows[*header_.row].is_sorted && !text.is_sorted && !row.entries.empty() &&
          !corrections.contains(at))
        return sheet_.error(at, "expected a cell for each column of the header, with the same separator");
      servers.push_back({at, row});
    }
    return servers;
  }

 private:
  using Verdict = base::Result<const char*>;  // why a row is ignored
  static constexpr const char* kServer = nullptr;
  static constexpr const char* kNoLog = "text without a log";
  static constexpr const char* kHeader = "the header";
  static constexpr const char* kSums = "the sums of the columns";
  static constexpr const char* kIndexes = "indexes";
  static constexpr const char* kUnlike = "unlike the servers' rows";

  // The paper's figures have the commands under the terms.
  void attach_command_rows() {
    for (std::size_t at = first_ + 1; at < parsed_.size(); ++at) {
      const Texts commands = assignments_in(sheet_.rows[at]);
      ParsedRow& above = parsed_[at - 1];
      if (commands.empty() || above.label.mark == '=' || above.entries.empty()) continue;
      parsed_[at] = {.label = {.meaning = Meaning::Command}};
      if (commands.size() != above.entries.size()) continue;
      for (std::size_t i = 0; i < commands.size(); ++i) {
        TextEntry& entry = above.entries[i];
        if (!entry.command.empty()) above.remarks.push_back({entry.command});
        entry.command = commands[i];
        entry.bond = TextEntry::Bond::Certain;
      }
      is_used_[at] = true;
    }
  }

  std::string family(std::size_t at) const {
    const Label& label = parsed_[at].label;
    if (!label.exists() || !label.series.empty()) return label.series;
    return label.mark != 0 ? "word:" : "word";
  }

  bool is_beside_table(std::size_t at) const {
    const Label& label = parsed_[at].label;
    return label.meaning == Meaning::Command || label.meaning == Meaning::Index ||
           label.meaning == Meaning::Variable || meaning_of(stem_of(label.name)) == Meaning::Caption;
  }

  // Among free names, "Max" or "Min" may be one.
  bool may_be_name(std::size_t at) const {
    const Label& label = parsed_[at].label;
    return label.meaning == Meaning::Caption && label.name.size() <= 3 && family(at) == family(core_[0]);
  }

  bool is_ruler(std::size_t at) const { return std::ranges::contains(header_.rulers, at, &Ruler::row); }

  void ignore(std::size_t at, const char* reason, bool is_dropped) {
    const ParsedRow& row = parsed_[at];
    const TextRow& text = sheet_.rows[at];
    const std::string_view why = reason;
    const bool is_header = why == kHeader || why == kIndexes;
    // Beside named rows, numbers that count up are clearly indexes.
    const bool is_plain_ruler = !row.label.exists() && !core_.empty() && parsed_[core_[0]].label.exists();
    if (is_header && row.is_log() && row.entries.size() > 1 && !row.entries[0].is_gap() &&
        !row.is_prose() && !is_plain_ruler && !is_beside_table(at) &&
        row.label.meaning != Meaning::Server && !mentions(text.source, " index "))
      sheet_.assume("There is no server's log in " + sheet_.place(at) + ".");
    // Sums that never decrease may be a log by chance.
    const std::vector<std::uint64_t> terms = row.terms();
    const bool is_explained = is_dropped || (why == kSums && !std::ranges::is_sorted(terms));
    // A ditto mark stands for entries.
    const bool has_ditto =
        text.plain.contains(kDitto) && !has_word(Tokens(text.plain).text(row.label.tokens));
    using Place = Discard::Place;
    sheet_.ignore(text.line, text.source, reason,
                  is_explained ? Place::Explained
                  : has_ditto  ? Place::InEntry
                  : is_header  ? Place::Header
                               : Place::Line);
    // What looked like its commands may be the first log: "A = 1" below "Problem 3".
    if (at + 1 < is_used_.size() && is_used_[at + 1])
      sheet_.ignore(sheet_.rows[at + 1].line, sheet_.rows[at + 1].source, reason,
                    is_dropped ? Place::Explained : Place::Line);
  }

  void find_core() {
    Texts families(parsed_.size());
    std::vector<std::size_t> logs;
    for (std::size_t at = first_; at < parsed_.size(); ++at) {
      families[at] = family(at);
      const ParsedRow& row = parsed_[at];
      if ((row.is_log() || row.entries.size() > 1) && !row.is_prose() && !is_beside_table(at))
        logs.push_back(at);
    }
    std::size_t best = 0;
    for (const std::size_t one : logs) {
      std::vector<std::size_t> members;
      std::size_t weight = 0;
      for (const std::size_t at : logs) {
        if (families[at] != families[one]) continue;
        members.push_back(at);
        // A word and a number is the weakest evidence, because titles and footers have that form.
        const std::string& series = parsed_[at].label.series;
        weight += (parsed_[at].entries.size() > 1 ? 3U : 1U) + (series == kUsualSeries ? 9U
                                                                : series.empty()       ? 0U
                                                                                       : 3U);
      }
      if (weight <= best) continue;
      best = weight;
      core_ = std::move(members);
    }
  }

  bool begins_like_another(std::size_t at) const {
    const std::vector<TextEntry>& own = parsed_[at].entries;
    return !own.empty() && std::ranges::any_of(core_, [&](std::size_t other) {
      return other != at && !parsed_[other].entries.empty() &&
             parsed_[other].entries[0].text == own[0].text;
    });
  }

  bool is_sum_of_others(std::size_t at) const {
    std::vector<std::uint64_t> sums;
    for (const std::size_t other : core_) {
      const std::vector<std::uint64_t> terms =
          other < at ? parsed_[other].terms() : std::vector<std::uint64_t>();
      sums.resize(std::max(sums.size(), terms.size()));
      for (std::size_t i = 0; i < terms.size(); ++i) sums[i] += terms[i];
    }
    return sums.size() > 1 && sums == parsed_[at].terms() && !begins_like_another(at);
  }

  Verdict doubted_server(std::size_t at) {
    sheet_.assume("There is a server in " + sheet_.place(at) + ", not a title or a footer.");
    return kServer;
  }

  Verdict judge(std::size_t at) {
    const ParsedRow& row = parsed_[at];
    if (is_ruler(at)) return kIndexes;
    if (at < first_) return at == header_.row ? kHeader : "above the header";
    if (sheet_.is_one_line || core_.empty()) return judge_typed(at);
    const bool has_names = parsed_[core_[0]].label.exists();
    if (sheet_.rows[at].is_blank() && !has_names && has_any(sheet_.rows[at].plain, "|") && at > core_[0])
      return sheet_.error(at, "expected a log, or - for an empty one. If the bars are a frame, remove it");
    if (sheet_.rows[at].is_blank())
      return has_names || at < core_[0] ? Verdict("an empty row") : doubted_server(at);
    if (row.label.meaning == Meaning::Index && row.entries.size() > 1 && !row.is_prose()) {
      if (repeats_indexes(at)) return kIndexes;
      return sheet_.error(at, "expected one header above the logs, with indexes that count up");
    }
    if (header_.row && sheet_.rows[at].cells == sheet_.rows[*header_.row].cells && has_names)
      return kHeader;
    if (may_be_name(at) && row.entries.size() > 1 && begins_like_another(at)) return doubted_server(at);
    if (is_beside_table(at)) return row.has_log ? kUnlike : kNoLog;
    if (at >= core_.back() && row.label.exists() && row.label.series.empty() && !row.label.has_role &&
        is_sum_of_others(at))
      return kSums;
    // A row with a current term in its cell is a server, even if its log cannot be read. Spaces are weaker evidence,
    // because "Quiz 2 of 4" fits too.
    const TextRow& text = sheet_.rows[at];
    if (text.is_sorted && (text.separator != '\t' || has_any(text.source, "\t")) && row.term)
      return family(at) == family(core_[0]) || row.label.has_role ? Verdict(kServer) : doubted_server(at);
    if (family(at) == family(core_[0]))
      return row.label.series.empty() ? judge_alike(at) : judge_in_series(at);
    return judge_stranger(at);
  }

  // A bare word may be a mistyped term. It is a name only if all rows have one.
  Verdict judge_typed(std::size_t at) const {
    const Label& label = parsed_[at].label;
    const bool all_have_labels =
        std::all_of(parsed_.begin() + static_cast<std::ptrdiff_t>(first_), parsed_.end(),
                    [](const ParsedRow& row) { return row.label.exists(); });
    if (label.meaning == Meaning::Variable && !core_.empty()) return kUnlike;
    if (label.exists() && label.name.empty() && !parsed_[at].has_log && core_.empty()) return kNoLog;
    if (label.name.empty() || label.mark != 0 || label.has_role || label.series == kUsualSeries ||
        (all_have_labels && parsed_.size() > 1 && !core_.empty()))
      return kServer;
    return sheet_.error(at, expected(kEntryForms, Tokens(sheet_.rows[at].cells[0]).text(0, label.tokens)));
  }

  bool repeats_indexes(std::size_t at) const {
    const std::vector<std::uint64_t> terms = parsed_[at].terms();
    return terms.size() > 1 && counts_up(terms) &&
           terms[0] == (header_.indexes.empty() ? 1 : header_.indexes[0]);
  }

  Verdict judge_in_series(std::size_t at) const {
    const ParsedRow& row = parsed_[at];
    if (row.has_log) return kServer;
    const bool is_about_another = std::ranges::any_of(
        core_, [&](std::size_t other) { return parsed_[other].label.name == row.label.name; });
    const auto shares_line = [&](std::size_t other) {
      return sheet_.rows[other].line == sheet_.rows[at].line;
    };
    if (is_about_another && row.error.empty() && std::ranges::any_of(core_, shares_line))
      return sheet_.error(at, "expected a log after each name of this line, got none");
    const bool is_sentence = !row.error.empty() &&
                             (row.label.series == "1" || sheet_.rows[at].cells.back().ends_with('?')) &&
                             (at < core_[0] || at > core_.back());
    return is_about_another || is_sentence ? kNoLog : kServer;
  }

  // Among rows with free names, or with none.
  Verdict judge_alike(std::size_t at) {
    const ParsedRow& row = parsed_[at];
    const bool is_inside = at > core_[0] && at < core_.back();
    if (!row.has_log && !row.crashed) {
      if (is_inside && !row.error.empty()) return kServer;
      const bool is_name =
          row.error.empty() && (row.label.words == 1 || (row.label.has_role && row.label.mark != 0));
      return is_name && (at > core_[0] || header_.row) ? doubted_server(at) : Verdict(kNoLog);
    }
    if (row.label.has_role && row.label.words < 2) return kServer;
    if ((row.is_prose() || (!row.error.empty() && row.entries.size() < 2)) && !is_inside &&
        !begins_like_another(at))
      return kNoLog;
    if (core_.size() == 1 || row.entries.empty()) return kServer;
    const bool may_be_page = row.label.exists() && row.entries.size() == 1 && !is_inside;
    const bool may_be_indexes =
        at > core_[0] && !row.label.exists() && row.entries.size() > 2 && repeats_indexes(at);
    const auto is_alike = [&](std::size_t other) {
      return sheet_.rows[other].separator == ' ' && !repeats_indexes(other);
    };
    if (may_be_indexes && sheet_.rows[at].separator == ' ' && std::ranges::none_of(core_, is_alike) &&
        sheet_.rows[core_[0]].separator == '|')
      return kIndexes;
    return may_be_page || may_be_indexes || !begins_like_another(at) ? doubted_server(at)
                                                                     : Verdict(kServer);
  }

  Verdict judge_stranger(std::size_t at) {
    const ParsedRow& row = parsed_[at];
    const Label& usual = parsed_[core_[0]].label;
    if (!row.has_log || (row.is_prose() && !(row.entries.size() > 1 && begins_like_another(at))))
      return kNoLog;
    // Among rows such as "[1][1]", the first box is not a name.
    if (const Token first = Tokens(sheet_.rows[at].plain)[0];
        first.is_group() && !usual.exists() && !row.label.has_role &&
        first.bracket == Tokens(sheet_.rows[core_[0]].plain)[0].bracket)
      return sheet_.error(at, expected(kEntryForms, first.text));
    if ((row.label.has_role && row.label.words < 2) || row.label.series == kUsualSeries)
      return !row.label.has_role || (row.entries.size() == 1 && !begins_like_another(at))
                 ? doubted_server(at)
                 : Verdict(kServer);
    if (!row.error.empty()) return row.entries.size() > 1 && begins_like_another(at) ? kServer : kNoLog;
    if (!row.label.exists()) {
      const TextRow& text = sheet_.rows[at];
      if (header_.row && text.cells[0].empty() && row.entries.size() == 1 &&
          (text.is_sorted || at < core_.back()))
        return sheet_.error(at, "expected each log on one line with its name, got an entry without a name");
      if (core_.size() > 1 && row.entries.size() == 1 && !begins_like_another(at)) return kUnlike;
      if (usual.has_role || core_.size() == 1) return doubted_server(at);
      if (repeats_indexes(at)) return kIndexes;
      const bool is_page = row.entries.size() < 2 || (row.entries.size() == 2 && row.entries[0].is_gap());
      if (is_page || Tokens(sheet_.rows[at].cells[0])[0].is_name()) return kUnlike;
      return sheet_.error(
          at, "expected a name as in the other rows, or indexes that count up, got only numbers");
    }
    // Other punctuation may set apart a second series, such as the choices (a) and (b) below S1 and S2.
    if (!row.label.series.empty() && !usual.series.empty() && row.label.mark != usual.mark) return kUnlike;
    const std::vector<std::uint64_t> terms = row.terms();
    const bool is_like_log = terms.size() > 1 && begins_like_another(at) && std::ranges::is_sorted(terms);
    const bool is_like_name = !row.label.series.empty() && row.label.words == 1 &&
                              row.label.mark == usual.mark && usual.exists() &&
                              (terms.size() > 1 || row.label.name.size() == 1 || begins_like_another(at));
    return is_like_log || is_like_name ? doubted_server(at) : Verdict(kUnlike);
  }

  Sheet& sheet_;
  const Header& header_;
  std::size_t first_;  // the row below the header
  std::vector<ParsedRow> parsed_;
  std::vector<bool> is_used_;      // by row: as the commands of the row above
  std::vector<std::size_t> core_;  // the rows of the largest family that have logs
};

}  // namespace

base::Result<std::vector<ServerRow>> servers_of(Sheet& sheet, const Header& header,
                                                const Corrections& corrections) {
  return ServerFinder(sheet, header).find(corrections);
}

}  // namespace raftarium::tables::reader

#include "check/record/verdict.h"

#include <algorithm>

#include "base/encoding.h"
#include "base/text.h"
#include "check/record/evidence.h"
#include "check/record/words.h"

namespace raftarium::check {

std::string sentence_of(const Finding& finding) {
  std::string why = base::printable(finding.why);
  // A name such as n3 keeps its case.
  const std::size_t letters = why.find_first_not_of("abcdefghijklmnopqrstuvwxyz");
  if (letters > 0 && letters < why.size() && why[letters] == ' ')
    why[0] = static_cast<char>(why[0] - 'a' + 'A');
  return why + ".";
}

std::string headline_of(const Recording& recording) {
  return base::text("Broken: ", row_of(recording.finding->rule).name, ". ",
                    sentence_of(*recording.finding));
}

std::string timed_words(const Recording& recording, const Line& line) {
  constexpr std::size_t kWidth = 10;
  const std::string time = base::seconds(line.time_us);
  return base::text(std::string(kWidth - std::min(kWidth, time.size()), ' '), time,
                    line.kind == Line::Kind::Said ? "      " : "  ", in_words(recording, line));
}

std::string verdict_of(const Recording& recording) {
  const Finding& finding = *recording.finding;
  const RuleRow& row = row_of(finding.rule);
  base::TextBuilder out;
  out << headline_of(recording) << "\nThe rule: " << row.says << "\n\n";
  const Evidence evidence = gather_evidence(recording);
  for (const auto& [at, note] : evidence.lines) {
    std::string words = timed_words(recording, recording.lines[at]);
    if (std::ranges::contains(finding.facts, at)) words[0] = '>';
    out << words << (note.empty() ? "" : "  <- ") << base::printable(note) << '\n';
  }
  if (!evidence.lines.empty()) out << '\n';
  for (const std::string& cause : evidence.causes) out << "Likely cause: " << cause << ".\n";
  out << "Usual causes: " << row.usually << ".\n";
  return out.take();
}

}  // namespace raftarium::check

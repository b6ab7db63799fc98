#include "check/record/verdict.h"

#include <algorithm>
#include <set>

#include "base/encoding.h"
#include "base/text.h"
#include "check/record/reported_event.h"
#include "check/record/words.h"

namespace raftarium::check {

namespace {

constexpr std::size_t kMostActs = 12;
constexpr std::size_t kMostRelated = 8;
constexpr int kMostHops = 3;                // messages that are followed back from a fact
constexpr std::size_t kMostSaid = 4;        // lines of standard error in one step
constexpr std::size_t kMostLastWords = 15;  // of a program that has failed

class Evidence {
 public:
  explicit Evidence(const Recording& recording)
      : recording_(recording), lines_(recording.lines), finding_(*recording.finding) {}

  std::set<std::size_t> gather() {
    const RuleRow::Kind kind = row_of(finding_.rule).kind;
    const int hops = kind == RuleRow::Kind::Reported || kind == RuleRow::Kind::Clients ? kMostHops : 0;
    for (const std::size_t fact : finding_.facts) follow_back(fact, hops);
    add_last(kMostActs, [&](const Line& line) {
      return line.kind == Line::Kind::Act && !sim::is_of_clients(recording_.command(line).kind);
    });
    if (kind == RuleRow::Kind::Program) {
      add_last_words();
      return chosen_;
    }
    add_last(2, [&](const Line& line) { return line.kind == Line::Kind::Note && line.number != 0; });
    add_related();
    for (const std::size_t at : std::set<std::size_t>(chosen_)) add_said(at);
    return chosen_;
  }

 private:
  // The server that gets this line as input, or an empty text.
  std::string_view receiver(const Line& line) const {
    if (line.kind == Line::Kind::Arrived) return recording_.message(line.number).to;
    return line.kind == Line::Kind::Tick ? std::string_view(line.to) : std::string_view();
  }

  // The last input of the process that printed the line at `at`, or `at` if there is none.
  std::size_t input_of(std::size_t at) const {
    if (server_named(lines_[at].from) == raft::kNone) return at;
    for (std::size_t i = at; i-- > 0;) {
      if (receiver(lines_[i]) == lines_[at].from) return i;
    }
    return at;
  }

  // Adds a line, the input that caused it, and the inputs that caused that one.
  void follow_back(std::size_t at, int hops) {
    chosen_.insert(at);
    for (; hops > 0; --hops) {
      if (lines_[at].kind == Line::Kind::Arrived) at = recording_.sent[lines_[at].number - 1];
      const std::size_t input = input_of(at);
      if (input == at || lines_[input].kind == Line::Kind::Tick) return;
      const Line& message = recording_.message(lines_[input].number);
      if (message.from == "c0") return;
      chosen_.insert(input);
      at = message.from == "disk" ? save_before(recording_.sent[lines_[input].number - 1]) : input;
    }
  }

  // A disk answers directly after a save has arrived.
  std::size_t save_before(std::size_t answer) const {
    return answer > 0 && lines_[answer - 1].kind == Line::Kind::Arrived ? answer - 1 : answer;
  }

  template <class Wanted>
  void add_last(std::size_t most, const Wanted& wanted) {
    for (std::size_t i = finding_.line; i-- > 0 && most > 0;) {
      if (!wanted(lines_[i])) continue;
      chosen_.insert(i);
      --most;
    }
  }

  template <class Wanted>
  void add_last_reported(std::size_t most, const Wanted& wanted) {
    add_last(most, [&](const Line& line) {
      return line.kind == Line::Kind::Reported && wanted(read_reported_event(line, recording_.servers()));
    });
  }

  void add_related() {
    const bool of_votes = finding_.rule == Rule::ElectionSafety || finding_.rule == Rule::OneVote ||
                          finding_.rule == Rule::MajorityElects;
    if (of_votes && !finding_.facts.empty()) {
      const std::uint64_t term =
          read_reported_event(lines_[finding_.facts.back()], recording_.servers()).term;
      return add_last_reported(kMostRelated, [&](const ReportedEvent& reported) {
        return reported.term == term &&
               (reported.event == "candidate" || reported.event == "cast_vote" || reported.is_start());
      });
    }
    add_last_reported(kMostRelated / 2,
                      [](const ReportedEvent& reported) { return reported.event == "leader"; });
    add_last_reported(kMostRelated, [&](const ReportedEvent& reported) {
      const std::uint64_t count = std::max<std::size_t>(reported.entries.size(), 1);
      return reported.event == "appended" && finding_.about > 0 && reported.index >= finding_.about &&
             reported.index - finding_.about < count;
    });
  }

  // Adds what the server wrote to standard error in the step of this line.
  void add_said(std::size_t at) {
    if (lines_[at].kind == Line::Kind::Reported || lines_[at].kind == Line::Kind::Sent) at = input_of(at);
    const std::string_view server = receiver(lines_[at]);
    std::size_t said = 0;
    for (std::size_t i = at + 1; !server.empty() && i < lines_.size() && said < kMostSaid; ++i) {
      if (receiver(lines_[i]) == server) return;
      if (lines_[i].kind != Line::Kind::Said || lines_[i].from != server) continue;
      chosen_.insert(i);
      ++said;
    }
  }

  void add_last_words() {
    if (finding_.facts.empty()) return;
    const Line& fact = lines_[finding_.facts.back()];
    const std::string_view server = receiver(fact).empty() ? fact.from : receiver(fact);
    add_last(kMostLastWords,
             [&](const Line& line) { return line.kind == Line::Kind::Said && line.from == server; });
  }

  const Recording& recording_;
  const std::vector<Line>& lines_;
  const Finding& finding_;
  std::set<std::size_t> chosen_;
};

}  // namespace

std::vector<std::size_t> evidence_of(const Recording& recording) {
  const std::set<std::size_t> chosen = Evidence(recording).gather();
  return {chosen.begin(), chosen.end()};
}

std::string headline_of(const Recording& recording) {
  return base::text("Broken: ", row_of(recording.finding->rule).name, ". ",
                    base::printable(recording.finding->why), ".");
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
  const std::vector<std::size_t> evidence = evidence_of(recording);
  for (const std::size_t at : evidence) {
    std::string words = timed_words(recording, recording.lines[at]);
    if (std::find(finding.facts.begin(), finding.facts.end(), at) != finding.facts.end()) words[0] = '>';
    out << words << '\n';
  }
  out << (evidence.empty() ? "" : "\n") << "Usual causes: " << row.usually << ".\n";
  return out.take();
}

}  // namespace raftarium::check

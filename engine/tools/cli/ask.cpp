#include "cli/ask.h"

#include <algorithm>
#include <ostream>
#include <sstream>
#include <utility>

#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "classroom/catalog/content.h"
#include "cli/commands.h"
#include "json/field_reader.h"
#include "json/given_file.h"
#include "json/given_text.h"
#include "lab/timeline/replay_settings.h"
#include "output/files.h"
#include "tables/commits.h"
#include "tables/contradictions.h"
#include "tables/elections.h"
#include "tables/history.h"
#include "tables/loss.h"
#include "tables/repair.h"
#include "tables/safety.h"
#include "tables/table_link.h"

namespace raftarium::cli {

namespace {

struct TableAnswers {
  tables::Table table;
  tables::Occurrence occurrence;
  std::vector<tables::Candidacy> elections;
  tables::Safety safety;
  tables::Commits commits;
  std::vector<tables::TextPart> ignored;
  std::vector<std::string> assumptions;
  std::optional<base::Result<tables::Repair>> repair{};
  std::size_t leader = 0;  // the row whose repair it is
  bool as_etcd = false;

  std::string link() const {
    if (!repair) return tables::link_of(table);
    return base::text(tables::link_of(table), "&ask=repair&leader=", leader + 1,
                      as_etcd ? "&with=dialect=etcd" : "");
  }
};

base::Error wrong_for_ask(const char* option, const std::string& expected, const std::string& got) {
  return {base::text(option, ": expected ", expected, ", got \"", base::printable(base::beginning(got, 40)),
                     '"')};
}

// The answers are those of Raft itself, so the dialect is the only setting that counts.
void use_linked_settings(const std::string& link, TableAnswers& answers) {
  std::istringstream lines(lab::changes_in_link(base::query_value(link, "with").value_or("")));
  for (std::string line; std::getline(lines, line);) {
    const auto change = lab::parse_setting_change(line, lab::paper_cluster());
    if (change && change->name == "dialect" && (change->value == "etcd" || change->value == "paper")) {
      answers.as_etcd = change->value == "etcd";
    } else if (!base::trimmed(line).empty()) {
      answers.ignored.push_back({.line = 1,
                                 .text = base::printable(base::beginning(line, 40)),
                                 .why = "a setting; these answers are for unchanged Raft"});
    }
  }
}

base::Status set_current_terms(const std::string& text, tables::Table& table) {
  std::string spaced = text;
  std::ranges::replace_if(spaced, [](char c) { return c == ',' || c == ';'; }, ' ');
  const std::vector<std::string> words = base::words_in(spaced);
  if (words.size() != table.rows.size())
    return wrong_for_ask("--terms", base::text("one term or _ for each of ", table.rows.size(), " servers"),
                         text);
  for (std::size_t row = 0; row < words.size(); ++row) {
    if (words[row] == "_" || words[row] == "?") continue;
    const auto read = tables::parse_table('@' + words[row]);
    if (!read || !read->rows[0].term)
      return wrong_for_ask("--terms", base::text("a term from 0 to ", tables::kMaxTerm), words[row]);
    table.rows[row].term = read->rows[0].term;
  }
  return {};
}

// Spreadsheets and PowerShell also write UTF-16.
base::Result<std::string> text_of_table_file(const std::string& path) {
  const auto content = classroom::read_content(path);
  if (!content) return content.error();
  if (const auto fits = content->expect(classroom::ContentKind::Table); !fits) return fits.error();
  const auto given = json::GivenText::whole(content->name, content->bytes, tables::kMaxTextBytes);
  if (!given) return given.error();
  return given->text();
}

base::Result<std::string> asked_text(const AskRequest& request) {
  if (request.logs.empty() == request.file.empty())
    return base::Error{"expected either --logs, such as --logs \"1 1 2; 1 1; 1 3\", or a file"};
  return request.file.empty() ? base::Result<std::string>(request.logs) : text_of_table_file(request.file);
}

base::Result<tables::Reading> asked_table(const AskRequest& request, const std::string& text) {
  auto reading = tables::read_table(text);
  if (!reading) {
    return base::Error{(request.file.empty() ? "--logs" : json::given_name(request.file)) + ": " +
                       reading.error().message};
  }
  tables::Table& table = reading->table;
  if (request.servers > 0 && request.servers < table.rows.size()) {
    return wrong_for_ask("--servers", base::text("at least the table's ", table.rows.size(), " rows"),
                         std::to_string(request.servers));
  }
  while (table.rows.size() < request.servers) {
    // The table may show S2 and S3, and leave out S1.
    tables::Row added{.unknown = true};
    const auto is_taken = [&](const std::string& name) {
      for (std::size_t row = 0; row < table.rows.size(); ++row) {
        if (table.name(row) == name) return true;
      }
      return false;
    };
    if (is_taken(base::text('S', table.rows.size() + 1))) {
      for (int number = 1; added.name.empty() || is_taken(added.name); ++number)
        added.name = base::text('S', number);
    }
    table.rows.push_back(std::move(added));
  }
  if (request.terms.empty()) return reading;
  if (auto status = set_current_terms(request.terms, table); !status) return status.error();
  return reading;
}

base::Result<TableAnswers> answers_to(const AskRequest& request) {
  const auto text = asked_text(request);
  if (!text) return text.error();
  const auto reading = asked_table(request, *text);
  if (!reading) return reading.error();
  const tables::Table& table = reading->table;
  std::vector<std::string> names;
  names.reserve(table.rows.size());
  for (std::size_t row = 0; row < table.rows.size(); ++row) names.push_back(table.name(row));
  auto leader = std::ranges::find(names, request.leader);
  if (!request.leader.empty() && leader == names.end())
    return wrong_for_ask("--leader", base::listed(names, "or"), request.leader);
  // A link may name the leader's row and the dialect.
  const std::string link(base::trimmed(*text));
  for (std::size_t row = 0; row < names.size() && request.leader.empty(); ++row) {
    if (base::query_value(link, "leader") == base::text(row + 1))
      leader = names.begin() + static_cast<std::ptrdiff_t>(row);
  }
  TableAnswers answers{table,
                       tables::can_occur(table),
                       tables::elections(table),
                       tables::safety(table),
                       tables::highest_commits(table),
                       reading->ignored,
                       reading->assumptions};
  use_linked_settings(link, answers);
  if (leader == names.end()) return answers;
  answers.leader = static_cast<std::size_t>(leader - names.begin());
  if (!request.dialect.empty()) answers.as_etcd = request.dialect == "etcd";
  answers.repair = tables::repair(table, answers.leader,
                                  answers.as_etcd ? lab::default_cluster() : lab::paper_cluster());
  return answers;
}

std::vector<std::size_t> winning_rows(const TableAnswers& answers) {
  std::vector<std::size_t> rows;
  for (std::size_t row = 0; row < answers.elections.size(); ++row) {
    if (answers.elections[row].wins) rows.push_back(row);
  }
  return rows;
}

json::Json row_names_json(const tables::Table& table, const std::vector<std::size_t>& rows) {
  json::Json names = json::Json::array();
  for (const std::size_t row : rows) names.push_back(table.name(row));
  return names;
}

json::Json truth_json(bool value, bool certain) { return certain ? json::Json(value) : json::Json(); }

json::Json elections_json(const TableAnswers& answers) {
  json::Json all = json::Json::array();
  for (const tables::Candidacy& candidacy : answers.elections) {
    json::Json ballots = json::Json::array();
    for (const tables::Ballot& ballot : candidacy.ballots) {
      ballots.push_back({{"voter", answers.table.name(ballots.size())},
                         {"granted", truth_json(ballot.granted, ballot.certain)},
                         {"why", ballot.why}});
    }
    all.push_back({{"candidate", answers.table.name(all.size())},
                   {"wins", truth_json(candidacy.wins, candidacy.certain)},
                   {"votes", candidacy.votes},
                   {"needed", candidacy.needed},
                   {"why", candidacy.why},
                   {"ballots", std::move(ballots)}});
  }
  return all;
}

json::Json repair_json(const tables::Table& table, const base::Result<tables::Repair>& repair) {
  if (!repair) return {{"refused", repair.error().message}};
  json::Json followers = json::Json::array();
  for (const tables::FollowerRepair& follower : repair->followers) {
    json::Json one{
        {"server", table.name(follower.row)},
        {"truncated_from",
         follower.truncated_from.is_zero() ? json::Json() : json::Json(follower.truncated_from.value())},
        {"surplus_from",
         follower.surplus_from.is_zero() ? json::Json() : json::Json(follower.surplus_from.value())},
        {"final_log", json::Json::array()},
        {"probes_one_by_one", follower.probes_one_by_one},
        {"why", follower.words}};
    for (const tables::Probe& probe : follower.probes) {
      one["probes"].push_back({{"prev_index", probe.prev.index.value()},
                               {"prev_term", probe.prev.term.value()},
                               {"entries", probe.entries},
                               {"accepted", probe.accepted}});
    }
    for (const raft::Term term : follower.final_log) one["final_log"].push_back(term.value());
    followers.push_back(std::move(one));
  }
  return {{"term", repair->term.value()}, {"followers", std::move(followers)}};
}

std::string answers_json(const TableAnswers& answers) {
  const tables::Table& table = answers.table;
  const tables::Occurrence& occurrence = answers.occurrence;
  json::Json all{{"table", tables::to_text(table)},
                 {"link", answers.link()},
                 {"ignored", json::Json::array()},
                 {"assumptions", answers.assumptions},
                 {"possible", truth_json(occurrence.possible == true, occurrence.possible.has_value())},
                 {"possible_why", occurrence.why},
                 {"contradictions", json::Json::array()},
                 {"history", occurrence.steps},
                 {"can_win", row_names_json(table, winning_rows(answers))},
                 {"elections", elections_json(answers)},
                 {"safe_through", answers.safety.safe_through.value()},
                 {"safe_exact", answers.safety.exact},
                 {"safe_why", answers.safety.why},
                 {"unsafe", json::Json::array()},
                 {"highest_commit", json::Json::array()},
                 {"highest_commit_exact", answers.commits.exact}};
  for (const tables::TextPart& part : answers.ignored)
    all["ignored"].push_back({{"line", part.line}, {"text", part.text}, {"why", part.why}});
  for (std::size_t row = 0; row < answers.commits.servers.size(); ++row) {
    const tables::CommitLimit& limit = answers.commits.servers[row];
    all["highest_commit"].push_back(
        {{"server", table.name(row)},
         {"index", limit.highest ? json::Json(limit.highest->value()) : json::Json()},
         {"why", limit.why}});
  }
  for (const tables::Contradiction& one : occurrence.contradictions) {
    json::Json cells = json::Json::array();
    for (const tables::Cell& cell : one.cells)
      cells.push_back({{"server", table.name(cell.row)}, {"index", cell.index.value()}});
    all["contradictions"].push_back({{"rule", one.rule}, {"why", one.why}, {"cells", std::move(cells)}});
  }
  for (const tables::UnsafeEntry& one : answers.safety.unsafe) {
    all["unsafe"].push_back({{"index", one.entry.index.value()},
                             {"term", one.entry.term.value()},
                             {"holders", row_names_json(table, one.holders)},
                             {"why", one.why}});
  }
  if (answers.repair) all["repair"] = repair_json(table, *answers.repair);
  return base::printable_json(json::dumped(all));
}

// Each verdict repeats them, because a reader may look at only one.
std::string assumed_lines(const TableAnswers& answers) {
  std::string lines;
  for (const std::string& sentence : answers.assumptions) lines += "  Assumed: " + sentence + '\n';
  return lines;
}

void print_asked_elections(const TableAnswers& answers, std::ostream& out) {
  const std::vector<std::size_t> winners = winning_rows(answers);
  const bool is_certain = std::ranges::all_of(answers.elections, &tables::Candidacy::certain);
  out << "\nWho can be elected? " << (winners.empty() ? "Nobody" : answers.table.names(winners))
      << (is_certain ? "" : " for certain") << ".\n"
      << assumed_lines(answers);
  for (const tables::Candidacy& candidacy : answers.elections) {
    out << "  " << candidacy.why << '\n';
    if (candidacy.votes == 0) continue;  // it has crashed, and asks nobody
    for (std::size_t voter = 0; voter < candidacy.ballots.size(); ++voter) {
      const tables::Ballot& ballot = candidacy.ballots[voter];
      if (ballot.certain && !ballot.granted)
        out << "    " << answers.table.name(voter)
            << (answers.table.rows[voter].crashed ? " does not vote: " : " rejects: ") << ballot.why
            << ".\n";
    }
  }
}

void print_asked_repair(const TableAnswers& answers, std::ostream& out) {
  const tables::Table& table = answers.table;
  const base::Result<tables::Repair>& repair = *answers.repair;
  out << "\nWhat will " << table.name(answers.leader) << " do as leader? "
      << (repair ? describe(*repair) : repair.error().message) << '\n'
      << assumed_lines(answers);
  if (!repair) return;
  for (const tables::FollowerRepair& follower : repair->followers) {
    out << "  " << follower.words << '\n';
    for (const tables::Probe& probe : follower.probes)
      out << "    AppendEntries with " << describe(probe) << '\n';
    out << "    Final log of " << table.name(follower.row) << ": "
        << tables::to_text({{{.log = follower.final_log}}}) << '\n';
  }
}

void print_table_answers(const TableAnswers& answers, std::ostream& out) {
  const tables::Table& table = answers.table;
  for (std::size_t row = 0; row < table.rows.size(); ++row) {
    tables::Row named = table.rows[row];
    named.name = table.name(row);
    out << tables::to_text({{named}}) << '\n';
  }
  if (!answers.ignored.empty()) out << '\n';
  for (const tables::TextPart& part : answers.ignored)
    out << "Ignored: " << tables::describe(part) << ".\n";
  const tables::Occurrence& occurrence = answers.occurrence;
  out << "\nCan this occur? "
      << (!occurrence.possible   ? "Undecided."
          : *occurrence.possible ? "Yes."
                                 : "No.")
      << '\n'
      << assumed_lines(answers);
  for (const tables::Contradiction& one : occurrence.contradictions)
    out << "  " << one.rule << ": " << one.why << '\n';
  out << "  " << occurrence.why << '\n';
  for (const std::string& step : occurrence.steps) out << "    " << step << '\n';
  if (occurrence.possible == false) out << '\n' << tables::kTakenAsGiven << '\n';
  print_asked_elections(answers, out);
  const tables::Safety& safety = answers.safety;
  out << "\nWhich entries are safe? "
      << (safety.safe_through.is_zero() ? "None" : base::text("Those through index ", safety.safe_through))
      << (safety.exact ? "" : " for certain") << ".\n"
      << assumed_lines(answers) << "  " << safety.why << '\n';
  for (const tables::UnsafeEntry& one : safety.unsafe) {
    out << "  Entry " << one.entry.index << " of term " << one.entry.term << ", on "
        << table.names(one.holders) << ", can be lost: " << one.why << '\n';
  }
  out << "\nHighest possible commit index? " << tables::describe(table, answers.commits) << ".\n"
      << assumed_lines(answers) << "  " << answers.commits.why << '\n';
  for (std::size_t row = 0; row < answers.commits.servers.size(); ++row)
    out << "  " << table.name(row) << ": " << answers.commits.servers[row].why << '\n';
  if (answers.repair) print_asked_repair(answers, out);
  out << "\nLink, to append to the page's address: " << answers.link() << '\n';
}

base::Result<lab::Scenario> asked_loss(const std::string& entry, const TableAnswers& answers) {
  for (const tables::UnsafeEntry& one : answers.safety.unsafe) {
    if (entry.empty() || entry == base::text(one.entry.index) ||
        entry == base::text(one.entry.index, ':', one.entry.term))
      return tables::run_that_loses(answers.table, one.entry);
  }
  if (entry.empty()) return base::Error{"no entry is known to be unsafe"};
  return wrong_for_ask("--entry", "INDEX or INDEX:TERM of an unsafe entry", entry);
}

// Writes all scenarios or none, and returns the exit code.
int save_asked_scenarios(const AskRequest& request, const TableAnswers& answers, std::ostream& err) {
  output::Files files({.make_folders = true});
  const auto add = [&](const char* option, const std::string& path,
                       const base::Result<lab::Scenario>& scenario) {
    if (scenario) {
      files.add(path) << lab::to_json(*scenario, true);
    } else {
      err << "ask: " << option << ": nothing is saved: " << scenario.error().message << '\n';
    }
    return scenario.ok();
  };
  using Run = base::Result<lab::Scenario>;
  const tables::Occurrence& occurrence = answers.occurrence;
  const bool exist =
      (request.save_history.empty() ||
       add("--save-history", request.save_history,
           occurrence.history ? Run(*occurrence.history) : Run(base::Error{occurrence.why}))) &&
      (request.save_loss.empty() ||
       add("--save-loss", request.save_loss, asked_loss(request.entry, answers))) &&
      (request.save_repair.empty() || !answers.repair ||
       add("--save-repair", request.save_repair,
           *answers.repair ? Run((*answers.repair)->run) : Run(answers.repair->error())));
  if (!exist) return 1;
  const base::Status status = files.commit();
  if (!status) err << status.error().message << '\n';
  return status ? 0 : 2;
}

}  // namespace

int ask(const AskRequest& request, std::ostream& out, std::ostream& err) {
  for (const std::string& target : {request.save_history, request.save_loss, request.save_repair}) {
    if (request.file.empty() || target.empty() || !is_same_file(request.file, target)) continue;
    err << "ask: " << json::given_name(target) << " holds the table, and would be overwritten\n";
    return 2;
  }
  const auto answers = answers_to(request);
  if (!answers) {
    err << "ask: " << answers.error().message << '\n';
    return 2;
  }
  if (request.json) {
    out << answers_json(*answers) << '\n';
  } else {
    print_table_answers(*answers, out);
  }
  return save_asked_scenarios(request, *answers, err);
}

}  // namespace raftarium::cli

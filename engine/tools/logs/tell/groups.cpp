#include "logs/tell/groups.h"

#include <algorithm>
#include <vector>

#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "base/text.h"
#include "logs/lines/tables.h"
#include "logs/merge/ndjson.h"
#include "logs/why/wording.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kMaxRows = 10;

template <class Of>
struct Column {
  const char* title;
  const char* key;  // in JSON
  std::uint64_t Of::* number;
};
constexpr Column<Tally> kTallyColumns[] = {{"elections won", "elections_won", &Tally::won},
                                           {"failed", "elections_failed", &Tally::failed},
                                           {"leaders replaced", "leaders_replaced", &Tally::replacements},
                                           {"lost majority", "step_downs", &Tally::step_downs},
                                           {"open at the end", "elections_open", &Tally::open}};
constexpr Column<StoreView> kStoreColumns[] = {{"starts", "starts", &StoreView::starts},
                                               {"shutdowns", "shutdowns", &StoreView::stops},
                                               {"failures", "failures", &StoreView::failures},
                                               {"slow syncs", "slow_syncs", &StoreView::slow_syncs},
                                               {"warnings", "warnings", &StoreView::warnings}};

std::string word_of(const History& history, std::string Product::* word, const char* otherwise) {
  const std::string& own = products()[history.survey().product].*word;
  return own.empty() ? otherwise : own;
}
std::string group_word(const History& history) { return word_of(history, &Product::group_word, "group"); }
std::string store_word(const History& history) { return word_of(history, &Product::store_word, "server"); }

// Names come from the logs, and must not act as markup.
std::string plain(const std::string& text) {
  std::string out = base::printable(text);
  for (char& c : out) c = is_one_of(c, '|', '<', '[') ? '_' : c;
  return out;
}

// A table by columns, each with its title first.
using Columns = std::vector<std::vector<std::string>>;

template <class Rows, class Cell>
std::vector<std::string> column(const std::string& title, const Rows& rows, const Cell& cell) {
  std::vector<std::string> cells{plain(title)};
  for (const auto& row : rows) cells.push_back(plain(base::text(std::invoke(cell, row))));
  const std::size_t width = max_by(cells, [](const std::string& one) { return one.size(); }).size();
  cells.insert(cells.begin() + 1, std::string(width, '-'));
  for (std::string& one : cells) one.resize(width, ' ');
  return cells;
}

// Leaves out columns in which all numbers are 0.
template <class Of, std::size_t kCount>
void add_columns(Columns& table, const std::vector<Of>& rows, const Column<Of> (&columns)[kCount]) {
  for (const Column<Of>& one : columns) {
    if (any_of(rows, one.number)) table.push_back(column(one.title, rows, one.number));
  }
}

void write_table(const Columns& table, std::ostream& out) {
  out << '\n';
  for (std::size_t row = 0; row < table[0].size(); ++row) {
    for (const auto& cells : table) out << "| " << cells[row] << ' ';
    out << "|\n";
  }
}

}  // namespace

std::string name_of_group(const History& history) {
  const std::string& name = history.text(history.group());
  return product_named(name) != 0 ? products()[product_named(name)].title
                                  : group_word(history) + ' ' + name;
}

std::string summary_of_groups(const History& history) {
  const Survey& survey = history.survey();
  const std::string all = counted(survey.groups, group_word(history).c_str()) + " on " +
                          counted(survey.stores.size(), store_word(history).c_str());
  std::uint64_t won = 0;
  std::string failures;
  for (const StoreView& store : survey.stores) {
    won += store.tally.won;
    if (store.failures > 0)
      failures += base::text("The ", store_word(history), ' ', store.name, " failed. ");
  }
  if (survey.troubled.empty()) {
    return failures + "These logs show no lost leader and no failed election in " + all +
           (won == 0 ? "."
            : won == survey.groups && survey.led == won
                ? ". Each elected a leader once."
                : ". They had " + counted(won, "successful election") + '.');
  }
  const std::size_t leaderless =
      count_of(survey.troubled, [](const GroupView& view) { return view.tally.open > 0; });
  const std::string end =
      leaderless == 0 ? "No election is" : base::text("In ", leaderless, " of them, an election is");
  return base::text(failures, survey.troubled.size(), " of ", all, " had trouble. ", end,
                    " still without a winner when the logs end.");
}

void write_groups(const History& history, std::ostream& out) {
  const Survey& survey = history.survey();
  out << plain(summary_of_groups(history)) << '\n';
  const std::vector<StoreView>& stores = survey.stores;
  Columns table{column(store_word(history), stores, &StoreView::name),
                column(group_word(history) + 's', stores, &StoreView::groups)};
  add_columns(table, mapped(stores, &StoreView::tally), kTallyColumns);
  add_columns(table, stores, kStoreColumns);
  write_table(table, out);
  if (survey.troubled.empty()) return;
  const auto worst = std::span(survey.troubled).first(std::min(kMaxRows, survey.troubled.size()));
  const auto until = [&](const GroupView& view) {
    return view.tally.open > 0 ? "the end" : when(history, view.until_us);
  };
  table = {
      column(group_word(history), worst, [&](const GroupView& view) { return history.text(view.group); }),
      column("trouble from", worst, [&](const GroupView& view) { return when(history, view.from_us); }),
      column("until", worst, until)};
  add_columns(table, mapped(worst, &GroupView::tally), kTallyColumns);
  write_table(table, out);
  if (survey.troubled.size() > kMaxRows)
    out << '\n' << survey.troubled.size() - kMaxRows << " more had trouble; --json lists them all.\n";
}

std::string groups_as_json(const History& history) {
  using Json = nlohmann::ordered_json;
  const Survey& survey = history.survey();
  Json json = {{"count", survey.groups},
               {"summary", summary_of_groups(history)},
               {"reported", history.text(history.group())},
               {"stores", Json::array()},
               {"troubled", Json::array()}};
  const auto add = [](Json& to, const auto& from, const auto& columns) {
    for (const auto& one : columns) to[one.key] = from.*one.number;
  };
  for (const StoreView& store : survey.stores) {
    Json& row = json["stores"].emplace_back(Json{{"name", store.name}, {"groups", store.groups}});
    add(row, store.tally, kTallyColumns);
    add(row, store, kStoreColumns);
  }
  for (const GroupView& view : survey.troubled) {
    add(json["troubled"].emplace_back(Json{{"group", history.text(view.group)},
                                           {"from", iso_time(view.from_us)},
                                           {"until", iso_time(view.until_us)},
                                           {"ends_without_leader", view.tally.open > 0}}),
        view.tally, kTallyColumns);
  }
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace raftarium::logs

#include "cli/measure_text.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <ostream>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "cli/printable_stream.h"
#include "cli/shards.h"
#include "measure/chart.h"
#include "measure/numbers.h"
#include "measure/tolerance.h"

namespace raftarium::cli {

namespace {

using Summaries = std::vector<measure::RowSummary>;
using Cells = std::vector<std::string>;

constexpr std::size_t kProseColumns = 110;
constexpr int kBins = 60;
constexpr std::array kBlocks{" ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};

void print_trimmed(std::string line, std::ostream& out) {
  line.erase(line.find_last_not_of(' ') + 1);
  out << line << '\n';
}

void print_wrapped(const std::string& prose, std::ostream& out) {
  for (const std::string& line : measure::lines_of(prose, kProseColumns))
    out << base::printable(line) << '\n';
}

// The first column and those from `first_text` on are text, and the others are aligned to the right.
void print_aligned(std::vector<Cells> lines, std::size_t first_text, std::ostream& out) {
  std::vector<std::size_t> widths;
  for (Cells& cells : lines) {
    widths.resize(std::max(widths.size(), cells.size()));
    for (std::size_t i = 0; i < cells.size(); ++i) {
      cells[i] = base::printable(cells[i]);
      widths[i] = std::max(widths[i], columns_of(cells[i]));
    }
  }
  for (const Cells& cells : lines) {
    std::string line;
    for (std::size_t i = 0; i < cells.size(); ++i) {
      const std::string padding(widths[i] - columns_of(cells[i]), ' ');
      line += (i == 0 || i >= first_text ? cells[i] + padding : padding + cells[i]) + "  ";
    }
    print_trimmed(line, out);
  }
}

void print_losses(const measure::Plan& plan, std::ostream& out) {
  for (const measure::Row& row : plan.rows) {
    out << '\n';
    if (plan.rows.size() > 1) out << "With " << base::printable(row.phrase) << ":\n";
    std::vector<Cells> lines{{"Lost", "voters left", "needed", "the cluster"}};
    for (const measure::Loss& loss : measure::losses_of(row.scenario.cluster))
      lines.push_back({loss.label, base::text(loss.voters_left, " of ", loss.voters),
                       std::to_string(loss.needed), loss.survives() ? "keeps working" : "stops"});
    print_aligned(std::move(lines), 3, out);
  }
}

// Each row has a second line with its detail and its intervals.
// Without a metric, it is the table of `stability` about writes.
void print_figures(const measure::Plan& plan, const Summaries& summaries, std::optional<std::size_t> metric,
                   std::ostream& out) {
  std::vector<Cells> lines{{metric ? plan.metrics()[*metric].label : "Writes"}};
  for (std::size_t row = 0; row < plan.rows.size(); ++row) {
    const measure::Row& its = plan.rows[row];
    Cells values{its.label};
    Cells intervals{"  " + its.detail};
    for (const measure::Figure& figure :
         metric ? figures_of(plan, row, summaries[row], *metric) : figures_of_writes(summaries[row])) {
      if (row == 0) lines.front().emplace_back(figure.heading);
      values.push_back(figure.text);
      intervals.push_back(figure.interval);
    }
    if (const std::uint64_t unsafe = summaries[row].violations; unsafe > 0)
      values.push_back("UNSAFE in " + base::counted(unsafe, "run"));
    if (const std::uint64_t undone = summaries[row].undone; undone > 0)
      values.push_back("INCOMPLETE in " + base::counted(undone, "run"));
    if (metric == 0U) values.push_back(its.note);
    lines.push_back(std::move(values));
    if (!its.detail.empty() || std::ranges::count(intervals, "") + 1 < std::ssize(intervals))
      lines.push_back(std::move(intervals));
  }
  const std::size_t first_text = lines.front().size();
  out << '\n';
  print_aligned(std::move(lines), first_text, out);
}

std::size_t bin_of(int place) { return static_cast<std::size_t>(place * kBins / measure::kAxisEnd); }

// The lines of one row, from the top. A bin with a single run still shows.
std::vector<std::string> bars_of(const Measured& measured, const measure::Chart& chart, std::size_t row,
                                 std::size_t metric, std::uint64_t height) {
  std::vector<std::uint64_t> counts(bin_of(chart.last_place()) + 1);
  for (std::uint64_t run = 0; run < measured.results.runs(); ++run)
    ++counts[bin_of(chart.axis.place_of(measured.results.at(row, run).values[metric]))];
  const std::uint64_t most = *std::ranges::max_element(counts);
  std::vector<std::string> lines;
  for (std::uint64_t level = height; level-- > 0;) {
    std::string& line = lines.emplace_back();
    for (const std::uint64_t count : counts) {
      const std::uint64_t eighths = (count * height * 8 + most - 1) / most;
      line +=
          kBlocks.at(static_cast<std::size_t>(std::clamp(eighths, level * 8, level * 8 + 8) - level * 8));
    }
  }
  return lines;
}

// The line with the ticks, and that with as many of their labels as fit.
std::pair<std::string, std::string> axis_lines(const measure::Chart& chart) {
  std::vector<measure::Axis::Tick> ticks = chart.axis.ticks;
  if (chart.last_place() > measure::kAxisEnd) ticks.push_back({measure::kUnfinishedPlace, "unfinished"});
  std::vector<const char*> marks(bin_of(chart.last_place()) + 1, " ");
  std::fill_n(marks.begin(), kBins + 1, "─");
  std::string labels;
  for (const measure::Axis::Tick& tick : ticks) {
    const std::size_t bin = bin_of(tick.place);
    const bool fits = labels.empty() || columns_of(labels) < bin;
    if (!fits && tick.place <= measure::kAxisEnd) continue;
    marks[bin] = "┬";
    labels += std::string(fits ? bin - columns_of(labels) : 1, ' ') + tick.label;
  }
  std::string line;
  for (const char* mark : marks) line += mark;
  return {line, labels};
}

void print_histogram(const Measured& measured, const Summaries& summaries, std::size_t metric,
                     std::ostream& out) {
  const measure::Plan& plan = measured.plan;
  const measure::Chart chart = measure::chart_of(plan, measured.results, summaries, metric);
  const std::uint64_t height = plan.rows.size() == 1 ? 4 : plan.rows.size() <= 4 ? 2 : 1;
  std::vector<Cells> lines;
  for (std::size_t row = 0; row < plan.rows.size(); ++row) {
    const measure::Row& its = plan.rows[row];
    for (std::string& bars : bars_of(measured, chart, row, metric, height))
      lines.push_back({"", std::move(bars)});
    const auto has_this_label = [&](const measure::Row& other) { return other.label == its.label; };
    const bool is_ambiguous = std::ranges::count_if(plan.rows, has_this_label) > 1;
    lines.back().front() = is_ambiguous ? its.label + ", " + its.detail : its.label;
  }
  const auto [line, labels] = axis_lines(chart);
  lines.push_back({"", line});
  lines.push_back({chart.axis.is_logarithmic ? "(log scale)" : "", labels});
  out << '\n';
  print_aligned(std::move(lines), 1, out);
}

// The screen shows the causes as the colours of the dots.
void print_causes(const Measured& measured, const measure::Summary& summary, std::size_t metric,
                  std::ostream& out) {
  const measure::Plan& plan = measured.plan;
  std::string causes;
  for (std::size_t i = 1; i <= measure::kCauses; ++i) {
    const std::size_t cause = i % measure::kCauses;  // unfinished runs come last
    if (summary.causes[cause] > 0)
      causes += base::text(causes.empty() ? "" : ", ", info_of(static_cast<measure::Cause>(cause)).label,
                           " (", base::grouped(summary.causes[cause]), ')');
  }
  const std::string& phrase = plan.rows[plan.main_row].phrase;
  out << '\n';
  print_wrapped(base::text("Runs", phrase.empty() ? "" : " with ", phrase, ": ", causes, '.'), out);
  if (plan.experiment.question == measure::Question::Latency && summary.percentiles.front()) {
    const std::uint64_t run =
        measured.seeds[static_cast<std::size_t>(summary.median_run)] - plan.seed_of(0);
    out << "The median request: "
        << base::printable(measure::inspect_run(plan, plan.main_row, run, metric).story) << '\n';
  }
  if (summary.max == 0) return;
  std::size_t highest = 0;
  while (measured.results.at(plan.main_row, highest).values[metric] != summary.max) ++highest;
  out << "Seed " << measured.seeds[highest]
      << (summary.max == measure::kUnfinished ? " did not finish" : " has the highest value")
      << "; --inspect " << measured.seeds[highest] << " prints that run as a scenario.\n";
}

// Rows with the same caveats share a line.
void print_caveats(const measure::Plan& plan, std::ostream& out) {
  std::map<std::string, std::vector<std::string>> rows;
  for (std::size_t row = 0; row < plan.rows.size(); ++row)
    rows[caveats_of(plan, row)].push_back(std::to_string(row + 1));
  for (const auto& [caveats, numbers] : rows) {
    const std::string which =
        base::text(numbers.size() > 1 ? "Rows " : "Row ", base::listed(numbers), ": ");
    if (!caveats.empty()) print_wrapped((rows.size() > 1 ? which : "") + caveats, out);
  }
}

void print_first_undone(const Measured& measured, const Summaries& summaries, std::ostream& out) {
  const measure::Plan& plan = measured.plan;
  for (std::size_t row = 0; row < summaries.size(); ++row) {
    if (summaries[row].undone == 0) continue;
    const std::uint64_t seed = measured.seeds[static_cast<std::size_t>(summaries[row].first_undone_run)];
    return print_wrapped(
        base::text("Seed ", seed, summaries.size() > 1 ? base::text(" of row ", row + 1) : "", ": ",
                   inspect_run(plan, row, seed - plan.seed_of(0), 0).story),
        out);
  }
}

void print_first_violation(const Measured& measured, const Summaries& summaries, std::ostream& out) {
  for (std::size_t row = 0; row < summaries.size(); ++row) {
    if (summaries[row].violations == 0) continue;
    const std::uint64_t seed = measured.seeds[static_cast<std::size_t>(summaries[row].first_violating_run)];
    out << "Seed " << seed << " has a violation; "
        << (summaries.size() > 1 ? base::text("--row ", row + 1, ' ') : "") << "--inspect " << seed
        << " prints that run as a scenario.\n";
    return;
  }
}

}  // namespace

void print_results(const Measured& measured, std::size_t metric, bool has_all_tables, std::ostream& out) {
  const measure::Plan& plan = measured.plan;
  const Summaries summaries = measure::summaries_of(plan, measured.results);
  // The sentence stays on one line, so that `head -1` is the answer.
  out << base::printable(answer_of(plan, summaries, plan.main_row, metric)) << '\n';
  print_wrapped(measure::caption_of(plan, plan.main_row, measured.results.runs(), metric), out);
  if (plan.metrics().empty()) return print_losses(plan, out);
  const std::string assumptions = assumptions_of(plan, plan.main_row);
  bool rows_agree = true;
  for (std::size_t row = 0; row < plan.rows.size(); ++row)
    rows_agree = rows_agree && assumptions_of(plan, row) == assumptions;
  out << base::printable(assumptions)
      << (rows_agree ? "\n" : " The other rows differ as their names say.\n");
  print_caveats(plan, out);
  if (measured.results.runs() > 0) {
    print_figures(plan, summaries, metric, out);
    print_histogram(measured, summaries, metric, out);
    for (std::size_t other = 0; has_all_tables && other < plan.metrics().size(); ++other) {
      if (other != metric) print_figures(plan, summaries, other, out);
    }
    if (plan.experiment.question == measure::Question::Stability)
      print_figures(plan, summaries, std::nullopt, out);
    print_causes(measured, summaries[plan.main_row][metric], metric, out);
    print_first_undone(measured, summaries, out);
    print_first_violation(measured, summaries, out);
  }
  if (!plan.experiment.description.empty()) print_wrapped(plan.experiment.description, out);
  out << measure::kSimulatedNote << '\n';
  if (measured.is_interrupted()) out << "WARNING  " << kInterruptedNote << '\n';
}

}  // namespace raftarium::cli

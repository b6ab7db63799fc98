#include "bench/bench.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <iostream>
#include <string_view>
#include <utility>

#include "bench/recorded.h"

#ifdef __EMSCRIPTEN__
#include <emscripten.h>
#endif

namespace raftarium::bench {
namespace {

constexpr const char* kUsage =
    "  --json               one JSON object a line instead of a table\n"
    "  --only TEXT          only figures whose metric contains TEXT\n"
    "  --repeats N          how often each is measured; the median counts (5)\n"
    "  --seconds S          how long one measurement goes on (0.25)\n"
    "  --peer NAME=COMMAND  a program that is called with a metric, measures it for somebody else, and "
    "prints the\n"
    "                       value: NAME's figures are measured in turn with these\n"
    "  --once METRIC        be such a program\n";

std::string number(double value) {
  char text[64];
  if (value != 0 && std::abs(value) < 10) {
    std::snprintf(text, sizeof text, "%.3g", value);
  } else {
    std::snprintf(text, sizeof text, "%.0f", value);
  }
  return text;
}

std::string quoted(const std::string& text) {
  std::string out = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\') out += '\\';
    out += c;
  }
  return out + '"';
}

// Returns the width in columns. The texts are ASCII except for a few symbols, which take one column each.
std::size_t columns(const std::string& text) {
  return static_cast<std::size_t>(
      std::count_if(text.begin(), text.end(), [](char c) { return (c & 0xc0) != 0x80; }));
}

double middle(std::vector<double> values) {
  std::sort(values.begin(), values.end());
  return values[values.size() / 2];
}

// Runs the program with the metric and returns the value that it prints, or 0 if it fails.
double ask(const std::string& command, const std::string& metric) {
#ifdef __EMSCRIPTEN__
  (void)command, (void)metric;
  return 0;
#else
  char answer[64] = "";
  std::FILE* program = ::popen((command + " '" + metric + "'").c_str(), "r");
  if (program == nullptr) return 0;
  const bool answered = std::fgets(answer, sizeof answer, program) != nullptr;
  return ::pclose(program) == 0 && answered ? std::atof(answer) : 0;
#endif
}

// True for the units of ratios, counts and sizes.
bool is_independent_of_speed(std::string_view unit) {
  constexpr std::array kUnits{"x", "times", "", "/step", "B", "B/entry", "KiB", "MB"};
  return std::find(kUnits.begin(), kUnits.end(), unit) != kUnits.end();
}

bool is_worse(Direction direction, double value, double than) {
  return direction == Direction::HigherIsBetter ? value < than : value > than;
}

}  // namespace

bool Figure::ok() const {
  if (!goal.limit) return true;
  return goal.direction == Direction::HigherIsBetter ? value >= *goal.limit : value <= *goal.limit;
}

std::optional<double> Figure::floor() const {
  if (!goal.limit || !is_independent_of_speed(unit)) return std::nullopt;
  double usual = *goal.limit;
  const auto recorded = kRecorded.find(metric);
  if (recorded != kRecorded.end() && is_worse(goal.direction, recorded->second, usual))
    usual = recorded->second;
  const double margin = goal.is_noisy ? kNoise : 1;
  return goal.direction == Direction::HigherIsBetter ? usual / margin : usual * margin;
}

bool Figure::has_regressed() const {
  const std::optional<double> worst = floor();
  return worst && is_worse(goal.direction, value, *worst);
}

std::optional<Options> parse_options(int argc, char** argv) {
  Options options;
  const auto refuse = [&](const std::string& why) {
    std::cerr << argv[0] << ": " << why << "\n" << kUsage;
    return std::nullopt;
  };
  for (int i = 1; i < argc; ++i) {
    const std::string word = argv[i];
    if (word == "--json") {
      options.json = true;
      continue;
    }
    if (word == "--help" || word == "-h") {
      std::cout << kUsage;
      return std::nullopt;
    }
    const std::vector<std::string> with_value = {"--only", "--repeats", "--seconds", "--peer", "--once"};
    if (std::find(with_value.begin(), with_value.end(), word) == with_value.end()) {
      return refuse("unknown option " + word);
    }
    if (++i == argc) return refuse(word + ": a value should follow");
    const std::string value = argv[i];
    if (word == "--only") options.only = value;
    if (word == "--once") options.once = value;
    if (word == "--repeats") {
      options.repeats = std::atoi(value.c_str());
      if (options.repeats < 1) return refuse("--repeats: expected 1 or more, got " + value);
    }
    if (word == "--seconds") {
      options.seconds = std::atof(value.c_str());
      if (!(options.seconds > 0)) return refuse("--seconds: expected more than 0, got " + value);
    }
    if (word == "--peer") {
      const std::size_t equals = value.find('=');
      if (equals == std::string::npos) return refuse("--peer: expected NAME=COMMAND, got " + value);
      options.peers[value.substr(0, equals)] = value.substr(equals + 1);
    }
  }
  return options;
}

#ifdef __EMSCRIPTEN__
// Asks node, because clock() returns wall time in WebAssembly.
EM_JS(double, node_cpu_seconds, (), {
  const usage = process.cpuUsage();
  return (usage.user + usage.system) / 1e6;
})
double cpu_seconds() { return node_cpu_seconds(); }
#else
double cpu_seconds() { return static_cast<double>(std::clock()) / CLOCKS_PER_SEC; }
#endif

double median(int repeats, const Measure& repeat) {
  repeat();
  std::vector<double> values;
  values.reserve(static_cast<std::size_t>(repeats));
  for (int i = 0; i < repeats; ++i) values.push_back(repeat());
  return middle(std::move(values));
}

Report::Report(std::string name, Options options) : name_(std::move(name)), options_(std::move(options)) {}

bool Report::wants(const std::string& metric) const {
  if (!options_.once.empty()) return metric == options_.once;
  return metric.find(options_.only) != std::string::npos;
}

void Report::add(Figure figure) {
  if (options_.json) {
    std::cerr << figure.metric << ": " << number(figure.value) << " " << figure.unit << "\n";
  }
  results_.push_back({std::move(figure), {}});
}

std::optional<Rival> Report::find(Rival rival, const std::string& metric) const {
  if (!rival.measure) {
    const auto peer = options_.peers.find(rival.name);
    if (peer == options_.peers.end()) return std::nullopt;
    rival.measure = [command = peer->second, metric] { return ask(command, metric); };
  }
  if (rival.measure() > 0) return rival;  // this run also warmed it up
  std::cerr << name_ << ": " << rival.name << " could not be measured: " << metric << "\n";
  return std::nullopt;
}

void Report::compare(Figure figure, const Measure& ours, const std::vector<Rival>& rivals) {
  if (!wants(figure.metric)) return;
  const double warm_s = cpu_seconds() + options_.seconds;
  ours();  // warm up
  if (!options_.once.empty()) {
    // node optimises WebAssembly only once it has run for a while. A short measurement would include that work.
    while (cpu_seconds() < warm_s) ours();
    figure.value = ours();
    results_.push_back({std::move(figure), {}});
    return;
  }
  struct Side {
    Rival rival;
    std::vector<double> values{};
    std::vector<double> ratios{};
  };
  std::vector<Side> sides;
  for (const Rival& rival : rivals) {
    if (auto found = find(rival, figure.metric)) sides.push_back({std::move(*found)});
  }
  std::vector<double> values;
  for (int i = 0; i < options_.repeats; ++i) {
    const double value = ours();
    values.push_back(value);
    for (Side& side : sides) {
      const double theirs = side.rival.measure();
      if (theirs <= 0) continue;  // for example, its program was killed
      side.values.push_back(theirs);
      const bool rate = figure.goal.direction == Direction::HigherIsBetter;
      side.ratios.push_back(rate ? value / theirs : theirs / value);
    }
  }
  figure.value = middle(std::move(values));
  const std::string metric = figure.metric;
  add(std::move(figure));
  for (Side& side : sides) {
    if (side.values.empty()) continue;
    results_.back().comparisons.push_back(
        {side.rival.name,
         middle(std::move(side.values)),
         {metric + ", against " + side.rival.name, "x", side.rival.goal, middle(std::move(side.ratios))}});
  }
}

int Report::finish() {
  if (results_.empty()) {
    std::cerr << name_ << ": no figure's name "
              << (options_.once.empty() ? "contains \"" + options_.only : "is \"" + options_.once)
              << "\"\n";
    return 2;
  }
  if (!options_.once.empty()) {
    std::printf("%.6g\n", results_.front().figure.value);
    return 0;
  }
  if (options_.json) {
    print_json();
  } else {
    print_table();
  }
  const bool has_regressed = std::any_of(results_.begin(), results_.end(), [](const Result& result) {
    return result.figure.has_regressed() ||
           std::any_of(result.comparisons.begin(), result.comparisons.end(),
                       [](const Comparison& c) { return c.ratio.has_regressed(); });
  });
  return has_regressed ? 1 : 0;
}

void Report::print_json() const {
  const auto exact = [](double value) {
    char text[64];
    std::snprintf(text, sizeof text, "%.6g", value);
    return std::string(text);
  };
  const auto print = [&](const Figure& figure, const std::string& more) {
    const std::optional<double> worst = figure.floor();
    std::cout << "{\"metric\":" << quoted(figure.metric) << ",\"value\":" << exact(figure.value)
              << ",\"unit\":" << quoted(figure.unit)
              << ",\"goal\":" << (figure.goal.limit ? exact(*figure.goal.limit) : "null")
              << ",\"ok\":" << (figure.ok() ? "true" : "false")
              << ",\"floor\":" << (worst ? exact(*worst) : "null")
              << ",\"regressed\":" << (figure.has_regressed() ? "true" : "false") << more << "}\n";
  };
  for (const Result& result : results_) {
    print(result.figure, "");
    for (const Comparison& c : result.comparisons) {
      print(c.ratio, ",\"against\":" + quoted(c.rival) + ",\"ours\":" + exact(result.figure.value) +
                         ",\"theirs\":" + exact(c.theirs));
    }
  }
  std::cout << std::flush;
}

void Report::print_table() const {
  std::vector<std::vector<std::string>> rows = {
      {"metric", "ours", "unit", "against", "theirs", "ratio", "goal", "floor", ""}};
  const auto add_row = [&](std::vector<std::string> cells, const Figure& judged) {
    const bool higher = judged.goal.direction == Direction::HigherIsBetter;
    const bool held = judged.goal.limit.has_value();
    cells.push_back(held ? (higher ? ">= " : "<= ") + number(*judged.goal.limit) : "");
    const std::optional<double> worst = judged.floor();
    cells.push_back(worst ? number(*worst) : "");
    cells.emplace_back(!held                    ? ""
                       : judged.has_regressed() ? "REGRESSION"
                       : judged.ok()            ? "ok"
                                                : "goal missed");
    rows.push_back(std::move(cells));
  };
  for (const Result& result : results_) {
    std::vector<std::string> ours = {result.figure.metric, number(result.figure.value), result.figure.unit};
    if (result.comparisons.empty() || result.figure.goal.limit) {
      add_row({ours[0], ours[1], ours[2], "", "", ""}, result.figure);
      ours = {"", "", ""};
    }
    for (const Comparison& c : result.comparisons) {
      add_row({ours[0], ours[1], ours[2], c.rival, number(c.theirs), number(c.ratio.value)}, c.ratio);
      ours = {"", "", ""};
    }
  }
  std::vector<std::size_t> width(rows[0].size());
  for (const auto& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) width[i] = std::max(width[i], columns(row[i]));
  }
  for (const auto& row : rows) {
    std::string line;
    for (std::size_t i = 0; i < row.size(); ++i) {
      const std::string blank(width[i] - columns(row[i]), ' ');
      const bool to_the_right = i == 1 || i == 4 || i == 5;
      line += to_the_right ? blank + row[i] : row[i] + blank;
      line += "  ";
    }
    line.erase(line.find_last_not_of(' ') + 1);
    std::cout << line << "\n";
  }
  std::cout << std::flush;
}

}  // namespace raftarium::bench

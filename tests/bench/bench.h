#pragma once
// The common part of every benchmark program: measures figures, compares them with rivals and goals, and prints a
// table or JSON lines.
//
//   int main(int argc, char** argv) {
//     const auto options = bench::parse_options(argc, argv);
//     if (!options) return 2;
//     bench::Report report("core", *options);
//     report.compare({"node tick", "ns", bench::lower()}, [&] { return tick_ns(); },
//                    {{"etcd 3.4", bench::at_least(20)}, {"memcpy", {}, [&] { return memcpy_ns(); }}});
//     return report.finish();
//   }
//
// Speed depends on the machine and on its other work. So a time or a rate is measured in turn with a rival (another
// program, or the bare machine) that does the same work. Times are processor time of this process (user and system),
// which other programs do not disturb much.
//
// A goal may be ambitious, so missing it is not a regression: Figure::floor() has that rule. Exit status: 1 if a figure
// has regressed, 2 if the program could not start, otherwise 0.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

namespace raftarium::bench {

struct Options {
  bool json = false;
  int repeats = 5;        // odd, so that the median is one of them
  double seconds = 0.25;  // duration of one repeat
  std::string only;       // run figures whose metric contains this
  std::string once;       // act as a rival: measure this metric once and print only the value
  std::map<std::string, std::string> peers;  // name -> command that measures this rival
};

// Returns nullopt if the program should exit, after printing an error or the usage.
std::optional<Options> parse_options(int argc, char** argv);

enum class Direction : std::uint8_t { HigherIsBetter, LowerIsBetter };

// The goal of a figure. Without a limit the figure is only reported.
struct Goal {
  Direction direction = Direction::HigherIsBetter;
  std::optional<double> limit;
  bool is_noisy = true;  // false for a count, which is the same in every run
};
inline Goal at_least(double limit) { return {Direction::HigherIsBetter, limit}; }
inline Goal at_most(double limit) { return {Direction::LowerIsBetter, limit}; }
inline Goal count_at_most(double limit) { return {Direction::LowerIsBetter, limit, false}; }
inline Goal higher() { return {Direction::HigherIsBetter, {}}; }
inline Goal lower() { return {Direction::LowerIsBetter, {}}; }

struct Figure {
  std::string metric;
  std::string unit;
  Goal goal;
  double value = 0;

  bool ok() const;  // whether it meets its goal
  // The worst value that is not a regression: the goal or the recorded value (recorded.h), whichever is worse, with a
  // margin for noise. So a figure that meets its goal never fails. Returns nullopt for a figure without a goal, and for
  // a time or a rate, which a slower machine would fail with the same code.
  std::optional<double> floor() const;
  bool has_regressed() const;
};

// One repeat: returns a value in the figure's unit.
using Measure = std::function<double()>;

// A program that does the same work as ours.
struct Rival {
  std::string name;
  Goal goal;  // for the ratio: how many times as good as the rival ours is
  // If empty, the command with this name in Options::peers measures it. Without such a command the rival is skipped.
  Measure measure{};
};

// Processor time of this process so far, in seconds.
double cpu_seconds();

// Runs `repeat` once to warm up and then `repeats` times, and returns the median of what it returned.
double median(int repeats, const Measure& repeat);

// Keeps the compiler from optimising away the computation of `value`.
template <class T>
inline void keep(const T& value) {
#if defined(__GNUC__)
  asm volatile("" : : "g"(&value) : "memory");
#endif
}

class Report {
 public:
  Report(std::string name, Options options);

  // True if --only selects the figure. Check this first, because measuring takes time.
  bool wants(const std::string& metric) const;
  void add(Figure figure);
  // Measures ours and each rival in turn, Options::repeats times, so that other work of the machine affects all of
  // them alike. The figure's value and each ratio are medians. Does nothing if the figure is not wanted.
  void compare(Figure figure, const Measure& ours, const std::vector<Rival>& rivals);
  // Prints everything, and returns the exit status.
  int finish();

 private:
  struct Comparison {
    std::string rival;
    double theirs = 0;
    Figure ratio;
  };
  struct Result {
    Figure figure;
    std::vector<Comparison> comparisons;
  };
  std::optional<Rival> find(Rival rival, const std::string& metric) const;
  void print_json() const;
  void print_table() const;

  std::string name_;
  Options options_;
  std::vector<Result> results_;
};

}  // namespace raftarium::bench

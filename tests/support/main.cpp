// The main function of every test executable: runs doctest in the root of the checkout, and prints a last line with
// totals, which the launcher adds up.

#define DOCTEST_CONFIG_IMPLEMENT
#define DOCTEST_CONFIG_NO_SHORT_MACRO_NAMES
#include <doctest/doctest.h>
#include <unistd.h>

#include <iostream>
#include <string>
#include <string_view>

#include "support/checkout.h"
#include "support/skip.h"

namespace {

struct Totals : doctest::IReporter {
  static inline unsigned run = 0;
  static inline unsigned failed = 0;
  static inline unsigned skipped_at_run_time = 0;  // among those that ran
  static inline unsigned skipped_by_decorator = 0;
  static inline std::string why_skipped;  // of the running case; empty if it is not skipped
  const char* name = "";

  explicit Totals(const doctest::ContextOptions&) {}
  void test_run_end(const doctest::TestRunStats& stats) override {
    run = stats.numTestCasesPassingFilters;
    failed = stats.numTestCasesFailed;
  }
  void report_query(const doctest::QueryData&) override {}
  void test_run_start() override {}
  void test_case_start(const doctest::TestCaseData& test) override {
    name = test.m_name;
    why_skipped.clear();
  }
  void test_case_reenter(const doctest::TestCaseData&) override {}
  void test_case_end(const doctest::CurrentTestCaseStats& stats) override {
    if (why_skipped.empty() || stats.failure_flags != 0) return;
    ++skipped_at_run_time;
    std::cout << "skipped \"" << name << "\": " << why_skipped << '\n';
  }
  void test_case_exception(const doctest::TestCaseException&) override {}
  void subcase_start(const doctest::SubcaseSignature&) override {}
  void subcase_end() override {}
  void log_assert(const doctest::AssertData&) override {}
  void log_message(const doctest::MessageData&) override {}
  // Also called for the cases that a filter leaves out.
  void test_case_skipped(const doctest::TestCaseData& test) override {
    if (!test.m_skip) return;
    ++skipped_by_decorator;
    std::cout << "skipped \"" << test.m_name << "\": not in this build\n";
  }
};

DOCTEST_REGISTER_LISTENER("totals", 1, Totals);

}  // namespace

void raftarium::test::skip(std::string_view why) { Totals::why_skipped = why; }

int main(int argc, char** argv) {
  if (chdir(raftarium::test::checkout()) != 0) {
    std::cerr << "The tests read files in " << raftarium::test::checkout() << ", which is missing.\n";
    return 1;
  }
  doctest::Context context(argc, argv);
#ifdef __EMSCRIPTEN__
  context.setOption("no-colors", true);  // in WebAssembly every output claims to be a terminal
#endif
  const int status = context.run();
  if (context.shouldExit()) return status;
  if (Totals::run == 0) std::cout << "no test case matches\n";
  const unsigned skipped = Totals::skipped_at_run_time + Totals::skipped_by_decorator;
  std::cout << Totals::run - Totals::failed - Totals::skipped_at_run_time << " passed, " << Totals::failed
            << " failed";
  if (skipped > 0) std::cout << ", " << skipped << " skipped";
  std::cout << std::endl;
  return Totals::run == 0 ? 1 : status;
}

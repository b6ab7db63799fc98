#include "visit_process.h"

#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <sstream>
#include <utility>
#include <variant>

#include "base/assertion.h"
#include "base/text.h"
#include "support/seeds.h"

namespace raftarium::viz::visits {
namespace {

// The child reports in lines that begin with one of these. Any other line is its output.
enum class Tag : char { Gesture = '\1', Used = '\2', Reached = '\3', Failed = '\4' };

void send(Tag tag, const std::string& text) {
  std::fprintf(stderr, "%c%s\n", static_cast<char>(tag), text.c_str());
}

// doctest replaces the handlers while a test runs. The child needs the original ones, which may be a sanitizer's.
constexpr std::array kFatalSignals{SIGSEGV, SIGABRT, SIGFPE, SIGILL, SIGTERM, SIGINT};
const auto kOriginalHandlers = []() noexcept {
  std::array<struct sigaction, kFatalSignals.size()> handlers{};
  for (std::size_t i = 0; i < handlers.size(); ++i) sigaction(kFatalSignals[i], nullptr, &handlers[i]);
  return handlers;
}();

template <class Command>
std::string command_name() {
  const std::string signature = __PRETTY_FUNCTION__;  // "… [with Command = raftarium::viz::cmd::Undo; …"
  const std::size_t end = signature.find_first_of(";]", signature.find("Command = "));
  const std::size_t begin = signature.rfind(':', end) + 1;
  return "cmd::" + signature.substr(begin, end - begin);
}

// A family of commands is a variant, and may contain further families.
template <class Command>
struct Commands {
  static std::string name(const Command&) { return command_name<Command>(); }
  static void list(std::set<std::string>& names) { names.insert(command_name<Command>()); }
};
template <class... Members>
struct Commands<std::variant<Members...>> {
  static std::string name(const std::variant<Members...>& family) {
    return std::visit([]<class Member>(const Member& one) { return Commands<Member>::name(one); }, family);
  }
  static void list(std::set<std::string>& names) { (Commands<Members>::list(names), ...); }
};
using AllCommands = Commands<Steering::variant>;

std::string action_name(sim::Command::Kind kind) { return base::text("action ", sim::describe(kind)); }

void report_commands(const CommandQueue::Batch& batch) {
  for (const Steering& steering : batch.steerings) send(Tag::Reached, AllCommands::name(steering));
  for (const sim::Command& act : batch.acts) send(Tag::Reached, action_name(act.kind));
}

// Ends the process if the gesture fails a check.
void play_in_child(const Gesture& gesture, BrowserTab& tab) {
  send(Tag::Gesture, gesture);
  if (const std::string problem = perform(gesture, tab); !problem.empty()) {
    send(Tag::Failed, problem);
    _exit(1);
  }
  if (tab.is_open()) send(Tag::Reached, activity_of(tab.app()));
}

// A failed check prints values after its expression, and they change while a visit shrinks.
std::string cause_of_crash(const std::string& output, int status) {
  std::istringstream lines(output);
  std::string cause;
  for (std::string line; std::getline(lines, line);) {
    if (cause.empty() || line.starts_with("SUMMARY: ")) cause = line;
  }
  if (!cause.empty()) return cause;
  return WIFSIGNALED(status) ? strsignal(WTERMSIG(status))
                             : base::text("Exit status ", WEXITSTATUS(status));
}

VisitResult in_child(const std::function<void(BrowserTab&)>& visit, Usage& usage) {
  std::array<int, 2> ends{};
  RAFTARIUM_CHECK(pipe(ends.data()) == 0, "no pipe for a visit");
  std::fflush(nullptr);
  const pid_t child = fork();
  RAFTARIUM_CHECK(child >= 0, "no process for a visit");
  if (child == 0) {
    for (std::size_t i = 0; i < kFatalSignals.size(); ++i)
      sigaction(kFatalSignals[i], &kOriginalHandlers[i], nullptr);
    const rlim_t seconds = test::kSanitized ? 600 : 30;  // of processor time, after which a visit hangs
    const rlimit time{seconds, seconds + 1};
    const rlimit no_core{0, 0};
    setrlimit(RLIMIT_CPU, &time);
    setrlimit(RLIMIT_CORE, &no_core);
    dup2(ends[1], STDERR_FILENO);
    [&]() noexcept {
      BrowserTab tab(report_commands);
      visit(tab);
    }();
    _exit(0);
  }
  close(ends[1]);
  std::string received;
  std::array<char, 4096> buffer{};
  for (ssize_t count = 0; (count = read(ends[0], buffer.data(), buffer.size())) > 0;)
    received.append(buffer.data(), static_cast<std::size_t>(count));
  close(ends[0]);
  int status = 0;
  waitpid(child, &status, 0);

  VisitResult result;
  std::istringstream lines(received);
  for (std::string line; std::getline(lines, line);) {
    if (line.empty()) continue;
    const auto tag = static_cast<Tag>(line.front());
    if (tag == Tag::Gesture) {
      result.gestures.push_back(line.substr(1));
    } else if (tag == Tag::Used) {
      ++usage[line.substr(1)];
    } else if (tag == Tag::Reached) {
      result.reached.insert(line.substr(1));
    } else {
      if (tag == Tag::Failed) result.failure = line.erase(0, 1);
      result.output += line + '\n';
    }
  }
  if (status != 0 && result.failure.empty()) result.failure = cause_of_crash(result.output, status);
  return result;
}

}  // namespace

VisitResult random_visit(std::uint64_t seed, std::size_t length, const Entrances& entrances, Usage& usage) {
  const auto visit = [&](BrowserTab& tab) {
    Visitor visitor(seed, entrances, usage, [](const std::string& key) { send(Tag::Used, key); });
    for (const Gesture& gesture : visitor.arrive()) play_in_child(gesture, tab);
    for (std::size_t i = 0; i < length; ++i) play_in_child(visitor.next(tab), tab);
  };
  return in_child(visit, usage);
}

VisitResult repeat_visit(const Gestures& gestures) {
  Usage unused;
  const auto visit = [&](BrowserTab& tab) {
    for (const Gesture& gesture : gestures) play_in_child(gesture, tab);
  };
  return in_child(visit, unused);
}

VisitResult shrink(VisitResult failed) {
  if (failed.failure == strsignal(SIGXCPU)) return failed;  // each attempt would take as long
  for (std::size_t chunk = (failed.gestures.size() + 1) / 2; chunk > 0;) {
    const std::size_t before = failed.gestures.size();
    for (std::size_t at = 0; at + 1 < failed.gestures.size();) {
      Gestures fewer = failed.gestures;
      const auto first = fewer.begin() + static_cast<std::ptrdiff_t>(at);
      fewer.erase(first, first + static_cast<std::ptrdiff_t>(std::min(chunk, fewer.size() - 1 - at)));
      if (VisitResult result = repeat_visit(fewer); result.failure == failed.failure) {
        failed = std::move(result);
      } else {
        at += chunk;
      }
    }
    if (chunk > 1 || failed.gestures.size() == before) chunk /= 2;
  }
  return failed;
}

std::set<std::string> commands_and_activities() {
  std::set<std::string> names;
  AllCommands::list(names);
  for (std::size_t kind = 0; kind < sim::kCommandKinds; ++kind)
    names.insert(action_name(static_cast<sim::Command::Kind>(kind)));
  for (const auto& file : std::filesystem::recursive_directory_iterator("viz/app")) {
    std::istringstream header(file.path().extension() == ".h" ? text_of_file(file.path()) : "");
    for (std::string line; std::getline(header, line);) {
      const std::size_t end = line.find(" : public ");
      if (!line.starts_with("class ") || end == std::string::npos) continue;
      const std::string name = line.substr(6, end - 6);
      if (name != "Activity" && (name.ends_with("Activity") || name.ends_with("Play"))) names.insert(name);
    }
  }
  return names;
}

}  // namespace raftarium::viz::visits

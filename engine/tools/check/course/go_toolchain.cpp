#include "check/course/go_toolchain.h"

#include <map>
#include <string_view>

#include "base/encoding.h"
#include "base/text.h"
#include "check/course/go_source.h"
#include "check/run/command.h"
#include "json/json_writer.h"

namespace raftarium::check {

namespace {

constexpr int kOldestGo = 18;
// testing/synctest came with Go 1.25. Raise the newest version once `go_lab_test.py --long` passes with it.
constexpr int kOldestVirtualGo = 25;
constexpr int kNewestTestedGo = 26;

// The functions named simulation… are in assets/kit/6.5840/_runtime/simulation.go.
struct RuntimeEdit {
  const char* file;
  std::string_view find;  // occurs exactly once
  std::string_view replace;
};
constexpr RuntimeEdit kRuntimeEdits[] = {
    // Without its monitor thread, the scheduler never preempts by real time, and its queue is first in, first out.
    {"proc.go", "const haveSysmon = GOARCH != \"wasm\"", "const haveSysmon = false"},
    // This counter also counts the runtime's own goroutines.
    {"proc.go", "if pp.schedtick%61 == 0 && ", "if false && "},
    // Hash keys, the order of maps, math/rand, and the choice of a select.
    {"rand.go", "globalRand.state.Init(*seed)", "globalRand.state.Init([32]byte{})"},
    {"rand.go", "func rand() uint64 {",
     "func rand() uint64 { if simulationIsActive() { return simulationRand() }"},
    {"select.go", "cheaprandn(uint32(norder + 1))", "randn(uint32(norder + 1))"},
    // A select arms its timers in the order of their addresses, so each draws its rank when it is created instead.
    {"time.go", "t.rand = cheaprand()", ""},
    {"time.go", "func (t *timer) init(f func(arg any, seq uintptr, delay int64), arg any) {",
     "func (t *timer) init(f func(arg any, seq uintptr, delay int64), arg any) { "
     "if simulationIsActive() { t.rand = uint32(simulationRand()) }"},
    // Package variables are initialized outside the bubble, where they would see the real clock.
    {"time.go", "return time_now()", "return simulationStartTime()"},
    // A mutex changes its order of waiters once one has waited for a millisecond.
    {"sema.go", "func internal_sync_nanotime() int64 {",
     "func internal_sync_nanotime() int64 { if getg().bubble != nil { return getg().bubble.now }"},
    // Otherwise virtual time would stop for good if a goroutine sleeps while another waits for its lock.
    {"runtime2.go", "var isIdleInSynctest = [len(waitReasonStrings)]bool{",
     "var isIdleInSynctest = [len(waitReasonStrings)]bool{waitReasonSyncMutexLock: true, "
     "waitReasonSyncRWMutexLock: true, waitReasonSyncRWMutexRLock: true,"},
};

}  // namespace

base::Result<std::string> run_go(const Program& program, const std::string& arguments) {
  // A confined build may have only 512 threads, however many cores there are.
  return run_command(program,
                     base::text(program.confined ? "GOMAXPROCS=4 " : "",
                                "GOTOOLCHAIN=local GOPROXY=off GOFLAGS=-mod=mod GOWORK=off GO111MODULE=on "
                                "CGO_ENABLED=0 go ",
                                arguments),
                     program.folder + "/home");
}

base::Result<GoToolchain> find_go(const Program& program) {
  const std::string expected = base::text("expected Go 1.", kOldestGo, " or newer on the PATH, got ");
  const auto output = run_go(program, "env GOVERSION GOROOT");
  if (!output) {
    const std::string& why = output.error().message;
    return base::Error{expected + why.substr(why.rfind('\n') + 1)};
  }
  const std::size_t line_end = output->rfind('\n');
  GoToolchain go{base::printable(output->substr(0, line_end)), 0, output->substr(line_end + 1)};
  go.minor = minor_version_after("go1.", go.version);
  if (go.minor < kOldestGo)
    return base::Error{expected + (go.version.empty() ? "an older one" : go.version)};
  return go;
}

bool is_untested(const GoToolchain& go) { return go.minor > kNewestTestedGo; }

std::string go_install_advice() {
  return base::text("For virtual time, install Go 1.", kNewestTestedGo,
                    " from https://go.dev/dl/ and put its bin folder first on the PATH");
}

base::Result<std::string> write_runtime_overlay(const GoToolchain& go,
                                                const std::filesystem::path& folder) {
  const auto refuse = [&](const std::string& why) {
    return base::Error{base::text(go.version, " ", why, ". ", go_install_advice())};
  };
  if (go.minor < kOldestVirtualGo) return refuse("is too old");
  const std::filesystem::path runtime = go.root / "src" / "runtime";
  SourceFiles files{{"simulation.go", kit_source("simulation.go")}};
  for (const RuntimeEdit& edit : kRuntimeEdits) {
    std::string& text = files[edit.file];
    if (text.empty()) text = read_source(runtime / edit.file);
    const std::size_t at = text.find(edit.find);
    if (at == std::string::npos || at != text.rfind(edit.find))
      return refuse(base::text("has an unknown runtime/", edit.file));
    text.replace(at, edit.find.size(), edit.replace);
  }
  json::JsonWriter json;
  json.open('{').key("Replace").open('{');
  for (const auto& file : files)
    json.field((runtime / file.first).string(), (folder / file.first).string());
  files["overlay.json"] = json.close('}').close('}').take();
  if (const base::Status written = write_sources(files, folder); !written) return written.error();
  return (folder / "overlay.json").string();
}

}  // namespace raftarium::check

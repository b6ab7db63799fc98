#include "check/course/lab_module.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "base/text.h"
#include "check/course/lab_persister.h"

namespace raftarium::check {

namespace {

constexpr std::string_view kLabModule = "6.5840";
constexpr std::string_view kStandIns[] = {"host/host.go",      "host/outbox.go",       "host/persister.go",
                                          "host/real_time.go", "host/virtual_time.go", "labgob/labgob.go",
                                          "labrpc/labrpc.go",  "raftapi/raftapi.go",   "tester1/tester.go",
                                          "server/godebug.go", "server/main.go",       "server/roles.go",
                                          "server/service.go", "server/solution.go"};
constexpr std::string_view kMarkOfPersister = "type Persister struct";
// The lab's own files in the solution's package are known by their contents, because students reuse their names.
constexpr std::string_view kMarksOfTheLab[] = {kMarkOfPersister, "type rfsrv struct",
                                               "type Rfproxy struct"};

// Sorted, and without hidden entries and symbolic links.
std::vector<std::filesystem::path> entries_of(const std::filesystem::path& folder) {
  std::vector<std::filesystem::path> entries;
  std::error_code error;
  for (std::filesystem::directory_iterator at(folder, error), end; !error && at != end;
       at.increment(error)) {
    if (!at->path().filename().string().starts_with('.') && !at->is_symlink(error))
      entries.push_back(at->path());
  }
  std::ranges::sort(entries);
  return entries;
}

// By file name. Tests and the lab's own files are left out.
SourceFiles sources_of_package(const std::filesystem::path& folder) {
  SourceFiles files;
  for (const std::filesystem::path& file : entries_of(folder)) {
    if (file.extension() != ".go" || file.string().ends_with("_test.go")) continue;
    std::string text = read_source(file);
    const std::vector<std::string> imports = imports_of(text);
    const auto is_marked = [&](std::string_view mark) { return text.contains(mark); };
    const bool is_of_lab =
        std::ranges::contains(imports, "testing") || std::ranges::any_of(kMarksOfTheLab, is_marked);
    if (!text.empty() && (!is_of_lab || is_marked("\nfunc Make(")))
      files[file.filename().string()] = std::move(text);
  }
  return files;
}

// The text before "/labrpc" in the imports of the file with Make, such as "6.824". Empty if this is no solution.
std::string module_name_in(const SourceFiles& files) {
  constexpr std::string_view kRpc = "/labrpc";
  for (const auto& file : files) {
    if (!file.second.contains("\nfunc Make(") || !file.second.contains("ApplyMsg")) continue;
    for (const std::string& path : imports_of(file.second)) {
      if (path.ends_with(kRpc)) return path.substr(0, path.size() - kRpc.size());
    }
  }
  return {};
}

// The language version decides what a loop variable means, so the lab's is kept if the installed Go allows it.
std::string go_mod_for(const std::string& theirs, int go_minor, bool keeps_requirements) {
  const int wanted = minor_version_after("\ngo 1.", theirs);
  std::string ours = base::text("module ", kLabModule, "\ngo 1.",
                                wanted == 0 ? go_minor : std::min(wanted, go_minor), "\n");
  const std::size_t requirements = theirs.find("\nrequire");
  return keeps_requirements && requirements != std::string::npos ? ours + theirs.substr(requirements)
                                                                 : ours;
}

// Everywhere, because a comment may have the same import.
void rename_import(std::string& source, const std::string& from, const std::string& to) {
  const std::string quoted = base::text("\"", from, "\"");
  for (std::size_t at = source.find(quoted); at != std::string::npos; at = source.find(quoted, at + 1))
    source.replace(at + 1, from.size(), to);
}

// Whether the path begins with a host name, as "example.com/deque" does.
bool is_third_party(const std::string& import) { return import.find('.') < import.find('/'); }

// `home` is the package that declares Persister.
void note_replaced(const std::filesystem::path& root, const std::filesystem::path& home,
                   LabModule& module) {
  for (const std::filesystem::path& file : entries_of(home)) {
    const std::string text = file.extension() == ".go" ? read_source(file) : "";
    if (!text.contains(kMarkOfPersister) || text.contains("\nfunc Make(")) continue;
    module.replaced.push_back(file.lexically_relative(root).string());
    const std::vector<std::string> edited = edited_persister_methods(text);
    if (edited.empty()) continue;
    module.warning = base::printable(base::text(
        module.replaced.back(), " differs from the lab's in ", base::listed(edited),
        ". Your edits are ignored: Raftarium's Persister acts like the original, with which the course grades"));
  }
  for (const char* package : {"labgob", "labrpc", "raftapi"}) {
    if (!entries_of(root / package).empty()) module.replaced.emplace_back(package);
  }
}

}  // namespace

std::filesystem::path find_raft_package(const std::filesystem::path& top) {
  constexpr std::size_t kMaxFolders = 5000;
  // Students keep the folder of an earlier year, or copies under other names.
  const auto rank = [](const std::filesystem::path& folder) {
    return folder.empty() ? 0 : folder.filename() == "raft1" ? 3 : folder.filename() == "raft" ? 2 : 1;
  };
  std::filesystem::path best;
  std::vector<std::filesystem::path> folders{top};
  for (std::size_t i = 0; i < folders.size() && i < kMaxFolders; ++i) {
    if (rank(folders[i]) > rank(best) && !module_name_in(sources_of_package(folders[i])).empty())
      best = folders[i];
    if (best == top) break;
    std::error_code error;
    for (std::filesystem::path& entry : entries_of(folders[i])) {
      if (std::filesystem::is_directory(entry, error)) folders.push_back(std::move(entry));
    }
  }
  return best;
}

LabModule lab_module_of(const std::filesystem::path& package, const std::filesystem::path& boundary,
                        int go_minor) {
  LabModule module;
  std::set<std::string> known{"raft"};
  for (const std::string_view path : kStandIns) {
    module.files[std::string(path)] = kit_source(path.substr(path.find('/') + 1));
    known.emplace(path.substr(0, path.find('/')));
  }
  const std::filesystem::path root = package == boundary ? package : package.parent_path();
  const std::string prefix = module_name_in(sources_of_package(package)) + "/";
  module.before_2023 = prefix == "6.824/";
  bool uses_tester = false;
  bool uses_third_parties = false;
  std::vector<std::pair<std::filesystem::path, std::string>> left{{package, "raft"}};
  while (!left.empty()) {
    const auto [from, to] = left.back();
    left.pop_back();
    for (auto& [name, text] : sources_of_package(from)) {
      for (const std::string& import : imports_of(text)) {
        if (!import.starts_with(prefix)) {
          uses_third_parties = uses_third_parties || is_third_party(import);
          continue;
        }
        const std::string inner = import.substr(prefix.size());
        uses_tester = uses_tester || inner == "tester1";
        rename_import(text, import, base::text(kLabModule, "/", inner));
        if (!inner.contains("..") && !inner.starts_with('/') && known.insert(inner).second)
          left.emplace_back(root / inner, inner);
      }
      module.files[base::text(to, "/", name)] = std::move(text);
    }
  }
  if (!uses_tester) module.files["raft/persister_before_2025.go"] = kit_source("persister_before_2025.go");
  note_replaced(root, uses_tester ? root / "tester1" : package, module);
  module.files["go.mod"] = go_mod_for(read_source(root / "go.mod"), go_minor, uses_third_parties);
  module.files["go.sum"] = read_source(root / "go.sum");
  return module;
}

}  // namespace raftarium::check

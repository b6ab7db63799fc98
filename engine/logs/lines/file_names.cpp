#include "logs/lines/file_names.h"

#include <algorithm>
#include <map>
#include <set>

#include "logs/lines/scan.h"

namespace raftarium::logs {

namespace {

struct Split {
  std::vector<std::string> folders;  // the innermost first
  std::string stem;
};

// Splits a path, and removes the number or date that log rotation adds.
Split split_path(const std::string& path) {
  const std::vector<std::string_view> names = split(path, "/");
  Split parts{{names.rbegin() + 1, names.rend()},
              std::string(names.back().substr(0, names.back().find('.', 1)))};
  const std::size_t day = parts.stem.find("-20");
  if (day != std::string::npos && day > 0 && day + 3 < parts.stem.size() && is_digit(parts.stem[day + 3]))
    parts.stem.resize(day);
  return parts;
}

// Whether one of these folders is inside another one, as for archived logs.
bool is_within(const std::set<std::vector<std::string>>& folders) {
  return any_of(folders, [&](const std::vector<std::string>& outer) {
    return any_of(folders, [&](const std::vector<std::string>& inner) {
      return inner.size() > outer.size() && std::equal(outer.rbegin(), outer.rend(), inner.rbegin());
    });
  });
}

}  // namespace

std::vector<std::string> names_of_files(const std::vector<std::string>& files) {
  std::vector<Split> all;
  std::map<std::string, std::set<std::vector<std::string>>> folders;  // by stem
  for (const std::string& file : files) {
    all.push_back(split_path(file));
    folders[all.back().stem].insert(all.back().folders);
  }
  std::vector<std::string> names;
  for (const Split& file : all) {
    const std::set<std::vector<std::string>>& same = folders[file.stem];
    std::string name = file.stem;
    // Use the innermost folder whose name differs in all of the paths.
    const bool apart = same.size() > 1 && !is_within(same);
    for (std::size_t level = 0; apart && level < file.folders.size(); ++level) {
      std::set<std::string> here;
      for (const std::vector<std::string>& other : same)
        here.insert(level < other.size() ? other[level] : "");
      if (here.size() < same.size()) continue;
      name = file.folders[level];
      break;
    }
    names.push_back(std::move(name));
  }
  return names;
}

}  // namespace raftarium::logs

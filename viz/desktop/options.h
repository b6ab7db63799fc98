#pragma once
// DesktopOptions: the window's command line. main.cpp parses it.

#include <optional>
#include <string>
#include <vector>

namespace raftarium::viz {

struct DesktopOptions {
  std::string file;
  std::vector<std::string> follow;
  std::string attach;
  bool check = false;
  std::vector<std::string> program;  // the words after "--"
  std::string lesson;
  std::string exercise;
  std::string experiment;
  std::string logs;
  std::optional<std::string> size;  // nullopt: the remembered one
  std::optional<bool> dialogs;      // nullopt: only without automation
  std::string automation;
  double scale = 0;      // 0: the monitor's scale
  double speed = 0;      // virtual seconds per real second; 0: the default
  std::string at = "0";  // a virtual time
  bool paused = false;
  bool nonstop = false;
  bool present = false;
  bool light = false;
  bool still = false;
  bool gallery = false;
};

}  // namespace raftarium::viz

#pragma once
// The tabs of the dock and of the side panel. panels/dock/dock.cpp draws their contents.

#include <array>
#include <cstddef>
#include <cstdint>

namespace raftarium::viz {

enum class Tab : std::uint8_t {
  Logs,
  Answer,
  Moves,
  Exercise,
  Story,
  Member,
  Rules,
  Code,
  Disk,
  Clients,
  Metrics
};

struct DockTab {
  Tab tab;
  const char* name;   // "disk": the regions tab.disk and palette.tab.disk
  const char* label;  // on the tab
  const char* brief;  // a short label for narrow windows
  const char* shows;  // in the palette
  // Data that the frame contains only while this tab is open.
  enum class Needs : std::uint8_t { Nothing, Trace, Disk } needs;
  bool side = false;  // a wide window has it in the side panel instead of the dock
};

// In the order of Tab.
inline constexpr std::array<DockTab, 11> kDockTabs = {{
    {Tab::Logs, "logs", "Logs", "Logs", "Show the logs", DockTab::Needs::Nothing},
    {Tab::Answer, "answer", "Answer", "Answer", "Show the open answer", DockTab::Needs::Nothing, true},
    {Tab::Moves, "moves", "Moves", "Moves", "Show the moves", DockTab::Needs::Nothing, true},
    {Tab::Exercise, "exercise", "Exercise", "Exercise", "Make an exercise", DockTab::Needs::Nothing, true},
    {Tab::Story, "story", "Story", "Story", "Show the story", DockTab::Needs::Nothing, true},
    {Tab::Member, "member", "Server", "Server", "Show the inspector", DockTab::Needs::Nothing, true},
    {Tab::Rules, "rules", "Rules", "Rules", "Show the rules of Raft", DockTab::Needs::Nothing, true},
    {Tab::Code, "code", "Code", "Code", "Show the source code", DockTab::Needs::Nothing, true},
    {Tab::Disk, "disk", "Disk", "Disk", "Show the disk", DockTab::Needs::Disk},
    {Tab::Clients, "clients", "Clients", "Clients", "Show the clients", DockTab::Needs::Nothing},
    {Tab::Metrics, "metrics", "Metrics", "Metrics", "Show the metrics", DockTab::Needs::Trace},
}};
// Links, lessons and answers can name the sequence diagram among the tabs.
inline constexpr const char* kSequenceAsTab = "space_time";
constexpr const DockTab& dock_tab(Tab tab) { return kDockTabs[static_cast<std::size_t>(tab)]; }

}  // namespace raftarium::viz

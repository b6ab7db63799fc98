#pragma once
// Host: what the program needs from its surroundings, a window (viz/desktop) or a page (web).

#include <cstddef>
#include <functional>
#include <memory>
#include <string>

#include "base/result.h"
#include "viz/actions/file_menu.h"
#include "viz/experiment/runner.h"
#include "viz/screen/command_queue.h"

namespace raftarium::viz {

// The scenario, lesson or exercise that is open, in the words of a link.
struct Opened {
  const char* kind;  // "scenario", "answer", "lesson" or "exercise"; "home" for the first screen
  std::string name;
  std::size_t place = 0;  // number of its session in the store (session_store.h); 0: it has none yet
  std::string brings{};   // end of a link to it: lessons and exercises that are not built in
  bool stays = false;     // the user stays with the same cluster, or it begins again
};

// The name under which Host::keep stores whether the user wants "all" controls.
inline constexpr const char* kControlsKey = "controls";

// Every function may be empty. Only the host knows whether a copy or a save has happened, so the program reports
// neither on its own: `share` and `copy` are answered with App::copied(), and `save` returns the outcome.
struct Host {
  std::function<void(const std::string& query)> share;  // "?scenario=split_brain&v=8&t=1200000"
  // Saves a file of this name for the user. Returns what has happened, without a full stop: "Saved a.json".
  std::function<base::Result<std::string>(const std::string& name, const std::string& text)> save;
  // Lets the user make a picture or a video of a session. `moment` is the present view, as a link's query.
  // It has "from" if a video should be the replay of the user's actions.
  // For the steps of an answer, `session` is its chapter, and `moment` has "answer=" and its position.
  std::function<void(const std::string& name, const std::string& session, const std::string& moment)> film;
  std::function<void(const std::string& query)>
      embed;                           // offers the code that shows this link in a web page
  std::function<void()> choose_files;  // lets the user choose files, and opens them
  std::function<void(bool dark)> theme_changed;
  std::function<void(bool is_on)> presents;              // presentation mode has begun or ended
  std::function<void(const FileCommand& command)> file;  // if it is empty, there is no File menu
  // Called once for each thing that is opened, after the session before it was stored.
  std::function<void(const Opened& now)> opened;
  // Called after `opened`, and whenever the document or its view has changed. `link` opens the document, and is empty
  // if the address is to stay: within a step of a lesson, in an exercise, or if the document is too large. `view` is
  // for App::show_again().
  std::function<void(const std::string& link, const std::string& view)> changed;
  std::function<void()> lesson_left;  // finished or not; also when the welcome screen is left for free play
  // Called instead of storing a session in which nothing was done. `moment` is its view as a link's query:
  // "t=1200000&paused&tab=disk".
  std::function<void(const std::string& moment)> unkept;
  // A small store on this device. `kept` returns an empty text for unknown names. Names that begin with "visit " last
  // only as long as the window or tab.
  std::function<void(const std::string& name, const std::string& text)> keep;
  std::function<std::string(const std::string& name)> kept;
  std::function<void(const std::string& text)> copy;  // to the clipboard
  // Ends the search that runs, and begins this one in the background unless it is empty (hunt::search_goal). The host
  // passes its reports to App::searched().
  std::function<void(const std::string& request)> search;
  // Runs answer_check() (chapter_checker.h) in the background, and passes its result to App::checked(). An empty
  // request ends the check that runs, without a result.
  std::function<void(const std::string& request)> check;
  std::shared_ptr<Runner> runner;  // plays the runs of experiments; may be null
  // Called with an experiment's figures when its runs have ended, and with an empty text while there are none to show.
  // Each line is a row of cells with tabs between them. The first has the headings.
  std::function<void(const std::string& table)> tabulate;
  // A browser guards its clipboard, so the page calls App::paste_table() later. Otherwise Dear ImGui's is used.
  std::function<void()> request_paste;
  // Opens a link of a lesson in the browser.
  std::function<void(const std::string& url)> open_url;
  // Shows a page of the manual in the browser, such as "students/screen.html#keys". If it is empty, the screen has no
  // links to the manual.
  std::function<void(const std::string& page)> open_manual;
  // The same for a page of the answers, such as "elections.html#longest-log".
  std::function<void(const std::string& page)> open_chapter;
  // A steady clock in seconds, by which long simulations are cut into frames. Without it, they are cut by events.
  std::function<double()> now_s;
  // For tests: called with the commands of a frame, before they are carried out.
  std::function<void(const CommandQueue::Batch& batch)> commanded;
  bool reduced_motion = false;
  bool dark = true;
};

}  // namespace raftarium::viz

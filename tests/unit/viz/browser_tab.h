#pragma once
// BrowserTab: the App in a tab with an address, a history and storage, as web/page/link.mjs keeps them. The work of the
// page's workers is done only on request, and with small limits.

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "manual_runner.h"
#include "screen.h"

namespace raftarium::viz::visits {

class BrowserTab {
 public:
  struct File {
    std::string name;
    std::string text;
  };
  using Commanded = std::function<void(const CommandQueue::Batch&)>;
  explicit BrowserTab(Commanded commanded) : commanded_(std::move(commanded)) {}

  bool is_open() const { return screen_ != nullptr; }
  // These three keep their effect through later loads.
  void resize(Vec2 size) { size_ = size; }
  void set_preferences(bool reduced_motion, bool screen_reader);
  // Short runs then take several frames to load, as long ones always do.
  void load_slowly() { loads_slowly_ = true; }
  // Loads the page anew, in a new entry of the history.
  void load(const std::string& address);

  // REQUIRES for the following: is_open().
  Screen& screen() { return *screen_; }
  App& app() { return screen_->app(); }
  const std::string& address() const { return history_[at_].address; }
  void draw(int frames = 1, double real_s = 1.0 / 60);
  void reload();
  void replace_tab();                // closes the tab, and opens the bare address in a new one
  void travel(Direction direction);  // the browser's Back or Forward
  void drop(const File& file);
  void paste_link(const std::string& link);
  // Finishes the search and the chapter checks, and plays some runs of the experiment.
  void work();

  std::map<std::string, std::string>& storage() { return storage_; }
  bool is_full = false;  // the device refuses any text that needs more room than the one before it

  // The last ones that the program has handed out. Empty if there was none.
  std::string shared_link;
  File saved_file;

 private:
  struct Entry {
    std::string address;
    std::size_t id = 0;     // equal for the views of one document
    std::string session{};  // as session_in() names it
    std::optional<File> file{};
    std::string view{};
    bool came = false;  // by a link, and not shown yet
    bool welcomes = false;
  };
  // What the program has reported while it followed the address.
  struct Report {
    std::string link;
    std::string view;
    bool is_new = false;
  };

  Entry& here() { return history_[at_]; }
  std::string view() { return here().view.empty() ? "watch" : here().view; }
  std::string assignment() const;
  std::string session_in(std::size_t place);
  Host make_host();
  void start();
  base::Status wait_for(const base::Status& begun);  // the document that is opening
  void follow();
  void bring(const File& file, const std::string& address);
  void push(Entry entry);
  void set_address(const std::string& link);
  void opened(const Opened& now);
  void changed(const std::string& link, const std::string& view);
  void store(const std::string& name, const std::string& text);

  Commanded commanded_;
  Vec2 size_{1280, 800};
  bool reduced_motion_ = false;
  bool screen_reader_ = false;
  bool loads_slowly_ = false;
  std::map<std::string, std::string> storage_;
  std::vector<Entry> history_;
  std::size_t at_ = 0;
  std::size_t ids_ = 0;
  bool follows_ = false;   // the program's reports add no entry
  bool replaces_ = false;  // the next change of the view adds no entry
  Report report_;
  std::string own_link_;  // of the last task that was opened, if it is not built in
  std::string search_;
  std::string check_;
  std::shared_ptr<ManualRunner> runner_;
  std::unique_ptr<Screen> screen_;
};

// `address` without these parts of its query, and with `added` at the end of the query.
std::string with_query_parts(const std::string& address, const std::vector<std::string>& removed,
                             const std::string& added);

}  // namespace raftarium::viz::visits

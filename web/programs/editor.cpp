// The page's log editor: viz/log_editor in place of the laboratory.

#include <emscripten/emscripten.h>

#include <memory>
#include <string>
#include <utility>

#include "viz/log_editor/log_editor.h"
#include "web/programs/page_calls.h"
#include "web/programs/view_picture.h"

// Calls to page/editor.mjs.
// clang-format off
EM_JS(void, page_edited, (const char* link), { Module["page"]["edited"](UTF8ToString(link)); })
EM_JS(void, page_request_paste, (void), { Module["page"]["requestPaste"](); })
// clang-format on

namespace {

namespace viz = raftarium::viz;
using raftarium::web::surface;

struct Editing {
  std::string earlier_table;
  viz::LogEditorView* view = nullptr;
};

Editing& editing() {
  static Editing the_editing;
  return the_editing;
}

}  // namespace

extern "C" {

// Takes text_in() as viz::LogEditorHost::earlier_table.
EMSCRIPTEN_KEEPALIVE void set_earlier_table() { editing().earlier_table = surface().in; }

// Opens the table or the link in text_in().
EMSCRIPTEN_KEEPALIVE void open_table() {
  viz::LogEditorHost host;
  host.earlier_table = editing().earlier_table;
  host.keep = [](const std::string& link) { page_edited(link.c_str()); };
  host.save = raftarium::web::save_to_downloads;
  host.share = [](const std::string& link) { page_share(link.c_str()); };
  host.copy = [](const std::string& text) { page_copy(text.c_str()); };
  host.request_paste = page_request_paste;
  host.changed = [](const std::string& link) { page_changed(link.c_str()); };
  auto view = viz::make_log_editor(surface().in, std::move(host));
  editing().view = view.get();
  raftarium::web::prepare_view(std::move(view), "table");
}

// Replaces the table by that in text_in(). REQUIRES: open_table() was called.
EMSCRIPTEN_KEEPALIVE void paste_table() { editing().view->paste(surface().in); }

}  // extern "C"

#pragma once
// Calls from the program to the page script, implemented in JavaScript (page_calls.cpp). Texts are valid only during
// the call.

#include <string>

#include "base/result.h"

extern "C" {

void page_share(const char* query);  // "?scenario=split_brain&t=1200000": the user wants this link
void page_save(const char* name, const char* text);                         // the user wants this file
void page_film(const char* name, const char* session, const char* moment);  // viz::Host
void page_choose_files(void);                                               // the user wants to open files
void page_copy(const char* text);                                           // to the clipboard
void page_theme(bool dark);                                                 // the user chose these colours
void page_opened(const char* kind, const char* name, int place, const char* brings,
                 bool stays);                        // viz::Opened
void page_unkept(const char* moment);                // viz::Host
void page_lesson_left(void);                         // the lesson was finished or skipped
void page_keep(const char* name, const char* text);  // stores a text for the next visit
void page_recall(const char* name);                  // writes the stored text to text_in(); empty if none
void page_search(const char* request);               // viz::Host
void page_check(const char* request);                // viz::Host
void page_changed(const char* link, const char* view, const char* title);  // viz::Host
void page_presents(bool is_on);                                            // viz::Host
void page_embed(const char* query);                                        // viz::Host
void page_run(const char* experiment);  // gives the workers this JSON; empty: stops them
void page_tabulate(const char* table);  // viz::Host
void page_request_paste(void);          // viz::Host
bool page_has_manual(void);
void page_manual(const char* page);  // viz::Host::open_manual
void page_request_chapters(void);    // the page calls add_chapter() later
bool page_has_chapters(void);
void page_chapter(const char* page);  // viz::Host::open_chapter
void page_open_url(const char* url);
void page_cursor(int cursor);      // an ImGuiMouseCursor
void page_tell(const char* news);  // for screen readers: one sentence per line
void page_mark(const char* name);  // sets a performance mark

}  // extern "C"

namespace raftarium::web {

// For viz::Host::save. A page cannot tell whether the browser has stored the file: the user may cancel.
inline base::Result<std::string> save_to_downloads(const std::string& name, const std::string& text) {
  page_save(name.c_str(), text.c_str());
  return "Started the download of " + name;
}

// For viz::Host::open_manual.
inline void open_manual(const std::string& page) { page_manual(page.c_str()); }

}  // namespace raftarium::web

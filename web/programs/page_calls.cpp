#include "web/programs/page_calls.h"

#include <emscripten/emscripten.h>

// page.mjs passes Module.page when it starts the program.
// clang-format off
EM_JS(void, page_share, (const char* query), { Module["page"]["share"](UTF8ToString(query)); })
EM_JS(void, page_save, (const char* name, const char* text), {
  Module["page"]["save"](UTF8ToString(name), UTF8ToString(text));
})
EM_JS(void, page_film, (const char* name, const char* text, const char* moment), {
  Module["page"]["film"](UTF8ToString(name), UTF8ToString(text), UTF8ToString(moment));
})
EM_JS(void, page_choose_files, (void), { Module["page"]["chooseFiles"](); })
EM_JS(void, page_copy, (const char* text), { Module["page"]["copy"](UTF8ToString(text)); })
EM_JS(void, page_theme, (bool dark), { Module["page"]["theme"](!!dark); })
EM_JS(void, page_opened, (const char* kind, const char* name, int place, const char* brings, bool stays), {
  Module["page"]["opened"](UTF8ToString(kind), UTF8ToString(name), place, UTF8ToString(brings), !!stays);
})
EM_JS(void, page_unkept, (const char* moment), { Module["page"]["unkept"](UTF8ToString(moment)); })
EM_JS(void, page_lesson_left, (void), { Module["page"]["lessonLeft"](); })
EM_JS(void, page_keep, (const char* name, const char* text), {
  Module["page"]["keep"](UTF8ToString(name), UTF8ToString(text));
})
EM_JS(void, page_recall, (const char* name), { Module["page"]["recall"](UTF8ToString(name)); })
EM_JS(void, page_search, (const char* request), { Module["page"]["search"](UTF8ToString(request)); })
EM_JS(void, page_check, (const char* request), { Module["page"]["check"](UTF8ToString(request)); })
EM_JS(void, page_changed, (const char* link, const char* view, const char* title), {
  Module["page"]["changed"](UTF8ToString(link), UTF8ToString(view), UTF8ToString(title));
})
EM_JS(void, page_presents, (bool is_on), { Module["page"]["presents"](!!is_on); })
EM_JS(void, page_embed, (const char* query), { Module["page"]["embed"](UTF8ToString(query)); })
EM_JS(void, page_run, (const char* experiment), { Module["page"]["run"](UTF8ToString(experiment)); })
EM_JS(void, page_tabulate, (const char* table), { Module["page"]["tabulate"](UTF8ToString(table)); })
EM_JS(void, page_request_paste, (void), { Module["page"]["requestPaste"](); })
EM_JS(bool, page_has_manual, (void), { return !!Module["page"]["manual"]; })
EM_JS(void, page_manual, (const char* page), { Module["page"]["manual"](UTF8ToString(page)); })
EM_JS(void, page_request_chapters, (void), { Module["page"]["requestChapters"](); })
EM_JS(bool, page_has_chapters, (void), { return !!Module["page"]["chapter"]; })
EM_JS(void, page_chapter, (const char* page), { Module["page"]["chapter"](UTF8ToString(page)); })
EM_JS(void, page_open_url, (const char* url), { window.open(UTF8ToString(url), "_blank", "noreferrer"); })
EM_JS(void, page_cursor, (int cursor), { Module["page"]["cursor"](cursor); })
EM_JS(void, page_tell, (const char* news), { Module["page"]["tell"](UTF8ToString(news)); })
EM_JS(void, page_mark, (const char* name), { Module["page"]["mark"](UTF8ToString(name)); })

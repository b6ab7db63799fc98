// The log reader of the page: reads logs of real clusters and shows what happened. It is loaded when the visitor
// opens logs. While it reads, the laboratory stays on the canvas; then it draws there instead. Closing it frees all
// its memory (page/aside.mjs). It shows recordings of `raftarium check` in the same way.

#include <emscripten/emscripten.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "check/record/verdict.h"
#include "logs/files/unpack.h"
#include "logs/merge/reader.h"
#include "logs/tell/template_lists.h"
#include "logs/why/wording.h"
#include "viz/incident/incident.h"
#include "viz/screen/full_screen_view.h"
#include "viz/watch/watch.h"
#include "web/programs/view_picture.h"

namespace {

namespace check = raftarium::check;
namespace logs = raftarium::logs;
namespace viz = raftarium::viz;
using raftarium::web::surface;
using raftarium::web::text_out;

constexpr std::size_t kMaxRecordingBytes = 100'000'000;

// The logs while they are being read.
struct Reading {
  logs::Reader reader;
  std::optional<logs::Unpacker> file;
  std::string name;  // of the file
  bool is_at_start = false;
  std::optional<std::string> recording;  // the file's bytes, if it is a recording
  std::unique_ptr<viz::FullScreenView> view;
  std::string story;
};

Reading& reading() {
  static Reading the_reading;
  return the_reading;
}

// Text for the screen reader: the beginning of the picture.
std::string in_words(const logs::Account& account) {
  constexpr std::size_t kMaxSentences = 38;
  std::string words = account.diagnosis.summary;
  if (const std::string totals = heading(account); !totals.empty()) words += "\n" + totals + ".";
  for (const logs::TemplateList& list : template_lists(account)) {
    words += "\n" + list.title + ".";
    for (const logs::TemplateRow& row : list.rows)
      words += "\n" + row.label + ": " + row.text + " " + row.guess;
  }
  for (std::size_t i = 0; i < std::min(kMaxSentences, account.story.size()); ++i)
    words += "\n" + logs::when(account.history, account.story[i].time_us) + " " + account.story[i].what;
  return words;
}

raftarium::base::Status take_bytes(const std::string& bytes) {
  Reading& now = reading();
  if (std::exchange(now.is_at_start, false) && check::is_recording(bytes)) now.recording.emplace();
  if (!now.recording) return now.file->add(bytes);
  if (now.recording->size() + bytes.size() > kMaxRecordingBytes) {
    now.recording.reset();
    return raftarium::base::Error{now.name +
                                  ": the page opens recordings of up to 100 MB; use ./raftarium desktop"};
  }
  *now.recording += bytes;
  return {};
}

raftarium::base::Status finish_file() {
  Reading& now = reading();
  if (!now.recording) return now.file->finish();
  auto recording = check::parse_recording(now.name, *std::exchange(now.recording, std::nullopt));
  if (!recording) return recording.error();
  now.story = recording->finding ? check::verdict_of(*recording) : "A run of a program. No rule is broken.";
  now.view = viz::make_watch(std::move(*recording));
  return {};
}

const char* why_not(const raftarium::base::Status& read) {
  return text_out(read.ok() ? "" : read.error().message);
}

}  // namespace

extern "C" {

// Begins a file. Its name is in text_in().
EMSCRIPTEN_KEEPALIVE void begin_file() {
  reading().name = surface().in;
  reading().is_at_start = true;
  reading().file.emplace(surface().in, reading().reader);
}
// Reads the file's next bytes from text_in(). Returns an error message, after which the file takes no more bytes, or
// an empty text.
EMSCRIPTEN_KEEPALIVE const char* read_bytes() { return why_not(take_bytes(surface().in)); }
EMSCRIPTEN_KEEPALIVE const char* end_file() { return why_not(finish_file()); }
// Bytes read so far, after unpacking.
EMSCRIPTEN_KEEPALIVE double bytes_read() {
  return static_cast<double>(reading().reader.collection().bytes);
}

// Analyses all files. Returns false if none of them mentions Raft or has a warning or error.
EMSCRIPTEN_KEEPALIVE bool understand() {
  reading().file.reset();
  if (!reading().view) {  // a recording has its view already
    if (!reading().reader.collection().has_content()) return false;
    logs::Account account(reading().reader.take());
    reading().story = in_words(account);
    reading().view = viz::make_incident(std::move(account));
  }
  raftarium::web::prepare_view(std::move(reading().view), "logs", std::move(reading().story));
  return true;
}

}  // extern "C"

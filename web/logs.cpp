// The log reader of the page: reads logs of real clusters and shows what happened. It is loaded when the visitor
// opens logs. While it reads, the laboratory stays on the canvas; then it draws there instead. Closing it frees all
// its memory (page/logs.mjs). It shows recordings of `raftarium check` in the same way.

#include <emscripten/emscripten.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "check/record/verdict.h"
#include "json/json_writer.h"
#include "logs/files/unpack.h"
#include "logs/merge/reader.h"
#include "logs/tell/template_lists.h"
#include "logs/why/wording.h"
#include "viz/incident/incident.h"
#include "viz/panels/panels.h"
#include "viz/screen/full_screen_view.h"
#include "viz/watch/watch.h"
#include "web/page_calls.h"
#include "web/surface.h"

// Calls to the page script that only this program makes.
// clang-format off
EM_JS(void, page_logs_left, (void), { Module["page"]["left"](); })
EM_JS(void, page_reproduce, (const char* name, const char* json), {
  Module["page"]["reproduce"](UTF8ToString(name), UTF8ToString(json));
})
// clang-format on

namespace {

namespace check = raftarium::check;
namespace json = raftarium::json;
namespace logs = raftarium::logs;
namespace viz = raftarium::viz;
using raftarium::web::surface;
using raftarium::web::text_out;

constexpr double kSettleS = 0.7;
constexpr double kNoticeS = 6;
constexpr std::size_t kMostRecordingBytes = 100'000'000;

class LogsPicture : public raftarium::web::Picture {
 public:
  LogsPicture(std::unique_ptr<viz::FullScreenView> view, std::string story, bool dark, bool reduced_motion)
      : view_(std::move(view)), story_(std::move(story)), told_(story_), ui_(viz::load_fonts()) {
    ImGui::GetIO().IniFilename = nullptr;
    prefer(dark, reduced_motion);
  }

  float fit(viz::Vec2 size, viz::Vec2 pixels) override {
    ImGuiIO& io = ImGui::GetIO();
    io.DisplaySize = viz::im(size);
    io.DisplayFramebufferScale = {pixels.x / size.x, pixels.y / size.y};
    return 1;
  }
  void draw(double real_s) override {
    raftarium::viz::picture_memory::begin();
    settle_s_ = std::max(0.0, settle_s_ - std::min(real_s, 0.1));
    notice_s_ = std::max(0.0, notice_s_ - real_s);
    if (notice_s_ <= 0) chrome_.notice.clear();
    result_ = draw_whole(*view_, ui_, chrome_, {theme(), reduced_motion_, real_s});
    if (!result_.notice.empty()) say(result_.notice, result_.notice_is_bad);
    if (result_.moves) wake();
    ++pictures_;
  }
  viz::Ui* ui() override { return &ui_; }
  void has_drawn() override {
    if (!told_.empty()) page_tell(std::exchange(told_, {}).c_str());
    if (result_.scenario) {
      const raftarium::lab::Scenario& scenario = *result_.scenario;
      page_reproduce(scenario.name.c_str(), to_json(scenario, false).c_str());
    } else if (result_.leaves) {
      page_logs_left();
    }
  }
  bool wants_frame() const override { return settle_s_ > 0 || notice_s_ > 0; }
  void wake() override { settle_s_ = kSettleS; }
  void say(const std::string& notice, bool bad) override {
    chrome_.notice = notice;
    chrome_.notice_is_bad = bad;
    notice_s_ = kNoticeS;
    told_ = notice;
  }
  void prefer(bool dark, bool reduced_motion) override {
    dark_ = dark;
    reduced_motion_ = reduced_motion;
    viz::apply_style(theme());
  }
  viz::Rgb ground() const override { return theme().ground; }
  const viz::Regions& regions() const override { return ui_.regions(); }
  const viz::Regions& text_fields() const override { return ui_.text_fields(); }
  std::string frame_json() const override {
    json::JsonWriter json;
    json.open('{').key("frame").raw("null").key("view").open('{').field("logs", true);
    json.field("drawn", pictures_ > 0).field("dark", dark_).field("settled", !wants_frame());
    json.field("story", std::string_view(story_));
    json.field("focus", std::string_view(ui_.focus())).field("notice", std::string_view(chrome_.notice));
    json.field("pictures", pictures_).close('}').close('}');
    return json.text();
  }

 private:
  const viz::Theme& theme() const { return dark_ ? viz::dark_theme() : viz::light_theme(); }

  std::unique_ptr<viz::FullScreenView> view_;
  std::string story_;  // one sentence per line
  std::string told_;   // for the screen reader, sent after the next picture
  viz::Ui ui_;
  viz::Chrome chrome_;
  viz::DrawResult result_;
  bool dark_ = true;
  bool reduced_motion_ = false;
  double settle_s_ = kSettleS;
  double notice_s_ = 0;
  std::uint64_t pictures_ = 0;
};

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
  constexpr std::size_t kMostSentences = 38;
  std::string words = account.diagnosis.summary;
  if (const std::string totals = heading(account); !totals.empty()) words += "\n" + totals + ".";
  for (const logs::TemplateList& list : template_lists(account)) {
    words += "\n" + list.title + ".";
    for (const logs::TemplateRow& row : list.rows)
      words += "\n" + row.label + ": " + row.text + " " + row.guess;
  }
  for (std::size_t i = 0; i < std::min(kMostSentences, account.story.size()); ++i)
    words += "\n" + logs::when(account.history, account.story[i].time_us) + " " + account.story[i].what;
  return words;
}

raftarium::base::Status take_bytes(const std::string& bytes) {
  Reading& now = reading();
  if (std::exchange(now.is_at_start, false) && check::is_recording(bytes)) now.recording.emplace();
  if (!now.recording) return now.file->add(bytes);
  if (now.recording->size() + bytes.size() > kMostRecordingBytes) {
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
  if (reading().view) return true;  // a recording
  if (!reading().reader.collection().has_content()) return false;
  logs::Account account(reading().reader.take());
  reading().story = in_words(account);
  reading().view = viz::make_incident(std::move(account));
  return true;
}

// Takes the canvas. Returns false without WebGL 2. REQUIRES: understand() has returned true.
EMSCRIPTEN_KEEPALIVE bool start(bool dark, bool reduced_motion, bool mac) {
  if (!surface().create(mac)) return false;
  surface().picture = std::make_unique<LogsPicture>(std::move(reading().view), std::move(reading().story),
                                                    dark, reduced_motion);
  return true;
}

}  // extern "C"

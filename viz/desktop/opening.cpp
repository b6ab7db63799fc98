#include "viz/desktop/opening.h"

#include <imgui.h>

#include <filesystem>
#include <utility>

#include "check/run/recording_file.h"
#include "json/given_file.h"
#include "viz/actions/link_view.h"
#include "viz/actions/log_table.h"
#include "viz/desktop/follower.h"
#include "viz/watch/watch.h"

namespace raftarium::viz {
namespace {

base::Status open_file_or_link(App& app, const std::string& name) {
  if (is_any_link(name)) return app.open_link(name);
  const auto bytes = json::read_given_file(name);
  if (!bytes) return bytes.error();
  return app.open_text(json::given_name(name), *bytes);
}

}  // namespace

base::Status open_files(App& app, const std::vector<std::string>& names,
                        const std::function<void()>& news) {
  if (names.size() == 1 && check::is_recording_file(names.front())) {
    auto recording = check::read_recording_file(names.front());
    if (!recording) return recording.error();
    app.receive(make_watch(std::move(*recording)));
    return {};
  }
  std::error_code error;
  const bool several = names.size() > 1 || std::filesystem::is_directory(names.front(), error);
  base::Status opened =
      several ? base::Error{"these files contain no Raft logs"} : open_file_or_link(app, names.front());
  if (opened || names.front() == "-" || is_any_link(names.front())) return opened;
  auto follower = std::make_unique<Follower>(names, news);
  if (several && !follower->complaints().empty()) opened = base::Error{follower->complaints().back()};
  if (follower->is_empty()) return opened;
  app.receive(make_followed(std::move(follower)));
  return {};
}

base::Status follow_files(App& app, const std::vector<std::string>& names,
                          const std::function<void()>& news) {
  auto follower = std::make_unique<Follower>(names, news);
  if (!follower->complaints().empty()) return base::Error{follower->complaints().front()};
  app.receive(make_followed(std::move(follower)));
  return {};
}

std::optional<std::string> pasted_document(const App& app) {
  if (app.is_covered() || ImGui::GetIO().WantTextInput) return std::nullopt;
  const char* const text = ImGui::GetClipboardText();
  if (text == nullptr || (!is_log_table(text) && !is_any_link(text))) return std::nullopt;
  if (app.view() == View::Logs && (is_log_table(text) || !is_any_link(text)))
    return std::nullopt;  // the editor takes it
  return text;
}

}  // namespace raftarium::viz

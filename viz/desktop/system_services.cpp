#include "viz/desktop/system_services.h"

#include <SDL3/SDL_dialog.h>
#include <SDL3/SDL_events.h>
#include <SDL3/SDL_filesystem.h>
#include <SDL3/SDL_hints.h>
#include <SDL3/SDL_init.h>
#include <SDL3/SDL_misc.h>
#include <SDL3/SDL_platform.h>

#include <mutex>
#include <string_view>
#include <utility>

namespace raftarium::viz {

struct FileDialog::Shared {
  std::mutex mutex;
  std::optional<Answer> answer;

  // SDL calls it once, on any thread. `owner` is a new std::shared_ptr<Shared>.
  static void SDLCALL answered(void* owner, const char* const* paths, int) {
    const std::unique_ptr<std::shared_ptr<Shared>> shared(static_cast<std::shared_ptr<Shared>*>(owner));
    std::vector<std::string> chosen;
    for (const char* const* path = paths; path != nullptr && *path != nullptr; ++path) {
      if (**path != '\0') chosen.emplace_back(*path);  // a cancelled zenity gives one empty path
    }
    const std::lock_guard lock((*shared)->mutex);
    (*shared)->answer = paths == nullptr ? Answer(base::Error{SDL_GetError()}) : Answer(std::move(chosen));
  }
};

FileDialog::FileDialog(Kind kind, const std::filesystem::path& folder, const std::string& name)
    : shared_(std::make_shared<Shared>()) {
  SDL_SetHint(SDL_HINT_NO_SIGNAL_HANDLERS, "1");  // Ctrl+C must still end the program
  if (SDL_WasInit(SDL_INIT_EVENTS) == 0 && !SDL_Init(SDL_INIT_EVENTS)) {
    shared_->answer = base::Error{SDL_GetError()};
    return;
  }
  const std::string place = (folder / name).string();  // without a name, it ends in a separator
  auto* const owner = std::make_unique<std::shared_ptr<Shared>>(shared_).release();
  switch (kind) {
    case Kind::OpenFiles:  // no filter, because logs have any name
      SDL_ShowOpenFileDialog(Shared::answered, owner, nullptr, nullptr, 0, place.c_str(), true);
      break;
    case Kind::OpenFolder:
      SDL_ShowOpenFolderDialog(Shared::answered, owner, nullptr, place.c_str(), false);
      break;
    case Kind::Save:
      SDL_ShowSaveFileDialog(Shared::answered, owner, nullptr, nullptr, 0, place.c_str());
      break;
  }
}

std::optional<FileDialog::Answer> FileDialog::poll() {
  SDL_PumpEvents();
  const std::lock_guard lock(shared_->mutex);
  return shared_->answer;
}

base::Status open_in_browser(const std::string& url) {
  if (SDL_OpenURL(url.c_str())) return {};
  return base::Error{"No browser could be started. Open " + url};
}

bool drops_file_anchors() { return std::string_view(SDL_GetPlatform()) == "Windows"; }

std::filesystem::path program_folder() {
  const char* const folder = SDL_GetBasePath();
  return folder == nullptr ? "" : folder;
}

}  // namespace raftarium::viz

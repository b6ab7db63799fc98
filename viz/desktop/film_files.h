#pragma once
// The kinds of files that `raftarium film` writes. libpng, cgif and ffmpeg encode them.

#include <array>
#include <functional>
#include <string>

#include "base/result.h"
#include "viz/film/camera.h"

namespace raftarium::viz {

// Is told how many of all steps are done. Returns false to give up.
using FilmProgress = std::function<bool(int done, int all)>;

struct FilmFormat {
  const char* ending;
  const char* label;
  bool moves;
  int scale;  // unless the user says otherwise
  base::Result<std::string> (*encode)(Camera& camera,
                                      const FilmProgress& progress);  // returns the file's bytes
};
extern const std::array<FilmFormat, 4> kFilmFormats;

}  // namespace raftarium::viz

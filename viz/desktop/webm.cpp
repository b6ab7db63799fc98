// WebM videos: ffmpeg encodes the pictures, which it reads from its standard input.

#include <fstream>
#include <iterator>
#include <utility>

#include "output/temporary.h"
#include "viz/desktop/helper_process.h"
#include "viz/desktop/processes.h"

namespace raftarium::viz {
namespace {

base::Error ffmpeg_failed() {
  return {"ffmpeg failed; it needs the encoder libvpx, and free space in the temporary folder"};
}

class WebmEncoder : public VideoEncoder {
 public:
  WebmEncoder(Camera& camera, std::unique_ptr<output::TemporaryPath> folder, std::string path,
              std::unique_ptr<HelperProcess> ffmpeg)
      : camera_(camera), folder_(std::move(folder)), path_(std::move(path)), ffmpeg_(std::move(ffmpeg)) {}

  int steps() const override { return camera_.capture().pictures(); }

  base::Status advance() override {
    const Pixels& pixels = camera_.shoot(picture_++);
    if (ffmpeg_->give({reinterpret_cast<const char*>(pixels.data()), pixels.size()})) return {};
    return ffmpeg_failed();
  }

  base::Result<std::string> finish() override {
    ffmpeg_->end_input();
    if (ffmpeg_->succeeded(true) != true) return ffmpeg_failed();
    std::ifstream file(path_, std::ios::binary);
    if (!file) return ffmpeg_failed();
    return std::string(std::istreambuf_iterator<char>(file), {});
  }

 private:
  Camera& camera_;
  std::unique_ptr<output::TemporaryPath> folder_;
  std::string path_;
  std::unique_ptr<HelperProcess> ffmpeg_;  // ends before its folder is removed
  int picture_ = 0;
};

}  // namespace

base::Result<std::unique_ptr<VideoEncoder>> begin_webm(Camera& camera) {
  // ffmpeg needs a file in which it can seek, to fill in the duration and the index.
  auto folder = output::TemporaryPath::make_folder("raftarium-film-");
  if (!folder) return folder.error();
  const std::string path = (*folder)->path() + "/film.webm";
  const CaptureOptions& capture = camera.capture();
  const std::string size =
      std::to_string(camera.pixel_width()) + "x" + std::to_string(camera.pixel_height());
  std::vector<std::string> words{"ffmpeg", "-loglevel", "error",    "-xerror", "-y",
                                 "-f",     "rawvideo",  "-pix_fmt", "rgb0"};
  words.insert(words.end(), {"-s", size, "-r", std::to_string(capture.rate), "-i", "-", "-vf", "vflip"});
  words.insert(words.end(), {"-c:v", "libvpx", "-pix_fmt", "yuv420p", "-crf", "6", "-b:v", "4M"});
  words.insert(words.end(), {"-deadline", "realtime", "-cpu-used", "-6", "-f", "webm", "file:" + path});
  auto ffmpeg = HelperProcess::start(std::move(words));
  if (!ffmpeg)
    return base::Error{"WebM needs ffmpeg: install it, or write a GIF (" + ffmpeg.error().message + ")"};
  return std::unique_ptr<VideoEncoder>(
      std::make_unique<WebmEncoder>(camera, std::move(folder).value(), path, std::move(ffmpeg).value()));
}

}  // namespace raftarium::viz

#include "viz/desktop/film_files.h"

#include <png.h>

#include <fstream>

#include "viz/desktop/helper_process.h"
#include "viz/film/gif.h"

namespace raftarium::viz {
namespace {

base::Error film_given_up() { return {"interrupted"}; }

base::Status write_bytes(const std::string& path, const std::string& bytes) {
  std::ofstream file(path, std::ios::binary);
  file << bytes;
  file.close();
  return file ? base::Status{} : base::Error{path + ": cannot be written"};
}

base::Status write_png(Camera& camera, const std::string& path, const FilmProgress&) {
  const Pixels& pixels = camera.shoot(0);
  Pixels colours;
  for (std::size_t i = 0; i < pixels.size(); i += 4)
    colours.insert(colours.end(), &pixels[i], &pixels[i + 3]);
  png_image image{};
  image.version = PNG_IMAGE_VERSION;
  image.width = static_cast<png_uint_32>(camera.pixel_width());
  image.height = static_cast<png_uint_32>(camera.pixel_height());
  image.format = PNG_FORMAT_RGB;
  const int lowest_row_first = -3 * camera.pixel_width();
  if (png_image_write_to_file(&image, path.c_str(), 0, colours.data(), lowest_row_first, nullptr) != 0)
    return {};
  return base::Error{path + ": " + image.message};
}

base::Status write_svg(Camera& camera, const std::string& path, const FilmProgress&) {
  return write_bytes(path, camera.svg(0));
}

base::Status write_gif(Camera& camera, const std::string& path, const FilmProgress& progress) {
  GifFilm film(camera);
  for (int step = 1; step <= film.steps(); ++step) {
    if (base::Status done = film.advance(); !done) return done;
    if (!progress(step, film.steps())) return film_given_up();
  }
  return write_bytes(path, film.bytes());
}

base::Status write_webm(Camera& camera, const std::string& path, const FilmProgress& progress) {
  const CaptureOptions& capture = camera.capture();
  const std::string size =
      std::to_string(camera.pixel_width()) + "x" + std::to_string(camera.pixel_height());
  std::vector<std::string> words{"ffmpeg", "-loglevel", "error",    "-y",
                                 "-f",     "rawvideo",  "-pix_fmt", "rgb0"};
  words.insert(words.end(), {"-s", size, "-r", std::to_string(capture.rate), "-i", "-", "-vf", "vflip"});
  words.insert(words.end(), {"-c:v", "libvpx", "-pix_fmt", "yuv420p", "-crf", "6", "-b:v", "4M"});
  words.insert(words.end(), {"-deadline", "realtime", "-cpu-used", "-6", "-f", "webm", "file:" + path});
  const auto started = HelperProcess::start(std::move(words), false);
  if (!started)
    return base::Error{"WebM needs ffmpeg: install it, or write a GIF (" + started.error().message + ")"};
  HelperProcess& ffmpeg = **started;
  bool reads = true;
  for (int picture = 0; reads && picture < capture.pictures(); ++picture) {
    const Pixels& pixels = camera.shoot(picture);
    reads = ffmpeg.give({reinterpret_cast<const char*>(pixels.data()), pixels.size()});
    if (!progress(picture + 1, capture.pictures())) return film_given_up();
  }
  ffmpeg.end_input();
  if (ffmpeg.succeeded(true) == true && reads) return {};
  return base::Error{"ffmpeg failed; it needs the encoder libvpx"};
}

}  // namespace

const std::array<FilmFormat, 4> kFilmFormats = {{
    {".png", "Picture (PNG)", false, 2, write_png},
    {".svg", "Drawing (SVG)", false, 1, write_svg},
    {".gif", "Film (GIF)", true, 1, write_gif},
    {".webm", "Film (WebM)", true, 1, write_webm},
}};

}  // namespace raftarium::viz

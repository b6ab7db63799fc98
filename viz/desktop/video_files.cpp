#include "viz/desktop/video_files.h"

#include <png.h>

#include "viz/desktop/processes.h"
#include "viz/video/gif.h"

namespace raftarium::viz {
namespace {

base::Result<std::string> encode_png(Camera& camera) {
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
  png_alloc_size_t size = PNG_IMAGE_PNG_SIZE_MAX(image);
  std::string bytes(size, '\0');
  if (png_image_write_to_memory(&image, bytes.data(), &size, 0, colours.data(), lowest_row_first,
                                nullptr) == 0)
    return base::Error{std::string("libpng: ") + image.message};
  bytes.resize(size);
  return bytes;
}

base::Result<std::string> encode_svg(Camera& camera) { return camera.svg(0); }

template <base::Result<std::string> (*Encode)(Camera&)>
class ImageEncoder : public VideoEncoder {
 public:
  explicit ImageEncoder(Camera& camera) : camera_(camera) {}
  base::Result<std::string> finish() override { return Encode(camera_); }

 private:
  Camera& camera_;
};

class GifEncoder : public VideoEncoder {
 public:
  explicit GifEncoder(Camera& camera) : video_(camera) {}
  int steps() const override { return video_.steps(); }
  base::Status advance() override { return video_.advance(); }
  base::Result<std::string> finish() override { return video_.bytes(); }

 private:
  GifVideo video_;
};

template <class Encoder>
base::Result<std::unique_ptr<VideoEncoder>> begin_with(Camera& camera) {
  return std::unique_ptr<VideoEncoder>(std::make_unique<Encoder>(camera));
}

}  // namespace

const std::array<VideoFormat, 4> kVideoFormats = {{
    {".png", "Image (PNG)", false, 2, begin_with<ImageEncoder<encode_png>>},
    {".svg", "Image (SVG)", false, 1, begin_with<ImageEncoder<encode_svg>>},
    {".gif", "Video (GIF)", true, 1, begin_with<GifEncoder>},
    {".webm", "Video (WebM)", true, 1, begin_webm},
}};

}  // namespace raftarium::viz

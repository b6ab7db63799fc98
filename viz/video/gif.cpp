#include "viz/video/gif.h"

#include <cgif.h>

#include <algorithm>
#include <cstring>
#include <utility>

namespace raftarium::viz {
namespace {

constexpr int kGifSamples = 8;

// Calls `take` with the colour, the first column and the length of each run of equal pixels in a row.
template <class Take>
void each_run(const std::uint8_t* row, std::size_t width, const Take& take) {
  for (std::size_t from = 0, to = 0; from < width; from = to) {
    const std::uint8_t* first = row + 4 * from;
    while (to < width && std::memcmp(row + 4 * to, first, 4) == 0) ++to;
    take(Rgb{first[0]} << 16U | Rgb{first[1]} << 8U | first[2], from, to - from);
  }
}

}  // namespace

GifVideo::GifVideo(Camera& camera)
    : camera_(camera), samples_(std::min(kGifSamples, camera.capture().pictures())) {
  // Colours that may show only between the samples, with their soft edges.
  const Theme& theme = camera.theme();
  std::vector<Rgb> signs{theme.text, theme.good, theme.warning, theme.bad, theme.accent};
  for (std::uint64_t term = 1; term <= 6; ++term) {
    signs.push_back(term_fill(raft::Term(term)));
    if (!theme.dark) signs.push_back(term_color(theme, raft::Term(term)));
  }
  for (const Rgb sign : signs) {
    for (const float alpha : {0.15F, 0.5F, 1.0F}) table_.count(blend(theme.ground, sign, alpha), 100);
  }
}

GifVideo::~GifVideo() {
  if (gif_ != nullptr) cgif_close(gif_);
}

base::Status GifVideo::advance() {
  const int step = step_++;
  if (step < samples_) {
    sample(step * (camera_.capture().pictures() - 1) / std::max(1, samples_ - 1));
    return {};
  }
  bool ok = (step > samples_ ? gif_ != nullptr : begin()) && add(step - samples_);
  if (ok && step_ == steps()) ok = cgif_close(std::exchange(gif_, nullptr)) == CGIF_OK;
  if (ok) return {};
  return base::Error{"the GIF needs more than " + std::to_string(kMostBytes >> 20U) +
                     " MiB, or more memory than there is: choose a shorter time range or a smaller size"};
}

void GifVideo::sample(int picture) {
  const Pixels& pixels = camera_.shoot(picture);
  each_run(pixels.data(), pixels.size() / 4, [&](Rgb colour, std::size_t, std::size_t length) {
    table_.count(colour, static_cast<std::uint32_t>(length));
  });
}

bool GifVideo::begin() {
  table_.choose();
  std::vector<std::uint8_t> palette;
  for (const Rgb colour : table_.colours()) {
    for (const unsigned shift : {16U, 8U, 0U})
      palette.push_back(static_cast<std::uint8_t>(colour >> shift));
  }
  CGIF_Config config{};
  config.pGlobalPalette = palette.data();
  config.numGlobalPaletteEntries = static_cast<std::uint16_t>(table_.colours().size());
  config.attrFlags = CGIF_ATTR_IS_ANIMATED;
  config.width = static_cast<std::uint16_t>(camera_.pixel_width());
  config.height = static_cast<std::uint16_t>(camera_.pixel_height());
  config.pContext = &bytes_;
  config.pWriteFn = [](void* context, const std::uint8_t* data, std::size_t size) {
    std::string& bytes = *static_cast<std::string*>(context);
    if (bytes.size() + size > kMostBytes) return -1;
    bytes.append(data, data + size);
    return 0;
  };
  gif_ = cgif_newgif(&config);
  return gif_ != nullptr;
}

bool GifVideo::add(int picture) {
  const Pixels& pixels = camera_.shoot(picture);
  const auto width = static_cast<std::size_t>(camera_.pixel_width());
  const auto height = static_cast<std::size_t>(camera_.pixel_height());
  indices_.resize(width * height);
  for (std::size_t y = 0; y < height; ++y) {
    each_run(&pixels[(height - 1 - y) * width * 4], width,
             [&](Rgb colour, std::size_t x, std::size_t length) {
               std::memset(&indices_[y * width + x], table_.index_of(colour), length);
             });
  }
  // GIF counts hundredths of a second. The last picture stays, so that the end can be seen before it repeats.
  constexpr int kLastStays = 150;
  const CaptureOptions& capture = camera_.capture();
  const int delay = (picture + 1) * 100 / capture.rate - picture * 100 / capture.rate;
  CGIF_FrameConfig config{};
  config.pImageData = indices_.data();
  config.genFlags = CGIF_FRAME_GEN_USE_TRANSPARENCY | CGIF_FRAME_GEN_USE_DIFF_WINDOW;
  config.delay = static_cast<std::uint16_t>(picture + 1 == capture.pictures() ? kLastStays : delay);
  return cgif_addframe(gif_, &config) == CGIF_OK;
}

}  // namespace raftarium::viz

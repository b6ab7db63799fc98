#pragma once
// GifVideo: makes a camera's capture into a GIF that repeats, one picture at a time. The library cgif encodes it.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "viz/video/camera.h"
#include "viz/video/colour_table.h"

struct st_gif;

namespace raftarium::viz {

class GifVideo {
 public:
  static constexpr std::size_t kMostBytes = std::size_t{200} << 20U;

  // The camera must outlive it.
  explicit GifVideo(Camera& camera);
  GifVideo(const GifVideo&) = delete;
  GifVideo& operator=(const GifVideo&) = delete;
  ~GifVideo();

  // Call advance() this many times. The first calls only look at the colours.
  int steps() const { return samples_ + camera_.capture().pictures(); }
  base::Status advance();
  // The file, after the last step.
  const std::string& bytes() const { return bytes_; }

 private:
  void sample(int picture);
  bool begin();
  bool add(int picture);

  Camera& camera_;
  int samples_;
  int step_ = 0;
  ColourTable table_;
  std::vector<std::uint8_t> indices_;
  st_gif* gif_ = nullptr;
  std::string bytes_;
};

}  // namespace raftarium::viz

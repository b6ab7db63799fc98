#include "viz/desktop/icon.h"

#include <GLFW/glfw3.h>
#include <png.h>

#include <cstddef>
#include <span>
#include <vector>

#include "embedded/desktop_icon.h"

namespace raftarium::viz {

// An ICO file has a header of 6 bytes and an entry of 16 for each image. Ours are all PNG (icon/make_icon.py).
void give_icon(GLFWwindow* window) {
  const std::span<const unsigned char> file = embedded::desktop_icon::find("raftarium.ico");
  const auto number_at = [&](std::size_t at, std::size_t bytes) {
    std::size_t number = 0;
    while (bytes-- > 0) number = number << 8U | file[at + bytes];
    return number;
  };
  std::vector<std::vector<unsigned char>> pixels(number_at(4, 2));
  std::vector<GLFWimage> images;
  for (std::size_t i = 0; i < pixels.size(); ++i) {
    const std::size_t entry = 6 + 16 * i;
    const auto bytes = file.subspan(number_at(entry + 12, 4), number_at(entry + 8, 4));
    png_image image{};
    image.version = PNG_IMAGE_VERSION;
    if (png_image_begin_read_from_memory(&image, bytes.data(), bytes.size()) == 0) continue;
    image.format = PNG_FORMAT_RGBA;
    pixels[i].resize(std::size_t{4} * image.width * image.height);
    if (png_image_finish_read(&image, nullptr, pixels[i].data(), 0, nullptr) == 0) continue;
    images.push_back({static_cast<int>(image.width), static_cast<int>(image.height), pixels[i].data()});
  }
  glfwSetWindowIcon(window, static_cast<int>(images.size()), images.data());
}

}  // namespace raftarium::viz

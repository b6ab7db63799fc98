#pragma once
// The program's icon, for the title bar and the task bar.

struct GLFWwindow;

namespace raftarium::viz {

// Uses every size in icon/raftarium.ico. GLFW reports an error on macOS and Wayland, where windows have no icons.
void give_icon(GLFWwindow* window);

}  // namespace raftarium::viz

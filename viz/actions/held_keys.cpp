#include "viz/actions/held_keys.h"

#include <algorithm>

namespace raftarium::viz {
namespace {

bool is_typed(const ImGuiInputEvent& event) {
  return event.Type == ImGuiInputEventType_Key || event.Type == ImGuiInputEventType_Text;
}

bool is_press(const ImGuiInputEvent& event) {
  return event.Type == ImGuiInputEventType_Key && event.Key.Down;
}

bool is_modifier(ImGuiKey key) { return ImGui::IsLRModKey(key) || (key & ImGuiMod_Mask_) != 0; }

bool releases_modifier(const ImGuiInputEvent& event) {
  return event.Type == ImGuiInputEventType_Key && !event.Key.Down && is_modifier(event.Key.Key);
}

ImGuiID hook(ImGuiContext* context, ImGuiContextHookType when, ImGuiContextHookCallback what, void* whose) {
  ImGuiContextHook hook;
  hook.Type = when;
  hook.Callback = what;
  hook.UserData = whose;
  return ImGui::AddContextHook(context, &hook);
}

}  // namespace

HeldKeys::HeldKeys() : context_(ImGui::GetCurrentContext()) {
  const auto before = [](ImGuiContext*, ImGuiContextHook* self) {
    static_cast<HeldKeys*>(self->UserData)->take_out();
  };
  const auto after = [](ImGuiContext*, ImGuiContextHook* self) {
    static_cast<HeldKeys*>(self->UserData)->put_back();
  };
  before_ = hook(context_, ImGuiContextHookType_NewFramePre, before, this);
  after_ = hook(context_, ImGuiContextHookType_NewFramePost, after, this);
}

HeldKeys::~HeldKeys() {
  ImGui::RemoveContextHook(context_, before_);
  ImGui::RemoveContextHook(context_, after_);
}

// The release of a key may pass, because it would otherwise seem to be held down. A release has to wait if the press
// of that key waits, or if the key is a modifier.
bool HeldKeys::may_pass(const ImGuiInputEvent& event) const {
  if (event.Type != ImGuiInputEventType_Key || event.Key.Down || is_modifier(event.Key.Key)) return false;
  return std::none_of(held_.begin(), held_.end(), [&](const ImGuiInputEvent& other) {
    return is_press(other) && other.Key.Key == event.Key.Key;
  });
}

// Takes held keys out of the queue only while Dear ImGui reads it, because it looks there to see which keys are down.
void HeldKeys::take_out() {
  bool wait = on_;
  // A text field sees the modifiers as they are after a picture's last event. So when one is released after a key
  // was pressed, that and all later events wait for the next picture.
  const bool has_field = context_->WantTextInputNextFrame == 1;
  bool has_press = false;
  bool is_cut = false;
  const auto waits = [&](const ImGuiInputEvent& event) {
    is_cut = is_cut || (has_field && has_press && releases_modifier(event));
    if (is_cut) {
      held_.push_back(event);
      return true;
    }
    if (!is_typed(event)) return false;
    if (wait && !may_pass(event)) {
      held_.push_back(event);
      return true;
    }
    has_press = has_press || (is_press(event) && !is_modifier(event.Key.Key));
    // Text typed after a Tab belongs to the field that the Tab leads to.
    wait = wait || (is_press(event) && event.Key.Key == ImGuiKey_Tab);
    return false;
  };
  ImVector<ImGuiInputEvent>& queue = context_->InputEventsQueue;
  ImGuiInputEvent* kept = queue.begin();
  for (const ImGuiInputEvent& event : queue) {
    if (!waits(event)) *kept++ = event;
  }
  queue.resize(static_cast<int>(kept - queue.begin()));
}

void HeldKeys::put_back() {
  for (const ImGuiInputEvent& event : held_) context_->InputEventsQueue.push_back(event);
  held_.resize(0);
}

}  // namespace raftarium::viz

#pragma once
// The built-in lessons, and a student who takes them by roles and names alone.

#include <functional>
#include <optional>
#include <vector>

#include "classroom/lessons/lesson.h"
#include "lab/timeline/timeline.h"
#include "screen.h"

namespace raftarium::viz {

std::vector<lab::Lesson> built_in_lessons();  // in the order of the gallery
// Opens the step's cluster, if it has one of its own.
void open_step(const lab::LessonStep& step, std::optional<lab::Timeline>& timeline);
// Whether the card has the title of one of the lesson's steps or stops, with the step's number.
bool is_step_of(const Screen& student, const lab::Lesson& lesson);
// Presses the card's buttons, and its last answer, until the next step begins. REQUIRES: Ui::reads().
// `look` is called before each press.
void take_step(Screen& student, const std::function<void()>& look = {});

}  // namespace raftarium::viz

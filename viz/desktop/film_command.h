#pragma once
// `raftarium film`: writes a picture or a video of a scenario, without a screen.

namespace raftarium::viz {

// The first word is "film". Returns the exit status: 0, or 2 if the file was not made.
int film_command(int count, char** words);

}  // namespace raftarium::viz

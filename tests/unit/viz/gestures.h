#pragma once
// Gestures: what a user does in a tab, as text that a person can read and a later run can repeat. A gesture whose
// target is not on the screen does nothing, so any part of a list of gestures can be played.
//
//   size 390x664          prefer reduced-motion screen-reader      load ?answer=paxos    edit -t&step=3
//   drop PATH             logs PATH        open saved              open shared           back     forward
//   press ID              write ID = TEXT  enter ID = TEXT         type TEXT             key Ctrl+Z
//   click PLACE           right-click PLACE                        point PLACE           wheel PLACE = -3
//   drag PLACE = PLACE    wait FRAMES      work                    load-slowly             drop-near LIMIT
//
// A PLACE is a region's name, or "X,Y". Three gestures also check their result: reload, undo-redo and share.

#include <string>
#include <vector>

#include "browser_tab.h"

namespace raftarium::viz::visits {

using Gesture = std::string;
using Gestures = std::vector<Gesture>;

// Returns what is wrong afterwards, or an empty text. The first line names the check.
std::string perform(const Gesture& gesture, BrowserTab& tab);

// "load ?course | press card.next"
std::string to_line(const Gestures& gestures);
Gestures gestures_in(const std::string& line);

// `edits`: parts of a query. "-t" removes a part, and any other replaces the part of its name.
std::string edited_address(const std::string& address, const std::string& edits);

std::string text_of_file(const std::string& path);

}  // namespace raftarium::viz::visits

#pragma once
// Every sentence of the interface that is not about a particular world. Tooltips teach: what the action does, and
// what to watch for. Buttons add their shortcut to the tooltip.

#include <cstdio>

#include "base/strings.h"
#include "viz/drawing/words.h"

namespace raftarium::viz::text {

// The first visit
inline constexpr const char* kInventRaft = "Invent Raft";
inline constexpr const char* kPlayFreely = "Play freely";

// Lessons and named moments
inline constexpr const char* kCardBack = "Back";
inline constexpr const char* kContinue = "Continue";
inline constexpr const char* kNext = "Next";
inline constexpr const char* kNextLesson = "Next lesson";
inline constexpr const char* kDone = "Done";
inline constexpr const char* kTimeRuns = "Running …";
inline constexpr const char* kLeaveLesson = "Exit lesson";
inline constexpr const char* kLeaveLessonTip = "Ends the lesson. You keep this cluster, with all panels.";
inline constexpr const char* kLessonLeft = "You left the lesson. You can open it again from the gallery.";
inline constexpr const char* kBackToLesson = "Resume lesson";
inline constexpr const char* kDetour =
    "You have left the lesson's path, so try whatever you like. Resuming restarts this step.";
inline constexpr const char* kActFirst = "First do what the card asks.";
inline constexpr const char* kWhereThisIs = "A shared moment";
inline constexpr const char* kNewToRaft = "New to Raft? Take the tour";
inline constexpr const char* kDoIt = "Do it for me";
inline constexpr const char* kHint = "Hint";

// Exercises and questions
inline constexpr const char* kCheck = "Check";
inline constexpr const char* kStartAgain = "Start over";
inline constexpr const char* kLeaveExercise = "Exit exercise";
inline constexpr const char* kNextExercise = "Next exercise";
inline constexpr const char* kNextTask = "Next item";
inline constexpr const char* kSubmit = "Submit …";
inline constexpr const char* kPreparingRun = "Preparing the run …";
inline constexpr const char* kWaitAndSee = "Let's see.";
inline constexpr const char* kRunExperiment = "Run the experiment";
inline constexpr const char* kChooseAll = "Choose every right answer, then press Check.";
inline constexpr const char* kOnlyPredict = "This exercise asks for a prediction, so actions are disabled.";
inline constexpr const char* kExerciseIsOver = "This exercise ends here. Rewind, or start over.";
inline constexpr const char* kPredictFirst = "Choose an answer first.";
inline constexpr const char* kSolveFirst = "Answer first. The run would give it away.";
inline constexpr const char* kNothingToHandIn =
    "Nothing to submit yet: you have not attempted an exercise.";
inline constexpr const char* kSayWhoFirst = "Enter your student ID first.";
inline constexpr const char* kAskMe =
    "Asks a question about this moment, and checks your answer on a copy of the cluster.";
inline constexpr const char* kQuestion = "Quiz";
inline constexpr const char* kAnotherQuestion = "Next question";
inline constexpr const char* kShowMe = "Show me";
inline constexpr const char* kEnough = "Close";
inline constexpr const char* kBreakThis = "Break this";
inline constexpr const char* kBreakThisTip =
    "Searches for faults that violate a safety property or reach your goal, starting from the current state.";
inline constexpr const char* kWhatShallHappen =
    "Choose a goal. The search tries faults from this moment on until one sequence reaches it.";
inline constexpr const char* kOwnGoal = "or type a goal: x=5 is lost";
inline constexpr const char* kSearchBegins = "Searching …";
inline constexpr const char* kStopSearch = "Cancel";
inline constexpr const char* kAnotherGoal = "Another goal";
inline constexpr const char* kOnceMore = "Replay";
inline constexpr const char* kToTheFind = "Skip to the end";
inline constexpr const char* kSearchOutdated = "The cluster changed, so the search was cancelled.";
inline constexpr const char* kNoQuestion = "There is nothing to ask about yet. Press Play first.";
inline constexpr const char* kWhoAreYou =
    "Enter the ID that your teacher knows you by: an email address, a login or a student number. "
    "For Gradescope, use your email address.";
inline constexpr const char* kMadeFromId =
    "Your variant of each exercise is generated from this ID, so enter it before you start. Nothing is uploaded.";
inline constexpr const char* kSomebodyElse = "Switch student";
inline constexpr const char* kHandedInBy = "Submitted by";
inline constexpr const char* kSharedWithoutWork = "It does not contain your work: use Submit for that.";
inline constexpr const char* kOpenedWithoutWork = "This link opens an exercise. It is not a submission.";
inline constexpr const char* kLinkWithWork = "It contains your submission.";
inline constexpr const char* kForNobody = "Try without an ID";
inline constexpr const char* kForNobodyTip = "Without an ID, you cannot submit your work.";
inline constexpr const char* kSolvedByNobody =
    "You have solved exercises without an ID. Exercises that are the same for all students still count. "
    "Solve the others again in your own variant.";
inline constexpr const char* kNotCounted = "Not counted without an ID";
inline constexpr const char* kEnterId = "Enter ID";
inline constexpr const char* kOnlyFirstCounts = "In this assignment, only your first answer counts.";
inline constexpr const char* kPracticeInAssignment =
    "In this assignment, this exercise is ungraded practice.";
inline constexpr const char* kFirstWasWrong = "Your first answer was wrong, so this is practice now.";
inline constexpr const char* kNotAtFirst = "This was not your first answer, so it earns no point.";
inline constexpr const char* kOnlyPractice = "You have solved this already, so this is practice.";
inline constexpr const char* kAnsweredElsewhere =
    "You already answered this in another window. This window now continues from there.";
inline constexpr const char* kNextCase = "Next case";
inline constexpr const char* kPlayAs = "Play as this server";
inline constexpr const char* kPlayAsTip = "See only what this server knows, and make its decisions.";
inline constexpr const char* kDecideFirst = "The simulation is paused until you decide.";
inline constexpr const char* kNoneSolved = "You have not solved an exercise yet.";
inline constexpr const char* kGiveToTeacher =
    "Send the file or the link to your teacher. Nothing is uploaded automatically.";

// Transport
inline constexpr const char* kToStart = "Go to the start, before the first event.";
inline constexpr const char* kStepBack =
    "Step back to the last change. Nothing is lost: Play repeats the same run.";
inline constexpr const char* kPlay = "Play.";
inline constexpr const char* kPause = "Pause.";
inline constexpr const char* kStep =
    "Step forward to the next change. Heartbeats and lost messages are skipped. Press > or < to step one "
    "event at a time.";
inline constexpr const char* kNextMark = "Runs until the next leader is elected or the next entry commits.";
inline constexpr const char* kLastMark = "Go back to the last election, commit or violation.";
inline constexpr const char* kToEnd = "Go to the end of what has been simulated on this branch.";
inline constexpr const char* kSlower = "Slower: more real time for each simulated second.";
inline constexpr const char* kFaster = "Faster: less real time for each simulated second.";
inline constexpr const char* kSpeed =
    "Playback speed. Auto adapts the speed to what is happening. At 1/5×, a simulated second takes five real ones.";

// Top bar
inline constexpr const char* kScenario =
    "Choose another scenario: a prepared situation to watch and to change.";
inline constexpr const char* kBranches =
    "Acting in the past starts a new branch and keeps the old one. Switch between branches here.";
inline constexpr const char* kMakeSet =
    "For teachers: choose lessons and exercises, and share them as one link.";
inline constexpr const char* kOpenFiles =
    "A scenario, a lesson, or the logs of a real cluster. They stay on this device.";
inline constexpr const char* kShare =
    "Copy a link with all your branches and settings. It replays your actions up to this moment. A link to a "
    "lesson or an exercise opens it from the start.";
inline constexpr const char* kExportSvg = "Save the visible part of the diagram as an SVG image.";
inline constexpr const char* kHelp = "Keyboard shortcuts, gestures and symbols.";
inline constexpr const char* kMore = "More commands.";
inline constexpr const char* kFindAction = "Search for any command, setting or scenario.";
inline constexpr const char* kAskAboutRaft = "Type a question to find the closest ones.";
inline constexpr const char* kAskAnything = "Ask about Raft, in your own words";
inline constexpr const char* kSearchCommands = "Search commands, or ask about Raft";
inline constexpr const char* kSlowMotion = "Slows time down at elections, crashes and violations.";
inline constexpr const char* kToLight = "Switch to the light theme.";
inline constexpr const char* kToDark = "Switch to the dark theme.";

// Acts on a member
inline constexpr const char* kCrash =
    "Stops the server at once. It loses its memory; currentTerm, votedFor and the log survive on disk.";
inline constexpr const char* kRestart = "Restarts the server from its disk, as a follower.";
inline constexpr const char* kPauseNode =
    "Freezes the process: it handles no messages and its timers stop. When resumed, it does not know that time has "
    "passed.";
inline constexpr const char* kResume = "Resumes the process where it was paused.";
inline constexpr const char* kIsolate =
    "Cuts every link from and to this server. An isolated leader cannot commit.";
inline constexpr const char* kTimeout =
    "Forces an election timeout, so the server starts an election. It can win only if its log is up to date.";
inline constexpr const char* kTransfer =
    "Transfers leadership to the most up-to-date follower, without waiting for a timeout.";
inline constexpr const char* kPropose =
    "A client sends a write to this server. A follower redirects it or, in etcd's dialect, forwards it.";
inline constexpr const char* kHealAll = "Restores every link, in both directions.";
inline constexpr const char* kUndo = "Undoes your last edit, in any view.";
inline constexpr const char* kRedo = "Redoes the edit that you undid.";
inline constexpr const char* kCutLink =
    "Cuts this direction of the link, so its messages are lost. The reverse direction is not affected.";
inline constexpr const char* kHealLink = "Restores this direction of the link.";
inline constexpr const char* kClient =
    "A client writes a new value to key x and retries until the write is acknowledged. It first tries the server "
    "that it last used, which may not be the leader.";

// Acts on a disk
inline constexpr const char* kSlowDisk =
    "Every fsync takes 200 ms. The server still receives messages, but replies that depend on the disk wait.";
inline constexpr const char* kQuickDisk = "Makes fsync instant again.";
inline constexpr const char* kFullDisk =
    "The disk has no space left. The server stops at its next write; its log can still be read.";
inline constexpr const char* kFreeDisk = "Frees disk space. Then restart the server.";
inline constexpr const char* kLyingDisk =
    "fsync reports success without making the data durable. This shows only after a power failure.";
inline constexpr const char* kHonestDisk = "A successful fsync makes the data durable again.";
inline constexpr const char* kForceNewCluster =
    "A last resort after the permanent loss of a majority: restarts this server as the only voter. Writes that it "
    "never received are lost.";
inline constexpr const char* kWipe =
    "Replaces the disk with an empty one, so the server forgets its term, vote and log. This breaks Raft's "
    "assumptions: committed data can be lost.";
inline constexpr const char* kFailSync =
    "The next fsync fails. The state of the data on disk is then unknown, so the server stops.";
inline constexpr const char* kFailWrite = "The next write fails, and the server stops.";
inline constexpr const char* kSnapshot =
    "Saves the store to a snapshot file now, and compacts the log entries that the snapshot covers.";
inline constexpr const char* kTear =
    "The power fails, and data that was written but not synced may be torn. Restart the server to see how it "
    "recovers.";
inline constexpr const char* kKill =
    "Kills the process, like kill -9. The machine keeps running, so unsynced data survives in the page cache.";
inline constexpr const char* kDamage =
    "Flips one bit of this record. The corruption shows only when the WAL is read: crash the server and restart it.";
inline constexpr const char* kLoseSector =
    "Zeroes the 512-byte sector in the middle of this record. The corruption shows only when the WAL is read.";
inline constexpr const char* kFlakyDisk =
    "5 % of writes are short, 5 % fail with a full disk, 5 % of reads fail, and 5 % of fsyncs lie.";
inline constexpr const char* kSteadyDisk = "Turns these random faults off.";
inline constexpr const char* kSyncsFail =
    "5 % of fsyncs fail. The data may not be durable, so the server stops.";
inline constexpr const char* kWritesFail = "5 % of writes fail, and the server stops.";
inline constexpr const char* kReadsFail = "5 % of reads fail.";
inline constexpr const char* kNoRoomSometimes = "5 % of writes fail as if the disk were full.";
inline constexpr const char* kShortWrites = "5 % of writes store only part of their data.";
inline constexpr const char* kSomeSyncsLie =
    "5 % of fsyncs report success without making the data durable.";
inline constexpr const char* kAstray = "5 % of reads and writes go to the wrong offset in the file.";
inline constexpr const char* kBitRot = "5 % of reads find a flipped bit. The corruption is permanent.";
inline constexpr const char* kSectorsLost =
    "5 % of reads find a zeroed sector. The corruption is permanent.";
inline constexpr const char* kNotByChance = "Turns this random fault off.";
inline constexpr const char* kFailRead = "The next read fails.";
inline constexpr const char* kNoRoomOnce = "The next write fails as if the disk were full.";
inline constexpr const char* kShortWriteOnce = "The next write stores only part of its data.";
inline constexpr const char* kLyingSyncOnce =
    "The next fsync reports success without making the data durable.";
inline constexpr const char* kStrayWrite = "The next write goes to the wrong offset in the file.";
inline constexpr const char* kStrayRead = "The next read returns data from the wrong offset in the file.";
inline constexpr const char* kChanceMenu =
    "I/O errors, short writes, misdirected I/O and corruption, once or at random.";
inline constexpr const char* kEveryLink = "Latency, loss and other settings of all links.";
inline constexpr const char* kEveryDisk = "fsync time and random faults of all disks.";
inline constexpr const char* kLetItLead = "Transfers leadership to this server.";
inline constexpr const char* kNemesis =
    "Injects twenty random faults: crashes, pauses, partitions and clock faults. A majority always stays up.";
inline constexpr const char* kRandomPartition = "Cuts off half of the servers, chosen at random.";
inline constexpr const char* kRecordDurable = "Synced: survives a power failure.";
inline constexpr const char* kRecordCached = "Only in the page cache: a power failure now may lose it.";

// Acts on a clock
inline constexpr const char* kFastClock = "The clock runs 50 % fast, so timers fire early.";
inline constexpr const char* kSlowClock =
    "The clock runs at half speed, so a leader trusts its lease for too long.";
inline constexpr const char* kStopClock = "Stops the clock, so no timer fires.";
inline constexpr const char* kRightClock = "The clock runs at normal speed again.";
inline constexpr const char* kJumpClock =
    "The clock jumps one second ahead. Every timer due within that second fires.";

// Acts on a process
inline constexpr const char* kSlowProcess =
    "Each message, tick and request takes 10 ms of CPU time. A slow leader is not replaced.";
inline constexpr const char* kStallingProcess =
    "2 % of steps stall for 400 ms, as in a long garbage collection. Messages queue up meanwhile.";
inline constexpr const char* kQuickProcess = "The process runs at full speed again.";

// Requests of a client
inline constexpr const char* kRead =
    "Returns the latest acknowledged value: the leader first confirms its leadership with a majority (ReadIndex, "
    "§6.4). With Lease reads on, it relies on its lease instead.";
inline constexpr const char* kReadLease =
    "The leader replies at once while its lease lasts. This is safe only if clock drift is bounded.";
inline constexpr const char* kReadLeaseOff =
    "The leader has no lease, so it uses ReadIndex. Switch Lease reads on in the settings.";
inline constexpr const char* kPutBare =
    "A retry looks like a new write, so a request that is sent twice may be applied twice.";
inline constexpr const char* kReadLocal =
    "Returns this server's own value at once. The value may be stale.";
inline constexpr const char* kSwap = "Writes a new value only if the key still has its current value.";
inline constexpr const char* kDelete = "A client deletes a key.";
inline constexpr const char* kLoad = "Five clients send a hundred requests, half of them reads.";
inline constexpr const char* kStorm =
    "A hundred requests, one every 5 ms on average, without waiting for replies.";
inline constexpr const char* kPutFenced =
    "A write with a fencing token: the store rejects it if that key has changed in the meantime.";
inline constexpr const char* kAsk = "Send a client request: a write, a read, or a whole workload.";
inline constexpr const char* kDiskMenu = "Disk faults and settings.";
inline constexpr const char* kClockMenu = "Clock faults, and a slow or stalling process.";

// The log matrix
inline constexpr const char* kDockHigh = "Enlarge or shrink this panel.";

// The clients
inline constexpr const char* kPoint =
    "The dot is a linearization point: a moment at which this request could have taken effect. If every request has"
    " one, in log order, the cluster behaved like a single machine.";
inline constexpr const char* kStale =
    "Stale: a newer write to this key had been acknowledged before the read was sent.";
inline constexpr const char* kToQuestion = "Go to the moment at which the client sent the request.";
inline constexpr const char* kToAnswer = "Go to the moment at which the client got the reply, or gave up.";
inline constexpr const char* kShowRequests = "Show the clients' requests and their results.";
inline constexpr const char* kShowStores = "Compare the data on all servers.";
inline constexpr const char* kNoStores = "All stores are empty. They fill when a client writes a value.";
inline constexpr const char* kNotKept = "not kept";
inline constexpr const char* kNotKeptLong =
    "There was too much data, so only the data after this point was kept.";
inline constexpr const char* kProperties = "Explains each safety property, with its source.";
inline constexpr const char* kToViolation = "Go to the event that violated the property.";
inline constexpr const char* kRules =
    "Show which Raft rule explains each line, and where the paper describes it.";

// Changes of the configuration
inline constexpr const char* kMembersMenu =
    "Make this server a voter or a learner, remove it, or transfer leadership.";
inline constexpr const char* kAddMember =
    "The server receives the log and votes from then on, so a majority may need one more server.";
inline constexpr const char* kAddLearner =
    "The server receives the log but does not vote, so commits never wait for it.";
inline constexpr const char* kPromote = "The learner becomes a voter.";
inline constexpr const char* kDemote = "The server still receives the log, but no longer votes.";
inline constexpr const char* kRemoveMember =
    "Proposes a configuration without this server. A leader keeps leading until that entry is committed.";
inline constexpr const char* kReplace =
    "Replaces the server in one change, by joint consensus. Until the change ends, decisions need a majority of "
    "both the old and the new configuration (§4.3).";
inline constexpr const char* kStayJoint =
    "Replaces the server by joint consensus, and stays in the joint configuration until you leave it.";
inline constexpr const char* kAddServerTip =
    "A spare or a new server joins as a learner, catches up and becomes a voter.";
inline constexpr const char* kRemoveServerTip =
    "Removes the server as an operator would: a leader transfers leadership first.";
inline constexpr const char* kLeaveJoint =
    "Leaves the joint configuration: from then on only the new configuration decides.";

// Acts on a link, one direction
inline constexpr const char* kSlowLink = "Sets the minimum latency to 100 ms.";
inline constexpr const char* kQuickLink = "Sets the minimum latency to 10 ms.";
inline constexpr const char* kUnevenLink =
    "Sets the mean jitter to 100 ms, so messages overtake each other.";
inline constexpr const char* kEvenLink = "Removes the jitter, so all messages take the same time.";
inline constexpr const char* kLossyLink = "30 % of messages are lost.";
inline constexpr const char* kLosslessLink = "Turns random loss off.";
inline constexpr const char* kTwiceLink = "30 % of messages are delivered twice.";
inline constexpr const char* kOnceLink = "Turns duplication off.";
inline constexpr const char* kReplayLink =
    "For each message, there is a 30 % chance that an older message is delivered again.";
inline constexpr const char* kNothingOldLink = "Old messages are no longer delivered again.";
inline constexpr const char* kClogLink =
    "Holds messages at the receiving end, as a full buffer would. Nothing is lost.";
inline constexpr const char* kUnclogLink = "Delivers all held messages at once.";

inline constexpr const char* kSides =
    "Move this server to another group of the partition, or heal the partition.";
inline constexpr const char* kJoinSide =
    "Connects this server to that group, and cuts it off from its own.";
inline constexpr const char* kHealSide = "Restores the links between this server's group and that group.";

// Acts in full, written in a form
inline constexpr const char* kSetLink = "Set the latency, the jitter and the probability of each fault.";
inline constexpr const char* kSetDisk = "Set the fsync time and the probability of each fault.";
inline constexpr const char* kSetProcess =
    "Set the CPU time per step, and the probability and duration of stalls.";
inline constexpr const char* kEveryProcess = "Slow down or stall all processes.";
inline constexpr const char* kDamageAt = "Flip a bit or zero a sector anywhere in a WAL or snapshot file.";
inline constexpr const char* kJumpClockBy = "Choose how far the clock jumps ahead.";
inline constexpr const char* kDriftClock = "Choose the clock's drift. At -100 % the clock stops.";
inline constexpr const char* kAskInFull = "Choose the key, the value and the server.";
inline constexpr const char* kChangeMembers =
    "Make several changes at once, and choose how the joint configuration ends (§4.3).";
inline constexpr const char* kHandOverTo = "Transfers leadership to the server that you choose.";
inline constexpr const char* kDelayBy = "Choose the delay.";
inline constexpr const char* kPartAs =
    "Choose the groups. Links between groups are cut; links within a group stay up.";
inline constexpr const char* kPartSize = "Choose how many random servers are cut off.";
inline constexpr const char* kNemesisAs = "Choose which faults are injected, how often, and for how long.";

// Acts on a message
inline constexpr const char* kDrop = "Drops this message. Raft must work without it.";
inline constexpr const char* kDelay = "Delays this message by 300 ms, so later messages may overtake it.";
inline constexpr const char* kDuplicate = "Sends a second copy. The receiver must tolerate that.";
inline constexpr const char* kDeliver = "Delivers this message at once, ahead of earlier messages.";

// Stage
inline constexpr const char* kSelectFirst = "Select a server first: press its number, or click it.";
inline constexpr const char* kFirstHint =
    "Click a server for its actions.\nDraw a line to cut the network.";
inline constexpr const char* kFirstHintTouch =
    "Tap a server for its actions.\nDraw a line to cut the network.";
inline constexpr const char* kTidy =
    "Moves every server back to its default position, and resets the zoom.";

// Branches
inline constexpr const char* kCompare =
    "Shows where this branch diverges from the current one, and how their logs differ.";
inline constexpr const char* kRenameBranch =
    "Renames this branch. Enter accepts the new name, Esc cancels.";
inline constexpr const char* kDeleteBranch = "Deletes this branch.";

// Gallery
inline constexpr const char* kLastMoment = "This was the scenario's last key moment.";
inline constexpr const char* kOutdatedCaption = "You have changed the run, so this may no longer be true.";
inline constexpr const char* kPresent =
    "Fills the screen with the cluster, for a projector. A presenter's remote steps through the scenario's key "
    "moments.";
inline constexpr const char* kYours = "Yours";  // the group of a user's own sessions and files
inline constexpr const char* kKept =
    "Your sessions, as you left them. They are stored on this device only, and stay until you "
    "delete them.";
inline constexpr const char* kGallery = "Drop a scenario file or a cluster's logs here.";
inline constexpr const char* kMakingSet = "Click lessons and exercises in the order you want.";
inline constexpr const char* kAssignment = "Assignment";
inline constexpr const char* kAboutAssignment =
    "Everything here runs on a simulated Raft cluster. When you finish, submit your work as a file or a link.";
inline constexpr const char* kAboutTurns =
    "Each challenge earns a point if you solve it without Show me. At the end, submit your work.";
inline constexpr const char* kTurnsTip =
    "Click to choose whether challenges are graded. A graded challenge earns a point if the student solves "
    "it without Show me.";
inline constexpr const char* kAboutReading =
    "Everything here runs on a simulated Raft cluster. There is nothing to submit.";
inline constexpr const char* kWholeGallery = "Shows all lessons, scenarios and exercises.";
inline constexpr const char* kSetTitle = "Title, such as Week 3";
inline constexpr const char* kSetId = "Student ID, such as Canvas login";
inline constexpr const char* kCountingTip =
    "Click to choose whether only the first answer counts, or retries count too. This applies to questions "
    "that stay the same on a retry.";
inline constexpr const char* kSetHint = "Back to your assignment.";
inline constexpr const char* kGallerySearch = "Search";
inline constexpr const char* kGalleryEmpty = "No matching lessons, scenarios or exercises.";

// Empty states
inline constexpr const char* kNoStory = "Nothing has happened yet.";
inline constexpr const char* kNoMember =
    "Click a server, or press its number, to see its term, vote, log and timers. Drag across links to cut them. "
    "Right-click or long-press for more.";
inline constexpr const char* kNoRequests =
    "No requests yet. Press P, or click the client on the stage, to write a value.";
inline constexpr const char* kNoDisk =
    "Select a server to see its disk: the records of its WAL, which of them are synced, and which a power failure "
    "would lose.";

// "4.382", cut to at most six digits like the times that commands print.
inline Words seconds(std::int64_t us, int digits = 3) {
  for (int digit = digits; digit < 6; ++digit) us /= 10;
  return Words(base::fixed_decimal(us, digits));
}
// "340 ms", or "1.2 s" when long.
inline Words duration(std::int64_t us) {
  char buffer[48];
  if (us < 1000) {
    std::snprintf(buffer, sizeof buffer, "%lld µs", static_cast<long long>(us));
  } else if (us < 10'000'000) {
    std::snprintf(buffer, sizeof buffer, "%lld ms", static_cast<long long>(us / 1000));
  } else {
    std::snprintf(buffer, sizeof buffer, "%.1f s", static_cast<double>(us) / 1e6);
  }
  return buffer;
}

}  // namespace raftarium::viz::text

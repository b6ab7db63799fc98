#pragma once
// Every sentence of the interface that is not about a particular world. Tooltips teach: what the action does, and
// what to watch for. Buttons add their shortcut to the tooltip.

#include <cstdio>

#include "viz/drawing/words.h"

namespace raftarium::viz::text {

// Lessons and named moments
inline constexpr const char* kCardBack = "Back";

// Exercises and questions
inline constexpr const char* kCheck = "Check";
inline constexpr const char* kNext = "Next";
inline constexpr const char* kNextLesson = "Next lesson";
inline constexpr const char* kDone = "Done";
inline constexpr const char* kTimeRuns = "Time runs …";
inline constexpr const char* kBackToLesson = "Resume the lesson";
inline constexpr const char* kDetour =
    "You have left the lesson's path. Try whatever you like. When you resume, this step begins again.";
inline constexpr const char* kActFirst = "First do what the card asks for.";
inline constexpr const char* kWhereThisIs = "A shared moment";
inline constexpr const char* kNewToRaft = "New to Raft? Five minutes";
inline constexpr const char* kDoIt = "Do it for me";
inline constexpr const char* kHint = "Hint";
inline constexpr const char* kStartAgain = "Start again";
inline constexpr const char* kLeaveExercise = "Leave";
inline constexpr const char* kNextExercise = "Next exercise";
inline constexpr const char* kNextTask = "Next task";
inline constexpr const char* kHandIn = "Hand in …";
inline constexpr const char* kWaitAndSee = "Let's see.";
inline constexpr const char* kThenSee = "Choose, and see it happen.";
inline constexpr const char* kOnlyPredict =
    "In this exercise you only predict what will happen. You cannot act.";
inline constexpr const char* kExerciseIsOver = "This exercise ends here: go back in time, or start again.";
inline constexpr const char* kPredictFirst = "First say what you expect.";
inline constexpr const char* kNothingToHandIn =
    "There is nothing to hand in yet: no exercise has been tried.";
inline constexpr const char* kSayWhoFirst = "Enter your id first.";
inline constexpr const char* kAskMe =
    "A question about what you see now. The answer comes from trying it on a copy of this cluster.";
inline constexpr const char* kQuestion = "What do you think?";
inline constexpr const char* kAnotherQuestion = "Another one";
inline constexpr const char* kShowMe = "Show me";
inline constexpr const char* kEnough = "Enough";
inline constexpr const char* kBreakThis = "Break this";
inline constexpr const char* kBreakThisTip =
    "Search for faults that break a rule from this moment on, or that meet your goal.";
inline constexpr const char* kWhatShallHappen =
    "What shall happen? The search tries faults from this moment on.";
inline constexpr const char* kOwnGoal = "or write: x=5 is lost";
inline constexpr const char* kSearchBegins = "The search begins.";
inline constexpr const char* kStopSearch = "Cancel";
inline constexpr const char* kAnotherGoal = "Another goal";
inline constexpr const char* kOnceMore = "Once more";
inline constexpr const char* kToTheFind = "To the end";
inline constexpr const char* kSearchOutdated = "The cluster has changed, so the search has ended.";
inline constexpr const char* kNoQuestion = "There is nothing to ask about yet. Let time run first.";
inline constexpr const char* kWhoAreYou =
    "Enter the id by which your teacher knows you: an e-mail address, a login or a number. "
    "Gradescope knows only your e-mail address.";
inline constexpr const char* kMadeFromId =
    "Your exercises are made from it, so enter it before you begin. Nothing is sent anywhere.";
inline constexpr const char* kSomebodyElse = "Somebody else is here";
inline constexpr const char* kHandedInBy = "Work handed in by";
inline constexpr const char* kSharedWithoutWork =
    "Link copied. It has no work in it. For your work, use Hand in.";
inline constexpr const char* kOpenedWithoutWork = "This link opens an exercise. It has no work in it.";
inline constexpr const char* kLinkWithWork = "Link copied. It has your work in it.";
inline constexpr const char* kForNobody = "Try without an id";
inline constexpr const char* kForNobodyTip = "Without an id, you cannot hand anything in.";
inline constexpr const char* kSolvedByNobody =
    "You solved these exercises without an id, so they cannot be handed in. Enter your id and solve them again.";
inline constexpr const char* kNoneSolved = "No exercise is solved yet.";
inline constexpr const char* kGiveToTeacher =
    "Give your teacher the file or the link. Nothing is sent automatically.";
inline constexpr const char* kLinkCopied = "Link copied.";
inline constexpr const char* kGoOn = "Go on";
inline constexpr const char* kLeaveLesson = "I know this";

// Transport
inline constexpr const char* kToStart = "To the beginning, before the first event.";
inline constexpr const char* kStepBack =
    "Previous event. Nothing is lost: press play and the same future runs again.";
inline constexpr const char* kPlay = "Play.";
inline constexpr const char* kPause = "Pause.";
inline constexpr const char* kStep =
    "Next event: a message arrives, a timer runs out, or something you did takes effect.";
inline constexpr const char* kNextMark = "Runs until the next leader is elected or the next entry commits.";
inline constexpr const char* kLastMark = "Back to the last election, commit or violation.";
inline constexpr const char* kToEnd = "To the end of what has been simulated on this branch.";
inline constexpr const char* kSlower = "Slower: more real time for each virtual second.";
inline constexpr const char* kFaster = "Faster: less real time for each virtual second.";
inline constexpr const char* kSpeed = "Speed. 1/5× means that one simulated second takes five real ones.";

// Top bar
inline constexpr const char* kScenario =
    "Choose another scenario: a prepared situation to watch and to change.";
inline constexpr const char* kBranches =
    "Go back, do something different, and a second timeline begins. The first one is kept. Switch "
    "between them here.";
inline constexpr const char* kMakeSet =
    "For teachers: choose lessons and exercises, and share them in your order with one link.";
inline constexpr const char* kOpenFiles =
    "A scenario, a lesson, or the logs of a real cluster. They stay on this device.";
inline constexpr const char* kShare =
    "Copy a link to what you see: this cluster at this very moment, with everything you did on this "
    "branch. In a lesson or an exercise, the link opens it from its beginning.";
inline constexpr const char* kExport = "Save this session, its story or its diagram as a file.";
inline constexpr const char* kExportSvg =
    "Save the visible part of the diagram as a picture (SVG), for a text or a slide.";
inline constexpr const char* kHelp = "Keys and gestures.";
inline constexpr const char* kMore = "More: all actions, automatic pauses, saving, help.";
inline constexpr const char* kFindAction = "Search everything that can be done.";
inline constexpr const char* kSlowMotion = "Slows time down at elections, crashes and violations.";
inline constexpr const char* kBreakpoint = "Pauses time there.";
inline constexpr const char* kToLight = "Light colours.";
inline constexpr const char* kToDark = "Dark colours.";

// Acts on a member
inline constexpr const char* kCrash =
    "Stops the server at once. Its memory is lost. Its term, vote and log are on disk and survive.";
inline constexpr const char* kRestart = "Starts the process again from its storage, as a follower.";
inline constexpr const char* kPauseNode =
    "Freezes the server: it answers nothing and its timers stop. When you resume it, it does not know "
    "that time has passed.";
inline constexpr const char* kResume = "The process continues where it was paused.";
inline constexpr const char* kIsolate =
    "Cuts every link from and to this server. Watch a leader lose its quorum and step down.";
inline constexpr const char* kTimeout =
    "Its election timer runs out now, so it asks for votes. It can win if its log is up to date.";
inline constexpr const char* kTransfer =
    "The leader hands over to the most up-to-date follower, without waiting for a timeout.";
inline constexpr const char* kPropose =
    "A client writes a value through this server. A follower passes it on to the leader.";
inline constexpr const char* kHealAll = "Restores every link, in both directions.";
inline constexpr const char* kUndo =
    "Undo: goes back to just before your last act. Nothing is deleted. If you do something else, a new branch begins.";
inline constexpr const char* kCutLink =
    "Cuts this direction of the link: its messages are lost. The other direction does not change.";
inline constexpr const char* kHealLink = "Restores this direction of the link.";
inline constexpr const char* kClient =
    "A client sends a write and retries until it is confirmed. It starts with the server it last talked "
    "to, which need not be the leader.";

// Acts on a disk
inline constexpr const char* kSlowDisk =
    "Every sync of its disk takes 200 ms. The server still receives messages, but everything that needs "
    "the disk waits.";
inline constexpr const char* kQuickDisk = "Syncs take no time again.";
inline constexpr const char* kFullDisk =
    "The disk has no space left. The server stops at its next write; its log can still be read.";
inline constexpr const char* kFreeDisk = "There is space again. Restart the server.";
inline constexpr const char* kLyingDisk =
    "The disk says \"saved\" but saves nothing. You notice only after a power failure.";
inline constexpr const char* kHonestDisk = "A successful sync really saves the data again.";
inline constexpr const char* kForceNewCluster =
    "Last resort when a majority is gone for good: restarts this server as the only voter. Writes it "
    "never received are lost.";
inline constexpr const char* kWipe =
    "Replaces the disk with an empty one. The server forgets its term, vote and log. Raft does not allow "
    "for this: committed data can be lost.";
inline constexpr const char* kFailSync =
    "Its next sync fails. Any part of the data may be on the disk, so the server stops.";
inline constexpr const char* kFailWrite = "Its next write fails, and the server stops.";
inline constexpr const char* kSnapshot =
    "Saves its store to a file now, and deletes the log entries that the file replaces.";
inline constexpr const char* kTear =
    "The power fails. Any part of the data that was written but not synced may be on the disk. Restart "
    "the server to see.";
inline constexpr const char* kKill =
    "Kills the process. The machine keeps running, so its page cache is not lost.";
inline constexpr const char* kDamage =
    "Flips one bit of this record. The damage shows only when the log is read: crash the server and restart it.";
inline constexpr const char* kLoseSector =
    "The 512 bytes in the middle of this record turn into zeros. The damage shows only when the log is read.";
inline constexpr const char* kFlakyDisk =
    "One write in twenty is cut short or finds no space, one read in twenty fails, and one sync in twenty lies.";
inline constexpr const char* kSteadyDisk = "Turns these random faults off.";
inline constexpr const char* kSyncsFail =
    "One sync in twenty fails. Its data may not be saved, so the server stops.";
inline constexpr const char* kWritesFail = "One write in twenty fails, and the server stops.";
inline constexpr const char* kReadsFail = "One read in twenty fails.";
inline constexpr const char* kNoRoomSometimes = "One write in twenty finds no space.";
inline constexpr const char* kShortWrites = "One write in twenty is cut short.";
inline constexpr const char* kSomeSyncsLie =
    "One sync in twenty reports success, but a power failure destroys its data.";
inline constexpr const char* kAstray =
    "One read or write in twenty goes to a wrong place, a little further on in the file.";
inline constexpr const char* kBitRot = "One read in twenty finds a flipped bit. The damage is permanent.";
inline constexpr const char* kSectorsLost =
    "One read in twenty finds a sector full of zeros. The damage is permanent.";
inline constexpr const char* kNotByChance = "Turns this random fault off.";
inline constexpr const char* kFailRead = "Its next read fails.";
inline constexpr const char* kNoRoomOnce = "Its next write finds no space.";
inline constexpr const char* kShortWriteOnce = "Its next write is cut short.";
inline constexpr const char* kLyingSyncOnce =
    "Its next sync reports success, but a power failure destroys its data.";
inline constexpr const char* kStrayWrite = "Its next write goes to a wrong place in the file.";
inline constexpr const char* kStrayRead = "Its next read returns data from a wrong place in the file.";
inline constexpr const char* kChanceMenu = "Random disk faults, each with its own probability.";
inline constexpr const char* kOnceMenu = "Faults for the next disk operation only.";
inline constexpr const char* kEveryLink = "Latency, losses and other settings of all links at once.";
inline constexpr const char* kEveryDisk = "Random faults of all disks.";
inline constexpr const char* kLetItLead = "The leader hands over to this server.";
inline constexpr const char* kNemesis =
    "Twenty random faults: crashes, pauses, cuts and wrong clocks. A majority always survives, so "
    "nothing is lost.";
inline constexpr const char* kRandomPartition = "Cuts off half of the servers, chosen at random.";
inline constexpr const char* kRecordDurable = "Synced: survives a power failure.";
inline constexpr const char* kRecordCached =
    "Only in the page cache: a power failure now would destroy it.";

// Acts on a clock
inline constexpr const char* kFastClock = "Its clock runs 50 % too fast, so its timers run out early.";
inline constexpr const char* kSlowClock =
    "Its clock runs at half speed, so it trusts a lease for too long.";
inline constexpr const char* kStopClock = "Stops its clock: its timers never run out.";
inline constexpr const char* kRightClock = "Its clock runs at normal speed again.";
inline constexpr const char* kJumpClock =
    "Its clock jumps ahead by a second. Every timer that ends within that second runs out.";

// Acts on a process
inline constexpr const char* kSlowProcess =
    "It needs 10 ms for each message, tick and request. Watch a slow leader: no other server takes over.";
inline constexpr const char* kStallingProcess =
    "One time in fifty it stalls for 400 ms, as in a long garbage collection. Messages wait meanwhile.";
inline constexpr const char* kQuickProcess = "It works at full speed again.";

// Requests of a client
inline constexpr const char* kRead =
    "Returns the newest acknowledged value: the leader asks a majority first (ReadIndex, §6.4).";
inline constexpr const char* kReadLease =
    "The leader answers at once while its lease lasts. This is correct only if all clocks run at the same speed.";
inline constexpr const char* kPutBare =
    "A retry looks like a new write, so a request that is sent twice may be applied twice.";
inline constexpr const char* kReadLocal = "Returns what this server has, at once. It may be stale.";
inline constexpr const char* kSwap = "Writes a new value if the key still has its current one.";
inline constexpr const char* kDelete = "A client deletes a key.";
inline constexpr const char* kLoad = "A hundred requests, half of them reads, from five clients.";
inline constexpr const char* kStorm =
    "A hundred requests, one every 5 ms on average, whether or not earlier ones were answered.";
inline constexpr const char* kPutFenced =
    "A write that the store refuses if that key has changed since: a fencing token.";
inline constexpr const char* kAsk = "Send a client's request through this server.";
inline constexpr const char* kDiskMenu = "Faults and settings of its disk.";
inline constexpr const char* kClockMenu = "Faults and settings of its clock and its process.";

// The log matrix
inline constexpr const char* kDockHigh = "Enlarge or shrink this panel.";
inline constexpr const char* kCommit =
    "Committed, as far as this server knows: everything left of the bar is on a majority and will not be lost.";
inline constexpr const char* kApplied = "Applied: this server has executed its log up to here.";
inline constexpr const char* kMatch =
    "Match: the leader knows that this server has the same log up to here.";

// The clients
inline constexpr const char* kPoint =
    "The dot marks one moment at which this request could have happened. If every request has such a "
    "dot, in the order of the log, the system behaved like a single machine.";
inline constexpr const char* kStale =
    "Stale: a newer write to this key had been acknowledged before the read was sent.";
inline constexpr const char* kToQuestion = "Go to the moment at which the client sent it.";
inline constexpr const char* kToAnswer = "Go to the moment at which the client was answered, or gave up.";
inline constexpr const char* kShowRequests = "Show the clients' requests and their results.";
inline constexpr const char* kShowStores = "Compare the data on all servers.";
inline constexpr const char* kNoStores = "All stores are empty. They fill when a client writes a value.";
inline constexpr const char* kNotKept = "not kept";
inline constexpr const char* kNotKeptLong =
    "There was too much data, so only what came after this moment was kept.";
inline constexpr const char* kExplain = "Explain";
inline constexpr const char* kProperties = "Explains every property, and says where to read about it.";
inline constexpr const char* kToViolation = "Go to the event that broke it.";
inline constexpr const char* kRules =
    "Show which Raft rule explains each line, and where the paper describes it.";

// Changes of the configuration
inline constexpr const char* kMembersMenu =
    "Make it a voter or a learner, or remove it from the configuration.";
inline constexpr const char* kAddMember =
    "It receives the log and votes from then on, so a majority may need one more server.";
inline constexpr const char* kAddLearner =
    "It receives the log but has no vote, so commits never wait for it.";
inline constexpr const char* kPromote = "The learner votes from then on.";
inline constexpr const char* kDemote = "It still receives the log, but no longer votes.";
inline constexpr const char* kRemoveMember =
    "Removes it from the configuration. If it leads, it keeps leading until that is committed.";
inline constexpr const char* kReplace =
    "In one step, through a joint configuration. Until that ends, decisions need a majority of the old "
    "half and one of the new half (§4.3).";
inline constexpr const char* kStayJoint = "The same, but the joint configuration stays until you leave it.";
inline constexpr const char* kAddServerTip =
    "A spare or a new server joins as a learner, catches up and becomes a voter.";
inline constexpr const char* kRemoveServerTip =
    "Takes it out of the cluster as an operator would: a leader hands over first.";
inline constexpr const char* kLeaveJoint =
    "Ends the joint configuration: from then on only the new half decides.";

// Acts on a link, one direction
inline constexpr const char* kSlowLink = "Every message takes at least 100 ms.";
inline constexpr const char* kQuickLink = "Every message takes at least 10 ms.";
inline constexpr const char* kUnevenLink =
    "Messages take 100 ms longer on average, and some of them much longer, so they overtake each other.";
inline constexpr const char* kEvenLink = "All messages take the same time.";
inline constexpr const char* kLossyLink = "Three messages in ten are lost.";
inline constexpr const char* kLosslessLink = "Turns random losses off.";
inline constexpr const char* kTwiceLink = "Three messages in ten arrive twice.";
inline constexpr const char* kOnceLink = "Turns random duplicates off.";
inline constexpr const char* kReplayLink = "With three messages in ten, an older one is delivered again.";
inline constexpr const char* kNothingOldLink = "Old messages are no longer delivered again.";
inline constexpr const char* kClogLink =
    "Messages wait at the receiving end, as behind a full buffer. Nothing is lost.";
inline constexpr const char* kUnclogLink = "All messages that wait at the receiving end arrive at once.";

inline constexpr const char* kSides = "Move it to another side of the partition, or heal a cut.";
inline constexpr const char* kJoinSide =
    "Moves it to that side of the cut: it is connected to those servers, and cut off from its own side.";
inline constexpr const char* kHealSide = "Restores the links between its side and that one.";

// Acts in full, written in a form
inline constexpr const char* kSetLink = "Set any latency, and the probability of each fault.";
inline constexpr const char* kSetDisk = "Set the duration of a sync, and the probability of each fault.";
inline constexpr const char* kSetProcess =
    "Set how long each step takes, and how long and how often it stalls.";
inline constexpr const char* kEveryProcess = "Settings for all processes at once.";
inline constexpr const char* kDamageAt =
    "Flip a bit at any place of any file, even of a snapshot, or lose a whole sector.";
inline constexpr const char* kJumpClockBy = "Move its clock ahead by any time.";
inline constexpr const char* kDriftClock = "Set any speed for its clock. At -100 % it stands still.";
inline constexpr const char* kAskInFull = "Choose the key, the value and the server.";
inline constexpr const char* kChangeMembers =
    "Make several changes at once, and choose how the joint configuration ends (§4.3).";
inline constexpr const char* kHandOverTo = "The leader hands over to the server that you choose.";
inline constexpr const char* kDelayBy = "Delays it by any time.";
inline constexpr const char* kPartAs =
    "Choose the sides. Links between them are cut, and links within them work.";
inline constexpr const char* kPartSize = "Cuts off this many servers, chosen at random.";
inline constexpr const char* kNemesisAs = "Choose which faults strike, how often, and for how long.";

// Acts on a message
inline constexpr const char* kDrop = "Loses this message. Raft must work without it.";
inline constexpr const char* kDelay = "Delays it by 300 ms, so later messages may overtake it.";
inline constexpr const char* kDuplicate = "Sends a second copy. The receiver must tolerate that.";
inline constexpr const char* kDeliver = "Delivers it at once, before all earlier messages.";

// Stage
inline constexpr const char* kSelectFirst = "Select a server first: press its number, or click it.";
inline constexpr const char* kAllSigns = "Explains every shape on the stage.";
inline constexpr const char* kFirstHint =
    "Draw a line across links to cut them. Click a server to see its state. Right-click it to crash, "
    "pause or isolate it.";
inline constexpr const char* kFirstHintTouch =
    "Draw across links to cut them. Tap a server, or hold it for more.";
inline constexpr const char* kCutHint = "drag a server across, or click the cut to heal";
inline constexpr const char* kTidy =
    "Moves every server back to its first place, and shows the whole stage.";

// Branches
inline constexpr const char* kCompare =
    "Shows where this branch leaves the current one, and how their logs differ.";
inline constexpr const char* kRenameBranch =
    "Renames this branch. Enter accepts the new name, Esc cancels.";
inline constexpr const char* kDeleteBranch = "Deletes this branch.";
inline constexpr const char* kSameLogs = "The logs are equal.";
inline constexpr const char* kNeverPart = "Nothing differs between the two branches.";

// Gallery
inline constexpr const char* kLastMoment = "This was the last moment that the scenario explains.";
inline constexpr const char* kPresent =
    "Enlarges everything for a lecture hall. A presenter's remote goes from one explained moment to the next.";
inline constexpr const char* kYours = "Yours";  // the group of a user's own sessions and files
inline constexpr const char* kKept =
    "Your sessions, as you left them. They are stored on this device only; the oldest is deleted when "
    "there is no more room.";
inline constexpr const char* kGallery = "Drop scenarios or logs of clusters here.";
inline constexpr const char* kMakingSet = "Choose lessons and exercises, in your order.";
inline constexpr const char* kYourTasks = "Your tasks";
inline constexpr const char* kWholeGallery = "Show everything else that can be opened.";
inline constexpr const char* kSetTitle = "Title, such as Week 3";
inline constexpr const char* kSetId = "Id, such as your Canvas login";
inline constexpr const char* kSetCopied = "Link copied. It opens these tasks.";
inline constexpr const char* kSetHint = "Your teacher has chosen these.";
inline constexpr const char* kGallerySearch = "Search";
inline constexpr const char* kGalleryEmpty = "No scenario contains these words.";

// Empty states
inline constexpr const char* kNoStory =
    "Nothing has happened yet. Press play, or step one event at a time.";
inline constexpr const char* kNoMember =
    "Click a server on the stage, or press its number, to see its term, vote, log and timers. Drag "
    "across links to cut them; right-click, or hold, for more.";
inline constexpr const char* kNoRequests =
    "No requests yet. Press P, or the client on the stage, to write a value.";
inline constexpr const char* kNoDisk =
    "Select a server to see its disk: the records of its log, what is synced, and what a power failure would destroy.";
inline constexpr const char* kNoEntries = "No entries yet: a leader appends the first one.";
inline constexpr const char* kNoWrites = "No writes yet. Slots 1 and 2 set up the cluster.";

// "4.382 s"
inline Words seconds(std::int64_t us, int digits = 3) {
  char buffer[48];
  std::snprintf(buffer, sizeof buffer, "%.*f", digits, static_cast<double>(us) / 1e6);
  return buffer;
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

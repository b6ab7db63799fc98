#pragma once
// Frozen texts: the English that the digests of scenario versions 1 to 6 contain. Never change an existing text here
// or in frozen_texts.cpp, or stored recordings and submissions are refused. To reword a sentence, change its twin where
// the constant is used (wording.h).

#include <string>
#include <string_view>

#include "sim/command.h"
#include "sim/requests.h"
#include "sim/violations.h"

namespace raftarium::sim::frozen {

// REQUIRES: the command has no stand-ins and no random groups left.
std::string describe(const Command& command);
std::string describe(const Request& request);
const char* describe(Property property);
// A message of the library, with the words that it had in those versions.
std::string library_text(std::string message);

// Violations.
inline constexpr const char* kTermForgotten = "{0} has answered in term {1} and starts again in term {2}";
inline constexpr const char* kTermFell = "{0} was in term {1} and is in term {2}";
inline constexpr const char* kCommitFell = "{0} had committed {1} and now has {2}";
inline constexpr const char* kLeaderOverwrites = "{0} leads term {1} and overwrites its entry {2}";
inline constexpr const char* kUnknownSnapshot =
    "{0} restores a snapshot of entry {1} of term {2}, which nobody has applied";
inline constexpr const char* kGapInLog = "{0} appends entry {1} to a log that ends at {2}";
inline constexpr const char* kLogsDiffer =
    "{0} has another log up to entry {1} of term {2} than a member that had it before";
inline constexpr const char* kTwoLeaders = "{0} and {1} both lead term {2}";
inline constexpr const char* kLeaderLacksEntry =
    "{0} leads term {1} without entry {2}, which {3} had committed in term {4}";
inline constexpr const char* kAppliedOutOfOrder = "{0} applies entry {1} after entry {2}";
inline constexpr const char* kAppliedBeyondLog = "{0} applies entry {1}, but its log ends at {2}";
inline constexpr const char* kAppliedOtherThanLog = "{0} applies another entry {1} than its log holds";
inline constexpr const char* kAppliedDifferently = "{0} applies another entry {1} than {2} has applied";
inline constexpr const char* kStoreDiffers =
    "{0} has a store of revision {1} after entry {2}; the entries up to there make it {3}";
inline constexpr const char* kLaterLeaderLacksEntry =
    "{0} leads term {1} without entry {2}, which {3} commits in term {4}";
inline constexpr const char* kTermNotDurable =
    "{0} answers {1} in term {2}, but a crash would take it back to term {3}";
inline constexpr const char* kEntryNotDurable =
    "{0} acknowledges entry {1} to {2}, but a crash would leave it with {3}";
inline constexpr const char* kSecondVote = "{0} votes in term {1} for {2} after {3}";
inline constexpr const char* kVoteNotDurable =
    "{0} votes in term {1} for {2}, but a crash would make it forget that";
inline constexpr const char* kCommitNotDurable =
    "{0} commits entry {1} of term {2}, which is not on the disks of a quorum";
inline constexpr const char* kLastCopyGone =
    "{0} answered request {1} as of entry {2}, and with the disk of {3} the last copy of it is gone";
inline constexpr const char* kMajorityLostEntry =
    "entry {0} of term {1} was committed, and went with the disks of {2}: they are a "
    "majority, and can elect a leader without it";
inline constexpr const char* kMajorityLostTerm =
    "{0} were in term {1}, which went with their disks: they are a majority, and can go through the same terms again";
inline constexpr const char* kMatchFell =
    "{0}, who leads term {1}, knew that {2} has its log up to {3}, and now only up to {4}";
inline constexpr const char* kConfigurationsDiffer = "entry {0} leads {1} to {2}, but {3} to {4}";
inline constexpr const char* kDisjointQuorums =
    "{0} goes from {1} to {2} in entry {3}: {4} could still decide by the old one "
    "without anybody of a quorum of the new one";
inline constexpr const char* kRequestSkipped =
    "{0} passes over entry {1} as if request {2} of session {3} had taken effect before, which it had not";
inline constexpr const char* kAppliedTwice =
    "{0} applies request {1} of session {2} once more in entry {3}; it took effect in entry {4}";
inline constexpr const char* kStaleReply =
    "{0} answers request {1} ({2}) as of entry {3}{4}; but request {5} was "
    "answered as of entry {6} before it was asked";
inline constexpr const char* kNotItsWrite =
    "{0} answers request {1} ({2}) as of entry {3}, which is not its write";
inline constexpr const char* kLeaderLacksWrite =
    "{0} leads term {1} without entry {2}, as of which {3} had answered request {4}";
inline constexpr const char* kWrongValue =
    "{0} answers request {1} ({2}) as of entry {3}: {4}; but the entries up to there make it {5}";

// Refused actions, and replies to clients.
inline constexpr const char* kNoValue = "nothing";
inline constexpr const char* kNotAMember = "expected a member from S1 to S{0}, got {1}";
inline constexpr const char* kIsCrashed = "{0} is crashed";
inline constexpr const char* kIsPaused = "{0} is paused";
inline constexpr const char* kLinkToItself = "a link has two ends, got one member twice";
inline constexpr const char* kBadFence = "fence: {0}";
inline constexpr const char* kCrashedAlready = "{0} is crashed already";
inline constexpr const char* kNotCrashed = "{0} is not crashed";
inline constexpr const char* kNothingToJoin =
    "there is no cluster that {0} could join: it was the only voter at first";
inline constexpr const char* kNotPaused = "{0} is not paused";
inline constexpr const char* kLeaderHasNoTimeout = "{0} leads and waits for no election timeout";
inline constexpr const char* kBadPartitionSize = "expected groups, or a size of 1 to {0}, got {1}";
inline constexpr const char* kNamedTwice = "{0} is named twice";
inline constexpr const char* kNotALeader = "{0} is not a leader";
inline constexpr const char* kLeadsAlready = "{0} leads already";
inline constexpr const char* kNothingToSnapshot = "{0} has applied nothing since its last snapshot";
inline constexpr const char* kNoChange = "expected at least one change, got none";
inline constexpr const char* kNotALearner = "{0} is no learner where {1} is";
inline constexpr const char* kRealDisk = "the disk is a real one";
inline constexpr const char* kImpossibleDiskFault = "a {0} does not fail with \"{1}\"";
inline constexpr const char* kNoFiles = "none";
inline constexpr const char* kNoSuchFile = "{0} has no file \"{1}\"; it has {2}";
inline constexpr const char* kEmptyFile = "{0} is empty";
inline constexpr const char* kOutsideFile =
    "expected byte 0 to {0} of {1} and bit 0 to 7, got byte {2} bit {3}";
inline constexpr const char* kOutOfRange = "{0}: expected {1} to {2}, got {3}";
inline constexpr const char* kExpectedTooLong = "the expected value is too long";
inline constexpr const char* kOpenLoadWithoutPause = "every_us: expected 1 to {0} where it is open, got 0";
inline constexpr const char* kTooManyRequests =
    "expected at most {0} requests in a world, got {1} after {2}";
inline constexpr const char* kSwapFailed = "not what was expected";
inline constexpr const char* kTokenTooOld = "its token is too old";
inline constexpr const char* kNoFault = "expected at least one fault, got none";
inline constexpr const char* kTooManyStrikes = "expected at most {0} strikes to come, got {1}";
inline constexpr const char* kNotInFlight = "message {0} is not on its way";
inline constexpr const char* kWaitsAtReceiver = "message {0} has arrived and waits for {1}";
inline constexpr const char* kWaitsInLink = "message {0} has arrived, and its link is clogged";
inline constexpr const char* kNoLeader = "there is no leader";
inline constexpr const char* kNoFollower = "there is no running follower";
inline constexpr const char* kNobodyCrashed = "no member is crashed";
inline constexpr const char* kCoreRefuses = "{0} refuses it: {1}";
inline constexpr const char* kVotesAlready = "{0} votes already";
inline constexpr const char* kLearnerAlready = "{0} is a learner already";
inline constexpr const char* kNotInConfiguration = "{0} is not in the configuration";
inline constexpr const char* kCrashedTakesNoRequest = "{0} is crashed and takes no request";
inline constexpr const char* kPausedTakesNoRequest = "{0} is paused and takes no request";
inline constexpr const char* kOutsiderCannotCampaign =
    "{0} is not in the configuration and does not stand for election";
inline constexpr const char* kLearnerCannotCampaign = "{0} is a learner and does not stand for election";
inline constexpr const char* kOutsiderCannotLead = "{0} is not in the configuration and cannot lead";
inline constexpr const char* kLearnerCannotLead = "{0} is a learner and cannot lead";
inline constexpr const char* kTransfersAlready = "{0} hands over to {1} already";
inline constexpr const char* kIsolatedAlready = "{0} is isolated already";
inline constexpr const char* kCutAlready = "{0}->{1} is cut already";
inline constexpr const char* kLinkIsUp = "{0}->{1} is whole";
inline constexpr const char* kPartitionedAlready = "the network is parted like this already";
inline constexpr const char* kAllLinksAreUp = "every link is whole";

}  // namespace raftarium::sim::frozen

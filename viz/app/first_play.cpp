#include "viz/app/first_play.h"

#include <algorithm>
#include <utility>

#include "viz/actions/acts.h"
#include "viz/drawing/text.h"
#include "viz/frame/consequence.h"
#include "viz/frame/find.h"
#include "viz/frame/marks/callouts.h"

namespace raftarium::viz {
namespace {

// Cuts the leader off, with as many of its neighbours in the ring as the other side can spare and still elect a leader.
// Only neighbours can be walled off without changing seats.
sim::Command split_off_leader(const Frame& frame) {
  const std::size_t count = frame.members.size();
  const MemberView* leader = current_leader(frame);
  const std::size_t seat = leader != nullptr ? static_cast<std::size_t>(leader - frame.members.data()) : 0;
  const auto split = [&](std::size_t first, std::size_t size) {
    sim::Command command = about(sim::Command::Kind::Partition, raft::kNone);
    command.groups.resize(2);
    for (std::size_t i = 0; i < count; ++i)
      command.groups[(i + count - first) % count < size ? 0 : 1].push_back(frame.members[i].id);
    return command;
  };
  for (std::size_t size = (count - 1) / 2; size > 1; --size) {
    for (std::size_t before = 0; before < size; ++before) {
      sim::Command command = split((seat + count - before) % count, size);
      if (label_of_region(frame, command.groups[1]).can_commit) return command;
    }
  }
  return split(seat, 1);
}

raft::NodeId first_crashed_server(const Frame& frame) {
  for (const MemberView& member : frame.members) {
    if (member.process == Process::Crashed && frame.configuration.has(member.id)) return member.id;
  }
  return raft::kNone;
}

}  // namespace

void FirstPlay::begin() {
  bench().selection().guide.mode = Guidance::Mode::FirstPlay;
  follow();
}

void FirstPlay::leave() {
  navigator().leave_activity(false);
  navigator().keep_session();
}

void FirstPlay::next() {
  bench().steer(cmd::OpenAnswer{consequence_in(bench().screen().frame()).more.answer});
}

void FirstPlay::hint() { tried_.all() ? bench().open_popup("course") : FreePlay::hint(); }

void FirstPlay::keep(lab::KeptSession& session) const {
  session.first_play = static_cast<std::int64_t>(tried_.to_ulong());
}

void FirstPlay::restore(const lab::KeptSession& session) {
  tried_ = static_cast<std::uint64_t>(session.first_play.value_or(0));
}

// The stage shows lost messages. In the story, they would bury the elections and commits.
void FirstPlay::trim(Frame& frame) const {
  std::erase_if(frame.story, [](const lab::StoryLine& line) { return line.is_lost_message; });
}

void FirstPlay::choose(std::size_t suggestion) {
  const Frame& frame = bench().screen().frame();
  CommandSink& commands = bench().screen().commands();
  // A client that has to search for the leader would fill the story with rejections and retries.
  if (suggestion == kWrite) commands.act(next_put(frame, sim::kTheLeader));
  if (suggestion == kCrash) commands.act(about(sim::Command::Kind::Crash, sim::kTheLeader));
  if (suggestion == kSplit)
    commands.act(frame.islands.size() > 1 ? about(sim::Command::Kind::HealAll, raft::kNone)
                                          : split_off_leader(frame));
  if (suggestion == kRestart) commands.act(about(sim::Command::Kind::Restart, first_crashed_server(frame)));
  bench().playback().play();
}

// A suggestion also counts as tried if the user has done it on the stage or with a key.
void FirstPlay::acted(const sim::Command& command, bool on_new_branch) {
  using Kind = sim::Command::Kind;
  FreePlay::acted(command, on_new_branch);
  if (command.kind == Kind::Put) tried_[kWrite] = true;
  const std::vector<lab::LeaderTerm>& leaders = timeline().history().leaders;
  const auto has_ended = [&](const lab::LeaderTerm& one) {
    return one.until_event == timeline().event_count();
  };
  if (command.kind == Kind::Crash && std::any_of(leaders.begin(), leaders.end(), has_ended))
    tried_[kCrash] = true;
  if (command.kind == Kind::Partition || command.kind == Kind::Isolate) tried_[kSplit] = true;
}

// A comparison needs the card's room, so the card returns with Watch.
void FirstPlay::follow() {
  const std::optional<Card>& shown = bench().chrome().card;
  if (bench().view() != View::Watch) {
    if (shown) bench().show(std::nullopt);
    return;
  }
  const Frame& frame = bench().screen().frame();
  const char* no_leader = current_leader(frame) == nullptr ? "There is no leader at the moment." : nullptr;
  const char* no_network = frame.members.size() < 2 ? "A single server has no network to split." : nullptr;
  Card card;
  card.shape = Card::Shape::Suggestions;
  card.title = text::kTryToBreakIt;
  card.suggestions = {{"Write a value", tried_[kWrite], no_leader},
                      {"Crash the leader", tried_[kCrash], no_leader},
                      {"Split the network", tried_[kSplit], no_network}};
  if (frame.islands.size() > 1) card.suggestions[kSplit] = {"Heal the network", false, nullptr};
  if (const raft::NodeId crashed = first_crashed_server(frame); crashed != raft::kNone)
    card.suggestions.push_back({kept("Restart " + server_name(frame, crashed)), false, nullptr});
  if (tried_.any()) {
    const Consequence now = consequence_in(frame);
    card.verdict = kept(now.sentence);
    card.button = now.more.question;
  }
  if (tried_.all()) card.hint = "Start the course";
  if (shown && shown->suggestions == card.suggestions && shown->verdict == card.verdict &&
      shown->hint == card.hint)
    return;
  bench().show(std::move(card));
}

}  // namespace raftarium::viz

// What a focus says, and which messages it names. Only the cluster's state and the summaries of repetition are worded
// here, with the frame's numbers.

#include <algorithm>
#include <ranges>

#include "sim/attempts.h"
#include "viz/drawing/sentences.h"
#include "viz/drawing/text.h"
#include "viz/frame/conflicts.h"
#include "viz/frame/find.h"
#include "viz/frame/marks/callouts.h"
#include "viz/frame/marks/caption.h"
#include "viz/frame/message_words.h"

namespace raftarium::viz {
namespace {

bool is_among_servers(const ServerSet& servers, raft::NodeId id) {
  return servers[static_cast<std::size_t>(id.value())];
}

template <class Holds>
ServerSet servers_where(const Frame& frame, const Holds& holds) {
  ServerSet found;
  for (const MemberView& member : frame.members)
    found[static_cast<std::size_t>(member.id.value())] = holds(member);
  return found;
}

// "S1", "S1 and S2", "S1, S2 and S3", "4 servers"
Words list_of_servers(const Frame& frame, const ServerSet& servers) {
  std::size_t left = servers.count();
  if (left > 3) return digits(left) + " servers";
  Words names;
  for (const MemberView& member : frame.members) {
    if (!is_among_servers(servers, member.id)) continue;
    names += server_name(frame, member.id) + (--left > 1 ? ", " : left == 1 ? " and " : "");
  }
  return names;
}

const RequestView* request_of(const Focus& focus, const Frame& frame) {
  const auto found = std::ranges::find(frame.requests, focus.request, &RequestView::id);
  return found == frame.requests.end() ? nullptr : &*found;
}

Words term_of_server(const MemberView& member) { return digits(member.status.hard_state.term.value()); }

// The servers of the focus that are still trying to be elected.
ServerSet campaigners_of(const Focus& focus, const Frame& frame) {
  return servers_where(frame, [&](const MemberView& one) {
    const raft::Status& status = one.status;
    if (!is_among_servers(focus.servers, one.id) || one.process != Process::Running) return false;
    if (focus.topic == lab::Topic::Campaigns) return status.soft_state.leader == raft::kNone;
    return status.hard_state.term == focus.term &&
           status.soft_state.role == (focus.is_pre_vote ? raft::Role::PreCandidate : raft::Role::Candidate);
  });
}

Words reach_in_words(const Frame& frame, const MemberView& member) {
  return Words(verb_of_reach(frame, member)) + " only " + in_words(reached_by(frame, member)) + " voters";
}

// Empty unless another server still takes itself for the leader.
Words old_leader_beside(const Frame& frame, const MemberView& leader) {
  for (const MemberView& other : frame.members) {
    if (is_leader(other) && other.status.hard_state.term < leader.status.hard_state.term)
      return server_name(frame, other.id) + " has not heard of it, and still acts as the leader of term " +
             term_of_server(other) + ".";
  }
  return {};
}

bool can_elect(const Frame& frame) {
  return std::ranges::any_of(frame.members, [&](const MemberView& one) {
    return one.process == Process::Running && reached_by(frame, one).decides();
  });
}

// The running candidates of the highest term.
ServerSet latest_candidates(const Frame& frame) {
  raft::Term highest;
  for (const MemberView& member : frame.members) highest = std::max(highest, member.status.hard_state.term);
  return servers_where(frame, [&](const MemberView& one) {
    return one.process == Process::Running && one.status.soft_state.role == raft::Role::Candidate &&
           one.status.hard_state.term == highest;
  });
}

Words why_no_leader(const Frame& frame) {
  if (!can_elect(frame)) return "Too few servers can reach each other to elect a leader.";
  const ServerSet candidates = latest_candidates(frame);
  if (candidates.none()) return "Nothing is committed until a leader is elected.";
  return list_of_servers(frame, candidates) + (candidates.count() == 1 ? " is" : " are") +
         " asking for votes.";
}

bool is_replicating(const MemberView& leader) {
  return leader.status.last_index > leader.status.hard_state.commit &&
         leader.status.last_term == leader.status.hard_state.term;
}

Caption caption_of_state(const Frame& frame) {
  const MemberView* leader = current_leader(frame);
  if (leader == nullptr) return {"There is no leader.", why_no_leader(frame)};
  Caption caption{server_name(frame, leader->id) + " leads term " + term_of_server(*leader) + ".",
                  old_leader_beside(frame, *leader)};
  const ServerSet away = servers_where(frame, [&](const MemberView& one) {
    return leader->status.conf_state.has_voter(one.id) && !reaches(frame, leader->id, one.id);
  });
  if (!frame.broken.empty()) {
    caption.why = Words("This run has violated ") + frame.broken.front().property + ".";
  } else if (leader->process == Process::Paused) {
    caption.why = "It is paused, so it sends no heartbeats.";
  } else if (leader->leads_minority) {
    caption.why = "It " + reach_in_words(frame, *leader) + ", so it cannot commit new entries.";
  } else if (caption.why.empty() && is_replicating(*leader)) {
    caption.why = "It is sending entry " + digits(leader->status.last_index.value()) + " to the followers.";
  } else if (caption.why.empty() && away.any()) {
    caption.why = "It cannot reach " + list_of_servers(frame, away) + ", but " +
                  in_words(reached_by(frame, *leader)) + " voters are enough.";
  } else if (caption.why.empty() && frame.members.size() > 1) {
    caption.why = "Its heartbeats tell the followers that it is alive.";
  }
  return caption;
}

Caption caption_of_load(const Frame& frame) {
  const auto stale = std::ranges::count_if(frame.requests, &RequestView::stale);
  const std::size_t waiting = count_waiting(frame);
  const std::uint64_t sent = frame.requests.empty() ? 0 : frame.requests.back().id;
  Words why = digits(waiting) + (waiting == kRequestsShown ? " or more waiting. " : " waiting. ");
  const MemberView* leader = current_leader(frame);
  if (stale > 0) {
    why += "Stale reads among the last " + digits(frame.requests.size()) + ": " + digits(stale) + ".";
  } else if (leader == nullptr) {
    why += "There is no leader.";
  } else {
    why += server_name(frame, leader->id) + " " +
           (leader->leads_minority
                ? reach_in_words(frame, *leader)
                : "leads, and its commit index is " + digits(leader->status.hard_state.commit.value())) +
           ".";
  }
  // It stays until something else happens, so it must hold after the last request too.
  return {"Clients have sent " + digits(sent) + (sent == 1 ? " request." : " requests."), why};
}

Words terms_since(const Focus& focus, const Frame& frame, const ServerSet& servers) {
  raft::Term last = focus.term;
  for (const MemberView& member : frame.members) {
    if (is_among_servers(servers, member.id)) last = std::max(last, member.status.hard_state.term);
  }
  return "terms " + digits(focus.first_term.value()) + " to " + digits(last.value()) + ".";
}

// Empty unless voters refuse the pre-votes of the focus's only server.
Words why_term_stays(const Focus& focus, const Frame& frame) {
  const MemberView* asker = find_member(frame, focus.server);
  if (!focus.is_pre_vote || asker == nullptr || focus.servers != set_of({focus.server})) return {};
  for (const raft::Refusal reason : {raft::Refusal::LeaderLease, raft::Refusal::LogBehind}) {
    const ServerSet voters = servers_where(frame, [&](const MemberView& one) {
      const lab::VoteRejection* refusal = standing_refusal(frame, one);
      return refusal != nullptr && refusal->candidate == focus.server && refusal->reason == reason;
    });
    if (voters.none()) continue;
    return "Its term stays " + term_of_server(*asker) + ": " + list_of_servers(frame, voters) +
           (reason == raft::Refusal::LeaderLease ? " still" : "") +
           (voters.count() == 1 ? " has" : " have") +
           (reason == raft::Refusal::LeaderLease ? " a leader." : " a more up-to-date log.");
  }
  return {};
}

// Servers that take turns are followers in between, so only the one whose turn it is gets named.
Caption caption_of_campaigns(const Focus& focus, const Frame& frame) {
  const bool is_one = focus.servers.count() == 1;
  const auto is_overtaken = [&](const MemberView& one) {
    return std::ranges::any_of(frame.members, [&](const MemberView& other) {
      return is_among_servers(focus.servers, other.id) &&
             other.status.hard_state.term > one.status.hard_state.term;
    });
  };
  const auto first = std::ranges::find_if(frame.members, [&](const MemberView& one) {
    return is_among_servers(focus.servers, one.id) &&
           (is_one || (one.status.soft_state.role != raft::Role::Follower && !is_overtaken(one)));
  });
  Caption caption{is_one ? list_of_servers(frame, focus.servers) + " keeps" : Words("Servers keep")};
  caption.what += focus.is_pre_vote ? Words(" asking for pre-votes.")
                                    : " starting elections: " + terms_since(focus, frame, focus.servers);
  caption.why = why_term_stays(focus, frame);
  if (first == frame.members.end() || !caption.why.empty()) return caption;
  const Words name = is_one ? Words("It") : server_name(frame, first->id);
  caption.why =
      name + " " +
      (reached_by(frame, *first).decides() ? Words("has not won so far") : reach_in_words(frame, *first));
  caption.why += focus.is_pre_vote ? ", so its term stays " + term_of_server(*first) + "."
                                   : Words(", and each attempt raises its term.");
  return caption;
}

bool has_confirmed(const MemberView& leader, raft::NodeId id, raft::Index index) {
  const std::vector<raft::ProgressView>& all = leader.status.progress;
  return std::ranges::any_of(
      all, [&](const raft::ProgressView& one) { return one.id == id && one.match >= index; });
}

Caption words_of_focus(const Focus& focus, const Frame& frame) {
  using lab::Topic;
  switch (focus.topic) {
    case Topic::Detail:
      return {Words(frame.scenario_title), Words(first_sentence(frame.scenario_description))};
    case Topic::State:
      return caption_of_state(frame);
    case Topic::Load:
      return caption_of_load(frame);
    case Topic::Campaigns:
      return caption_of_campaigns(focus, frame);
    case Topic::Churn:
      return {"Leaders keep changing: " + terms_since(focus, frame, ~ServerSet()),
              caption_of_state(frame).what};
    default:
      return {Words(focus.what), Words(focus.why)};
  }
}

bool lags_behind(const MemberView& follower, const MemberView& leader) {
  const raft::Index commit = leader.status.hard_state.commit;
  const EntryView* own = entry_at(follower, commit);
  const EntryView* wanted = entry_at(leader, commit);
  return follower.status.last_index < commit ||
         (own != nullptr && wanted != nullptr && own->term != wanted->term);
}

// Whether the message carries the request, or a copy of its entry, or confirms that.
bool serves_request(const Frame& frame, const RequestView& request, const MessageView& view) {
  using Type = raft::MessageType;
  const raft::Message& m = view.message;
  if (request.read)
    return view.confirms_read || m.type == Type::MsgReadIndex || m.type == Type::MsgReadIndexResp;
  if (m.type == Type::MsgProp) return m.from == request.node;
  const MemberView* asked = find_member(frame, request.node);
  const MemberView* leader =
      asked != nullptr ? find_member(frame, asked->status.soft_state.leader) : nullptr;
  if (leader == nullptr) return false;
  const auto entry = std::ranges::find_if(leader->entries | std::views::reverse, [&](const EntryView& one) {
    return one.client == request.client || sim::are_attempts_of_one_request(one.client, request.client);
  });
  const raft::Index index = entry != leader->entries.rend() ? entry->index : leader->status.last_index;
  if (entry == leader->entries.rend() && request.written) return false;
  return m.type == Type::MsgAppResp
             ? m.to == leader->id && m.index >= index && !is_routine(view)
             : m.from == leader->id && m.index < index && index <= m.index + m.entries.size();
}

}  // namespace

bool is_current(const Focus& focus, const Frame& frame) {
  using lab::Topic;
  const MemberView* server = find_member(frame, focus.server);
  const RequestView* request = request_of(focus, frame);
  const bool leads = server != nullptr && is_leader(*server);
  const auto is_repaired = [&](const MemberView& one) {
    return is_among_servers(focus.servers, one.id) && lags_behind(one, *server) &&
           reaches(frame, server->id, one.id);
  };
  switch (focus.topic) {
    case Topic::CatchUp:
      return leads && servers_where(frame, is_repaired).any();
    case Topic::Restart:
      return server == nullptr || server->process == Process::Crashed ||
             (server->status.hard_state.term == focus.term && server->status.last_index == focus.index);
    case Topic::Request:
      return request != nullptr && request->open && request->node == focus.server;
    case Topic::Retry:
      return request != nullptr && request->open;
    case Topic::Campaigns:
    case Topic::PreVote:
    case Topic::Election:
      return campaigners_of(focus, frame).any();
    case Topic::Commit:
    case Topic::Leader:
      return leads && server->status.hard_state.term == focus.term;
    case Topic::StepDown:
      return !leads;
    case Topic::SnapshotSent:
      return std::ranges::any_of(frame.messages, [&](const MessageView& view) {
        return view.message.type == raft::MessageType::MsgSnap && view.message.from == focus.server;
      });
    default:
      return true;
  }
}

Caption caption_of(const Focus& focus, const Frame& frame) {
  Caption caption = words_of_focus(focus, frame);
  caption.citation = focus.citation;
  const TopicTraits& traits = traits_of(focus.topic);
  if (traits.group == TopicTraits::Group::Harm) caption.tone = Caption::Tone::Harm;
  const bool is_awaited = frame.clock && frame.clock->waits;
  if ((traits.lasts == TopicTraits::Lasts::Moment && !is_awaited && !is_recent(frame, focus.time_us)) ||
      !is_current(focus, frame))
    caption.when = time_ago(frame, focus.time_us);
  return caption;
}

bool names_message(const Focus& focus, const Frame& frame, const MessageView& view) {
  using lab::Topic;
  using Type = raft::MessageType;
  constexpr double kShortestFlightS = 0.3;  // a label that comes and goes more quickly would flash
  const raft::Message& m = view.message;
  const bool is_first = traits_of(focus.topic).lasts != TopicTraits::Lasts::Summary &&
                        focus.topic != Topic::State &&
                        view.sent_us - focus.time_us < frame.cluster->shortest_election_us() / 2;
  if (frame.clock && !is_first &&
      static_cast<double>(view.deliver_us - view.sent_us) < kShortestFlightS * 1e6 * frame.clock->speed)
    return false;
  if (m.type == Type::MsgSnap) return true;  // whatever the caption says, a snapshot travels as a block
  const bool is_reply = raft::is_response(m.type);
  const bool is_ballot = m.type == Type::MsgVote || m.type == Type::MsgVoteResp;
  const raft::NodeId asker = is_reply ? m.to : m.from;
  const raft::NodeId asked = is_reply ? m.from : m.to;
  const RequestView* request = request_of(focus, frame);
  const MemberView* leader = current_leader(frame);
  switch (focus.topic) {
    case Topic::State:
      if (leader == nullptr) return is_ballot && is_among_servers(latest_candidates(frame), asker);
      return asker == leader->id && is_routine(view) != is_replicating(*leader);
    case Topic::CatchUp:
      return asker == focus.server && is_among_servers(focus.servers, asked) && !is_routine(view);
    case Topic::Request:
    case Topic::Retry:
      return request != nullptr && serves_request(frame, *request, view);
    case Topic::Commit:
      return m.type == Type::MsgAppResp && asker == focus.server && m.index == focus.index &&
             !is_routine(view) && !has_confirmed(*find_member(frame, asker), asked, focus.index);
    case Topic::Campaigns:
    case Topic::PreVote:
    case Topic::Election:
      return is_among_servers(focus.servers, asker) &&
             (focus.is_pre_vote ? m.type == Type::MsgPreVote || m.type == Type::MsgPreVoteResp : is_ballot);
    case Topic::Other:
      return asker == focus.server && m.type == Type::MsgTimeoutNow;
    default:
      return false;
  }
}

}  // namespace raftarium::viz

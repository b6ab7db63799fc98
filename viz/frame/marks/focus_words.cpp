// What a focus says, and which messages it names. Numbers that can change come from the frame.

#include <algorithm>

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
  const auto found = std::find_if(frame.requests.begin(), frame.requests.end(),
                                  [&](const RequestView& one) { return one.id == focus.request; });
  return found == frame.requests.end() ? nullptr : &*found;
}

Words term_of_server(const MemberView& member) { return digits(member.status.hard_state.term.value()); }

// The servers of the focus that are still trying to be elected.
ServerSet campaigners_of(const Focus& focus, const Frame& frame) {
  return servers_where(frame, [&](const MemberView& one) {
    const raft::Status& status = one.status;
    if (!is_among_servers(focus.servers, one.id) || one.process != Process::Running) return false;
    if (focus.kind == Focus::Kind::Campaigns) return status.soft_state.leader == raft::kNone;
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
  return std::any_of(frame.members.begin(), frame.members.end(), [&](const MemberView& one) {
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
  if (!can_elect(frame)) return "Too few servers can reach each other to elect one.";
  const ServerSet candidates = latest_candidates(frame);
  if (candidates.none()) return "Nothing is committed until one is elected.";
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
  const auto stale = std::count_if(frame.requests.begin(), frame.requests.end(),
                                   [](const RequestView& one) { return one.stale; });
  const std::size_t waiting = count_waiting(frame);
  Words why = digits(frame.requests.empty() ? 0 : frame.requests.back().id) + " sent, " + digits(waiting) +
              (waiting == kRequestsShown ? " or more waiting. " : " waiting. ");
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
  return {"Clients have sent many requests.", why};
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
    return std::any_of(frame.members.begin(), frame.members.end(), [&](const MemberView& other) {
      return is_among_servers(focus.servers, other.id) &&
             other.status.hard_state.term > one.status.hard_state.term;
    });
  };
  const auto first = std::find_if(frame.members.begin(), frame.members.end(), [&](const MemberView& one) {
    return is_among_servers(focus.servers, one.id) &&
           (is_one || (one.status.soft_state.role != raft::Role::Follower && !is_overtaken(one)));
  });
  Caption caption{is_one ? list_of_servers(frame, focus.servers) + " keeps" : Words("Servers keep")};
  caption.what += focus.is_pre_vote ? Words(" asking for pre-votes.")
                                    : " starting elections: " + terms_since(focus, frame, focus.servers);
  if (first == frame.members.end()) return caption;
  const Words name = is_one ? Words("It") : server_name(frame, first->id);
  caption.why =
      name + " " +
      (reached_by(frame, *first).decides() ? Words("has not won so far") : reach_in_words(frame, *first));
  caption.why += focus.is_pre_vote ? ", so its term stays " + term_of_server(*first) + "."
                                   : Words(", and each attempt raises its term.");
  return caption;
}

bool has_moved_on(const Focus& focus, const RequestView& request) {
  return focus.kind == Focus::Kind::Request && focus.server != raft::kNone && request.node != focus.server;
}

Words why_of_request(const Focus& focus, const Frame& frame, const RequestView& request) {
  const MemberView* server = find_member(frame, request.node);
  if (server == nullptr) return {};
  const Words name = server_name(frame, server->id);
  if (has_moved_on(focus, request))
    return server_name(frame, focus.server) + " has not taken it, so the client now asks " + name + ".";
  if (server->process != Process::Running)
    return name + (server->process == Process::Paused ? " is paused" : " is down") +
           ", so the client waits.";
  if (!focus.why.empty()) return Words(focus.why);
  if (!is_leader(*server)) return name + " is not the leader.";
  if (server->leads_minority) return name + " " + reach_in_words(frame, *server) + ".";
  return request.read ? "" : "A leader appends each write to its log, and sends it to the followers.";
}

bool has_confirmed(const MemberView& leader, raft::NodeId id, raft::Index index) {
  const std::vector<raft::ProgressView>& all = leader.status.progress;
  return std::any_of(all.begin(), all.end(),
                     [&](const raft::ProgressView& one) { return one.id == id && one.match >= index; });
}

Words why_of_commit(const Focus& focus, const Frame& frame, const MemberView& leader) {
  const Share copies = share_of(leader.status.conf_state,
                                [&](raft::NodeId id) { return has_confirmed(leader, id, focus.index); });
  if (!copies.decides() || !counts_majorities(frame)) return Words(focus.why);
  return copies.of == 1 ? Words("It is the only voter, so its own copy is enough.")
                        : in_words(copies) + " voters have confirmed it, and that is a majority.";
}

Words why_of_win(const Focus& focus, const Frame& frame, const MemberView& winner) {
  if (Words old = old_leader_beside(frame, winner); !old.empty()) return old;
  const auto won =
      std::find_if(frame.leaders.rbegin(), frame.leaders.rend(), [&](const lab::LeaderTerm& one) {
        return one.node == focus.server && one.term == focus.term && one.voters.any();
      });
  if (won == frame.leaders.rend() || !winner.status.conf_state.voters_outgoing.empty())
    return Words(focus.why);
  return "It has got " + in_words(Share{won->voters.count(), winner.status.conf_state.voters.size()}) +
         " votes, and is the new leader.";
}

Caption caption_of_overwrite(const Focus& focus, const Frame& frame) {
  const EntryView* lost = nullptr;
  bool is_one = true;
  bool was_committed = false;
  raft::Term twin;  // of the entry that has taken its place, if both read the same
  for (const MemberView& member : frame.members) {
    if (!is_among_servers(focus.servers, member.id)) continue;
    const std::vector<EntryView>& ghosts = member.past.ghosts;
    if (lost == nullptr && !ghosts.empty()) lost = &ghosts.front();
    is_one = is_one && ghosts.size() == 1 && ghosts.front().index == focus.index &&
             same_entry(*lost, ghosts.front());
    was_committed = was_committed || ghosts.empty() || ghosts.front().is_committed();
    const EntryView* now = entry_at(member, focus.index);
    if (is_one && now != nullptr && now->kind == lost->kind && now->text == lost->text) twin = now->term;
  }
  const Words index = digits(focus.index.value());
  const Words where =
      " overwritten on " + list_of_servers(frame, focus.servers) +
      (is_one && !twin.is_zero() ? ", by " + name_of_entry(*lost) + " of term " + digits(twin.value()) + "."
                                 : Words("."));
  return {is_one && lost != nullptr ? name_of_entry(*lost) + " at index " + index + " is" + where
                                    : "The log from index " + index + " on is" + where,
          Words(was_committed ? "The" : "It was never committed, and the") + " leader of term " +
              digits(focus.term.value()) + " has another entry there."};
}

Caption caption_of_violation(const Focus& focus, const Frame& frame) {
  for (const ViolationView& one : frame.broken) {
    if (one.event == focus.event)
      return {Words("Violated: ") + one.property, Words(first_sentence(one.why))};
  }
  return {Words(focus.what)};
}

// Crosses on a healed link would seem to contradict the caption.
bool loses_earlier_messages(const Frame& frame) {
  return std::any_of(frame.messages.begin(), frame.messages.end(), [&](const MessageView& view) {
    const LinkView* link = find_link(frame, view.message.from, view.message.to);
    return view.link_cut && link != nullptr && !link->cut;
  });
}

Caption words_of_focus(const Focus& focus, const Frame& frame) {
  using Kind = Focus::Kind;
  const MemberView* server = find_member(frame, focus.server);
  const RequestView* request = request_of(focus, frame);
  switch (focus.kind) {
    case Kind::None:
      return {Words(frame.scenario_title), Words(first_sentence(frame.scenario_description))};
    case Kind::State:
      return caption_of_state(frame);
    case Kind::Repair:
      return {server_name(frame, focus.server) + " brings " + list_of_servers(frame, focus.servers) +
                  " up to date.",
              "The leader finds where the logs match, and sends its entries from there."};
    case Kind::Load:
      return caption_of_load(frame);
    case Kind::Campaigns:
      return caption_of_campaigns(focus, frame);
    case Kind::Churn:
      return {"Leaders keep changing: " + terms_since(focus, frame, ~ServerSet()),
              caption_of_state(frame).what};
    case Kind::Action:
      return {Words(focus.what), focus.server == raft::kNone && loses_earlier_messages(frame)
                                     ? Words("Messages that were sent during the cut are still lost.")
                                     : Words(focus.why)};
    case Kind::Request:
      return {Words(focus.what), request != nullptr ? why_of_request(focus, frame, *request) : Words()};
    case Kind::Commit:
      return {Words(focus.what), server != nullptr ? why_of_commit(focus, frame, *server) : Words()};
    case Kind::Leader:
      return {Words(focus.what), server != nullptr ? why_of_win(focus, frame, *server) : Words()};
    case Kind::Overwrite:
      return caption_of_overwrite(focus, frame);
    case Kind::Violation:
      return caption_of_violation(focus, frame);
    default:
      break;
  }
  ServerSet rivals = focus.servers;
  rivals.reset(static_cast<std::size_t>(focus.server.value()));
  if (rivals.none()) return {Words(focus.what), Words(focus.why)};
  return {Words(focus.what), (rivals.count() == 1 ? "So does " : "So do ") +
                                 list_of_servers(frame, rivals) +
                                 (focus.is_pre_vote ? "." : ", and they compete for the same votes.")};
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
  const auto entry = std::find_if(leader->entries.rbegin(), leader->entries.rend(),
                                  [&](const EntryView& one) { return request.text.ends_with(one.text); });
  const raft::Index index = entry != leader->entries.rend() ? entry->index : leader->status.last_index;
  if (entry == leader->entries.rend() && request.written) return false;
  return m.type == Type::MsgAppResp
             ? m.to == leader->id && m.index >= index && !is_routine(view)
             : m.from == leader->id && m.index < index && index <= m.index + m.entries.size();
}

}  // namespace

bool lags_behind(const MemberView& follower, const MemberView& leader) {
  const raft::Index commit = leader.status.hard_state.commit;
  const EntryView* own = entry_at(follower, commit);
  const EntryView* wanted = entry_at(leader, commit);
  return follower.process == Process::Running &&
         (follower.status.last_index < commit ||
          (own != nullptr && wanted != nullptr && own->term != wanted->term));
}

bool is_current(const Focus& focus, const Frame& frame) {
  using Kind = Focus::Kind;
  const MemberView* server = find_member(frame, focus.server);
  const RequestView* request = request_of(focus, frame);
  const bool leads = server != nullptr && is_leader(*server);
  const auto is_repaired = [&](const MemberView& one) {
    return is_among_servers(focus.servers, one.id) && lags_behind(one, *server) &&
           reaches(frame, server->id, one.id);
  };
  switch (focus.kind) {
    case Kind::Repair:
      return leads && servers_where(frame, is_repaired).any();
    case Kind::Request:
    case Kind::Retry:
      return request != nullptr && request->open;
    case Kind::Campaigns:
    case Kind::PreVote:
    case Kind::Election:
      return campaigners_of(focus, frame).any();
    case Kind::Commit:
    case Kind::Leader:
      return leads && server->status.hard_state.term == focus.term;
    case Kind::StepDown:
      return !leads;
    case Kind::SnapshotSent:
      return std::any_of(frame.messages.begin(), frame.messages.end(), [&](const MessageView& view) {
        return view.message.type == raft::MessageType::MsgSnap && view.message.from == focus.server;
      });
    default:
      return true;
  }
}

Caption caption_of(const Focus& focus, const Frame& frame) {
  Caption caption = words_of_focus(focus, frame);
  if (Words why = why_term_stays(focus, frame); !why.empty()) caption.why = std::move(why);
  if (!focus.also.empty()) caption.why = Words(focus.also);
  caption.citation = focus.citation;
  if (focus.kind >= Focus::Kind::StaleRead) caption.tone = Caption::Tone::Harm;
  // The story's own sentences may have numbers, such as a restarted server's term, that the next message changes.
  const bool is_of_story = focus.kind == Focus::Kind::Action || focus.kind == Focus::Kind::Other ||
                           focus.kind == Focus::Kind::Storage;
  const bool is_past =
      traits_of(focus.kind).lasts == FocusKind::Lasts::Moment && !is_recent(frame, focus.time_us);
  const RequestView* request = request_of(focus, frame);
  if (is_of_story || is_past || !is_current(focus, frame) ||
      (request != nullptr && has_moved_on(focus, *request)))
    caption.when = time_ago(frame, focus.time_us);
  return caption;
}

bool names_message(const Focus& focus, const Frame& frame, const MessageView& view) {
  using Kind = Focus::Kind;
  using Type = raft::MessageType;
  constexpr double kShortestFlightS = 0.3;  // a label that comes and goes more quickly would flash
  const raft::Message& m = view.message;
  const bool is_first = traits_of(focus.kind).lasts != FocusKind::Lasts::Summary &&
                        focus.kind != Kind::State &&
                        view.sent_us - focus.time_us < frame.cluster->shortest_election_us() / 2;
  if (frame.clock && !is_first &&
      static_cast<double>(view.deliver_us - view.sent_us) < kShortestFlightS * 1e6 * frame.clock->speed)
    return false;
  const bool is_reply = raft::is_response(m.type);
  const bool is_ballot = m.type == Type::MsgVote || m.type == Type::MsgVoteResp;
  const raft::NodeId asker = is_reply ? m.to : m.from;
  const raft::NodeId asked = is_reply ? m.from : m.to;
  const RequestView* request = request_of(focus, frame);
  const MemberView* leader = current_leader(frame);
  switch (focus.kind) {
    case Kind::State:
      if (leader == nullptr) return is_ballot && is_among_servers(latest_candidates(frame), asker);
      return asker == leader->id && is_routine(view) != is_replicating(*leader);
    case Kind::Repair:
      return asker == focus.server && is_among_servers(focus.servers, asked) && !is_routine(view);
    case Kind::Request:
    case Kind::Retry:
      return request != nullptr && serves_request(frame, *request, view);
    case Kind::Commit:
      return m.type == Type::MsgAppResp && asker == focus.server && m.index == focus.index &&
             !is_routine(view) && !has_confirmed(*find_member(frame, asker), asked, focus.index);
    case Kind::Campaigns:
    case Kind::PreVote:
    case Kind::Election:
      return is_among_servers(focus.servers, asker) &&
             (focus.is_pre_vote ? m.type == Type::MsgPreVote || m.type == Type::MsgPreVoteResp : is_ballot);
    case Kind::SnapshotSent:
      return asker == focus.server && m.type == Type::MsgSnap;
    case Kind::Other:
      return asker == focus.server && m.type == Type::MsgTimeoutNow;
    default:
      return false;
  }
}

}  // namespace raftarium::viz

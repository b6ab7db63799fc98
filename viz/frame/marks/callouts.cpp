#include "viz/frame/marks/callouts.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

#include "viz/drawing/text.h"
#include "viz/frame/conflicts.h"
#include "viz/frame/find.h"
#include "viz/frame/health.h"
#include "viz/frame/marks/focus.h"
#include "viz/frame/message_words.h"
#include "viz/frame/stored_log.h"

namespace raftarium::viz {
namespace {

using Kind = Callout::Kind;
using Tone = Callout::Tone;

constexpr std::array<CalloutKind, static_cast<std::size_t>(Kind::Annotation) + 1> kCalloutKinds{{
    {Kind::You, "you", CalloutShown::Always},
    {Kind::Harm, "harm", CalloutShown::Always},
    {Kind::Lost, "lost", CalloutShown::Always},
    {Kind::Stale, "stale", CalloutShown::Always},
    {Kind::OneRead, "one_read", CalloutShown::Always},
    {Kind::Differs, "differs", CalloutShown::Always},
    {Kind::Tag, "tag", CalloutShown::Always},
    {Kind::ChangedRule, "your_rule", CalloutShown::InFocus},
    {Kind::YourDecision, "your_decision", CalloutShown::InFocus},
    {Kind::Incoming, "incoming", CalloutShown::Always},
    {Kind::Votes, "votes", CalloutShown::InFocus},
    {Kind::Asking, "asking", CalloutShown::Always},
    {Kind::Ignores, "ignores", CalloutShown::InFocus},
    {Kind::Copies, "copies", CalloutShown::InFocus},
    {Kind::ReadNote, "read_note", CalloutShown::InFocus},
    {Kind::Read, "read", CalloutShown::InFocus},
    {Kind::ReadApply, "read_apply", CalloutShown::InFocus},
    {Kind::Heard, "heard", CalloutShown::InFocus},
    {Kind::CheckQuorum, "check_quorum", CalloutShown::InFocus},
    {Kind::OldTerm, "old_term", CalloutShown::InFocus},
    {Kind::Vote, "vote", CalloutShown::Always},
    {Kind::Fields, "fields", CalloutShown::Always},
    {Kind::Values, "values", CalloutShown::Always},
    {Kind::Progress, "known", CalloutShown::Always},
    {Kind::Timer, "timer", CalloutShown::Always},
    {Kind::Sync, "sync", CalloutShown::InFocus},
    {Kind::Troubles, "troubles", CalloutShown::InFocus},
    {Kind::Handover, "handover", CalloutShown::InFocus},
    {Kind::Lease, "lease", CalloutShown::Always},
    {Kind::OneWay, "one_way", CalloutShown::Always},
    {Kind::Slow, "slow", CalloutShown::Always},
    {Kind::Fault, "fault", CalloutShown::Always},
    {Kind::LogNote, "logs.note", CalloutShown::InFocus},
    {Kind::Learner, "learner", CalloutShown::InFocus},
    {Kind::Saved, "saved", CalloutShown::Always},
    {Kind::OwnVote, "own_vote", CalloutShown::OnDemand},
    {Kind::Joint, "joint", CalloutShown::OnDemand},
    {Kind::Half, "half", CalloutShown::OnDemand},
    {Kind::Annotation, "caption", CalloutShown::Always},
}};

constexpr bool has_row_for_each_kind() {
  for (std::size_t i = 0; i < kCalloutKinds.size(); ++i) {
    if (kCalloutKinds.at(i).kind != static_cast<Kind>(i)) return false;
  }
  return true;
}
static_assert(has_row_for_each_kind(),
              "kCalloutKinds needs a row for each Callout::Kind, in the same order");

const raft::ProgressView* progress_on(const MemberView& leader, raft::NodeId peer) {
  for (const raft::ProgressView& progress : leader.status.progress) {
    if (progress.id == peer) return &progress;
  }
  return nullptr;
}

// Of the reads that are not part of a load: the oldest one that waits, or else the last one. Null if there is none.
// While time runs, an answered read goes with its caption.
const ReadView* followed_read(const Frame& frame, const MemberView& member) {
  const ReadView* found = nullptr;
  for (const ReadView& read : member.reads) {
    const bool is_over = read.phase == ReadView::Phase::Answered && frame.clock && frame.focus != nullptr &&
                         frame.focus->request != read.request;
    if (!read.is_of_load && !is_over && (found == nullptr || found->phase == ReadView::Phase::Answered))
      found = &read;
  }
  return found;
}

// Collects the rows of one server.
class CalloutList {
 public:
  CalloutList(const Frame& frame, const MemberView& member, const CalloutChoice& choice)
      : frame_(frame), member_(member), status_(member.status), choice_(choice) {}

  Passing<Callout> all() {
    if (const Harm& harm = member_.harm; !harm.note.empty())
      rows_.push_back({Kind::Harm, Words(harm.note), {}, Tone::Harm});
    if (member_.process == Process::Crashed) return std::move(rows_);
    if (frame_.bends_rules && just_did(lab::Mark::Kind::Mistake)) {
      rows_.push_back(
          frame_.cluster->changed_rules != nullptr
              ? Callout{Kind::ChangedRule, "changed rule decided", "changed rule", Tone::Warning}
              : Callout{Kind::YourDecision, "your decision", "", Tone::Warning});
    }
    add_snapshot();
    const bool has_list_of_reads = add_list_of_reads();
    if (!has_list_of_reads && !add_stale_read() && !member_.step_down) add_election();
    // The stage has room for one tally, and takes the first.
    const bool follows_read = std::ranges::any_of(
        frame_.members, [this](const MemberView& one) { return followed_read(frame_, one) != nullptr; });
    if (follows_read && !has_list_of_reads) add_read();
    if (is_leader(member_)) add_write(follows_read);
    if (!follows_read && !has_list_of_reads) add_read();
    add_sync();
    if (is_leader(member_)) add_leadership();
    add_step_down();
    add_refusal();
    add_membership();
    add_faults();
    return std::move(rows_);
  }

 private:
  // Adds a row that counts the voters for which `has` is true.
  template <class Has>
  Callout& add_count(Counted counted, const Words& what, const Has& has) {
    return rows_.emplace_back(count_callout(counted, tally_of(status_.conf_state, has), what));
  }

  bool just_did(lab::Mark::Kind kind) const {
    const auto end = std::ranges::upper_bound(frame_.marks, frame_.event, {}, &lab::Mark::event);
    for (auto at = std::make_reverse_iterator(end);
         at != frame_.marks.rend() && is_recent(frame_, at->time_us); ++at) {
      if (at->kind == kind && at->node == member_.id) return true;
    }
    return false;
  }

  // A leader has forgotten its votes. They stay in sight until a follower has replied.
  void add_won_election() {
    const auto won =
        std::ranges::find_if(frame_.leaders | std::views::reverse, [&](const lab::LeaderTerm& one) {
          return one.node == member_.id && one.term == status_.hard_state.term && one.voters.any();
        });
    const auto has_replied = [&](const raft::ProgressView& peer) {
      return peer.id != member_.id && peer.recent_active;
    };
    const auto is_change = [&](const EntryView& entry) { return entry.type != raft::EntryType::Normal; };
    const EntryView* last = entry_at(member_, status_.last_index);
    const bool has_written =
        last != nullptr && last->term == status_.hard_state.term && last->kind != EntryView::Kind::NoOp;
    const bool is_new = !has_written && std::ranges::none_of(status_.progress, has_replied) &&
                        just_did(lab::Mark::Kind::Leader) && !just_did(lab::Mark::Kind::Commit);
    const bool is_asked_for = choice_.votes && std::ranges::none_of(member_.entries, is_change);
    if (won == frame_.leaders.rend() || !(is_new || is_asked_for)) return;
    add_count(Counted::Votes, "votes",
              [&](raft::NodeId id) { return won->voters.test(static_cast<std::size_t>(id.value())); });
  }

  void add_election() {
    const raft::Role role = status_.soft_state.role;
    if (is_leader(member_)) return add_won_election();
    // Logs and foreign programs do not report the votes that a candidate has received.
    if (role == raft::Role::Follower || (frame_.cluster == nullptr && status_.votes_granted.empty()))
      return;
    const bool asks = role == raft::Role::PreCandidate;
    const auto granted = [&](raft::NodeId id) { return contains(status_.votes_granted, id); };
    Callout& votes = add_count(Counted::Votes, asks ? "pre-votes" : "votes", granted);
    votes.tally.no = set_of(status_.votes_rejected);
    if (asks) votes.tone = Tone::Question;
    if (!asks && member_.sync_ends_us != 0 && !granted(member_.id))
      rows_.push_back(
          {Kind::OwnVote, "its own vote counts after fsync", "own vote not synced", Tone::Quiet});
    if (asks) rows_.push_back({Kind::Asking, "term stays " + digits(status_.hard_state.term.value())});
  }

  // `follows_read`: the tally of a finished write would seem to be that of the read.
  void add_write(bool follows_read) {
    if (status_.progress.empty()) return;
    const auto holds = [&](raft::Index index) {
      return [this, index](raft::NodeId id) {
        const raft::ProgressView* peer = progress_on(member_, id);
        return peer != nullptr && peer->match >= index;
      };
    };
    const auto own = std::ranges::find_if(member_.entries, [&](const EntryView& entry) {
      return entry.index > status_.hard_state.commit && entry.term == status_.hard_state.term;
    });
    if (own == member_.entries.end()) {
      const EntryView* last = entry_at(member_, status_.hard_state.commit);
      // The configuration may have changed since.
      const bool is_same_count = !counts_majorities(frame_) ||
                                 share_of(status_.conf_state, holds(status_.hard_state.commit)).decides();
      if (!follows_read && is_same_count && last != nullptr && last->type == raft::EntryType::Normal &&
          last->term == status_.hard_state.term && just_did(lab::Mark::Kind::Commit))
        add_count(Counted::Copies, "confirm " + name_of_entry(*last), holds(last->index));
      return;
    }
    // The same write may be committed at an earlier index.
    add_count(Counted::Copies,
              "confirm " + (own->is_retry ? "entry " + digits(own->index.value()) : name_of_entry(*own)),
              holds(own->index));
    // Counting never commits an entry of an earlier term (§5.4.2). A leader that has restarted may not know that
    // such an entry is committed already, and then there is nothing to warn of.
    const EntryView* oldest = entry_at(member_, status_.hard_state.commit + 1);
    if (oldest != nullptr && oldest != &*own && !oldest->is_committed() && !choice_.basics &&
        !frame_.bends_rules && share_of(status_.conf_state, holds(oldest->index)).decides()) {
      raft::Index last = own->index - 1;
      while (!share_of(status_.conf_state, holds(last)).decides()) last = last - 1;
      const Words entry = "entry " + digits(last.value());
      rows_.push_back(
          {Kind::OldTerm, entry + " has a majority, but an old term", entry + ": old term", Tone::Warning});
    }
  }

  // Dissertation §6.4.
  void add_read_steps(const ReadView& read) {
    using Phase = ReadView::Phase;
    const auto add_step = [&](Callout row, Phase done) {
      row.step = read.phase >= done ? Callout::Step::Done : Callout::Step::Open;
      rows_.push_back(std::move(row));
    };
    const bool leads = is_leader(member_);
    const bool has_index = read.phase != Phase::NeedsIndex;
    const Words index = has_index ? digits(read.index.value()) : Words("?");
    const Words note = has_index ? (leads ? "note commit index " : "leader's commit index ") + index
                                 : Words(leads ? "first commit in this term" : "ask the leader");
    add_step({Kind::ReadNote, "ReadIndex: " + note, "ReadIndex " + index}, Phase::Confirming);
    const auto has_confirmed = [&](raft::NodeId id) {
      return read.confirmed[static_cast<std::size_t>(id.value())];
    };
    Callout confirm{Kind::Read, "a majority confirms the leader", "majority"};
    if (leads && (read.phase < Phase::Applying || share_of(status_.conf_state, has_confirmed).decides())) {
      confirm =
          count_callout(Counted::Read, tally_of(status_.conf_state, has_confirmed), "confirm the leader");
      if (confirm.tally.old_voters.none())
        confirm.brief = in_words(confirm.tally.share(confirm.tally.voters)) + " confirm";
    }
    add_step(std::move(confirm), Phase::Applying);
    add_step({Kind::ReadApply, "wait until " + (has_index ? index : Words("it")) + " is applied", "apply"},
             Phase::Answered);
  }

  // A load has too many reads to follow, so only its rounds are counted.
  void add_read() {
    const ReadView* read = followed_read(frame_, member_);
    if (read == nullptr) {
      const auto& round = member_.read_round;
      if (round)
        add_count(Counted::Read, "confirm the leader",
                  [&](raft::NodeId id) { return contains(round->confirmed, id); });
    } else if (read->mode == member::ReadMode::Serializable) {
      rows_.push_back({Kind::Read, "local read: no quorum check", "local read", Tone::Warning});
    } else if (read->by_lease && read->phase != ReadView::Phase::Confirming) {
      rows_.push_back({Kind::Read,
                       is_leader(member_) ? "lease read: no quorum check" : "read on the leader's lease",
                       "lease read"});
    } else if (frame_.cluster->bugs.contains(raft::Bug::ReadWithoutQuorum) &&
               read->phase >= ReadView::Phase::Applying) {
      rows_.push_back({Kind::Read, "answered: no majority was asked", "unconfirmed", Tone::Warning});
    } else {
      add_read_steps(*read);
    }
  }

  Callout row_of_read(const ReadView& read, const RequestView& request) const {
    const Words name = "#" + digits(read.request) +
                       (read.mode == member::ReadMode::Serializable ? " local read: "
                        : read.by_lease                             ? " lease read: "
                                                                    : " ReadIndex: ");
    if (request.stale) return {Kind::Stale, name + request.value + " is stale", name + "stale", Tone::Harm};
    const auto has_confirmed = [&](raft::NodeId id) {
      return read.confirmed[static_cast<std::size_t>(id.value())];
    };
    const Words state = read.phase == ReadView::Phase::Answered
                            ? Words(request.open ? "answered" : request.value.c_str())
                        : read.phase == ReadView::Phase::Confirming
                            ? "waits, " + in_words(share_of(status_.conf_state, has_confirmed)) + " confirm"
                            : Words("waits");
    return {Kind::OneRead, name + state};
  }

  // Reads of different kinds get one line each, because the verdict on one would seem to belong to the steps of
  // another. Returns false if they are all alike.
  bool add_list_of_reads() {
    constexpr std::size_t kMaxListed = 3;
    Passing<Callout> list;
    const ReadView* last = nullptr;
    bool differ = false;
    for (const ReadView& read : member_.reads) {
      const auto request = std::ranges::find(frame_.requests, read.request, &RequestView::id);
      if (read.is_of_load || request == frame_.requests.end()) continue;
      list.push_back(row_of_read(read, *request));
      differ =
          differ || (last != nullptr && (last->mode != read.mode || list.back().kind != list.front().kind));
      last = &read;
    }
    if (differ)
      rows_.insert(rows_.end(), list.end() - static_cast<std::ptrdiff_t>(std::min(list.size(), kMaxListed)),
                   list.end());
    return differ;
  }

  // Returns false if there is none to tell of.
  bool add_stale_read() {
    const Focus* focus = frame_.focus.get();
    const bool is_loaded = frame_.clock && focus != nullptr && focus->topic == lab::Topic::Load;
    const auto read =
        std::ranges::find_if(frame_.requests | std::views::reverse, [&](const RequestView& one) {
          const bool is_replaced = frame_.requests.back().sent_us > one.done_us;
          return one.stale && one.node == member_.id && !is_loaded &&
                 ((is_recent(frame_, one.done_us) && !is_replaced) ||
                  (focus != nullptr && focus->request == one.id));
        });
    if (read == frame_.requests.rend()) return false;
    const Words right =
        read->missed.starts_with("delete ") ? Words("no ") + read->key : Words(read->missed);
    rows_.push_back({Kind::Stale, Words("stale read: ") + read->value + ", should be " + right,
                     Words("stale: ") + read->value + ", not " + right, Tone::Harm});
    return true;
  }

  void add_sync() {
    if (member_.sync_ends_us == 0 ||
        !(has_slow_disk(member_) || member_.storage.tears_next_write || choice_.short_syncs))
      return;
    const Words left = text::duration(std::max<std::int64_t>(0, member_.sync_ends_us - frame_.time_us));
    if (member_.held_replies.empty())
      return rows_.push_back({Kind::Sync, "fsync: " + left + " left", "fsync", Tone::Quiet});
    const char* what =
        raft::is_response(member_.held_replies.back().type) ? "reply waits" : "requests wait";
    rows_.push_back({Kind::Sync, what + (" for fsync, " + left), "waits for fsync"});
  }

  void add_snapshot() {
    const auto& transfer = member_.snapshot_transfer;
    if (!transfer) return;
    const Words what = transfer->share < 1 ? "receiving a snapshot" : "installing a snapshot";
    rows_.push_back({Kind::Incoming, what, "snapshot", Tone::Normal, {}, transfer->share});
  }

  void add_leadership() {
    // During a partition its region says so. The row names its subject, or it would seem to continue the one above.
    if (member_.leads_minority && frame_.islands.size() < 2 && !member_.step_down)
      rows_.push_back(
          counts_majorities(frame_)
              ? Callout{Kind::Troubles, "the leader cannot reach a majority", "no majority", Tone::Warning}
              : Callout{Kind::Troubles, "the leader reaches too few servers", "too few", Tone::Warning});
    if (status_.lead_transferee != raft::kNone)
      rows_.push_back({Kind::Handover,
                       "transferring leadership to " + server_name(frame_, status_.lead_transferee),
                       "transferring"});
    if (const auto& lease = member_.lease) {
      rows_.push_back(
          {Kind::Lease,
           lease->left_us > 0 ? "lease: " + text::duration(lease->left_us) + " left" : Words("no lease"),
           lease->left_us > 0 ? "lease: " + text::duration(lease->left_us) : Words("no lease")});
    }
    if (!status_.conf_state.voters_outgoing.empty() && !frame_.read_only && counts_majorities(frame_) &&
        (frame_.cluster == nullptr || !frame_.cluster->bugs.contains(raft::Bug::JointUnion)))
      rows_.push_back({Kind::Joint, "now needs both majorities", "needs both", Tone::Quiet});
    add_check_quorum();
  }

  void add_check_quorum() {
    if (!member_.checks_quorum || !member_.known.timer || status_.progress.size() < 2) return;
    const auto in_ms = [](std::int64_t left_us) { return text::duration((left_us + 999) / 1000 * 1000); };
    if (const auto& countdown = member_.step_down) {
      add_count(Counted::Heard, "still reply",
                [&](raft::NodeId id) { return countdown->replying[static_cast<std::size_t>(id.value())]; });
      // A server that is blocked in a sync misses its ticks.
      const bool is_blocked = frame_.cluster->of(member_.id).blocking_storage &&
                              member_.sync_ends_us != 0 && has_slow_disk(member_);
      const Words when = is_blocked ? Words("waits for the disk")
                                    : (countdown->may_be_sooner ? "steps down within " : "steps down in ") +
                                          in_ms(countdown->left_us);
      return rows_.push_back({Kind::CheckQuorum, "CheckQuorum: " + when, when, Tone::Warning});
    }
    if (!choice_.is_selected || choice_.basics) return;
    rows_.push_back(
        {Kind::CheckQuorum, "CheckQuorum in " + in_ms(member_.timer_left_us), "CheckQuorum", Tone::Quiet});
    add_count(Counted::Heard, title_of_check_quorum(status_), [&](raft::NodeId id) {
      const raft::ProgressView* peer = progress_on(member_, id);
      return id == member_.id || (peer != nullptr && peer->recent_active);
    });
  }

  // A voter that steps down and keeps its term has failed a quorum check.
  void add_step_down() {
    const Focus* focus = frame_.focus.get();
    if (focus != nullptr && focus->topic == lab::Topic::StepDown && focus->server == member_.id &&
        focus->term == status_.hard_state.term && status_.soft_state.role == raft::Role::Follower &&
        status_.conf_state.has_voter(member_.id)) {
      const auto replies = [&](raft::NodeId id) {
        return id == member_.id || reaches(frame_, member_.id, id);
      };
      // The countdown's tally stays, unless it would now contradict the verdict.
      if (!share_of(status_.conf_state, replies).decides())
        add_count(Counted::Heard, "still reply", replies);
      rows_.push_back({Kind::CheckQuorum, kStepsDownAlone, "no majority", Tone::Warning});
    }
  }

  void add_refusal() {
    const lab::VoteRejection* refusal = standing_refusal(frame_, member_);
    // Beside an arrow that refuses this server, its own earlier refusal would seem to be the reason.
    if (refusal == nullptr || status_.soft_state.role == raft::Role::PreCandidate) return;
    const Words asker = server_name(frame_, refusal->candidate);
    if (refusal->reason == raft::Refusal::LogBehind)
      return rows_.push_back(
          {Kind::Ignores, "refuses: " + asker + "'s log is behind", asker + " is behind"});
    const raft::NodeId leader = status_.soft_state.leader;
    const MemberView* heard = find_member(frame_, leader);
    const bool is_alive = heard != nullptr && is_leader(*heard) && reaches(frame_, member_.id, leader);
    // By hand, the next request would find that leader timed out.
    if (frame_.waiting.is_by_hand && !is_alive && refusal->event != frame_.event) return;
    const Words why = leader == member_.id
                          ? Words("still leads")
                          : (is_alive ? "still hears " : "just heard ") + server_name(frame_, leader);
    rows_.push_back({Kind::Ignores, "ignores " + asker + ": " + why, why});
  }

  // Names the badges.
  void add_faults() {
    const auto has_link = [&](raft::NodeId LinkView::* end) {
      return std::ranges::any_of(
          frame_.links, [&](const LinkView& link) { return link.*end == member_.id && !link.cut; });
    };
    // Its region looks the same as after a cut in both directions.
    if (frame_.islands.size() > 1 && has_link(&LinkView::from) != has_link(&LinkView::to))
      rows_.push_back(
          {Kind::OneWay,
           has_link(&LinkView::from) ? "can send, but not receive" : "can receive, but not send", "one way",
           Tone::Warning});
    if (member_.process == Process::Running && member_.pace.is_slow())
      rows_.push_back(
          {Kind::Slow, "slow process: " + digits(member_.backlog) + " waiting", "slow", Tone::Warning});
    for (const char* fault : {name_of(disk_state(member_.disk)), name_of(clock_state(member_.drift_ppm))}) {
      if (*fault != '\0') rows_.push_back({Kind::Fault, fault, {}, Tone::Quiet});
    }
  }

  void add_membership() {
    const Standing standing = standing_of(frame_.configuration, member_.id);
    if (!frame_.configuration.voters_outgoing.empty() && standing != Standing::Learner &&
        standing != Standing::Outside) {
      const char* half = standing == Standing::Voter      ? "old and new"
                         : standing == Standing::Incoming ? "new"
                                                          : "old";
      rows_.push_back({Kind::Half, Words(half) + " voter", {}, Tone::Quiet});
    }
    const MemberView* leader = current_leader(frame_);
    const raft::ProgressView* own = leader != nullptr ? progress_on(*leader, member_.id) : nullptr;
    if (standing != Standing::Learner || own == nullptr || member_.snapshot_transfer) return;
    const std::uint64_t have = own->match.value();
    const std::uint64_t all = leader->status.hard_state.commit.value();
    if (have >= all)
      return rows_.push_back({Kind::Learner, "caught up, has no vote", "caught up", Tone::Quiet});
    rows_.push_back({Kind::Learner,
                     "catching up: " + digits(have) + " of " + digits(all),
                     "catching up",
                     Tone::Normal,
                     {},
                     static_cast<double>(have) / static_cast<double>(all)});
  }

  const Frame& frame_;
  const MemberView& member_;
  const raft::Status& status_;
  const CalloutChoice& choice_;
  Passing<Callout> rows_;
};

}  // namespace

Passing<Callout> callouts_of(const Frame& frame, const MemberView& member, const CalloutChoice& choice) {
  if (frame.player == raft::kNone) return CalloutList(frame, member, choice).all();
  // Any other row would answer the player's questions.
  Passing<Callout> rows;
  if (member.id == frame.player) rows.push_back({Kind::You, "you", "", Callout::Tone::Player});
  return rows;
}

const lab::VoteRejection* standing_refusal(const Frame& frame, const MemberView& voter) {
  constexpr int kMaxAge = 4;  // election timeouts; it stays in sight from one attempt to the next
  const raft::Status& own = voter.status;
  for (auto at = frame.rejections.rbegin();
       at != frame.rejections.rend() && voter.process == Process::Running; ++at) {
    if (frame.time_us - at->time_us > kMaxAge * frame.cluster->shortest_election_us()) break;
    const MemberView* asker = at->voter == voter.id ? find_member(frame, at->candidate) : nullptr;
    if (asker == nullptr) continue;
    const raft::Status& theirs = asker->status;
    const bool waits =
        asker->process == Process::Running && theirs.soft_state.role == raft::Role::PreCandidate &&
        !contains(theirs.votes_granted, voter.id) && !find_link(frame, asker->id, voter.id)->cut;
    const bool has_leader = own.soft_state.leader != raft::kNone && own.soft_state.leader != asker->id &&
                            own.election_elapsed_ticks < frame.cluster->of(voter.id).election_ticks;
    if (at->reason == raft::Refusal::LeaderLease && has_leader && (waits || is_recent(frame, at->time_us)))
      return &*at;
    if (at->reason == raft::Refusal::LogBehind && waits &&
        std::pair(theirs.last_term, theirs.last_index) < std::pair(own.last_term, own.last_index))
      return &*at;
  }
  return nullptr;
}

const CalloutKind& about(Callout::Kind kind) { return kCalloutKinds.at(static_cast<std::size_t>(kind)); }

Callout count_callout(Counted counted, const Tally& tally, const Words& what) {
  static constexpr std::array kKinds{Kind::Votes, Kind::Copies, Kind::Read, Kind::Heard};
  const Words count = in_words(tally.share(tally.voters));
  const bool is_joint = tally.old_voters.any();
  return {
      kKinds.at(static_cast<std::size_t>(counted)), is_joint ? what : count + " " + what,
      is_joint ? in_words(tally.share(tally.old_voters)) + " old, " + count + " new" : count + " " + what,
      Tone::Normal, tally};
}

Words count_in_words(const Frame& frame, const Tally& tally, const ServerSet& half) {
  const Share share = tally.share(half);
  return counts_majorities(frame) ? in_words(share) + ", needs " + digits(share.needed()) : in_words(share);
}

bool counts_majorities(const Frame& frame) {
  const sim::ChangedRules* rules = frame.cluster != nullptr ? frame.cluster->changed_rules.get() : nullptr;
  return rules == nullptr ||
         !(rules->answers(raft::Condition::WinsElection) || rules->answers(raft::Condition::MayCommit));
}

RegionLabel label_of_region(const Frame& frame, const std::vector<raft::NodeId>& group) {
  const auto is_here = [&](raft::NodeId id) { return contains(group, id); };
  const auto runs_here = [&](raft::NodeId id) {
    const MemberView* member = find_member(frame, id);
    return is_here(id) && member != nullptr && member->process != Process::Crashed;
  };
  // A group's own leader decides by its own configuration, which may be older or newer than the others'.
  const MemberView* leader = nullptr;
  for (const MemberView& member : frame.members) {
    if (is_here(member.id) && is_leader(member) && !member.status.conf_state.voters.empty() &&
        (leader == nullptr || leader->status.hard_state.term < member.status.hard_state.term))
      leader = &member;
  }
  const raft::ConfState& configuration =
      leader != nullptr ? leader->status.conf_state : frame.configuration;
  const bool is_known = !configuration.voters.empty();
  const Share here =
      is_known ? share_of(configuration, is_here) : Share{group.size(), frame.members.size()};
  const Share running = is_known ? share_of(configuration, runs_here) : here;
  const auto count = [&](const Share& share, const auto& has) -> Words {
    if (configuration.voters_outgoing.empty()) return in_words(share);
    return in_words(share_among(configuration.voters_outgoing, has)) + " old, " +
           in_words(share_among(configuration.voters, has)) + " new";
  };
  if (running.decides()) return {"majority: " + count(running, runs_here), true};
  const auto counts_others = [&](const MemberView& member) {
    return runs_here(member.id) && share_of(member.status.conf_state, runs_here).decides();
  };
  const bool is_stuck = counts_majorities(frame) && frame.violations == 0 &&
                        std::ranges::none_of(frame.members, counts_others);
  if (here.decides() && std::ranges::none_of(group, runs_here))
    return {"this side has crashed", false, is_stuck};
  if (here.decides()) return {"only " + count(running, runs_here) + " running here", false, is_stuck};
  return {(!configuration.voters_outgoing.empty() ? "no joint majority: "
           : 2 * here.have == here.of             ? "half: "
                                                  : "minority: ") +
              count(here, is_here),
          false, is_stuck};
}

}  // namespace raftarium::viz

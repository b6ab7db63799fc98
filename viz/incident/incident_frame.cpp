#include "viz/incident/incident_frame.h"

#include <algorithm>
#include <cstddef>
#include <ranges>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

using logs::MemberState;
using TargetKind = Annotation::Target::Kind;

constexpr std::size_t kLongName = 9;  // characters that fit into a server

raft::NodeId id_of(std::size_t member) { return raft::NodeId(member + 1); }

bool is_in_cluster(const logs::MemberThen& then) {
  return then.state != MemberState::NotYet && then.state != MemberState::NotAdded &&
         then.state != MemberState::Removed && then.state != MemberState::Replaced;
}

struct Condition {
  std::string sentence;
  const char* word = nullptr;  // MemberView::condition
  const logs::Event* says = nullptr;
};

class IncidentFrameBuilder {
 public:
  IncidentFrameBuilder(const logs::History& history, const logs::Moment& moment)
      : history_(history), moment_(moment) {}

  IncidentFrame build() && {
    frame_.version = next_frame_version();
    frame_.read_only = true;
    frame_.time_us = moment_.time_us;
    std::vector<std::string> short_names;
    for (std::size_t member = 0; member < moment_.members.size(); ++member) {
      short_names.push_back(short_name(history_, static_cast<std::uint32_t>(member)));
      add_member(member);
      add_links_from(member);
    }
    frame_.names = sim::Names(std::move(short_names));
    add_islands();
    for (const logs::Ballot& vote : moment_.ballots) add_vote(vote);
    if (!moment_.partitions.empty()) annotate_partitions();
    return {std::move(frame_), std::move(evidence_)};
  }

 private:
  const std::string& name(std::size_t member) const {
    return history_.member(static_cast<std::uint32_t>(member)).name;
  }
  std::string names(const std::vector<std::uint32_t>& members) const {
    std::vector<std::string> all;
    all.reserve(members.size());
    for (const std::uint32_t member : members) all.push_back(name(member));
    return base::listed(all);
  }

  Annotation& annotate(const Annotation::Target& target, const std::string& region, std::string text,
                       const logs::Event* says) {
    evidence_.push_back(says);
    std::string source = says == nullptr ? std::string() : history_.collection().place(says->place);
    frame_.annotations.push_back({target, "incident." + region, std::move(text), std::move(source)});
    return frame_.annotations.back();
  }

  Condition condition_of(std::size_t member) const {
    const logs::MemberThen& then = moment_.members[member];
    const std::string& who = name(member);
    switch (then.state) {
      case MemberState::NotYet:
        return {who + " has not started yet.", "not started", then.state_says};
      case MemberState::Down:
        return {who + " is down.", "down", then.state_says};
      case MemberState::Unseen:
        return {who + " may be down: no log shows when it stopped.", "unknown", then.state_says};
      case MemberState::StandsStill:
        return {"The process of " + who + " is paused.", nullptr, then.state_says};
      case MemberState::NotAdded:
        return {who + " does not belong to the cluster yet.", "not added", then.state_says};
      case MemberState::Removed:
        return {who + " was removed from the cluster.", "removed", then.state_says};
      case MemberState::Replaced:
        return {who + " was replaced by another server at its address.", "replaced", then.state_says};
      case MemberState::Runs:
        break;
    }
    if (!then.role.value)
      return {"These logs do not show the role of " + who + ".", "unknown", then.role.says};
    const std::string term = then.term.value ? " in term " + std::to_string(*then.term.value)
                                             : std::string(", in an unknown term");
    switch (*then.role.value) {
      case raft::Role::Leader:
        return {who + " leads" + term + ".", nullptr, then.role.says};
      case raft::Role::Candidate:
        return {who + " starts an election" + term + ".", nullptr, then.role.says};
      case raft::Role::PreCandidate:
        return {who + " starts a pre-vote" + term + ".", nullptr, then.role.says};
      case raft::Role::Follower:
        break;
    }
    return {who + (then.learner ? " is a learner" : " is a follower") + term + ".", nullptr,
            then.role.says};
  }

  void add_member(std::size_t member) {
    const logs::MemberThen& then = moment_.members[member];
    Condition condition = condition_of(member);
    const bool is_in = is_in_cluster(then);
    MemberView& view = frame_.members.emplace_back();
    view.id = view.status.id = id_of(member);
    view.condition = condition.word;
    if (then.state == MemberState::Down) view.process = Process::Crashed;
    if (then.state == MemberState::StandsStill) view.process = Process::Paused;
    view.known.role = is_in && then.state != MemberState::Unseen && then.role.value.has_value();
    view.known.term = then.term.value.has_value();
    view.known.commit = is_in && then.commit.value.has_value();
    view.known.last_index = is_in && then.last.value.has_value();
    view.known.timer = false;
    if (view.known.role) view.status.soft_state.role = *then.role.value;
    view.status.hard_state.term = raft::Term(then.term.value.value_or(0));
    view.status.hard_state.commit = raft::Index(then.commit.value.value_or(0));
    view.status.last_index = raft::Index(then.last.value.value_or(0));
    view.durable = view.status.last_index;  // logs do not tell of syncs, so nothing is marked as unsynced
    annotate({TargetKind::Server, view.id}, "server." + name(member), std::move(condition.sentence),
             condition.says);
    if (!is_in) return;
    (then.learner ? frame_.configuration.learners : frame_.configuration.voters).push_back(view.id);
    annotate_log(member);
  }

  void annotate_log(std::size_t member) {
    const logs::MemberThen& then = moment_.members[member];
    const std::string& who = name(member);
    std::string text = then.commit.value
                           ? base::text(who, " knows that entry ", *then.commit.value, " is committed. ")
                           : "These logs do not show the commit index of " + who + ". ";
    text += then.last.value ? base::text("Its log ends at entry ", *then.last.value, ".")
                            : "Its last index is unknown.";
    annotate({TargetKind::Log, id_of(member)}, "log." + who, std::move(text),
             then.last.value ? then.last.says : then.commit.says);
  }

  bool are_parted(std::size_t one, std::size_t other) const {
    return moment_.sides[one] != moment_.sides[other];
  }

  bool is_cut(std::size_t from, std::size_t to) const {
    const auto cuts_it = [&](const logs::Partition& partition) {
      const std::vector<std::uint32_t>& pair = partition.outage->members;
      return partition.outage->kind == logs::Outage::Kind::Link && partition.has_both_logs &&
             ((pair[0] == from && pair[1] == to) || (pair[0] == to && pair[1] == from));
    };
    return are_parted(from, to) || std::ranges::any_of(moment_.partitions, cuts_it);
  }

  void add_links_from(std::size_t from) {
    if (!is_in_cluster(moment_.members[from])) return;
    for (std::size_t to = 0; to < moment_.members.size(); ++to) {
      if (to == from || !is_in_cluster(moment_.members[to])) continue;
      frame_.links.push_back({{}, id_of(from), id_of(to)});
      frame_.links.back().cut = is_cut(from, to);
    }
  }

  void add_islands() {
    std::vector<int> sides;  // of frame_.islands
    for (std::size_t member = 0; member < moment_.members.size(); ++member) {
      const int side = moment_.sides[member];
      const auto island = static_cast<std::size_t>(std::ranges::find(sides, side) - sides.begin());
      if (island == sides.size()) {
        sides.push_back(side);
        frame_.islands.emplace_back();
      }
      frame_.islands[island].push_back(id_of(member));
    }
  }

  bool is_lost(const logs::Ballot& vote) const {
    return !vote.arrives &&
           (are_parted(vote.from, vote.to) || moment_.members[vote.to].state == MemberState::Down);
  }

  std::string words_of(const logs::Ballot& vote, bool lost) const {
    const std::string kind = vote.pre_vote ? "pre-vote" : "vote";
    const std::string term = vote.term > 0 ? " in term " + std::to_string(vote.term) : std::string();
    std::string words = name(vote.from);
    if (!vote.answers) {
      words += " asks " + name(vote.to) + " for its " + kind + term;
    } else {
      words += (vote.granted ? " grants its " : " denies its ") + kind + " to " + name(vote.to) + term;
    }
    return words + (lost            ? ", but the message is lost."
                    : !vote.arrives ? ". No log line shows that it arrived."
                                    : ".");
  }

  void add_vote(const logs::Ballot& vote) {
    using Type = raft::MessageType;
    MessageView& view = frame_.messages.emplace_back();
    view.id = frame_.messages.size();
    view.message.type = vote.answers ? (vote.pre_vote ? Type::MsgPreVoteResp : Type::MsgVoteResp)
                                     : (vote.pre_vote ? Type::MsgPreVote : Type::MsgVote);
    view.message.from = id_of(vote.from);
    view.message.to = id_of(vote.to);
    view.message.term = raft::Term(vote.term);
    view.message.reject = vote.answers && !vote.granted;
    view.doomed = is_lost(vote);
    view.link_cut = view.doomed && are_parted(vote.from, vote.to);
    // Logs are precise to a millisecond at best, so a vote is always drawn well between both ends.
    const double total = std::max<double>(1, static_cast<double>(vote.arrived_us - vote.sent_us));
    view.times_known = false;
    view.travelled =
        view.doomed ? 1 : 0.25 + 0.5 * static_cast<double>(moment_.time_us - vote.sent_us) / total;
    annotate({TargetKind::Message, {}, {}, view.id}, "vote." + name(vote.from) + "." + name(vote.to),
             words_of(vote, view.doomed), vote.says);
  }

  std::string words_of(const logs::Partition& partition) const {
    const logs::Outage& outage = *partition.outage;
    const std::string who = names(outage.members);
    if (outage.kind == logs::Outage::Kind::Link) return who + " cannot reach each other";
    if (logs::is_only_witness(history_, outage)) return who + " cannot reach the others";
    const bool is_cut_off = outage.kind == logs::Outage::Kind::CutOff && partition.has_both_logs;
    return who + (outage.members.size() == 1 ? " is " : " are ") + (is_cut_off ? "cut off" : "unreachable");
  }

  void annotate_partitions() {
    std::vector<std::string> all;
    const logs::Event* says = nullptr;
    for (const logs::Partition& partition : moment_.partitions) {
      all.push_back(words_of(partition));
      if (says == nullptr && !partition.outage->signs.empty()) says = partition.outage->signs.front();
      for (const logs::Event* complaint : partition.complaints) annotate_complaint(*complaint);
    }
    const std::string label = base::listed(all);
    const char* how =
        ". No log line states this directly: it is inferred from the connection errors that the servers report.";
    annotate({TargetKind::Partition}, "cut", label + how, says).label = label;
  }

  // Marks the end of the link whose server complains. If a vote is lost there, that mark is enough.
  void annotate_complaint(const logs::Event& complaint) {
    const auto is_lost_there = [&](const logs::Ballot& vote) {
      return vote.from == complaint.self && vote.to == complaint.peer && is_lost(vote);
    };
    const Annotation::Target link{TargetKind::Link, id_of(complaint.self), id_of(complaint.peer)};
    if (std::ranges::any_of(moment_.ballots, is_lost_there) || find_annotation(frame_, link) != nullptr)
      return;
    const std::string& self = name(complaint.self);
    const std::string& peer = name(complaint.peer);
    annotate(link, "link." + self + "." + peer, self + " reports that it cannot reach " + peer + ".",
             &complaint);
  }

  const logs::History& history_;
  const logs::Moment& moment_;
  Frame frame_;
  std::vector<const logs::Event*> evidence_;
};

// The common end of all names, starting at a dot or colon: a domain or a port, but not the last number of an address.
std::size_t common_end(const std::vector<logs::Member>& members) {
  const std::string& first = members.front().name;
  std::size_t same = first.size();
  for (const logs::Member& member : members) {
    const auto [a, b] =
        std::ranges::mismatch(first | std::views::reverse, member.name | std::views::reverse);
    same = std::min(same, static_cast<std::size_t>(a - first.rbegin()));
  }
  const std::string end = first.substr(first.size() - same);
  const bool numbers = end.find_first_not_of("0123456789.:") == std::string::npos;
  const std::size_t begin = end.find_first_of(numbers ? ":" : ".:");
  return members.size() < 2 || begin == std::string::npos ? 0 : end.size() - begin;
}

}  // namespace

std::string short_name(const logs::History& history, std::uint32_t member) {
  std::string name = history.member(member).name;
  if (const std::size_t id = name.find(" ("); id != std::string::npos && id > 0) return name.substr(0, id);
  const std::size_t end = common_end(history.members());
  if (end < name.size()) name.resize(name.size() - end);
  if (name.size() <= kLongName) return name;
  // Start at the beginning of a word if possible: "server-0" of "consul-server-0".
  const std::size_t word = name.find_first_of("-_", name.size() - kLongName - 1);
  if (word != std::string::npos && word + 1 < name.size()) return name.substr(word + 1);
  const std::size_t part = name.find('.', name.size() - kLongName + 2);
  const bool has_part = part != std::string::npos && part + 1 < name.size();
  return "…" + name.substr(has_part ? part + 1 : base::beginning(name, name.size() - 5).size());
}

IncidentFrame build_incident_frame(const logs::History& history, const logs::Moment& moment) {
  return IncidentFrameBuilder(history, moment).build();
}

}  // namespace raftarium::viz

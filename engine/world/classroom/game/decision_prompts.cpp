// The questions of a decision, and the reasons for their right answers. The options never depend on which one is right.

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "base/text.h"
#include "classroom/game/decision_parts.h"
#include "lab/telling/grounds.h"

namespace raftarium::classroom {

namespace {

class PromptWriter {
 public:
  PromptWriter(DecisionPoint& point, const Handling& handling, const sim::World& world)
      : point_(point),
        handling_(handling),
        node_(world.member(point.message.to).node()),
        message_(point.message),
        state_(point.before.hard_state),
        role_(point.before.soft_state.role),
        names_(world.config().names),
        sender_(world.name(point.message.from)) {}

  void write() {
    if (message_.term != state_.term) ask_term();
    const bool may_win_or_lose =
        role_ == Role::Candidate && point_.kind != DecisionPoint::Kind::VoteRequest;
    if (role_ != Role::Follower && (message_.term != state_.term || may_win_or_lose)) ask_role();
    if (point_.kind == DecisionPoint::Kind::VoteRequest) ask_vote();
    if (point_.kind == DecisionPoint::Kind::Append) {
      ask_consistency();
      ask_deletion();
      ask_follower_commit();
    }
    if (point_.kind != DecisionPoint::Kind::AppendReply || role_ != Role::Leader) return;
    message_.reject ? ask_next_index() : ask_leader_commit();
  }

 private:
  using Choice = sim::Choice;
  using Index = raft::Index;
  using Role = raft::Role;
  using Rule = raft::Rule;

  template <class... Parts>
  static std::string say(const Parts&... parts) {
    return base::text(parts...);
  }

  static std::vector<Prompt::Option> numbers(const std::set<std::uint64_t>& values) {
    std::vector<Prompt::Option> options;
    options.reserve(values.size());
    for (const std::uint64_t value : values)
      options.push_back({static_cast<std::int64_t>(value), std::to_string(value)});
    return options;
  }

  void ask(std::int64_t Choice::* field, const char* label, std::vector<Prompt::Option> options,
           std::string instead) {
    point_.prompts.push_back(
        {.field = field, .label = label, .options = std::move(options), .instead = std::move(instead)});
  }

  // Explains the last question.
  void because(Situation situation, std::string reason) {
    point_.prompts.back().situation = situation;
    point_.prompts.back().because = std::move(reason);
  }

  std::string in_words(const std::vector<lab::Grounds>& grounds) const {
    return lab::sentences_of(grounds, names_, true, lab::Person::Second);
  }

  void because_of_terms(Situation situation, lab::Reason reason) {
    because(situation,
            in_words({{reason, message_.to, message_.from, {message_.term, {}}, {state_.term, {}}}}));
  }

  // Returns false, and explains nothing, unless the message is of an old term.
  bool because_it_is_stale() {
    if (message_.term >= state_.term) return false;
    const bool is_reply = raft::is_response(message_.type);
    because_of_terms(is_reply                                     ? Situation::StaleReply
                     : point_.kind == DecisionPoint::Kind::Append ? Situation::StaleAppend
                                                                  : Situation::StaleVoteRequest,
                     is_reply ? lab::Reason::StaleReply : lab::Reason::StaleRequest);
    return true;
  }

  void ask_term() {
    ask(&Choice::term, "Your term is now", numbers({state_.term.value(), message_.term.value()}),
        say("Raft would ", message_.term > state_.term ? "move on to" : "stay in", " term ",
            point_.right.term, "."));
    if (!because_it_is_stale()) because_of_terms(Situation::HigherTerm, lab::Reason::HigherTerm);
  }

  void ask_role() {
    static constexpr std::array kNames{"Follower", "Candidate", "Leader"};
    std::vector<Role> roles{Role::Follower, role_};
    if (role_ == Role::Candidate && point_.kind == DecisionPoint::Kind::VoteReply)
      roles.push_back(Role::Leader);
    std::vector<Prompt::Option> options;
    options.reserve(roles.size());
    for (const Role role : roles)
      options.push_back({static_cast<std::int64_t>(role), kNames.at(static_cast<std::size_t>(role))});
    const Role after = handling_.after.soft_state.role;
    ask(&Choice::role, "You are now", std::move(options),
        after == Role::Follower    ? "Raft would step down."
        : after == Role::Candidate ? "Raft would remain a candidate."
        : after == role_           ? "Raft would remain the leader."
                                   : "Raft would become the leader.");
    if (because_it_is_stale()) return;
    if (message_.term > state_.term)
      return because_of_terms(Situation::HigherTerm, lab::Reason::HigherTerm);
    const raft::Decision* count = handling_.by(Rule::CountVotes);
    if (count == nullptr) return because_of_terms(Situation::Yields, lab::Reason::RivalHasWon);
    because(count->taken ? Situation::Wins : Situation::TooFewVotes,
            say("With your own, you have ", count->counted.size(), " of ", count->voters, " votes. ",
                in_words(lab::grounds_of(*count))));
  }

  void ask_vote() {
    ask(&Choice::accepts, "Your vote", {{1, "Grant"}, {0, "Reject"}},
        point_.right.accepts == 1 ? "Raft would grant this vote." : "Raft would reject this request.");
    if (because_it_is_stale()) return;
    const raft::Decision& vote = *handling_.by(Rule::Vote);
    const lab::Ballot ballot(vote);
    const bool has_longer_log = ballot.candidate.index > ballot.voter.index;
    const bool has_shorter_log = ballot.candidate.index < ballot.voter.index;
    because(!ballot.is_free ? Situation::VoteTaken
            : vote.taken    ? (has_shorter_log ? Situation::ShorterButNewer : Situation::VoteFree)
                            : (has_longer_log ? Situation::LongerButOlder : Situation::LogBehind),
            in_words(lab::grounds_of(vote)));
  }

  void ask_consistency() {
    ask(&Choice::accepts, "Your reply", {{1, "Accept"}, {0, "Reject"}},
        point_.right.accepts == 1 ? "Raft would accept this request." : "Raft would reject this request.");
    if (because_it_is_stale()) return;
    const raft::Decision& check = *handling_.by(Rule::AppendConsistency);
    because(check.taken      ? Situation::Matches
            : check.holds[0] ? Situation::OtherTerm
                             : Situation::Gap,
            in_words(lab::grounds_of(check)));
  }

  Index last_new() const { return message_.index + message_.entries.size(); }

  void ask_deletion() {
    const Index first = point_.unconfirmed;
    const Index last = point_.before.last_index;
    if (first > last) return;
    const auto through = [&](Index end) {
      return Prompt::Option{static_cast<std::int64_t>(end - first + 1),
                            end == first ? say(first) : say(first, "–", end)};
    };
    std::vector<Prompt::Option> options{{0, "None"}};
    if (first <= last_new() && last_new() < last) options.push_back(through(last_new()));
    options.push_back(through(last));
    const bool deletes = point_.right.deletes > 0;
    ask(&Choice::deletes, "Entries to delete", std::move(options),
        !deletes        ? "Raft would delete nothing."
        : first == last ? say("Raft would delete entry ", first, ".")
                        : say("Raft would delete entries ", first, " to ", last, "."));
    if (!deletes) {
      return because(Situation::NoConflict,
                     say("The request says nothing about index ", first,
                         ", so nothing conflicts. The request may be late, and your later entries may be "
                         "committed."));
    }
    because(
        Situation::Conflict,
        say("Your entry ", first, " is of term ", node_.term_of(first).term, ", and the leader's of term ",
            message_.entries[static_cast<std::size_t>(first - message_.index - 1)].term,
            ". A conflicting entry is deleted with all that follow it."));
  }

  void ask_commit(const std::set<std::uint64_t>& values) {
    const bool stays = std::cmp_equal(point_.right.commit, state_.commit.value());
    ask(&Choice::commit, "Your commitIndex", numbers(values),
        say("Raft would ", stays ? "leave commitIndex at " : "set commitIndex to ", point_.right.commit,
            "."));
  }

  void ask_follower_commit() {
    const Index bound = std::max(state_.commit, last_new());
    if (message_.commit <= state_.commit && bound == state_.commit) return;
    ask_commit({state_.commit.value(), std::max(state_.commit, message_.commit).value(), bound.value()});
    if (message_.commit <= state_.commit) {
      because(Situation::CommitStays,
              say("leaderCommit is ", message_.commit, ", which is not above your commitIndex ",
                  state_.commit, ". Having an entry does not mean that it is committed."));
    } else if (message_.commit > last_new()) {
      because(Situation::CommitBounded,
              say("leaderCommit is ", message_.commit,
                  ", but this request confirms your log only through index ", last_new(), "."));
    } else {
      because(Situation::CommitFollows, say("leaderCommit is ", message_.commit,
                                            ", and this request confirms your log at least that far."));
    }
  }

  void ask_next_index() {
    const std::uint64_t tried = message_.index.value() + 1;
    if (tried == 1) return;  // a reply to a stale request names no index
    ask(&Choice::next, "New nextIndex",
        numbers({1, std::max<std::uint64_t>(tried, 3) - 2, tried - 1, tried}),
        say("Figure 2 retries from index ", point_.right.next, "."));
    because(Situation::StepBack, say(sender_, " does not have your entry ", message_.index,
                                     ". Figure 2 lowers nextIndex by one, from ", tried, " to ", tried - 1,
                                     ". A larger step is safe, but may send entries that it has."));
  }

  void ask_leader_commit() {
    const Index agreed = point_.on_majority;
    const Index last = point_.before.last_index;
    if (last <= state_.commit) return;
    ask_commit({state_.commit.value(), std::clamp(message_.index, state_.commit, last).value(),
                std::max(agreed, state_.commit).value(), last.value()});
    const raft::Decision* commit = handling_.by(Rule::Commit);
    if (because_it_is_stale() || commit == nullptr) return;
    because(commit->taken      ? Situation::Commits
            : commit->holds[1] ? Situation::OldTerm
                               : Situation::TooFewCopies,
            say("Entry ", commit->values[0].number, " is on ", commit->counted.size(), " of ",
                commit->voters, " servers, you included. ", in_words(lab::grounds_of(*commit))));
  }

  DecisionPoint& point_;
  const Handling& handling_;
  const raft::RawNode& node_;  // before the message
  const raft::Message& message_;
  raft::HardState state_;
  Role role_;
  const sim::Names& names_;
  std::string sender_;
};

}  // namespace

void add_prompts(DecisionPoint& point, const Handling& handling, const sim::World& world) {
  PromptWriter(point, handling, world).write();
}

}  // namespace raftarium::classroom

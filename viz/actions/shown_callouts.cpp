#include "viz/actions/shown_callouts.h"

#include <algorithm>
#include <utility>

#include "lab/telling/rulebook.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/frame/summary.h"

namespace raftarium::viz {
namespace {

using Kind = Callout::Kind;
using Tone = Callout::Tone;

constexpr std::size_t kMaxCallouts = 3;  // of one server

void add_loss(const CalloutContext& context, const MemberView& member, Passing<Callout>& rows) {
  if (context.loss.empty()) return;
  const bool is_harm = !member.harm.lost.empty();
  // Beside the entry that has replaced it, the words must name the lost one.
  const Words lost = is_harm && context.guide.round ? Words(member.harm.lost.front().text) + " " : Words();
  rows.push_back({Kind::Lost, lost + context.loss, is_harm ? lost + member.harm.how : Words(),
                  is_harm ? Tone::Harm : Tone::Quiet});
}

bool points_at_values(const DecisionMark* decision, const MemberView& member) {
  return decision != nullptr && decision->pointed.values[static_cast<std::size_t>(member.id.value())];
}

bool has_applied(const DecisionMark* decision, const MemberView& member) {
  return decision != nullptr && decision->server == member.id && decision->gist.rule == raft::Rule::Apply;
}

bool gives_vote(const DecisionMark& mark) {
  return mark.change && mark.change->after.hard_state.vote != raft::kNone &&
         mark.change->after.hard_state.vote != mark.change->before.hard_state.vote;
}

// The earlier vote of a server that has just voted a second time in one term, or else kNone.
raft::NodeId replaced_vote(const DecisionMark& mark) {
  if (!gives_vote(mark)) return raft::kNone;
  const auto& before = mark.change->before.hard_state;
  return before.term == mark.change->after.hard_state.term ? before.vote : raft::kNone;
}

// The variables that the step depends on.
void add_variables(const CalloutContext& context, const MemberView& member, Passing<Callout>& rows) {
  const DecisionMark* decision = context.decision;
  const Guidance& guide = context.guide;
  const bool is_deciding = decision != nullptr && decision->server == member.id;
  const bool is_in_step = decision != nullptr && decision->centers_on(member.id);
  const raft::NodeId vote = member.status.hard_state.vote;
  // A move is about one server, but the reader needs everyone's vote to plan the next.
  const bool is_concerned = is_in_step || (guide.moves && member.process == Process::Running);
  const bool is_asked =
      is_concerned && asks_for(guide, decision, lab::StageDetail::Votes) && !is_leader(member);
  const bool is_of_step =
      is_deciding && decision->turns_on_vote && (vote != raft::kNone || !guide.is_answer());
  if (member.known.last_index && (context.is_selected || is_asked || is_of_step ||
                                  (guide.votes && vote != raft::kNone && vote != member.id))) {
    const Words name = vote == raft::kNone ? Words("none") : server_name(context.frame, vote);
    // A vote that the step is not about is quiet, or it would seem to continue a tag such as "has just crashed".
    rows.push_back({Kind::Vote,
                    (guide.plain ? "voted for " : "votedFor ") + name,
                    {},
                    is_of_step || is_asked || (is_in_step && guide.votes) ? Tone::Normal : Tone::Quiet});
  }
  if (!context.in_rows && !member.harm.value.empty()) {
    rows.push_back(
        {Kind::Values, Words("state: ") + member.harm.value, Words(member.harm.value), Tone::Harm});
  } else if (shows_values(context, member)) {
    const Words values = member.store.empty() ? Words("empty") : context.values;
    const bool is_news = points_at_values(decision, member) || has_applied(decision, member);
    rows.push_back({Kind::Values, "state: " + values, values, is_news ? Tone::Normal : Tone::Quiet});
  }
  // A candidate's timer has just run out and begun again, so its time would suggest the opposite.
  if (asks_for(context.guide, context.decision, lab::StageDetail::Timers) && is_in_step &&
      member.process == Process::Running && member.status.soft_state.role == raft::Role::Follower)
    rows.push_back(
        {Kind::Timer, text::duration(member.timer_left_us / 1000 * 1000) + " left", {}, Tone::Quiet});
}

void add_decision(const CalloutContext& context, const MemberView& member, Passing<Callout>& rows) {
  const DecisionMark& mark = *context.decision;
  if (const raft::NodeId first = replaced_vote(mark);
      first != raft::kNone && context.guide.plain && mark.is_current) {
    std::erase_if(rows, [](const Callout& row) { return row.kind == Kind::Vote; });
    rows.push_back({Kind::Tag, "voted for " + server_name(context.frame, first) + " and " +
                                   server_name(context.frame, mark.change->after.hard_state.vote)});
  } else if (!mark.gist.tag.empty() && mark.is_current) {
    // "votes for S2" needs no "voted for S2" below it.
    if (context.guide.round && mark.gist.rule == raft::Rule::Vote && gives_vote(mark))
      std::erase_if(rows, [](const Callout& row) { return row.kind == Kind::Vote; });
    rows.push_back({Kind::Tag, Words(mark.gist.tag)});
  }
  if (mark.pointed.timer && *mark.timer != '\0') rows.push_back({Kind::Tag, mark.timer});
  // A step that is about somebody else's request has nothing to do with what the server counts for itself.
  const bool answers_request = mark.message && !raft::is_response(mark.message->type) && mark.is_current;
  if (mark.tally.voters.any() || (answers_request && !context.is_selected))
    std::erase_if(rows, [](const Callout& row) { return row.tally.voters.any() && !is_read_step(row); });
  if (mark.tally.voters.any() &&
      (mark.counted != Counted::Read || std::ranges::none_of(rows, is_read_step)))
    rows.insert(rows.begin(), count_callout(mark.counted, mark.tally, Words(mark.tally_title)));
  if (mark.gist.rule == raft::Rule::Commit)
    std::erase_if(rows, [](const Callout& row) { return row.kind == Kind::OldTerm; });
  // The tag says the same.
  std::erase_if(rows, [&](const Callout& row) {
    return mark.is_current && ((row.kind == Kind::Ignores && mark.gist.rule == raft::Rule::PreVote) ||
                               (row.kind == Kind::CheckQuorum && mark.gist.tag == kStepsDownAlone));
  });
  if (!context.in_rows && member.saved_index > member.snapshot_index && context.is_selected)
    rows.push_back(
        {Kind::Saved, "snapshot through " + digits(member.saved_index.value()), {}, Tone::Quiet});
  if (!asks_for(context.guide, context.decision, lab::StageDetail::Fields)) return;
  Words fields;
  for (const auto& [name, value] : mark.fields) {
    if (name != "term" || mark.fields.size() == 1)
      fields += (fields.empty() ? "" : "\n") + Words(name) + " " + value;
  }
  if (!fields.empty()) rows.push_back({Kind::Fields, fields});
}

// In a view of real logs, the server's log has an annotation that says where the numbers come from.
void add_annotated_log(const CalloutContext& context, const MemberView& member, Passing<Callout>& rows) {
  if (find_annotation(context.frame, {Annotation::Target::Kind::Log, member.id}) == nullptr) return;
  const Words commit =
      member.known.commit ? "commit " + digits(member.status.hard_state.commit.value()) : Words();
  const Words last =
      member.known.last_index ? "last index " + digits(member.status.last_index.value()) : Words();
  const Words both = commit + (commit.empty() || last.empty() ? "" : " · ") + last;
  rows.push_back({Kind::Annotation, both.empty() ? Words("log unknown") : both, commit, Tone::Quiet});
}

// What a step is not about, but would seem to be its result.
bool is_left_over(const CalloutContext& context, const MemberView& member, const Callout& row) {
  const DecisionMark& mark = *context.decision;
  const bool is_answer = context.guide.is_answer();
  const bool is_decided = row.tally.voters.any() && row.tally.share(row.tally.voters).decides();
  const auto is_counted = [&](const CellMark& cell) {
    raft::Index index = member.status.hard_state.commit;
    const auto is_own = [&](const EntryView& entry) {
      return entry.index > index && entry.term == member.status.hard_state.term;
    };
    if (const auto own = std::ranges::find_if(member.entries, is_own); own != member.entries.end())
      index = own->index;
    return cell.first <= index && index <= cell.last;
  };
  switch (row.kind) {
    case Kind::Votes:
      return is_decided && (!mark.cells.empty() || member.harm.any()) &&
             !asks_for(context.guide, context.decision, lab::StageDetail::Votes);
    case Kind::Copies:
      return (is_decided || (is_answer && !mark.cells.empty())) &&
             std::ranges::none_of(mark.cells, is_counted);
    case Kind::ReadNote:
    case Kind::Read:
    case Kind::ReadApply:
      if (mark.counted == Counted::Read && mark.tally.voters.any())
        return !is_read_step(row);  // it may be of another read
      return !is_answer && mark.request == 0 &&
             !(mark.gist.rule && lab::section_of(*mark.gist.rule).first == raft::Rule::ReadAfterCommit);
    case Kind::Troubles:
      return is_answer && !mark.pointed.servers[static_cast<std::size_t>(member.id.value())];
    case Kind::Harm:
      return is_answer && !member.harm.lost.empty();
    default:
      return false;
  }
}

// Two servers that contradict each other both say so. Of more, only one does: the deciding one, or else the first.
bool is_harm_said_elsewhere(const CalloutContext& context, const MemberView& member) {
  const MemberView* speaker = nullptr;
  int count = 0;
  for (const MemberView& other : context.frame.members) {
    if (other.harm.note.empty() || other.harm.note != member.harm.note) continue;
    if (++count == 1 || (context.decision != nullptr && context.decision->server == other.id))
      speaker = &other;
  }
  return count > 2 && speaker != &member;
}

// Harm first, and then in the order of their kinds.
Passing<Callout> most_important(Passing<Callout> rows, bool is_selected) {
  Passing<Callout> sorted;
  for (Callout& row : rows) {
    const auto is_later = [&](const Callout& other) {
      return std::pair(other.tone != Tone::Harm, other.kind) > std::pair(row.tone != Tone::Harm, row.kind);
    };
    const auto has_tally = [](const Callout& other) { return other.tally.voters.any(); };
    if (has_tally(row) && !is_selected && std::ranges::any_of(sorted, has_tally)) {
      if (!is_read_step(row)) continue;
      row.tally = {};
    }
    sorted.insert(std::ranges::find_if(sorted, is_later), std::move(row));
  }
  const std::size_t limit = kMaxCallouts + (std::ranges::any_of(sorted, is_read_step) ? 2 : 0);
  // A lease's ring is never without its words.
  const auto is_spare = [](const Callout& row) { return row.kind != Kind::Lease; };
  if (!is_selected && sorted.size() > limit)
    sorted.erase(
        std::remove_if(sorted.begin() + static_cast<std::ptrdiff_t>(limit), sorted.end(), is_spare),
        sorted.end());
  return sorted;
}

}  // namespace

bool shows_values(const CalloutContext& context, const MemberView& member) {
  const bool is_wanted =
      context.guide.values || context.is_selected || has_applied(context.decision, member);
  return !context.in_rows &&
         (points_at_values(context.decision, member) || (is_wanted && !member.store.empty()));
}

Passing<Callout> shown_callouts(const CalloutContext& context, const MemberView& member) {
  const DecisionMark* decision = context.decision;
  const Guidance& guide = context.guide;
  const bool is_selected = context.is_selected;
  const bool is_in_step = decision != nullptr && decision->centers_on(member.id);
  const bool is_in_focus = decision == nullptr || !decision->is_current || is_in_step ||
                           (context.frame.waiting.is_shown && context.frame.waiting.is_by_hand);
  Passing<Callout> rows = callouts_of(
      context.frame, member,
      {guide.plain,
       guide.votes || (is_in_step && asks_for(context.guide, context.decision, lab::StageDetail::Votes)),
       is_selected, is_selected && decision != nullptr});
  // A read's steps stay in sight until the last one is done.
  const bool is_reading = std::ranges::contains(rows, Callout::Step::Open, &Callout::step);
  const auto stays = [&](const Callout& row) { return is_reading && is_read_step(row); };
  if (!is_selected && is_harm_said_elsewhere(context, member))
    std::erase_if(rows, [](const Callout& row) { return row.kind == Kind::Harm; });
  if (!is_selected && decision != nullptr && decision->is_current)
    std::erase_if(rows,
                  [&](const Callout& row) { return !stays(row) && is_left_over(context, member, row); });
  // A round counts copies only at the step that decides on them.
  if (guide.round) std::erase_if(rows, [](const Callout& row) { return row.kind == Kind::Copies; });
  rows.append_range(context.log_notes);
  add_loss(context, member, rows);
  if (context.frame.player == raft::kNone) add_variables(context, member, rows);
  if (decision != nullptr && decision->server == member.id) add_decision(context, member, rows);
  if (const DecisionMark* differing = context.differing;
      differing != nullptr && differing->server == member.id && differing != decision) {
    const Words when = text::seconds(differing->time_us) + " s";
    rows.push_back({Kind::Differs, "First difference, at " + when + ":\n" + differing->gist.what,
                    "differs at " + when, Tone::Warning});
  }
  add_annotated_log(context, member, rows);
  std::erase_if(rows, [&](const Callout& row) {
    const CalloutShown shown = about(row.kind).shown;
    const bool is_wanted = is_selected || stays(row) || shown == CalloutShown::Always ||
                           (shown == CalloutShown::InFocus && is_in_focus);
    // An answer's sentence says which rule is changed, and the rows show how far a log has come.
    return !is_wanted || (row.kind == Kind::ChangedRule && guide.is_answer()) ||
           (context.in_rows && (row.kind == Kind::Incoming || row.kind == Kind::Learner));
  });
  return most_important(std::move(rows), is_selected);
}

}  // namespace raftarium::viz

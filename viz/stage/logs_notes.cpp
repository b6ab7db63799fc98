// The words after a log in the matrix, so that its drawings need no legend.

#include <algorithm>
#include <ranges>

#include "viz/frame/conflicts.h"
#include "viz/frame/find.h"
#include "viz/frame/marks/harm.h"
#include "viz/frame/message_words.h"
#include "viz/frame/stored_log.h"
#include "viz/stage/logs_parts.h"

namespace raftarium::viz {
namespace {

Words index_words(raft::Index index) { return digits(index.value()); }

using Shown = LogNote::Shown;

LogNote same_note(const Words& text, Rgb color, Shown shown = Shown::InTab) {
  return {text, text, color, shown};
}

LogNote transfer_note(const SnapshotTransfer& transfer, const Theme& theme) {
  if (transfer.share >= 1) return same_note("installing the snapshot", theme.good);
  const Words bytes = digits(transfer.received_bytes) + " of " + digits(transfer.total_bytes) + " B";
  return {"receiving a snapshot through " + index_words(transfer.index) + ": " + bytes,
          "snapshot: " + bytes, theme.good};
}

LogNote read_note(const ReadView& read, const MemberView& member, const Theme& theme) {
  const bool is_local = read.mode == member::ReadMode::Serializable;
  const Words index = (is_local        ? "local read at "
                       : read.by_lease ? "lease read at "
                                       : "read index ") +
                      index_words(read.index);
  if (read.phase == ReadView::Phase::Confirming)
    return {index + ": waiting for a majority", index + ": confirming", theme.text};
  if (read.phase == ReadView::Phase::Answered) return {index + ": answered", index, theme.text};
  const Words applied = "applied " + index_words(member.status.applied);
  return {index + ": waiting for apply, " + applied, index + ", " + applied, theme.text};
}

Words cause_of_loss(const MemberView& member) {
  using Kind = lab::LogChange::Kind;
  const LogPast& past = member.past;
  if (!member.harm.lost.empty()) return Words("committed, but ") + member.harm.how;
  if (past.loss == Kind::Overwritten)
    return past.ghosts.front().index > member.status.last_index ? "deleted" : "overwritten";
  if (past.loss == Kind::Wiped) return "lost with the disk";
  if (past.loss == Kind::MissingAtStart) return "missing after the restart";
  const CrashOutcome* crash = member.storage.crash.get();
  return crash != nullptr && crash->has_torn_tail ? "torn in the crash" : "lost in the crash";
}

// "6 entries ", or nothing if all are `drawn`.
Words count_of_losses(const MemberView& member, std::size_t drawn) {
  const std::size_t harmed = member.harm.lost.size();
  const std::uint64_t count =
      harmed > 0 ? harmed : member.past.ghosts.back().index + 1 - member.past.first_lost;
  if (harmed == kMaxLost) return digits(count) + "+ entries ";
  return count > std::max<std::size_t>(drawn, 1) ? digits(count) + " entries " : Words();
}

LogNote loss_note(const MemberView& member, const Theme& theme) {
  using Kind = lab::LogChange::Kind;
  const LogPast& past = member.past;
  const Words cause = cause_of_loss(member);
  const raft::Index last = past.ghosts.back().index;
  const Words which = past.first_lost == last
                          ? "entry " + index_words(last)
                          : "entries " + index_words(past.first_lost) + "–" + index_words(last);
  const raft::Term term = past.ghosts.front().term;
  const bool names_term =
      past.loss == Kind::Overwritten && term == past.ghosts.back().term && past.ghosts.back().shows_term;
  const bool are_replaced = last <= member.status.last_index;  // otherwise their own columns show them
  return {which + (names_term ? " of term " + digits(term.value()) : Words()) + " " + cause, cause,
          past.loss == Kind::Overwritten ? theme.muted : theme.bad, Shown::InTab,
          std::span(past.ghosts).first(are_replaced ? past.ghosts.size() : 0)};
}

// It names all indexes from `first` on, because the violation may have been noticed at a later one.
Words committed_conflicts_in_words(const LogRow& row, raft::Index first) {
  const auto differs = [&](raft::Index index) {
    const EntryView* entry = entry_at(row.member, index);
    return entry != nullptr && entry->committed &&
           conflict_of(row.frame, *entry) == Conflict::WithCommitted;
  };
  raft::Index last = first;
  while (differs(last + 1)) ++last;
  if (last == first) return "two different entries committed at index " + index_words(first);
  return "different entries committed at indexes " + index_words(first) + "–" + index_words(last);
}

// An entry that conflicts only with the leader may still survive, if that leader fails (Figure 8).
void add_conflict_note(const LogRow& row, const Theme& theme, Passing<LogNote>& notes) {
  for (const EntryView& entry : row.member.entries) {
    // Committed entries conflict only after a violation.
    if (entry.committed && row.frame.violations == 0) continue;
    const Conflict conflict = conflict_of(row.frame, entry);
    if (conflict == Conflict::None) continue;
    if (conflict == Conflict::WithOthers) {
      // Either log may be the better one.
      const auto other = std::ranges::find_if(row.frame.members, [&](const MemberView& one) {
        const EntryView* there = entry_at(one, entry.index);
        return there != nullptr && !same_entry(*there, entry);
      });
      return notes.push_back(
          {"differs from " + server_name(row.frame, other->id) + " at " + index_words(entry.index),
           "differs", theme.muted, Shown::OnDemand});
    }
    if (conflict == Conflict::WithLeader)  // by name, because an old leader may remain
      return notes.push_back(
          {"conflicts with leader " + server_name(row.frame, current_leader(row.frame)->id), "conflict",
           theme.muted, Shown::OnDemand});
    // After a violation, and with changed rules, the committed entry may be the one that is overwritten.
    if (!entry.is_committed() &&
        (row.frame.violations > 0 || row.frame.bends_rules || row.selection.guide.details))
      return notes.push_back({"conflicts with a committed entry",
                              "conflict",
                              row.frame.violations > 0 ? theme.bad : theme.muted,
                              Shown::OnDemand,
                              {},
                              row.frame.violations > 0});
    if (!entry.is_committed())
      return notes.push_back(same_note("will be overwritten", theme.muted, Shown::OnDemand));
    if (!entry.committed) return;           // the servers that have committed them say so
    if (row.selection.guide.round) return;  // its sentence says so, in the words that the reader has
    return notes.push_back({committed_conflicts_in_words(row, entry.index),
                            "committed entries differ",
                            theme.bad,
                            Shown::Everywhere,
                            {},
                            true});
  }
}

void add_membership_note(const LogRow& row, const Theme& theme, Passing<LogNote>& notes) {
  const MemberView& member = row.member;
  if (is_leader(member) && !member.entries.empty()) {
    const auto change = std::ranges::find_if(
        member.entries | std::views::reverse,
        [](const EntryView& entry) { return entry.committed || entry.type != raft::EntryType::Normal; });
    if (change != member.entries.rend() && !change->committed)
      notes.push_back({"index " + index_words(change->index) + ": " + change->text, Words(change->text),
                       theme.text, Shown::OnDemand});
  }
  if (row.frame.configuration.voters.empty()) return;
  const Standing standing = standing_of(row.frame.configuration, member.id);
  const MemberView* leader = current_leader(row.frame);
  if (own_standing(row.frame.configuration, member) == Standing::Outside) {
    notes.push_back({"not in the configuration", "not a member", theme.muted});
  } else if (standing == Standing::Outside && leader != nullptr) {
    notes.push_back(same_note("not in " + Words(row.frame.names.of(leader->id)) + "'s configuration",
                              theme.muted, Shown::Everywhere));
  }
  if (standing != Standing::Learner) return;
  if (leader == nullptr || member.status.last_index >= leader->status.hard_state.commit)
    return notes.push_back({"learner: has no vote", "learner", theme.muted});
  const Words share =
      index_words(member.status.last_index) + " of " + index_words(leader->status.last_index);
  notes.push_back({"learner, catching up: " + share + " entries", "learner: " + share, theme.text});
}

}  // namespace

const ReadView* shown_read(const MemberView& member) {
  for (const ReadView& read : member.reads) {
    if (read.phase != ReadView::Phase::NeedsIndex && !read.index.is_zero()) return &read;
  }
  return nullptr;
}

Words loss_in_brief(const MemberView& member, std::size_t drawn) {
  const bool is_overwritten = member.past.loss == lab::LogChange::Kind::Overwritten;
  return count_of_losses(member, drawn) + (!member.harm.lost.empty() ? Words(member.harm.how)
                                           : is_overwritten          ? cause_of_loss(member)
                                                                     : Words("lost"));
}

Words loss_in_words(const MemberView& member, std::size_t drawn) {
  return count_of_losses(member, drawn) + cause_of_loss(member);
}

Passing<LogNote> notes_of(const LogRow& row, const Theme& theme) {
  const MemberView& member = row.member;
  const LogPast& past = member.past;
  const raft::Index last = member.status.last_index;
  Passing<LogNote> notes;
  if (row.frame.player != raft::kNone) {
    const raft::NodeId first_other(row.frame.player == raft::NodeId(1) ? 2 : 1);
    const char* words = member.id == first_other ? "hidden: a server cannot see another's log" : "hidden";
    if (member.id != row.frame.player) notes.push_back({words, "hidden", theme.muted, Shown::Everywhere});
    return notes;
  }
  if (const Harm& harm = member.harm; !harm.lost.empty()) {
    const bool are_replaced = harm.lost.back().index <= last;
    return {{cause_of_loss(member), name_of_entry(harm.lost.front()) + " " + harm.how, theme.bad,
             Shown::InTab, std::span(harm.lost).first(are_replaced ? harm.lost.size() : 0)}};
  }
  if (member.snapshot_transfer) {
    notes.push_back(transfer_note(*member.snapshot_transfer, theme));
  } else if (last >= row.matrix.first && last > member.snapshot_index && row.matrix.x(last) < row.area.x) {
    notes.push_back({"← out of view: ends at index " + index_words(last), "← ends at " + index_words(last),
                     theme.muted, Shown::Everywhere});
  }
  const ReadView* read = shown_read(member);
  if (read != nullptr) notes.push_back(read_note(*read, member, theme));
  if (member.durable < last) notes.push_back({"written, not synced yet", "not synced", theme.warning});
  if (past.snapshot == lab::LogChange::Kind::Restored) {
    notes.push_back({"log replaced by the leader's snapshot", "log replaced", theme.good, Shown::OnDemand});
  } else if (past.snapshot) {
    notes.push_back({"compacted through " + index_words(member.snapshot_index), "compacted", theme.muted});
  }
  if (!past.ghosts.empty()) notes.push_back(loss_note(member, theme));
  const bool is_probed = row.progress != nullptr && row.progress->state == raft::ProgressState::Probe;
  if (!past.probes.empty() && !member.snapshot_transfer && !past.snapshot) {
    const Words retry = "retry from " + index_words(past.probes.front().next);
    notes.push_back({"rejected, " + retry, retry, is_probed ? theme.text : theme.muted});
  }
  if (!row.selection.guide.asked && member.harm.kept.is_zero()) add_conflict_note(row, theme, notes);
  if (read == nullptr && !row.selection.guide.basics() && row.frame.cluster != nullptr &&
      member.process != Process::Crashed && member.status.applied < member.status.hard_state.commit)
    notes.push_back(same_note("applied " + index_words(member.status.applied), theme.warning));
  add_membership_note(row, theme, notes);
  if (notes.empty() && (last < row.matrix.first || !member.known.last_index))
    notes.push_back(same_note(member.known.last_index ? "no entries" : "unknown", theme.muted,
                              member.known.last_index ? Shown::InTab : Shown::Everywhere));
  return notes;
}

}  // namespace raftarium::viz

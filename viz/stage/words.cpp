// The stage in words, for users who cannot see it: servers, clients, messages and links, each with its menu.

#include <algorithm>

#include "lab/telling/message_words.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/frame/message_words.h"
#include "viz/frame/summary.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr std::size_t kMaxSpoken = 20;  // messages, requests, and entries of each log
constexpr std::size_t kMaxSpokenWaiting = 100;

Words from_to(const Frame& frame, raft::NodeId from, raft::NodeId to) {
  return server_name(frame, from) + " to " + server_name(frame, to);
}

Words spoken(const Frame& frame, const Tally& tally) {
  Words words;
  for (const MemberView& member : frame.members) {
    if (member.id.value() < tally.yes.size() && tally.yes[static_cast<std::size_t>(member.id.value())])
      words += (words.empty() ? "; counted: " : ", ") + server_name(frame, member.id);
  }
  if (tally.old_voters.none()) return words;
  return words + "; old voters " + count_in_words(frame, tally, tally.old_voters) + "; new voters " +
         count_in_words(frame, tally, tally.voters);
}

Words spoken(const Frame& frame, const MemberView& member, const Callout& row) {
  return server_name(frame, member.id) + ": " + row.text + spoken(frame, row.tally);
}

Words spoken(const Frame& frame, const DecisionMark& mark) {
  Words words(mark.title);
  for (const auto& [name, value] : mark.fields) words += ", " + Words(name) + " " + value;
  if (!words.ends_with('.')) words += '.';
  words += Words(" ") + mark.gist.what + " " + mark.gist.why;
  for (const DecisionMark::Sentence& more : mark.side_effects) words += Words(" ") + more.what;
  if (*mark.timer != '\0') words += Words(" Its election ") + mark.timer + ".";
  if (mark.tally.voters.none()) return words;
  return words + " " + count_callout(mark.counted, mark.tally, Words(mark.tally_title)).text +
         spoken(frame, mark.tally);
}

}  // namespace

Words whole_member(const Frame& frame, const MemberView& member) {
  const raft::HardState& hard = member.status.hard_state;
  Words words = server_name(frame, member.id) + ": ";
  words += role_word(member, own_standing(frame.configuration, member));
  if (frame.shows_terms)
    words += member.known.term ? ", term " + digits(hard.term.value()) : Words(", term unknown");
  if (member.status.soft_state.role == raft::Role::Candidate && !member.status.votes_granted.empty() &&
      frame.player == raft::kNone)
    words += ", " + in_words(votes_for(frame, member)) + " votes";
  if (hard.vote != raft::kNone) words += ", voted for " + server_name(frame, hard.vote);
  if (!member.store.empty()) words += ", " + values_in_words(member);
  const Harm& harm = member.harm;
  for (const EntryView& entry : harm.lost)
    words += ". Entry " + digits(entry.index.value()) + " is committed, but " + harm.how + " here";
  if (!harm.value.empty())
    words += ". Its state differs from " + server_name(frame, harm.differs_from) + "'s: " + harm.value;
  if (!member.known.last_index) return words + ". Its log is unknown.";
  if (member.status.last_index.is_zero()) return words + ". Its log is empty.";
  const char* separator = ". Log: ";
  if (!member.snapshot_index.is_zero()) {
    words += ". Log: snapshot to " + digits(member.snapshot_index.value());
    separator = "; ";
  }
  const std::size_t count = member.entries.size();
  for (std::size_t i = count - std::min(count, kMaxSpoken); i < count; ++i) {
    const EntryView& entry = member.entries[i];
    words += separator + digits(entry.index.value()) + ": ";
    separator = "; ";
    words += entry.kind == EntryView::Kind::NoOp      ? "no-op"
             : entry.kind == EntryView::Kind::Initial ? "initial entry"
                                                      : entry.text.c_str();
    if (entry.shows_term) words += ", term " + digits(entry.term.value());
    if (entry.is_retry) words += ", retry";
    if (!entry.is_committed()) words += ", not committed";
    if (entry.index > member.durable) words += ", not on disk";
  }
  if (hard.commit.is_zero()) return words + ". Its commit index is 0.";
  return words + ". It knows entries up to " + digits(hard.commit.value()) + " as committed.";
}

void list_stage(const Stage& stage) {
  Ui& ui = stage.ui;
  if (!ui.reads()) return;
  const Frame& frame = stage.frame;
  Selection& selection = stage.selection;
  const Subject selected = selection.subject();
  // The focus on a thing selects it, as the arrow keys do in its `list`. Pressing it opens its menu.
  const auto is_wanted = [&](const Words& id, const Words& name, const char* list, bool is_selected) {
    const Item it = ui.unseen_item(id, name);
    ui.listed().current = is_selected && ui.has_focus(list);
    if (it.focused) ui.focus_on(list);
    if (it.clicked) selection.menu.wanted = true;
    return it.focused || it.clicked;
  };
  ui.read("At " + text::seconds(frame.time_us) + " s. " + summary_of(frame));
  if (frame.decision != nullptr && !frame.decision->title.empty())
    ui.read("Last step: " + spoken(frame, *frame.decision));
  if (stage.options.differing != nullptr)
    ui.read("Where A and B differ: " + spoken(frame, *stage.options.differing));
  for (const MemberView& member : frame.members) {
    if (is_wanted("member." + digits(member.id.value()), whole_member(frame, member), "stage.members",
                  selected.member == member.id))
      selection.select(member.id);
  }
  for (const MemberView& member : frame.members) {
    // An answer leaves out what its reader does not know yet.
    for (const Callout& row : selection.guide.is_answer()
                                  ? callouts_on_stage(stage, member)
                                  : callouts_of(frame, member, {.short_syncs = !ui.live()}))
      ui.read(spoken(frame, member, row));
  }
  for (std::size_t i = 0; i < frame.islands.size() && frame.islands.size() > 1; ++i)
    ui.read("Partition " + server_set(frame, frame.islands[i]) + ", " +
            label_of_region(frame, frame.islands[i]).title);
  const std::size_t asked = frame.requests.size();
  for (std::size_t i = asked - std::min(asked, kMaxSpoken); i < asked; ++i)
    ui.read(Words("Request ") + frame.requests[i].text + ": " + frame.requests[i].state +
            (frame.requests[i].stale ? ", stale" : ""));
  if (ui.unseen_item("network", "The network").clicked)
    selection.ask_for_menu(MenuPage::Acts, raft::kNone, stage.area.center());
  for (const WaitingStack& stack : stage.stacks) {
    const ClientMessageView* message = stack.client;
    if (message != nullptr &&
        ui.unseen_item((message->is_reply ? "reply." : "request_to.") + digits(message->server.value()),
                       name_of_client_message(frame, *message))
            .clicked)
      choose_client_message(stage, stack);
  }
  std::size_t spoken_messages = 0;
  for (const MessageView& view : frame.messages) {
    if (++spoken_messages > (view.waits ? kMaxSpokenWaiting : kMaxSpoken)) continue;
    const raft::Message& m = view.message;
    const Words name = "Message " + from_to(frame, m.from, m.to) + (view.doomed ? ", " : "") +
                       fate_in_words(view) + ": " + lab::voice_of(m) + " (" + label_of(frame, view) + ")";
    if (is_wanted("message." + digits(view.id), name, "stage.messages", selected.message == view.id))
      selection.select_message(view.id);
  }
  for (const LinkView& link : frame.links) {
    const LinkId which{link.from, link.to};
    const Words name = "Link " + from_to(frame, link.from, link.to);
    if (is_wanted(name, name + (link.cut ? ", cut" : ""), "stage.links", selected.link == which))
      selection.select_link(which);
  }
}

}  // namespace raftarium::viz

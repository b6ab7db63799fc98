// The inspector's sheet about a message: in flight with its actions, or after it has ended.

#include <cctype>

#include "lab/telling/message_words.h"
#include "viz/actions/offers.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/frame/message_words.h"
#include "viz/panels/inspector/sheet.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

// The paper's name for a message's index. Null if messages of this type have none.
const char* index_label(raft::MessageType type, bool rejects) {
  using Type = raft::MessageType;
  if (type == Type::MsgApp) return "prevLogIndex";
  if (type == Type::MsgVote || type == Type::MsgPreVote) return "lastLogIndex";
  if (type == Type::MsgAppResp) return rejects ? "Rejected index" : "Matches through";
  return type == Type::MsgReadIndexResp ? "Read index" : nullptr;
}

const char* sender_label(raft::MessageType type) {
  using Type = raft::MessageType;
  if (type == Type::MsgApp || type == Type::MsgSnap) return "leaderId";
  return type == Type::MsgVote ? "candidateId" : nullptr;
}

// For a message in flight and a traced one alike.
template <class Message>
void draw_message_head(const Frame& frame, const Message& m, bool has_entries, const char* fate,
                       Rgb fate_color, Sheet& sheet) {
  Ui& ui = sheet.ui;
  const Theme& theme = ui.theme();
  const Pen title = ui.semibold(type::kTitle, theme.text);
  const Pen etcd = ui.mono(type::kSmall, theme.muted);
  const Rect area = sheet.area;
  draw_text(ui.list(), title, {area.x, sheet.y + 20}, lab::paper_name(m.type));
  sheet.y += 36;
  const Words second = Words("etcd: ") + raft::describe(m.type);
  draw_text(ui.list(), etcd, {area.x, sheet.y + 6}, second);
  draw_text(ui.list(), ui.medium(type::kSmall, fate_color), {area.right(), sheet.y + 6}, fate,
            Align::Right);
  sheet.y += 22;
  // The message in plain words, on a card in the colour of its term.
  const Rgb color = m.term.is_zero() ? theme.muted : term_color(theme, m.term);
  const Pen way = ui.semibold(type::kBody, theme.text);
  const Pen says = ui.regular(type::kBody, theme.text);
  raft::Message alike;  // a traced message has only the number of its entries
  alike.type = m.type;
  alike.reject = m.reject;
  alike.heartbeat = m.heartbeat;
  if (has_entries) alike.entries = std::vector<raft::Entry>(1);
  Words words = lab::voice_of(alike);
  if (const Words name = Words(lab::paper_name(m.type)) + ": ";
      words.starts_with(name)) {  // the title has it
    words.erase(0, name.size());
    words[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(words[0])));
  }
  const Rect card{area.x, sheet.y, area.w, wrapped_height(says, area.w - 24, words) + 40};
  fill(ui.list(), card, ink(color, 0.12F), kCorner);
  outline(ui.list(), card, ink(color), kCorner);
  draw_text(ui.list(), way, card.min() + Vec2{12, 18},
            fitted_in_middle(way, link_name(frame, m.from, m.to), area.w - 24));
  draw_wrapped(ui.list(), says, card.min() + Vec2{12, 30}, area.w - 24, words);
  sheet.y = card.bottom() + 8;
  if (!m.term.is_zero()) sheet.pair("term", digits(m.term.value()), color);
  if (const char* label = sender_label(m.type)) sheet.pair(label, server_name(frame, m.from));
  if (const char* label = index_label(m.type, m.reject)) sheet.pair(label, digits(m.index.value()));
}

void draw_result(raft::MessageType type, bool rejects, const Words& more, Sheet& sheet) {
  using Type = raft::MessageType;
  const Rgb color = rejects ? sheet.ui.theme().warning : sheet.ui.theme().good;
  if (type == Type::MsgAppResp) sheet.pair("success", rejects ? "false" + more : "true", color);
  if (type == Type::MsgVoteResp || type == Type::MsgPreVoteResp)
    sheet.pair("voteGranted", rejects ? "false" : "true", color);
}

}  // namespace

void draw_message_sheet(const MessageView& view, const Asked& asked, Ui& ui, Sheet& sheet) {
  using Type = raft::MessageType;
  const raft::Message& m = view.message;
  draw_message_head(asked.frame, m, !m.entries.empty(),
                    view.can_be_saved ? "link is cut"
                    : view.doomed     ? fate_in_words(view)
                                      : "in flight",
                    view.doomed ? ui.theme().bad : ui.theme().muted, sheet);
  if (m.type == Type::MsgApp) sheet.pair("prevLogTerm", digits(m.log_term.value()));
  if (m.type == Type::MsgVote || m.type == Type::MsgPreVote)
    sheet.pair("lastLogTerm", digits(m.log_term.value()));
  if (m.type == Type::MsgApp) {
    Words entries = m.entries.empty() ? "none" : "index " + digits(m.entries.front().index.value());
    if (m.entries.size() > 1) entries += " to " + digits(m.entries.back().index.value());
    sheet.pair("entries", entries);
  }
  if (m.type == Type::MsgApp || m.type == Type::MsgHeartbeat)
    sheet.pair("leaderCommit", digits(m.commit.value()));
  if (m.snapshot != nullptr) {
    sheet.pair("lastIncludedIndex", digits(m.snapshot->index.value()));
    sheet.pair("lastIncludedTerm", digits(m.snapshot->term.value()));
  }
  if (view.parts > 1) sheet.pair("Part", digits(view.part) + " of " + digits(view.parts));
  const bool has_hint = asked.frame.cluster &&
                        asked.frame.cluster->uses(raft::DialectOption::FastBacktracking) &&
                        !m.index.is_zero();
  draw_result(m.type, m.reject, has_hint ? ", retry from " + digits(m.reject_hint.value() + 1) : Words(),
              sheet);
  sheet.pair("Sent", text::seconds(view.sent_us) + " s");
  sheet.pair(view.can_be_saved ? "Lost if still cut at"
             : view.doomed     ? "Lost at"
                               : "Arrives",
             text::seconds(view.deliver_us) + " s");
  sheet.offers(message_offers(asked.frame, view), asked);
}

void draw_traced_sheet(const Frame& frame, const lab::TracedMessage& m, Ui& ui, Sheet& sheet) {
  draw_message_head(frame, m, m.entries > 0, m.lost ? "lost" : "delivered",
                    m.lost ? ui.theme().bad : ui.theme().muted, sheet);
  if (m.entries > 0) sheet.pair("entries", digits(m.entries));
  draw_result(m.type, m.reject, "", sheet);
  sheet.pair("Sent", text::seconds(m.sent_us) + " s");
  if (m.ended_us < 0) return;
  sheet.pair(m.lost ? "Lost" : "Arrived",
             text::seconds(m.ended_us) + " s, after " + text::duration(m.ended_us - m.sent_us));
}

}  // namespace raftarium::viz

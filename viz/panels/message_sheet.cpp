// The inspector's sheet about a message: in flight with its acts, or after it has ended.

#include "viz/actions/offers.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/frame/message_words.h"
#include "viz/panels/panels.h"
#include "viz/panels/sheet.h"

namespace raftarium::viz {

void draw_message_sheet(const MessageView& view, const Asked& asked, Ui& ui, Sheet& sheet) {
  const Theme& theme = ui.theme();
  const raft::Message& m = view.message;
  const Rgb color = m.term.is_zero() ? theme.muted : term_color(theme, m.term);
  sheet.head(link_name(asked.frame, m.from, m.to), raft::describe(m.type),
             view.doomed ? "will be lost" : "", color);
  sheet.pair("says", words_of_message(m.type, m.reject, !m.entries.empty()));
  sheet.pair("term", digits(m.term.value()), color);
  sheet.pair("sent", text::seconds(view.sent_us) + " s");
  sheet.pair(view.doomed ? "is lost" : "arrives", text::seconds(view.deliver_us) + " s");
  sheet.pair("index / log term", digits(m.index.value()) + " / " + digits(m.log_term.value()));
  sheet.pair("commit", digits(m.commit.value()));
  if (!m.entries.empty()) {
    sheet.pair("entries",
               digits(m.entries.front().index.value()) + " … " + digits(m.entries.back().index.value()));
  }
  if (raft::is_response(m.type)) {
    sheet.pair("answer", m.reject ? "refused, hint " + digits(m.reject_hint.value()) : Words("accepted"),
               m.reject ? theme.warning : theme.good);
  }
  sheet.offers(message_offers(view), asked);
}

// For a message that has arrived or was lost.
void draw_traced_sheet(const Frame& frame, const lab::TracedMessage& m, Ui& ui, Sheet& sheet) {
  const Theme& theme = ui.theme();
  const Rgb color = m.term.is_zero() ? theme.muted : term_color(theme, m.term);
  sheet.head(link_name(frame, m.from, m.to), raft::describe(m.type), m.lost ? "was lost" : "has arrived",
             color);
  sheet.pair("said", words_of_message(m.type, m.reject, m.entries > 0));
  sheet.pair("term", digits(m.term.value()), color);
  sheet.pair("sent", text::seconds(m.sent_us) + " s");
  if (m.ended_us >= 0) {
    sheet.pair(m.lost ? "lost" : "arrived",
               text::seconds(m.ended_us) + " s, after " + text::duration(m.ended_us - m.sent_us));
  }
  sheet.pair("index", digits(m.index.value()));
  if (m.entries > 0) sheet.pair("entries", digits(m.entries));
  if (raft::is_response(m.type)) {
    sheet.pair("answer", m.reject ? "refused" : "accepted", m.reject ? theme.warning : theme.good);
  }
}

}  // namespace raftarium::viz

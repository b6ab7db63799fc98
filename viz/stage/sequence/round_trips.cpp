// Counts the round trips of each exchange in the sequence diagram. An exchange is everything that follows, message by
// message, from one step that no message between servers has caused.

#include <algorithm>
#include <map>

#include "viz/stage/sequence/diagram.h"

namespace raftarium::viz {

std::vector<Exchange> exchanges_in(const std::vector<lab::TracedMessage>& trace) {
  struct Arrival {
    std::size_t exchange = 0;
    int round_trips = 0;
  };
  std::vector<Exchange> all;
  std::map<std::uint64_t, Arrival> by_event;
  for (const lab::TracedMessage& message : trace) {
    const auto [cause, is_new] = by_event.try_emplace(message.sent_event, Arrival{all.size()});
    if (is_new) all.push_back({{message.from, message.sent_event, message.sent_us}});
    if (message.ended_us < 0 || message.lost) continue;
    const bool is_reply = raft::is_response(message.type);
    const Arrival arrival{cause->second.exchange, cause->second.round_trips + (is_reply ? 1 : 0)};
    by_event.try_emplace(message.ended_event, arrival);
    Exchange& exchange = all[arrival.exchange];
    exchange.is_routine = exchange.is_routine && is_heartbeat(message) && !message.reject;
    exchange.round_trips = std::max(exchange.round_trips, arrival.round_trips);
    if (is_reply && message.ended_event > exchange.until.event)
      exchange.until = {message.to, message.ended_event, message.ended_us};
  }
  std::erase_if(all, [](const Exchange& one) { return one.round_trips == 0 || one.is_routine; });
  return all;
}

void draw_round_trips(const Diagram& d, Ui& ui, float y) {
  struct CountedExchanges {
    std::uint64_t version = 0;
    std::vector<Exchange> all;
  };
  auto& counted = ui.kept<CountedExchanges>();
  if (counted.version != d.frame.version) counted = {d.frame.version, exchanges_in(d.frame.trace)};
  const Pen pen = ui.regular(type::kSmall, ui.theme().muted);
  float free_from = -1e6F;
  int drawn = 0;
  for (const Exchange& one : counted.all) {
    const float from = d.x(one.from.time_us, one.from.event);
    const float to = d.x(one.until.time_us, one.until.event);
    if (from < free_from || to < d.plot.x + 60 || from > d.plot.right() - 60 || to - from < 24) continue;
    const Words words = digits(one.round_trips) + (one.round_trips == 1 ? " round trip" : " round trips");
    const float half = text_width(pen, words) / 2;
    const float middle = (std::max(from, d.plot.x) + std::min(to, d.plot.right())) / 2;
    if (middle - half < std::max(free_from, d.plot.x) || middle + half > d.plot.right()) continue;
    for (const Vec2 point : {Vec2{from, y - 6}, {from, y}, {to, y}, {to, y - 6}})
      ui.list()->PathLineTo(im(point));
    stroke_path(ui.list(), pen.color, 1);
    draw_text(ui.list(), pen, {middle, y + 10}, words, Align::Center);
    ui.region("sequence.round_trips." + digits(++drawn), {middle - half - 2, y + 2, 2 * half + 4, 16});
    free_from = std::max(to, middle + half + 8);
  }
}

}  // namespace raftarium::viz

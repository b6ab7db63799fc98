#include "viz/app/document/view_json.h"

#include <string_view>

#include "json/json_writer.h"
#include "viz/actions/answer_card.h"
#include "viz/actions/link_view.h"
#include "viz/frame/find.h"

namespace raftarium::viz {

std::string view_json(const Workbench& bench, const Appearance& appearance, const Pacer& pacer,
                      const Ui& ui, bool settled) {
  const Chrome& chrome = bench.chrome();
  const Frame& frame = bench.source().last_frame();
  const Selection& selection = bench.screen().selection();
  const Playback& playback = bench.screen().playback();
  json::JsonWriter json;
  json.open('{').field("playing", playback.playing());
  json.field("speed", speed_name(playback.speed()));
  json.field("scenario", std::string_view(chrome.scenario)).field("dark", appearance.theme().dark);
  json.field("reduced_motion", appearance.reduced_motion());
  json.field("selected", selection.member.value()).field("message", selection.message);
  json.field("focus", std::string_view(ui.focus())).field("tab", dock_tab(selection.tab).name);
  json.field("side", selection.violation ? "safety" : dock_tab(selection.side).name);
  json.field("breakpoints", chrome.breakpoints & ~kStopAtMoment);
  json.field("stops_at_moments", (chrome.breakpoints & kStopAtMoment) != 0);
  json.field("slow_motion", chrome.slow_motion);
  json.field("lingers", playback.lingers()).field("cutting", selection.stage.cutting);
  json.field("filter", std::string_view(selection.palette.filter));
  json.field("answer", selection.answer != nullptr ? std::string_view(selection.answer->answer->id) : "");
  json.field("search", std::string_view(selection.gallery.filter));
  json.key("link").open('[').value(selection.link.from.value()).value(selection.link.to.value()).close(']');
  json.field("record", std::string_view(selection.dock.record))
      .field("arranging", selection.stage.arranging);
  json.field("request", selection.request.value_or(0));
  json.field("story_line", selection.story.line.value_or(frame.story.size()));
  json.field("entry", selection.entry.value_or(raft::Index()).value());
  json.field("stage", arrangement_name(selection.stage));
  json.field("zoom", selection.stage.zoom).field("settled", settled);
  json.field("dock_open", selection.dock.is_shown);
  json.field("dock_high", selection.dock.high).field("presenting", selection.presenting);
  json.field("blank", selection.blank).field("pointed", selection.pointed.value_or(raft::kNone).value());
  json.field("pointed_entry", selection.pointed_entry.value_or(raft::Index()).value());
  json.field("drawn", pacer.is_drawn(frame.version)).field("rules", selection.story.names_rules);
  json.field("span_us", selection.sequence.span_us).field("from_us", selection.sequence.from_us);
  json.key("led_to")
      .value(selection.sequence.causes.past)
      .key("follow")
      .value(selection.sequence.causes.future);
  json.key("pan").open('[').value(selection.stage.pan.x).value(selection.stage.pan.y).close(']');
  json.field("view", view_info(chrome.view).name).field("compares", chrome.view == View::Compare);
  json.field("experiment", chrome.view == View::Measure).field("table", chrome.view == View::Logs);
  json.field("can_undo", chrome.can_undo)
      .field("can_redo", chrome.can_redo)
      .field("run", bench.shows_preview());
  json.field("other_run", !chrome.other_run ? "" : chrome.other_run->is_a ? "A" : "B");
  if (chrome.comparison) {
    const lab::BranchComparison& what = chrome.comparison->what;
    json.key("comparison").open('{').field("a", chrome.comparison->a).field("b", chrome.comparison->b);
    json.field("diverge", what.diverge).field("event", what.event).field("time_us", what.time_us);
    json.field("told_a", std::string_view(what.told_a)).field("told_b", std::string_view(what.told_b));
    json.field("time_a_us", what.time_a_us).field("time_b_us", what.time_b_us);
    json.field("entries", what.entries.size()).close('}');
  }
  if (chrome.card) {
    json.key("card").open('{').field("title", std::string_view(chrome.card->title));
    json.field("button", std::string_view(chrome.card->button));
    json.field("line", std::string_view(chrome.card->line));
    json.field("verdict", std::string_view(chrome.card->verdict));
    json.field("part_of", std::string_view(chrome.card->part_of));
    json.field("finding", std::string_view(chrome.card->finding));
    json.field("progress", std::string_view(chrome.card->progress)).close('}');
  }
  if (selection.form) {
    json.key("form").open('{');
    for (const FormField& field : selection.form->fields)
      json.field(field.name, std::string_view(field.text));
    json.close('}');
  }
  json.field("clients", std::string_view(words_of_clients(frame)));
  json.field("popup", ui.popup_is_open()).field("notice", std::string_view(chrome.notice));
  json.field("pictures", pacer.pictures()).close('}');
  return json.text();
}

}  // namespace raftarium::viz

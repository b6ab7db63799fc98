// Prints the course and the worksheet as JSON, with a picture of each step. It runs under node while the site is built
// (answers/pages.mjs): node raftarium-answers.js WORKSHEET.md

#include <cstdio>
#include <string>
#include <vector>

#include "base/check.h"
#include "classroom/answers/answer_moves.h"
#include "classroom/answers/answer_position.h"
#include "classroom/answers/answer_run.h"
#include "classroom/answers/answers.h"
#include "classroom/answers/handbook.h"
#include "classroom/catalog/course.h"
#include "json/given_file.h"
#include "json/json_writer.h"
#include "lab/scenario/link.h"
#include "lab/telling/rulebook.h"
#include "viz/actions/library.h"
#include "viz/figure/figure_step.h"
#include "viz/video/answer_video.h"
#include "viz/video/camera.h"

namespace raftarium::web {
namespace {

using json::JsonWriter;

void write_texts(JsonWriter& json, const char* key, const std::vector<std::string>& texts) {
  json.key(key).open('[');
  for (const std::string& text : texts) json.value(text);
  json.close(']');
}

void write_paragraphs(JsonWriter& json, const std::vector<lab::Paragraph>& paragraphs) {
  json.key("text").open('[');
  for (const lab::Paragraph& paragraph : paragraphs) {
    json.open('{')
        .field("list", !paragraph.item    ? ""
                       : paragraph.number ? "ol"
                                          : "ul")
        .field("continues", paragraph.continues)
        .field("quoted", paragraph.quoted)
        .key("phrases")
        .open('[');
    for (const lab::Phrase& phrase : paragraph.phrases) {
      using Face = lab::Phrase::Face;
      json.open('{').field("text", phrase.text).field("url", phrase.url);
      json.field("tag", phrase.face == Face::Strong ? "strong"
                        : phrase.face == Face::Code ? "code"
                                                    : "")
          .close('}');
    }
    json.close(']').close('}');
  }
  json.close(']');
}

// An SVG needs no pixels, so textures are only acknowledged.
void accept_textures(ImDrawData& /*data*/, viz::Rgb /*ground*/, viz::Pixels* /*pixels*/) {
  for (ImTextureData* texture : ImGui::GetPlatformIO().Textures) {
    const bool ends =
        texture->Status == ImTextureStatus_WantDestroy || texture->Status == ImTextureStatus_Destroyed;
    texture->SetTexID(ends ? ImTextureID_Invalid : 1);
    texture->SetStatus(ends ? ImTextureStatus_Destroyed : ImTextureStatus_OK);
  }
}

// With the layout of a phone, three pictures in a row can still be read on paper.
viz::Camera camera_for(viz::AnswerVideo video) {
  static const viz::Fonts kFonts = viz::load_fonts();
  const int servers =
      static_cast<int>(video.run.at_step(video.run.ends.size() - 1).world().members().size());
  const int stage = video.spec->has_rows ? 230 + 64 * servers : servers > 3 ? 520 : 480;
  viz::CaptureOptions capture;
  capture.width = 420;
  capture.height = video.spec->shows.empty() ? stage : stage * 3 / 2;
  capture.dark = false;
  for (std::size_t step = 0; step < video.run.ends.size(); ++step) video.add_image(step);
  capture.answer = std::make_shared<const viz::AnswerVideo>(std::move(video));
  return {kFonts, capture.answer->run.scenario, capture, accept_textures};
}

// A round opens before its first step.
constexpr int kOpeningStep = -1;

void write_stop(JsonWriter& json, classroom::AnswerStop stop) {
  json.open('[').value(stop.variant).value(stop.step).close(']');
}

void write_opening_stop(JsonWriter& json, const lab::AnswerRunSpec& spec) {
  json.open('[').value(spec.usual).value(kOpeningStep).close(']');
}

void write_next(JsonWriter& json, const classroom::NextMove& move) {
  using Kind = classroom::NextMove::Kind;
  const char* kind = move.kind == Kind::Play ? "play" : move.kind == Kind::Choose ? "choose" : "finish";
  json.key("next").open('{').field("kind", kind).field("label", move.label).field("cue", move.cue);
  if (move.kind == Kind::Play) write_stop(json.key("to"), move.to);
  json.close('}');
}

void write_back(JsonWriter& json, const lab::AnswerRunSpec& spec, classroom::AnswerStop at) {
  if (const auto before = classroom::stop_before(spec, at)) return write_stop(json.key("back"), *before);
  if (spec.is_round()) write_opening_stop(json.key("back"), spec);
}

// For each number of steps seen, the stop to which each position of the control leads.
void write_choices(JsonWriter& json, const lab::AnswerRunSpec& spec, std::size_t variant) {
  json.key("choices").open('[');
  for (std::size_t seen = 0; seen <= spec.variants[variant].steps.size(); ++seen) {
    json.open('[');
    for (std::size_t chosen = 0; chosen < spec.variants.size(); ++chosen)
      write_stop(json, classroom::stop_after_choosing(spec, {variant, seen}, chosen));
    json.close(']');
  }
  json.close(']');
}

// The stage before anything happens is a step without length or marks.
void write_opening(JsonWriter& json, lab::AnswerRunSpec spec, classroom::AnswerRun run) {
  lab::AnswerStep& step = spec.variants[spec.usual].steps.front() = {};
  step.shows_decision = false;
  run.ends.front() = {run.from_us};
  json.key("opening").open('{').field("says", "").field("link", "");
  json.field("query", viz::figure_step_query(spec, spec.usual, run, 0));
  write_next(json, {classroom::NextMove::Kind::Play, {spec.usual, 0}, "Watch"});
  json.close('}');
}

// An option gets two pictures at most: its last step, and the last decision before it (or else its first step).
bool has_picture(const lab::AnswerRunSpec& spec, std::size_t number, std::size_t step) {
  const lab::AnswerVariant& variant = spec.variants[number];
  if (!spec.has_choice || number == spec.usual) return step >= variant.shared;
  std::size_t deciding = variant.shared;
  for (std::size_t i = variant.shared; i + 1 < variant.steps.size(); ++i) {
    if (variant.steps[i].until.server != raft::kNone) deciding = i;
  }
  return step == deciding || step + 1 == variant.steps.size();
}

void write_protocol(JsonWriter& json, const char* key, const lab::Protocol& protocol) {
  json.key(key).open('[');
  for (const lab::ProtocolLine& line : protocol) {
    json.open('{').field("role", lab::kProtocolRoles.at(line.role)).field("says", line.says);
    json.field("id", line.id).field("round", line.round).close('}');
  }
  json.close(']');
}

void write_variant(JsonWriter& json, const lab::Answer& answer, std::size_t number,
                   classroom::AnswerRun run) {
  const lab::AnswerRunSpec& spec = *answer.run;
  const lab::AnswerVariant& variant = spec.variants[number];
  run.scenario.moments.clear();  // the page has their sentences
  const auto link = lab::to_link(run.scenario);
  CHECK(link.ok(), answer.id, ": ", link.error().message);
  viz::Camera camera = camera_for({std::make_shared<const lab::AnswerRunSpec>(spec), number, run});
  json.open('{').field("name", variant.name).field("shared", variant.shared).field("harms", variant.harms);
  json.field("is_sequel", variant.is_sequel).field("verdict", variant.verdict);
  if (!variant.first_answer.empty())
    json.field("first", variant.first_answer).field("second", variant.second_answer);
  write_stop(json.key("replay"), classroom::first_stop(spec, number));
  write_choices(json, spec, number);
  if (spec.is_round() && number == spec.usual) write_opening(json, spec, run);
  json.field("scenario", "#s=" + *link);
  json.field("width", camera.pixel_width()).field("height", camera.pixel_height()).key("steps").open('[');
  for (std::size_t step = 0; step < variant.steps.size(); ++step) {
    json.open('{').field("says", variant.steps[step].says);
    json.field("query", viz::figure_step_query(spec, number, run, step));
    json.field("link", classroom::to_link(answer, {number, step}));
    write_next(json, classroom::move_after(spec, {number, step}));
    write_back(json, spec, {number, step});
    json.field("svg", has_picture(spec, number, step) ? camera.svg(static_cast<int>(step)) : "").close('}');
  }
  json.close(']').close('}');
}

void write_round(JsonWriter& json, const lab::AnswerRunSpec& spec, const std::string& place) {
  const lab::AnswerVariant* right = spec.right_option();
  const lab::Protocol added = lab::with_lines({}, right ? right->adds : lab::Protocol());
  json.key("round").open('{').field("place", place);
  if (right) json.field("right", right->name);
  if (spec.puzzle && !spec.puzzle->is_open()) json.field("task", spec.puzzle->task);
  write_protocol(json, "before", spec.protocol);
  write_protocol(json, "added", added);
  write_protocol(json, "after", lab::with_lines(spec.protocol, added));
  json.close('}');
}

void write_items(JsonWriter& json, const char* key, const std::vector<classroom::CourseItem>& items) {
  using Kind = classroom::CourseItem::Kind;
  const std::vector<viz::ScenarioInfo> library = viz::library();
  json.key(key).open('[');
  for (const classroom::CourseItem& item : items) {
    const char* kind = item.kind == Kind::Answer   ? "answer"
                       : item.kind == Kind::Lesson ? "lesson"
                                                   : "exercise";
    json.open('{').field("kind", kind).field("name", item.name).field("key", item.key());
    for (const viz::ScenarioInfo& info : library) {
      if (info.is_task() && info.name == item.key()) json.field("title", info.title);
    }
    json.close('}');
  }
  json.close(']');
}

void write_answer(JsonWriter& json, const lab::Chapter& chapter, const lab::Answer& answer) {
  json.open('{').field("id", answer.id).field("question", answer.question).field("lead", answer.lead);
  json.field("source", answer.source)
      .field("code", answer.code)
      .field("former_chapter", answer.former_chapter);
  write_texts(json, "former_ids", answer.former_ids);
  write_texts(json, "related", answer.related);
  write_paragraphs(json, answer.text);
  const auto rule = lab::rule_named(answer.rule);
  std::string says = rule ? lab::rule_text(*rule).says : "";
  if (answer.run) {
    const lab::AnswerRunSpec& spec = *answer.run;
    if (spec.is_round()) write_round(json, spec, classroom::place_of_round(chapter, answer));
    json.key("run").open('{').field("control", spec.control).field("has_slider", spec.has_slider);
    if (!spec.second_question.empty()) json.field("second", spec.second_question);
    json.field("has_choice", spec.has_choice).field("usual", spec.usual).key("start");
    spec.is_round() ? write_opening_stop(json, spec) : write_stop(json, {spec.usual, 0});
    json.key("variants").open('[');
    for (std::size_t variant = 0; variant < spec.variants.size(); ++variant) {
      const auto run = classroom::run_of(answer, variant);
      CHECK(run.ok(), answer.id, ": ", run.error().message);
      write_variant(json, answer, variant, *run);
      if (rule && variant == spec.usual) says = lab::rule_in_force(*rule, run->scenario.cluster).says;
    }
    json.close(']').close('}');
  }
  json.field("rule", says).close('}');
}

void write_chapter(JsonWriter& json, const lab::Chapter& chapter) {
  json.open('{').field("name", chapter.name).field("title", chapter.title);
  json.field("is_in_handbook", classroom::is_in_handbook(chapter));
  write_paragraphs(json, chapter.introduction);
  write_items(json, "items", classroom::items_of(chapter));
  json.key("answers").open('[');
  for (const lab::Answer& answer : chapter.answers) write_answer(json, chapter, answer);
  json.close(']').close('}');
}

std::string course_as_json(const std::string& worksheet_file) {
  const auto markdown = json::read_given_file(worksheet_file);
  const auto worksheet = markdown ? lab::parse_chapter(worksheet_file, *markdown) : markdown.error();
  CHECK(worksheet.ok(), worksheet.error().message);
  JsonWriter json;
  json.open('{').key("chapters").open('[');
  for (const lab::Chapter& chapter : classroom::chapters()) write_chapter(json, chapter);
  json.close(']').key("worksheet");
  write_chapter(json, *worksheet);
  write_chapter(json.key("story"), classroom::invent_raft());
  write_items(json, "first_path", classroom::first_path());
  return json.close('}').take();
}

}  // namespace
}  // namespace raftarium::web

int main(int argc, char** argv) {
  CHECK(argc == 2, "expected the worksheet's file");
  ImGui::CreateContext();
  ImGui::GetIO().BackendFlags |=
      ImGuiBackendFlags_RendererHasTextures | ImGuiBackendFlags_RendererHasVtxOffset;
  return std::puts(raftarium::web::course_as_json(argv[1]).c_str()) < 0 ? 1 : 0;
}

#include "classroom/answers/chapter.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "classroom/lessons/lesson_fields.h"
#include "classroom/lessons/lesson_text.h"
#include "json/given_text.h"
#include "lab/scenario/scenario_parts.h"

namespace raftarium::lab {
namespace {

constexpr std::size_t kMaxAnswerName = 60;
constexpr std::size_t kMaxAnswerList = 50;
constexpr sim::TimeUs kUsualWaitUs = 100'000;  // after a move

// Also tells the line of a value, for mistakes that only show when the run is played.
class BlockReader : public json::FieldReader {
 public:
  BlockReader(const json::JsonText& block, std::string_view source)
      : FieldReader(block), block_(block), source_(source) {}

  // Any servers, by the names of the scenario that is being read about. The check knows which ones exist.
  const Servers& servers() const { return servers_; }
  void use_names_of(const Scenario& scenario) { servers_.names = scenario.cluster.names; }

  std::uint32_t line_of(const std::string& path) const {
    const std::string_view before = source_.substr(0, block_.value_at(path));
    return static_cast<std::uint32_t>(1 + std::ranges::count(before, '\n'));
  }

 private:
  const json::JsonText& block_;
  std::string_view source_;
  Servers servers_{sim::kMaxMembers};
};

AnswerStep read_answer_step(BlockReader& reader, const json::Json& one, const std::string& path) {
  AnswerStep step;
  if (!reader.is_object(one, path, {"until", "server", "rule", "taken", "say", "says", "check", "point"}))
    return step;
  step.line = reader.line_of(path);
  const bool decides = one.contains("server");
  if (decides)
    step.until.server = read_member(reader, one["server"], path + ".server", reader.servers(), {});
  step.until.rule = reader.text(one, path, "rule", kMaxAnswerName, decides);
  step.until.taken = reader.truth(one, path, "taken");
  if (!decides && (step.until.taken || !step.until.rule.empty()))
    reader.complain(path, R"(expected "server" too)");
  step.until.holds = read_predicate(reader, one, path, "until", !decides, reader.servers());
  step.says = read_sentence(reader, one, path, "say");
  step.holds = read_predicate(reader, one, path, "check", true, reader.servers());
  step.shows_decision = decides || !one.contains("point");
  for (const std::string& word : read_words(reader, one, "point", kMaxAnswerList)) {
    if (word == "decision") {
      step.shows_decision = true;
    } else if (word == "timer") {
      step.shows_decision = step.shows_timer = true;
    } else if (const auto detail = std::ranges::find(kStageDetailNames, word);
               detail != kStageDetailNames.end()) {
      step.details.add(static_cast<StageDetail>(detail - kStageDetailNames.begin()));
    } else if (const auto point = parse_step_point(word, reader.servers())) {
      step.points.push_back(*point);
    } else {
      reader.complain(
          path + ".point",
          base::text("expected S2, S2[3], S2[3-5], S2.value, S2>S1, decision, timer or a detail, got \"",
                     word, '"'));
    }
  }
  return step;
}

void add_answer_steps(BlockReader& reader, const json::Json& object, const std::string& path,
                      std::vector<AnswerStep>& steps) {
  const json::Json* list = reader.array(object, path, "steps", kMaxAnswerSteps - steps.size());
  if (list == nullptr || list->empty()) return reader.complain(path, R"(expected a list of "steps")");
  const std::string field = path.empty() ? "steps" : path + ".steps";
  for (std::size_t i = 0; i < list->size(); ++i)
    steps.push_back(read_answer_step(reader, (*list)[i], json::FieldReader::item(field, i)));
}

std::vector<sim::Command> read_answer_actions(BlockReader& reader, const json::Json& object,
                                              const std::string& path) {
  std::vector<sim::Command> commands;
  const json::Json* list = reader.array(object, path, "do", kMaxAnswerList);
  const std::string field = path.empty() ? "do" : path + ".do";
  for (std::size_t i = 0; list != nullptr && i < list->size(); ++i) {
    if (const auto command =
            read_untimed(reader, (*list)[i], json::FieldReader::item(field, i), reader.servers()))
      commands.push_back(*command);
  }
  return commands;
}

HiddenParts read_hidden_parts(BlockReader& reader, const json::Json& object, const std::string& path) {
  HiddenParts hidden;
  const json::Json* list = reader.array(object, path, "hide", 3);
  const std::string field = json::FieldReader::join(path, "hide");
  for (std::size_t i = 0; list != nullptr && i < list->size(); ++i) {
    if (const auto which =
            reader.choice((*list)[i], json::FieldReader::item(field, i), {"terms", "timers", "votes"}))
      (*which == 0 ? hidden.terms : *which == 1 ? hidden.timers : hidden.votes) = true;
  }
  return hidden;
}

Protocol read_protocol_lines(BlockReader& reader, const json::Json& object, const std::string& path,
                             const std::string& round) {
  constexpr std::size_t kMaxLine = 120;
  Protocol lines;
  const json::Json* list = reader.array(object, path, "adds", kMaxAnswerSteps);
  for (std::size_t i = 0; list != nullptr && i < list->size(); ++i) {
    const json::Json& one = (*list)[i];
    const std::string place = json::FieldReader::item(json::FieldReader::join(path, "adds"), i);
    if (!reader.is_object(one, place, {"id", "for", "say"})) continue;
    const auto role = reader.choice(one.contains("for") ? one["for"] : json::Json(), place + ".for",
                                    json::Words(kProtocolRoles.begin(), kProtocolRoles.end()));
    lines.push_back({reader.text(one, place, "id", kMaxAnswerName, true), role.value_or(0),
                     reader.text(one, place, "say", kMaxLine, true), round});
  }
  return lines;
}

AnswerVariant read_answer_variant(BlockReader& reader, const json::Json& one, const std::string& path,
                                  const AnswerVariant& usual) {
  AnswerVariant variant{
      "off", reader.text(one, path, "set", kMaxWords, !one.contains("do") && !one.contains("scenario"))};
  variant.from_us = usual.from_us;
  variant.hidden = usual.hidden;
  variant.acts = one.contains("do") ? read_answer_actions(reader, one, path) : usual.acts;
  variant.shared =
      static_cast<std::size_t>(reader.integer(one, path, "same", 0, kMaxAnswerSteps - 1).value_or(0));
  if (variant.shared > usual.steps.size())
    reader.complain(path + ".same", "expected at most the number of steps");
  variant.harms = reader.truth(one, path, "harm").value_or(false);
  variant.steps = usual.steps;
  variant.steps.resize(variant.shared);
  add_answer_steps(reader, one, path, variant.steps);
  return variant;
}

void read_answer_slider(BlockReader& reader, const json::Json& slider, AnswerRunSpec& run) {
  constexpr std::size_t kMaxPositions = 5;
  const AnswerVariant usual = std::exchange(run.variants, {}).front();
  run.has_slider = true;
  std::size_t unchanged = 0;
  const json::Json* positions = reader.array(slider, "slider", "positions", kMaxPositions);
  for (std::size_t i = 0; positions != nullptr && i < positions->size(); ++i) {
    const json::Json& one = (*positions)[i];
    const std::string path = json::FieldReader::item("slider.positions", i);
    if (!reader.is_object(one, path, {"value", "set", "do", "same", "harm", "steps"})) continue;
    const bool is_usual = one.size() == 1;
    if (is_usual && ++unchanged == 1) run.usual = i;
    run.variants.push_back(is_usual ? usual : read_answer_variant(reader, one, path, usual));
    run.variants.back().name = reader.text(one, path, "value", kMaxAnswerName, true);
  }
  if (unchanged != 1 || run.variants.size() < 2)
    reader.complain("slider", R"(expected several "positions", of which one has only its "value")");
}

// Reads one run of an option. `blocks`: the section's scenarios.
AnswerVariant read_option_run(BlockReader& reader, json::Json one, const std::string& path,
                              const AnswerVariant& failure, const std::vector<Scenario>& blocks) {
  const auto count = std::max<std::int64_t>(1, static_cast<std::int64_t>(blocks.size()));
  const std::int64_t number = reader.integer(one, path, "scenario", 1, count).value_or(1);
  one["scenario"] = number;  // so that "set" is optional
  if (!blocks.empty()) reader.use_names_of(blocks.at(static_cast<std::size_t>(number) - 1));
  AnswerVariant variant = read_answer_variant(reader, one, path, failure);
  if (number > 1) variant.scenario = blocks.at(static_cast<std::size_t>(number) - 1);
  if (number > 1 && variant.shared > 0) reader.complain(path + ".same", "expected the first scenario");
  if (number > 1 && !one.contains("do")) variant.acts.clear();
  variant.from_us = reader.time(one, path, "from", kMaxAnswerUs).value_or(failure.from_us);
  if (one.contains("hide")) variant.hidden = read_hidden_parts(reader, one, path);
  return variant;
}

void read_answer_choice(BlockReader& reader, const json::Json& choice, Answer& answer,
                        const std::vector<Scenario>& blocks) {
  constexpr std::size_t kMaxOptions = 4;
  constexpr std::size_t kMaxOptionWords = 120;
  AnswerRunSpec& run = *answer.run;
  const AnswerVariant failure = run.variants.front();
  const json::Words of_run{"scenario", "from", "do", "same", "hide", "harm", "steps"};
  json::Words of_option{"value", "first", "set", "then", "verdict", "adds", "summary", "applies", "partly"};
  of_option.append_range(of_run);
  run.has_choice = true;
  run.second_question = reader.text(choice, "choice", "second", kMaxWords, false);
  std::size_t right = 0;
  const json::Json* options = reader.array(choice, "choice", "options", kMaxOptions);
  for (std::size_t i = 0; options != nullptr && i < options->size(); ++i) {
    const json::Json& one = (*options)[i];
    const std::string path = json::FieldReader::item("choice.options", i);
    if (!reader.is_object(one, path, of_option)) continue;
    AnswerVariant option = read_option_run(reader, one, path, failure, blocks);
    option.name = reader.text(one, path, "value", kMaxOptionWords, true);
    option.first_answer = reader.text(one, path, "first", kMaxOptionWords, false);
    if (!option.first_answer.empty() && run.second_question.empty())
      reader.complain(path + ".first", R"(expected a "second" question in the choice)");
    option.second_answer = option.first_answer.empty() ? "" : option.name;
    option.name = option.first_answer.empty() ? option.name : option.first_answer + ". " + option.name;
    option.verdict = reader.text(one, path, "verdict", kMaxWords, true);
    option.adds = read_protocol_lines(reader, one, path, answer.id);
    option.summary = reader.text(one, path, "summary", kMaxAnswerName, false);
    if (const auto rule = one.contains("applies")
                              ? reader.choice(one["applies"], path + ".applies",
                                              json::Words(kSheetRuleNames.begin(), kSheetRuleNames.end()))
                              : std::nullopt)
      option.applies = static_cast<SheetRule>(*rule);
    option.is_partly_right = reader.truth(one, path, "partly").value_or(false);
    if (option.adds.empty() ? !option.summary.empty() || option.applies : option.is_partly_right)
      reader.complain(path,
                      R"(expected "summary" and "applies" only with "adds", and "partly" only without)");
    right += option.adds.empty() ? 0U : 1U;
    run.variants.push_back(option);
    if (!one.contains("then") || !reader.is_object(one["then"], path + ".then", of_run)) continue;
    AnswerVariant sequel = read_option_run(reader, one["then"], path + ".then", failure, blocks);
    sequel.is_sequel = true;
    sequel.name = option.name;
    sequel.changes = option.changes;
    sequel.verdict = option.verdict;
    sequel.adds = option.adds;
    sequel.is_partly_right = option.is_partly_right;
    if (!one["then"].contains("hide")) sequel.hidden = option.hidden;
    run.variants.push_back(std::move(sequel));
  }
  if (right != 1 || options->size() < 2)
    reader.complain("choice", base::text(R"(expected several "options", of which one has "adds", got )",
                                         right, " with it"));
}

Moves read_moves(BlockReader& reader, const json::Json& object, const char* field, std::size_t most) {
  Moves moves;
  for (const std::string& text : read_words(reader, object, field, most)) {
    if (const std::optional<Move> move = parse_move(text, reader.servers().names)) {
      moves.push_back(*move);
    } else {
      reader.complain(field,
                      R"(expected moves such as "crash S1", "put S1" or "drop S1 S2", got ")" + text + '"');
    }
  }
  return moves;
}

void read_puzzle_moves(BlockReader& reader, const json::Json& turn, Puzzle& puzzle) {
  ActionWords actions;
  for (const MoveKind& kind : kMoveKinds) {
    for (const std::string& word : kind.spellings()) actions.emplace_back(word, kind.action);
  }
  puzzle.allowed = read_allowances(reader, turn.value("allowed", json::Json()), actions, Puzzle::kMaxMoves);
  puzzle.solution = read_moves(reader, turn, "solution", Puzzle::kMaxMoves);
  puzzle.par = static_cast<std::uint32_t>(puzzle.solution.size());
  if (!turn.contains("solution") || turn["solution"].empty())
    reader.miss("", {"solution"}, R"(expected a "solution" of one to four moves)");
  puzzle.wait_us = reader.time(turn, "", "wait", kMaxAnswerUs).value_or(kUsualWaitUs);
  puzzle.has_new_keys = reader.truth(turn, "", "new_keys").value_or(false);
}

void read_puzzle(BlockReader& reader, const json::Json& turn, AnswerRunSpec& run,
                 const std::vector<Scenario>& blocks) {
  constexpr std::size_t kMaxHints = 3;
  if (!run.has_choice) return reader.complain("turn", R"(expected a "choice" too)");
  if (!reader.is_object(turn, "turn",
                        {"scenario", "from", "same", "hide", "steps", "task", "goal", "promise", "allowed",
                         "wait", "solution", "hints", "advice", "stopped", "new_keys"}))
    return;
  AnswerVariant setup = read_option_run(reader, turn, "turn", run.variants.front(), blocks);
  auto goal = read_goal(reader, turn.value("goal", json::Json()), "turn.goal", reader.servers());
  if (!goal) return;
  setup.name = run.variants.front().name;
  setup.shared = 0;
  Puzzle puzzle;
  puzzle.setup = std::move(setup);
  puzzle.goals.push_back(std::move(*goal));
  reader.within("turn", [&] {
    puzzle.task = reader.text(turn, "", "task", kMaxWords, true);
    puzzle.promise =
        static_cast<std::size_t>(reader.integer(turn, "", "promise", 1, kMaxAnswerList).value_or(0));
    puzzle.hints = read_words(reader, turn, "hints", kMaxHints);
    read_puzzle_moves(reader, turn, puzzle);
  });
  const json::Json* advice = reader.array(turn, "turn", "advice", kMaxAnswerSteps);
  for (std::size_t i = 0; advice != nullptr && i < advice->size(); ++i) {
    if (auto one =
            read_advice(reader, (*advice)[i], json::FieldReader::item("turn.advice", i), reader.servers()))
      puzzle.advice.push_back(std::move(*one));
  }
  if (!turn.contains("stopped"))
    return reader.miss("turn", {"stopped"},
                       R"(expected "stopped", with the steps that show the repair at work)");
  const json::Json& stopped = turn["stopped"];
  if (!reader.is_object(stopped, "turn.stopped", {"from", "steps"})) return;
  puzzle.stopped_from_us = reader.time(stopped, "turn.stopped", "from", kMaxAnswerUs);
  add_answer_steps(reader, stopped, "turn.stopped", puzzle.stopped);
  run.puzzle = std::make_shared<const Puzzle>(std::move(puzzle));
}

// The answer's own steps lead to the position.
void read_open_board(BlockReader& reader, const json::Json& board, AnswerRunSpec& run) {
  if (!reader.is_object(board, "board", {"context", "switches"})) return;
  Puzzle puzzle;
  puzzle.setup = run.variants.front();
  puzzle.wait_us = kUsualWaitUs;
  puzzle.has_new_keys = true;
  puzzle.context = reader.text(board, "board", "context", kMaxWords, true);
  const json::Json* list = reader.array(board, "board", "switches", kMaxAnswerList);
  for (std::size_t i = 0; list != nullptr && i < list->size(); ++i) {
    const json::Json& one = (*list)[i];
    const std::string path = json::FieldReader::item("board.switches", i);
    if (!reader.is_object(one, path, {"round", "set", "without", "hint", "attack"})) continue;
    const auto text = [&](const char* field) { return reader.text(one, path, field, kMaxWords, true); };
    BoardSwitch& added = puzzle.switches.emplace_back(
        BoardSwitch{text("round"), text("set"), text("without"), text("hint")});
    reader.within(path, [&] { added.attack = read_moves(reader, one, "attack", kMaxAnswerList); });
    if (added.attack.empty()) reader.complain(path, R"(expected an "attack" of one move or more)");
  }
  if (!puzzle.is_open()) return reader.complain("board", R"(expected a list of "switches")");
  run.puzzle = std::make_shared<const Puzzle>(std::move(puzzle));
}

StageDetails read_stage_details(BlockReader& reader, const json::Json& root) {
  const json::Words names(kStageDetailNames.begin(), kStageDetailNames.end());
  StageDetails details;
  const json::Json* list = reader.array(root, "", "details", names.size());
  for (std::size_t i = 0; list != nullptr && i < list->size(); ++i) {
    if (const auto which = reader.choice((*list)[i], json::FieldReader::item("details", i), names))
      details.add(static_cast<StageDetail>(*which));
  }
  return details;
}

void read_answer_run(BlockReader& reader, const json::Json& root, Answer& answer,
                     const std::vector<Scenario>& blocks) {
  constexpr std::size_t kMaxSettings = 2000;
  AnswerRunSpec& run = *answer.run;
  if (!run.scenario && !root.contains("open"))
    reader.miss("", {"open"},
                R"(a run needs "open", or a scenario in a ```raftarium block before this one)");
  run.opens = reader.text(root, "", "open", kMaxAnswerName, !run.scenario && root.contains("open"));
  if (run.scenario && !run.opens.empty()) reader.complain("open", "expected no scenario block too");
  const auto word = [&](const char* field, const json::Words& words) {
    const auto which = root.contains(field) ? reader.choice(root[field], field, words) : std::nullopt;
    return which ? words[*which] : std::string();
  };
  run.has_rows = word("stage", {"ring", "rows"}) == "rows";
  run.shows = word("show", {"space_time", "disk", "clients", "metrics"});
  run.details = read_stage_details(reader, root);
  run.attack = reader.text(root, "", "attack", kMaxWords, false);
  run.settings = reader.text(root, "", "set", kMaxSettings, false);
  run.protocol = read_protocol_lines(reader, root, "", answer.id);
  run.variants.push_back({.name = "on",
                          .harms = reader.truth(root, "", "harm").value_or(false),
                          .acts = read_answer_actions(reader, root, ""),
                          .from_us = reader.time(root, "", "from", kMaxAnswerUs).value_or(0),
                          .hidden = read_hidden_parts(reader, root, "")});
  add_answer_steps(reader, root, "", run.variants.front().steps);

  std::string field;
  for (const char* control : {"switch", "slider", "choice", "attack", "board"}) {
    if (!root.contains(control)) continue;
    if (!field.empty()) return reader.complain(field, base::text("expected no \"", control, "\" too"));
    field = control;
  }
  if (field == "board") return read_open_board(reader, root[field], run);
  const json::Words fields = field == "slider" ? json::Words{"label", "positions"}
                             : field == "choice"
                                 ? json::Words{"label", "second", "options"}
                                 : json::Words{"label", "set", "do", "same", "harm", "steps"};
  if (field.empty() || field == "attack" || !reader.is_object(root[field], field, fields)) return;
  run.control =
      reader.text(root[field], field, "label", field == "choice" ? kMaxWords : kMaxAnswerName, true);
  if (field == "slider") return read_answer_slider(reader, root[field], run);
  if (field == "choice") return read_answer_choice(reader, root[field], answer, blocks);
  run.variants.push_back(read_answer_variant(reader, root[field], field, run.variants.front()));
}

void read_answer_fields(BlockReader& reader, const json::Json& root, Answer& answer,
                        const std::vector<Scenario>& blocks) {
  json::Words fields{"open",   "from",   "do",  "stage", "show", "details", "steps", "switch", "slider",
                     "choice", "attack", "set", "adds",  "hide", "harm",    "turn",  "board"};
  const auto is_given = [&](const std::string& field) { return root.contains(field); };
  if (!answer.run && std::ranges::any_of(fields, is_given)) answer.run.emplace();
  fields.insert(fields.begin(),
                {"id", "formerly", "moved_from", "source", "also", "related", "explains", "rule", "code"});
  if (!reader.is_object(root, "", fields)) return;
  if (root.contains("id")) answer.id = reader.text(root, "", "id", kMaxAnswerName, true);
  if (answer.id.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") != std::string::npos)
    reader.complain("id", "expected small letters, digits and dashes, got \"" + answer.id + '"');
  answer.former_ids = read_words(reader, root, "formerly", kMaxAnswerList);
  answer.former_chapter = reader.text(root, "", "moved_from", kMaxAnswerName, false);
  answer.source = reader.text(root, "", "source", kMaxWords, false);
  answer.phrasings = read_words(reader, root, "also", kMaxAnswerList);
  answer.related = read_words(reader, root, "related", kMaxAnswerList);
  answer.explains = read_words(reader, root, "explains", kMaxAnswerList);
  answer.rule = reader.text(root, "", "rule", kMaxAnswerName, false);
  answer.code = reader.text(root, "", "code", kMaxAnswerName, false);
  if (answer.code.empty()) answer.code = answer.rule;
  if (answer.run) read_answer_run(reader, root, answer, blocks);
  if (root.contains("turn")) read_puzzle(reader, root["turn"], *answer.run, blocks);
}

// Removes the bold sentence at the start of a text, which may contain code. Returns "" if there is none.
std::string take_short_answer(std::vector<Paragraph>& text) {
  if (text.empty()) return {};
  std::vector<Phrase>& phrases = text.front().phrases;
  const auto has = [](Phrase::Face face) { return [face](const Phrase& one) { return one.face == face; }; };
  auto end = std::ranges::find_if(phrases, has(Phrase::Face::Plain));
  if (std::none_of(phrases.begin(), end, has(Phrase::Face::Strong))) return {};
  std::string lead;
  for (auto one = phrases.begin(); one != end; ++one) lead += one->text;
  if (lead.empty()) return {};
  if (end != phrases.end() && !std::string_view(".!?").contains(lead.back())) {
    if (end->text.find_first_of(".!?") != 0) return {};
    const std::size_t marks = std::min(end->text.find_first_not_of(".!?"), end->text.size());
    lead += end->text.substr(0, marks);  // "**Yes**."
    end->text.erase(0, marks);
    if (end->text.empty()) ++end;
  }
  phrases.erase(phrases.begin(), end);
  if (phrases.empty()) {
    text.erase(text.begin());
  } else {
    phrases.front().text.erase(0, phrases.front().text.find_first_not_of(' '));
  }
  return lead;
}

base::Result<Answer> read_answer(const std::string& file, const LessonText& text, LessonSection section,
                                 std::size_t number) {
  Answer answer;
  answer.id = std::to_string(number);
  answer.question = std::move(section.title);
  answer.text = std::move(section.text);
  const auto refused = [&](const char* expected) {
    return base::Error{base::text(file, ": \"", answer.question, "\": expected ", expected)};
  };
  answer.lead = take_short_answer(answer.text);
  if (section.blocks.empty()) return answer;
  if (answer.lead.empty()) return refused("the short answer first, as a bold paragraph");
  std::vector<Scenario> scenarios;
  for (std::size_t i = 0; i + 1 < section.blocks.size(); ++i) {
    const std::string block = text.only(section.blocks[i]);
    if (json::has_field(block, "steps"))
      return refused(R"(one block with "steps", as its last; the next question begins with "##")");
    auto scenario = parse_scenario(file, block);
    if (!scenario) return scenario.error();
    scenarios.push_back(std::move(*scenario));
  }
  if (!scenarios.empty()) answer.run.emplace().scenario = scenarios.front();
  const std::string source = text.only(section.blocks.back());
  if (json::has_field(source, "raftarium") && !json::has_field(source, "steps"))
    return refused(R"(a ```raftarium block with "steps" after the scenario)");
  const auto block = json::JsonText::read(file, source);
  if (!block) return block.error();
  BlockReader reader(*block, source);
  if (!scenarios.empty()) reader.use_names_of(scenarios.front());
  read_answer_fields(reader, block->root(), answer, scenarios);
  if (reader.complaints() > 0) return reader.error();
  if (scenarios.size() > 1 && !answer.run->has_choice)
    return refused("one scenario, unless there is a choice");
  return answer;
}

// Each round begins with the settings and the lines with which the one before it has ended.
void carry_over_rounds(Chapter& chapter) {
  std::string settings;
  Protocol protocol;
  for (Answer& answer : chapter.answers) {
    if (!answer.run || !answer.run->is_round()) continue;
    AnswerRunSpec& run = *answer.run;
    run.settings = settings += '\n' + run.settings;
    run.protocol = protocol = with_lines(std::move(protocol), run.protocol);
    if (const AnswerVariant* right = run.right_option()) {
      settings += '\n' + right->changes;
      protocol = with_lines(std::move(protocol), right->adds);
    }
  }
}

// "assets/answers/03_replication.md" gives "replication".
std::string name_of_chapter(std::string_view file) {
  file.remove_prefix(file.find_last_of("/\\") + 1);
  file.remove_prefix(std::min(file.find_first_not_of("0123456789_"), file.size()));
  return std::string(file.substr(0, file.find('.')));
}

}  // namespace

Protocol with_lines(Protocol protocol, const Protocol& added) {
  for (const ProtocolLine& line : added) {
    const auto former = std::ranges::find(protocol, line.id, &ProtocolLine::id);
    if (former != protocol.end()) {
      *former = line;
    } else {
      protocol.push_back(line);
    }
  }
  std::ranges::stable_sort(protocol, {}, &ProtocolLine::role);
  return protocol;
}

const AnswerVariant* AnswerRunSpec::right_option() const {
  const auto right =
      std::ranges::find_if(variants, [](const AnswerVariant& variant) { return !variant.adds.empty(); });
  return right != variants.end() ? &*right : nullptr;
}

bool is_chapter(std::string_view markdown) {
  auto text = read_lesson_text("", markdown, /*is_chapter=*/true);
  if (!text) return false;
  bool has_answer = false;
  bool is_only_answers = !text->sections.empty();
  for (LessonSection& section : text->sections) {
    const bool is_closing = text->sections.size() > 1 && &section == &text->sections.back();
    is_only_answers = is_only_answers && (is_closing || !take_short_answer(section.text).empty());
    for (const Block& block : section.blocks) {
      std::string fields;
      for (const Piece& piece : block.pieces) fields.append(text->whole, piece.from, piece.size) += '\n';
      // "steps" may also be a mistake for a lesson's "stops".
      if (json::has_field(fields, "button")) return false;
      const auto has = [&](const char* field) { return json::has_field(fields, field); };
      has_answer = has_answer || has("steps") || has("id") || has("source") || has("related");
      is_only_answers = false;
    }
  }
  return has_answer || is_only_answers;
}

base::Result<Chapter> parse_chapter(const std::string& file, std::string_view markdown) {
  auto text = read_lesson_text(file, markdown, /*is_chapter=*/true);
  if (!text) return text.error();
  Chapter chapter{name_of_chapter(file), text->title,   text->text, {},
                  std::string(markdown), text->warnings};
  std::vector<std::string> mistakes;
  if (chapter.title.empty()) mistakes.push_back(file + R"(:1:1: expected a title, as "# Elections")");
  if (text->sections.empty() || text->sections.size() > kMaxChapterAnswers)
    return base::Error{base::text(file, ": expected 1 to ", kMaxChapterAnswers,
                                  R"( questions, as "## Why?", got )", text->sections.size())};
  for (std::size_t i = 0; i < text->sections.size(); ++i) {
    auto answer = read_answer(file, *text, text->sections[i], i + 1);
    const auto has_its_id = [&](const Answer& other) { return other.id == answer->id; };
    if (answer && std::ranges::any_of(chapter.answers, has_its_id))
      mistakes.push_back(base::text(file, ": \"", answer->question, "\": expected an id of its own, got \"",
                                    answer->id, "\" again"));
    if (answer) chapter.answers.push_back(std::move(*answer));
    if (!answer) mistakes.push_back(answer.error().message);
  }
  carry_over_rounds(chapter);
  for (const Answer& answer : chapter.answers) {
    if (!answer.run || !answer.run->puzzle) continue;
    for (const BoardSwitch& one : answer.run->puzzle->switches) {
      const auto is_its_round = [&](const Answer& round) {
        return round.id == one.round && round.run && round.run->has_choice &&
               !round.run->right_option()->summary.empty();
      };
      if (std::none_of(std::as_const(chapter.answers).data(), &answer, is_its_round))
        mistakes.push_back(base::text(file, ": \"", answer.question,
                                      R"(": board: expected an earlier round with a "summary", got ")",
                                      one.round, '"'));
    }
  }
  if (mistakes.empty()) return chapter;
  std::string all;
  for (const std::string& mistake : mistakes) all += (all.empty() ? "" : "\n") + mistake;
  return base::Error{all};
}

std::string plain_text(const std::vector<Paragraph>& paragraphs) {
  std::string text;
  for (const Paragraph& paragraph : paragraphs) {
    if (!text.empty()) text += ' ';
    if (paragraph.item && paragraph.number) text += std::to_string(*paragraph.number) + ". ";
    for (const Phrase& phrase : paragraph.phrases) text += phrase.text;
  }
  return text;
}

}  // namespace raftarium::lab

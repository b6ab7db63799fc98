#include "classroom/submissions/submission.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "base/encoding.h"
#include "base/hash.h"
#include "classroom/catalog/content.h"
#include "json/field_reader.h"
#include "json/limits.h"
#include "lab/scenario/link.h"
#include "lab/scenario/nested.h"
#include "lab/scenario/release.h"
#include "lab/scenario/scenario_json.h"

namespace raftarium::classroom {

namespace {

using json::dumped;
using json::FieldReader;
using json::Json;

constexpr std::string_view kSubmissionMark = "#h=";
constexpr std::size_t kMaxSubmittedName = 400;       // a file's name, and the key of a round in it
constexpr std::size_t kMaxSubmittedAnswer = 10'000;  // all 32 answers of an exercise with `several`
constexpr std::size_t kMaxSubmittedMoves = 200;      // characters
constexpr std::uint32_t kMaxSubmittedCount = 1'000'000;
constexpr std::size_t kMaxStreak = 10;

constexpr std::array<const char*, 4> kAnswerFields{"answer", "reason", "first_answer", "first_reason"};
// In the order of kAnswerFields.
template <class One>
auto texts_of(One& one) {
  return std::array{&one.work.answer, &one.work.reason, &one.first_answer, &one.first_reason};
}

// Checksum of everything except the checksum itself.
std::string seal_of(Json root) {
  root.erase("seal");
  base::Hasher hasher;
  hasher.add(dumped(root));
  return base::hex(hasher.digest());
}

Json json_of(const Submission& submission) {
  Json root = {
      {"hand_in", kSubmissionVersion}, {"student", submission.student}, {"exercises", Json::array()}};
  for (const SubmittedWork& submitted : submission.exercises) {
    Json one = {{"exercise", submitted.exercise},
                {"revision", base::hex(submitted.revision)},
                {"attempts", std::min(submitted.attempts, kMaxSubmittedCount)},
                {"seconds", std::min(submitted.seconds, kMaxSubmittedCount)}};
    const auto texts = texts_of(submitted);
    for (std::size_t i = 0; i < texts.size(); ++i) {
      if (!texts[i]->empty()) one[kAnswerFields[i]] = *texts[i];
    }
    if (submitted.work.round > 0) one["round"] = submitted.work.round;
    if (!submitted.work.streak.empty()) one["streak"] = submitted.work.streak;
    if (submitted.work.recording) one["recording"] = lab::json_of(*submitted.work.recording);
    root["exercises"].push_back(std::move(one));
  }
  for (const SubmittedTurn& turn : submission.turns) {
    Json one = {{"round", turn.round}, {"moves", lab::to_link(turn.moves)}, {"shown", turn.was_shown}};
    if (!turn.first_repair.empty()) one["first_repair"] = turn.first_repair;
    root["turns"].push_back(std::move(one));
  }
  if (const auto& set = submission.assignment) {
    root["assignment"] = {
        {"title", set->title}, {"exercises", set->names}, {"counts_first", set->counts_first}};
    if (set->counts_turns) root["assignment"]["counts_turns"] = true;
  }
  root["seal"] = seal_of(root);
  return root;
}

void read_submitted_work(FieldReader& fields, const Json& value, const std::string& path,
                         Submission& submission) {
  if (!fields.is_object(value, path,
                        {"exercise", "revision", "attempts", "seconds", "answer", "reason", "first_answer",
                         "first_reason", "round", "streak", "recording"}))
    return;
  const auto count = [&](const char* field) {
    return static_cast<std::uint32_t>(
        fields.integer(value, path, field, 0, kMaxSubmittedCount).value_or(0));
  };
  SubmittedWork one;
  one.exercise = fields.text(value, path, "exercise", kMaxSubmittedName, true);
  const std::string revision = fields.text(value, path, "revision", 16, true);
  if (const auto parsed = base::parse_hex(revision)) {
    one.revision = *parsed;
  } else if (!revision.empty()) {
    fields.complain(FieldReader::join(path, "revision"),
                    "expected 16 hexadecimal digits, got \"" + revision + "\"");
  }
  one.attempts = count("attempts");
  one.seconds = count("seconds");
  const auto texts = texts_of(one);
  for (std::size_t i = 0; i < texts.size(); ++i)
    *texts[i] = fields.text(value, path, kAnswerFields[i], kMaxSubmittedAnswer, false);
  one.work.round = count("round");
  if (const Json* streak = fields.array(value, path, "streak", kMaxStreak)) {
    for (const Json& answer : *streak) {
      if (!answer.is_string())
        return fields.complain(FieldReader::join(path, "streak"),
                               "expected answers, got " + json::kind_of(answer));
      one.work.streak.push_back(answer.get<std::string>());
    }
  }
  if (value.contains("recording")) {
    one.work.recording = lab::read_nested_scenario(fields, value["recording"],
                                                   FieldReader::join(path, "recording"), "recording");
  }
  submission.exercises.push_back(std::move(one));
}

SubmittedTurn read_submitted_turn(FieldReader& fields, const Json& value, const std::string& path) {
  SubmittedTurn turn;
  if (!fields.is_object(value, path, {"round", "moves", "shown", "first_repair"})) return turn;
  turn.round = fields.text(value, path, "round", kMaxSubmittedName, true);
  const std::string text = fields.text(value, path, "moves", kMaxSubmittedMoves, false);
  if (auto moves = lab::moves_in_link(text)) {
    turn.moves = std::move(*moves);
  } else {
    fields.complain(FieldReader::join(path, "moves"),
                    R"(expected moves such as "crash.S1-timeout.S2", got )" + json::kind_of(text));
  }
  turn.was_shown = fields.truth(value, path, "shown").value_or(false);
  turn.first_repair = fields.text(value, path, "first_repair", kMaxSubmittedAnswer, false);
  return turn;
}

TaskSet read_submitted_assignment(FieldReader& fields, const Json& value) {
  const std::string path = "assignment";
  TaskSet set;
  if (!fields.is_object(value, path, {"title", "exercises", "counts_first", "counts_turns"})) return set;
  set.title = fields.text(value, path, "title", TaskSet::kMaxTitle, false);
  set.counts_first = fields.truth(value, path, "counts_first").value_or(false);
  set.counts_turns = fields.truth(value, path, "counts_turns").value_or(false);
  if (const Json* names = fields.array(value, path, "exercises", TaskSet::kMaxTasks)) {
    for (const Json& name : *names) {
      if (name.is_string() && set.place(name.get<std::string>()) == 0) {
        set.names.push_back(name.get<std::string>());
      } else {
        fields.complain("assignment.exercises", "expected different names, got " + json::kind_of(name));
      }
    }
  }
  return set;
}

base::Result<Submission> read_json(const std::string& file, std::string_view bytes) {
  const auto text = json::JsonText::read(file, bytes);
  if (!text) return text.error();
  FieldReader fields(*text);
  const Json& root = text->root();
  if (!root.is_object() || !root.contains("hand_in"))
    return text->error("", "expected \"hand_in\": 1, the version of the format; is this a submission?");
  if (!fields.is_object(root, "", {"hand_in", "student", "exercises", "turns", "assignment", "seal"}))
    return fields.error();
  if (!fields.integer(root, "", "hand_in", 1, kSubmissionVersion)) return fields.error();
  Submission submission;
  submission.student = fields.text(root, "", "student", kMaxStudentId, true);
  if (const Json* exercises = fields.array(root, "", "exercises", kMaxSubmittedExercises)) {
    for (std::size_t i = 0; i < exercises->size(); ++i)
      read_submitted_work(fields, (*exercises)[i], FieldReader::item("exercises", i), submission);
  }
  if (const Json* turns = fields.array(root, "", "turns", kMaxSubmittedTurns)) {
    for (std::size_t i = 0; i < turns->size(); ++i)
      submission.turns.push_back(read_submitted_turn(fields, (*turns)[i], FieldReader::item("turns", i)));
  }
  if (root.contains("assignment"))
    submission.assignment = read_submitted_assignment(fields, root["assignment"]);
  const std::string seal = fields.text(root, "", "seal", 16, true);
  if (fields.complaints() > 0) return fields.error();
  if (seal != seal_of(root)) return base::Error{file + ": it was changed after it was made"};
  return submission;
}

// Reads all links in a text such as a mail. All must be from the same student.
base::Result<Submission> read_links(const std::string& file, std::string_view text) {
  Submission all;
  for (std::size_t at = text.find(kSubmissionMark); at != std::string_view::npos;
       at = text.find(kSubmissionMark, at + 1)) {
    const auto json = lab::unfold_first(text.substr(at + kSubmissionMark.size()));
    if (!json) return base::Error{file + ": " + json.error().message};
    auto one = read_json(file, *json);
    if (!one) return one;
    if (!all.student.empty() && all.student != one->student)
      return base::Error{file + ": expected links of one student, got those of \"" + all.student +
                         "\" and \"" + one->student + "\""};
    all.student = one->student;
    if (!all.assignment) all.assignment = one->assignment;
    std::move(one->exercises.begin(), one->exercises.end(), std::back_inserter(all.exercises));
    if (all.exercises.size() > kMaxSubmittedExercises)
      return base::Error{file + ": expected links to at most " + std::to_string(kMaxSubmittedExercises) +
                         " exercises"};
    std::move(one->turns.begin(), one->turns.end(), std::back_inserter(all.turns));
    if (all.turns.size() > kMaxSubmittedTurns)
      return base::Error{file + ": expected links to at most " + std::to_string(kMaxSubmittedTurns) +
                         " challenges"};
  }
  return all;
}

// The exercises and turns of a stored submission, each as JSON text. If the whole is not valid JSON, they are found by
// the indentation that to_json() gives them.
std::vector<std::string> stored_items(std::string_view text, const Json& root) {
  std::vector<std::string> items;
  if (root.is_object()) {
    for (const char* field : {"exercises", "turns"}) {
      if (!root.contains(field)) continue;
      for (const Json& item : root[field]) items.push_back(dumped(item));
    }
    return items;
  }
  constexpr std::string_view kBegin = "\n  {";
  constexpr std::string_view kEnd = "\n  }";
  for (std::size_t at = text.find(kBegin); at != text.npos;) {
    const std::size_t next = text.find(kBegin, at + 1);
    const std::string_view item = text.substr(at, next - at);
    items.emplace_back(item.substr(0, std::min(item.find(kEnd), item.size()) + kEnd.size()));
    at = next;
  }
  return items;
}

// Returns false, and adds nothing, if the item cannot be read.
bool add_stored_item(const std::string& item, Submission& work) {
  const auto text = json::JsonText::read("stored", item);
  if (!text) return false;
  FieldReader fields(*text);
  Submission read;
  if (text->root().contains("exercise")) {
    read_submitted_work(fields, text->root(), "", read);
  } else {
    read.turns.push_back(read_submitted_turn(fields, text->root(), ""));
  }
  if (fields.complaints() > 0) return false;
  std::ranges::move(read.exercises, std::back_inserter(work.exercises));
  std::ranges::move(read.turns, std::back_inserter(work.turns));
  return true;
}

std::string name_of_damaged(std::string_view item) {
  for (const std::string_view field : {R"("exercise":)", R"("round":)"}) {
    const std::size_t at = item.find(field);
    if (at == item.npos) continue;
    item.remove_prefix(std::min(item.find_first_not_of(" \"", at + field.size()), item.size()));
    return std::string(item.substr(0, item.find_first_of("\",\n")));
  }
  return "an unknown part";
}

}  // namespace

RecoveredWork recover_work(std::string_view text) {
  RecoveredWork recovered;
  const Json root = Json::parse(text, nullptr, false);
  for (const std::string& item : stored_items(text, root)) {
    if (!add_stored_item(item, recovered.work)) recovered.lost.push_back(name_of_damaged(item));
  }
  if (!root.contains("exercises") && recovered.lost.empty()) recovered.lost.push_back(name_of_damaged(""));
  return recovered;
}

const std::string& first_answer_of(const SubmittedWork& submitted) {
  const bool is_first = submitted.first_answer.empty() && submitted.attempts == 1;
  return is_first ? submitted.work.answer : submitted.first_answer;
}

bool fails_at_first(const Exercise& own, const SubmittedWork& submitted) {
  if (!own.has_fixed_question()) return false;
  const std::string& first = first_answer_of(submitted);
  if (first.empty()) return !submitted.work.answer.empty();
  if (own.several || own.answers.empty()) return !judge(own, {first, std::nullopt}).solved;
  const auto is_wrong = [&](const std::vector<lab::TaskChoice>& answers, const std::string& says) {
    return !says.empty() && std::ranges::none_of(answers, [&](const lab::TaskChoice& answer) {
      return answer.says == says && is_right(own, answer);
    });
  };
  return is_wrong(own.answers, first) || is_wrong(own.reasons, submitted.first_reason);
}

std::string to_json(const Submission& submission) { return dumped(json_of(submission), 1) + "\n"; }

base::Result<std::string> to_file(const Submission& submission) {
  std::string text = to_json(submission);
  if (text.size() > json::kMaxJsonBytes) text = dumped(json_of(submission)) + "\n";
  if (const auto read = read_json("submission", text); !read) {
    return base::Error{
        "No submission was made, because it would be too large to grade. Open your assignment's "
        "link, and submit only its work.\n" +
        read.error().message};
  }
  return text;
}

base::Result<std::string> to_link(const Submission& submission) {
  if (auto readable = to_file(submission); !readable) return readable;
  Submission linked = submission;
  for (SubmittedWork& submitted : linked.exercises) {
    auto& recording = submitted.work.recording;
    if (recording) recording = lab::without_release(std::move(*recording));
  }
  auto folded = lab::fold(dumped(json_of(linked)));
  if (!folded) return folded.error();
  return std::string(kSubmissionMark) + *folded;
}

std::size_t link_without_work(std::string_view text) {
  std::size_t first = text.npos;
  for (const char* part : {"?exercise=", "?lesson=", "?set=", "?scenario=", "#s=", "#t="})
    first = std::min(first, text.find(part));
  return first;
}

base::Result<Submission> read_submission(const std::string& file, std::string_view bytes) {
  if (bytes.empty()) return base::Error{file + ": the file is empty"};
  const auto given = json::GivenText::decode(file, bytes, json::kMaxJsonBytes);
  if (!given) return given.error();
  const std::string& text = given->text();
  const std::size_t mark = text.find(kSubmissionMark);
  if (json::has_field(text, "hand_in")) return read_json(file, bytes);
  if (mark != std::string::npos) return read_links(file, text);
  const Content content = recognise(file, std::string(bytes));
  if (!content.link.empty())
    return base::Error{
        file +
        ": this link is not a submission. To get one, press \"Submit\", then \"Copy link\". It leads to " +
        describe(content.kind)};
  if (const base::Status fits = content.expect(ContentKind::Submission); !fits) return fits.error();
  return read_json(file, bytes);
}

}  // namespace raftarium::classroom

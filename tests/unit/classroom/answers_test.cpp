// What the answers and the worksheet's solutions say about their runs is true, and their links lead somewhere.

#include "classroom/answers/answers.h"

#include <fstream>
#include <iterator>
#include <set>

#include "base/strings.h"
#include "base/text.h"
#include "classroom/answers/answer_check.h"
#include "classroom/answers/handbook.h"
#include "classroom/catalog/course.h"
#include "classroom/catalog/library.h"
#include "classroom/exercises/exercise.h"
#include "classroom/open_board/puzzle.h"
#include "embedded/lessons.h"
#include "embedded/scenarios.h"
#include "lab/code/code_page.h"
#include "lab/scenario/settings.h"
#include "lab/telling/rules.h"
#include "support/test.h"

namespace raftarium::classroom {
namespace {

std::vector<const lab::Answer*> all_answers() {
  std::vector<const lab::Answer*> all;
  for (const lab::Chapter& chapter : chapters()) {
    for (const lab::Answer& answer : chapter.answers) all.push_back(&answer);
  }
  for (const lab::Answer& round : invent_raft().answers) all.push_back(&round);
  return all;
}

// The first mistake of an answer with these fields, or "".
std::string mistake_of_answer(const std::string& fields, const std::string& lead = "**No.**") {
  const auto chapter = lab::parse_chapter(
      "mine.md", "# Mine\n\n## Is it so?\n\n" + lead +
                     "\n\n```raftarium\n{ \"id\": \"so\", \"source\": \"paper\", " + fields + " }\n```\n");
  if (!chapter) return chapter.error().message;
  EventBudget budget;
  const std::vector<std::string> problems = check(chapter->answers.front(), budget);
  return problems.empty() ? "" : problems.front();
}

}  // namespace

TEST_SUITE("answers") {
  TEST_CASE("the engine confirms every answer") {
    for (const lab::Answer* answer : all_answers()) {
      EventBudget budget;
      for (const std::string& problem : check(*answer, budget)) EXPECT(problem == "");
    }
    EXPECT(all_answers().size() >= 80);
    for (const lab::Chapter& chapter : chapters()) EXPECT_MESSAGE(chapter.warnings.empty(), chapter.name);
    EXPECT(invent_raft().warnings.empty());
  }

  TEST_CASE("the engine confirms the worksheet's solutions") {
    std::ifstream file("assets/answers/worksheet.md");
    const auto worksheet =
        lab::parse_chapter("worksheet.md", std::string(std::istreambuf_iterator(file), {}));
    REQUIRE_MESSAGE(worksheet.ok(), worksheet.error().message);
    EXPECT((worksheet->answers.size() == 8 && worksheet->warnings.empty()));
    for (const lab::Answer& task : worksheet->answers) {
      EXPECT_MESSAGE(task.run.has_value(), task.id);
      EventBudget budget;
      for (const std::string& problem : check(task, budget)) EXPECT(problem == "");
      for (const std::string& id : task.related) EXPECT_MESSAGE(find_answer(id).answer != nullptr, id);
    }
  }

  TEST_CASE("an answer is short, has its own id, and leads to others") {
    std::set<std::string> ids;
    for (const lab::Answer* answer : all_answers()) {
      INFO(answer->id);
      const std::size_t limit = answer->id == "figure-2" ? 850 : 260;  // it fills one printed page
      EXPECT(base::words_in(answer->lead + ' ' + lab::plain_text(answer->text)).size() <= limit);
      // The search also finds an answer for the opposite question.
      const std::string first_word = answer->lead.substr(0, answer->lead.find_first_of(" .,:"));
      EXPECT((first_word != "Yes" && first_word != "No" && first_word != "Not"));
      EXPECT(ids.insert(answer->id).second);
      EXPECT((!answer->source.empty() && answer->id.find_first_not_of("0123456789") != std::string::npos));
      for (const std::string& former : answer->former_ids) {
        EXPECT(ids.insert(former).second);
        EXPECT(find_answer(former).answer == answer);
        EXPECT(may_be_answer_id(former));
      }
      EXPECT(may_be_answer_id(answer->id));
      EXPECT(answer->related.empty() == (find_answer(answer->id).chapter == &invent_raft()));
      for (const std::string& id : answer->related) {
        const lab::Answer* other = find_answer(id).answer;
        EXPECT_MESSAGE((other != nullptr && other != answer), id);
      }
    }
  }

  TEST_CASE("the name of an ordinary file is ruled out as an answer's id") {
    for (const char* name : {"hour", "my run", "leader crash (2)"})
      EXPECT_MESSAGE(!may_be_answer_id(name), name);
  }

  TEST_CASE("a run has a few short steps, and its control keeps the dialect") {
    for (const lab::Answer* answer : all_answers()) {
      INFO(answer->id);
      if (!answer->run) continue;
      for (const lab::AnswerVariant& variant : answer->run->variants) {
        const bool is_option = answer->run->has_choice && !variant.verdict.empty();
        EXPECT(variant.steps.size() >= (is_option ? variant.shared + 1 : answer->run->is_finale() ? 1 : 2));
        EXPECT(variant.steps.size() - (is_option ? variant.shared : 0) <= 6);
        EXPECT(!variant.changes.contains("dialect"));
        for (const lab::AnswerStep& step : variant.steps)
          EXPECT_MESSAGE(step.says.size() <= lab::kLongestSentence, step.says);
      }
    }
  }

  TEST_CASE("the course has every lesson and exercise once, and its first path follows its order") {
    std::multiset<std::string> listed;
    for (const std::string& name : base::words_in(kUnlistedLessons)) listed.insert(name + ".md");
    for (const lab::Chapter& chapter : chapters()) {
      for (const CourseItem& item : items_of(chapter)) {
        if (item.kind == CourseItem::Kind::Lesson) listed.insert(item.name + ".md");
        if (item.kind == CourseItem::Kind::Exercise) listed.insert(item.name);
      }
    }
    std::multiset<std::string> built_in;
    for (const embedded::File& file : embedded::lessons::files()) built_in.emplace(file.name);
    for (const Exercise& exercise : exercises()) built_in.insert(exercise.name);
    EXPECT(listed == built_in);
    std::vector<CourseItem> path{first_path().front()};
    while (const auto next = next_in_course(path.back(), true)) path.push_back(*next);
    EXPECT(path == first_path());
    EXPECT(next_in_course({CourseItem::Kind::Answer, "invent-done"}, true)->name == "figure-2");
  }

  TEST_CASE("the handbook follows the course's chapters, and the course does not lead on to it") {
    const auto handbook = std::ranges::find_if(chapters(), is_in_handbook);
    EXPECT(chapters().end() - handbook == 2);
    EXPECT(std::all_of(handbook, chapters().end(), is_in_handbook));
    CourseItem last{CourseItem::Kind::Answer, chapters().front().answers.front().id};
    while (const auto next = next_in_course(last, false)) last = *next;
    EXPECT(last.name == "further-reading");
    EXPECT_FALSE(next_in_course({CourseItem::Kind::Answer, "bootstrap"}, false).has_value());
  }

  TEST_CASE("a link in an answer leads to another answer, a scenario or the web") {
    std::set<std::string> targets;
    for (const lab::Answer* answer : all_answers()) targets.insert("?answer=" + answer->id);
    for (const lab::Answer& round : invent_raft().answers) {
      if (round.run && round.run->puzzle) targets.insert("?answer=" + round.id + "&moves=");
    }
    for (const embedded::File& file : embedded::scenarios::files())
      targets.insert("?scenario=" + std::string(file.name.substr(0, file.name.find('.'))));
    for (const Exercise& exercise : exercises()) targets.insert("?exercise=" + exercise.name);
    const std::string to_code = "?answer=figure-2&code=";
    for (const lab::Answer* answer : all_answers()) {
      for (const lab::Paragraph& paragraph : answer->text) {
        for (const lab::Phrase& phrase : paragraph.phrases) {
          if (phrase.url.empty() || phrase.url.starts_with("https://")) continue;
          if (phrase.url.starts_with(to_code) &&
              lab::code_about(phrase.url.substr(to_code.size()), lab::default_cluster()))
            continue;
          EXPECT_MESSAGE((targets.contains(phrase.url) && phrase.url != "?answer=" + answer->id),
                         answer->id, ": ", phrase.url);
        }
      }
    }
  }

  TEST_CASE("exactly one answer explains each rule and property that a story cites") {
    std::multiset<std::string, std::less<>> explained;
    for (const lab::Answer* answer : all_answers()) explained.insert_range(answer->explains);
    for (const std::string_view topic : lab::cited_topics())
      EXPECT_MESSAGE(explained.count(topic) == 1, topic);
    EXPECT(answer_explaining(lab::cite(raft::Rule::Vote)).answer->id == "granting-a-vote");
    EXPECT(answer_explaining("something else").answer == nullptr);
  }

  TEST_CASE("the paper's five safety properties are named") {
    const std::string text = lab::plain_text(find_answer("safety-properties").answer->text);
    for (const char* property : {"Election Safety", "Leader Append-Only", "Log Matching",
                                 "Leader Completeness", "State Machine Safety"})
      EXPECT_MESSAGE(text.contains(property), std::string(property));
  }

  TEST_CASE("a step shows the variables that its sentence names") {
    for (const lab::Answer* answer : all_answers()) {
      if (!answer->run) continue;
      for (const lab::AnswerVariant& variant : answer->run->variants) {
        for (const lab::AnswerStep& step : variant.steps) {
          for (const auto detail : {lab::StageDetail::CommitIndex, lab::StageDetail::LastApplied,
                                    lab::StageDetail::MatchIndex, lab::StageDetail::NextIndex}) {
            const std::string_view name = lab::kStageDetailNames.at(static_cast<std::size_t>(detail));
            if (!step.says.contains(name)) continue;
            const std::string told = base::text(answer->id, ": ", name);
            const auto shows = [&](lab::StageDetail one) {
              return answer->run->details.has(one) || step.details.has(one);
            };
            const bool is_progress =
                detail == lab::StageDetail::MatchIndex || detail == lab::StageDetail::NextIndex;
            EXPECT_MESSAGE((shows(detail) || (is_progress && shows(lab::StageDetail::Progress))), told);
          }
        }
      }
    }
  }

  TEST_CASE("an attack is refused unless the search plays every setting of the round") {
    const auto attack = [](const std::string& set) {
      return mistake_of_answer(
          R"("open": "first_steps", "attack": "Unbroken.", "set": ")" + set +
          R"(", "steps": [{"until": "leaders == 1", "say": "Led.", "check": "leaders == 1"}])");
    };
    for (const char* played : {"", "up_to_date=true", "no_op_entry=true"}) EXPECT(attack(played) == "");
    for (const char* lost : {"bugs=log_not_compared", "dialect=etcd", "pipelining=true", "pre_vote=true",
                             "S1.check_quorum=true", "snapshot_entries=2", "heartbeat=70ms", "members=4"})
      EXPECT_MESSAGE(attack(lost).starts_with("so: attack: The search cannot attack"), std::string(lost));
    EXPECT(attack("pre_vote=true").ends_with("would leave out: PreVote on."));
  }

  TEST_CASE("a false claim is reported") {
    const auto run = [](const std::string& step) {
      return R"("open": "first_steps", "steps": [{"say": "Look.", )" + step + "}]";
    };
    const std::string wins = R"("until": "leaders == 1", "check": "S2.role == leader")";
    const std::string elected = run(wins);
    const auto off = [&](const std::string& fields) {
      return elected + R"(, "switch": {"label": "A rule", "steps": [{"say": "Harm.", )" + wins + "}], " +
             fields + "}";
    };
    EXPECT(mistake_of_answer(elected) == "");
    EXPECT(mistake_of_answer(R"("do": [{"do": "put", "key": "x", "value": "1"}], )" +
                             run(R"("until": "S2.last >= 1", "check": "leaders == 1", )"
                                 R"("point": ["S1", "S1[1]", "S2[1-2]", "S3.value", "decision"])")) == "");
    for (
        const auto& [fields, expected] : std::vector<std::pair<std::string, std::string>>{
            {run(R"("until": "leaders == 1", "check": "S1.role == leader")"),
             "so: at step 1, this is false: S1.role == leader; S1 has role follower, term 1"},
            {run(R"("until": "leaders == 1", "check": "not S7.minority")"), "S7"},
            {run(wins + R"(, "point": ["S1[7]"])"), "points at entry 7"},
            {elected + R"(, "do": [{"do": "restart", "node": "S1"}])", "restart S1"},
            {R"("open": "first_step", "steps": [{"say": "Look.", )" + wins + "}]",
             R"(did you mean "first_steps")"},
            {elected + R"(, "rule": "count_vote")", R"(did you mean "count_votes")"},
            {run(R"("until": "leaders == 3", "check": "leaders == 3")"),
             "step 1 never ends within the run's 3000 ms. Line 8 waits until leaders == 3. At the end, S1 has role "
             "follower, term 1"},
            {run(R"("server": "S1", "rule": "start_election", "check": "leaders == 0")"),
             "waits until S1 applies the rule start_election. At the end, S1 has role follower"},
            {elected + R"(, "do": [{"at": "1s", "do": "crash", "node": "S1"}])",
             "do[0].at: these actions all happen at once"},
            {run(wins + R"(}, {"say": "Then.", "until": "leaders == 2", "check": "leaders == 2")"),
             "step 2 never ends"},
            {run(R"("until": "leaders == 1")"), "check"},
            {run(wins + R"(, "server": "S2")"), "rule"},
            {run(wins + R"(, "server": "S2", "rule": "be_nice")"), "unknown rule: be_nice"},
            {run(wins + R"(, "point": ["S1[2"])"), "expected S2, S2[3]"},
            {run(wins + R"(, "point": ["S4"])"), "a server that does not exist"},
            {elected + R"(, "rule": "be_nice")", "unknown rule: be_nice"},
            {elected + R"(, "details": ["client", "pointers"])", "details[1]"},
            {elected + R"(, "code": "nowhere")", "no such subject: nowhere"},
            {off(R"("set": "pre_vote=true")"), "this also holds with the rule"},
            {off(R"("set": "pre_vote=true", "same": 2)"), "at most the number of steps"},
            {elected + R"(, "slider": {"label": "A number", "positions": [{"value": "1"}]})",
             "expected several"},
            {R"("open": "first_steps")", "steps"},
            {R"("steps": [])", R"(a run needs "open", or a scenario)"}}) {
      const std::string mistake = mistake_of_answer(fields);
      const std::string told = base::text(fields, " gives: ", mistake);
      EXPECT_MESSAGE(mistake.contains(expected), told);
    }
    const auto inline_lead =
        lab::parse_chapter("a.md", "# A\n## B?\n**It keeps `votedFor` safe.**\nAnd more.\n");
    REQUIRE(inline_lead.ok());
    EXPECT(inline_lead->answers.front().lead == "It keeps votedFor safe.");
    EXPECT(lab::plain_text(inline_lead->answers.front().text) == "And more.");
    EXPECT(lab::parse_chapter("a.md", "# A\n## B?\n**It is**.\n").value().answers.front().lead == "It is.");
    EXPECT(mistake_of_answer(elected + R"(, "details": ["commits"])") == "");  // as release 8 accepted it
    EXPECT(mistake_of_answer(elected, "**Two** majorities overlap.") != "");
    EXPECT(mistake_of_answer(elected, "No.") ==
           "mine.md: \"Is it so?\": expected the short answer first, as a bold paragraph");
  }
}

}  // namespace raftarium::classroom

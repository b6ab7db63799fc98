#include "classroom/answers/answer_position.h"

#include <algorithm>

#include "base/encoding.h"
#include "base/text.h"
#include "classroom/answers/answer_moves.h"

namespace raftarium::classroom {
namespace {

base::Error wrong_value(const char* name, const std::string& expected, std::string_view value) {
  constexpr std::size_t kMaxQuoted = 40;
  return {base::text("link: ", name, ": expected ", expected, ", got \"",
                     base::printable(base::beginning(value, kMaxQuoted)), '"')};
}

// Links count from 1, and the result from 0.
base::Result<std::size_t> parse_ordinal(const char* name, std::string_view value, std::size_t count) {
  for (std::size_t i = 0; i < count; ++i) {
    if (value == std::to_string(i + 1)) return i;
  }
  return wrong_value(name, base::text(count > 1 ? "1 to " : "", count), value);
}

base::Status read_ordinal(const lab::LinkParts& link, const char* name, std::size_t count,
                          std::optional<std::size_t>& number) {
  if (!link.has(name)) return {};
  const auto read = parse_ordinal(name, link.value(name), count);
  if (!read) return read.error();
  number = *read;
  return {};
}

base::Status read_choice_in_link(const lab::AnswerRunSpec& run, const lab::LinkParts& link,
                                 AnswerPosition& position) {
  if (base::Status read = read_ordinal(link, "first", run.variants.size(), position.first); !read)
    return read;
  if (position.first && run.variants[*position.first].first_answer.empty())
    return wrong_value("first", "an option with two questions", link.value("first"));
  std::string tried = link.value("tried");
  std::ranges::replace(tried, '.', ' ');
  for (const std::string& word : base::words_in(tried)) {
    const auto variant = parse_ordinal("tried", word, run.variants.size());
    if (!variant) return variant.error();
    if (!run.has_choice || *variant == run.usual || !run.variants[*variant].adds.empty())
      return wrong_value("tried", "wrong options of a round", word);
    position.tried.insert(*variant);
  }
  return {};
}

base::Status read_switch_in_link(const lab::Puzzle& puzzle, const lab::LinkParts& link, const char* name,
                                 std::optional<std::size_t>& index) {
  if (!link.has(name)) return {};
  std::vector<std::string> rounds;
  for (const lab::BoardSwitch& one : puzzle.switches) {
    if (one.round == link.value(name)) index = rounds.size();
    rounds.push_back(one.round);
  }
  if (rounds.empty()) return base::Error{base::text("link: ", name, ": this challenge has no switches")};
  if (!index) return wrong_value(name, "one of " + base::listed(rounds, "or"), link.value(name));
  return {};
}

base::Status read_puzzle_in_link(const lab::Puzzle& puzzle, const lab::LinkParts& link,
                                 AnswerPosition& position) {
  const std::size_t most = puzzle.is_open() ? kMaxMovesOnOpenBoard : lab::Puzzle::kMaxMoves;
  if (link.has("moves") || link.has("challenge") || link.has("off")) {
    std::string bad_move;
    position.moves = lab::moves_in_link(link.value("moves"), &bad_move);
    if (!position.moves) return wrong_value("moves", R"(moves such as "crash.S1-timeout.S2")", bad_move);
    if (position.moves->size() > most)
      return base::Error{base::text("link: moves: expected up to ", base::grouped(most), " moves, got ",
                                    base::grouped(position.moves->size()))};
  }
  if (base::Status read = read_switch_in_link(puzzle, link, "off", position.off); !read) return read;
  if (base::Status read = read_switch_in_link(puzzle, link, "on", position.on); !read) return read;
  if (position.on && (position.off || !position.moves))
    return base::Error{R"(link: on: expected "moves", and no "off")"};
  const auto friends = lab::moves_in_challenge(link.value("challenge"));
  if (!friends || friends->size() > most)
    return base::Error{"link: challenge: the attack in it is damaged; ask for the whole link"};
  position.friends_moves = *friends;
  if (link.has("solver")) {
    const std::string solver = link.value("solver");
    if (solver != "reader" && solver != "shown") return wrong_value("solver", "reader or shown", solver);
    position.solver = solver == "reader" ? AnswerPosition::Solver::Reader : AnswerPosition::Solver::ShowMe;
  }
  // The last hint names the solution's first move.
  return read_ordinal(link, "hint", puzzle.is_open() ? 2 : puzzle.hints.size() + 1, position.hint);
}

}  // namespace

base::Result<AnswerPosition> position_in_link(const lab::Answer& answer, const lab::LinkParts& link) {
  // The steps of an attack are the captions of its moves, of which there are far fewer.
  constexpr std::size_t kMaxStepsOfAttack = 99;
  if (link.has("without") && (!answer.run || answer.run->control.empty() || answer.run->has_choice))
    return base::Error{"link: without: this answer has no switch"};
  if (!answer.run) return AnswerPosition{};
  const lab::AnswerRunSpec& run = *answer.run;
  std::optional<std::size_t> variant;
  base::Status read = read_ordinal(link, "position", run.variants.size(), variant);
  AnswerPosition position{variant.value_or(link.has("without") ? variant_without_rule(run) : run.usual)};
  for (const char* name : {"moves", "challenge", "solver", "hint", "off", "on"}) {
    if (link.has(name) && !run.puzzle)
      return base::Error{base::text("link: ", name, ": this answer has no challenge")};
  }
  if (read && run.puzzle) read = read_puzzle_in_link(*run.puzzle, link, position);
  if (read) read = read_choice_in_link(run, link, position);
  // Up to release 9, the last round had steps to watch.
  if (read && run.puzzle && run.puzzle->is_open() && !position.moves && link.has("step")) {
    read = read_ordinal(link, "step", lab::kMaxAnswerSteps, position.step);
    position.moves.emplace();
    position.step.reset();
  } else if (read) {
    read = read_ordinal(link, "step",
                        position.moves ? kMaxStepsOfAttack : run.variants[position.variant].steps.size(),
                        position.step);
  }
  if (!read) return read.error();
  return position;
}

std::string to_link(const lab::Answer& answer, const AnswerPosition& position) {
  if (!answer.run) return {};
  const lab::AnswerRunSpec& run = *answer.run;
  std::string link;
  if (position.variant != run.usual)
    link = run.has_slider || run.has_choice ? base::text("&position=", position.variant + 1) : "&without";
  // The consequences of a move play by themselves, so a link leads to their end.
  const bool is_at_moves = position.moves && position.variant == run.usual &&
                           position.step.value_or(0) + 1 >= run.puzzle->setup.steps.size();
  if (position.step && !is_at_moves) link += base::text("&step=", *position.step + 1);
  if (position.moves && position.off) link += "&off=" + run.puzzle->switches.at(*position.off).round;
  if (position.moves && position.on) link += "&on=" + run.puzzle->switches.at(*position.on).round;
  if (position.moves) link += "&moves=" + lab::to_link(*position.moves);
  if (position.moves && !position.friends_moves.empty())
    link += "&challenge=" + lab::to_challenge(position.friends_moves);
  if (position.solver != AnswerPosition::Solver::Unknown)
    link += position.solver == AnswerPosition::Solver::Reader ? "&solver=reader" : "&solver=shown";
  if (position.hint) link += base::text("&hint=", *position.hint + 1);
  if (position.first) link += base::text("&first=", *position.first + 1);
  for (const std::size_t variant : position.tried)
    link += base::text(variant == *position.tried.begin() ? "&tried=" : ".", variant + 1);
  return link;
}

}  // namespace raftarium::classroom

#include "lab/scenario/typed_goal.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <optional>
#include <vector>

#include "base/text.h"
#include "kv/command.h"

namespace raftarium::lab {

namespace {

using GoalKind = TypedGoal::Kind;

struct GoalPhrase {
  const char* words;  // as plain_words() gives them
  GoalKind kind;
  const char* what;
  const char* predicate;
  const char* note = "";
};

constexpr const char* kTwoLeaders =
    "Raft allows two leaders in different terms, because the older one cannot commit.";
constexpr std::array kGoalPhrases{
    GoalPhrase{"any rule of raft breaks", GoalKind::AnyViolation, "a rule of Raft breaks",
               "violations > 0"},
    GoalPhrase{"rule breaks", GoalKind::AnyViolation, "a rule of Raft breaks", "violations > 0"},
    GoalPhrase{"anything", GoalKind::AnyViolation, "a rule of Raft breaks", "violations > 0"},
    GoalPhrase{"two leaders", GoalKind::Other, "two servers lead at once", "leaders >= 2", kTwoLeaders},
    GoalPhrase{"split brain", GoalKind::Other, "two servers lead at once", "leaders >= 2", kTwoLeaders},
    GoalPhrase{"two leaders in one term", GoalKind::TwoLeadersInTerm, "two servers lead in one term",
               "count(role == leader and term == max_term) >= 2"},
    GoalPhrase{"no leader", GoalKind::Other, "no server leads", "leaders == 0"},
    GoalPhrase{"stale read", GoalKind::StaleRead, "a client gets a stale read", "stale_reads > 0"},
    GoalPhrase{"read is stale", GoalKind::StaleRead, "a client gets a stale read", "stale_reads > 0"},
};

// What may follow an entry or a server.
struct GoalEnding {
  std::string_view words;
  GoalKind kind;
};
constexpr std::array kGoalEndings{GoalEnding{" is lost", GoalKind::EntryLost},
                                  GoalEnding{" is overwritten", GoalKind::EntryLost},
                                  GoalEnding{" disappears", GoalKind::EntryLost},
                                  GoalEnding{" is committed", GoalKind::EntryCommitted},
                                  GoalEnding{" commits", GoalKind::EntryCommitted},
                                  GoalEnding{" leads", GoalKind::Leads},
                                  GoalEnding{" wins", GoalKind::Leads},
                                  GoalEnding{" becomes leader", GoalKind::Leads}};

// Lower case, without articles and without a mark at the end.
std::string plain_words(std::string_view text) {
  std::string all;
  for (std::string word : base::words_in(text)) {
    for (char& letter : word) letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
    if (word != "a" && word != "an" && word != "the") all += (all.empty() ? "" : " ") + word;
  }
  all.erase(all.find_last_not_of(".?!") + 1);
  return all;
}

// Without spaces and quotes, so that `x = "5"` is `x=5`.
std::string bare(std::string text) {
  std::erase_if(text, [](char letter) { return letter == ' ' || letter == '"'; });
  return text;
}

struct NamedEntry {
  raft::EntryId id;
  std::string write;  // empty if it is none
};

// The newest entry in any log that `wanted` names: "x=5", "entry2", or "" for any write.
std::optional<NamedEntry> newest_entry(const sim::World& world, const std::string& wanted) {
  std::optional<NamedEntry> newest;
  for (const raft::NodeId node : world.members()) {
    const member::Member& member = world.member(node);
    const raft::Status status = member.status();
    if (status.last_index < status.first_index) continue;
    const raft::Index end = status.last_index + 1;
    const auto found = member.running() ? member.node().entries(status.first_index, end, raft::kNoLimit)
                                        : member.storage().entries(status.first_index, end, raft::kNoLimit);
    for (const raft::Entry& entry : found.entries) {
      if (newest && std::pair(entry.term, entry.index) <= std::pair(newest->id.term, newest->id.index))
        continue;
      const bool has_command = entry.type == raft::EntryType::Normal && !entry.data.empty();
      const auto command = has_command ? kv::decode(entry.data) : base::Error{};
      const std::string write = command ? kv::describe(*command) : "";
      if (wanted == base::text("entry", entry.index) ||
          (command && (wanted.empty() || bare(write) == wanted)))
        newest = NamedEntry{{entry.term, entry.index}, write};
    }
  }
  return newest;
}

base::Result<TypedGoal> with_predicate(TypedGoal goal, const std::string& predicate,
                                       const sim::World& world) {
  auto parsed = Predicate::parse(predicate, world.members().size(), world.config().names);
  if (!parsed) return parsed.error();
  goal.reached = std::move(*parsed);
  return goal;
}

// An entry is lost for good once another entry is committed in its place.
base::Result<TypedGoal> goal_about_entry(GoalKind kind, const std::string& named, const sim::World& world) {
  constexpr std::size_t kLongestSubject = 24;  // bytes
  const bool is_index = plain_words(named).starts_with("entry ");
  const auto entry = newest_entry(world, bare(is_index ? plain_words(named) : named));
  if (!entry) {
    return base::Error{"No log holds " +
                       (named.empty() ? "a write"
                        : is_index    ? named
                                      : bare(named)) +
                       " now. Go to a moment at which a server has it."};
  }
  const auto [term, index] = entry->id;
  const bool is_loss = kind == GoalKind::EntryLost;
  const bool has_name = !entry->write.empty() && entry->write.size() <= kLongestSubject;
  const std::string term_there = base::text("term_at(", index, ")");
  return with_predicate({kind,
                         {},
                         base::text("entry ", index, entry->write.empty() ? "" : " (" + entry->write + ")",
                                    is_loss ? " is lost" : " is committed"),
                         is_loss ? "Another entry is committed in its place." : "",
                         has_name && !is_index ? entry->write : base::text("entry ", index),
                         entry->id},
                        base::text("any(commit >= ", index, " and ", term_there,
                                   is_loss ? " > 0 and " + term_there + " != " : " == ", term, ")"),
                        world);
}

base::Result<TypedGoal> goal_about_server(const std::string& named, const sim::World& world) {
  const auto node = world.config().names.find(named, world.members().size());
  const std::string server = node ? sim::name(*node) : named.front() == 's' ? "S" + named.substr(1) : named;
  const std::string name = node ? world.name(*node) : server;
  return with_predicate({GoalKind::Leads, {}, name + " leads", "", name}, server + ".role == leader",
                        world);
}

}  // namespace

base::Result<TypedGoal> read_typed_goal(std::string_view text, const sim::World& world) {
  const std::string plain = plain_words(text);
  for (const GoalPhrase& phrase : kGoalPhrases) {
    if (plain == phrase.words)
      return with_predicate({phrase.kind, {}, phrase.what, phrase.note}, phrase.predicate, world);
  }
  if (plain == "lost write") return goal_about_entry(GoalKind::EntryLost, "", world);
  const std::vector<std::string> words = base::words_in(text);
  for (const auto& [ending, kind] : kGoalEndings) {
    if (!plain.ends_with(ending)) continue;
    const std::string_view before = std::string_view(plain).substr(0, plain.size() - ending.size());
    if (kind == GoalKind::Leads && !before.contains(' ')) return goal_about_server(words.front(), world);
    if (kind == GoalKind::Leads) break;
    std::string named;
    for (std::size_t i = 0; i + base::words_in(ending).size() < words.size(); ++i)
      named += (i == 0 ? "" : " ") + words[i];
    return goal_about_entry(kind, before == "write" || before == "newest write" ? "" : named, world);
  }
  const std::string predicate(text);
  auto goal = with_predicate({GoalKind::Other, {}, predicate + " holds", "", predicate}, predicate, world);
  if (goal) return goal;
  const std::string& mistakes = goal.error().message;
  return base::Error{
      R"(Expected a goal like "two leaders", "x=5 is lost" or "S3 leads", or a predicate: )" +
      mistakes.substr(0, mistakes.find('\n'))};
}

}  // namespace raftarium::lab

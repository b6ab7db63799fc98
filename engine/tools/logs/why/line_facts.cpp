// The facts that take a list of patterns, and look for lines that match it.

#include "logs/why/facts.h"
#include "logs/why/liveness_evidence.h"

namespace raftarium::logs {

namespace {

using Takes = NamedFact::Takes;

// Whether any item of a list with commas passes the test.
template <class Test>
bool any_item(std::string_view list, const Test& test) {
  const auto [first, rest] = split_at(list, ',');
  return test(first) || (first.size() < list.size() && any_item(rest, test));
}

// Patterns are "kind", "kind/reason", "/reason" and "#sign".
bool matches(In in, const Event& event) {
  return any_item(in.argument, [&](std::string_view pattern) {
    if (pattern[0] == '#') return pattern.substr(1) == in.history.collection().sign(event);
    const auto [kind, reason] = split_at(pattern, '/');
    return (kind.empty() || kind == name_of(event.kind)) &&
           (reason.empty() || reason == name_of(event.reason));
  });
}

bool is_no_pattern(std::string_view pattern) {
  if (pattern.size() < 2 || pattern[0] == '#') return pattern.size() < 2;
  const auto [kind, reason] = split_at(pattern, '/');
  return (!kind.empty() && !kind_named(kind)) || (!reason.empty() && !reason_named(reason));
}

// Joins the matching lines into one fact: those by or about these members, if there are any.
Answer gather(In in, std::span<const Event> events, const MemberList* members = nullptr) {
  Answer all;
  for (const Event& event : events) {
    if (matches(in, event) && (members == nullptr || concerns(*members, event)))
      join(all, fact_of(in.history, event));
  }
  return all;
}

Answer line_is(In in) { return holds(!in.about.lines.empty() && matches(in, *in.about.lines[0])); }
Answer lines_near(In in) { return gather(in, nearby(in), &in.about.members); }
// Nearby lines in which a member of the case is on this side: their writer, or the peer that they name.
Answer lines_with(In in, MemberId Event::* side) {
  Answer all;
  for (const Event& event : nearby(in)) {
    if (contains(in.about.members, event.*side) && matches(in, event))
      join(all, fact_of(in.history, event));
  }
  return all;
}
// The members wrote a matching line about each peer with which a connection failed.
Answer lines_for_each_peer(In in) {
  const Answer all = lines_with(in, &Event::self);
  const auto lacks_line = [&](const Event& event) {
    return is_broken_connection(event) && contains(in.about.members, event.self) && event.peer != kNobody &&
           !contains(all->others, event.peer);
  };
  return holds(all && !any_of(nearby(in), lacks_line));
}
Answer lines_earlier(In in) { return gather(in, in.history.until(in.about.from_us - 1)); }
Answer lines_later(In in) { return gather(in, in.history.since(in.about.until_us + 1)); }

// The two parts of lines_near(): before the case begins, and from then on.
Answer lines_just_before(In in) {
  return gather(in, in.history.between(in.about.from_us - kNearbyUs, in.about.from_us - 1),
                &in.about.members);
}
Answer lines_from_start(In in) {
  return gather(in, in.history.between(in.about.from_us, in.about.until_us + kNearbyUs), &in.about.members);
}

// Lines of the process that wrote the case's line, at any time.
Answer lines_in_run(In in) {
  Answer all;
  if (in.about.lines.empty()) return all;
  for (const Event& event : in.history.events()) {
    if (event.process == in.about.lines[0]->process && matches(in, event))
      join(all, fact_of(in.history, event));
  }
  return all;
}

// The time from the case to the next matching line, or to the end of the logs.
Answer time_until(In in) {
  const Answer end = lines_later(in);
  Fact time{{}, in.about.from_us, end ? end->from_us : in.history.end_us()};
  time.amount_us = time.until_us - time.from_us;
  time.goes_on = !end;
  time.bound = end ? Fact::Bound::Exact : Fact::Bound::AtLeast;
  return time;
}

// The members with matching lines are at least half of all voters, and no leader was elected afterwards.
Answer majority_says(In in) {
  Answer all;
  MemberList saying;  // they have not known a leader since
  for (const Event& event : in.history.events()) {
    if (matches(in, event) && contains(in.chronicle.voters, event.self)) {
      join(all, fact_of(in.history, event));
      add_member(saying, event.self);
    }
    if (knows_leader(event)) std::erase(saying, event.self);
  }
  if (saying.size() < 2 || saying != all->members || !in.chronicle.size.is_exact ||
      saying.size() * 2 < in.chronicle.voters.size())
    return std::nullopt;
  return holds(!any_of(in.history.since(all->until_us), knows_leader), *all);
}

constexpr NamedFact kFactsOfLines[] = {
    {"is", line_is, Takes::Events},
    {"near", lines_near, Takes::Events},
    {"meanwhile", [](In in) { return gather(in, nearby(in)); }, Takes::Events},
    {"earlier", lines_earlier, Takes::Events},
    {"by", [](In in) { return lines_with(in, &Event::self); }, Takes::Events},
    {"about", [](In in) { return lines_with(in, &Event::peer); }, Takes::Events},
    {"later", lines_later, Takes::Events},
    {"just_before", lines_just_before, Takes::Events},
    {"from_start", lines_from_start, Takes::Events},
    {"in_run", lines_in_run, Takes::Events},
    {"time_until", time_until, Takes::Events},
    {"majority_says", majority_says, Takes::Events},
    {"each_peer", lines_for_each_peer, Takes::Events},
};

}  // namespace

std::span<const NamedFact> facts_of_lines() { return kFactsOfLines; }

bool are_patterns(std::string_view list) { return !any_item(list, is_no_pattern); }

bool lists(std::string_view words, std::string_view word) {
  return any_item(words, [&](std::string_view item) { return item == word; });
}

}  // namespace raftarium::logs

#include "logs/merge/history.h"

#include <algorithm>
#include <array>
#include <map>
#include <numeric>
#include <tuple>

#include "logs/lines/tables.h"
#include "logs/merge/clocks.h"

namespace raftarium::logs {

namespace {

// Sorts by time. Events of the same time stay in the order of their log.
void put_in_order(Collection& found) {
  // Rotated files of one log are ordered by their first lines.
  const LogNames logs(found);
  std::map<std::string_view, std::uint32_t> first_files;
  std::vector<std::pair<std::uint32_t, TimeUs>> ranks(found.files.size() + 1);
  for (const Process& process : found.processes) {
    auto& rank = ranks[process.first.file];
    if (rank.first == 0)
      rank = {first_files.try_emplace(logs.key(process).first, process.first.file).first->second,
              process.first_us};
  }
  const auto order_of = [&](const Event& event) {
    return std::tuple(event.time_us, ranks[event.place.file], event.place.file, found.written(event.place));
  };
  // Several events of the same line, such as a list, keep their order.
  const auto is_before = [&](const Event& a, const Event& b) { return order_of(a) < order_of(b); };
  if (!std::ranges::is_sorted(found.events, is_before)) std::ranges::stable_sort(found.events, is_before);
}

// If all files are in one folder, removes its name from their paths.
void shorten_paths(std::vector<std::string>& files) {
  if (files.size() < 2) return;
  std::string_view common = files.front();
  for (const std::string& file : files) {
    while (!file.starts_with(common)) common.remove_suffix(1);
  }
  const std::size_t folder = common.rfind('/') + 1;
  for (std::string& file : files) file.erase(0, folder);
}

}  // namespace

History::History(Collection found, std::string_view group) : found_(std::move(found)) {
  shorten_paths(found_.files);
  drop_wild_guesses(found_);
  complete_times(found_);
  if (group.empty()) survey_ = survey_groups(found_);
  part_clusters(found_);
  groups_ = std::max<std::size_t>(groups_in(found_).size(), 1);
  group_ =
      survey_.troubled.empty() ? group_called(found_, group).value_or(kNobody) : survey_.troubled[0].group;
  adopt_hosts(found_, group_);
  members_ = find_members(found_, group_);
  for (Event& event : found_.events) {
    event.self = member_of(event.process);
    event.peer = member_named(event.peer_name);
  }
  std::erase_if(found_.events, [](const Event& event) { return event.self == kNobody; });
  straighten_clocks(found_);
  straighten_by_messages(found_, members_);
  align_clocks(found_, members_);
  put_in_order(found_);
  drop_duplicates(true);  // before refining seconds, which may differ between two copies
  refine_seconds(found_);
  put_in_order(found_);
  drop_duplicates(false);
  std::vector<std::uint32_t> run_of(found_.processes.size());
  std::iota(run_of.begin(), run_of.end(), 0U);  // NOLINT(modernize-use-ranges): libc++ 19
  for (Member& member : members_.all) join_runs(member, run_of);
  if (!found_.events.empty()) end_us_ = found_.until_us;
  for (Event& event : found_.events) {
    event.process = run_of[event.process];
    event.dialect = process(event).dialect;
    end_us_ = std::max({end_us_, event.time_us, event.until_us});
  }
  complete_terms();
  sum_up_runs();
  build_indexes();
}

// In the format for any program, a candidacy may leave out its term. Its requests, votes or victory then give it.
void History::complete_terms() {
  std::vector<Event*> open(members().size(), nullptr);
  for (Event& event : found_.events) {
    if (!is_generic(event.dialect)) continue;
    Event*& candidacy = open[event.self];
    const bool gives_term = event.is(Kind::AskedVote, Kind::GotVote, Kind::Leader) && !event.pre_vote;
    if (candidacy != nullptr && gives_term && candidacy->term == 0) candidacy->term = event.term;
    if (event.is(Kind::Started, Kind::Restored, Kind::Follower, Kind::Follows, Kind::PreCandidate,
                 Kind::Leader))
      candidacy = nullptr;
    if (event.is(Kind::Candidate)) candidacy = &event;
  }
}

void History::build_indexes() {
  for (const Member& member : members()) {
    Runs& runs = runs_.emplace_back();
    for (const std::uint32_t index : member.processes) {
      const Process& run = process(index);
      runs.spans.emplace_back(run.first_us, run.last_us);
      runs.is_named = runs.is_named || run.id + run.name + run.address + run.label > 0 ||
                      (run.store != 0 && !run.has_several_stores);
      runs.was_restored = runs.was_restored || run.restored;
    }
    std::ranges::sort(runs.spans);
    for (std::size_t i = 1; i < runs.spans.size(); ++i)
      runs.spans[i].second = std::max(runs.spans[i].second, runs.spans[i - 1].second);
  }
  for (const Event& event : events()) {
    if (event.configuration != 0) configurations_.push_back(&event);
    if (event.is(Kind::SlowSync)) slow_syncs_.push_back(&event);
  }
}

void History::sum_up_runs() {
  std::array<std::uint64_t, kDialects> by_dialect{};
  std::vector<std::pair<bool, std::uint64_t>> by_product(products().size());
  for (const Member& member : members()) {
    for (const std::uint32_t index : member.processes) {
      const Process& run = process(index);
      end_us_ = std::max(end_us_, run.last_us);
      timeout_us_ = std::max(timeout_us_, run.election_us);
      by_dialect[static_cast<std::size_t>(run.dialect)] += run.events + 1;
      auto& rank = by_product[run.product];
      if (run.product != 0) rank = {!products()[run.product].is_library, rank.second + run.events + 1};
    }
  }
  program_ = static_cast<Dialect>(std::ranges::max_element(by_dialect) - by_dialect.begin());
  product_ = static_cast<ProductId>(std::ranges::max_element(by_product) - by_product.begin());
  const bool has_hashicorp = by_dialect[static_cast<std::size_t>(Dialect::Hashicorp)] > 0;
  if (timeout_us_ == 0) timeout_us_ = products()[product_].election_us;
  if (timeout_us_ == 0) timeout_us_ = (has_hashicorp ? 5 : 1) * kSecondUs;
}

MemberList History::members_of(const std::vector<Names::Id>& names) const {
  MemberList members = mapped(names, [this](Names::Id name) { return member_named(name); });
  std::erase(members, kNobody);
  std::ranges::sort(members);
  members.erase(std::ranges::unique(members).begin(), members.end());
  return members;
}

MemberList History::everyone() const {
  MemberList all(members().size());
  std::iota(all.begin(), all.end(), 0U);  // NOLINT(modernize-use-ranges): libc++ 19
  return all;
}

bool History::tells_of(MemberId member, TimeUs from_us, TimeUs until_us) const {
  const auto& spans = runs_[member].spans;
  return !spans.empty() && spans.front().first <= until_us && logged_until_us(member, until_us) > from_us;
}

TimeUs History::logged_until_us(MemberId member, TimeUs time_us) const {
  const auto& spans = runs_[member].spans;
  const auto later =
      std::ranges::partition_point(spans, [&](const auto& span) { return span.first <= time_us; });
  return later == spans.begin() ? 0 : std::prev(later)->second;
}

const Event* History::last_configuration(TimeUs time_us) const {
  const auto later = std::ranges::partition_point(
      configurations_, [&](const Event* event) { return event->time_us <= time_us; });
  return later == configurations_.begin() ? nullptr : *std::prev(later);
}

std::span<const Event* const> History::slow_syncs(TimeUs from_us, TimeUs until_us) const {
  const auto first = std::ranges::partition_point(
      slow_syncs_, [&](const Event* event) { return event->time_us < from_us; });
  const auto end = std::ranges::partition_point(
      slow_syncs_, [&](const Event* event) { return event->time_us <= until_us; });
  return {std::to_address(first), std::to_address(std::max(first, end))};
}

std::span<const Event> History::between(TimeUs from_us, TimeUs until_us) const {
  const auto first =
      std::ranges::partition_point(events(), [&](const Event& event) { return event.time_us < from_us; });
  const auto end =
      std::ranges::partition_point(events(), [&](const Event& event) { return event.time_us <= until_us; });
  return {std::to_address(first), std::to_address(std::max(first, end))};
}

// One run of a program may continue in another file. If a file ends during the start, this would look like a restart.
void History::join_runs(Member& member, std::vector<std::uint32_t>& run_of) {
  constexpr TimeUs kMaxGapUs = 60 * kSecondUs;
  const auto continues = [](const Process& run, const Process& next) {
    const TimeUs gap_us = next.first_us - run.last_us;
    const bool is_starting = run.begins && !run.restored;
    const bool is_apart = run.first.file != next.first.file || (run.part != next.part && is_starting);
    if (!is_apart || is_generic(next.dialect) || gap_us < -kSecondUs || gap_us > kMaxGapUs) return false;
    // A program may write several lines about its start.
    if (next.begins) return is_starting && run.events == 0 && gap_us < 2 * kSecondUs;
    return !next.restored || is_starting;
  };
  std::vector<std::uint32_t> runs;
  for (const std::uint32_t index : member.processes) {
    const Process& next = found_.processes[index];
    if (runs.empty() || !continues(found_.processes[runs.back()], next)) {
      runs.push_back(index);
      continue;
    }
    Process& run = found_.processes[run_of[index] = runs.back()];
    run.learn_from(next);
    run.last_us = std::max(run.last_us, next.last_us);
    run.lines += next.lines;
    run.events += next.events;
    run.restored = run.restored || next.restored;
    run.searched = run.searched && next.searched;
  }
  member.processes = std::move(runs);
}

// Removes events that occur in two files, or twice in one.
void History::drop_duplicates(bool of_files) {
  const std::size_t near = of_files ? 512 : 64;
  auto& events = found_.events;
  const auto same = [&](const Event& a, const Event& b) {
    return a.kind == b.kind && a.self == b.self && a.peer_name == b.peer_name && a.term == b.term &&
           a.other_term == b.other_term && a.pre_vote == b.pre_vote && a.reason == b.reason &&
           a.configuration == b.configuration && a.sign == b.sign && a.detail == b.detail &&
           (a.kind != Kind::Committed ||
            (a.log.index == b.log.index && a.log.term == b.log.term && a.content == b.content));
  };
  std::size_t kept = 0;
  std::size_t moment = 0;  // start of the events with the current time
  for (std::size_t i = 0; i < events.size(); ++i) {
    if (kept > 0 && events[kept - 1].time_us != events[i].time_us) moment = kept;
    const std::size_t from = std::max(moment, kept > near ? kept - near : 0);
    const bool again = any_of(std::span(events).subspan(from, kept - from), [&](const Event& before) {
      return (before.place.file != events[i].place.file || !of_files) && same(before, events[i]);
    });
    if (!again) events[kept++] = events[i];
  }
  duplicates_ += events.size() - kept;
  events.resize(kept);
}

}  // namespace raftarium::logs

#include "simulation/options.h"

#include <array>
#include <memory>

#include "simulation/scheduler.h"

namespace raftarium::simulation {

namespace {

// Sends every condition through the hook's path, and changes no answer.
class PaperHook : public raft::RuleHook {
 public:
  bool answers(raft::Condition /*condition*/) const override { return true; }
  std::int64_t answer(const raft::Ruling& question) const override { return question.standard; }
};

raft::Dialect draw_dialect(Dice& dice) {
  raft::Dialect mixed;
  for (std::size_t option = 0; option < raft::kDialectOptionCount; ++option)
    mixed = mixed.with(static_cast<raft::DialectOption>(option), dice.coin());
  return dice.one_of({raft::Dialect::etcd(), raft::Dialect::paper(), mixed});
}

std::shared_ptr<const raft::Snapshot> draw_first(Dice& dice) {
  raft::Snapshot first;
  first.index = raft::Index(dice.one_of({0U, 0U, 1U, 7U}));
  first.term = raft::Term(first.index.is_zero() ? 0 : 1);
  const std::uint32_t voters = dice.one_of({1U, 2U, 3U, 3U, 3U, 4U});
  for (std::uint32_t id = 1; id <= voters; ++id) first.conf_state.voters.emplace_back(id);
  if (dice.one_in(4)) first.conf_state.learners.emplace_back(voters + 1);
  if (dice.coin()) first.conf_state.addresses.push_back({raft::NodeId(1), "one.example:1"});
  return std::make_shared<const raft::Snapshot>(std::move(first));
}

// Each of the oldest fixes is sometimes left out alone. Seldom, all from one version on are.
raft::Fixes draw_fixes(Dice& dice) {
  raft::Fixes fixes = raft::Fixes::of_version(dice.one_in(16) ? 2 + static_cast<int>(dice.below(6)) : 99);
  if (dice.one_in(5)) fixes = fixes.without("see_successors_through");
  constexpr std::array<raft::Fix, 6> kOthers{"answer_older_leaders", "number_stays",   "patient_probes",
                                             "number_setbacks",      "join_caught_up", "merge_held_reads"};
  for (const raft::Fix fix : kOthers) {
    if (dice.one_in(12)) fixes = fixes.without(fix);
  }
  return fixes;
}

std::uint64_t size_of(Dice& dice, std::initializer_list<std::uint64_t> sizes) { return dice.one_of(sizes); }

}  // namespace

// NOLINTBEGIN(bugprone-macro-parentheses): the arguments are names and statements
#define OPTION(when, field, value)                                                 \
  Option {                                                                         \
    #field, Drawn::when,                                                           \
        [](Settings& settings, [[maybe_unused]] Dice& dice) {                      \
          [[maybe_unused]] auto& [config, options] = settings;                     \
          field = value;                                                           \
        },                                                                         \
        [](const Settings& a, const Settings& b) { return !(a.field == b.field); } \
  }
#define SET_BY_THE_RUN(field) OPTION(ByTheRun, field, {})
// NOLINTEND(bugprone-macro-parentheses)

const std::vector<Option>& all_options() {
  using raft::kNoLimit;
  static const auto kHook = std::make_shared<const PaperHook>();
  static const std::vector<Option> kOptions{
      SET_BY_THE_RUN(config.id),
      SET_BY_THE_RUN(config.applied),
      SET_BY_THE_RUN(config.incarnation),
      SET_BY_THE_RUN(config.bugs),
      SET_BY_THE_RUN(options.must_exist),
      SET_BY_THE_RUN(options.first_start),
      SET_BY_THE_RUN(options.tell_entries),

      OPTION(PerCluster, config.election_ticks, dice.one_of({4, 6, 10})),
      OPTION(PerCluster, config.heartbeat_ticks, dice.one_of({1, 1, config.election_ticks / 3})),
      OPTION(PerCluster, config.check_quorum, dice.coin()),
      OPTION(PerCluster, config.pre_vote, dice.coin()),
      OPTION(PerCluster, config.dialect, draw_dialect(dice)),
      OPTION(PerCluster, config.no_op_entry, !dice.one_in(3)),
      OPTION(PerCluster, config.hook,
             config.dialect == raft::Dialect::paper() && dice.one_in(4) ? kHook : nullptr),
      OPTION(PerCluster, config.disable_conf_change_validation, dice.one_in(20)),
      OPTION(PerCluster, options.fixes, draw_fixes(dice)),
      OPTION(PerCluster, config.fixes, options.fixes),  // for the core alone
      OPTION(PerCluster, config.wait_after_restart,
             config.check_quorum && !is_legacy(settings) && dice.coin()),
      OPTION(PerCluster, config.read_only,
             config.wait_after_restart && dice.coin() ? raft::ReadOnlyMode::LeaseBased
                                                      : raft::ReadOnlyMode::Safe),
      OPTION(PerCluster, options.first, draw_first(dice)),
      OPTION(PerCluster, options.cluster, 1 + dice.below(3)),
      OPTION(PerCluster, options.needs_admission, dice.coin()),

      OPTION(PerStart, config.seed, dice.next()),
      OPTION(PerStart, config.election_max_ticks,
             dice.one_of({0, config.election_ticks + 3, 4 * config.election_ticks})),
      OPTION(PerStart, config.max_size_per_msg, size_of(dice, {0, 100, 1000, 1U << 20U, kNoLimit})),
      OPTION(PerStart, config.max_committed_size_per_ready, size_of(dice, {0, 1, 300, kNoLimit})),
      OPTION(PerStart, config.max_uncommitted_size, size_of(dice, {0, 100, 3000, kNoLimit})),
      OPTION(PerStart, config.max_inflight_msgs, dice.one_of({1, 3, 256})),
      OPTION(PerStart, config.max_inflight_bytes, size_of(dice, {0, config.max_size_per_msg, kNoLimit})),
      OPTION(PerStart, config.async_storage_writes, dice.coin()),
      OPTION(PerStart, config.batch_appends, dice.coin()),
      OPTION(PerStart, config.announce_commits, !dice.one_in(3)),
      OPTION(PerStart, config.disable_proposal_forwarding, dice.one_in(6)),
      OPTION(PerStart, config.step_down_on_removal, dice.coin()),
      OPTION(PerStart, options.request_timeout_ticks, size_of(dice, {0, 8, 50})),
      OPTION(PerStart, options.clock.tick_us, dice.one_in(8) ? 0 : kTick),  // the run adds the clock itself
      OPTION(PerStart, options.propose_again, dice.coin()),
      OPTION(PerStart, options.wal.segment_bytes, size_of(dice, {1, 700, 2000, 16'000})),
      OPTION(PerStart, options.wal.syncs_beside, dice.coin()),
      OPTION(PerStart, options.wal.waits_for_room, !dice.one_in(3)),
      OPTION(PerStart, options.snapshot.entries, size_of(dice, {0, 1, 4, 20})),
      OPTION(PerStart, options.snapshot.bytes, size_of(dice, {0, 0, 500, 5000})),
      OPTION(PerStart, options.snapshot.keep_entries, size_of(dice, {0, 0, 2, 30})),
      OPTION(PerStart, options.snapshot.keep_bytes, size_of(dice, {0, 200, 1U << 20U})),
      OPTION(PerStart, options.snapshot.in_proportion, dice.coin()),
      OPTION(PerStart, options.snapshot.whole_to, size_of(dice, {0, 0, 1000})),
      OPTION(PerStart, options.snapshot.beside, dice.coin()),
  };
  return kOptions;
}

#undef SET_BY_THE_RUN
#undef OPTION

void draw_options(Drawn when, Settings& settings, Dice& dice) {
  for (const Option& option : all_options()) {
    if (option.when == when) option.draw(settings, dice);
  }
}

bool is_legacy(const Settings& settings) { return !settings.options.fixes.has("sync_before_campaign"); }

}  // namespace raftarium::simulation

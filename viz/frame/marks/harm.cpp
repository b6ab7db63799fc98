#include "viz/frame/marks/harm.h"

#include <algorithm>
#include <bitset>

#include "base/text.h"
#include "viz/frame/conflicts.h"
#include "viz/frame/entry_words.h"
#include "viz/frame/marks/step.h"

namespace raftarium::viz {
namespace {

// Old logs and wrong stores stay, but most other facts pass. So the notes are in the past tense.
std::string harm_note(const sim::Violation& violation, const sim::Names& names) {
  using Property = sim::Property;
  const std::vector<raft::NodeId>& nodes = violation.nodes;
  switch (violation.property) {
    case Property::ElectionSafety:
      if (nodes.front() == nodes.back()) return base::text("led term ", violation.about, " twice");
      return base::text(names.of(nodes.front()), " and ", names.of(nodes.back()), " both led term ",
                        violation.about);
    case Property::LeaderCompleteness:
      return base::text("led term ", violation.about, ", but lacked a committed entry");
    case Property::OneVote:
      if (nodes.size() == 3) return base::text("voted twice in term ", violation.about);
      break;
    case Property::AppliedOnce:
      return "a request took effect twice";
    default:
      break;
  }
  return {};
}

class HarmFinder {
 public:
  HarmFinder(const sim::World& world, const std::vector<sim::Violation>& violations, Frame& frame)
      : world_(world), violations_(violations), frame_(frame) {}

  void add_losses(const lab::History& history) {
    using Kind = lab::LogChange::Kind;
    // In a sound log too, a copy may be overwritten before another copy commits.
    const auto is_of_entries = [](const sim::Violation& one) {
      return one.property == sim::Property::Durability ||
             (sim::does_harm(one.property) && one.property != sim::Property::ElectionSafety);
    };
    if (std::ranges::none_of(violations_, is_of_entries)) return;
    for (const lab::LogChange& change : history.log_changes) {
      if (change.event > frame_.event) break;
      // A crash may take an entry that others have committed without this server.
      const bool counts = change.kind == Kind::Overwritten || change.kind == Kind::MissingAtStart ||
                          change.kind == Kind::Wiped || is_named(change.node, sim::Property::Durability);
      for (const raft::Entry& entry : change.entries) {
        if (counts && lacks_committed(member(change.node), entry.id())) {
          add_lost(member(change.node), view_of_entry(entry, *frame_.cluster),
                   change.kind != Kind::Overwritten                                       ? "lost"
                   : change.entries.front().index > member(change.node).status.last_index ? "deleted"
                                                                                          : "overwritten");
        }
      }
    }
  }

  void add_missing() {
    for (const sim::Violation& violation : violations_) {
      if (violation.property == sim::Property::LeaderCompleteness)
        add_missing(member(violation.nodes.front()), raft::Term(violation.about));
    }
  }

  // For the first violation of each property. Its name alone says too little to stand beside other marks.
  void add_notes() {
    std::bitset<sim::kPropertyCount> seen;
    for (const sim::Violation& violation : violations_) {
      const auto property = static_cast<std::size_t>(violation.property);
      if (seen[property] || violation.nodes.empty() || violation.nodes.front() == raft::kNone) continue;
      seen.set(property);
      std::string note = harm_note(violation, frame_.names);
      if (note.empty() &&
          std::ranges::none_of(frame_.members, [](const MemberView& one) { return one.harm.any(); }))
        note = violation.property == sim::Property::OneVote
                   ? "voted before saving its state"
                   : base::text("violated: ", sim::describe(violation.property));
      if (violation.property == sim::Property::ElectionSafety)
        member(violation.nodes.back()).harm.note = note;
      if (!note.empty()) member(violation.nodes.front()).harm.note = note;
    }
  }

  // The first two servers whose state machines have parted.
  void add_values() {
    for (MemberView& one : frame_.members) {
      for (MemberView& other : frame_.members) {
        if (one.id < other.id && mark_values(one, other)) return;
      }
    }
  }

  // One copy of the first lost entry, if possible on a server that has applied it.
  void add_kept() {
    const auto loser =
        std::ranges::find_if(frame_.members, [](const MemberView& one) { return !one.harm.lost.empty(); });
    if (loser == frame_.members.end()) return;
    const EntryView& lost = loser->harm.lost.front();
    MemberView* keeper = nullptr;
    for (MemberView& one : frame_.members) {
      const EntryView* own = entry_at(one, lost.index);
      if (own != nullptr && same_entry(*own, lost) &&
          (keeper == nullptr || (has_applied(one, *own) && !has_applied(*keeper, lost))))
        keeper = &one;
    }
    if (keeper != nullptr) keeper->harm.kept = lost.index;
  }

 private:
  MemberView& member(raft::NodeId id) {
    return frame_.members.at(static_cast<std::size_t>(id.value() - 1));
  }

  bool is_named(raft::NodeId id, sim::Property property) const {
    return std::ranges::any_of(violations_, [&](const sim::Violation& one) {
      return one.property == property && contains(one.nodes, id);
    });
  }

  bool lacks_committed(const MemberView& server, raft::EntryId entry) const {
    if (server.harm.lost.size() == kMaxLost || entry.index <= server.snapshot_index ||
        world_.checkers().committed_term(entry.index) != entry.term)
      return false;
    const auto own = entry_in(world_, server.id, entry.index);
    return !own || own->term != entry.term;
  }

  static void add_lost(MemberView& server, EntryView entry, const char* how) {
    Harm& harm = server.harm;
    if (!harm.lost.empty() && (entry.index <= harm.lost.back().index || std::string_view(harm.how) != how))
      return;
    harm.how = how;
    entry.committed = true;  // the log that it was copied from may not know that
    harm.lost.push_back(std::move(entry));
  }

  // The committed entries without which a server has become the leader of `term`.
  void add_missing(MemberView& leader, raft::Term term) {
    for (const MemberView& other : frame_.members) {
      if (&other == &leader) continue;
      for (const auto* entries : {&other.harm.lost, &other.entries}) {
        for (const EntryView& entry : *entries) {
          if (entry.term < term && lacks_committed(leader, {entry.term, entry.index}))
            add_lost(leader, entry, kMissing.data());
        }
      }
    }
  }

  // A crashed server has forgotten what it had applied. The violation still names it, beside the other entry's term.
  bool has_applied(const MemberView& server, const EntryView& entry) const {
    if (server.process != Process::Crashed) return entry.index <= server.status.applied;
    return world_.checkers().committed_term(entry.index) == entry.term &&
           std::ranges::any_of(violations_, [&](const sim::Violation& one) {
             const bool is_of_entries = one.property == sim::Property::StateMachineSafety ||
                                        one.property == sim::Property::LeaderCompleteness;
             return is_of_entries && one.nodes.size() == 2 && one.nodes.back() == server.id;
           });
  }

  static std::string value_at(const MemberView& server, const std::string& key) {
    const auto pair = std::ranges::find(server.store, key, &kv::KeyValue::key);
    return pair == server.store.end() ? "no " + key : kept_without_padding(text_of(*pair));
  }

  static bool mark_if_different(MemberView& one, std::string value, MemberView& other,
                                std::string other_value) {
    if (value == other_value) return false;
    one.harm.value = (one.process == Process::Crashed ? "was " : "") + std::move(value);
    other.harm.value = (other.process == Process::Crashed ? "was " : "") + std::move(other_value);
    one.harm.differs_from = other.id;
    other.harm.differs_from = one.id;
    return true;
  }

  bool mark_values(MemberView& one, MemberView& other) const {
    if (one.store.size() == kKeysShown || other.store.size() == kKeysShown)
      return false;  // keys may be left out
    for (const EntryView& own : one.entries) {
      const EntryView* theirs = entry_at(other, own.index);
      if (theirs == nullptr || same_entry(own, *theirs) || !has_applied(one, own) ||
          !has_applied(other, *theirs))
        continue;
      for (const EntryView* entry : {&own, theirs}) {
        const auto command = kv::decode(entry->data);
        const MemberView& without = entry == &own ? other : one;
        if (!command.ok() || command->key.empty() || without.process == Process::Crashed) continue;
        const auto value = [&](const MemberView& server) {
          return server.process == Process::Crashed ? entry->text : value_at(server, command->key);
        };
        if (mark_if_different(one, value(one), other, value(other))) return true;
      }
    }
    // Equal logs can end in different stores too.
    if (one.process == Process::Crashed || other.process == Process::Crashed ||
        one.status.applied != other.status.applied || one.snapshot_transfer || other.snapshot_transfer ||
        one.store == other.store)
      return false;
    const std::vector<kv::KeyValue>& larger =
        one.store.size() < other.store.size() ? other.store : one.store;
    return std::ranges::any_of(larger, [&](const kv::KeyValue& pair) {
      return mark_if_different(one, value_at(one, pair.key), other, value_at(other, pair.key));
    });
  }

  const sim::World& world_;
  const std::vector<sim::Violation>& violations_;
  Frame& frame_;
};

}  // namespace

void add_harm(const lab::Timeline& timeline, const std::vector<sim::Violation>& violations, Frame& frame) {
  if (violations.empty()) return;
  HarmFinder finder(timeline.world(), violations, frame);
  finder.add_losses(timeline.history());
  finder.add_missing();
  finder.add_values();
  finder.add_kept();
  finder.add_notes();
}

std::string missed_write(const sim::World& world, const sim::Request& read) {
  constexpr std::size_t kLookedBack = 500;
  const bool is_answered = read.is_read() && read.state == sim::RequestState::Committed;
  if (!is_answered || read.index >= read.floor) return {};
  const auto at = static_cast<std::size_t>(read.id - 1);
  for (std::size_t i = at; i-- > (at > kLookedBack ? at - kLookedBack : 0);) {
    const sim::Request& write = world.requests()[i];
    if (!write.is_read() && write.succeeded && write.state == sim::RequestState::Committed &&
        write.done_us <= read.sent_us && write.effect_index() > read.index && write.key() == read.key())
      return kept_without_padding(write.kind == sim::Request::Kind::Delete
                                      ? "delete " + write.key()
                                      : write.key() + "=" + write.written());
  }
  return {};
}

}  // namespace raftarium::viz

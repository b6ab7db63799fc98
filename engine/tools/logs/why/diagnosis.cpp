#include "logs/why/diagnosis.h"

#include "logs/why/liveness_evidence.h"
#include "logs/why/unexplained.h"
#include "logs/why/wording.h"

namespace raftarium::logs {

namespace {

// A cause with all the cases that it explains.
struct Draft {
  const Cause* cause = nullptr;
  Case worst;  // the case that the sentences describe
  // The worst case's first fact that shows the cause and names members. Without such a fact, the case itself.
  Fact principal;
  Fact all;                    // the principal facts of all cases
  std::vector<Fact> scopes{};  // of each case: the members and the time that it can explain
  SpanIndex scope_index{};
  Answer no_writes{};
  Fact fell{};  // the leaders whose fall has no cause of its own
  bool moved_leader = false;
  bool lasts = false;  // a line's trouble is not over when the logs end

  void add_scope(Fact scope) { scope_index.add(scopes.emplace_back(std::move(scope))); }
};

// Cases of these kinds are parts of one trouble, however many members report it.
bool is_shared(const Cause& cause) { return cause.about == "line" || cause.about == "no_leader"; }

// Whether one cause can lead to the other. "Cause unknown" never replaces what a line shows.
bool may_explain(const Cause& earlier, const Cause& cause) {
  if (any_of(cause.symptom_of, [&](const std::string& word) { return earlier.is_called(word); }))
    return true;
  if (earlier.family == "unexplained" && cause.about == "line" && cause.sureness != Sureness::Possible)
    return false;
  return cause.symptom != Symptom::None && earlier.explains >= cause.symptom;
}

auto gravity(const Answer& no_writes) {
  return std::pair(no_writes && no_writes->goes_on, no_writes ? no_writes->amount_us : -1);
}

// Sums up the cases of one cause. Fact::count is how often it happened. If it happened once, Fact::number is how many
// leaders it deposed. Fact::others are the further members of planned work, without removed ones.
Answer repeats_of(const History& history, const Chronicle& chronicle, const Draft& draft) {
  if (is_shared(*draft.cause) || draft.scopes.size() < 2) return std::nullopt;
  Fact repeats{{}, draft.all.from_us};
  repeats.others = filtered(draft.all.members, [&](MemberId one) {
    return !contains(draft.principal.members, one) && !is_removed(history, chronicle, one);
  });
  const bool once =
      all_of(draft.scopes, [&](const Fact& scope) { return scope.from_us == repeats.from_us; });
  for (const Fact& scope : draft.scopes)
    repeats.until_us = std::max(repeats.until_us, once ? scope.until_us : scope.from_us);
  if (!draft.cause->planned) (once ? repeats.number : repeats.count) = draft.scopes.size();
  return repeats;
}

class Doctor {
 public:
  Doctor(const History& history, const Chronicle& chronicle, const Knowledge& knowledge)
      : history_(history), chronicle_(chronicle), knowledge_(knowledge) {}

  Diagnosis diagnose() {
    auto open = find_cases(history_, chronicle_);
    for (const Cause& cause : knowledge_.causes)
      std::erase_if(open[cause.about], [&](const Case& one) { return explain(cause, one); });
    // Trouble that stopped writes or still lasts comes first. Otherwise, the order of the causes holds.
    const auto rank = [](const Draft& draft) {
      const bool grave = draft.moved_leader || draft.no_writes || draft.lasts || draft.cause->lasts;
      return !grave ? 2 : draft.cause->planned ? 1 : 0;
    };
    std::ranges::stable_sort(drafts_, {}, rank);
    Diagnosis diagnosis;
    diagnosis.findings = mapped(drafts_, [this](const Draft& draft) { return finding_of(draft); });
    diagnosis.healthy = drafts_.empty() && !chronicle_.leader_terms.empty();
    diagnosis.trouble = any_of(drafts_, [](const Draft& draft) {
      return !draft.cause->planned || gravity(draft.no_writes).first;
    });
    Draft whole;
    whole.worst.fact = {{}, history_.begin_us(), history_.end_us()};
    diagnosis.summary = drafts_.empty() ? say("{@no_finding}", whole) : diagnosis.findings.front().what;
    if (drafts_.empty()) diagnosis.advice = say("{@no_finding_advice}", whole);
    diagnosis.found_trouble = diagnosis.trouble;
    add_unexplained(history_, chronicle_, knowledge_, diagnosis);
    return diagnosis;
  }

 private:
  Answer ask(const Case& one, std::string_view question) const {
    return logs::ask({history_, chronicle_, one.fact, one.leader_term, one.outage}, question);
  }
  Answer check(const Case& one, std::string_view condition) const {
    for (const std::string_view fact : split(condition, " or ")) {
      if (auto found = fact[0] == '!' ? holds(!ask(one, fact.substr(1))) : ask(one, fact)) return found;
    }
    return std::nullopt;
  }

  // Returns the principal fact with the lines of all facts, or nullopt if the cause does not fit.
  Answer fit(const Cause& cause, const Case& one) const {
    std::vector<Fact> facts;
    for (const std::string& condition : cause.shown_by) {
      Answer fact = check(one, condition);
      if (!fact) return std::nullopt;
      facts.push_back(std::move(*fact));
    }
    if (any_of(cause.contradicted_by, [&](auto& against) { return check(one, against).has_value(); }))
      return std::nullopt;
    const Fact* named = first_of(facts, [](const Fact& fact) { return !fact.members.empty(); });
    Fact principal = named == nullptr ? one.fact : *named;
    // The best line of the cause and that of its effect come first.
    facts.insert(facts.begin(), {principal, one.fact});
    principal.lines.clear();
    for (std::size_t rank = 0; rank < kMaxEvidence; ++rank) {
      for (const Fact& fact : facts) principal.prove(rank < fact.lines.size() ? fact.lines[rank] : nullptr);
    }
    return principal;
  }

  // Whether the draft of an earlier cause accounts for this case.
  bool accounts_for(const Draft& draft, const Cause& cause, const Case& one, const Fact& scope) const {
    const bool by_fall = cause.about == "outage" && draft.worst.leader_term != nullptr && !cause.planned;
    const bool graver = may_explain(*draft.cause, cause);
    const bool both_fell = one.leader_term != nullptr && draft.worst.leader_term != nullptr;
    if (draft.cause == &cause || both_fell || (!by_fall && !graver)) return false;
    // Trouble with one peer does not explain trouble with another one.
    const auto is_new = [&](MemberId peer) {
      return !contains(draft.all.members, peer) && !contains(draft.all.others, peer);
    };
    if (draft.cause->about == "line" && draft.cause->explains < Symptom::Down &&
        !draft.all.others.empty() && one.leader_term == nullptr && any_of(scope.others, is_new))
      return false;
    // A line after a crash does not explain it.
    const TimeUs after_us =
        one.leader_term != nullptr && cause.symptom == Symptom::Down ? kSecondUs : kNearbyUs;
    const TimeUs before_us = by_fall ? kBecauseUs : kNearbyUs;
    const TimeUs from_us = scope.from_us - before_us;
    const TimeUs until_us = scope.until_us + std::min(before_us, after_us);
    // A slow follower does not make another one start an election.
    const bool is_slow = draft.cause->symptom == Symptom::Slowness || draft.cause->is_called("slow_disk") ||
                         draft.cause->is_called("overloaded");
    const Answer bystander = is_slow && one.leader_term != nullptr ? ask(one, "bystander") : Answer();
    // A member that is merely slow still reaches its peers.
    const bool is_about_peer =
        cause.about == "line" && cause.symptom == Symptom::Election && !scope.others.empty();
    const bool isolates = draft.cause->explains >= Symptom::Unreachable || draft.cause->about != "line";
    const MemberList& concerned = is_about_peer && !isolates ? scope.others : scope.members;
    return any_of(draft.scope_index.find(draft.scopes, from_us, until_us), [&](const Fact& known) {
      if (bystander && known.members == bystander->members) return false;
      const bool shared =
          any_of(concerned, [&](MemberId member) { return contains(known.members, member); });
      return (shared || (cause.symptom == Symptom::Election && !is_about_peer)) &&
             touches(known, from_us, until_us);
    });
  }

  // Returns false if the cause does not fit the case.
  bool explain(const Cause& cause, const Case& one) {
    const Answer principal = fit(cause, one);
    if (!principal) return false;
    Fact scope = *principal;
    add_members(scope.members, principal->others);
    Answer no_writes =
        cause.about == "no_leader" ? holds(tell_of_leaders(history_), one.fact) : ask(one, cause.no_writes);
    const auto explains_it = [&](const Draft& draft) { return accounts_for(draft, cause, one, scope); };
    auto draft = std::ranges::find_if(drafts_, explains_it);
    if (draft == drafts_.end()) {
      draft = draft_for(cause, one, *principal);
      const bool worse =
          std::tuple(gravity(no_writes), principal->goes_on, principal->amount_us) >
          std::tuple(gravity(draft->no_writes), draft->principal.goes_on, draft->principal.amount_us);
      // Further leaders that fall because of the same event are only its consequences.
      if (worse && draft->cause == &cause && principal->from_us != draft->principal.from_us) {
        draft->worst = one;
        draft->principal = *principal;
      }
      draft->lasts = draft->lasts ||
                     (cause.about == "line" && cause.explains >= Symptom::Unreachable && !ask(one, "over"));
      draft->add_scope(std::move(scope));
    } else if (cause.about == "line" && draft->cause->about == "line") {
      draft->add_scope(std::move(scope));
    } else if (one.leader_term != nullptr) {
      add_member(draft->fell.members, one.leader_term->member);
    }
    draft->moved_leader = draft->moved_leader || one.leader_term != nullptr || cause.about == "no_leader";
    if (no_writes && draft->cause->family == "slow_disk") begin_with_sync(*no_writes, one);
    if (cause.about == "no_leader" && no_writes && draft->no_writes &&
        draft->no_writes->until_us >= no_writes->from_us - kNearbyUs)
      no_writes = joined(*draft->no_writes, *no_writes);
    if (gravity(no_writes) >= gravity(draft->no_writes)) draft->no_writes = no_writes;
    return true;
  }

  // A slow sync is logged at its end. If the member's trouble follows, writes stopped when the sync began. Messages
  // that waited for the sync restart the election timer, which then runs for up to two election timeouts.
  void begin_with_sync(Fact& gap, const Case& one) const {
    const TimeUs noticed_us = gap.from_us;
    for (const Event* sync :
         history_.slow_syncs(noticed_us - 2 * history_.timeout_us(), noticed_us + kLongestSyncUs)) {
      TimeUs from_us = sync->time_us - sync->duration_us;
      if (one.leader_term != nullptr && !one.leader_term->before)
        from_us = std::max(from_us, one.leader_term->from_us);
      if (!contains(one.fact.members, sync->self) || from_us >= gap.from_us) continue;
      gap.amount_us += gap.from_us - from_us;
      gap.from_us = from_us;
      if (gap.bound != Fact::Bound::AtLeast) gap.bound = Fact::Bound::About;
    }
  }

  // If a majority has no leader, the whole cluster has none. Without a list of voters, the logs may be those of a
  // minority, so a leader that goes on counts for more.
  Fact joined(Fact gap, const Fact& more) const {
    const bool everywhere = gap.members.empty();
    gap.join(more);
    gap.amount_us = gap.until_us - gap.from_us;
    const bool are_most = gap.members.size() > 1 && gap.members.size() * 2 > history_.members().size();
    const bool may_be_led = chronicle_.voters.empty() && leader_at(chronicle_, gap.until_us) != nullptr;
    if (everywhere || (are_most && !may_be_led)) gap.members.clear();
    return gap;
  }

  // Repeats of a cause share a draft, and so does all planned work.
  std::vector<Draft>::iterator draft_for(const Cause& cause, const Case& one, const Fact& principal) {
    const auto draft = std::ranges::find_if(drafts_, [&](const Draft& known) {
      const bool same = known.principal.members == principal.members && cause.about != "broken_rule";
      return (known.cause == &cause && (is_shared(cause) || same)) ||
             (cause.planned && known.cause->planned && known.cause->symptom == cause.symptom);
    });
    if (draft == drafts_.end()) return drafts_.insert(draft, {&cause, one, principal, principal});
    draft->all.join(principal);
    return draft;
  }

  std::string say(std::string_view words, const Draft& draft) const {
    const bool shared = draft.cause != nullptr && is_shared(*draft.cause);
    const Case about = shared ? Case{draft.all} : draft.worst;
    const auto fact = [&](std::string_view question) -> Answer {
      if (question.empty()) return shared ? draft.all : draft.principal;
      if (question == "several") return holds(draft.principal.members.size() > 1);
      if (question == "no_writes") return draft.no_writes;
      if (question == "fell" && !draft.fell.members.empty()) return draft.fell;
      return question == "repeats" ? repeats_of(history_, chronicle_, draft) : check(about, question);
    };
    // "the leader this member" is just "the leader".
    std::string text(trimmed(fill(words, history_, knowledge_.phrases, fact)));
    if (const std::size_t at = text.find("leader this member"); at != kNone) text.replace(at, 18, "leader");
    return text;
  }

  Finding finding_of(const Draft& draft) const {
    const Cause& cause = *draft.cause;
    const Process* versioned = last_of(history_.processes(), &Process::version);
    const Remedy& remedy = knowledge_.remedy_for(
        cause, history_.product(), history_.text(versioned == nullptr ? 0 : versioned->version));
    const Fact& principal = is_shared(cause) ? draft.all : draft.principal;
    const auto is_met = [&](auto& condition) { return check(draft.worst, condition).has_value(); };
    Finding finding;
    finding.cause = cause.family;
    finding.name = cause.name;
    finding.sureness =
        !cause.certain_if.empty() && all_of(cause.certain_if, is_met) ? Sureness::Certain : cause.sureness;
    const bool is_rule = cause.about == "broken_rule";
    if (history_.collection().clocks_contradict && !is_rule)
      finding.sureness = std::max(finding.sureness, Sureness::Likely);
    if (is_rule) finding.rule = principal.detail;
    finding.members = principal.members;
    finding.from_us = draft.all.from_us;
    finding.until_us = draft.all.until_us;
    finding.measured_us = draft.all.amount_us;
    finding.no_writes = draft.no_writes;
    finding.what = say("{@before_what}" + cause.what + "{@after_what}", draft);
    const auto begins_with_name = [&](const Member& member) {
      return finding.what.starts_with(member.name);
    };
    if (finding.what[0] >= 'a' && finding.what[0] <= 'z' && !any_of(history_.members(), begins_with_name))
      finding.what[0] = static_cast<char>(finding.what[0] - 'a' + 'A');
    finding.why = say(cause.why + "{@after_why}", draft);
    finding.remedy = say(remedy.text, draft);
    finding.harm = say(remedy.harm, draft);
    finding.page = remedy.page;
    // A remedy may change data only in some cases. It then also has its harm only in those.
    if (!remedy.procedure.empty() && !finding.harm.empty()) {
      const Procedure* steps = knowledge_.procedure_for(remedy, history_.product());
      const bool has_text = steps != nullptr && !steps->text.empty();
      finding.remedy += ' ' + say(has_text ? steps->text : "{@own_procedure}", draft);
      if (steps != nullptr) finding.page = steps->page;
    }
    Fact evidence = principal;
    for (const Event* line : draft.all.lines) evidence.prove(line);
    finding.evidence = std::move(evidence.lines);
    const auto rest = finding.evidence.begin() + static_cast<std::ptrdiff_t>(finding.quoted().size());
    std::sort(finding.evidence.begin(), rest);
    std::sort(rest, finding.evidence.end());
    finding.moved_leader = draft.moved_leader;
    finding.planned = cause.planned;
    return finding;
  }

  const History& history_;
  const Chronicle& chronicle_;
  const Knowledge& knowledge_;
  std::vector<Draft> drafts_;  // in the order of their causes
};

}  // namespace

Diagnosis diagnose(const History& history, const Chronicle& chronicle, const Knowledge& knowledge) {
  return Doctor(history, chronicle, knowledge).diagnose();
}

}  // namespace raftarium::logs

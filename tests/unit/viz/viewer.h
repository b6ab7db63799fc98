#pragma once
// Viewer: somebody who watches a run and never pauses. It checks each frame for what they need. The checks compare the
// drawn texts with the frame's servers, and know nothing of how a caption is chosen.

#include <algorithm>
#include <cstdio>
#include <deque>
#include <set>
#include <utility>

#include "base/text.h"
#include "viz/drawing/ui.h"
#include "viz/frame/entry_words.h"
#include "viz/frame/find.h"
#include "viz/frame/marks/caption.h"
#include "viz/frame/stored_log.h"

namespace raftarium::viz {

// The numbers that stand for each # of the pattern, or nothing if the text does not contain it.
inline std::vector<std::uint64_t> numbers_matching(const std::string& text, std::string_view pattern) {
  for (std::size_t begin = 0; begin < text.size(); ++begin) {
    std::vector<std::uint64_t> numbers;
    std::size_t at = begin;
    const bool matches = std::ranges::all_of(pattern, [&](char wanted) {
      if (wanted != '#') return at < text.size() && text[at++] == wanted;
      const std::size_t end = std::min(text.find_first_not_of("0123456789", at), text.size());
      if (end > at) numbers.push_back(std::stoull(text.substr(at, end - at)));
      return std::exchange(at, end) < end;
    });
    if (matches) return numbers;
  }
  return {};
}

// What a caption claims of the picture.
struct CaptionClaim {
  const char* words;
  bool (*holds)(const Frame&, const std::vector<std::uint64_t>&);
};
using ClaimNumbers = const std::vector<std::uint64_t>&;

inline const MemberView& claimed_server(const Frame& frame, ClaimNumbers n) {
  return frame.members.at(n[0] - 1);
}
inline bool is_in_claimed_term(const Frame& frame, ClaimNumbers n) {
  return claimed_server(frame, n).status.hard_state.term.value() == n[1];
}
inline bool leads_claimed_term(const Frame& frame, ClaimNumbers n) {
  return is_in_claimed_term(frame, n) && is_leader(claimed_server(frame, n));
}

inline bool is_candidate(const MemberView& member) {
  return member.status.soft_state.role == raft::Role::Candidate;
}

inline const std::vector<CaptionClaim> kCaptionClaims{
    {"S# starts an election for term #", is_in_claimed_term},
    {"S# keeps starting elections: terms # to #",
     [](const Frame& f, ClaimNumbers n) { return is_in_claimed_term(f, {n[0], n[2]}); }},
    {"S# and S# keep starting elections",
     [](const Frame& f, ClaimNumbers n) {
       return is_candidate(claimed_server(f, n)) && is_candidate(claimed_server(f, {n[1]}));
     }},
    {"# of # copies were enough",
     [](const Frame& f, ClaimNumbers n) {
       ClaimNumbers focused{f.focus->server.value()};
       const MemberView& leader = claimed_server(f, focused);
       const std::vector<raft::ProgressView>& peers = leader.status.progress;
       const auto confirmed = std::ranges::count_if(peers, [&](const raft::ProgressView& one) {
         return !one.is_learner && one.match >= f.focus->index;
       });
       return 2 * n[0] > n[1] && (!is_leader(leader) || std::cmp_greater_equal(confirmed, n[0]));
     }},
    {"A client asks S# to ",
     [](const Frame& f, ClaimNumbers n) {
       return std::ranges::none_of(f.requests, [&](const RequestView& one) {
         return one.id == f.focus->request && one.node.value() != n[0];
       });
     }},
    {"S# wins term #", leads_claimed_term},
    {"S# leads term #", leads_claimed_term},
    {"S# has not heard of it, and still acts as the leader of term #", leads_claimed_term},
    {"S# steps down", [](const Frame& f, ClaimNumbers n) { return !is_leader(claimed_server(f, n)); }},
    {"S# leads, and its commit index is #",
     [](const Frame& f, ClaimNumbers n) {
       return claimed_server(f, n).status.hard_state.commit.value() == n[1];
     }},
    {"S# restarts. It recovers term #", is_in_claimed_term},
    {"S# restarts. It recovers term # and an empty log",
     [](const Frame& f, ClaimNumbers n) { return claimed_server(f, n).status.last_index.is_zero(); }},
    {"S# restarts. It recovers term # and a log through index #",
     [](const Frame& f, ClaimNumbers n) { return claimed_server(f, n).status.last_index.value() == n[2]; }},
    {"S# restarts. It recovers term # and a snapshot through index #",
     [](const Frame& f, ClaimNumbers n) { return claimed_server(f, n).status.last_index.value() == n[2]; }},
    {"S# restarts. It recovers term #, a snapshot through index # and a log through index #",
     [](const Frame& f, ClaimNumbers n) { return claimed_server(f, n).status.last_index.value() == n[3]; }},
    {"S# restarts",
     [](const Frame& f, ClaimNumbers n) { return claimed_server(f, n).process == Process::Running; }},
    {"# waiting", [](const Frame& f, ClaimNumbers n) { return count_waiting(f) == n[0]; }},
    {"read k# (ReadIndex) returns",  // of a load, whose requests get a summary
     [](const Frame& f, ClaimNumbers) { return count_waiting(f) == 0; }},
};

// Captions with these words name one event each.
inline constexpr std::array kEventWords{" wins term ", " starts an election for ", " commits ",
                                        " is acknowledged"};

// What stays while a caption updates its numbers and its list of servers.
inline std::string gist_of_caption(std::string text) {
  for (const char* list : {" overwritten on ", "The log from index "}) {
    if (text.contains(list)) return "overwritten";
  }
  if (text.starts_with("Clients have sent ")) return "load";
  if (text.contains(" keep")) return text.substr(text.find(' ', text.find(" keep") + 1), 12);
  std::erase_if(text, [](char c) { return c >= '0' && c <= '9'; });
  return text;
}

class Viewer {
 public:
  // `scope`: what the names of the regions begin with.
  explicit Viewer(double frame_s, std::string scope = "") : frame_s_(frame_s), scope_(std::move(scope)) {}

  // `caption`: the headline with its reason and its time.
  void see(const Frame& frame, const Regions& regions, const std::string& headline,
           const std::string& reason, const std::string& caption, bool is_automatic) {
    frame_ = &frame;
    regions_ = &regions;
    is_automatic_ = is_automatic;
    now_s_ += frame_s_;
    check_servers();
    check_truth(headline + reason, caption);
    check_sentence(headline, reason);
    check_order(headline, caption);
    check_turning_points(caption);
    check_buttons();
  }
  double now_s() const { return now_s_; }
  const std::string& faults() const { return faults_; }

  void trace(const std::string& text) const {
    if (std::getenv("RAFTARIUM_TRACE") != nullptr) std::printf("%7.2f %s\n", now_s_, text.c_str());
  }
  // Only the first of each kind is kept.
  void report(const char* kind, const std::string& details) {
    trace(base::text("FAULT ", kind, ": ", details));
    if (fault_kinds_.insert(kind).second)
      faults_ += base::text("\n    ", kind, " after ", static_cast<int>(now_s_), " s: ", details);
  }

  // The student's own gesture may replace whatever was shown.
  void forget_expectations() {
    gesture_s_ = now_s_;
    awaited_.clear();
    buttons_.reset();
    for (Seen& one : seen_) {
      one.shows_loss_until_s = 0;
      one.steps_down_us = 0;
      one.read_done_s = -1;
    }
  }

 private:
  struct Seen {
    raft::Term term;
    raft::Role role = raft::Role::Follower;
    raft::Index commit;
    std::int64_t lost_us = -1;
    std::deque<double> colour_changes_s;
    std::deque<double> term_changes_s;
    double shows_loss_until_s = 0;
    bool is_torn = false;
    std::int64_t steps_down_us = 0;  // as its countdown has promised; 0: it has none
    double read_done_s = -1;         // since when all steps of its read are ticked; negative: they are not
  };
  struct Awaited {
    std::string words;
    double until_s;
    std::int64_t time_us;
  };

  bool shows(const std::string& region) const { return regions_->find(scope_ + region) != nullptr; }

  // A fixed speed does not wait for a caption, which may then stay for its reading time, if it says how old it is.
  void check_truth(const std::string& sentences, const std::string& caption) {
    constexpr double kLongestReadingS = 4.2;
    const bool holds = std::ranges::all_of(kCaptionClaims, [&](const CaptionClaim& claim) {
      const std::vector<std::uint64_t> numbers = numbers_matching(sentences, claim.words);
      return numbers.empty() || claim.holds(*frame_, numbers);
    });
    if (holds || std::exchange(sentences_, sentences) != sentences) true_s_ = now_s_;
    const bool may_lag = caption.contains(" ago") && (!is_automatic_ || now_s_ - gesture_s_ < 4);
    if (!holds && (!may_lag || now_s_ - true_s_ > kLongestReadingS))
      report("a caption is out of date", caption);
  }

  // Only the cluster's state and summaries of repetition are not lines of the story, and may change their numbers.
  void check_sentence(const std::string& headline, const std::string& reason) {
    const Frame& frame = *frame_;
    const auto says = [&](const char* words) { return headline.contains(words); };
    const bool is_same =
        std::exchange(serial_, frame.focus->serial) == frame.focus->serial && headline == headline_;
    const std::string before = std::exchange(reason_, reason);
    if (frame.focus->topic == lab::Topic::Detail || says("There is no leader") || says(" leads term ") ||
        says(" keep") || says("Clients have sent") || says("Violated") || !frame.clock)
      return;
    // A narrow caption puts its age before the reason, and then has less room for it.
    const auto is_cut_from = [](const std::string& part, const std::string& whole) {
      return whole.starts_with(part.substr(0, part.find("…")));
    };
    if (is_same && !is_cut_from(reason, before) && !is_cut_from(before, reason) &&
        !reason.starts_with('(') && !before.starts_with('('))
      report("a reason changes afterwards", headline + before + "/ " + reason);
    if (is_same) return;
    // The story folds lines that differ only in their numbers.
    const auto pattern_of = [](std::string text) {
      text.resize(std::min(text.size(), text.find("…")));
      std::erase_if(text, [](char c) { return (c >= '0' && c <= '9') || c == ' '; });
      return text;
    };
    const std::string wanted = pattern_of(headline + (reason.starts_with('(') ? "" : reason));
    if (std::ranges::none_of(frame.story, [&](const lab::StoryLine& line) {
          return pattern_of(kept_without_padding(line.what + line.why)).starts_with(wanted);
        }))
      report("a caption is no line of the story", headline + reason);
  }

  void check_order(const std::string& headline, const std::string& whole) {
    constexpr double kReadingS = 1.5;
    if (headline == headline_) return;
    trace(whole);
    const bool names_event =
        std::ranges::any_of(kEventWords, [&](const char* words) { return headline.contains(words); });
    if (names_event && !told_.insert(headline).second) report("a caption returns", headline);
    if (gist_of_caption(headline) != gist_of_caption(headline_)) {
      if (is_automatic_ && now_s_ - headline_s_ < kReadingS && now_s_ - gesture_s_ > 1.1 &&
          headline_s_ > gesture_s_)
        report("a caption is gone too soon", headline_ + "/ " + headline);
      headline_s_ = now_s_;
    }
    headline_ = headline;
  }

  void await(const std::string& words) {
    constexpr double kDelayS = 1.2;
    if (!is_automatic_ || now_s_ - gesture_s_ < 2 * frame_s_) return;
    awaited_.push_back({words, now_s_ + kDelayS, frame_->time_us});
  }

  // A summary or a violation may stand for a turning point.
  void check_turning_points(const std::string& caption) {
    const Frame& frame = *frame_;
    if (std::exchange(violations_, frame.violations) == 0 && frame.violations > 0) await("Violated");
    for (const RequestView& request : frame.requests) {
      if (request.stale && stale_.insert(request.id).second) await("Stale read");
    }
    const auto says = [&](const std::string& words) { return caption.contains(words); };
    std::erase_if(awaited_, [&](const Awaited& one) {
      const bool is_told = says(one.words) || says("Leaders keep changing") || says("Violated");
      // Turning points of one instant are told one after another, while time stands still.
      const bool is_late = !is_told && now_s_ > one.until_s && frame.time_us > one.time_us;
      if (is_late) report("a turning point has no caption", one.words + " / " + caption);
      return is_told || is_late;
    });
  }

  // Returns how many of the changes fall into the last `span_s` seconds.
  std::size_t add_change(std::deque<double>& changes_s, double span_s) const {
    changes_s.push_back(now_s_);
    while (changes_s.front() <= std::max(now_s_ - span_s, gesture_s_ + frame_s_) && changes_s.size() > 1)
      changes_s.pop_front();
    return changes_s.size();
  }

  void check_losses(const MemberView& member, Seen& seen) {
    const std::string id = base::text(member.id.value());
    const LogPast& past = member.past;
    if (past.lost_us > seen.lost_us && past.loss == lab::LogChange::Kind::Overwritten &&
        !past.ghosts.empty()) {
      await("overwritten");
      if (now_s_ - gesture_s_ > 2 * frame_s_) seen.shows_loss_until_s = now_s_ + 3;
    }
    seen.lost_us = std::max(seen.lost_us, past.lost_us);
    if (now_s_ >= seen.shows_loss_until_s || (past.lost_us >= 0 && past.ghosts.empty())) return;
    const auto regions = regions_->sorted();
    const auto shows_it = [&](const auto& region) {
      return region.first.ends_with("lost." + id) || region.first.contains("ghost." + id + ".");
    };
    if (std::ranges::none_of(regions, shows_it)) report("an overwritten entry is not drawn", "S" + id);
  }

  // While time stands still at another server's step, the stage shows only that.
  void check_mechanisms(const MemberView& member, Seen& seen) {
    const Frame& frame = *frame_;
    const std::string id = base::text(member.id.value());
    const auto has = [&](const char* row) { return shows(row + ("." + id)); };
    const bool is_still = frame.focus->decision != nullptr && frame.focus->time_us == frame.time_us;
    // Servers may be changing seats, and the bar of a clicked server may cover labels.
    const bool is_settled = now_s_ - gesture_s_ > 1.1 && !is_still && !shows("offer.more");
    const auto expect = [&](bool is_due, const char* row, const char* fault) {
      if (is_due && is_settled && !has(row)) report(fault, "S" + id);
    };
    const bool runs = member.process == Process::Running;
    expect(runs && member.status.soft_state.role == raft::Role::PreCandidate && !has("stale"), "asking",
           "a pre-vote does not say that the term stays");
    const auto is_its_refusal = [&](const lab::VoteRejection& one) {
      return one.voter == member.id && one.reason == raft::Refusal::LeaderLease &&
             frame.time_us - one.time_us < 1000;
    };
    // With the next tick, the reason may be over.
    expect(member.status.soft_state.leader != raft::kNone &&
               member.status.election_elapsed_ticks < frame.cluster->election_ticks &&
               std::ranges::any_of(frame.rejections, is_its_refusal),
           "ignores", "a refusal has no reason");
    expect(runs && member.checks_quorum && member.leads_minority, "check_quorum",
           "a leader has no countdown");
    if (is_automatic_ && member.step_down && frame.time_us > seen.steps_down_us && seen.steps_down_us != 0)
      report("a leader outlasts its countdown", "S" + id);
    if (seen.steps_down_us == 0 || !member.step_down)
      seen.steps_down_us =
          member.step_down && now_s_ - gesture_s_ > 1.1 ? frame.time_us + member.step_down->left_us : 0;
    const auto is_confirming = [](const ReadView& read) {
      return !read.is_of_load && read.phase == ReadView::Phase::Confirming;
    };
    expect(std::ranges::any_of(member.reads, is_confirming), "read_apply",
           "a read does not show its steps");
    if (has("read_apply.done")) {
      if (seen.read_done_s < 0) seen.read_done_s = now_s_;
    } else if (const double since_s = std::exchange(seen.read_done_s, -1);
               since_s > gesture_s_ + 1.1 && now_s_ - since_s < 1.5 && is_automatic_ && is_settled) {
      report("a read's steps are gone too soon", "S" + id);
    }
    if (frame.focus->topic == lab::Topic::StaleRead && frame.focus->server == member.id &&
        now_s_ - gesture_s_ > 1.1 && !has("stale"))
      report("a stale read is not called stale at its server", "S" + id);
  }

  void check_disk(const MemberView& member, Seen& seen) {
    const std::string id = base::text(member.id.value());
    const bool is_torn = member.storage.log != nullptr && member.storage.log->has_torn_tail;
    if (std::exchange(seen.is_torn, is_torn) != is_torn && is_torn) await("in the middle of a write");
    if (is_torn && frame_->notable_disk == member.id && !shows("disk.strip." + id))
      report("a torn disk is not drawn", "S" + id);
    if (is_torn && shows("disk.strip." + id) && !shows("disk.note." + id))
      report("a torn record is not called torn", "S" + id);
    if (!member.snapshot_index.is_zero() && member.process != Process::Crashed && !shows("snapshot." + id))
      report("a snapshot is out of view", "S" + id);
  }

  void check_servers() {
    const Frame& frame = *frame_;
    seen_.resize(frame.members.size());
    for (const MemberView& member : frame.members) {
      Seen& seen = seen_[member.id.value() - 1];
      const std::string name = base::text("S", member.id.value());
      const raft::Term term = member.status.hard_state.term;
      const raft::Role role = member.status.soft_state.role;
      const raft::Index commit = member.status.hard_state.commit;
      if ((term != seen.term || role != seen.role || commit != seen.commit) &&
          add_change(seen.colour_changes_s, 1) > 3)
        report("a server flashes", name);
      if (term != seen.term && is_automatic_) {
        const bool counts_on =
            role == raft::Role::Candidate && seen.role == role && now_s_ - gesture_s_ > 1.1;
        if (add_change(seen.term_changes_s, 4) > 5 || (counts_on && term.value() > seen.term.value() + 1))
          report("terms run away", base::text(name, " in term ", term));
      }
      if (role == raft::Role::Leader && seen.role != role) await(base::text(name, " wins term ", term));
      if (seen.role == raft::Role::Leader && role != seen.role && member.process == Process::Running)
        await(name + " steps down");
      seen.term = term;
      seen.role = role;
      seen.commit = commit;
      check_losses(member, seen);
      check_mechanisms(member, seen);
      check_disk(member, seen);
    }
  }

  // Servers that change seats take their buttons along.
  void check_buttons() {
    if (!shows("offer.more") || now_s_ - gesture_s_ < 0.7) return buttons_.reset();
    if (buttons_ && !(*buttons_ == *regions_->find("offer.more")))
      report("a server's buttons move", headline_);
    buttons_ = *regions_->find("offer.more");
  }

  double frame_s_;
  std::string scope_;
  // Of the frame that is being checked.
  const Frame* frame_ = nullptr;
  const Regions* regions_ = nullptr;
  bool is_automatic_ = false;
  double now_s_ = 0;
  double gesture_s_ = 0;
  std::string headline_;
  std::string reason_;
  std::uint64_t serial_ = 0;
  std::string sentences_;  // that were found to be out of date last
  double true_s_ = 0;      // when the caption was true last, or new
  double headline_s_ = 0;
  std::set<std::string> told_;
  std::vector<Seen> seen_;
  std::vector<Awaited> awaited_;
  std::set<std::uint64_t> stale_;
  std::size_t violations_ = 0;
  std::optional<Rect> buttons_;
  std::set<std::string> fault_kinds_;
  std::string faults_;
};

}  // namespace raftarium::viz

// The diagram of roles, as in the paper's Figure 4. Each running server is in the box of its role, and the transition
// that the shown step has made is lit.

#include <algorithm>
#include <array>

#include "viz/frame/find.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

struct RoleTransition {
  raft::Role from;
  raft::Role to;
  const char* label;
  // Where the label touches its arrow, as a share of the way, and in which direction it extends from there.
  float at;
  Vec2 side;
  float shift = 0;  // of the arrow to its left, in units of the type's size, if another one runs beside it
};

constexpr raft::Role kAsFollower = raft::Role::Follower;
constexpr raft::Role kAsPreCandidate = raft::Role::PreCandidate;
constexpr raft::Role kAsCandidate = raft::Role::Candidate;
constexpr raft::Role kAsLeader = raft::Role::Leader;

constexpr std::array<RoleTransition, 5> kRoleTransitions{
    {{kAsFollower, kAsCandidate, "times out", 0.55F, {-1, -0.5F}, 0.5F},
     {kAsCandidate, kAsLeader, "wins a\nmajority", 0.55F, {1, -0.7F}},
     {kAsLeader, kAsFollower, "sees a\nhigher term", 0.5F, {0, 1}},
     {kAsCandidate, kAsFollower, "loses", 0.4F, {1, 0.5F}, 0.5F},
     {kAsCandidate, kAsCandidate, "times out\nagain", 0.5F, {1, 0}}}};
constexpr std::array<RoleTransition, 8> kRoleTransitionsWithPreVote{
    {{kAsFollower, kAsPreCandidate, "times\nout", 0.5F, {-1, 0}, 0.5F},
     {kAsPreCandidate, kAsCandidate, "could win", 0.5F, {0, -1}, 0.4F},
     {kAsCandidate, kAsLeader, "wins a\nmajority", 0.5F, {-1, 0}},
     {kAsLeader, kAsFollower, "sees a\nhigher term", 0.5F, {0, 1}},
     {kAsPreCandidate, kAsFollower, "gives up", 0.3F, {1, 0}, 0.5F},
     {kAsCandidate, kAsFollower, "loses", 0.7F, {1, 0.5F}},
     {kAsCandidate, kAsPreCandidate, "times out", 0.5F, {0, 1}, 0.4F},
     {kAsPreCandidate, kAsPreCandidate, "times out again", 0.5F, {1, 0}}}};

class RoleDiagram {
 public:
  RoleDiagram(const Stage& stage, const Rect& area, float size)
      : stage_(stage), ui_(stage.ui), area_(area), size_(size) {
    const Frame& frame = stage.frame;
    has_pre_vote_ = std::ranges::any_of(frame.members, [&](const MemberView& one) {
      return frame.cluster_now->of(one.id).pre_vote || one.status.soft_state.role == kAsPreCandidate;
    });
    is_low_ = area.h < 14 * size;
    area_ = area.inset(0, std::max(0.0F, area.h - 19 * size) / 2);
    if (stage.decision != nullptr && stage.decision->change) change_ = &*stage.decision->change;
  }

  void draw() {
    for (const raft::Role role : {kAsFollower, kAsPreCandidate, kAsCandidate, kAsLeader}) {
      if (role != kAsPreCandidate || has_pre_vote_) draw_role(role);
    }
    const std::span<const RoleTransition> all =
        has_pre_vote_ ? std::span<const RoleTransition>(kRoleTransitionsWithPreVote)
                      : std::span<const RoleTransition>(kRoleTransitions);
    // A label is left out if an earlier one has its place, so the lit one comes first.
    for (const bool lit : {true, false}) {
      for (const RoleTransition& transition : all) {
        if (is_lit(transition) == lit) draw_transition(transition, lit);
      }
    }
  }

 private:
  bool has_new_term() const { return change_->after.hard_state.term > change_->before.hard_state.term; }

  bool is_lit(const RoleTransition& transition) const {
    if (change_ == nullptr || change_->before.soft_state.role != transition.from ||
        change_->after.soft_state.role != transition.to)
      return false;
    return transition.from != transition.to || has_new_term() ||
           stage_.decision->cause == DecisionMark::Cause::Timer;
  }

  Rect box_of(raft::Role role) const {
    const Vec2 size{std::min((has_pre_vote_ ? 7.8F : 6.6F) * size_, area_.w * 0.36F),
                    (is_low_ ? 2.7F : 3.8F) * size_};
    const bool is_top = role == kAsCandidate || role == kAsPreCandidate;
    const float across = role == kAsFollower || role == kAsPreCandidate ? 0
                         : role == kAsCandidate && !has_pre_vote_       ? 0.5F
                                                                        : 1;
    const float above = has_pre_vote_ && !is_low_ ? 1.8F * size_ : 0;  // for the pre-candidate's loop
    const float below = is_low_ ? 1.5F * size_ : size_;                // for the lowest label
    return {area_.x + across * (area_.w - size.x),
            is_top ? area_.y + above : area_.bottom() - below - size.y, size.x, size.y};
  }

  void draw_role(raft::Role role) {
    const Theme& theme = ui_.theme();
    const Pen pen = ui_.semibold(size_, theme.accent);
    Words names;
    std::size_t count = 0;
    for (const MemberView& member : stage_.frame.members) {
      if (member.process == Process::Crashed || member.status.soft_state.role != role) continue;
      names += (count++ == 0 ? "" : "  ") + server_name(stage_.frame, member.id);
    }
    const Rect box = box_of(role);
    const bool is_entered = change_ != nullptr && change_->after.soft_state.role == role &&
                            change_->before.soft_state.role != role;
    fill(ui_.list(), box, ink(theme.raised), 2 * kCorner);
    outline(ui_.list(), box, ink(is_entered ? theme.text : theme.line), 2 * kCorner, 2);
    ui_.region(Words("roles.") + role_word(role), box);
    ui_.read(Words("Role ") + role_word(role) + ": " + (count == 0 ? Words("no server") : names) + ".");
    taken_.push_back(box);
    const Vec2 half{0, count == 0 ? 0 : (is_low_ ? 0.6F : 0.72F) * size_};
    draw_text(ui_.list(), ui_.medium(size_, theme.text), box.center() - half, role_word(role),
              Align::Center);
    draw_text(
        ui_.list(), pen, box.center() + half,
        first_that_fits(pen, {names, digits(count) + (count == 1 ? " server" : " servers")}, box.w - 6),
        Align::Center);
  }

  // From the edge of one box to that of the other. A loop is above the pre-candidate, and beside the candidate.
  Curve curve_of(const RoleTransition& transition) const {
    const Rect from = box_of(transition.from).inset(-4, -4);
    const Rect to = box_of(transition.to).inset(-4, -4);
    if (transition.from == transition.to) {
      const Vec2 out = has_pre_vote_ ? Vec2{0, -1} : Vec2{1, 0};
      const Vec2 edge = from.center() + Vec2{out.x * from.w, out.y * from.h} * 0.5F;
      const Vec2 apart = left_of(out) * (0.7F * size_);
      return {edge + apart, edge + apart * 1.6F + out * (2 * size_),
              edge - apart * 1.6F + out * (2 * size_), edge - apart};
    }
    const Vec2 shift = left_of(normalised(to.center() - from.center())) * (transition.shift * size_);
    const Vec2 a = from.center() + shift;
    const Vec2 b = to.center() + shift;
    const Vec2 begin = mix(a, b, part_within(a, b, from).value_or(std::pair(0.0F, 0.0F)).second);
    const Vec2 end = mix(a, b, part_within(a, b, to).value_or(std::pair(1.0F, 1.0F)).first);
    return Curve::through(begin, mix(begin, end, 0.5F), end);
  }

  // A leader may also step down because of CheckQuorum or its removal, and a candidate because of a higher term.
  const char* label_of(const RoleTransition& transition, bool lit) const {
    if (!lit || transition.to != kAsFollower) return transition.label;
    if (has_new_term()) return transition.from == kAsLeader ? transition.label : "higher term";
    return transition.from == kAsLeader ? "steps down" : transition.label;
  }

  void draw_transition(const RoleTransition& transition, bool lit) {
    if (transition.from == kAsPreCandidate && transition.to == kAsPreCandidate && is_low_) return;
    const Rgb color = lit ? ui_.theme().text : ui_.theme().muted;
    const Curve curve = curve_of(transition);
    const Vec2 heading = normalised(curve.to - curve.before_to);
    const float head = (lit ? 0.8F : 0.6F) * size_;
    ui_.list()->AddBezierCubic(im(curve.from), im(curve.after_from), im(curve.before_to),
                               im(curve.to - heading * (head / 2)), ink(color), lit ? 3.5F : 1.5F);
    arrow_head(ui_.list(), curve.to, heading, head, ink(color));

    const Pen pen = lit ? ui_.semibold(size_, color) : ui_.regular(size_, color);
    const std::string_view label = label_of(transition, lit);
    const Vec2 size{text_width(pen, label), wrapped_height(pen, 1e6F, label)};
    const Vec2 away = size * 0.5F + Vec2{0.5F, 0.25F} * size_;
    const Rect box = box_around(
        curve.at(transition.at) + Vec2{transition.side.x * away.x, transition.side.y * away.y}, size);
    if (lit) {
      ui_.region(Words("roles.lit.") + role_word(transition.from) + "." + role_word(transition.to), box);
      ui_.read(Words("Last transition: from ") + role_word(transition.from) + " to " +
               role_word(transition.to) + ".");
    }
    const auto covers = [&](const Rect& other) { return overlap(other, box); };
    if (std::ranges::any_of(taken_, covers) || !stage_.figure.contains(box.min()) ||
        !stage_.figure.contains(box.max()))
      return;
    taken_.push_back(box);
    draw_wrapped(ui_.list(), pen, box.min(), 1e6F, label);
  }

  const Stage& stage_;
  Ui& ui_;
  Rect area_;
  float size_;  // of its type
  bool has_pre_vote_ = false;
  bool is_low_ = false;
  const DecisionMark::Change* change_ = nullptr;
  Passing<Rect> taken_;  // by boxes and labels
};

}  // namespace

void draw_roles(const Stage& stage, const Rect& area, float size) { RoleDiagram(stage, area, size).draw(); }

}  // namespace raftarium::viz

// Members: the shape shows the role, colour and number the term, and an arc the timer.

#include <algorithm>

#include "viz/frame/find.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {

const char* role_word(const MemberView& member, Standing standing) {
  if (member.condition != nullptr) return member.condition;
  if (!member.stopped_by.empty()) return "disk failed";
  if (member.process == Process::Crashed) return "crashed";
  if (member.process == Process::Paused) return "paused";
  if (!member.known.role) return "role unknown";
  // A server that was removed may still lead or campaign.
  if (member.status.soft_state.role != raft::Role::Follower)
    return role_word(member.status.soft_state.role);
  return standing == Standing::Learner   ? "learner"
         : standing == Standing::Outside ? "non-member"
                                         : "follower";
}

const char* role_word(raft::Role role) {
  switch (role) {
    case raft::Role::Leader:
      return "leader";
    case raft::Role::Candidate:
      return "candidate";
    case raft::Role::PreCandidate:
      return "pre-candidate";
    case raft::Role::Follower:
      break;
  }
  return "follower";
}

ServerShape shape_of(const MemberView& member, Standing standing) {
  const bool outside = standing == Standing::Outside;
  ServerShape shape{member.status.soft_state.role, member.process, standing == Standing::Learner, outside};
  if (!member.known.role && !outside) shape.role.reset();
  return shape;
}

namespace {

void draw_timer(Ui& ui, const MemberView& member, const ServerShape& shape, Vec2 at, float r) {
  if (member.lease) draw_lease_ring(ui, at, r, member.lease->share_left());
  const bool runs = !shape.learner && !shape.outside && member.process != Process::Crashed &&
                    member.status.soft_state.role != raft::Role::Leader;
  if (runs && member.known.timer)
    draw_election_timer(ui, shape, at, r, static_cast<float>(member.election_elapsed));
}

// After a change of term, the new colour spreads from the member.
void draw_spreading_term(Ui& ui, const MemberView& member, Vec2 at, float r) {
  constexpr float kSpreadS = 0.45F;
  const raft::Term term = member.status.hard_state.term;
  const float share = ui.changed("term." + digits(member.id.value()), term.value(), kSpreadS);
  if (share < 1 && ui.live())
    ui.list()->AddCircleFilled(im(at), r * (1 + 1.2F * share), ink(term_fill(term), 0.45F * (1 - share)));
}

}  // namespace

void draw_hourglass(Ui& ui, Vec2 at) {
  for (const float up : {-7.0F, 7.0F}) {
    ui.list()->AddTriangleFilled(im(at + Vec2{-5, up}), im(at + Vec2{5, up}), im(at),
                                 ink(ui.theme().warning));
  }
}

void draw_members(const Stage& stage, const Hovered& hovered) {
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  const Selection& selection = stage.selection;
  const float r = stage.radius;
  for (std::size_t i = 0; i < stage.at.size(); ++i) {
    const MemberView& member = stage.frame.members[i];
    const Vec2 at = stage.at[i];
    const float around = outer_radius(r) + (member.lease ? 8.0F : 3.0F);
    const bool pointed =
        annotate(stage, {Annotated::Server, member.id}, at, r) || selection.pointed == member.id;
    if (hovered.member == i || pointed)
      ui.list()->AddCircleFilled(im(at), around + 5, ink(theme.accent, pointed ? 0.3F : 0.12F));
    // The leader is selected until the user chooses something, and it needs no further emphasis.
    if (stage.is_selected(member) || pointed || stage.kept.bar.subject.member == member.id)
      ui.list()->AddCircle(im(at), around, ink(theme.accent), 0, 2);
    const Faded faded(ui, pointed ? 1 : stage.strength_of(member));
    // A glow, because a ring would look like a timer that has run out.
    if (stage.decision != nullptr &&
        stage.decision->pointed.servers[static_cast<std::size_t>(member.id.value())]) {
      for (const float share : {1.2F, 1.3F, 1.4F})
        ui.list()->AddCircleFilled(im(at), r * share, ink(theme.text, 0.1F));
    }
    draw_spreading_term(ui, member, at, r);
    const Standing standing = own_standing(stage.frame.configuration, member);
    const ServerShape shape = shape_of(member, standing);
    const raft::Term term = member.status.hard_state.term;
    draw_timer(ui, member, shape, at, r);
    draw_server_shape(ui, shape, at, r, term);
    if (member.process == Process::Running && member.pace.is_slow()) {
      const Vec2 badge = at + Vec2{-0.85F, 0.85F} * r;
      ui.list()->AddCircleFilled(im(badge), 11, ink(theme.ground));
      draw_hourglass(ui, badge);
    }
    const Words term_words = !stage.states[i].words.empty() || !stage.frame.shows_terms ? Words()
                             : member.known.term ? digits(term.value())
                                                 : "?";
    if (!stage.has_name_beside(i))
      draw_server_name(ui, shape, server_name(stage.frame, member.id), term_words, at, r,
                       stage.min_name_size());
    ui.reachable("member." + digits(member.id.value()),
                 {at.x - r * 0.6F, at.y - r * 0.6F, r * 1.2F, r * 1.2F}, reach_of(stage, r));
  }
}

}  // namespace raftarium::viz

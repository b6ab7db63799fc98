#include "viz/incident/incident_stage.h"

#include <algorithm>
#include <cctype>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "viz/drawing/layout.h"
#include "viz/panels/stage_shapes.h"

namespace raftarium::viz {

namespace {

using logs::MemberState;

constexpr std::size_t kLongName = 9;  // characters that fit into a server
constexpr float kAbove = 22;          // px for texts above the highest server
constexpr float kBelow = 16;          // and below the lowest
constexpr float kWordsRow = 18;       // the row that names unreachable servers
constexpr float kVoteRadius = 11;
constexpr float kMarkRadius = 8;
constexpr float kDropsAt = 0.55F;  // lost votes are drawn up to this part of their way

struct Placed {
  std::vector<Vec2> at;
  std::vector<int> sides;
  Rect field;
  std::vector<Border> cuts;
};

struct Condition {
  std::string words;
  std::string role;  // as written in the server
  const logs::Event* says = nullptr;
};

class IncidentStage {
 public:
  IncidentStage(Ui& ui, const logs::History& history, const logs::Moment& moment)
      : ui_(ui), history_(history), moment_(moment), picture_(ui.kept<Placed>()) {}

  const logs::Event* draw(Rect area) {
    ui_.region("incident.stage", area);
    ui_.list()->PushClipRect(im(area.min()), im(area.max()), true);
    if (!moment_.partitions.empty()) draw_partitions(area.cut_bottom(kWordsRow));
    place(area);
    draw_links();
    draw_cuts();
    for (std::size_t member = 0; member < picture_.at.size(); ++member) draw_caption(member, area);
    draw_votes();
    for (std::size_t member = 0; member < picture_.at.size(); ++member) draw_server(member);
    ui_.list()->PopClipRect();
    return asked_;
  }

 private:
  const Theme& theme() const { return ui_.theme(); }
  const std::string& name(std::size_t member) const {
    return history_.member(static_cast<std::uint32_t>(member)).name;
  }
  std::string names(const std::vector<std::uint32_t>& members) const {
    std::vector<std::string> all;
    all.reserve(members.size());
    for (const std::uint32_t member : members) all.push_back(name(member));
    return base::listed(all);
  }

  // The place of the log line behind it, or an empty text.
  std::string source(const logs::Event* says) const {
    return says == nullptr ? std::string() : history_.collection().place(says->place);
  }

  void place(Rect field) {
    field.cut_top(kAbove);
    field.cut_bottom(kBelow);
    const int count = static_cast<int>(moment_.members.size());
    const bool same = picture_.field == field && picture_.at.size() == moment_.members.size();
    radius_ = member_radius(count, field);
    if (same && picture_.sides == moment_.sides) return;
    picture_ = {member_positions(count, field), moment_.sides, field, {}};
    const bool parted = *std::max_element(moment_.sides.begin(), moment_.sides.end()) > 0;
    if (parted) picture_.cuts = borders(picture_.at, moment_.sides, field.inset(0, -kBelow), radius_ + 18);
  }

  // Shows a tooltip for the item under the pointer or with the keyboard's focus. A click shows its log line.
  bool ask(const std::string& name, Vec2 at, float radius, const std::string& words,
           const logs::Event* says, bool focusable) {
    const float reach = ui_.narrow() ? std::max(radius, kTouchTarget / 2) : radius;
    const Rect area{at.x - reach, at.y - reach, 2 * reach, 2 * reach};
    const Item it = ui_.item(name, area, focusable);
    const std::string line = source(says);
    const bool touched = ImGui::GetIO().MouseSource == ImGuiMouseSource_TouchScreen;
    if (it.hovered && !touched) {
      ui_.tooltip_now(words, line);
    } else if (it.focused) {
      ui_.tooltip_at(area, words, line);
    }
    if (it.clicked && says != nullptr) asked_ = says;
    return it.hovered || it.focused;
  }

  static bool is_there(const logs::MemberThen& then) {
    return then.state != MemberState::NotYet && then.state != MemberState::NotAdded &&
           then.state != MemberState::Removed && then.state != MemberState::Replaced;
  }
  static bool leads(const logs::MemberThen& then) {
    return then.state == MemberState::Runs && then.role.value == raft::Role::Leader;
  }
  Lane lane(std::size_t from, std::size_t to, float offset) const {
    return lane_between(picture_.at[from], picture_.at[to], radius_, offset);
  }

  void draw_links() {
    for (std::size_t i = 0; i < picture_.at.size(); ++i) {
      for (std::size_t j = i + 1; j < picture_.at.size(); ++j) {
        const logs::MemberThen& one = moment_.members[i];
        const logs::MemberThen& other = moment_.members[j];
        if (!is_there(one) || !is_there(other)) continue;
        const bool parted = moment_.sides[i] != moment_.sides[j];
        const bool busy = leads(one) || leads(other);
        draw_link_line(ui_, lane(i, j, 0),
                       parted ? LinkLook::Parted
                       : busy ? LinkLook::Leads
                              : LinkLook::Idle);
      }
    }
    for (const logs::Partition& partition : moment_.partitions) {
      if (partition.outage->kind == logs::Outage::Kind::Link) {
        const std::vector<std::uint32_t>& pair = partition.outage->members;
        draw_stopped_arrow(ui_, lane(pair[0], pair[1], kLaneOffset));
        draw_stopped_arrow(ui_, lane(pair[1], pair[0], kLaneOffset));
      }
      for (const logs::Event* complaint : partition.complaints) draw_complaint(*complaint);
    }
  }

  bool is_lost(const logs::Ballot& vote) const {
    const bool parted = moment_.sides[vote.from] != moment_.sides[vote.to];
    return !vote.arrives && (parted || moment_.members[vote.to].state == MemberState::Down);
  }

  // Marks the end of the link whose server complains. If a vote is lost there, that mark is enough.
  void draw_complaint(const logs::Event& complaint) {
    const auto same = [&](const logs::Ballot& vote) {
      return vote.from == complaint.self && vote.to == complaint.peer && is_lost(vote);
    };
    if (std::any_of(moment_.ballots.begin(), moment_.ballots.end(), same)) return;
    const Vec2 mark = mark_on(lane(complaint.self, complaint.peer, kLaneOffset));
    const std::string& self = name(complaint.self);
    const std::string& peer = name(complaint.peer);
    const bool hot = ask("incident.link." + self + "." + peer, mark, kMarkRadius,
                         self + " says that it does not reach " + peer + ".", &complaint, false);
    ui_.list()->AddCircleFilled(im(mark), 7, ink(theme().ground));
    cross(ui_.list(), mark, hot ? 5.0F : 4.0F, ink(theme().bad), 2);
  }

  void draw_cuts() {
    const Vec2 pointer = vec(ImGui::GetIO().MousePos);
    for (const Border& cut : picture_.cuts)
      draw_cut_line(ui_, cut.line, distance_to(pointer, cut.line) < kMarkRadius);
  }

  std::string words_of(const logs::Outage& outage) const {
    const std::string who = names(outage.members);
    const char* is = outage.members.size() == 1 ? " is " : " are ";
    return outage.kind == logs::Outage::Kind::Link      ? who + " do not reach each other"
           : outage.kind == logs::Outage::Kind::Unknown ? who + is + "out of reach"
                                                        : who + is + "cut off";
  }

  // Explains the lines across the stage in a row below it.
  void draw_partitions(const Rect& row) {
    std::vector<std::string> all;
    const logs::Event* says = nullptr;
    for (const logs::Partition& partition : moment_.partitions) {
      all.push_back(words_of(*partition.outage));
      if (says == nullptr && !partition.outage->signs.empty()) says = partition.outage->signs.front();
    }
    const std::string words = base::listed(all);
    const Item it = ui_.item("incident.cut", row);
    if (it.clicked && says != nullptr) asked_ = says;
    if (it.hovered) {
      ui_.tooltip_now(words + ". No line says so by itself: it is inferred from who complains of whom.",
                      source(says));
    }
    const Pen pen = ui_.medium(type::kSmall, theme().bad);
    draw_text(ui_.list(), pen, row.center(), fitted(pen, words, row.w - 8), Align::Center);
  }

  // How far a vote has travelled. Logs are precise to a millisecond at best, so it is always drawn between both ends.
  float share_of(const logs::Ballot& vote, const Lane& way, bool lost) const {
    if (lost) {
      float at = kDropsAt;
      for (const Border& cut : picture_.cuts)
        at = std::min(at, first_crossing(cut.line, way.from, way.to).value_or(at));
      return at;
    }
    const double total = std::max<double>(1, static_cast<double>(vote.arrived_us - vote.sent_us));
    return 0.25F + 0.5F * static_cast<float>(static_cast<double>(moment_.time_us - vote.sent_us) / total);
  }

  std::string words_of(const logs::Ballot& vote, bool lost) const {
    const std::string kind = vote.pre_vote ? "pre-vote" : "vote";
    const std::string term = vote.term > 0 ? " in term " + std::to_string(vote.term) : std::string();
    std::string words = name(vote.from);
    if (!vote.answers) {
      words += " asks " + name(vote.to) + " for its " + kind + term;
    } else {
      words += (vote.granted ? " gives its " : " refuses its ") + kind + " to " + name(vote.to) + term;
    }
    return words + (lost ? ", in vain." : !vote.arrives ? ". No line says that it arrived." : ".");
  }

  void draw_votes() {
    for (const logs::Ballot& vote : moment_.ballots) {
      const Lane way = lane(vote.from, vote.to, kMessageLane);
      const bool lost = is_lost(vote);
      const Vec2 at = mix(way.from, way.to, share_of(vote, way, lost));
      const std::string region = "incident.vote." + name(vote.from) + "." + name(vote.to);
      if (ask(region, at, kVoteRadius, words_of(vote, lost), vote.says, false))
        ui_.list()->AddCircle(im(at), 15, ink(theme().accent), 32, 1.25F);
      raft::Message message;
      message.type =
          vote.answers
              ? (vote.pre_vote ? raft::MessageType::MsgPreVoteResp : raft::MessageType::MsgVoteResp)
              : (vote.pre_vote ? raft::MessageType::MsgPreVote : raft::MessageType::MsgVote);
      message.reject = vote.answers && !vote.granted;
      draw_message_shape(ui_, message, at, colour(vote.term), lost);
    }
  }

  Rgb colour(std::uint64_t term) const { return term_color(theme(), raft::Term(term)); }

  Condition said_of(std::size_t member) const {
    const logs::MemberThen& then = moment_.members[member];
    const std::string& who = name(member);
    switch (then.state) {
      case MemberState::NotYet:
        return {who + " has not started yet.", "not started", then.state_says};
      case MemberState::Down:
        return {who + " is down.", "down", then.state_says};
      case MemberState::Unseen:
        return {who + " may be down: nobody saw when it ended.", "unknown", then.state_says};
      case MemberState::StandsStill:
        return {"The process of " + who + " stands still.", "paused", then.state_says};
      case MemberState::NotAdded:
        return {who + " does not belong to the cluster yet.", "not added", then.state_says};
      case MemberState::Removed:
        return {who + " was removed from the cluster.", "removed", then.state_says};
      case MemberState::Replaced:
        return {who + " was replaced by another server at its address.", "replaced", then.state_says};
      case MemberState::Runs:
        break;
    }
    if (!then.role.value)
      return {"These logs do not tell what " + who + " is now.", "unknown", then.role.says};
    const std::string term = then.term.value ? " in term " + std::to_string(*then.term.value)
                                             : std::string(", in an unknown term");
    switch (*then.role.value) {
      case raft::Role::Leader:
        return {who + " leads" + term + ".", "LEADER", then.role.says};
      case raft::Role::Candidate:
        return {who + " stands for election" + term + ".", "candidate", then.role.says};
      case raft::Role::PreCandidate:
        return {who + " asks whether it would win an election" + term + ".", "pre-vote", then.role.says};
      case raft::Role::Follower:
        break;
    }
    return {who + (then.learner ? " is a learner" : " is a follower") + term + ".",
            then.learner ? "learner" : "follower", then.role.says};
  }

  void draw_server(std::size_t member) {
    const logs::MemberThen& then = moment_.members[member];
    const Vec2 at = picture_.at[member];
    const Condition said = said_of(member);
    const std::string region = "incident.server." + name(member);
    if (ask(region, at, radius_, said.words, said.says, true))
      ui_.list()->AddCircleFilled(im(at), radius_ + 18, ink(theme().accent, 0.10F), 64);
    const Rect inside{at.x - radius_, at.y - radius_, 2 * radius_, 2 * radius_};
    if (leads(then)) ui_.region(region + ".leads", inside);
    const bool down = then.state == MemberState::Down;
    const bool there = is_there(then);
    ServerShape shape;
    shape.role = then.state == MemberState::Unseen ? std::nullopt : then.role.value;
    shape.learner = then.learner;
    if (down) shape.process = sim::ProcessState::Crashed;
    if (then.state == MemberState::StandsStill) shape.process = sim::ProcessState::Paused;
    if (!there) {
      shape.role = raft::Role::Follower;
      shape.outside = true;
    }
    const Rgb color = there ? colour(then.term.value.value_or(0)) : theme().muted;
    const bool shows_lead = leads(then);
    draw_server_shape(ui_, shape, at, radius_, color);
    const std::string its_name = short_name(history_, static_cast<std::uint32_t>(member));
    const std::string term = then.term.value ? std::to_string(*then.term.value) : "?";
    draw_server_words(ui_, shape,
                      {said.role, its_name, term,
                       down         ? theme().bad
                       : shows_lead ? color
                                    : theme().muted,
                       down ? theme().muted : color, shows_lead, false},
                      at, radius_, radius_);
  }

  void draw_caption(std::size_t member, const Rect& area) {
    const logs::MemberThen& then = moment_.members[member];
    if (!is_there(then)) return;
    const auto number = [](const logs::Known<std::uint64_t>& fact) {
      return fact.value ? std::to_string(*fact.value) : std::string("?");
    };
    const Pen pen = ui_.mono(type::kTiny, theme().muted);
    const std::string words = "commit " + number(then.commit) + " · last " + number(then.last);
    const std::string brief = "c " + number(then.commit) + " · l " + number(then.last);
    float nearest = area.w;
    for (const Vec2 other : picture_.at) {
      if (!(other == picture_.at[member])) nearest = std::min(nearest, length(other - picture_.at[member]));
    }
    const std::string& shown = text_width(pen, words) > std::max(nearest, 2 * radius_) - 6 ? brief : words;
    const bool corners = then.state == MemberState::Runs && (then.role.value == raft::Role::Candidate ||
                                                             then.role.value == raft::Role::PreCandidate);
    const float half = text_width(pen, shown) / 2 + 3;
    Vec2 middle = picture_.at[member] +
                  Vec2{0, caption_side(picture_.at, member) * (radius_ + (corners ? 23.0F : 15.0F))};
    middle.x = std::clamp(middle.x, area.x + half, std::max(area.x + half, area.right() - half));
    const Rect box{middle.x - half, middle.y - 7, 2 * half, 14};
    fill(ui_.list(), box, ink(theme().ground, 0.9F), 3);
    draw_text(ui_.list(), pen, middle, shown, Align::Center);
    const Item it = ui_.item("incident.log." + name(member), box, false);
    const logs::Event* says = then.last.value ? then.last.says : then.commit.says;
    if (it.clicked && says != nullptr) asked_ = says;
    if (!it.hovered) return;
    ui_.tooltip_now(
        (then.commit.value ? name(member) + " knows that entry " + number(then.commit) + " is committed. "
                           : "These logs do not tell what " + name(member) + " knows to be committed. ") +
            (then.last.value ? "Its log ends at entry " + number(then.last) + "."
                             : "Nor do they tell where its log ends."),
        source(says));
  }

  Ui& ui_;
  const logs::History& history_;
  const logs::Moment& moment_;
  Placed& picture_;
  float radius_ = 0;
  const logs::Event* asked_ = nullptr;
};

// The common end of all names, starting at a dot or colon: a domain or a port, but not the last number of an address.
std::size_t common_end(const std::vector<logs::Member>& members) {
  const std::string& first = members.front().name;
  std::size_t same = first.size();
  for (const logs::Member& member : members) {
    const auto [a, b] =
        std::mismatch(first.rbegin(), first.rend(), member.name.rbegin(), member.name.rend());
    same = std::min(same, static_cast<std::size_t>(a - first.rbegin()));
  }
  const std::string end = first.substr(first.size() - same);
  const bool numbers = end.find_first_not_of("0123456789.:") == std::string::npos;
  const std::size_t begin = end.find_first_of(numbers ? ":" : ".:");
  return members.size() < 2 || begin == std::string::npos ? 0 : end.size() - begin;
}

}  // namespace

std::string short_name(const logs::History& history, std::uint32_t member) {
  std::string name = history.member(member).name;
  if (const std::size_t id = name.find(" ("); id != std::string::npos && id > 0) return name.substr(0, id);
  const std::size_t end = common_end(history.members());
  if (end < name.size()) name.resize(name.size() - end);
  if (name.size() <= kLongName) return name;
  // Start at the beginning of a word if possible: "server-0" of "consul-server-0".
  const std::size_t word = name.find_first_of("-_", name.size() - kLongName - 1);
  if (word != std::string::npos && word + 1 < name.size()) return name.substr(word + 1);
  const std::size_t part = name.find('.', name.size() - kLongName + 2);
  return "…" +
         name.substr(part == std::string::npos || part + 1 == name.size() ? name.size() - 5 : part + 1);
}

const logs::Event* draw_incident_stage(Ui& ui, const Rect& area, const logs::History& history,
                                       const logs::Moment& moment) {
  if (moment.members.empty()) return nullptr;
  return IncidentStage(ui, history, moment).draw(area);
}

}  // namespace raftarium::viz

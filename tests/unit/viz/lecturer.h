#pragma once
// A teacher who is the network of a paused cluster, with the pointer.

#include <array>
#include <set>
#include <string>
#include <vector>

#include "base/text.h"
#include "free_player.h"
#include "support/test.h"
#include "viz/actions/acts.h"
#include "viz/frame/message_words.h"

namespace raftarium::viz {

using raft::NodeId;

inline constexpr std::array kBothDialects{"paper", "etcd"};

// Has paused a healthy cluster. `ids[0]` leads.
class Lecturer : public FreePlayer {
 public:
  explicit Lecturer(const std::string& dialect, Vec2 size = {1280, 800}, int members = 5)
      : FreePlayer(size, host_for(link_of_lecturer())) {
    app().steer(cmd::ChangeSettings{base::text("dialect=", dialect, "\nmembers=", members)});
    draw(3);
    app().seek(2'000'000);
    app().set_playing(false);
    app().workbench().notices().dismiss();
    finish_gliding();
    for (std::size_t i = 0; i < frame().members.size(); ++i)
      ids.emplace_back((leader().value() - 1 + i) % frame().members.size() + 1);
    paused_us_ = frame().time_us;
  }

  const sim::World& world() { return app().workbench().timeline().world(); }
  const MemberView& member(std::size_t who) const { return *find_member(frame(), ids.at(who)); }
  // The committed entries of its log are in capitals: "X=1 x=2".
  std::string log_of(std::size_t who) const {
    std::string log;
    for (const EntryView& entry : member(who).entries) {
      if (entry.kind != EntryView::Kind::NoOp)
        log += (log.empty() ? "" : " ") + (entry.committed ? "X" + entry.text.substr(1) : entry.text);
    }
    return log;
  }

  // Each of these is one move.
  void at_server(std::size_t who, const std::string& offer) {
    choose(base::text("member.", ids.at(who).value()), {"offer." + offer});
  }
  void in_menu(std::size_t who, const std::string& page, const std::string& row) {
    choose(base::text("member.", ids.at(who).value()), {"offer.more", "menu." + page, "menu." + row});
  }
  void in_menu(std::size_t who, const std::string& row) {
    choose(base::text("member.", ids.at(who).value()), {"offer.more", "menu." + row});
  }
  void deliver(std::size_t from, std::size_t to) { choose(stack(from, to), {"offer.message.deliver"}); }
  void on_message(std::size_t from, std::size_t to, const std::string& row) {
    choose(stack(from, to), {"offer.more", "menu.message." + row});
  }
  void delay(std::size_t from, std::size_t to) { on_message(from, to, "delay"); }
  void at_client_message(const std::string& which, std::size_t who, const std::string& offer) {
    choose(base::text("waiting.", which, '.', ids.at(who).value()), {"offer.message." + offer});
  }
  void cut(std::size_t from, std::size_t to) {
    click(base::text("link.", ids.at(from).value(), '.', ids.at(to).value()), ImGuiMouseButton_Right);
    choose("menu.link.cut", {});
  }
  void push(const std::string& button) {
    choose(button, {});
    for (int pictures = 0; app().workbench().chrome().delivers_all; ++pictures) {
      REQUIRE(pictures < 400);
      draw(1, kLongPictureS);
      read_caption();
    }
    if (button == "deliver_all") app().workbench().notices().dismiss();
    finish_gliding();
  }

  std::string stack(std::size_t from, std::size_t to) const {
    return base::text("waiting.", ids.at(from).value(), '.', ids.at(to).value());
  }
  // "{1}" stands for the name of ids[1].
  std::string with_names(std::string words) const {
    for (std::size_t i = 0; i < ids.size(); ++i) {
      for (std::size_t at = 0; (at = words.find(base::text('{', i, '}'))) != std::string::npos;)
        words.replace(at, 3, base::text('S', ids[i].value()));
    }
    return words;
  }
  void expect_unsaid(const std::string& words) const {
    EXPECT_MESSAGE(!said_.contains(with_names(words)), said_);
  }
  void expect_said(const std::string& words) const {
    EXPECT_MESSAGE(said_.contains(with_names(words)), "no caption says \"", words, "\":\n", said_);
  }

  std::string shared_link() {
    app().steer(cmd::Share{});
    draw(2);
    return link_of_lecturer();
  }
  // Somebody else watches the shared link to its end, and has seen every move on the way.
  void finish(int max_moves, const std::string& outcome = "") {
    if (std::getenv("RAFTARIUM_TRACE") != nullptr) std::printf("%s\n", said_.c_str());
    EXPECT(moves_ <= max_moves);
    EXPECT(frame().time_us == paused_us_);
    EXPECT(frame().violations == 0);
    EXPECT(!said_.contains("immediately"));
    const std::string link = shared_link();
    const std::size_t actions = app().workbench().timeline().journal().size();
    const std::uint64_t digest = frame().digest;
    {
      Screen viewer({1280, 800}, {}, Controls::AsStored);
      REQUIRE(viewer.app().open_link(link).ok());
      std::set<std::uint64_t> seen;
      for (int pictures = 0; viewer.draw(1, kLongPictureS), viewer.view("playing") == "true"; ++pictures) {
        REQUIRE(pictures < 2000);
        if (viewer.frame().waiting.is_shown) seen.insert(viewer.frame().event);
      }
      seen.insert(viewer.frame().event);
      EXPECT(viewer.frame().digest == digest);
      EXPECT(seen.size() == actions);
      const std::string& end = viewer.app().workbench().chrome().card->text.at(0).phrases.at(0).text;
      EXPECT_MESSAGE(end.contains(with_names(outcome)), end);
    }
    take_over();
  }

  std::vector<NodeId> ids;

  // The last one that was copied.
  static std::string& link_of_lecturer() {
    static std::string link;
    return link;
  }

 private:
  static Host host_for(std::string& link) {
    Host host;
    host.share = [&link](const std::string& shared) { link = shared; };
    return host;
  }
  void choose(const std::string& thing, const std::vector<std::string>& buttons) {
    click(thing);
    for (const std::string& button : buttons) click(button);
    finish_gliding();
    ++moves_;
    REQUIRE(view("playing") == "false");
    REQUIRE((view("notice").empty() || view("notice").starts_with("All delivered.") ||
             view("notice").contains("branch")));
    read_caption();
  }
  void read_caption() {
    const Caption caption = caption_for(frame(), decision_to_mark(frame()), false);
    const std::string line = kept(caption.what + " " + caption.why) + "\n";
    if (!said_.ends_with(line)) said_ += line;
  }

  std::int64_t paused_us_ = 0;
  int moves_ = 0;
  std::string said_;
};

}  // namespace raftarium::viz

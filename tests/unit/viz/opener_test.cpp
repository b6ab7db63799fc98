// The page and the window read links in the same way.

#include "classroom/answers/answer_run.h"
#include "classroom/catalog/content.h"
#include "json/given_file.h"
#include "lab/scenario/link_parts.h"
#include "screen.h"
#include "support/test.h"

namespace raftarium::viz {
namespace {

TEST_SUITE("opener") {
  TEST_CASE("dialogs, options and exercises open alike in the page and in the window") {
    for (const bool is_page : {false, true}) {
      for (const auto& one : {std::pair("?course&nonstop", "course.path"),
                              {"?gallery&nonstop", "gallery.field"},
                              {"?q=longest+log&nonstop", "palette.answer.longest-log"},
                              {"?exercise=split_vote&nonstop", "card.next"},
                              {"?answer=figure-8&set=elections&nonstop", "card.hint"}}) {
        const std::string link = one.first;
        CAPTURE(link);
        Screen screen;
        if (is_page) screen.app().visit({link});
        REQUIRE((is_page ? screen.app().visited() == HistoryEntry::Outcome::Opened
                         : screen.app().open_link(link).ok()));
        screen.draw(4);
        EXPECT(screen.has(one.second));
        EXPECT_FALSE(screen.has("hand_in.student"));
        EXPECT(screen.app().notice() == "");
        EXPECT(screen.view("stops_at_moments") == "false");
      }
    }
  }

  TEST_CASE("a pasted text is a link only if it is one of ours") {
    EXPECT(classroom::link_in_pasted("Seen this?\nhttps://a.example/?answer=term&step=2 Odd.") ==
           "?answer=term&step=2");
    EXPECT(classroom::link_in_pasted("https://a.example/#h=AB\nCD") == "#h=ABCD");
    EXPECT(classroom::link_in_pasted("https://a.example/?task=4") == "?task=4");
    for (const char* text :
         {"", "why?", "https://a.example/?q=raft", R"({"title": "?scenario=split_brain"})"})
      EXPECT(classroom::link_in_pasted(text) == "");
  }

  TEST_CASE("the worksheet's short links open the cluster and the moment of their tasks") {
    const lab::Chapter worksheet =
        lab::parse_chapter("worksheet.md", *json::read_given_file("assets/answers/worksheet.md")).value();
    for (std::size_t i = 0; i < worksheet.answers.size(); ++i) {
      const lab::LinkParts link =
          lab::parts_of_link(classroom::recognise("", "?task=" + std::to_string(i + 1)).link);
      EXPECT(link.value("scenario") == worksheet.answers[i].run->opens);
      EXPECT(*link.time_us() == worksheet.answers[i].run->variants.front().from_us);
    }
    EXPECT_FALSE(Screen().app().open_link("?task=9").ok());
  }
}

}  // namespace
}  // namespace raftarium::viz

// The table of controls: names and keys are unique, and every key works.

#include "viz/actions/controls.h"

#include <map>
#include <set>
#include <string>

#include "screen.h"
#include "support/test.h"

namespace raftarium::viz {

TEST_SUITE("controls") {
  TEST_CASE("names of controls are unique, and so are keys except those of acts") {
    std::set<std::string> names;
    std::set<std::string> keys;
    for (const Control& control : controls()) {
      EXPECT_MESSAGE(names.insert(control.name).second, control.name);
      EXPECT(&control_named(control.name) == &control);
      for (const std::string key : {control.key, control.other_key}) {
        if (key.empty() || keys.insert(key).second) continue;
        // Z pauses and resumes; P writes.
        EXPECT_MESSAGE(std::holds_alternative<Act>(control.does), key);
      }
    }
  }

  TEST_CASE("every act has a control") {
    for (int act = 0; act <= static_cast<int>(Act::HealAll); ++act) {
      const Control& control = control_of(static_cast<Act>(act));
      EXPECT(std::get<Act>(control.does) == static_cast<Act>(act));
      EXPECT(*control.tooltip != 0);
    }
  }

  TEST_CASE("no key is one that browsers keep for themselves") {
    for (const Control& control : controls()) {
      for (const std::string key : {control.key, control.other_key}) {
        if (!key.starts_with("Ctrl + ")) continue;
        EXPECT_MESSAGE(!std::string("NPQTW").contains(key.back()), key);
      }
    }
  }

  TEST_CASE("the help lists every key, and the version") {
    Screen screen;
    REQUIRE(screen.app().open("first_election").ok());
    screen.draw(2);
    screen.type("?");
    std::string told = " ";
    for (const NotedText& text : screen.written()) told += text.text + " ";
    for (const Control& control : controls()) {
      std::string key = control.key;
      if (const std::size_t plus = key.rfind("+ "); key.starts_with("Shift")) key.erase(0, plus + 2);
      if (!key.empty()) EXPECT_MESSAGE(told.contains(" " + key + " "), control.name);
    }
    EXPECT(told.contains(" Raftarium " RAFTARIUM_VERSION " "));
  }
}

}  // namespace raftarium::viz

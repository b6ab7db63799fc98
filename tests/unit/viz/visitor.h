#pragma once
// Visitor: chooses the gestures of one random visit. It knows no particular button: it reads the screen's listing, and
// prefers what has just appeared, and what has seldom been used in such a situation.

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/prng.h"
#include "gestures.h"

namespace raftarium::viz::visits {

// How often the visits so far have made each choice.
using Usage = std::map<std::string, unsigned>;

// Where visits begin and what they put into links: the built-in catalog, the manual's page on links, and the files of
// the checkout.
struct Entrances {
  Entrances();

  std::map<std::string, std::vector<std::string>> addresses;  // by kind
  std::map<std::string, Gestures> files;                      // by kind: the gestures that open them
  std::map<std::string, std::vector<std::string>> values;     // by link parameter: the documented ones
  std::map<std::string, std::vector<std::string>> related;    // by link parameter: those documented with it
};

class Visitor {
 public:
  // `used` is called with each key that is counted in `usage`. REQUIRES: both references outlive this.
  Visitor(std::uint64_t seed, const Entrances& entrances, Usage& usage,
          std::function<void(const std::string&)> used);

  Gestures arrive();
  Gesture next(BrowserTab& tab);

 private:
  struct Option {
    std::string value;
    std::vector<std::string> keys;  // in the usage; each use of one lowers the weight
    double weight = 1;
  };

  std::uint32_t below(std::size_t bound) { return prng_.below(static_cast<std::uint32_t>(bound)); }
  template <class List>
  const auto& any_of(const List& list) {
    return *std::next(std::begin(list), below(std::size(list)));
  }
  std::string seldom_used(const std::vector<Option>& options);
  std::string seldom_used_of(const std::vector<std::string>& values, const std::string& topic);
  std::string any_address();
  Gesture any_file();
  std::string link_part(const std::string& name);
  std::string link_edits(const std::string& address);
  std::string any_text();
  std::string any_place(BrowserTab& tab);
  std::string any_element(BrowserTab& tab, Listed::Role role);
  Gesture new_gesture(BrowserTab& tab);
  Gesture any_key();
  Gesture use_pointer(BrowserTab& tab);
  Gesture use_browser(BrowserTab& tab);

  base::Prng prng_;
  const Entrances& entrances_;
  Usage& usage_;
  std::function<void(const std::string&)> used_;
  // Each visitor has habits of their own, because a fixed mix of gestures seldom repeats one kind for long.
  std::vector<Option> habits_;
  std::uint32_t card_share_;  // tenths of the buttons that are chosen on the card
  Gestures done_;
  Gestures planned_;            // the next one is the last
  std::set<std::string> seen_;  // the listing's ids at the last gesture
  std::set<std::string> new_;   // those of them that appeared last
};

// "LessonActivity"
std::string activity_of(App& app);

}  // namespace raftarium::viz::visits

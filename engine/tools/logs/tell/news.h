#pragma once
// News: reports what is new about a cluster whose logs grow, and takes back what later lines have disproved.

#include <string>
#include <vector>

#include "logs/tell/account.h"

namespace raftarium::logs {

class News {
 public:
  // Returns the lines to print. While an election is under way, its result and the causes are held back, unless
  // `is_final` says that no more lines are expected soon.
  std::vector<std::string> tell(const Account& account, bool is_final = false);

 private:
  struct Item {
    std::string subject;  // an item replaces an earlier one about the same subject
    std::string lead;     // its time, or "why:"
    std::string text;
    bool stays = false;  // it is never taken back
  };
  // Holds back everything from the election `open` on, unless that is null.
  static std::vector<Item> items_of(const Account& account, const Event* open);

  std::vector<Item> told_;
};

}  // namespace raftarium::logs

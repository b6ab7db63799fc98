#pragma once
// Account: everything that logs tell about a cluster, ready to be shown: the history, its episodes, the diagnosis, and
// the story with a sentence for each event.

#include <string>
#include <vector>

#include "logs/why/diagnosis.h"

namespace raftarium::logs {

struct Sentence {
  TimeUs time_us = 0;
  bool about = false;  // the time is inferred
  std::string what;
  const Event* event = nullptr;  // the line that shows it
};

struct Account {
  explicit Account(Collection found, std::string_view group = {});
  explicit Account(History told);

  History history;
  Chronicle chronicle;
  Diagnosis diagnosis;
  std::vector<Sentence> story;
};

// "n1.log:12  the line that says it"
std::string quote(const History& history, const Event* event);
// The same after the line's time, if it has one.
std::string dated_quote(const History& history, const Event* event);
// The texts below a finding's sentence, in order and with labels: remedy, risk, page and reasoning.
std::vector<std::pair<const char*, std::string>> parts_of(const Finding& finding);
// "certain", "likely", "only a guess" or "cause unknown"
const char* sureness_in_words(const Finding& finding);
// "5 members, 41 s, 3 leader terms: etcd 3.4.23". It begins with "at least" if no line gives the size. Totals of
// nothing are left out, so it may be empty.
std::string heading(const Account& account);

}  // namespace raftarium::logs

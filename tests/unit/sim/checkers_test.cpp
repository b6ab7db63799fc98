// For each property, the checkers must find a history that breaks it and accept one that only looks like it.

#include "sim/checkers.h"

#include <string>
#include <vector>

#include "checkers_history.h"
#include "support/test.h"

namespace raftarium::sim {

using namespace testing;  // NOLINT(google-build-using-namespace): helpers of these tests

TEST_CASE("a violation has a time, members and a reason") {
  History history;
  history.leads(1, 2).leads(3, 2);
  const auto& violations = history.checkers().violations();
  REQUIRE(violations.size() == 1);
  EXPECT(violations[0].property == Property::ElectionSafety);
  EXPECT(violations[0].time_us == 2000);
  EXPECT(violations[0].event == 2);
  EXPECT(violations[0].nodes == std::vector{NodeId(1), NodeId(3)});
  EXPECT(violations[0].why == "S1 and S3 both lead term 2");
  EXPECT(violations[0].earlier.node == NodeId(1));
  EXPECT(violations[0].earlier.event == 1);
  EXPECT(violations[0].earlier.what == "S1 leads term 2");
  EXPECT(violations[0].later.node == NodeId(3));
  EXPECT(violations[0].later.event == 2);
  EXPECT(violations[0].later.what == "S3 leads term 2");
}

TEST_CASE("election safety: two leaders of one term") {
  EXPECT(History().leads(1, 2).leads(2, 3).leads(3, 2).violations() ==
         "election safety: S1 and S3 both lead term 2");
}

TEST_CASE("election safety holds: two leaders at once, of two terms") {
  // S1 does not know yet that S2 was elected.
  EXPECT(History().leads(1, 2).leads(2, 3).violations().empty());
}

TEST_CASE("election safety: one server wins a term twice") {
  EXPECT(History().leads(1, 2).leads(1, 2).violations() == "election safety: S1 wins term 2 a second time");
}

TEST_CASE("leader append-only: a leader overwrites its own entry") {
  SUBCASE("and the core says so") {
    EXPECT(History().leads(1, 2, log({2, 2})).truncates(1, 3, log({2}, 3)).violations() ==
           "leader append-only: S1 leads term 2 and overwrites its entry 3");
  }
  SUBCASE("and the core says so, before anything takes its place") {
    EXPECT(History().leads(1, 2, log({2, 2})).truncates(1, 3, {}).violations() ==
           "leader append-only: S1 leads term 2 and overwrites its entry 3");
  }
  SUBCASE("and the core hides it") {
    const std::vector<Entry> other{entry(3, 2, "another")};
    EXPECT(
        History().leads(1, 2, log({2, 2})).appends(1, other).violations() ==
        "leader append-only: S1 leads term 2 and overwrites its entry 3; "
        "log matching: S1 has entry 3 of term 2, but its log before that entry differs from another server's");
  }
  SUBCASE("even with the very same entry") {
    EXPECT(History().leads(1, 2, log({2, 2})).appends(1, log({2}, 3)).violations() ==
           "leader append-only: S1 leads term 2 and overwrites its entry 3");
  }
}

TEST_CASE("leader append-only holds: a former leader may overwrite entries") {
  SUBCASE("as a follower of the next term") {
    History history;
    history.leads(1, 2, log({2, 2})).follows(1, 3).truncates(1, 3, log({3}, 3));
    EXPECT(history.violations().empty());
  }
  SUBCASE("as a follower of the next term, in the same step") {
    EXPECT(History().leads(1, 2, log({2, 2})).follows(1, 3, log({3}, 3)).violations().empty());
  }
  SUBCASE("after a crash") {
    EXPECT(History().leads(1, 2, log({2, 2})).restarts(1).appends(1, log({2}, 3)).violations().empty());
  }
  SUBCASE("even with an entry of its own term, which another member had kept") {
    History history;
    history.leads(1, 2, log({2})).appends(2, log({2}));
    history.leads(3, 3, log({3})).follows(1, 3).truncates(1, 2, log({3}));
    // S2 is elected with the old entry, and S1 gets it back.
    history.leads(2, 4, log({4}, 3)).follows(1, 4).truncates(1, 2, log({2, 4}));
    EXPECT(history.violations().empty());
  }
}

TEST_CASE("log matching: same index and term, but another log") {
  SUBCASE("another entry") {
    EXPECT(
        History().appends(1, {entry(2, 2, "a")}).appends(2, {entry(2, 2, "b")}).violations() ==
        "log matching: S2 has entry 2 of term 2, but its log before that entry differs from another server's");
  }
  SUBCASE("another entry somewhere before") {
    EXPECT(
        History().appends(1, log({2, 3})).appends(2, log({1, 3})).violations() ==
        "log matching: S2 has entry 3 of term 3, but its log before that entry differs from another server's");
  }
  SUBCASE("an entry that differs from one committed long ago") {
    History history;
    history.appends(1, log({2, 2})).applies(1, log({2, 2})).appends(2, {entry(2, 2, "other")});
    EXPECT(
        history.violations() ==
        "log matching: S2 has entry 2 of term 2, but its log before that entry differs from another server's");
  }
  SUBCASE("a log with a hole") {
    EXPECT(History().appends(1, log({2}, 4)).violations() ==
           "log matching: S1 appends entry 4 to a log that ends at 1");
  }
  SUBCASE("an entry before the first one") {
    EXPECT(History().appends(1, log({1}, 1)).violations() ==
           "log matching: S1 appends entry 1 to a log that ends at 1");
  }
}

TEST_CASE("log matching holds: logs that differ in terms, before and after a repair") {
  History history;
  history.appends(1, log({2, 2, 2})).appends(2, log({2, 3, 3}));
  history.appends(1, log({3, 3}, 3));  // repaired
  history.appends(3, log({2})).appends(3, log({3, 3}, 3));
  history.appends(3, log({3}, 4));  // received twice because a message was duplicated
  EXPECT(history.violations().empty());
}

TEST_CASE("leader completeness: a later leader lacks a committed entry") {
  SUBCASE("when it is elected") {
    History history;
    history.leads(1, 2, log({2, 2})).applies(1, log({2, 2})).appends(2, log({2})).leads(2, 3);
    EXPECT(history.violations() ==
           "leader completeness: S2 leads term 3 without the entry 3 that S1 had committed in term 2");
  }
  SUBCASE("when it has another entry in its place") {
    History history;
    history.leads(1, 2, log({2})).applies(1, log({2})).appends(2, log({1})).leads(2, 3);
    EXPECT(history.violations() ==
           "leader completeness: S2 leads term 3 without the entry 2 that S1 had committed in term 2");
  }
  SUBCASE("when an older leader commits later") {
    History history;
    history.leads(1, 2, log({2})).leads(2, 3, log({3})).applies(1, log({2}));
    EXPECT(history.violations() ==
           "leader completeness: S2 leads term 3 without the entry 2 that S1 commits in term 2");
  }
  SUBCASE("though entries after it were committed in later terms") {
    History history;
    history.leads(1, 2, log({2})).applies(1, log({2}));
    history.appends(3, log({2})).leads(3, 5, log({5}, 3)).applies(3, log({2, 5}));
    history.leads(4, 4);
    EXPECT(history.violations() ==
           "leader completeness: S4 leads term 4 without the entry 2 that S1 had committed in term 2");
  }
}

TEST_CASE("leader completeness holds: entries committed later, or never, may be missing") {
  SUBCASE("an entry that no member has applied") {
    EXPECT(History().leads(1, 2, log({2, 2})).leads(2, 3, log({3})).violations().empty());
  }
  SUBCASE("a leader of an older term that learns of its election late") {
    History history;
    history.leads(1, 3, log({3})).applies(1, log({3})).leads(2, 2);
    EXPECT(history.violations().empty());
  }
  SUBCASE("a leader that has it, but has not applied it") {
    History history;
    history.leads(1, 2, log({2})).appends(2, log({2})).applies(1, log({2})).leads(2, 3, log({3}, 3));
    EXPECT(history.violations().empty());
  }
}

TEST_CASE("state machine safety: members apply different entries") {
  SUBCASE("another entry at the same index") {
    History history;
    history.appends(1, log({2})).applies(1, log({2})).appends(2, log({3})).applies(2, log({3}));
    EXPECT(history.violations() ==
           "state machine safety: S2 applies a different entry at index 2 than S1 did");
  }
  SUBCASE("an entry that differs from its own log") {
    EXPECT(History().appends(1, log({2})).applies(1, {entry(2, 2, "other")}).violations() ==
           "state machine safety: S1 applies an entry at index 2 that differs from the one in its log");
  }
  SUBCASE("an entry that its log does not reach") {
    History history;
    history.appends(1, log({2})).applies(1, log({2})).applies(2, log({2}));
    EXPECT(history.violations() == "state machine safety: S2 applies entry 2, but its log ends at 1");
  }
  SUBCASE("an entry left out") {
    EXPECT(History().appends(1, log({2, 2})).applies(1, log({2}, 3)).violations() ==
           "state machine safety: S1 applies entry 3 after entry 1");
  }
  SUBCASE("the same entry twice without a restart") {
    EXPECT(History().appends(1, log({2})).applies(1, log({2})).applies(1, log({2})).violations() ==
           "state machine safety: S1 applies entry 2 after entry 2");
  }
  SUBCASE("an applied entry is overwritten and another one is applied in its place") {
    History history;
    history.appends(1, log({2, 2})).applies(1, log({2, 2})).restarts(1);
    history.appends(1, log({3}, 3)).applies(1, {log({2, 3})});
    EXPECT(history.violations() ==
           "state machine safety: S1 applies a different entry at index 3 than S1 did");
  }
  SUBCASE("a snapshot of entries that no member has applied") {
    EXPECT(
        History().appends(1, log({2, 2})).applies(1, log({2})).restores(2, 3, 2).violations() ==
        "state machine safety: S2 restores a snapshot of entry 3 of term 2, which no server has applied");
    EXPECT(
        History().appends(1, log({2})).applies(1, log({2})).restores(2, 2, 3).violations() ==
        "state machine safety: S2 restores a snapshot of entry 2 of term 3, which no server has applied");
  }
}

TEST_CASE("state machine safety holds: late, again after a restart, or from a snapshot") {
  SUBCASE("late and in small pieces") {
    History history;
    history.appends(1, log({2, 2, 2})).applies(1, log({2, 2, 2})).appends(2, log({2, 2, 2}));
    history.applies(2, log({2})).applies(2, log({2}, 3)).applies(2, log({2}, 4));
    EXPECT(history.violations().empty());
  }
  SUBCASE("again after a restart") {
    History history;
    history.appends(1, log({2, 2})).applies(1, log({2, 2})).restarts(1).applies(1, log({2, 2}));
    EXPECT(history.violations().empty());
  }
  SUBCASE("an uncommitted entry that others overwrote") {
    History history;
    history.appends(1, log({2})).appends(2, log({3})).applies(2, log({3}));
    history.appends(1, log({3})).applies(1, log({3}));
    EXPECT(history.violations().empty());
  }
  SUBCASE("after a snapshot the log continues at its end, whatever it had before") {
    History history;
    history.appends(1, log({2, 2, 2})).applies(1, log({2, 2}));
    history.appends(2, log({1, 1, 1, 1})).restores(2, 3, 2, log({2}, 4)).applies(2, log({2}, 4));
    history.applies(1, log({2}, 4));
    EXPECT(history.violations().empty());
  }
}

TEST_CASE("monotonic term: a term decreases, with or without a restart") {
  EXPECT(History().term(1, 3).term(1, 2).violations() ==
         "monotonic term: S1 goes back from term 3 to term 2");
  EXPECT(History().term(1, 3).term(1, 2).restarts(1).violations() ==
         "monotonic term: S1 goes back from term 3 to term 2");
  History history;
  history.term(2, 4).restarts(2);
  EXPECT(history.violations().empty());
  history.term(2, 1);
  EXPECT(history.violations() == "monotonic term: S2 goes back from term 4 to term 1");
  // S3 answered in a term that its disk does not have, and restarts in an older one.
  EXPECT(History().votes(3, 5, 1, false, false).restarts(3).violations() ==
         "one vote a term: S3 replies to S1 in term 5, but a crash would take it back to term 1; "
         "monotonic term: S3 replied in term 5 but restarts in term 1");
}

TEST_CASE("monotonic term holds: terms grow at different speeds") {
  EXPECT(History().term(1, 3).term(2, 2).term(1, 3).term(2, 7).restarts(1).term(1, 3).violations().empty());
}

TEST_CASE("monotonic commit: the commit index of a running member decreases") {
  EXPECT(History().commit(1, 5).commit(1, 4).violations() ==
         "monotonic commit: S1 had commit index 5 and now has 4");
}

TEST_CASE("monotonic commit holds: the commit index may start anew after a restart") {
  EXPECT(History().commit(1, 5).restarts(1).commit(1, 3).commit(2, 2).commit(1, 5).violations().empty());
}

TEST_CASE("one broken promise does not flood the list") {
  History history;
  history.term(1, 9);
  for (int i = 0; i < 200; ++i) history.term(1, i % 2 == 0 ? 1 : 9);
  REQUIRE(history.checkers().violations().size() == 1);
  EXPECT(history.checkers().violations().front().times == 100);
}

TEST_CASE("copies of the checkers are independent, even across blocks") {
  for (const std::size_t entries : {100U, 256U, 300U}) {
    CAPTURE(entries);
    History history;
    const std::vector<Entry> all = log(std::vector<std::uint64_t>(entries, 2));
    history.appends(1, all).applies(1, all);
    History copy = history;
    const std::uint64_t next = entries + 2;
    const std::vector<Entry> one{entry(next, 2, "one")};
    const std::vector<Entry> two{entry(next, 2, "two")};
    history.appends(1, one).applies(1, one);
    copy.appends(1, two).applies(1, two);
    EXPECT(history.violations().empty());
    EXPECT(copy.violations().empty());
    history.appends(2, all).appends(2, one).applies(2, all).applies(2, one);
    EXPECT(history.violations().empty());
    copy.appends(2, all).appends(2, one);
    EXPECT(copy.violations().find("log matching") == 0);
  }
}

}  // namespace raftarium::sim

// Pasted pages: prose around the lines, several parts, lines without a time or a name, and time zones.

#include "cluster.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

namespace {

const std::string kElected = "2026-03-01 10:00:00.250113 I | raft: aa11 became leader at term 5";
const std::string kQuoted = "bb22 became leader at term 9";

// Returns all events of a page with their lines.
std::string events_of_page(const std::string& page) {
  const logs::History history(logs::read_texts({{"issue.md", page}}));
  std::string all;
  for (const logs::Event& event : history.events()) all += words(history.collection(), event) + ';';
  return all;
}

std::string members_in(const std::vector<std::pair<std::string, std::string>>& files) {
  const logs::History history(logs::read_texts(files));
  std::string all;
  for (const logs::Member& member : history.members()) all += member.name + (member.has_log() ? " " : "? ");
  return all;
}

std::string vault_line(int second, const std::string& message) {
  return logs::time_at(second) + " [INFO]  storage.raft: " + message + '\n';
}
std::string vault_follows(int second, const std::string& address) {
  return vault_line(second, "entering follower state: follower=\"Node at " + address + " [Follower]\"");
}

}  // namespace

TEST_CASE("headings, sentences and commands that quote a message are no events") {
  const std::vector<std::string> pages = {
      "# " + kQuoted + "\n\n" + kElected,
      kQuoted + "\n\n" + kElected,
      "**" + kQuoted + "**\n" + kElected,
      "<h1>" + kQuoted + "</h1><pre>" + kElected + "</pre>",
      kElected + '\n' + kQuoted + ", any idea why?",
      "$ grep '" + kQuoted + "' etcd.log\n" + kElected,
      "[10:32:01] <alice> " + kQuoted + "\n[10:32:09] <bob> " + kElected,
      "Attached: config, log, picture\n" + kElected,
      "I see this: " + kElected,
      "It printed `" + kElected + "` and hung.",
      "The first member keeps printing " + kElected,
      "It says \"" + kElected + "\", and then nothing.",
      "It says '" + kElected + "'.",
      "It says \xe2\x80\x9c" + kElected + "\xe2\x80\x9d again.",
      "I think that at 2026-03-01 10:00:05 " + kQuoted + "\n\n" + kElected,
      "**" + kElected + "**",
      "__" + kElected + "__",
      "- " + kElected,
      "`" + kElected + "\n`",
      "> ```text\n> " + kElected + "\n> ```",
      "```" + kElected + "```",
      "```" + kElected + "\n```",
      "~~~\n" + kElected + "\n~~~\nThanks"};
  for (const std::string& page : pages) {
    CAPTURE(page);
    EXPECT(events_of_page(page) == "leader self=aa11 term=5;");
  }
}

TEST_CASE("a line that a sentence quotes keeps its own quotes, and needs no known form") {
  const std::string vault = vault_follows(0, "10.0.0.1:8201");
  EXPECT(members_in({{"issue.md", "It says \"" + vault.substr(0, vault.size() - 1) + "\" twice."}}) ==
         "10.0.0.1:8201 ");
  EXPECT(events_of_page("It says \"2026-03-01 10:00:00 INFO  [io] KafkaRaftClient:31 - [RaftManager id=4] "
                        "Election has timed out\n\", and then nothing.") == "timed_out self=4;");
}

TEST_CASE("a fence or a sentence after the longest line is not part of its last word") {
  const std::string line =
      vault_line(0, "heartbeat timeout reached, starting election: last-leader-id=kv-2");
  for (const char* after : {"```", "Afterwards it hung", "any idea"}) {
    CAPTURE(after);
    EXPECT(members_in({{"issue.md", line + after}}) == "issue kv-2? ");
  }
}

TEST_CASE("the code blocks of a page may come from different members") {
  const std::string waits = vault_line(1, "heartbeat timeout reached, starting election: last-leader-id=");
  const auto page = [](const std::string& one, const std::string& between, const std::string& other) {
    return members_in({{"issue.md", "```\n" + one + "```\n" + between + "\n```\n" + other + "```\n"}});
  };
  EXPECT(page(vault_follows(0, "a:1"), "And the other:", waits + vault_follows(2, "b:1")) == "a:1 b:1 ");
  EXPECT(page(vault_follows(0, "a:1"), "Later:", waits) == "a:1 ");
  EXPECT(page(vault_follows(0, "a:1"), "### Logs of node 2", waits) == "a:1 node2 ");
  EXPECT(page(vault_follows(0, "a:1"), "$ kubectl logs -n prod kv-2 | tail", waits) == "a:1 kv-2 ");
  EXPECT(page(vault_follows(0, "a:1"), "When kv-2 is unreachable:", waits) == "a:1 ");
}

TEST_CASE("blocks in the wrong order are no jump of a clock") {
  const logs::History history(
      logs::read_texts({{"issue.md", "```\n" + vault_follows(500, "a:1") + "```\nBefore:\n```\n" +
                                         vault_follows(0, "a:1") + "```"}}));
  EXPECT(history.collection().jumps.empty());
  EXPECT(history.end_us() - history.begin_us() == 500 * logs::kSecondUs);
}

TEST_CASE("lines without a time are read, and never date an incident in 1970") {
  const std::string lines = "aa11 became candidate at term 6\naa11 became leader at term 6\n";
  EXPECT(events_of_page(lines) == "candidate self=aa11 term=6;leader self=aa11 term=6;");
  EXPECT(!logs::read_texts({{"a.log", lines}}).has_times);
  const std::string page = "```\n" + kElected + "\n```\n```\n" + lines + "```";
  for (const logs::Collection& found :
       {logs::read_texts({{"a.log", lines}, {"b.log", kElected}}), logs::read_texts({{"a.md", page}})}) {
    const logs::History history(found);
    EXPECT(history.events().size() == 3);
    EXPECT(history.end_us() - history.begin_us() < logs::kSecondUs);
  }
}

TEST_CASE("logs keep their time zone, unless they have several") {
  const auto line = [](const std::string& time) {
    return "2026-03-01T" + time + " I | raft: aa11 became leader at term 5\n";
  };
  const logs::History one(
      logs::read_texts({{"a.log", line("15:00:00.000+0800")}, {"b.log", line("15:00:01.000")}}));
  EXPECT(one.collection().zone_us == 8 * 3600 * logs::kSecondUs);
  EXPECT(logs::time_of_day(one.begin_us()) == "07:00:00.000");
  EXPECT(logs::time_of_day(one.end_us()) == "07:00:01.000");
  const logs::History mixed(
      logs::read_lines({line("15:00:00.000"), line("15:00:01.000+0800"), line("15:00:02.000")}));
  EXPECT(mixed.end_us() - mixed.begin_us() == 2 * logs::kSecondUs);
  const logs::Collection several = logs::read_lines({line("15:00:00.000+0800"), line("08:00:01.000+0100")});
  EXPECT(several.has_several_zones);
  EXPECT(several.zone_us == 0);
  EXPECT(!logs::read_lines({line("15:00:00.000")}).zone_us.has_value());
}

TEST_CASE("a log that is split into two files anywhere has one member and no restart") {
  std::vector<std::string> lines;
  for (const char* message :
       {"etcdmain: etcd Version: 3.4.23", "embed: name = n1", "raft: aa11 became follower at term 1",
        "raft: newRaft aa11 [peers: [], term: 1, commit: 0, applied: 0, lastindex: 0, lastterm: 0]",
        "raft: aa11 became leader at term 2", "wal: sync duration of 1.5s, expected less than 1s"})
    lines.push_back("2026-03-01 10:00:00." + std::to_string(lines.size()) + "00000 I | " + message + '\n');
  for (std::size_t split = 1; split < lines.size(); ++split) {
    CAPTURE(split);
    std::vector<std::pair<std::string, std::string>> files = {{"etcd.log", ""}, {"etcd.log.1", ""}};
    for (std::size_t i = 0; i < lines.size(); ++i) files[i < split ? 1 : 0].second += lines[i];
    const logs::Account account(logs::read_texts(files));
    REQUIRE(account.history.members().size() == 1);
    EXPECT(account.history.member(0).processes.size() == 1);
    EXPECT(account.chronicle.outages.empty());
  }
}

TEST_CASE("three logs of warnings alone have three members") {
  const std::string begin = "2026-03-01 10:00:20.100000 W | ";
  const std::string lost = begin + "rafthttp: lost the TCP streaming connection with peer ";
  const std::string slow = begin + "wal: sync duration of 1.5s, expected less than 1s";
  EXPECT(members_in({{"a.log", lost + "cc33"}, {"b.log", lost + "cc33"}, {"c.log", slow}}) == "a b c ");
  EXPECT(members_in({{"a.log", lost + "cc33"}, {"b.log", lost + "cc33"}, {"c.log", lost + "aa11"}}) ==
         "a b c ");
  EXPECT(members_in({{"a.log", lost + "dd44"}, {"b.log", lost + "dd44"}, {"c.log", lost + "dd44"}}) ==
         "a b c dd44? ");
}

TEST_CASE("three logs without names are not the whole cluster if their lines show more members") {
  const auto lost = [](int second, const std::string& peer) {
    return logs::time_at(second) + " W | rafthttp: lost the TCP streaming connection with peer " + peer +
           '\n';
  };
  const auto slow = [](int second) { return logs::time_at(second) + " W | wal: sync duration of 1.5s\n"; };
  // All of them miss dd44, so ee55 need not be the one that does not name it.
  EXPECT(members_in({{"a.log", lost(1, "dd44") + lost(1, "ee55")},
                     {"b.log", lost(1, "dd44") + lost(1, "ee55")},
                     {"c.log", lost(1, "dd44")}}) == "a b c dd44? ee55? ");
  // a has three peers.
  EXPECT(members_in({{"a.log", lost(1, "dd44") + lost(1, "ee55") + lost(1, "bb22")},
                     {"b.log", lost(1, "dd44")},
                     {"c.log", lost(1, "ee55")}}) == "a b bb22? c dd44? ee55? ");
  // c works on and misses nobody while the others miss dd44.
  const std::string misses = lost(1, "dd44") + lost(6, "dd44") + lost(11, "dd44");
  EXPECT(members_in({{"a.log", misses}, {"b.log", misses}, {"c.log", slow(4)}}) == "a b c dd44? ");
  EXPECT(members_in({{"a.log", misses}, {"b.log", slow(8)}, {"c.log", slow(4)}}) == "a b c dd44? ");
  EXPECT(members_in({{"a.log", misses}, {"b.log", misses}, {"c.log", slow(0)}}) == "a b c ");
}

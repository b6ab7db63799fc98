// The plan of a cluster, as people edit and save it. No test here looks up a name other than "localhost".

#include "cluster/plan.h"

#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

#include "cluster/addresses.h"
#include "cluster/plan_text.h"
#include "cluster/removals.h"
#include "support/temporary_folder.h"
#include "support/test.h"

namespace cluster {

namespace {

constexpr const char* kSettings = "raftarium-cluster 1\ncluster 7\nsecret abc\nfirst 2\n";
constexpr const char* kMembers =
    "member 1 127.0.0.1:8201 127.0.0.1:8101\nmember 2 127.0.0.1:8202 127.0.0.1:8102\n";

std::string plain_plan() { return std::string(kSettings) + kMembers; }

std::string replaced(std::string text, const std::string& what, const std::string& with) {
  REQUIRE(text.contains(what));
  for (std::size_t at = 0; (at = text.find(what, at)) != std::string::npos; at += with.size())
    text.replace(at, what.size(), with);
  return text;
}

// The plan as the program would write it from scratch, or the error.
std::string understood(const std::string& text) {
  auto plan = parse_plan("d", text);
  if (!plan) return plan.error().message;
  plan->text.clear();
  return format_plan(*plan);
}

std::string utf16(const std::u16string& text, bool is_big_endian) {
  std::string bytes;
  for (const char16_t unit : u"\ufeff" + text) {
    const auto high = static_cast<char>(unit >> 8U);
    const auto low = static_cast<char>(unit & 0xffU);
    bytes += is_big_endian ? std::string{high, low} : std::string{low, high};
  }
  return bytes;
}

std::string contents_of(const std::string& file) {
  std::ifstream in(file, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

base::Result<std::vector<asio::ip::address>> fake_resolver(const std::string& host) {
  using asio::ip::make_address;
  if (host == "fra" || host == "frankfurt")
    return std::vector{make_address("::1"), make_address("127.0.0.2")};
  if (host == "ams") return std::vector{make_address("::1")};
  return base::Error{"no such host"};
}

raft::ConfState with_voters(const std::vector<unsigned>& ids) {
  raft::ConfState configuration;
  for (const unsigned id : ids) configuration.voters.emplace_back(id);
  return configuration;
}

}  // namespace

TEST_CASE("A plan means the same however it is commented and saved") {
  const std::string plain = plain_plan();
  for (const std::string& text :
       {plain, replaced(plain, "member 2", "#old: member 2 127.0.0.1:9 127.0.0.1:10\nmember 2"),
        "# this cluster is in frankfurt\n\n" + plain + "  # the token has begun, first 9",
        replaced(plain, "\n", " # member 3\n"), replaced(plain, "8101", "8101# cluster 8"),
        replaced(plain, "\n", "\r\n"), replaced(plain, "\n", "\r"), replaced(plain, "\n", " \n\n\t"),
        replaced(plain, " ", "\t"), replaced(plain, " ", "\xc2\xa0"), "\xef\xbb\xbf" + plain,
        plain.substr(0, plain.size() - 1)}) {
    CAPTURE(text);
    EXPECT(understood(text) == plain);
  }
  const std::u16string wide = std::u16string(plain.begin(), plain.end()) + u"# Zürich 東京 😀\n";
  for (const bool is_big_endian : {false, true})
    EXPECT(format_plan(parse_plan("d", utf16(wide, is_big_endian)).value()) ==
           plain + "# Zürich 東京 😀\n");
  EXPECT(parse_plan("d", replaced(plain, "abc", "e#c # kept"))->secret == "e#c");
}

TEST_CASE("A mistake in a plan is refused with its line") {
  struct Mistake {
    const char* what;
    const char* with;
    const char* error;
  };
  for (const Mistake& mistake : std::vector<Mistake>{
           {"member 2", "memebr 2", "6: unknown line \"memebr\""},
           {"member 2", "// member 2", "6: unknown line \"//\""},
           {"member 2", "# member 2", "4: \"first 2\" needs as many member lines, got 1"},
           {"member 2", "member 1", "6: member 1 is already on line 5"},
           {"member 2", "member 17", "6: member 17 would share its client sessions with member 1"},
           {"member 2", "member 0", "6: expected a positive integer after \"member\", got \"0\""},
           {"member 2", "member S2", "6: expected a positive integer"},
           {"member 1", "member 3 [::1]:1 [::1]:2\nmember 1", "5: expected member 3 below member 2"},
           {"first 2", "first -2", "4: expected a positive integer"},
           {"first 2", "first 2x", "4: expected a positive integer"},
           {"first 2", "first 2\nfirst 1", "5: \"first\" is already on line 4"},
           {"first 2", "first 2\ntoken no", "5: expected \"token\", got 1 value after \"token\""},
           {"first 2\n", "", " the line \"first NUMBER\" is missing"},
           {"cluster 7", "cluster 99999999999999999999", "2: expected a positive integer"},
           {"cluster 1", "cluster 2", "1: expected version 1"},
           {"raftarium-", "", "1: expected \"raftarium-cluster 1\" first"},
           {" 127.0.0.1:8102", "",
            "6: expected \"member ID ADDRESS_FOR_MEMBERS ADDRESS_FOR_CLIENTS\", got 2"},
           {":8102", ":8102 learner", "6: expected \"member ID"},
           {":8202", ":8201",
            "6: the address 127.0.0.1:8201 is already taken: member 1 has 127.0.0.1:8201 on line 5"},
           {":8102", ":8202", "6: the address 127.0.0.1:8202 is already taken: member 2"},
           {"127.0.0.1:8102", "LocalHost:08101", "6: the address LocalHost:08101 is already taken"},
           {"127.0.0.1:8102", "0.0.0.0:8101", "6: the address 0.0.0.0:8101 is already taken"},
           {":8102", "", "6: expected HOST:PORT"},
           {":8102", ":0", "6: expected a port from 1 to 65535"},
           {":8102", ":65536", "6: expected a port from 1 to 65535"},
           {"127.0.0.1:8102", "http://localhost:8102", "6: expected HOST:PORT without a scheme"},
           {"127.0.0.1:8102", "127.0.1:8102", "6: expected an IP address or a host name"},
           {"127.0.0.1:8102", "a\x1b[1m:1",
            "6: expected an IP address or a host name before the port, got \"a\\x1b"}}) {
    const std::string error = understood(replaced(plain_plan(), mistake.what, mistake.with));
    CAPTURE(error);
    EXPECT(error.starts_with(std::string("d/cluster:") + mistake.error));
  }
  EXPECT(understood("") == "d/cluster: the line \"raftarium-cluster 1\" is missing");
}

TEST_CASE("Members on different machines may use the same local address for clients") {
  for (const std::string local : {"0.0.0.0", "localhost"}) {
    const std::string text =
        kSettings + replaced("member 1 fra:1 HERE:2\nmember 2 ams:1 HERE:2\n", "HERE", local);
    EXPECT(understood(text) == text);
  }
}

TEST_CASE("Host names are resolved, and a failure names the line and the reason") {
  EXPECT(resolve("FRA:80", fake_resolver)->address().to_string() == "127.0.0.2");
  EXPECT(resolve("ams:80", fake_resolver)->address().to_string() == "::1");
  EXPECT(resolve("[::1]:80", fake_resolver)->port() == 80);
  EXPECT(resolve("localhost:80")->address().is_loopback());
  const auto check = [](const char* second, std::uint64_t only) {
    const std::string text = kSettings + replaced("member 1 fra:1 fra:2\nmember 2 X:1 X:3\n", "X", second);
    const base::Status status = check_host_names(parse_plan("d", text).value(), only, fake_resolver);
    return status ? "" : status.error().message;
  };
  EXPECT(check("ams", 0).empty());
  EXPECT(check("iad", 0) == "d/cluster:6: cannot resolve the host name \"iad\": no such host");
  EXPECT(check("iad", 1).empty());  // another machine may not be up yet
  EXPECT(check("frankfurt", 0).starts_with("d/cluster:6: the address frankfurt:1 is already taken"));
}

TEST_CASE("Changing a plan keeps its comments, its line ends and its link") {
  const raftarium::test::TemporaryFolder folder;
  const std::string text =
      replaced("# ours\n" + replaced(plain_plan(), "first 2", "first\t2 # both"), "\n", "\r\n");
  std::ofstream(folder.path() + "/shared", std::ios::binary) << text;
  std::filesystem::create_symlink("shared", folder.path() + "/cluster");
  Plan plan = read_plan(folder.path()).value();
  REQUIRE(note_begun(plan).ok());
  EXPECT(contents_of(folder.path() + "/shared") == text + "begun\r\n");
  REQUIRE(keep_only(plan, 2).ok());
  EXPECT(contents_of(plan.file()) == "# ours\r\nraftarium-cluster 1\r\ncluster 7\r\nsecret " + plan.secret +
                                         "\r\nfirst 1  # both\r\nmember 2 127.0.0.1:8202 127.0.0.1:8102\r\n"
                                         "begun\r\nlast 2\r\n");
}

TEST_CASE("A new member gets an unused id and unused ports, whatever the order of the lines") {
  const raftarium::test::TemporaryFolder folder;
  std::ofstream(folder.path() + "/cluster")
      << kSettings
      << "member 2 127.0.0.1:28202 127.0.0.1:28102\nmember 1 127.0.0.1:28201 127.0.0.1:28101\n";
  const Plan plan = open_plan(folder.path(), 3, "127.0.0.1", 0).value();
  EXPECT(plan.members.back().id == 3);
  EXPECT(parse_address(plan.members.back().http)->port > 28102);
}

TEST_CASE("A plan that cannot be opened is not replaced by a new one") {
  const raftarium::test::TemporaryFolder folder;
  std::filesystem::create_symlink("not_mounted", folder.path() + "/cluster");
  EXPECT_FALSE(open_plan(folder.path(), 3, "127.0.0.1", 28100).ok());
  EXPECT(std::filesystem::is_symlink(folder.path() + "/cluster"));
}

TEST_CASE("A removal is recorded until the member is added again or its vote is needed") {
  const raftarium::test::TemporaryFolder folder;
  const Plan plan = parse_plan(folder.path(), plain_plan()).value();
  Removals leader(plan, 1);
  Removals lagging(plan, 2);
  const auto update = [](Removals& removals, const std::vector<unsigned>& voters, unsigned index) {
    removals.update(with_voters(voters), raft::Index(index), raft::Index(index));
  };
  update(leader, {1, 2, 3}, 5);
  update(leader, {1, 2}, 9);
  update(lagging, {1, 2, 3}, 8);
  EXPECT(plan.is_removed(3));
  EXPECT_FALSE(plan.is_removed(4));  // it may still join
  update(leader, {1, 2, 3}, 10);
  EXPECT_FALSE(plan.is_removed(3));

  update(leader, {1, 2}, 11);
  Removals(plan, 3).recall_voters(with_voters({1, 2, 3}));
  EXPECT(plan.is_removed(3));
  lagging.recall_voters(with_voters({1, 2, 3}));
  EXPECT_FALSE(plan.is_removed(3));
}

}  // namespace cluster

#include "cluster/plan_text.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "base/strings.h"
#include "base/text.h"

namespace cluster {

namespace {

// A kind of line: its first word, and the values that follow.
struct Keyword {
  std::string_view word;
  std::size_t values;
  std::string_view form;
};
constexpr std::array<Keyword, 9> kKeywords{
    {{"raftarium-cluster", 1, "raftarium-cluster 1"},
     {"cluster", 1, "cluster NUMBER"},
     {"secret", 1, "secret WORD"},
     {"first", 1, "first NUMBER"},
     {"last", 1, "last NUMBER"},
     {"forced", 1, "forced NUMBER"},
     {"begun", 0, "begun"},
     {"token", 0, "token"},
     {"member", 3, "member ID ADDRESS_FOR_MEMBERS ADDRESS_FOR_CLIENTS"}}};
constexpr std::size_t kLongestSecret = 512;  // it has to fit into a greeting (links.cpp)

// Converts UTF-16, which Windows PowerShell writes, and drops a byte order mark.
std::string as_utf8(std::string_view bytes) {
  const bool is_big_endian = bytes.starts_with("\xfe\xff");
  if (!is_big_endian && !bytes.starts_with("\xff\xfe"))
    return std::string(base::without_byte_order_mark(bytes));
  const auto unit_at = [&](std::size_t at) {
    const auto byte = [&](bool second) -> unsigned {
      return static_cast<unsigned char>(bytes[second ? at + 1 : at]);
    };
    return byte(!is_big_endian) << 8U | byte(is_big_endian);
  };
  std::string text;
  for (std::size_t at = 2; at + 1 < bytes.size(); at += 2) {
    unsigned code = unit_at(at);
    if (code >> 10U == 0x36 && at + 3 < bytes.size() &&
        unit_at(at + 2) >> 10U == 0x37) {  // a surrogate pair
      at += 2;
      code = 0x10000 + ((code & 0x3ffU) << 10U | (unit_at(at) & 0x3ffU));
    }
    unsigned more = code < 0x80 ? 0 : code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
    text += static_cast<char>(more == 0 ? code : (0xff80U >> more & 0xffU) | code >> (6 * more));
    while (more-- > 0) text += static_cast<char>(0x80U | (code >> (6 * more) & 0x3fU));
  }
  return text;
}

struct PlanLine {
  std::string_view text;     // without its end
  std::string_view comment;  // the part of `text` from "#" on
  std::vector<std::string> words;
};

PlanLine split_line(std::string_view text) {
  std::string code(text);
  for (std::size_t at = 0; (at = code.find("\xc2\xa0", at)) != std::string::npos;)
    code.replace(at, 2, "  ");  // a no-break space, as copied from a web page
  std::size_t mark = code.find('#');
  if (const auto words = base::words_in(code);
      words.size() > 1 && words[0] == "secret" && words[1][0] != '#')
    mark = code.find('#', code.find(words[1], code.find(words[0]) + words[0].size()) + words[1].size());
  mark = std::min(mark, code.size());
  return {text, text.substr(mark), base::words_in(std::string_view(code).substr(0, mark))};
}

std::vector<PlanLine> split_lines(std::string_view text) {
  std::vector<PlanLine> lines;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
    lines.push_back(split_line(text.substr(0, end)));
    text.remove_prefix(std::min(text.size(), end + (text.substr(end, 2) == "\r\n" ? 2 : 1)));
  }
  return lines;
}

std::optional<std::uint64_t> unsigned_in(const std::string& word) {
  std::uint64_t value = 0;
  const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), value);
  return error == std::errc() && end == word.data() + word.size() ? std::optional(value) : std::nullopt;
}

std::string in_quotes(const std::string& word) { return '"' + base::one_line(word.substr(0, 60)) + '"'; }

base::Error error_at(const Plan& plan, std::size_t line, const std::string& what) {
  return {base::text(plan.file(), ':', line, ": ", what)};
}

// An address at which a member listens.
struct Listener {
  const Place* member;
  const std::string* written;
  HostAndPort address;
  HostAndPort machine;  // the member's address for other members
};

// Members on different machines may use the same local address, such as 0.0.0.0:8101.
bool collide(const Listener& a, const Listener& b) {
  if (a.address.port != b.address.port) return false;
  const auto ip = [](const Listener& one) {
    return one.address.host == "localhost" ? "127.0.0.1" : one.address.host;
  };
  const bool share_machine =
      a.machine.host == b.machine.host || (a.machine.is_loopback() && b.machine.is_loopback());
  if (a.address.is_wildcard() || b.address.is_wildcard()) return share_machine;
  return ip(a) == ip(b) && (share_machine || !a.address.is_loopback());
}

// `parse` turns an address into a Result<HostAndPort>. `only`: the member to check, or 0 for all.
template <class Parse>
base::Status check_addresses(const Plan& plan, std::uint64_t only, const Parse& parse) {
  std::vector<Listener> taken;
  for (const Place& member : plan.members) {
    if (only != 0 && member.id != only) continue;
    HostAndPort machine;
    for (const std::string* written : {&member.raft, &member.http}) {
      const base::Result<HostAndPort> address = parse(*written);
      if (!address) return error_at(plan, member.line, address.error().message);
      if (written == &member.raft) machine = *address;
      const Listener listener{&member, written, *address, machine};
      for (const Listener& other : taken) {
        if (!collide(listener, other)) continue;
        return error_at(plan, member.line,
                        base::text("the address ", *written, " is already taken: member ", other.member->id,
                                   " has ", *other.written, " on line ", other.member->line));
      }
      taken.push_back(listener);
    }
  }
  return {};
}

class PlanParser {
 public:
  explicit PlanParser(Plan& plan) : plan_(plan) {}

  base::Status parse() {
    for (const PlanLine& line : split_lines(plan_.text)) {
      ++line_;
      if (line.words.empty()) continue;
      if (const auto status = read_line(line.words); !status)
        return error_at(plan_, line_, status.error().message);
    }
    for (const char* required : {"raftarium-cluster", "cluster", "secret", "first"}) {
      if (!seen_.contains(required))
        return base::Error{
            base::text(plan_.file(), ": the line \"", find_keyword(required)->form, "\" is missing")};
    }
    if (auto status = check_addresses(plan_, 0, parse_address); !status) return status;
    return check_initial_members();
  }

 private:
  static const Keyword* find_keyword(std::string_view word) {
    const auto at = std::ranges::find(kKeywords, word, &Keyword::word);
    return at == kKeywords.end() ? nullptr : &*at;
  }

  base::Status read_line(const std::vector<std::string>& words) {
    const std::string& word = words.front();
    if (seen_.empty() && word != kKeywords.front().word)
      return base::Error{"expected \"raftarium-cluster 1\" first, got " + in_quotes(word)};
    const Keyword* keyword = find_keyword(word);
    if (keyword == nullptr) {
      return base::Error{
          "unknown line " + in_quotes(word) +
          "; expected cluster, secret, first, last, forced, begun, token, member, or # for a comment"};
    }
    if (words.size() != keyword->values + 1) {
      return base::Error{base::text("expected \"", keyword->form, "\", got ", words.size() - 1,
                                    words.size() == 2 ? " value" : " values", " after \"", word, '"')};
    }
    const auto [first, is_new] = seen_.try_emplace(word, line_);
    if (!is_new && word != "member")
      return base::Error{base::text('"', word, "\" is already on line ", first->second)};
    if (word == "begun") plan_.begun = true;
    if (word == "token") plan_.guarded = true;
    if (word == "secret") plan_.secret = words[1];
    if (plan_.secret.size() > kLongestSecret)
      return base::Error{base::text("expected a secret of at most ", kLongestSecret, " bytes")};
    return keyword->values == 0 || word == "secret" ? base::Status() : read_numbered_line(words);
  }

  base::Status read_numbered_line(const std::vector<std::string>& words) {
    const std::string& word = words.front();
    const auto number = unsigned_in(words[1]);
    if (word == "raftarium-cluster" && number != 1U)
      return base::Error{"expected version 1 of the plan, got " + in_quotes(words[1])};
    if (!number || (*number == 0 && word != "last"))
      return base::Error{"expected a positive integer after \"" + word + "\", got " + in_quotes(words[1])};
    if (word == "cluster") plan_.cluster = *number;
    if (word == "first") plan_.first = *number;
    if (word == "last") plan_.last = *number;
    if (word == "forced") plan_.forced = *number;
    if (word != "member") return {};
    for (const Place& other : plan_.members) {
      if (other.id == *number)
        return base::Error{base::text("member ", other.id, " is already on line ", other.line)};
      if (other.id % (kLastId + 1) != *number % (kLastId + 1)) continue;
      return base::Error{base::text("member ", *number, " would share its client sessions with member ",
                                    other.id, " on line ", other.line, "; use ids from 1 to ", kLastId)};
    }
    plan_.members.push_back({*number, words[2], words[3], line_});
    return {};
  }

  // The order of the lines decides who votes, so a member that was moved up must not become an initial one.
  base::Status check_initial_members() const {
    const std::vector<Place>& members = plan_.members;
    if (plan_.first > members.size()) {
      return error_at(
          plan_, seen_.at("first"),
          base::text("\"first ", plan_.first, "\" needs as many member lines, got ", members.size()));
    }
    for (std::size_t initial = 0; initial < plan_.first; ++initial) {
      for (std::size_t later = plan_.first; later < members.size(); ++later) {
        if (members[initial].id < members[later].id) continue;
        return error_at(
            plan_, members[initial].line,
            base::text("expected member ", members[initial].id, " below member ", members[later].id,
                       ": the initial members have the lowest ids, and their lines come first"));
      }
    }
    return {};
  }

  Plan& plan_;
  std::size_t line_ = 0;
  std::map<std::string, std::size_t> seen_;  // the first line of each keyword
};

std::vector<std::string> lines_for(const Plan& plan) {
  std::vector<std::string> lines{"raftarium-cluster 1", base::text("cluster ", plan.cluster),
                                 "secret " + plan.secret, base::text("first ", plan.first)};
  if (plan.last > 0) lines.push_back(base::text("last ", plan.last));
  if (plan.forced > 0) lines.push_back(base::text("forced ", plan.forced));
  if (plan.begun) lines.emplace_back("begun");
  if (plan.guarded) lines.emplace_back("token");
  for (const Place& member : plan.members)
    lines.push_back(base::text("member ", member.id, ' ', member.raft, ' ', member.http));
  return lines;
}

// Whether two lines set the same thing. REQUIRES: both are valid.
bool have_same_key(const std::vector<std::string>& a, const std::vector<std::string>& b) {
  return a[0] == b[0] && (a[0] != "member" || unsigned_in(a[1]) == unsigned_in(b[1]));
}

}  // namespace

base::Result<Plan> parse_plan(const std::string& directory, std::string_view bytes) {
  Plan plan;
  plan.directory = directory;
  plan.text = as_utf8(bytes);
  if (auto status = PlanParser(plan).parse(); !status) return status.error();
  return plan;
}

std::string format_plan(const Plan& plan) {
  const std::string_view end = plan.text.contains("\r\n") ? "\r\n" : "\n";
  std::vector<std::string> missing = lines_for(plan);
  std::string text;
  for (const PlanLine& line : split_lines(plan.text)) {
    const auto wanted = std::ranges::find_if(missing, [&](const std::string& one) {
      return !line.words.empty() && have_same_key(base::words_in(one), line.words);
    });
    if (wanted == missing.end()) {
      if (line.words.empty()) text += base::text(line.text, end);
      continue;
    }
    const bool is_unchanged = base::words_in(*wanted) == line.words;
    text += is_unchanged ? base::text(line.text, end)
                         : base::text(*wanted, line.comment.empty() ? "" : "  ", line.comment, end);
    missing.erase(wanted);
  }
  for (const std::string& line : missing) text += base::text(line, end);
  return text;
}

base::Status check_host_names(const Plan& plan, std::uint64_t only, const Resolver& resolver) {
  return check_addresses(plan, only, [&](const std::string& address) -> base::Result<HostAndPort> {
    const auto endpoint = resolve(address, resolver);
    if (!endpoint) return endpoint.error();
    return HostAndPort{endpoint->address().to_string(), endpoint->port()};
  });
}

}  // namespace cluster

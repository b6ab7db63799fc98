// A replicated bank: one process for each member, with a state machine of its own, over TCP with Asio. Copy it.
//
//   bank CLUSTER DIR ID ADDRESS FOUNDER... [--new | --join]
//
// CLUSTER is a number. Choose another one for each cluster. The member listens at ADDRESS, which may be 0.0.0.0:PORT.
// The founders are the addresses at which the others reach members 1, 2, 3 and so on. Every member gets the same list,
// even one that joins later. At a member's first start, give --new if it founds the cluster, or --join if the cluster
// exists. Commands are lines on the standard input:
//
//   deposit ACCOUNT AMOUNT    balance ACCOUNT    learner ID ADDRESS    voter ID ADDRESS    remove ID    status
//
// Members trust whoever connects to them, so keep their ports private. For a real network, add deadlines: a connection
// to a vanished machine takes TCP minutes to give up.

#include <charconv>
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <set>
#include <sstream>
#include <stdexcept>
#include <string>
#include <thread>
#include <utility>
#include <vector>

// Asio 1.22 does not detect the coroutines of clang.
#define ASIO_HAS_CO_AWAIT 1
#define ASIO_HAS_STD_COROUTINE 1
#include <asio.hpp>

#include "base/codec.h"
#include "base/text.h"
#include "member/basic_member_inl.h"
#include "raft/message.h"
#include "storage/posix_disk.h"

namespace {

namespace base = raftarium::base;
namespace member = raftarium::member;
namespace raft = raftarium::raft;
using asio::use_awaitable;
using asio::ip::tcp;

constexpr std::chrono::milliseconds kTick{100};
constexpr std::size_t kMaxFrameBytes = 65U << 20U;  // a snapshot of up to 64 MiB travels in one message

// The state machine. A negative deposit is a withdrawal, and no account may be overdrawn.
// If one of its functions throws, the library ends the process.
struct Bank {
  struct Command {
    std::string account;
    std::int32_t amount = 0;
  };
  using Outcome = bool;       // whether the deposit was made
  using Query = std::string;  // an account
  using Reply = std::int64_t;

  static base::Bytes encode(const Command& command) {
    base::ByteWriter out;
    out.text(command.account);
    out.u32(static_cast<std::uint32_t>(command.amount));
    return base::Bytes(out.str());
  }
  static base::Result<Command> decode(const base::Bytes& bytes) {
    base::ByteReader in(bytes.view());
    Command command{std::string(in.text()), static_cast<std::int32_t>(in.u32())};
    if (!in.ok() || !in.at_end()) return base::Error{"unknown command"};
    return command;
  }
  Outcome apply(std::uint64_t /*index*/, const Command& command) {
    if (read(command.account) + command.amount < 0) return false;
    balances[command.account] += command.amount;
    return true;
  }
  Reply read(const Query& account) const { return balances.contains(account) ? balances.at(account) : 0; }
  base::Status save(base::PartSink& sink) const {
    base::ByteWriter out;
    for (const auto& [account, balance] : balances) {
      out.text(account);
      out.u64(static_cast<std::uint64_t>(balance));
    }
    return sink.write(out.str());
  }
  static base::Result<Bank> load(base::PartSource& source) {
    std::string bytes;
    while (bytes.size() < source.size()) {
      const auto part = source.next();
      if (!part) return part.error();
      bytes += *part;
    }
    Bank bank;
    for (base::ByteReader in(bytes); !in.at_end();) {
      const std::string account(in.text());
      bank.balances[account] = static_cast<std::int64_t>(in.u64());
      if (!in.ok()) return base::Error{"expected accounts and their balances"};
    }
    return bank;
  }

  std::map<std::string, std::int64_t> balances;
};
using Member = member::BasicMember<Bank>;

[[noreturn]] void fail(const std::string& why) {
  std::cerr << why << '\n';
  std::_Exit(1);  // as safe as a crash, because everything that the member has promised is on its disk
}

template <class T>
T checked(base::Result<T> result) {
  if (!result) throw std::runtime_error(result.error().message);
  return std::move(*result);
}

template <class Number>
Number number_in(const std::string& text) {
  Number number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || *end != 0)
    throw std::invalid_argument("expected a number in range, got \"" + text + '"');
  return number;
}

tcp::endpoint endpoint_of(const std::string& address) {
  const std::size_t colon = address.rfind(':');
  asio::error_code error;
  const auto host = asio::ip::make_address(address.substr(0, colon), error);
  if (error)
    throw std::invalid_argument("expected an address such as 127.0.0.1:7001, got \"" + address + '"');
  return {host, number_in<std::uint16_t>(address.substr(colon + 1))};
}

// A frame is what ByteWriter::text() writes: four bytes of length, and the data. Returns nullopt if the connection has
// ended, or carries something else.
asio::awaitable<std::optional<std::string>> read_frame(tcp::socket& socket) {
  std::string bytes(4, '\0');
  asio::error_code error;
  co_await asio::async_read(socket, asio::buffer(bytes), asio::redirect_error(use_awaitable, error));
  const std::size_t size = base::ByteReader(bytes).u32();
  if (error || size > kMaxFrameBytes) co_return std::nullopt;
  bytes.resize(size);
  co_await asio::async_read(socket, asio::buffer(bytes), asio::redirect_error(use_awaitable, error));
  if (error) co_return std::nullopt;
  co_return bytes;
}

// Gives a member its network and its clock. One thread uses the member; two others wait for syncs and for commands.
class Server {
 public:
  Server(asio::io_context& context, Member member, raftarium::storage::Disk& disk, std::string address)
      : context_(context), member_(std::move(member)), disk_(disk), address_(std::move(address)) {}

  // Returns when the standard input has ended, and every request has its result.
  void run(tcp::acceptor acceptor) {
    asio::co_spawn(context_, accept(std::move(acceptor)), rethrow);
    asio::co_spawn(context_, keep_time(), rethrow);
    std::thread input([this] { read_commands(); });
    try {
      context_.run();
    } catch (const std::exception& error) {
      fail(error.what());
    }
    input.join();
  }

 private:
  struct Peer {
    tcp::socket socket;
    std::string configured{};  // its address in the configuration, which may be missing or outdated here
    std::string announced{};   // its address according to its last message, which a port mapping may hide
    bool tries_announced = false;
    base::ByteWriter unsent{};
    bool has_snapshot = false;  // among the unsent messages
    bool is_sending = false;
  };
  Peer& peer(raft::NodeId id) { return peers_.try_emplace(id, Peer{tcp::socket(context_)}).first->second; }

  // Ends each coroutine. asio::detached would swallow its exceptions.
  static void rethrow(const std::exception_ptr& error) {
    if (error) std::rethrow_exception(error);
  }

  void warn_once(const std::string& text) {
    if (warnings_.insert(text).second) std::cerr << text << '\n';
  }

  // The main loop's body. Call it after giving the member any input.
  void work() {
    Member::Output output;
    member_.pump(output);
    if (member_.failure()) fail(member_.failure()->message);
    for (const std::string& why : output.refused_snapshots) std::cerr << why << '\n';
    for (const raft::Address& address : member_.addresses()) peer(address.node).configured = address.text;
    for (const raft::Message& message : output.messages) send(message);
    for (const auto& write : output.finished)
      print(write.end, write.outcome ? "ok" : "insufficient funds", write.why);
    for (const auto& read : output.answers) print(read.end, std::to_string(read.result), read.why);
    pending_ -= output.finished.size() + output.answers.size();
    if (has_input_ended_ && pending_ == 0) context_.stop();
    if (!member_.wants_sync()) return;
    asio::post(sync_thread_, [this, ticket = member_.begin_sync()] {
      asio::post(context_, [this, ticket, result = ticket.run(disk_)] {
        member_.finish_sync(ticket, result);
        work();
      });
    });
  }

  asio::awaitable<void> keep_time() {
    for (asio::steady_timer timer(context_);; work()) {
      timer.expires_after(kTick);
      co_await timer.async_wait(use_awaitable);
      member_.tick();
    }
  }

  // The transport. It may lose messages, because Raft repeats them.

  void send(const raft::Message& message) {
    Peer& to = peer(message.to);
    if (to.unsent.str().size() > kMaxFrameBytes) to.socket.close();  // the peer has stopped reading
    to.unsent.text(raft::encode(message).view());
    if (message.snapshot != nullptr) to.has_snapshot = true;
    if (!std::exchange(to.is_sending, true)) asio::co_spawn(context_, flush(message.to), rethrow);
  }

  asio::awaitable<void> flush(raft::NodeId id) {
    Peer& to = peer(id);
    while (!to.unsent.str().empty()) {
      const base::ByteWriter frames = std::exchange(to.unsent, {});
      const bool has_snapshot = std::exchange(to.has_snapshot, false);
      // Either address may be the wrong one, so new connections try them in turn.
      if (!to.socket.is_open())
        to.tries_announced = !to.announced.empty() && (to.configured.empty() || !to.tries_announced);
      const std::string address = to.tries_announced ? to.announced : to.configured;
      try {
        if (!to.socket.is_open()) co_await connect(id, address);
        co_await asio::async_write(to.socket, asio::buffer(frames.str()), use_awaitable);
      } catch (const std::exception& error) {
        warn_once(base::text("cannot reach member ", id, " at ", address, ": ", error.what()));
        disconnect(id);
      }
      if (has_snapshot) member_.report_snapshot(id, to.socket.is_open());
    }
    to.is_sending = false;
  }

  // A connection begins with the sender's address.
  asio::awaitable<void> connect(raft::NodeId id, std::string address) {
    tcp::socket& socket = peer(id).socket;
    co_await socket.async_connect(endpoint_of(address), use_awaitable);
    socket.set_option(tcp::no_delay(true));
    base::ByteWriter greeting;
    const std::string& configured = peer(member_.id()).configured;
    const bool is_wildcard =
        endpoint_of(address_).address().is_unspecified();  // nobody can reply to 0.0.0.0
    greeting.text(is_wildcard && !configured.empty() ? configured : address_);
    co_await asio::async_write(socket, asio::buffer(greeting.str()), use_awaitable);
    member_.report_reconnected(id);
    // The peer never sends here, so any input means that it has gone. Writes would show that two messages too late.
    socket.async_wait(tcp::socket::wait_read, [this, id](const asio::error_code& error) {
      if (!error) disconnect(id);
    });
  }

  void disconnect(raft::NodeId id) {
    peer(id).socket.close();
    member_.report_unreachable(id);
  }

  asio::awaitable<void> accept(tcp::acceptor acceptor) {
    for (;;) {
      tcp::socket socket = co_await acceptor.async_accept(use_awaitable);
      asio::co_spawn(context_, receive(std::move(socket)), rethrow);
    }
  }

  // Returning closes the connection.
  asio::awaitable<void> receive(tcp::socket socket) {
    const auto sender = co_await read_frame(socket);
    if (!sender) co_return;
    while (const auto frame = co_await read_frame(socket)) {
      const auto message = raft::decode_message(base::Bytes(*frame));
      if (!message) co_return warn_once("ignoring " + *sender + ": " + message.error().message);
      const raft::Refusal refusal = member_.step(*message);
      if (refusal == raft::Refusal::OtherCluster || refusal == raft::Refusal::OtherMember)
        co_return warn_once("ignoring a message from " + *sender + ", because " + describe(refusal));
      peer(message->from).announced = *sender;
      work();
    }
  }

  // The client. With several requests at a time, match the results by the tickets of submit() and read().

  // Has a thread of its own, because Asio would make the terminal non-blocking, also for std::cout and the shell.
  void read_commands() {
    constexpr std::size_t kMaxBacklog = 500;
    std::size_t lines = 0;
    for (std::string line; std::getline(std::cin, line);) {
      asio::post(context_, [this, line] {
        try {
          execute(line);
        } catch (const std::invalid_argument& error) {
          std::cout << error.what() << std::endl;
        }
        work();
      });
      // A whole file of commands at once would delay heartbeats, and its requests would time out. So take it in parts.
      if (++lines % kMaxBacklog != 0) continue;
      while (asio::post(context_, asio::use_future([this] { return pending_; })).get() > kMaxBacklog)
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    asio::post(context_, [this] { has_input_ended_ = true; });
  }

  void execute(const std::string& line) {
    using Type = raft::ConfChangeType;
    std::vector<std::string> words;
    std::istringstream in(line);
    for (std::string word; in >> word;) words.push_back(word);
    const auto is = [&](const char* verb, std::size_t count) {
      return words.size() == count && words[0] == verb;
    };
    if (is("deposit", 3)) {
      member_.submit({words[1], number_in<std::int32_t>(words[2])});
      ++pending_;
    } else if (is("balance", 2)) {
      member_.read(member::ReadMode::Linearizable, words[1]);
      ++pending_;
    } else if (is("learner", 3) || is("voter", 3) || is("remove", 2)) {
      const raft::NodeId id(number_in<std::uint64_t>(words[1]));
      if (id == raft::kNone) throw std::invalid_argument("expected an id from 1 on, got 0");
      if (is("remove", 2) && !member_.node().conf_state().has(id))
        throw std::invalid_argument("expected a member that `status` lists, got " + words[1]);
      raft::ConfChange change{.changes = {{Type::RemoveNode, id}}};
      if (words.size() == 3) {
        endpoint_of(words[2]);  // throws if it is no address
        change.changes[0].type = words[0] == "voter" ? Type::AddNode : Type::AddLearnerNode;
        change.context = raft::address_context({{id, words[2]}});
      }
      // Only `status` shows whether an accepted change has taken effect.
      std::cout << describe(member_.propose_conf_change(change)) << std::endl;
    } else if (is("status", 1)) {
      const raft::RawNode& node = member_.node();
      std::cout << "leader " << node.leader().value() << ", applied " << node.applied().value()
                << ", log from " << node.first_index().value() << ", " << describe(node.conf_state())
                << (member_.problem().empty() ? "" : "; ") << member_.problem() << std::endl;
    } else {
      throw std::invalid_argument(
          "expected deposit, balance, learner, voter, remove or status, with its arguments");
    }
  }

  // The bank has no sessions. So only the leader takes deposits, and one with an unknown result must not be repeated.
  void print(member::RequestEnd end, const std::string& result, const std::string& why) const {
    if (end == member::RequestEnd::Committed) {
      std::cout << result << std::endl;
    } else if (end == member::RequestEnd::Refused) {
      std::cout << "no effect: " << why << std::endl;
    } else if (end == member::RequestEnd::Dropped) {
      std::cout << "no effect: the leader has changed" << std::endl;
    } else {
      std::cout << "unknown" << std::endl;
    }
  }

  asio::io_context& context_;
  Member member_;
  raftarium::storage::Disk& disk_;
  std::string address_;
  std::map<raft::NodeId, Peer> peers_;
  std::set<std::string> warnings_;
  std::size_t pending_ = 0;  // requests without a result
  bool has_input_ended_ = false;
  asio::thread_pool sync_thread_{1};  // the last field, so that it ends first
};

}  // namespace

int main(int argc, char** argv) try {
  std::vector<std::string> words(argv + 1, argv + argc);
  const bool is_new = std::erase(words, "--new") > 0;
  const bool joins = std::erase(words, "--join") > 0;
  if (words.size() < 5 || (is_new && joins))
    fail("usage: bank CLUSTER DIR ID ADDRESS FOUNDER... [--new | --join]");
  const std::string& folder = words[1];
  const std::string& address = words[3];
  const std::vector<std::string> founders(words.begin() + 4, words.end());

  raft::Snapshot first;
  for (std::size_t id = 1; id <= founders.size(); ++id) {
    endpoint_of(founders[id - 1]);  // throws, before the disk stores a wrong address
    first.conf_state.voters.emplace_back(id);
    first.conf_state.addresses.push_back({raft::NodeId(id), founders[id - 1]});
  }
  raft::Config config = raft::Config::recommended(raft::NodeId(number_in<std::uint64_t>(words[2])));
  config.seed = std::random_device()();
  member::Options options;
  options.first = std::make_shared<const raft::Snapshot>(std::move(first));
  options.cluster = number_in<std::uint64_t>(words[0]);
  options.must_exist = !is_new && !joins;
  options.first_start = is_new ? member::FirstStart::Found : member::FirstStart::Join;
  options.tell_entries = false;
  options.snapshot.entries = 20;  // both far below their defaults, so that you can see snapshots travel
  options.snapshot.keep_entries = 5;

  asio::io_context context;
  // Listen first, so that a port in use leaves no log with these addresses behind.
  tcp::acceptor acceptor(context, endpoint_of(address));
  const auto disk = checked(raftarium::storage::PosixDisk::open_directory(folder));
  Member member = checked(Member::start(config, *disk, options));
  for (const auto& [id, stored] : member.addresses()) {
    if (id.value() <= founders.size() && stored != founders[id.value() - 1])
      std::cerr << folder << " has member " << id << " at " << stored
                << ", which overrides the founders' list\n";
  }
  Server(context, std::move(member), *disk, address).run(std::move(acceptor));
  return 0;
} catch (const std::exception& error) {
  fail(error.what());
}

#pragma once
// Register: a state machine as a user might write it. It takes the store's commands for a single key, but uses the
// freedoms of member/state_machine.h that the store does not: a state without bytes that is not the initial one, no
// applied index, and a last_of() that answers for every client.

#include <cstdint>
#include <map>
#include <optional>
#include <sstream>
#include <string>
#include <utility>

#include "base/text.h"
#include "kv/store.h"
#include "member/state_machine.h"

namespace raftarium::simulation {

class Register {
 public:
  using Command = kv::Command;
  using Outcome = kv::Outcome;
  using Query = kv::Range;
  using Reply = kv::RangeResult;

  static base::Bytes encode(const Command& command) { return kv::encode(command); }
  static base::Result<Command> decode(const base::Bytes& bytes) { return kv::decode(bytes); }
  static base::Status check(const Command& command) { return kv::check(command); }
  static member::Session session_of(const Command& command) { return {command.client, command.sequence}; }
  std::optional<member::Last<Outcome>> last_of(std::uint64_t client) const {
    const auto found = sequences_.find(client);
    return member::Last<Outcome>{found == sequences_.end() ? 0 : found->second};
  }

  Outcome apply(std::uint64_t /*index*/, const Command& command) {
    if (command.client != 0) {
      if (sequences_[command.client] >= command.sequence) return {};
      sequences_[command.client] = command.sequence;
    }
    value_ = command.value;
    version_ = value_.empty() ? 0 : version_ + 1;
    return {};
  }
  Reply read(const Query& query) const {
    if (version_ == 0) return {};
    return {.found = {{.key = query.from, .value = value_, .version = version_}}};
  }

  base::Status save(base::PartSink& sink) const {
    if (value_.empty() && sequences_.empty()) return {};
    std::string text = base::text(version_, " =", value_);
    for (const auto& [client, sequence] : sequences_) text += base::text(' ', client, ' ', sequence);
    return sink.write(text);
  }
  static base::Result<Register> load(base::PartSource& source) {
    std::string text;
    for (auto part = source.next(); !part || !part->empty(); part = source.next()) {
      if (!part) return part.error();
      text += *part;
    }
    Register loaded;
    std::istringstream in(text);
    std::string value = "=";
    in >> loaded.version_ >> value;
    loaded.value_ = value.substr(1);
    for (std::uint64_t client = 0; in >> client;) in >> loaded.sequences_[client];
    return loaded;
  }

 private:
  std::string value_ = "unwritten";
  std::int64_t version_ = 0;  // 0: the key does not exist
  std::map<std::uint64_t, std::uint64_t> sequences_;
};

// The same program's older release, which does not know the command Delete.
struct OldRegister : Register {
  static base::Result<Command> decode(const base::Bytes& bytes) {
    auto command = Register::decode(bytes);
    if (command && command->kind == Command::Kind::Delete) return base::Error{"unknown command"};
    return command;
  }
  static base::Status check(const Command& command) {
    if (command.kind == Command::Kind::Delete) return base::Error{"unknown command"};
    return Register::check(command);
  }
  static base::Result<OldRegister> load(base::PartSource& source) {
    auto loaded = Register::load(source);
    if (!loaded) return loaded.error();
    return OldRegister{std::move(*loaded)};
  }
};

}  // namespace raftarium::simulation

#pragma once
// Requests to members, as curl sends them, for programs that watch a cluster.

#include <chrono>
#include <string>

namespace cluster {

struct Question {
  std::string address;  // "127.0.0.1:8101"
  std::string request;  // "GET /status"
  std::string body{};
  std::string token{};  // empty if the cluster has none
};
struct Answer {
  int status = 0;  // 0 if no complete answer came in time
  std::string body;
};

// Blocks the calling thread, at most for `patience` once the address is resolved. Answers of more than 64 KiB are not
// read.
Answer ask(const Question& question, std::chrono::milliseconds patience);

// Whether only this machine can reach that address: localhost, 127.0.0.1 and its like. Looks no name up.
bool is_loopback(const std::string& address);

}  // namespace cluster

#pragma once
// Api: the HTTP interface of a member.
//
//   PUT    /kv/KEY             writes the body; ?expected=VALUE: only if the key has this value; ?version=N: only if it
//                              has been written N times; 0: only if it does not exist
//   GET    /kv/KEY             the value; ?read=linearizable, lease or serializable sets the consistency; ?revision=N:
//                              as it was then
//   DELETE /kv/KEY
//   GET    /members            the configuration, with addresses
//   POST   /members?id=N       adds a member that has been started; &learner=1: without a vote
//   DELETE /members?id=N       removes a member
//   POST   /transfer?to=N      transfers leadership
//   GET    /status             the state of this member
//
// A write may have ?client=NUMBER&sequence=NUMBER. Repeated with the same numbers, it takes effect only once.

#include <asio/awaitable.hpp>

#include "cluster/http.h"
#include "cluster/server.h"

namespace cluster {

class Api {
 public:
  explicit Api(Server& server, const Plan& plan) : server_(server), plan_(plan) {}
  asio::awaitable<Response> handle(Request& request);

 private:
  asio::awaitable<Response> write(Request& request, std::string key);
  asio::awaitable<Response> read(const Request& request, std::string key);
  raft::Refusal reason(raft::Refusal why) const;
  Response members(const Request& request) const;
  Response change_members(const Request& request);
  Response transfer(const Request& request);
  Response status() const;

  Server& server_;
  const Plan& plan_;
};

}  // namespace cluster

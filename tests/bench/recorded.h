#pragma once
// The measurements from which Figure::floor() (bench.h) decides what is a regression.

#include <map>
#include <string_view>

namespace raftarium::bench {

// Other work on the machine moves a ratio by up to a third.
inline constexpr double kNoise = 1.5;

// Ratios and sizes that miss their goals, by the "metric" of `bench --json`. Each is the worst value that has been
// measured, on any processor. Remove an entry once its figure meets its goal.
inline const std::map<std::string_view, double> kRecorded = {
    // core
    {"propose 16 B, one by one, against etcd 3.4", 14},
    {"propose 16 B, one by one, against canonical raft", 1.7},
    {"node tick, against etcd 3.4", 9.5},
    {"node tick, against canonical raft", 1.6},
    // wal
    {"read back, 128 B, against reading and a checksum", 0.39},
    {"read back, 1024 B, against reading and a checksum", 0.48},
    {"read back, 1024 B, against etcd 3.4", 6.7},
    {"save of 1 x 128 B without a sync, against etcd 3.4", 2.2},
    {"recovery of a 1 GB log, processor time, against reading and a checksum", 0.40},
    // world
    {"events idle, all checkers, against WebAssembly", 1.9},
    {"events under load, all checkers, against WebAssembly", 1.8},
    {"copy, 100,000 entries a member, against WebAssembly", 2.2},
    {"memory of that copy", 72},
    {"search, 3,400 events of 50 clients on 10 keys, against WebAssembly", 1.7},
    // measure
    {"failover, default cluster, against its events in an idle world", 1 / 2.6},
    {"failover, default cluster, against WebAssembly", 2.5},
    {"failover, three of etcd, against its events in an idle world", 1 / 3.6},
    {"failover, three of etcd, against WebAssembly", 3.2},
    {"latency, default cluster, against its events in an idle world", 1 / 2.9},
    {"latency, default cluster, against WebAssembly", 2.5},
    {"stability, default cluster, against its events in an idle world", 1 / 1.7},
    {"stability, default cluster, against WebAssembly", 1.9},
    // viz
    {"moves by hand: a move after 10,000, against 100", 7.8},
    {"a move on the open board after 1,600 moves, against one after 40", 1 / 8.0},
    {"a changed setting at 10 s, split_brain, against playing without a screen", 1 / 2.0},
    {"a changed setting at 10 s, nemesis, against playing without a screen", 1 / 1.6},
};

}  // namespace raftarium::bench

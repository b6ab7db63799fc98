"""Settings on the command line: each takes effect, or is refused with the name of what overrides it."""
import pytest

from command_line import write

OWN_SYNC = {"members": 3, "sync_median": "2ms", "own": {"S2": {"sync_min": "900ms"}, "S3": {"sync_min": "900ms"}}}
TRIP_TWICE = {"members": 3, "sites": ["a", "b"], "round_trips": {"a/b": "2ms", "b/a": "80ms"}}
CAVEAT = "Consul's timers with etcd's election rules"


def scenario(version, cluster, *actions):
    return {"raftarium": version, "title": "t", "duration": "2s", "cluster": cluster, "actions": list(actions)}


def rows(call, line):
    return call.json(f"measure {line} --runs 6 --json")["variants"]


def cluster_of_row(call, line, row=1):
    return call.json(f"measure {line} --inspect 1 --row {row}")["cluster"]


def test_a_later_sync_time_replaces_a_tail(call):
    line = "leader_site --set S1.priority=1 --set client_site=frankfurt --vary sync_min=1ms,900ms"
    fast, slow = rows(call, line)
    assert fast["p50_ms"] < 20 and slow["p50_ms"] > 900
    call(f"measure {line} --link", 0, "sync_p99=10ms no longer applies")


def test_an_earlier_file_plays_as_before_with_a_warning(call):
    actions = {"at": "0s", "do": "timeout", "node": "S1"}, {"at": "1s", "do": "put", "key": "x", "value": "1"}
    for version in (7, 8):
        write(f"own{version}.json", scenario(version, OWN_SYNC, *actions))
        write("plain.json", scenario(version, {**OWN_SYNC, "own": {}}, *actions))
        own, plain = call.outcomes([f"own{version}.json", "plain.json"])
        assert (own["digest"] == plain["digest"]) == (version == 7)
    call("run own7.json -q", 0, "cluster.own.S2: sync_min has no effect, because sync_median overrides it")


@pytest.mark.parametrize("cluster, actions", [
    (TRIP_TWICE, []), ({"latency_min": "1ms", "latency_median": "2ms"}, []),
    ({}, [{"at": "0s", "do": "configure", "node": "S1", "sync_min": "1ms", "sync_median": "2ms"}])])
def test_only_a_new_file_is_refused_for_a_setting_without_effect(call, cluster, actions):
    call(["run", "-q", write("old.json", scenario(7, cluster, *actions))], 0, "warning", "overrides it")
    call.refused(["run", write("new.json", scenario(8, cluster, *actions))], "overrides it")


def test_a_stored_experiment_opens_with_a_warning(call):
    old = scenario(7, {"members": 3, "sync_median": "2ms"})
    write("e.json", {"experiment": 1, "question": "latency", "scenario": old,
                     "variants": [{}, {"set": ["sync_min=1s"]}]})
    first, second = rows(call, "e.json")
    assert first["p50_ms"] == second["p50_ms"] and second["label"] == "sync time 2 ms"
    call("measure e.json --link", 0, "version 8 gives sync time 1 s")
    call.refused("measure e.json --vary sync_min=1ms,1s", '"raftarium": 8')
    write("e.json", {"experiment": 1, "question": "latency", "variants": [{"set": ["members=3", "members=7"]}]})
    call("measure e.json --link", 0, "members=7 overrides it")


def test_set_comes_after_a_varied_preset(call):
    found = rows(call, "failover --vary preset=etcd,paper --set election_timeout=5s")
    assert all(row["p50_ms"] > 4000 for row in found)


@pytest.mark.parametrize("time", ["9ms", "0s"])
def test_a_single_server_comes_after_a_variant(call, time):
    cluster = cluster_of_row(call, f"failover --set S1.sync_min={time} --vary sync_min=1ms,2ms", 2)
    assert (cluster["sync_min"], cluster["own"]) == ("2ms", {"S1": {"sync_min": time}})


@pytest.mark.parametrize("sites", ["a,b,c --set round_trips=2ms", "a,b,c", "london,dublin,iowa"])
def test_varied_round_trips(call, sites):
    found = rows(call, f"latency --sites {sites} --set S1.priority=1 --vary round_trips=2ms,20ms,80ms")
    assert [round(row["p50_ms"]) for row in found[::3]] == [3, 21, 81]


def test_sites_replace_an_earlier_latency(call):
    write("demo.json", scenario(8, {"members": 3, "latency_min": "80ms", "latency_mean": "0s"}))
    assert round(rows(call, "latency --scenario demo.json --sites frankfurt,amsterdam,virginia")[0]["p50_ms"]) == 12


@pytest.mark.parametrize("line, said", [
    ("three_sites --set election_timeout=5s", "every variant overrides it, the first with election_timeout=300ms"),
    ("failover --preset etcd --vary preset=paper,tikv", "the preset has no effect"),
    ("failover --set sync_min=1ms --vary sync_median=2ms,3ms", "sync_min=1ms has no effect"),
    ("failover --vary sync_min=1ms,5ms --vary sync_median=2ms,3ms", "sync_median overrides it"),
    ("failover --set latency=1ms --set latency_median=2ms", "latency_median overrides it"),
    ("failover --set election_ticks=20 --set election_timeout=1s", "election_timeout=1s overrides it"),
    ("failover --set members=1 --set sync_min=1ms --set S1.sync_min=2ms", "every server overrides it"),
    ("failover --vary loss_per_million=1,5,10%", "a unit on every value"),
    ("failover --sites a,b,c --set round_trips=2ms,30ms,80ms", "expected one time for all pairs"),
    ("failover --sites a,b --set 'round_trips=a/b 0,5ms'", "a decimal point"),
    ("failover --sites a,b --set 'round_trips=a/b 1ms, b/a 5ms'", "overrides it"),
    ("failover --sites a,b,c --vary 'round_trips=a/b 2ms,20ms'", "a pair of sites in every value"),
    ("failover --sites 'london dublin iowa'", "commas between the sites"),
    ("failover --sites us-east-1a,us-east-1b", "our nearest region to both is Virginia"),
    ("failover --runs 0x10", "--runs")])
def test_refusals(call, line, said):
    call.refused(f"measure {line}", said)


@pytest.mark.parametrize("line, said", [
    ("--sites frankfurt,virgina,london --set round_trips=10ms", 'Did you mean "virginia"?'),
    ("--sites us-east-1,london,dublin", '"us-east-1" has the round trips of our nearest region, Virginia'),
    ("--sites 'New York,london,dublin'", "nearest region, Virginia"),
    ("--sites frankfurt,amsterdam,london --set latency=80ms", "and back takes 171 ms"),
    ("--preset etcd --set heartbeat=300ms", "not the heartbeat as in etcd"),
    ("--set stall=1s", "no effect while the share of stalls is 0"),
    ("--preset consul --sites london,dublin,iowa --set latency=1ms", CAVEAT),
    ("--preset Consul --set heartbeat=100ms", CAVEAT), ("--vary preset=etcd,consul", CAVEAT)])
def test_warnings(call, line, said):
    call(f"measure failover {line} --link", 0, said)


def test_a_saved_experiment_keeps_the_caveat(call):
    link = call("measure failover --preset consul --set members=3 --link").stdout.strip()
    call(["measure", link, "--link"], 0, CAVEAT)


def test_other_spellings(call):
    cluster = cluster_of_row(call, "failover --set PreVote=off --set check-quorum=False --set snapshot_bytes=1MB "
                             "--sites 'eastus,New York,london' --set 'round_trips=eastus/New York 8 ms'")
    assert (cluster["pre_vote"], cluster["check_quorum"], cluster["snapshot_bytes"]) == (False, False, 1 << 20)
    assert cluster["round_trips"] == {"eastus/New York": "8ms", "eastus/london": "79ms", "New York/london": "79ms"}
    call("measure tolerance --sites 'Sao Paulo,Virginia,Frankfurt'", 0, "of the 3 voters")


def test_numbers_are_decimal(call):
    assert (call("measure failover --runs 0100 --seed 09 --link").stdout ==
            call("measure failover --runs 100 --seed 9 --link").stdout)
    call(["export", write("s.json", scenario(8, {})), "-f", "story", "--until", "0.5s"])


def test_compare_reports_different_versions(call):
    files = [write(f"{version}.json", scenario(version, {"members": 3})) for version in (6, 8)]
    call(["compare", *files], 0, "Scenario version", "The scenario versions differ")
    found = call.json(["compare", *files, "--json"])
    assert (found["a"]["version"], found["b"]["version"]) == (6, 8)


@pytest.mark.parametrize("version, action, setting, status", [
    (8, {"at": "0s", "do": "set_disk", "sync_min": "50ms"}, "sync_median=5ms", 2),
    (7, {"at": "0s", "do": "set_disk", "sync_min": "50ms"}, "sync_median=5ms", 0),
    (8, {"at": "1s", "do": "set_disk", "sync_min": "50ms"}, "sync_min=5ms", 0),
    (8, {"at": "0s", "do": "set_process", "step_time": "1ms"}, "step_time=2ms", 2),
    (8, {"at": "0s", "do": "set_link", "latency_min": "40ms"}, "latency=1ms", 0),
    (8, {"at": "0s", "do": "configure", "node": "S1", "election_timeout": "1s"}, "election_timeout=300ms", 0)])
def test_an_action_that_overrides_a_setting_is_named(call, version, action, setting, status):
    write("s.json", scenario(version, {"members": 3}, action))
    count = "measure count --of committed --runs 1 --scenario s.json"
    for line in ("run s.json --set", "compare s.json --set", f"{count} --set", f"{count} --vary"):
        call(f"{line} {setting}", status, "action 1 sets", setting)
    call(count, 0, "which change some of these settings")
    assert "action 1" not in call(f"measure failover --runs 1 --scenario s.json --set {setting}").stderr


def test_one_slow_server_does_not_make_all_elections_fail(call):
    assert "will fail" not in call("measure failover --set S3.sync_median=1s --link", 0, "S3 is unlikely to").stderr

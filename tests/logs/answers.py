"""What `logs` must and must not say about each input. All patterns are regular expressions, and ignore case.

The files in inputs/ have invented names and addresses, and the products' fixed messages. The folders run_* are logs of
real etcd clusters, with a truth.txt of what was done. In consul_killed, a real Consul 1.7.3 follower got SIGKILL.
The judgements are model-made.
"""
import dataclasses


@dataclasses.dataclass
class Case:
    input: str
    answer: str = ""  # in the first sentence, which --json calls the summary
    says: tuple = ()  # anywhere in the output
    never: tuple = ()
    trouble: bool = None  # whether --exit-code ends with 1; None if either is right
    leaders: tuple = None  # in order
    members: int = None
    options: tuple = ()
    like: str = None  # another input that has the same members, leaders and causes


# No input shows a majority that is lost for good, or a line from 1970.
NEVER = (r"force-new-cluster|peers\.json", r"\b1970\b", "nothing speaks of Raft")
# All members' logs are there.
WHOLE = r"(other members'|others') logs|logs of the other"
CERTIFICATES = r"certificate|\bTLS\b"
NO_SPACE = r"no space|quota|out of space"
# The risks are in the handbook, and the steps in etcd's documentation.
REJOIN = (r"replace|join again as new", r"\?answer=replace-member", "etcd.io/docs")

CASES = [
    # A leader falls.
    Case("leader_paused", r"\ba\b.*(paused|stalled)", never=(WHOLE,), trouble=True, leaders=("a", "b")),
    Case("leader_cut_off", r"\ba\b.*cut off", never=(WHOLE,), trouble=True, leaders=("a", "b")),
    Case("outage_length", r"no writes.*\(?(about )?2\.[2-9] s.*\ba\b.*cut off", never=(WHOLE,), trouble=True),
    Case("long_sync", r"disk.* 8(\.0)? s", never=("not slow", WHOLE), trouble=True, leaders=("a", "b")),
    Case("one_link", r"a and b.*reach each other", says=("Pre-?Vote",), trouble=True, leaders=("a", "a")),
    Case("vault_returner", r"kv-2.*kv-0", says=("restart|started again", "Pre-?Vote", r"1\.18"), never=("guess",),
         trouble=True),
    Case("two_machines_gone", says=("this log cannot tell",), never=("healthy leader", "cut off"), trouble=True),
    Case("prevote_livelock", "pre-?vote", says=("8334", r"3\.0"), trouble=True),
    # One line tells.
    Case("cluster_id.log", r"aa11.*cluster", says=("7777", "5555"), never=("guess", r"\n2\. "), trouble=True),
    Case("certificate_expired.log", "certificate.*expired", never=("snapshot restore", r"\n2\. "), trouble=True),
    Case("names_unresolved.log", "resolve", says=("kv-1", "kv-2", "DNS", "headless"), never=("07:59:52",),
         trouble=True),
    Case("own_address.log", r"\[::\]", says=("cluster_addr",), never=("goes down",), trouble=True),
    Case("removed_member.log", "removed", says=REJOIN, trouble=True),
    Case("wiped_member.log", r"aa11.*lost.*(data|log)", says=REJOIN, trouble=True),
    Case("start_refused", r"n2.*(start|data)", says=REJOIN, never=("nothing is wrong", "was shut down"), trouble=True),
    Case("removed_member_ends", r"n1.*removed", never=("memory",)),
    Case("late_heartbeats.log", "heartbeat", says=(r"disk[\s\S]*(processor|CPU)",), trouble=True),
    Case("no_leader.log", r"no (leader|writes).* 5\.4 s", says=("sync",), trouble=True),
    Case("leader_in_refusal.log", r"192\.0\.2\.12", says=(r"192\.0\.2\.3\S* (leads|led)",), trouble=True),
    Case("elections_without_winner.log", r"no (leader|writes).* 13(\.0)? s", never=("no trouble",), trouble=True),
    Case("k3s_alarm.log", NO_SPACE, says=("answer=space-quota", "--quota-backend-bytes"), trouble=True),
    Case("kraft_unreachable.log", "cannot reach node 0 and node 2", says=("controller.quorum.voters",), trouble=True),
    Case("two_servers.log", r"no majority while 192\.0\.2\.1", says=("only these two members",), trouble=True),
    Case("one_voter.log", "s1 is the only voter.*gossip.*s2 and s3 have no vote", never=("Also:", "two members"),
         trouble=True),
    Case("own_leader_ignored.log", "41 no longer leads.*43 still considers it the leader", trouble=True),
    Case("leader_ignored.log", r"higher term \(81\) and ignores the leader 2b0+b of term 80", says=("rejected it",),
         trouble=True, leaders=("2b0000000000000b",)),
    Case("kraft_broker_and_voters.log", says=("node 3 and node 5 did not answer", "logs of node 3 and node 5",
                                              "3 members"), never=("two members", "log of node 2"), trouble=True),
    Case("handshakes_time_out.log", "TLS handshakes with 2b.*3c.*4d.*time out", says=("reaches none", "term 594"),
         never=("cause unknown", "filtered", "Look for warnings"), trouble=True),
    Case("tikv_applied_beyond_log.log", "lost", says=("sync-log = false", "machine went down"), trouble=True),
    # Excerpts of real runs of Nomad 1.11 and Vault 2.0.
    Case("nomad_first_start", "n3 leads, and these logs show no trouble", trouble=False),
    Case("nomad_follower_starts", never=("no writes", "no leader"), trouble=False),
    Case("nomad_transfer", "n2 transferred leadership to n1", trouble=False),
    Case("nomad_leave", "^n4 left the cluster", trouble=False),
    Case("nomad_left_alone", "^n4 left the cluster", trouble=False),
    Case("nomad_follower_votes", r"about 3\.1 s.*n2 went down", trouble=True),
    Case("nomad_two_down", "n1 and n2 were down.*without a majority", never=("Also:",), trouble=True),
    Case("nomad_http_port", "^n1 cannot start.*31200 is in use", never=("clock",), trouble=True),
    Case("nomad_rpc_port", "^n1 cannot start.*31201 is in use", never=("clock",), trouble=True),
    Case("nomad_two_addresses", "n2.global is claimed from two addresses", trouble=True),
    Case("nomad_founder_silent", "cannot bootstrap the cluster.*n3", trouble=True),
    Case("nomad_all_moved", "n1, n2 and n3 came back at other addresses", trouble=True),
    Case("vault_moved", "n2 came back at another address", says=(r"10\.0\.7\.2:.*now 10\.0\.7\.20:",), trouble=True),
    Case("vault_moved", "came back at another address", never=(r"10\.0\.7",), options=("--anonymise",), trouble=True),
    Case("vault_restart", "^n2 was shut down", never=("sealed for",)),
    Case("vault_joined_follower", never=("only voter",), trouble=False),
    Case("vault_leader_lets_join", "n2 joined the cluster, and so did n3", never=("was down",), trouble=False),
    Case("vault_still_sealed", "n2 is still sealed", trouble=True),
    Case("vault_joined_unreached", "n3 joined.*has not reached it", trouble=True),
    # A member crashes, or cannot start or join.
    Case("unknown_panic.log", "s1 crashed", says=("nil pointer",), never=("damaged",), trouble=True),
    Case("downgraded.log", "s1 cannot read.*newer version", never=("replace", "Also:"), trouble=True),
    Case("gap_in_log.log", "damaged", says=("must be replaced", r"hashicorp\.com/consul"), trouble=True),
    Case("tikv_entries_lost.log", "region 8.*lost.*700.*712", says=("must be replaced", "docs.pingcap.com"),
         trouble=True),
    Case("https_without_key.log", "m1 cannot start.*no certificate", says=("--peer-cert-file",), trouble=True),
    Case("k3s_other_address.log", "name and address", says=("--node-ip",), trouble=True),
    Case("k3s_lease_lost.log", "could not renew its lease", trouble=True),
    Case("only_member_leaves.log", "too few started", says=("only member",), never=("missing members",), trouble=True),
    Case("k3s_join_refused.log", "the cluster refused", says=("must be removed", "K3s.*own guides"), trouble=True),
    Case("k3s_quota_panic.log", NO_SPACE, says=("--etcd-arg",), trouble=True),
    Case("peer_through_proxy.log", "HTTP proxy", says=("NO_PROXY",), never=("old entry",), trouble=True),
    Case("apiserver_sees_expired.log", "server's certificate.*expired", says=("check-expiration",), trouble=True),
    Case("client_other_authority.log", "TLS fails between a client", never=("--peer-",), trouble=True),
    Case("kubeadm_no_member.log", r"no member.*192\.0\.2\.15", says=("advertise-address",), trouble=True),
    Case("k3s_address_gone.log", "none of its interfaces", trouble=True),
    Case("talos_no_address.log", "no address", says=("advertisedSubnets",), never=(r": \[talos",), trouble=True),
    Case("signal_only.log", "signal", says=("kubelet",), trouble=False),
    Case("k3s_address_listed.log", r"already lists one at 192\.0\.2\.3", never=("Also:",), trouble=True),
    Case("k3s_name_taken.log", "s2 cannot join.*name", says=("volume is mounted",), trouble=True),
    Case("kraft_voter_unknown.log", "not in its list of voters", never=("Also:",), trouble=True),
    Case("object_after_sentence.log", NO_SPACE, trouble=True),
    Case("curly_quotes.log", "connected to n2, but the connection was closed", says=("vault status",),
         never=("firewall",), trouble=True),
    Case("panic_repeated.log", "not accessible", never=("missing", "replace", "Also:"), trouble=True),
    Case("etcd_urls_differ.log", "settings contradict", trouble=True),
    Case("no_route_to_dns.log", "cannot resolve the name of 91bc", says=("lookup of kv-1",), trouble=True),
    Case("settings_follow_dns.log", "cannot resolve.*kv-0", never=("contradict",), trouble=True),
    Case("tikv_dictionary_damaged.log", "damaged data", trouble=True),
    Case("kraft_other_id.log", r"another id \(7\)", never=("Also:",), trouble=True),
    Case("cockroach_waits.log", "cockroach init", says=("volumes are mounted",), trouble=True),
    Case("cockroach_joined.log", never=("cockroach init",), trouble=False),
    Case("pd_alone.log", "no majority.*bb22", says=("only these two members",), never=("Also:",), trouble=True),
    Case("slow_first_start.log", never=("no majority",), leaders=("bb22",)),
    Case("gossip_udp.log", "s2.*not over UDP", says=("8301",), never=("Also:",), trouble=True),
    Case("database_unreadable.log", "damaged", never=("Also:",), trouble=True),
    Case("empty_certificate.log", "cannot load a certificate", never=("rejects",), trouble=True),
    Case("vault_locked.log", "another process", never=("no member",), trouble=True),
    Case("read_only_directory.log", "read-only", says=("writable",), never=("replace the disk",), trouble=True),
    Case("learner_behind.log", "still a learner", says=("not at risk",), trouble=True),
    Case("client_refused.log", "nothing listening", never=("Also:",), trouble=True),
    Case("consul_cannot_join.log", "cannot join", says=("retry_join",), never=("Also:",), trouble=True),
    Case("talos_waits.log", "waits", says=("Only a new cluster", "second, empty"), trouble=True),
    Case("discovery_unreachable.log", "discovery failed", never=("replace",), trouble=True),
    Case("cockroach_clock_fatal.log", "ended itself.*clocks", never=("crashed",), trouble=True),
    Case("snapshots_gone.log", "folder of snapshots", never=("cannot reach", "unreachable"), trouble=True),
    Case("raft_db_on_nfs.log", "file system", trouble=True),
    Case("refused_on_windows.log", "was down|connection refused", trouble=True),
    # The same lines, but they are over or only a consequence.
    Case("learner_promoted.log", never=("still a learner",), trouble=False),
    Case("consul_joins_later.log", never=("cannot join", "knows no server"), trouble=False),
    Case("talos_joined.log", never=("has not started etcd",), trouble=False),
    Case("etcd_stops_itself.log", never=("nothing listening",), trouble=False),
    Case("k3s_starts_1_33.log", never=("nothing listening",), trouble=False),
    Case("talos_gets_address.log", never=("no address",), trouble=False),
    Case("k3s_address_new.log", never=("already lists",), trouble=False),
    # At each start, K3s runs etcd on a copy of the data, where it removes the others and elects itself.
    *(Case(f"k3s_temporary_etcd{form}.log", r"n3 was shut down for 6\.3 s", never=("is broken", "removed", "no writes"),
           trouble=False, leaders=("c8a8ae746a2fddce",)) for form in ("", "_json")),
    Case("k3s_starts.log", never=("nothing listening",), trouble=False),
    Case("k3s_agent_starts.log", never=("cannot join",), trouble=False),
    Case("consul_client_starts.log", never=("knows no server",), trouble=False),
    Case("vault_asks_sealed_first.log", never=("cannot join",), trouble=False),
    Case("vault_unseals_later.log", never=("cannot unseal", "not initialised"), trouble=False),
    Case("leader_setup_interrupted.log", "stepped down", never=("could not establish leadership",), trouble=True),
    # The usual remedy would destroy data.
    Case("torn_record.log", "is torn", says=(r"3\.5\.7",), never=("replace",), trouble=True),
    Case("release_skipped.log", "another version", says=("one minor release",), trouble=True),
    Case("log_of_other_version.log", "another version", says=("start the one that ran before",),
         never=("member remove",), trouble=True),
    Case("k3s_other_token.log", "s2 cannot start.*token", says=("keep the datastore",), trouble=True),
    Case("vault_other_key.log", "cannot unseal", says=("keep the data and the old key",), trouble=True),
    Case("tikv_new_pd.log", "another cluster", says=("keep the data directory", "PD"), never=("join it as new",),
         trouble=True),
    Case("tikv_torn_write.log", never=("damaged", "replace"), trouble=False),
    Case("kraft_new_cluster_id.log", "another cluster", says=("set the stored one",), never=("join it as new",),
         trouble=True),
    Case("all_damaged.log", "m1 and m2.*damaged", says=("What to do: Delete nothing", "only if the remaining"),
         trouble=True),
    # Prose is no log.
    Case("heading.md", never=("mismatch after a restart", r"\d{4} h", "another cluster")),
    Case("fences.md", says=(r"(kv-2\S*|6{8}-[-0-9]+) led",), never=("```",)),
    Case("shell_prompt.log", options=("--anonymise",), never=(r"db7|198\.51|aa11",)),
    # Other products and forms.
    Case("old_tikv.log", "election|no leader", says=("TiKV", "region 2"), never=("no lost leader",)),
    Case("cockroach.log", "election|no leader", says=("CockroachDB",)),
    Case("consul_and_nomad", says=("Consul", "Nomad", "(two|2) (clusters|Raft groups)"),
         never=(r"192\.0\.2\.1:8300 to host2",)),
    Case("cloud_console.log", says=(r"bb22\S* leads",)),
    Case("time_zone.log", says=(r"15:00:00[\s\S]*", r"\+08:?00|UTC\+8"), never=("07:00:00",)),
    Case("etcd_alarm_disarmed", says=("space is back|disarmed|cleared",), never=("has no space",)),
    Case("etcd_alarm_corrupt", "corrupt", never=(NO_SPACE,), trouble=True),
    Case("etcd_text_alarm", NO_SPACE, never=(CERTIFICATES,), trouble=True),
    Case("etcd_client_probe", never=(CERTIFICATES,), trouble=False),
    Case("tikv_shut_down", says=("shut down",), never=("crash",)),
    Case("consul_vote_given_again", never=("refuse",), trouble=False, options=("--events",)),
    Case("consul_snapshot_sent", says=("snapshot_sent",), never=("not understood",), options=("--events",)),
    *(Case(f"collectors/{product}_{form}", members=3, like=f"collectors/{product}_grafana.json")
      for product in ("etcd", "nomad")
      for form in ("aws_filter_log_events.json", "aws_insights.json", "azure.csv", "azure_query.json")),
    Case("archives/long_names_pax.tar", members=3, like="archives/long_names_gnu.tar"),
    Case("archives/nomad_pax.tar", members=3, like="archives/nomad_gnu.tar"),
    Case("archives/made_on_macos.tar.gz", members=3, never=(r"\._[abc]", "no known form")),
    Case("consul_lost_two_at_once.log", says=("could not reach",), never=("No log of this member",), trouble=True),
    # A harmless reason writes the same words as a grave one.
    Case("wal_not_accessible.log", "not accessible", never=("damaged", "replace"), trouble=True),
    Case("purge_skips_file.log", never=("cannot start",), trouble=False),
    Case("removed_or_forbidden.log", "removed", says=("403", "member list"), never=("certain",), trouble=True),
    Case("watches_used_up.log", "1 error is unexplained", never=("has no space", "What to do"), trouble=True),
    Case("tikv_newer_format.log", "another version", never=("store must be replaced",), trouble=True),
    Case("cockroachdb_peer_decommissioned.log", "node 4 was decommissioned", never=("delete its data",)),
    # Lines that no table explains. threads/ has excerpts of public bug reports.
    Case("audit_fails.log", "leads, but 60 errors are unexplained", says=("30 times", "bad file descriptor"),
         never=("no trouble",), trouble=True),
    Case("threads/k3s_no_route.log", "cluster join failed", says=("guess: There is no route",), trouble=True),
    Case("threads/dqlite_segment.log", "load closed segment", never=("0 members", r"02:28:37\.\d"), trouble=True),
    Case("threads/cockroach_host_name.log", "certificate is valid for localhost", says=("guess: A certificate",),
         trouble=True),
    Case("threads/kraft_no_voters.log", "node 0 knows no peers", says=("controller.quorum.voters",), trouble=True),
    Case("threads/consul_san.log", "certificate", never=("firewall", "cannot reach"), trouble=True),
    Case("threads/raft_snapshot_loop.log", "snapshot.*does not complete",
         never=("firewall", "cannot reach", "0 leader terms"), trouble=True),
    Case("threads/k3s_peer_timeout.log", says=("port 2380", "i/o timeout"), trouble=True),
    Case("threads/etcd_power_off.log", "^This member found damaged", says=("Risk:",), never=("f8096edfe698",),
         trouble=True),
    Case("closed_connections.log", "close its connections", says=("accepted the connection",), never=("firewall",),
         trouble=True),
    Case("removed_peer_calls.log", "bb22.* was removed", says=("Risk:",), trouble=True),
    Case("sync_then_higher_term", "disk of the leader a took 4 s", never=("stalled",), trouble=True),
    Case("two_clusters", says=("one of 2 Raft groups", "--group (5{16}|7{16})"), never=("Also:",), members=3),
    Case("tikv_two_silent_voters.log", "no leader", says=("12 and .*13 gave no vote", "at least 3 members"),
         never=("two members",), members=3, trouble=True),
    Case("kraft_graceful_resignation.log", "leader node 0 was shut down", says=("term 412", r"\n3 members"),
         leaders=("0",)),
    Case("consul_misses_itself.log", "^b .*leaving the cluster", never=("Also:", "Start that server"), trouble=False),
    Case("cockroach_from_grep.log", "^node 4 ended itself", says=("start node 4 again",), trouble=True),
    Case("brief_refusals.log", says=(r"Known warnings.*twice.*ignored MsgPreVote from 1a6e",), trouble=False),
    Case("disruptor_beside_dead_member.log", says=("n3 was down", r"10\.0\.0\.2:8300 disrupted.*log is behind"),
         trouble=True),
    # Real runs.
    Case("etcd_wal_deleted.log", "started again from the beginning.*term 2", trouble=True),
    Case("consul_killed", "s3 was down.*leader stayed", never=("gossip", "not understood", "Also:"), trouble=True),
    Case("consul_killed/s1.log", "s3 get no answer", trouble=True),
    Case("run_removed", r"n1.*removed", never=("memory", "crash", "Also:"), leaders=("n3",)),
    Case("run_wiped", r"n2.*(start|data)", says=REJOIN, never=("nothing is wrong",), trouble=True, leaders=("n1",)),
    Case("run_power", r"no writes.*\b1[01](\.\d)? s.*(all|n1, n2 and n3)", never=(WHOLE, r"\n2\. "), trouble=True,
         leaders=("n1", "n3")),
]

# For --reproduce: the input, the fault in words, the actions that make it, and whether it deposes the first leader.
REPRODUCED = [
    ("leader_paused", r"a is paused", ("pause", "resume"), True),
    ("leader_cut_off", r"a is cut off", ("partition", "heal_all"), True),
    ("outage_length", r"a is cut off", ("partition", "heal_all"), True),
    ("long_sync", r"a needs 8(\.0)? s to sync", ("set_disk",), True),
    ("one_link", r"a and b cannot reach each other", ("cut", "heal"), True),
    ("vault_returner", r"kv-2\S* is cut off", ("partition", "heal_all"), True),
    ("run_power", r"(n\d is down for [^;]*(; )?){3}", ("crash", "restart"), True),
    ("run_removed", r"n1 is removed", ("reconfigure",), False),
    ("run_wiped", r"n2 loses its disk", ("wipe",), False),
]

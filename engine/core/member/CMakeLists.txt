raftarium_module(
  NAME member
  SOURCES machine.cpp member.cpp requests.cpp
  SELDOM admission.cpp admission_file.cpp contacts.cpp membership_guard.cpp random_token.cpp ruled_restart.cpp
    startup.cpp
  HEADERS admission.h admission_file.h basic_member.h basic_member_inl.h contacts.h lease_clock.h member.h
    member_fingerprint_inl.h member_forcing_inl.h member_guards_inl.h member_seam_inl.h member_snapshots_inl.h
    member_writes_inl.h membership_guard.h no_throw.h requests.h ruled_restart.h session_guard.h startup.h
    state_machine.h store_machine.h
  INNER_HEADERS machine.h
  DEPENDS storage raft kv base)

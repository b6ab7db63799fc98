# All test suites. engine/cmake/RaftariumSuites.cmake explains the functions, and README.md how to run the suites.

# The groups. suites.sh reads these lines too. Plain `ctest` runs the first three.
set(quick_suites style unit transcripts scenarios kill)
set(default_suites visit)
set(full_suites lint launcher tidy-new tools systems hunt check desktop cluster incidents golden consumer wasm web)
set(long_suites safety bugs etcd o3 asan fuzz asan-unit tsan windows wine wayland macos fresh)
set(named_suites debug tidy)
# `./raftarium test` builds and runs these first, because they need only the command line.
set(early_suites style transcripts scenarios kill)
# The launcher runs only these on other systems than Linux.
set(portable_suites style unit transcripts scenarios visit)

# Within a run, these start first and in this order: the tests that mostly wait, so that builds run beside them, and
# then the longest, so that none of them runs alone at the end.
set(start_order
  build/page build/asan build/ ^cluster/ ^desktop/ ^incidents/ ^check/ ^launcher/ ^kill/
  ^tidy ^consumer/ /viz$ "^web/(exercise|history|page|input|touch)_" ^fuzz/ /story$ /classroom$ /anything$
  ^lint/ ^windows/ ^web/ /hunt$ ^asan ^wasm/ ^golden/ ^style/)

include(RaftariumSuites)

set(reported RAFTARIUM_MORE_SCENARIOS=${CMAKE_CURRENT_SOURCE_DIR}/scenarios/reported)
suite(unit DOCTEST ${engine_tests} ${screen_tests} SHORT ${reported}
  LONG ${reported} RAFTARIUM_STORMS=1-10000 RAFTARIUM_SUCCESSIONS=1-10000 RAFTARIUM_HUNTS=1-2000
  RAFTARIUM_PLACE_SEEDS=1-5000 RAFTARIUM_DOCUMENT_SEEDS=1-400)
suite(tools DOCTEST ${tools_tests})
if(CMAKE_CROSSCOMPILING OR RAFTARIUM_SANITIZE)
  return()
endif()

# Builds with other compilers or flags.
set(clang "clang++-22|clang++")
set(mingw x86_64-w64-mingw32-g++)
other_build(page      wasm    NEEDS em++ node esbuild    TARGETS page)
other_build(wasm      wasm    NEEDS em++ node esbuild    TARGETS cli)
other_build(wasm-long wasm    NEEDS em++ node esbuild    TARGETS tests)
other_build(asan      asan    NEEDS ${clang}             TARGETS cli transcripts)
other_build(asan-unit asan    NEEDS ${clang}             TARGETS tests)
other_build(fuzzers   asan    NEEDS ${clang}             TARGETS fuzzers)
other_build(tsan      tsan    NEEDS ${clang}             TARGETS cli test-hunt cluster history slow-syncs desktop)
other_build(clang     clang   NEEDS ${clang}             TARGETS generated)
other_build(windows   windows NEEDS ${mingw}             TARGETS generated)
other_build(zip       windows NEEDS ${mingw} node mkdocs TARGETS zip)
other_build(o3        o3                                 TARGETS cli)
other_build(debug     debug                              TARGETS cli)

# Sources.
suite(style    PYTEST style/style.py style/selftest.py suites_test.py)
suite(lint     PYTEST style/lint_test.py)
suite(lint     NAME scripts NEEDS node npm COMMAND bash tests/web/run.sh --lint)
suite(tidy-new PYTEST style/tidy_test.py       IN clang   BACKGROUND)
suite(tidy     PYTEST style/tidy_test.py       IN clang   BACKGROUND ENV RAFTARIUM_TIDY_ALL=1)
suite(windows  PYTEST windows/compiles_test.py IN windows BACKGROUND)

# The programs of this build. A folder stands for its test files that no earlier line has named.
set(cluster cluster history slow-syncs cli)
suite(safety    PYTEST hunt/safety_test.py   TARGETS cli ENV RAFTARIUM_LONG=1)
suite(bugs      PYTEST hunt/bugs_test.py     TARGETS cli ENV RAFTARIUM_LONG=1)
suite(etcd      PYTEST measure/etcd_test.py  TARGETS cli ALONE ENV RAFTARIUM_LONG=1 ARGS -s)
suite(macos     PYTEST systems/macos_test.py)
suite(fresh     PYTEST fresh                 NEEDS debootstrap micromamba Xvfb npm ALONE ARGS -s)
suite(golden    PYTEST desktop/golden.py     TARGETS desktop)
suite(wayland   PYTEST desktop/wayland.py    NEEDS micromamba TARGETS desktop)
suite(cluster   PYTEST cluster/disks_test.py TARGETS ${cluster} ALONE)
suite(cluster   PYTEST cluster               TARGETS ${cluster})
suite(scenarios PYTEST scenarios released    TARGETS cli)
suite(kill      PYTEST kill                  TARGETS cli)
suite(tools     PYTEST logs output grading   TARGETS cli)
suite(hunt      PYTEST hunt measure          TARGETS cli)
suite(check     PYTEST check                 TARGETS cli engine-node)
suite(incidents PYTEST incidents             TARGETS cli)
suite(desktop   PYTEST desktop               TARGETS cli cluster desktop)
suite(consumer  PYTEST consumer              TARGETS cli cluster desktop example-bank)
suite(launcher  PYTEST launcher/counting_test.py ONLY_LONG)
suite(launcher  PYTEST launcher              TARGETS cli)
suite(systems   PYTEST systems               TARGETS cli)
suite(wine      PYTEST windows               TARGETS cli desktop AFTER zip
  ENV RAFTARIUM_ZIP=${PROJECT_SOURCE_DIR}/build/packages/raftarium-${PROJECT_VERSION}-windows.zip)

set(etcd_transcripts bash tests/datadriven/etcd.sh)
suite(transcripts NAME own  TARGETS transcripts COMMAND ${bin}/raftarium-transcripts tests/datadriven/testdata)
suite(transcripts NAME etcd TARGETS transcripts COMMAND ${etcd_transcripts} ${bin})

# The page.
suite(visit BROWSER web/visit_test.mjs IN page ALSO web)
suite(web   BROWSER web/week_test.mjs  IN page TARGETS cli ONLY_LONG)
suite(web   BROWSER web                IN page TARGETS cli)
# An installation includes the page if there is one, so it must not see a half-written page.
set_tests_properties(consumer/consumer_test.py PROPERTIES DEPENDS build/page)

# Every other build must play as this one does. Other projects build the library with -O3.
set(digests PYTEST determinism/digests_test.py TARGETS cli)
suite(asan  ${digests} AFTER asan  ENV RAFTARIUM_OTHER_CLI='${trees}/asan/bin/raftarium-cli')
suite(wasm  ${digests} AFTER wasm  ENV "RAFTARIUM_OTHER_CLI=node '${trees}/wasm/bin/raftarium-cli.js'")
suite(o3    ${digests} AFTER o3    ENV RAFTARIUM_OTHER_CLI='${trees}/o3/bin/raftarium-cli')
suite(debug ${digests} AFTER debug ENV RAFTARIUM_OTHER_CLI='${trees}/debug/bin/raftarium-cli' ARGS -k scenario)

# Unit tests are slow in these builds, so they never take the longest sizes. Equal digests cover the engine in
# WebAssembly, but not the log reader.
set(not_long ENV -u RAFTARIUM_LONG)
set(few ${not_long} SHORT RAFTARIUM_BRIEF=1 RAFTARIUM_STORMS=1-16 LONG RAFTARIUM_STORMS=1-50)
suite(wasm DOCTEST base raft kv storage logs IN wasm-long ${not_long} ONLY_LONG)
suite(asan-unit DOCTEST ${engine_tests} ${screen_tests} ${tools_tests} IN asan-unit ${few})
suite(asan NAME etcd AFTER asan COMMAND ${etcd_transcripts} ${trees}/asan/bin)
suite(fuzz PYTEST fuzz IN fuzzers)

# A data race ends its program. Mesa is not built for the sanitizer, so it gets no threads.
set(races ${not_long} TSAN_OPTIONS=halt_on_error=1)
suite(tsan DOCTEST hunt                   IN tsan ${races})
suite(tsan PYTEST cluster/cluster_test.py IN tsan ${races} RAFTARIUM_CLUSTER_SECONDS=30 ALONE)
suite(tsan PYTEST desktop/desktop.py desktop/incident_test.py desktop/native_test.py desktop/watch_test.py
  IN tsan ${races} LP_NUM_THREADS=0 ALONE)
suite(tsan ${digests} AFTER tsan ${races} RAFTARIUM_OTHER_CLI='${trees}/tsan/bin/raftarium-cli' ARGS -k experiment)

raftarium_test(NAME bench GROUP tools SOURCES floor_test.cpp DEPENDS bench)

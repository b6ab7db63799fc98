# One header for each concern. This table chooses the source that implements it.
set(linux   console_posix.cpp   cores_linux.cpp files_posix.cpp   folders_xdg.cpp     signals_posix.cpp acl_linux.cpp)
set(macos   console_posix.cpp   cores_other.cpp files_posix.cpp   folders_macos.cpp   signals_posix.cpp acl_other.cpp)
set(unix    console_posix.cpp   cores_other.cpp files_posix.cpp   folders_xdg.cpp     signals_posix.cpp acl_other.cpp)
set(wasm    console_posix.cpp   cores_other.cpp files_posix.cpp   folders_xdg.cpp     signals_absent.cpp acl_other.cpp)
set(windows console_windows.cpp cores_other.cpp files_windows.cpp folders_windows.cpp signals_windows.cpp
  programs_windows.cpp utf8_windows.cpp)

# For messages: the system's name, and where its users find what it lacks.
set(name_windows "Windows")
set(instead_windows "Linux or WSL")
set(name_macos "macOS")
set(name_wasm "WebAssembly")
set(name ${name_${RAFTARIUM_PLATFORM}})
set(instead ${instead_${RAFTARIUM_PLATFORM}})
if(NOT name)
  set(name ${CMAKE_SYSTEM_NAME})
endif()
if(NOT instead)
  set(instead Linux)
endif()

raftarium_module(
  NAME platform
  SOURCES left_out.cpp ${${RAFTARIUM_PLATFORM}}
  HEADERS acl.h console.h cores.h files.h folders.h left_out.h programs.h signals.h
  DEPENDS base)
target_compile_definitions(raftarium_platform PRIVATE RAFTARIUM_SYSTEM="${name}" RAFTARIUM_INSTEAD="${instead}")
target_compile_options(raftarium_platform PRIVATE ${RAFTARIUM_SMALL_FLAGS})
if(NOT EMSCRIPTEN)
  find_package(Threads REQUIRED)
  target_link_libraries(raftarium_platform PRIVATE Threads::Threads)
endif()
if(WIN32)
  target_compile_definitions(raftarium_platform PRIVATE WIN32_LEAN_AND_MEAN _WIN32_WINNT=0x0A00)
  # See utf8_windows.cpp. The linker meets the call only after this library, so the symbol is asked for beforehand.
  target_link_options(raftarium_platform INTERFACE LINKER:--wrap=mbrtowc LINKER:--undefined=__wrap_mbrtowc)
endif()

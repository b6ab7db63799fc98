# Rules for `cmake --install`, and the packages that `./raftarium package` makes from them.
#
#   development   the library: include/raftarium, libraries, what find_package(raftarium) reads
#   program       bin/raftarium with the programs it calls, the page, the scenarios, manual, menu entry and icon

include_guard(GLOBAL)
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

# raftarium_install_library(MODULE...): with their public headers, which are included as "raft/raft.h" from there too.
function(raftarium_install_library)
  set(config ${CMAKE_INSTALL_LIBDIR}/cmake/raftarium)
  list(TRANSFORM ARGN PREPEND raftarium_ OUTPUT_VARIABLE targets)
  foreach(module IN LISTS ARGN)
    set_target_properties(raftarium_${module} PROPERTIES EXPORT_NAME ${module})
  endforeach()
  install(TARGETS ${targets} EXPORT raftarium COMPONENT development
    ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR}
    INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/raftarium
    FILE_SET HEADERS DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/raftarium)
  install(EXPORT raftarium NAMESPACE raftarium:: FILE raftarium-targets.cmake DESTINATION ${config}
    COMPONENT development)
  set(made ${PROJECT_BINARY_DIR}/config)
  configure_package_config_file(${PROJECT_SOURCE_DIR}/engine/cmake/package/raftarium-config.cmake.in
    ${made}/raftarium-config.cmake INSTALL_DESTINATION ${config})
  write_basic_package_version_file(${made}/raftarium-config-version.cmake COMPATIBILITY SameMajorVersion)
  install(FILES ${made}/raftarium-config.cmake ${made}/raftarium-config-version.cmake DESTINATION ${config}
    COMPONENT development)
  set(doc ${CMAKE_INSTALL_DATADIR}/doc/libraftarium-dev)
  install(FILES ${PROJECT_SOURCE_DIR}/LICENSE RENAME copyright DESTINATION ${doc} COMPONENT development)
  install(FILES ${PROJECT_SOURCE_DIR}/assets/docs/engineers/library.md DESTINATION ${doc} COMPONENT development)
  install(FILES ${PROJECT_SOURCE_DIR}/tests/unit/raft/three_nodes.cpp ${PROJECT_SOURCE_DIR}/tests/consumer/bank.cpp
    ${PROJECT_SOURCE_DIR}/tests/consumer/counter.cpp DESTINATION ${doc}/examples COMPONENT development)
endfunction()

# raftarium_read_commands(): the launcher's first list of commands needs no compiler, so the installed program has them
# too. Sets RAFTARIUM_COMMANDS for its help, RAFTARIUM_MANUAL for the manual page, and RAFTARIUM_CLI_COMMANDS, a pattern
# of the shell for those that raftarium-cli carries out.
function(raftarium_read_commands)
  set(launcher ${PROJECT_SOURCE_DIR}/raftarium)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${launcher})
  file(READ ${launcher} text)
  string(REGEX MATCH "(  \\./raftarium [^\n]*\n)+" list "${text}")
  string(REPLACE "./raftarium" "raftarium" list "${list}")
  string(REGEX MATCHALL "\n  raftarium [a-z]+" names "\n${list}")
  list(TRANSFORM names REPLACE "\n  raftarium " "")
  list(REMOVE_DUPLICATES names)
  list(REMOVE_ITEM names web desktop film cluster)
  list(JOIN names " | " names)
  string(REPLACE "-" "\\-" manual "${list}")
  string(REGEX REPLACE "  (raftarium( [^ \n]+)+)  +([^\n]+)" ".TP\n.B \\1\n\\3" manual "${manual}")
  set(RAFTARIUM_COMMANDS "${list}" PARENT_SCOPE)
  set(RAFTARIUM_CLI_COMMANDS "${names}" PARENT_SCOPE)
  set(RAFTARIUM_MANUAL "${manual}" PARENT_SCOPE)
endfunction()

# raftarium_install_programs(TARGET...): those that were built; bin/raftarium calls them by their names.
function(raftarium_install_programs)
  set(from ${PROJECT_SOURCE_DIR}/engine/cmake/package)
  set(libexec ${CMAKE_INSTALL_LIBEXECDIR}/raftarium)
  set(share ${CMAKE_INSTALL_DATADIR}/raftarium)
  foreach(target IN LISTS ARGN)
    if(TARGET ${target})
      if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND NOT RAFTARIUM_SANITIZE)
        # Most systems have an older libstdc++ than the compiler's.
        target_link_options(${target} PRIVATE -static-libstdc++ -static-libgcc)
      endif()
      install(TARGETS ${target} RUNTIME DESTINATION ${libexec} COMPONENT program)
    endif()
  endforeach()
  file(RELATIVE_PATH RAFTARIUM_LIBEXEC /${CMAKE_INSTALL_BINDIR} /${libexec})
  file(RELATIVE_PATH RAFTARIUM_SHARE /${CMAKE_INSTALL_BINDIR} /${share})
  raftarium_read_commands()
  configure_file(${from}/raftarium.in ${PROJECT_BINARY_DIR}/package/raftarium @ONLY)
  configure_file(${from}/raftarium.1.in ${PROJECT_BINARY_DIR}/package/raftarium.1 @ONLY)
  install(PROGRAMS ${PROJECT_BINARY_DIR}/package/raftarium DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT program)
  install(FILES ${PROJECT_BINARY_DIR}/package/raftarium.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1
    COMPONENT program)
  install(FILES ${from}/raftarium.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications COMPONENT program)
  install(FILES ${PROJECT_SOURCE_DIR}/web/page/icon.svg RENAME raftarium.svg COMPONENT program
    DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps)
  raftarium_write_licences(native ${PROJECT_BINARY_DIR}/package/copyright)
  install(FILES ${PROJECT_BINARY_DIR}/package/copyright COMPONENT program
    DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/raftarium)
  install(FILES ${PROJECT_SOURCE_DIR}/assets/NOTICE COMPONENT program
    DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/raftarium)
  install(DIRECTORY ${PROJECT_SOURCE_DIR}/assets/scenarios DESTINATION ${share} COMPONENT program)
  install(FILES ${PROJECT_SOURCE_DIR}/web/serve.mjs DESTINATION ${share} COMPONENT program)
  # Another compiler makes the page, in a build of its own: what is there of it when this one is installed.
  set(RAFTARIUM_PAGE "" CACHE PATH "The built page to install; the newest of this checkout when empty")
  install(CODE "
    set(page \"${RAFTARIUM_PAGE}\")
    foreach(preset wasm page)
      set(built \"${PROJECT_SOURCE_DIR}/build/\${preset}/page\")
      if(NOT page AND EXISTS \"\${built}/index.html\")
        set(page \"\${built}\")
      endif()
    endforeach()
    if(page)
      file(INSTALL \"\${page}\" DESTINATION \"\${CMAKE_INSTALL_PREFIX}/${share}\")
    else()
      message(STATUS \"Without the page, which is not built: ./raftarium web --release --build-only\")
    endif()" COMPONENT program)
endfunction()

function(raftarium_packages)
  set(CPACK_GENERATOR DEB)
  set(CPACK_PACKAGE_VENDOR Raftarium)
  set(CPACK_PACKAGE_CONTACT "Raftarium <maintainers@raftarium.invalid>")
  set(CPACK_PACKAGE_DIRECTORY ${PROJECT_SOURCE_DIR}/build/packages)
  set(CPACK_COMPONENTS_ALL program development)
  set(CPACK_STRIP_FILES ON)
  set(CPACK_DEB_COMPONENT_INSTALL ON)
  set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
  set(CPACK_DEBIAN_PROGRAM_PACKAGE_NAME raftarium)
  set(CPACK_DEBIAN_PROGRAM_PACKAGE_SECTION education)
  set(CPACK_DEBIAN_PROGRAM_PACKAGE_SHLIBDEPS ON)
  set(CPACK_DEBIAN_PROGRAM_PACKAGE_DEPENDS nodejs)  # serves the page
  set(CPACK_DEBIAN_PROGRAM_PACKAGE_RECOMMENDS
    "libgl1-mesa-dri, libegl-mesa0, libdbus-1-3, xdg-utils,\
 xdg-desktop-portal-gtk | xdg-desktop-portal-backend | zenity")
  set(CPACK_DEBIAN_PROGRAM_PACKAGE_SUGGESTS "ffmpeg, fonts-noto-cjk")  # WebM; Chinese, Japanese, Korean
  set(CPACK_COMPONENT_PROGRAM_DESCRIPTION "A Raft laboratory\n\
 A complete Raft engine runs inside a simulated world of networks, disks, clocks and clients, and a screen shows that\n\
 world while you break it: crash the leader, cut links, go back, try the other way.")
  set(CPACK_DEBIAN_DEVELOPMENT_PACKAGE_NAME libraftarium-dev)
  set(CPACK_DEBIAN_DEVELOPMENT_PACKAGE_SECTION libdevel)
  set(CPACK_DEBIAN_DEVELOPMENT_PACKAGE_DEPENDS libpcg-cpp-dev)
  set(CPACK_DEBIAN_DEVELOPMENT_PACKAGE_RECOMMENDS g++-16)  # no dependency, because it may come from elsewhere
  set(CPACK_COMPONENT_DEVELOPMENT_DESCRIPTION "A Raft engine as a library for C++23\n\
 The consensus core, a write-ahead log with snapshots, and a member that ties them together.\n\
 Programs that use it need GCC 16 or newer.")
  include(CPack)
endfunction()

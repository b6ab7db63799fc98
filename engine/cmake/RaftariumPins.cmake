# Everything that the build downloads, at the versions that the project is tested with.

include_guard(GLOBAL)

# Each row has a file in Debian's pool, its SHA-256, and its SHA-1, which is only its address among Debian's snapshots.
# Sources also have the upstream repository and the commit of the same version. The .deb files hold only fonts or
# headers and their licences, so they serve every system.
set(RAFTARIUM_PIN_imgui i/imgui/imgui_1.92.2b+ds.orig.tar.xz
  e7bd201d56b5ee90d24d5dac85e5c12f98bdb95410252a62d27b7f89e4566d48 25765295343cb02d42e670b8d512b2b537a5c718
  https://github.com/ocornut/imgui.git 45acd5e0e82f4c954432533ae9985ff0e1aad6d5)
set(RAFTARIUM_PIN_libsdl3 libs/libsdl3/libsdl3_3.4.16+ds.orig.tar.xz
  c0499ff0fb7b8d5849b943b80a334c7fa4aaa3f3e58d579fe935f8dcae552865 a1e9f9d5d9f96e903baa071e40b6e825485df481
  https://github.com/libsdl-org/SDL.git fa2c02bb6e21974a89ea9824bc53c9932abe5f9c)
set(RAFTARIUM_PIN_glfw3 g/glfw3/glfw3_3.4.orig.tar.gz
  c038d34200234d071fae9345bc455e4a8f2f544ab60150765d7704e08f3dac01 c727a19a9bd56dbfd6b13c14688abf5e19e7ebf7
  https://github.com/glfw/glfw.git 7b6aead9fb88b3623e3b3725ebb42670cbe4c579)
set(RAFTARIUM_PIN_zlib z/zlib/zlib_1.3.dfsg+really1.3.2.orig.tar.gz
  7b6903eb019983987b7112eccf90f1703f1c6c0e0cede36564bf611d19ca579d 4db0dac92273fb295e6064d9be076e124f6c71bd
  https://github.com/madler/zlib.git da607da739fa6047df13e66a2af6b8bec7c2a498)
set(RAFTARIUM_PIN_md4c m/md4c/md4c_0.5.3.orig.tar.gz
  bc2e3bf85e5e6235ee5246778d608048e0a572d9d84538e5ef9e7d4b59a28ad6 933e05a953a239d87f9ce1dcaf624ef0fcdb0e05
  https://github.com/mity/md4c.git 472c417005c2c71b8617de4f7b8d6b30411d78f4)
set(RAFTARIUM_PIN_snowball s/snowball/snowball_2.2.0.orig.tar.gz
  425cdb5fba13a01db59a1713780f0662e984204f402d3dae1525bda9e6d30f1a 5c31323b00ec70e60498a489adfb8534498a6746
  https://github.com/snowballstem/snowball.git 48a67a2831005f49c48ec29a5837640e23e54e6b)
set(RAFTARIUM_PIN_cgif c/cgif/cgif_0.5.0.orig.tar.gz
  d6cb312c7da2c6c9f310811aa3658120c0316ba130c48a012e7baf3698920fe9 025229c878fea2e86e6bea4b7ce96d56df95d25b
  https://github.com/dloebl/cgif.git 2bcdaea1b134ff31acc893d2e5920e68c411d59b)
set(RAFTARIUM_PIN_libpng1.6 libp/libpng1.6/libpng1.6_1.6.58.orig.tar.gz
  a9d4df463d36a6e5f9c29bd6f4967312d17e996c1854f3511f833924eb1993cf f5a36371029ba4ec1bae7dd02f30b131356facfd
  https://github.com/pnggroup/libpng.git 3061454d980de7d53608f594194cfac722721d2a)
set(RAFTARIUM_PIN_fonts-inter f/fonts-inter/fonts-inter_4.0~beta7+ds-1_all.deb
  6afd9014550e04b58bccf64b94f92ae1dbfd8018489b92de835408970234c24c b11f5a9d68b6d78d53c46ec2ec0c459839998767)
set(RAFTARIUM_PIN_fonts-jetbrains-mono f/fonts-jetbrains-mono/fonts-jetbrains-mono_2.242+ds-3_all.deb
  516b8e3bacc9a30cf615543fa1fdaf0c5312284f2c4459b7838fd008fd9936bc 82f4fe82ca56306608282d53a9f977efb57dbc3b)
set(RAFTARIUM_PIN_libpcg-cpp-dev p/pcg-cpp/libpcg-cpp-dev_0.98.1-2_all.deb
  62d7d8fc0defa91beb48dfbd469e6e4b120816f0beb82e69a6c2dbac3153b410 e8e3cd13d1e8ba687be36ab58163cde52c083e33)
set(RAFTARIUM_PIN_libutfcpp-dev u/utfcpp/libutfcpp-dev_3.2.3-1_amd64.deb
  4efe072571dfce7855f9aacce168ce4886f5af192a7294ca258b1ebf7ac4e71f d0ec6a24a9ff571a45ac3fee20ac601a0441b316)

# The commit of etcd-io/raft (v3.7.0) whose transcripts .github/workflows/test.yml plays.
set(RAFTARIUM_ETCD_RAFT b867cf13f6bc0dae21204302df97bc2355c3af55)

set(RAFTARIUM_DEPS_DIR ${CMAKE_BINARY_DIR}/_deps CACHE PATH "The folder for downloads; build trees may share one")
set(RAFTARIUM_DEBIAN_SNAPSHOTS https://snapshot.debian.org/file
  CACHE STRING "The archive that keeps Debian's files by their SHA-1 after the mirrors have dropped them")
set(RAFTARIUM_APT_HELPER /usr/lib/apt/apt-helper
  CACHE FILEPATH "apt's downloader, which knows the proxies of apt; CMake downloads if it does not exist")
mark_as_advanced(RAFTARIUM_DEBIAN_SNAPSHOTS RAFTARIUM_APT_HELPER)

# Downloads a pin to `file`: from a mirror, else from the snapshots, else from upstream. Sets `failures` to the reason
# for each address, or to nothing after a success.
function(_raftarium_download file path sha256 sha1)
  if(NOT DEFINED RAFTARIUM_DEBIAN_MIRRORS)
    execute_process(COMMAND apt-get indextargets --format "$(REPO_URI)" "Label: Debian" OUTPUT_VARIABLE own ERROR_QUIET)
    string(REGEX MATCH "[^\n]*[^/\n]" own "${own}")
    set(RAFTARIUM_DEBIAN_MIRRORS ${own} https://deb.debian.org/debian https://archive.debian.org/debian
      CACHE STRING "Mirrors of Debian, in the order in which they are tried")
  endif()
  list(TRANSFORM RAFTARIUM_DEBIAN_MIRRORS APPEND /pool/main/${path} OUTPUT_VARIABLE urls)
  set(failures "")
  set(failures "" PARENT_SCOPE)
  foreach(url IN LISTS urls ITEMS ${RAFTARIUM_DEBIAN_SNAPSHOTS}/${sha1})
    if(EXISTS "${RAFTARIUM_APT_HELPER}")
      execute_process(COMMAND ${RAFTARIUM_APT_HELPER} -o APT::Sandbox::User= download-file ${url} ${file}
        RESULT_VARIABLE code OUTPUT_QUIET ERROR_VARIABLE reason ERROR_STRIP_TRAILING_WHITESPACE)
    else()
      file(DOWNLOAD ${url} ${file} STATUS status INACTIVITY_TIMEOUT 60 TLS_VERIFY ON)
      list(POP_FRONT status code reason)
    endif()
    if(code EQUAL 0)
      file(SHA256 ${file} found)
      if(found STREQUAL sha256)
        return()
      endif()
      set(reason "expected the SHA-256 ${sha256}, got ${found}")
    endif()
    file(REMOVE ${file})
    string(APPEND failures "\n  ${url}: ${reason}")
  endforeach()
  if(ARGN)
    list(POP_FRONT ARGN repository commit)
    set(git git --git-dir=${file}.git)
    execute_process(COMMAND ${git} init --bare OUTPUT_QUIET ERROR_QUIET)
    execute_process(COMMAND ${git} fetch --depth=1 ${repository} ${commit} RESULT_VARIABLE code ERROR_VARIABLE reason)
    if(code EQUAL 0)
      execute_process(COMMAND ${git} archive --prefix=sources/ -o ${file} ${commit} COMMAND_ERROR_IS_FATAL ANY)
      return()
    endif()
    string(APPEND failures "\n  ${repository}: git failed (${code}) ${reason}")
  endif()
  set(failures "${failures}" PARENT_SCOPE)
endfunction()

# Unpacks the pin `name` in RAFTARIUM_DEPS_DIR/name, unless it is there already. An error suggests setting `variable`.
function(raftarium_fetch name variable)
  set(pin ${RAFTARIUM_PIN_${name}})
  set(folder ${RAFTARIUM_DEPS_DIR}/${name})
  # Several presets may be configured at the same time.
  file(LOCK ${RAFTARIUM_DEPS_DIR} DIRECTORY GUARD FUNCTION TIMEOUT 600)
  if(EXISTS ${folder}/.pin)
    file(READ ${folder}/.pin unpacked)
    if(unpacked STREQUAL pin)
      return()
    endif()
  endif()
  message(STATUS "${name}: fetching the pinned version")
  # Unpacked aside and renamed, so that an interrupted run leaves no half package.
  set(work ${folder}.new)
  file(REMOVE_RECURSE ${work})
  file(MAKE_DIRECTORY ${work})
  _raftarium_download(${work}/archive ${pin})
  if(failures)
    file(REMOVE_RECURSE ${work})
    message(FATAL_ERROR "${name} (Debian's name) could not be fetched:${failures}\n"
                        "To use your own copy, say where it is with -D${variable}=FOLDER.")
  endif()
  # Without TOUCH, the files of a new pin would look older than the objects of the previous one.
  file(ARCHIVE_EXTRACT INPUT ${work}/archive DESTINATION ${work}/content TOUCH)
  if(EXISTS ${work}/content/debian-binary)
    set(tree ${work}/tree)
    file(ARCHIVE_EXTRACT INPUT ${work}/content/data.tar.xz DESTINATION ${tree} TOUCH)
  else()
    file(GLOB tree ${work}/content/*)
  endif()
  file(WRITE ${tree}/.pin "${pin}")
  file(REMOVE_RECURSE ${folder})
  file(RENAME ${tree} ${folder})
  file(REMOVE_RECURSE ${work})
endfunction()

# Sets `result` to a source tree that has the file `probe`: the cache entry `option` or, if it is empty, the pin `name`.
function(raftarium_sources result name option probe)
  set(${option} "" CACHE PATH "A source tree of ${name}; the pinned version is fetched when empty")
  set(folder "${${option}}")
  if(NOT folder)
    raftarium_fetch(${name} ${option})
    set(folder ${RAFTARIUM_DEPS_DIR}/${name})
  endif()
  if(NOT EXISTS ${folder}/${probe})
    message(FATAL_ERROR "${name}: ${folder} has no ${probe}. Name a source tree with -D${option}=FOLDER.")
  endif()
  set_property(GLOBAL PROPERTY RAFTARIUM_SOURCES_${name} ${folder})  # for RaftariumLicences.cmake
  set(${result} ${folder} PARENT_SCOPE)
endfunction()

# A validator of find_path, for the FILES and the SHA256 of its caller.
function(_raftarium_has_files result folder)
  foreach(file IN LISTS arg_FILES)
    if(NOT EXISTS ${folder}/${file})
      set(${result} FALSE PARENT_SCOPE)
      return()
    endif()
  endforeach()
  file(SHA256 ${folder}/${probe} found)
  if(arg_SHA256 AND NOT found STREQUAL arg_SHA256)
    set(${result} FALSE PARENT_SCOPE)
  endif()
endfunction()

# raftarium_find_or_fetch(VARIABLE PACKAGE name FOLDER usr/include FILES file... [PATHS folder...] [SHA256 hash])
#
# Sets the cache entry VARIABLE to a folder that has all FILES: an installed one, or else FOLDER of the pin PACKAGE.
# With SHA256, an installed folder counts only if its first file has that hash, which is that of the pin's file.
function(raftarium_find_or_fetch variable)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "PACKAGE;FOLDER;SHA256" "FILES;PATHS")
  list(GET arg_FILES 0 probe)
  find_path(${variable} ${probe} PATHS /${arg_FOLDER} ${arg_PATHS} VALIDATOR _raftarium_has_files
    NO_CMAKE_FIND_ROOT_PATH)
  mark_as_advanced(${variable})
  set(fetched ${RAFTARIUM_DEPS_DIR}/${arg_PACKAGE}/${arg_FOLDER})
  # Projects that embed the library choose their dependencies themselves.
  if(RAFTARIUM_LAB AND RAFTARIUM_PIN_${arg_PACKAGE} AND (NOT ${variable} OR ${variable} STREQUAL fetched))
    raftarium_fetch(${arg_PACKAGE} ${variable})
    set_property(CACHE ${variable} PROPERTY VALUE ${fetched})
  endif()
  if(NOT ${variable})
    message(FATAL_ERROR "${probe} was not found: install ${arg_PACKAGE} (Debian's name for it), or say where "
                        "it is with -D${variable}=FOLDER")
  endif()
endfunction()

# raftarium_find_or_fetch(VARIABLE PACKAGE name FOLDER usr/include FILES file... PATHS folder...)
#
# Sets the cache entry VARIABLE to a folder that has all FILES. If the machine has none, downloads the package of
# Debian 12, unpacks it in build/_deps/PACKAGE, and takes its FOLDER. This needs neither apt nor Debian: the packages
# have only fonts or headers, and their licences. Every system thus gets the files that the project is tested with.

include_guard(GLOBAL)

set(RAFTARIUM_DEBIAN_MIRRORS https://deb.debian.org/debian https://archive.debian.org/debian
  CACHE STRING "Mirrors of Debian, for fonts and headers that this machine lacks")
set(RAFTARIUM_DEBIAN_SNAPSHOTS https://snapshot.debian.org/file
  CACHE STRING "The archive that keeps Debian's files by their SHA-1 after the mirrors have dropped them")
mark_as_advanced(RAFTARIUM_DEBIAN_MIRRORS RAFTARIUM_DEBIAN_SNAPSHOTS)

# Each package's folder in the pool, its version, its SHA-1 (only an address) and its SHA-256.
set(RAFTARIUM_PIN_fonts-inter f/fonts-inter 4.0~beta7+ds-1 b11f5a9d68b6d78d53c46ec2ec0c459839998767
  6afd9014550e04b58bccf64b94f92ae1dbfd8018489b92de835408970234c24c)
set(RAFTARIUM_PIN_fonts-jetbrains-mono f/fonts-jetbrains-mono 2.242+ds-3 82f4fe82ca56306608282d53a9f977efb57dbc3b
  516b8e3bacc9a30cf615543fa1fdaf0c5312284f2c4459b7838fd008fd9936bc)
set(RAFTARIUM_PIN_libpcg-cpp-dev p/pcg-cpp 0.98.1-2 e8e3cd13d1e8ba687be36ab58163cde52c083e33
  62d7d8fc0defa91beb48dfbd469e6e4b120816f0beb82e69a6c2dbac3153b410)

# _raftarium_download(package file): sets `failures` to the reason of each address, or to nothing after a success.
function(_raftarium_download package file)
  set(pin ${RAFTARIUM_PIN_${package}})
  list(POP_FRONT pin pool version sha1 sha256)
  list(TRANSFORM RAFTARIUM_DEBIAN_MIRRORS APPEND /pool/main/${pool}/${package}_${version}_all.deb OUTPUT_VARIABLE urls)
  set(failures "")
  foreach(url IN LISTS urls ITEMS ${RAFTARIUM_DEBIAN_SNAPSHOTS}/${sha1})
    file(DOWNLOAD ${url} ${file} STATUS status INACTIVITY_TIMEOUT 60 TLS_VERIFY ON)
    list(POP_FRONT status code reason)
    if(code EQUAL 0)
      file(SHA256 ${file} found)
      if(found STREQUAL sha256)
        set(failures "" PARENT_SCOPE)
        return()
      endif()
      set(reason "expected the SHA-256 ${sha256}, got ${found}")
    endif()
    string(APPEND failures "\n  ${url}: ${reason}")
  endforeach()
  set(failures "${failures}" PARENT_SCOPE)
endfunction()

# _raftarium_unpack(package target variable): `variable` is named in the error.
function(_raftarium_unpack package target variable)
  message(STATUS "${package}: not installed, so fetching it from Debian's archive")
  # Unpacked aside and renamed, so that an interrupted run leaves no half package.
  set(work ${target}.new)
  file(REMOVE_RECURSE ${work} ${target})
  _raftarium_download(${package} ${work}/package.deb)
  if(failures)
    file(REMOVE_RECURSE ${work})
    message(FATAL_ERROR "${package} (Debian's name) is not installed, and could not be fetched:${failures}\n"
                        "Install it, or say where its files are with -D${variable}=FOLDER.")
  endif()
  file(ARCHIVE_EXTRACT INPUT ${work}/package.deb DESTINATION ${work})
  file(ARCHIVE_EXTRACT INPUT ${work}/data.tar.xz DESTINATION ${work}/tree)
  file(RENAME ${work}/tree ${target})
  file(REMOVE_RECURSE ${work})
endfunction()

# A validator of find_path, for the FILES of its caller.
function(_raftarium_has_files result folder)
  foreach(file IN LISTS arg_FILES)
    if(NOT EXISTS ${folder}/${file})
      set(${result} FALSE PARENT_SCOPE)
    endif()
  endforeach()
endfunction()

function(raftarium_find_or_fetch variable)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "PACKAGE;FOLDER" "FILES;PATHS")
  list(GET arg_FILES 0 probe)
  find_path(${variable} ${probe} PATHS /${arg_FOLDER} ${arg_PATHS} VALIDATOR _raftarium_has_files
    NO_CMAKE_FIND_ROOT_PATH)
  mark_as_advanced(${variable})
  set(parent ${PROJECT_SOURCE_DIR}/build/_deps)
  set(fetched ${parent}/${arg_PACKAGE}/${arg_FOLDER})
  # Projects that embed the library choose their dependencies themselves.
  if(RAFTARIUM_LAB AND RAFTARIUM_PIN_${arg_PACKAGE} AND (NOT ${variable} OR ${variable} STREQUAL fetched))
    # One configuration at a time, as in RaftariumSources.cmake.
    file(MAKE_DIRECTORY ${parent})
    file(LOCK ${parent} DIRECTORY GUARD FUNCTION TIMEOUT 600)
    if(NOT EXISTS ${fetched}/${probe})
      _raftarium_unpack(${arg_PACKAGE} ${parent}/${arg_PACKAGE} ${variable})
    endif()
    set_property(CACHE ${variable} PROPERTY VALUE ${fetched})
  endif()
  if(NOT ${variable})
    message(FATAL_ERROR "${probe} was not found: install ${arg_PACKAGE} (Debian's name for it), or say where "
                        "it is with -D${variable}=FOLDER")
  endif()
endfunction()

# The licence texts of everything that the programs contain. Each form in which we ship carries them.

include_guard(GLOBAL)

# raftarium_write_licences(FORM FILE). The forms are:
#
#   page        the site, the single file and the npm package
#   windows     the zip
#   native      `cmake --install` and the Debian package, which use the system's shared libraries except libstdc++
#   autograder  the command line, linked statically
#
# Call it after the downloads. A text that is not on this machine is replaced by a line that says so, which the launcher
# repeats whenever it makes something to publish.
function(raftarium_write_licences form file)
  set(text "")
  set(ours ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/../..)
  cmake_path(NORMAL_PATH ours)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${ours}LICENSE ${ours}assets/NOTICE)
  set(screens page windows native)
  set(all ${screens} autograder)
  # Debian removes these from Emscripten's folder. The last one contains the Apache License.
  set(emscripten LICENSE system/lib/libc/musl/COPYRIGHT system/lib/libcxx/LICENSE.TXT)
  if(NOT EXISTS ${RAFTARIUM_EMSCRIPTEN_DIR}/LICENSE)  # Homebrew moves it one folder up
    list(TRANSFORM emscripten PREPEND ../ AT 0)
  endif()
  list(TRANSFORM emscripten PREPEND ${RAFTARIUM_EMSCRIPTEN_DIR}/)
  list(GET emscripten -1 libcxx)

  _raftarium_licence(Raftarium     IN ${all}       FILES ${ours}LICENSE)
  _raftarium_licence("Dear ImGui"  IN ${screens}   SOURCES imgui LICENSE.txt)
  _raftarium_licence(cgif          IN page windows SOURCES cgif LICENSE)
  _raftarium_licence(MD4C          IN page windows SOURCES md4c LICENSE.md)
  _raftarium_licence(Snowball      IN ${all}       SOURCES snowball COPYING)
  _raftarium_licence(zlib          IN page windows autograder SOURCES zlib LICENSE DEBIAN zlib1g)
  _raftarium_licence(nlohmann/json IN ${all}       DEBIAN nlohmann-json3-dev ELSEWHERE json-devel nlohmann-json)
  _raftarium_licence(UTF8-CPP      IN ${all}       DEBIAN libutfcpp-dev)
  _raftarium_licence(PCG           IN ${all}       DEBIAN libpcg-cpp-dev)
  _raftarium_licence(Inter         IN ${screens}   DEBIAN fonts-inter)
  # Debian's text names only the Apache License. The notice has what the font file says.
  _raftarium_licence("JetBrains Mono" IN ${screens} DEBIAN fonts-jetbrains-mono NOTICE "\
Copyright 2020 The JetBrains Mono Project Authors. The font is under the SIL Open Font License,
Version 1.1, whose text is above, under Inter.\n\n")
  _raftarium_licence("Emscripten, with musl and libc++" IN page FILES ${emscripten} DEBIAN emscripten)
  _raftarium_licence(CLI11  IN windows native autograder DEBIAN libcli11-dev ELSEWHERE cli11-devel cli11)
  _raftarium_licence(Asio   IN native         DEBIAN libasio-dev ELSEWHERE asio-devel asio)
  _raftarium_licence(SDL    IN windows native SOURCES libsdl3 LICENSE.txt DEBIAN libsdl3-dev ELSEWHERE SDL3 sdl3)
  _raftarium_licence(GLFW   IN windows        SOURCES glfw3 LICENSE.md)
  _raftarium_licence(libpng IN windows        SOURCES libpng1.6 LICENSE)
  _raftarium_licence("MinGW-w64, with winpthreads" IN windows DEBIAN mingw-w64-common)
  _raftarium_licence("libgcc and libstdc++" IN windows native autograder DEBIAN libstdc++6 ELSEWHERE libgcc)
  _raftarium_licence("The GNU C Library" IN autograder
    FILES /usr/share/doc/libc6/copyright /usr/share/common-licenses/LGPL-2.1 ELSEWHERE glibc)
  _raftarium_licence("Round trips between cloud regions" IN ${all} FILES ${ours}assets/NOTICE)
  set(apache /usr/share/common-licenses/Apache-2.0)
  if(NOT EXISTS ${apache})
    set(apache ${libcxx})
  endif()
  _raftarium_licence("The Apache License, which some of the above name" IN ${all} FILES ${apache})

  file(CONFIGURE OUTPUT ${file} CONTENT "@text@" @ONLY)  # unlike WRITE, it leaves an unchanged file alone
endfunction()

# Appends a part's licence to the caller's `text`, if the part is IN the caller's `form`. The first of these places that
# has it counts:
#
#   FILES file...         all of these files
#   SOURCES pin file      a file in the source tree of a pin, or in the user's own copy of that tree
#   DEBIAN package        the copyright file of a package that is fetched or installed
#   ELSEWHERE package...  the licence files of a package of Fedora, Arch or Homebrew
function(_raftarium_licence name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "DEBIAN;NOTICE" "IN;FILES;SOURCES;ELSEWHERE")
  if(NOT form IN_LIST arg_IN)
    return()
  endif()
  set(found ${arg_FILES})
  foreach(file IN LISTS arg_FILES)
    if(NOT EXISTS ${file})
      set(found "")
    endif()
  endforeach()

  set(places "")
  if(arg_SOURCES)
    list(POP_FRONT arg_SOURCES pin file)
    get_property(trees GLOBAL PROPERTY RAFTARIUM_SOURCES_${pin})
    list(APPEND trees ${RAFTARIUM_DEPS_DIR}/${pin})
    list(TRANSFORM trees APPEND /${file} OUTPUT_VARIABLE places)
  endif()
  if(arg_DEBIAN)
    set(copyright /usr/share/doc/${arg_DEBIAN}/copyright)
    list(APPEND places ${RAFTARIUM_DEPS_DIR}/${arg_DEBIAN}${copyright} ${copyright})
  endif()
  foreach(file IN LISTS places)
    if(NOT found AND EXISTS ${file})
      set(found ${file})
    endif()
  endforeach()
  foreach(package IN LISTS arg_ELSEWHERE)
    if(NOT found)
      file(GLOB found LIST_DIRECTORIES false
        /usr/share/licenses/${package}/* /opt/homebrew/opt/${package}/LICENSE* /usr/local/opt/${package}/LICENSE*)
    endif()
  endforeach()
  if(NOT found)
    set(arg_NOTICE "The licence of ${name} is missing. Add it before you publish.\n\n")
  endif()

  string(APPEND text "==== ${name}\n\n${arg_NOTICE}")
  foreach(file IN LISTS found)
    file(READ ${file} licence)
    string(APPEND text "${licence}\n")
  endforeach()
  set(text "${text}" PARENT_SCOPE)
endfunction()

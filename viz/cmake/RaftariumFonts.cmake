# raftarium::fonts: the faces of the user interface, cut down to the characters it can show, as data.
# Its header is "fonts/fonts.h", beside this file. The subsets are made once for all presets, in build/_deps. Quick
# builds take the faces whole, and so do builds without fontTools: the program looks the same and is larger.

include_guard(GLOBAL)

# The first python3 that has fontTools: a person's own often stands before the system's and lacks it.
function(_has_fonttools result python)
  execute_process(COMMAND ${python} -c "import fontTools.subset, fontTools.ttLib.scaleUpem"
                  RESULT_VARIABLE status ERROR_QUIET)
  if(NOT status EQUAL 0)
    set(${result} FALSE PARENT_SCOPE)
  endif()
endfunction()
if(NOT RAFTARIUM_QUICK)
  find_program(RAFTARIUM_FONT_PYTHON NAMES python3 VALIDATOR _has_fonttools)
endif()
mark_as_advanced(RAFTARIUM_FONT_PYTHON)

# FOLDER is where Debian has a font, and PATHS are where other systems may have it.
raftarium_find_or_fetch(RAFTARIUM_INTER_DIR PACKAGE fonts-inter FOLDER usr/share/fonts/opentype/inter
  FILES Inter-Regular.otf Inter-Medium.otf Inter-SemiBold.otf
  PATHS /usr/share/fonts/inter /usr/share/fonts/rsms-inter-fonts)
raftarium_find_or_fetch(RAFTARIUM_JETBRAINS_MONO_DIR PACKAGE fonts-jetbrains-mono
  FOLDER usr/share/fonts/truetype/jetbrains-mono FILES JetBrainsMono-Regular.ttf
  PATHS /usr/share/fonts/jetbrains-mono /usr/share/fonts/jetbrains-mono-fonts /usr/share/fonts/TTF)

# Latin-1 and the commonest letters beyond; dashes, quotes, bullets, ellipsis, primes; super- and subscript
# digits; arrows; operators and relations; brackets and keys; single-line boxes; shapes; stars, ticks, crosses.
set(_font_characters
  "U+0020-007E,U+00A0-00FF,U+0131,U+0141,U+0142,U+0152,U+0153,U+0160,U+0161,U+02C6,U+02DC"
  "U+2009,U+200A,U+2010-2015,U+2018-201E,U+2020-2022,U+2026,U+2030,U+2032,U+2033,U+2039,U+203A,U+2044"
  "U+2070,U+2074-208E,U+20AC,U+2116,U+2122,U+2190-21FF,U+2200-2265,U+2282-2287,U+22A2,U+22A5,U+22C0-22C6"
  "U+22EE,U+22EF,U+2303-2305,U+2308-230B,U+2318,U+2325,U+2326,U+232B,U+2387,U+238B,U+23CE"
  "U+2500,U+2502,U+250C,U+2510,U+2514,U+2518,U+251C,U+2524,U+252C,U+2534,U+253C,U+2574-2577"
  "U+25A0-25FF,U+2605,U+2606,U+2665,U+26A0,U+26A1,U+2713,U+2715,U+2717,U+2736,U+276E,U+276F")
list(JOIN _font_characters "," _font_characters)
# Letters for names, keys and values of users: all of Latin, Greek and Cyrillic.
set(_font_letters "U+0100-017F,U+0386-03CE,U+0400-045F,U+0490,U+0491")
# The bolder faces have common characters only, and take the rest from the regular one (viz/drawing/style.cpp).
set(_font_often "U+0020-007E,U+00A0-00FF,U+0131,U+0141,U+0142,U+0152,U+0153,U+0160,U+0161,U+2010-2015"
  "U+2018-201E,U+2020-2022,U+2026,U+2032,U+2033,U+2190-2193,U+2212,U+2260,U+2264,U+2265")
list(JOIN _font_often "," _font_often)

set(_font_folder ${PROJECT_SOURCE_DIR}/build/_deps/fonts)
set(_font_subset ${CMAKE_CURRENT_LIST_DIR}/fonts/subset.py)
set(_font_files)
# A figure begins with these characters alone (web/figure_fonts.cpp).
set(_font_plain "U+0020-007E,U+00B5,U+00B7,U+00D7,U+2013,U+2014,U+2026,U+2190,U+2192,U+2194,U+2212,U+25A1")
set(RAFTARIUM_PLAIN_FONTS)
# The laboratory's page begins with the characters of its own texts, and its regular face with Latin-1 for names
# (web/late_fonts.h).
set(_font_first "${_font_plain},U+00A0,U+00A7,U+00E3,U+2018,U+2019,U+201C,U+201D,U+2022,U+2264,U+2265")
set(_font_first_files)
foreach(source
    ${RAFTARIUM_INTER_DIR}/Inter-Regular.otf
    ${RAFTARIUM_INTER_DIR}/Inter-Medium.otf
    ${RAFTARIUM_INTER_DIR}/Inter-SemiBold.otf
    ${RAFTARIUM_JETBRAINS_MONO_DIR}/JetBrainsMono-Regular.ttf)
  if(RAFTARIUM_QUICK OR NOT RAFTARIUM_FONT_PYTHON)
    list(APPEND _font_files ${source})
    continue()
  endif()
  cmake_path(GET source FILENAME name)
  set(file ${_font_folder}/${name})
  if(name MATCHES "Regular")
    set(characters "${_font_characters},${_font_letters}")
  else()
    set(characters ${_font_often})
  endif()
  # Written aside and renamed, because another preset may be reading the same file.
  add_custom_command(
    OUTPUT ${file}
    COMMAND ${CMAKE_COMMAND} -E make_directory ${_font_folder}
    COMMAND ${RAFTARIUM_FONT_PYTHON} ${_font_subset} ${source} ${file}.new ${characters}
    COMMAND ${CMAKE_COMMAND} -E rename ${file}.new ${file}
    DEPENDS ${source} ${_font_subset} ${CMAKE_CURRENT_LIST_FILE}
    COMMENT "Subsetting ${name}"
    VERBATIM)
  list(APPEND _font_files ${file})
  if(EMSCRIPTEN)
    set(plain ${CMAKE_BINARY_DIR}/plain-${name})
    add_custom_command(
      OUTPUT ${plain}
      COMMAND ${RAFTARIUM_FONT_PYTHON} ${_font_subset} ${file} ${plain} ${_font_plain}
      DEPENDS raftarium_font_files_files ${file}
      COMMENT "Subsetting ${name} for figures"
      VERBATIM)
    list(APPEND RAFTARIUM_PLAIN_FONTS ${plain})
    set(first ${CMAKE_BINARY_DIR}/first-fonts/${name})
    set(characters ${_font_first})
    if(name MATCHES "Inter-Regular")
      string(APPEND characters ",U+00A1-00FF")
    endif()
    add_custom_command(
      OUTPUT ${first}
      COMMAND ${CMAKE_COMMAND} -E make_directory ${CMAKE_BINARY_DIR}/first-fonts
      COMMAND ${RAFTARIUM_FONT_PYTHON} ${_font_subset} ${file} ${first} ${characters}
      DEPENDS raftarium_font_files_files ${file}
      COMMENT "Subsetting ${name} for a first visit"
      VERBATIM)
    list(APPEND _font_first_files ${first})
  endif()
endforeach()
set(RAFTARIUM_FONTS ${_font_files})
if(RAFTARIUM_PLAIN_FONTS)
  add_custom_target(raftarium-plain-fonts DEPENDS ${RAFTARIUM_PLAIN_FONTS})
endif()

raftarium_embed(NAME font_files FILES ${_font_files})
add_library(raftarium_fonts STATIC ${CMAKE_CURRENT_LIST_DIR}/fonts/fonts.cpp)
add_library(raftarium::fonts ALIAS raftarium_fonts)
target_include_directories(raftarium_fonts PUBLIC ${CMAKE_CURRENT_LIST_DIR})
target_link_libraries(raftarium_fonts PRIVATE raftarium_options raftarium_font_files)

if(_font_first_files)
  raftarium_embed(NAME first_font_files FILES ${_font_first_files})
  add_library(raftarium_first_fonts OBJECT ${CMAKE_CURRENT_LIST_DIR}/fonts/first_fonts.cpp)
  target_include_directories(raftarium_first_fonts PRIVATE ${CMAKE_CURRENT_LIST_DIR})
  target_link_libraries(raftarium_first_fonts PRIVATE raftarium_options PUBLIC raftarium_first_font_files)
endif()

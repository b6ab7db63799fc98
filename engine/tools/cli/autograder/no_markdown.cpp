// The autograder is linked statically, but md4c comes only as a shared library. This stand-in makes every lesson
// "cannot be read", which is fine, because the autograder reads none.

#include <md4c.h>

extern "C" int md_parse(const MD_CHAR* /*text*/, MD_SIZE /*size*/, const MD_PARSER* /*parser*/,
                        void* /*userdata*/) {
  return -1;
}

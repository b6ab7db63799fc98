#pragma once
// Inflater: decompresses a deflate stream that arrives in pieces. Both gzip and zip files contain such streams.

#include <cstddef>
#include <string_view>

#include <zlib.h>

#include "base/function_ref.h"
#include "base/result.h"

namespace raftarium::archive {

class Inflater {
 public:
  enum class State { Continues, Ended, Damaged };
  struct Progress {
    State state = State::Continues;
    std::size_t taken = 0;  // bytes that belong to the stream; the others follow its end
  };

  Inflater();
  ~Inflater();
  Inflater(const Inflater&) = delete;
  Inflater& operator=(const Inflater&) = delete;

  // Expects the beginning of another stream next.
  void restart();
  // Passes the decompressed bytes to `sink`, in pieces. Fails only if `sink` does.
  base::Result<Progress> add(std::string_view bytes,
                             base::FunctionRef<base::Status(std::string_view)> sink);

 private:
  z_stream stream_{};
};

}  // namespace raftarium::archive

#pragma once
// ExportText: passes text to its receiver in pieces, so that the output of a long run is never in memory as a whole.

#include <string_view>

#include "base/function_ref.h"
#include "base/text.h"

namespace raftarium::lab {

class ExportText {
 public:
  using Take = base::FunctionRef<void(std::string_view)>;
  explicit ExportText(const Take& take) : take_(take) {}
  ExportText(const ExportText&) = delete;
  ExportText& operator=(const ExportText&) = delete;
  ~ExportText() { take_(text_.str()); }

  template <class Part>
  ExportText& operator<<(const Part& part) {
    text_ << part;
    if (text_.str().size() >= kPieceBytes) take_(text_.take());
    return *this;
  }

 private:
  static constexpr std::size_t kPieceBytes = 64U << 10U;
  Take take_;
  base::TextBuilder text_;
};

}  // namespace raftarium::lab

#include "logs/lines/tables.h"

#include "embedded/log_tables.h"

namespace raftarium::logs {

std::vector<TableFile> built_in_tables() {
  std::vector<TableFile> all;
  for (const embedded::File& file : embedded::log_tables::files()) all.push_back({file.name, file.text()});
  return all;
}

const std::vector<Product>& products() {
  static const std::vector<Product> kAll = {{},
                                            {"raft", "etcd-io/raft", 0, Dialect::Etcd, true},
                                            {"etcd", "etcd", 1, Dialect::Etcd},
                                            {"hashicorp", "hashicorp/raft", 0, Dialect::Hashicorp, true},
                                            {"consul", "Consul", 3, Dialect::Hashicorp},
                                            {"nomad", "Nomad", 3, Dialect::Hashicorp},
                                            {"vault", "Vault", 3, Dialect::Hashicorp},
                                            {"tikv", "TiKV", 1, Dialect::Tikv},
                                            {"pd", "PD", 2, Dialect::Tikv}};
  return kAll;
}

std::vector<std::string_view> fixed_texts() { return {}; }

ProductId product_named(std::string_view name) {
  for (std::size_t i = 0; i < products().size(); ++i) {
    if (products()[i].name == name) return static_cast<ProductId>(i);
  }
  return 0;
}

}  // namespace raftarium::logs

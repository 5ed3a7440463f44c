#include "tests/tidy/graph.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

namespace tidy {
namespace {

constexpr std::array<std::string_view, 5> kLayers = {"system", "simnet", "faults", "properties",
                                                     "traces"};
constexpr std::string_view kKernel = "simnet/guests/kernel";

struct Edge {
  std::string file;
  std::string header;
};

std::size_t layer_of(std::string_view path) {
  return static_cast<std::size_t>(std::ranges::find(kLayers, path.substr(0, path.find('/'))) -
                                  kLayers.begin());
}

std::vector<Edge> edges_of(const std::vector<File>& files) {
  std::vector<Edge> edges;
  for (const File& file : files) {
    if (!is_cpp(file.path) || layer_of(file.path) == kLayers.size()) {
      continue;
    }
    for (const Include& include : includes_of(file)) {
      if (include.quoted && include.target.find('/') != std::string::npos) {
        edges.push_back({.file = file.path, .header = include.target});
      }
    }
  }
  return edges;
}

// The directory of the file, cut after `depth` names.
std::string directory_at(const std::string& path, std::size_t depth) {
  std::string directory =
      starts_with_folder(path, kKernel) ? std::string(kKernel) : folder_of(path);
  while (static_cast<std::size_t>(std::ranges::count(directory, '/')) >= depth) {
    directory = folder_of(directory);
  }
  return directory;
}

class CycleSearch {
 public:
  CycleSearch(const std::vector<Edge>& edges, std::size_t depth) {
    for (const Edge& edge : edges) {
      const std::string from = directory_at(edge.file, depth);
      if (const std::string to = directory_at(edge.header, depth); from != to) {
        graph_[from].try_emplace(to, edge);
      }
    }
  }

  Findings cycles() {
    for (const auto& [directory, edges] : graph_) {
      visit(directory);
    }
    return findings_;
  }

 private:
  void visit(const std::string& directory) {
    if (const auto first = std::ranges::find(path_, directory); first != path_.end()) {
      report({first, path_.end()});
      return;
    }
    const auto edges = graph_.find(directory);
    if (edges == graph_.end() || !visited_.insert(directory).second) {
      return;
    }
    path_.push_back(directory);
    for (const auto& [next, edge] : edges->second) {
      visit(next);
    }
    path_.pop_back();
  }

  void report(const std::vector<std::string>& cycle) {
    std::string text = "a cycle of directories:";
    for (std::size_t i = 0; i < cycle.size(); ++i) {
      const Edge& edge = graph_.at(cycle[i]).at(cycle[(i + 1) % cycle.size()]);
      text += "\n  " + edge.file + " includes " + edge.header;
    }
    findings_.push_back(text);
  }

  std::map<std::string, std::map<std::string, Edge>> graph_;
  std::set<std::string> visited_;
  std::vector<std::string> path_;
  Findings findings_;
};

}  // namespace

Findings check_cycles(const std::vector<File>& files) {
  const std::vector<Edge> edges = edges_of(files);
  std::size_t deepest = 0;
  for (const Edge& edge : edges) {
    deepest = std::max({deepest, static_cast<std::size_t>(std::ranges::count(edge.file, '/')),
                        static_cast<std::size_t>(std::ranges::count(edge.header, '/'))});
  }
  std::set<std::string> findings;
  for (std::size_t depth = 1; depth <= deepest; ++depth) {
    const Findings cycles = CycleSearch(edges, depth).cycles();
    findings.insert(cycles.begin(), cycles.end());
  }
  return {findings.begin(), findings.end()};
}

Findings check_layers(const std::vector<File>& files) {
  Findings findings;
  for (const Edge& edge : edges_of(files)) {
    if (layer_of(edge.header) > layer_of(edge.file)) {
      findings.push_back(edge.file + " includes " + edge.header + ", which is in a higher layer");
    }
  }
  return findings;
}

}  // namespace tidy

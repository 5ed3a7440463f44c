// What a guest sees of /dev, /proc and /sys, and the files of /etc that describe its host.
#pragma once

#include "simnet/guests/kernel/files/lower_files.h"

namespace guests::kernel {

class Kernel;

inline constexpr std::size_t kMemory_bytes = std::size_t{8} << 30;
inline constexpr std::size_t kMostDescriptors = 1 << 20;  // the highest limit that root can set

using FileMaker = std::function<MadeUpFile(Kernel&)>;
using FileMakers = std::map<std::string, FileMaker>;  // by path

std::optional<MadeUpFile> made_up_file(Kernel& kernel, const std::string& path);
// `rest`: what follows /proc/.
std::optional<MadeUpFile> file_of_process(Kernel& kernel, std::string_view rest);
// Each stands in the file of its name.
void add_system_files(FileMakers& files);
void add_network_files(FileMakers& files);

inline FileMaker always(MadeUpFile file) {
  return [file = std::move(file)](Kernel&) { return file; };
}
inline MadeUpFile made_up_text(std::string text) { return {.text = std::move(text)}; }
inline MadeUpFile made_up_link(std::string target) { return {S_IFLNK | 0777, std::move(target)}; }
inline MadeUpFile made_up_folder(std::vector<std::string> names) {
  return {S_IFDIR | 0755, {}, std::move(names)};
}
inline MadeUpFile made_up_device(Device::Behaviour how) {
  return {.mode = S_IFCHR | 0666, .device = std::move(how)};
}

}  // namespace guests::kernel

#include "simnet/guests/kernel/calls/control_messages.h"

#include "simnet/guests/kernel/net/sockets.h"

namespace guests::kernel {

PassedFiles files_to_pass(Process& process, const msghdr& message) {
  constexpr std::size_t kMostFiles = 253;  // SCM_MAX_FD
  require(message.msg_controllen <= kSocketBuffer, ENOBUFS);
  const std::string all =
      process.memory->read(reinterpret_cast<Address>(message.msg_control), message.msg_controllen);
  PassedFiles files;
  for (std::string_view left = all; left.size() >= sizeof(cmsghdr);) {
    const auto head = unpacked<cmsghdr>(left);
    require(head.cmsg_len >= sizeof head && head.cmsg_len <= left.size(), EINVAL);
    if (head.cmsg_level != SOL_SOCKET || head.cmsg_type != SCM_RIGHTS) {
      throw Refusal{"with another control message than SCM_RIGHTS"};
    }
    for (std::size_t at = sizeof head; at + sizeof(int) <= head.cmsg_len; at += sizeof(int)) {
      files.push_back(process.descriptors.at(unpacked<int>(left.substr(at))).file);
    }
    left.remove_prefix(std::min(CMSG_ALIGN(head.cmsg_len), left.size()));
  }
  require(files.size() <= kMostFiles, EINVAL);
  return files;
}

void accept_files(Process& process, const PassedFiles& files, msghdr& message, int flags) {
  std::string numbers;
  const std::size_t room = std::exchange(message.msg_controllen, 0);
  for (const std::shared_ptr<OpenFile>& file : files) {
    if (CMSG_LEN(numbers.size() + sizeof(int)) > room || !process.descriptors.has_room()) {
      message.msg_flags |= MSG_CTRUNC;
      break;
    }
    numbers +=
        packed(process.descriptors.add(file, (flags & MSG_CMSG_CLOEXEC) != 0 ? O_CLOEXEC : 0));
  }
  if (!numbers.empty()) {
    const cmsghdr head{CMSG_LEN(numbers.size()), SOL_SOCKET, SCM_RIGHTS};
    process.memory->write(reinterpret_cast<Address>(message.msg_control), packed(head) + numbers);
    message.msg_controllen = std::min(room, CMSG_SPACE(numbers.size()));
  }
}

}  // namespace guests::kernel

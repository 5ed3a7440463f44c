// One address space of a guest. The stub has its pages; this decides where they lie, so addresses
// are the same in every run. Errors everywhere: Failure, and the Refusal of a Stub.
#pragma once

#include <sys/mman.h>

#include <map>
#include <string>
#include <vector>

#include "simnet/guests/kernel/failure.h"
#include "simnet/guests/kernel/memory/stub.h"
#include "simnet/guests/kernel/real_descriptor.h"

namespace guests::kernel {

constexpr std::size_t whole_pages(std::size_t bytes) { return (bytes + kPage - 1) & ~(kPage - 1); }

template <class Thing>
std::string_view bytes_of(const Thing& thing) {
  return {reinterpret_cast<const char*>(&thing), sizeof thing};
}

// A file or shared memory. It lives as long as some of it is mapped.
struct MemoryObject {
  MemoryObject(std::string shown, std::string real = {})
      : name(std::move(shown)), real_path(std::move(real)) {}
  virtual ~MemoryObject() = default;

  const std::string name;
  const std::string real_path;  // where the simulator can read it; may be empty
};

// One that only the simulator's memory has.
struct MemoryFile : MemoryObject {
  MemoryFile(std::string shown, RealDescriptor file)
      : MemoryObject(std::move(shown), file.path()), descriptor(std::move(file)) {}

  const RealDescriptor descriptor;
};

// What a mapping has at first. Without a descriptor: zeros.
struct Backing {
  std::shared_ptr<MemoryObject> object = nullptr;
  int real_descriptor = -1;
  off_t offset = 0;
};

class Memory {
 public:
  static constexpr Address kLowest = kLowestAddress;
  static constexpr Address kEnd = kStubAddress;
  static constexpr std::size_t kTextPart_bytes = 256;  // read_text() reads so many at a time

  struct Area {
    Address end = 0;
    int protection = PROT_NONE;
    bool is_shared = false;
    std::shared_ptr<MemoryObject> object;  // null: private zeros
    Address origin = 0;                    // where the first byte of the object would be
  };
  using Areas = std::map<Address, Area>;  // by their first address

  Memory(std::shared_ptr<StubGroup> group, const Hints& hints);
  // As fork(2).
  explicit Memory(Memory& parent);
  ~Memory();
  Memory& operator=(const Memory&) = delete;

  // `at`: 0 for any place. What is there is replaced.
  Address map(Address at, std::size_t bytes, int protection, Backing backing = {},
              bool is_shared = false);
  void protect(Address at, std::size_t bytes, int protection);
  void unmap(Address at, std::size_t bytes);
  // `to`: 0 for any place.
  Address resize(Address at, std::size_t bytes, std::size_t new_bytes, bool may_move, Address to);
  // As MADV_WIPEONFORK and MADV_KEEPONFORK. Linux is not told, because it would also wipe these
  // pages when the stub is copied for a snapshot.
  void set_wiped_on_fork(Address at, std::size_t bytes, bool is_wiped);
  // After SharedFile::switch_to_copy().
  void map_shared_files_again();
  void start_heap(Address at) { heap_begin_ = heap_end_ = at; }
  Address move_heap_end(Address to);  // brk(2)

  const Areas& areas() const { return areas_; }
  const Area* area_at(Address at) const;  // null: none
  bool has(Address at, std::size_t bytes) const { return allows(at, bytes, PROT_NONE); }
  bool is_free(Address at, std::size_t bytes) const;
  // Whether all of it is mapped, with one of the bits of `access` unless that is PROT_NONE.
  bool allows(Address at, std::size_t bytes, int access) const;

  // Errors of all that follow: EFAULT.
  void require_writable(Address at, std::size_t bytes) const {
    require(allows(at, bytes, PROT_WRITE), EFAULT);
  }
  void read(Address at, std::span<char> into);
  std::string read(Address at, std::size_t bytes);
  template <class Thing>
  Thing read(Address at) {
    Thing thing;
    read(at, {reinterpret_cast<char*>(&thing), sizeof thing});
    return thing;
  }
  template <class Thing>
  std::vector<Thing> read_array(Address at, std::uint32_t count) {
    require(has(at, count * sizeof(Thing)), EFAULT);
    std::vector<Thing> things(count);
    read(at, {reinterpret_cast<char*>(things.data()), count * sizeof(Thing)});
    return things;
  }
  // Up to its zero, or `most` bytes.
  std::string read_text(Address at, std::size_t most);
  void write(Address at, std::string_view bytes);
  template <class Thing>
  void write_array(Address at, std::span<Thing> things) {
    write(at, {reinterpret_cast<const char*>(things.data()), things.size_bytes()});
  }

  Stub& stub() { return stub_; }

  bool maps(const MemoryFile& file) const;
  bool maps_a_shared_file_privately() const;

  const std::uint32_t host;

 private:
  static bool is_inside(Address at, std::size_t bytes) {
    return at >= kLowest && at <= kEnd && bytes <= kEnd - at;
  }
  Address free_place(std::size_t bytes) const;
  Areas::iterator split_at(Address at);
  void forget(Address at, std::size_t bytes);
  void note(Address at, Area area);
  void join_at(Address at);
  void keep_on_fork(Address at, Address end);
  void map_private_again(Address at, const Area& area, const SharedFile& file);

  Areas areas_;
  std::map<Address, Address> wiped_on_fork_;  // ranges: the end, by the first address
  Stub stub_;  // which ends first, so that nothing changes an object after its last mapping
  Address heap_begin_ = 0;
  Address heap_end_ = 0;
};

}  // namespace guests::kernel

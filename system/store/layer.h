// A file object between SQLite and a file of the VFS below, whose object follows it in the same
// allocation. Calls that a layer does not override go to the file below.
#pragma once

#include <sqlite3.h>

#include <new>

namespace store {

// `State` begins with an `sqlite3_file` and is what the layer keeps per file.
template <class State>
struct Layer {
  static_assert(alignof(State) <= 8 && sizeof(State) % 8 == 0, "SQLite aligns to 8 bytes");

  static State& self(sqlite3_file* file) { return *reinterpret_cast<State*>(file); }
  static sqlite3_file* below(sqlite3_file* file) {
    return reinterpret_cast<sqlite3_file*>(reinterpret_cast<State*>(file) + 1);
  }
  static const sqlite3_io_methods& methods(sqlite3_file* file) { return *below(file)->pMethods; }

  // Version 1 has no shared memory; version 3 would add memory-mapped I/O.
  static constexpr sqlite3_io_methods hand_down(int version) {
    sqlite3_io_methods made{};
    made.iVersion = version;
    made.xClose = close;
    made.xRead = forward<&sqlite3_io_methods::xRead>;
    made.xWrite = forward<&sqlite3_io_methods::xWrite>;
    made.xTruncate = forward<&sqlite3_io_methods::xTruncate>;
    made.xSync = forward<&sqlite3_io_methods::xSync>;
    made.xFileSize = forward<&sqlite3_io_methods::xFileSize>;
    made.xLock = forward<&sqlite3_io_methods::xLock>;
    made.xUnlock = forward<&sqlite3_io_methods::xUnlock>;
    made.xCheckReservedLock = forward<&sqlite3_io_methods::xCheckReservedLock>;
    made.xFileControl = forward<&sqlite3_io_methods::xFileControl>;
    made.xSectorSize = forward<&sqlite3_io_methods::xSectorSize>;
    made.xDeviceCharacteristics = forward<&sqlite3_io_methods::xDeviceCharacteristics>;
    made.xShmMap = forward<&sqlite3_io_methods::xShmMap>;
    made.xShmLock = forward<&sqlite3_io_methods::xShmLock>;
    made.xShmBarrier = forward<&sqlite3_io_methods::xShmBarrier>;
    made.xShmUnmap = forward<&sqlite3_io_methods::xShmUnmap>;
    return made;
  }

 private:
  static int close(sqlite3_file* file) noexcept {
    const int code = methods(file).xClose(below(file));
    file->pMethods = nullptr;
    return code;
  }
  // The type of the pointer that this is assigned to gives `Result` and `Args`.
  template <auto method, class Result, class... Args>
  static Result forward(sqlite3_file* file, Args... args) noexcept {
    return (methods(file).*method)(below(file), args...);
  }
};

// xOpen of a file of that layer. `layer_methods[0]` has version 1, `layer_methods[1]` version 2.
template <class State>
int open_layer(sqlite3_vfs& base, const char* path, sqlite3_file* into, int flags, int* out_flags,
               const sqlite3_io_methods (&layer_methods)[2]) {
  new (into) State{};
  sqlite3_file* file = Layer<State>::below(into);
  file->pMethods = nullptr;
  const int code = base.xOpen(&base, path, file, flags, out_flags);
  if (file->pMethods == nullptr) {
    return code;
  }
  into->pMethods = &layer_methods[file->pMethods->iVersion >= 2 ? 1 : 0];
  return code;  // after a failure SQLite closes what has methods
}

}  // namespace store

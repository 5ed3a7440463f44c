// S80: a replica makes the log that it finds durable before it adds to it. What a process reads may
// be in the page cache only. S53 sees that only if the process before it ended between a write and
// its sync; this judges the order of the writes at every start.
//
// Oracle: the calls of store::PlainFile. Blind: whether they succeed; the content of records (S63).
#include <set>

#include "properties/lottery/monitors/monitor.h"
#include "system/replica/tracepoints.h"

namespace properties {

class LogWrites final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    if (const auto* began = point.as<replica::RecoveryBegan>()) {
      processes_.of(context.host) = {true, began->head_copy, {}, {}};
    } else if (const auto* change = point.as<store::FileChange>()) {
      on_change(context, *change, processes_.of(context.host));
    } else if (const auto* record = point.as<replica::RecordBegan>()) {
      on_record(context, record->head, processes_.of(context.host));
    }
  }

 private:
  struct File {
    bool is_synced = false;           // since its last change, and since the start
    std::set<std::uint64_t> offsets;  // written during recovery
  };
  struct Process {
    bool is_recovering = false;
    std::optional<std::string> found_head;  // until it is written again
    std::string head_copy;                  // as it was last written
    std::map<std::string, File> files;
  };

  void on_change(const Context& context, const store::FileChange& change, Process& own) {
    using enum store::FileChange::Kind;
    if (change.kind == write && change.name == "log-head") {
      constexpr std::size_t kLabel_bytes = 24;  // of store::SavedText
      const std::string_view text = change.bytes.substr(kLabel_bytes);
      require(
          context,
          !own.is_recovering || (own.found_head ? text == own.found_head : text != own.head_copy),
          "a start writes the head that it found again, once");
      own.found_head.reset();
      own.head_copy = text;
    }
    if (!own.is_recovering) {
      return;
    }
    require(context, !own.found_head, "the copy of the head is made durable first", change.name);
    require(context,
            change.kind != truncate || change.offset == 0 ||
                change.offset < context.size_of(change.name),
            "a start cuts a file only if it has a torn end", change.name);
    File& file = own.files[std::string(change.name)];
    file.is_synced = change.kind == sync;
    if (change.kind == write) {
      file.offsets.insert(change.offset);
    }
  }

  void on_record(const Context& context, const replica::Head& head, Process& own) {
    require(
        context,
        !own.head_copy.empty() && replica::decode_head(own.head_copy).sequence + 1 == head.sequence,
        "the copy of the head is at most one record behind");
    if (!std::exchange(own.is_recovering, false)) {
      return;
    }
    for (const char* const name : {"log-head", "log-1", "log-2"}) {
      require(context, own.files[name].is_synced, "a start syncs each file of the log", name);
    }
    if (const simnet::DiskStats& disk = context.host.used_disk()->stats();
        disk.rotten_reads + disk.damaged_reads != 0) {
      return;  // it may have seen no record
    }
    const bool is_used = context.size_of("log-1") + context.size_of("log-2") != 0;
    require(
        context,
        own.files["log-1"].offsets.size() + own.files["log-2"].offsets.size() == (is_used ? 2 : 0),
        "a start writes both copies of the last record again");
  }

  PerProcess<Process> processes_;
};

template Checker make_property<LogWrites>(const SharedEvidence&);

}  // namespace properties

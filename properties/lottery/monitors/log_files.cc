#include "properties/lottery/monitors/log_files.h"

#include <xxhash.h>
#include <bit>
#include "system/rpc/binary.h"

namespace properties {
namespace {

constexpr std::uint64_t kRecordPrefix_bytes = 16;

std::uint64_t block_from(std::uint64_t offset) { return (offset + 4095) / 4096 * 4096; }

std::string_view content_of(const simnet::Host& host, std::string_view file) {
  const simnet::FileImage* const image = host.used_disk()->image(file);
  return image == nullptr
             ? std::string_view()
             : std::string_view(reinterpret_cast<const char*>(image->live().data()), image->size());
}

bool has_records(const std::string& file) {
  return file == "log-1" || file == "log-2" || file.starts_with("log-past-");
}

bool has_misbehaved(const simnet::DiskStats& disk) {
  return disk.lied_syncs + disk.injected_errors + disk.damaged_reads + disk.rotten_reads != 0;
}

}  // namespace

LogFiles::Records LogFiles::records_in(const Context& context, std::string_view file) {
  const std::string_view content = content_of(context.host, file);
  Records records;
  for (std::uint64_t at = 0; at + kRecordPrefix_bytes <= content.size();) {
    rpc::Reader reader(content.substr(at));
    const std::uint64_t size = reader.fixed("size");
    const std::uint64_t checksum = reader.fixed("checksum");
    const std::string_view body = content.substr(at + kRecordPrefix_bytes, size);
    if (body.size() != size || XXH3_64bits(body.data(), size) != checksum) {
      at = block_from(at + 1);
      continue;
    }
    if (records.empty() || records.back().checksum != checksum) {
      const std::uint64_t previous = reader.fixed("previous");
      records.push_back({replica::decode_head(reader.text("head")),
                         checksum,
                         previous,
                         kRecordPrefix_bytes + size,
                         {}});
      reader.integer("kept");
      records.back().has_entries = reader.integer("entries") != 0;
    }
    records.back().copies.push_back(at);
    at += records.back().bytes;
  }
  return records;
}

void LogFiles::on_tracepoint(const Context& context, const probe::Tracepoint& point) {
  if (const auto* called = point.as<raft::Called>();
      called != nullptr && called->call.verb == raft::Verb::compact) {
    processes_.of(context.host).has_compacted = true;
  }
  if (const auto* listed = point.as<BackupListed>()) {
    judge_backup(context, *listed);
  } else if (const auto* recovery = point.as<replica::RecoveryBegan>()) {
    judge_rebuilt(context, recovery->applied);
  }
  const auto* settled = point.as<replica::Settled>();
  if (settled == nullptr) {
    return;
  }
  Process& own = processes_.of(context.host);
  const replica::Head& head = settled->head;
  constexpr std::uint64_t kRecordsUnread = 50;
  if (!own.head || own.head->mark.index != head.mark.index ||
      own.head->hard_state != head.hard_state ||
      own.head->distrusted_up_to != head.distrusted_up_to ||
      head.sequence == own.head->sequence + kRecordsUnread * own.readings) {
    own.first_own = own.head ? own.first_own : head.sequence + 1;
    own.has_compacted = own.has_compacted && own.head && own.head->mark.index != head.mark.index;
    own.head = head;
    ++own.readings;
    if (!has_misbehaved(context.host.used_disk()->stats()) &&
        !context.outside.disk_may_be_damaged(static_cast<std::int64_t>(settled->options.id))) {
      judge(context, head, own);
    }
  }
  own.has_compacted = false;
}

LogFiles::Records LogFiles::judged_file(const Context& context, const char* file,
                                        const Process& own) {
  Records records = records_in(context, file);
  std::uint64_t end = 0;
  const Record* before = nullptr;
  for (const Record& record : records) {
    require(context,
            !record.head.written_twice ||
                record.copies.back() >= block_from(record.copies.front() + record.bytes),
            "each record has two copies that share no block", file);
    require(context,
            before == nullptr || (record.previous == before->checksum &&
                                  record.head.sequence == before->head.sequence + 1),
            "each record names the one before it", file);
    if (record.head.sequence >= own.first_own) {
      require(context, record.copies == std::vector{end, block_from(end + record.bytes)},
              "records waste no room", file);
    }
    if (before != nullptr && record.head.sequence >= own.first_own && !record.has_entries) {
      replica::Head same = before->head;
      ++same.sequence;
      const bool follows_snapshot =
          same.last_index == same.mark.index;  // whose term is saved again
      require(context, record.head != same || follows_snapshot, "each record changes something",
              file);
    }
    end = record.copies.back() + record.bytes;
    before = &record;
  }
  require(context, end == context.size_of(file), "a file ends with its last record", file);
  return records;
}

void LogFiles::judge(const Context& context, const replica::Head& head, Process& own) {
  Records older = judged_file(context, "log-1", own);
  Records newer = judged_file(context, "log-2", own);
  if (newer.empty() ||
      (!older.empty() && older.back().head.sequence > newer.back().head.sequence)) {
    std::swap(older, newer);
  }
  require(context,
          !newer.empty() && newer.back().head == head && head.written_twice && !head.begins &&
              content_of(context.host, "log-head").find(encode(head)) != std::string_view::npos,
          "the last record and log-head both have the head");
  require(
      context,
      !own.has_compacted || older.empty() ||
          std::ranges::any_of(
              older, [&](const Record& each) { return each.head.last_index > head.mark.index; }),
      "a file whose entries are all compacted is emptied");
  older.insert(older.end(), newer.begin(), newer.end());
  for (const Record& record : older) {
    own.sequences.insert(record.head.sequence);
  }
  constexpr std::uint64_t kEachTimeUpTo =
      8;  // the history grows, so later it is read ever more rarely
  if (!older.empty() && (own.readings <= kEachTimeUpTo || std::has_single_bit(own.readings))) {
    judge_history(context, older.front().head.sequence, own);
  }
}

// A log without a gap and without a snapshot has every entry.
void LogFiles::judge_rebuilt(const Context& context, raft::Index applied) {
  if (!context.outside.folder_had_mishap() || has_misbehaved(context.host.used_disk()->stats())) {
    return;
  }
  std::map<std::uint64_t, replica::Head> heads;
  for (const std::string& file : context.host.used_disk()->files()) {
    for (const Record& record : has_records(file) ? records_in(context, file) : Records()) {
      if (record.head.install || record.head.distrusted_up_to != 0) {
        return;
      }
      heads[record.head.sequence] = record.head;
    }
  }
  const bool is_whole = !heads.empty() && heads.rbegin()->first == heads.size() + 1;  // from 2
  require(
      context,
      !is_whole || context.size_of("log-1") == 0 || applied >= heads.rbegin()->second.mark.index,
      "a lost database is rebuilt from the history");
}

void LogFiles::judge_backup(const Context& context, const BackupListed& listed) {
  if (has_misbehaved(context.host.used_disk()->stats()) || context.outside.folder_had_mishap()) {
    return;
  }
  for (const std::string& file : context.host.used_disk()->files()) {
    if (has_records(file) && context.size_of(file) != 0) {
      require(context,
              std::ranges::count_if(listed.parts,
                                    [&](const store::FilePart& part) {
                                      return part.file.path.ends_with("/" + file) &&
                                             part.bytes == context.size_of(file);
                                    }) == 1,
              "a backup has each file of the log and its history", file);
    }
  }
}

void LogFiles::judge_history(const Context& context, std::uint64_t first_in_log, Process& own) {
  if (*own.sequences.begin() >= first_in_log) {
    return;
  }
  const bool had_power = context.host.used_disk()->stats().power_losses == 0;
  for (const std::string& file : context.host.used_disk()->files()) {
    if (!file.starts_with("log-past-")) {
      continue;
    }
    std::uint64_t last = 0;
    std::uint64_t end = 0;
    for (const Record& record : records_in(context, file)) {
      if (record.copies != std::vector{end} || record.head.sequence <= last) {
        break;
      }
      last = record.head.sequence;
      end += record.bytes;
      own.sequences.erase(last);
    }
    require(context,
            !had_power || (end == context.size_of(file) && std::ranges::count(file, '-') == 2),
            "the history has each record once", file);
  }
  require(context, own.sequences.empty() || *own.sequences.begin() >= first_in_log,
          "the history has the records that the log has dropped");
}

template Checker make_property<LogFiles>(const SharedEvidence&);

}  // namespace properties

#include "faults/descriptions.h"

namespace faults {

std::span<const Description> descriptions() {
  static constexpr Description kAll[]{
      {Kind::crash,
       "the process dies; its kernel resets its connections; data that was written but not synced "
       "stays",
       "OOM killer, bug, deployment",
       "100–4000 ms down; in 1 of 3 an eighth to three eighths of the clients at once, else a "
       "server"},
      {Kind::restart,
       "the process is asked to end (SIGTERM): it takes nothing new, finishes what it has accepted "
       "and exits; it is killed if it still runs after `for_ms`, and starts again then",
       "a rolling update, an operator", "2–12 s; servers"},
      {Kind::power_loss,
       "the machine loses power; each unsynced sector is kept, lost or torn, or with "
       "`\"unsynced\": "
       "\"lost\"` (also of `power_cut`) nothing unsynced is kept; peers hear nothing",
       "power failure, kernel panic, lost VM",
       "100–4000 ms down; a client in 1 of 5, else a durable server in 2 of 3"},
      {Kind::power_cut,
       "the machine loses power during the `value`-th disk call from then, and is back after 1 s; "
       "`for_ms` is how long it stays armed",
       "power failure in the middle of a write or fsync", "1–200 calls, 2–8 s; durable servers"},
      {Kind::power_cut_when,
       "as `power_cut`, counted from when the system next reaches the probe `name` on one of "
       "`hosts`; only the first host that gets there is struck; `for_ms` is how long it waits",
       "power failure at a rare moment, such as the installation of a snapshot",
       "1–512 calls after a moment that the scenario lists (1–2 after a brief one), 10–60 s; "
       "replicas"},
      {Kind::pause,
       "the process is suspended; its kernel still accepts connections and data. A guest then gets "
       "SIGCONT, and EINTR where `signal(7)` says so",
       "stop-the-world garbage collection, live migration, swapping", "200–6000 ms; servers"},
      {Kind::kill_process,
       "one process of a guest whose parent lives gets SIGKILL: number `process`, counted "
       "round in the order of their starts",
       "OOM killer, an operator", "servers of a trial that names this kind"},
      {Kind::pause_process, "one process of a guest gets no processor; it may be the first",
       "swapping, a CPU quota", "200–6000 ms; servers of a trial that names this kind"},
      {Kind::slow_cpu, "every task of the process takes `task_cost_us` longer",
       "a noisy neighbour, throttling, a failing part [G]", "50–5000 µs, 1–15 s; servers"},
      {Kind::disk_loss, "the machine loses power, and its disk is empty when it is back",
       "a dead disk, a VM that is created anew elsewhere",
       "100–4000 ms down; servers without data that must not be lost"},
      {Kind::partition, "no packets arrive over the links", "switch, firewall, routing",
       "500–10 000 ms; servers or clients"},
      {Kind::one_way, "no packets arrive from `hosts` at `peers`; the other direction works",
       "half-broken link, asymmetric routing", "as `partition`"},
      {Kind::bridge,
       "as `partition`, but the hosts in `bridges` still reach everybody and are reached, even if "
       "they are also in `hosts` or `peers`",
       "a partial partition, in which hosts disagree on who is reachable [A]",
       "as `partition`; any server is the bridge"},
      {Kind::region,
       "no packets between the hosts of `regions` and all others; the hosts of `regions` still "
       "reach each other",
       "a data centre or a provider that is cut off", "500–10 000 ms; one region"},
      {Kind::degrade, "packets on the links are late, lost, duplicated or reordered",
       "congestion, bad cable, Wi-Fi", "1–15 s; 0–400 ms, 0–20 %, 0–20 %, 0–30 %"},
      {Kind::clog, "packets on the links are held back and all arrive when the fault ends",
       "a stalled middlebox, a queue that fills and drains", "500–10 000 ms; servers or clients"},
      {Kind::reset, "at once: every connection over the links is reset at both ends",
       "a middlebox that loses its table, an administrator", "servers or clients"},
      {Kind::half_open,
       "at once: `hosts` lose their connections with `peers`; the peers learn of it when they next "
       "send",
       "a restart behind a NAT, RFC 9293, 3.5.1", "servers or clients"},
      {Kind::refuse, "connection attempts over the links are refused",
       "a full backlog, a firewall that rejects", "1–15 s; servers or clients"},
      {Kind::hang,
       "connection attempts over the links get no answer; those that wait long enough succeed "
       "after the fault",
       "a firewall that drops packets, a full SYN queue", "1–15 s; servers or clients"},
      {Kind::short_io, "stream reads and writes transfer only a part of what they could",
       "small buffers, signals; allowed by the API and seldom tested",
       "1–15 s; 1–100 %; servers or clients"},
      {Kind::flip,
       "one bit of a packet is flipped; with `checksum` the receiver notices, and the packet "
       "counts as lost",
       "memory of a switch or a network card; TCP's checksum misses some [S]",
       "1–15 s; 0.1–20 %; servers or clients; unnoticed flips only if messages have their own "
       "checksums"},
      {Kind::slow_link, "each link carries at most `bandwidth_bytes_per_s` in each direction",
       "a saturated or failing link [G]", "1–15 s; 10 kB/s–1 MB/s; servers or clients"},
      {Kind::call_error,
       "`error_permille` in a thousand of the `calls` that `hosts` make lose their answer, or with "
       "`\"loses\": \"request\"` never arrive; the connection is silent for `stall_ms` while such "
       "a fault lasts, and is then reset",
       "a proxy that fails, a route that only one kind of request takes",
       "5–40 s; 10–90 %; a few of the calls that the scenario lists; in 1 of 3 a stall of up to 15 "
       "s"},
      {Kind::dns_fail, "name queries of `hosts` fail, except for names in their cache",
       "a name server that is down", "1–15 s; servers"},
      {Kind::dns_stale, "the resolvers of `hosts` use cached answers beyond their time to live",
       "caches that ignore the time to live", "1–15 s; servers"},
      {Kind::clock_jump, "at once: the wall clock jumps by `value` ms permanently",
       "NTP step, a wrong clock after boot", "± 5000 ms; servers"},
      {Kind::clock_drift, "both clocks run fast or slow; the difference stays when the fault ends",
       "a bad quartz, a TSC that was calibrated wrongly, smeared time", "± 20 %, 1–15 s; servers"},
      {Kind::clock_freeze, "the wall clock stops, and later continues from where it stopped",
       "a hypervisor that stops the guest's time, a stuck time source", "1–15 s; servers"},
      {Kind::disk_slow,
       "disk calls take `times` as long; `stall_permille` in a thousand reads, writes and syncs "
       "take `stall_ms` more",
       "a failing disk, a scrub, a noisy neighbour [G]",
       "2–200 times, in 1 of 2 with stalls of up to 1 s for up to 5 %; 1–15 s"},
      {Kind::disk_error,
       "`error_permille` in a thousand disk calls fail with EIO, or of the `calls` only. "
       "`failed_sync` says what a failed sync leaves [R]: `clean` pages that can be read but are "
       "never written (ext4, XFS), the old content (`reverted`, Btrfs), or `stays_dirty`, the "
       "default, so that the next sync writes them",
       "a cable, a controller, a volume that is unavailable for a while",
       "0.1–30 % for 500–10 000 ms, or 10–90 % of a few calls for four times as long; `clean` in 1 "
       "of 2"},
      {Kind::disk_full,
       "writes that extend a file fail with ENOSPC, or store what fits into its last sector and "
       "return that count",
       "a log that nobody rotates", "500–10 000 ms"},
      {Kind::latent_error, "`sector_ppm` in a million sectors cannot be read (EIO)",
       "medium errors [B]", "0.1–10 %; 1–15 s"},
      {Kind::lying_sync, "fsync reports success and does nothing",
       "a volatile cache in a disk that ignores flushes [Z]", "never"},
      {Kind::bit_rot,
       "`sector_ppm` in a million sectors are read with one bit flipped, always the same bit",
       "decaying media, bad cables and memory [C]", "0.1–10 %; 1–15 s; a minority of the replicas"},
      {Kind::lost_write, "`sector_ppm` in a million synced sectors keep their old content",
       "firmware, a dropped command [C]", "never"},
      {Kind::torn_write,
       "as `lost_write`, but the beginning of the sector is new and the rest is old",
       "a write that a power fault cuts short [Z], here without the loss of power", "never"},
      {Kind::misdirected_write,
       "as `lost_write`, but the new content goes to another sector of the file",
       "firmware, a wrong address [C]", "never"},
      {Kind::isolate_leader,
       "the leader is cut off from the other `hosts`, in both directions, except from the first "
       "`reaches` that follow it in the list; its clients still reach it; the last `company` of "
       "the list are cut off together with it",
       "the same as for `partition`, at the worst moment",
       "50–2000 ms; `reaches` 1–2 in 1 of 2, `company` 1–2 in 1 of 4, else 0"},
      {Kind::deafen_leader,
       "the leader receives nothing from the other `hosts`; they still receive from it",
       "the same as for `one_way`, at the worst moment", "50–2000 ms"},
      {Kind::pause_leader, "its process is suspended",
       "the same as for `pause`, at the worst moment", "50–2000 ms"},
      {Kind::crash_leader, "its process dies", "the same as for `crash`, at the worst moment",
       "50–2000 ms down"},
      {Kind::setting, "the setting `name` of the service has the value `value` for a while",
       "an overloaded or broken third party", "1–15 s; what the scenario lists"},
  };
  return kAll;
}

std::string_view description_sources() {
  return "[A] Alquraan et al., \"An Analysis of Network-Partitioning Failures in Cloud Systems\", "
         "OSDI 2018. [B] Bairavasundaram et al., \"An Analysis of Latent Sector Errors in Disk "
         "Drives\", SIGMETRICS 2007. [C] Bairavasundaram et al., \"An Analysis of Data Corruption "
         "in the Storage Stack\", FAST 2008. [G] Gunawi et al., \"Fail-Slow at Scale\", FAST 2018. "
         "[R] Rebello et al., \"Can Applications Recover from fsync Failures?\", ATC 2020, which "
         "also describes other outcomes. [S] Stone and Partridge, \"When the CRC and TCP Checksum "
         "Disagree\", SIGCOMM 2000. [Z] Zheng et al., \"Understanding the Robustness of SSDs under "
         "Power Fault\", FAST 2013.";
}

}  // namespace faults

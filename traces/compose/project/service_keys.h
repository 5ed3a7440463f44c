// The keys that a Compose file and its services can have.
#pragma once

#include "traces/compose/project/project.h"

namespace compose {

inline const Words kTopKeys{"services", "volumes", "name",    "version", "x-drawproof",
                            "networks", "secrets", "configs", "include"};
inline const Words kServiceKeys{
    "command",     "entrypoint",     "environment", "env_file",    "working_dir", "user",
    "hostname",    "container_name", "restart",     "healthcheck", "depends_on",  "deploy",
    "scale",       "volumes",        "profiles",    "x-drawproof", "init",        "stop_signal",
    "cap_add",     "cap_drop",       "group_add",   "image",       "build",       "networks",
    "tmpfs",       "secrets",        "configs",     "post_start",  "extends",     "links",
    "extra_hosts", "network_mode"};
// They would change what runs.
inline const Words kRefusedKeys{"volumes_from", "provider", "models"};
inline const Words kIgnoredKeys{"pre_stop",
                                "ports",
                                "expose",
                                "external_links",
                                "dns",
                                "dns_opt",
                                "dns_search",
                                "domainname",
                                "mac_address",
                                "labels",
                                "label_file",
                                "annotations",
                                "logging",
                                "tty",
                                "stdin_open",
                                "attach",
                                "stop_grace_period",
                                "platform",
                                "pull_policy",
                                "develop",
                                "privileged",
                                "read_only",
                                "shm_size",
                                "ulimits",
                                "sysctls",
                                "security_opt",
                                "devices",
                                "device_cgroup_rules",
                                "gpus",
                                "runtime",
                                "isolation",
                                "ipc",
                                "pid",
                                "uts",
                                "userns_mode",
                                "cgroup",
                                "cgroup_parent",
                                "cpus",
                                "cpuset",
                                "cpu_count",
                                "cpu_percent",
                                "cpu_shares",
                                "cpu_period",
                                "cpu_quota",
                                "cpu_rt_runtime",
                                "cpu_rt_period",
                                "mem_limit",
                                "mem_reservation",
                                "mem_swappiness",
                                "memswap_limit",
                                "oom_kill_disable",
                                "oom_score_adj",
                                "pids_limit",
                                "blkio_config",
                                "storage_opt",
                                "credential_spec"};

}  // namespace compose

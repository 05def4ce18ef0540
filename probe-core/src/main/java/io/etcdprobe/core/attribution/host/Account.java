package io.etcdprobe.core.attribution.host;

/**
 * The unit for counting resource usage, which is all processes with the same name in one cgroup. A
 * job that starts a new process every few seconds therefore has a single account.
 *
 * @param process the process name as the kernel reports it, or empty if the whole cgroup is counted
 * @param group the cgroup path, or empty if unknown
 */
public record Account(String process, String group) {}

package io.etcdprobe.core.attribution.host;

/**
 * Those whose use is counted together: the processes of one name in one control group. So a job
 * that starts a process each few seconds has one account.
 *
 * @param process the processes' name, as the kernel has it; empty if the whole group is counted
 * @param group path of the control group; empty if unknown
 */
public record Account(String process, String group) {}

package io.etcdprobe.core.look;

/**
 * What one directory, process or client uses.
 *
 * @param name its path, name or address, which any user of the node may have chosen
 * @param pid the process ID; 0 if it is no process
 * @param amount how much it uses, in the unit of its {@link Look}
 */
public record Share(String name, long pid, double amount) {}

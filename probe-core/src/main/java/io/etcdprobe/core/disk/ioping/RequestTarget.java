package io.etcdprobe.core.disk.ioping;

/**
 * The target of the I/O requests.
 *
 * @param path the path as the user gave it
 * @param fileSystem the file system type; {@code block} or {@code character} for a device, and
 *     empty if unknown
 * @param device the mount source of the file system; {@code device} for a device, and empty if
 *     unknown
 * @param deviceBytes the size of the file system or device, in bytes; 0 if unknown
 */
public record RequestTarget(String path, String fileSystem, String device, long deviceBytes) {}

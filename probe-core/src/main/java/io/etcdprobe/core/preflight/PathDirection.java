package io.etcdprobe.core.preflight;

import java.util.List;

/**
 * The measurements for one direction of a link.
 *
 * @param name the sending and receiving members, such as "a to b"
 * @param loss loss, reordering and corruption of the datagrams
 * @param mtu the largest packet that gets through
 * @param request the transfer of a request of etcd's maximum size
 * @param bulk the bulk transfer that measures bandwidth
 */
record PathDirection(String name, OneWay loss, PathMtu mtu, Transfer request, Transfer bulk) {
  static PathDirection up(PathMeasurement path) {
    return new PathDirection(
        path.from() + " to " + path.to(),
        path.udp().up(),
        path.capacity().mtuUp(),
        path.capacity().requestUp(),
        path.capacity().bulkUp());
  }

  static PathDirection down(PathMeasurement path) {
    return new PathDirection(
        path.to() + " to " + path.from(),
        path.udp().down(),
        path.capacity().mtuDown(),
        path.capacity().requestDown(),
        path.capacity().bulkDown());
  }

  static List<PathDirection> of(PathMeasurement path) {
    return List.of(up(path), down(path));
  }
}

package io.etcdprobe.core.preflight;

import java.util.List;

/**
 * One of the two directions of a path.
 *
 * @param name both members, in this order
 * @param loss loss, order and integrity of the datagrams
 * @param mtu the largest packet
 * @param request a request of etcd's largest size
 * @param bulk bulk data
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

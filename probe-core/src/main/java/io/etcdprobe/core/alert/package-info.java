/** Decides what a sidecar asks Prometheus to alert on (decision 0081). */
@NullMarked
package io.etcdprobe.core.alert;

import org.jspecify.annotations.NullMarked;

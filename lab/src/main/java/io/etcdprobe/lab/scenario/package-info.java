/** Defines scenarios, including their files, timelines and expected findings. */
@NullMarked
package io.etcdprobe.lab.scenario;

import org.jspecify.annotations.NullMarked;

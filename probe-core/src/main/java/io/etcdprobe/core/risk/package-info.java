/**
 * Ranks the members by how likely they are to cause the next outage. {@code RiskPolicy} states the
 * rules (decision 0104).
 */
@NullMarked
package io.etcdprobe.core.risk;

import org.jspecify.annotations.NullMarked;

/**
 * Draws random cases and checks etcd-probe's answers against what an independent client recorded.
 * See {@code lab/campaign.md}.
 */
@NullMarked
package io.etcdprobe.lab.campaign;

import org.jspecify.annotations.NullMarked;

/** The words for a ranking of members, which all outputs share. */
@NullMarked
package io.etcdprobe.export.text.risk;

import org.jspecify.annotations.NullMarked;

/** What the kernel's log says about a member, and how that changes the steps. */
@NullMarked
package io.etcdprobe.core.kernel;

import org.jspecify.annotations.NullMarked;

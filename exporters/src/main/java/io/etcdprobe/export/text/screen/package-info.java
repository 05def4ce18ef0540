/** The layout of a live screen: a pinned head, a scrolling body and a bar with the keys. */
@NullMarked
package io.etcdprobe.export.text.screen;

import org.jspecify.annotations.NullMarked;

/**
 * The layout of a live screen, which has a pinned head, a scrolling body and a bar that lists the
 * keyboard shortcuts.
 */
@NullMarked
package io.etcdprobe.export.text.screen;

import org.jspecify.annotations.NullMarked;

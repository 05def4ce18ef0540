/**
 * Provides the view models for the HTML pages. The markup is in the jte templates in {@code
 * src/main/jte}. Pages load no external resources, and their only script is the one that refreshes
 * live pages.
 */
@NullMarked
package io.etcdprobe.export.html;

import org.jspecify.annotations.NullMarked;

/**
 * The engine of the live watch. Readings ({@code window}) are turned into facts ({@code fact}), and
 * rules ({@code rule}) use the facts to detect possible problems. Then {@code judge} suppresses
 * those that are only effects of other problems, and tracks the rest as findings.
 */
@NullMarked
package io.etcdprobe.core.watch;

import org.jspecify.annotations.NullMarked;

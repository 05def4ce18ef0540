/** The live screen of {@code watch}, {@code top} and {@code demo}. Only this package uses JLine. */
@NullMarked
package io.etcdprobe.cli.screen;

import org.jspecify.annotations.NullMarked;

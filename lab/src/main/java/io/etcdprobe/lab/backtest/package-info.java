/** Scores the ranking of {@code risk} against what real members do next. */
@NullMarked
package io.etcdprobe.lab.backtest;

import org.jspecify.annotations.NullMarked;

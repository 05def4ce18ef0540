/** Rules about the database: quota, maintenance and consistency. */
@NullMarked
package io.etcdprobe.core.watch.rule.database;

import org.jspecify.annotations.NullMarked;

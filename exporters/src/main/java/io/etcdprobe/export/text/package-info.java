/** Terminal output. This package has the shared layout code, and each command has a subpackage. */
@NullMarked
package io.etcdprobe.export.text;

import org.jspecify.annotations.NullMarked;

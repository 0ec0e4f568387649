/** Reads JSON and YAML as trees of texts that know their lines. */
@NullMarked
package io.grove.cli.document;

import org.jspecify.annotations.NullMarked;

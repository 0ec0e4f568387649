/** The commands that read, write and watch znodes and subtrees. */
@NullMarked
package io.grove.cli.znode;

import org.jspecify.annotations.NullMarked;

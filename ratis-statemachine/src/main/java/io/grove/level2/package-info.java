/**
 * The forms that feature level 2 has for the facts of level 3. Members write them until the upgrade from 0.3.0 is
 * finished, and read them in old logs and backups forever. Pure; no other package knows these forms.
 */
@NullMarked
package io.grove.level2;

import org.jspecify.annotations.NullMarked;

/** Rules for the whole code base: allowed dependencies, the public surface, and the scripts of CI. */
package io.grove.architecture;

/** Rules for the whole code base: allowed dependencies and file style. */
package io.grove.architecture;

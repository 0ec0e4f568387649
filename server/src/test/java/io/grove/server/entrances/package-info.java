/** Tests every rule of a member at every entrance; the table is in {@code RulesAndEntrancesTest}. */
package io.grove.server.entrances;

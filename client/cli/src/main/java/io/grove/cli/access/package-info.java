/** The commands for users, roles, tenants and certificates, and {@code apply}, which also applies policy files. */
@NullMarked
package io.grove.cli.access;

import org.jspecify.annotations.NullMarked;

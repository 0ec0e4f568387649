/** The calls that {@code grove move} makes at members. */
@NullMarked
package io.grove.deploy.migration.grpc;

import org.jspecify.annotations.NullMarked;

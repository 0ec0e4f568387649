/** The calls that read and purge the past of a member. */
@NullMarked
package io.grove.deploy.past.grpc;

import org.jspecify.annotations.NullMarked;

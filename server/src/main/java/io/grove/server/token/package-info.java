/** The check of JWTs: issuers, their keys, and the tokens that were accepted. */
@NullMarked
package io.grove.server.token;

import org.jspecify.annotations.NullMarked;

/** What requests cost their tenants, the limit on requests a second, and whose a session is. */
@NullMarked
package io.grove.server.tenant;

import org.jspecify.annotations.NullMarked;

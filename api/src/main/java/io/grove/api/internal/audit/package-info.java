/** The rule by which the audit records of several members are merged. This package is no API. */
@NullMarked
package io.grove.api.internal.audit;

import org.jspecify.annotations.NullMarked;

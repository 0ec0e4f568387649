/** What every request passes: credentials, validation, the operator gate and admission. */
@NullMarked
package io.grove.server.pipeline.checks;

import org.jspecify.annotations.NullMarked;

/** Rules for the text of sources and pages, which need no compiled code. */
package io.grove.style;

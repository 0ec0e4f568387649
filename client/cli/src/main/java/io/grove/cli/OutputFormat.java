package io.grove.cli;

/** How commands print their results. */
public enum OutputFormat {
    /** For people. */
    TEXT,
    /** One JSON object per line. */
    JSON,
    /** One YAML document for each of these objects. */
    YAML,
    /** Only the bare value: the data, the path or the number that a script wants. */
    VALUE;

    /** Whether results and errors have named fields, so that remarks for people are left out. */
    public boolean hasFields() {
        return this == JSON || this == YAML;
    }
}

package io.grove.server.entrances;

import com.google.gson.JsonObject;

/** A load report. */
record Top(JsonObject report) {
    /** Requests, of which some are writes. */
    record Count(long requests, long writes) {
        static Count of(JsonObject share) {
            return new Count(number(share, "requests"), number(share, "writes"));
        }

        private static long number(JsonObject share, String field) {
            return share.has(field) ? share.get(field).getAsLong() : 0;
        }

        Count minus(Count earlier) {
            return new Count(requests - earlier.requests, writes - earlier.writes);
        }
    }

    Count all() {
        return Count.of(report.getAsJsonObject("all"));
    }

    /** The count of a name in the list {@code clients}, {@code paths} or {@code operations}. */
    Count count(String list, String name) {
        return Count.of(share(list, name));
    }

    JsonObject share(String list, String name) {
        return Member.list(report, list).stream()
                .filter(share -> share.get("name").getAsString().equals(name))
                .findFirst()
                .orElseGet(JsonObject::new);
    }
}

package io.revtree.benchmarks.comparison;

import io.revtree.benchmarks.Units;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The records of the compared servers and commands, as JSON of about 100 bytes. Each version of a record has another serial number. */
final class JsonUnits {

    static final int COUNT = 10_000;

    private JsonUnits() {}

    /** Returns the record for the request with a number. Consecutive requests get records that lie far apart. */
    static int scattered(long number) {
        return (int) (number * 7_919 % COUNT);
    }

    static String id(int unit) {
        return "u" + (COUNT + unit);
    }

    static String path(int unit) {
        return Units.CONTAINER + "/" + id(unit);
    }

    static String serialNumber(long version) {
        return "SN-" + version + "-X";
    }

    static String unit(int unit, long version) {
        return "{\"id\":\"" + id(unit) + "\",\"serial_number\":\"" + serialNumber(version) + "\",\"address\":\""
                + id(unit) + ".example\",\"site\":\"north\",\"ports\":48}";
    }

    static String fleet(long version) {
        return IntStream.range(0, COUNT)
                .mapToObj(unit -> unit(unit, version))
                .collect(Collectors.joining(",", "{\"units\":[", "]}"));
    }
}

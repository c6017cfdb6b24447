package io.revtree.service.advice;

import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The first places of one finding, and the number of all. Not thread-safe. */
final class Places {
    private static final int SHOWN_MAX = 5;

    private final List<String> first = new ArrayList<>();
    private long count;
    private boolean isSample;

    /** Returns an empty list for a search that sees only some places, and so cannot count the others. */
    static Places ofSample() {
        Places places = new Places();
        places.isSample = true;
        return places;
    }

    static Places of(List<String> all) {
        Places places = new Places();
        all.forEach(places::add);
        return places;
    }

    void add(String place) {
        if (count++ < SHOWN_MAX) {
            first.add(place);
        }
    }

    long count() {
        return count;
    }

    /**
     * Returns one piece of advice for all places; none if there are none.
     *
     * @param text returns the text for the list of the places
     */
    Stream<Advice> advice(AdviceCode code, UnaryOperator<String> text) {
        String more = count > SHOWN_MAX ? " and " + (isSample ? "others" : (count - SHOWN_MAX) + " more") : "";
        return first.stream().limit(1).map(place -> code.at(place, text.apply(String.join(", ", first) + more)));
    }
}

package io.revtree.service.request;

import io.revtree.ConfigException;
import io.revtree.FaultKind;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Thrown when a write has {@link Advice} with a code on which its caller wants it to fail. Nothing was committed. */
public final class AdviceException extends ConfigException {

    private static final long serialVersionUID = 1L;

    private final transient List<Advice> advice;

    /** @param advice the advice that has stopped the write; at least one */
    public AdviceException(List<Advice> advice) {
        super(
                FaultKind.INVALID,
                null,
                "nothing was committed because of " + codes(advice) + ": "
                        + advice.get(0).text());
        this.advice = List.copyOf(advice);
    }

    /** Throws if some advice has one of the codes. */
    public static void throwIfAny(List<Advice> advice, Set<AdviceCode> codes) {
        List<Advice> stopping =
                advice.stream().filter(each -> each.isAnyOf(codes)).toList();
        if (!stopping.isEmpty()) {
            throw new AdviceException(stopping);
        }
    }

    private static String codes(List<Advice> advice) {
        return advice.stream().map(Advice::code).distinct().collect(Collectors.joining(", "));
    }

    /** Returns the codes that have stopped the write, for a message. */
    public String codes() {
        return codes(advice);
    }

    public List<Advice> advice() {
        return advice;
    }
}

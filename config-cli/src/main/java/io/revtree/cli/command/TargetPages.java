package io.revtree.cli.command;

import io.revtree.status.Reconcilers;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import java.util.List;
import java.util.stream.Stream;

/** The targets of a reconciler as one stream, which reads a page when it reaches it. */
public final class TargetPages {

    private TargetPages() {}

    public static Stream<TargetStatus> all(Reconcilers reconcilers, String reconciler, TargetQuery query) {
        return Stream.of(reconciler)
                .flatMap(name -> Stream.iterate(
                        reconcilers.targets(name, query),
                        page -> !page.isEmpty(),
                        page -> page.size() < query.limit()
                                ? List.of()
                                : reconcilers.targets(
                                        name,
                                        query.after(page.get(page.size() - 1).path()))))
                .flatMap(List::stream);
    }
}

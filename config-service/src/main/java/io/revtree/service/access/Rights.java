package io.revtree.service.access;

import io.revtree.Region;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Some grants with their patterns compiled. All callers with the same grants share it. Thread-safe. */
final class Rights {

    private static final int BRANCHES_MAX = 1_000;

    final Region readable;
    final Region revealable;
    final Region approvable;
    final Region proposable;
    final boolean writesAnywhere;

    private final List<Grant> grants;
    private final Patterns patterns;
    private final Map<String, Region> writable = new ConcurrentHashMap<>();

    Rights(List<Grant> grants, Patterns patterns) {
        this.grants = grants;
        this.patterns = patterns;
        this.readable = region(
                grant -> Stream.of(grant.read(), grant.write(), grant.propose()).flatMap(List::stream));
        this.proposable = region(grant -> grant.propose().stream());
        this.revealable = region(grant -> grant.reveal().stream());
        this.approvable = region(grant -> grant.approve().stream());
        this.writesAnywhere = grants.stream()
                .anyMatch(grant -> !grant.write().isEmpty() && !grant.branches().isEmpty());
    }

    Region writable(String branch) {
        if (writable.size() >= BRANCHES_MAX) {
            writable.clear();
        }
        return writable.computeIfAbsent(
                branch, name -> region(grant -> grant.writesOn(name) ? grant.write().stream() : Stream.empty()));
    }

    private Region region(Function<Grant, Stream<String>> part) {
        List<String> all = grants.stream().flatMap(part).distinct().toList();
        return all.contains("/**") ? Region.ALL : patterns.region(all);
    }
}

package io.revtree.service.access;

import io.revtree.ConfigException;
import io.revtree.Region;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One version of a policy, with the rights that were compiled from it so far. Thread-safe. */
final class BoundPolicy {

    /** The most entries of each cache, which begins again when it is full. */
    private static final int CACHED_MAX = 4_096;

    final AccessPolicy policy;

    private final Patterns patterns;
    private final Set<String> namedBranches;
    private final Set<String> branchPatterns;
    final List<Bound> protections;
    final Set<Who> required;
    private final Map<List<Grant>, Rights> byGrants = new ConcurrentHashMap<>();
    private final Map<String, Granted> byCaller = new ConcurrentHashMap<>();
    private final Map<String, List<Permit.Protected>> byBranch = new ConcurrentHashMap<>();

    /** Compiled at the first review that names approvers; a race compiles them twice. */
    private volatile @Nullable List<Permit.Approving> approvers;

    record Bound(Protection protection, Permit.Protected compiled) {}

    /** The grants of one caller, with all rights but {@code drive} compiled. */
    record Granted(List<Grant> grants, Rights rights) {}

    BoundPolicy(AccessPolicy policy, Patterns patterns) {
        this.policy = policy;
        this.patterns = patterns;
        this.protections = policy.protections().stream()
                .map(each -> new Bound(
                        each,
                        new Permit.Protected(
                                compiled(() -> patterns.region(each.paths())),
                                each.approvals(),
                                each.required().stream()
                                        .map(Who::parse)
                                        .distinct()
                                        .toList())))
                .toList();
        this.required = protections.stream()
                .flatMap(each -> each.compiled.required().stream())
                .collect(Collectors.toSet());
        this.branchPatterns = Set.copyOf(policy.branchPatterns());
        this.namedBranches = new HashSet<>(policy.namedBranches());
        protections.forEach(each -> namedBranches.add(each.protection.branch()));
    }

    @SuppressWarnings("ReferenceEquality") // comparing a thousand grants would cost more than a read
    Granted granted(Identity caller) {
        List<Grant> grants = policy.grants(caller);
        Granted last = byCaller.get(caller.name());
        if (last == null || last.grants != grants) {
            Rights rights = bounded(byGrants)
                    .computeIfAbsent(withoutDrive(grants), own -> compiled(() -> new Rights(own, patterns)));
            last = new Granted(grants, rights);
            bounded(byCaller).put(caller.name(), last);
        }
        return last;
    }

    /** The agents of a fleet mostly differ in their targets alone, and then share their other rights. */
    private static List<Grant> withoutDrive(List<Grant> grants) {
        return grants.stream()
                .map(each -> each.drive().isEmpty()
                        ? each
                        : new Grant(
                                each.read(),
                                each.write(),
                                each.reveal(),
                                each.approve(),
                                each.branches(),
                                Map.of(),
                                each.propose(),
                                each.steer(),
                                each.extend()))
                .toList();
    }

    /** Compiles the targets of a caller. That takes microseconds, while a cache would take kilobytes for each agent. */
    Region drivable(List<String> granted) {
        return compiled(() -> patterns.region(granted));
    }

    /** Returns the protections of a branch. */
    List<Permit.Protected> protections(String branch) {
        return bounded(byBranch)
                .computeIfAbsent(
                        branch,
                        name -> protections.stream()
                                .filter(each -> each.protection.holdsOn(name))
                                .map(Bound::compiled)
                                .toList());
    }

    List<Permit.Approving> approvers() {
        List<Permit.Approving> known = approvers;
        if (known == null) {
            known = policy instanceof ListedPolicy listed
                    ? listed.approvers().entrySet().stream()
                            .map(each -> new Permit.Approving(
                                    compiled(() -> patterns.region(each.getKey())), each.getValue()))
                            .toList()
                    : List.of();
            approvers = known;
        }
        return known;
    }

    boolean matches(String branch) {
        return branchPatterns.stream()
                .anyMatch(pattern -> !pattern.replace("*", "").isEmpty() && BranchNames.matches(pattern, branch));
    }

    boolean names(String branch) {
        return namedBranches.contains(branch);
    }

    private static <K, V> Map<K, V> bounded(Map<K, V> cache) {
        if (cache.size() >= CACHED_MAX) {
            cache.clear();
        }
        return cache;
    }

    /** A wrong pattern is a fault of the application, not of the request. */
    private static <T> T compiled(Supplier<T> compilation) {
        try {
            return compilation.get();
        } catch (ConfigException e) {
            throw new IllegalStateException("the access policy has a wrong pattern: " + e.getMessage(), e);
        }
    }
}

package io.revtree.server;

import static io.revtree.server.EstateTree.segments;

import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Protection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A random policy for one caller, and the test's own, naive account of what it allows. */
record RandomRules(List<Grant> ofCaller, List<Protection> protections) implements AccessPolicy {

    static final String CALLER = "ann";

    /** A caller who may write and approve everything. */
    static final String COLLEAGUE = "bob";

    static final String ADMIN = "root";

    private static final List<String> ALL = List.of("/**");
    private static final List<Grant> OF_COLLEAGUE = List.of(new Grant(ALL, ALL, ALL, ALL, Grant.ALL_BRANCHES));

    static RandomRules of(Random random) {
        List<Grant> grants = new ArrayList<>();
        List<String> first = patterns(random, 1, 2);
        grants.add(new Grant(
                random.nextInt(8) == 0 ? ALL : patterns(random, 0, 2),
                first,
                random.nextBoolean() ? first : patterns(random, 0, 2),
                random.nextBoolean() ? ALL : patterns(random, 0, 2),
                pick(random, List.of(List.of("*"), List.of("main", "team/*")))));
        for (int more = random.nextInt(3); more > 0; more--) {
            grants.add(new Grant(
                    patterns(random, 0, 1),
                    patterns(random, 0, 2),
                    patterns(random, 0, 1),
                    List.of(),
                    pick(random, List.of(List.of("main"), List.of("team/*"), List.of("other", "*/x")))));
        }
        List<Protection> protections = new ArrayList<>();
        for (int more = random.nextInt(3); more > 0; more--) {
            List<String> paths = random.nextInt(4) == 0 ? first.subList(0, 1) : patterns(random, 1, 2);
            List<String> required = more == 2 ? List.of("token:" + CALLER) : List.of();
            protections.add(new Protection(pick(random, List.of("main", "main", "team/*")), paths, 1, required));
        }
        Random own = new Random(grants.toString().hashCode());
        List<String> driven = Stream.generate(() -> pattern(own, pick(own, DriveCheck.SWITCHES)))
                .limit(2)
                .toList();
        grants.add(new Grant(
                List.of(), List.of(), List.of(), List.of(), Grant.ALL_BRANCHES, Map.of("pull", driven, "push", ALL)));
        grants.add(ofTeam(patterns(own, 0, 1), own.nextBoolean(), own.nextBoolean()));
        return new RandomRules(grants, protections);
    }

    /** Returns a grant of the rights to propose, to steer the reconciler "push" and to extend. */
    static Grant ofTeam(List<String> propose, boolean steers, boolean extend) {
        List<String> none = List.of();
        return new Grant(
                none, none, none, none, Grant.ALL_BRANCHES, Map.of(), propose, steers ? List.of("push") : none, extend);
    }

    static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<String> patterns(Random random, int min, int max) {
        return Stream.generate(() -> pattern(random, pick(random, EstateTree.UNMARKED)))
                .limit(random.nextInt(min, max + 1))
                .toList();
    }

    /** Returns a pattern that matches a node, or one above it. */
    static String pattern(Random random, String node) {
        List<String> ancestors = EstateTree.ancestors(node);
        boolean goesUp = ancestors.size() > 1 && random.nextBoolean();
        List<String> parts =
                new ArrayList<>(segments(goesUp ? ancestors.get(random.nextInt(ancestors.size() - 1)) : node));
        for (int key = 1; key < parts.size(); key += 2) {
            if (parts.get(key - 1).equals("steps") || random.nextInt(3) == 0) {
                parts.set(key, "*");
            }
        }
        if (parts.size() > 2 && random.nextInt(4) == 0) {
            int from = random.nextInt(parts.size() - 1);
            parts.subList(from, random.nextInt(from, parts.size() - 1)).clear();
            parts.add(from, "**");
        }
        if (!parts.isEmpty() && random.nextInt(3) > 0) {
            parts.add("**");
        }
        return "/" + String.join("/", parts);
    }

    @Override
    public List<Grant> grants(Identity caller) {
        return caller.name().equals(CALLER) ? ofCaller : OF_COLLEAGUE;
    }

    @Override
    public Set<String> namedBranches() {
        return ofCaller.stream()
                .flatMap(grant -> grant.branches().stream())
                .filter(name -> !name.contains("*"))
                .collect(Collectors.toSet());
    }

    boolean mayRead(String node) {
        return ofCaller.stream()
                .anyMatch(grant ->
                        matches(grant.read(), node) || matches(grant.write(), node) || matches(grant.propose(), node));
    }

    boolean mayPropose(String branch, String node) {
        return mayWrite(branch, node) || ofCaller.stream().anyMatch(grant -> matches(grant.propose(), node));
    }

    boolean mayExtend() {
        return ofCaller.stream().anyMatch(Grant::extend);
    }

    boolean maySteer(String reconciler) {
        return ofCaller.stream().anyMatch(grant -> grant.steer().contains(reconciler));
    }

    /** Returns whether a node is readable with all that can be below it. */
    boolean mayReadAllOf(String node) {
        return mayRead(node)
                && EstateTree.NODES.stream().allMatch(each -> !EstateTree.isWithin(each, node) || mayRead(each));
    }

    boolean mayReveal(String node) {
        return mayRead(node) && ofCaller.stream().anyMatch(grant -> matches(grant.reveal(), node));
    }

    boolean mayDrive(String reconciler, String node) {
        return ofCaller.stream().anyMatch(grant -> matches(grant.drive().getOrDefault(reconciler, List.of()), node));
    }

    boolean mayApprove(String node) {
        return ofCaller.stream().anyMatch(grant -> matches(grant.approve(), node));
    }

    boolean mayWrite(String branch, String node) {
        return writingOn(branch).anyMatch(grant -> matches(grant.write(), node));
    }

    boolean mayCreateOrDelete(String branch) {
        return writingOn(branch).findAny().isPresent()
                && !branch.equals("main")
                && !namedBranches().contains(branch);
    }

    boolean isProtected(String branch, String node) {
        return protections.stream().anyMatch(each -> covers(each.branch(), branch) && matches(each.paths(), node));
    }

    /** Returns whether a node has the approvals that it needs. Only the caller is ever required, and the others may approve everything. */
    boolean isApproved(String branch, String node, List<String> approvers) {
        boolean byCaller = approvers.contains(CALLER) && mayApprove(node);
        boolean isCounted = approvers.stream().anyMatch(name -> !name.equals(CALLER))
                || (byCaller
                        && protections.stream().allMatch(each -> each.required().isEmpty()));
        return protections.stream()
                .filter(each -> covers(each.branch(), branch) && matches(each.paths(), node))
                .allMatch(each -> isCounted && (byCaller || each.required().isEmpty()));
    }

    private Stream<Grant> writingOn(String branch) {
        return ofCaller.stream()
                .filter(grant ->
                        !grant.write().isEmpty() && grant.branches().stream().anyMatch(name -> covers(name, branch)));
    }

    private static boolean covers(String name, String branch) {
        return branch.matches(name.replace("*", ".*"));
    }

    private static boolean matches(List<String> patterns, String node) {
        return patterns.stream().anyMatch(pattern -> matches(segments(pattern), segments(node)));
    }

    private static boolean matches(List<String> pattern, List<String> path) {
        if (pattern.isEmpty()) {
            return path.isEmpty();
        }
        String first = pattern.get(0);
        if (first.equals("**")) {
            return matches(rest(pattern), path) || (!path.isEmpty() && matches(pattern, rest(path)));
        }
        return !path.isEmpty()
                && (first.equals("*") || first.equals(path.get(0)))
                && matches(rest(pattern), rest(path));
    }

    private static List<String> rest(List<String> segments) {
        return segments.subList(1, segments.size());
    }
}

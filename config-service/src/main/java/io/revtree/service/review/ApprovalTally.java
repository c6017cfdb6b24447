package io.revtree.service.review;

import io.revtree.ConfigPath;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.ChangedPlace;
import io.revtree.internal.bridge.CommitGuard.Change;
import io.revtree.service.Review.WaitingPaths;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Permit;
import io.revtree.service.access.Who;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The approvals that each changed protected path still lacks. An approval counts at the paths that its approver may approve. Immutable. */
final class ApprovalTally {
    private static final int GROUPS_MAX = 100;
    private static final int PATHS_MAX = 5;
    private static final int NAMES_MAX = 10;

    /** The most pairs of a path and a rule or caller that are compared. Further paths are listed without their approvers. */
    private static final int LOOKUPS_MAX = 2_000_000;

    /** The number of approvals that a path lacks, and its required approvers who have not approved. */
    private record Lack(ChangedPlace place, int approvals, List<Who> required) {
        /** Returns the lack of a path that two protections cover. */
        Lack and(Lack other) {
            return new Lack(
                    place,
                    Math.max(approvals, other.approvals),
                    Stream.concat(required.stream(), other.required.stream())
                            .distinct()
                            .toList());
        }

        /** The approval of a required person also counts as one of the others. */
        int total() {
            int tokens =
                    (int) required.stream().filter(Who.Token.class::isInstance).count();
            return tokens + Math.max(approvals, required.size() - tokens);
        }
    }

    /** All that the paths of one group have in common. */
    private record Awaited(int approvals, List<String> approvers, List<Who> required) {}

    /** An entry of the policy, with the rights that it has by itself. */
    private record Candidate(String label, Permit rights) {}

    private final Permit caller;
    private final List<Permit> approvers;
    private final Map<ConfigPath, Lack> lacks = new LinkedHashMap<>();

    /**
     * Counts the approvals.
     *
     * @param touched the protections that the change touches
     * @param approvers those whose approvals are valid
     */
    ApprovalTally(Permit caller, Change change, List<Permit.Protected> touched, List<Permit> approvers) {
        this.caller = caller;
        this.approvers = approvers;
        for (Permit.Protected protection : touched) {
            for (ChangedPlace place : Bridge.CORE.places(change, protection.region())) {
                Lack lack = lackAt(place, protection);
                if (lack.total() > 0) {
                    lacks.merge(place.path(), lack, Lack::and);
                }
            }
        }
    }

    private Lack lackAt(ChangedPlace place, Permit.Protected protection) {
        int approvals = protection.approvals();
        List<Who> required = new ArrayList<>(protection.required());
        for (Permit each : approvers) {
            if (Approvers.counts(each, place)) {
                Identity approver = each.caller();
                required.removeIf(who -> who.matches(approver));
                approvals -= Approvers.isCheck(each) ? 0 : 1;
            }
        }
        return new Lack(place, Math.max(0, approvals), required);
    }

    private boolean isRequiredToken(Who who) {
        return who instanceof Who.Token && caller.required().contains(who);
    }

    /** Returns the greatest number of approvals that one path lacks. */
    int missing() {
        return lacks.values().stream().mapToInt(Lack::total).max().orElse(0);
    }

    /**
     * Returns the waiting paths as the caller may know them.
     *
     * @param readsChange whether the caller reads all changed nodes; otherwise an heir with a hidden layer would tell of a change there
     * @param isAuthor tests whether an entry of the policy names the proposer or an author
     * @param findsProposal tests whether somebody sees the proposal
     */
    List<WaitingPaths> waiting(boolean readsChange, Predicate<Who> isAuthor, Predicate<Permit> findsProposal) {
        Map<Awaited, List<ConfigPath>> groups = new LinkedHashMap<>();
        Map<BitSet, List<Candidate>> byRules = new HashMap<>();
        long lookups = 0;
        int hidden = 0;
        for (Lack lack : lacks.values()) {
            boolean isShown = (readsChange || lack.place.isOwn())
                    ? lack.place.isIn(caller.readable())
                    : lack.place.isReadableIn(caller.readable());
            if (!isShown) {
                hidden = Math.max(hidden, lack.total());
                continue;
            }
            lookups += caller.approvers().size();
            List<Candidate> candidates = lack.approvals == 0 || lookups > LOOKUPS_MAX
                    ? List.of()
                    : byRules.computeIfAbsent(rulesAt(lack.place), rules -> candidates(rules, isAuthor, findsProposal));
            lookups += candidates.size();
            List<String> names = candidates.stream()
                    .filter(each -> Approvers.counts(each.rights, lack.place))
                    .map(Candidate::label)
                    .distinct()
                    .limit(NAMES_MAX)
                    .toList();
            groups.computeIfAbsent(new Awaited(lack.approvals, names, lack.required), _ -> new ArrayList<>())
                    .add(lack.place.path());
        }
        return Stream.concat(
                        groups.entrySet().stream()
                                .limit(GROUPS_MAX)
                                .map(group -> shown(group.getKey(), group.getValue(), isAuthor)),
                        hidden == 0
                                ? Stream.of()
                                : Stream.of(new WaitingPaths(List.of(), 0, hidden, List.of(), List.of(), null)))
                .toList();
    }

    private BitSet rulesAt(ChangedPlace place) {
        List<Permit.Approving> all = caller.approvers();
        BitSet rules = new BitSet();
        for (int i = 0; i < all.size(); i++) {
            rules.set(i, place.isIn(all.get(i).region()));
        }
        return rules;
    }

    /** Returns the callers of some rules who can log in and whose approval would be a further one, by their labels. */
    private List<Candidate> candidates(BitSet rules, Predicate<Who> isAuthor, Predicate<Permit> findsProposal) {
        return rules.stream()
                .mapToObj(caller.approvers()::get)
                .flatMap(rule -> rule.callers().stream())
                .filter(who -> !isRequiredToken(who) && !isAuthor.test(who))
                .filter(who -> approvers.stream()
                        .noneMatch(each -> each.caller().name().equals(who.author())))
                .distinct()
                .sorted(Comparator.comparing(Who::label))
                .flatMap(who -> Stream.ofNullable(caller.of(who.identity()))
                        .filter(findsProposal)
                        .map(rights -> new Candidate(who.label(), rights)))
                .toList();
    }

    private static WaitingPaths shown(Awaited awaited, List<ConfigPath> paths, Predicate<Who> isAuthor) {
        return new WaitingPaths(
                paths.stream().limit(PATHS_MAX).map(ConfigPath::toString).toList(),
                paths.size(),
                awaited.approvals,
                awaited.approvers,
                awaited.required.stream().map(Who::label).toList(),
                awaited.required.stream()
                        .filter(isAuthor)
                        .findFirst()
                        .map(who ->
                                who.label() + " cannot approve its own change; somebody else must make and propose it")
                        .orElse(null));
    }
}

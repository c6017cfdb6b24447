package io.revtree.cli.admin.access;

import io.revtree.Region.Extent;
import io.revtree.server.policy.AccessRules;
import io.revtree.server.policy.AccessRules.Protect;
import io.revtree.server.policy.AccessRules.Rule;
import io.revtree.service.access.Access;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Allowed;
import io.revtree.service.access.Audit;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Identity.Ceiling;
import io.revtree.service.access.Patterns;
import io.revtree.service.access.Permit;
import io.revtree.service.access.Protection;
import io.revtree.service.text.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rights of one caller at one place, with their reasons. Each answer is that of the server's own {@link Access}. The rules behind it
 * are found by asking that again with one rule at a time.
 */
final class Decision {

    private static final Identity WRITER = new Identity("", Ceiling.WRITE);

    private final Patterns patterns;
    private final AccessRules file;
    private final Identity caller;
    private final String branch;
    private final String path;
    private final Allowed allowed;

    /** The rules for the caller, each with the rights that it alone would give on any branch. */
    private final Map<Rule, Allowed> byRule = new LinkedHashMap<>();

    Decision(Patterns patterns, AccessRules file, Identity caller, String branch, String path) {
        this.patterns = patterns;
        this.file = file;
        this.caller = caller;
        this.branch = branch;
        this.path = path;
        this.allowed = ask(file, caller);
        for (Rule rule : file.rules()) {
            if (rule.matches(caller)) {
                Grant own = rule.grantFor(caller);
                Grant anywhere = new Grant(
                        own.read(),
                        own.write(),
                        own.reveal(),
                        own.approve(),
                        Grant.ALL_BRANCHES,
                        Map.of(),
                        own.propose(),
                        List.of(),
                        false);
                byRule.put(rule, ask(anybody -> List.of(anywhere), WRITER));
            }
        }
    }

    private Allowed ask(AccessPolicy policy, Identity who) {
        return permit(policy, who).allowed(branch, path);
    }

    private Permit permit(AccessPolicy policy, Identity who) {
        return Access.trying(policy, patterns).permit(who, Audit.NONE);
    }

    private Extent drivable(AccessPolicy policy, String reconciler) {
        return permit(policy, caller)
                .drivable(reconciler)
                .extent(patterns.root().head(), path);
    }

    private Stream<String> reconcilers() {
        return byRule.keySet().stream()
                .flatMap(rule -> rule.grant().drive().keySet().stream())
                .distinct()
                .sorted();
    }

    /** Returns whether the caller may drive the place for any reconciler. */
    private boolean drives() {
        return caller.ceiling() == Ceiling.ADMIN
                || reconcilers().anyMatch(name -> drivable(file, name).hasPlace());
    }

    /** Returns the answer for {@code drive} and its reason, for each reconciler that has one. */
    List<String> explainDrive() {
        if (caller.ceiling() == Ceiling.ADMIN) {
            return List.of("yes: admins need no rule");
        }
        List<String> answers = new ArrayList<>();
        for (String name : reconcilers().toList()) {
            List<Integer> lines = byRule.keySet().stream()
                    .filter(rule -> drivable(who -> List.of(rule.grantFor(who)), name) != Extent.NONE)
                    .map(Rule::line)
                    .toList();
            if (!lines.isEmpty()) {
                Extent extent = drivable(file, name);
                // The call of a target includes the nodes below it.
                answers.add((extent.hasPlace() ? "yes" : words(extent)) + ": for " + name + " by " + named(lines));
            }
        }
        return answers.isEmpty() ? List.of("no: no rule grants it") : answers;
    }

    private boolean mayExtend() {
        return permit(file, caller).mayExtend();
    }

    /** Returns whether the caller may steer any reconciler. */
    private boolean maySteer() {
        Permit permit = permit(file, caller);
        return permit.isAdmin() || permit.steered().stream().anyMatch(permit::maySteer);
    }

    /** Returns the answer for {@code extend}, which holds at every path, and its reason. */
    String explainExtend() {
        return explain(mayExtend(), "", Grant::extend);
    }

    /** Returns the answer for {@code steer}, which holds at every path, and its reason, for each reconciler that has one. */
    List<String> explainSteer() {
        Permit permit = permit(file, caller);
        return permit.steered().isEmpty()
                ? List.of(explain(permit.isAdmin(), "", grant -> false))
                : permit.steered().stream()
                        .sorted()
                        .map(name -> explain(
                                permit.maySteer(name),
                                name,
                                grant -> grant.steer().contains(name)))
                        .toList();
    }

    private String explain(boolean isAllowed, String reconciler, Predicate<Grant> grants) {
        List<Integer> lines = byRule.keySet().stream()
                .filter(rule -> grants.test(rule.grant()))
                .map(Rule::line)
                .toList();
        if (lines.isEmpty() || caller.ceiling() == Ceiling.ADMIN) {
            return isAllowed ? "yes: admins need no rule" : "no: no rule grants it";
        } else if (isAllowed) {
            return "yes: " + (reconciler.isEmpty() ? "" : "for " + reconciler + " by ") + named(lines);
        }
        return "no: the role is read, in spite of " + named(lines) + (reconciler.isEmpty() ? "" : " for " + reconciler);
    }

    /** Returns whether the caller has a right at the place, given its key in an access file. */
    boolean has(String key) {
        return switch (key) {
            case "extend" -> mayExtend();
            case "steer" -> maySteer();
            case "drive" -> drives();
            default -> has(Right.valueOf(key.toUpperCase(Locale.ROOT)));
        };
    }

    /** Returns whether the caller has a right on the own fields of the node, or on everything in the container. */
    private boolean has(Right right) {
        return right.usable(allowed).hasPlace();
    }

    /** Returns the answer for a right, and its reason. */
    String explain(Right right) {
        Extent extent = right.usable(allowed);
        if (caller.ceiling() == Ceiling.ADMIN) {
            return words(extent) + ": admins need no rule";
        }
        List<Integer> matching = lines(right, rule -> true);
        List<Integer> holding = lines(right, rule -> holdsOnBranch(right, rule));
        if (extent != Extent.NONE) {
            return words(extent) + ": " + named(holding);
        }
        if (matching.isEmpty()) {
            return "no: no rule grants it";
        }
        if (holding.isEmpty()) {
            return "no: branch " + branch + " is not among the branches of " + named(matching);
        }
        return "no: " + (right.granted(allowed) == Extent.NONE ? "the role is read" : "the caller may not read it")
                + ", in spite of " + named(holding);
    }

    /** The branches of a rule limit its right to write, and so the right to propose that comes with that. */
    private boolean holdsOnBranch(Right right, Rule rule) {
        return switch (right) {
            case WRITE -> rule.grant().writesOn(branch);
            case PROPOSE ->
                ask(anybody -> List.of(rule.grantFor(caller)), WRITER).propose() != Extent.NONE;
            default -> true;
        };
    }

    private List<Integer> lines(Right right, Predicate<Rule> holds) {
        return byRule.entrySet().stream()
                .filter(each -> right.granted(each.getValue()) != Extent.NONE && holds.test(each.getKey()))
                .map(each -> each.getKey().line())
                .toList();
    }

    /** Returns whether a change of the place needs a proposal, and why. */
    String explainProtection() {
        if (allowed.protect() == Extent.NONE) {
            return "no";
        }
        return words(allowed.protect()) + ": "
                + file.protects().stream()
                        .filter(each -> ask(alone(each), WRITER).protect() != Extent.NONE)
                        .map(each -> Text.count(each.protection().approvals(), "approval", "approvals")
                                + each.protection().required().stream()
                                        .map(who -> " and " + who)
                                        .collect(Collectors.joining())
                                + " by line " + each.line())
                        .collect(Collectors.joining(", "));
    }

    private static AccessPolicy alone(Protect protect) {
        return new AccessPolicy() {
            @Override
            public List<Grant> grants(Identity caller) {
                return List.of();
            }

            @Override
            public List<Protection> protections() {
                return List.of(protect.protection());
            }
        };
    }

    private static String words(Extent extent) {
        return switch (extent) {
            case NONE -> "no";
            case BELOW -> "only some nodes below it";
            case NODE -> "yes, but not all nodes below it";
            case ALL -> "yes";
        };
    }

    /** Returns the words for some lines of the file. */
    static String named(List<Integer> lines) {
        return (lines.size() == 1 ? "line " : "lines ")
                + lines.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}

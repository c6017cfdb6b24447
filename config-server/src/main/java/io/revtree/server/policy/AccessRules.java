package io.revtree.server.policy;

import io.revtree.server.Issuer;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.ListedPolicy;
import io.revtree.service.access.Protection;
import io.revtree.service.access.Who;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One good version of an access file. The rules are searched once for a caller; later requests cost one look-up. Thread-safe. */
public final class AccessRules implements ListedPolicy {

    /** The most entries of each cache, which begins again when it is full. */
    private static final int CACHED_MAX = 4_096;

    /** The issuer from which every repository on GitHub gets tokens, for any audience. */
    private static final String GITHUB = "https://token.actions.githubusercontent.com";

    /** The claims of that issuer that no other owner can get. Names can pass to another owner. */
    private static final Set<String> OWNER_CLAIMS = Set.of("repository_id", "repository_owner_id", "enterprise_id");

    private final List<Issuer> issuers;
    private final List<Rule> rules;
    private final List<Protect> protects;
    private final Map<Identity, List<Grant>> byCaller = new ConcurrentHashMap<>();

    /** A renewed token is another identity, since its claims differ, but gets the same list. */
    private final Map<BitSet, List<Grant>> byMatches = new ConcurrentHashMap<>();

    /**
     * An entry of {@code rules}, with the line on which it begins.
     *
     * @param template null unless the rule has a placeholder
     */
    public record Rule(
            int line, List<Who> who, Grant grant, @Nullable RuleTemplate template) {

        /** Returns whether the rule holds for a caller. */
        public boolean matches(Identity caller) {
            return who.stream()
                    .anyMatch(
                            each -> template == null ? each.matches(caller) : RuleTemplate.match(each, caller) != null);
        }

        /** Returns the rights of a caller for whom the rule holds. */
        public Grant grantFor(Identity caller) {
            if (template == null) {
                return grant;
            }
            List<String> names = who.stream()
                    .map(each -> RuleTemplate.match(each, caller))
                    .filter(Objects::nonNull)
                    .toList();
            return template.fill(grant, names);
        }
    }

    /** An entry of {@code protect}, with the line on which it begins. */
    public record Protect(int line, Protection protection) {}

    AccessRules(List<Issuer> issuers, List<Rule> rules, List<Protect> protects) {
        this.issuers = List.copyOf(issuers);
        this.rules = List.copyOf(rules);
        this.protects = List.copyOf(protects);
    }

    public List<Issuer> issuers() {
        return issuers;
    }

    public List<Rule> rules() {
        return rules;
    }

    public List<Protect> protects() {
        return protects;
    }

    /** Returns a sentence for each rule that strangers may be able to match. */
    public List<String> warnings() {
        List<String> github = issuers.stream()
                .filter(issuer -> issuer.url().toString().equals(GITHUB))
                .map(Issuer::name)
                .toList();
        return rules.stream()
                .filter(rule -> rule.who.stream().anyMatch(who -> isOfAnyOwner(who, github)))
                .map(rule -> "the rule in line " + rule.line
                        + " can match a stranger's repository on GitHub; match the claim repository_id")
                .toList();
    }

    private static boolean isOfAnyOwner(Who who, List<String> github) {
        String issuer = who.issuer();
        return issuer != null
                && github.contains(issuer)
                && !(who instanceof Who.Claims entry
                        && entry.claims().keySet().stream().anyMatch(OWNER_CLAIMS::contains));
    }

    @Override
    public List<Grant> grants(Identity caller) {
        List<Grant> known = byCaller.get(caller);
        return known != null ? known : bounded(byCaller).computeIfAbsent(caller, this::search);
    }

    private List<Grant> search(Identity caller) {
        BitSet matches = new BitSet();
        for (int i = 0; i < rules.size(); i++) {
            matches.set(i, rules.get(i).matches(caller));
        }
        if (matches.stream().anyMatch(i -> rules.get(i).template != null)) {
            return matches.stream().mapToObj(i -> rules.get(i).grantFor(caller)).toList();
        }
        return bounded(byMatches)
                .computeIfAbsent(
                        matches,
                        own -> own.stream().mapToObj(i -> rules.get(i).grant).toList());
    }

    private static <K> Map<K, List<Grant>> bounded(Map<K, List<Grant>> cache) {
        if (cache.size() >= CACHED_MAX) {
            cache.clear();
        }
        return cache;
    }

    @Override
    public List<Protection> protections() {
        return protects.stream().map(Protect::protection).toList();
    }

    @Override
    public Set<String> namedBranches() {
        return branchPatterns().stream().filter(name -> !name.contains("*")).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Set<String> branchPatterns() {
        return rules.stream().flatMap(rule -> rule.grant.branches().stream()).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Map<List<String>, List<Who>> approvers() {
        return rules.stream()
                .filter(rule -> rule.template == null && !rule.grant.approve().isEmpty())
                .collect(Collectors.groupingBy(
                        rule -> rule.grant.approve(),
                        Collectors.flatMapping(rule -> rule.who.stream(), Collectors.toList())));
    }
}

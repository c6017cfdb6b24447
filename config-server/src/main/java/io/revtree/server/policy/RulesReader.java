package io.revtree.server.policy;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.Misspelling;
import io.revtree.server.BrokenAccessFileException;
import io.revtree.server.policy.AccessRules.Protect;
import io.revtree.server.policy.AccessRules.Rule;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Patterns;
import io.revtree.service.access.Protection;
import io.revtree.service.access.Who;
import io.revtree.service.yaml.YamlText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reader for the text of an access file. It finds all mistakes in one pass, unless the text is not YAML. */
public final class RulesReader {

    /** The keys of a rule that grant something. */
    public static final List<String> RIGHTS =
            List.of("read", "write", "propose", "reveal", "approve", "extend", "steer", "drive");

    private static final String RULE = "{who: [\"token:anna\"], read: [\"/**\"]}";
    private static final String PROTECTION = "{branch: main, paths: [\"/**\"], approvals: 1}";
    private static final String CLAIMS = "{issuer: github, claims: {repository_id: \"123\"}}";
    private static final List<String> RULE_KEYS = Stream.of(List.of("who"), RIGHTS, List.of("branches"))
            .flatMap(List::stream)
            .toList();
    private static final String DRIVE = "{web: [\"/hosts/{name}\"]}";
    private static final Pattern RECONCILER = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");
    private static final Pattern APPROVALS = Pattern.compile("[1-9]?[0-9]");

    private final @Nullable Patterns patterns;
    private final IssuerReader issuers;
    private final List<Rule> rules = new ArrayList<>();
    private final List<Protect> protects = new ArrayList<>();

    /** The patterns that are known to be right. Many rules share some. */
    private final Set<String> granted = new HashSet<>();

    private RulesReader(Path file, @Nullable Patterns patterns) {
        this.patterns = patterns;
        this.issuers = new IssuerReader(file);
    }

    /**
     * Reads the rules of a file.
     *
     * @param text the content, from {@link AccessText}
     * @param patterns checks the patterns against a schema; null to check only their syntax
     */
    public static AccessRules read(Path file, String text, @Nullable Patterns patterns)
            throws BrokenAccessFileException {
        Problems problems = new Problems(file);
        RulesReader reader = new RulesReader(file, patterns);
        try {
            YamlText yaml = new YamlText(text, "write rules: [] to let only admins in", "remove the line with ---");
            reader.read(new Value("the file", yaml.parse(), yaml.positions(), problems));
        } catch (InvalidJsonException e) {
            problems.add(e.line(), e.problem());
        }
        if (problems.reports() > 0) {
            throw problems.exception();
        }
        return new AccessRules(reader.issuers.issuers, reader.rules, reader.protects);
    }

    private void read(Value file) {
        Map<String, Value> keys =
                file.members("rules: [" + RULE + "]", List.of(), List.of("issuers", "rules", "protect"));
        if (keys == null) {
            return;
        }
        if (keys.containsKey("issuers")) {
            issuers.read(keys.get("issuers"));
        }
        if (keys.containsKey("rules")) {
            keys.get("rules").list("a rule").forEach(this::readRule);
        }
        if (keys.containsKey("protect")) {
            keys.get("protect").list("a protection").forEach(this::readProtection);
        }
    }

    private void readRule(Value rule) {
        int before = rule.problems().reports();
        Map<String, Value> keys = rule.members(RULE, List.of("who"), RULE_KEYS);
        if (keys == null) {
            return;
        }
        Value drive = keys.get("drive");
        Map<String, Predicate<String>> templates = new HashMap<>();
        // Without drive, braces are ordinary characters of names and keys.
        UnaryOperator<String> check = drive == null ? this::checked : pattern -> checked(pattern, templates);
        Value who = keys.get("who");
        List<Value> entries = who == null ? List.of() : who.atLeastOne("name a caller, or remove the rule");
        Value branches = keys.get("branches");
        Grant grant = new Grant(
                granted(keys.get("read"), check),
                granted(keys.get("write"), check),
                granted(keys.get("reveal"), check),
                granted(keys.get("approve"), check),
                branches == null
                        ? Grant.ALL_BRANCHES
                        : Value.each(branches.atLeastOne("name a branch, or remove it for all"), RulesReader::branch),
                drive == null ? Map.of() : drive(drive, check),
                granted(keys.get("propose"), check),
                granted(keys.get("steer"), RulesReader::reconciler),
                Boolean.TRUE.equals(Value.optional(keys.get("extend"), RulesReader::extend)));
        boolean isTemplate =
                drive != null && (!templates.isEmpty() || entries.stream().anyMatch(RulesReader::hasBrace));
        List<Who> callers = entries.stream()
                .map(entry -> isTemplate ? whoWithName(entry) : who(entry))
                .filter(Objects::nonNull)
                .toList();
        if (drive != null && branches != null && grant.branches().stream().anyMatch(RuleTemplate::hasBrace)) {
            branches.refuse("{name} stands only for a key in a pattern; name the branches without braces");
        }
        if (branches != null && !keys.containsKey("write")) {
            branches.refuse(
                    "branches limits only the right write, which this rule does not grant; the other rights apply to all branches");
        }
        if (rule.problems().reports() == before && RIGHTS.stream().noneMatch(keys::containsKey)) {
            rule.refuse("the rule grants nothing; add one of " + String.join(", ", RIGHTS));
        }
        rules.add(new Rule(rule.line(), callers, grant, isTemplate ? new RuleTemplate(templates) : null));
    }

    private static Map<String, List<String>> drive(Value value, UnaryOperator<String> check) {
        Map<String, Value> given = value.members(DRIVE);
        if (given == null) {
            return Map.of();
        }
        if (given.isEmpty()) {
            value.refuse("drive is empty; name a reconciler and its targets, as in " + DRIVE);
        }
        Map<String, List<String>> drive = new HashMap<>();
        given.forEach((name, targets) -> {
            if (!RECONCILER.matcher(name).matches()) {
                targets.refuse("\"" + name + "\" is not the name of a reconciler; list each one, as in " + DRIVE);
            }
            drive.put(name, Value.each(targets.atLeastOne("name its targets, as in " + DRIVE), check));
        });
        return Collections.unmodifiableMap(drive);
    }

    private static String reconciler(String name) {
        if (!RECONCILER.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "\"" + name + "\" is not the name of a reconciler; list each one, as in steer: [web]");
        }
        return name;
    }

    private static boolean extend(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw new IllegalArgumentException("extend is true or false, not " + text
                    + "; the schema belongs to the whole tree, so it takes no pattern");
        }
        return text.equals("true");
    }

    private static boolean hasBrace(Value entry) {
        return entry.json().isJsonPrimitive()
                ? RuleTemplate.hasBrace(entry.json().getAsString())
                : entry.json().toString().contains(RuleTemplate.NAME);
    }

    private @Nullable Who whoWithName(Value entry) {
        Who who = who(entry);
        if (who != null && !RuleTemplate.callerName(who).matches("[^{}]*\\{name}[^{}]*")) {
            entry.refuse("in a rule with a placeholder, each caller must contain {name} once, and no other braces;"
                    + " write token:host-{name} or user:ISSUER/{name}, or give this caller its own rule");
        }
        return who;
    }

    private @Nullable Who who(Value entry) {
        if (!entry.json().isJsonObject()) {
            return entry.parsed(text -> {
                Who who = Who.parse(text);
                if (who.issuer() != null) {
                    knownIssuer(who.issuer());
                }
                return who;
            });
        }
        for (String kind : List.of("token", "group", "user")) {
            if (entry.json().getAsJsonObject().has(kind)) {
                entry.refuse("a caller must not have a space after \"" + kind + ":\"; write " + Who.FORMS);
                return null;
            }
        }
        List<String> both = List.of("issuer", "claims");
        Map<String, Value> keys =
                Objects.requireNonNull(entry.called("a caller").members(CLAIMS, both, both));
        String issuer = Value.optional(keys.get("issuer"), this::knownIssuer);
        Map<String, String> claims = keys.containsKey("claims") ? claims(keys.get("claims")) : Map.of();
        return issuer == null ? null : new Who.Claims(issuer, claims);
    }

    private static Map<String, String> claims(Value value) {
        Map<String, Value> given = value.members("{repository_id: \"123\"}");
        if (given == null) {
            return Map.of();
        }
        if (given.isEmpty()) {
            value.refuse("claims is empty, which would match everybody who gets a token from the issuer; name a claim");
        }
        Map<String, String> claims = new LinkedHashMap<>();
        given.forEach((name, claim) -> {
            if (claim.json().isJsonObject()) {
                claim.refuse("the claim " + name + " is a mapping; join the names of a nested claim with dots");
                return;
            }
            String text = claim.called("the claim " + name).parsed(each -> each);
            if (text != null && text.contains("*")) {
                claim.refuse("the claim " + name + " has a *, but values have no wildcards; give the exact value");
            } else if (text != null) {
                claims.put(name, text);
            }
        });
        return Map.copyOf(claims);
    }

    private String knownIssuer(String name) {
        if (issuers.names.contains(name)) {
            return name;
        }
        String near = Misspelling.nearest(name, issuers.names);
        throw new IllegalArgumentException("there is no issuer " + name + "; "
                + (near == null ? "add it under issuers" : "did you mean " + near + "?"));
    }

    private static List<String> granted(@Nullable Value value, UnaryOperator<String> check) {
        return value == null ? List.of() : Value.each(value.oneOrMore(), check);
    }

    private String checked(String pattern) {
        if (patterns == null) {
            ConfigPath.parse(pattern);
        } else if (!granted.contains(pattern)) {
            patterns.checkGranted(pattern);
            granted.add(pattern);
        }
        return pattern;
    }

    /** Checks a pattern of a rule with {@code drive}, and adds it to the templates if it has the placeholder. */
    private String checked(String pattern, Map<String, Predicate<String>> templates) {
        if (!RuleTemplate.hasBrace(pattern)) {
            return checked(pattern);
        }
        for (String segment : ConfigPath.parse(pattern).segments()) {
            if (RuleTemplate.hasBrace(segment) && !segment.equals(RuleTemplate.NAME)) {
                throw new IllegalArgumentException(pattern + ": the only placeholder is {name}, for one whole key;"
                        + " write it as in /hosts/{name}, and braces within a key as %7B and %7D");
            }
        }
        templates.put(pattern, patterns == null ? any -> true : patterns.checkTemplate(pattern, RuleTemplate.NAME));
        return pattern;
    }

    private void readProtection(Value value) {
        Map<String, Value> keys = value.members(
                PROTECTION, List.of("branch", "paths"), List.of("branch", "paths", "approvals", "required"));
        if (keys == null) {
            return;
        }
        String branch = Value.optional(keys.get("branch"), RulesReader::branch);
        Value named = keys.get("required");
        List<String> required = named == null ? List.of() : required(named);
        Integer approvals = Value.optional(keys.get("approvals"), text -> approvals(text, named == null ? 1 : 0));
        Value paths = keys.get("paths");
        List<String> guarded = paths == null
                ? List.of()
                : Value.each(paths.atLeastOne("name a pattern, such as /** for the whole branch"), pattern -> {
                    if (patterns == null) {
                        ConfigPath.parse(pattern);
                    } else {
                        patterns.check(pattern);
                    }
                    return pattern;
                });
        if (branch == null || (named != null && required.isEmpty())) {
            return;
        }
        try {
            protects.add(new Protect(
                    value.line(), new Protection(branch, guarded, Objects.requireNonNullElse(approvals, 1), required)));
        } catch (IllegalArgumentException e) {
            value.refuse(String.valueOf(e.getMessage()));
        }
    }

    private List<String> required(Value named) {
        List<String> required = new ArrayList<>();
        for (Value entry : named.atLeastOne("name an approver, such as token:ci, or remove it")) {
            Who who = who(entry);
            if (who instanceof Who.Claims) {
                entry.refuse("a required approver has a name, not claims; write " + Who.FORMS);
            } else if (who != null) {
                required.add(who.label());
            }
        }
        return required;
    }

    private static int approvals(String text, int least) {
        if (!APPROVALS.matcher(text).matches()
                || Integer.parseInt(text) < least
                || Integer.parseInt(text) > Protection.APPROVALS_MAX) {
            throw new IllegalArgumentException(
                    "approvals is a number from " + least + " to " + Protection.APPROVALS_MAX + ", not " + text);
        }
        return Integer.parseInt(text);
    }

    private static String branch(String name) {
        if (name.isBlank() || name.contains("~") || name.contains(", ")) {
            throw new IllegalArgumentException(
                    "\"" + name + "\" is not the name of one branch; write a name such as main or team-a/*");
        }
        return name;
    }
}

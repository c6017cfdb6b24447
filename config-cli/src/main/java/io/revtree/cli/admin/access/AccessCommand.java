package io.revtree.cli.admin.access;

import com.google.protobuf.DynamicMessage;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.cli.command.NearMatches;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.server.BrokenAccessFileException;
import io.revtree.server.policy.AccessRules;
import io.revtree.server.policy.AccessRules.Protect;
import io.revtree.server.policy.AccessRules.Rule;
import io.revtree.server.policy.AccessText;
import io.revtree.server.policy.RulesReader;
import io.revtree.service.access.Access;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Patterns;
import io.revtree.service.request.RefKind;
import io.revtree.service.text.Text;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code access} command, which checks an access file and explains its decisions. */
@Command(
        name = "access",
        description = {
            "Check an access file for revtree serve, and explain its decisions.",
            "The patterns are checked against the schema of the tree. With a caller, the command names the rules that"
                    + " apply to it; with a path too, it explains each right there. The exit code is 1 if the file is broken."
        },
        footer = {
            "",
            "Examples:",
            "  revtree access check access.yaml",
            "  revtree access check access.yaml /devices/olt-01 --who token:anna --require write",
            "  revtree access check access.yaml /devices --who user:corp/ben --who group:corp/netops"
        })
public final class AccessCommand extends ServiceCommand {

    @Parameters(index = "1", paramLabel = "FILE", description = "The access file.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Path file;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "PATH",
            description = "The node or container for which to explain the caller's rights. It need not exist.")
    private @Nullable String path;

    @Mixin
    private CallerOptions caller = new CallerOptions();

    @Option(
            names = "--require",
            paramLabel = "RIGHT",
            description =
                    "Exit with 1 unless the caller has this right at the path: read, write, propose, reveal, approve, extend, steer or drive.")
    private @Nullable String required;

    @Option(
            names = "--no-schema",
            description = "Check without a tree. Patterns that do not fit the schema are then not detected.")
    private boolean withoutSchema;

    /** Refuses another action at once, before picocli misses the file. */
    @Parameters(index = "0", paramLabel = "check", description = "The action; there is no other.")
    void setAction(String action) {
        if (!action.equals("check")) {
            String near = NearMatches.suggestion(action, List.of("check"));
            throw usage("there is no action " + action + (near.isEmpty() ? "; write revtree access check FILE" : near));
        }
    }

    @Override
    protected void run(Output out) {
        checkArguments();
        if (withoutSchema) {
            report(read(null), out);
            return;
        }
        Schema schema;
        String branch;
        Set<String> branches;
        try (TreeConnection tree = address().open(null, null, this::note)) {
            schema = tree.head().schema();
            branch = Objects.requireNonNullElse(namedBranch(), tree.branch());
            branches = tree.service().refs(RefKind.BRANCH).keySet();
        }
        // Rights follow from the schema alone, so an empty tree decides as the real one does.
        Schema.Builder unchecked = schema.toBuilder().rules(false);
        schema.layers().keySet().forEach(unchecked::inherits);
        try (KvStore memory = KvStores.open("memory:");
                ConfigRoot empty = ConfigRoot.builder(memory, unchecked.build())
                        .follow(false)
                        .create(DynamicMessage.getDefaultInstance(schema.root()))) {
            Patterns patterns = new Patterns(empty, schema, this::note);
            AccessRules rules = read(patterns);
            noteIdleProtections(rules, branches);
            noteReplaceableBranches(rules, branches, branch);
            Access.trying(rules, patterns).warnings().forEach(each -> note(Text.plain(each)));
            if (path == null) {
                report(rules, out);
                return;
            }
            String place = empty.head().canonicalPath(path).toString();
            Identity identity = caller.identity(rules.issuers());
            Decision decision = new Decision(patterns, rules, identity, branch, place);
            printRules(rules, identity, out);
            for (Right each : Right.values()) {
                if (each != Right.PROPOSE
                        || isShown("propose", rules, grant -> !grant.propose().isEmpty())) {
                    print(each.key(), decision.explain(each), out);
                }
            }
            if (isShown("extend", rules, Grant::extend)) {
                print("extend", decision.explainExtend(), out);
            }
            if (isShown("steer", rules, grant -> !grant.steer().isEmpty())) {
                decision.explainSteer().forEach(answer -> print("steer", answer, out));
            }
            if (isShown("drive", rules, grant -> !grant.drive().isEmpty())) {
                decision.explainDrive().forEach(answer -> print("drive", answer, out));
            }
            print("protected", decision.explainProtection(), out);
            if (required != null && !decision.has(required)) {
                out.flush();
                throw new CommandFault("the caller may not "
                        + switch (required) {
                            case "extend" -> "extend the schema";
                            case "steer" -> "steer any reconciler";
                            default -> required + " " + place + " on branch " + branch;
                        });
            }
        }
    }

    private void checkArguments() {
        if (path != null && !caller.isGiven()) {
            throw usage("the caller is missing; add --who, such as --who token:anna");
        }
        if (path != null && withoutSchema) {
            throw usage("the rights at a path depend on the schema; leave out --no-schema");
        }
        if (path == null && (required != null || namedBranch() != null)) {
            throw usage((required != null ? "--require" : "--branch") + " needs a path; add one after the file");
        }
        if (required != null && !RulesReader.RIGHTS.contains(required)) {
            throw usage("--require is one of " + String.join(", ", RulesReader.RIGHTS) + ", not " + required);
        }
    }

    /** Returns whether a right gets a line. A file that does not use it is explained without it. */
    private boolean isShown(String key, AccessRules rules, Predicate<Grant> uses) {
        return key.equals(required) || rules.rules().stream().map(Rule::grant).anyMatch(uses);
    }

    private AccessRules read(@Nullable Patterns patterns) {
        try {
            AccessRules rules = RulesReader.read(file, AccessText.read(file).decode(), patterns);
            rules.warnings().forEach(this::note);
            return rules;
        } catch (BrokenAccessFileException e) {
            e.problems().forEach(terminal()::errorLine);
            throw new CommandFault("the access file is broken; a server would refuse it", e);
        }
    }

    /** A protection may be meant for a later branch, but a misspelled one protects nothing. */
    private void noteIdleProtections(AccessRules rules, Set<String> branches) {
        for (Protect each : rules.protects()) {
            String name = each.protection().branch();
            if (!name.contains("*") && !branches.contains(name)) {
                note(Text.plain("line " + each.line() + " protects the branch " + name + ", which does not exist"));
            }
        }
    }

    /** The writers of a branch that no rule or protection names in full may delete it, and create it with any content. */
    private void noteReplaceableBranches(AccessRules rules, Set<String> branches, String served) {
        Set<String> named = new HashSet<>(rules.namedBranches());
        named.add(served);
        rules.protections().forEach(each -> named.add(each.branch()));
        for (Protect each : rules.protects()) {
            List<String> replaceable = branches.stream()
                    .filter(name -> each.protection().holdsOn(name) && !named.contains(name))
                    .filter(name -> !name.startsWith("proposals/"))
                    .sorted()
                    .toList();
            if (!replaceable.isEmpty()) {
                note(Text.plain("line " + each.line() + " protects these branches only by a wildcard: "
                        + String.join(", ", replaceable)
                        + "; their writers can delete and create them without a review, so name each in a protection"));
            }
        }
    }

    private void report(AccessRules rules, Output out) {
        if (caller.isGiven()) {
            printRules(rules, caller.identity(rules.issuers()), out);
        } else {
            out.line(Text.plain(file + " is good: " + Text.count(rules.issuers().size(), "issuer", "issuers") + ", "
                    + Text.count(rules.rules().size(), "rule", "rules") + ", "
                    + Text.count(rules.protects().size(), "protection", "protections")));
        }
    }

    private static void printRules(AccessRules rules, Identity caller, Output out) {
        List<Integer> lines = rules.rules().stream()
                .filter(rule -> rule.matches(caller))
                .map(Rule::line)
                .toList();
        print("rules", lines.isEmpty() ? "none applies to this caller" : Decision.named(lines), out);
    }

    private static void print(String subject, String answer, Output out) {
        out.line(Text.plain("%-11s%s".formatted(subject, answer)));
    }
}

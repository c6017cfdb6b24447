package io.revtree.server;

import io.revtree.server.TwinClient.Answer;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The only ways in which the answers of two trees with the same readable part may differ. Those that depend on hidden data are the
 * exceptions in {@code docs/reference/access.md}; add none here without adding it there. {@link Twin} numbers the ids of commits.
 */
final class AllowedDifferences {

    private record Blank(Pattern text, String replacement) {

        Blank(String text, String replacement) {
            this(Pattern.compile(text), replacement);
        }
    }

    private static final List<Blank> BLANKS = List.of(
            // The exception: the id of a change.
            new Blank("(\"change_id\": ?\")\\w+", "$1"),
            new Blank("(not make the expected change \\w+, but |has landed with the change )\\w+", "$1"),
            // These differ between any two servers.
            new Blank("(?m)^(date|content-length): .*", "$1"),
            new Blank("(\"(?:now|left)\":)[^,}]*", "$1"),
            // A refusal closes the connection if the body of its request has not arrived yet.
            new Blank("(?m)^connection: close\n", ""),
            new Blank("(?m)^(set-cookie: )[^;]*", "$1"),
            new Blank("(?m)^(# \\w+ )?revtree_server_(requests|grpc|watches).*\n?", ""));

    /** The exception: the refusal of a write by a rule or a conflict with hidden nodes, or because it would change some. */
    private static final Pattern HIDDEN_REFUSAL = Pattern.compile("a part of the tree that (you|it) may not read");

    /** The exception: a move or the removal of a node conflicts with a change of the hidden nodes below it. */
    private static final Pattern CONFLICT_OF_SUBTREE =
            Pattern.compile("\"(/[^ \"]*)( cannot be moved while commit|\",\"base\":)");

    /** The exception: a write below a hidden node that does not exist. */
    private static final Pattern MISSING_NODE = Pattern.compile(": there is no node (/[^;\"]*)");

    /** The reasons against landing that only repeat a proposal's status: it lacks approvals, or is ready for somebody else to land. */
    private static final Pattern REASON_BY_STATUS = Pattern.compile(
            ",\"why_not_land\":\"(proposal \\d+ needs (at least )?\\d+ more approval|\\w+ may not make this change)[^\"]*\"");

    private static final Pattern LISTED_COMMITS = Pattern.compile("(?<=name one of )<commit-[^\"]*");

    private static final Pattern SIGNS_OF_HEIRS =
            Pattern.compile(",\"(comments\":\\[[^]]*]|(may_comment|hidden_comments|approvals_missing)\":\\w+"
                    + "|status\":\"(?i:ready|needs_approval)\"|why_not_land\":\"[^\"]*\"|waiting\":\\[\\{.*?}])");

    private AllowedDifferences() {}

    /** Returns an answer without the parts that may differ. */
    static String comparable(RequestLine request, Answer answer) {
        String text = answer.toString();
        for (Blank blank : BLANKS) {
            text = blank.text.matcher(text).replaceAll(blank.replacement);
        }
        // The exception: commits with equal sequence numbers are listed by their ids.
        text = LISTED_COMMITS
                .matcher(text)
                .replaceAll(found ->
                        Stream.of(found.group().split(", ", -1)).sorted().collect(Collectors.joining(", ")));
        if (text.contains("not make the expected change")) {
            // The exception: rules. This refusal counts the violations of the change, and over gRPC lists none.
            text = text.replaceAll(",\"violation_count\":\"\\d+\"", "");
        }
        if (text.contains("\"has_hidden\":true")) {
            // The exception: the status of a partly readable proposal, and the approvals that it lacks.
            text = text.replaceAll(",\"status\":\"(?i:ready|needs_approval|blocked|conflicts)\"", "");
            text = text.replaceAll(",?\\{(\"paths\":\\[],\"count\":0,)?\"approvals_missing\":[^}]*}", "")
                    .replace(",\"waiting\":[]", "");
            text = text.replaceAll(",\"approvals_missing\":\\d+", "");
            text = REASON_BY_STATUS.matcher(text).replaceAll("");
        }
        if (request.names("arrival")) {
            // The exception: the hidden targets that wait for a commit.
            text = text.replaceAll(",\"(targets|waiting|failing|complete)\":[^,}]*", "");
        }
        // Sealing is random.
        return request.names("seal") ? text.replaceAll("(\"sealed\": ?\")[^\"]*", "$1") : text;
    }

    /** The exception: a reconciler records a target as a whole, so its state also tells of the hidden nodes and layers of a readable one. */
    static boolean isAboutPartlyHiddenTarget(RequestLine request, TwinState state, Twin twin, RandomRules rules) {
        boolean isAboutAll = Stream.of("listreconcilers", "overview", "fleet").anyMatch(request::names)
                || request.path().endsWith("reconcilers");
        return (isAboutAll || Stream.of("reconciler", "target", "arrival").anyMatch(request::names))
                && state.targets().keySet().stream().anyMatch(target -> {
                    String[] parts = target.split("(?=/)", 2);
                    return (isAboutAll || request.toString().contains(parts[0]))
                            && isPartlyHidden(parts[1], twin, rules);
                });
    }

    /** The exception: a proposal can reach such a target by a hidden change or a hidden heir, and its review then counts the target. */
    static boolean mayReachByHiddenPart(
            RequestLine request, Answer answer, TwinState state, Twin twin, RandomRules rules) {
        return (answer.text().contains("\"has_hidden\":true")
                        || isAboutProposalWithHiddenHeirs(request, state, twin, rules))
                && state.targets().keySet().stream()
                        .anyMatch(target -> isPartlyHidden(target.substring(target.indexOf('/')), twin, rules));
    }

    static String withoutReachedTargets(String answer) {
        return answer.replaceAll("(\\{\"reconciler\":\"\\w+\"),\"targets\":\\d+", "$1");
    }

    private static boolean isPartlyHidden(String target, Twin twin, RandomRules rules) {
        return rules.mayRead(target)
                && !(rules.mayReadAllOf(target) && twin.layers(target).stream().allMatch(rules::mayRead));
    }

    /** The exception: the hidden heirs of a proposal close its comments, and may need approvals. A request without a number is about all. */
    static boolean isAboutProposalWithHiddenHeirs(RequestLine request, TwinState state, Twin twin, RandomRules rules) {
        return Stream.of("propos", "overview").anyMatch(request::names)
                && state.proposals().values().stream()
                        .filter(entry -> request.proposal().isEmpty()
                                || request.proposal().equals(String.valueOf(entry.getId())))
                        .anyMatch(entry -> state.reachesHiddenHeir(entry, twin, rules));
    }

    /** Returns an answer about such a proposal without its comments and the approvals that it lacks. Its list of heirs stays. */
    static String withoutSignsOfHeirs(String answer) {
        return SIGNS_OF_HEIRS.matcher(answer).replaceAll("");
    }

    /** Returns whether an answer to a write, or the dry run in a plan or a review, is one of the refusals that may depend on hidden nodes. */
    static boolean isRefusalByHiddenNodes(RequestLine request, Answer answer, RandomRules rules) {
        Matcher missing = MISSING_NODE.matcher(answer.text());
        return (request.kind() == RequestLine.Kind.WRITE
                        || request.names("plan")
                        || answer.text().contains("why_not_land"))
                && (HIDDEN_REFUSAL.matcher(answer.text()).find()
                        || CONFLICT_OF_SUBTREE
                                .matcher(answer.text())
                                .results()
                                .anyMatch(node -> !rules.mayReadAllOf(node.group(1)))
                        || (missing.find() && !rules.mayRead(missing.group(1))));
    }
}

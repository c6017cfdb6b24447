package io.revtree.cli.advice;

import io.revtree.cli.terminal.Terminal;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.RequestException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine.Option;

/** The option {@code --fail-on}, which turns some advice into a refusal. */
public final class FailOnOption {

    private static final String VARIABLE = "REVTREE_FAIL_ON";

    @Option(
            names = "--fail-on",
            paramLabel = "CODE[,CODE]",
            description =
                    "Commit nothing and exit with 1 if there is advice with one of these codes, such as undoes-commit;"
                            + " by default those in " + VARIABLE + ". docs/reference/advice.md lists the codes.")
    private List<String> given = List.of();

    /** Returns the codes of the option, or else those of the variable. */
    public Set<AdviceCode> codes(Terminal terminal) {
        String variable = Objects.requireNonNullElse(terminal.variable(VARIABLE), "");
        try {
            return AdviceCode.parse(isGiven() ? given : List.of(variable));
        } catch (RequestException e) {
            throw RequestException.malformed((isGiven() ? "--fail-on" : VARIABLE) + ": " + e.getMessage());
        }
    }

    public boolean isGiven() {
        return !given.isEmpty();
    }
}

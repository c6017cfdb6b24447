package io.revtree.cli.load;

import io.revtree.NodeNotFoundException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import io.revtree.service.text.InputException;
import io.revtree.service.text.InputListener;
import io.revtree.service.Outcome;
/** Adds the way on to the refusal of an input that has fields which the schema lacks. */
final class MissingFields {
    private static final Pattern ERROR = Pattern.compile("has no (field|such field|child)");
    private static final String REMEDY = "revtree import --extend adds new fields to the schema";

    private volatile boolean isListed;

    /** Returns a listener that notes such errors, for inputs that list theirs before the refusal. */
    InputListener watching(InputListener listener) {
        return new InputListener(listener.steps(), listener.errors().andThen(errors -> isListed = errors.stream().anyMatch(ERROR.asPredicate())));
    }

    /** Runs an import. */
    Outcome explaining(Supplier<Outcome> run) {
        try {
            return run.get();
        } catch (NodeNotFoundException e) {
 String path = String.valueOf(e.path());
 String problem = String.valueOf(e.getMessage()).replaceFirst(Pattern.quote(path + ": "), "");
 throw ERROR.matcher(problem).find() ? new NodeNotFoundException(path, withRemedy(problem)) : e;
} catch (InputException e) {
            String message = String.valueOf(e.getMessage());
            throw isListed || ERROR.matcher(message).find() ? new InputException(withRemedy(message), e) : e;
        }
    }

private static String withRemedy(String message) { return message + (message.endsWith("?") ? " Otherwise, " : "; ") + REMEDY; }
}

package io.revtree.service.root;

import io.revtree.CommitOptions;
import io.revtree.service.Reveal;
import java.util.function.Consumer;

/**
 * The right of one caller to plain secrets.
 *
 * @param caller the name of the caller
 * @param isGranted whether the caller may reveal
 * @param log takes each read before its values are returned
 */
record RevealRight(String caller, boolean isGranted, Consumer<Reveal> log) {

    /** The right of a reader who never reveals. */
    static final RevealRight NONE = new RevealRight("a watcher", false, reveal -> {});

    /** Returns the options for the caller's commits. With the private key, a commit tells whether a guess equals a secret. */
    CommitOptions restrict(CommitOptions options) {
        return isGranted ? options : options.withoutKeyring();
    }
}

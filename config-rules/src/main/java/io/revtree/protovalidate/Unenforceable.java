package io.revtree.protovalidate;

/** Thrown for a rule that cannot be enforced. The message has the problem and its remedy; the catcher adds the place. */
final class Unenforceable extends RuntimeException {

    private static final long serialVersionUID = 1L;

    Unenforceable(String problem) {
        super(problem, null, false, false);
    }
}

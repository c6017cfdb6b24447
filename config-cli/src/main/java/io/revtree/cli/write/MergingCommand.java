package io.revtree.cli.write;

import io.revtree.service.request.Choices;
import io.revtree.service.request.WriteOptions;
import picocli.CommandLine.Mixin;

/** A command that merges the changes of existing commits into the branch. */
abstract class MergingCommand extends WriteCommand {

    @Mixin
    private TakeOption take = new TakeOption();

    @Override
    final WriteOptions options() {
        return options(null, Choices.of(take.choices(), null), false).waiving(ignoresRules(), keepsViolations());
    }

    /** Returns whether rules that the write brings are accepted although the data violates them. */
    boolean keepsViolations() {
        return false;
    }

    @Override
    protected final String conflictRemedy() {
        return TakeOption.ADVICE;
    }
}

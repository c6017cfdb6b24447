package io.revtree.cli.write;

import io.revtree.cli.command.KeepViolationsOption;
import io.revtree.service.request.Choices;
import io.revtree.service.request.WriteOptions;
import picocli.CommandLine.Mixin;

/** A command that merges the changes of existing commits into the branch. */
abstract class MergingCommand extends WriteCommand {

    @Mixin
    private TakeOption take = new TakeOption();

    @Mixin
    private KeepViolationsOption keepViolations = new KeepViolationsOption();

    @Override
    final WriteOptions options() {
        return options(null, Choices.of(take.choices(), null), false).waiving(ignoresRules(), keepViolations.isGiven());
    }

    @Override
    protected final String conflictAdvice() {
        return TakeOption.ADVICE;
    }
}

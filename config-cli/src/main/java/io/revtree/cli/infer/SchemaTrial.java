package io.revtree.cli.infer;

import io.revtree.ConfigException;
import io.revtree.Schema;
import io.revtree.SecretException;
import io.revtree.Violation;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.service.SchemaOutcome;
import io.revtree.service.TreeHead;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Passage;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.request.SchemaWrite.MigrationSteps;
import io.revtree.service.request.WriteOptions;
import io.revtree.spi.SecretCipher;
import io.revtree.store.StoreException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a dry run of the commit that stores an extended schema. It tells which commands the tree will accept.
 *
 * @param passage the way to the branch: the wanted one, or a proposal if the change is protected
 * @param mayWait whether reconcilers or unconfirmed commits can hold the migration up
 * @param obstacle any other reason for which the commit is refused, such as the role of the caller; null if none is known
 */
record SchemaTrial(
        Passage passage, boolean mayWait, @Nullable String obstacle) {

    /**
     * Makes the dry run.
     *
     * @param lacksKey whether the commands will get a private key that this process does not have
     * @throws CommandFault if a stored value does not fit its new type
     */
    static SchemaTrial of(ExtendedSchema extended, TreeHead head, Passage passage, boolean lacksKey) {
        boolean migrates = extended.needsMigration();
        try {
            SchemaOutcome tried = head.changeSchema(
                    new SchemaWrite(
                            withAnyKey(extended.schema()),
                            migrates ? new MigrationSteps(List.of(), List.of(), List.of(), null) : null),
                    WriteOptions.dryRun(Choices.NONE, 0).by(passage),
                    nodes -> {});
            String obstacle = tried.report().refusal();
            boolean waits = false;
            for (Violation each : tried.outcome().violations()) {
                String problem = (each.path() + " " + each.field()).strip() + ": " + each.message();
                if (each.rule().equals("migration")) {
                    throw new CommandFault("no type holds both the stored and the new values: " + problem
                            + "; correct one of them, or import the input into a new container");
                } else if (migrates && each.rule().equals("workflow")) {
                    waits = true;
                } else if (obstacle == null) {
                    obstacle = problem;
                }
            }
            return new SchemaTrial(passage, waits || (migrates && obstacle != null), obstacle);
        } catch (ConfigException | StoreException e) {
            if (e instanceof RequestException refusal
                    && refusal.reason() == RequestException.Reason.PROTECTED
                    && passage == Passage.DIRECT) {
                return of(extended, head, Passage.PROPOSAL, lacksKey);
            }
            return new SchemaTrial(passage, migrates, lacksKey && e instanceof SecretException ? null : e.getMessage());
        }
    }

    /** The key for the first secret of a tree is not made yet, and a dry run stores nothing. */
    private static Schema withAnyKey(Schema schema) {
        if (schema.sealingKey() != null || schema.secretFields().isEmpty()) {
            return schema;
        }
        SecretCipher cipher = SecretCipher.load();
        return schema.toBuilder()
                .defaultSealingKey(cipher.read(cipher.withNewKey(null)).get(0).publicKey())
                .build();
    }
}

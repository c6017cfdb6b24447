package io.revtree.reconciler.internal.agent;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.CommitId;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.workflow.reconciler.edit.AgentAssignment;
import io.revtree.internal.workflow.reconciler.edit.Assignment;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.reconciler.internal.engine.AssignedTarget;
import io.revtree.reconciler.internal.engine.CallInput;
import io.revtree.reconciler.internal.engine.ErrorText;
import io.revtree.reconciler.internal.engine.ProgramExit;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An open call of an agent, at the server that hands it out or at the one that gets its report. For one thread at a time. */
public final class AgentCall {

    private final Assignment assignment;
    private final AgentSettings settings;
    private final boolean isRollback;
    private final ErrorText errors = new ErrorText();
    private final Set<String> revealed = new LinkedHashSet<>();
    private @Nullable Message wanted;

    AgentCall(AgentAssignment given) {
        this.assignment = given.call();
        this.settings = given.settings();
        this.isRollback = given.isRollback();
    }

    public String path() {
        return assignment.path();
    }

    public long number() {
        return assignment.attempt().number();
    }

    public CommitId commit() {
        return assignment.commit();
    }

    public boolean hasReads() {
        return settings.hasReads();
    }

    /** Returns the input of a driver, with the two members that an agent needs itself. It throws if a right or a key is missing. */
    public JsonObject input(JsonCodec codec, AgentRights rights) {
        AssignedTarget<Message> target = new AssignedTarget<>(assignment, Message.class, revealing(path(), rights));
        wanted = target.isRemoved() ? null : target.wanted();
        JsonObject input = new CallInput(codec, settings.reads(), assignment::isContainer, settings.readsReferences())
                .of(target, read -> {
                    rights.requireRead(path(), read);
                    if (!ConfigPath.parse(read).startsWith(ConfigPath.parse(path()))) {
                        assignment
                                .layersWithin(read)
                                .forEach((layer, hasSecret) ->
                                        rights.requireLayer(read, layer, hasSecret && !settings.isSealed()));
                    }
                    return assignment.view(revealing(read, rights));
                });
        input.addProperty("path", path());
        input.addProperty("timeout", Math.max(1, settings.limits().timeout().toSeconds()));
        input.addProperty("rollback", isRollback);
        return input;
    }

    private @Nullable Consumer<ByteString> revealing(String place, AgentRights rights) {
        return settings.isSealed()
                ? null
                : secret -> {
                    errors.hide(secret);
                    rights.requireReveal(path(), place);
                    revealed.add(place);
                };
    }

    /** Returns the wanted node of the {@link #input}; null for a removal. */
    public @Nullable Message wanted() {
        return wanted;
    }

    public boolean isNative() {
        return assignment.attempt().isNative();
    }

    /** Returns the paths whose plain secrets are in the {@link #input}. */
    public Set<String> revealed() {
        return revealed;
    }

    /** Returns the error of a program without the secrets of its call. Without the rights or the key for these, the output is left out. */
    String error(ProgramExit exit, JsonCodec codec, AgentRights rights) {
        try {
            JsonObject _ = input(codec, rights);
            return errors.of(exit.error());
        } catch (ConfigException e) {
            return new ProgramExit(exit.code(), "the output is left out, since it may quote a secret").error();
        }
    }

    String error(Throwable fault) {
        return errors.of(fault);
    }

    /**
     * Returns the assignment with the digests of its reads, for the records.
     *
     * @return null for a success whose input is gone, since its changes would go unnoticed
     */
    @Nullable
    Assignment withReads(boolean isSuccess) {
        try {
            Stream.concat(
                            settings.reads().stream(),
                            settings.readsReferences() ? assignment.references().stream() : Stream.empty())
                    .forEach(read -> assignment.record(Read.content(read, -1)));
            Message _ = assignment.readWanted(null);
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return isSuccess ? null : assignment;
        } catch (ConfigException e) {
            if (isSuccess) {
                throw e; // as for a lack of memory; the call stays open, and its agent reports again
            }
        }
        return assignment;
    }
}

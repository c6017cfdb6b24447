package io.revtree.service.text;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * The receiver of the progress and the errors of work on a folder or a table.
 *
 * @param steps is told of each step that begins, by a participle such as "read"; returns the receiver of its number of files or rows, which is
 *     called by one thread at a time
 * @param errors gets the errors of all files, a line each, before the exception that counts them
 */
public record InputListener(Function<String, IntConsumer> steps, Consumer<List<String>> errors) {

    /** Begins a step, and returns the action that counts one more file, in any thread. */
    public Runnable counter(String done) {
        IntConsumer progress = steps.apply(done);
        return new Runnable() {
            private int files;

            @Override
            public synchronized void run() {
                progress.accept(++files);
            }
        };
    }
}

package io.revtree.cli.admin.reconcile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A process with its descendants and, on Linux, with the members of the sessions that these lead. An orphan has lost its parent, but
 * keeps its session, so only a daemon that has left both escapes. Not thread-safe.
 *
 * <p>Processes get no SIGTERM first, because an instance that takes over assumes that each call has ended within its timeout.
 */
final class ProcessFamily {

    private static final long PAUSE_MILLIS_MAX = 200;

    /** The members that were alive at the last search, parents first. */
    private final Set<ProcessHandle> members = new LinkedHashSet<>();

    /** The sessions of the family that had members at the last search. The id of an empty one can be given to a stranger. */
    private Set<Long> sessions = Set.of();

    private ProcessFamily(ProcessHandle first) {
        members.add(first);
    }

    /** Kills a process with its family, and returns when all have ended. An interrupt does not shorten the wait. */
    static void kill(ProcessHandle first) {
        ProcessFamily family = new ProcessFamily(first);
        boolean isInterrupted = false;
        // Each search also finds the processes that were forked during the last one.
        for (long pauseMillis = 1; family.search(); pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX)) {
            family.members.forEach(ProcessHandle::destroyForcibly);
            try {
                Thread.sleep(pauseMillis);
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Brings the members up to date, and returns whether there are any. */
    private boolean search() {
        Set<ProcessHandle> descendants = new LinkedHashSet<>();
        for (ProcessHandle member : members) {
            if (!descendants.contains(member) && member.isAlive()) {
                member.descendants().forEach(descendants::add);
            }
        }
        members.addAll(descendants);

        Set<Long> wanted = new HashSet<>(sessions);
        members.forEach(member -> wanted.add(member.pid()));
        Set<Long> found = new HashSet<>();
        ProcessHandle.allProcesses().forEach(process -> {
            Stat stat = Stat.of(process);
            if (stat != null && stat.isZombie()) {
                members.remove(process);
            } else if (stat != null && wanted.contains(stat.session())) {
                members.add(process);
                found.add(stat.session());
            }
        });
        sessions = found;
        members.removeIf(member -> !member.isAlive());
        return !members.isEmpty();
    }

    /** The facts of a process that only Linux tells. Java takes a zombie for alive, and in a container it may never be reaped. */
    private record Stat(boolean isZombie, long session) {

        /** Returns null if the process is gone, or the system does not tell. */
        static @Nullable Stat of(ProcessHandle process) {
            try {
                // The line is "pid (name) state parent group session …", and the name can have any character.
                String line =
                        Files.readString(Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
                String[] fields =
                        line.substring(line.lastIndexOf(')') + 1).strip().split(" ", 5);
                return fields.length < 5 ? null : new Stat(fields[0].equals("Z"), Long.parseLong(fields[3]));
            } catch (IOException e) {
                return null;
            }
        }
    }
}

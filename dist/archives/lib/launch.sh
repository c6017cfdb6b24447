# shellcheck shell=sh disable=SC2154
# Starts the JVM for the revtree command. Both bin/revtree of an installation and ./revtree of a checkout end in this file, and set:
#
#   jar        the program
#   archive    the file for an archive of its classes; empty for none
#
# REVTREE_JAVA_OPTS has options for the JVM.

if [ -n "${JAVA_HOME:-}" ] && [ -x "$JAVA_HOME/bin/java" ]; then
    java=$JAVA_HOME/bin/java
elif ! java=$(command -v java); then
    echo "revtree: no java found: install Java 25 or newer, or set JAVA_HOME to it" >&2
    exit 127 # as in shells for a command that cannot be run
fi

# With an archive of its classes, the JVM starts in less than half the time. The second call with the same Java and jar makes one,
# in the background. The list beside it shows whether these files and the archive are still the same: the JVM ignores an archive
# that does not fit, but crashes with one that was cut short.
# The jars of all builds have the same time of modification, so the list has the inode and the time of the last change of status.
files() {
    LC_ALL=C TZ=UTC0 ls -Llnci "$jar"
    LC_ALL=C TZ=UTC0 ls -Lln "$java" "$archive" 2>/dev/null
}

# The folder for the work is also a lock. It stays after a failure, so that the next attempt is a day later.
make_archive() {
    trap '' HUP
    work=$archive.new
    [ ! -d "$work" ] || find "$work" -prune -mtime +0 -exec rm -rf {} +
    mkdir "$work" &&
        nice "$java" $options -XX:TieredStopAtLevel=1 -XX:DumpLoadedClassList="$work/classes" -Djava.io.tmpdir="$work" \
            -jar "$jar" demo "$work/demo" &&
        nice "$java" $options -Xshare:dump -XX:SharedClassListFile="$work/classes" -XX:SharedArchiveFile="$work/jsa" \
            -cp "$jar" &&
        mv -f "$work/jsa" "$archive" &&
        files >"$archive.files" &&
        rm -rf "$work"
}

# No performance files stay in /tmp. The JVM would warn that Cassandra's driver uses sun.misc.Unsafe.
options='-XX:-UsePerfData -Dsun.misc.unsafe.memory.access=allow'

# The serial collector starts fastest. A server gets G1, whose pauses are the shortest, also on a small machine, where the JVM would
# choose the serial one; so does a reconciler, which loses its lease in a long pause. With less inlining, a busy server on few
# processors reaches its speed in less than half the time.
collector=-XX:+UseSerialGC
for word; do
    case $word in
        serve)
            collector=-XX:+UseG1GC
            options="$options -XX:FreqInlineSize=50 -XX:InlineSmallCode=500"
            ;;
        reconcile) collector=-XX:+UseG1GC ;;
    esac
done

# An agent mostly waits, so its memory counts. Its heap starts small and shrinks after a large call. The archive would stay resident.
if [ "${1:-}" = agent ]; then
    collector=-XX:+UseSerialGC
    options="$options -XX:TieredStopAtLevel=1 -XX:CICompilerCount=1 -XX:CompileThresholdScaling=10"
    options="$options -Xms8m -Xmn2m -XX:MinHeapFreeRatio=10 -XX:MaxHeapFreeRatio=20 -XX:-ShrinkHeapInSteps -XX:MarkSweepDeadRatio=0"
    archive=
fi
case "${REVTREE_JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" in
    *GC*) ;; # The JVM does not start with two collectors.
    *) options="$options $collector" ;;
esac

if [ -z "$archive" ]; then
    :
elif [ "$(files)" != "$(cat "$archive.files" 2>/dev/null)" ]; then
    { rm -rf "$archive" "$archive.new" && files >"$archive.files"; } 2>/dev/null || :
    archive=
elif [ ! -f "$archive" ]; then
    # For a redirected function, dash keeps copies of the caller's pipes open, so $(revtree …) would wait for the archive.
    (
        exec </dev/null >/dev/null 2>&1
        make_archive
    ) &
    archive=
fi

# The optimizing compiler pays only for commands that can take minutes.
case ${1:-} in
    get | set | add | edit | rm | ls | find | log | show | diff | blame | tag | branch | undo | restore | revert | cherry-pick | \
        merge | plan | apply | confirm | rollback | unconfirmed | demo | __complete)
        options="$options -XX:TieredStopAtLevel=1"
        ;;
esac

# Without this, RocksDB starts other programs to find out whether the C library is musl.
for loader in /lib/ld-musl-*; do
    [ -e "$loader" ] || export ROCKSDB_MUSL_LIBC="${ROCKSDB_MUSL_LIBC:-false}"
done

# In a locale without UTF-8, the JVM would replace other characters in arguments.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-}}} in
    *UTF-8* | *utf8*) ;;
    *) export LC_ALL=C.UTF-8 ;;
esac

# The command that the demonstration tells users to type.
export REVTREE_COMMAND="$0"
[ "$(command -v revtree)" != "$0" ] || REVTREE_COMMAND=revtree

# Messages about an archive that does not fit would go to stdout.
# shellcheck disable=SC2086  # options are words to be split
exec "$java" $options ${archive:+"-XX:SharedArchiveFile=$archive" -XX:+VerifySharedSpaces '-Xlog:cds*=off'} \
    ${REVTREE_JAVA_OPTS:-} -jar "$jar" "$@"

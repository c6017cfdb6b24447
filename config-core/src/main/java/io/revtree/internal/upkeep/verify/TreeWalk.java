package io.revtree.internal.upkeep.verify;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.store.BlobId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Verifies all objects of a tree, except those already verified for another tree. It goes depth first with a stack of
 * its own, and reads the links of one object in few calls. When it leaves an object, everything below was checked, so
 * the faults that the object leads to are known. Before that, a breadth-first pass checks the first objects level by level,
 * since each commit has a few new ones below each other. For one thread.
 *
 * <p>Memory holds the objects on one path down, which are at most as many as a path has segments, each with the
 * levels of one container, and the objects that were read ahead, up to a limit.
 */
final class TreeWalk {

    private static final int READ_AT_ONCE = 64;
    private static final CheckedObjects.Role PART = due -> due.u8(0);
    private static final long AHEAD_BYTES_MAX = 32 << 20;
    private static final long SOUND_BYTES_MAX = 2 << 20;

    private final CheckingReader objects;
    private final CheckedObjects checked;
    private final FaultList faults;
    private final Deque<Frame> stack = new ArrayDeque<>();
    private long aheadBytes;

    /** The objects that were found sound ahead of the walk. */
    private final Map<BlobId, Sound> sound = new HashMap<>();

    private record Sound(ExpectedObject role, Frame frame) {}

    TreeWalk(CheckingReader objects, CheckedObjects checked, FaultList faults) {
        this.objects = objects;
        this.checked = checked;
        this.faults = faults;
    }

    /** Object with links that were not followed yet. */
    private static final class Frame {

        private final CheckedObjects.@Nullable Fingerprint fingerprint;
        private final long bytes;
        private final List<? extends ExpectedObject> links;
        private int faultSet;
        private int next;
        private Map<BlobId, byte[]> ahead = Map.of();
        private long aheadBytes;
        private int aheadTo;

        /** Fingerprints of the links that were looked at ahead; the last one ends at {@link #aheadTo}. */
        private List<CheckedObjects.Fingerprint> fingerprints = List.of();

        Frame(
                CheckedObjects.@Nullable Fingerprint fingerprint,
                long bytes,
                List<? extends ExpectedObject> links,
                int faultSet) {
            this.fingerprint = fingerprint;
            this.bytes = bytes;
            this.links = links;
            this.faultSet = faultSet;
        }
    }

    /**
     * Checks everything that these links lead to.
     *
     * @return for each link the number of the set of faults that it leads to
     */
    int[] check(List<? extends ExpectedObject> links) {
        checkAhead(links);
        int[] faultSet = new int[links.size()];
        Frame top = new Frame(null, 0, links, FaultSets.NONE);
        stack.push(top);
        while (top.next < links.size()) {
            int at = top.next;
            top.faultSet = FaultSets.NONE;
            advance(top);
            while (stack.peek() != top) {
                Frame frame = stack.element();
                if (frame.next < frame.links.size()) {
                    advance(frame);
                } else {
                    leave(frame);
                }
            }
            faultSet[at] = top.faultSet;
        }
        stack.pop();
        dropAhead(top);
        sound.clear();
        return faultSet;
    }

    /** Checks objects breadth first, up to a limit. Faults are left to the walk, which knows what leads to them. */
    private void checkAhead(List<? extends ExpectedObject> links) {
        Deque<ExpectedObject> queue = new ArrayDeque<>(links);
        long bytes = 0;
        while (!queue.isEmpty() && bytes < SOUND_BYTES_MAX) {
            Map<BlobId, ExpectedObject> batch = new LinkedHashMap<>();
            while (!queue.isEmpty() && batch.size() < READ_AT_ONCE) {
                ExpectedObject link = queue.remove();
                if (!sound.containsKey(link.id()) && !checked.contains(checked.of(link.id(), link))) {
                    batch.putIfAbsent(link.id(), link);
                }
            }
            Map<BlobId, byte[]> read = batch.isEmpty() ? Map.of() : objects.read(batch.keySet());
            for (ExpectedObject link : batch.values()) {
                byte[] stored = read.get(link.id());
                Frame frame = stored == null ? null : frameIfSound(link, stored);
                if (frame != null) {
                    sound.put(link.id(), new Sound(link, frame));
                    queue.addAll(frame.links);
                    bytes += frame.bytes;
                }
            }
        }
    }

    /** Returns the frame of an object that has no parts and no faults; null for any other. */
    private @Nullable Frame frameIfSound(ExpectedObject link, byte[] stored) {
        try {
            if (!ObjectReader.parts(link.id(), stored).isEmpty()) {
                return null;
            }
            StoredObject object = objects.reader().check(link.id(), link.kind(), stored);
            boolean[] isFaulty = {false};
            List<ExpectedObject> links = new ObjectCheck((position, problem) -> isFaulty[0] = true).of(link, object);
            return isFaulty[0]
                    ? null
                    : new Frame(checked.of(link.id(), link), object.stored().length, links, FaultSets.NONE);
        } catch (CorruptObjectException e) {
            return null;
        }
    }

    private void advance(Frame frame) {
        if (frame.next == frame.aheadTo) {
            readAhead(frame);
        }
        CheckedObjects.Fingerprint fingerprint =
                frame.fingerprints.get(frame.fingerprints.size() - (frame.aheadTo - frame.next));
        ExpectedObject link = frame.links.get(frame.next++);
        if (checked.contains(fingerprint)) {
            frame.faultSet = faults.sets().union(frame.faultSet, checked.faultSet(fingerprint));
            return;
        }
        Sound early = sound.remove(link.id());
        if (early != null && early.role().isSame(link)) {
            stack.push(early.frame());
            return;
        }
        byte[] stored = frame.ahead.get(link.id());
        enter(frame, link, fingerprint, stored == null ? objects.read(link.id()) : stored);
    }

    /** Reads the objects of the next links. A missing one is asked for again when its turn comes, which is rare. */
    private void readAhead(Frame frame) {
        dropAhead(frame);
        frame.aheadTo = Math.min(frame.links.size(), frame.next + READ_AT_ONCE);
        List<BlobId> unknown = new ArrayList<>();
        List<CheckedObjects.Fingerprint> fingerprints = new ArrayList<>(frame.aheadTo - frame.next);
        for (ExpectedObject link : frame.links.subList(frame.next, frame.aheadTo)) {
            CheckedObjects.Fingerprint fingerprint = checked.of(link.id(), link);
            fingerprints.add(fingerprint);
            if (!checked.contains(fingerprint) && !sound.containsKey(link.id())) {
                unknown.add(link.id());
            }
        }
        frame.fingerprints = fingerprints;
        if (unknown.size() < 2) {
            return;
        }
        frame.ahead = objects.read(unknown);
        for (byte[] stored : frame.ahead.values()) {
            frame.aheadBytes += stored.length;
        }
        aheadBytes += frame.aheadBytes;
        for (Iterator<Frame> lowest = stack.descendingIterator(); aheadBytes > AHEAD_BYTES_MAX && lowest.hasNext(); ) {
            Frame other = lowest.next();
            if (other != frame) {
                dropAhead(other);
            }
        }
    }

    private void dropAhead(Frame frame) {
        aheadBytes -= frame.aheadBytes;
        frame.aheadBytes = 0;
        frame.ahead = Map.of();
    }

    private void enter(
            Frame above, ExpectedObject link, CheckedObjects.Fingerprint fingerprint, byte @Nullable [] stored) {
        int[] faultSet = {FaultSets.NONE};
        long bytes = stored == null ? 0 : stored.length;
        List<ExpectedObject> links = List.of();
        try {
            StoredObject object = objects.check(link.id(), link.kind(), stored);
            bytes = object.stored().length;
            if (object.hasParts()) {
                bytes += addParts(object);
            }
            links = new ObjectCheck(
                            (position, problem) -> faultSet[0] = faults.add(position, link.id(), problem, faultSet[0]))
                    .of(link, object);
        } catch (CorruptObjectException e) {
            Map<BlobId, String> parts = objects.badParts(link.id(), stored);
            if (parts.isEmpty()) {
                parts = Map.of(link.id(), String.valueOf(e.getMessage()));
            }
            parts.forEach((id, problem) -> faultSet[0] = faults.add(link.position(), id, problem, faultSet[0]));
        }
        Frame frame = new Frame(fingerprint, bytes, links, faultSet[0]);
        if (links.isEmpty()) {
            finish(frame, above);
        } else {
            stack.push(frame);
        }
    }

    /**
     * Adds the parts of an object, which are objects too. Nothing but their content is expected of them, and that was
     * just read.
     */
    private long addParts(StoredObject object) {
        long bytes = 0;
        for (BlobId part : ObjectReader.parts(object.id(), object.stored())) {
            CheckedObjects.Fingerprint fingerprint = checked.of(part, PART);
            if (!checked.contains(fingerprint)) {
                checked.add(fingerprint, FaultSets.NONE);
            }
        }
        bytes += object.bodyTo() - object.bodyFrom();
        return bytes;
    }

    private void leave(Frame frame) {
        stack.pop();
        dropAhead(frame);
        finish(frame, stack.element());
    }

    private void finish(Frame frame, Frame above) {
        if (frame.fingerprint != null && checked.add(frame.fingerprint, frame.faultSet)) {
            faults.read(frame.bytes);
        }
        above.faultSet = faults.sets().union(above.faultSet, frame.faultSet);
    }
}

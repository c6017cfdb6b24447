package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import io.revtree.Keyring;
import io.revtree.Violation;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.spi.NodeRules;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The memory of one commit about its secrets, from its first edit to the gate. A sealed text does not tell what the gate
 * must know: whether this commit made it, and which rules its value breaks. Thread-safe.
 */
public final class Sealing {

    /** The value that stands for a new secret in a change id. No tree has it, since it is not a whole text. */
    private static final ByteString NEW_SECRET = ByteString.copyFromUtf8(SealedText.PREFIX);

    /** A secret that this commit has sealed, with the rules that it breaks. */
    private record Made(SecretValue plain, List<NodeRules.Breach> breaches) {}

    private final CommitKeys keys;

    /** Null until there is an entry, so that a tree without secrets pays nothing. */
    private @Nullable Memory memory;

    private volatile boolean admitsRetiredKeys;
    private volatile boolean choosesKey;
    private volatile boolean catchesUp;

    private static final class Memory {
        final Map<ByteString, Made> byText = new HashMap<>();

        /** The texts that were made for a key, a place and a value, so that a new try on another head encrypts nothing. */
        final Map<List<Object>, ByteString> byOrigin = new ConcurrentHashMap<>();

        /** The texts of retired keys that history has brought, by the texts that replace them. */
        final Map<ByteString, ByteString> renewed = new HashMap<>();

        final Map<ByteString, ByteString> revealed = new ConcurrentHashMap<>();
        final CipherPrefetcher prefetcher =
                new CipherPrefetcher(() -> Math.max(byOrigin.size(), revealed.size()), "sealed");
        final Set<ByteString> writtenRetired = new HashSet<>();
        final Set<ByteString> recalled = new HashSet<>();
        final List<SourceTree> sources = new ArrayList<>();
        final Set<BlobId> origins = new HashSet<>();
    }

    /** @param keyring the private keys that the commit may use; null for none */
    public Sealing(@Nullable Keyring keyring) {
        this(new CommitKeys(keyring, List.of()));
    }

    private Sealing(CommitKeys keys) {
        this.keys = keys;
    }

    /** Begins a commit whose author may not be allowed to reveal all secrets. */
    public static Sealing with(CommitKeys keys) {
        return new Sealing(keys);
    }

    public CommitKeys keys() {
        return keys;
    }

    /** Lets the commit bring back texts of retired keys, because it rolls another commit back. */
    public void admitRetiredKeys() {
        admitsRetiredKeys = true;
    }

    /** Lets the commit seal secrets with a key that the keyring lacks, because its writer names that key. */
    public void chooseKey() {
        choosesKey = true;
    }

    /**
     * Lets a working branch keep texts of retired keys when it merges a new key. Without the private key, its owner can only set them
     * anew, and that takes the new key. The merge back refuses them.
     */
    public void catchUp() {
        catchesUp = true;
    }

    public boolean catchesUp() {
        return catchesUp;
    }

    public boolean admitsRetiredKeys() {
        return admitsRetiredKeys;
    }

    CipherPrefetcher prefetcher() {
        return memory().prefetcher;
    }

    private synchronized Memory memory() {
        if (memory == null) {
            memory = new Memory();
        }
        return memory;
    }

    /** Returns a sealed text for a plain value. Only the same value at exactly the same place gets the same text. */
    synchronized ByteString seal(TreeSecrets secrets, SecretValue plain) {
        SecretValue kept = detached(plain);
        ByteString text = encrypted(secrets, kept);
        memory().byText.put(text, new Made(kept, List.of()));
        return text;
    }

    /** Copies a value, which may be a part of a large array. */
    private static SecretValue detached(SecretValue plain) {
        return plain.holding(ByteString.copyFrom(plain.bytes().asReadOnlyByteBuffer()));
    }

    private ByteString encrypted(TreeSecrets secrets, SecretValue plain) {
        return memory().byOrigin
                .computeIfAbsent(List.of(String.valueOf(secrets.keyId()), plain), origin -> secrets.sealed(plain));
    }

    /** Encrypts for a later {@link #seal}, unless the text that the value replaces turns out to have the same value. */
    void prepare(TreeSecrets secrets, SecretValue plain, @Nullable SecretValue replaced) {
        if (replaced == null
                || replaced.state(secrets.keyId()) != SecretValue.State.VALID
                || !plain.bytes().equals(reveal(replaced))) {
            ByteString _ = encrypted(secrets, detached(plain));
        }
    }

    /** Decrypts and encrypts for a later {@link #sealAgain}. */
    void prepareAgain(TreeSecrets secrets, SecretValue old, SecretValue place) {
        ByteString plain = revealFor(secrets, old);
        if (plain != null) {
            ByteString _ = encrypted(secrets, place.holding(plain));
        }
    }

    /** Returns the value of a text if it may get the key of a schema; else null. */
    private @Nullable ByteString revealFor(TreeSecrets secrets, SecretValue old) {
        return made(old) != null || trusts(secrets) ? reveal(old) : null;
    }

    private synchronized @Nullable Made made(SecretValue sealed) {
        return memory().byText.get(sealed.bytes());
    }

    /** Returns the plain value of a text that this commit has made; any other secret as it is. */
    SecretValue beforeSealing(SecretValue value) {
        Made made = made(value);
        return made == null ? value : made.plain();
    }

    /** Returns a text for the value of another one, at another place or with another key; null if it cannot be revealed. */
    synchronized @Nullable ByteString sealAgain(TreeSecrets secrets, SecretValue old, SecretValue place) {
        Made earlier = made(old);
        ByteString plain = revealFor(secrets, old);
        if (plain == null) {
            return null;
        }
        ByteString text = seal(secrets, place.holding(plain));
        if (earlier == null && !choosesKey && old.equals(place)) {
            memory().renewed.put(text, old.bytes());
        }
        noteBreaches(text, earlier == null ? List.of() : earlier.breaches());
        return text;
    }

    /** Returns whether revealed values may get the key of a schema. A merge could bring the key of an outsider. */
    private boolean trusts(TreeSecrets secrets) {
        String key = secrets.schema().sealingKey();
        Keyring keyring = keys.keyring();
        return choosesKey || (keyring != null && key != null && keyring.opens(key));
    }

    /** Returns why a text cannot be sealed again, with the remedy. */
    public String whyNotAgain(TreeSecrets secrets, SecretValue old) {
        if (keys.areWithheldFrom(old)) {
            return "needs the private key, which is used only for callers who may reveal this secret; ask one of them";
        }
        Keyring keyring = keys.keyring();
        return keyring == null || trusts(secrets)
                ? old.whyHidden(keyring)
                : "is not given to the key " + secrets.keyId() + ", which " + keyring.file()
                        + " lacks; use the file that has both keys";
    }

    /** Returns the place of a secret that this commit has sealed; null if there is none. */
    public synchronized @Nullable LazyPath somePlace() {
        return memory == null
                ? null
                : memory.byText.values().stream()
                        .map(made -> made.plain().place())
                        .findAny()
                        .orElse(null);
    }

    /** Returns the value of a text that this commit has made for its place, or that the keys reveal; else null. */
    @Nullable
    ByteString reveal(SecretValue sealed) {
        Made made = made(sealed);
        Keyring keyring = keys.of(sealed);
        return made != null && made.plain().context().equals(sealed.context())
                ? made.plain().bytes()
                : keyring == null
                        ? null
                        : memory().revealed.computeIfAbsent(sealed.withContext(), same -> sealed.revealed(keyring));
    }

    /** Notes the rules that the value of a text breaks, if this commit has made the text. */
    synchronized void noteBreaches(ByteString text, List<NodeRules.Breach> breaches) {
        memory().byText.computeIfPresent(text, (same, made) -> new Made(made.plain(), breaches));
    }

    /** Returns the violations of the rules that the value of a text breaks; none if this commit has not made the text. */
    public synchronized List<Violation> violations(SecretValue sealed) {
        Made made = made(sealed);
        List<Violation> violations = new ArrayList<>(0);
        for (NodeRules.Breach breach : made == null ? List.<NodeRules.Breach>of() : made.breaches()) {
            violations.add(sealed.violation(breach.rule(), breach.message()));
        }
        return violations;
    }

    /** Notes a text of a retired key that an edit has brought, as from an outdated file. */
    synchronized void noteWritten(SecretValue retired) {
        if (!memory().recalled.contains(retired.bytes())) {
            memory().writtenRetired.add(retired.bytes());
        }
    }

    /** Notes a secret that the commit has read from the history, so that an edit may bring it back. */
    public synchronized void noteRecalled(SecretValue old) {
        memory().recalled.add(old.bytes());
    }

    /** Notes a hashed tree that the commit takes values from, with the secrets of its schema. */
    public synchronized void noteSource(@Nullable TreeSecrets secrets, Tree tree) {
        memory().sources.add(new SourceTree(secrets, tree));
    }

    public synchronized List<SourceTree> sources() {
        return List.copyOf(memory().sources);
    }

    /** Notes a stored commit that this one takes values from, as by a restore. Its texts may only be resealings of those of the head. */
    public synchronized void noteOrigin(BlobId commit) {
        memory().origins.add(commit);
    }

    public synchronized Set<BlobId> origins() {
        return memory == null ? Set.of() : Set.copyOf(memory.origins);
    }

    /** Returns whether an edit has brought a text of a retired key, rather than the history. */
    public synchronized boolean isWritten(SecretValue retired) {
        return memory().writtenRetired.contains(retired.bytes());
    }

    /**
     * Returns the later of two hashed trees with one value for all secrets that this commit has sealed. A text that it has only given
     * the present key is as it came, so that a proposal has one change id for callers with and without the private key.
     */
    public synchronized Tree blanked(TreeSecrets secrets, Tree before, Tree after) {
        Map<ByteString, Made> made = memory().byText;
        Map<ByteString, ByteString> renewed = memory().renewed;
        return made.isEmpty()
                ? after
                : secrets.replaced(
                        after,
                        secrets.changes(before, after),
                        value -> made.containsKey(value.bytes())
                                ? renewed.getOrDefault(value.bytes(), NEW_SECRET)
                                : value.bytes());
    }
}

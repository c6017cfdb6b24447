package io.revtree.store.redis;

import io.revtree.store.HostPort;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.TlsSettings;
import io.revtree.store.UnacknowledgedWriteException;
import io.revtree.store.UnknownOutcomeException;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates failed requests and error replies into a {@link StoreException} that names the problem and the remedy. */
final class RedisFaults {

    private static final Pattern NAMED_USER = Pattern.compile("(?i)user \\S+ has no permissions");

    private static final Set<String> LOGIN_REFUSALS = Set.of("WRONGPASS", "NOAUTH", "NOPERM");

    private final RedisSettings settings;
    private final RedisKeys keys;

    RedisFaults(RedisSettings settings) {
        this.settings = settings;
        keys = new RedisKeys(settings.prefix());
    }

    /** Returns the exception for a failed request that changes nothing, so that a lost answer does no harm. */
    StoreException reading(RequestFailedException e) {
        return e.refusal() == null ? unreachable(e) : refused(e.server(), e.refusal());
    }

    /** Returns the exception for a sentinel that does not answer, or refuses to. */
    StoreException askingSentinel(RequestFailedException e) {
        ErrorReply refusal = e.refusal();
        return refusal != null && LOGIN_REFUSALS.contains(refusal.code())
                ? new StoreException("the sentinel at " + e.server() + " refuses the login (" + withoutUser(refusal)
                        + "); correct the options sentinelUser and sentinelPassword")
                : reading(e);
    }

    /** Returns the exception for a failed write. Its outcome is unknown if the server may have received it. */
    StoreException writing(RequestFailedException e) {
        if (!e.sent()) {
            return reading(e);
        }
        boolean needsAck = settings.ack() != null;
        String message = "the answer of Redis at " + e.server() + " to a write was lost (" + e.reason()
                + "); it may have been written or not, "
                + (needsAck ? "and a failover may lose it" : "read to find out")
                + "; if the server needs longer than "
                + settings.requestTimeout().toMillis()
                + " ms, raise requestTimeout; if it closes the connection at large values, raise its proto-max-bulk-len";
        return needsAck ? new UnacknowledgedWriteException(message, e) : new UnknownOutcomeException(message, e);
    }

    private StoreException unreachable(RequestFailedException e) {
        if (!e.sent() && e.isTlsFailure()) {
            return new StoreException(
                    "Redis at " + e.server() + " fails the TLS handshake (" + e.reason() + "); " + tlsRemedy(), e);
        }
        String remedy = e.sent()
                ? "check that it runs and is not overloaded; requestTimeout is "
                        + settings.requestTimeout().toMillis() + " ms"
                : settings.hosts().isEmpty()
                        ? "start it, or correct the settings of the client"
                        : "start it, or correct the host and port in the URL; " + tlsRemedy();
        return new StoreUnavailableException(
                "Redis at " + e.server() + " does not answer (" + e.reason() + "); " + remedy, e);
    }

    /** Returns advice on TLS, because a server may end a failed handshake without a reason. */
    private String tlsRemedy() {
        TlsSettings tls = settings.tls();
        if (tls == null) {
            return "if it uses TLS, write rediss:// or tls=true";
        }
        return "it must use TLS, with a certificate that names its host, or tlsName, and is signed by an authority in ca"
                + (tls.keys() == null
                        ? "; if it requires a client certificate, name one with cert and key"
                        : ", and must trust the certificate in cert");
    }

    /** Returns the exception for an error reply. The server has not carried out the command. */
    StoreException refused(String server, ErrorReply reply) {
        String redis = "Redis at " + server;
        return switch (reply.code()) {
            case "WRONGPASS" ->
                new StoreException(redis + " refuses the user or the password of the URL; correct them");
            case "NOAUTH" ->
                new StoreException(
                        redis + " requires a password; write user:password@host or :password@host in the URL");
            case "NOPERM" ->
                new StoreException(redis + " does not permit this user a command or key (" + withoutUser(reply)
                        + "); grant the keys and channels that begin with " + keys.tag() + " (ACL SETUSER: ~"
                        + keys.tag() + "* &" + keys.tag() + "*) and the commands that the manual lists");
            case "OOM" ->
                new StoreUnavailableException(redis
                        + " has reached its memory limit and refuses writes; nothing was written; raise maxmemory, then"
                        + " prune old history");
            case "READONLY" -> isReplica(server);
            case "MOVED", "ASK", "TRYAGAIN", "CLUSTERDOWN" ->
                new StoreUnavailableException(redis + " does not serve slot " + keys.slot() + " of " + keys.tag()
                        + " at present (" + reply.text()
                        + "); wait until the failover or the move of the slot has ended, or repair the cluster"
                        + " (redis-cli --cluster check)");
            case "LOADING" -> new StoreUnavailableException(redis + " is still loading its data; wait");
            case "MASTERDOWN" ->
                new StoreUnavailableException(
                        redis + " is a replica without a connection to its master; wait until the failover has ended");
            case "BUSY" ->
                new StoreUnavailableException(
                        redis + " is busy with a long script of another client; wait, or end it with SCRIPT KILL");
            case "MISCONF" ->
                new StoreUnavailableException(redis + " cannot write to its disk and refuses writes (" + reply.text()
                        + "); free space on that disk, and see its log");
            case "NOREPLICAS" ->
                new StoreUnavailableException(
                        redis + " has too few replicas for its min-replicas-to-write; start them");
            case "DENIED" ->
                new StoreException(redis + " is in protected mode and refuses other machines; set a password there and"
                        + " write it in the URL");
            case "WRONGTYPE" ->
                new StoreException(redis + " has a key of another program below " + keys.tag()
                        + "; choose another name in the URL's path");
            default -> refusedWithoutCode(redis, reply);
        };
    }

    private StoreException refusedWithoutCode(String redis, ErrorReply reply) {
        String text = reply.text();
        if (text.contains("max number of clients")) {
            return new StoreUnavailableException(
                    redis + " has as many clients as its maxclients allows; raise maxclients");
        }
        if (text.contains("invalid bulk length") || text.contains("maximum allowed size")) {
            return new StoreException(redis + " refuses a value as too large; raise its proto-max-bulk-len");
        }
        if (text.contains("without any password configured") || text.contains("invalid password")) {
            return new StoreException(redis + " refuses the password of the URL (" + text + "); correct it");
        }
        if (text.contains("unknown command")) {
            return new StoreException(
                    redis + " lacks a required command (" + text + "); it must be Redis 6.2 or newer");
        }
        return new StoreException(redis + " refused: " + withoutUser(reply) + "; see its log");
    }

    private static String withoutUser(ErrorReply reply) {
        return NAMED_USER.matcher(reply.text()).replaceAll("this user has no permissions");
    }

    /**
     * Returns the exception for a server that refuses a store which was accepted before. The reason may pass: a new
     * password has not reached both sides yet, or the server has just taken over and is not configured yet.
     */
    StoreUnavailableException refusedAgain(StoreException e) {
        return e instanceof StoreUnavailableException passing
                ? passing
                : new StoreUnavailableException(e.getMessage() + " (this store was accepted before)", e);
    }

    /** Returns the exception for a write that too few servers acknowledged in time. */
    UnknownOutcomeException notAcknowledged(String server, AckRequirement ack, @Nullable Object reply) {
        String received = reply instanceof ErrorReply error ? withoutUser(error) : "got " + reply;
        String remedy = ack.aof()
                ? "a crash or a failover may lose it; check that the servers run and keep up, each with appendonly"
                        + " yes and appendfsync always or everysec"
                : "a failover may lose it; check that the replicas run and keep up";
        return new UnacknowledgedWriteException(
                "Redis at " + server + " has a write that was not acknowledged as ack=" + ack + " requires within "
                        + ack.timeout().toMillis() + " ms (" + received + "); " + remedy,
                null);
    }

    /** Returns the exception for a server that does not support the option {@code ack}. */
    StoreException cannotAcknowledge(String server, AckRequirement ack, ErrorReply reply) {
        String remedy = ack.aof()
                ? "it must be Redis 7.2 or newer with appendonly yes; otherwise omit ack and set appendfsync always on"
                        + " the server"
                : "omit ack";
        return new StoreException(
                "Redis at " + server + " does not support ack=" + ack + " (" + withoutUser(reply) + "); " + remedy);
    }

    StoreException evicts(String server, String policy) {
        return new StoreException("Redis at " + server + " has maxmemory-policy " + policy
                + ", which deletes keys of a tree when memory is short; set noeviction (CONFIG SET maxmemory-policy"
                + " noeviction) or one of the volatile policies");
    }

    /** Returns the exception for a server that does not report its eviction policy. */
    StoreException hidesEviction(String server, @Nullable Object info) {
        String reason = info instanceof ErrorReply error ? withoutUser(error) : "INFO has no maxmemory_policy";
        return new StoreException("Redis at " + server
                + " does not report whether it evicts keys when memory is short ("
                + reason + "); grant the user INFO (ACL SETUSER: +info), or make sure that the policy is noeviction"
                + " or a volatile one and add eviction=checked to the URL");
    }

    StoreException isInCluster(HostPort server) {
        return new StoreException("Redis at " + server + " is a Cluster node; write redis-cluster://" + server + "/…");
    }

    StoreException isNotInCluster(HostPort server) {
        return new StoreException("Redis at " + server + " is not a Cluster node; write redis://" + server + "/…");
    }

    StoreUnavailableException isReplica(String server) {
        return new StoreUnavailableException("Redis at " + server
                + " is a replica; wait until the failover has ended, or name the master in the URL");
    }

    /** Returns the exception for an operation that must end at the server where it began. */
    StoreUnavailableException interrupted(String server) {
        return new StoreUnavailableException("the connection to Redis at " + server
                + " failed during an operation of several steps, which cannot continue over another one; try again");
    }

    /**
     * Returns the exception for a missing master.
     *
     * @param unreachable the failed request to a server of the URL, if none of them answered
     */
    StoreUnavailableException noMaster(String reasons, @Nullable RequestFailedException unreachable) {
        return new StoreUnavailableException(
                "no master for " + settings.shown() + " was found: " + reasons, unreachable);
    }

    StoreException closed() {
        return new StoreException("the store at " + settings.shown() + " is closed; open it again");
    }
}

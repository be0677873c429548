package io.althing.security;

import io.althing.files.AtRest;
import io.althing.files.EditedText;
import io.althing.files.MountedSecret;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bearer tokens by their SHA-256, from a file of this node that only its owner may read. A change of the file takes effect once
 * {@link #refresh} has found it the same twice; a changed file that is bad adds nobody, revokes the tokens it lacks, and is
 * logged once.
 *
 * <p>Any thread. Judging looks up the digest, whose timing tells nothing of a token, and does no I/O; {@link #refresh} does, so call it elsewhere, on one thread.
 */
public final class TokenFile implements Authenticator {
    private static final Logger LOG = LoggerFactory.getLogger(TokenFile.class);
    private static final Set<PosixFilePermission> OWNER_ONLY = EnumSet.of(PosixFilePermission.OWNER_READ,
            PosixFilePermission.OWNER_WRITE);

    private final Path file;
    private final Region own;
    private final InstantSource clock;
    private final AtRest<Stamp> atRest = new AtRest<>();
    /** Other tokens than before, or the word that there are none. */
    private static final Pattern TOKENS = Pattern.compile("[0-9a-f]{64}|\"tokens\"\\s*:\\s*\\[\\s*]");
    /** A string, as group 1, or what other formats than JSON take for a comment. */
    private static final Pattern STRING_OR_COMMENT = Pattern
            .compile("(\"(?:[^\"\\\\\\n]++|\\\\.)*+\")|/\\*(?s:.*?)\\*/|//.*|#.*");
    private volatile Contents contents;
    private String complaint = "";

    /** The digest of the file: all tokens' digests have one length, and some tools give all files one time. */
    private record Stamp(Sha256 content) {
        /** No token file has it, so whatever lies there next is read. */
        private static final Stamp NONE = new Stamp(Sha256.of("no file"));
    }

    /** Of two entries with one digest, the later counts. */
    private record Contents(Stamp stamp, List<TokenEntry> entries, Map<Sha256, Holder> holders) {
        Contents(Stamp stamp, List<TokenEntry> entries) {
            this(stamp, entries, entries.stream().collect(Collectors.toMap(TokenEntry::sha256,
                    entry -> new Holder(entry.expires(), entry.actor()), (_, later) -> later)));
        }
    }

    private record Holder(Optional<Instant> expires, Actor actor) {}

    /**
     * Reads the file.
     *
     * @param own the node's region; agents of other regions are not known here, whatever the file says
     * @throws TokenFileException if it is missing, readable by others, or not a token file
     */
    public TokenFile(Path file, Region own, InstantSource clock) {
        this.clock = clock;
        this.file = file;
        this.own = own;
        this.contents = load();
    }

    @Override
    public Judgement authenticate(Optional<String> authorization) {
        if (authorization.isEmpty()) {
            return new Judgement.Known(Actor.anonymous());
        }
        Optional<String> token = BearerToken.in(authorization.get());
        if (token.isEmpty()) {
            return new Judgement.Refused(BearerToken.NONE);
        }
        Holder holder = contents.holders().get(TokenEntry.digest(token.get()));
        return holder == null ? Judgement.Refused.UNKNOWN : authenticate(holder);
    }

    private Judgement authenticate(Holder holder) {
        Optional<Instant> end = holder.expires().filter(at -> !clock.instant().isBefore(at));
        return end
                .<Judgement>map(at -> new Judgement.Refused(
                        "this token of '" + holder.actor().id() + "' expired at " + at + "; ask for a new one"))
                .orElseGet(() -> new Judgement.Known(holder.actor()));
    }

    @Override
    public List<TokenEntry> inFile() {
        return contents.entries();
    }

    @Override
    public void refresh() {
        try {
            if (atRest.look(stamp()).filter(stamp -> !stamp.equals(contents.stamp())).isPresent()) {
                contents = load();
                complaint = "";
                LOG.info("token file {} was read again: {} tokens are active", file, contents.entries().size());
            }
        } catch (IOException | TokenFileException e) {
            String why = e instanceof IOException ? e.toString() : String.valueOf(e.getMessage());
            int revoked = revokeMissing();
            if (revoked > 0 || !why.equals(complaint)) {
                complaint = why;
                LOG.warn(
                        "token file {} changed and cannot be used: {}; {} tokens whose digest it has no more are revoked, the"
                                + " other former ones stay active",
                        file, why, revoked);
            }
        }
    }

    /** Somebody who comments a token out, or takes it out and mistypes elsewhere, has revoked it all the same. A file that is empty or cut off before its first token is none. */
    private int revokeMissing() {
        List<TokenEntry> former = contents.entries();
        try {
            String text = EditedText.lenient(Files.readAllBytes(file));
            String meant = STRING_OR_COMMENT.matcher(text).replaceAll("$1");
            List<TokenEntry> kept = former.stream().filter(entry -> meant.contains(entry.sha256().value())).toList();
            if (!kept.isEmpty() || TOKENS.matcher(text).find()) {
                contents = new Contents(Stamp.NONE, kept);
            }
        } catch (IOException unreadable) {
            LOG.debug("nothing is revoked by a file that cannot be read", unreadable);
        }
        return former.size() - contents.entries().size();
    }

    private Contents load() {
        try {
            Stamp stamp = stamp();
            requirePrivate();
            return new Contents(stamp,
                    TokenFileFormat.read(EditedText.read(file).getBytes(StandardCharsets.UTF_8)).stream()
                            .filter(entry -> entry.region().filter(region -> !region.equals(own)).isEmpty()).toList());
        } catch (IllegalArgumentException e) {
            throw new TokenFileException("token file " + file + " is not usable: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new TokenFileException("token file " + file + " cannot be read (" + e
                    + "); create it with 'althing up' or give its path in the node's configuration", e);
        }
    }

    private Stamp stamp() throws IOException {
        return new Stamp(Sha256.of(Files.readAllBytes(file)));
    }

    private void requirePrivate() throws IOException {
        if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return;
        }
        Set<PosixFilePermission> granted = Files.readAttributes(file, PosixFileAttributes.class).permissions();
        if (!OWNER_ONLY.containsAll(granted) && !MountedSecret.is(file)) {
            throw new TokenFileException("token file " + file
                    + " may be read or changed by others than its owner; run: chmod 600 " + file);
        }
    }
}

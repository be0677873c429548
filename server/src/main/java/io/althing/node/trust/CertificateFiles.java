package io.althing.node.trust;

import io.althing.client.FileErrors;
import io.althing.files.AtRest;
import io.althing.files.Reread;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Has changed certificate files used once they are at rest, and tries again at each look while that fails. One thread looks. */
public final class CertificateFiles {
    private final Use use;
    private final Consumer<String> complain;
    private final Reread<Content, RuntimeException> content;
    private final AtRest<Content> atRest = new AtRest<>();
    private Content tried;
    private volatile boolean unfit;

    /** Puts the files to use as they are now. */
    @FunctionalInterface
    interface Use {
        void now() throws IOException;
    }

    /** @param digest of all files together; empty while one is unreadable */
    private record Content(String digest, Optional<String> unreadable) {}

    /** Files as they were before anything loaded them, so that no later change is missed. */
    public record Before(List<Path> files, Content content) {
        Before(List<Path> files) {
            this(files, read(files));
        }
    }

    /** @param complain told why the files cannot be used, once for each change */
    CertificateFiles(Before before, InstantSource clock, Use use, Consumer<String> complain) {
        this.use = use;
        this.complain = complain;
        this.content = new Reread<>(before.files(), clock, () -> read(before.files()));
        this.tried = before.content();
    }

    void look() {
        atRest.look(content.get()).filter(now -> unfit || !now.equals(tried)).ifPresent(now -> {
            Optional<String> fault = now.unreadable().or(this::faultOfUse);
            unfit = fault.isPresent();
            fault.filter(why -> !now.equals(tried)).ifPresent(complain);
            tried = now;
        });
    }

    /** Whether the former certificate stays active. */
    boolean unfit() {
        return unfit;
    }

    private Optional<String> faultOfUse() {
        try {
            use.now();
            return Optional.empty();
        } catch (IOException | IllegalStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static Content read(List<Path> files) {
        MessageDigest digest = Sha256.begin();
        for (Path file : files) {
            try {
                byte[] bytes = Files.readAllBytes(file);
                digest.update(bytes);
                digest.update((byte) bytes.length);
            } catch (IOException e) {
                return new Content("", Optional.of(FileErrors.with(file, e)));
            }
        }
        return new Content(Sha256.of(digest).value(), Optional.empty());
    }
}

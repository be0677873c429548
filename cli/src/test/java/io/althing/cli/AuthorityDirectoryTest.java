package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.certs.CertificateAuthority;
import io.althing.certs.NodeDirectory;
import io.althing.client.ExitCode;
import io.althing.raft.transport.NodeCertificates;
import io.althing.raft.transport.PeerIdentity;
import io.althing.raft.transport.PemFiles;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code althing certs} with an authority of two years and two nodes whose certificates have expired. */
class AuthorityDirectoryTest {
    private static final List<String> STEPS = List.of("--authority begin ", "", "--authority finish ");

    private final Path dir;
    private final StringWriter said = new StringWriter();
    private final X509Certificate first;

    AuthorityDirectoryTest(@TempDir Path dir) throws IOException {
        this.dir = dir;
        var then = new CertificateAuthority.Sources(InstantSource.fixed(Instant.now().minus(Duration.ofDays(730))),
                new SecureRandom());
        var authority = CertificateAuthority.create(dir.resolve("ca"), "town", CertificateAuthority.AUTHORITY_LIFE,
                then);
        for (String name : List.of("n1", "n2")) {
            authority.issue(new NodeId(name), new Region("us"), CertificateAuthority.NODE_LIFE, node(name));
        }
        first = authority.trusted().getFirst();
    }

    /** A word that begins with a slash is a path in the test's directory. */
    private int certs(String line) {
        String[] words = Arrays.stream(("certs " + line).split(" +"))
                .map(word -> word.startsWith("/") ? dir + word : word).toArray(String[]::new);
        return Cli.run(said, words);
    }

    private void done(String line) {
        assertThat(certs(line)).as("%s", said).isZero();
    }

    private void refused(String line, String why) throws IOException {
        Map<Path, String> before = files();
        assertThat(certs(line)).as("%s", said).isEqualTo(ExitCode.USAGE);
        assertThat(said.toString()).contains(why);
        assertThat(files()).isEqualTo(before);
    }

    private Map<Path, String> files() throws IOException {
        Map<Path, String> all = new TreeMap<>();
        try (Stream<Path> files = Files.walk(dir)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.put(file, Files.readString(file));
            }
        }
        return all;
    }

    private void steps(int from, int to, String nodes) {
        STEPS.subList(from, to).forEach(step -> done("rotate --ca /ca " + step + nodes));
    }

    private NodeDirectory node(String name) {
        return new NodeDirectory(dir.resolve(name));
    }

    private void assertOfTheNewAuthorityAlone(String name) throws Exception {
        List<X509Certificate> trusted = PemFiles.certificates(node(name).files().authorities());
        assertThat(trusted).doesNotContain(first).isEqualTo(PemFiles.certificates(dir.resolve("ca/authority.pem")));
        node(name).certificate().verify(trusted.getFirst().getPublicKey());
    }

    private void copyAuthority() throws IOException {
        Files.createDirectory(dir.resolve("copy"));
        for (String name : List.of("authority.pem", "authority.key", "authorities.pem", "cluster-id")) {
            Files.copy(dir.resolve("ca").resolve(name), dir.resolve("copy").resolve(name),
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 3, ''", "0, 3, --authority begin", "0, 1, ''", "0, 1, --authority begin",
            "0, 1, --authority finish", "0, 2, ''", "1, 3, ''"})
    void an_outdated_copy_of_the_authority_changes_no_node(int copiedAfter, int usedAfter, String step)
            throws IOException {
        steps(0, copiedAfter, "/n1");
        copyAuthority();
        steps(copiedAfter, usedAfter, "/n1");
        refused("rotate --ca /copy " + step + " /n2 /n1", "is outdated");
    }

    @Test
    void an_outdated_copy_does_not_issue_anew_where_the_certificate_was_deleted() throws IOException {
        copyAuthority();
        steps(0, 3, "/n1");
        Files.delete(node("n1").files().certificate());
        refused("issue n1.us --ca /copy --out /n1", "is outdated");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void a_node_that_missed_steps_is_rotated_afterwards(int taken) throws Exception {
        steps(0, taken, "/n1 /n2");
        steps(taken, 3, "/n1");
        done("rotate --ca /ca /n2");
        assertOfTheNewAuthorityAlone("n2");
    }

    @Test
    void a_node_that_missed_a_whole_change_is_rotated_before_the_next_begins() throws IOException {
        steps(0, 3, "/n1");
        refused("rotate --ca /ca --authority begin /n1 /n2", "rotate it first");
    }

    @Test
    void a_change_is_given_up_by_putting_the_former_authorities_back() throws IOException {
        copyAuthority();
        steps(0, 2, "/n1");
        Files.copy(dir.resolve("copy/authorities.pem"), node("n1").files().authorities(),
                StandardCopyOption.REPLACE_EXISTING);
        done("rotate --ca /copy /n1");
    }

    @Test
    void a_lost_authority_is_followed_by_a_new_one_and_lost_authorities_are_written_again() throws IOException {
        Files.delete(node("n2").files().authorities());
        done("init /fresh --cluster-id town");
        done("rotate --ca /fresh /n1 /n2");
    }

    @Test
    void a_node_that_went_over_to_an_own_pki_comes_back_only_if_the_authority_trusts_that() throws IOException {
        NodeCertificates.create("company", Duration.ofDays(9), InstantSource.system(), new SecureRandom())
                .issue(new PeerIdentity("town", "us", "n1"), Duration.ofDays(1), node("n1").files());
        refused("rotate --ca /ca /n1", "is outdated");
        Path both = dir.resolve("ca/authorities.pem");
        Files.writeString(both, Files.readString(node("n1").files().authorities()) + Files.readString(both));
        steps(1, 3, "/n1 /n2");
    }

    private void beginCutShortAt(String file) throws IOException {
        Path obstacle = Files.createDirectories(dir.resolve("ca/" + file + ".new/x"));
        assertThat(certs("rotate --ca /ca --authority begin /n1")).isEqualTo(ExitCode.USAGE);
        Files.delete(obstacle);
    }

    @Test
    void a_change_that_was_cut_short_before_the_new_key_cannot_be_finished_but_begun_again() throws Exception {
        beginCutShortAt("authority.key");
        done("rotate --ca /ca /n1");
        refused("rotate --ca /ca --authority finish /n1", "`--authority begin`");
        steps(0, 3, "/n1");
        assertOfTheNewAuthorityAlone("n1");
    }

    @Test
    void a_change_that_was_cut_short_after_the_new_key_goes_on() throws Exception {
        beginCutShortAt("authority.pem");
        steps(1, 3, "/n1");
        assertOfTheNewAuthorityAlone("n1");
    }

    @Test
    void a_key_of_another_authority_issues_nothing() throws IOException {
        done("init /other --cluster-id town");
        Files.move(dir.resolve("other/authority.key"), dir.resolve("ca/authority.key"),
                StandardCopyOption.REPLACE_EXISTING);
        refused("rotate --ca /ca /n1", "is not that of");
    }

    @ParameterizedTest
    @ValueSource(strings = {"authorities.pem", "authority.key"})
    void the_files_of_an_own_pki_are_not_replaced_by_a_new_authority(String name) throws IOException {
        Files.writeString(Files.createDirectory(dir.resolve("own")).resolve(name), "mine");
        refused("rotate --ca /own /n1", "your own PKI");
        refused("init /own --cluster-id town", name + " is there already");
    }

    @Test
    void a_key_that_waits_for_its_certificate_is_not_replaced() throws IOException {
        Files.writeString(Files.createDirectory(dir.resolve("n3")).resolve("node.key"), "mine");
        refused("issue n3.us --ca /ca --out /n3", "node.key is there already");
    }

    @ParameterizedTest
    @CsvSource({"init /new --cluster-id town, authority.pem", "issue n3.us --ca /ca --out /new, node.pem"})
    void a_command_that_was_cut_short_can_be_repeated(String command, String last) throws IOException {
        Path obstacle = Files.createDirectories(dir.resolve("new/" + last + ".new/x"));
        assertThat(certs(command)).isEqualTo(ExitCode.USAGE);
        Files.delete(obstacle);
        done(command);
    }

    @ParameterizedTest
    @CsvSource({"'init /new --cluster-id town,inc', --cluster-id", "init /new --cluster-id a/b, --cluster-id",
            "init /new --cluster-id town --days 99999999, --days", "rotate --ca /ca --days 99999999 /n1, --days",
            "issue n3.us --ca /ca --out /n3 --days 99999999, --days"})
    void what_no_certificate_can_hold_is_refused(String command, String option) throws IOException {
        refused(command, option);
    }

    @Test
    void a_change_without_a_key_is_begun_again_though_a_node_was_given_its_authorities() throws Exception {
        beginCutShortAt("authority.key");
        Files.copy(dir.resolve("ca/authorities.pem"), node("n1").files().authorities(),
                StandardCopyOption.REPLACE_EXISTING);
        steps(0, 3, "/n1");
        assertOfTheNewAuthorityAlone("n1");
    }

    @Test
    void an_authority_whose_certificate_was_moved_away_goes_on_with_its_key() throws IOException {
        Files.delete(dir.resolve("ca/authority.pem"));
        done("rotate --ca /ca /n1");
        assertThat(PemFiles.certificates(dir.resolve("ca/authority.pem"))).containsExactly(first);
        assertThat(node("n1").isOf(List.of(first))).isTrue();
    }

    @Test
    void init_keeps_the_key_of_an_authority_whose_certificate_was_moved_away() throws IOException {
        Files.delete(dir.resolve("ca/authority.pem"));
        refused("init /ca --cluster-id city", "authority.key is there already");
        done("init /ca --cluster-id town");
        assertThat(PemFiles.certificates(dir.resolve("ca/authority.pem"))).containsExactly(first);
        assertThat(said.toString()).contains("kept");

        Files.delete(dir.resolve("ca/authority.pem"));
        Files.delete(dir.resolve("ca/authorities.pem"));
        refused("init /ca --cluster-id town", "authority.key is there already");
    }

    @Test
    void a_change_that_never_began_is_not_reported_as_finished() {
        done("rotate --ca /ca --authority finish /n1");
        assertThat(said.toString()).contains("no change of the authority is under way")
                .doesNotContain("no longer trusted");
        steps(0, 2, "/n1 /n2");
        steps(2, 3, "/n1");
        said.getBuffer().setLength(0);
        steps(2, 3, "/n2");
        assertThat(said.toString()).contains("no longer trusted", "every copy of endpoints.json");
    }

    @Test
    void who_rotates_with_an_unrelated_authority_is_told_that_the_node_leaves_the_others() {
        done("rotate --ca /ca /n1");
        done("init /fresh --cluster-id town");
        assertThat(said.toString()).doesNotContain("warning");
        done("rotate --ca /fresh /n1");
        assertThat(said.toString()).contains("warning: " + node("n1").path() + " had a certificate of no authority");
    }
}

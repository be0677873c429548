package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.KeyStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The commands by which docs/operate/certificates.md adds an authority to Java's, with a temporary directory for /etc/althing. */
@EnabledOnOs(OS.LINUX)
class TrustStoreCommandsTest {
    @Test
    void without_java_home_the_store_holds_the_own_authority_beside_those_of_java(@TempDir Path dir) throws Exception {
        Path java = Path.of(System.getProperty("java.home"));
        KeyStore usual = KeyStore.getInstance(java.resolve("lib/security/cacerts").toFile(), (char[]) null);
        Files.write(dir.resolve("authority.pem"), usual.getCertificate(usual.aliases().nextElement()).getEncoded());
        String commands = Files.readString(Path.of("../docs/operate/certificates.md")).split("## Java's trust store",
                -1)[1]
                .split("```", -1)[1];
        ProcessBuilder bash = new ProcessBuilder("bash", "-c", "umask 077" + commands.replace("/etc/althing", "new"))
                .directory(dir.toFile())
                .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        bash.environment().remove("JAVA_HOME");
        bash.environment().put("PATH", java.resolve("bin") + ":" + System.getenv("PATH"));

        assertThat(bash.start().waitFor()).isZero();

        KeyStore made = KeyStore.getInstance(dir.resolve("new/cacerts").toFile(), (char[]) null);
        assertThat(made.size()).isEqualTo(usual.size() + 1);
        assertThat(made.isCertificateEntry("own")).isTrue();
        assertThat(Files.getPosixFilePermissions(dir.resolve("new"))).contains(PosixFilePermission.OTHERS_EXECUTE);
    }
}

package io.althing.chaos.failpoint;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** A Java agent of this class path needs an archive that names it, and nothing else in it. */
public final class AgentJar {
    private AgentJar() {}

    /** The flag that runs the agent in another process, its archive written to the directory. */
    public static String flag(Class<?> agent, Path directory, String argument) throws IOException {
        return "-javaagent:" + write(agent, directory) + "=" + argument;
    }

    /** Runs the agent in this process. A virtual machine does not attach to itself, so the JDK's {@code jcmd} does. */
    public static void attach(Class<?> agent, Path directory) throws IOException, InterruptedException {
        Process jcmd = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Long.toString(ProcessHandle.current().pid()), "JVMTI.agent_load",
                "\"" + write(agent, directory).toAbsolutePath() + "\"").redirectErrorStream(true).start();
        String said = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (jcmd.waitFor() != 0) {
            throw new IOException("jcmd could not load " + agent.getSimpleName() + ": " + said);
        }
    }

    private static Path write(Class<?> agent, Path directory) throws IOException {
        Path jar = directory.resolve(agent.getSimpleName() + ".jar");
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(new Attributes.Name("Premain-Class"), agent.getName());
        manifest.getMainAttributes().putValue("Agent-Class", agent.getName());
        manifest.getMainAttributes().putValue("Can-Redefine-Classes", "true");
        try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            out.finish();
        }
        return jar;
    }
}

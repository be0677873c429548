package io.althing.stages;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.net.URL;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

/**
 * The test classes that use a process, a browser, a Raft node, simulated agents or the workshop, be it through their fixtures. Reads that from the
 * class files.
 */
public final class CostlyClasses {
    /** What starts a process or a Raft node. */
    public static final List<String> STARTERS = List.of("java.lang.ProcessBuilder", "io.althing.local.Processes",
            "io.althing.local.LocalCluster", "io.althing.node.NodeMain", "io.althing.node.AgentMain",
            "io.althing.raft.RaftNode", "io.althing.raft.registry.JraftStore");

    /** The fixture that runs three regions' agents through minutes of simulated time. */
    public static final String AGENTS = "io.althing.agent.World";

    private static final String WORKSHOP = "io.althing.chaos.";
    private static final Pattern TEST_CODE = Pattern.compile("/target/test-classes/|-tests\\.jar!/");

    private final Map<String, List<String>> uses = new ConcurrentHashMap<>();
    private final Map<Class<?>, Boolean> known = new ConcurrentHashMap<>();

    boolean contains(Class<?> test) {
        return known.computeIfAbsent(test, this::search);
    }

    private boolean search(Class<?> test) {
        Set<String> seen = new HashSet<>(Set.of(test.getName()));
        var open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            String name = open.remove();
            if (STARTERS.contains(name) || name.equals(AGENTS) || name.startsWith(WORKSHOP)) {
                return true;
            }
            uses.computeIfAbsent(name, _ -> usedBy(name, test.getClassLoader())).stream().filter(seen::add)
                    .forEach(open::add);
        }
        return false;
    }

    /** Nothing for a class of the product: most of those can reach a process, and few tests make them start one. */
    private static List<String> usedBy(String name, ClassLoader loader) {
        URL file = name.startsWith("io.althing.") ? loader.getResource(name.replace('.', '/') + ".class") : null;
        if (file == null || !TEST_CODE.matcher(file.toString()).find()) {
            return List.of();
        }
        try (InputStream bytes = file.openStream()) {
            return StreamSupport.stream(ClassFile.of().parse(bytes.readAllBytes()).constantPool().spliterator(), false)
                    .filter(ClassEntry.class::isInstance)
                    .map(entry -> ((ClassEntry) entry).asInternalName().replace('/', '.')).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.althing.chaos.bench;

import io.althing.chaos.cluster.Waiting;
import io.althing.client.UserError;
import io.althing.files.Trees;
import io.althing.local.Processes;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A stock MLflow server on SQLite, with its default workers. The server makes its tables, and the rows that it would write are inserted once. */
final class MlflowServer implements AutoCloseable {
    private static final String FILL = """
            import sqlite3, sys
            db = sqlite3.connect(sys.argv[1], timeout=60)
            db.execute('PRAGMA cache_size = -500000')
            statements = {
                'model': 'registered_models (name, creation_time, last_updated_time) VALUES (?1, ?2, ?2)',
                'model-tag': 'registered_model_tags (name, key, value) VALUES (?, ?, ?)',
                'alias': 'registered_model_aliases (name, alias, version) VALUES (?, ?, 1)',
                'version': 'model_versions (name, version, creation_time, last_updated_time, source, storage_location, run_id,'
                           " current_stage, status) VALUES (?1, ?2, ?3, ?3, ?4, ?4, ?5, 'None', 'READY')",
                'version-tag': 'model_version_tags (name, version, key, value) VALUES (?, ?, ?, ?)'}
            for line in sys.stdin:
                kind, *values = line.split()
                db.execute('INSERT INTO ' + statements[kind], values)
            db.execute('UPDATE registered_models SET last_updated_time = v.time FROM (SELECT name, MAX(creation_time) AS time'
                       ' FROM model_versions GROUP BY name) AS v WHERE v.name = registered_models.name')
            db.commit()
            db.execute('VACUUM INTO ?', [sys.argv[2]])
            """;

    private final Path home;
    private final Path run;
    private final int port;
    private volatile Optional<Processes.Running> server = Optional.empty();

    MlflowServer(Path home, int port) {
        this.home = home;
        this.run = home.resolve("run");
        this.port = port;
        // Processes would end only the server, and leave its workers
        Runtime.getRuntime().addShutdownHook(new Thread(this::kill));
    }

    void start(Path program, Population population, Consumer<String> progress)
            throws IOException, InterruptedException {
        Trees.delete(run);
        Path database = Files.createDirectories(run).resolve("mlflow.db");
        Path filled = home.resolve("filled.db");
        if (!Files.exists(filled)) {
            serve(program, database, "--workers=1");
            stop();
            progress.accept("filling mlflow");
            Files.move(fill(program, database, population), filled);
        }
        Files.copy(filled, database, StandardCopyOption.REPLACE_EXISTING);
        serve(program, database);
    }

    private void serve(Path program, Path database, String... more) throws IOException, InterruptedException {
        Path log = home.resolve("mlflow.log");
        var command = new ProcessBuilder(program.toString(), "server", "--host=127.0.0.1", "--port=" + port,
                "--backend-store-uri=sqlite:///" + database, "--artifacts-destination=" + run).redirectErrorStream(true)
                .redirectOutput(log.toFile());
        command.command().addAll(List.of(more));
        command.environment()
                .putAll(Map.of("MLFLOW_DISABLE_TELEMETRY", "true", "MLFLOW_SERVER_ENABLE_JOB_EXECUTION", "false"));
        var started = new Processes.Running("mlflow", log, command.start());
        server = Optional.of(started);
        Waiting.until("mlflow answers", Duration.ofMinutes(10), () -> {
            if (!started.alive()) {
                throw UserError.usage("mlflow has ended: " + started.lastWords());
            }
            return version().isPresent();
        });
    }

    Optional<String> version() {
        try {
            return Optional.of(new Query.Request("/version", "", "").sendTo(port, ""));
        } catch (IOException notYet) {
            return Optional.empty();
        }
    }

    private Path fill(Path program, Path database, Population population) throws IOException, InterruptedException {
        Path python = program.toRealPath().resolveSibling("python3");
        Path copy = run.resolve("filled.db");
        Process filling = new ProcessBuilder(Files.exists(python) ? python.toString() : "python3", "-W", "ignore", "-c",
                FILL,
                database.toString(), copy.toString()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (var rows = new PrintWriter(filling.outputWriter())) {
            for (int model = 0; model < population.models(); model++) {
                String name = population.name(model);
                rows.println("model " + name + " " + population.created(model).toEpochMilli());
                rows.println("model-tag " + name + " " + Population.MODEL_TAG + " " + population.tag(model));
                rows.println("alias " + name + " " + Population.ALIAS);
            }
            population.allVersions().forEach(version -> {
                String name = version.model() + " " + version.number() + " ";
                rows.println("version " + name + version.created().toEpochMilli() + " " + version.source() + " "
                        + version.run());
                rows.println("version-tag " + name + Population.VERSION_TAG + " " + version.tag());
            });
        }
        if (filling.waitFor() != 0) {
            throw UserError.usage("MLflow's database could not be filled; the benchmark knows the tables of MLflow 3");
        }
        return copy;
    }

    int port() {
        return port;
    }

    List<Long> pids() {
        return family().stream().map(ProcessHandle::pid).toList();
    }

    private List<ProcessHandle> family() {
        return server.stream().map(Processes.Running::process)
                .flatMap(process -> Stream.concat(Stream.of(process.toHandle()), process.descendants())).toList();
    }

    private void kill() {
        family().forEach(ProcessHandle::destroyForcibly);
    }

    private void stop() throws InterruptedException {
        kill();
        Waiting.until("mlflow has ended", Duration.ofMinutes(1), () -> version().isEmpty());
    }

    @Override
    public void close() throws IOException {
        kill();
        Trees.delete(run);
    }
}

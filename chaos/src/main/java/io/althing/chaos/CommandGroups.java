package io.althing.chaos;

import io.althing.chaos.audit.AuditBenchCommand;
import io.althing.chaos.bench.BenchFailover;
import io.althing.chaos.bench.BenchRegistry;
import io.althing.chaos.bench.BenchRollback;
import io.althing.chaos.bench.BenchTransport;
import io.althing.chaos.bench.GatewayBench;
import io.althing.chaos.canary.BenchCanary;
import io.althing.chaos.fleet.BenchFleet;
import io.althing.chaos.fuzz.FuzzCommand;
import io.althing.chaos.mutant.MutantsCommand;
import io.althing.chaos.script.DrillCommands;
import io.althing.chaos.script.MatrixCommand;
import io.althing.chaos.script.SoakCommand;
import io.althing.chaos.sim.SimulateCommand;
import io.althing.chaos.strategy.BenchStrategies;
import io.althing.chaos.users.UsersCommand;
import io.althing.cli.CommandGroup;
import picocli.CommandLine.Command;

/** This module's commands. */
public final class CommandGroups {
    private CommandGroups() {}

    @Command(name = "bench", mixinStandardHelpOptions = true, description = "Measure the registry, the transport, failover, gateways, the audit log, how well canaries judge, and what users get by each rollout strategy.", subcommands = {
            AuditBenchCommand.class, GatewayBench.class, BenchCanary.class, BenchRegistry.class, BenchTransport.class,
            BenchFailover.class, BenchRollback.class, BenchFleet.class, BenchStrategies.class})
    public static final class Bench implements CommandGroup {}

    @Command(name = "drill", mixinStandardHelpOptions = true, description = "Break real nodes and networks on purpose, and check every promise; here, or on your own cluster.", subcommands = {
            DrillCommands.ListThem.class, DrillCommands.Run.class, DrillCommands.Report.class, MatrixCommand.class,
            SoakCommand.class})
    public static final class Drill implements CommandGroup {}

    @Command(name = "chaos", mixinStandardHelpOptions = true, description = "Simulate thousands of clusters' lives; plant bugs and see that they are caught.", subcommands = {
            SimulateCommand.class, UsersCommand.class, FuzzCommand.class, MutantsCommand.class})
    public static final class Chaos implements CommandGroup {}
}

package io.althing.cli.canary;

import picocli.CommandLine.Command;

/** The commands that work on recorded traffic and training data, without a cluster. */
@Command(name = "canary", mixinStandardHelpOptions = true, description = "Replay recorded traffic against a policy file; profile training data.", subcommands = {
        CanaryReplay.class, CanaryProfile.class})
public final class CanaryCommands {}

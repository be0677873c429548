package io.althing.cli.cluster;

import io.althing.certs.CertificateAuthority;
import io.althing.certs.NodeDirectory;
import io.althing.client.ExitCode;
import io.althing.client.ShellWord;
import io.althing.client.UserError;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "rotate", mixinStandardHelpOptions = true, description = {
        "Replace nodes' certificates and keys while they run; each node takes them up within seconds.",
        "To replace the authority as well: `--authority begin` (nodes trust the old and the new one), then rotate without it, then `--authority finish` (they trust the new one only). Between steps wait until every node shows the change in /metrics (althing_certificate_authorities, althing_certificate_expiry)."})
final class CertsRotateCommand implements Callable<Integer> {
    /** A step from one authority to the next. */
    enum Step {
        begin, finish
    }

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before the command runs
    private CommandSpec spec;

    @Option(names = "--ca", required = true, paramLabel = "DIR", description = "the authority's directory")
    private Path authority = Path.of("");

    @Option(names = "--authority", paramLabel = "begin|finish", description = "begin or finish replacing the authority itself")
    private Optional<Step> step = Optional.empty();

    @Option(names = "--days", paramLabel = "N", description = "the days until a new certificate expires (default: 365; 3650 for an authority)")
    private Optional<Integer> days = Optional.empty();

    @Parameters(arity = "1..*", paramLabel = "NODE_DIR", description = "directories with node.pem, node.key and authorities.pem")
    private List<Path> nodes = List.of();

    @Override
    public Integer call() {
        try {
            CertificateAuthority issuer = CertificateAuthority.open(authority, CertificateAuthority.Sources.system());
            List<NodeDirectory> all = nodes.stream().map(NodeDirectory::new).toList();
            for (NodeDirectory node : all) {
                if (!node.identity().cluster().equals(issuer.clusterId())) {
                    throw UserError.usage(node.path() + " is of " + node.identity()
                            + ", a node of another cluster than "
                            + issuer.clusterId() + "; nothing was changed: give --ca the authority of its own cluster");
                }
                (step.isPresent() ? issuer.outdatedFor(node) : issuer.outdatedToIssueFor(node)).ifPresent(why -> {
                    throw CertsCommands.outdated(authority, why);
                });
            }
            switch (step.map(Step::name).orElse("")) {
                case "begin" -> begin(issuer, all);
                case "finish" -> finish(issuer, all);
                default -> renew(issuer, all);
            }
            return ExitCode.OK;
        } catch (IOException e) {
            throw CertsCommands.refused(e);
        }
    }

    private void renew(CertificateAuthority issuer, List<NodeDirectory> all) throws IOException {
        for (NodeDirectory node : all) {
            boolean stranger = !node.isOf(issuer.trusted());
            issuer.renew(node, days.map(CertsCommands::life).orElse(CertificateAuthority.NODE_LIFE));
            say("new certificate and key in " + node.path() + " for " + node.identity());
            if (stranger) {
                spec.commandLine().getErr().println("warning: " + node.path() + " had a certificate of no authority in "
                        + authority + ". From now on its node reaches only nodes that trust " + authority);
            }
        }
        if (issuer.followsAnother()) {
            say("when every node has its new certificate: althing certs rotate --authority finish --ca "
                    + ShellWord.of(authority) + " NODE_DIR...");
        }
    }

    private void begin(CertificateAuthority issuer, List<NodeDirectory> all) throws IOException {
        for (NodeDirectory node : all) {
            if (!node.isOf(issuer.trusted())) {
                throw UserError.usage(node.path() + " holds a certificate of no authority in " + authority
                        + "; nothing was changed: rotate it first, or its node is shut out");
            }
        }
        CertificateAuthority next = issuer
                .succeeded(days.map(CertsCommands::life).orElse(CertificateAuthority.AUTHORITY_LIFE));
        tell(next, all);
        say("a new authority in " + authority + "; " + all.size() + " nodes are told to trust both."
                + " Copy authorities.pem to every node and agent, and to where every copy of endpoints.json names it."
                + " Wait until each node shows althing_certificate_authorities 2,"
                + " then rotate the nodes");
    }

    private void finish(CertificateAuthority issuer, List<NodeDirectory> all) throws IOException {
        for (NodeDirectory node : all) {
            if (!issuer.issued(node.certificate())) {
                throw UserError.usage(node.path() + " still holds a certificate of the authority before;"
                        + " rotate it first, or its node is shut out");
            }
        }
        boolean underWay = issuer.followsAnother() || all.stream().anyMatch(node -> node.authorities().size() > 1);
        tell(issuer.alone(), all);
        say(underWay
                ? "the former authority is no longer trusted by " + all.size() + " nodes."
                        + " Copy authorities.pem again to every node and agent, and to where every copy of endpoints.json"
                        + " names it: until then they accept the former keys"
                : "no change of the authority is under way: it is finished, or `--authority begin` was not run");
    }

    private static void tell(CertificateAuthority issuer, List<NodeDirectory> all) throws IOException {
        for (NodeDirectory node : all) {
            issuer.trust(node);
        }
    }

    private void say(String text) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(text);
        out.flush();
    }
}

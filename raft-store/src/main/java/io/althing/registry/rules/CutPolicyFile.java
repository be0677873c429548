package io.althing.registry.rules;

import io.althing.registry.Blob;
import io.althing.registry.RegionPolicy;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Half a policy file often reads like a whole one. So approvals are lowered by writing them down, not by leaving something out, unless the file
 * shows that it is whole by YAML's end marker.
 */
final class CutPolicyFile {
    static final String PROBLEM = "it needs fewer approvals than the file before because a part is missing, as in a copy that was cut off."
            + " Copy it again. If the part is meant to be gone, end the file with a line of three dots (...)";

    private static final Pattern END_MARKER = Pattern.compile("(?m)^\\.\\.\\.\\s*\\z");
    private static final Pattern SEPARATOR = Pattern.compile("(?m)^\\ufeff?---(?=\\s|\\z)");
    private static final Pattern COMMENT = Pattern.compile("(?m)(?:^|\\s)#.*$");
    private static final Pattern PROFILE = field("profile");
    private static final Pattern COUNT = field("count");
    private static final Pattern ROLE = field("role");

    private CutPolicyFile() {}

    /** Whether the new file lowers approvals by lacking what the one before had. */
    static boolean lowersApprovals(RegionPolicy before, Blob beforeFile, RegionPolicy now, Blob file) {
        String text = withoutComments(file);
        if (END_MARKER.matcher(text).find()) {
            return false;
        }
        Set<String> kept = documents(now).flatMap(CutPolicyFile::selected).collect(Collectors.toSet());
        boolean dropped = documents(before).filter(old -> !selected(old).allMatch(kept::contains))
                .anyMatch(old -> documents(now).anyMatch(one -> ModelPolicies.laxer(one.gates(), old.gates())));
        boolean lowered = documents(before).anyMatch(old -> documents(now).anyMatch(
                one -> one.selector().equals(old.selector()) && ModelPolicies.laxer(one.gates(), old.gates())));
        return dropped || (lowered && lostField(withoutComments(beforeFile), text));
    }

    /** Only the last document can be cut. Its profile does not matter if it states its count. */
    private static boolean lostField(String before, String now) {
        String[] old = SEPARATOR.split(before, -1);
        String[] present = SEPARATOR.split(now.stripTrailing().replaceFirst("---\\z", ""), -1);
        String last = present[present.length - 1];
        String was = old[Math.min(old.length, present.length) - 1];
        return (COUNT.matcher(last).find() ? Stream.of(ROLE) : Stream.of(PROFILE, COUNT, ROLE))
                .anyMatch(field -> field.matcher(was).find() && !field.matcher(last).find());
    }

    private static Pattern field(String name) {
        return Pattern.compile("\\b" + name + "[\"']?\\s*:");
    }

    /** Only ASCII is looked for, which UTF-16 pads with zeros. */
    private static String withoutComments(Blob file) {
        return COMMENT.matcher(new String(file.bytes(), StandardCharsets.UTF_8).replace("\0", "")).replaceAll("");
    }

    private static Stream<RegionPolicy> documents(RegionPolicy file) {
        return Stream.concat(Stream.of(file), file.forModels().stream());
    }

    private static Stream<String> selected(RegionPolicy policy) {
        return Stream.concat(policy.selector().models().stream().map(model -> "model " + model),
                policy.selector().tags().stream().map(tag -> "tag " + tag));
    }
}

package io.althing.serving.route;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.util.Locale;

/** What models and versions are called in Kubernetes: DNS labels that leave room for KServe's suffixes, and that no two share. Pure. */
public final class WorkloadNames {
    public static final String MODEL = "althing.io/model";
    public static final String VERSION = "althing.io/version";
    public static final String WORKLOAD = "althing.io/workload";

    private static final int LONGEST_MODEL = 30;
    private static final int LONGEST_VERSION = 20;
    private static final int DIGITS = 8;

    private WorkloadNames() {}

    public static String of(ModelName model) {
        String name = model.value();
        return name.length() <= LONGEST_MODEL && name.matches("[a-z]([a-z0-9-]*[a-z0-9])?")
                ? name
                : digested(name, name.matches("[A-Za-z].*") ? name : "m" + name, LONGEST_MODEL);
    }

    /** A name with a dash gets a digest too, since model a-b in version c would otherwise be model a in version b-c. */
    public static String of(VersionId version) {
        String name = version.value();
        return name.length() <= LONGEST_VERSION && name.matches("[a-z0-9]+")
                ? name
                : digested(name, name, LONGEST_VERSION);
    }

    public static String of(ModelName model, VersionId version) {
        return of(model) + "-" + of(version);
    }

    /** @param kserve whether KServe makes the Service */
    public static String ofService(ModelName model, VersionId version, boolean kserve) {
        return of(model, version) + (kserve ? "-predictor" : "");
    }

    private static String digested(String name, String shown, int longest) {
        String usable = shown.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-");
        return usable.substring(0, Math.min(usable.length(), longest - DIGITS - 1)) + "-"
                + Sha256.of(name).value().substring(0, DIGITS);
    }
}

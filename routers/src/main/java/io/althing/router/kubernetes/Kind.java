package io.althing.router.kubernetes;

import tools.jackson.databind.JsonNode;

/** A kind of object in the Kubernetes API. */
record Kind(String apiVersion, String name) {
    static final Kind DEPLOYMENT = new Kind("apps/v1", "Deployment");
    static final Kind SERVICE = new Kind("v1", "Service");
    static final Kind POD = new Kind("v1", "Pod");
    static final Kind INFERENCE_SERVICE = new Kind("serving.kserve.io/v1beta1", KubernetesConfig.KSERVE);

    static Kind of(JsonNode object) {
        return new Kind(object.path("apiVersion").asString(""), object.path("kind").asString(""));
    }

    @Override
    public String toString() {
        return name;
    }
}

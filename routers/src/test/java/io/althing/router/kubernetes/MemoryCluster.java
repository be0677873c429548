package io.althing.router.kubernetes;

import io.fabric8.kubernetes.client.Watch;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Keeps objects and tells of their changes. It validates nothing and has no controllers; chaos/stacks.sh meets the real ones. */
final class MemoryCluster implements Cluster {
    private final Map<String, ObjectNode> objects = new ConcurrentHashMap<>();
    private final List<Runnable> watchers = new CopyOnWriteArrayList<>();

    static ObjectNode yaml(String text) {
        return (ObjectNode) new YAMLMapper().readTree("---\n" + text);
    }

    List<String> names() {
        return objects.keySet().stream().sorted().toList();
    }

    @Override
    public String namespace() {
        return "models";
    }

    @Override
    public Optional<ObjectNode> get(Kind kind, String name) {
        return Optional.ofNullable(objects.get(kind + "/" + name)).map(ObjectNode::deepCopy);
    }

    @Override
    public List<ObjectNode> list(Kind kind, String label, String value) {
        return objects.values().stream()
                .filter(one -> Kind.of(one).equals(kind) && Cluster.label(one, label).equals(value))
                .map(ObjectNode::deepCopy).toList();
    }

    @Override
    public synchronized void apply(ObjectNode object) {
        ObjectNode copy = object.deepCopy();
        copy.withObject("/metadata").putIfAbsent("creationTimestamp", copy.stringNode(Instant.now().toString()));
        objects.put(Kind.of(object) + "/" + Cluster.name(object), copy);
        watchers.forEach(Runnable::run);
    }

    @Override
    public synchronized Optional<ObjectNode> edit(Kind kind, String name, UnaryOperator<ObjectNode> edit) {
        Optional<ObjectNode> edited = get(kind, name).map(edit);
        edited.ifPresent(this::apply);
        return edited;
    }

    @Override
    public void delete(Kind kind, String name) {
        objects.remove(kind + "/" + name);
    }

    @Override
    public Watch watch(Kind kind, String name, Runnable changed, Runnable ended) {
        watchers.add(changed);
        changed.run();
        return () -> watchers.remove(changed);
    }

    @Override
    public void close() {
        watchers.clear();
    }
}

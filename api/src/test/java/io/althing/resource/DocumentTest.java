package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Contract;
import io.althing.page.Page;
import io.vertx.core.json.JsonObject;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class DocumentTest {
    private final JsonObject schemas = Contract.tree().getJsonObject("components").getJsonObject("schemas");

    @Test
    void the_documents_shapes_are_those_of_the_registrys_records() {
        DocumentShapes.all().forEach((name, expected) -> {
            assertThat(schemas.containsKey(name)).as("the document has the shape " + name).isTrue();
            JsonObject described = schemas.getJsonObject(name).copy();
            described.remove("description");
            described.getJsonObject("properties", new JsonObject())
                    .forEach(field -> ((JsonObject) field.getValue()).remove("description"));
            assertThat(described).as(name).isEqualTo(expected);
        });
    }

    @Test
    void every_reference_leads_somewhere() {
        JsonObject document = Contract.tree();
        Pattern.compile("\"#/components/(\\w+)/(\\w+)\"").matcher(document.encode()).results().forEach(
                reference -> assertThat(
                        document.getJsonObject("components").getJsonObject(reference.group(1)).fieldNames())
                        .contains(reference.group(2)));
    }

    @Test
    void no_operation_names_a_parameter_twice() {
        JsonObject document = Contract.tree();
        document.getJsonObject("paths").forEach(path -> ((JsonObject) path.getValue()).forEach(method -> {
            if (method.getValue() instanceof JsonObject operation && operation.containsKey("parameters")) {
                assertThat(operation.getJsonArray("parameters").stream()
                        .map(parameter -> Contract.resolved(document, (JsonObject) parameter))
                        .map(parameter -> parameter.getString("in") + " " + parameter.getString("name")))
                        .as(method.getKey() + " " + path.getKey()).doesNotHaveDuplicates();
            }
        }));
    }

    @Test
    void the_page_for_people_names_every_path_and_loads_nothing_from_elsewhere() {
        String page = Page.of("docs.jte", new DocsPage(Contract.tree()));
        Contract.tree().getJsonObject("paths").fieldNames()
                .forEach(path -> assertThat(page).contains("<code>" + path + "</code>"));
        assertThat(page).doesNotContain("<script", "src=", "http://");
    }
}

package io.althing.serving.openai;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.catalog.PromptTags;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RewriterTest {
    private static final Preset PLAIN = Preset.NONE.withModel("m");
    private static final Preset BRIEF = PLAIN.withPrompt(new Prompt("S", List.of()));
    private static final Preset EXAMPLES = PLAIN.withPrompt(Prompt.registered(Map.of(PromptTags.TYPE, "chat",
            PromptTags.TEXT, quoted("[{'role':'system','content':'S'},{'role':'user','content':'E'}]"))).orElseThrow());

    private static String quoted(String json) {
        return json.replace('\'', '"');
    }

    private static ApiRequest request(Operation operation, String body) throws InvalidRequest {
        return ApiRequest.read(operation, quoted(body).getBytes(UTF_8));
    }

    private static JsonNode sent(Operation operation, String fields, Preset preset) throws InvalidRequest, IOException {
        return Json.tree(
                new String(Rewriter.rewrite(request(operation, "{'model':'chat'," + fields + "}"), preset), UTF_8));
    }

    private static JsonNode expected(String fields) throws IOException {
        return Json.tree(quoted("{'model':'m'," + fields + "}"));
    }

    @Test
    void all_but_the_model_reaches_the_server_byte_for_byte() throws Exception {
        String others = "'messages' : [ {'role':'user','content':'Grüße \\u00e9 \\'model\\': 😀'} ],"
                + "'seed':123456789012345678901234567890,'top_p':1.10,'user':'ü','text':null,'x':{'model':'inner'}";

        byte[] sent = Rewriter.rewrite(request(Operation.CHAT, " { 'mod\\u0065l' : 'chat' ,\n" + others + " }\n"),
                PLAIN);

        assertThat(new String(sent, UTF_8)).isEqualTo(quoted("{" + others + ",'model':'m'}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [{'role':'user','content':'U'}]                                     | [{'role':'system','content':'S'},{'role':'user','content':'U'}]
            [ ]                                                                 | [{'role':'system','content':'S'}]
            [ {'content':'O','role':'system'} ,{'role':'user','content':'U'}]   | [{'role':'system','content':'S\\n\\nO'},{'role':'user','content':'U'}]
            [{'role':'developer','content':[{'type':'text','text':'O'}]}]       | [{'role':'developer','content':[{'type':'text','text':'S'},{'type':'text','text':'O'}]}]
            [{'role':'system','content':[ ]}]                                   | [{'role':'system','content':[{'type':'text','text':'S'}]}]
            """)
    void a_chat_has_one_system_message_which_begins_with_the_versions(String asked, String sent) throws Exception {
        assertThat(sent(Operation.CHAT, "'messages':" + asked, BRIEF)).isEqualTo(expected("'messages':" + sent));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            RESPONSES   | 'input':'U'                      | 'input':'U','instructions':'S'
            RESPONSES   | 'input':'U','instructions':null  | 'input':'U','instructions':'S'
            RESPONSES   | 'input':'U','instructions':'O'   | 'input':'U','instructions':'S\\n\\nO'
            COMPLETIONS | 'prompt':'U'                     | 'prompt':'SU'
            EMBEDDINGS  | 'input':['U', '']                | 'input':['SU','S']
            """)
    void the_other_operations_get_the_prompt_in_their_own_form(Operation operation, String asked, String sent)
            throws Exception {
        assertThat(sent(operation, asked, BRIEF)).isEqualTo(expected(sent));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            CHAT      | 'messages':[{'role':'system','content':'O'},{'role':'user','content':'U'}] | 'messages':[{'role':'system','content':'S\\n\\nO'},{'role':'user','content':'E'},{'role':'user','content':'U'}]
            RESPONSES | 'input':'U'                              | 'instructions':'S','input':[{'role':'user','content':'E'},{'role':'user','content':'U'}]
            RESPONSES | 'input':[{'role':'user','content':'U'}]  | 'instructions':'S','input':[{'role':'user','content':'E'},{'role':'user','content':'U'}]
            RESPONSES | 'input':'U','previous_response_id':'r'   | 'instructions':'S','input':'U','previous_response_id':'r'
            """)
    void a_chat_prompts_messages_come_before_the_callers(Operation operation, String asked, String sent)
            throws Exception {
        assertThat(sent(operation, asked, EXAMPLES)).isEqualTo(expected(sent));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            CHAT      | 'messages':[]                                             | 'messages':[],'temperature':0.2,'max_tokens':9,'response_format':{'type':'json_object'}
            CHAT      | 'messages':[],'temperature':1,'max_completion_tokens':5   | 'messages':[],'temperature':1,'max_completion_tokens':5,'response_format':{'type':'json_object'}
            CHAT      | 'messages':[],'temperature':null,'max_tokens':null        | 'messages':[],'temperature':0.2,'max_tokens':9,'response_format':{'type':'json_object'}
            RESPONSES | 'input':'U'                                               | 'input':'U','temperature':0.2,'max_output_tokens':9,'text':{'format':{'type':'json_object'}}
            """)
    void a_versions_parameters_hold_where_the_caller_sets_none(Operation operation, String asked, String sent)
            throws Exception {
        Preset preset = Preset.read(quoted(
                "{'model':'m','parameters':{'temperature':0.2,'max_tokens':9,'response_format':{'type':'json_object'}}}"));

        assertThat(sent(operation, asked, preset)).isEqualTo(expected(sent));
    }

    @Test
    void a_stream_is_asked_for_its_usage() throws Exception {
        assertThat(sent(Operation.CHAT, "'messages':[],'stream':true,'stream_options':{'x':1}", PLAIN))
                .isEqualTo(expected("'messages':[],'stream':true,'stream_options':{'x':1,'include_usage':true}"));
        assertThat(sent(Operation.RESPONSES, "'stream':true", PLAIN)).isEqualTo(expected("'stream':true"));
    }

    @Test
    void variables_are_filled_in_as_text_and_kept_from_the_server() throws Exception {
        Preset preset = PLAIN.withPrompt(new Prompt("For {{ user.name }}, {{n}}: ", List.of()));

        assertThat(sent(Operation.COMPLETIONS, "'prompt':'U','prompt_variables':{'user':{'name':'$1 \\' {{n}}'},'n':2}",
                preset))
                .isEqualTo(expected("'prompt':'For $1 \\' {{n}}, 2: U'"));
        assertThatThrownBy(() -> sent(Operation.COMPLETIONS, "'prompt':'U'", preset))
                .isInstanceOf(InvalidRequest.class).hasMessageContaining("needs 'user.name'");
    }

    @Test
    void a_prompt_is_never_left_out_silently() {
        assertThatThrownBy(() -> sent(Operation.EMBEDDINGS, "'input':[1,2]", BRIEF))
                .hasMessageContaining("must be text");
        assertThatThrownBy(() -> sent(Operation.COMPLETIONS, "'prompt':'U'", EXAMPLES))
                .hasMessageContaining("list of messages");
        assertThatThrownBy(() -> Prompt.registered(Map.of(PromptTags.TEXT, "{% if x %}y{% endif %}")))
                .hasMessageContaining("Jinja");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                          | a JSON object
            {'model':'a','messages':[{'role'            | not valid JSON
            {'model':'a','messages':[]} {}              | nothing after it
            {'messages':[]}                             | must name a model
            {'model':'a','model':'b','messages':[]}     | given twice
            {'model':'a','messages':'hello'}            | a list of messages
            {'model':'a','messages':[],'stream':'yes'}  | true or false
            """)
    void a_broken_request_is_refused_with_its_reason(String body, String reason) {
        assertThatThrownBy(() -> request(Operation.CHAT, body)).isInstanceOf(InvalidRequest.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'sytem':'S'}                    | unknown field 'sytem'
            {'system':['S']}                 | a text as system
            {'parameters':{'stream':true}}   | cannot set 'stream'
            {'system':                       | not valid JSON
            """)
    void a_broken_file_is_refused_with_its_reason(String file, String reason) {
        assertThatThrownBy(() -> Preset.read(quoted(file))).hasMessageContaining(reason);
    }
}

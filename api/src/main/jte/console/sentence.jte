@import io.althing.console.layout.Phrase
@param String words
@for(var phrase : Phrase.of(words))@if(phrase.time().isPresent())@template.console.time(at = phrase.time().get())@else${phrase.words()}@endif@endfor
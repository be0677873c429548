@import io.althing.console.model.ModelPage
@param ModelPage page
@if(page.namesake().isPresent())
<p class="note">Another model had this name before, and older links may mean that one. <a href="${page.namesake().get().address()}">${page.namesake().get().words()}</a>.</p>
@endif

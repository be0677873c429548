@import io.althing.console.model.ModelPage
@param ModelPage page
@if(page.past().namesake().isPresent())
<p class="note">Another model had this name before, and older links may mean that one. <a href="${page.past().namesake().get().address()}">${page.past().namesake().get().words()}</a>.</p>
@endif

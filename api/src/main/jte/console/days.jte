@param io.althing.console.layout.Search search
<label>First day (UTC) <input type="date" name="since" max="9999-12-31" value="${search.text("since")}"></label>
<label>Last day (UTC) <input type="date" name="until" max="9999-12-31" value="${search.text("until")}"></label>

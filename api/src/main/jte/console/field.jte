@param String label
@param String name
@param String example = null
@param io.althing.console.layout.Search search
<label>${label} <input name="${name}" value="${search.text(name)}" placeholder="${example}" autocapitalize="off"></label>

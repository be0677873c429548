@param long entry
<a href="/audit/proof/${entry}" download="${entry}.tlog-proof">${entry}.tlog-proof</a> <a href="/console/audit/${entry}/entry" download="${entry}.entry">${entry}.entry</a>

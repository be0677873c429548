@import io.althing.console.Assets
@import io.althing.console.SignInPage
@param SignInPage page
<!doctype html>
<html lang="en">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1"><title>Sign in · Althing ${page.region().value()}</title>
<link rel="icon" href="data:,"><link rel="stylesheet" href="${Assets.address("console.css")}"><script type="module" src="${Assets.address("signin.js")}"></script></head>
<body><main class="signin"><h1>Althing <small>${page.region().value()}</small></h1>
<form id="sign-in" data-next="${page.next()}"><label for="token">Your token</label><input id="token" type="password" autocomplete="current-password" required autofocus>
<p id="sign-in-fault" class="bad" role="alert"></p><button class="go">Sign in</button></form>
<p class="note">An administrator gives one: <code>althing token issue YOU --role operator</code>. A cluster of <code>althing up</code> has one for each role in its <code>tokens.json</code>.</p></main></body></html>

<a href="/lessons">Bare</a>
<a href={`/room/${code}`}>Bare</a>
<a href="{href}?from=exam">Bare</a>
<a {href}>Bare</a>
<a href={withBase('/lessons')}>Fine</a>
<a href="#content">Fine</a>
<a href="https://example.org/">Fine</a>

<script lang="ts">
  import { withBase } from '../platform/browser/base.ts';
  import { m } from '#messages';
  import NeedsServer from '../ui/parts/NeedsServer.svelte';
  import Page from '../ui/parts/Page.svelte';
</script>

<Page title={m.serverless_title()}>
  <section class="page-body narrow stack-4">
    <h1 class="heading-6">{m.serverless_heading()}</h1>
    <p>{m.serverless_words()}</p>
    <NeedsServer />
    <p class="wrap-2"><a class="button primary" href={withBase('/lessons')}>{m.course_title()}</a></p>
  </section>
</Page>

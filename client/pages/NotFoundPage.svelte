<script lang="ts">
  import { withBase } from '../platform/browser/base.ts';
  import { m } from '../platform/i18n/generated/messages.js';
  import Page from '../ui/parts/Page.svelte';
</script>

<Page title={m.lost_title()}>
  <section class="stack-4 waiting-note">
    <svg viewBox="0 0 240 120" aria-hidden="true">
      <path class="way" d="M12 96C60 30 112 110 168 58" />
      <path class="cross" d="M160 50l16 16M176 50l-16 16" />
    </svg>
    <h1 class="heading-6">{m.lost_heading()}</h1>
    <p class="muted large">{m.lost_words()}</p>
    <a class="button primary" href={withBase('/')}>{m.lost_home()}</a>
  </section>
</Page>

<style>
  section {
    justify-items: center;
    max-width: 34rem;
    margin: 0 auto;
  }
  svg {
    width: 12rem;
  }
  .way {
    fill: none;
    stroke: var(--line);
    stroke-width: 2;
    stroke-dasharray: 1 6;
    stroke-linecap: round;
  }
  .cross {
    stroke: var(--captured);
    stroke-width: 4;
    stroke-linecap: round;
  }
  h1 {
    text-wrap: balance;
  }
</style>

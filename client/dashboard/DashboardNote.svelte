<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '../i18n/generated/messages.js';
  import type { Credential } from '../net/credentials.ts';
  import Page from '../parts/Page.svelte';
  import RecoverForm from './RecoverForm.svelte';

  /** Shown instead of the dashboard. It says why the dashboard is unavailable and how to get access. */
  interface Props {
    title: string;
    heading: string;
    /** The class code; empty if unknown. */
    code: string;
    onrecovered: (place: Credential) => void;
    children: Snippet;
  }
  let { title, heading, code, onrecovered, children }: Props = $props();
</script>

<Page {title}>
  <section class="stack-4">
    <h1 class="heading-6">{heading}</h1>
    {@render children()}
    <RecoverForm {code} {onrecovered} />
    <p><a class="button" href="/">{m.lost_home()}</a></p>
  </section>
</Page>

<style>
  section {
    max-width: 34rem;
    margin: 0 auto;
    padding: var(--s-6) var(--s-4);
  }
  h1 {
    text-wrap: balance;
  }
  section > :global(p) {
    color: var(--ink-2);
    font-size: var(--text-3);
  }
</style>

<script lang="ts">
  import en from '../../../../docs/hosting/phones.md?raw';
  import zh from '../../../../docs/hosting/phones.zh.md?raw';
  import { m } from '#messages';
  import { language } from '#client/platform/i18n/language.svelte.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Fold from '#client/ui/parts/Fold.svelte';
  import Markdown from '#client/ui/parts/markdown/Markdown.svelte';

  /** The manual's page on why phones can't reach a laptop. Each of its third-level sections is a recipe, and starts folded. */
  let { onclose }: { onclose: () => void } = $props();

  const [opening = '', ...recipes] = $derived({ en, zh }[language.locale].replace(/^# .*/, '').split(/^### (?=.)/m));
</script>

<Dialog title={m.phones_help()} roomy {onclose}>
  <Markdown text={opening} reflows />
  <div class="stack-2 one-column">
    {#each recipes as recipe (recipe)}
      {const [heading = '', ...lines] = $derived(recipe.split('\n'))}
      <Fold {heading}><Markdown text={lines.join('\n')} reflows /></Fold>
    {/each}
  </div>
</Dialog>

<script lang="ts" module>
  import { mount, unmount } from 'svelte';
  import { deleteLeftoverData, findLeftoverData, taughtClassCodes, type Kind } from './left-behind.ts';
  import LeftBehind from './LeftBehind.svelte';

  /** Call it after signing out. It resolves once nothing is left to ask about, and outlives the page that signed out. */
  export async function offerToDeleteData(): Promise<void> {
    const kinds = await findLeftoverData();
    if (kinds.length === 0) return;
    await new Promise((resolve) => {
      const onclose = (): void => resolve(unmount(dialog));
      const dialog = mount(LeftBehind, { target: document.body, props: { kinds, onclose } });
    });
  }
</script>

<script lang="ts">
  import { m } from '#messages';
  import { formatCode } from '../../platform/net/credentials.ts';
  import Dialog from '../../ui/parts/Dialog.svelte';
  import TickBox from '../../ui/parts/TickBox.svelte';
  import { listed } from '../../ui/words/text.ts';

  let { kinds, onclose }: { kinds: readonly Kind[]; onclose: () => void } = $props();

  const WORDS: Readonly<Record<Kind, () => string>> = {
    games: m.left_games,
    work: m.left_work,
    places: m.left_places,
    classes: () => m.left_classes({ codes: listed(taughtClassCodes().map(formatCode)) }),
  };

  /** Course progress and the only link to a class can't be recovered, so they start unticked. */
  const ticked = $state<Record<Kind, boolean>>({ games: true, work: false, places: true, classes: false });
  const chosen = $derived(kinds.filter((kind) => ticked[kind]));
  let hasFailed = $state(false);

  async function remove(): Promise<void> {
    if (chosen.length === 0) return;
    hasFailed = !(await deleteLeftoverData(chosen));
    // Reloads, because the page still has copies of the deleted data in memory.
    if (!hasFailed) location.reload();
  }
</script>

<Dialog title={m.left_title()} {onclose} low>
  <fieldset class="stack-2">
    <legend>{m.left_words()}</legend>
    {#each kinds as kind (kind)}<TickBox label={WORDS[kind]()} bind:checked={ticked[kind]} />{/each}
  </fieldset>
  {#if hasFailed}<p class="fault-text" role="alert">{m.library_not_deleted()}</p>{/if}
  <div class="wrap-2">
    <button class="button primary" aria-disabled={chosen.length === 0} onclick={() => void remove()}>
      {m.left_delete()}
    </button>
    <button class="button" onclick={onclose}>{m.left_keep()}</button>
  </div>
</Dialog>

<style>
  legend {
    padding: 0 0 var(--s-2);
  }
</style>

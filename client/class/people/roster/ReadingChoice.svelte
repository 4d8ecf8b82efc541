<script lang="ts">
  import { m } from '#messages';
  import { ENCODING_NAMES, type Encoding, type Reading } from './roster-encoding.ts';

  /** Shows a few of a file's names in each encoding that it may have, so that the user can press those that look right. */
  interface Props {
    readings: readonly Reading[];
    chosen: Encoding | null;
    onchoose: (encoding: Encoding) => void;
  }
  let { readings, chosen, onchoose }: Props = $props();

  const uid = $props.id();
</script>

<fieldset class="breaks" aria-describedby={uid}>
  <legend class="bold">{m.roster_reading()}</legend>
  <p class="small muted" id={uid}>{m.roster_reading_words()}</p>
  <div class="side-by-side">
    {#each readings as { encoding, samples } (encoding)}
      <button type="button" class="button" aria-pressed={encoding === chosen} onclick={() => onchoose(encoding)}>
        <span translate="no">
          {#each samples as sample, i (i)}{i > 0 ? ' · ' : ''}<bdi>{sample}</bdi>{/each}
        </span>
        <span class="small muted">{ENCODING_NAMES[encoding]}</span>
      </button>
    {/each}
  </div>
</fieldset>

<style>
  div {
    --side: 14rem;
    align-items: stretch;
    gap: var(--s-2);
    padding-top: var(--s-2);
  }
  button {
    flex-direction: column;
    align-items: start;
    justify-content: start;
    gap: 0;
    padding-block: var(--s-1);
    text-align: start;
    white-space: normal;
  }
  button[aria-pressed='true'] {
    background: var(--sunk);
    box-shadow: inset 0 0 0 2px var(--action);
  }
  .small {
    font-weight: normal;
  }
</style>

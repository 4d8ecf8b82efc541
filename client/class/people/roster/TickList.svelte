<script lang="ts">
  import { plainKey } from '#shared/engine/room/names.ts';
  import { m } from '#messages';
  import { pressedKey } from '#client/platform/browser/keyboard.ts';

  /** A tick box for each of up to hundreds of people. A long list can be searched, and is a single stop for the Tab key. */
  interface Props {
    legend: string;
    hint: string;
    rows: readonly {
      readonly key: string;
      readonly text: string;
      readonly detail: string;
      readonly isTicked: boolean;
    }[];
    ontick: (key: string, on: boolean) => void;
  }
  let { legend, hint, rows, ontick }: Props = $props();

  const SHORT_LIST = 20;
  const MOVES: Readonly<Record<string, number>> = {
    ArrowDown: 1,
    ArrowUp: -1,
    PageDown: 10,
    PageUp: -10,
    End: Infinity,
    Home: -Infinity,
  };

  const uid = $props.id();

  let search = $state('');
  let focused = $state<string | null>(null);
  let list = $state<HTMLElement>();

  const isLong = $derived(rows.length > SHORT_LIST);
  const words = $derived(isLong ? plainKey(search).split(' ') : []);
  const found = $derived(
    rows.filter(({ text, detail }) =>
      words.every((word) => word === '' || plainKey(`${text} ${detail}`).includes(word)),
    ),
  );
  const tabStop = $derived(found.find(({ key }) => key === focused) ?? found[0]);

  function focusRow(at: number): void {
    list?.querySelectorAll('input')[Math.max(0, Math.min(found.length - 1, at))]?.focus();
  }

  /** `at` is -1 in the search field. Enter would submit the form before the instructor has finished with the list. */
  function onkeydown(event: KeyboardEvent, at: number): void {
    const key = pressedKey(event);
    const move = at === -1 ? { ArrowDown: 1, Enter: 1 }[key] : { ...MOVES, Enter: 0 }[key];
    if (move === undefined) return;
    event.preventDefault();
    focusRow(at + move);
  }
</script>

<fieldset class="breaks" aria-describedby="{uid}-hint">
  <legend class="heading-4">{legend}</legend>
  <div class="stack-2 one-column">
    <p class="small muted" id="{uid}-hint">
      {hint}
      {#if isLong}<span class="keys">{m.roster_list_keys()}</span>{/if}
    </p>
    {#if isLong}
      <input
        class="select"
        type="search"
        dir="auto"
        autocomplete="off"
        aria-label={m.roster_list_search()}
        placeholder={m.roster_list_search()}
        bind:value={search}
        onkeydown={(event) => onkeydown(event, -1)}
      />
    {/if}
    <div class="rows framed" bind:this={list}>
      {#each found as row, i (row.key)}
        <label class="option">
          <input
            class="tick-box"
            type="checkbox"
            checked={row.isTicked}
            tabindex={isLong && row !== tabStop ? -1 : 0}
            onchange={({ currentTarget }) => ontick(row.key, currentTarget.checked)}
            onfocus={() => (focused = row.key)}
            onkeydown={(event) => onkeydown(event, i)}
          />
          <span><bdi class="name" translate="no">{row.text}</bdi> <bdi class="small muted">{row.detail}</bdi></span>
        </label>
      {:else}
        <p class="small muted" role="status">{m.roster_list_nobody()}</p>
      {/each}
    </div>
  </div>
</fieldset>

<style>
  .rows {
    position: relative;
    max-height: min(17rem, 55vh);
    padding: var(--s-1) var(--s-2);
    overflow: auto;
    scroll-padding: var(--s-3);
  }
  label {
    display: flex;
    padding-block: var(--s-1);
    line-height: 1.2;
  }
  label > span {
    min-width: 0;
  }
  .name {
    margin-inline-end: var(--s-1);
  }
  @media (pointer: fine) {
    label {
      min-height: 2rem;
    }
  }
  @media (pointer: coarse) {
    .keys {
      display: none;
    }
  }
</style>

<script lang="ts" module>
  export interface CellAction {
    /** For screen readers. */
    readonly label: string;
    /** Replaces what the cell says. */
    readonly title?: string | undefined;
    readonly pressed?: boolean;
    readonly hinted?: boolean;
    readonly onpress: () => void;
  }
</script>

<script lang="ts">
  import { armyOf } from '#shared/engine/game/seats.ts';
  import type { Cell } from '#shared/protocols/paxos/table/table.ts';
  import { m } from '#messages';
  import Messenger from '#client/ui/board/Messenger.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { labelInName } from '#client/ui/words/label-in-name.ts';
  import { cellFace } from './table-words.ts';

  /** The cell for one general in one round. What is known is drawn as paper, and what isn't as fog. */
  let {
    cell,
    live,
    showsPromise,
    press,
  }: { cell: Cell; live: boolean; showsPromise: boolean; press: CellAction | undefined } = $props();

  const { state, request, arrivals = 0, broke, isLink, isCited } = $derived(cell);
  const { icon, title, label, detail, brief } = $derived(cellFace(cell, showsPromise, live));
  const look = $derived([
    'cell',
    state,
    { broke, link: isLink, cited: isCited, copied: arrivals > 1, hinted: press?.hinted },
  ]);
  /** The detail says what the red army did, unless it names a mistake. */
  const isBlow = $derived(cell.blow !== undefined && broke === undefined);
  const isLetter = $derived(['accepted', 'promised', 'refused'].includes(state) && cell.shutBy === undefined);

  /** A narrow table shows the brief in place of the detail, so the name has both. */
  function nameOf(action: CellAction): string {
    const head = [action.title ?? title, arrivals > 1 ? `×${arrivals}` : ''];
    return labelInName([...head, brief], labelInName([...head, detail], action.label));
  }
</script>

{#snippet face()}
  {#if label !== undefined}<span class="hidden">{label}</span>{/if}
  <b aria-hidden={label !== undefined}>
    {#if request !== undefined}
      <svg class="envelope" viewBox="-15 -11 30 22" aria-hidden="true">
        <Messenger army={armyOf(request.from)} x={0} y={0} />
      </svg>
    {:else if icon}
      <Icon name={icon} />
    {/if}<span class={{ word: icon }}>
      {press?.title ?? title}
    </span>{#if arrivals > 1}
      <wbr />×{arrivals}
    {/if}
  </b>
  {#if detail !== ''}
    <small class={['full', { blow: isBlow }]}>{detail}</small>
    <small class={['brief', { blow: isBlow }]} aria-hidden="true">{brief}</small>
  {/if}
  {#if isLink}<span class="hidden">{m.cell_link()}</span>{/if}
{/snippet}

{#if press}
  <button class={look} type="button" aria-label={nameOf(press)} aria-pressed={press.pressed} onclick={press.onpress}>
    {@render face()}
  </button>
{:else}
  {#key `${state} ${arrivals}`}
    <div class={[look, 'turns']}>{@render face()}</div>
    {#if live && isLetter}
      <svg class="landing" viewBox="-24 -24 48 48" aria-hidden="true">
        <Messenger army={armyOf(cell.general)} x={0} y={0} />
      </svg>
    {/if}
  {/key}
{/if}

<style>
  .cell {
    position: relative;
    display: grid;
    place-content: center;
    min-width: 0;
    min-height: var(--cell, var(--touch));
    padding: 0;
    border: 0;
    border-radius: var(--r-paper);
    background: var(--valley-deep);
    color: var(--on-valley-2);
    text-align: center;
  }
  button {
    cursor: pointer;
  }
  b {
    font-size: var(--text-2);
    font-weight: 400;
  }
  small {
    font-size: var(--text-1);
  }
  .brief {
    display: none;
  }
  b :global(.icon) {
    width: 0.95em;
    height: 0.95em;
    margin-right: 2px;
    vertical-align: -0.12em;
  }
  .envelope {
    display: block;
    width: 1.875rem;
    margin: auto;
    overflow: visible;
  }
  .unknown {
    border: 1px dashed #7486ad;
  }
  button.unknown b {
    color: var(--on-valley);
    font-weight: 600;
    text-decoration: underline dotted;
    text-underline-offset: 3px;
  }
  .unasked {
    background: none;
    color: inherit;
  }
  .accepted {
    background: #fffdf7;
    box-shadow: 0 2px 0 rgb(0 0 0 / 0.3);
    color: var(--on-gold);
  }
  .accepted b {
    font-weight: 700;
  }
  .promised {
    background: #d5dcea;
    color: var(--on-gold);
  }
  .refused,
  .passed {
    background: repeating-linear-gradient(135deg, #46537a 0 5px, #3c4869 5px 10px);
    color: var(--on-valley);
  }
  .delayed,
  .captured,
  .burnt {
    color: var(--red-on-valley);
  }
  .supposed {
    border: 2px dashed var(--chosen);
    color: var(--lantern);
  }
  .copied {
    box-shadow: 3px 3px 0 #9aa5bd;
  }
  .link {
    box-shadow:
      inset 0 0 0 3px var(--valley-deep),
      0 0 0 2px var(--on-valley);
  }
  /* Its outline lies outside, to leave room for a report. */
  .cited {
    box-shadow:
      0 0 0 2px var(--valley-deep),
      0 0 0 4px var(--on-valley);
  }
  /* Most of its outline lies outside too, to leave room for the mistake's name. */
  .broke {
    padding: 2px 1px;
    background: var(--fault-soft);
    box-shadow:
      inset 0 0 0 1px var(--fault),
      0 0 0 2px var(--fault);
    color: var(--fault);
  }
  :global(.rounds.dense) .broke {
    box-shadow: inset 0 0 0 1px var(--fault);
  }
  .blow {
    justify-self: center;
    padding: 1px 2px;
    border-radius: var(--r-paper);
    background: var(--fault);
    color: #fff;
  }
  :global(.rounds.mini) :is(.word, small) {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
  .landing {
    position: absolute;
    inset: 0;
    width: 3rem;
    margin: auto;
    opacity: 0;
    pointer-events: none;
  }
  @media (prefers-reduced-motion: no-preference) {
    .turns {
      animation: turn var(--t-seal) var(--ease);
    }
    .landing {
      animation: land var(--t-mark) ease-out;
    }
    .envelope {
      animation: drop var(--t-seal) var(--ease);
    }
  }
  @keyframes turn {
    from {
      transform: scaleY(0);
    }
  }
  @keyframes land {
    from {
      opacity: 1;
      transform: translateY(-4rem);
    }
    60% {
      opacity: 1;
      transform: none;
    }
  }
  @keyframes drop {
    from {
      transform: translateX(-6rem);
    }
  }
  /* A phone's narrow columns have room for the word or the sign, but not for both. */
  @media (max-width: 36rem), (max-height: 500px) {
    /* Below 360 px, five columns need smaller letters. */
    :global(.rounds.many) :is(b, .brief) {
      font-size: min(var(--text-1), 3.45vw);
    }
    :global(.rounds.many) b {
      font-weight: 400;
      letter-spacing: -0.04em;
    }
    :global(.rounds:is(.many, .dense)) .link {
      box-shadow:
        inset 0 0 0 1px var(--valley-deep),
        0 0 0 2px var(--valley-deep),
        0 0 0 3px var(--on-valley);
    }
    :global(.rounds:not(.packed)) .passed :global(.icon),
    :global(.rounds.many:not(.packed)) b :global(.icon),
    :global(.rounds.packed) .brief {
      display: none;
    }
    :global(.rounds.many:not(.packed)) .brief {
      display: block;
      letter-spacing: -0.03em;
    }
    :global(.rounds.many) .full,
    :global(.rounds.packed) .word {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
  @media (min-width: 62rem) {
    b {
      font-size: var(--text-3);
    }
    small {
      font-size: var(--text-2);
    }
  }
  @media (forced-colors: active) {
    .cell {
      border: 1px dashed;
    }
    .accepted,
    .promised {
      border-style: solid;
    }
    .link,
    .cited,
    .broke {
      border-width: 3px;
    }
  }
</style>

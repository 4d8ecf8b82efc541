<script lang="ts">
  import { tick } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { DawnAnimation } from '#client/learning/puzzles/dawn.svelte.ts';
  import DawnNote from '#client/learning/puzzles/DawnNote.svelte';
  import type { Controls } from '#client/learning/puzzles/board-position.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Gate from './Gate.svelte';
  import { MIN_STEPS_SHOWN, lastStep, firstDivergentStep, stepsShown } from './layout.ts';
  import Log from './Log.svelte';
  import Plateau from './Plateau.svelte';
  import RouteMap from './RouteMap.svelte';
  import Standing from './Standing.svelte';
  import StepHeads from './StepHeads.svelte';
  import type { BoardView, LetterView } from './view.ts';
  import { labelInName } from '#client/ui/words/label-in-name.ts';

  /**
   * Raft's board. Each server has a row, with its log on the hill and its letters in the valley. At dawn the letters
   * give their room to the map. `--board-size` sets the text size.
   */
  let { view, onmove, hinted, picking, ending, stars }: Controls & { view: BoardView } = $props();

  /** The least width of a step, in ems. */
  const STEP = 2;

  const low = new MediaQuery('max-height: 500px');
  const dawn = new DawnAnimation(() => ending);
  const { servers, turn, hidesLogs = false, hidesCopies = false } = $derived(view);
  /** The last move is hidden during a question about the next one, because its tick would look like the answer. */
  const last = $derived(hinted !== undefined && onmove === undefined ? undefined : view.last);
  const hasMap = $derived(view.hasMap === true && (!low.current || dawn.ending !== undefined));
  /** A question may be about one letter in each lane. Their ids are then joined by spaces. */
  const isHinted = ({ id }: LetterView): boolean => hinted?.split(' ').includes(id) === true;
  const letters = $derived(
    dawn.ending ? undefined : view.letters?.filter((one) => !(hidesCopies && one.isCopy) || isHinted(one)),
  );
  const hasValley = $derived(hasMap || letters !== undefined);
  const names = $derived(servers.map(({ name }) => name));
  const parting = $derived(firstDivergentStep(servers));
  const mostPowers = $derived(onmove ? Math.max(...servers.map(({ powers = [] }) => powers.length)) : 0);

  let board = $state<HTMLElement>();
  const pixels = $state({ ruler: 0, log: 0, hill: 0, rows: 0 });
  const em = $derived(pixels.ruler / 10 || 12);
  const logWidth = $derived(pixels.log / em || 16);

  /** The page of waiting letters and the log step that the reader has turned to. The next move or hint resets both. */
  let chosen = $derived.by((): { pile?: number; page?: number; step?: number } => {
    void [turn, hinted];
    return {};
  });
  const steps = $derived(stepsShown(servers, Math.floor(logWidth / STEP), chosen.step));
  const room = $derived(logWidth / steps.length);

  /** The pressed control usually disappears. The focus then stays in its row, if it can. */
  async function press(move: string, id: number): Promise<void> {
    chosen = {};
    onmove?.(move);
    await tick();
    if (document.activeElement !== document.body) return;
    [`[data-server="${id}"] [data-move]`, '[data-move]']
      .map((selector) => board?.querySelector<HTMLElement>(selector))
      .find(Boolean)
      ?.focus({ preventScroll: true });
  }
</script>

<div
  class={[
    'raft',
    dawn.sky,
    { valley: hasValley, gated: letters, dawn: dawn.ending, few: servers.length <= 3, playing: onmove },
    { short: servers.length <= 3 && lastStep(servers) <= MIN_STEPS_SHOWN, picking },
  ]}
  style:--powers={mostPowers}
  bind:this={board}
>
  <span class="ruler" bind:clientWidth={pixels.ruler}></span>
  {#if hasValley && pixels.hill > 0}<Plateau width={pixels.hill} height={pixels.rows} {em} />{/if}
  <div
    class={[
      'rows',
      { voting: servers.some(({ votedFor }) => votedFor !== undefined), logless: hidesLogs, paired: mostPowers > 1 },
    ]}
    bind:clientHeight={pixels.rows}
  >
    <div class="row">
      <div class="camp heads" bind:clientWidth={pixels.hill}>
        <div bind:clientWidth={pixels.log}>
          {#if !hidesLogs}
            <StepHeads {steps} {room} last={lastStep(servers)} onturn={(step) => (chosen = { ...chosen, step })} />
          {/if}
        </div>
      </div>
      {#if letters && onmove}<small class="limits">{view.limits}</small>{/if}
    </div>
    <ul aria-label={m.raft_board_logs()}>
      {#each servers as server, id (id)}
        {const isActive = $derived(
          picking?.isPicked(id) ?? ([last?.at, last?.alsoRefused].includes(id) && !dawn.ending),
        )}
        {const answer = $derived(id === last?.alsoRefused ? 'refused' : last?.answer)}
        <li class="row" data-server={id}>
          <div class={['camp', { active: isActive, faulty: server.isFaulty }]}>
            <Standing {id} {server} {names} answer={isActive && !picking ? answer : undefined} />
            {#if !hidesLogs}<Log {server} {steps} {room} {parting} />{/if}
            <div class="powers">
              {#each (onmove && server.powers) ?? [] as { id: move, title, label } (move)}
                <button
                  class={{ hinted: move === hinted }}
                  data-move={move}
                  aria-label={labelInName([title], move === hinted ? m.puzzle_hinted({ move: label }) : label)}
                  onclick={() => void press(move, id)}
                >
                  {title}
                </button>
              {/each}
            </div>
            {#if picking}
              <button
                class="pick bare-button"
                data-pick={id}
                aria-label={m.raft_board_general({ who: server.name })}
                aria-pressed={picking.isPicked(id)}
                onclick={() => picking.toggle(id)}
              >
                <span>
                  {#if picking.isPicked(id)}<Icon name="check" />{/if}
                </span>
              </button>
            {/if}
          </div>
          {#if letters}
            {const lane = $derived(letters.filter(({ to }) => to === id))}
            <Gate
              name={server.name}
              {names}
              letters={lane}
              isBarred={server.outage !== undefined}
              {em}
              hinted={lane.find(isHinted)?.id}
              page={chosen.pile === id ? (chosen.page ?? 0) : 0}
              onturn={(page) => (chosen = { ...chosen, pile: id, page })}
              onpress={onmove && ((move) => void press(move, id))}
            />
          {/if}
        </li>
      {/each}
    </ul>
  </div>
  {#if hasMap || dawn.ending}
    <div class="country">
      {#if hasMap}<RouteMap {servers} {em} isDawn={dawn.ending !== undefined} />{/if}
      <DawnNote {dawn} {stars} />
    </div>
  {/if}
</div>

<style>
  .raft {
    --size: var(--board-size, 0.75rem);
    /* Letters and entries are bright in both themes. */
    --bright: #fffdf7;
    --on-bright: #241d14;
    --gate: max(12.4 * var(--size), 41.5%);
    --power: 4.7em;
    --leading: 1.05;
    position: relative;
    display: flex;
    flex-direction: column;
    min-width: 0;
    overflow: hidden;
    overflow: clip;
    font-size: var(--size);
    font-variant-numeric: lining-nums;
    text-align: start;
    isolation: isolate;
  }
  /* Chinese characters fill their line, where Latin letters leave room above and below. */
  .raft:lang(zh) {
    --leading: 1.25;
  }
  /* Short logs give their spare width to the letters. */
  .short {
    --gate: min(55%, 100% - 13.6 * var(--size));
  }
  .raft .rows :global(*) {
    line-height: var(--leading);
  }
  .limits {
    align-self: center;
    color: var(--on-valley-2);
    font-size: 0.88em;
    text-align: center;
  }
  .valley {
    background: var(--valley);
    forced-color-adjust: none;
    color: var(--ink);
  }
  .overcast.valley {
    background: radial-gradient(at 60% 70%, #454c5c, var(--valley-deep) 75%);
  }
  .sunrise.valley {
    background: radial-gradient(at 100% 70%, var(--lantern), var(--valley-line) 35%, var(--valley) 80%);
  }
  .ruler {
    position: absolute;
    width: 10em;
  }
  .rows {
    display: grid;
    flex: 3 0 auto;
    grid-template: auto 1fr / minmax(0, 1fr);
  }
  ul {
    display: grid;
    grid-auto-rows: 1fr;
  }
  .row {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  .gated .row {
    grid-template-columns: minmax(0, 1fr) var(--gate);
    column-gap: 0.7em;
  }
  /* Room for two rows of letters. */
  .gated.few.playing li {
    min-height: 7.9em;
  }
  .camp {
    position: relative;
    display: grid;
    grid-template:
      'standing log powers' auto / var(--standing, 7.4em) minmax(0, 1fr)
      calc(var(--powers) * var(--power));
    align-content: center;
    padding: 0.15em 0.3em;
  }
  .raft:not(.gated) .camp {
    column-gap: 0.2em;
  }
  .voting {
    --standing: 11em;
  }
  .valley .camp {
    background: var(--paper);
  }
  .gated .camp {
    grid-template: 'standing powers' auto 'log log' 1fr / minmax(0, 1fr) var(--power);
    row-gap: 0.15em;
    padding-right: 0.15em;
  }
  /* Without buttons, a server's role, term and vote fit on one line. */
  .gated:not(.playing) .camp {
    --crest: 1.55em;
    --vote-width: auto;
    --power: 0;
  }
  .gated.picking .rows .camp {
    padding-right: 2.6em;
  }
  .gated.short .camp {
    grid-template-areas: 'standing standing' 'log powers';
  }
  .gated .paired .camp {
    grid-template-areas: 'standing powers' 'log powers';
  }
  .gated .logless .camp {
    grid-template-areas: 'standing powers' 'standing powers';
  }
  .logless {
    --gate: 50%;
    --standing-size: 1.1em;
  }
  .gated li + li .camp {
    box-shadow: 0 -1px var(--edge);
  }
  .raft .camp.active {
    background: linear-gradient(to right, var(--action) 2px, var(--raised) 2px 85%, transparent) var(--paper);
  }
  .raft .camp.faulty {
    background: linear-gradient(to right, var(--violation) 4px, var(--violation-soft) 4px 85%, transparent) var(--paper);
  }
  .raft .camp.heads {
    row-gap: 0;
    padding-block: 0.1em;
  }
  .heads > div {
    display: flex;
    grid-area: log;
    align-items: center;
  }
  .powers {
    display: flex;
    grid-area: powers;
    align-items: center;
  }
  .gated .powers {
    flex-direction: column;
    justify-content: space-around;
  }
  .pick {
    position: absolute;
    z-index: 1;
    inset: 0;
    display: grid;
    place-content: center end;
    padding: 0.3em;
    outline-offset: -3px;
  }
  .pick span {
    display: grid;
    place-content: center;
    width: 1.9em;
    height: 1.9em;
    border: 2px solid var(--action);
    border-radius: 0.3em;
    background: var(--raised);
    color: var(--on-action);
  }
  .pick[aria-pressed='true'] span {
    background: var(--action);
  }
  .powers button {
    position: relative;
    width: 100%;
    height: 2.6em;
    padding: 0;
    border: 1px solid var(--captured);
    border-radius: var(--r-round);
    background: var(--raised);
    box-shadow: var(--lift-1);
    color: var(--captured);
    font-size: 0.88em;
    font-weight: 600;
    letter-spacing: -0.02em;
    white-space: nowrap;
    cursor: pointer;
  }
  .powers button:hover,
  .powers button.hinted {
    background: var(--captured);
    color: var(--paper);
  }
  .powers button::after {
    content: '';
    position: absolute;
    inset: -0.5rem 0;
  }
  .country {
    display: flex;
    flex: 2 0 auto;
    flex-direction: column;
    align-items: center;
    padding: 0.9em 0 0.1em;
  }
  .dawn .rows {
    flex-grow: 0;
  }
  .dawn .country {
    min-height: 12em;
    padding-block: 1.3em 0.8rem;
  }
</style>

<script lang="ts">
  import type { RuleMark } from '#shared/class/recap/game-digest.ts';
  import { splitInstanceId } from '#shared/engine/judge/instances.ts';
  import type { RecapGame, RecapMoment } from '#shared/wire/recap-view.ts';
  import { m } from '#messages';
  import { ruleExplanation } from '#client/ui/words/explanations.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import LaneMark from './LaneMark.svelte';
  import { targetAtTime, targetOfGame, targetOfMark, targetOfMoment, type RecapTarget } from '../model/target.ts';
  import type { RecapState } from '../model/recap-state.svelte.ts';
  import './results.css';
  import { isInLane, marksOverTime, shareOf, type Bar, type Column, type Lane } from '../model/timeline.ts';
  import { gameWords, resultWords } from '../model/words.ts';

  /** The games of one step. `hasStrip`: the whole class's mistakes are drawn above the lanes, which have only some rooms. */
  interface Props {
    shown: RecapState;
    column: Column;
    lanes: readonly Lane[];
    hasStrip: boolean;
    ongo: (target: RecapTarget) => void;
  }
  let { shown, column, lanes, hasStrip, ongo }: Props = $props();

  const STRETCHES = 48;
  /** A press this close to a mark means that mark, in pixels. */
  const REACH = 12;

  const { recap } = $derived(shown);
  const current = $derived(column.bars.find(({ game }) => game === shown.game));
  const mistakesOf = (game: RecapGame): readonly RuleMark[] => shown.mistakesAmong(shown.marksOf(game));
  const counts = $derived(hasStrip && !hidden.outcomes ? marksOverTime(column, mistakesOf, STRETCHES) : []);
  const most = $derived(Math.max(1, ...counts));

  const percent = (share: number): string => `${100 * Math.min(1, Math.max(0, share))}%`;
  const within = ({ game }: Bar, at: number): string => percent(at / (game.lasted || 1));

  function labelOf({ room, student }: Lane, index: number): string {
    if (student === undefined) return m.board_room({ number: room });
    return student === null ? m.recap_others() : (shown.nameOf(student) ?? m.recap_player({ number: index + 1 }));
  }

  const marksIn = ({ student }: Lane, { game }: Bar): readonly RuleMark[] =>
    shown.marksOf(game).filter((mark) => student === undefined || mark.student === student);

  function momentsIn({ student }: Lane, { game }: Bar): readonly RecapMoment[] {
    if (shown.isFiltered || hidden.outcomes) return [];
    return recap.moments.filter(
      ({ origin }) =>
        splitInstanceId(origin.session).game === game.session &&
        (student === undefined || (origin.students[0] ?? null) === student),
    );
  }

  /** A moment's own time is that of the event before its move. */
  const timeOf = ({ game }: Bar, { origin }: RecapMoment): number =>
    game.marks.find((mark) => JSON.stringify(targetOfMark(game, mark)) === JSON.stringify(targetOfMoment(origin)))
      ?.at ?? origin.at;

  function barWords(lane: Lane, bar: Bar): string {
    const name = gameWords(bar.game);
    if (hidden.outcomes) return name;
    const count = shown.mistakesAmong(marksIn(lane, bar)).length;
    return m.recap_bar({ name, result: resultWords(bar.game.result), count });
  }

  /** A pointer goes to the nearest mark or to its own time, and a key to the game's gravest mark. */
  function press(event: MouseEvent & { currentTarget: HTMLElement }, lane: Lane, bar: Bar): void {
    const { game } = bar;
    const marks = marksIn(lane, bar);
    if (event.detail === 0) return ongo(targetOfGame(game, marks));
    const { left, width } = event.currentTarget.getBoundingClientRect();
    const at = ((event.clientX - left) / width) * game.lasted;
    const stops = [
      ...marks.map((mark) => ({ at: mark.at, target: targetOfMark(game, mark) })),
      ...momentsIn(lane, bar).map((moment) => ({ at: timeOf(bar, moment), target: targetOfMoment(moment.origin) })),
    ];
    const [nearest] = stops
      .filter((stop) => (Math.abs(stop.at - at) / game.lasted) * width <= REACH)
      .sort((a, b) => Math.abs(a.at - at) - Math.abs(b.at - at));
    ongo(nearest?.target ?? targetAtTime(game, at));
  }
</script>

<div class="lanes">
  {#if counts.length > 0}
    <span class="label">{m.recap_all_rooms()}</span>
    <div class="strip" role="img" aria-label={m.recap_strip({ count: counts.reduce((sum, one) => sum + one, 0) })}>
      {#each counts as count, i (i)}<i style:height={percent(count / most)}></i>{/each}
    </div>
  {/if}
  {#each lanes as lane, index (`${lane.room} ${lane.student}`)}
    {const label = $derived(labelOf(lane, index))}
    <bdi class="label">{label}</bdi>
    <div class="lane" role="group" aria-label={label}>
      {#each column.bars.filter(({ game }) => isInLane(lane, game)) as bar (bar.game.session)}
        <button
          class={['bar recap-result', !hidden.outcomes && bar.game.result]}
          style:left={percent(shareOf(column, bar.from))}
          style:width={percent(shareOf(column, bar.to) - shareOf(column, bar.from))}
          aria-current={bar === current}
          aria-label={barWords(lane, bar)}
          title={barWords(lane, bar)}
          onclick={(event) => press(event, lane, bar)}
        >
          {#each marksIn(lane, bar) as mark (mark)}
            <span style:left={within(bar, mark.at)} title={ruleExplanation(mark.rule, 'done')}>
              <LaneMark kind={shown.kindOf(mark)} />
            </span>
          {/each}
          {#each momentsIn(lane, bar) as moment (moment)}
            {const { what, rule } = $derived(moment.origin)}
            {#if what === 'stopped' || rule === null}
              <span style:left={within(bar, timeOf(bar, moment))}>
                <LaneMark kind={rule === null ? 'right' : 'stopped'} />
              </span>
            {/if}
            <span style:left={within(bar, timeOf(bar, moment))}><LaneMark kind="moment" /></span>
          {/each}
          {#if bar === current}<i class="playhead" style:left={within(bar, shown.moment)}></i>{/if}
        </button>
      {/each}
      {#each shown.hints as hint (hint)}
        {const share = $derived(shareOf(column, hint.at))}
        {#if
          hint.room === lane.room &&
          (lane.student === undefined || lane.student === hint.student) &&
          share >= 0 &&
          share <= 1
        }
          <span class="hint" style:left={percent(share)}><LaneMark kind="hint" /></span>
        {/if}
      {/each}
    </div>
  {:else}
    <p class="full-row" role="status">{m.recap_none_found()}</p>
  {/each}
</div>

<style>
  .lanes {
    display: grid;
    grid-template-columns: fit-content(min(12rem, 30%)) minmax(0, 1fr);
    align-items: center;
    gap: var(--s-1) var(--s-2);
    margin-top: var(--s-1);
  }
  .label {
    color: var(--on-valley-2);
    overflow-wrap: anywhere;
  }
  .strip {
    display: flex;
    align-items: end;
    gap: 1px;
    height: 1.75rem;
    border-bottom: 1px solid var(--valley-line);
  }
  .strip i {
    flex: 1;
    background: var(--red-on-valley);
    forced-color-adjust: none;
  }
  .lane {
    position: relative;
    height: 1.5rem;
  }
  .bar {
    position: absolute;
    min-width: 3px;
    height: 100%;
    padding: 0;
    border: 0;
    border-right: 1px solid var(--valley-deep);
    border-radius: 3px;
    cursor: pointer;
  }
  .bar[aria-current='true'] {
    z-index: 1;
    box-shadow:
      0 0 0 1px var(--valley-deep),
      0 0 0 3px var(--on-valley);
  }
  .bar:focus-visible {
    z-index: 2;
  }
  .lane span {
    position: absolute;
    top: 50%;
    translate: -50% -50%;
  }
  .lane .hint {
    z-index: 1;
    pointer-events: none;
  }
  .playhead {
    position: absolute;
    inset-block: -0.3rem;
    width: 4px;
    border: 1px solid var(--valley-deep);
    background: var(--on-valley);
    translate: -50%;
  }
</style>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Setting } from '../../../shared/engine/game/header.ts';
  import type { Seat } from '../../../shared/engine/game/seats.ts';
  import type { Battle, Order } from '../../ui/board/battle.ts';
  import Board from '../../ui/board/Board.svelte';
  import Charge from '../../ui/board/Charge.svelte';
  import { sidesOf } from '../../ui/board/layout.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { viewerProtocol } from '../../protocol.ts';
  import { partiesTo } from '../../ui/words/vanguard.ts';
  import type { RoadLetter } from './letters-on-roads.ts';
  import type { Standing } from './replay-part.ts';
  import SeatStanding from './SeatStanding.svelte';

  /** The board without fog: every letter on its road, every notebook under its name, and at dawn the battle. */
  interface Props {
    setting: Pick<Setting, 'protocol' | 'armies'>;
    standing?: (seat: Seat) => Standing | null;
    letters?: readonly RoadLetter[];
    down?: readonly Seat[];
    battle?: Battle | null;
    /** The armies are still on their way, so the battle's outcome isn't shown yet. */
    charging?: boolean;
    /** The seats that stand in the spotlight. */
    lit?: readonly Seat[];
    /** Letters and armies walk to their places at a film's pace. */
    filmed?: boolean;
    /** Lets a pointer pick a seat or a letter. The keyboard has the same moves in a list beside the board. */
    hand?:
      | {
          fates: Snippet<[RoadLetter]> | undefined;
          onseat: (seat: Seat) => void;
          onletter: (letter: RoadLetter) => void;
        }
      | undefined;
  }
  let {
    setting,
    standing,
    letters = [],
    down = [],
    battle = null,
    charging = false,
    lit = [],
    filmed = false,
    hand,
  }: Props = $props();

  /** The room that a letter takes, in pixels. */
  const LETTER = { width: 108, height: 38 };

  const cast = castHere();
  const { words } = viewerProtocol();
  /** A seat without a part in the scene appears only while it acts. Announcements to it are left out. */
  const offstage = $derived(
    cast.offstage(setting).filter((seat) => !lit.includes(seat) && !letters.some(({ from }) => from === seat)),
  );
  const onstage = $derived(letters.filter(({ to }) => !offstage.includes(to)));
  const sides = $derived(sidesOf(cast.outline, setting.armies, offstage));
  /** An order stands under the player who gave it, or else the army's officer. A notebook may show another time. */
  const commanderOf = (general: Seat): Seat =>
    sides.near.find((one) => cast.army(one) === cast.army(general)) ?? general;
  /** A film is read at a glance, so there it stands under both, or one of them would seem to stay behind. */
  const placesOf = ({ seat, by }: Order): readonly Seat[] =>
    filmed ? [seat, commanderOf(seat)] : [by ?? commanderOf(seat)];
  const orderOf = (seat: Seat) => battle?.orders.find((one) => placesOf(one).includes(seat))?.words;
  const sky = $derived(battle === null || charging ? undefined : battle.won ? 'sunrise' : 'overcast');

  /** The key of the letter whose fates are on offer. */
  let picked = $derived.by((): string | null => (void letters, null));

  function pick({ target }: MouseEvent): void {
    if (hand === undefined || !(target instanceof Element)) return;
    const { letter = null, seat } = target.closest<HTMLElement>('[data-letter], [data-seat]')?.dataset ?? {};
    if (seat !== undefined) hand.onseat(seat as Seat);
    const flight = letters.find(({ key }) => key === letter);
    if (flight !== undefined) hand.onletter(flight);
    picked = letter === picked ? null : letter;
  }

  /** Lifts a letter above the others, and keeps its menu inside the valley. */
  function place(menu: HTMLElement): () => void {
    const [box, { style }] = [menu.getBoundingClientRect(), menu.parentElement ?? menu];
    const { left, right, top, bottom } = menu.closest('.valley')?.getBoundingClientRect() ?? box;
    const above = Math.max(top - box.top, -box.height - LETTER.height);
    const x = Math.max(0, left - box.left) + Math.min(0, right - box.right);
    menu.style.translate = `${x}px ${box.bottom > bottom ? above : 0}px`;
    style.zIndex = '1';
    return () => style.removeProperty('z-index');
  }
</script>

<div class={['game', { filmed, movable: hand }]} role="presentation" onclick={pick}>
  <Board {...sides} {down} letters={onstage} apart={LETTER} {sky}>
    {#snippet camp(seat)}
      {#if lit.includes(seat)}<i class="spot a{cast.army(seat)}"></i>{/if}
      <SeatStanding standing={standing?.(seat)} order={orderOf(seat)} />
    {/snippet}
    {#snippet letter(flight: RoadLetter)}
      {@const { key, letter: one, captured } = flight}
      {@const { title, detail = '' } = words.face(one)}
      <p class={['slip', `a${cast.army(one.from)}`, { captured, picked: key === picked }]} data-letter={key}>
        <span class="hidden">
          {(captured ? m.diagram_letter_captured : m.diagram_letter)({
            ...partiesTo(one, words, cast),
            letter: words.letter(one),
          })}
        </span>
        <b aria-hidden="true">{title}</b><span aria-hidden="true">{detail}</span>
        {#if captured}<Icon name="close" />{/if}
      </p>
      {#if hand?.fates && key === picked}
        <div class="fates floating" {@attach place}>
          <p class="capital" data-cuts>{m.letter_way(partiesTo(one, words, cast))}</p>
          <div>{@render hand.fates(flight)}</div>
        </div>
      {/if}
    {/snippet}
    {#snippet ground(layout)}
      {#if battle !== null}<Charge {battle} {layout} {charging} />{/if}
    {/snippet}
  </Board>
</div>

<style>
  .game {
    height: 100%;
  }
  .slip {
    display: grid;
    font-size: var(--text-1);
    line-height: 1.2;
    text-align: center;
    padding: 1px 3px;
    border-left: 4px solid;
  }
  .slip > * {
    color: var(--ink);
  }
  :global(.narrow) .slip span {
    font-size: 0.75rem;
    letter-spacing: -0.05em;
  }
  .captured {
    background: var(--violation-soft);
    rotate: -6deg;
  }
  .captured b {
    text-decoration: line-through;
  }
  .captured :global(.icon) {
    position: absolute;
    top: -0.5rem;
    right: -0.5rem;
    width: 1rem;
    height: 1rem;
    border-radius: 50%;
    background: var(--violation);
    color: var(--raised);
  }
  .movable :global(:is([data-letter], [data-seat])) {
    cursor: pointer;
  }
  .movable :global([data-seat]:hover) {
    background: var(--sunk);
  }
  .movable .slip:hover,
  .picked {
    outline: 2px solid var(--on-valley);
    outline-offset: 1px;
  }
  .fates {
    --focus: var(--action);
    position: absolute;
    top: calc(100% + 4px);
    left: 50%;
    width: max-content;
    max-width: 15rem;
    padding: 2px var(--s-1) var(--s-1);
    font-size: var(--text-1);
    text-align: center;
    transform: translateX(-50%);
  }
  .fates div {
    display: grid;
    grid-auto-flow: column;
    gap: var(--s-1);
  }
  .spot {
    position: absolute;
    inset: 1px;
    border: 3px solid;
    border-radius: var(--r-control);
    animation: appear var(--t-seal);
  }
  .filmed {
    --t-charge: 1800ms;
  }
  .filmed .slip {
    animation: walk 1.4s ease-in-out;
  }
  .filmed .captured :global(.icon) {
    width: 1.6rem;
    height: 1.6rem;
    margin: -0.4rem;
    animation: appear var(--t-move) 1.3s backwards;
  }
  @keyframes walk {
    from {
      transform: translate(var(--from-x), var(--from-y)) scale(0.6);
    }
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>

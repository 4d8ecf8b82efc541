<script lang="ts">
  import type { Battle } from '../../../shared/paxos/judge/verdict.ts';
  import { armyOf, type Seat } from '../../../shared/game/seats.ts';
  import type { Acceptance, FilmLetter, Scene } from '../../../shared/paxos/replay/film.ts';
  import { m } from '../../i18n/generated/messages.js';
  import type { Point } from '../../board/hill.ts';
  import type { Frame } from '../../map/camps.ts';
  import Messenger from '../../board/Messenger.svelte';
  import Ground from '../../map/Ground.svelte';
  import { outlookOf } from '../../map/outlook.ts';
  import Plate from './Plate.svelte';
  import { arrowPath, wayAround } from './ways.ts';

  /** One frame of the film. It shows all letters that crossed the valley, which no player saw in the game. */
  interface Props {
    armies: number;
    /** The seat whose hill is at the bottom; null for a viewer without a seat. */
    seat: Seat | null;
    /** Null at dawn. */
    scene: Scene | null;
    /** What the generals had accepted before this scene. */
    before: readonly Acceptance[];
    battle: Battle;
    /** The scene's progress, from 0 to 1. */
    part: number;
    frame: Frame;
  }
  let { armies, seat, scene, before, battle, part, frame }: Props = $props();

  /** The fraction of a scene in which messengers walk. The rest shows the letters' results. */
  const WALK = 0.62;
  /** The fractions of the dawn scene at which the battle starts and ends. */
  const [LIFTED, FOUGHT] = [0.25, 0.6];
  /** The fraction of the path at which a captured or undelivered messenger stops. */
  const CAUGHT = 0.55;
  const RAYS = 14;

  const uid = $props.id();

  const own = $derived(seat === null ? 1 : armyOf(seat));
  const outlook = $derived(outlookOf(armies, own, frame, false));
  const ownCamp = $derived({
    ...outlook.own,
    gate: outlook.gate,
    order: { x: outlook.gate.x + 62, y: outlook.gate.y - 24 },
  });
  const camps = $derived([
    ownCamp,
    ...outlook.others.map((camp, i, all) => {
      // The order's label goes beside the attack arrow, if there is room.
      const aside = all.length > 2 ? 0 : i < all.length / 2 ? -50 : 50;
      return {
        ...camp,
        gate: { x: camp.x, y: camp.y + 42 },
        order: { x: Math.min(frame.width - 40, Math.max(40, camp.x + aside)), y: camp.y + 72 },
      };
    }),
  ]);
  const campOf = (which: number) => camps.find(({ army }) => army === which) ?? ownCamp;

  const come = $derived(Math.min(1, part / WALK));
  const arrived = $derived(scene !== null && part >= WALK);
  const accepted = $derived(arrived && scene !== null ? scene.accepted : before);
  const crossing = $derived((scene?.letters ?? []).filter(({ letter }) => armyOf(letter.from) !== armyOf(letter.to)));
  /** Only the first captured messenger gets a label. */
  const firstCaught = $derived(crossing.findIndex(({ fate }) => fate === 'captured'));
  const attack = $derived(scene === null ? Math.min(1, Math.max(0, (part - LIFTED) / (FOUGHT - LIFTED))) : 0);
  const fought = $derived(attack === 1);
  const won = $derived(battle.outcome === 'victory');

  /** The sun's rays over a victory: wedges from the red camp to beyond the frame. */
  const rays = $derived.by(() => {
    const { x, y } = outlook.red;
    const far = frame.width + frame.height;
    const corner = (step: number) =>
      `${(x + far * Math.cos((step * Math.PI) / RAYS)).toFixed(0)} ${(y + far * Math.sin((step * Math.PI) / RAYS)).toFixed(0)}`;
    return Array.from({ length: RAYS }, (_, i) => `M${x} ${y}L${corner(2 * i)}L${corner(2 * i + 1)}Z`).join('');
  });

  function wayOf({ letter: { from, to }, fate }: FilmLetter): readonly Point[] {
    return wayAround(
      campOf(armyOf(from)).gate,
      campOf(armyOf(to)).gate,
      outlook.red,
      fate === 'arrived' ? come : Math.min(come, CAUGHT),
    );
  }

  /** True if this army's general accepted in this scene. */
  function isNew(which: number): boolean {
    const numberIn = (all: readonly Acceptance[]) => all.find(({ army }) => army === which)?.n;
    return arrived && numberIn(accepted) !== numberIn(before);
  }

  /** The point at this distance from the red camp, on the way to a gate. */
  function towards({ x, y }: Point, distance: number): Point {
    const { red } = outlook;
    const far = Math.hypot(x - red.x, y - red.y) || 1;
    return { x: red.x + ((x - red.x) * distance) / far, y: red.y + ((y - red.y) * distance) / far };
  }

  /** The attack arrow from a gate to just before the red camp. */
  function attackFrom(gate: Point): string {
    const far = Math.hypot(gate.x - outlook.red.x, gate.y - outlook.red.y);
    return arrowPath(towards(gate, Math.max(far, 100)), towards(gate, 40), attack);
  }
</script>

<radialGradient id="{uid}-light"><stop offset="0.35" /><stop offset="1" stop-opacity="0" /></radialGradient>
<g class="night" class:dawn={scene === null && won} class:overcast={scene === null && !won}>
  <Ground {outlook} {frame} seated={seat !== null} fallen={fought && won}>
    {#if fought && won}
      <radialGradient
        class="sun"
        id="{uid}-sun"
        gradientUnits="userSpaceOnUse"
        cx={outlook.red.x}
        cy={outlook.red.y}
        r={frame.height / 2}
      >
        <stop offset="0.2" stop-opacity="0" /><stop offset="0.35" /><stop offset="1" stop-opacity="0" />
      </radialGradient>
      <path d={rays} fill="url(#{uid}-sun)" />
    {/if}
    {#each camps as { army, x, y } (army)}
      {#if isNew(army)}<circle cx={x + 12} cy={y - 14} r="58" fill="url(#{uid}-light)" />{/if}
    {/each}
    {#each crossing as each, i (each.letter.id)}
      {@const way = wayOf(each)}
      {@const { x, y } = way.at(-1) ?? outlook.gate}
      <path class="way" d="M{way.map((point) => `${point.x.toFixed(1)} ${point.y.toFixed(1)}`).join('L')}" />
      {#if each.fate === 'captured' && come >= CAUGHT}
        <path class="cross" d="M{x - 8} {y - 8}l16 16M{x + 8} {y - 8}l-16 16" />
        {#if i === firstCaught}<text class="caught" {x} y={y + 27}>{m.map_captured()}</text>{/if}
      {:else if each.fate !== 'arrived' || come < 1}
        <Messenger army={armyOf(each.letter.from)} {x} {y} />
      {/if}
    {/each}
  </Ground>
</g>
{#each accepted as { army, value, chosen } (army)}
  {@const { x, y } = campOf(army)}
  {@const beside = Math.min(x + 34, frame.width - 36)}
  <Plate x={beside} y={y - 9} words={value} kind="notebook" />
  {#if chosen}<svg x={beside + 20} y={y - 27} width="18" height="18"><use href="#lozenge" /></svg>{/if}
{/each}
{#if arrived && scene?.chosen && 'value' in scene.letter}
  <Plate
    x={outlook.red.x}
    y={outlook.red.y + 42}
    words={m.replay_mark_chosen({ value: scene.letter.value })}
    kind="chosen"
  />
{/if}
{#if arrived && scene?.refused}
  <Plate x={outlook.red.x} y={outlook.red.y + 42} words={m.letter_kind_reject()} kind="idle" />
{/if}
{#if attack > 0}
  {#each camps as { army, gate, order } (army)}
    {@const value = battle.armies.find((one) => one.army === army)?.value ?? null}
    {#if value !== null}
      {@const repelled = fought && value !== battle.value}
      <path class="attack a{army}" class:repelled d={attackFrom(gate)} />
      {#if repelled}
        {@const { x, y } = towards(gate, 44)}
        <path class="cross" d="M{x - 11} {y - 11}l22 22M{x + 11} {y - 11}l-22 22" />
      {/if}
    {/if}
    <Plate {...order} words={value ?? m.army_holds()} kind={value === null ? 'idle' : 'order'} />
  {/each}
{/if}

<style>
  .way {
    fill: none;
    stroke: var(--on-valley);
    stroke-width: 1.8;
    stroke-linecap: round;
  }
  .cross {
    fill: none;
    stroke: var(--red-on-valley);
    stroke-width: 4;
    stroke-linecap: round;
  }
  stop {
    stop-color: var(--lantern);
  }
  .sun stop {
    stop-color: var(--on-valley);
  }
  .caught {
    fill: var(--red-on-valley);
    font: 600 14px var(--font-body);
    text-anchor: middle;
  }
  .attack {
    fill: currentColor;
    stroke: var(--slip);
    stroke-width: 1.5;
    stroke-linejoin: round;
  }
  .repelled {
    fill: none;
    stroke: var(--on-valley);
    stroke-dasharray: 4 4;
  }
  .night :global(.ground) {
    transition: fill var(--t-mark) var(--ease);
  }
  /* Dawn colours: the paper colour, mixed with some of the night and sun colours. */
  @supports (color: color-mix(in srgb, red, red)) {
    .dawn {
      --valley: color-mix(in srgb, var(--lantern) 36%, var(--day));
      --valley-deep: var(--day);
      --red-on-valley: var(--captured);
      --day: color-mix(in srgb, var(--valley-line) 22%, var(--paper));
    }
    /* Without a victory, the valley only turns grey. */
    .overcast {
      --valley: color-mix(in srgb, var(--valley-deep) 55%, gray);
    }
  }
</style>

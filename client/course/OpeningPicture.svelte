<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import Camp from '../board/Camp.svelte';
  import Hill from '../board/Hill.svelte';
  import type { Point } from '../board/hill.ts';
  import RedCamp from '../board/RedCamp.svelte';
  import { REPLICAS, valueAt, type Message } from './opening-messages.ts';

  /** Three replicas and two clients on a network, or the same five as generals and officers around the valley. */
  interface Props {
    valley: boolean;
    messages: readonly Message[];
    /** What pressing a travelling message does, given its recipient. */
    pick: { readonly label: (to: { number: number }) => string; readonly press: (to: number) => void } | null;
    /** Marks the delivered value as chosen. */
    chosen: boolean;
    /** The red army's label, if it isn't the reader's own. */
    red?: string;
  }
  let { valley, messages, pick, chosen, red }: Props = $props();

  const WIDTH = 360;
  const HEIGHT = 320;
  const CLIENTS = [1, 2];

  const replicaAt = (number: number): Point => ({ x: 120 * number - 60, y: 86 });
  const clientAt = (number: number): Point => ({ x: 180 * number - 90, y: 262 });

  /** Hills are drawn at this scale, which keeps their hachures clear of the labels. */
  const HILL_SCALE = 0.25;
  const ridge = (...points: readonly (readonly [number, number])[]): Point[] =>
    points.map(([x, y]) => ({ x: x / HILL_SCALE, y: y / HILL_SCALE }));
  const FAR = ridge([-60, -50], [420, -50], [420, 120], [330, 132], [240, 122], [150, 132], [50, 124], [-60, 132]);
  const NEAR = ridge([-60, 240], [70, 226], [180, 240], [290, 228], [420, 240], [420, 380], [-60, 380]);

  const replicaName = (number: number): string =>
    valley ? m.replicas_general({ number }) : m.replicas_replica({ number });
  const clientName = (number: number): string =>
    valley ? m.replicas_officer({ number }) : m.replicas_client({ number });

  const description = $derived(
    REPLICAS.map((number) =>
      m.replicas_holds({ who: replicaName(number), value: valueAt(number, messages) ?? m.replicas_empty() }),
    ).join(m.list_comma()),
  );

  function placeOf({ from, to, fate }: Message): Point {
    const [start, end] = [clientAt(from), replicaAt(to)];
    const part = { unsent: 0, travelling: 0.5, lost: 0.5, delivered: 1 }[fate];
    return { x: start.x + (end.x - start.x) * part, y: start.y + (end.y - start.y) * part };
  }
</script>

<div class="frame" class:valley>
  <svg viewBox="0 0 {WIDTH} {HEIGHT}" role="img" aria-label={description}>
    <rect class="ground" y="110" width={WIDTH} height="140" />
    {#each valley ? [1] : CLIENTS as from (from)}
      {#each REPLICAS as to (to)}
        <path class="wire" d="M{clientAt(from).x} {clientAt(from).y}L{replicaAt(to).x} {replicaAt(to).y}" />
      {/each}
    {/each}
    {#if valley}
      <g class="appears">
        <g transform="scale({HILL_SCALE})"><Hill corners={FAR} seed={7} low /><Hill corners={NEAR} seed={21} low /></g>
        <g transform="translate(296 172) scale(0.7)"><RedCamp x={0} y={0} label="" /></g>
        <text class="note red" x="296" y="213">{red ?? m.replicas_red()}</text>
        <text class="note" x="122" y="213">{m.replicas_letter()}</text>
      </g>
    {:else}
      <text class="note" x="46" y="226">{m.replicas_network()}</text>
    {/if}
    {#each REPLICAS as number (number)}
      {@const value = valueAt(number, messages)}
      <g transform="translate({replicaAt(number).x} 0)">
        <text class="name" y="20">{replicaName(number)}</text>
        {#if valley}
          <g class="appears">
            <text class="term" y="35">{m.replicas_acceptor()}</text>
            <g transform="translate(4 70) scale(0.38)"><Camp army={number} x={0} y={0} /></g>
          </g>
        {:else}
          <path class="machine" d="M-42 40v56a42 9 0 0 0 84 0v-56a42 9 0 0 0 -84 0a42 9 0 0 0 84 0" />
          <path class="machine open" d="M-42 54a42 9 0 0 0 84 0" />
        {/if}
        <rect class="store" x="-34" y="73" width="68" height="25" rx="2" />
        {#key value}
          {#if value !== undefined}
            {#if chosen}<rect class="store gold lands" x="-34" y="73" width="68" height="25" rx="2" />{/if}
            <text class="value lands" y="92">{value}</text>
            {#if chosen}<path class="lozenge lands" d="M-37 78l7 7.5l-7 7.5l-7 -7.5z" />{/if}
          {/if}
        {/key}
      </g>
    {/each}
    {#each CLIENTS as number (number)}
      <g transform="translate({clientAt(number).x} 0)">
        {#if valley}
          <g class="appears">
            <g transform="translate(4 280) scale(0.4)"><Camp army={number} x={0} y={0} /></g>
            <text class="term" y="314">{m.replicas_proposer()}</text>
          </g>
        {:else}
          <path class="machine" d="M-32 238h64v40h-64zM-32 278l-8 8h80l-8 -8z" />
        {/if}
        <text class="name" y={valley ? 300 : 306}>{clientName(number)}</text>
      </g>
    {/each}
  </svg>
  {#each messages as message (`${valley} ${message.from} ${message.to}`)}
    {@const { x, y } = placeOf(message)}
    {@const active = pick !== null && message.fate === 'travelling'}
    <button
      class="message bare-button {message.fate}"
      style:left="{(100 * x) / WIDTH}%"
      style:top="{(100 * y) / HEIGHT}%"
      disabled={!active}
      aria-hidden={!active}
      aria-label={pick?.label({ number: message.to })}
      onclick={() => pick?.press(message.to)}
    >
      <span>{message.value}</span>
    </button>
  {/each}
</div>

<style>
  .frame {
    position: relative;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-paper);
  }
  svg {
    display: block;
  }
  .ground {
    fill: var(--sunk);
    transition: fill var(--t-mark);
  }
  .valley .ground {
    fill: var(--valley);
  }
  .wire {
    stroke: var(--line);
    stroke-dasharray: 2 4;
  }
  .valley .wire {
    stroke: var(--on-valley-2);
  }
  .machine,
  .store {
    fill: var(--raised);
    stroke: var(--ink);
    stroke-width: 1.3;
    stroke-linejoin: round;
  }
  .open {
    fill: none;
  }
  .store {
    fill: var(--notebook);
    stroke: var(--line);
  }
  .gold {
    fill: var(--chosen-soft);
    stroke: var(--chosen);
    stroke-width: 2;
  }
  text {
    fill: var(--ink);
    font: 700 16px var(--font-display);
    text-anchor: middle;
  }
  .value {
    font-size: 19px;
  }
  .term,
  .note {
    fill: var(--ink-2);
    font: var(--slanted) 14px var(--font-display);
  }
  .valley .note {
    fill: var(--on-valley);
    stroke: var(--valley);
    stroke-width: 5;
    paint-order: stroke;
  }
  .valley .red {
    fill: var(--red-on-valley);
  }
  .appears {
    animation: appear var(--t-mark);
  }
  /* A value shows once its message has arrived. */
  .lands {
    animation: appear var(--t-move) var(--t-seal) backwards;
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
  .message {
    position: absolute;
    display: grid;
    align-items: center;
    width: 15%;
    min-height: var(--touch);
    padding: 0;
    transform: translate(-50%, -50%);
    transition:
      left var(--t-mark),
      top var(--t-mark),
      visibility var(--t-mark);
  }
  .message:disabled {
    cursor: default;
  }
  .message span {
    padding-block: 12%;
    border: 1px solid var(--line);
    border-radius: var(--r-paper);
    /* A letter is bright in both themes. */
    background: #fdf9f0;
    color: #241d14;
    font: 700 clamp(1rem, 2vw, 1.5rem) / 1.2 var(--font-display);
  }
  .message:enabled span {
    box-shadow:
      0 0 0 2px var(--focus),
      var(--lift-2);
  }
  /* The second client writes after the first. */
  .travelling {
    transition-delay: var(--t-mark);
  }
  .delivered {
    visibility: hidden;
  }
  .lost span {
    border: 1px dashed var(--captured);
    background: var(--sunk);
    color: var(--captured);
    text-decoration: line-through;
  }
</style>

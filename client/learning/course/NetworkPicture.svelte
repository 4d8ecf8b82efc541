<script lang="ts">
  import { m } from '#messages';
  import type { Point } from '../../ui/board/hill.ts';
  import { OPENING_CLIENTS, REPLICAS, replicaValue, type Message } from './opening-messages.ts';

  /** Three replicas and two clients on a network. They stand where the board has its generals and officers. */
  let { messages, ondeliver }: { messages: readonly Message[]; ondeliver?: ((message: Message) => void) | undefined } =
    $props();

  const WIDTH = 360;
  const HEIGHT = 320;

  const replicaAt = (number: number): Point => ({ x: 120 * number - 60, y: 86 });
  const clientAt = (number: number): Point => ({ x: 180 * number - 90, y: 262 });

  const description = $derived(
    REPLICAS.map((number) =>
      m.replicas_holds({
        who: m.replicas_replica({ number }),
        value: replicaValue(number, messages) ?? m.replicas_empty(),
      }),
    ).join(m.list_comma()),
  );

  /** Both clients' messages wait side by side, below their replica. */
  const queueAt = (from: number, to: number): Point => ({ x: replicaAt(to).x + (from === 1 ? -28 : 28), y: 150 });
  const pointOf = ({ from, to, fate }: Message): Point =>
    fate === 'unsent' ? clientAt(from) : fate === 'delivered' ? replicaAt(to) : queueAt(from, to);
</script>

<div class="frame">
  <svg viewBox="0 0 {WIDTH} {HEIGHT}" role="img" aria-label={description}>
    <rect class="ground" y="110" width={WIDTH} height="140" />
    {#each OPENING_CLIENTS as number (number)}
      {#each REPLICAS as to (to)}
        {const points = $derived([clientAt(number), queueAt(number, to), replicaAt(to)])}
        <polyline class="wire" points={points.map(({ x, y }) => `${x},${y}`).join(' ')} />
      {/each}
      <g transform="translate({clientAt(number).x} 0)">
        <path class="machine" d="M-32 238h64v40h-64zM-32 278l-8 8h80l-8 -8z" />
        <text y="306">{m.replicas_client({ number })}</text>
      </g>
    {/each}
    <text class="note" x="56" y="200">{m.replicas_network()}</text>
    {#each REPLICAS as number (number)}
      {const value = $derived(replicaValue(number, messages))}
      <g transform="translate({replicaAt(number).x} 0)">
        <text y="20">{m.replicas_replica({ number })}</text>
        <path class="machine" d="M-42 40v56a42 9 0 0 0 84 0v-56a42 9 0 0 0 -84 0a42 9 0 0 0 84 0" />
        <path class="machine open" d="M-42 54a42 9 0 0 0 84 0" />
        <rect class="store" x="-34" y="73" width="68" height="25" rx="2" />
        {#key value}<text class="value" y="92">{value}</text>{/key}
      </g>
    {/each}
  </svg>
  {#each messages.toSorted((a, b) => a.to - b.to || a.from - b.from) as message (`${message.from} ${message.to}`)}
    {const { x, y } = $derived(pointOf(message))}
    {const active = $derived(ondeliver !== undefined && message.fate === 'travelling')}
    <button
      class="message bare-button {message.fate}"
      style:left="{(100 * x) / WIDTH}%"
      style:top="{(100 * y) / HEIGHT}%"
      disabled={!active}
      aria-hidden={!active}
      aria-label={m.replicas_deliver({ name: message.value, number: message.to })}
      onclick={() => ondeliver?.(message)}
    >
      <span>{message.value}</span>
    </button>
  {/each}
</div>

<style>
  .frame {
    position: relative;
    border: 1px solid var(--line);
    border-radius: var(--r-paper);
  }
  svg {
    display: block;
  }
  .ground {
    fill: var(--sunk);
  }
  .wire {
    fill: none;
    stroke: var(--line);
    stroke-dasharray: 2 4;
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
  text {
    fill: var(--ink);
    font: 600 var(--text-3) var(--font-display);
    text-anchor: middle;
  }
  .note {
    fill: var(--ink-2);
    font: var(--text-2) var(--font-body);
  }
  /* A value shows once its message has arrived. */
  .value {
    animation: appear var(--t-move) var(--t-seal) backwards;
  }
  .message {
    position: absolute;
    display: grid;
    align-items: center;
    width: 14%;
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
    font: 600 1.3em / 1.2 var(--font-display);
  }
  .message:enabled span {
    box-shadow:
      0 0 0 2px var(--focus),
      var(--lift-2);
  }
  .delivered {
    visibility: hidden;
  }
</style>

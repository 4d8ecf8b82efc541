<script lang="ts">
  import type { Snippet } from 'svelte';
  import { acceptorOf, armiesOf, quorumOf } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';
  import Badge from '#client/ui/parts/Badge.svelte';
  import { seatLabel } from '#client/ui/words/seats.ts';
  import { capitalised, listed, sentenceGap } from '#client/ui/words/text.ts';
  import Note from '#client/learning/puzzles/Note.svelte';
  import Screen from '#client/learning/puzzles/Screen.svelte';

  /** The student tries to pick a majority of five generals that misses the majority who accepted. */
  let { children }: { children: Snippet } = $props();

  const GENERALS = armiesOf(5);
  const VOTERS = [1, 2, 3];
  const RADIUS = 36;

  let asked = $state<readonly number[]>([]);
  let hasTried = $state(false);
  const shared = $derived(VOTERS.filter((general) => asked.includes(general)));
  const isMajority = $derived(asked.length >= quorumOf(GENERALS.length));

  /** In per cent of the picture, with general 2 at the top. */
  function spotOf(general: number): readonly [x: number, y: number] {
    const angle = ((general - 2) * 2 * Math.PI) / GENERALS.length;
    return [50 + RADIUS * Math.sin(angle), 53 - RADIUS * Math.cos(angle)];
  }
  const pointsOf = (generals: readonly number[]): string =>
    [...generals, ...generals].map((general) => spotOf(general).join()).join(' ');

  function toggle(general: number): void {
    asked = GENERALS.filter((one) => asked.includes(one) !== (one === general));
    hasTried ||= isMajority;
  }
</script>

<Screen heading={m.puzzle_overlap_heading()}>
  <p>{m.puzzle_overlap_task()}</p>
  <div class="picture" role="group" aria-label={m.puzzle_overlap_group()}>
    <svg viewBox="0 0 100 100" aria-hidden="true">
      <polygon class="voters" points={pointsOf(VOTERS)} />
      <polygon class="asked" points={pointsOf(asked)} />
    </svg>
    {#each GENERALS as general (general)}
      {const [x, y] = $derived(spotOf(general))}
      <button
        class="bare-button"
        style:left="{x}%"
        style:top="{y}%"
        aria-pressed={asked.includes(general)}
        onclick={() => toggle(general)}
      >
        <Badge seat={acceptorOf(general)} />
        <span class="hidden">{capitalised(seatLabel(acceptorOf(general)))}</span>
        <span class="small">{VOTERS.includes(general) ? '06:00' : m.puzzle_vote_none()}</span>
      </button>
    {/each}
  </div>
  <div class="result" role="status">
    {#if isMajority}
      <Note tone="good">
        <b>
          {m.puzzle_overlap_hit({ count: shared.length, generals: listed(shared) })}
        </b>{sentenceGap()}{m.puzzle_overlap_why()}
      </Note>
    {:else if asked.length > 0}
      <Note>{(shared.length === 0 ? m.puzzle_overlap_missed : m.puzzle_overlap_few)({ count: asked.length })}</Note>
    {/if}
  </div>
  {#snippet actions()}
    {#if hasTried}
      {@render children()}
    {:else}
      <button class="button" aria-disabled="true">{m.puzzle_continue()}</button>
    {/if}
  {/snippet}
</Screen>

<style>
  .picture {
    position: relative;
    width: min(100%, 20rem, 44dvh);
    margin: 0 auto;
  }
  svg {
    display: block;
    overflow: visible;
  }
  polygon {
    stroke-linejoin: round;
    stroke-linecap: round;
  }
  .voters {
    fill: var(--chosen-soft);
    stroke: var(--chosen-soft);
    stroke-width: 30;
    filter: drop-shadow(0 0 0.6px var(--chosen)) drop-shadow(0 0 0.3px var(--chosen));
  }
  .asked {
    fill: var(--promise);
    stroke: var(--promise);
    stroke-width: 25;
    opacity: 0.3;
  }
  button.bare-button {
    position: absolute;
    display: grid;
    place-content: center;
    justify-items: center;
    width: 4.2rem;
    height: 4.2rem;
    padding: 0;
    border: 1px solid var(--line);
    border-radius: var(--r-round);
    background: var(--raised);
    line-height: 1.2;
    translate: -50% -50%;
  }
  button.bare-button[aria-pressed='true'] {
    border: 3px solid var(--action);
  }
  .result {
    min-height: 6rem;
  }
</style>

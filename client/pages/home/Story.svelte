<script lang="ts">
  import { m } from '#messages';

  const PICTURES = [
    { picture: 'together', words: m.home_story_together },
    { picture: 'messengers', words: m.home_story_messengers },
    { picture: 'majority', words: m.home_story_majority },
  ];
  /** The feet of the two hills. */
  const LEFT = 'M34 -6Q40 16 32 34T38 70';
  const RIGHT = 'M94 -6Q88 16 96 34T90 70';
  const HILLS = 'M-6 52Q20 44 42 50T84 50T134 52V70H-6Z';
  const TENTS = [
    { x: 57, y: 36 },
    { x: 71, y: 36 },
    { x: 64, y: 29 },
    { x: 64, y: 44 },
  ];
</script>

<!-- x, y: the foot of the pole. -->
{#snippet flag(army: number, x: number, y: number)}
  <g class="a{army}" transform="translate({x} {y})">
    <path class="pole" d="M0 0V-48" />
    <path class="flag" d="M0 -46h27l-5.4 9l5.4 9h-27z" />
    <svg class="device" x="4" y="-44.5" width="15" height="15"><use href="#emblem-{army}" /></svg>
  </g>
{/snippet}

<ol class="stack-2">
  {#each PICTURES as { picture, words } (picture)}
    <li>
      <svg viewBox="0 0 128 64" aria-hidden="true">
        <rect class="valley" width="128" height="64" />
        {#if picture === 'majority'}
          <path class="hill" d={HILLS} />
          <path class="slope" d={HILLS} />
        {:else}
          <path class="hill" d="{LEFT}H-6V-6Z" />
          <path class="hill" d="{RIGHT}H134V-6Z" />
          <path class="slope" d={LEFT} />
          <path class="slope" d={RIGHT} />
        {/if}
        {#if picture === 'together'}
          {#each TENTS as { x, y } (`${x} ${y}`)}<path class="red" d="M{x - 5} {y + 3}l5 -7l5 7z" />{/each}
          <path class="attack" d="M38 34h9m-4 -4l4 4l-4 4" />
          <path class="attack" d="M90 34h-9m4 -4l-4 4l4 4" />
        {:else if picture === 'messengers'}
          <path class="way" d="M38 20H52" />
          <g transform="translate(54 12)">
            <path class="letter" d="M0 0h22v15h-22zl11 8.5l11 -8.5" />
            <circle class="a1 wax" cx="11" cy="8" r="3.4" />
          </g>
          <path class="way" d="M90 48H72" />
          <path class="caught" d="M56 43l10 10M66 43l-10 10" />
        {/if}
        {#if picture === 'majority'}
          {@render flag(1, 8, 56)}
          {@render flag(2, 48, 56)}
          <g class="absent">{@render flag(3, 90, 56)}</g>
          <path class="attack" d="M14 39l5 5l9 -10M54 39l5 5l9 -10" />
        {:else}
          {@render flag(1, 4, 54)}
          {@render flag(2, 98, 54)}
        {/if}
      </svg>
      <span>{words()}</span>
    </li>
  {/each}
</ol>

<style>
  li {
    display: grid;
    grid-template-columns: 6.75rem minmax(0, 1fr);
    align-items: center;
    gap: var(--s-3);
    font: 600 var(--text-3) / 1.3 var(--font-display);
  }
  svg {
    display: block;
    border: 1px solid var(--ink);
    border-radius: var(--r-paper);
  }
  .valley {
    fill: var(--valley);
  }
  .hill {
    fill: var(--paper);
  }
  .slope {
    fill: none;
    stroke: var(--ink);
    stroke-width: 7;
    stroke-dasharray: 0.7 2.6;
    opacity: 0.6;
  }
  .red {
    fill: var(--valley-deep);
    stroke: var(--red-on-valley);
    stroke-width: 1.2;
    stroke-linejoin: round;
  }
  .attack,
  .way,
  .caught {
    fill: none;
    stroke: var(--lantern);
    stroke-width: 2.6;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .way {
    stroke: var(--on-valley);
    stroke-width: 1.6;
    stroke-dasharray: 0.1 4;
  }
  .caught {
    stroke: var(--red-on-valley);
    stroke-width: 3;
  }
  .letter {
    fill: var(--slip);
    stroke: var(--lantern);
    stroke-width: 1;
    stroke-linejoin: round;
  }
  .wax {
    fill: currentColor;
  }
  .absent {
    opacity: 0.45;
  }
  .pole {
    stroke: var(--ink-2);
    stroke-width: 1.3;
  }
  .flag {
    fill: currentColor;
    stroke: var(--ink);
    stroke-width: 0.8;
    stroke-linejoin: round;
  }
  .device {
    color: var(--on-army);
    --emblem-ink: var(--army);
  }
</style>

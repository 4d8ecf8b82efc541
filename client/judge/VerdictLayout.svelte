<script lang="ts">
  import type { Snippet } from 'svelte';
  import { armyOf, type Seat } from '../../shared/game/seats.ts';
  import type { Verdict } from '../../shared/game/verdict.ts';
  import { saveText } from '../browser/save-file.ts';
  import { m } from '../i18n/generated/messages.js';
  import { castHere, provideCast } from '../parts/cast.ts';
  import Icon from '../parts/Icon.svelte';
  import QuadrantChip from '../parts/QuadrantChip.svelte';
  import SeatName from '../parts/SeatName.svelte';
  import ChargeNote from './ChargeNote.svelte';
  import { violationsByPlayer } from './violations-by-player.ts';

  /** What every protocol's verdict sheet has: a headline, the protocol's own findings, and the broken rules. */
  interface Props {
    verdict: Verdict;
    /** The verdict in one sentence. */
    meaning: string;
    /** The level of the parent heading. */
    under: number;
    /** The seat whose own violations are already shown above. They are not repeated. */
    own: Seat | null;
    children?: Snippet;
  }
  let { verdict, meaning, under, own, children }: Props = $props();

  const outer = castHere();
  provideCast(
    () => verdict,
    () => outer.names,
  );

  const players = $derived(violationsByPlayer(verdict.violations));
  const army = $derived(own === null ? null : (`army ${armyOf(own)}` as const));
</script>

<p class="headline line-0"><QuadrantChip of={verdict} quadrant={verdict.quadrant} /><span>{meaning}</span></p>
{@render children?.()}
<section>
  {#if players.length === 0}
    <p class="muted">{m.violations_none()}</p>
  {:else}
    <svelte:element this={`h${under + 1}`} class="heading-3-tight">{m.violations_heading()}</svelte:element>
    <div class="players">
      {#each players as { who, charges } (who)}
        <section class="player">
          <svelte:element this={`h${under + 2}`} class="who">
            {#if who === 'rain'}{m.violations_rain()}{:else}<SeatName {who} />{/if}
          </svelte:element>
          {#if who === own || who === army}
            <p class="quiet">{m.violations_above()}</p>
          {:else}<ul>
              {#each charges as charge (`${charge.rule} ${charge.severity} ${charge.root}`)}
                <li><ChargeNote {charge} rain={who === 'rain'} /></li>
              {/each}
            </ul>{/if}
        </section>
      {/each}
    </div>
  {/if}
</section>
<p>
  <button class="button" onclick={() => saveText(`${verdict.record}.verdict.json`, JSON.stringify(verdict))}>
    <Icon name="save" />{m.save_verdict()}
  </button>
</p>

<style>
  .headline {
    gap: var(--s-2) var(--s-3);
    font: 600 var(--text-4) / 1.35 var(--font-display);
  }
  section {
    display: grid;
    gap: var(--s-3);
    padding-top: var(--s-3);
    border-top: 1px solid var(--edge);
  }
  .who {
    margin: 0;
    font: inherit;
  }
  .players {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 27rem), 1fr));
    gap: var(--s-4) var(--s-6);
  }
  .player {
    align-content: start;
    padding-top: 0;
    border-top: 0;
  }
  ul {
    display: grid;
    gap: var(--s-4);
  }
</style>

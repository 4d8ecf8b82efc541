<script lang="ts">
  import type { Violation } from '../../shared/game/verdict.ts';
  import { armyOf, type Seat } from '../../shared/game/seats.ts';
  import { m } from '../i18n/generated/messages.js';
  import SeatName from '../parts/SeatName.svelte';
  import ChargeNote from './ChargeNote.svelte';
  import { violationsByPlayer } from './violations-by-player.ts';

  interface Props {
    violations: readonly Violation[];
    /** The level of the parent heading. */
    under: number;
    /** The seat whose own violations are already shown above. */
    own: Seat | null;
  }
  let { violations, under, own }: Props = $props();

  const players = $derived(violationsByPlayer(violations));
  const army = $derived(own === null ? null : (`army ${armyOf(own)}` as const));
</script>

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

<style>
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

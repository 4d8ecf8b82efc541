<script lang="ts">
  import type { Verdict } from '../../shared/game/verdict.ts';
  import type { Seat } from '../../shared/game/seats.ts';
  import { m } from '../i18n/generated/messages.js';
  import ChargeNote from '../judge/ChargeNote.svelte';
  import { violationsByPlayer } from '../judge/violations-by-player.ts';
  import Fold from '../parts/Fold.svelte';
  import Icon from '../parts/Icon.svelte';
  import type { Words } from '../words/protocol-words.ts';
  import { ownViolations } from '../../shared/lessons/goals.ts';

  /** The player's own part of the verdict. An order belongs to an army, so it counts for both of its players. */
  interface Props {
    verdict: Verdict;
    seat: Seat;
    words: Words;
    /** How often the referee stopped a move before it was sent. */
    stopped?: number;
  }
  let { verdict, seat, words, stopped = 0 }: Props = $props();

  const own = $derived(violationsByPlayer(ownViolations(seat, verdict)).flatMap(({ charges }) => charges));
  const blamed = $derived(words.blames?.(verdict, seat) === true);

  const clean = $derived(stopped === 0 ? m.verdict_own_clean() : m.verdict_own_stopped({ count: stopped }));
</script>

<Fold
  heading={m.verdict_own({ who: words.cast.label(seat) })}
  beside={own.length === 0 ? clean : m.verdict_own_broken({ count: own.length })}
  kept
>
  <div class="stack-3">
    {#if words.knew !== undefined}<p class="row-2 large"><Icon name="eye" />{words.knew(verdict, seat)}</p>{/if}
    {#if own.length > 0}
      <p class="large">{blamed ? m.verdict_own_blamed() : m.verdict_own_charged()}</p>
      <ul class="stack-4">
        {#each own as charge (`${charge.rule} ${charge.severity} ${charge.root}`)}
          <li><ChargeNote {charge} showsId={false} /></li>
        {/each}
      </ul>
    {/if}
  </div>
</Fold>

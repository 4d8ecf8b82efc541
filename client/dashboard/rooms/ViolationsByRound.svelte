<script lang="ts">
  import { untrack } from 'svelte';
  import { severityOf } from '../../../shared/protocols.ts';
  import type { PlayedGame } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import RuleMark from '../../parts/RuleMark.svelte';
  import { violationsByRound, type RuleBreaksByGame } from './violations-by-round.ts';
  import type { JudgedViolations } from './judged-violations.svelte.ts';

  /** `live`: the violations in running games. */
  let { past, live, played }: { past: JudgedViolations; live: RuleBreaksByGame; played: readonly PlayedGame[] } =
    $props();

  const STEPS = 5;

  const byRound = $derived(violationsByRound(new Map([...past.games, ...live]), played));
  // Joined into one string, because the view updates much more often than a game ends.
  const over = $derived(
    played
      .filter(({ session, gone }) => !gone && !live.has(session))
      .map(({ session }) => session)
      .join(' '),
  );
  const step = (n: number): number => Math.ceil((STEPS * n) / byRound.most);

  $effect(() => {
    const sessions = over === '' ? [] : over.split(' ');
    untrack(() => past.want(sessions));
  });
</script>

{#if byRound.rows.length === 0}
  <p class="quiet">{m.board_heat_none()}</p>
{:else}
  <p class="small quiet">{m.board_heat_hint()}</p>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls, and holds nothing that takes the focus) -->
  <div class="scrolls" tabindex="0" role="region" aria-label={m.board_heat()}>
    <table>
      <thead>
        <tr>
          <th scope="col">{m.board_heat_rule()}</th>
          {#each byRound.rounds as round (round)}<th scope="col">{m.board_heat_round({ round })}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each byRound.rows as { rule, people } (rule)}
          <tr>
            <th scope="row">
              <span class="row-2">
                <RuleMark {rule} severity={severityOf(rule)} />{m[`rule_${rule}_name` as const]()}
              </span>
            </th>
            {#each people as n, i (byRound.rounds[i])}<td class="heat-{step(n)}">{n}</td>{/each}
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
{/if}

<style>
  table {
    border-collapse: separate;
    border-spacing: 3px;
  }
  th {
    padding-right: var(--s-3);
    font-weight: 600;
    text-align: start;
  }
  th :global(svg) {
    width: 2.1rem;
    height: 1.8rem;
  }
  td {
    min-width: 3.5rem;
    height: 2.25rem;
    border-radius: 3px;
    background: var(--sunk);
    font-weight: 600;
    text-align: center;
  }
  .heat-0 {
    color: var(--ink-3);
    font-weight: 400;
  }
  .heat-1 {
    background: color-mix(in srgb, var(--violation) 12%, var(--raised));
  }
  .heat-2 {
    background: color-mix(in srgb, var(--violation) 22%, var(--raised));
  }
  .heat-3 {
    background: color-mix(in srgb, var(--violation) 32%, var(--raised));
  }
  .heat-4 {
    background: color-mix(in srgb, var(--violation) 42%, var(--raised));
  }
  .heat-5 {
    background: var(--violation);
    color: var(--raised);
  }
</style>

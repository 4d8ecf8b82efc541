<script lang="ts" module>
  import { m } from '../../../platform/i18n/generated/messages.js';

  /** Each rule, with the referee's rules that it covers. The first of those supplies its reason. */
  const GENERALS = [
    [m.rules_refuse, ['G3', 'G1']],
    [m.rules_write, ['G2', 'G8', 'G9', 'L1']],
    [m.rules_report, ['G4', 'G5', 'G6']],
  ] as const;
  const OFFICERS = [
    [m.rules_ask, ['O1', 'O2']],
    [m.rules_propose, ['O3', 'O4', 'O5']],
    [m.rules_attack, ['X1', 'O7', 'O8']],
  ] as const;
</script>

<script lang="ts">
  import { isAcceptor, quorumOf } from '../../../../shared/engine/game/seats.ts';
  import { ruleWords } from '../../../ui/words/by-id.ts';
  import type { DeskPrompt } from './prompt.ts';
  import { officerOptionsOf } from './officer.ts';

  /** The three rules of a role. With help on, it highlights the rule that a warning is about, or else an officer's current step. */
  let {
    agenda,
    warned,
    explains = false,
  }: { agenda: DeskPrompt; warned: string | undefined; explains?: boolean } = $props();

  const { view, detail } = $derived(agenda);
  const rules = $derived(isAcceptor(view.seat) ? GENERALS : OFFICERS);
  const lit = $derived.by(() => {
    if (detail !== 'verdicts') return -1;
    if (warned !== undefined) return rules.findIndex(([, ids]) => ids.some((id) => id === warned));
    const [step] = isAcceptor(view.seat) ? [] : officerOptionsOf(agenda).steps;
    return step === undefined ? -1 : { ask: 0, resend: -1, propose: 1, announce: 2, order: -1 }[step];
  });
</script>

<ol class="stack-3 large">
  {#each rules as [words, [id]], i (id)}
    <li aria-current={i === lit ? 'step' : undefined}>
      {words({ quorum: quorumOf(view.header.armies) })}
      {#if explains}<p class="small muted">{ruleWords(id, 'why')}</p>{/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    padding-left: 1.3em;
    list-style: decimal;
    line-height: 1.3;
  }
  [aria-current] {
    font-weight: 700;
  }
  p {
    font-weight: 400;
  }
</style>

<script lang="ts" module>
  import type { RuleId } from '#shared/protocols/paxos/rules.ts';
  import { m } from '#messages';

  /** The three rules of each role. `reason` is the referee's rule whose reason explains it. */
  const GENERALS = [
    { id: 'refuse', words: m.rules_refuse, reason: 'G3' },
    { id: 'write', words: m.rules_write, reason: 'G2' },
    { id: 'report', words: m.rules_report, reason: 'G4' },
  ] as const;
  const OFFICERS = [
    { id: 'ask', words: m.rules_ask, reason: 'O1' },
    { id: 'propose', words: m.rules_propose, reason: 'O3' },
    { id: 'attack', words: m.rules_attack, reason: 'X1' },
  ] as const;

  type DeskRule = (typeof GENERALS | typeof OFFICERS)[number]['id'];

  /** Which of those covers each of the referee's rules. */
  const COVERED_BY: Readonly<Record<RuleId, DeskRule>> = {
    G1: 'refuse',
    G2: 'write',
    G3: 'refuse',
    G4: 'report',
    G5: 'report',
    G6: 'report',
    G7: 'write',
    G8: 'write',
    G9: 'write',
    G10: 'write',
    G11: 'refuse',
    O1: 'ask',
    O2: 'ask',
    O3: 'propose',
    O4: 'propose',
    O5: 'propose',
    O6: 'ask',
    O7: 'attack',
    O8: 'attack',
    X1: 'attack',
    L1: 'write',
    L2: 'refuse',
    D1: 'write',
    D2: 'write',
    D3: 'ask',
    D4: 'propose',
  };
</script>

<script lang="ts">
  import { isAcceptor, quorumOf } from '#shared/engine/game/seats.ts';
  import { ruleExplanation } from '#client/ui/words/explanations.ts';
  import type { DeskPrompt } from './prompt.ts';
  import { officerStepsOf } from './officer.ts';

  /** The three rules of a role. With help on, it highlights the rule that a warning is about, or else an officer's current step. */
  let { prompt, warned }: { prompt: DeskPrompt; warned: string | undefined } = $props();

  const { view, detail } = $derived(prompt);
  const rules = $derived(isAcceptor(view.seat) ? GENERALS : OFFICERS);
  const lit = $derived.by(() => {
    if (detail !== 'verdicts') return -1;
    if (warned !== undefined) return rules.findIndex(({ id }) => id === COVERED_BY[warned as RuleId]);
    const [step] = isAcceptor(view.seat) ? [] : officerStepsOf(prompt);
    return step === undefined ? -1 : { ask: 0, resend: -1, propose: 1, announce: 2, order: -1 }[step];
  });
</script>

<ol class="stack-3 large">
  {#each rules as { id, words, reason }, i (id)}
    <li aria-current={i === lit ? 'step' : undefined}>
      {words({ quorum: quorumOf(view.header.armies) })}
      <p class="small muted">{ruleExplanation(reason, 'why')}</p>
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

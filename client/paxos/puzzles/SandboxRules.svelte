<script lang="ts">
  import { GENERALS, OFFICERS, type Rule, type Sandbox } from '../../../shared/paxos/puzzles/sandbox.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Choice from '../../parts/Choice.svelte';

  let { sandbox, onchange }: { sandbox: Sandbox; onchange: (sandbox: Sandbox) => void } = $props();

  const GROUPS: readonly (readonly [legend: () => string, rules: readonly (readonly [Rule, () => string])[]])[] = [
    [
      m.pseudocode_role_officer,
      [
        ['unique', m.sandbox_rule_unique],
        ['ask', m.sandbox_rule_ask],
        ['majority', m.sandbox_rule_majority],
        ['senders', m.sandbox_rule_senders],
        ['adopt', m.sandbox_rule_adopt],
        ['highest', m.sandbox_rule_highest],
      ],
    ],
    [
      m.pseudocode_role_general,
      [
        ['promise', m.sandbox_rule_promise],
        ['refuse', m.sandbox_rule_refuse],
        ['raise', m.sandbox_rule_raise],
        ['store', m.sandbox_rule_store],
      ],
    ],
  ];

  function toggle(rule: Rule): void {
    const { off } = sandbox;
    onchange({ ...sandbox, off: off.includes(rule) ? off.filter((one) => one !== rule) : [...off, rule] });
  }

  const counts = (field: 'generals' | 'officers', allowed: readonly number[]) =>
    allowed.map((count) => ({
      label: String(count),
      hint: null,
      chosen: sandbox[field] === count,
      choose: () => onchange({ ...sandbox, [field]: count }),
    }));
</script>

<div class="groups">
  {#each GROUPS as [legend, rules] (legend)}
    <fieldset>
      <legend class="legend">{legend()}</legend>
      {#each rules as [rule, words] (rule)}
        <label class="option">
          <input class="tick-box" type="checkbox" checked={!sandbox.off.includes(rule)} onchange={() => toggle(rule)} />
          {words()}
        </label>
      {/each}
    </fieldset>
  {/each}
</div>
<div class="wrap-2-4">
  <Choice legend={m.sandbox_generals()} options={counts('generals', GENERALS)} />
  <Choice legend={m.sandbox_officers()} options={counts('officers', OFFICERS)} />
</div>

<style>
  .groups {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 18rem), 1fr));
    gap: var(--s-2) var(--s-4);
    font-size: var(--text-2);
  }
  .option {
    display: flex;
    line-height: 1.25;
  }
</style>

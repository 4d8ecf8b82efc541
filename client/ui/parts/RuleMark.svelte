<script lang="ts" module>
  import { hasContext, setContext } from 'svelte';

  const NO_IDS = Symbol('no rule ids');

  /** Hides the rule ids in all marks below the calling component. A player's screen names rules in words. */
  export const hideRuleIds = (): void => void setContext(NO_IDS, true);
</script>

<script lang="ts">
  import type { Severity, RuleId } from '#shared/engine/game/verdict.ts';
  import { m } from '#messages';

  /** Filled for a violation that can break agreement, outlined for the others. */
  let { rule, severity }: { rule: RuleId; severity: Severity } = $props();

  const plain = hasContext(NO_IDS);
</script>

<svg
  class={{ unsafe: severity === 'unsafe', named: !plain }}
  viewBox="0 0 36 {plain ? 31 : 40}"
  role="img"
  aria-hidden={plain}
  aria-label={plain ? undefined : m.rule_label({ id: rule })}
>
  <path d="M18 2L34.5 29.5H1.5z" />
  <text x="18" y="26" font-size="9.5">!</text>
  <!-- A bare "G2" would read as general 2. -->
  {#if !plain}<text class="name" x="18" y="38.5" font-size="8">{m.rule_label({ id: rule })}</text>{/if}
</svg>

<style>
  svg {
    width: 3rem;
    height: 2.6rem;
    flex: none;
  }
  .named {
    height: 3.35rem;
    overflow: visible;
  }
  path {
    fill: var(--raised);
    stroke: var(--violation);
    stroke-width: 1.6;
    stroke-linejoin: round;
  }
  text {
    fill: var(--violation);
    font-family: var(--font-body);
    font-weight: 700;
    text-anchor: middle;
  }
  .unsafe path {
    fill: var(--violation);
  }
  .unsafe text:not(.name) {
    fill: var(--raised);
  }
</style>

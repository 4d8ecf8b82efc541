<script lang="ts">
  import type { Quadrant } from '../../shared/game/verdict.ts';
  import { protocolIn, type Named } from '../../shared/game/protocol-id.ts';
  import { offeredProtocols } from '../protocol.ts';
  import Icon from './Icon.svelte';

  /** `of` names the game's protocol. */
  let { quadrant, of = {} }: { quadrant: Quadrant; of?: Named } = $props();

  const protocols = offeredProtocols();

  const ICONS = { sound: 'check', stuck: 'wait', lucky: 'narrow', fatal: 'warn' } as const;
</script>

<span class="chip {quadrant}"><Icon name={ICONS[quadrant]} />{protocolIn(protocols, of).cast.quadrant(quadrant)}</span>

<style>
  .chip {
    min-height: 1.9rem;
    padding: 0 0.75rem;
    font: 600 var(--text-2) / 1 var(--font-body);
  }
  .sound {
    background: var(--army-3-soft);
    color: var(--army-3);
  }
  .stuck {
    background: var(--sunk);
    color: var(--ink-2);
  }
  .lucky {
    background: var(--away-soft);
    color: var(--away);
  }
  .fatal {
    background: var(--violation-soft);
    color: var(--violation);
  }
</style>

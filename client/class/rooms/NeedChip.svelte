<script lang="ts">
  import { formatGameTime } from '../../ui/words/events.ts';
  import type { Need } from './people.ts';
  import { NEEDS } from './people-words.ts';

  /** Names the kind of help that a student needs. `ms`: for how long, or 0 if that isn't known. */
  let { need, ms = 0 }: { need: Need; ms?: number | undefined } = $props();
</script>

<span class={['chip', need]}>{NEEDS[need]()}{ms > 0 ? ` ${formatGameTime(ms)}` : ''}</span>

<style>
  .chip {
    min-height: var(--chip, 1.6rem);
    border: 1px solid transparent;
    color: var(--ink);
  }
  .stuck {
    background: var(--focus);
    color: var(--raised);
  }
  .idle {
    border-color: var(--focus);
    background: var(--raised);
    color: var(--focus);
  }
  .offline {
    border: 1px dashed var(--line);
    background: var(--raised);
  }
  .mistaken {
    background: var(--violation-soft);
    color: var(--violation);
  }
</style>

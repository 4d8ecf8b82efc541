<script lang="ts">
  import type { Verdict } from '../../../shared/two-phase-commit/judge.ts';
  import type { EndingProps } from '../../table/protocol-parts.ts';
  import Ending from './Ending.svelte';
  import { headlineOf } from './story.ts';

  let { view, verdict, lead }: EndingProps<Verdict> = $props();
</script>

<Ending headline={headlineOf(verdict, view.you.role === 'red')} {verdict} {lead} />

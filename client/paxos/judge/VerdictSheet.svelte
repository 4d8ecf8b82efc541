<script lang="ts">
  import type { Verdict } from '../../../shared/paxos/judge/verdict.ts';
  import VerdictLayout from '../../judge/VerdictLayout.svelte';
  import BlameNote from './BlameNote.svelte';
  import FourLines from './FourLines.svelte';
  import words from '../words/words.ts';
  import type { VerdictProps } from '../../judge/verdict-props.ts';

  let { verdict, under, own = null, inLesson = false }: VerdictProps<Verdict> = $props();
</script>

<VerdictLayout {verdict} meaning={words.meaning(verdict)} {under} {own}>
  <div class="sheet" class:two={verdict.blame.length > 0}>
    <FourLines {verdict} {inLesson} />
    {#if verdict.blame.length > 0}<BlameNote blame={verdict.blame} {under} />{/if}
  </div>
</VerdictLayout>

<style>
  .sheet {
    display: grid;
    gap: var(--s-4) var(--s-6);
  }
  @media (min-width: 1000px) {
    .two {
      grid-template-columns: minmax(0, 1.12fr) minmax(0, 1fr);
      align-items: start;
    }
  }
</style>

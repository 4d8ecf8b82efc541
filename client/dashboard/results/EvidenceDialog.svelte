<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Scope } from '../../../shared/class/evidence.ts';
  import type { Concept } from '../../../shared/questions/concepts.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import EvidenceList from '../../class/EvidenceList.svelte';
  import { m } from '../../i18n/generated/messages.js';
  import { withRetry } from '../../net/retry-when-busy.ts';
  import Dialog from '../../parts/Dialog.svelte';
  import { conceptWords } from '../../questions/words.ts';
  import { refusalWords } from '../../words/refusals.ts';

  /** The moves and questions behind one cell of the marks table. */
  interface Props {
    model: Pick<ClassModel, 'request'>;
    scope: Scope;
    who: string;
    name: string;
    concept: Concept;
    onclose: () => void;
    /** Shown above the list. */
    children: Snippet;
  }
  let { model, scope, who, name, concept, onclose, children }: Props = $props();

  const fetched = withRetry(() => model.request('evidence', { scope, who }));
</script>

<Dialog title={m.assign_about({ what: name, title: conceptWords(concept) })} close={m.assign_until_cancel()} {onclose}>
  <div class="stack-3">
    {@render children()}
    {#await fetched then reply}
      {#if reply.ok}
        <EvidenceList evidence={reply.evidence.filter((one) => one.concept === concept)} />
      {:else}
        <p class="fault-text" role="alert">{refusalWords(reply)}</p>
      {/if}
    {/await}
  </div>
</Dialog>

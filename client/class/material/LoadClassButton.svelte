<script lang="ts">
  import { m } from '#messages';
  import { playableProtocols } from '../../protocol.ts';
  import Later from '../../ui/parts/Later.svelte';
  import FileButton from '../base/parts/FileButton.svelte';

  const protocols = playableProtocols();
  let file = $state.raw<File>();

  /** Loaded on demand, because checking a file needs the protocols' lessons and settings, and the list of classes doesn't. */
  const reader = () => Promise.all(protocols.map(({ full }) => full.load())).then(() => import('./LoadClass.svelte'));
</script>

<FileButton label={m.material_load()} onfile={(chosen: File) => (file = chosen)} />
{#if file !== undefined}
  {const chosen = $derived(file)}
  <div style:flex-basis="100%">
    <Later part={reader}>
      {#snippet children(LoadClass)}
        {#key chosen}<LoadClass file={chosen} onclose={() => (file = undefined)} />{/key}
      {/snippet}
    </Later>
  </div>
{/if}

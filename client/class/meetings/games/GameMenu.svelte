<script lang="ts">
  import { FILE_TYPES, saveFile } from '#client/platform/browser/save-file.ts';
  import { m } from '#messages';
  import Fault from '#client/ui/parts/Fault.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { dashboardProtocols } from '../../base/class-protocols.ts';
  import type { StudentsByAlias } from '../../people/students.ts';
  import { actsCsv, gameFileName } from './exports.ts';
  import type { fetchGame } from './fetch-game.ts';

  /** Downloads or deletes one game. */
  interface Props {
    name: string;
    students: StudentsByAlias | null;
    fetch: () => ReturnType<typeof fetchGame>;
    ondelete: (() => void) | null;
  }
  let { name, students, fetch, ondelete }: Props = $props();

  const protocols = dashboardProtocols();
  let error = $state.raw<(() => string) | null>(null);

  async function save(what: 'record' | 'csv'): Promise<void> {
    const found = await fetch();
    error = found.error ?? null;
    if (found.error) return;
    const file = gameFileName(found.game);
    if (what === 'record') saveFile(`${file}.jsonl`, found.text, FILE_TYPES.record);
    else saveFile(`${file}.csv`, actsCsv(protocols, [found], students), FILE_TYPES.csv);
  }
</script>

{#snippet action(what: string, onclick: () => unknown)}
  <button class="button" aria-label={m.keep_named({ what, game: name })} {onclick}>{what}</button>
{/snippet}

<details>
  <summary class="button plain" aria-label={m.keep_named({ what: m.keep_actions(), game: name })}>
    {m.keep_actions()}<Icon name="down" />
  </summary>
  <div class="line-1-2">
    {@render action(m.keep_record(), () => save('record'))}
    {@render action(m.keep_csv(), () => save('csv'))}
    {#if ondelete !== null}
      <SureButton
        sure={m.keep_delete_sure()}
        label={m.keep_named({ what: m.keep_delete(), game: name })}
        onsure={ondelete}
      >
        {m.keep_delete()}
      </SureButton>
    {/if}
  </div>
  <Fault of={error} />
</details>

<script lang="ts">
  import { COMMON_SETTINGS } from '#shared/engine/room/settings.ts';
  import { isBattle } from '#shared/engine/game/mode.ts';
  import { m } from '#messages';
  import Choice from '#client/ui/parts/Choice.svelte';
  import Fold from '#client/ui/parts/Fold.svelte';
  import WithProtocol from '#client/ui/parts/WithProtocol.svelte';
  import type { PageProtocol } from '#client/protocol.ts';
  import ScriptField from './ScriptField.svelte';
  import type { EditableSettings } from './settings-editor.svelte.ts';
  import TableFields from './TableFields.svelte';

  let { draft }: { draft: EditableSettings } = $props();

  const onchange = (part: object): void => draft.change(part);

  /** With the cunning red army, the level follows each player's experience until the host chooses one. */
  const adapts = $derived(draft.settings.cunning === true);
  const level = $derived(draft.settings.level === 'coached' && !draft.settings.keepLevel ? null : draft.settings.level);
</script>

{#snippet chance(legend: string, of: 'capture' | 'delay' | 'copy', noneHint?: string)}
  <Choice
    {legend}
    options={[
      [0, m.lobby_chance_none(), noneHint],
      [0.15, m.lobby_chance_some()],
      [0.4, m.lobby_chance_many()],
    ]}
    value={draft.settings.valley[of]}
    onchange={(share: number) => draft.changeValley({ [of]: share })}
  />
{/snippet}

<WithProtocol of={draft.settings} full>
  {#snippet children(protocol: PageProtocol)}
    {const { outline, settingsFields: OwnFields } = $derived(protocol)}
    <div class="settings tiles">
      <TableFields
        {outline}
        settings={draft.settings}
        {onchange}
        shows={(row) => !row.advanced && !(adapts && row === COMMON_SETTINGS.level)}
      />
      {#if adapts}
        <Choice
          legend={m.lobby_level()}
          options={[
            [null, m.lobby_level_automatic(), m.lobby_level_automatic_hint()],
            ['guided', m.lobby_level_guided(), m.lobby_level_guided_hint()],
            ['coached', m.lobby_level_coached(), m.lobby_level_coached_hint()],
            ['exam', m.lobby_level_exam(), m.lobby_level_exam_hint()],
          ]}
          value={level}
          onchange={(to: string | null) =>
            onchange({ level: to ?? 'coached', keepLevel: to === 'coached' || undefined })
          }
        />
      {/if}
      <Choice
        legend={m.lobby_walk()}
        options={[
          [[0, 0], m.lobby_walk_at_once()],
          [[1000, 2000], m.lobby_walk_quick()],
          [[4000, 8000], m.lobby_walk_slow()],
        ]}
        value={draft.settings.valley.walk}
        onchange={(walk: readonly [number, number]) => draft.changeValley({ walk })}
      />
      {@render chance(
        m.lobby_captured(),
        'capture',
        isBattle(draft.settings) && protocol.hosting.dealBattle
          ? (adapts ? m.lobby_captured_cunning : m.lobby_captured_plot)()
          : undefined,
      )}
      {@render chance(m.lobby_delayed(), 'delay')}
      {@render chance(m.lobby_copied(), 'copy')}
      {#if OwnFields !== undefined}<OwnFields {draft} />{/if}
      <div class="full-row">
        <Fold heading={m.lobby_advanced()} kept>
          <div class="settings tiles">
            <TableFields {outline} settings={draft.settings} {onchange} shows={(row) => row.advanced === true} />
            <ScriptField {protocol} {draft} />
          </div>
        </Fold>
      </div>
    </div>
  {/snippet}
</WithProtocol>

<style>
  .settings {
    --tile: 18rem;
    gap: var(--s-4) var(--s-5);
    align-items: start;
  }
</style>

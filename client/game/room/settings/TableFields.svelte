<script lang="ts">
  import type { Outline } from '#shared/engine/game/outline.ts';
  import type { SettingRow } from '#shared/engine/game/setting-table.ts';
  import { settingTableOf } from '#shared/engine/room/settings.ts';
  import { m } from '#messages';
  import Choice from '#client/ui/parts/Choice.svelte';
  import { settingLabelWords } from '#client/ui/words/by-id.ts';
  import CodeSetting from './CodeSetting.svelte';

  interface Props {
    outline: Outline;
    shows: (row: SettingRow) => boolean;
    settings: object;
    /** An undefined value removes the setting. */
    onchange: (part: object) => void;
    /** Drop-down lists, which fit beside a button. */
    compact?: boolean;
  }
  let { outline, shows, settings, onchange, compact = false }: Props = $props();

  function numberWords({ is }: SettingRow, n: number): string {
    if (is === 'milliseconds') return m.room_seconds({ seconds: n / 1000 });
    return is === 'armies' ? m.armies_count({ armies: n }) : String(n);
  }

  function optionsOf(row: SettingRow) {
    const offers = row.offers ?? row.is;
    return Object.entries(offers).map(([name, value]: [string, unknown]) => {
      const key = `${row.label}_${Array.isArray(offers) ? String(value) : name}`;
      const words = settingLabelWords(key) ?? (typeof value === 'number' ? numberWords(row, value) : key);
      return [value, words, settingLabelWords(key, 'hint')] as const;
    });
  }
</script>

{#each Object.entries(settingTableOf(outline)) as [name, row] (name)}
  {#if row.label !== undefined && shows(row)}
    {const value: unknown = $derived(Reflect.get(settings, name) ?? row.fallback)}
    {const change = $derived((to: unknown) => onchange({ [name]: to }))}
    {#if row.is instanceof RegExp}
      <CodeSetting
        label={row.label}
        pattern={row.is}
        value={typeof value === 'string' ? value : ''}
        onchange={change}
      />
    {:else if compact}
      <label class="row-2 small muted">
        {settingLabelWords(row.label)}<select class="select" bind:value={() => value, change}>
          {#each optionsOf(row) as [option, words, hint] (words)}
            <option value={option} title={hint}>
              {words}
            </option>
          {/each}
        </select>
      </label>
    {:else}
      <Choice legend={settingLabelWords(row.label) ?? name} options={optionsOf(row)} {value} onchange={change} />
    {/if}
  {/if}
{/each}

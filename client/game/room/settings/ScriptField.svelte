<script lang="ts">
  import type { FullProtocol } from '#shared/full-protocol.ts';
  import { m } from '#messages';
  import type { EditableSettings } from './settings-editor.svelte.ts';
  import { readScript, writeScript, type ScriptFault, type ScriptWant } from './script-text.ts';

  let { protocol, draft }: { protocol: FullProtocol; draft: EditableSettings } = $props();

  const uid = $props.id();
  const EXAMPLE = writeScript([
    { match: { from: 'P1', to: 'A3', kind: 'prepare' }, do: 'capture' },
    { match: { from: 'A1', nth: 1 }, do: 'hold', until: { type: 'answered', from: 'P1', to: 'A2' } },
  ]);

  let faults = $state.raw<readonly ScriptFault[]>([]);
  /** The text being edited. Null while the field shows the room's script. */
  let text = $state<string | null>(null);
  let applied = $state(false);

  const count = $derived(draft.settings.valley.script.length);

  function apply(): void {
    if (text === null) return;
    const result = readScript(protocol, text);
    faults = result.ok ? [] : result.faults;
    applied = result.ok;
    if (!result.ok) return;
    draft.changeValley({ script: result.script });
    text = null;
  }

  const WANTED: Readonly<Record<ScriptWant, () => string>> = {
    json: m.lobby_want_json,
    list: m.lobby_want_list,
    shorter: m.lobby_want_shorter,
    line: m.lobby_want_line,
    match: m.lobby_want_match,
    seat: m.lobby_want_seat,
    kind: m.lobby_want_kind,
    number: m.lobby_want_number,
    milliseconds: m.lobby_want_milliseconds,
    action: m.lobby_want_action,
    until: m.lobby_want_until,
    nothing: m.lobby_want_nothing,
  };

  function words({ line, field, want }: ScriptFault): string {
    const wanted = WANTED[want]();
    if (line === null) return wanted;
    return field === '' ? m.lobby_script_line({ line, wanted }) : m.lobby_script_field({ line, field, wanted });
  }
</script>

<div class="stack-2 full-row">
  <label class="bold" for="{uid}-script">{m.lobby_script()}</label>
  <p class="small quiet">{m.lobby_script_hint()}</p>
  <textarea
    class="code-text"
    id="{uid}-script"
    rows="6"
    spellcheck="false"
    placeholder={EXAMPLE}
    aria-invalid={faults.length > 0}
    aria-describedby={faults.length > 0 ? `${uid}-faults` : null}
    value={text ?? writeScript(draft.settings.valley.script)}
    oninput={(event) => {
      text = event.currentTarget.value;
      applied = false;
    }}
  ></textarea>
  {#if faults.length > 0}
    <ul class="stack-1 fault-text breaks" id="{uid}-faults" role="alert">
      {#each faults as fault, i (i)}<li>{words(fault)}</li>{/each}
    </ul>
  {/if}
  <p class="line-3">
    <button class="button" type="button" onclick={apply}>{m.lobby_script_apply()}</button>
    <span role="status">{applied ? m.lobby_script_applied({ count }) : ''}</span>
  </p>
</div>

<style>
  textarea::placeholder {
    color: var(--ink-3);
    opacity: 0.8;
  }
  [aria-invalid='true'] {
    border-color: var(--violation);
  }
</style>

<script lang="ts">
  import { untrack } from 'svelte';
  import { m } from '../i18n/generated/messages.js';
  import TextField from '../parts/TextField.svelte';
  import { zoneWords } from '../words/dates.ts';

  /** An optional deadline, entered in the browser's time zone. Times are milliseconds since 1970. */
  interface Props {
    initial?: number | null;
    /** For an extension: the deadline that it must come after. */
    after?: number | null;
    label?: string;
  }
  let { initial = null, after = null, label }: Props = $props();

  const uid = $props.id();

  /** Without a maximum, the year would take six digits. */
  const LATEST = '9999-12-31T23:59';

  /** The input's value: local time, without a time zone. */
  let text = $state(untrack(() => (initial === null ? '' : localText(initial))));
  let error = $state.raw<(() => string) | null>(null);
  let container: HTMLElement;

  function localText(at: number): string {
    if (at > Date.parse(LATEST)) return LATEST;
    return new Date(at - new Date(at).getTimezoneOffset() * 60_000).toISOString().slice(0, LATEST.length);
  }

  export function clear(): void {
    text = '';
    // A half-filled field already has an empty value.
    for (const input of container.querySelectorAll('input')) input.value = '';
  }

  /** The deadline, which is null if the field is blank. Returns 'invalid' after showing what to correct. */
  export function read(): number | null | 'invalid' {
    const input = container.querySelector('input');
    const until = text === '' ? null : new Date(text).getTime();
    // A half-filled field has an empty value, just like a blank one.
    if (input?.validity.badInput === true || Number.isNaN(until)) error = m.assign_until_incomplete;
    // A deadline that has passed can stay as it is.
    else if (initial !== null && text === localText(initial)) return initial;
    else if (until !== null && until <= Date.now()) error = m.assign_until_past;
    else error = until !== null && after !== null && until <= after ? m.assign_until_not_later : null;
    if (error === null) return until;
    input?.focus();
    return 'invalid';
  }
</script>

<div class="stack-1" bind:this={container}>
  <TextField
    id={uid}
    label={label ?? m.assign_until()}
    type="datetime-local"
    max={LATEST}
    bind:value={text}
    error={error?.() ?? null}
    note="{uid}-zone"
    oninput={() => (error = null)}
  />
  <p class="small quiet" id="{uid}-zone">{m.assign_until_zone({ zone: zoneWords() })}</p>
</div>

<script lang="ts">
  import { LATEST_TIME, localTime } from '#client/platform/browser/local-time.ts';
  import { m } from '#messages';
  import TextField from '#client/ui/parts/TextField.svelte';
  import { zoneWords } from '#client/ui/words/dates.ts';

  /** An optional deadline, entered in the browser's time zone. Times are milliseconds since 1970. */
  interface Props {
    /** The saved deadline, which the field shows until it is edited. */
    stored?: number | null;
    /** For an extension: the deadline that it must come after. */
    after?: number | null;
    /** What has been entered: a local time, without a time zone. */
    typed?: string | null;
    label?: string;
    onedit?: () => void;
  }
  let { stored = null, after = null, typed = $bindable(null), label, onedit }: Props = $props();

  const uid = $props.id();

  let error = $state.raw<(() => string) | null>(null);
  let container: HTMLElement;

  const storedText = $derived(stored === null ? '' : localTime(stored));
  const text = $derived(typed ?? storedText);

  // Once the typed value has been saved, the field follows `stored` again.
  $effect(() => {
    if (typed === storedText) typed = null;
  });

  function edit(value: string): void {
    typed = value;
    error = null;
    onedit?.();
  }

  export function clear(): void {
    edit('');
    // Clear the inputs directly, because a half-filled field already has an empty value and wouldn't be updated.
    for (const input of container.querySelectorAll('input')) input.value = '';
  }

  /** The deadline, which is null if the field is blank. Returns 'invalid' after showing what to correct. */
  export function read({ isNew = false } = {}): number | null | 'invalid' {
    const input = container.querySelector('input');
    const until = text === '' ? null : new Date(text).getTime();
    // A half-filled field has an empty value, just like a blank one.
    if (input?.validity.badInput === true || Number.isNaN(until)) error = m.assign_until_incomplete;
    // A deadline that has passed can stay as it is, unless students have yet to get the homework.
    else if (text === storedText && !isNew) return stored;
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
    max={LATEST_TIME}
    bind:value={() => text, edit}
    error={error?.() ?? null}
    note="{uid}-zone"
  />
  <p class="small quiet" id="{uid}-zone">{m.assign_until_zone({ zone: zoneWords() })}</p>
</div>

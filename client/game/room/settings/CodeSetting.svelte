<script lang="ts">
  import { normalizeCode } from '#shared/engine/room/typed-text.ts';
  import TextField from '#client/ui/parts/TextField.svelte';
  import { settingLabelWords } from '#client/ui/words/by-id.ts';

  /** An optional setting that is typed like a room's code. Its messages are `LABEL`, `LABEL_hint` and `LABEL_wrong`. */
  interface Props {
    label: string;
    pattern: RegExp;
    value: string;
    onchange: (code: string | undefined) => void;
  }
  let { label, pattern, value, onchange }: Props = $props();

  const id = $props.id();
  /** A derived copy, so that a server update that leaves the setting unchanged doesn't reset what is being typed. */
  const saved = $derived(value);
  let typed = $derived(saved);
  let isWrong = $state(false);

  function apply(): void {
    const code = normalizeCode(typed);
    isWrong = code !== '' && !pattern.test(code);
    if (!isWrong) onchange(code === '' ? undefined : code);
  }
</script>

<div class="stack-1 readable">
  <TextField
    {id}
    label={settingLabelWords(label) ?? label}
    bind:value={typed}
    error={isWrong ? (settingLabelWords(label, 'wrong') ?? label) : null}
    note="{id}-hint"
    autocapitalize="characters"
    spellcheck="false"
    onchange={apply}
  />
  <p class="small quiet" id="{id}-hint">{settingLabelWords(label, 'hint')}</p>
</div>

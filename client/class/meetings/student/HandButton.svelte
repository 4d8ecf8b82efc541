<script lang="ts">
  import type { StudentView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import type { ClassModel } from '../../base/class-model.svelte.ts';

  /** Puts the student at the top of the instructor's help list, or takes them off again. */
  let { model, view }: { model: Pick<ClassModel, 'study'>; view: StudentView } = $props();

  const isUp = $derived(view.hand === true);
</script>

<button
  class="button plain square"
  title={m.class_hand()}
  aria-label={m.class_hand()}
  aria-pressed={isUp}
  onclick={({ detail }) => detail > 1 || void model.study({ type: 'raise-hand', on: !isUp })}
>
  <Icon name="hand" />
</button>
<span class="hidden" role="status">{isUp ? m.class_hand_up() : ''}</span>

<style>
  .button {
    flex: none;
  }
  .button[aria-pressed='true'] {
    background: var(--focus);
    color: var(--raised);
  }
</style>

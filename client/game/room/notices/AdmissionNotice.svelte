<script lang="ts">
  import type { KnockView } from '../../../../shared/wire/room-view.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import type { RoomModel } from '../../model/room-model.svelte.ts';
  import Notice from './Notice.svelte';

  /** Shows a pending admission request to a member who may answer it. */
  let { model, knock }: { model: RoomModel; knock: KnockView } = $props();

  const uid = $props.id();
  const name = $derived(knock.name ?? m.room_nameless());

  const answer = (admit: boolean): void => void model.answerKnock({ claim: knock.claim, admit });
</script>

<Notice icon="wait">
  <span id={uid}>{knock.member === null ? m.room_knocks({ name }) : m.desk_claim({ name })}</span>
  {#snippet action()}
    <button class="button primary" aria-describedby={uid} onclick={() => answer(true)}>
      {m.desk_claim_admit()}
    </button>
    <button class="button" aria-describedby={uid} onclick={() => answer(false)}>
      {m.desk_claim_down()}
    </button>
  {/snippet}
</Notice>

<script lang="ts">
  import { plainText } from '#shared/engine/room/typed-text.ts';
  import { m } from '#messages';
  import { findJoinCode } from '#shared/wire/altered-links.ts';
  import { route } from '../platform/browser/navigation.ts';
  import OpenAssignment from '../class/homework/student/OpenAssignment.svelte';
  import StudentIdentity, { type IdentityControls } from '../class/people/student/StudentIdentity.svelte';
  import NotFoundPage from './NotFoundPage.svelte';

  /** Describes an assignment to anyone who has its link. The visitor need not be in the class. */
  const code = $derived(findJoinCode(String(route.params.code ?? '')));
  const number = $derived(Number.parseFloat(plainText(route.params.number ?? '')));
</script>

{#if code === null || !Number.isInteger(number) || number < 1}
  <NotFoundPage heading={m.assignment_none()} words={m.refusal_unknown_assignment()} />
{:else}
  {#key `${code}/${number}`}
    <StudentIdentity {code}>
      {#snippet children(identity: IdentityControls)}<OpenAssignment {code} {number} {identity} />{/snippet}
    </StudentIdentity>
  {/key}
{/if}

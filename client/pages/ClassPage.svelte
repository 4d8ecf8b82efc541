<script lang="ts">
  import { m } from '#messages';
  import { findJoinCode } from '#shared/wire/altered-links.ts';
  import type { OpenHomework } from '#shared/wire/class-view.ts';
  import { formatCode } from '../platform/net/credentials.ts';
  import Later from '../ui/parts/Later.svelte';
  import { route } from '../platform/browser/navigation.ts';
  import StudentIdentity, { type IdentityControls } from '../class/people/student/StudentIdentity.svelte';
  import EnterByCode from '../game/room/joining/EnterByCode.svelte';
  import { playableProtocols } from '../protocol.ts';
  import { lazyClassPage, prefetchAfterJoining } from './after-joining.ts';
  import Joined from './Joined.svelte';
  import NotFoundPage from './NotFoundPage.svelte';

  const protocols = playableProtocols();
  const prefetch = (): void => prefetchAfterJoining('class', protocols);

  const code = $derived(findJoinCode(route.params.code ?? ''));
</script>

{#if code === null}
  <NotFoundPage heading={m.class_none()} words={m.class_none_words()} />
{:else}
  {#key code}
    <StudentIdentity {code}>
      {#snippet children(identity: IdentityControls)}
        {const { credential, refresh } = $derived(identity)}
        {#if credential === null}
          <EnterByCode {code} of="class" onform={prefetch} onentered={refresh}>
            {#snippet homework(homework: readonly OpenHomework[], name: string)}
              <Later part={() => import('../class/homework/student/HomeworkList.svelte')}>
                {#snippet children(HomeworkList)}<HomeworkList view={{ code, homework }} {name} />{/snippet}
              </Later>
            {/snippet}
          </EnterByCode>
        {:else}
          <Joined title={m.class_title({ code: formatCode(code) })} screen={lazyClassPage} {prefetch}>
            {#snippet children(InClass)}
              <InClass {credential} {identity} />
            {/snippet}
          </Joined>
        {/if}
      {/snippet}
    </StudentIdentity>
  {/key}
{/if}

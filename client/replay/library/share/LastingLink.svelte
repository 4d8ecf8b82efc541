<script lang="ts">
  import { protocolIn } from '../../../../shared/engine/game/protocol-id.ts';
  import { writeRecord } from '../../../../shared/engine/game/record.ts';
  import { protocolOfRecord, readRecord } from '../../../../shared/engine/judge/judge.ts';
  import { HAS_SERVER, withBase } from '../../../platform/browser/base.ts';
  import { viewerOf } from '../../../platform/browser/lazy.svelte.ts';
  import { saveFile } from '../../../platform/browser/save-file.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { terms } from '../../../platform/i18n/terms.svelte.ts';
  import { playableProtocols, type ViewerProtocol } from '../../../protocol.ts';
  import Icon from '../../../ui/parts/Icon.svelte';
  import { library } from '../library.ts';
  import type { OnScreen } from '../on-screen.ts';
  import CopyField from './CopyField.svelte';
  import { linkTo, withoutMarkup } from './lasting-link.ts';

  /** `whole`: the game on screen, or its id in the library. `embeds`: shows the code of an iframe instead of the link. */
  let { whole, embeds }: { whole: OnScreen | string; embeds: boolean } = $props();

  const protocols = playableProtocols();

  async function stored(id: string) {
    const body = (await library.find(id))?.body;
    const text = body?.kind === 'record' ? body.text : '';
    const named = protocolOfRecord(protocols, text);
    const read = readRecord(named ? [await viewerOf<ViewerProtocol>(named).load()] : [], text);
    if (!read.ok) throw new Error(read.flaw.code);
    return { played: read.record, record: read.record, lines: [], line: null };
  }

  async function make() {
    const game = typeof whole === 'string' ? await stored(whole) : whole;
    const protocol = await viewerOf<ViewerProtocol>(protocolIn(protocols, game.played.header)).load();
    const save = (): void => saveFile(`${game.record.header.id}.jsonl`, writeRecord(game.record), 'application/jsonl');
    const [{ lines, ...alone }, link] = [game, linkTo(protocol, game)];
    return { link: link ?? linkTo(protocol, alone), count: lines.length, isPartial: link === null, save };
  }
  // It is made once, so it holds still while the replay plays on behind the dialog.
  const making = make();

  /** A static site's page is a folder, and not every host redirects to it. */
  function addressOf(page: string, link: string): string {
    const url = new URL(withBase(HAS_SERVER ? page : `${page}/`) + link, location.origin);
    if (terms.textbook) url.searchParams.set('terms', 'textbook');
    return url.href;
  }

  function frameOf(link: string): string {
    const attributes = { title: m.embed_title(), width: '100%', height: '620', src: addressOf('/embed', link) };
    return Object.assign(document.createElement('iframe'), attributes).outerHTML;
  }
</script>

{#await making}
  <p role="status">{m.replay_opening()}</p>
{:then { link, count, isPartial, save }}
  {#if link !== null && isPartial}<p class="bold">{m.share_one_line()}</p>{/if}
  {#if link === null}
    <p role="status">{m.share_too_long()}</p>
    <p><button class="button primary" onclick={save}><Icon name="save" />{m.library_save()}</button></p>
  {:else if embeds}
    <p>{m.share_embed_words()}</p>
    <CopyField text={frameOf(link)} note={m.share_for_good()} isCode />
  {:else}
    <p>{count > 0 && !isPartial ? m.share_lasting_line({ count }) : m.share_lasting_words()}</p>
    <CopyField text={addressOf('/board', withoutMarkup(link))} note={m.share_for_good()} />
  {/if}
{:catch}
  <p class="fault-text" role="alert">{m.replay_failed()}</p>
{/await}

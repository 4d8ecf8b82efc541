/** Runs in the browser: the dawn of a given record, stopped at any of its scenes. */
import '#client/ui/styles/fonts.css';
import '#client/ui/styles/tokens.css';
import '#client/ui/styles/base.css';
import '#client/ui/styles/parts.css';
import '#client/platform/i18n/preloaded.ts';
import { createRawSnippet } from 'svelte';
import { language } from '#client/platform/i18n/language.svelte.ts';
import BattleDawn from '#client/protocols/paxos/judge/BattleDawn.svelte';
import { revealTimelineOf } from '#client/protocols/paxos/judge/reveal.ts';
import { summaryOf } from '#client/protocols/paxos/judge/summary.ts';
import { SVG_SYMBOLS } from '#client/ui/parts/symbols.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { accountOf } from '#shared/protocols/paxos/account/account.ts';
import { analyseGame } from '#shared/protocols/paxos/account/ballots.ts';
import { dawnSummaryOf } from '#shared/protocols/paxos/account/dawn.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { sessionIndexOf } from '#shared/protocols/paxos/replay/session-index.ts';
import { castOf, cleanup, render } from '../../client/support/render.ts';
import InCast from '../../client/support/InCast.svelte';

/** As high as the buttons that a room puts under a dawn. */
const children = createRawSnippet(() => ({ render: () => '<div style="height: 7.25rem"></div>' }));

let now = 0;
performance.now = () => now;

/** Returns the reveal's scenes. */
function showDawn({ record, people, red = null, predictions = [], locale }) {
  cleanup();
  now = 0;
  language.choose(locale);
  document.documentElement.lang = language.tag;
  document.documentElement.dataset.theme = locale === 'en' ? 'light' : 'dark';
  const index = sessionIndexOf(record);
  const verdict = judgeRecord(record);
  const names = new Map(Object.entries(people));
  const account = accountOf(verdict, index);
  const reader = { cast: namedCast(castOf(record.header), names), seat: 'A2', red, header: record.header };
  const summary = summaryOf(account, reader);
  const rest = { startedAt: 0, isRed: false, retry: '/retry', onrest() {} };
  const props = { index, verdict, account, reader, summary, predictions, children, ...rest };
  render(InCast, { named: record.header, names, Component: BattleDawn, props });
  return revealTimelineOf(dawnSummaryOf(analyseGame(index, verdict), account), summary.battle).shots;
}

document.body.insertAdjacentHTML('beforeend', SVG_SYMBOLS);
Object.assign(globalThis, { showDawn, goTo: (time) => (now = time) });

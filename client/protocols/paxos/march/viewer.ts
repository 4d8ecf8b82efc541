import { nightAccountOf } from '#shared/protocols/paxos/march/account.ts';
import { protocol } from '#shared/protocols/paxos/march/protocol.ts';
import { defineViewer } from '#client/protocol.ts';
import { nightSummaryOf } from './dawn/summary.ts';
import road from './replay/road.ts';
import words from './words.ts';

export const marchReplay = { account: nightAccountOf, summary: nightSummaryOf };

export default defineViewer(protocol, { words, road, replay: marchReplay });

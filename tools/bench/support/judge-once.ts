/** Judges one file and says its own peak memory on stderr, in KiB: for tools/bench/judge.ts. */
import { readFileSync } from 'node:fs';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { judge } from '#shared/engine/judge/judge.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

judge(PROTOCOLS, readRecord(readFileSync(process.argv[2] ?? '', 'utf8')));
process.stderr.write(String(process.resourceUsage().maxRSS));

import { protocol } from '#shared/protocols/paxos/protocol.ts';
import { defineViewer } from '../../protocol.ts';
import diagram from './diagram.ts';
import replay from './replay/replay.ts';
import words from './words/words.ts';

export default defineViewer(protocol, { words, diagram, replay });

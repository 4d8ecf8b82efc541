import { loadAllProtocols } from '../../shared/protocols.ts';

await loadAllProtocols();

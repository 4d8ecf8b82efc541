/** The server's own log: one line of JSON for each event that the operator should know about. */
import { pino, stdSerializers, type DestinationStream, type Logger } from 'pino';

/** Logs each error with its message, and with its stream if the error names one. */
export function newLog(level: string, to?: DestinationStream): Logger {
  const options = {
    level,
    serializers: { error: stdSerializers.err },
    formatters: {
      log: (facts: Record<string, unknown>) => {
        const { stream } = (facts['error'] ?? {}) as { readonly stream?: string };
        return stream === undefined ? facts : { stream, ...facts };
      },
    },
  };
  return to === undefined ? pino(options) : pino(options, to);
}

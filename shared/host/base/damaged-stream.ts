/** A stream's stored content differs from the written content. All other streams stay readable. */
export class DamagedStream extends Error {
  readonly stream: string;

  constructor(stream: string, message: string) {
    super(message);
    this.name = 'DamagedStream';
    this.stream = stream;
  }
}

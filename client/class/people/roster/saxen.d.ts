/** The part of saxen that reads workbooks. The package has no types. */
export declare class Parser {
  on(event: 'openTag', listener: (name: string, attributes: () => Readonly<Record<string, string>>) => void): this;
  on(event: 'closeTag' | 'text' | 'cdata', listener: (value: string) => void): this;
  /** Ends parsing early. `parse` throws if the text is not well-formed. */
  stop(): void;
  parse(xml: string): void;
}

/** Node and browsers have these; the language's own library does not declare them. WHATWG Encoding, 7.1 to 7.4. */
declare class TextEncoder {
  encode(text: string): Uint8Array;
  /** Writes UTF-8 as far as there is room; `written` counts bytes. */
  encodeInto(text: string, into: Uint8Array): { readonly read: number; readonly written: number };
}

declare class TextDecoder {
  constructor(label: string, options: { readonly ignoreBOM?: boolean; readonly fatal?: boolean });
  decode(bytes: Uint8Array): string;
}

/** Decodes base64 to one character for each byte, and throws if it is invalid. */
declare function atob(data: string): string;

/** A picture as requests and plan files carry it, and as a class stores it. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { inspectPicture, PICTURE_LIMITS, type PictureFault, type PictureHeader } from '../../files/picture.ts';

export interface UploadedPicture extends Pick<PictureHeader, 'type'> {
  /** The first half of the file's SHA-256, so a picture has the same id in every class. */
  readonly id: string;
  readonly bytes: number;
  /** The file, in base64. */
  readonly data: string;
}

export function readPicture(data: string): UploadedPicture | PictureFault {
  const file = fromBase64(data);
  if (file === null) return 'not-a-picture';
  const header = inspectPicture(file);
  if (typeof header === 'string') return header;
  const { type, width, height } = header;
  if (file.length > PICTURE_LIMITS.bytes || Math.max(width, height) > PICTURE_LIMITS.side) return 'picture-too-large';
  return { id: bytesToHex(sha256(file).subarray(0, 16)), type, bytes: file.length, data: data.replaceAll(/\s/g, '') };
}

function fromBase64(data: string): Uint8Array | null {
  try {
    const binary = atob(data);
    const bytes = new Uint8Array(binary.length);
    for (let i = 0; i < bytes.length; i += 1) bytes[i] = binary.charCodeAt(i);
    return bytes;
  } catch {
    return null;
  }
}

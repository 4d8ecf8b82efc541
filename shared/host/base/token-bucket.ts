/** A token bucket for rate limiting. */
export interface TokenBucket {
  tokens: number;
  /** When it was filled last, in milliseconds. */
  at: number;
  refusedInARow: number;
}

/** Returns false if the bucket has fewer than `cost` tokens. */
export function takeTokens(bucket: TokenBucket, cost: number, now: number, perSecond: number, most: number): boolean {
  bucket.tokens = Math.min(most, bucket.tokens + ((now - bucket.at) * perSecond) / 1000);
  bucket.at = now;
  if (bucket.tokens < cost) {
    bucket.refusedInARow += 1;
    return false;
  }
  bucket.tokens -= cost;
  bucket.refusedInARow = 0;
  return true;
}

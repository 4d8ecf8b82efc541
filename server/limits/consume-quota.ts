/** Checks and consumes the quota of a rate limiter. Wait times are in whole seconds. */
import { RateLimiterRes, type RateLimiterMemory } from 'rate-limiter-flexible';

export const TEN_MINUTES_S = 600;

const seconds = ({ msBeforeNext }: RateLimiterRes) => Math.max(1, Math.ceil(msBeforeNext / 1000));

/** Seconds until quota is available. 0 if it is available now. */
export async function secondsUntilQuota(limiter: RateLimiterMemory, key: string): Promise<number> {
  const found = await limiter.get(key);
  return found !== null && found.consumedPoints >= limiter.points ? seconds(found) : 0;
}

/** Consumes quota. Returns 0 on success, otherwise the seconds to wait. */
export async function consumeQuota(limiter: RateLimiterMemory, key: string, points = 1): Promise<number> {
  try {
    await limiter.consume(key, points);
    return 0;
  } catch (refusal) {
    if (refusal instanceof RateLimiterRes) return seconds(refusal);
    throw refusal;
  }
}

type Load = (url: string) => Promise<void>;

/** Loads each URL once, however many callers ask. After a failure, the next call tries again. */
export function oncePerUrl(load: Load): Load {
  const started = new Map<string, Promise<void>>();
  return (url) => {
    const loading =
      started.get(url) ??
      load(url).catch((error: unknown) => {
        started.delete(url);
        throw error;
      });
    started.set(url, loading);
    return loading;
  };
}

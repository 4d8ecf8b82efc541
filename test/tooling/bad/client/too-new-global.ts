export const later = requestIdleCallback;

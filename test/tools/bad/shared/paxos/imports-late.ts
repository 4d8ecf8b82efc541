export const later = async (): Promise<unknown> => import('../host/base/sees-server.ts');

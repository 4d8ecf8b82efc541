export const isAddress = URL.canParse('/');

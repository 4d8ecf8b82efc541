/** Some mail programs cut a longer link short without saying so. */
const LONGEST_LINK = 2000;

/** A link that starts a message. Several recipients get blind copies, so that they don't learn who else was written to. */
export function mailLinkTo(addresses: readonly string[]): string | null {
  const recipients = addresses.map((address) => encodeURIComponent(address).replaceAll('%40', '@')).join(',');
  const link = addresses.length > 1 ? `mailto:?bcc=${recipients}` : `mailto:${recipients}`;
  return addresses.length === 0 || link.length > LONGEST_LINK ? null : link;
}

/** Some mail programs cut a longer link short without saying so. */
const LONGEST_LINK = 2000;

export interface MailDraft {
  readonly subject: string;
  readonly lines: readonly string[];
}

/** A link that starts a message. Several recipients get blind copies, so that they don't learn who else was written to. */
export function mailLinkTo(addresses: readonly string[], draft?: MailDraft): string | null {
  if (addresses.length === 0) return null;
  const recipients = addresses.map((address) => encodeURIComponent(address).replaceAll('%40', '@')).join(',');
  const bare = addresses.length > 1 ? `mailto:?bcc=${recipients}` : `mailto:${recipients}`;
  const fields =
    draft && `subject=${encodeURIComponent(draft.subject)}&body=${encodeURIComponent(draft.lines.join('\r\n'))}`;
  const drafted = fields === undefined ? bare : `${bare}${addresses.length > 1 ? '&' : '?'}${fields}`;
  return [drafted, bare].find(({ length }) => length <= LONGEST_LINK) ?? null;
}

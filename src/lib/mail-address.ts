/** The maximum length of an email address that mail servers accept. */
export const maxMailAddressLength = 254

const local = "[a-z0-9!#$%&'*+/=?^_`{|}~-]+"
const label = '[a-z0-9](?:[a-z0-9-]*[a-z0-9])?'
const pattern = new RegExp(`^${local}(?:\\.${local})*@${label}(?:\\.${label})+$`, 'i')

/** Whether a text is exactly one email address, with no display name and nothing that could inject a mail header. */
export const isMailAddress = (text: string): boolean => text.length <= maxMailAddressLength && pattern.test(text)

/** Masks an email address, leaving enough for its owner to recognise it: `s…@example.go.th`. */
export const maskMailAddress = (address: string): string =>
  `${address.slice(0, 1)}…${address.slice(address.lastIndexOf('@'))}`

/** Outlook's `Name [mailto:a@b]` and `Name (a@b)`. */
const bracketed = /[[(]([^\s()[\]@]+@[^\s()[\]]+)[\])]/g
const named = /([^<>]*)<([^<>]+)>/gy

/**
 * Extracts the email addresses from text pasted from a mail program or web page, dropping display names. Unrecognised
 * words stay in the list for the caller to reject, so that no recipient is lost unnoticed.
 */
export function parsePastedAddresses(text: string): string[] {
  const words = text
    .replace(/\p{Cf}/gu, '')
    .replace(/^(to|cc|ถึง|สำเนาถึง):\s/gim, '')
    .replace(/"(?:[^"\\\n]|\\.)*"\s*(?=<)/g, '')
    .replace(/(@[\w.-]+) ?<mailto:[^<>]*>/gi, '$1')
    .replace(bracketed, ',<$1>')
    .split(/[;\r\n]/)
    .map((entry) => entry.replace(named, (_, name, address) => ` ${addressesBefore(name)} ${address} `))
    .flatMap((entry) => entry.split(/[\s,]+/))
    .map((word) => word.replace(/^(['"])(.+)\1$/, '$2'))
    .map((word) => word.replace(/^mailto:([^?]+).*/i, (_, address) => address.replace('%40', '@')))
  return [...new Set(words.filter(Boolean))]
}

/**
 * In pasted text such as `a@x.com, Jaidee, Somchai <s@x.com>`, extracts the addresses that come before the display
 * name. The last word before `<` is skipped, because a display name may itself be an address. A word without an @ still
 * counts if it ends like a domain.
 */
const addressesBefore = (name: string): string =>
  name
    .trimEnd()
    .split(/[\s,]+/)
    .slice(0, -1)
    .filter((word) => /.@|@.|\.(th|com|org|net)$/i.test(word))
    .join(' ')

/**
 * Extracts a single email address from pasted text. Returns the text unchanged unless it contains exactly one address.
 */
export function parsePastedAddress(text: string): string {
  const [address, ...more] = text.length > 2 * maxMailAddressLength ? [] : parsePastedAddresses(text)
  return address?.includes('@') && more.length === 0 ? address : text
}

/** The longest address that mail servers take. */
export const longestAddress = 254

const local = "[a-z0-9!#$%&'*+/=?^_`{|}~-]+"
const label = '[a-z0-9](?:[a-z0-9-]*[a-z0-9])?'
const pattern = new RegExp(`^${local}(?:\\.${local})*@${label}(?:\\.${label})+$`, 'i')

/** One bare address: no name, no list, nothing that could begin another header. */
export const isMailAddress = (text: string): boolean => text.length <= longestAddress && pattern.test(text)

/** Enough for its owner to recognise it: `s…@example.go.th`. */
export const hinted = (address: string): string => `${address.slice(0, 1)}…${address.slice(address.lastIndexOf('@'))}`

/** Outlook's `Name [mailto:a@b]` and `Name (a@b)`. */
const bracketed = /[[(]([^\s()[\]@]+@[^\s()[\]]+)[\])]/g
const named = /([^<>]*)<([^<>]+)>/gy

/**
 * The addresses in a text that was copied from a mail program or a web page, without their names. What is neither
 * stays in the list, for the caller to refuse: no recipient is dropped unnoticed.
 */
export function pastedAddresses(text: string): string[] {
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

/** A name may hold a comma (`Jaidee, Somchai`), or be an address itself; one that lacks its @ is known by its ending. */
const addressesBefore = (name: string): string =>
  name
    .trimEnd()
    .split(/[\s,]+/)
    .slice(0, -1)
    .filter((word) => /.@|@.|\.(th|com|org|net)$/i.test(word))
    .join(' ')

/** For a field that takes one address. Any other text is returned as it is. */
export function pastedAddress(text: string): string {
  const [address, ...more] = text.length > 2 * longestAddress ? [] : pastedAddresses(text)
  return address?.includes('@') && more.length === 0 ? address : text
}

/** The longest address that mail servers take. */
export const longestAddress = 254

const local = "[a-z0-9!#$%&'*+/=?^_`{|}~-]+"
const label = '[a-z0-9](?:[a-z0-9-]*[a-z0-9])?'
const pattern = new RegExp(`^${local}(?:\\.${local})*@${label}(?:\\.${label})+$`, 'i')

/** One bare address: no name, no list, nothing that could begin another header. */
export const isMailAddress = (text: string): boolean => text.length <= longestAddress && pattern.test(text)

/** Enough for its owner to recognise it: `s…@example.go.th`. */
export const hinted = (address: string): string => `${address.slice(0, 1)}…${address.slice(address.lastIndexOf('@'))}`

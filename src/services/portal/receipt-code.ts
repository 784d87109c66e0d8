// The receipt code with which someone without an account tracks a submission. Only the code's keyed hash is stored.
import {randomInt} from 'node:crypto'
import {blindIndex, type Keys} from '#lib'
import {arabicDigits} from '#thai'

/** The characters used in codes. Easily confused characters are left out. */
const codeAlphabet = '23456789ABCDEFGHJKMNPQRSTVWXYZ'

export const randomCode = (count: number): string =>
  Array.from({length: count}, () => codeAlphabet[randomInt(codeAlphabet.length)]).join('')

/** Generates a receipt code of twenty random characters (98 bits), in groups of four. */
export const newReceiptCode = (): string => Array.from({length: 5}, () => randomCode(4)).join('-')

/** Returns whether a code generated elsewhere has the format of `newReceiptCode`. */
export const isReceiptCode = (code: string): boolean =>
  new RegExp(`^[${codeAlphabet}]{4}(-[${codeAlphabet}]{4}){4}$`).test(code)

/** The characters that the keys of `codeAlphabet` produce on the Thai (Kedmanee) keyboard, without and with Shift. */
const thaiKeys = [
  '/ - ภ ถ ุ ึ ค ต ฟ ิ แ ก ำ ด เ ้ ่ า ท ื ย ๆ พ ห ะ อ ไ ป ั ผ',
  '๑ ๒ ๓ ๔ ู ฿ ๕ ๖ ฤ ฺ ฉ ฏ ฎ โ ฌ ็ ๋ ษ ? ์ ญ ๐ ฑ ฆ ธ ฮ " ) ํ (',
]
const characterByThaiKey = new Map(
  thaiKeys.flatMap((row) => row.split(' ').map((key, at) => [key, codeAlphabet[at]] as const)),
)

/** Converts a code typed with the Thai keyboard layout to the intended characters. Other text is returned unchanged. */
export function convertThaiKeyboardToLatin(typed: string): string {
  if (/[a-z]/i.test(typed) || !/[ก-์]/.test(typed)) return typed
  const read = (text: string) => text.replace(/\D/g, (key) => characterByThaiKey.get(key) ?? '')
  // A dash is ambiguous. On the Thai layout the '3' key types a dash, but the user may also have typed a real separator
  // on the number pad. Try both readings, and take the one that gives a 20-character code.
  return [typed, typed.replaceAll('-', '')].map(read).find(({length}) => length === 20) ?? typed
}

/** Returns the keyed hash of a receipt code, ignoring case and dashes and accepting Thai digits. */
export const hashReceiptCode = (keys: Pick<Keys, 'index'>, typed: string): string =>
  blindIndex(
    keys,
    'receipt code',
    arabicDigits(typed)
      .toUpperCase()
      .replace(/[^0-9A-Z]/g, ''),
  )

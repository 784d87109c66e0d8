// The code with which somebody without an account follows what he sent. Only its keyed hash is stored.
import {randomInt} from 'node:crypto'
import {blindIndex, type Keys} from '#lib'
import {arabicDigits} from '#thai'

/** Without characters that are mistaken for each other. */
const signs = '23456789ABCDEFGHJKMNPQRSTVWXYZ'

export const randomCode = (count: number): string =>
  Array.from({length: count}, () => signs[randomInt(signs.length)]).join('')

/** Twenty characters: 98 bits. */
export const newReceiptCode = (): string => Array.from({length: 5}, () => randomCode(4)).join('-')

/** Whether a code that was made elsewhere has the length and the characters of one made here. */
export const isReceiptCode = (code: string): boolean => new RegExp(`^[${signs}]{4}(-[${signs}]{4}){4}$`).test(code)

/** What the keys of `signs` give on the Thai (Kedmanee) keyboard, without Shift and with it. */
const thaiKeys = [
  '/ - ภ ถ ุ ึ ค ต ฟ ิ แ ก ำ ด เ ้ ่ า ท ื ย ๆ พ ห ะ อ ไ ป ั ผ',
  '๑ ๒ ๓ ๔ ู ฿ ๕ ๖ ฤ ฺ ฉ ฏ ฎ โ ฌ ็ ๋ ษ ? ์ ญ ๐ ฑ ฆ ธ ฮ " ) ํ (',
]
const signOfKey = new Map(thaiKeys.flatMap((row) => row.split(' ').map((key, at) => [key, signs[at]] as const)))

/** The code that was meant, if it was typed with the Thai keyboard on; any other text as it is. */
export function fromThaiKeyboard(typed: string): string {
  if (/[a-z]/i.test(typed) || !/[ก-์]/.test(typed)) return typed
  const read = (text: string) => text.replace(/\D/g, (key) => signOfKey.get(key) ?? '')
  // A dash is the key of 3, unless it comes from the number pad.
  return [typed, typed.replaceAll('-', '')].map(read).find(({length}) => length === 20) ?? typed
}

/** The same however the code was typed: in small letters, in Thai digits, with or without its dashes. */
export const receiptHash = (keys: Pick<Keys, 'index'>, typed: string): string =>
  blindIndex(
    keys,
    'receipt code',
    arabicDigits(typed)
      .toUpperCase()
      .replace(/[^0-9A-Z]/g, ''),
  )

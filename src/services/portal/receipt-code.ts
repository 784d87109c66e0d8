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

/** The same however the code was typed: in small letters, in Thai digits, with or without its dashes. */
export const receiptHash = (keys: Pick<Keys, 'index'>, typed: string): string =>
  blindIndex(
    keys,
    'receipt code',
    arabicDigits(typed)
      .toUpperCase()
      .replace(/[^0-9A-Z]/g, ''),
  )

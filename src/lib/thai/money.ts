// Reads and writes amounts: people write baht, the program keeps satang.
import type {Message} from '#lib'
import {cleanText} from './clean-text.ts'
import {arabicDigits, formatWithCommas} from './digits.ts'

/** An amount read from text: whole satang, or null when the text is empty or a lone dash. */
export type ParsedBaht = {ok: true; satang: number | null} | {ok: false; problem: Message}

/**
 * The maximum number of digits in a baht amount. Anything longer exceeds every salary and provincial budget, and is a
 * typing error.
 */
const maxDigits = 12

/**
 * Reads baht such as `25,470`, `๒๕,๔๗๐.๕๐ บาท` or `25,470.-`. Commas may only separate thousands, and amounts are never
 * negative. `zero` allows 0, as for a budget but not for a salary.
 */
export function readBaht(text: string, {zero = false}: {zero?: boolean} = {}): ParsedBaht {
  const clean = arabicDigits(cleanText(text))
  const bare = clean
    .replace(/^฿ ?/, '')
    .replace(/ ?(บาท|฿)$/, '')
    .replace(/(?<=\d)\.-$/, '')
  if (clean === '' || /^[-‐-―−]$/.test(bare)) return {ok: true, satang: null}
  const problem = validateAmountText(bare)
  if (problem && !(zero && problem === 'zero')) return {ok: false, problem: {key: `money.${problem}`}}
  const [baht = '', fraction = ''] = bare.replaceAll(',', '').split('.')
  return {ok: true, satang: Number(baht) * 100 + Number(fraction.padEnd(2, '0'))}
}

const signed = /^(?:\((.*)\)|[-‐-―−] ?(.*)|(.*[^.]) ?(?:[-‐-―−]|cr\.?))$/i

/**
 * Parses a ledger amount into satang, or returns null if it is invalid. `(1,250.00)`, `-1,250`, `1,250.00-` and `1,250
 * Cr` are negative. Extra decimals from a formula are rounded, but text with exactly three decimals is rejected, since
 * they may be thousands.
 */
export function readLedgerAmount(written: string | number): number | null {
  if (typeof written === 'number') {
    const satang = Math.round(Math.abs(written) * 100 * (1 + Number.EPSILON))
    return satang < 10 ** (maxDigits + 2) ? Math.sign(written) * satang || 0 : null
  }
  const text = arabicDigits(cleanText(written)).replace(/ ?(?:บาท|dr\.?)$/i, '')
  if (/^-?\d+\.\d{4,}$/.test(text)) return readLedgerAmount(Number(text))
  const negative = signed.exec(text)?.slice(1).join('')
  const read = readBaht(negative ?? text, {zero: true})
  if (!read.ok || read.satang === null) return null
  return negative === undefined ? read.satang : -read.satang || 0
}

function validateAmountText(text: string): string | null {
  if (/^([-‐-―−] ?[\d,.]+|\([\d,.]+\))$/.test(text)) return 'negative'
  if (!/^[\d,]+(\.\d+)?$/.test(text)) return 'unreadable'
  if (!/^(\d+|\d{1,3}(,\d{3})+)(\.\d+)?$/.test(text)) return 'commas'
  if (/\.\d{3,}$/.test(text)) return 'decimals'
  if (/^[0,.]+$/.test(text)) return 'zero'
  return text.replaceAll(',', '').split('.')[0]!.length > maxDigits ? 'tooLarge' : null
}

/** Satang as baht with commas, `25,470` or `25,470.50`; the same in both languages, without the word for baht. */
export function formatBaht(satang: number): string {
  const whole = Math.floor(Math.abs(satang) / 100)
  const fraction = Math.abs(satang) % 100
  const decimals = fraction === 0 ? '' : fraction < 10 ? `.0${fraction}` : `.${fraction}`
  return `${satang < 0 ? '-' : ''}${formatWithCommas(whole)}${decimals}`
}

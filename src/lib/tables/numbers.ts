// Numbers as people write them in cells: `2 วัน`, `1½`, `วันครึ่ง`, `ร้อยละ 80`.
import {arabicDigits, stripThousandsSeparators} from '#thai'

const fractions: Record<string, string> = {'½': '5', '1/2': '5', ครึ่ง: '5', '¼': '25', '¾': '75'}

/**
 * Creates a parser for numbers with an optional `unit`. It returns plain digits, or the unparsed text for field
 * validation to reject.
 */
export function createNumberCellParser(unit = '%'): (text: string) => string {
  const decimal = new RegExp(`^(?:ร้อยละ ?)?(-?[\\d,]*\\.?\\d+) ?(?:%|${unit})?$`)
  // A bare 1/2 is not read as a half, because offices also write it to mean 'one occasion, lasting two days'.
  const mixed = new RegExp(`^(?!1/2$)(\\d*) ?(${unit})? ?([½¼¾]|ครึ่ง|(?<!\\d)1/2) ?(?:${unit})?$`)
  return (written) => {
    const text = arabicDigits(written)
    if (text.length > 40) return text
    const [, whole, unitBefore, fraction] = mixed.exec(text) ?? []
    if (fraction) return `${whole || (unitBefore ? 1 : 0)}.${fractions[fraction]}`
    const digits = decimal.exec(text)?.[1]
    return digits?.replace(/^\./, '0.').replace(/[\d,]+/, stripThousandsSeparators) ?? text
  }
}

/**
 * Rounds a decimal string half up, as a spreadsheet displays it and without binary rounding errors. Returns null if no
 * rounding is needed.
 */
export function roundDecimalText(places: number, text: string): string | null {
  const [, sign, size, fraction = ''] = /^(-?)(\d{1,11}\.(\d{1,30}))$/.exec(text) ?? []
  if (!/[1-9]/.test(fraction.slice(places))) return null
  return sign + (Math.round(Number(`${size}e${places}`)) / 10 ** places).toFixed(places)
}

// An amount in words, as it is written in brackets on official papers: สองหมื่นห้าพันสี่ร้อยเจ็ดสิบบาทถ้วน.
const digits = ['', 'หนึ่ง', 'สอง', 'สาม', 'สี่', 'ห้า', 'หก', 'เจ็ด', 'แปด', 'เก้า']
const places = ['', 'สิบ', 'ร้อย', 'พัน', 'หมื่น', 'แสน']
const million = 1_000_000

/**
 * Spells out a whole number in Thai, or returns '' for zero. `after` is true for the remainder that follows the
 * millions.
 */
function numberText(value: number, after = false): string {
  if (value >= million) return `${numberText(Math.floor(value / million))}ล้าน${numberText(value % million, true)}`
  return [...String(value)]
    .map((digit, at, all) => placeText(Number(digit), all.length - 1 - at, after || value > 10))
    .join('')
}

function placeText(digit: number, place: number, follows: boolean): string {
  if (digit === 0) return ''
  if (place === 0 && digit === 1 && follows) return 'เอ็ด'
  if (place === 1 && digit <= 2) return digit === 1 ? 'สิบ' : 'ยี่สิบ'
  return `${digits[digit]}${places[place]}`
}

/** Spells out an amount, given in satang, as Thai baht text. */
export function spellOutBahtAmount(satang: number): string {
  const baht = Math.floor(satang / 100)
  const rest = satang % 100
  const whole = baht === 0 && rest > 0 ? '' : `${numberText(baht) || 'ศูนย์'}บาท`
  return rest === 0 ? `${whole}ถ้วน` : `${whole}${numberText(rest)}สตางค์`
}

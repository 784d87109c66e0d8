import {translator} from '#core'
import {fiscalMonths} from '../plan/annual-audit-plan.ts'

const inFull = 'ตุลา|พฤศจิกา|ธันวา|มกรา|กุมภา|มีนา|เมษา|พฤษภา|มิถุนา|กรกฎา|สิงหา|กันยา'.split('|')

/** The months that a cell names, such as `พ.ย. 69 - ม.ค. 70` or `มีนาคม, พฤษภาคม`, in the order of a fiscal year. */
export function monthsIn(text: string): number[] {
  const short = fiscalMonths.map((month) => translator('th')(`audit.month.${month}`).replaceAll('.', ''))
  const names = [...inFull, ...short]
  const plain = text.replaceAll('.', '')
  const found = [...plain.matchAll(new RegExp(names.join('|'), 'g'))]
  const places = found.map(([name]) => names.indexOf(name) % 12)
  const isRange = (at: number) => /[-–—]|ถึง/.test(plain.slice(found[at - 1]?.index, found[at]?.index))
  return fiscalMonths.filter((_, place) =>
    places.some((end, at) => place === end || (isRange(at) && (places[at - 1] ?? end) < place && place < end)),
  )
}

// The lines under a signature on Thai official documents.
import type {Mandate, Office} from '#core'
import type {Capacity} from './tables.ts'

/**
 * `office` is the name of the Provincial Office ('สำนักงานจังหวัดมุกดาหาร'), `unit` that of the document's unit,
 * `unitHead` the title of its head where he has one ('คลังจังหวัดมุกดาหาร').
 */
export type Names = {office: string; unit: string; unitHead?: string}

/** The post as written under a signature: 'ผู้ว่าราชการจังหวัดมุกดาหาร'. */
export function postOf(post: Office, {office, unit, unitHead}: Names): string {
  const province = office.replace(/^สำนักงาน/, '')
  if (post === 'governor') return `ผู้ว่าราชการ${province}`
  if (post === 'deputy-governor') return `รองผู้ว่าราชการ${province}`
  return post === 'head-of-office' ? `หัวหน้า${office}` : (unitHead ?? `หัวหน้า${unit}`)
}

/** Room for a name that is written in by hand. */
export const withoutName = `(${' '.repeat(46)})`

export const nameLine = (name?: string | null): string => (name ? `(${name})` : withoutName)

const labels: Record<Exclude<Capacity, 'holder'>, string> = {
  delegated: 'ปฏิบัติราชการแทน',
  'acting-for': 'รักษาราชการแทน',
  'acting-in': 'รักษาการในตำแหน่ง',
}

/**
 * The name in brackets, then the post. Whoever signs for another first gives his own post and the form of his mandate.
 */
export function signatureLines(
  name: string,
  post: Office,
  mandate: Pick<Mandate, 'kind' | 'position'> | null,
  names: Names,
): string[] {
  const own = `(${name})`
  if (!mandate) return [own, postOf(post, names)]
  return [own, `${mandate.position} ${labels[mandate.kind]}`, postOf(post, names)]
}

// The lines under a signature on Thai official documents.
import type {Mandate, Office} from '#core'
import type {SigningCapacity} from './tables.ts'

/**
 * The names used under a signature: `office` is the Provincial Office ('สำนักงานจังหวัดมุกดาหาร'), `unit` is the
 * document's unit, and `unitHead` is the special title of that unit's head, if any ('คลังจังหวัดมุกดาหาร').
 */
export type SignatureBlockUnitNames = {office: string; unit: string; unitHead?: string}

/**
 * Formats an office holder's position as printed under a signature, such as 'ผู้ว่าราชการจังหวัดมุกดาหาร' (Governor of
 * Mukdahan).
 */
export function formatOfficePosition(post: Office, {office, unit, unitHead}: SignatureBlockUnitNames): string {
  const province = office.replace(/^สำนักงาน/, '')
  if (post === 'governor') return `ผู้ว่าราชการ${province}`
  if (post === 'deputy-governor') return `รองผู้ว่าราชการ${province}`
  return post === 'head-of-office' ? `หัวหน้า${office}` : (unitHead ?? `หัวหน้า${unit}`)
}

/** Room for a name that is written in by hand. */
export const blankNameLine = `(${' '.repeat(46)})`

export const formatSignerNameLine = (name?: string | null): string => (name ? `(${name})` : blankNameLine)

const labels: Record<Exclude<SigningCapacity, 'holder'>, string> = {
  delegated: 'ปฏิบัติราชการแทน',
  'acting-for': 'รักษาราชการแทน',
  'acting-in': 'รักษาการในตำแหน่ง',
}

/** Formats the position and the capacity of somebody who signs under a mandate. */
export const formatMandatePosition = ({kind, position}: Pick<Mandate, 'kind' | 'position'>): string =>
  `${position} ${labels[kind]}`

/**
 * Returns the lines under a signature: the name in brackets, then the office's position. Someone who signs on the
 * holder's behalf has a line in between, with their own position and type of mandate.
 */
export function buildSignatureBlockLines(
  name: string,
  post: Office,
  mandate: Pick<Mandate, 'kind' | 'position'> | null,
  names: SignatureBlockUnitNames,
): string[] {
  const own = `(${name})`
  if (!mandate) return [own, formatOfficePosition(post, names)]
  return [own, formatMandatePosition(mandate), formatOfficePosition(post, names)]
}

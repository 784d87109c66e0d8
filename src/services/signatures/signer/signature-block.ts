// The lines under a signature on Thai official documents.
import {type Deps, type Mandate, mandateKinds, type Office, type Reader, recordKinds} from '#core'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import type {SigningCapacity} from './signing-authority.ts'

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
const blankNameLine = `(${' '.repeat(46)})`

export const formatSignerNameLine = (name?: string | null): string => (name ? `(${name})` : blankNameLine)

const labels: Record<Exclude<SigningCapacity, 'holder'>, string> = {
  delegated: 'ปฏิบัติราชการแทน',
  'acting-for': 'รักษาราชการแทน',
  'acting-in': 'รักษาการในตำแหน่ง',
}

/**
 * Returns the lines under a signature: the name in brackets, then the office's position. Someone who signs on the
 * holder's behalf has a line in between, with their own position and type of mandate.
 */
export const buildSignatureBlockLines = (
  name: string | null,
  office: Office,
  mandate: Pick<Mandate, 'kind' | 'position'> | null,
  names: SignatureBlockUnitNames,
): string[] => [
  formatSignerNameLine(name),
  ...(mandate ? [`${mandate.position} ${labels[mandate.kind]}`] : []),
  formatOfficePosition(office, names),
]

/** What a form states about a signer. `signer` is the ID of a listed signer, or a name. */
export type StatedSigner = {
  signer: string | null
  signerCapacity?: SigningCapacity | null | undefined
  signerPost?: string | null | undefined
}

/** Builds the capacity and the lines of a signer whose authority Mukda does not know, from what a form states. */
export function describeUnlistedSigner(stated: StatedSigner, office: Office, names: SignatureBlockUnitNames) {
  const {signer, signerCapacity, signerPost} = stated
  const capacity = signerCapacity ?? 'holder'
  const mandate = capacity === 'holder' ? null : {kind: capacity, position: signerPost ?? ''}
  return {capacity, lines: buildSignatureBlockLines(signer, office, mandate, names)}
}

/** Reads the capacity and the signer's own position back from the lines of a signature, for a form. */
export function readStatedCapacity(lines: readonly string[]) {
  const post = lines.length > 2 ? (lines[1] ?? '') : ''
  const kind = mandateKinds.find((each) => post.endsWith(labels[each]))
  return {signerCapacity: kind ?? ('holder' as const), signerPost: kind ? post.replace(labels[kind], '').trim() : null}
}

/** Loads the names of the office and a unit as they are printed under a signature, optionally as of a date. */
export async function loadOfficeNames(
  {modules, clock}: Pick<Deps, 'modules'> & {clock: {today(): Day}},
  db: Reader,
  unitId: string,
  on?: Day | null,
): Promise<SignatureBlockUnitNames> {
  const former = on ? await findUnitRecordKind(modules)?.formerNames?.(db, [unitId], on) : undefined
  const unit =
    former?.get(unitId) ?? (await findUnitRecordKind(modules)?.names?.(db, [unitId], 'th'))?.get(unitId) ?? ''
  const unitHead = await findUnitRecordKind(modules)?.headTitle?.(db, unitId, unit)
  return {office: await readSetting(db, 'office.name', clock.today()), unit, ...(unitHead && {unitHead})}
}

/** Returns the person with the name that they had on a date. */
export async function withPersonNameOnDate<Person extends {name: string; officialId?: string | null}>(
  deps: Pick<Deps, 'modules'>,
  db: Reader,
  person: Person,
  day: Day,
): Promise<Person> {
  const {officialId, name} = person
  if (!officialId) return person
  const former = await recordKinds(deps).get('Official')?.formerNames?.(db, [officialId], day)
  return {...person, name: former?.get(officialId) ?? name}
}

export const findUnitRecordKind = (modules: Deps['modules']) =>
  modules.map((module) => module.records?.Unit).find((record) => record?.names)

// Provides the names of the office and its units as they are printed on documents.
import {type Deps, type Reader, type Role, recordKinds, type Tx, translator} from '#core'
import {
  findUnitRecordKind,
  formatOfficePosition,
  loadOfficeNames,
  type SignatureBlockUnitNames,
} from '#services/signatures'
import type {Day} from '#thai'
import type {ApprovalKind} from './approval-request.ts'

/**
 * Returns a unit's name for the letterhead (ส่วนราชการ), optionally as of a date. A group is named together with its
 * office.
 */
export async function loadLetterhead(
  {modules}: Pick<Deps, 'modules'>,
  db: Reader,
  unitId: string,
  on?: Day,
): Promise<string> {
  const head = (await findUnitRecordKind(modules)?.letterheads?.(db, [unitId], on))?.get(unitId)
  // The unit's recorded history may start after the date `on`. If there is no name for that date, use the current name.
  return head || (on ? loadLetterhead({modules}, db, unitId) : '')
}

/**
 * Loads the office and unit names for a document's letterhead. They are stored with the approval request, so that a
 * later renaming does not alter the document.
 */
export const loadDocumentHeadNames = async (
  deps: Pick<Deps, 'modules' | 'clock'>,
  db: Reader,
  unitId: string,
  on?: Day,
) => ({
  ...(await loadOfficeNames(deps, db, unitId, on)),
  letterhead: await loadLetterhead(deps, db, unitId, on),
})

/** The Provincial Office roles whose names can be printed as the position under a signature. */
const signingRoles: readonly Role[] = [
  'head-of-office',
  'hr-head',
  'hr-officer',
  'centre-head',
  'centre-officer',
  'control-secretary',
  'privacy-officer',
]

/**
 * Loads the job title and unit of the user who submits an approval request, omitting whichever is unknown. They are
 * stored with the request, so that later changes do not alter its document.
 */
export async function loadSubmitterPositionAndUnit(
  {db, actor}: Tx,
  deps: Pick<Deps, 'modules'>,
  kind: ApprovalKind,
  names: SignatureBlockUnitNames & {letterhead: string},
): Promise<Record<string, string>> {
  if (kind.isFromUnitHead) return {proposerPost: formatOfficePosition('unit-head', names)}
  const posting = actor.officialId && (await recordKinds(deps).get('Official')?.posting?.(db, actor.officialId))
  if (posting) return {proposerPost: posting.post, proposerUnit: await loadLetterhead(deps, db, posting.unitId)}
  // The submitter has no personnel file, so use their role's name as their job title. Give no title if they have more
  // than one of the `signingRoles`.
  const [role, ...others] = signingRoles.filter((each) => actor.grants.some((grant) => grant.role === each))
  if (!role) return {}
  const isWithinOffice = names.letterhead.includes(names.office)
  return {
    ...(others.length === 0 && {proposerPost: translator('th')(`role.${role}`)}),
    proposerUnit: isWithinOffice ? names.letterhead : names.office,
  }
}

/** The names of people and units, by id, as they were on a day. */
export async function loadNamesAsOf(
  {modules}: Pick<Deps, 'modules'>,
  db: Reader,
  names: Record<string, string>,
  day: Day,
) {
  const then = {...names}
  for (const kind of recordKinds({modules}).values())
    for (const [id, former] of (await kind.formerNames?.(db, Object.keys(names), day)) ?? []) {
      const name = names[id] ?? ''
      const now = (await kind.names?.(db, [id], 'th'))?.get(id)
      // Replace only the unit's own name with its former name. Any text after it, such as the name of a group's parent
      // office, stays.
      then[id] = now && name.startsWith(now) ? former + name.slice(now.length) : former
    }
  return then
}

// Denies access to a docket to everyone involved in the case. Assigns the docket to the first case manager who is not
// involved.

import type {Tx} from '#core'
import {invalidateAllAbilities} from '#services/accounts'
import {
  type DocketAccessBarReason,
  type DocketOfficeHolder,
  isSameDocketPerson,
  loadDocketExclusionReasons,
} from './concern.ts'
import {docketAccessBarWriter, docketAssignmentWriter, dockets} from './docket.store.ts'
import {type CaseManagerRole, caseManagerRoles, fallbackCaseManagerRole} from './docket.ts'
import type {Dossier} from './dossier.ts'
import {findOpenAccountIdOfOfficial, hasApprovalRequests, listDocketOfficeHolders} from './guard.store.ts'
import {lockDocket} from './lock.ts'
import type {DocketAccessBarTable, DocketAssignmentTable, DocketTable, PersonReference} from './tables.ts'

export {isBarredFromDocket, isSameDocketPerson, loadDocketExclusionReasons} from './concern.ts'

/**
 * Whether an access bar reliably blocks this person. If the person has an account, the bar must name it, because an
 * account can be renamed or unlinked from its official.
 */
export const isBlockedByDocketAccessBar = (
  bar: DocketAccessBarTable,
  {accountId, officialId}: PersonReference,
): boolean =>
  bar.liftedReason === null &&
  (accountId !== null ? bar.accountId === accountId : officialId !== null && bar.officialId === officialId)

const resolveAccountId = async ({db}: Tx, {accountId, officialId}: Partial<PersonReference>) =>
  accountId ?? (officialId ? await findOpenAccountIdOfOfficial(db, officialId) : null)

export async function addDocketAccessBar(
  tx: Tx,
  docket: DocketTable,
  person: PersonReference,
  why: DocketAccessBarReason,
  reason?: string,
) {
  const {officialId, name} = person
  const row = {docketId: docket.id, officialId, accountId: await resolveAccountId(tx, person), name, why}
  await docketAccessBarWriter.add(tx, row, 'barred', {unitId: docket.unitId, ...(reason && {reason})})
}

const deskName = (desk: CaseManagerRole | null) => ({key: desk ? `docket.desk.${desk}` : 'dockets.alert.nobody'})

const firstDesk = (free: readonly DocketOfficeHolder[]) =>
  caseManagerRoles.find((desk) => free.some(({roles}) => roles.includes(desk)))

/**
 * Chooses the role that will manage a docket: the first of `caseManagerRoles` held by someone in `free` (the people not
 * barred from it). There is one exception, so that the docket does not go unread. If only the chief auditor, normally
 * the last resort, has ever signed in, the chief auditor is chosen.
 */
export function chooseCaseManagerRole(free: readonly DocketOfficeHolder[]): CaseManagerRole | null {
  const inUse = free.filter(({lastSignInAt}) => lastSignInAt)
  return firstDesk(inUse) === fallbackCaseManagerRole ? fallbackCaseManagerRole : (firstDesk(free) ?? null)
}

/**
 * Recalculates who is barred from a docket, who is assigned to it and who manages it. Call it after any change to the
 * people whom the case concerns or who could handle it. `named` lists the positions that the complainant says are
 * involved, and their holders are barred.
 * @returns the updated dossier
 */
export async function refreshDocketAccess(
  tx: Tx,
  id: string,
  named: readonly CaseManagerRole[] = [],
  registered?: readonly DocketOfficeHolder[],
): Promise<Dossier> {
  const dossier = await lockDocket(tx, id)
  const watchers = await listDocketOfficeHolders(tx.db, tx.today, registered)
  const {docket} = dossier
  const people = [...watchers, ...dossier.duties]
  const barReasons = await loadDocketExclusionReasons(tx, dossier, people)
  const excluded: PersonReference[] = []
  for (const [at, person] of people.entries()) {
    const why =
      barReasons[at] ?? ('holds' in person && person.holds.some((desk) => named.includes(desk)) ? 'named' : null)
    if (why === null) continue
    const isThere =
      dossier.bars.some((bar) => isBlockedByDocketAccessBar(bar, person)) ||
      excluded.some((other) => isSameDocketPerson(other, person))
    if (!isThere) await addDocketAccessBar(tx, docket, person, why)
    excluded.push(person)
  }
  const ended = dossier.duties.filter((duty) =>
    excluded.some((person) => person === duty || isSameDocketPerson(person, duty)),
  )
  for (const duty of ended)
    await docketAssignmentWriter.change(tx, duty, {endedOn: tx.today}, 'duty-ended', {unitId: docket.unitId})
  const desk = chooseCaseManagerRole(watchers.filter((one) => !excluded.includes(one)))
  // Raise an alert when a docket passes from the fallback case manager (the chief auditor), or from no manager, to
  // another role. Otherwise someone could quietly move the case to a friend, just by granting that friend the role.
  const isTakenOver = docket.desk === null || docket.desk === fallbackCaseManagerRole
  const alert = isTakenOver
    ? {key: 'dockets.alert.routed', values: {from: deskName(docket.desk), to: deskName(desk)}}
    : undefined
  if (desk !== docket.desk) await dockets.change(tx, docket, {desk}, 'routed', {alert})
  if (ended.length > 0 || (await hasApprovalRequests(tx.db, id))) await invalidateAllAbilities(tx)
  return lockDocket(tx, id)
}

type Assignee = Pick<PersonReference, 'officialId' | 'name'> &
  Partial<Pick<DocketAssignmentTable, 'accountId' | 'untilOn' | 'letter'>>

/**
 * Assigns a person to a docket, unless they already have that assignment. The caller must first check that the docket
 * does not concern them.
 */
export async function assignPersonToDocket(
  tx: Tx,
  dossier: Dossier,
  person: Assignee,
  duty: DocketAssignmentTable['duty'],
) {
  const {officialId, name, untilOn = null, letter = null} = person
  const accountId = await resolveAccountId(tx, person)
  if (
    dossier.duties.some(
      (existing) => existing.duty === duty && isSameDocketPerson(existing, {officialId, accountId, name}),
    )
  )
    return
  const {id: docketId, unitId} = dossier.docket
  await docketAssignmentWriter.add(tx, {docketId, officialId, accountId, name, duty, untilOn, letter}, 'assigned', {
    unitId,
  })
  await invalidateAllAbilities(tx)
}

export async function endDocketAssignment(
  tx: Tx,
  {docket}: Dossier,
  duty: DocketAssignmentTable,
  reason?: string,
): Promise<void> {
  await docketAssignmentWriter.change(tx, duty, {endedOn: tx.today}, 'duty-ended', {
    unitId: docket.unitId,
    ...(reason && {reason}),
  })
  await invalidateAllAbilities(tx)
}

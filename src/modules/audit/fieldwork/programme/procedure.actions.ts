// The procedures of a programme: adding, ordering and assigning them, or leaving them out with a reason.

import type {Tx} from '#core'
import {conflict, invalidField, notFound, orNotFound} from '#lib'
import {assertOfficialRemainsInUnit} from '#modules/personnel'
import {loadAuditorNames} from '../../planning/auditor/auditor.store.ts'
import {listTeamMembersFromDate} from '../../planning/schedule/slot.store.ts'
import {lockEngagementForTeam} from '../engagement/engagement.actions.ts'
import {hasReachedState} from '../engagement/engagement.ts'
import {selectEngagementProcedures} from '../engagement/engagement-file.store.ts'
import type {AuditProcedureTable, EngagementTable} from '../engagement/tables.ts'
import {unlinkProcedure} from '../matrix/matrix.store.ts'
import {calculateDueShare, distributeDueDatesEvenly} from './due-days.ts'
import type {ProcedureInput} from './procedure.fields.ts'
import {
  auditProcedures,
  countProcedureWorkingPapers,
  findEarlierProgramme,
  loadRemainingWorkPeriod,
  loadScheduledWorkingDays,
  recordProgrammeEvent,
  updateProcedurePosition,
} from './procedure.store.ts'
import {isSameProcedure, type ProcedureTexts, pickProcedureTexts, procedureAuthorIds} from './procedure.ts'
import {activateProgrammeIfReady} from './programme-review.actions.ts'

/**
 * Locks an engagement so that a team member can change its work programme.
 * @throws Refusal conflict: the report has been submitted
 */
export async function lockProgrammeEngagement(tx: Tx, id: string): Promise<EngagementTable> {
  const engagement = await lockEngagementForTeam(tx, id)
  if (hasReachedState(engagement, 'final-report')) throw conflict('programme.problem.reported')
  return engagement
}

/**
 * Validates a procedure's assignee, unless the assignee is unchanged.
 * @throws Refusal invalid at `officialId`: the auditor is not a current or future team member, or leaves before the due
 * date
 */
async function assertOnTeam(
  tx: Tx,
  engagement: EngagementTable,
  {officialId, dueOn = null}: {officialId: string | null; dueOn?: string | null},
  before: string | null,
) {
  if (officialId === null || officialId === before) return
  if (
    !(await listTeamMembersFromDate(tx.db, engagement.id, tx.today)).some((member) => member.officialId === officialId)
  )
    throw invalidField('officialId', 'programme.problem.notOnTeam')
  const name = (await loadAuditorNames(tx.db, [officialId])).get(officialId) ?? ''
  await assertOfficialRemainsInUnit(tx.db, 'officialId', {officialId, unitId: engagement.unitId, name}, tx.today, dueOn)
}

/** @returns the id of the new procedure, which comes last */
export async function addProcedure(
  tx: Tx,
  engagementId: string,
  {version: _, ...input}: ProcedureInput,
): Promise<string> {
  const engagement = await lockProgrammeEngagement(tx, engagementId)
  await assertOnTeam(tx, engagement, input, null)
  const position = ((await selectEngagementProcedures(tx.db, engagementId)).at(-1)?.position ?? 0) + 1
  const row = {...input, engagementId, position, draftedBy: tx.actor.accountId}
  return auditProcedures.add(tx, row, 'procedure-added', {unitId: engagement.unitId})
}

/**
 * @throws Refusal conflict, with the current row as `theirs`: the procedure has changed meanwhile; invalid at
 * `officialId`
 */
export async function changeProcedure(
  tx: Tx,
  engagementId: string,
  id: string,
  {version, ...input}: ProcedureInput,
): Promise<void> {
  const engagement = await lockProgrammeEngagement(tx, engagementId)
  const before = await auditProcedures.locked(tx, id, version, {engagementId})
  await assertOnTeam(tx, engagement, input, before.officialId)
  // A due date that a person has changed no longer moves with the schedule.
  const dueShare = input.dueOn === before.dueOn ? before.dueShare : null
  const changes = {...input, dueShare, ...authorChanges(tx, before, input)}
  await auditProcedures.change(tx, before, changes, 'procedure-changed', {unitId: engagement.unitId})
  await activateProgrammeIfReady(tx, engagement)
}

/**
 * Returns the column update that adds the current user to a procedure's authors, if the user changed its text. Changing
 * only the assignee or due date does not make the user an author.
 */
function authorChanges(tx: Tx, before: AuditProcedureTable, input: ProcedureTexts): Partial<AuditProcedureTable> {
  const {accountId} = tx.actor
  if (JSON.stringify(pickProcedureTexts(before)) === JSON.stringify(pickProcedureTexts(input))) return {}
  const drafters = procedureAuthorIds(before)
  if (accountId === null || drafters.includes(accountId)) return {}
  const later = drafters.filter((each) => each !== before.draftedBy)
  return {redraftedBy: JSON.stringify([...later, accountId])}
}

/** Moves a procedure one place up or down. @throws Refusal conflict: it is at the end already */
export async function moveProcedure(
  tx: Tx,
  engagementId: string,
  id: string,
  {to}: {to: 'up' | 'down'},
): Promise<void> {
  const engagement = await lockProgrammeEngagement(tx, engagementId)
  const rows = await selectEngagementProcedures(tx.db, engagement.id)
  const at = rows.findIndex((row) => row.id === id)
  const row = rows[at]
  const other = rows[to === 'up' ? at - 1 : at + 1]
  if (!row) throw notFound()
  if (!other) throw conflict('programme.problem.atTheEnd')
  await updateProcedurePosition(tx.db, row.id, other.position)
  await updateProcedurePosition(tx.db, other.id, row.position)
  const after = {auditSubject: row.subject, direction: to}
  recordProgrammeEvent(tx, engagement, 'procedure-moved', {after})
}

/**
 * Removes a procedure from the work programme.
 * @throws Refusal conflict: the procedure has working papers
 */
export const procedureWithdrawal = auditProcedures.withdrawal({
  parent: lockProgrammeEngagement,
  version: 'none',
  async apply(tx, row, _, {parent: engagement}) {
    if ((await countProcedureWorkingPapers(tx.db, row.id)) > 0) throw conflict('programme.problem.papersRest')
    await unlinkProcedure(tx, engagement, row)
    await auditProcedures.remove(tx, row, 'procedure-removed', {unitId: engagement.unitId})
  },
})

/** Marks a procedure as not performed, with the reason. A null reason reinstates the procedure. */
export async function setProcedureNotPerformed(
  tx: Tx,
  engagementId: string,
  id: string,
  {reason, version}: {reason: string | null; version: number},
): Promise<void> {
  const engagement = await lockProgrammeEngagement(tx, engagementId)
  const row = await auditProcedures.locked(tx, id, version, {engagementId})
  const verb = reason === null ? 'procedure-resumed' : 'procedure-left-undone'
  const {unitId} = engagement
  await auditProcedures.change(tx, row, {notDoneReason: reason}, verb, {unitId, ...(reason === null ? {} : {reason})})
}

/** A procedure to be copied into a work programme, with its original due date if it had any. */
export type CopiedProcedure = ProcedureTexts & Partial<Pick<AuditProcedureTable, 'dueOn'>>

/**
 * Appends the procedures that the work programme does not have yet, with due dates in the engagement's remaining
 * period. These dates move with the schedule (`due-days.listener.ts`).
 * @returns how many procedures were added
 */
export async function appendProcedures(
  tx: Tx,
  engagement: EngagementTable,
  some: readonly CopiedProcedure[],
  officialId: string | null = null,
): Promise<number> {
  await assertOnTeam(tx, engagement, {officialId}, null)
  const present = await selectEngagementProcedures(tx.db, engagement.id)
  const missing = some.filter((each) => !present.some((there) => isSameProcedure(there, each)))
  if (missing.length === 0) return 0
  const period = await loadRemainingWorkPeriod(tx.db, engagement, tx.today)
  const before = missing.map(({dueOn}) => dueOn ?? null)
  const days = period ? distributeDueDatesEvenly(before, period) : []
  const allDays = period?.basis === 'slots' ? await loadScheduledWorkingDays(tx.db, engagement, tx.today) : period?.days
  const next = (present.at(-1)?.position ?? 0) + 1
  const own = {engagementId: engagement.id, draftedBy: tx.actor.accountId, officialId}
  const rows = missing.map((each, at) => ({
    ...pickProcedureTexts(each),
    ...own,
    position: next + at,
    dueOn: days[at] ?? null,
    dueShare: days[at] && allDays ? calculateDueShare(days[at], allDays) : null,
  }))
  await auditProcedures.addAll(tx, rows, 'procedure-added', {unitId: engagement.unitId})
  return missing.length
}

/**
 * Appends the procedures that the work programme lacks, and records their source in the audit trail.
 * @throws Refusal conflict: the programme already has them all
 */
export async function appendProceduresFromSource(
  tx: Tx,
  engagement: EngagementTable,
  some: readonly CopiedProcedure[],
  verb: string,
  from: Record<string, string | number>,
): Promise<void> {
  const count = await appendProcedures(tx, engagement, some)
  if (count === 0) throw conflict('programme.problem.allThere')
  recordProgrammeEvent(tx, engagement, verb, {after: {...from, count}})
}

/**
 * Copies the work programme procedures of the previous related engagement. Each procedure's population (the set of
 * items to examine) is left empty, because it differs for every audit.
 * @throws Refusal not-found: there is no previous engagement
 */
export async function copyEarlierProgramme(tx: Tx, engagementId: string): Promise<void> {
  const engagement = await lockProgrammeEngagement(tx, engagementId)
  const earlier = orNotFound(await findEarlierProgramme(tx.db, engagement))
  const from = {title: earlier.title, fiscalYear: earlier.fiscalYear, number: earlier.number}
  const some = (await selectEngagementProcedures(tx.db, earlier.id)).map((each) => ({...each, population: null}))
  await appendProceduresFromSource(tx, engagement, some, 'copied', from)
}

// Changes which agencies an engagement audits, and when.

import {hasChangedFields, type Reader, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, invalid, orNotFound} from '#lib'
import {agenciesById, validateFurtherAgencies} from '../../agencies.ts'
import {listAllEngagementFindings, listEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import {findApprovedPlanItem} from '../../planning/plan/annual-audit-plan.store.ts'
import {listPlanItemAgencyIds} from '../../planning/plan/annual-audit-plan.ts'
import {lockOpenEngagement} from '../engagement/engagement.actions.ts'
import {engagementById, engagements} from '../engagement/engagement.store.ts'
import {engagementLineageId} from '../engagement/engagement.ts'
import {selectEngagementWorkingPapers} from '../engagement/engagement-file.store.ts'
import type {EngagementAgencyTable, EngagementTable} from '../engagement/tables.ts'
import {parseAgencyResults} from '../paper/agency-results.ts'
import {listResultLetters, withAddressees} from '../report/agency-letter.ts'
import {documentRequests} from '../request/document-request.store.ts'
import {engagementAgencies, listAuditedAgencies, listEngagementAgencies} from './engagement-agency.store.ts'
import {canChangeAgencies, type EngagementAgency, isAgencyAudited} from './engagement-agency.ts'
import {toVisitDates, type VisitRows} from './visit-dates.fields.ts'
import {divideScheduledDays} from './visit-dates.ts'

const lockAgencies = async (tx: Tx, id: string) =>
  Array.fromAsync(await listEngagementAgencies(tx.db, id), (row) => engagementAgencies.locked(tx, row.id, null))

const nextPosition = (rows: readonly EngagementAgencyTable[]) => (rows.at(-1)?.position ?? 0) + 1

/**
 * Makes the first audited agency the engagement's own. Until the notice is sent, that agency also moves into the first
 * row, because the first notice is archived under the engagement's ID.
 */
export async function alignFirstAgency(tx: Tx, id: string): Promise<void> {
  const engagement = await engagements.locked(tx, id, null)
  const rows = await lockAgencies(tx, id)
  const [first] = rows
  const audited = rows.find(isAgencyAudited)
  if (!first || !audited) throw conflict('engagementAgency.problem.last')
  const contentOf = ({agencyId, fromDay, toDay, withdrawnOn, withdrawnReason}: EngagementAgencyTable) => ({
    ...{agencyId, fromDay, toDay, withdrawnOn, withdrawnReason},
  })
  if (!engagement.notifiedOn && audited !== first) {
    await engagementAgencies.update(tx, first, contentOf(audited))
    await engagementAgencies.update(tx, audited, contentOf(first))
  }
  if (engagement.agencyId !== audited.agencyId)
    await engagements.change(tx, engagement, {agencyId: audited.agencyId}, 'corrected')
}

/** Adds agencies to those that are audited, or takes them back after a withdrawal. The engagement must be locked. */
export async function addAuditedAgencies(tx: Tx, {id, unitId}: EngagementTable, agencyIds: readonly string[]) {
  for (const agencyId of agencyIds) {
    const rows = await lockAgencies(tx, id)
    const row = rows.find((each) => each.agencyId === agencyId)
    const audited = {isAudited: 1, withdrawnOn: null, withdrawnReason: null}
    if (!row)
      await engagementAgencies.add(
        tx,
        {engagementId: id, agencyId, position: nextPosition(rows), ...audited},
        'agency-added',
        {unitId},
      )
    else if (!isAgencyAudited(row)) await engagementAgencies.change(tx, row, audited, 'agency-added', {unitId})
  }
  await alignFirstAgency(tx, id)
}

/** Removes agencies that have not been notified, as if they had never been part of the audit. */
export async function removeAuditedAgencies(tx: Tx, {id, unitId}: EngagementTable, agencyIds: readonly string[]) {
  const isRemoved = ({agencyId}: EngagementAgencyTable) => agencyIds.includes(agencyId)
  // Marking them first moves another agency into the first row, which must stay.
  for (const row of (await lockAgencies(tx, id)).filter(isRemoved))
    await engagementAgencies.update(tx, row, {withdrawnOn: tx.today})
  await alignFirstAgency(tx, id)
  for (const row of (await lockAgencies(tx, id)).filter(isRemoved))
    await engagementAgencies.remove(tx, row, 'agency-removed', {unitId})
}

/** Stores the dates of the visits that a form states. The engagement must be locked. */
export async function saveVisits(tx: Tx, {id, unitId}: Pick<EngagementTable, 'id' | 'unitId'>, visits: VisitRows) {
  for (const row of visits.length > 0 ? await lockAgencies(tx, id) : []) {
    const visit = visits.find(({key}) => key === row.agencyId)
    if (visit && hasChangedFields(row, toVisitDates(visit)))
      await engagementAgencies.change(tx, row, toVisitDates(visit), 'visit-changed', {unitId})
  }
}

export const toVisitRows = (agencies: readonly Pick<EngagementAgency, 'agencyId' | 'fromDay' | 'toDay'>[]): VisitRows =>
  agencies.map(({agencyId, fromDay, toDay}) => ({key: agencyId, visitFrom: fromDay, visitTo: toDay}))

/**
 * Lists the agencies that can leave an audit only by a withdrawal with a reason: the first, those of the plan, and those
 * with a notice, a result or a finding.
 */
export async function listFixedAgencyIds(db: Reader, engagement: EngagementTable): Promise<string[]> {
  const planned = await findApprovedPlanItem(db, engagementLineageId(engagement))
  const used = [
    ...(planned ? listPlanItemAgencyIds(planned.item) : []),
    ...(await listEngagementFindings(db, engagement.id)).map(({agencyId}) => agencyId),
    ...(await selectEngagementWorkingPapers(db, engagement.id))
      .flatMap(parseAgencyResults)
      .map(({agencyId}) => agencyId),
  ]
  return (await listAuditedAgencies(db, engagement.id))
    .filter(({id, agencyId, notifiedOn}) => id === engagement.id || notifiedOn || used.includes(agencyId))
    .map(({agencyId}) => agencyId)
}

type AgenciesInput = {agencyIds: readonly string[]; visits: VisitRows; divides: boolean}

/**
 * Sets the audited agencies and the dates of their visits. With `divides`, the scheduled days are divided among them
 * again.
 * @throws Refusal conflict: the draft report has been sent; invalid at `agencyIds`
 */
export async function changeAuditedAgencies(tx: Tx, id: string, {agencyIds, visits, divides}: AgenciesInput) {
  const engagement = await lockOpenEngagement(tx, id, 'lead', null)
  const before = (await listAuditedAgencies(tx.db, id)).map(({agencyId}) => agencyId)
  const fixed = await listFixedAgencyIds(tx.db, engagement)
  const isOpen = canChangeAgencies(engagement)
  const added = agencyIds.filter((each) => !before.includes(each))
  const removed = before.filter((each) => isOpen && !agencyIds.includes(each) && !fixed.includes(each))
  if (added.length > 0 && !isOpen) throw conflict('engagementAgency.problem.tooLate')
  const problems = await validateFurtherAgencies(tx.db, 'agencyIds', added, before.length - removed.length)
  if (problems.length > 0) throw invalid(problems)
  await addAuditedAgencies(tx, engagement, added)
  await removeAuditedAgencies(tx, engagement, removed)
  const agencies = await listAuditedAgencies(tx.db, id)
  const shares = divides ? await divideScheduledDays(tx.db, engagement, agencies.length, tx.today) : []
  await saveVisits(tx, engagement, divides ? toVisitRows(agencies.map((it, at) => ({...it, ...shares[at]}))) : visits)
}

/**
 * Takes an agency out of a round. Its notice stays, and the report says that it was not audited.
 * @throws Refusal conflict: the draft report has been sent, the agency has findings, or it is the last
 */
export const auditedAgencyWithdrawal = engagementAgencies.withdrawal({
  parent: (tx, id) => lockOpenEngagement(tx, id, 'lead', null),
  version: 'none',
  async apply(tx, row, {reason}: ReasonOnlyInput, {parent}) {
    const {id, unitId, title} = parent
    if (!canChangeAgencies(parent) || !isAgencyAudited(row)) throw conflict('engagementAgency.problem.tooLate')
    if ((await listEngagementFindings(tx.db, id)).some(({agencyId}) => agencyId === row.agencyId))
      throw conflict('engagementAgency.problem.findings')
    const agency = (await agenciesById(tx.db)).get(row.agencyId)?.name ?? ''
    // The title of an audit outside the plan may name a suspect.
    const alert = {
      key: 'engagementAgency.alert',
      values: {agency, title: parent.planId ? title : `${parent.number}/${parent.fiscalYear}`},
    }
    const changes = {withdrawnOn: tx.today, withdrawnReason: reason}
    await engagementAgencies.change(tx, row, changes, 'agency-withdrawn', {unitId, reason, alert})
    for (const request of await documentRequests
      .all(tx.db, tx.ability)
      .where('engagementId', '=', id)
      .where('agencyId', '=', row.agencyId)
      .execute())
      if (request.deliveredOn === null && request.withdrawnReason === null)
        await documentRequests.change(tx, request, {withdrawnReason: 'งดการเข้าตรวจสอบ'}, 'withdrawn', {reason})
    await alignFirstAgency(tx, id)
  },
})

/**
 * Keeps a row for each agency that has received findings or orders without being audited. Call it after a further letter
 * has been recorded or withdrawn.
 */
export async function syncConcernedAgencies(tx: Tx, engagementId: string): Promise<void> {
  const engagement = orNotFound(await engagementById(tx.db, engagementId))
  const issued = (await listAllEngagementFindings(tx.db, engagementId)).filter(({issuedOn}) => issuedOn)
  const concerned = new Set([
    ...(await withAddressees(tx.db, engagement, issued)).map(({addresseeId}) => addresseeId),
    ...(await listResultLetters(tx.db, engagement)).flatMap(({entry, agencyId}) => (entry ? agencyId : [])),
  ])
  const rows = await lockAgencies(tx, engagementId)
  const event = {unitId: engagement.unitId}
  for (const row of rows)
    if (!concerned.delete(row.agencyId) && !row.isAudited)
      await engagementAgencies.remove(tx, row, 'agency-removed', event)
  for (const [at, agencyId] of [...concerned].entries())
    await engagementAgencies.add(
      tx,
      {engagementId, agencyId, position: nextPosition(rows) + at, isAudited: 0},
      'agency-added',
      event,
    )
}

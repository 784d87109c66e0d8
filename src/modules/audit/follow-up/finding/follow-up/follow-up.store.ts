import {sql} from 'kysely'
import {type Ability, type Reader, readInBatches, visible, withEvents} from '#core'
import {pluckIds} from '#lib'
import {filesOfRecords} from '#services/files'
import {agencyColumns, withAgencyName} from '../../../agency.store.ts'
import type {EngagementTable} from '../../../fieldwork/engagement/tables.ts'
import {isResponseConfirmed, responseFilesSubject} from '../answer/answer.ts'
import {buildFindingDebtColumns} from '../finding.store.ts'
import type {FindingResponseTable, FindingTable, FollowUpKind, FollowUpTable} from '../tables.ts'
import {progressReportFilesSubject} from './follow-up.ts'

export const followUps = withEvents('followUp', {
  subject: 'Finding',
  of: 'findingId',
  event: 'audit.finding',
  own: ['recordedAt', 'recordedByName'],
  // Left out of the audit trail, because the event already records the type, reason, actor and previous values. A
  // withdrawn step is identified by its date and text.
  unlogged: ['kind', 'words', 'accountId', 'officialId', 'withdrawsId', 'wasDueOn', 'wasAnswerDueOn'],
})

export const findingResponses = withEvents('findingResponse', {
  subject: 'Finding',
  of: 'findingId',
  event: 'audit.finding',
  own: ['recordedAt', 'version'],
  unlogged: ['givenBy', 'returnedWords'],
})

export type FollowUpFindingRow = FindingTable & {
  agencyName: string
  agencyClosedOn: string | null
  engagementTitle: string | null
  engagementState: EngagementTable['state'] | null
  reportSubmittedOn: string | null
  recovered: number | null
  reason: string | null
  /** The due date for the agency's response to the finding's current version. */
  responseDueOn: string | null
}

const selectPermittedFindings = (db: Reader, ability: Ability, action: 'inspect' | 'answer') =>
  db
    .selectFrom('finding')
    .innerJoin('unit as agency', 'agency.id', 'finding.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .leftJoin('engagement', 'engagement.id', 'finding.engagementId')
    .selectAll('finding')
    .select(agencyColumns)
    .select(buildFindingDebtColumns())
    .select([
      'engagement.title as engagementTitle',
      'engagement.state as engagementState',
      'engagement.reportSubmittedOn as reportSubmittedOn',
    ])
    .select(({fn}) => fn.coalesce('finding.answerDueOn', 'engagement.responseDueOn').as('responseDueOn'))
    .where(visible(ability, action, 'Finding', 'finding'))

/**
 * Loads a finding if the user may perform `action` on it: 'inspect' for the audit unit and the governor, 'answer' for
 * the agency. Otherwise returns undefined.
 */
export async function findPermittedFinding(
  db: Reader,
  ability: Ability,
  action: 'inspect' | 'answer',
  id: string,
): Promise<FollowUpFindingRow | undefined> {
  const row = await selectPermittedFindings(db, ability, action).where('finding.id', '=', id).executeTakeFirst()
  return row && withAgencyName(row)
}

export async function listPermittedFindings(
  db: Reader,
  ability: Ability,
  action: 'inspect' | 'answer',
  ids: readonly string[],
): Promise<FollowUpFindingRow[]> {
  const query = selectPermittedFindings(db, ability, action)
  return (await readInBatches(ids, (some) => query.where('finding.id', 'in', some))).map(withAgencyName)
}

/** The condition on `followUp` that leaves out steps which were withdrawn as mistakes. */
export const followUpNotWithdrawnCondition = sql<boolean>`not exists (select 1 from follow_up later
  where later.finding_id = follow_up.finding_id and later.withdraws_id = follow_up.id)`

/** The history of a finding, the oldest step first. */
export const listFindingFollowUps = (db: Reader, findingId: string): Promise<FollowUpTable[]> =>
  db
    .selectFrom('followUp')
    .selectAll()
    .where(followUpNotWithdrawnCondition)
    .where('findingId', '=', findingId)
    .orderBy('id')
    .execute()

export const listEffectiveFollowUps = async (db: Reader, id: string) =>
  omitWithdrawnFollowUpSteps(await listFindingFollowUps(db, id))

/**
 * Removes withdrawal entries from a list of follow-up steps. A 'progress-withdrawn' entry also removes the last
 * progress report before it.
 */
export function omitWithdrawnFollowUpSteps<Step extends Pick<FollowUpTable, 'kind'>>(all: readonly Step[]): Step[] {
  const steps: Step[] = []
  for (const step of all)
    if (step.kind === 'progress-withdrawn') steps.splice(steps.map(({kind}) => kind).lastIndexOf('progress'), 1)
    else if (step.kind !== 'step-withdrawn') steps.push(step)
  return steps
}

/** Whether the agency has sent files with its answers or progress reports since the finding was last reopened. */
export async function hasAgencyEvidence(db: Reader, findingId: string): Promise<boolean> {
  const rows = await listFindingFollowUps(db, findingId)
  const since = rows.findLastIndex(({kind}) => kind === 'reopened')
  const progressReports = rows.slice(since + 1).filter(({kind}) => kind === 'progress')
  const files = await filesOfRecords(db, progressReportFilesSubject, pluckIds(progressReports))
  if (files.length > 0 || since >= 0) return files.length > 0
  const responseIds = (await listFindingResponses(db, findingId)).filter(isResponseConfirmed).map(({id}) => id)
  return (await filesOfRecords(db, responseFilesSubject, responseIds)).length > 0
}

/** The agency's responses, the oldest first. */
export const listFindingResponses = (db: Reader, findingId: string): Promise<FindingResponseTable[]> =>
  db.selectFrom('findingResponse').selectAll().where('findingId', '=', findingId).orderBy('id').execute()

/**
 * Builds a subquery for the ids of follow-up steps on findings for which the user has the permission `action`. `kinds`
 * limits the types of step, unless it is null.
 */
export const selectPermittedFollowUpIds = (
  db: Reader,
  ability: Ability,
  action: 'inspect' | 'read',
  kinds: readonly FollowUpKind[] | null,
) => {
  const query = db
    .selectFrom('followUp')
    .innerJoin('finding', 'finding.id', 'followUp.findingId')
    .select('followUp.id')
    .where(visible(ability, action, 'Finding', 'finding'))
  return kinds === null ? query : query.where('followUp.kind', 'in', kinds)
}

/** Builds a subquery for the ids of the findings that the user may respond to for an agency. */
export const selectFindingIdsUserMayRespondTo = (db: Reader, ability: Ability) =>
  db
    .selectFrom('finding')
    .select('finding.id')
    .where(visible(ability, 'answer', 'Finding', 'finding'))

// Finds and destroys engagements that have ended, including all follow-up, and that nothing else needs. A destroyed
// engagement keeps its number, type, agency, dates and plan item, so that plans still count as carried out and areas as
// audited.

import {sql} from 'kysely'
import {type Ability, inBatches, lockRow, type Reader, type Tx, translator} from '#core'
import {pluckIds} from '#lib'
import {deleteResultsOfRecords} from '#modules/compliance'
import {reconcileRecordGrants} from '#services/accounts'
import {
  type DisposableRecordSearchContent,
  type DisposableRecordType,
  type DisposalCandidateRecord,
  extractRowTexts,
  wipeDataAttachedToRecords,
} from '#services/disposal'
import type {Day} from '#thai'
import {listEngagementAgencies} from '../fieldwork/agency/engagement-agency.store.ts'
import {engagementRuleSubject} from '../fieldwork/engagement/engagement.rule-subject.ts'
import {engagements} from '../fieldwork/engagement/engagement.store.ts'
import {isConsulting} from '../fieldwork/engagement/engagement.ts'
import type {EngagementTable} from '../fieldwork/engagement/tables.ts'
import {coolingOffWindow} from '../fieldwork/team/impairment.ts'
import {openFindingStates} from '../follow-up/finding/follow-up/follow-up.ts'
import {findingRuleSubject} from '../follow-up/finding/rule-subject/rule-subject.ts'
import {wipeFollowUpLetters} from '../follow-up/round/letter-disposal.store.ts'
import {loadAuditorNames} from '../planning/auditor/auditor.store.ts'
import {
  collectEngagementRowIds,
  deleteEngagementDependents,
  engagementDependentTables,
  listRemovedPapersAndLedgers,
  loadEngagementTextRows,
} from './dependent-rows.store.ts'

const undestroyedEngagements = (db: Reader, ability: Ability) =>
  engagements.all(db, ability).where('destroyedOn', 'is', null)

const formatReference = ({number, fiscalYear}: EngagementTable): string => `${number}/${fiscalYear}`

const findingBelongsToEngagement = sql`finding.engagement_id = engagement.id`
const fromEngagementTortCases = sql`from finding join tort_case on tort_case.finding_id = finding.id where ${findingBelongsToEngagement}`

const hasOpenFinding = sql<boolean>`exists (select 1 from finding where ${findingBelongsToEngagement} and state in (${sql.join([...openFindingStates])}))`
const hasOpenTort = sql<boolean>`exists (select 1 ${fromEngagementTortCases} and tort_case.closed_on is null)`

const awaitsCommittee = sql<boolean>`exists (select 1 from finding join agenda_offer on agenda_offer.subject = 'Finding'
  and agenda_offer.subject_id = finding.id where ${findingBelongsToEngagement} and agenda_offer.state = 'waiting')`

const isBeingAssessed = sql<boolean>`exists (select 1 from sampled_engagement as sampled
  join quality_assessment on quality_assessment.id = sampled.assessment_id
  where sampled.engagement_id = engagement.id and sampled.dropped = 0 and quality_assessment.completed_on is null)`

/**
 * A subquery for the engagements that cannot be destroyed yet, because a file that the audited agency sent for them is
 * used as evidence in another engagement's working paper.
 */
const engagementsSharingEvidence = sql<string>`(select coalesce(finding.engagement_id, document_request.engagement_id, '') from evidence
  join file on file.id = evidence.file_id
  left join document_request on document_request.id = file.subject_id
  left join finding_response on finding_response.id = file.subject_id
  left join follow_up on follow_up.id = file.subject_id
  left join finding on finding.id = coalesce(finding_response.finding_id, follow_up.finding_id)
  where evidence.origin is not null
  and evidence.engagement_id <> coalesce(finding.engagement_id, document_request.engagement_id, ''))`

const lastActivityDates = [
  sql<Day | null>`(select max(finding.closed_on) from finding where ${findingBelongsToEngagement})`.as('findingsOn'),
  sql<Day | null>`(select max(on_day) from finding join follow_up on follow_up.finding_id = finding.id
    where ${findingBelongsToEngagement})`.as('followedOn'),
  sql<Day | null>`(select max(finding_receipt.received_on) from finding
    join finding_receipt on finding_receipt.finding_id = finding.id where ${findingBelongsToEngagement})`.as(
    'repaidOn',
  ),
  sql<Day | null>`(select max(tort_case.closed_on) ${fromEngagementTortCases})`.as('tortsOn'),
  sql<Day | null>`(select max(sent_on) from distribution where engagement_id = engagement.id)`.as('sentOn'),
] as const

async function endedEngagements(
  db: Reader,
  ability: Ability,
  until: Day,
  id?: string,
): Promise<DisposalCandidateRecord[]> {
  const rows = await undestroyedEngagements(db, ability)
    .select(lastActivityDates)
    .where('state', 'in', ['closed', 'cancelled'])
    .where((where) => where('closedOn', '<=', until).or('cancelledOn', '<=', until))
    .where(({not, or}) => not(or([hasOpenFinding, hasOpenTort, awaitsCommittee, isBeingAssessed])))
    .where('id', 'not in', engagementsSharingEvidence)
    .$if(id !== undefined, (query) => query.where('id', '=', id ?? ''))
    .orderBy('id')
    .execute()
  const underWay = await db
    .selectFrom('engagement')
    .select(['unitId', 'startedOn'])
    .where('state', 'not in', ['closed', 'cancelled'])
    .where('startedOn', 'is not', null)
    .execute()
  /**
   * Whether a consulting engagement must be kept for independence checks. An auditor who recently advised an agency may
   * not be independent in auditing it, so the record is kept while any audit that began soon after it is still in
   * progress.
   */
  const bearsOnIndependence = (row: EngagementTable, endedOn: Day) =>
    isConsulting(row) &&
    underWay.some((other) => other.unitId === row.unitId && coolingOffWindow(other, null, until).since <= endedOn)
  return rows
    .flatMap((row) => {
      const days = [
        row.closedOn,
        row.cancelledOn,
        row.findingsOn,
        row.followedOn,
        row.repaidOn,
        row.tortsOn,
        row.sentOn,
      ]
      const endedOn = days.reduce<Day>((last, day) => (day !== null && day > last ? day : last), '')
      return endedOn > until || bearsOnIndependence(row, endedOn)
        ? []
        : {id: row.id, reference: formatReference(row), endedOn}
    })
    .sort((a, b) => a.endedOn.localeCompare(b.endedOn))
}

const placeholder = translator('th')('disposal.placeholder')

const clearedColumns = {
  title: placeholder,
  specialReason: null,
  specialLetter: null,
  scope: null,
  criteria: null,
  risks: null,
  conclusion: null,
  askedBy: null,
  answer: null,
  noticeLetter: null,
  cancelReason: null,
  atReport: null,
}

/**
 * Collects the engagement's texts and its auditors' names. The names of users who merely entered the data are left out.
 */
async function loadEngagementContent(db: Reader, id: string): Promise<DisposableRecordSearchContent> {
  const rows = await loadEngagementTextRows(db, await collectEngagementRowIds(db, id))
  const texts = rows.flatMap(extractRowTexts)
  const officials = new Set(rows.map((row) => String(row.officialId ?? row.auditorId ?? '')))
  return {id, ids: [id], words: [...new Set(texts), ...(await loadAuditorNames(db, [...officials])).values()]}
}

async function destroy(tx: Tx, id: string): Promise<void> {
  const {db, today} = tx
  const row = await engagements.locked(tx, id, null)
  const [ended] = await endedEngagements(db, tx.ability, today, id)
  if (!ended) throw new Error(`engagement ${id} has not ended`)
  const ids = await collectEngagementRowIds(db, id)
  // The rows of the agencies stay, but the letters that are archived under their IDs do not.
  const records: Record<string, string[]> = {
    Engagement: [id],
    EngagementAgency: pluckIds(await listEngagementAgencies(db, id)).filter((each) => each !== id),
  }
  for (const {table, subjects = []} of engagementDependentTables)
    for (const name of subjects) records[name] = ids.get(table) ?? []
  for (const {subject, subjectId} of await listRemovedPapersAndLedgers(db, row))
    records[subject] = [...new Set([...(records[subject] ?? []), subjectId])]

  const peer = {role: 'peer-reviewer', scopeKind: 'engagement', scopeId: id} as const
  await reconcileRecordGrants(tx, peer, [], {unitId: row.unitId, reason: placeholder})
  // The order matters: evidence references the files, so it is deleted first. Sign-offs and follow-ups can be deleted
  // only after the audit trail records the wipe.
  await db.deleteFrom('evidence').where('engagementId', '=', id).execute()
  await wipeDataAttachedToRecords(tx, records)
  await wipeFollowUpLetters(tx, id)
  await deleteEngagementDependents(db, ids)
  await inBatches([...ids.values()].flat(), (some) => db.deleteFrom('searchEntry').where('id', 'in', some).execute())
  await deleteResultsOfRecords(tx, engagementRuleSubject.subject.name, [id])
  await deleteResultsOfRecords(tx, findingRuleSubject.subject.name, ids.get('finding') ?? [])
  await db.updateTable('engagementAgency').set({withdrawnReason: null}).where('engagementId', '=', id).execute()
  await engagements.update(tx, row, {...clearedColumns, endedOn: ended.endedOn, destroyedOn: today})
}

export const disposableEngagements: DisposableRecordType = {
  subject: 'Engagement',
  ended: endedEngagements,
  numbered: async (db, ability, reference) =>
    (await undestroyedEngagements(db, ability).execute()).find((row) => formatReference(row) === reference)?.id,
  async contents({db}, ids) {
    const contents = []
    for (const id of ids) contents.push(await loadEngagementContent(db, id))
    return contents
  },
  async lock(tx, id) {
    await engagements.locked(tx, id, null)
    // Lock the findings too, because recording a step of a tort case locks only the finding, not the engagement.
    await lockRow(tx.db, tx.db.selectFrom('finding').select('id').where('engagementId', '=', id)).execute()
  },
  destroy,
}

// Finds the findings whose item in the list may differ from what it was at an earlier time.
import {encodeTime} from 'ulid'
import {type Ability, can, type Reader, readInBatches, type SqlCondition} from '#core'
import {pluckIds, readJson} from '#lib'
import {listChangedRecords} from '#services/api'
import {addDays, bangkokDay, type Day} from '#thai'
import {listAuditableAgencies} from '../../../agencies.ts'
import {listTortSummaries, tortCases} from '../../tort/tort.store.ts'
import {responseDraftEventTypes} from '../answer/answer.drafts.store.ts'
import {openFindingStates} from '../follow-up/follow-up.ts'
import {findingDueSoonDays} from './board.ts'

/** Who reads the list. `permitted` selects the findings in that reader's reach. */
export type FindingsReader = {ability: Ability; today: Day; isAgency: boolean; permitted: SqlCondition}

type ChangedRecord = Awaited<ReturnType<typeof listChangedRecords>>[number]

const issueWithdrawn = 'audit.finding.issue-withdrawn'

/** Matches the auditors' work on a finding of which the agency learns nothing. */
const unitsOwnEventPattern = /^audit\.finding\.(edition-|categorised|serious-)/

/** Matches the settings on which an item depends: the colour of its severity, and the time limits of its tort case. */
const itemSettingPattern = /^audit\.(severities$|tort\.)/

const pickIds = (events: readonly ChangedRecord[], subject: string): string[] => [
  ...new Set(events.flatMap((event) => (event.subject === subject ? event.id : []))),
]

/**
 * Lists the ids of the issued findings that have changed, and of those that have left the reader's reach. The days that
 * an item counts in words change daily, and do not count as a change.
 */
export async function listChangedFindingIds(db: Reader, reader: FindingsReader, since: string): Promise<string[]> {
  const {isAgency, permitted} = reader
  const events = await listChangedRecords(db, ['Finding', 'TortCase', 'Engagement', 'Unit', 'Setting'], since)
  const issued = db.selectFrom('finding').select('id').where(permitted).where('issuedOn', 'is not', null)
  const among = async (column: 'id' | 'engagementId' | 'agencyId', values: string[]) =>
    pluckIds(await readInBatches(values, (some) => issued.where(column, 'in', some)))
  const ofFindings = events.filter(
    ({type}) =>
      type.startsWith('audit.finding.') &&
      !responseDraftEventTypes.includes(type) &&
      !(isAgency && unitsOwnEventPattern.test(type)),
  )
  const corrections = events.filter(({type}) => type === 'audit.engagement.corrected')
  const units = new Set(pickIds(events, 'Unit'))
  const agencies = (await listAuditableAgencies(db)).filter(({id, officeId}) => units.has(id) || units.has(officeId))
  const isSettingChanged = !isAgency && pickIds(events, 'Setting').some((key) => itemSettingPattern.test(key))
  return [
    ...(isSettingChanged ? pluckIds(await issued.execute()) : []),
    ...(await among('id', pickIds(ofFindings, 'Finding'))),
    ...(await among('id', await listTortFindingIds(db, reader, pickIds(events, 'TortCase')))),
    ...(await among('engagementId', pickIds(corrections, 'Engagement'))),
    ...(await among('agencyId', pluckIds(agencies))),
    ...(await listIdsWithPassedDeadline(db, reader, bangkokDay(since))),
    ...(isAgency
      ? await listIdsTakenFromAgency(db, reader.ability, since)
      : listIdsGoneFromUnit(reader.ability, events)),
  ]
}

/** Lists the findings of these tort cases. An agency reads no case, but its balance includes the payments. */
async function listTortFindingIds(db: Reader, {ability, isAgency}: FindingsReader, caseIds: string[]) {
  const payments = db.selectFrom('tortStep').select('caseId').where('kind', '=', 'payment')
  const cases = isAgency
    ? db.selectFrom('tortCase').selectAll().where('id', 'in', payments)
    : tortCases.all(db, ability)
  const rows = await readInBatches(caseIds, (some) => cases.where('tortCase.id', 'in', some))
  return rows.map(({findingId}) => findingId)
}

/** Lists the findings that have become due soon or late since a day, which happens without an event. */
async function listIdsWithPassedDeadline(db: Reader, {ability, today, permitted}: FindingsReader, sinceDay: Day) {
  if (sinceDay >= today) return []
  const soon = (day: Day) => addDays(day, findingDueSoonDays)
  const rows = await db
    .selectFrom('finding')
    .select('id')
    .where(permitted)
    .where((where) =>
      where.or([
        where('replyDueOn', '>=', sinceDay).and('replyDueOn', '<', today),
        where('state', 'in', openFindingStates).and(
          where.or([
            where('dueOn', '>=', sinceDay).and('dueOn', '<', today),
            where('dueOn', '>', soon(sinceDay)).and('dueOn', '<=', soon(today)),
          ]),
        ),
      ]),
    )
    .execute()
  const torts = await listTortSummaries(db, ability, 'open', today)
  return pluckIds([...rows, ...torts.filter(({due}) => due && due.on >= sinceDay && due.on < today)])
}

/** Lists the findings of the reader's audit units that have become drafts again or were destroyed. */
const listIdsGoneFromUnit = (ability: Ability, events: readonly ChangedRecord[]): string[] =>
  pickIds(
    events.filter(
      ({type, unitId}) =>
        [issueWithdrawn, 'trail.record.destroyed'].includes(type) && can(ability, 'inspect', 'Finding', {unitId}),
    ),
    'Finding',
  )

/** Lists the findings that had been issued to the reader's agencies, and have become drafts or gone to another agency. */
async function listIdsTakenFromAgency(db: Reader, ability: Ability, since: string): Promise<string[]> {
  const events = await db
    .selectFrom('event')
    .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .innerJoin('finding', 'finding.id', 'event.subjectId')
    .select(['finding.id', 'finding.agencyId', 'event.type', 'eventPayload.body'])
    .where('event.id', '>=', encodeTime(Date.parse(since)))
    .where('event.type', 'in', [issueWithdrawn, 'audit.finding.corrected', 'audit.finding.changed'])
    .orderBy('event.id', 'desc')
    .execute()
  // The events are read backwards, to learn which agency each finding had before each event. Only a draft is 'changed'.
  const earlierAgencies = new Map<string, string>()
  return events.flatMap(({id, agencyId: current, type, body}) => {
    const agencyId =
      readJson<{before?: {agencyId?: string}}>(body).before?.agencyId ?? earlierAgencies.get(id) ?? current
    earlierAgencies.set(id, agencyId)
    return type !== 'audit.finding.changed' && can(ability, 'answer', 'Finding', {agencyId, issuedOn: since}) ? id : []
  })
}

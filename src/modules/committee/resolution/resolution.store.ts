import {sql} from 'kysely'
import {
  type Ability,
  canSome,
  entity,
  type Reader,
  type RecordBatchSelector,
  readBatch,
  readInBatches,
  visible,
  type Writer,
  withEvents,
} from '#core'
import {resolutionDraftEvents} from '../drafts.store.ts'
import type {ResolutionTable, ResolutionTaskTable} from '../tables.ts'
import {resolutionPath, resolutionSubject} from './resolution.ts'
import type {BallotTable} from './tables.ts'

const event = 'committee.resolution'

/** Builds the SQL condition that selects the resolutions whose tasks, and the answers to them, the user may read. */
export const tasksReadableCondition = (ability: Ability) =>
  sql<boolean>`(${visible(ability, 'read', resolutionSubject, 'resolution')} and ${visible(ability, 'follow', resolutionSubject, 'resolution')})`

export const resolutions = entity('resolution', {
  subject: resolutionSubject,
  event,
  name: resolutionNames,
  page: {
    label: 'resolution.one',
    messages: 'resolution',
    table: 'resolution',
    href: resolutionPath,
    draftEvents: resolutionDraftEvents,
    // The history and attachments contain the answers to tasks, so reading them requires the `follow` permission.
    readable: (db, ability) =>
      canSome(ability, 'read', resolutionSubject)
        ? db.selectFrom('resolution').select('id').where(tasksReadableCondition(ability))
        : null,
  },
  own: ['recordedAt', 'recordedByName'],
  as: {text: 'what'},
  unlogged: [
    // These columns are not logged in the audit trail, because a resolution never moves to another agenda item and
    // always has the date of its meeting.
    'itemId',
    'meetingId',
    'committeeId',
    'resolvedOn',
    // These counts are left out of the audit trail, because they are calculated from the meeting's attendance and
    // recusals.
    'members',
    'entitled',
    'present',
    'conflicted',
    'challengedPresent',
    'keepVotesFor',
    'unchallenged',
  ],
})

/**
 * Writes the votes of individual committee members. Only a dissenting vote is logged in the audit trail, with the
 * member's name and reason as they appear in the minutes.
 */
export const ballots = withEvents('ballot', {
  subject: resolutionSubject,
  of: 'resolutionId',
  event,
  own: [],
  unlogged: 'all',
})

export const resolutionTasks = withEvents('resolutionTask', {
  subject: resolutionSubject,
  of: 'resolutionId',
  event,
  as: {who: 'name', doneOn: 'day', ownerUnitId: 'agencyId', ownerOfficialId: 'officialId'},
  // `answeredOn` and `answeredByName` are not logged as changes, because the audit trail event already records its user
  // and time.
  unlogged: ['committeeId', 'itemId', 'answeredOn', 'answeredByName'],
})

export const listMeetingResolutions = (db: Reader, ability: Ability, meetingId: string): Promise<ResolutionTable[]> =>
  resolutions.all(db, ability).where('meetingId', '=', meetingId).execute()

export const findAgendaItemResolution = (
  db: Reader,
  ability: Ability,
  itemId: string,
): Promise<ResolutionTable | undefined> => resolutions.all(db, ability).where('itemId', '=', itemId).executeTakeFirst()

export const listResolutionBallots = (db: Reader, resolutionId: string): Promise<BallotTable[]> =>
  db.selectFrom('ballot').selectAll().where('resolutionId', '=', resolutionId).orderBy('id').execute()

export const listResolutionTasks = (db: Reader, resolutionId: string): Promise<ResolutionTaskTable[]> =>
  db.selectFrom('resolutionTask').selectAll().where('resolutionId', '=', resolutionId).orderBy('id').execute()

export const insertBallots = (db: Writer, rows: BallotTable[]) => db.insertInto('ballot').values(rows).execute()

async function resolutionNames(db: Reader, ids: string[]): Promise<Map<string, string>> {
  const rows = await db
    .selectFrom('resolution')
    .innerJoin('agendaItem', 'agendaItem.id', 'resolution.itemId')
    .select(['resolution.id', 'agendaItem.title'])
    .where('resolution.id', 'in', ids)
    .execute()
  return new Map(rows.map(({id, title}) => [id, title]))
}

/**
 * Loads a batch of resolutions for the compliance rules, with the item's title and the meeting details that determine
 * the quorum.
 */
export function loadResolutionsForComplianceCheck(db: Reader, which: RecordBatchSelector) {
  const query = db
    .selectFrom('resolution')
    .innerJoin('agendaItem', 'agendaItem.id', 'resolution.itemId')
    .innerJoin('meeting', 'meeting.id', 'resolution.meetingId')
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .leftJoin('meeting as failed', 'failed.id', 'meeting.recallOf')
    .selectAll('resolution')
    .select(['agendaItem.title', 'meeting.heldOn', 'meeting.recallStated', 'meeting.number', 'meeting.year'])
    .select(['committee.kind as committeeKind', 'failed.heldOn as failedOn'])
  return readBatch(query, 'resolution.id', which)
}

/** Counts, for each resolution, the outvoted members who gave a reason, and those who are stated to have given none. */
export async function countDissents(db: Reader, resolutionIds: string[]) {
  const rows = await readInBatches(resolutionIds, (batch) =>
    db
      .selectFrom('ballot')
      .innerJoin('resolution', 'resolution.id', 'ballot.resolutionId')
      .select(({fn}) => [
        'resolutionId',
        fn.count('reason').as('withReason'),
        fn.count('withoutReason').as('withoutReason'),
      ])
      .where('resolutionId', 'in', batch)
      .where(({or, and}) => or([and({carried: 1, choice: 'against'}), and({carried: 0, choice: 'for'})]))
      .groupBy('resolutionId'),
  )
  return new Map(
    rows.map((row) => [
      row.resolutionId,
      {withReason: Number(row.withReason), withoutReason: Number(row.withoutReason)},
    ]),
  )
}

/**
 * Finds a resolution together with the status of its meeting and of the minutes, which determine whether the resolution
 * can still be corrected.
 */
export const findResolutionWithMeetingStatus = (db: Reader, id: string) =>
  db
    .selectFrom('resolution')
    .innerJoin('meeting', 'meeting.id', 'resolution.meetingId')
    .leftJoin('minutes', 'minutes.meetingId', 'meeting.id')
    .select(['resolution.id', 'resolution.unitId', 'resolution.itemId', 'resolution.meetingId', 'resolution.way'])
    .select(['meeting.state as meetingState', 'minutes.state as minutesState'])
    .where('resolution.id', '=', id)
    .executeTakeFirst()

export async function loadResolutionDates(db: Reader, ids: string[]) {
  const rows = await db.selectFrom('resolution').select(['id', 'resolvedOn']).where('id', 'in', ids).execute()
  const tasks = db
    .selectFrom('resolutionTask')
    .select(['id', 'resolutionId', 'doneOn', 'dueOn'])
    .where('resolutionId', 'in', ids)
  const letters = db
    .selectFrom('resolutionLetter')
    .select(['id', 'resolutionId', 'sentOn'])
    .where('resolutionId', 'in', ids)
  const tasksOf = Map.groupBy(await tasks.execute(), ({resolutionId}) => resolutionId)
  const lettersOf = Map.groupBy(await letters.execute(), ({resolutionId}) => resolutionId)
  return rows.map((row) => ({...row, tasks: tasksOf.get(row.id) ?? [], letters: lettersOf.get(row.id) ?? []}))
}

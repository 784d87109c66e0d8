import {sql} from 'kysely'
import {inBatches, type Reader, type RecordedEvent, readInBatches, type Writer} from '#core'
import {pluckIds} from '#lib'
import {leaveEventSubjects, leftServiceStatus, listOfficialsWithLeaveChanges} from '#modules/personnel'
import {salaryRoundDates} from '../round/round.ts'
import type {SalaryRoundTable} from '../tables.ts'

export const listRoundsWithOrders = (db: Reader) =>
  db
    .selectFrom('salaryRound')
    .selectAll()
    .where('orderedOn', 'is not', null)
    .orderBy('effectiveOn')
    .orderBy('id')
    .execute()

export const listOrdersOfAllRounds = (db: Reader) =>
  db.selectFrom('personnelOrder').selectAll().where('salaryRoundId', 'is not', null).orderBy('id').execute()

/**
 * Selects the lines that the last recheck flagged for amendment. The Today page uses these flags, because recalculating
 * everyone takes seconds.
 */
export const selectLinesToAmend = (db: Reader) =>
  db.selectFrom('salaryLine').where('toAmend', '=', 1).where('state', 'in', ['ordered', 'open'])

/**
 * Selects the salary increase results whose source data, such as leave or appraisal scores, changed after the order was
 * issued. This includes results that the change does not affect.
 */
export const selectOutdatedSalaryLines = (db: Reader) =>
  db.selectFrom('salaryLine').where('toAmend', 'in', [0, 1]).where('state', 'in', ['ordered', 'open'])

/**
 * Lists the officials whose old salary rounds are rechecked tonight: those whose ID ends in `idSuffix`, and those with
 * an increase to amend, because an amendment changes the salary from which later rounds start.
 */
export async function listOfficialsForNightlyRecheck(db: Reader, idSuffix: string): Promise<string[]> {
  const inTurn = db.selectFrom('official').select('id').where('id', 'like', `%${idSuffix}`)
  return pluckIds(await inTurn.union(selectLinesToAmend(db).select('officialId as id')).execute())
}

export const setSalaryLineAmendmentFlags = (db: Writer, ids: string[], toAmend: 0 | 1 | null) =>
  inBatches(ids, (batch) => db.updateTable('salaryLine').set({toAmend}).where('id', 'in', batch).execute())

/** Selects a round's lines of these officials, or of everybody if `officialIds` is null. */
const selectLinesOfOfficials = (db: Reader, roundId: string, officialIds: string[] | null) =>
  db
    .selectFrom('salaryLine')
    .where('roundId', '=', roundId)
    .$if(officialIds !== null, (query) => query.where('officialId', 'in', ['', ...(officialIds ?? [])]))

/**
 * Lists the officials who may be missing from a salary round: they belong to its staff category but have no row in the
 * round. A personnel file without dated history that was created after the round is skipped. Such a file comes from a
 * late import, and its salary usually includes the increase already.
 */
export async function listOfficialsMissingFromRound(db: Reader, round: SalaryRoundTable, officialIds: string[] | null) {
  const {from} = salaryRoundDates(round)
  const dated = (table: 'officialStatus' | 'officialPosting') =>
    db
      .selectFrom(table as 'officialStatus')
      .select('officialId')
      .where('supersededAt', 'is', null)
      .$if(officialIds !== null, (query) => query.where('officialId', 'in', ['', ...(officialIds ?? [])]))
  const rows = await db
    .selectFrom('official')
    .select('id')
    .where('personnelType', '=', round.staffKind)
    .$if(officialIds !== null, (query) => query.where('id', 'in', ['', ...(officialIds ?? [])]))
    .where('id', 'not in', selectLinesOfOfficials(db, round.id, officialIds).select('officialId'))
    // Officials who had left before the round's period, and whose status has not changed since, cannot belong to it.
    .where(({eb, exists}) =>
      eb('status', '<>', leftServiceStatus).or(
        exists(
          dated('officialStatus')
            .where('officialId', '=', sql.ref<string>('official.id'))
            .where((later) => later('validFrom', '>=', from).or('pending', '=', 1)),
        ),
      ),
    )
    .where((where) =>
      where.or([
        where('id', '<', round.id),
        where('enteredOn', '>=', from),
        where('id', 'in', dated('officialPosting').where('validFrom', '>=', from)),
        where('id', 'in', dated('officialStatus').where('isElsewhere', '=', 1)),
      ]),
    )
    .execute()
  return pluckIds(rows)
}

/**
 * Lists the officials' rows in a salary round that are not yet covered by any order or amendment, although the round's
 * orders have been issued.
 */
export function listSalaryLinesWithoutOrder(db: Reader, roundId: string, officialIds: string[] | null) {
  const ofRound = selectLinesOfOfficials(db, roundId, officialIds)
  return ofRound
    .select(['id', 'officialId'])
    .where('state', '=', 'open')
    .where('verdict', 'not in', ['elsewhere', 'left'])
    .where('officialId', 'not in', ofRound.select('officialId').where('edition', '>', 1))
    .execute()
}

/**
 * The record types whose events trigger a recheck of salary results. Changes to positions, units and rules are found by
 * the nightly recheck.
 */
export const subjectsTriggeringSalaryRecheck = [
  ...leaveEventSubjects,
  'OfficialEntry',
  'Appraisal',
  'AppraisalRound',
  'SalaryTable',
]

/**
 * For these record types, only events that match the pattern can affect an official's salary increase. For other types,
 * any event can. The event for applying an order is left out, because the changes that it makes to personnel files
 * raise their own events.
 */
const relevantTypes: Record<string, RegExp> = {
  Order: /\.(discarded|rejected|cancelled)$/,
  Appraisal: /\.telling-taken-back$/,
  AppraisalRound: /\.(results-told|scores-recorded|scores-corrected)$/,
  OfficialLeave: /(?<!\.asked)$/,
}

export const mayEventAffectSalaryResults = ({subject, type}: RecordedEvent): boolean =>
  relevantTypes[subject]?.test(type) ?? true

/** Whether an event is about leave that did not count before, so that only its present dates matter. */
const isNewLeave = ({type}: RecordedEvent) => ['personnel.leave.recorded', 'personnel.leave.approved'].includes(type)

/** Leaves out the events of new leave that begins after the periods of all salary rounds, as most leave does. */
async function omitLeaveAfterAllRounds(db: Reader, events: readonly RecordedEvent[]): Promise<RecordedEvent[]> {
  const lastEffectiveOn = db.selectFrom('salaryRound').select(({fn}) => fn.max('effectiveOn').as('day'))
  const later = await readInBatches(
    events.filter(isNewLeave).map(({subjectId}) => subjectId),
    (ids) => db.selectFrom('officialLeave').select('id').where('id', 'in', ids).where('fromDay', '>=', lastEffectiveOn),
  )
  const laterIds = new Set(pluckIds(later))
  return events.filter(({subjectId}) => !laterIds.has(subjectId))
}

/** Returns the IDs of the officials whom these events may affect, or null if anyone may be affected. */
export async function findOfficialsToRecheck(db: Reader, all: readonly RecordedEvent[]): Promise<string[] | null> {
  const events = await omitLeaveAfterAllRounds(db, all)
  if (events.some(({subject}) => ['AppraisalRound', 'SalaryTable', 'Order'].includes(subject))) return null
  const about = (name: string) => ['', ...events.flatMap(({subject, subjectId}) => (subject === name ? subjectId : []))]
  const rows = await db
    .selectFrom('officialEntry')
    .select('officialId')
    .where('entryId', 'in', about('OfficialEntry'))
    .union(db.selectFrom('appraisal').select('officialId').where('id', 'in', about('Appraisal')))
    .execute()
  return (await listOfficialsWithLeaveChanges(db, events))?.concat(rows.map(({officialId}) => officialId)) ?? null
}

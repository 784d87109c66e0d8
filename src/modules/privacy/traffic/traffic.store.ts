import {entity, hasRole, type Reader, retryOnLockConflict, upsertManyRows, type Writer} from '#core'
import {newId} from '#lib'
import {bangkokDay, bangkokInstant, type Day} from '#thai'
import {type TrafficEntry, trafficLogSubject} from './traffic.ts'

declare module '#core' {
  interface Permissions {
    TrafficLog: 'read' | 'take'
  }
}

/**
 * The traffic log entity. The administrator exports entries, and the supervising roles can see each export and its
 * reason.
 */
export const trafficLogs = entity('trafficLog', {
  subject: trafficLogSubject,
  event: 'privacy.traffic',
  own: [],
  name: null,
  page: {
    label: 'traffic.one',
    messages: 'traffic',
    abilities({allow, provinces, actor}) {
      if (hasRole(actor, 'administrator')) allow('take', trafficLogSubject)
      // This rule lets users see who exported the traffic log. It needs no condition, because they must also be able to
      // read the log's record, which the next rule limits to the supervising roles.
      allow('read', 'Reading', {subject: trafficLogSubject})
      allow('read', trafficLogSubject, {unitId: {$in: provinces('privacy-officer', 'governor', 'head-of-office')}})
    },
  },
})

export const findTrafficLog = (db: Reader) => db.selectFrom('trafficLog').selectAll().orderBy('id').executeTakeFirst()

export function insertTrafficEntries(db: Reader, entries: readonly TrafficEntry[]) {
  const rows = entries.map((entry) => ({id: newId(), ...entry}))
  // A retry overwrites the rows, because a database node may have stored them before it failed.
  return retryOnLockConflict(() => upsertManyRows(db as Writer, 'trafficLine', rows))
}

export async function findFirstTrafficDate(db: Reader, day: Day | null): Promise<Day | null> {
  const first = await db
    .selectFrom('trafficLine')
    .select('at')
    .where('at', '>=', day ? bangkokInstant(day) : '')
    .orderBy('at')
    .limit(1)
    .executeTakeFirst()
  return first ? bangkokDay(first.at) : null
}

const batchSize = 500

/** Yields the traffic log entries of a period in batches, oldest first. */
export async function* streamTrafficEntries(db: Reader, from: string, before: string) {
  for (let last = {at: from, id: ''}; ;) {
    const {at, id} = last
    const some = await db
      .selectFrom('trafficLine')
      .selectAll()
      .where('at', '>=', at)
      .where('at', '<', before)
      .where((where) => where('at', '>', at).or('id', '>', id))
      .orderBy('at')
      .orderBy('id')
      .limit(batchSize)
      .execute()
    const end = some.at(-1)
    if (!end) return
    yield some
    last = end
  }
}

export async function countTrafficEntries(db: Reader, from: string, before: string): Promise<number> {
  const {count} = await db
    .selectFrom('trafficLine')
    .select(({fn}) => fn.countAll().as('count'))
    .where('at', '>=', from)
    .where('at', '<', before)
    .executeTakeFirstOrThrow()
  return Number(count)
}

export const deleteTrafficEntries = (db: Writer, ids: string[]) =>
  db.deleteFrom('trafficLine').where('id', 'in', ids).execute()

/**
 * Returns the date since which the traffic log is complete, normally `log.wholeFrom`. If the oldest entries that the
 * nightly job kept have gone missing, returns the date of the first remaining entry instead.
 */
export async function findGaplessLogStartDate(
  db: Reader,
  log: {wholeFrom: Day; oldestOn: Day | null},
  today: Day,
): Promise<Day> {
  const first = (await findFirstTrafficDate(db, log.wholeFrom)) ?? today
  return log.oldestOn !== null && first > log.oldestOn ? first : log.wholeFrom
}

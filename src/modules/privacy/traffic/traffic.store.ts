import {entity, hasRole, overwriteMany, type Reader, tryAgain, type Writer} from '#core'
import {newId} from '#lib'
import {bangkokDay, bangkokInstant, type Day} from '#thai'
import {logSubject, type TrafficEntry} from './traffic.ts'

declare module '#core' {
  interface Permissions {
    TrafficLog: 'read' | 'take'
  }
}

/** The administrator takes lines out; others read that he did, and why. */
export const logs = entity('trafficLog', {
  subject: logSubject,
  event: 'privacy.traffic',
  own: [],
  name: null,
  page: {
    label: 'traffic.one',
    messages: 'traffic',
    abilities({allow, provinces, actor}) {
      if (hasRole(actor, 'administrator')) allow('take', logSubject)
      // the log is read only by those who watch over who takes it
      allow('read', 'Reading', {subject: logSubject})
      allow('read', logSubject, {unitId: {$in: provinces('privacy-officer', 'governor', 'head-of-office')}})
    },
  },
})

export const theLog = (db: Reader) => db.selectFrom('trafficLog').selectAll().orderBy('id').executeTakeFirst()

export function insertEntries(db: Reader, entries: readonly TrafficEntry[]) {
  const rows = entries.map((entry) => ({id: newId(), ...entry}))
  // a node that failed may have stored them
  return tryAgain(() => overwriteMany(db as Writer, 'trafficLine', rows))
}

export async function firstDayFrom(db: Reader, day: Day | null): Promise<Day | null> {
  const first = await db
    .selectFrom('trafficLine')
    .select('at')
    .where('at', '>=', day ? bangkokInstant(day) : '')
    .orderBy('at')
    .limit(1)
    .executeTakeFirst()
  return first ? bangkokDay(first.at) : null
}

const atOnce = 500

/** In order of time, piece by piece. */
export async function* trafficBetween(db: Reader, from: string, before: string) {
  for (let last = {at: from, id: ''}; ; ) {
    const {at, id} = last
    const some = await db
      .selectFrom('trafficLine')
      .selectAll()
      .where('at', '>=', at)
      .where('at', '<', before)
      .where((where) => where('at', '>', at).or('id', '>', id))
      .orderBy('at')
      .orderBy('id')
      .limit(atOnce)
      .execute()
    const end = some.at(-1)
    if (!end) return
    yield some
    last = end
  }
}

export async function countEntries(db: Reader, from: string, before: string): Promise<number> {
  const {count} = await db
    .selectFrom('trafficLine')
    .select(({fn}) => fn.countAll().as('count'))
    .where('at', '>=', from)
    .where('at', '<', before)
    .executeTakeFirstOrThrow()
  return Number(count)
}

export const deleteEntries = (db: Writer, ids: string[]) =>
  db.deleteFrom('trafficLine').where('id', 'in', ids).execute()

/** Since when nothing is missing. Where lines went that the nightly job had left, that is later than the job says. */
export async function wholeSince(db: Reader, log: {wholeFrom: Day; oldestOn: Day | null}, today: Day): Promise<Day> {
  const first = (await firstDayFrom(db, log.wholeFrom)) ?? today
  return log.oldestOn !== null && first > log.oldestOn ? first : log.wholeFrom
}

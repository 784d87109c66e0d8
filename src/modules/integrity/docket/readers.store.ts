// Checks whether complaints reach a case manager who actually uses Mukda.
import type {Reader} from '#core'
import {type HealthCheck, readersAnswer} from '#services/health'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import type {Watcher} from './concern.ts'
import type {Desk} from './docket.ts'
import {watchingAccounts} from './guard.store.ts'
import {deskAmong} from './guard.ts'

const atDesk = (watchers: Watcher[], desk: Desk | null) => watchers.filter(({roles}) => desk && roles.includes(desk))

const isInUse = (readers: Watcher[]) => readers.some(({lastSignInAt}) => lastSignInAt)

/**
 * Returns the case managers who would receive a new complaint, and those who would receive a complaint against them.
 */
function nextReaders(watchers: Watcher[]): [first: Watcher[], second: Watcher[]] {
  const first = atDesk(watchers, deskAmong(watchers))
  const others = watchers.filter((one) => !first.includes(one))
  return [first, atDesk(others, deskAmong(others))]
}

/**
 * Returns the message key of the public page's warning if no one would read a complaint, or null. It depends only on
 * accounts, never on any docket.
 */
export async function readerWarning(db: Reader, today: Day): Promise<string | null> {
  const [first, second] = nextReaders(await watchingAccounts(db, today))
  if (!isInUse(first)) return 'publicReport.elsewhere.noReader'
  return isInUse(second) ? null : 'publicReport.elsewhere.noSecondReader'
}

export const hasReader = async (db: Reader, desk: Desk | null, today: Day): Promise<boolean> =>
  isInUse(atDesk(await watchingAccounts(db, today), desk))

export const casesCheck: HealthCheck = async ({db, clock}) => {
  const watchers = await watchingAccounts(db, clock.today())
  const withOfficer = db
    .selectFrom('docketDuty')
    .innerJoin('account', 'account.id', 'docketDuty.accountId')
    .select('docketId')
    .where((where) => where.and({duty: 'officer', endedOn: null, restedOn: null, closedAt: null}))
  const open = db.selectFrom('docket').where('closedOn', 'is', null).where('id', 'not in', withOfficer)
  const present = (await open.select('desk').distinct().execute()).map(({desk}) => atDesk(watchers, desk))
  const coming = (await readSetting(db, 'report.open', clock.today())) === 'on' ? nextReaders(watchers) : []
  return readersAnswer([...present, ...coming], 'dockets.noReader')
}

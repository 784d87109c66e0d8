// Checks whether complaints reach a case manager who actually uses Mukda.
import type {Reader} from '#core'
import {checkSecretRecordReaders, type HealthCheck} from '#services/health'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import type {DocketOfficeHolder} from './concern.ts'
import type {CaseManagerRole} from './docket.ts'
import {listOfficeHolderAccounts} from './guard.store.ts'
import {chooseCaseManagerRole} from './guard.ts'

const filterByRole = (watchers: DocketOfficeHolder[], desk: CaseManagerRole | null) =>
  watchers.filter(({roles}) => desk && roles.includes(desk))

const hasAnySignedIn = (readers: DocketOfficeHolder[]) => readers.some(({lastSignInAt}) => lastSignInAt)

/**
 * Returns two groups: the case managers who would receive a new complaint, and the next in line, who would receive it
 * if it accused the first group.
 */
function nextReaders(watchers: DocketOfficeHolder[]): [first: DocketOfficeHolder[], second: DocketOfficeHolder[]] {
  const first = filterByRole(watchers, chooseCaseManagerRole(watchers))
  const others = watchers.filter((one) => !first.includes(one))
  return [first, filterByRole(others, chooseCaseManagerRole(others))]
}

/**
 * Returns the message key of the public page's warning if no one would read a complaint, or null. It depends only on
 * accounts, never on any docket.
 */
export async function findNoCaseManagerWarning(db: Reader, today: Day): Promise<string | null> {
  const [first, second] = nextReaders(await listOfficeHolderAccounts(db, today))
  if (!hasAnySignedIn(first)) return 'publicReport.elsewhere.noReader'
  return hasAnySignedIn(second) ? null : 'publicReport.elsewhere.noSecondReader'
}

export const hasActiveCaseManager = async (db: Reader, desk: CaseManagerRole | null, today: Day): Promise<boolean> =>
  hasAnySignedIn(filterByRole(await listOfficeHolderAccounts(db, today), desk))

export const docketReadersHealthCheck: HealthCheck = async ({db, clock}) => {
  const watchers = await listOfficeHolderAccounts(db, clock.today())
  const withOfficer = db
    .selectFrom('docketDuty')
    .innerJoin('account', 'account.id', 'docketDuty.accountId')
    .select('docketId')
    .where((where) => where.and({duty: 'officer', endedOn: null, restedOn: null, closedAt: null}))
  const open = db.selectFrom('docket').where('closedOn', 'is', null).where('id', 'not in', withOfficer)
  const present = (await open.select('desk').distinct().execute()).map(({desk}) => filterByRole(watchers, desk))
  const coming = (await readSetting(db, 'report.open', clock.today())) === 'on' ? nextReaders(watchers) : []
  return checkSecretRecordReaders([...present, ...coming], 'dockets.noReader')
}

// Reads the complaints of a fiscal year in a fixed number of queries.
import {type Ability, type Reader, visible} from '#core'
import {readJson} from '#lib'
import {selectRoleHolders} from '#services/accounts'
import {readSetting} from '#services/settings'
import {type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {notBarredFromDocketCondition, type selectAccessibleDockets} from '../docket/access.store.ts'
import {docketSubject} from '../docket/docket.ts'
import type {DocketStep} from '../docket/dossier.ts'
import {listOfficeHolderAccounts} from '../docket/guard.store.ts'
import {maskSmallComplaintCounts} from './small-numbers.ts'
import {calculateComplaintFigures} from './statistics.ts'

type Dockets = ReturnType<typeof selectAccessibleDockets>

/** The scope of the statistics: the dockets that a user may count, or those of a province for its public page. */
type StatisticsScope = {ability: Ability} | {provinceId: string}

/**
 * Builds the query for the dockets counted in published statistics, which are the same for everyone. A docket is
 * omitted if it is hidden from any user who can see internal statistics. That user could otherwise detect the docket,
 * because the public total would exceed the total that they see.
 */
export async function selectPubliclyCountedDockets(db: Reader, today: Day): Promise<{dockets: Dockets}> {
  const watchers = await listOfficeHolderAccounts(db, today)
  const counting = db
    .selectFrom('account')
    .where((where) =>
      where.or([
        where('id', 'in', selectRoleHolders(db, ['chief-auditor', 'auditor'], today)),
        where('id', 'in', ['', ...watchers.flatMap(({accountId}) => accountId ?? [])]),
      ]),
    )
  const closed = db
    .selectFrom('docketBar')
    .select('docketId')
    .where('liftedReason', 'is', null)
    .where((where) =>
      where.or([
        where('accountId', 'in', counting.select('id')),
        where('officialId', 'in', counting.select('officialId')),
      ]),
    )
  // The query is wrapped in an object, because a query builder cannot be the resolved value of a promise.
  return {
    dockets: db.selectFrom('docket').where('docket.id', 'not in', closed).where('docket.state', '<>', 'withdrawn'),
  }
}

async function selectDocketsInScope(db: Reader, of: StatisticsScope, today: Day): Promise<{dockets: Dockets}> {
  const {dockets} = await selectPubliclyCountedDockets(db, today)
  if ('provinceId' in of) return {dockets: dockets.where('docket.unitId', '=', of.provinceId)}
  return {
    dockets: dockets
      .where(visible(of.ability, 'count', docketSubject, 'docket'))
      .where(notBarredFromDocketCondition(of.ability)),
  }
}

/**
 * Loads the public statistics of a finished fiscal year, as of its end date. A year in progress has no public figures,
 * because comparing two dates could reveal a single docket.
 */
export async function loadPublicComplaintFigures(db: Reader, of: StatisticsScope, year: number, today: Day) {
  const minCount = await readSetting(db, 'integrity.smallestShown', today)
  const until = fiscalYearEnd(year)
  if (until >= today) return {least: minCount, until, figures: null}
  const read = await loadComplaintsOfYear(db, (await selectDocketsInScope(db, of, today)).dockets, year, until)
  return {
    least: minCount,
    until,
    figures: maskSmallComplaintCounts(calculateComplaintFigures(read, year, until), minCount),
  }
}

/**
 * Loads the complaints received in a fiscal year, with their accused and the steps taken up to `until`. A merged docket
 * counts as part of the docket that it was merged into.
 */
export async function loadComplaintsOfYear(db: Reader, among: Dockets, year: number, until: Day) {
  const dockets = among
    .where('docket.kind', '=', 'complaint')
    .where('docket.state', '<>', 'withdrawn')
    .where('docket.joinedToId', 'is', null)
    .where('docket.receivedOn', '>=', fiscalYearStart(year))
    .where('docket.receivedOn', '<=', fiscalYearEnd(year))
  const ids = dockets.select('docket.id')
  const [rows, accused, steps] = await Promise.all([
    dockets
      .select(['id', 'unitId', 'reference', 'title', 'category', 'channel', 'receivedOn', 'caseOn'])
      .orderBy('receivedOn')
      .orderBy('id')
      .execute(),
    db
      .selectFrom('accused')
      .selectAll()
      .where('docketId', 'in', ids)
      .where('removedReason', 'is', null)
      .orderBy('id')
      .execute(),
    db
      .selectFrom('docketStep')
      .select(['id', 'docketId', 'accusedId', 'kind', 'place', 'onDay', 'letter', 'details'])
      .where('docketId', 'in', ids)
      .where('state', '=', 'done')
      .where('onDay', '<=', until)
      .orderBy('place')
      .execute(),
  ])
  const people = Map.groupBy(accused, ({docketId}) => docketId)
  const taken = Map.groupBy(steps, ({docketId}) => docketId)
  return rows.map((row) => ({
    ...row,
    accused: people.get(row.id) ?? [],
    steps: (taken.get(row.id) ?? []).map((step) => ({...step, details: readJson(step.details)}) as DocketStep),
  }))
}

export type ComplaintStatisticsDocket = Awaited<ReturnType<typeof loadComplaintsOfYear>>[number]

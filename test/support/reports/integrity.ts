import type {Deps} from '#core'
import type {Day} from '#thai'
import {type ExpectedReports, fiscalYear, type ReportReader, tally} from './expected.ts'
import {readOfficeIds} from './offices.ts'

type Db = Deps['db']

const account = 'hr-head'

/** Reads the dockets that the head of HR manages or is assigned to, without those from which that person is barred. */
async function readOwnDockets(db: Db, today: Day, reader: ReportReader) {
  const head = await db.selectFrom('account').selectAll().where('id', '=', reader.accountId).executeTakeFirstOrThrow()
  const duties = (await db.selectFrom('docketDuty').selectAll().where('accountId', '=', head.id).execute()).filter(
    ({endedOn, restedOn, untilOn}) => !endedOn && !restedOn && (untilOn ?? today) >= today,
  )
  const bars = (await db.selectFrom('docketBar').selectAll().where('liftedReason', 'is', null).execute()).filter(
    ({accountId, officialId}) => accountId === head.id || (officialId && officialId === head.officialId),
  )
  const dockets = await db.selectFrom('docket').selectAll().where('destroyedOn', 'is', null).execute()
  return dockets.filter(
    ({id, desk}) =>
      (desk === account || duties.some(({docketId}) => docketId === id)) && !bars.some(({docketId}) => docketId === id),
  )
}

const readComplaints = async (db: Db, today: Day, reader: ReportReader) =>
  (await readOwnDockets(db, today, reader)).filter(
    ({kind, state, joinedToId}) => kind === 'complaint' && state !== 'withdrawn' && joinedToId === null,
  )

export const expectedReports: ExpectedReports = {
  'dockets.reports.byCategory': {
    account,
    calculate: async (db, today, _deps, reader) =>
      tally(await readComplaints(db, today, reader), (it) => [it.category, fiscalYear(it.receivedOn)]),
  },
  'dockets.reports.byAgency': {
    account,
    async calculate(db, today, _deps, reader) {
      const officeOf = await readOfficeIds(db)
      const accused = await db.selectFrom('accused').selectAll().where('removedReason', 'is', null).execute()
      return tally(await readComplaints(db, today, reader), ({id, receivedOn}) => {
        const offices = new Set(
          accused.flatMap((who) => (who.docketId === id && officeOf(who.agencyId, receivedOn)) || []),
        )
        return [offices.size > 1 ? 'several' : ([...offices][0] ?? null), fiscalYear(receivedOn)]
      })
    },
  },
  'dockets.reports.byStage': {
    account,
    async calculate(db, today, _deps, reader) {
      const open = (await readOwnDockets(db, today, reader)).filter(({caseOn, closedOn}) => caseOn && !closedOn)
      return tally(open, ({state}) => [state])
    },
  },
  'dockets.reports.penaltiesByYear': {
    account,
    async calculate(db, today, _deps, reader) {
      const own = (await readOwnDockets(db, today, reader)).filter(({state}) => state !== 'withdrawn')
      const rows = await db.selectFrom('docketStep').selectAll().where('state', '=', 'done').orderBy('place').execute()
      const steps = rows
        .filter(({docketId}) => own.some(({id}) => id === docketId))
        .map((row) => ({...row, details: JSON.parse(row.details)}))
      const standing = steps.filter(
        (order, at) =>
          order.kind === 'penalty-ordered' &&
          !steps
            .slice(at + 1)
            .some(
              ({docketId, accusedId, kind, details}) =>
                docketId === order.docketId &&
                (accusedId ?? order.accusedId) === order.accusedId &&
                (['penalty-ordered', 'anew'].includes(kind) ||
                  (kind === 'penalty-cancelled' && details.penaltyStepId === order.id) ||
                  (kind === 'appeal-decided' && details.outcome.startsWith('quashed'))),
            ),
      )
      return tally(standing, ({details, onDay}) => [details.penalty, fiscalYear(onDay)])
    },
  },
  'gift.reports.byOutcome': {
    account,
    async calculate(db) {
      const gifts = await db.selectFrom('gift').selectAll().where('state', '<>', 'withdrawn').execute()
      return tally(gifts, ({outcome, receivedOn}) => [outcome ?? '(n/a)', fiscalYear(receivedOn)])
    },
  },
}

import {cached, type Reader} from '#core'
import {selectLinesToAmend} from './amendment/amendment.store.ts'
import {listFirstUnissuedOrderPerStatus, unissuedOrders} from './round/round.store.ts'

/**
 * Lists the rounds whose orders are not all issued, whose percentages are not published or whose list has not gone to
 * the paying office. Each has its first unissued order of each status. It checks no permission.
 */
export const listRoundsUnderWay = cached(async (db: Reader) => {
  const rounds = await db
    .selectFrom('salaryRound')
    .selectAll()
    .where((where) =>
      where.or([
        where('publishedOn', 'is', null),
        where('sentToPayerOn', 'is', null),
        where('id', 'in', unissuedOrders(db)),
      ]),
    )
    .orderBy('id')
    .execute()
  return Promise.all(
    rounds.map(async (round) => ({
      ...round,
      unissued: round.state === 'open' ? [] : await listFirstUnissuedOrderPerStatus(db, round.id),
    })),
  )
})

export type RoundUnderWay = Awaited<ReturnType<typeof listRoundsUnderWay>>[number]

/** Counts the results that need an amendment, by the unit of their round. */
export const countLinesToAmendByUnit = cached((db: Reader) =>
  db
    .selectFrom(selectLinesToAmend(db).select('roundId').as('line'))
    .innerJoin('salaryRound', 'salaryRound.id', 'line.roundId')
    .select(({fn}) => ['salaryRound.unitId', fn.countAll().as('count')])
    .groupBy('salaryRound.unitId')
    .execute(),
)

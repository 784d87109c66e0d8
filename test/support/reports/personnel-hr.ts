// The expected reports on orders, positions and leave.
import type {Deps} from '#core'
import {unitDirectory} from '#modules/personnel'
import {isNotAppointed} from '#modules/personnel/official/official-status.ts'
import {addDays, type Day} from '#thai'
import {band, dayCount, type ExpectedReports, fiscalQuarter, fiscalYear, tally} from './expected.ts'
import {expectedLeaveReports} from './personnel-leave.ts'
import {readServiceHistories} from './service-history.ts'

const account = 'hr-head'

const ordersByKindAndQuarter = (yearsAgo: number): ExpectedReports[string] => ({
  account,
  async calculate(db, today) {
    const people = await readServiceHistories(db)
    const orders = await db
      .selectFrom('personnelOrder')
      .selectAll()
      .where('state', 'in', ['in-force', 'applied'])
      .execute()
    const lines = await db.selectFrom('personnelOrderLine').select(['orderId', 'officialId']).execute()
    function isReinstatement({id, kind, effectiveOn}: (typeof orders)[number]) {
      const eve = addDays(effectiveOn, -1)
      const named = kind === 'instate' ? lines.filter(({orderId}) => orderId === id) : []
      const hadLeft = ({officialId}: (typeof lines)[number]) => {
        const status = people.get(officialId)?.statusOn(eve)
        return status && people.get(officialId)?.hasLeftOn(eve) && !isNotAppointed(status)
      }
      return named.length > 0 && named.every(hadLeft)
    }
    return tally(
      orders.filter(({orderedOn}) => orderedOn && fiscalYear(orderedOn) === fiscalYear(today) - yearsAgo),
      (order) => [isReinstatement(order) ? 'reinstatement' : order.kind, fiscalQuarter(order.orderedOn ?? '')],
    )
  },
})

/** Lists the positions that exist, each with its state and the last day on which somebody stopped holding it. */
async function readPositions(db: Deps['db'], today: Day) {
  const directory = await unitDirectory(db)
  const held = new Set<string | null>()
  const vacatedOn = new Map<string, Day>()
  for (const person of (await readServiceHistories(db)).values()) {
    const heldOn = (day: Day) =>
      (day >= person.enteredOn && !person.hasLeftOn(day) && person.postingOn(day)?.positionId) || null
    held.add(heldOn(today))
    for (const day of person.changes.filter((each) => each <= today)) {
      const before = heldOn(addDays(day, -1))
      if (before && before !== heldOn(day) && day > (vacatedOn.get(before) ?? '')) vacatedOn.set(before, day)
    }
  }
  return (await db.selectFrom('position').selectAll().where('abolishedOn', 'is', null).execute()).map((row) => ({
    ...row,
    agency: directory.get(row.unitId)?.officeId ?? null,
    state: held.has(row.id) ? 'occupied' : row.frozen ? 'frozen' : 'vacant',
    vacatedOn: vacatedOn.get(row.id) ?? null,
  }))
}

const readVacancies = async (db: Deps['db'], today: Day) =>
  (await readPositions(db, today)).filter(({state}) => state === 'vacant')

export const expectedHrReports: ExpectedReports = {
  ...expectedLeaveReports,
  'order.reports.thisYear': ordersByKindAndQuarter(0),
  'order.reports.lastYear': ordersByKindAndQuarter(1),
  'position.reports.vacant': {
    account,
    calculate: async (db, today) =>
      tally(await readVacancies(db, today), ({agency, kind, positionType, levelLow, levelHigh}) => {
        const levels = [...new Set([levelLow, levelHigh])].filter(Boolean).join('/')
        return [agency, [positionType, levels].filter(Boolean).join(' ') || (kind === 'ข้าราชการ' ? null : 'no-rank')]
      }),
  },
  'position.reports.vacantFor': {
    account,
    calculate: async (db, today) =>
      tally(await readVacancies(db, today), ({agency, vacatedOn}) => [
        agency,
        vacatedOn && band(dayCount(vacatedOn, today), [91, 181, 366, 731]),
      ]),
  },
  'position.reports.filled': {
    account,
    calculate: async (db, today) => tally(await readPositions(db, today), ({agency, state}) => [agency, state]),
  },
}

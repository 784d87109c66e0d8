// Orders of the example province in every state: draft, proposed, issued, applied and cancelled.
import {type Caller, type Deps, transact} from '#core'
import {levelsOf} from '#modules/personnel'
import {contractsOf} from '#modules/personnel/entry/entry.store.ts'
import type {OfficialRow} from '#modules/personnel/official/official-row.ts'
import {draftOrder, recordOrder} from '#modules/personnel/order/draft/draft.actions.ts'
import {applyOrder} from '#modules/personnel/order/effect/effect.actions.ts'
import {addLine, withinOffice} from '#modules/personnel/order/line/line.actions.ts'
import {type NewLine, openLine} from '#modules/personnel/order/line/line.ts'
import {enforceRecorded} from '#modules/personnel/order/order.actions.ts'
import {proposeOrder} from '#modules/personnel/order/proposal.actions.ts'
import {lineOfRenewal} from '#modules/personnel/order/renewal/renewal.ts'
import {actorNamed} from '#services/accounts'
import {confirmMandate} from '#services/mandates'
import {addDays, addMonths, buddhistOffset, type Day, yearOf} from '#thai'
import {historyDemo, rounds} from './order-history.ts'
import {type House, headOf, houseOf, powerToAct, powerToMove, recorded, recordedOrderOf} from './order-house.ts'
import {ordersOfOtherKinds} from './order-kinds.ts'
import {ordersText as text} from './texts/index.ts'

export async function ordersDemo(deps: Deps): Promise<void> {
  const house = await houseOf(deps)
  await historyDemo(deps, house.caller)
  await appliedOrders(house)
  await comingOrders(house)
  await ordersUnderWay(house)
  await ordersOfOtherKinds(house)
}

/** Returns the next level of the official's position type, or the current level if it is the highest. */
function levelAbove({positionType, positionLevel}: OfficialRow): NewLine['toPositionLevel'] {
  const levels = levelsOf[positionType ?? 'วิชาการ'] as readonly NonNullable<NewLine['toPositionLevel']>[]
  return levels[levels.indexOf(positionLevel ?? 'ปฏิบัติการ') + 1] ?? positionLevel
}

const risen = (row: OfficialRow): NewLine => ({
  ...openLine(row.id),
  toPositionType: row.positionType,
  toPositionLevel: levelAbove(row),
})

const canRise = (row: OfficialRow): boolean =>
  row.personnelType === 'ข้าราชการ' && (row.positionLevel === 'ปฏิบัติการ' || row.positionLevel === 'ปฏิบัติงาน')

async function appliedOrders(house: House): Promise<void> {
  const {today, next, province} = house
  // Salary changes are dated after the last salary round, so that no one's pay changes twice on one day.
  const paid = (back: number): Day => {
    const day = addDays(today, -back)
    const least = addDays(rounds(today).at(-1) ?? today, 1)
    return day > least ? day : least
  }
  await recorded(house, recordedOrderOf('promote', addDays(today, -20)), [risen(next(canRise)), risen(next(canRise))])
  await recorded(house, recordedOrderOf('second', addDays(today, -15)), [
    {...openLine(next().id), toUnitId: province.id, untilOn: addMonths(today, 5)},
  ])
  // The resignation letter gives too little notice for its requested date.
  const leaves = {...openLine(next().id), submittedOn: addDays(today, -30), heldDays: 0, politicalOrElection: false}
  await recorded(house, recordedOrderOf('resign', addDays(today, -9)), [leaves])
  const raised = next()
  const pay = {...openLine(raised.id), toSalary: (raised.salary ?? 0) + 50_000}
  const wrong = await recorded(house, recordedOrderOf('salary', paid(8)), [pay])
  const right = {...pay, toSalary: (raised.salary ?? 0) + 65_000}
  await recorded(house, recordedOrderOf('correct', paid(3), {correctsOrderId: wrong}), [right])
  const moved = next()
  const move = {...openLine(moved.id), toUnitId: province.id, toPositionTitle: moved.positionTitle}
  const taken = await recorded(house, recordedOrderOf('relocate', addDays(today, -6)), [move])
  await recorded(house, recordedOrderOf('cancel', addDays(today, -1), {correctsOrderId: taken}), [])
}

const isEmployee = ({personnelType}: OfficialRow) => personnelType === 'พนักงานราชการ'

async function comingOrders(house: House): Promise<void> {
  const {deps, caller, province, today, next} = house
  const employee = next(isEmployee)
  const last = (await contractsOf(deps.db, [employee.id])).get(employee.id)?.at(-1)
  const begins = addDays(last?.validTo ?? today, 1)
  await transact(deps, caller, async (tx) => {
    const id = await recordOrder(
      tx,
      deps,
      province.id,
      recordedOrderOf('renew', begins, {orderedOn: addDays(today, -2)}),
    )
    const untilOn = addDays(addMonths(begins, 48), -1)
    await addLine(tx, id, lineOfRenewal({officialId: employee.id, untilOn, contractNumber: null}))
    await enforceRecorded(tx, deps, id, {version: 1})
  })
  await recorded(house, recordedOrderOf('promote', addDays(today, 17), {orderedOn: addDays(today, -1)}), [
    risen(next(canRise)),
  ])
}

/** Whether the governor has the power to move this official. */
const isOrdered = ({positionType, positionLevel}: OfficialRow): boolean =>
  positionType === 'ทั่วไป' || (positionType === 'วิชาการ' && !ministryLevels.includes(positionLevel ?? ''))
const ministryLevels: readonly string[] = ['เชี่ยวชาญ', 'ทรงคุณวุฒิ']

/**
 * Orders of the province itself: one is a draft, one waits for the governor, and one appoints the holder of an
 * office.
 */
async function ordersUnderWay(house: House): Promise<void> {
  const {deps, caller, province, today, next} = house
  let positionNumber = 9200
  const move = () => {
    const row = next(isOrdered)
    positionNumber += 1
    return {
      ...openLine(row.id),
      toUnitId: row.unitId,
      toPositionNumber: String(positionNumber),
      toPositionTitle: row.positionTitle,
    }
  }
  await transact(deps, caller, async (tx) => {
    const drafted = await draftOrder(
      tx,
      province.id,
      province.name,
      headOf('relocate', addDays(today, 30), {cites: powerToMove}),
    )
    for (const line of [move(), move(), move()]) await addLine(tx, drafted, line)
  })
  await transact(deps, caller, async (tx) => {
    const input = headOf('relocate', addDays(today, 20), {
      subject: text.subjects.relocateAndAppoint,
      cites: powerToMove,
    })
    const proposed = await draftOrder(tx, province.id, province.name, input)
    for (const line of [move(), move()]) await addLine(tx, proposed, line)
    await proposeOrder(tx, deps, proposed, {route: 'governor', note: null})
  })
  // promoting without a delegation from the department breaks a rule, so the page has something to warn of
  await transact(deps, caller, async (tx) => {
    const input = headOf('promote', addDays(today, 40), {cites: powerToMove, delegationCited: false})
    await addLine(tx, await draftOrder(tx, province.id, province.name, input), risen(next(canRise)))
  })
  const acts = await deps.db
    .selectFrom('account')
    .innerJoin('official', 'official.id', 'account.officialId')
    .select(['official.id', 'official.unitId'])
    .where('account.accountName', '=', 'unit-contact')
    .executeTakeFirstOrThrow()
  await actingDemo(deps, caller, {officialId: acts.id, unitId: acts.unitId, provinceId: province.id})
  await transact(deps, caller, async (tx) => {
    const heading = headOf('act-in', addDays(today, 5), {subject: text.subjects.actInTreasurer, cites: powerToAct})
    const drafted = await draftOrder(tx, province.id, province.name, heading)
    const input = await withinOffice(tx, deps, {
      officialId: acts.id,
      toUnitId: acts.unitId,
      office: 'unit-head',
      position: 'คลังจังหวัดมุกดาหาร',
      untilOn: addMonths(today, 2),
      matters: [],
      limit: null,
      agencies: [],
      consent: null,
    })
    await addLine(tx, drafted, input)
  })
}

/** The official who acts for the head of a unit in the example. */
type Stands = {officialId: string; unitId: string; provinceId: string}

async function actingDemo(deps: Deps, caller: Caller, stands: Stands): Promise<void> {
  const today = deps.clock.today()
  await actsFor(deps, caller, stands, {from: addDays(today, -40), to: addDays(today, -31), number: '31'})
  await actsFor(deps, caller, stands, {from: addDays(today, -1), to: addDays(today, 3), number: '32'})
  const actor = await actorNamed(deps, 'governor')
  const governor = {...caller, actor, ability: await deps.abilityOf(actor)}
  const waiting = await deps.db.selectFrom('mandate').select('id').where('unitId', '=', stands.unitId).execute()
  for (const {id} of waiting) await transact(deps, governor, (tx) => confirmMandate(tx, id, {version: 1}))
}

type Period = {from: Day; to: Day; number: string}

const actsFor = (deps: Deps, caller: Caller, {officialId, unitId, provinceId}: Stands, period: Period) =>
  transact(deps, caller, async (tx) => {
    const orderedOn = addDays(period.from, -2)
    const id = await recordOrder(tx, deps, provinceId, {
      kind: 'act-for',
      subject: text.subjects.actForTreasurer,
      effectiveOn: period.from,
      cites: null,
      correctsOrderId: null,
      secret: false,
      issuer: 'กรมบัญชีกลาง',
      number: period.number,
      numberYear: yearOf(orderedOn) + buddhistOffset,
      orderedOn,
      signedByName: 'อธิบดีกรมบัญชีกลาง',
      signedByPost: 'อธิบดีกรมบัญชีกลาง',
    })
    const input = await withinOffice(tx, deps, {
      officialId,
      toUnitId: unitId,
      office: 'unit-head',
      position: 'นักวิชาการคลังชำนาญการ',
      untilOn: period.to,
      matters: [],
      limit: null,
      agencies: [],
      consent: false,
    })
    await addLine(tx, id, input)
    await enforceRecorded(tx, deps, id, {version: 1})
    await applyOrder(tx, id)
  })

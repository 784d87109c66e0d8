// Orders of the example province in every state: draft, proposed, issued, applied and cancelled.
import {type Caller, type Deps, transact} from '#core'
import {nextLevelOf} from '#modules/personnel'
import {loadContractEntries} from '#modules/personnel/entry/entry.store.ts'
import type {OfficialRow} from '#modules/personnel/official/official-row.ts'
import {draftOrder, draftOrderFromExternalOriginal} from '#modules/personnel/order/draft/draft.actions.ts'
import {applyOrder} from '#modules/personnel/order/effect/effect.actions.ts'
import {addOrderLine, validateActingLineInput} from '#modules/personnel/order/line/line.actions.ts'
import {blankOrderLine, type NewOrderLine} from '#modules/personnel/order/line/line.ts'
import {putRecordedOrderInForce} from '#modules/personnel/order/order.actions.ts'
import {proposeOrder} from '#modules/personnel/order/proposal.actions.ts'
import {buildRenewalOrderLine} from '#modules/personnel/order/renewal/renewal.ts'
import {loadActorByUsername} from '#services/accounts'
import {confirmMandate} from '#services/mandates'
import {addDays, addMonths, buddhistEraYearOffset, type Day, yearOf} from '#thai'
import {
  actingAppointmentLegalBasis,
  buildDemoOrderHeader,
  buildMinistryOrder,
  createOrderSeedContext,
  type OrderSeedContext,
  reassignmentLegalBasis,
  seedOrderFromOtherAuthority,
} from './order-context.ts'
import {listPastSalaryRoundDates, seedSalaryAndPositionHistory} from './order-history.ts'
import {seedOtherOrderKinds} from './order-kinds.ts'
import {ordersText as text} from './texts/index.ts'

export async function seedPersonnelOrders(deps: Deps): Promise<void> {
  const context = await createOrderSeedContext(deps)
  await seedSalaryAndPositionHistory(deps, context.caller)
  await seedAppliedOrders(context)
  await seedFutureOrders(context)
  await seedPendingOrders(context)
  await seedOtherOrderKinds(context)
}

const promotionLine = (row: OfficialRow): NewOrderLine => ({
  ...blankOrderLine(row.id),
  toPositionType: row.positionType,
  toPositionLevel: nextLevelOf(row),
})

const isPromotableOn = (day: Day) => (row: OfficialRow) =>
  row.positionLevel === 'ชำนาญการ' && (row.positionSince ?? day) < addMonths(day, -60)

async function seedAppliedOrders(context: OrderSeedContext): Promise<void> {
  const {today, next, province} = context
  // Salary changes are dated after the last salary round, so that no one's pay changes twice on one day.
  const paid = (back: number): Day => {
    const day = addDays(today, -back)
    const least = addDays(listPastSalaryRoundDates(today).at(-1) ?? today, 1)
    return day > least ? day : least
  }
  await seedOrderFromOtherAuthority(context, buildMinistryOrder('promote', addDays(today, -20)), [
    promotionLine(next(isPromotableOn(today))),
    promotionLine(next(isPromotableOn(today))),
  ])
  await seedOrderFromOtherAuthority(context, buildMinistryOrder('second', addDays(today, -15)), [
    {...blankOrderLine(next().id), toUnitId: province.id, untilOn: addMonths(today, 5)},
  ])
  // The resignation letter gives too little notice for its requested date.
  const leaves = {
    ...blankOrderLine(next().id),
    submittedOn: addDays(today, -30),
    heldDays: 0,
    politicalOrElection: false,
  }
  await seedOrderFromOtherAuthority(context, buildMinistryOrder('resign', addDays(today, -9)), [leaves])
  const raised = next()
  const pay = {...blankOrderLine(raised.id), toSalary: (raised.salary ?? 0) + 50_000}
  const wrong = await seedOrderFromOtherAuthority(context, buildMinistryOrder('salary', paid(8)), [pay])
  const right = {...pay, toSalary: (raised.salary ?? 0) + 65_000}
  await seedOrderFromOtherAuthority(context, buildMinistryOrder('correct', paid(3), {correctsOrderId: wrong}), [right])
  const moved = next()
  const move = {...blankOrderLine(moved.id), toUnitId: province.id, toPositionTitle: moved.positionTitle}
  const taken = await seedOrderFromOtherAuthority(context, buildMinistryOrder('relocate', addDays(today, -6)), [move])
  await seedOrderFromOtherAuthority(
    context,
    buildMinistryOrder('cancel', addDays(today, -1), {correctsOrderId: taken}),
    [],
  )
}

const isEmployee = ({personnelType}: OfficialRow) => personnelType === 'พนักงานราชการ'

async function seedFutureOrders(context: OrderSeedContext): Promise<void> {
  const {deps, caller, province, today, next} = context
  const employee = next(isEmployee)
  const last = (await loadContractEntries(deps.db, [employee.id])).get(employee.id)?.at(-1)
  const begins = addDays(last?.validTo ?? today, 1)
  await transact(deps, caller, async (tx) => {
    const id = await draftOrderFromExternalOriginal(
      tx,
      deps,
      province.id,
      buildMinistryOrder('renew', begins, {orderedOn: addDays(today, -2)}),
    )
    const untilOn = addDays(addMonths(begins, 48), -1)
    await addOrderLine(tx, id, buildRenewalOrderLine({officialId: employee.id, untilOn, contractNumber: null}))
    await putRecordedOrderInForce(tx, deps, id, {version: 1})
  })
  await seedOrderFromOtherAuthority(
    context,
    buildMinistryOrder('promote', addDays(today, 17), {orderedOn: addDays(today, -1)}),
    [promotionLine(next(isPromotableOn(today)))],
  )
}

/** Whether the governor has the power to move this official. */
const canGovernorReassign = ({positionType, positionLevel}: OfficialRow): boolean =>
  positionType === 'ทั่วไป' || (positionType === 'วิชาการ' && !ministryLevels.includes(positionLevel ?? ''))
const ministryLevels: readonly string[] = ['เชี่ยวชาญ', 'ทรงคุณวุฒิ']

/**
 * Orders of the province itself: one is a draft, one waits for the governor, and one appoints the holder of an
 * office.
 */
async function seedPendingOrders(context: OrderSeedContext): Promise<void> {
  const {deps, caller, province, today, next} = context
  let positionNumber = 9200
  const move = () => {
    const row = next(canGovernorReassign)
    positionNumber += 1
    return {
      ...blankOrderLine(row.id),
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
      buildDemoOrderHeader('relocate', addDays(today, 30), {cites: reassignmentLegalBasis}),
    )
    for (const line of [move(), move(), move()]) await addOrderLine(tx, drafted, line)
  })
  await transact(deps, caller, async (tx) => {
    const input = buildDemoOrderHeader('relocate', addDays(today, 20), {
      subject: text.subjects.relocateAndAppoint,
      cites: reassignmentLegalBasis,
    })
    const proposed = await draftOrder(tx, province.id, province.name, input)
    for (const line of [move(), move()]) await addOrderLine(tx, proposed, line)
    await proposeOrder(tx, deps, proposed, {route: 'governor', note: null})
  })
  // Draft a promotion that cites no delegation from the department. This deliberately breaks a compliance rule, so that
  // the demo has a warning to show.
  await transact(deps, caller, async (tx) => {
    const input = buildDemoOrderHeader('promote', addDays(today, 40), {
      cites: reassignmentLegalBasis,
      delegationCited: false,
    })
    await addOrderLine(
      tx,
      await draftOrder(tx, province.id, province.name, input),
      promotionLine(next(isPromotableOn(today))),
    )
  })
  const acts = await deps.db
    .selectFrom('account')
    .innerJoin('official', 'official.id', 'account.officialId')
    .select(['official.id', 'official.unitId'])
    .where('account.accountName', '=', 'unit-contact')
    .executeTakeFirstOrThrow()
  await actingDemo(deps, caller, {officialId: acts.id, unitId: acts.unitId, provinceId: province.id})
  await transact(deps, caller, async (tx) => {
    const heading = buildDemoOrderHeader('act-in', addDays(today, 5), {
      subject: text.subjects.actInTreasurer,
      cites: actingAppointmentLegalBasis,
    })
    const drafted = await draftOrder(tx, province.id, province.name, heading)
    const input = await validateActingLineInput(tx, deps, {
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
    await addOrderLine(tx, drafted, input)
  })
}

/** The official who acts for the head of a unit in the example. */
type ActingOfficial = {officialId: string; unitId: string; provinceId: string}

async function actingDemo(deps: Deps, caller: Caller, acting: ActingOfficial): Promise<void> {
  const today = deps.clock.today()
  await seedActingOrder(deps, caller, acting, {from: addDays(today, -40), to: addDays(today, -31), number: '31'})
  await seedActingOrder(deps, caller, acting, {from: addDays(today, -1), to: addDays(today, 3), number: '32'})
  const actor = await loadActorByUsername(deps, 'governor')
  const governor = {...caller, actor, ability: await deps.abilityOf(actor)}
  const waiting = await deps.db.selectFrom('mandate').select('id').where('unitId', '=', acting.unitId).execute()
  for (const {id} of waiting) await transact(deps, governor, (tx) => confirmMandate(tx, id, {version: 1}))
}

type Period = {from: Day; to: Day; number: string}

const seedActingOrder = (
  deps: Deps,
  caller: Caller,
  {officialId, unitId, provinceId}: ActingOfficial,
  period: Period,
) =>
  transact(deps, caller, async (tx) => {
    const orderedOn = addDays(period.from, -2)
    const id = await draftOrderFromExternalOriginal(tx, deps, provinceId, {
      kind: 'act-for',
      subject: text.subjects.actForTreasurer,
      effectiveOn: period.from,
      cites: null,
      correctsOrderId: null,
      secret: false,
      issuer: 'กรมบัญชีกลาง',
      number: period.number,
      numberYear: yearOf(orderedOn) + buddhistEraYearOffset,
      orderedOn,
      signedByName: 'อธิบดีกรมบัญชีกลาง',
      signedByPost: 'อธิบดีกรมบัญชีกลาง',
    })
    const input = await validateActingLineInput(tx, deps, {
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
    await addOrderLine(tx, id, input)
    await putRecordedOrderInForce(tx, deps, id, {version: 1})
    await applyOrder(tx, id)
  })

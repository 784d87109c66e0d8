// Seeds the remaining order types: first appointments, probation results, transfers, departures, acting orders and
// delegations.

import {type Deps, type Tx, transact} from '#core'
import {createOfficial} from '#modules/personnel/official/official.actions.ts'
import {draftOrder} from '#modules/personnel/order/draft/draft.actions.ts'
import type {NewOrder, RecordedOrder} from '#modules/personnel/order/draft/draft.fields.ts'
import {applyOrder} from '#modules/personnel/order/effect/effect.actions.ts'
import {addOrderLine, validateActingLineInput} from '#modules/personnel/order/line/line.actions.ts'
import {blankOrderLine, type NewOrderLine} from '#modules/personnel/order/line/line.ts'
import {issueOrder, proposeOrder} from '#modules/personnel/order/proposal.actions.ts'
import type {PositionLevel, PositionType} from '#modules/personnel/position/position-level.ts'
import {signApprovalRequest} from '#services/approvals'
import {addDays, addMonths, type Day, formatDay} from '#thai'
import {createBackdatedRunner} from '../acting.ts'
import {governorName} from '../people.ts'
import {
  buildDemoOrderHeader,
  buildMinistryOrder,
  firstAppointmentLegalBasis,
  type OrderSeedContext,
  seedOrderFromOtherAuthority,
  seedOrderWithCustomLines,
} from './order-context.ts'
import {seedProbationEvaluationDates} from './probation.ts'
import {ordersText as text} from './texts/index.ts'

export async function seedOtherOrderKinds(context: OrderSeedContext): Promise<void> {
  await seedNewcomers(context)
  await seedTransfer(context)
  await seedDepartures(context)
  await seedActingAndDelegation(context)
}

type Newcomer = {nationalId: string; title: string; firstName: string; surname: string; enteredOn: Day}

/** Creates the personnel file of a newly hired official, using the same action as HR. */
async function createNewcomer({deps, caller, today}: OrderSeedContext, post: Post, who: Newcomer): Promise<string> {
  const {enteredOn, nationalId, title, firstName, surname} = who
  const day = (of: Day) => formatDay(of, 'th', 'numeric')
  return transact(deps, caller, (tx) =>
    createOfficial(tx, deps.keys, {
      nationalId,
      title,
      firstName,
      surname,
      birthDate: day(addMonths(today, -24 * 12 - 5)),
      enteredOn: day(enteredOn),
      personnelType: 'ข้าราชการ',
      unitId: post.unitId,
      positionNumber: post.number,
      positionTitle: post.title,
      positionType: post.positionType ?? '',
      positionLevel: post.levelLow ?? '',
      status: '',
      onProbationSince: day(enteredOn),
      probationEvaluations: enteredOn < addMonths(today, -6) ? '2' : '0',
    }),
  )
}

/**
 * Seeds one new official whose appointment order goes from draft to taking effect, and two officials whose probation
 * has ended.
 */
async function seedNewcomers(context: OrderSeedContext): Promise<void> {
  const {deps, province, today} = context
  const post = await findEntryLevelVacancy(deps)
  if (!post) throw new Error('the example has no vacant post')
  const begins = addDays(today, -20)
  const comes = {...text.newcomers.instated, nationalId: '9490999000012'}
  const officialId = await createNewcomer(context, post, {...comes, enteredOn: begins})
  const order = await createBackdatedRunner(deps, addDays(begins, -9))('hr-head', async (tx) => {
    const input = buildDemoOrderHeader('instate', begins, {
      subject: text.subjects.instate,
      cites: firstAppointmentLegalBasis,
    })
    const id = await draftOrder(tx, province.id, province.name, input)
    await addOrderLine(tx, id, {...blankOrderLine(officialId), ...targetPostFields(post), toSalary: 1_820_000})
    return id
  })
  const approvalRequestId = await createBackdatedRunner(deps, addDays(begins, -8))('hr-head', (tx, then) =>
    proposeOrder(tx, then, order, {route: 'governor', note: null}),
  )
  const approval = {outcome: 'approve' as const, words: null, returnTo: null, version: 1}
  await createBackdatedRunner(deps, addDays(begins, -6))('governor', (tx, then) =>
    signApprovalRequest(tx, then, approvalRequestId, approval),
  )
  await createBackdatedRunner(deps, addDays(begins, -5))('hr-head', (tx, then) =>
    issueOrder(tx, then, order, {
      version: 3,
      manner: 'next',
      number: null,
      reason: null,
      orderedOn: addDays(begins, -6),
      signedByName: governorName,
      signedByPost: `ผู้ว่าราชการ${province.name}`,
    }),
  )
  await createBackdatedRunner(deps, begins)('hr-head', (tx) => applyOrder(tx, order))
  const entered = addMonths(today, -7)
  for (const [kind, who] of [
    ['probation-passed', {...text.newcomers.passed, nationalId: '9490999000021', number: '9101'}],
    ['probation-failed', {...text.newcomers.failed, nationalId: '9490999000039', number: '9102'}],
  ] as const) {
    const id = await createNewcomer(context, {...post, number: who.number}, {...who, enteredOn: entered})
    await seedProbationEvaluationDates(deps, context.caller, id)
    await seedOrderFromOtherAuthority(context, buildProvincialOrder(context, kind, addDays(today, -12)), [
      blankOrderLine(id),
    ])
  }
}

/** Builds the header of an order that the province issued on paper, before it used Mukda for orders. */
const buildProvincialOrder = (
  {province}: OrderSeedContext,
  kind: NewOrder['kind'],
  effectiveOn: Day,
  more: Partial<RecordedOrder> = {},
): RecordedOrder =>
  buildMinistryOrder(kind, effectiveOn, {
    issuer: province.name,
    orderedBy: 'governor',
    signedByName: governorName,
    signedByPost: `ผู้ว่าราชการ${province.name}`,
    ...more,
  })

type Post = {number: string; title: string; unitId: string; positionType: string | null; levelLow: string | null}

const targetPostFields = ({number, title, unitId, positionType, levelLow}: Post): Partial<NewOrderLine> => ({
  toUnitId: unitId,
  toPositionNumber: number,
  toPositionTitle: title,
  toPositionType: positionType as PositionType,
  toPositionLevel: levelLow as PositionLevel,
})

/** A vacant post at the lowest level, which a new official may take. */
const findEntryLevelVacancy = ({db}: Deps): Promise<Post | undefined> =>
  db
    .selectFrom('position')
    .select(['number', 'title', 'unitId', 'positionType', 'levelLow'])
    .where('kind', '=', 'ข้าราชการ')
    .where('administration', '=', 'provincial')
    .where('levelLow', 'in', ['ปฏิบัติการ', 'ปฏิบัติงาน'])
    .where('frozen', '=', 0)
    .where('abolishedOn', 'is', null)
    .where('id', 'not in', (query) =>
      query
        .selectFrom('official')
        .select('positionId')
        .where('positionId', 'is not', null)
        .$castTo<{positionId: string}>(),
    )
    .orderBy('sortKey')
    .orderBy('id')
    .executeTakeFirst()

/** A transfer between departments, ordered by the receiving one. */
async function seedTransfer(context: OrderSeedContext): Promise<void> {
  const {today, next, province} = context
  const row = next()
  const belongs = {toDepartment: 'กรมการปกครอง', toRegisterKeeper: 'กรมการปกครอง', toPayer: 'กรมการปกครอง'}
  const line = {...blankOrderLine(row.id), toUnitId: province.id, toPositionTitle: row.positionTitle, ...belongs}
  await seedOrderFromOtherAuthority(
    context,
    buildMinistryOrder('transfer', addDays(today, -18), {orderedBy: 'department', issuer: 'กรมการปกครอง'}),
    [line],
  )
}

/** Seeds an order for upcoming retirements, and an order that ends a government employee's contract. */
async function seedDepartures(context: OrderSeedContext): Promise<void> {
  const {deps, today, next} = context
  const retiring = await deps.db
    .selectFrom('official')
    .select(['id', 'retiresOn'])
    .where('status', '<>', 'พ้นจากราชการ')
    .where('retiresOn', '>', today)
    .where('id', 'not in', (accounts) =>
      accounts
        .selectFrom('account')
        .select('officialId')
        .where('officialId', 'is not', null)
        .$castTo<{officialId: string}>(),
    )
    .orderBy('retiresOn')
    .orderBy('sortKey')
    .execute()
  const [first] = retiring
  const lines = retiring.filter(({retiresOn}) => retiresOn === first?.retiresOn).map(({id}) => blankOrderLine(id))
  const orderedOn = addDays(today, -3)
  await seedOrderFromOtherAuthority(
    context,
    buildProvincialOrder(context, 'retire', first?.retiresOn ?? today, {orderedOn}),
    lines,
  )
  const employee = next(({personnelType}) => personnelType === 'พนักงานราชการ')
  await seedOrderFromOtherAuthority(context, buildProvincialOrder(context, 'end-contract', addDays(today, -5)), [
    blankOrderLine(employee.id),
  ])
}

/**
 * Seeds two orders. One appoints an acting Chief of the Provincial Office for the Chief's absence. In the other, the
 * Chief delegates part of the Chief's authority from next month.
 */
async function seedActingAndDelegation(context: OrderSeedContext): Promise<void> {
  const {deps, today} = context
  const people = await deps.db
    .selectFrom('account')
    .innerJoin('official', 'official.id', 'account.officialId')
    .select(['account.accountName', 'official.id', 'official.unitId'])
    .where('account.accountName', 'in', ['head-of-office', 'hr-officer'])
    .execute()
  const idOf = (account: string) => people.find(({accountName}) => accountName === account)
  const head = idOf('head-of-office')
  const officer = idOf('hr-officer')
  if (!head || !officer) throw new Error('the example people are others')
  const power = {
    officialId: officer.id,
    toUnitId: head.unitId,
    office: 'head-of-office' as const,
    position: 'หัวหน้าสำนักงานจังหวัดมุกดาหาร',
    matters: [],
    limit: null,
    agencies: [],
    consent: null,
  }
  const was = buildProvincialOrder(context, 'act-for', addDays(today, -40), {subject: text.subjects.actForChief})
  const acts = (untilOn: Day) => async (tx: Tx, id: string) =>
    addOrderLine(tx, id, await validateActingLineInput(tx, deps, {...power, untilOn}))
  await seedOrderWithCustomLines(context, was, acts(addDays(today, -31)))
  const comes = buildProvincialOrder(context, 'delegate', addDays(today, 25), {
    subject: text.subjects.delegate,
    orderedOn: addDays(today, -1),
  })
  await seedOrderWithCustomLines(context, comes, acts(addMonths(today, 9)))
}

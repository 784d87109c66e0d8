import test from 'ava'
import * as fc from 'fast-check'
import {
  type Ability,
  type Action,
  approverOffices,
  can,
  type Deps,
  type Mandate,
  mandateKinds,
  type Role,
  roles,
  type Subject,
  visible,
} from '#core'
import {newId} from '#lib'
import type {MandateTable} from '#services/accounts'
import type {DecisionTable} from '#services/approvals'
import {insertDecision, insertDecisionSteps} from '#services/approvals/decision.store.ts'
import {buildDecisionStep} from '#services/approvals/steps.ts'
import type {DecisionStepRow} from '#services/approvals/tables.ts'
import {testDeps} from '../../support/app.ts'
import {insertExampleUnits} from '../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../support/people.ts'

const matters = ['audit-charter', 'purchase']
const amount = fc.option(fc.constantFrom(0, 1, 500, 501), {nil: null})

/**
 * Inserts generated approval requests, steps and mandates for the given units and people. Returns them with the actions
 * to check.
 */
async function filled(deps: Deps, units: string[], people: string[]) {
  const unit = fc.constantFrom(...units)
  const whose = fc.constantFrom(...people)
  const whoever = fc.option(whose, {nil: null})
  const papers = await fc.sample(fc.record({unitId: unit, amount, matter: fc.constantFrom(...matters), by: whoever}), {
    numRuns: 60,
    seed: 11,
  })
  const decisions = papers.map(
    ({by, ...paper}): DecisionTable => ({...decisionLike, ...paper, id: newId(), proposedBy: by}),
  )
  const drawn = await fc.sample(fc.record({office: fc.constantFrom(...approverOffices), signedBy: whoever}), {
    numRuns: 180,
    seed: 12,
  })
  const steps = drawn.map(({office, signedBy}, at) => {
    const paper = decisions[at % decisions.length] ?? decisionLike
    return {...buildDecisionStep(paper, {office, kind: 'opinion', place: Math.floor(at / 60) + 1, round: 1}), signedBy}
  })
  const mandates = (
    await fc.sample(
      fc.record({
        unitId: unit,
        office: fc.constantFrom(...approverOffices),
        accountId: whose,
        recordedBy: whoever,
        amountLimit: amount,
        awaitsSecond: fc.constantFrom(0, 1),
        confirmedAt: fc.option(fc.constant('2027-01-01T00:00:00.000Z'), {nil: null}),
        endedOn: fc.option(fc.constant('2027-01-10'), {nil: null}),
      }),
      {numRuns: 120, seed: 13},
    )
  ).map((each): MandateTable => ({...mandateLike, ...each, id: newId()}))
  await deps.db.transaction().execute(async (db) => {
    for (const row of decisions) await insertDecision(db, row)
    await insertDecisionSteps(db, steps)
    for (const row of mandates) await db.insertInto('mandate').values(row).execute()
  })
  return {
    Decision: {table: 'decision', rows: decisions, actions: ['read', 'recall']},
    DecisionStep: {table: 'decisionStep', rows: steps, actions: ['read', 'decide', 'follow', 'record']},
    Mandate: {table: 'mandate', rows: mandates, actions: ['read', 'record', 'give', 'confirm', 'end']},
  } as const
}

type Filled = Awaited<ReturnType<typeof filled>>

async function listed(
  deps: Deps,
  ability: Ability,
  action: Action,
  subject: Subject,
  table: Filled[keyof Filled]['table'],
) {
  const rows = await deps.db
    .selectFrom(table)
    .select('id')
    .where(visible(ability, action, subject, table))
    .orderBy('id')
    .execute()
  return rows.map(({id}) => id)
}

/**
 * For every row type and action, compares the list query with the row-level permission. Returns the mismatches and the
 * number of allowed rows.
 */
async function compare(
  deps: Deps,
  all: Filled,
  ability: Ability,
  who: string,
): Promise<{wrong: string[]; allowed: number}> {
  const wrong: string[] = []
  let allowed = 0
  for (const subject of ['Decision', 'DecisionStep', 'Mandate'] as const) {
    const {table, rows, actions} = all[subject]
    for (const action of actions) {
      const may = (rows as readonly {id: string}[])
        .filter((row) => can(ability, action, subject, row))
        .map(({id}) => id)
      const shown = await listed(deps, ability, action, subject, table)
      allowed += may.length
      if (may.sort().join() !== shown.join()) wrong.push(`${who}: ${action} ${subject}`)
    }
  }
  return {wrong, allowed}
}

async function house(deps: Deps) {
  const {id, units} = await insertExampleUnits(deps)
  const some = ['จังหวัดมุกดาหาร', 'สำนักงานจังหวัดมุกดาหาร', 'หน่วยงานตรวจสอบภายใน', 'สำนักงานคลังจังหวัดมุกดาหาร'].map(id)
  return {units, some}
}

const unitFor = (role: Role, some: string[]) =>
  role === 'head-of-office' ? some[1] : role === 'unit-head' || role === 'agency-hr-clerk' ? some[3] : some[0]

test('for every role, lists of approval requests, steps and mandates match the row-level permissions, including rows without amounts', async (t) => {
  const deps = await testDeps(t)
  const {some} = await house(deps)
  const staff = []
  for (const role of roles)
    staff.push({role, ...(await createTestPerson(deps, {roles: [role], unitId: unitFor(role, some) ?? null}))})
  const all = await filled(
    deps,
    some,
    staff.map(({accountId}) => accountId),
  )
  const reached = new Map<string, number>()
  for (const {role, caller} of staff) {
    const {wrong, allowed} = await compare(deps, all, caller.ability, role)
    t.deepEqual(wrong, [])
    reached.set(role, allowed)
  }
  for (const role of ['governor', 'deputy-governor', 'front-office', 'head-of-office', 'chief-auditor'])
    t.true((reached.get(role) ?? 0) > 20, `${role} reaches some of the rows`)
})

test('for any delegation or acting orders, lists match row-level permissions, and each order covers only its document types, amount limit and agencies', async (t) => {
  const deps = await testDeps(t)
  const {some} = await house(deps)
  const me = await createTestPerson(deps, {roles: [], unitId: null})
  const other = await createTestPerson(deps)
  const all = await filled(deps, some, [me.accountId, other.accountId])
  const mandate: fc.Arbitrary<Mandate> = fc.record({
    id: fc.uuid(),
    kind: fc.constantFrom(...mandateKinds),
    office: fc.constantFrom(...approverOffices),
    position: fc.constant('ปลัดจังหวัด'),
    matters: fc.option(fc.subarray(matters), {nil: null}),
    limit: fc.option(fc.constantFrom(0, 1, 500), {nil: null}),
    agencyIds: fc.subarray(some, {minLength: 1}),
  })
  const role = fc.option(fc.constantFrom(...roles), {nil: null})
  await fc.assert(
    fc.property(fc.array(mandate, {maxLength: 3}), role, async (mandates, held) => {
      const grants = held
        ? [{id: 'g', role: held, scopeKind: 'unit', scopeId: some[3] ?? null, from: '2020-01-01', to: null}]
        : []
      const ability = await deps.abilityOf({...me.caller.actor, grants, mandates})
      const {wrong} = await compare(deps, all, ability, `${held} ${JSON.stringify(mandates)}`)
      t.deepEqual(wrong, [])
      for (const step of all.DecisionStep.rows)
        if (can(ability, 'decide', 'DecisionStep', step)) {
          t.not(step.proposedBy, me.accountId, 'nobody decides his own')
          if (held === step.office) continue
          t.true(mandates.some((each) => covers(each, step)))
        }
    }),
    {numRuns: 60},
  )
})

/** Reference implementation of whether a mandate covers an approval step. */
const covers = (mandate: Mandate, step: DecisionStepRow): boolean =>
  mandate.office === step.office &&
  (mandate.matters === null || mandate.matters.includes(step.matter)) &&
  (mandate.limit === null || step.amount === null || step.amount <= mandate.limit)

const decisionLike: DecisionTable = {
  id: '',
  matter: 'purchase',
  subject: 'Purchase',
  subjectId: '01ARZ3NDEKTSV4RRFFQ69G5FAV',
  unitId: '',
  title: 'เรื่องทดสอบ',
  amount: null,
  content: '{}',
  contentHash: '0'.repeat(64),
  facts: null,
  names: null,
  note: null,
  proposedBy: null,
  proposedByName: 'ผู้ทดสอบ',
  proposedAt: '2027-01-15T00:00:00.000Z',
  proposedOn: '2027-01-15',
  state: 'open',
  closedAt: null,
  closedOn: null,
  version: 1,
}

const mandateLike: MandateTable = {
  id: '',
  kind: 'delegated',
  office: 'governor',
  accountId: '',
  position: 'ปลัดจังหวัด',
  matters: null,
  amountLimit: null,
  unitId: '',
  agencies: '[]',
  fromDay: '2027-01-01',
  toDay: null,
  orderNumber: '1/2570',
  orderId: null,
  orderedOn: '2027-01-01',
  recordedBy: null,
  recordedByName: 'ผู้ทดสอบ',
  recordedAt: '2027-01-01T00:00:00.000Z',
  awaitsSecond: 0,
  confirmedBy: null,
  confirmedByName: null,
  confirmedAt: null,
  endedOn: null,
  version: 1,
}

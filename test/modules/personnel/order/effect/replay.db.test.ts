// Runs orders, cancellations, corrections and imports in random sequences, and compares the personnel file with a
// reference model. The model is a plain list of recorded values. The two must agree on what was in effect on any date,
// according to the data recorded by any other date.

import test from 'ava'
import * as fc from 'fast-check'
import {transact} from '#core'
import {Refusal} from '#lib'
import {importOfficials} from '#modules/personnel'
import {applyDueChangesNightly} from '#modules/personnel/official/forthcoming/forthcoming.actions.ts'
import {buildOfficialRecordAsOf} from '#modules/personnel/official/moment/moment.file.ts'
import {correctOfficial} from '#modules/personnel/official/official.actions.ts'
import {loadOfficialDatedRows} from '#modules/personnel/official/official-file.store.ts'
import type {OfficialRow} from '#modules/personnel/official/official-row.ts'
import {draftOrderFromExternalOriginal} from '#modules/personnel/order/draft/draft.actions.ts'
import {applyOrders} from '#modules/personnel/order/effect/effect.actions.ts'
import {addOrderLine} from '#modules/personnel/order/line/line.actions.ts'
import {putRecordedOrderInForce} from '#modules/personnel/order/order.actions.ts'
import type {OrderKind} from '#modules/personnel/order/order.ts'
import type {JobRun} from '#services/jobs'
import {addDays, type Day} from '#thai'
import {testDeps} from '../../../../support/app.ts'
import {consoleCaller} from '../../../../support/console.ts'
import {insertOfficialFromForm, newOfficialInput} from '../../../../support/modules/personnel/official-form.ts'
import {orderHeadingInput, orderLineInput} from '../../../../support/modules/personnel/orders.ts'
import {
  buildPersonnelWorkbook,
  personnelWorkbookRow,
  treasuryOfficeName,
} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../../support/people.ts'
import {getPropertyTestRunCount} from '../../../../support/property-runs.ts'

const begin: Day = '2027-01-15'
const pays = [2_000_000, 2_547_000, 3_000_000, 3_500_000]
const offices = [treasuryOfficeName, 'สำนักงานจังหวัดมุกดาหาร']

type Step = {waits: number; who: number} & (
  | {verb: 'order'; kind: 'salary' | 'relocate' | 'second' | 'resign'; from: number; lasts: number; to: number}
  | {verb: 'cancel'; which: number}
  | {verb: 'import'; to: number}
  | {verb: 'correct'; to: number}
  | {verb: 'change'; from: number; to: number}
)

const step: fc.Arbitrary<Step> = fc
  .tuple(
    fc.record({waits: fc.constantFrom(0, 0, 1, 5, 20), who: fc.nat(1)}),
    fc.oneof(
      {
        weight: 5,
        arbitrary: fc.record({
          verb: fc.constant('order' as const),
          kind: fc.constantFrom('salary', 'salary', 'relocate', 'second', 'resign'),
          from: fc.integer({min: -12, max: 12}),
          lasts: fc.integer({min: 0, max: 15}),
          to: fc.nat(3),
        }),
      },
      {weight: 3, arbitrary: fc.record({verb: fc.constant('cancel' as const), which: fc.nat(1)})},
      {weight: 1, arbitrary: fc.record({verb: fc.constant('import' as const), to: fc.nat(3)})},
      {weight: 2, arbitrary: fc.record({verb: fc.constant('correct' as const), to: fc.nat(3)})},
      {
        weight: 1,
        arbitrary: fc.record({
          verb: fc.constant('change' as const),
          from: fc.integer({min: -5, max: 10}),
          to: fc.nat(3),
        }),
      },
    ),
  )
  .map(([when, what]) => ({...when, ...what}) as Step)

type Kind = 'pay' | 'unit' | 'status'
type Statement = {kind: Kind; from: Day; value: unknown; at: string; until: string | null; order: string | null}

const always: Day = '0000-00-00'
const endOf = (day: Day) => `${day}T17:00:00.000Z`

/**
 * Returns the value of the given `kind`, such as pay, that the reference model expects to be in effect on `day`. Only
 * data recorded by the end of the date `known` is used, or all data if `known` is null.
 */
function saidOn(said: readonly Statement[], kind: Kind, day: Day, known: Day | null): unknown {
  const holding = said
    .filter((one) => one.kind === kind && one.from <= day)
    .filter(({at, until}) =>
      known === null ? until === null : at < endOf(known) && (until === null || until >= endOf(known)),
    )
    .sort((a, b) => (a.from === b.from ? (a.at < b.at ? 1 : -1) : a.from < b.from ? 1 : -1))
  return holding[0]?.value
}

/** Returns the start date of the salary that is in force on `day`. */
const latestPay = (said: readonly Statement[], day: Day): Day | undefined =>
  said
    .filter(({kind, from, until}) => kind === 'pay' && until === null && from <= day)
    .map(({from}) => from)
    .sort()
    .at(-1)

const thai = (day: Day) => {
  const [year, month, date] = day.split('-').map(Number)
  return `${date}/${month}/${Number(year) + 543}`
}

test('after any sequence of orders, corrections and imports, queries by effective date and by recording date match a reference model', async (t) => {
  t.timeout(280_000)
  const base = await testDeps(t)
  let today = begin
  let seconds = 0
  // Timestamps fall on the simulated date and are all different.
  const now = () => {
    seconds += 1
    return new Date(Date.parse(`${today}T01:00:00.000Z`) + seconds).toISOString()
  }
  const deps = {...base, clock: {now, today: () => today}}
  const {id, units} = await insertExampleUnits(deps)
  const provinceId = units[0]?.provinceId ?? ''
  const unitIds = offices.map(id)
  const hr = (await createTestPerson(deps, {roles: ['hr-head'], unitId: provinceId})).caller
  const run = {caller: await consoleCaller(deps), signal: new AbortController().signal} as JobRun
  let number = 0

  const rowOf = async (official: string) =>
    (await deps.db
      .selectFrom('official')
      .selectAll()
      .where('id', '=', official)
      .executeTakeFirstOrThrow()) as OfficialRow

  const property = fc.property(fc.array(step, {minLength: 1, maxLength: 14}), async (steps) => {
    today = begin
    const people: {id: string; number: number; said: Statement[]}[] = []
    for (let each = 0; each < 2; each += 1) {
      number += 1
      const {id: official, createdAt: at} = await insertOfficialFromForm(deps, number, unitIds[0] ?? '', {
        positionSince: '',
      })
      const say = (kind: Kind, value: unknown): Statement => ({
        kind,
        from: always,
        value,
        at,
        until: null,
        order: null,
      })
      const said = [say('pay', 2_547_000), say('unit', unitIds[0]), say('status', 'ปฏิบัติราชการ')]
      people.push({id: official, number, said})
    }
    const orders: {
      id: string
      kind: OrderKind
      corrects: string | null
      who: number
      step: Step | null
      done: boolean
    }[] = []

    /** Runs the nightly jobs, and adds the effects of the newly applied orders to the reference model. */
    const night = async () => {
      await applyOrders(deps, run)
      await applyDueChangesNightly(deps, run)
      const open = orders.filter(({done}) => !done).map((order) => order.id)
      if (open.length === 0) return
      const applied = await deps.db
        .selectFrom('personnelOrder')
        .select(['id', 'effectiveOn', 'appliedAt'])
        .where('id', 'in', open)
        .where('state', '=', 'applied')
        .orderBy('effectiveOn')
        .orderBy('id')
        .execute()
      for (const {id: orderId, effectiveOn, appliedAt} of applied) {
        const order = orders.find((each) => each.id === orderId)
        const whose = people[order?.who ?? 0]
        if (!order || !whose || appliedAt === null) continue
        order.done = true
        if (order.kind === 'cancel') {
          for (const one of whose.said) if (one.order === order.corrects && one.until === null) one.until = appliedAt
          for (const each of orders) if (each.id === order.corrects) each.done = true
          continue
        }
        const input = order.step
        if (input?.verb !== 'order') continue
        const say = (kind: Kind, from: Day, value: unknown) =>
          whose.said.push({kind, from, value, at: appliedAt, until: null, order: orderId})
        const unit = unitIds[input.to % 2]
        const before = {
          unit: saidOn(whose.said, 'unit', today, null),
          status: saidOn(whose.said, 'status', today, null),
        }
        if (input.kind === 'salary' || input.kind === 'relocate') say('pay', effectiveOn, pays[input.to])
        if (input.kind === 'relocate' || input.kind === 'second') say('unit', effectiveOn, unit)
        if (input.kind === 'second') {
          say('status', effectiveOn, 'ช่วยราชการ')
          const back = addDays(effectiveOn, input.lasts + 1)
          say('unit', back, before.unit)
          say('status', back, before.status)
        }
        if (input.kind === 'resign') say('status', effectiveOn, 'พ้นจากราชการ')
      }
    }

    const unlessRefused = async (act: () => Promise<void>) => {
      try {
        await act()
      } catch (error) {
        if (!(error instanceof Refusal)) throw error
      }
    }

    const act = async (input: Step) => {
      const whose = people[input.who]
      if (!whose) return
      if (input.verb === 'order') {
        const effectiveOn = addDays(today, input.from)
        const line = orderLineInput(whose.id, {
          toUnitId: input.kind === 'relocate' || input.kind === 'second' ? (unitIds[input.to % 2] ?? null) : null,
          toSalary: input.kind === 'salary' || input.kind === 'relocate' ? (pays[input.to] ?? null) : null,
          untilOn: input.kind === 'second' ? addDays(effectiveOn, input.lasts) : null,
        })
        const orderId = await transact(deps, hr, async (tx) => {
          const made = await draftOrderFromExternalOriginal(
            tx,
            deps,
            provinceId,
            orderHeadingInput({kind: input.kind, effectiveOn}),
          )
          await addOrderLine(tx, made, line)
          await putRecordedOrderInForce(tx, deps, made, {version: 1})
          return made
        })
        orders.push({id: orderId, kind: input.kind, corrects: null, who: input.who, step: input, done: false})
      } else if (input.verb === 'cancel') {
        const original = orders.filter(({kind}) => kind !== 'cancel').at(-1 - input.which)
        if (!original) return
        const head = orderHeadingInput({kind: 'cancel', correctsOrderId: original.id, effectiveOn: today})
        const orderId = await transact(deps, hr, async (tx) => {
          const made = await draftOrderFromExternalOriginal(tx, deps, provinceId, head)
          await putRecordedOrderInForce(tx, deps, made, {version: 1})
          return made
        })
        orders.push({id: orderId, kind: 'cancel', corrects: original.id, who: original.who, step: null, done: false})
      } else if (input.verb === 'import') {
        const row = await rowOf(whose.id)
        const salary = pays[input.to] ?? 0
        if (row.salary === salary) return
        const unit = units.find((each) => each.id === row.unitId)?.name ?? ''
        const same = {firstName: 'สมชาย', surname: 'ใจดี', unit, salary: salary / 100}
        const bytes = await buildPersonnelWorkbook(
          [personnelWorkbookRow(whose.number, same)],
          ['nationalId', 'title', 'firstName', 'surname', 'birthDate', 'enteredOn', 'unit', 'salary'],
        )
        const report = await importOfficials(deps, run.caller, bytes, {answers: {'newer:all': 'workbook'}})
        // An import must refuse to overwrite a salary that an order set. If it refuses, accept a match with any ordered
        // amount, because a later manual correction may have set that same amount again.
        const ordered = whose.said.filter(({kind, order}) => kind === 'pay' && order !== null)
        if (report.refused === 1) {
          t.true(ordered.some(({value}) => value === row.salary))
          return
        }
        t.is(report.changed, 1, JSON.stringify(report))
        t.false(ordered.some(({from, until}) => until === null && from === latestPay(whose.said, today)))
        const {changedAt: at} = await rowOf(whose.id)
        for (const one of whose.said) if (one.kind === 'pay' && one.from === today && one.until === null) one.until = at
        whose.said.push({kind: 'pay', from: today, value: salary, at, until: null, order: null})
      } else {
        const row = await rowOf(whose.id)
        const salary = pays[input.to] ?? 0
        const body = {
          ...newOfficialInput(whose.number, row.unitId, {
            positionSince: row.positionSince ? thai(row.positionSince) : '',
          }),
          nationalId: '',
          status: row.status,
          salary: String(salary / 100),
          salaryManner: input.verb === 'correct' ? 'correction' : 'change',
          salarySince: input.verb === 'correct' ? '' : thai(addDays(today, input.from)),
          reason: 'คำสั่งจังหวัดที่ 1/2570',
          version: String(row.version),
        }
        await transact(deps, hr, (tx) => correctOfficial(tx, deps.keys, whose.id, body))
        const {changedAt: at} = await rowOf(whose.id)
        const held = whose.said.filter(({kind, until}) => kind === 'pay' && until === null)
        if (input.verb === 'correct') {
          const current = held.filter(({from}) => from <= today).sort((a, b) => (a.from < b.from ? 1 : -1))[0]
          if (current) current.until = at
          whose.said.push({kind: 'pay', from: current?.from ?? always, value: salary, at, until: null, order: null})
        } else {
          const from = addDays(today, input.from)
          for (const one of held) if (one.from === from) one.until = at
          whose.said.push({kind: 'pay', from, value: salary, at, until: null, order: null})
        }
      }
    }

    for (const input of steps) {
      for (let day = 0; day < input.waits; day += 1) {
        today = addDays(today, 1)
        await night()
      }
      await unlessRefused(() => act(input))
      await night()
    }
    for (const {id: official, said} of people) {
      const row = await rowOf(official)
      const told = {pay: row.salary, unit: row.unitId, status: row.status}
      for (const kind of ['pay', 'unit', 'status'] as const)
        t.is(told[kind] as unknown, saidOn(said, kind, today, null), `${kind} of today`)
      const file = {row, rows: await loadOfficialDatedRows(deps.db, official), entries: []}
      for (const known of [null, begin, addDays(begin, 4), addDays(begin, 21), today])
        for (let day = addDays(begin, -14); day <= addDays(today, 30); day = addDays(day, 1)) {
          const then = buildOfficialRecordAsOf(file, {asOf: day, knownOn: known}, today)
          const shown = {pay: then.salary, unit: then.unitId, status: then.status}
          for (const kind of ['pay', 'unit', 'status'] as const)
            if (shown[kind] !== saidOn(said, kind, day, known))
              t.fail(
                `${kind} of ${day} as known on ${known}: ${shown[kind]}, replayed ${saidOn(said, kind, day, known)}`,
              )
        }
    }
  })
  await t.notThrowsAsync(fc.assert(property, {numRuns: getPropertyTestRunCount(60), endOnFailure: false}))
})

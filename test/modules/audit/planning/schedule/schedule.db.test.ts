import test from 'ava'
import fc from 'fast-check'
import {type Tx, transact} from '#core'
import {Refusal} from '#lib'
import {moveSlot, removeSlot, scheduleAuditor, splitSlot} from '#modules/audit/planning/schedule/slot.actions.ts'
import {
  listSlotWarnings,
  type SlotWarningKind,
  slotWarningKinds,
  splitSlotPeriod,
  validateSlot,
} from '#modules/audit/planning/schedule/slot.ts'
import {
  apportionByWeight,
  countDistinctWorkingDays,
  countSpanDays,
  intersectSpans,
  personDaysByMonth,
} from '#modules/audit/planning/schedule/working-time.ts'
import {addDays, buildDefaultHolidayCalendar, daysBetween} from '#thai'
import {setUpUnscheduledEngagement} from '../../../../support/modules/audit/schedule.ts'

const calendar = buildDefaultHolidayCalendar()
const start = '2027-10-01'
const day = fc.integer({min: 0, max: 360}).map((count) => addDays(start, count))
const slot = fc.record({
  fromDay: day,
  length: fc.integer({min: 1, max: 60}),
  part: fc.double({min: 0, max: 1, noNaN: true}),
})
const slotOf = ({fromDay, length, part}: {fromDay: string; length: number; part: number}) => ({
  fromDay,
  toDay: addDays(fromDay, length - 1),
  personDays: Math.max(1, Math.round(part * length)),
})

test('distributing a total by weights preserves the total, and gives nothing to a zero weight', (t) => {
  fc.assert(
    fc.property(fc.nat(400), fc.array(fc.nat(31), {minLength: 1, maxLength: 14}), (total, weights) => {
      const parts = apportionByWeight(total, weights)
      t.is(
        parts.reduce((sum, each) => sum + each, 0),
        total,
      )
      if (weights.some((each) => each > 0))
        for (const [at, weight] of weights.entries()) if (weight === 0) t.is(parts[at], 0)
    }),
  )
})

test('a slot’s monthly person-days add up to the slot’s total', (t) => {
  fc.assert(
    fc.property(slot, (input) => {
      const own = slotOf(input)
      const months = [...personDaysByMonth(own, calendar).values()]
      t.is(
        months.reduce((sum, each) => sum + each, 0),
        own.personDays,
      )
    }),
  )
})

test('working days in overlapping periods are counted once', (t) => {
  const span = {fromDay: '2027-11-01', toDay: '2027-11-05'}
  t.is(countDistinctWorkingDays([span, {fromDay: '2027-11-03', toDay: '2027-11-08'}, span], calendar), 6)
})

test('splitting a slot preserves its dates and person-days, and each part gets at least one person-day and no more than its length', (t) => {
  fc.assert(
    fc.property(slot, fc.nat(58), (input, after) => {
      const own = slotOf(input)
      fc.pre(countSpanDays(own) > 1 && own.personDays > 1)
      const onDay = addDays(own.fromDay, 1 + (after % (countSpanDays(own) - 1)))
      const [first, second] = splitSlotPeriod(own, onDay, calendar)
      t.is(first.fromDay, own.fromDay)
      t.is(second.toDay, own.toDay)
      t.is(daysBetween(first.toDay, second.fromDay), 1)
      t.is(first.personDays + second.personDays, own.personDays)
      for (const part of [first, second]) t.true(part.personDays >= 1 && part.personDays <= countSpanDays(part))
    }),
    {numRuns: 500},
  )
})

test('a slot gets an overlap error or warning exactly when it overlaps another slot of the same auditor', (t) => {
  fc.assert(
    fc.property(slot, slot, fc.boolean(), (one, other, same) => {
      const there = {...slotOf(other), officialId: 'a', engagementId: same ? 'x' : 'y', title: 'อีกงาน'}
      const placed = {...slotOf(one), officialId: 'a'}
      const around = {
        name: 'ก',
        engagementId: 'x',
        fiscalYear: 2571,
        plannedMonths: null,
        slots: [there],
        leaves: [],
        calendar,
      }
      const told = same
        ? validateSlot(placed, around).some(({message}) => message.key === 'schedule.problem.placedAlready')
        : listSlotWarnings(placed, around).some(({kind}) => kind === 'engagement')
      t.is(told, intersectSpans(placed, there) !== null)
    }),
  )
})

type Step =
  | {verb: 'place'; what: number; who: number; from: number; length: number; days: number; accept: boolean}
  | {verb: 'move'; which: number; who: number; from: number; length: number; days: number; accept: boolean}
  | {verb: 'split'; which: number; after: number}
  | {verb: 'remove'; which: number}

const placed = {
  who: fc.nat(1),
  from: fc.nat(14),
  length: fc.integer({min: 1, max: 12}),
  days: fc.integer({min: 1, max: 3}),
  accept: fc.boolean(),
}
const step: fc.Arbitrary<Step> = fc.oneof(
  {weight: 4, arbitrary: fc.record({verb: fc.constant('place' as const), what: fc.nat(2), ...placed})},
  {weight: 2, arbitrary: fc.record({verb: fc.constant('move' as const), which: fc.nat(9), ...placed})},
  {weight: 1, arbitrary: fc.record({verb: fc.constant('split' as const), which: fc.nat(9), after: fc.nat(11)})},
  {weight: 1, arbitrary: fc.record({verb: fc.constant('remove' as const), which: fc.nat(9)})},
)

test('after any sequence of schedule changes, an auditor’s slots overlap only with a recorded reason', async (t) => {
  const {deps, chief, head, other, what, special} = await setUpUnscheduledEngagement(t)
  const works = [what, await special('ตรวจสอบ ก'), await special('ตรวจสอบ ข')]
  const slots = () => deps.db.selectFrom('engagementSlot').selectAll().orderBy('id').execute()
  const act = async (one: Step, tx: Tx) => {
    const rows = await slots()
    const placing = (of: Extract<Step, {accept: boolean}>) => ({
      officialId: [head, other][of.who] ?? head,
      fromDay: addDays('2027-11-01', of.from),
      toDay: addDays('2027-11-01', of.from + of.length - 1),
      personDays: Math.min(of.days, of.length),
      accept: (of.accept ? slotWarningKinds : []) as readonly SlotWarningKind[],
      reason: of.accept ? 'เร่งด่วน' : null,
    })
    if (one.verb === 'place') return scheduleAuditor(tx, {what: works[one.what] ?? what, ...placing(one)})
    const row = rows[one.which % Math.max(1, rows.length)]
    if (!row) return null
    if (one.verb === 'move') return moveSlot(tx, row.id, {...placing(one), version: row.version})
    if (one.verb === 'remove') return removeSlot(tx, row.id, row.version)
    const before = rows.reduce((sum, {personDays}) => sum + personDays, 0)
    await splitSlot(tx, row.id, {onDay: addDays(row.fromDay, one.after), version: row.version})
    const after = await tx.db.selectFrom('engagementSlot').select('personDays').execute()
    t.is(after.length, rows.length + 1)
    t.is(
      after.reduce((sum, {personDays}) => sum + personDays, 0),
      before,
    )
    return null
  }
  let done = 0
  let over = 0
  await fc.assert(
    fc.asyncProperty(fc.array(step, {minLength: 10, maxLength: 16, size: 'max'}), async (steps) => {
      for (const {id, version} of await slots()) await transact(deps, chief.caller, (tx) => removeSlot(tx, id, version))
      for (const one of steps) {
        try {
          await transact(deps, chief.caller, (tx) => act(one, tx))
          done += 1
        } catch (error) {
          if (!(error instanceof Refusal)) throw error
        }
        const rows = await slots()
        for (const [at, a] of rows.entries())
          for (const b of rows.slice(at + 1)) {
            if (a.officialId !== b.officialId || !intersectSpans(a, b)) continue
            over += 1
            t.not(a.engagementId, b.engagementId)
            t.true(a.reason !== null || b.reason !== null)
          }
      }
    }),
    {numRuns: 25},
  )
  t.true(done > 50 && over > 10, `${done} steps, ${over} over one another`)
})

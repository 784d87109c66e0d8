import test from 'ava'
import * as fc from 'fast-check'
import {type Tx, transact} from '#core'
import {Refusal} from '#lib'
import {moveSlot, removeSlot, scheduleAuditor, splitSlot} from '#modules/audit/planning/schedule/slot.actions.ts'
import {type SlotWarningKind, slotWarningKinds} from '#modules/audit/planning/schedule/slot.ts'
import {intersectSpans} from '#modules/audit/planning/schedule/working-time.ts'
import {addDays} from '#thai'
import {setUpUnscheduledEngagement} from '../../../../support/modules/audit/schedule.ts'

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
    fc.property(fc.array(step, {minLength: 10, maxLength: 16, size: 'max'}), async (steps) => {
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

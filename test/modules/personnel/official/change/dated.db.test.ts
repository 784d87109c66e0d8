import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {type Deps, transact} from '#core'
import {fixedDateClock, Refusal} from '#lib'
import type {OfficialFormBody} from '#modules/personnel/official/change/form.ts'
import {applyDueChangesNightly} from '#modules/personnel/official/forthcoming/forthcoming.actions.ts'
import {correctOfficial} from '#modules/personnel/official/official.actions.ts'
import {fieldsByOfficialHistoryKind, officialHistoryKinds} from '#modules/personnel/official/official-correction.ts'
import {loadOfficialDatedRows, type OfficialHistoryKind} from '#modules/personnel/official/official-file.store.ts'
import type {OfficialRow} from '#modules/personnel/official/official-row.ts'
import type {JobRun} from '#services/jobs'
import {addDays, type Day} from '#thai'
import {testDay, testDeps} from '../../../../support/app.ts'
import {consoleCaller} from '../../../../support/console.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'

/**
 * One generated step of the test. Either a user changes or corrects part of an official's history, such as the salary,
 * or the clock advances by some days.
 */
type Move = {kind: OfficialHistoryKind; manner: 'change' | 'correction'; days: number | null; value: number}
type Step = Move | {pass: number}

const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.record({
      kind: fc.constantFrom<OfficialHistoryKind>('posting', 'salary', 'status'),
      manner: fc.constantFrom<'change' | 'correction'>('change', 'correction'),
      days: fc.option(fc.integer({min: -40, max: 40}), {nil: null, freq: 4}),
      value: fc.integer({min: 0, max: 3}),
    }),
  },
  {weight: 2, arbitrary: fc.record({pass: fc.integer({min: 1, max: 30})})},
)

const sayings: Record<OfficialHistoryKind, (value: number) => [field: string, typed: string, stored: string | number]> =
  {
    posting: (value) => ['positionTitle', `ตำแหน่ง${'กขคง'[value]}`, `ตำแหน่ง${'กขคง'[value]}`],
    salary: (value) => ['salary', String(20_000 + value), (20_000 + value) * 100],
    status: (value) => {
      const status = ['ปฏิบัติราชการ', 'ช่วยราชการ', 'ลาศึกษาต่อ', 'พักราชการ'][value] ?? ''
      return ['status', status, status]
    },
  }

/** Converts an official’s database row to the text values of the correction form. */
const formOf = (row: OfficialRow): Record<string, string> => {
  const shown = (value: unknown) => (value === null ? '' : String(value))
  const {salary, probationExtended: _, absenceExcused: __, ...rest} = row
  return {
    ...Object.fromEntries(Object.entries(rest).map(([field, value]) => [field, shown(value)])),
    salary: salary === null ? '' : String(salary / 100),
  }
}

const ended = {signal: new AbortController().signal} as JobRun

/**
 * The expected history of an official. For each kind of history, such as the salary, it lists the values with their
 * start dates, latest first.
 */
type Ledger = Record<OfficialHistoryKind, {from: Day | null; value: string | number}[]>

/** Applies a change or correction to the reference model. */
function pencil(ledger: Ledger, {kind, manner, value}: Move, since: Day | null, today: Day) {
  const list = ledger[kind]
  const stored = sayings[kind](value)[2]
  const current = list.findIndex(({from}) => from === null || from <= today)
  if (manner === 'correction') list[current] = {from: since ?? list[current]?.from ?? null, value: stored}
  else ledger[kind] = [{from: since, value: stored}, ...list.filter(({from}) => from !== since)]
  ledger[kind].sort((a, b) => ((a.from ?? '') < (b.from ?? '') ? 1 : -1))
}

const isMove = (each: Step): each is Move => 'kind' in each

test('an official’s current values always match the dated rows in force, after any changes, corrections and future-dated changes', async (t) => {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const caller = await consoleCaller(deps)
  let number = 0
  const property = fc.property(fc.array(step, {minLength: 1, maxLength: 12}), async (steps) => {
    deps.clock = fixedDateClock(testDay)
    number += 1
    const {id: officialId} = await insertOfficialFromForm(deps, number, id(treasuryOfficeName))
    const row = () => officialOf(deps, officialId)
    const first = await row()
    const ledger: Ledger = {
      posting: [{from: '2022-04-01', value: first.positionTitle ?? ''}],
      salary: [{from: null, value: first.salary ?? 0}],
      status: [{from: null, value: first.status}],
    }
    for (const each of steps) {
      const today = deps.clock.today()
      if (isMove(each)) {
        const since = each.days === null ? null : addDays(today, each.days)
        if (await taken(deps, caller, await row(), each, since)) pencil(ledger, each, since, today)
      } else {
        deps.clock = fixedDateClock(addDays(today, each.pass))
        await applyDueChangesNightly(deps, {...ended, caller})
      }
      await agrees(t, deps, officialId, ledger)
    }
  })
  await fc.assert(property, {numRuns: 60})
})

const officialOf = async (deps: Deps, id: string) =>
  (await deps.db.selectFrom('official').selectAll().where('id', '=', id).executeTakeFirstOrThrow()) as OfficialRow

/** Sends the form with one value changed. Returns whether it was accepted. */
async function taken(
  deps: Deps,
  caller: Awaited<ReturnType<typeof consoleCaller>>,
  row: OfficialRow,
  {kind, manner, value}: Move,
  since: Day | null,
): Promise<boolean> {
  const [field, typed] = sayings[kind](value)
  const form = {
    ...formOf(row),
    [field]: typed,
    [`${kind}Manner`]: manner,
    [`${kind}Since`]: since ?? '',
    nationalId: '',
    reason: 'ก',
  }
  try {
    await transact(deps, caller, (tx) => correctOfficial(tx, deps.keys, row.id, form as OfficialFormBody))
    return true
  } catch (error) {
    if (error instanceof Refusal && error.kind === 'invalid') return false
    throw error
  }
}

async function agrees(t: ExecutionContext, deps: Deps, id: string, ledger: Ledger): Promise<void> {
  const row = await officialOf(deps, id)
  const rows = await loadOfficialDatedRows(deps.db, id)
  const today = deps.clock.today()
  for (const kind of officialHistoryKinds) {
    const [field] = sayings[kind](0)
    const holding = rows[kind].filter(({supersededAt}) => supersededAt === null) as unknown as Record<string, unknown>[]
    t.deepEqual(
      holding.map((each) => ({from: each.validFrom, value: each[field]})),
      ledger[kind],
    )
    const latest = holding.find(({validFrom}) => validFrom === null || String(validFrom) <= today)
    for (const each of fieldsByOfficialHistoryKind[kind]) t.is(row[each], latest?.[each] as never, `${kind} ${each}`)
    for (const each of holding) t.is(each.pending, each.validFrom !== null && String(each.validFrom) > today ? 1 : 0)
  }
}

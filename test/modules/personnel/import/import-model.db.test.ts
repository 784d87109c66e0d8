import test from 'ava'
import * as fc from 'fast-check'
import {type Deps, transact} from '#core'
import {importOfficials} from '#modules/personnel'
import {scheduleImportJob} from '#modules/personnel/import/import.actions.ts'
import {decryptNationalId} from '#modules/personnel/official/official-row.ts'
import {runJobs} from '#services/jobs'
import {testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {
  allWorkbookFields,
  buildPersonnelWorkbook,
  fakeNationalId,
  personnelWorkbookRow,
} from '../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {getPropertyTestRunCount} from '../../../support/property-runs.ts'

/** The fields of an official that the files of this test change. */
type ImportModelPayload = {
  salary: number
  phone: string | null
  positionLevel: string
  positionSince: string
  status: string
}

type Row = {number: number; said: ImportModelPayload}

type Step = {verb: 'import'; rows: Row[]; withPhone: boolean} | {verb: 'undo'; which: number}

/** The expected register, and what each import did to it. */
type Model = {
  people: Map<number, ImportModelPayload & {version: number}>
  imports: {created: number[]; changed: Map<number, ImportModelPayload>; left: Map<number, number>; isUndone: boolean}[]
}

const payload: fc.Arbitrary<ImportModelPayload> = fc.record({
  salary: fc.constantFrom(20_000, 25_470, 30_000.5),
  phone: fc.constantFrom(null, '042-111-111', '042-222-222'),
  positionLevel: fc.constantFrom('ปฏิบัติการ', 'ชำนาญการ', 'ชำนาญการพิเศษ'),
  positionSince: fc.constantFrom('2022-04-01', '2026-10-01', '2027-01-10'),
  status: fc.constantFrom('ปฏิบัติราชการ', 'ลาศึกษาต่อ'),
})

const rows = fc.uniqueArray(fc.record({number: fc.nat(4), said: payload}), {
  minLength: 1,
  maxLength: 4,
  selector: ({number}) => number,
})

const step: fc.Arbitrary<Step> = fc.oneof(
  {weight: 3, arbitrary: fc.record({verb: fc.constant('import' as const), rows, withPhone: fc.boolean()})},
  {weight: 2, arbitrary: fc.record({verb: fc.constant('undo' as const), which: fc.nat(5)})},
)

/**
 * Applies an import or an undo to the test's in-memory model of the register. Returns what the real code should do: the
 * import's counts, or whether the undo succeeds.
 */
function foresee(model: Model, input: Step) {
  if (input.verb === 'undo') return foreseeUndo(model, input.which)
  const made = {
    created: [] as number[],
    changed: new Map<number, ImportModelPayload>(),
    left: new Map<number, number>(),
    isUndone: false,
  }
  let unchanged = 0
  for (const {number, said} of input.rows) {
    const known = model.people.get(number)
    const wanted = {...said, phone: input.withPhone ? said.phone : (known?.phone ?? null)}
    if (!known) made.created.push(number)
    else if (JSON.stringify(plain(known)) === JSON.stringify(wanted)) {
      unchanged += 1
      continue
    } else made.changed.set(number, plain(known))
    const version = (known?.version ?? 0) + 1
    model.people.set(number, {...wanted, version})
    made.left.set(number, version)
  }
  model.imports.push(made)
  return {created: made.created.length, changed: made.changed.size, unchanged}
}

const plain = ({salary, phone, positionLevel, positionSince, status}: ImportModelPayload): ImportModelPayload => ({
  salary,
  phone,
  positionLevel,
  positionSince,
  status,
})

function foreseeUndo({people, imports}: Model, which: number): boolean | null {
  const made = imports[which]
  if (!made || made.isUndone) return null
  if ([...made.left].some(([number, version]) => people.get(number)?.version !== version)) return false
  for (const number of made.created) people.delete(number)
  for (const [number, before] of made.changed)
    people.set(number, {...before, version: (people.get(number)?.version ?? 0) + 1})
  made.isUndone = true
  return true
}

async function importsOf({db}: Deps) {
  return db.selectFrom('import').select(['id', 'state', 'version', 'touched']).orderBy('id').execute()
}

async function registerOf({db, keys}: Deps) {
  const officials = await db.selectFrom('official').selectAll().execute()
  return new Map(
    officials.map((row) => [
      Number(decryptNationalId(keys, row.nationalIdSealed).slice(1, 12)),
      {
        salary: (row.salary ?? 0) / 100,
        phone: row.phone,
        positionLevel: row.positionLevel,
        positionSince: row.positionSince,
        status: row.status,
        version: row.version,
      },
    ]),
  )
}

/**
 * Returns the mismatches between an official's current values and the official's latest valid history rows. The result
 * should be empty.
 */
async function untrueRows({db, clock}: Deps): Promise<string[]> {
  const wrong: string[] = []
  const officials = await db.selectFrom('official').selectAll().execute()
  for (const official of officials)
    for (const [table, fields] of [
      ['officialPosting', ['positionLevel', 'positionSince', 'unitId']],
      ['officialSalary', ['salary']],
      ['officialStatus', ['status']],
    ] as const) {
      const holding = await db
        .selectFrom(table)
        .selectAll()
        .where('officialId', '=', official.id)
        .where('supersededAt', 'is', null)
        .where((where) => where.or([where('validFrom', 'is', null), where('validFrom', '<=', clock.today())]))
        .orderBy('validFrom')
        .orderBy('id')
        .execute()
      const latest = holding.at(-1) as Record<string, unknown> | undefined
      const own = official as Record<string, unknown>
      if (!latest || fields.some((field) => latest[field] !== own[field]))
        wrong.push(`${table} of ${official.firstName}`)
    }
  return wrong
}

test('after any sequence of imports and undos, the register matches a reference model', async (t) => {
  t.timeout(600_000)
  const run = fc.property(fc.array(step, {minLength: 2, maxLength: 8}), async (steps) => {
    const deps = await testDeps(t)
    await insertExampleUnits(deps)
    const caller = await consoleCaller(deps)
    const model: Model = {people: new Map(), imports: []}
    for (const input of steps) {
      const expected = foresee(model, input)
      if (input.verb === 'import') {
        const fields = allWorkbookFields.filter((field) => input.withPhone || field !== 'phone')
        const bytes = await buildPersonnelWorkbook(
          input.rows.map(({number, said}) => personnelWorkbookRow(number, said)),
          fields,
        )
        t.like(await importOfficials(deps, caller, bytes), {...(expected as object), refused: 0})
      } else if (expected !== null) {
        const [id, version] = await ofImport(deps, input.which)
        await transact(deps, caller, (tx) => scheduleImportJob(tx, {id, version}, 'reverse'))
        await runJobs(deps)
        const after = (await importsOf(deps))[input.which]
        t.is(after?.state, expected ? 'reversed' : 'applied')
        t.is(after?.touched === null, expected === true)
      }
      t.deepEqual(sorted(await registerOf(deps)), sorted(model.people))
      t.deepEqual(await untrueRows(deps), [])
    }
    const events = await deps.db.selectFrom('event').select('id').where('subject', '=', 'Official').execute()
    const made = model.imports.map(({left, isUndone}) => left.size * (isUndone ? 2 : 1))
    t.is(
      events.length,
      made.reduce((sum, each) => sum + each, 0),
      'each touch of an official is one event',
    )
    await deps.db.destroy()
  })
  await fc.assert(run, {numRuns: Number(process.env.TEST_RUNS ?? getPropertyTestRunCount(12))})
})

const ofImport = async (deps: Deps, which: number): Promise<[string, number]> => {
  const row = (await importsOf(deps))[which]
  return [row?.id ?? '', row?.version ?? 0]
}

const sorted = <V>(map: Map<number, V>) => [...map].sort(([one], [other]) => one - other)

test('a generated national ID encodes the test person’s number, as the reference model assumes', (t) => {
  t.is(Number(fakeNationalId(3).slice(1, 12)), 3)
})

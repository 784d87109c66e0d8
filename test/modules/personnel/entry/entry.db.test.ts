import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {transact} from '#core'
import {fixedDateClock, invalid, Refusal} from '#lib'
import {correctEntry, endEntry, recordEntry, removeEntry} from '#modules/personnel/entry/entry.actions.ts'
import {buildEntryKindFields} from '#modules/personnel/entry/entry.fields.ts'
import {listOfficialEntries} from '#modules/personnel/entry/entry.store.ts'
import {listEntriesAsOf, thaiEndOfDayTimestamp} from '#modules/personnel/entry/entry.ts'
import {toEntryInput, validateFileEntry} from '#modules/personnel/entry/entry-input.ts'
import {type EntryKind, findEntryKind} from '#modules/personnel/entry/entry-kind.ts'
import {addDays, type Day} from '#thai'
import {field, parseFields} from '#web'
import {testDay, testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {insertOfficialFromForm} from '../../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {getPropertyTestRunCount} from '../../../support/property-runs.ts'

type Deed =
  | {do: 'add'; kind: 'training' | 'licence' | 'belonging'; from: number; to: number | null; word: number}
  | {do: 'correct' | 'end' | 'remove'; which: number; from: number; to: number; word: number}
  | {do: 'pass'; days: number}

const day = (offset: number): Day => addDays(testDay, offset)
const offset = fc.integer({min: -60, max: 0})
const deed: fc.Arbitrary<Deed> = fc.oneof(
  fc.record({
    do: fc.constant('add' as const),
    kind: fc.constantFrom('training' as const, 'licence' as const, 'belonging' as const),
    from: offset,
    to: fc.option(fc.integer({min: -60, max: 60}), {nil: null}),
    word: fc.nat(5),
  }),
  fc.record({
    do: fc.constantFrom('correct' as const, 'end' as const, 'remove' as const),
    which: fc.nat(5),
    from: offset,
    to: fc.integer({min: -60, max: 60}),
    word: fc.nat(5),
  }),
  fc.record({do: fc.constant('pass' as const), days: fc.integer({min: 1, max: 9})}),
)

const fieldOf = {training: 'course', licence: 'licence', belonging: 'department'} as const
type KindName = keyof typeof fieldOf
const bodyOf = (kind: KindName, from: Day, to: Day | null, word: number): Record<string, string> => ({
  [fieldOf[kind]]: `คำ${word}`,
  trainingKind: 'course',
  validFrom: thai(from),
  validTo: to === null ? '' : thai(to),
})
const thai = (iso: Day) => `${Number(iso.slice(8))}/${Number(iso.slice(5, 7))}/${Number(iso.slice(0, 4)) + 543}`

/**
 * One version of an entry in the reference model, with the dates on which it was recorded (`known`) and superseded
 * (`until`).
 */
type EntryPayload = {id: string; kind: KindName; from: Day; to: Day | null; word: number; known: Day; until: Day | null}

/**
 * Lists the personnel file entries that the reference model expects to be valid on `asOf`, using only data recorded by
 * `knownOn`. If an entry changed several times in one day, its last version is used.
 */
const plainly = (ledger: EntryPayload[], kind: KindName, asOf: Day, knownOn: Day) =>
  ledger
    .filter(
      (payload) =>
        payload.kind === kind && payload.known <= knownOn && (payload.until === null || payload.until > knownOn),
    )
    .filter(({from}) => from <= asOf)
    .map(({id, word, from}) => `${id} ${from} คำ${word}`)
    .sort()

test('after any sequence of changes to personnel file entries, queries by effective date and by recording date match a reference model', async (t) => {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const caller = await consoleCaller(deps)
  let number = 0
  await fc.assert(
    fc.property(fc.array(deed, {minLength: 1, maxLength: 14}), async (deeds) => {
      number += 1
      let now = testDay
      // The clock starts at noon in Thailand and advances one second for each action.
      let second = 0
      const setClock = () => {
        deps.clock = {...fixedDateClock(now), now: () => `${now}T05:00:${String(second++ % 60).padStart(2, '0')}.000Z`}
      }
      setClock()
      const {id: officialId} = await insertOfficialFromForm(deps, number, id(treasuryOfficeName), {
        enteredOn: '1/10/2555',
      })
      const ledger: EntryPayload[] = []
      for (const each of deeds) {
        setClock()
        if (each.do === 'pass') {
          now = addDays(now, each.days)
          continue
        }
        await replay(t, each, {deps, caller, officialId, ledger, now: () => now})
      }
      for (const knownOn of [testDay, addDays(testDay, 5), now])
        for (const asOf of [day(-45), day(-20), testDay, now])
          for (const kind of Object.keys(fieldOf) as KindName[]) {
            const rows = await listOfficialEntries(deps.db, officialId, [kind])
            const shown = listEntriesAsOf(rows, findEntryKind(kind) as EntryKind, {asOf, knownOn})
            const told = shown.map(({entry}) => `${entry.entryId} ${entry.validFrom} ${entry.details[fieldOf[kind]]}`)
            t.deepEqual(told.sort(), plainly(ledger, kind, asOf, knownOn), `${kind} ${asOf} ${knownOn}`)
          }
    }),
    {numRuns: getPropertyTestRunCount(40)},
  )
})

type At = {
  deps: Awaited<ReturnType<typeof testDeps>>
  caller: Awaited<ReturnType<typeof consoleCaller>>
  officialId: string
  ledger: EntryPayload[]
  now: () => Day
}

const unasked = field.date({optional: true})

async function replay(t: ExecutionContext, each: Exclude<Deed, {do: 'pass'}>, at: At): Promise<void> {
  const {deps, caller, officialId, ledger, now} = at
  const holding = ledger.filter(({until}) => until === null)
  const target = each.do === 'add' ? undefined : holding[each.which % Math.max(holding.length, 1)]
  const kind = each.do === 'add' ? each.kind : target?.kind
  if (!kind) return
  const place = {officialId, kind: findEntryKind(kind) as EntryKind}
  const from = day(each.from)
  const to = each.to === null || kind === 'belonging' ? null : day(each.to)
  function sent(body: Record<string, string>) {
    const {validFrom, validTo, details} = buildEntryKindFields(place.kind)
    const typed = parseFields({details, validFrom: validFrom ?? unasked, validTo: validTo ?? unasked}, body)
    const problems = validateFileEntry(place.kind, typed, {birthDate: '1900-01-01', today: now()})
    if (problems.length > 0) throw invalid(problems)
    return {input: toEntryInput(place.kind, typed), uploads: [], keys: deps.keys}
  }
  const version = async (entryId: string) =>
    Number(
      (await listOfficialEntries(deps.db, officialId, [kind])).find(
        (row) => row.entryId === entryId && !row.supersededAt,
      )?.version,
    )
  try {
    if (each.do === 'add') {
      const entryId = await transact(deps, caller, (tx) =>
        recordEntry(tx, place, sent(bodyOf(kind, from, to, each.word))),
      )
      ledger.push({id: entryId, kind, from, to, word: each.word, known: now(), until: null})
      return
    }
    if (!target) return
    const params = {version: await version(target.id), reason: 'ตรวจพบภายหลัง'}
    if (each.do === 'remove') await transact(deps, caller, (tx) => removeEntry(tx, place, target.id, params))
    else if (each.do === 'end')
      await transact(deps, caller, (tx) => endEntry(tx, place, target.id, {...params, validTo: day(each.to)}))
    else
      await transact(deps, caller, (tx) =>
        correctEntry(tx, place, target.id, {...sent(bodyOf(kind, from, to, each.word)), ...params}),
      )
    target.until = now()
    if (each.do === 'end') ledger.push({...target, to: day(each.to), known: now(), until: null})
    if (each.do === 'correct') ledger.push({...target, from, to, word: each.word, known: now(), until: null})
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    // Expected rejections: an end date before the start date, ending an entry that has no end, or a correction that
    // changes nothing.
    t.true(['invalid', 'not-found'].includes(error.kind), error.message)
  }
}

test('`endOfDay` returns midnight in Thai time, so that entries recorded in the evening belong to that day', (t) => {
  t.is(thaiEndOfDayTimestamp('2027-01-15'), '2027-01-15T17:00:00.000Z')
})

// Imports an external system's workbook, either completely or not at all. A row that matches an existing matter adds
// its external number to that matter.

import type {Caller, Deps, Tx} from '#core'
import {notFound, type Problem} from '#lib'
import type {Table} from '#lib/tables'
import {lockProvince} from '#modules/personnel'
import {type About, differingFields, type Intake, wholeTable} from '#services/imports'
import {readSetting} from '#services/settings'
import {type Day, searchText} from '#thai'
import {zodProblems} from '#web/fields'
import {type Lists, listsOn} from '../lists.ts'
import {beginMatter} from '../matter/matter.actions.ts'
import {matters} from '../matter/matter.store.ts'
import {matterNumber, natures} from '../matter/matter.ts'
import {indexesOf} from '../matter/petitioner.ts'
import {putNumber} from './outside.actions.ts'
import {headingsIn, layoutOf, mattersLike, numbersKeyed} from './outside.store.ts'
import {keyOf, type Outside, requireEditableProvince, systemPath} from './outside.ts'
import {districtOf, type Field, outsideForm, type RowInput, rowInput} from './outside-form.ts'

/**
 * Builds the workbook import for one external system.
 * @throws Refusal not-found
 */
export async function outsideIntake(deps: Deps, {ability}: Caller, {system = ''}: About): Promise<Intake<Field>> {
  const {db} = deps
  const today = deps.clock.today()
  const outside = {unitId: requireEditableProvince(ability), systemName: system}
  if (!(await readSetting(db, 'centre.outsideSystems', today)).includes(system)) throw notFound()
  const lists = await listsOn(db, today)
  const form = outsideForm(system, headingsIn(await layoutOf(db, outside)), lists)
  return {
    office: {area: 'damrongtham', unitId: outside.unitId},
    from: {label: 'outside.import.title', href: systemPath(system, '/import')},
    form,
    atOnce: true,
    async take(tx, _taken, table) {
      await lockProvince(tx.db, outside.unitId)
      const rows = await judgeRows(tx, deps, outside, table, lists)
      await wholeTable(table, form.columns, async (_, row) => {
        const {given, problems, verdict} = rows[table.rows.indexOf(row)]!
        if (verdict.is !== 'known') return {problems}
        // A matter that the uploader may not read is not compared, because the result would confirm a guess.
        const matter = verdict.matterId && (await matters.one(tx.db, tx.ability, verdict.matterId))
        return {problems, known: differingFields(given, matter || {})}
      })
      const values = await takeRows(tx, deps, outside, rows, lists)
      return {location: systemPath(system), flash: {key: 'outside.import.said', values}}
    },
  }
}

type Like = Awaited<ReturnType<typeof mattersLike>>[number]
type Verdict = {is: 'added' | 'known'; matterId?: string | undefined} | {is: 'tied'; matterId: string}
type EvaluatedRow = {given: RowInput; verdict: Verdict; problems: Problem[]}
type Known = {keys: Map<string | null, string>; like: Like[]; today: Day; lists: Lists}

const known = {is: 'known'} as const

async function judgeRows(tx: Tx, deps: Deps, outside: Outside, {rows}: Table<Field>, lists: Lists) {
  const read = rows.map(({values}) => {
    const problems = zodProblemsOf(values)
    const sound = Object.entries(values).filter(([name]) => !problems.some(({field}) => field === name))
    return {given: rowInput.parse(Object.fromEntries(sound)), problems}
  })
  const all = <T>(of: (input: RowInput) => T | null) => read.flatMap(({given: input}) => of(input) ?? [])
  const keys = all(({reference}) => reference && keyOf(reference))
  const numbers = all(({ours}) => Number.parseInt(keyOf(ours ?? '').slice(0, 9), 10) || null)
  const there = {
    keys: new Map((await numbersKeyed(tx.db, outside, keys)).map((each) => [each.referenceKey, each.matterId])),
    like: await mattersLike(
      tx.db,
      outside,
      all(({receivedOn}) => receivedOn),
      numbers,
    ),
    today: tx.today,
    lists,
  }
  const seen = new Set<string>()
  return read.map(({given: input, problems}): EvaluatedRow => {
    const wrong = (field: Field, name: string) => {
      problems.push({field, message: {key: `outside.problem.${name}`}})
      return known
    }
    const key = keyOf(input.reference ?? '')
    const isTwice = key !== '' && seen.has(key)
    seen.add(key)
    return {
      given: input,
      problems,
      verdict: isTwice ? wrong('reference', 'twice') : verdictOn(input, there, deps, wrong),
    }
  })
}

function zodProblemsOf(values: object): Problem[] {
  const {error} = rowInput.safeParse(values)
  return error ? zodProblems(error) : []
}

type Wrong = (field: Field, name: string) => Verdict

function verdictOn(input: RowInput, there: Known, deps: Deps, wrong: Wrong): Verdict {
  const key = input.reference && keyOf(input.reference)
  const tie = (matter: Like): Verdict => {
    matter.referenceKey = key
    return {is: 'tied', matterId: matter.id}
  }
  if (input.ours) {
    const matter = there.like.find((each) => matterNumber(each) === keyOf(input.ours ?? ''))
    if (!matter) return wrong('ours', 'noMatter')
    if (!key || matter.referenceKey === key) return {...known, matterId: matter.id}
    if (there.keys.has(key)) return wrong('reference', 'ofAnother')
    return matter.referenceKey ? wrong('ours', 'hasAnother') : tie(matter)
  }
  if (key && there.keys.has(key)) return {...known, matterId: there.keys.get(key)}
  if (!key) wrong('reference', 'noReference')
  const [same, other] = there.like.filter((matter) => !matter.referenceKey && isSame(input, matter, deps))
  if (same) return other ? wrong('ours', 'several') : tie(same)
  checkNew(input, there, wrong)
  return {is: 'added'}
}

/**
 * Whether a row matches a matter: the receipt date is equal, the title or petitioner is equal, and neither location nor
 * petitioner conflicts.
 */
function isSame(input: RowInput, matter: Like, {keys}: Deps): boolean {
  if (input.receivedOn !== matter.receivedOn) return false
  const row = {...input, ...indexesOf(keys, input)}
  const comparable = (['district', 'subdistrict', 'nameIndex', 'phoneIndex'] as const).filter(
    (name) => row[name] && matter[name],
  )
  if (comparable.some((name) => row[name] !== matter[name])) return false
  return comparable.some((name) => name.endsWith('Index')) || searchText(input.title ?? '') === searchText(matter.title)
}

function checkNew(input: RowInput, {today, lists}: Known, wrong: Wrong): void {
  if (!input.title && !input.what) wrong('title', 'forNew')
  if (!input.receivedOn) wrong('receivedOn', 'forNew')
  else if (input.receivedOn > today) wrong('receivedOn', 'future')
  if (input.subdistrict && !districtOf(input, lists)) wrong('subdistrict', 'elsewhere')
}

const longestTitle = 120

async function takeRows(tx: Tx, deps: Deps, outside: Outside, rows: readonly EvaluatedRow[], lists: Lists) {
  const {unitId, systemName} = outside
  const counts = {added: 0, tied: 0, known: 0}
  const usual = lists.channels.find((channel) => channel.includes(systemName)) ?? systemName
  for (const {given: input, verdict} of rows) {
    const {reference, name, phone, topic, subdistrict} = input
    counts[verdict.is] += 1
    if (verdict.is === 'tied') await putNumber(tx, outside, verdict.matterId, {reference})
    if (verdict.is !== 'added') continue
    const title = input.title ?? [...(input.what ?? '').replace(/\s+/g, ' ')].slice(0, longestTitle).join('')
    const entry = {
      unitId,
      receivedOn: input.receivedOn ?? tx.today,
      channel: input.channel ?? usual,
      nature: natures.find((nature) => nature === input.nature) ?? 'complaint',
      topic,
      urgent: 0,
      title,
      what: input.what ?? title,
      district: input.district ?? districtOf(input, lists) ?? null,
      subdistrict,
      petitionerKind: name || phone ? 'person' : 'unnamed',
      replyWay: phone ? 'phone' : 'none',
      mayShare: 0,
      centreOnly: 1,
    } as const
    const identity = name || phone ? {name, phone, address: null, email: null} : null
    const {matter} = await beginMatter(tx, deps, entry, {identity})
    await putNumber(tx, outside, matter.id, {reference, keyedOn: tx.today, keyedVersion: matter.version})
  }
  return counts
}

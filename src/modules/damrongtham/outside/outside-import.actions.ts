// Imports an external system's workbook, either completely or not at all. A row that matches an existing matter adds
// its external number to that matter.

import type {Caller, Deps, Tx} from '#core'
import {notFound, type Problem} from '#lib'
import type {ParsedTable} from '#lib/tables'
import {lockProvince} from '#modules/personnel'
import {type ImportHandler, type ImportParameters, listDifferingFields, readAllRowsOrReject} from '#services/imports'
import {readSetting} from '#services/settings'
import {buildNormalisedSearchText, type Day} from '#thai'
import {zodErrorToFieldErrors} from '#web/fields'
import {createMatter} from '../matter/matter.actions.ts'
import {matters} from '../matter/matter.store.ts'
import {matterNatures, matterNumber} from '../matter/matter.ts'
import {buildPetitionerIndexes} from '../matter/petitioner.ts'
import {type CentreLists, loadCentreOptionLists} from '../option-lists.ts'
import {upsertExternalNumber} from './outside.actions.ts'
import {
  findExportLayout,
  listExternalNumbersByKey,
  listImportMatchCandidates,
  parseExportHeadings,
} from './outside.store.ts'
import {type ExternalSystem, externalSystemPath, normaliseExternalNumber, requireEditableProvince} from './outside.ts'
import {
  buildExternalImportForm,
  findRowDistrict,
  type ImportedMatterField,
  type ImportedMatterRow,
  importedMatterSchema,
} from './outside-form.ts'

/**
 * Builds the workbook import for one external system.
 * @throws Refusal not-found
 */
export async function buildExternalMattersImport(
  deps: Deps,
  {ability}: Caller,
  {system = ''}: ImportParameters,
): Promise<ImportHandler<ImportedMatterField>> {
  const {db} = deps
  const today = deps.clock.today()
  const outside = {unitId: requireEditableProvince(ability), systemName: system}
  if (!(await readSetting(db, 'centre.outsideSystems', today)).includes(system)) throw notFound()
  const lists = await loadCentreOptionLists(db, today)
  const form = buildExternalImportForm(system, parseExportHeadings(await findExportLayout(db, outside)), lists)
  return {
    office: {area: 'damrongtham', unitId: outside.unitId},
    from: {label: 'outside.import.title', href: externalSystemPath(system, '/import')},
    form,
    atOnce: true,
    async take(tx, _taken, table) {
      await lockProvince(tx.db, outside.unitId)
      const rows = await evaluateRows(tx, deps, outside, table, lists)
      await readAllRowsOrReject(table, form.columns, async (_, row) => {
        const {given, problems, verdict} = rows[table.rows.indexOf(row)]!
        if (verdict.is !== 'known') return {problems}
        // Compare the row only with a matter that the uploader may read. Otherwise a user could upload guessed values
        // and learn from the reported differences which are correct.
        const matter = verdict.matterId && (await matters.one(tx.db, tx.ability, verdict.matterId))
        return {problems, known: listDifferingFields(given, matter || {})}
      })
      const values = await importRows(tx, deps, outside, rows, lists)
      return {location: externalSystemPath(system), flash: {key: 'outside.import.said', values}}
    },
  }
}

type CandidateMatter = Awaited<ReturnType<typeof listImportMatchCandidates>>[number]
type Verdict = {is: 'added' | 'known'; matterId?: string | undefined} | {is: 'tied'; matterId: string}
type EvaluatedRow = {given: ImportedMatterRow; verdict: Verdict; problems: Problem[]}
type MatchContext = {keys: Map<string | null, string>; like: CandidateMatter[]; today: Day; lists: CentreLists}

const alreadyKnownVerdict = {is: 'known'} as const

async function evaluateRows(
  tx: Tx,
  deps: Deps,
  outside: ExternalSystem,
  {rows}: ParsedTable<ImportedMatterField>,
  lists: CentreLists,
) {
  const read = rows.map(({values}) => {
    const problems = validateRowSchema(values)
    const sound = Object.entries(values).filter(([name]) => !problems.some(({field}) => field === name))
    return {given: importedMatterSchema.parse(Object.fromEntries(sound)), problems}
  })
  const all = <T>(of: (input: ImportedMatterRow) => T | null) => read.flatMap(({given: input}) => of(input) ?? [])
  const keys = all(({reference}) => reference && normaliseExternalNumber(reference))
  const numbers = all(({ours}) => Number.parseInt(normaliseExternalNumber(ours ?? '').slice(0, 9), 10) || null)
  const context = {
    keys: new Map(
      (await listExternalNumbersByKey(tx.db, outside, keys)).map((each) => [each.referenceKey, each.matterId]),
    ),
    like: await listImportMatchCandidates(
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
    const reportProblem = (field: ImportedMatterField, name: string) => {
      problems.push({field, message: {key: `outside.problem.${name}`}})
      return alreadyKnownVerdict
    }
    const key = normaliseExternalNumber(input.reference ?? '')
    const isTwice = key !== '' && seen.has(key)
    seen.add(key)
    return {
      given: input,
      problems,
      verdict: isTwice ? reportProblem('reference', 'twice') : classifyRow(input, context, deps, reportProblem),
    }
  })
}

function validateRowSchema(values: object): Problem[] {
  const {error} = importedMatterSchema.safeParse(values)
  return error ? zodErrorToFieldErrors(error) : []
}

type ReportProblem = (field: ImportedMatterField, name: string) => Verdict

function classifyRow(
  input: ImportedMatterRow,
  context: MatchContext,
  deps: Deps,
  reportProblem: ReportProblem,
): Verdict {
  const key = input.reference && normaliseExternalNumber(input.reference)
  const linkToMatter = (matter: CandidateMatter): Verdict => {
    matter.referenceKey = key
    return {is: 'tied', matterId: matter.id}
  }
  if (input.ours) {
    const matter = context.like.find((each) => matterNumber(each) === normaliseExternalNumber(input.ours ?? ''))
    if (!matter) return reportProblem('ours', 'noMatter')
    if (!key || matter.referenceKey === key) return {...alreadyKnownVerdict, matterId: matter.id}
    if (context.keys.has(key)) return reportProblem('reference', 'ofAnother')
    return matter.referenceKey ? reportProblem('ours', 'hasAnother') : linkToMatter(matter)
  }
  if (key && context.keys.has(key)) return {...alreadyKnownVerdict, matterId: context.keys.get(key)}
  if (!key) reportProblem('reference', 'noReference')
  const [same, other] = context.like.filter((matter) => !matter.referenceKey && rowMatchesMatter(input, matter, deps))
  if (same) return other ? reportProblem('ours', 'several') : linkToMatter(same)
  validateNewRow(input, context, reportProblem)
  return {is: 'added'}
}

/**
 * Whether a row matches a matter: the receipt date is equal, the title or petitioner is equal, and neither location nor
 * petitioner conflicts.
 */
function rowMatchesMatter(input: ImportedMatterRow, matter: CandidateMatter, {keys}: Deps): boolean {
  if (input.receivedOn !== matter.receivedOn) return false
  const row = {...input, ...buildPetitionerIndexes(keys, input)}
  const comparable = (['district', 'subdistrict', 'nameIndex', 'phoneIndex'] as const).filter(
    (name) => row[name] && matter[name],
  )
  if (comparable.some((name) => row[name] !== matter[name])) return false
  return (
    comparable.some((name) => name.endsWith('Index')) ||
    buildNormalisedSearchText(input.title ?? '') === buildNormalisedSearchText(matter.title)
  )
}

function validateNewRow(input: ImportedMatterRow, {today, lists}: MatchContext, reportProblem: ReportProblem): void {
  if (!input.title && !input.what) reportProblem('title', 'forNew')
  if (!input.receivedOn) reportProblem('receivedOn', 'forNew')
  else if (input.receivedOn > today) reportProblem('receivedOn', 'future')
  if (input.subdistrict && !findRowDistrict(input, lists)) reportProblem('subdistrict', 'elsewhere')
}

const maxTitleLength = 120

async function importRows(
  tx: Tx,
  deps: Deps,
  outside: ExternalSystem,
  rows: readonly EvaluatedRow[],
  lists: CentreLists,
) {
  const {unitId, systemName} = outside
  const counts = {added: 0, tied: 0, known: 0}
  const usual = lists.channels.find((channel) => channel.includes(systemName)) ?? systemName
  for (const {given: input, verdict} of rows) {
    const {reference, name, phone, topic, subdistrict} = input
    counts[verdict.is] += 1
    if (verdict.is === 'tied') await upsertExternalNumber(tx, outside, verdict.matterId, {reference})
    if (verdict.is !== 'added') continue
    const title = input.title ?? [...(input.what ?? '').replace(/\s+/g, ' ')].slice(0, maxTitleLength).join('')
    const entry = {
      unitId,
      receivedOn: input.receivedOn ?? tx.today,
      channel: input.channel ?? usual,
      nature: matterNatures.find((nature) => nature === input.nature) ?? 'complaint',
      topic,
      urgent: 0,
      title,
      what: input.what ?? title,
      district: input.district ?? findRowDistrict(input, lists) ?? null,
      subdistrict,
      petitionerKind: name || phone ? 'person' : 'unnamed',
      replyWay: phone ? 'phone' : 'none',
      mayShare: 0,
      centreOnly: 1,
    } as const
    const identity = name || phone ? {name, phone, address: null, email: null} : null
    const {matter} = await createMatter(tx, deps, entry, {identity})
    await upsertExternalNumber(tx, outside, matter.id, {reference, keyedOn: tx.today, keyedVersion: matter.version})
  }
  return counts
}

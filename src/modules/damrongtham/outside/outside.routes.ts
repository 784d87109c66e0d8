import {type Deps, translator} from '#core'
import {conflict, idPattern, invalidField, notFound, pluckIds} from '#lib'
import type {ExportCellValue} from '#lib/sheets'
import {buildImportFormOptions, tableUploadField} from '#services/imports'
import {exportSheetFile, maxDirectExportRows} from '#services/lists'
import {readSetting} from '#services/settings'
import {
  type Ctx,
  field,
  formGroup,
  parseQueryParams,
  type RequestState,
  type Routes,
  sendWorkbook,
  translatorFor,
} from '#web'
import {buildFieldError, wholeNumber} from '#web/fields'
import {listMattersWithAccessBars} from '../concern/concern.store.ts'
import {createMatterFormGroup, idCheckboxesField} from '../desk/matter-form.ts'
import {centreTabs} from '../desk/tabs.ts'
import {requireMatter} from '../matter/load.ts'
import {isProtectedPetitioner} from '../matter/petitioner.ts'
import {redactProtectedPetitioners} from '../petitioner/naming.ts'
import {listPetitioners} from '../petitioner/petitioner.store.ts'
import {saveExportHeadings, saveExternalNumbers} from './outside.actions.ts'
import {
  buildMatterExportCells,
  externalNumberFieldName,
  externalSystemCrumbs,
  unsyncedMattersPage,
  unsyncedMattersPageSize,
} from './outside.page.ts'
import {
  countUnsyncedMatters,
  findExportLayout,
  findExternalNumber,
  listUnsyncedMatters,
  parseExportHeadings,
} from './outside.store.ts'
import {
  defaultExportHeadings,
  externalNumberPath,
  externalNumberSchema,
  externalSystemPath,
  externalSystemsPath,
  type MatterExportField,
  matterExportFields,
  maxExternalNumberLength,
  requireEditableProvince,
} from './outside.ts'
import {maxMatterImportRows} from './outside-form.ts'

export function externalSystemRoutes(router: Routes, deps: Deps): void {
  const {db} = deps
  const form = formGroup(router, deps, {
    messages: 'outside',
    keyOf: (name) => `outside.${name}`,
    load: (ctx) => requireExternalSystem(ctx, deps),
    above: ({system}, t) => externalSystemCrumbs(system, t),
  })
  form('ticks', {
    path: externalSystemsPath,
    fields: {keyed: field.hidden(idCheckboxesField('').schema), numbers: numberRows([])},
    adapt: (_, {state}) => ({numbers: numberRows(changedNumbers(state.body))}),
    view: 'damrongtham/outside/list',
    async model({outside, ...names}, {state}, ctx) {
      const {ability} = ctx.state.caller
      const t = translatorFor(ctx)
      const after = idPattern.exec(parseQueryParams(ctx).after ?? '')?.[0] ?? null
      const [rows, total] = await Promise.all([
        listUnsyncedMatters(db, ability, outside, after, unsyncedMattersPageSize + 1),
        countUnsyncedMatters(db, ability, outside),
      ])
      return {
        ...unsyncedMattersPage({...names, rows, total, after}, state, t),
        tabs: centreTabs(ability, externalSystemsPath, t),
      }
    },
    async run(tx, {outside}, {keyed, numbers}) {
      // Each checkbox value is a matter ID, a dot and the matter version that was displayed.
      const ticks = keyed.filter((tick) => /^\w{26}\.\d{1,9}$/.test(tick))
      const seen = new Map(ticks.map((tick) => [tick.slice(0, 26), Number(tick.slice(27))]))
      const typed = new Map(numbers.map(({key, number}) => [key, number]))
      const ids = [...new Set([...seen.keys(), ...typed.keys()])]
      if (ids.length === 0 || ids.length > unsyncedMattersPageSize)
        throw invalidField('keyed', 'outside.problem.tick', {most: unsyncedMattersPageSize})
      const all = ids.map((id) => ({
        id,
        seen: seen.get(id) ?? null,
        field: externalNumberFieldName(id),
        reference: typed.get(id),
      }))
      await saveExternalNumbers(tx, outside, all)
      return ids.length
    },
    flash: (count) => ({key: 'outside.said', values: {count}}),
  })
  form('layout', {
    path: `${externalSystemsPath}/columns`,
    fields: headingFields,
    values: async ({outside}) =>
      parseExportHeadings(await findExportLayout(db, outside)) ?? defaultExportHeadings(translator('th')),
    version: async ({outside}) => (await findExportLayout(db, outside))?.version ?? 0,
    lead: ({system}) => ({system}),
    page: ({system}, t) => ({verb: t('outside.save'), action: externalSystemPath(system, '/columns')}),
    check: (input) => [
      ...(input.ours === null && input.reference === null
        ? [buildFieldError('ours', 'outside.problem.noNumberColumn')]
        : []),
      ...matterExportFields
        .filter(
          (name, at) => input[name] && matterExportFields.slice(0, at).some((other) => input[other] === input[name]),
        )
        .map((name) => buildFieldError(name, 'outside.problem.sameHeading')),
    ],
    run: (tx, {outside}, headings, {version}) => saveExportHeadings(tx, outside, headings, version),
  })
  form('import', {
    path: `${externalSystemsPath}/import`,
    fields: {file: tableUploadField('outside.import.file', maxMatterImportRows)},
    lead: ({system}) => ({system}),
    page: ({system}) => ({action: externalSystemPath(system, '/import')}),
    ...buildImportFormOptions(deps, 'outside', ({system}: {system: string}) => ({system})),
  })
  const matterForm = createMatterFormGroup(router, deps, 'outside')
  matterForm('outside', {
    path: externalNumberPath(':id'),
    async load(ctx) {
      const matter = await requireMatter(ctx, deps, 'edit')
      const {system, outside} = await requireExternalSystem(ctx, deps)
      return {...matter, system, outside, stored: await findExternalNumber(db, matter.id, system)}
    },
    fields: {
      seen: field.hidden(wholeNumber(0, Number.MAX_SAFE_INTEGER).catch(0)),
      reference: field.custom(
        {kind: 'text', label: 'outside.column.reference', optional: true, max: maxExternalNumberLength},
        externalNumberSchema,
      ),
      keyed: field.checkbox({label: 'outside.isKeyed'}),
    },
    widgets: ({system}) => ({keyed: {values: {system}}}),
    values: ({version, stored}) => ({seen: version, reference: stored?.reference}),
    version: ({stored}) => stored?.version ?? 0,
    page: ({id, system}, t) => ({
      title: t('outside.one', {system}),
      lead: t('outside.numberLead', {system}),
      verb: t('outside.save'),
      action: `${externalNumberPath(id)}?system=${encodeURIComponent(system)}`,
    }),
    run: (tx, {id, outside}, {reference, keyed, seen}, {version}) =>
      saveExternalNumbers(tx, outside, [{id, seen: keyed ? seen : null, reference, field: 'reference', was: version}]),
    flash: 'outside.saidOne',
  })
  router.get(`${externalSystemsPath}/export.xlsx`, (ctx) => exportUnsyncedMatters(ctx, deps))
}

const headingField = (name: string) => field.text(60, {label: `outside.column.${name}`, optional: true})
const headingFields = Object.fromEntries(matterExportFields.map((name) => [name, headingField(name)])) as Record<
  MatterExportField,
  ReturnType<typeof headingField>
>

const numberRows = (keys: string[]) =>
  field.rows({
    keys,
    fieldsOf: () => ({number: field.hidden(externalNumberSchema)}),
    nameOf: (_, id) => externalNumberFieldName(id),
  })

/** Lists the IDs of the matters whose external number the user changed in the form. */
const changedNumbers = (body: RequestState['body']) =>
  Object.keys(body)
    .flatMap((name) => /^number-(\w{26})$/.exec(name)?.[1] ?? [])
    .filter((id) => body[externalNumberFieldName(id)] !== (body[`was-${id}`] ?? ''))

/**
 * Resolves the external system named in the URL, defaulting to the first configured system.
 * @throws Refusal not-found
 */
async function requireExternalSystem(ctx: Ctx, {db, clock}: Deps) {
  const unitId = requireEditableProvince(ctx.state.caller.ability)
  const systems = await readSetting(db, 'centre.outsideSystems', clock.today())
  const system = parseQueryParams(ctx).system ?? systems[0] ?? ''
  if (!systems.includes(system)) throw notFound()
  return {system, systems, outside: {unitId, systemName: system}}
}

async function exportUnsyncedMatters(ctx: Ctx, deps: Deps): Promise<void> {
  const {system, outside} = await requireExternalSystem(ctx, deps)
  const {caller} = ctx.state
  const t = translator('th')
  const headings = parseExportHeadings(await findExportLayout(deps.db, outside)) ?? defaultExportHeadings(t)
  const columns = matterExportFields.filter((name) => headings[name])
  async function* rows(after: string | null = null): AsyncGenerator<ExportCellValue[]> {
    const some = await listUnsyncedMatters(deps.db, caller.ability, outside, after, maxMatterImportRows)
    const unknown = await listPetitioners(deps.db, deps.keys, pluckIds(some.filter(isProtectedPetitioner)))
    const byMatter = Map.groupBy(unknown, ({matterId}) => matterId)
    const barred = new Set(pluckIds(await listMattersWithAccessBars(deps.db, pluckIds(some), [])))
    for (const row of some) {
      // Leave the matter's text out of the export if someone is barred from the matter or only the centre may see it.
      // Otherwise a person without access in Mukda might read it in the external system.
      const isWithheld = barred.has(row.id) || row.centreOnly === 1
      const hide = (text: string) =>
        isWithheld ? t('outside.withheld') : redactProtectedPetitioners(text, byMatter.get(row.id) ?? [])
      const cells = buildMatterExportCells(
        {...row, title: hide(row.title), what: hide(row.what), spot: row.spot && hide(row.spot)},
        t,
      )
      yield columns.map((name) => cells[name])
    }
    if (some.length === maxMatterImportRows) yield* rows(some.at(-1)?.id)
  }
  const {unitId, systemName} = outside
  const sheet = {
    name: t('outside.file', {system}),
    sheet: t('centreReport.centre'),
    headings: columns.map((name) => headings[name] ?? ''),
    widths: columns.map((name) => (name === 'title' || name === 'what' ? 50 : 20)),
    rows: rows(),
    count: await countUnsyncedMatters(deps.db, caller.ability, outside),
    eventOf: (count: number) => ({
      type: 'damrongtham.outside.exported',
      subject: 'Unit',
      subjectId: unitId,
      unitId,
      after: {systemName, rows: count},
    }),
  }
  const taken = await exportSheetFile(deps, caller, sheet, {form: 'xlsx', most: maxDirectExportRows})
  if (!taken) throw conflict('outside.problem.tooMany')
  sendWorkbook(ctx, sheet.name, taken.bytes)
}

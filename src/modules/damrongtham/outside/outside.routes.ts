import {z} from 'zod'
import {type Deps, transact, translator} from '#core'
import {conflict, idPattern, idsOf, invalidField, notFound} from '#lib'
import type {WrittenCell} from '#lib/sheets'
import {mostDirect, takeSheet} from '#services/exports'
import {receiveTable, tableField} from '#services/imports'
import {readSetting} from '#services/settings'
import {
  type Ctx,
  callerOf,
  type Done,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  queryOf,
  type Routes,
  sendWorkbook,
  show,
  translatorFor,
} from '#web'
import {flag, readForm} from '#web/fields'
import {barredAmong} from '../concern/concern.store.ts'
import {centreTabs} from '../desk/tabs.ts'
import {matterCrumbs, matterPath} from '../matter/matter.ts'
import {changeMatter, openMatter} from '../matter/opened.ts'
import {isUnknown} from '../matter/petitioner.ts'
import {withoutUnknown} from '../petitioner/naming.ts'
import {petitionersOf} from '../petitioner/petitioner.store.ts'
import {chooseColumns, keepNumbers} from './outside.actions.ts'
import {cellsOf, numberField, outsideCrumbs, pageSize, waitingPage} from './outside.page.ts'
import {countWaiting, headingsIn, layoutOf, listWaiting, numberIn} from './outside.store.ts'
import {
  layoutInput,
  longestReference,
  numberPath,
  outsidePath,
  referenceField,
  requireEditableProvince,
  sheetFields,
  systemPath,
  usualHeadings,
} from './outside.ts'
import {mostRows} from './outside-form.ts'

export function outsideRoutes(router: Routes, deps: Deps): void {
  const form = (path: string, showIt: typeof showList, submit: typeof submitTicks) =>
    formRoute(router, {
      path,
      show: (ctx, formState) => showIt(ctx, deps, formState),
      submit: (ctx) => submit(ctx, deps),
    })
  form(outsidePath, showList, submitTicks)
  form(`${outsidePath}/columns`, showColumns, submitColumns)
  form(`${outsidePath}/import`, showImport, async (ctx) =>
    receiveTable(ctx, deps, 'outside', {system: (await readRequest(ctx, deps)).system}),
  )
  form(numberPath(':id'), showNumber, submitNumber)
  router.get(`${outsidePath}/export.xlsx`, (ctx) => sendWaiting(ctx, deps))
}

/** The system of the address, or the first. @throws Refusal not-found */
async function readRequest(ctx: Ctx, {db, clock}: Deps) {
  const unitId = requireEditableProvince(ctx.state.caller.ability)
  const systems = await readSetting(db, 'centre.outsideSystems', clock.today())
  const system = queryOf(ctx).system ?? systems[0] ?? ''
  if (!systems.includes(system)) throw notFound()
  return {system, systems, outside: {unitId, systemName: system}}
}

async function showList(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {outside, ...names} = await readRequest(ctx, deps)
  const {ability} = ctx.state.caller
  const after = idPattern.exec(queryOf(ctx).after ?? '')?.[0] ?? null
  const [rows, total] = await Promise.all([
    listWaiting(deps.db, ability, outside, after, pageSize + 1),
    countWaiting(deps.db, ability, outside),
  ])
  const page = waitingPage({...names, rows, total, after}, formState, translatorFor(ctx))
  const tabs = centreTabs(ability, outsidePath, translatorFor(ctx))
  show(ctx, deps, 'damrongtham/outside/list', {...page, tabs}, formState.status)
}

/** A tick is the id of a matter with the version that was shown. Only numbers that he changed are written. */
async function submitTicks(ctx: Ctx, deps: Deps): Promise<Done> {
  const {system, outside} = await readRequest(ctx, deps)
  const {body} = ctx.state
  const ticks = [body.keyed ?? []].flat().flatMap((tick) => /^\w{26}\.\d{1,9}$/.exec(String(tick))?.[0] ?? [])
  const seen = new Map(ticks.map((tick) => [tick.slice(0, 26), Number(tick.slice(27))]))
  const typed = Object.keys(body)
    .flatMap((name) => /^number-(\w{26})$/.exec(name)?.[1] ?? [])
    .filter((id) => body[numberField(id)] !== (body[`was-${id}`] ?? ''))
  const ids = [...new Set([...seen.keys(), ...typed])]
  if (ids.length === 0 || ids.length > pageSize) throw invalidField('keyed', 'outside.problem.tick', {most: pageSize})
  const numbers = readForm(z.object(Object.fromEntries(typed.map((id) => [numberField(id), referenceField]))), body)
  const all = ids.map((id) => ({
    id,
    seen: seen.get(id) ?? null,
    field: numberField(id),
    reference: numbers[numberField(id)],
  }))
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await keepNumbers(tx, outside, all)
    return systemPath(system)
  })
  return {location, flash: {key: 'outside.said', values: {count: ids.length}}}
}

const version = z.coerce.number().int().min(0).catch(0)
const numberInput = z.object({reference: referenceField, keyed: flag(), seen: version, version})

async function showNumber(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const matter = await openMatter(ctx, deps, 'edit')
  const {system} = await readRequest(ctx, deps)
  const t = translatorFor(ctx)
  const there = await numberIn(deps.db, matter.id, system)
  const place = {
    title: t('outside.one', {system}),
    above: matterCrumbs(matter, t),
    lead: t('outside.numberLead', {system}),
    verb: t('outside.save'),
    action: `${numberPath(matter.id)}?system=${encodeURIComponent(system)}`,
    back: matterPath(matter.id),
    version: there?.version ?? 0,
    hidden: [{name: 'seen', value: String(formState.values?.seen ?? matter.version)}],
  }
  const fields: FieldDefinition[] = [
    {name: 'reference', kind: 'text', label: 'outside.column.reference', optional: true, max: longestReference},
    {name: 'keyed', kind: 'checkbox', label: 'outside.isKeyed', values: {system}},
  ]
  show(ctx, deps, 'form', formPage(place, fields, formState, t, {reference: there?.reference ?? ''}), formState.status)
}

async function submitNumber(ctx: Ctx, deps: Deps): Promise<Done> {
  await openMatter(ctx, deps, 'edit')
  const {outside} = await readRequest(ctx, deps)
  const {reference, keyed, seen, version: was} = readForm(numberInput, ctx.state.body)
  return changeMatter(ctx, deps, 'outside.saidOne', async (tx, id) => {
    await keepNumbers(tx, outside, [{id, seen: keyed ? seen : null, reference, field: 'reference', was}])
  })
}

async function showColumns(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {system, outside} = await readRequest(ctx, deps)
  const t = translatorFor(ctx)
  const layout = await layoutOf(deps.db, outside)
  const place = {
    title: t('outside.layout.title'),
    above: outsideCrumbs(system, t),
    lead: t('outside.layout.lead', {system}),
    verb: t('outside.save'),
    action: systemPath(system, '/columns'),
    back: systemPath(system),
    version: layout?.version ?? 0,
  }
  const fields = sheetFields.map(
    (name): FieldDefinition => ({name, kind: 'text', label: `outside.column.${name}`, optional: true, max: 60}),
  )
  const headings = headingsIn(layout) ?? usualHeadings(translator('th'))
  const values = Object.fromEntries(sheetFields.map((name) => [name, headings[name] ?? '']))
  show(ctx, deps, 'form', formPage(place, fields, formState, t, values), formState.status)
}

async function submitColumns(ctx: Ctx, deps: Deps): Promise<Done> {
  const {system, outside} = await readRequest(ctx, deps)
  const {version: was, ...headings} = readForm(layoutInput, ctx.state.body)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await chooseColumns(tx, outside, headings, was)
    return systemPath(system)
  })
  return {location, flash: {key: 'outside.layout.said'}}
}

async function showImport(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {system} = await readRequest(ctx, deps)
  const t = translatorFor(ctx)
  const place = {
    title: t('outside.import.title'),
    above: outsideCrumbs(system, t),
    lead: t('outside.import.lead', {system}),
    verb: t('outside.import.submit'),
    action: systemPath(system, '/import'),
    back: systemPath(system),
  }
  show(
    ctx,
    deps,
    'form',
    formPage(place, [tableField('outside.import.file', mostRows)], formState, t),
    formState.status,
  )
}

async function sendWaiting(ctx: Ctx, deps: Deps): Promise<void> {
  const {system, outside} = await readRequest(ctx, deps)
  const {caller} = ctx.state
  const t = translator('th')
  const headings = headingsIn(await layoutOf(deps.db, outside)) ?? usualHeadings(t)
  const columns = sheetFields.filter((field) => headings[field])
  async function* rows(after: string | null = null): AsyncGenerator<WrittenCell[]> {
    const some = await listWaiting(deps.db, caller.ability, outside, after, mostRows)
    const unknown = await petitionersOf(deps.db, deps.keys, idsOf(some.filter(isUnknown)))
    const byMatter = Map.groupBy(unknown, ({matterId}) => matterId)
    const barred = new Set(idsOf(await barredAmong(deps.db, idsOf(some), [])))
    for (const row of some) {
      // whoever is shut out here may read the other system
      const isWithheld = barred.has(row.id) || row.centreOnly === 1
      const hide = (text: string) =>
        isWithheld ? t('outside.withheld') : withoutUnknown(text, byMatter.get(row.id) ?? [])
      const cells = cellsOf({...row, title: hide(row.title), what: hide(row.what), spot: row.spot && hide(row.spot)}, t)
      yield columns.map((field) => cells[field])
    }
    if (some.length === mostRows) yield* rows(some.at(-1)?.id)
  }
  const {unitId, systemName} = outside
  const sheet = {
    name: t('outside.file', {system}),
    sheet: t('centreReport.centre'),
    headings: columns.map((field) => headings[field] ?? ''),
    widths: columns.map((field) => (field === 'title' || field === 'what' ? 50 : 20)),
    rows: rows(),
    count: await countWaiting(deps.db, caller.ability, outside),
    eventOf: (count: number) => ({
      type: 'damrongtham.outside.exported',
      subject: 'Unit',
      subjectId: unitId,
      unitId,
      after: {systemName, rows: count},
    }),
  }
  const taken = await takeSheet(deps, caller, sheet, {form: 'xlsx', most: mostDirect})
  if (!taken) throw conflict('outside.problem.tooMany')
  sendWorkbook(ctx, sheet.name, taken.bytes)
}

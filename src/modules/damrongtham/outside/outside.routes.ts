import {type Deps, translator} from '#core'
import {conflict, idPattern, idsOf, invalidField, notFound} from '#lib'
import type {WrittenCell} from '#lib/sheets'
import {receiving, tableUpload} from '#services/imports'
import {mostDirect, takeSheet} from '#services/lists'
import {readSetting} from '#services/settings'
import {type Ctx, field, formGroup, queryOf, type Routes, type State, sendWorkbook, translatorFor} from '#web'
import {problemAt, wholeNumber} from '#web/fields'
import {barredAmong} from '../concern/concern.store.ts'
import {matterForms, tickedIds} from '../desk/matter-form.ts'
import {centreTabs} from '../desk/tabs.ts'
import {openMatter} from '../matter/opened.ts'
import {isUnknown} from '../matter/petitioner.ts'
import {withoutUnknown} from '../petitioner/naming.ts'
import {petitionersOf} from '../petitioner/petitioner.store.ts'
import {chooseColumns, saveNumbers} from './outside.actions.ts'
import {cellsOf, numberField, outsideCrumbs, pageSize, waitingPage} from './outside.page.ts'
import {countWaiting, headingsIn, layoutOf, listWaiting, numberIn} from './outside.store.ts'
import {
  longestReference,
  numberPath,
  outsidePath,
  referenceField,
  requireEditableProvince,
  type SheetField,
  sheetFields,
  systemPath,
  usualHeadings,
} from './outside.ts'
import {mostRows} from './outside-form.ts'

export function outsideRoutes(router: Routes, deps: Deps): void {
  const {db} = deps
  const form = formGroup(router, deps, {
    messages: 'outside',
    keyOf: (name) => `outside.${name}`,
    load: (ctx) => readRequest(ctx, deps),
    above: ({system}, t) => outsideCrumbs(system, t),
  })
  form('ticks', {
    path: outsidePath,
    fields: {keyed: field.hidden(tickedIds('').schema), numbers: numberRows([])},
    adapt: (_, {state}) => ({numbers: numberRows(changedNumbers(state.body))}),
    view: 'damrongtham/outside/list',
    async model({outside, ...names}, {state}, ctx) {
      const {ability} = ctx.state.caller
      const t = translatorFor(ctx)
      const after = idPattern.exec(queryOf(ctx).after ?? '')?.[0] ?? null
      const [rows, total] = await Promise.all([
        listWaiting(db, ability, outside, after, pageSize + 1),
        countWaiting(db, ability, outside),
      ])
      return {...waitingPage({...names, rows, total, after}, state, t), tabs: centreTabs(ability, outsidePath, t)}
    },
    async run(tx, {outside}, {keyed, numbers}) {
      // Each checkbox value is a matter ID, a dot and the matter version that was displayed.
      const ticks = keyed.filter((tick) => /^\w{26}\.\d{1,9}$/.test(tick))
      const seen = new Map(ticks.map((tick) => [tick.slice(0, 26), Number(tick.slice(27))]))
      const typed = new Map(numbers.map(({key, number}) => [key, number]))
      const ids = [...new Set([...seen.keys(), ...typed.keys()])]
      if (ids.length === 0 || ids.length > pageSize)
        throw invalidField('keyed', 'outside.problem.tick', {most: pageSize})
      const all = ids.map((id) => ({id, seen: seen.get(id) ?? null, field: numberField(id), reference: typed.get(id)}))
      await saveNumbers(tx, outside, all)
      return ids.length
    },
    flash: (count) => ({key: 'outside.said', values: {count}}),
  })
  form('layout', {
    path: `${outsidePath}/columns`,
    fields: headingFields,
    values: async ({outside}) => headingsIn(await layoutOf(db, outside)) ?? usualHeadings(translator('th')),
    version: async ({outside}) => (await layoutOf(db, outside))?.version ?? 0,
    lead: ({system}) => ({system}),
    page: ({system}, t) => ({verb: t('outside.save'), action: systemPath(system, '/columns')}),
    check: (input) => [
      ...(input.ours === null && input.reference === null ? [problemAt('ours', 'outside.problem.noNumberColumn')] : []),
      ...sheetFields
        .filter((name, at) => input[name] && sheetFields.slice(0, at).some((other) => input[other] === input[name]))
        .map((name) => problemAt(name, 'outside.problem.sameHeading')),
    ],
    run: (tx, {outside}, headings, {version}) => chooseColumns(tx, outside, headings, version),
  })
  form('import', {
    path: `${outsidePath}/import`,
    fields: {file: tableUpload('outside.import.file', mostRows)},
    lead: ({system}) => ({system}),
    page: ({system}) => ({action: systemPath(system, '/import')}),
    ...receiving(deps, 'outside', ({system}: {system: string}) => ({system})),
  })
  const matterForm = matterForms(router, deps, 'outside')
  matterForm('outside', {
    path: numberPath(':id'),
    async load(ctx) {
      const matter = await openMatter(ctx, deps, 'edit')
      const {system, outside} = await readRequest(ctx, deps)
      return {...matter, system, outside, stored: await numberIn(db, matter.id, system)}
    },
    fields: {
      seen: field.hidden(wholeNumber(0, Number.MAX_SAFE_INTEGER).catch(0)),
      reference: field.custom(
        {kind: 'text', label: 'outside.column.reference', optional: true, max: longestReference},
        referenceField,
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
      action: `${numberPath(id)}?system=${encodeURIComponent(system)}`,
    }),
    run: (tx, {id, outside}, {reference, keyed, seen}, {version}) =>
      saveNumbers(tx, outside, [{id, seen: keyed ? seen : null, reference, field: 'reference', was: version}]),
    flash: 'outside.saidOne',
  })
  router.get(`${outsidePath}/export.xlsx`, (ctx) => sendWaiting(ctx, deps))
}

const headingField = (name: string) => field.text(60, {label: `outside.column.${name}`, optional: true})
const headingFields = Object.fromEntries(sheetFields.map((name) => [name, headingField(name)])) as Record<
  SheetField,
  ReturnType<typeof headingField>
>

const numberRows = (keys: string[]) =>
  field.rows({keys, fieldsOf: () => ({number: field.hidden(referenceField)}), nameOf: (_, id) => numberField(id)})

/** Lists the IDs of the matters whose external number the user changed in the form. */
const changedNumbers = (body: State['body']) =>
  Object.keys(body)
    .flatMap((name) => /^number-(\w{26})$/.exec(name)?.[1] ?? [])
    .filter((id) => body[numberField(id)] !== (body[`was-${id}`] ?? ''))

/**
 * Resolves the external system named in the URL, defaulting to the first configured system.
 * @throws Refusal not-found
 */
async function readRequest(ctx: Ctx, {db, clock}: Deps) {
  const unitId = requireEditableProvince(ctx.state.caller.ability)
  const systems = await readSetting(db, 'centre.outsideSystems', clock.today())
  const system = queryOf(ctx).system ?? systems[0] ?? ''
  if (!systems.includes(system)) throw notFound()
  return {system, systems, outside: {unitId, systemName: system}}
}

async function sendWaiting(ctx: Ctx, deps: Deps): Promise<void> {
  const {system, outside} = await readRequest(ctx, deps)
  const {caller} = ctx.state
  const t = translator('th')
  const headings = headingsIn(await layoutOf(deps.db, outside)) ?? usualHeadings(t)
  const columns = sheetFields.filter((name) => headings[name])
  async function* rows(after: string | null = null): AsyncGenerator<WrittenCell[]> {
    const some = await listWaiting(deps.db, caller.ability, outside, after, mostRows)
    const unknown = await petitionersOf(deps.db, deps.keys, idsOf(some.filter(isUnknown)))
    const byMatter = Map.groupBy(unknown, ({matterId}) => matterId)
    const barred = new Set(idsOf(await barredAmong(deps.db, idsOf(some), [])))
    for (const row of some) {
      // Restricted text is withheld, because a person who is barred in Mukda may have access to the external system.
      const isWithheld = barred.has(row.id) || row.centreOnly === 1
      const hide = (text: string) =>
        isWithheld ? t('outside.withheld') : withoutUnknown(text, byMatter.get(row.id) ?? [])
      const cells = cellsOf({...row, title: hide(row.title), what: hide(row.what), spot: row.spot && hide(row.spot)}, t)
      yield columns.map((name) => cells[name])
    }
    if (some.length === mostRows) yield* rows(some.at(-1)?.id)
  }
  const {unitId, systemName} = outside
  const sheet = {
    name: t('outside.file', {system}),
    sheet: t('centreReport.centre'),
    headings: columns.map((name) => headings[name] ?? ''),
    widths: columns.map((name) => (name === 'title' || name === 'what' ? 50 : 20)),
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

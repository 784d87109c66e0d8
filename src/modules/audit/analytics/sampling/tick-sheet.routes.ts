import {type Deps, recordSeen, type Translate, translator} from '#core'
import {notFound, orNotFound} from '#lib'
import {type About, receiving, tableUpload} from '#services/imports'
import {type Ctx, field, formGroup, queryOf, type Routes, rowField, sendWorkbook, show, translatorFor} from '#web'
import {crumbsToPaper, paperRoute} from '../../fieldwork/paper/paper-route.ts'
import {paperInFile, requireWrites} from '../../fieldwork/paper/read-paper.ts'
import {mostInSample} from '../../fieldwork/paper/sample.ts'
import {papers} from '../../fieldwork/paper/working-paper.store.ts'
import {paperPath, ticksPath} from '../../fieldwork/paper/working-paper.ts'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {progressText} from './conclusion.ts'
import {samplesIn} from './drawn-sample.ts'
import {usualPlan} from './plan.fields.ts'
import {
  concludeSheet,
  findingFromSheet,
  findingOf,
  lockSheet,
  removeSheet,
  saveTicks,
  setUpSheet,
  startingSheet,
} from './tick-sheet.actions.ts'
import {checkSetup, itemRows, lacksBookValue, onlySent, setupFields, valuesOf} from './tick-sheet.fields.ts'
import {itemGroups, sheetPage} from './tick-sheet.page.ts'
import {isExamined, sheetOf} from './tick-sheet.ts'
import {tickWorkbook} from './tick-workbook.ts'

const sheetRoute = `${paperRoute}/ticks/:sampleId`
const itemsOnPage = 10

type SampleRead = Awaited<ReturnType<typeof loadSample>>

const above = (read: SampleRead, t: Translate) => [
  ...crumbsToPaper(read, t),
  ...(read.sheet ? [{label: t('sampling.sheet'), href: read.path}] : []),
]

/** The options shared by all forms that change a tick sheet. */
const writing = (name: string) => ({
  path: `${sheetRoute}/${name}`,
  requireOpen: requireWrites,
  version: ({paper}: SampleRead) => paper.version,
  lead: ({paper}: SampleRead, t: Translate) => ({signed: paper.state === 'draft' ? '' : t('sampling.signed')}),
})

/** The tick sheet of each sample in a working paper. */
export function tickSheetRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<SampleRead>(router, deps, {messages: 'sampling', load: (ctx) => loadSheet(ctx, deps), above})
  router.get(sheetRoute, (ctx) => showSheet(ctx, deps))
  router.get(`${sheetRoute}/sheet.xlsx`, (ctx) => sendSheet(ctx, deps))
  form('setup', {
    ...writing('setup'),
    load: (ctx: Ctx) => loadSample(ctx, deps),
    fields: setupFields,
    adapt: ({sample, sheet}) => ({
      ...(!lacksBookValue(sample) && {bookValue: null}),
      ...(!sheet && {changedChecks: null}),
    }),
    values(read) {
      const {kind, plan = usualPlan} = read.sample
      const {checks = [], measure = kind === 'random' ? 'attribute' : 'monetary'} = startingSheet(read) ?? {}
      return {...plan, ...read.sheet, measure, checks: checks.join('\n')}
    },
    check: (input, {sample, sheet}) => checkSetup(input, sample, sheet),
    run: (tx, {ref}, input, {version}) => setUpSheet(tx, ref, input, version),
    redirect: (_, {path}) => path,
  })
  form('items', {
    ...writing('items'),
    load: (ctx: Ctx) => loadItems(ctx, deps),
    fields: {items: itemRows()},
    adapt: ({sheet, items}) => ({items: itemRows(sheet, items)}),
    values: ({sheet, items}) =>
      Object.fromEntries(
        items.flatMap((item) =>
          Object.entries(valuesOf(sheet, item)).map(([name, value]) => [rowField(name, item.number), value]),
        ),
      ),
    page: ({next}, t) => (next ? {verb: t('sampling.form.items.next')} : {}),
    view: 'audit/sampling/items',
    async model(read, shown, ctx) {
      const t = translatorFor(ctx)
      const page = await shown.page()
      const hasAmounts = read.sheet.measure === 'monetary'
      return {...page, hasAmounts, progress: progressText(read, t), items: itemGroups(read, read.items, page.form, t)}
    },
    run: async (tx, {ref}, {items}, {version, ctx}) =>
      saveTicks(tx, await lockSheet(tx, ref, version), onlySent(items, ctx.state.body)),
    redirect: (_, {path, next}) => (next ? `${path}/items?from=${next.place}` : path),
    flash: (changed) => ({key: 'sampling.saved', values: {changed}}),
  })
  form('import', {
    ...writing('import'),
    fields: {file: tableUpload('paper.sample.file', mostInSample)},
    check(_, read, ctx) {
      // Check the permission here, because the workbook is stored for its preview before any action checks the sender.
      requireWrites(read, ctx)
      return []
    },
    ...receiving(deps, 'ticks', ({ref}: {ref: About}) => ref),
  })
  form('conclusion', {
    postTo: `${sheetRoute}/conclusion`,
    run: (tx, {ref}, _, {version}) => concludeSheet(tx, ref, version),
    flash: ({hasRemnants}) => (hasRemnants ? 'sampling.remnants' : 'sampling.form.conclusion.said'),
  })
  form('finding', {
    postTo: `${sheetRoute}/finding`,
    run: (tx, {ref}) => findingFromSheet(tx, ref),
    redirect: findingPath,
    flash: 'analysis.said.finding',
    created: true,
  })
  form('removal', {
    ...writing('removal'),
    fields: {reason: field.textarea(1000)},
    page: () => ({grave: true}),
    run: (tx, {ref}, {reason}, {version}) => removeSheet(tx, ref, reason, version),
    redirect: (_, {paper}) => paperPath(paper),
    flash: ({hasRemnants}) => (hasRemnants ? 'sampling.remnants' : 'sampling.form.removal.said'),
  })
}

async function loadSample(ctx: Ctx, deps: Deps, lang = ctx.state.lang) {
  const file = await paperInFile(ctx, deps)
  const {paper} = file
  const key = String(ctx.params.sampleId)
  const samples = await samplesIn(deps.db, ctx.state.caller.ability, paper, {lang, t: translator(lang)})
  const sample = orNotFound(samples.find((each) => each.key === key))
  const ref = {engagementId: paper.engagementId, paperId: paper.id, key}
  return {...file, samples, sample, sheet: sheetOf(paper, key), ref, path: ticksPath(paper, key)}
}

async function loadSheet(ctx: Ctx, deps: Deps, lang = ctx.state.lang) {
  const {sheet, ...read} = await loadSample(ctx, deps, lang)
  if (!sheet) throw notFound()
  return {...read, sheet}
}

/**
 * Loads one page of sampled items or, on POST, the items whose fields were submitted. `next` is the first unexamined
 * item after them.
 */
async function loadItems(ctx: Ctx, deps: Deps) {
  const read = await loadSheet(ctx, deps)
  const all = read.sample.items
  const {from} = queryOf(ctx)
  const start = Math.max(
    0,
    all.findIndex(({place}) => String(place) === from),
  )
  const sent = ctx.method === 'POST' && new Set(Object.keys(ctx.state.body).map((name) => Number(name.split('-')[1])))
  const items = sent ? all.filter(({number}) => sent.has(number)) : all.slice(start, start + itemsOnPage)
  return {...read, items, next: all.slice(items.at(-1)?.place).find((item) => !isExamined(read.sheet, item))}
}

async function showSheet(ctx: Ctx, deps: Deps): Promise<void> {
  const t = translatorFor(ctx)
  const read = await loadSheet(ctx, deps)
  const page = sheetPage(read, await findingOf(deps.db, ctx.state.caller.ability, read.sheet), t)
  show(ctx, deps, 'audit/sampling/sheet', {
    ...page,
    crumbs: [...crumbsToPaper(read, t), {label: page.title, href: null}],
  })
}

async function sendSheet(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await loadSheet(ctx, deps, 'th')
  const {paper, sheet} = read
  const bytes = await tickWorkbook(paper.id, read)
  await recordSeen(deps, ctx.state.caller, async (tx) =>
    papers.tell(tx, paper, 'exported', {after: {tickSheet: sheet.title}}),
  )
  sendWorkbook(ctx, `${paper.reference} ${translatorFor(ctx)('sampling.sheet')}`, bytes)
}

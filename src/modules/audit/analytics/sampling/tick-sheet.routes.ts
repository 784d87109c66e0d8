import {type Deps, recordReadAccess, type Translate, translator} from '#core'
import {notFound, orNotFound} from '#lib'
import {buildImportFormOptions, type ImportParameters, tableUploadField} from '#services/imports'
import {
  type Ctx,
  field,
  formGroup,
  parseQueryParams,
  type Routes,
  rowField,
  sendWorkbook,
  show,
  translatorFor,
} from '#web'
import {buildWorkingPaperCrumbs, workingPaperRoute} from '../../fieldwork/paper/paper-route.ts'
import {assertCanEditWorkingPapers, loadWorkingPaperWithEngagement} from '../../fieldwork/paper/read-paper.ts'
import {maxSampleItems} from '../../fieldwork/paper/sample.ts'
import {workingPapers} from '../../fieldwork/paper/working-paper.store.ts'
import {tickSheetPath, workingPaperPath} from '../../fieldwork/paper/working-paper.ts'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {formatExaminationProgress} from './conclusion.ts'
import {loadWorkingPaperSamples} from './drawn-sample.ts'
import {defaultSamplingPlan} from './plan.fields.ts'
import {
  concludeTickSheet,
  draftFindingFromTickSheet,
  findTickSheetForPrefill,
  loadTickSheetFinding,
  lockTickSheet,
  removeTickSheet,
  saveSampleItemResults,
  setUpTickSheet,
} from './tick-sheet.actions.ts'
import {
  buildSampleItemFormRows,
  getSampleItemFormValues,
  lacksBookValue,
  tickSheetSetupFields,
  validateTickSheetSetup,
} from './tick-sheet.fields.ts'
import {groupTickFieldsByItem, tickSheetPage} from './tick-sheet.page.ts'
import {findTickSheet, isItemExamined} from './tick-sheet.ts'
import {writeTickSheetWorkbook} from './tick-workbook.ts'

const sheetRoute = `${workingPaperRoute}/ticks/:sampleId`
const itemsOnPage = 10

type LoadedSample = Awaited<ReturnType<typeof loadSample>>

const above = (read: LoadedSample, t: Translate) => [
  ...buildWorkingPaperCrumbs(read, t),
  ...(read.sheet ? [{label: t('sampling.sheet'), href: read.path}] : []),
]

/** The options shared by all forms that change a tick sheet. */
const editFormOptions = (name: string) => ({
  path: `${sheetRoute}/${name}`,
  requireOpen: assertCanEditWorkingPapers,
  version: ({paper}: LoadedSample) => paper.version,
  lead: ({paper}: LoadedSample, t: Translate) => ({signed: paper.state === 'draft' ? '' : t('sampling.signed')}),
})

/** The tick sheet of each sample in a working paper. */
export function tickSheetRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<LoadedSample>(router, deps, {messages: 'sampling', load: (ctx) => loadSheet(ctx, deps), above})
  router.get(sheetRoute, (ctx) => showSheet(ctx, deps))
  router.get(`${sheetRoute}/sheet.xlsx`, (ctx) => sendSheet(ctx, deps))
  form('setup', {
    ...editFormOptions('setup'),
    load: (ctx: Ctx) => loadSample(ctx, deps),
    fields: tickSheetSetupFields,
    adapt: ({sample, sheet}) => ({
      ...(!lacksBookValue(sample) && {bookValue: null}),
      ...(!sheet && {changedChecks: null}),
    }),
    values(read) {
      const {kind, plan = defaultSamplingPlan} = read.sample
      const {checks = [], measure = kind === 'random' ? 'attribute' : 'monetary'} = findTickSheetForPrefill(read) ?? {}
      return {...plan, ...read.sheet, measure, checks: checks.join('\n')}
    },
    check: (input, {sample, sheet}) => validateTickSheetSetup(input, sample, sheet),
    run: (tx, {ref}, input, {version}) => setUpTickSheet(tx, ref, input, version),
    redirect: (_, {path}) => path,
  })
  form('items', {
    ...editFormOptions('items'),
    load: (ctx: Ctx) => loadItems(ctx, deps),
    fields: {items: buildSampleItemFormRows()},
    adapt: ({sheet, items}) => ({items: buildSampleItemFormRows(sheet, items)}),
    values: ({sheet, items}) =>
      Object.fromEntries(
        items.flatMap((item) =>
          Object.entries(getSampleItemFormValues(sheet, item)).map(([name, value]) => [
            rowField(name, item.number),
            value,
          ]),
        ),
      ),
    page: ({next}, t) => (next ? {verb: t('sampling.form.items.next')} : {}),
    view: 'audit/sampling/items',
    async model(read, shown, ctx) {
      const t = translatorFor(ctx)
      const page = await shown.page()
      const hasAmounts = read.sheet.measure === 'monetary'
      return {
        ...page,
        hasAmounts,
        progress: formatExaminationProgress(read, t),
        items: groupTickFieldsByItem(read, read.items, page.form, t),
      }
    },
    run: async (tx, {ref}, {items}, {version}) =>
      saveSampleItemResults(tx, await lockTickSheet(tx, ref, version), items),
    redirect: (_, {path, next}) => (next ? `${path}/items?from=${next.place}` : path),
    flash: (changed) => ({key: 'sampling.saved', values: {changed}}),
  })
  form('import', {
    ...editFormOptions('import'),
    fields: {file: tableUploadField('paper.sample.file', maxSampleItems)},
    check(_, read, ctx) {
      // Check the edit permission now. The uploaded workbook is stored for the import preview before the import action
      // runs its own permission check.
      assertCanEditWorkingPapers(read, ctx)
      return []
    },
    ...buildImportFormOptions(deps, 'ticks', ({ref}: {ref: ImportParameters}) => ref),
  })
  form('conclusion', {
    postTo: `${sheetRoute}/conclusion`,
    run: (tx, {ref}, _, {version}) => concludeTickSheet(tx, ref, version),
    flash: ({hasRemnants}) => (hasRemnants ? 'sampling.remnants' : 'sampling.form.conclusion.said'),
  })
  form('finding', {
    postTo: `${sheetRoute}/finding`,
    run: (tx, {ref}) => draftFindingFromTickSheet(tx, deps, ref),
    redirect: findingPath,
    flash: 'analysis.said.finding',
    created: true,
  })
  form('removal', {
    ...editFormOptions('removal'),
    fields: {reason: field.textarea(1000)},
    page: () => ({grave: true}),
    run: (tx, {ref}, {reason}, {version}) => removeTickSheet(tx, ref, reason, version),
    redirect: (_, {paper}) => workingPaperPath(paper),
    flash: ({hasRemnants}) => (hasRemnants ? 'sampling.remnants' : 'sampling.form.removal.said'),
  })
}

async function loadSample(ctx: Ctx, deps: Deps, lang = ctx.state.lang) {
  const file = await loadWorkingPaperWithEngagement(ctx, deps)
  const {paper} = file
  const key = String(ctx.params.sampleId)
  const samples = await loadWorkingPaperSamples(deps.db, ctx.state.caller.ability, paper, {lang, t: translator(lang)})
  const sample = orNotFound(samples.find((each) => each.key === key))
  const ref = {engagementId: paper.engagementId, paperId: paper.id, key}
  return {...file, samples, sample, sheet: findTickSheet(paper, key), ref, path: tickSheetPath(paper, key)}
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
  const {from} = parseQueryParams(ctx)
  const start = Math.max(
    0,
    all.findIndex(({place}) => String(place) === from),
  )
  const sent = ctx.method === 'POST' && new Set(Object.keys(ctx.state.body).map((name) => Number(name.split('-')[1])))
  const items = sent ? all.filter(({number}) => sent.has(number)) : all.slice(start, start + itemsOnPage)
  return {...read, items, next: all.slice(items.at(-1)?.place).find((item) => !isItemExamined(read.sheet, item))}
}

async function showSheet(ctx: Ctx, deps: Deps): Promise<void> {
  const t = translatorFor(ctx)
  const read = await loadSheet(ctx, deps)
  const page = tickSheetPage(read, await loadTickSheetFinding(deps.db, ctx.state.caller.ability, read.sheet), t)
  show(ctx, deps, 'audit/sampling/sheet', {
    ...page,
    crumbs: [...buildWorkingPaperCrumbs(read, t), {label: page.title, href: null}],
  })
}

async function sendSheet(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await loadSheet(ctx, deps, 'th')
  const {paper, sheet} = read
  const bytes = await writeTickSheetWorkbook(paper.id, read)
  await recordReadAccess(deps, ctx.state.caller, async (tx) =>
    workingPapers.tell(tx, paper, 'exported', {after: {tickSheet: sheet.title}}),
  )
  sendWorkbook(ctx, `${paper.reference} ${translatorFor(ctx)('sampling.sheet')}`, bytes)
}

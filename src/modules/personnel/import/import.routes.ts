import {
  type Ability,
  canSome,
  type Deps,
  loadLatestEventByRecord,
  type Reader,
  recordReadAccess,
  type Translate,
} from '#core'
import {forbidden, idPattern, notFound, orNotFound, readJson} from '#lib'
import {formatRowPositions} from '#lib/tables'
import {loadTimeline} from '#services/history'
import {
  buildImportFormOptions,
  buildImportPanel,
  buildRejectedRowsWorkbook,
  findUploadedTable,
  loadUploadedFile,
  tableUploadField,
} from '#services/imports'
import {isJobActive, loadJobProgress} from '#services/jobs'
import {readSetting} from '#services/settings'
import {
  buildPager,
  type Ctx,
  type FormViewContext,
  field,
  formGroup,
  pageHead,
  type Routes,
  sendWorkbook,
  translatorFor,
  withQuery,
} from '#web'
import {buildFieldError} from '#web/fields'
import {officialHistoryEditTypes} from '../official/change/index.ts'
import {loadVisibleOfficialsById} from '../official/official-records.store.ts'
import {countUnregisteredPositions} from '../position/position-fill.store.ts'
import {createPositionsFromOfficialsPath} from '../position/position-import.ts'
import {readWorkbookRowCells} from '../workbook/cells-of-rows.ts'
import {personnelColumnHeading, personnelWorkbookColumns} from '../workbook/columns.ts'
import {decryptImportFileName, removeImport, scheduleImportJob} from './import.actions.ts'
import {type ConflictingRowView, importPage, importStatusBadge, parseImportWarnings} from './import.page.ts'
import {listVisibleImports, personnelImports} from './import.store.ts'
import {importPath, importsPath, isImportActionAllowed, parseImportSheetNames} from './import.ts'
import {loadImportUnitLookup} from './import-directory.ts'
import {buildExamplePersonnelWorkbook} from './import-example.ts'
import {buildMissingOfficialsCallout} from './import-missing.ts'
import {findExceededImportChangeLimit} from './import-moves.ts'
import {formatImportedName} from './import-plan.ts'
import {
  buildRowsToCheckCallout,
  importRowsPage,
  listRejectedImportRows,
  loadImportPreviewRows,
} from './import-rows.page.ts'
import type {ImportTable} from './tables.ts'

/** The maximum number of conflicting rows that the import page lists. */
const maxShownConflicts = 20

async function loadConflictViews(
  {db}: {db: Reader},
  ability: Ability,
  {touched, sheets, appliedAt}: Pick<ImportTable, 'touched' | 'sheets' | 'appliedAt'>,
): Promise<{count: number; rows: ConflictingRowView[]} | null> {
  if (touched === null) return null
  const {count, rows} = readJson(touched)
  const shown = rows.slice(0, maxShownConflicts)
  const ids = shown.map(({officialId}) => officialId).filter((id) => id !== '')
  const officials = await loadVisibleOfficialsById(db, ability, ids)
  const events = await loadLatestEventByRecord(db, 'Official', [...officials.keys()])
  return {
    count,
    rows: shown.map(({row, officialId}) => {
      const official = officials.get(officialId)
      const latest = events.get(officialId)
      // The change of a file's entry is no event of the official, whose latest event is then this import.
      const event = latest && latest.at > (appliedAt ?? '') ? latest : undefined
      return {
        row: formatRowPositions([row], parseImportSheetNames({sheets})),
        officialId: official?.id ?? null,
        name: official ? formatImportedName(official) : null,
        by: official ? (event?.actor ?? null) : null,
        at: official ? (event?.at ?? null) : null,
      }
    }),
  }
}

type ListedImport = {row: ImportTable; fileName: string}

type ImportsPageInput = {
  imports: readonly ListedImport[]
  before: string | null
  more: boolean
  mayUpload: boolean
  keptDays: number
  shown: FormViewContext
  t: Translate
}

function importsPage({imports, before, more, mayUpload, keptDays: retentionDays, shown, t}: ImportsPageInput) {
  const next = more ? withQuery(importsPath, {before: imports.at(-1)?.row.id}) : null
  return {
    ...pageHead(t('import.title'), {label: t('personnel.official.list.title'), href: '/personnel/officials'}),
    can: {upload: mayUpload},
    form: withRefusalInSummary(shown, t),
    kept: t('import.upload.kept', {days: retentionDays}),
    guide: guideOf(t),
    example: `${importsPath}/example.xlsx`,
    items: imports.map((listed) => itemOf(listed, t)),
    next,
    total: null,
    pager: buildPager(before === null ? null : importsPath, next),
    empty: {why: t('import.list.none'), todo: mayUpload ? t('import.list.noneTodo') : null, action: null},
  }
}

/** Returns a form with any refusal in its error summary, because the page has no callout for refusals. */
function withRefusalInSummary({form, state: {refused}}: FormViewContext, t: Translate) {
  if (!refused) return form
  const text = t(refused.key, refused.values)
  return {...form, errors: [{href: null, text}], summary: {title: text, items: []}}
}

const itemOf = ({row, fileName}: ListedImport, t: Translate) => ({
  id: row.id,
  href: importPath(row.id),
  name: fileName,
  by: row.accountName,
  at: row.uploadedAt,
  state: importStatusBadge(row.state, t),
  read: row.rowsRead,
  created: row.created,
  changed: row.changed,
  unchanged: row.unchanged,
  refused: row.refused,
})

const civilServantFields = new Set<string>(['positionNumber', 'positionTitle', 'positionType', 'positionLevel'])

function describeNeed(field: string, required: boolean): string {
  if (field === 'nationalId') return 'import.guide.always'
  if (required) return 'import.guide.required'
  return civilServantFields.has(field) ? 'import.guide.civil' : 'import.guide.optional'
}

const guideOf = (t: Translate) =>
  personnelWorkbookColumns.map(({field, required}) => ({
    heading: personnelColumnHeading(field),
    need: t(describeNeed(field, required)),
    required,
    writes: t(`import.guide.${field === 'title' ? 'personTitle' : field}`),
  }))

const pageSize = 20

const timingFields = {
  manner: field.radios(officialHistoryEditTypes, 'official.manner', {label: 'import.timing.manner', optional: true}),
  since: field.date({
    label: 'import.timing.since',
    help: 'import.timing.sinceHelp',
    optional: true,
    shownIf: {field: 'manner', is: ['change']},
  }),
  correctsNames: field.checkbox({
    label: 'import.timing.correctsNames',
    optional: true,
    shownIf: {field: 'manner', is: ['change']},
  }),
}

/** Routes to upload a workbook, and to preview, apply, undo and delete its import. */
export function importRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'import'})
  form('send', {
    path: importsPath,
    load({state: {caller}}: Ctx) {
      if (!canSome(caller.ability, 'create', 'Official') && !canSome(caller.ability, 'read', 'Import'))
        throw forbidden()
    },
    fields: {file: tableUploadField('import.upload.file')},
    view: 'personnel/import/index',
    model: (_, shown, ctx) => listImports(ctx, deps, shown),
    ...buildImportFormOptions(deps, 'officials'),
  })
  router.get(`${importsPath}/example.xlsx`, (ctx) => sendExample(ctx))
  form('application', {
    path: importPath(':id'),
    postTo: `${importPath(':id')}/application`,
    load: (ctx: Ctx) => load(ctx, deps),
    fields: timingFields,
    values: () => ({manner: 'change', since: deps.clock.today()}),
    version: ({version}) => version,
    check: ({manner, since}) =>
      manner !== 'correction' && since && since > deps.clock.today()
        ? [buildFieldError('since', 'import.timing.ahead')]
        : [],
    view: 'personnel/import/show',
    model: (row, shown, ctx) => loadImport(ctx, deps, row, shown),
    run: (tx, {id}, {manner, since, correctsNames}, {version}) =>
      scheduleImportJob(
        tx,
        {id, version},
        'apply',
        manner === 'correction'
          ? {manner}
          : {manner: 'change', since: since ?? tx.today, correctsNames: Boolean(correctsNames)},
      ),
    redirect: (location) => location,
    flash: 'import.said.planned',
  })
  router.get(`${importsPath}/:id/refused.xlsx`, (ctx) => sendRefused(ctx, deps))
  for (const [noun, verb] of [
    ['preview', 'preview'],
    ['reversal', 'reverse'],
    ['removal', 'remove'],
  ] as const)
    form(noun, {
      postTo: `${importsPath}/:id/${noun}`,
      requireVersion: true,
      run(tx, _, __, {param, version}) {
        const seen = {id: param('id'), version}
        return verb === 'remove' ? removeImport(tx, seen) : scheduleImportJob(tx, seen, verb)
      },
      redirect: (location) => location,
      flash: verb === 'remove' ? 'import.said.removed' : 'import.said.planned',
    })
}

async function listImports(ctx: Ctx, deps: Deps, shown: FormViewContext) {
  const {ability} = ctx.state.caller
  const mayUpload = canSome(ability, 'create', 'Official')
  const before = typeof ctx.query.before === 'string' && idPattern.test(ctx.query.before) ? ctx.query.before : null
  const rows = await listVisibleImports(deps.db, ability, before, pageSize + 1)
  const imports = rows.slice(0, pageSize).map((row) => ({row, fileName: decryptImportFileName(deps.keys, row)}))
  const retentionDays = await readSetting(deps.db, 'imports.keptDays', deps.clock.today())
  const t = translatorFor(ctx)
  return importsPage({imports, before, more: rows.length > pageSize, mayUpload, keptDays: retentionDays, shown, t})
}

async function load(ctx: Ctx, deps: Deps): Promise<ImportTable> {
  return orNotFound(await personnelImports.one(deps.db, ctx.state.caller.ability, String(ctx.params.id)))
}

async function loadImport(ctx: Ctx, deps: Deps, row: ImportTable, shown: FormViewContext) {
  const {caller, lang} = ctx.state
  const job = row.jobId ? await loadJobProgress(deps.db, row.jobId) : null
  const {namesOf} = await loadImportUnitLookup(deps.db, caller.ability)
  const t = translatorFor(ctx)
  const seen = {row, fileName: decryptImportFileName(deps.keys, row), job, ability: caller.ability, t, lang}
  const touched = await loadConflictViews(deps, caller.ability, row)
  const tooMany =
    row.state === 'previewed'
      ? await findExceededImportChangeLimit({db: deps.db, today: deps.clock.today()}, row.id)
      : null
  const {events, all} = await loadTimeline(deps, caller, 'Import', row.id, lang)
  const sent = isJobActive(job) ? null : await findUploadedTable(deps, row.fileId)
  const reading = buildImportPanel(ctx, sent, isImportActionAllowed('preview', row.state))
  const unanswered = reading?.questions.length ?? 0
  const hasAdded = row.state === 'applied' && row.created > 0
  const count = hasAdded ? await countUnregisteredPositions(deps.db, caller.ability) : 0
  const fill = [{text: t('positionImport.fill.title'), href: createPositionsFromOfficialsPath}]
  const rows = await loadImportPreviewRows(deps, row, ctx.query)
  return {
    ...importPage({...seen, touched, tooMany, unanswered, application: withRefusalInSummary(shown, t)}),
    reading,
    // Once the rows can be read, they show the result of the column mapping, so the mapping itself is folded.
    showsMapping: reading !== null && (reading.unsent || (reading.unfolded && row.rowsRead === 0)),
    // The answers will change the rows, so the rows are folded until the user asks for them.
    foldsRows: unanswered > 0 && ctx.query.view === undefined && ctx.query.q === undefined,
    toCheck: isJobActive(job) ? null : await buildRowsToCheckCallout(deps, row, rows.filter, t),
    missing: await buildMissingOfficialsCallout(deps.db, caller.ability, parseImportWarnings(row), t),
    posts: count > 0 ? {tone: 'info', title: null, text: t('positionImport.fill.offer', {count}), items: fill} : null,
    ...importRowsPage(row, rows, {namesOf, lang}),
    history: events,
    allHistory: all,
  }
}

async function sendExample(ctx: Ctx): Promise<void> {
  if (!canSome(ctx.state.caller.ability, 'create', 'Official')) throw forbidden()
  const t = translatorFor(ctx)
  sendWorkbook(ctx, t('import.guide.exampleName'), await buildExamplePersonnelWorkbook(t))
}

/**
 * Sends the rejected rows as a workbook. Their cells are read from the uploaded file again, because they are stored
 * nowhere else.
 */
async function sendRefused(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await load(ctx, deps)
  if (row.fileId === null || row.refused === 0) throw notFound()
  const refused = await listRejectedImportRows(deps, row)
  const {units} = await loadImportUnitLookup(deps.db, ctx.state.caller.ability)
  const rows = refused.map((each) => each.row)
  const table = await readWorkbookRowCells({
    ...(await loadUploadedFile(deps, row.fileId)),
    units,
    today: deps.clock.today(),
    rows,
  })
  await recordReadAccess(deps, ctx.state.caller, async (tx) =>
    personnelImports.tell(tx, row, 'downloaded', {after: {refused: refused.length}}),
  )
  const name = `${translatorFor(ctx)('import.page.refusedName')} ${decryptImportFileName(deps.keys, row).replace(/\.[^.]*$/, '')}`
  sendWorkbook(ctx, name, await buildRejectedRowsWorkbook(table, refused, ctx.state.lang))
}

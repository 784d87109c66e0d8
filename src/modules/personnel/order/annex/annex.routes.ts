// Routes for filling a draft personnel order's list of officials (its annex) from a workbook. Valid rows are added to
// the draft, and invalid rows are returned with the reasons.
import {type Deps, recordReadAccess, type Translate} from '#core'
import {conflict, notFound} from '#lib'
import {type ExportCellValue, writeWorkbook} from '#lib/sheets'
import {decodeRowPosition} from '#lib/tables'
import {type FileView, listFileViews} from '#services/files'
import {
  buildImportFormOptions,
  buildImportPanel,
  buildRejectedRowsWorkbook,
  findUploadedTable,
  loadUploadedFile,
  parsePreviewVersion,
  parseTableFile,
} from '#services/imports'
import {
  type Ctx,
  confirmButton,
  type FormModel,
  pageHead,
  parseQueryParams,
  type Routes,
  sendWorkbook,
  show,
  translatorFor,
} from '#web'
import {type UnitDirectory, unitDirectory} from '../../unit/unit-directory.ts'
import {
  buildListUploadPage,
  describeUnansweredQuestions,
  listImportFileField,
  paginatePreviewRows,
  translateRowProblems,
} from '../../workbook/list-import.page.ts'
import type {ListImportColumns} from '../../workbook/list-import.ts'
import {describeOrderLine} from '../line/line.plan.ts'
import {formatOrderLineWarning} from '../line/line.warnings.ts'
import {orders} from '../order.store.ts'
import {orderPath, ordersPath} from '../order.ts'
import {orderCrumbs, orderForms, requireDraftOrder, requireEditableOrder} from '../order-forms.ts'
import type {OrderTable} from '../tables.ts'
import {
  type AcceptedAnnexRow,
  type AnnexValidationResult,
  annexSubject,
  calculateAnnexVersion,
  importAnnexRows,
  loadAnnexTableForm,
  requireAnnexColumns,
  validateAnnexRows,
} from './annex.actions.ts'
import {type AnnexField, annexesPath} from './annex.ts'

/** The page to send the workbook of an annex, with a list of those sent before. */
function sendAnnexPage(
  order: OrderTable,
  {columns, files}: {columns: ListImportColumns<AnnexField>; files: readonly FileView[]},
  form: FormModel,
  t: Translate,
) {
  const action = annexesPath(order.id)
  const place = {
    title: t('annex.title'),
    above: orderCrumbs(t, order),
    lead: t('annex.lead'),
    action,
    back: orderPath(order.id),
  }
  const sent = files.map((file) => ({...file, href: `${action}/${file.id}`})).reverse()
  return {...buildListUploadPage(place, columns, (field) => t(`annex.column.${field}`), form, t), sent}
}

/** The maximum number of row warnings listed in the confirmation dialog. */
const maxNamed = 10

type AnnexPageInput = {
  file: Pick<FileView, 'id' | 'name'>
  annex: AnnexValidationResult
  directory: UnitDirectory
  reading: ReturnType<typeof buildImportPanel>
  sheets: readonly string[]
  version: number
}

/**
 * Builds the preview of an uploaded annex workbook, with the outcome of each row. Invalid rows come first, because the
 * user has to correct them.
 */
function annexPage(
  order: OrderTable,
  {file, annex, directory, reading, sheets, version}: AnnexPageInput,
  query: Record<string, string>,
  t: Translate,
) {
  const path = `${annexesPath(order.id)}/${file.id}`
  const {refused, accepted, present} = annex
  const warned = accepted.filter(({warning}) => warning)
  const named = warned
    .slice(0, maxNamed)
    .flatMap(({name, warning}) => (warning ? `${name}: ${formatOrderLineWarning(warning, t)}` : []))
  const views = {refused, accepted, ...(warned.length > 0 && {warned}), ...(present.length > 0 && {present})} as Record<
    'refused' | 'warned' | 'accepted' | 'present',
    (AcceptedAnnexRow | AnnexValidationResult['refused'][number])[]
  >
  const {view, shown, ...paged} = paginatePreviewRows(views, path, query, (each, count) =>
    t(`annex.view.${each}`, {count}),
  )
  const count = accepted.length
  const wrong = refused.length
  return {
    ...pageHead(file.name, ...orderCrumbs(t, order), {label: t('annex.title'), href: annexesPath(order.id)}),
    sentence: t('annex.sentence', {accepted: count, refused: wrong}),
    warned:
      warned.length > 0
        ? {
            tone: 'attention',
            title: t('annex.hasWarned'),
            text: null,
            items: [{text: t('annex.view.warned', {count: warned.length}), href: `${path}?view=warned`}],
          }
        : null,
    reading,
    apply:
      count > 0
        ? confirmButton(
            {
              action: `${path}/application`,
              label: t('annex.apply', {count}),
              what: t('annex.applyWhat', {count, subject: order.subject}),
              follows: [
                ...(warned.length > 0 ? [t('annex.applyWarned', {count: warned.length})] : []),
                ...named,
                t('annex.applyDraft'),
                ...(wrong > 0 ? [t('annex.applyLeaves', {count: wrong})] : []),
                ...describeUnansweredQuestions(reading, t),
              ],
              version,
            },
            t,
          )
        : null,
    refusedFile: wrong > 0 ? `${path}/refused.xlsx` : null,
    back: orderPath(order.id),
    ...paged,
    wrong: view === 'refused',
    items: shown.map((each) => ({
      sheet: null,
      ...decodeRowPosition(each.row, sheets),
      name: each.name,
      says: 'line' in each ? describeOrderLine(each.line, directory, t) : null,
      warning: 'line' in each && each.warning ? formatOrderLineWarning(each.warning, t) : null,
      problems: 'problems' in each ? translateRowProblems(each.problems, t) : [],
    })),
    none: t(`annex.none.${view}`),
  }
}

/**
 * The first fictitious official of the example workbook. The national ID has a valid check digit but begins with 9,
 * which is never issued.
 */
const firstExampleRow: Record<AnnexField, ExportCellValue> = {
  otherOffice: 'สำนักงานจังหวัดนครพนม',
  nationalId: '9-0000-00000-01-2',
  name: 'นางสาวตัวอย่าง หนึ่งเดียว',
  toUnitId: 'ชื่อหน่วยงานใหม่',
  toPositionTitle: 'นักจัดการงานทั่วไป',
  toPositionNumber: '123',
  toPositionType: 'วิชาการ',
  toPositionLevel: 'ชำนาญการ',
  toSalary: 25_470,
  toDepartment: null,
  toRegisterKeeper: null,
  toPayer: null,
  untilOn: '30 ก.ย. 2570',
  contractNumber: '12/2570',
  consent: 'มี',
}
const exampleRows = [
  firstExampleRow,
  {...firstExampleRow, nationalId: null, name: 'นายตัวอย่าง สองท่าน', toPositionNumber: '124', contractNumber: '13/2570'},
]

function annexExample({headings}: ListImportColumns<AnnexField>, t: Translate): Promise<Uint8Array> {
  const fields = Object.keys(headings) as AnnexField[]
  return writeWorkbook({
    sheet: t('annex.name'),
    headings: fields.map((field) => headings[field]),
    widths: fields.map(() => 22),
    rows: exampleRows.map((each) => fields.map((field) => each[field])),
  })
}

const annexes = `${ordersPath}/:id/annexes`

export function annexRoutes(router: Routes, deps: Deps): void {
  const form = orderForms(router, deps)
  form('annex', {
    path: annexes,
    fields: {file: listImportFileField},
    view: 'personnel/order/annexes',
    async model(order, shown, ctx) {
      // Throw if the order is no longer a draft, even when redisplaying the form after a rejected upload. This page
      // cannot show that error itself, and it has no typed input that would be lost.
      requireDraftOrder(order)
      const t = translatorFor(ctx)
      const files = await listFileViews(deps, annexSubject, order.id, t)
      return sendAnnexPage(order, {columns: await requireAnnexColumns(deps.db, order), files}, shown.form, t)
    },
    ...buildImportFormOptions(deps, 'annex', ({id}: OrderTable) => ({orderId: id})),
  })
  router.get(`${annexes}/example.xlsx`, (ctx) => sendExample(ctx, deps))
  router.get(`${annexes}/:annex`, async (ctx) => show(ctx, deps, 'personnel/order/annex', await loadAnnex(ctx, deps)))
  router.get(`${annexes}/:annex/refused.xlsx`, (ctx) => sendRefused(ctx, deps))
  form('application', {
    postTo: `${annexes}/:annex/application`,
    async load(ctx: Ctx) {
      const {order, table} = await requireAnnex(ctx, deps)
      return {...order, table}
    },
    run(tx, {id, table}, _, {ctx}) {
      const version = parsePreviewVersion(ctx.state.body)
      if (version !== null && version !== calculateAnnexVersion(table)) throw conflict('listed.readAgain')
      return importAnnexRows(tx, deps.keys, id, table)
    },
    flash: (count) => ({key: 'annex.said.taken', values: {count}}),
  })
}

async function requireAnnex(ctx: Ctx, deps: Deps) {
  const order = requireDraftOrder(await requireEditableOrder(ctx, deps))
  const file = (await listFileViews(deps, annexSubject, order.id, translatorFor(ctx))).find(
    ({id}) => id === ctx.params.annex,
  )
  if (!file) throw notFound()
  const {bytes, answers} = await loadUploadedFile(deps, file.id)
  return {order, file, table: await parseTableFile(deps, bytes, await loadAnnexTableForm(deps.db, order), answers)}
}

async function loadAnnex(ctx: Ctx, deps: Deps) {
  const {order, file, table} = await requireAnnex(ctx, deps)
  const {caller} = ctx.state
  const sent = await findUploadedTable(deps, file.id)
  const annex = await validateAnnexRows({db: deps.db, ...caller}, deps.keys, order, table)
  const seen = {
    file,
    reading: buildImportPanel(ctx, sent && {...sent, reading: table.reading}, true),
    sheets: table.reading.sheets,
    version: calculateAnnexVersion(table),
    annex,
    directory: await unitDirectory(deps.db),
  }
  return annexPage(order, seen, parseQueryParams(ctx), translatorFor(ctx))
}

async function sendExample(ctx: Ctx, deps: Deps): Promise<void> {
  const columns = await requireAnnexColumns(deps.db, requireDraftOrder(await requireEditableOrder(ctx, deps)))
  const t = translatorFor(ctx)
  sendWorkbook(ctx, t('annex.exampleName'), await annexExample(columns, t))
}

async function sendRefused(ctx: Ctx, deps: Deps): Promise<void> {
  const {order, file, table} = await requireAnnex(ctx, deps)
  const {caller, lang} = ctx.state
  const {refused} = await validateAnnexRows({db: deps.db, ...caller}, deps.keys, order, table)
  if (refused.length === 0) throw notFound()
  const rows = refused.map(({row, problems}) => ({
    row,
    problems: problems.map(({column, problem, todo}) => ({column, problem, hint: todo})),
  }))
  await recordReadAccess(deps, caller, async (tx) =>
    orders.tell(tx, order, 'annex-downloaded', {after: {refused: refused.length}}),
  )
  const name = `${translatorFor(ctx)('import.page.refusedName')} ${file.name.replace(/\.[^.]*$/, '')}`
  sendWorkbook(ctx, name, await buildRejectedRowsWorkbook(table.plain(rows.map(({row}) => row)), rows, lang))
}

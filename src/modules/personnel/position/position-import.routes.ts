import {canSome, type Deps, type Translate} from '#core'
import {forbidden, type Message, orNotFound, readJson} from '#lib'
import {writeWorkbook} from '#lib/sheets'
import {decodeRowPosition} from '#lib/tables'
import {loadTimeline} from '#services/history'
import {
  buildImportFormOptions,
  buildImportPanel,
  checkImportConfirmation,
  findUploadedTable,
  parsePreviewVersion,
} from '#services/imports'
import {isJobActive, type JobProgress, loadJobProgress} from '#services/jobs'
import {
  type Ctx,
  confirmButton,
  type FormModel,
  formGroup,
  idParam,
  pageHead,
  parseQueryParams,
  type Routes,
  sendWorkbook,
  show,
  translatorFor,
} from '#web'
import {
  buildListUploadPage,
  describeUnansweredQuestions,
  listImportFileField,
  paginatePreviewRows,
  translateRowProblems,
} from '../workbook/list-import.page.ts'
import {formatLevelRange, positionsPath} from './position.ts'
import {preparePositionImport, schedulePositionImport} from './position-import.actions.ts'
import {positionImports} from './position-import.store.ts'
import {
  type AcceptedPositionRow,
  type PositionImportField,
  type PositionImportPreview,
  positionImportColumns,
  positionImportFields,
  positionImportHeadings,
  positionImportPath,
  positionImportsPath,
  type RejectedPositionRow,
} from './position-import.ts'
import type {PositionImportTable} from './tables.ts'

const above = (t: Translate) => ({label: t('position.many'), href: positionsPath})

/** The form to send a workbook, with a guide to its columns. */
function sendPositionsPage(form: FormModel, t: Translate) {
  const place = {
    title: t('positionImport.title'),
    above: [above(t)],
    lead: t('positionImport.lead'),
    action: positionImportsPath,
    back: positionsPath,
  }
  return buildListUploadPage(place, positionImportColumns, (field) => t(`positionImport.column.${field}`), form, t)
}

type ImportPageInput = {
  row: PositionImportTable
  job: JobProgress | null
  underWay: boolean
  reading: ReturnType<typeof buildImportPanel>
  query: {view?: string; after?: string}
  t: Translate
}

/** Builds the preview page of a position import. Rejected rows come first, because they need correcting. */
function positionImportPage({row, job, underWay, reading, query, t}: ImportPageInput) {
  const content = readJson<PositionImportPreview>(row.content)
  const path = positionImportPath(row.id)
  const formatMessage = ({key, values}: Message) => t(key, values)
  const views: Record<'refused' | 'accepted', (AcceptedPositionRow | RejectedPositionRow)[]> = {
    refused: content.refused,
    accepted: content.accepted,
  }
  const {view, shown, ...paged} = paginatePreviewRows(views, path, query, (each, count) =>
    t(`positionImport.view.${each}`, {count}),
  )
  const mayApply = row.state === 'previewed' && !underWay && row.accepted > 0
  return {
    ...pageHead(row.fileName, above(t), {label: t('positionImport.title'), href: positionImportsPath}),
    id: row.id,
    href: path,
    state: {tone: row.state === 'applied' ? 'good' : 'info', label: t(`positionImport.state.${row.state}`)},
    sentence: t(`positionImport.sentence.${row.state}`, {accepted: row.accepted, refused: row.refused}),
    underWay,
    reading,
    progress:
      underWay && job ? {id: 'progress', label: t('positionImport.adding'), percent: job.percent, note: null} : null,
    failed: job?.state === 'failed' && job.error ? formatMessage(job.error) : null,
    apply: mayApply
      ? confirmButton(
          {
            action: `${path}/application`,
            label: t('positionImport.apply', {count: row.accepted}),
            what: t('positionImport.applyWhat', {count: row.accepted}),
            version: row.version,
            follows: [
              t('positionImport.applyLinks'),
              ...(row.refused > 0 ? [t('positionImport.applyLeaves', {count: row.refused})] : []),
              ...describeUnansweredQuestions(reading, t),
            ],
          },
          t,
        )
      : null,
    sendAgain: row.state === 'previewed' && row.refused > 0 ? positionImportsPath : null,
    toList: row.state === 'applied' ? positionsPath : null,
    ...paged,
    wrong: view === 'refused',
    items: shown.map((each) =>
      'post' in each
        ? {
            sheet: null,
            ...decodeRowPosition(each.row, content.sheets ?? []),
            number: each.post.number,
            title: each.post.title,
            kind: each.post.kind,
            rank: [each.post.positionType, formatLevelRange(each.post)].filter(Boolean).join(' '),
            unit: each.unit,
            problems: [],
          }
        : {
            sheet: null,
            ...decodeRowPosition(each.row, content.sheets ?? []),
            number: each.number,
            title: each.title,
            kind: null,
            rank: '',
            unit: '',
            problems: translateRowProblems(each.problems, t),
          },
    ),
    none: t(`positionImport.none.${view}`),
  }
}

/** A fictitious position for the example workbook. */
const post: Record<PositionImportField, string | null> = {
  kind: 'ข้าราชการ',
  number: '123',
  title: 'นักจัดการงานทั่วไป',
  positionType: 'วิชาการ',
  levelLow: 'ปฏิบัติการ',
  levelHigh: 'ชำนาญการ',
  unitId: 'ชื่อหน่วยงานของท่าน',
  ministry: 'ชื่อกระทรวง',
  department: 'ชื่อกรม',
  administration: 'ส่วนภูมิภาค',
  registerKeeper: null,
  payer: null,
  since: '1 ต.ค. 2566',
}
const exampleRows = [
  post,
  {
    ...post,
    kind: 'พนักงานราชการ',
    number: '45',
    title: 'เจ้าหน้าที่บริหารงานทั่วไป',
    positionType: null,
    levelLow: null,
    levelHigh: null,
  },
]

const positionsExample = (t: Translate): Promise<Uint8Array> =>
  writeWorkbook({
    sheet: t('position.exportName'),
    headings: positionImportFields.map((field) => positionImportHeadings[field]),
    rows: exampleRows.map((each) => positionImportFields.map((field) => each[field])),
  })

/** The pages to send a workbook of posts, look at its preview, and add the posts. */
export function positionImportRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'positionImport'})
  form('send', {
    path: positionImportsPath,
    load: requireEdit,
    fields: {file: listImportFileField},
    view: 'personnel/listed/send',
    model: (_, shown, ctx) => sendPositionsPage(shown.form, translatorFor(ctx)),
    ...buildImportFormOptions(deps, 'positions'),
  })
  router.get(`${positionImportsPath}/example.xlsx`, async (ctx) => {
    requireEdit(ctx)
    const t = translatorFor(ctx)
    sendWorkbook(ctx, t('positionImport.exampleName'), await positionsExample(t))
  })
  router.get(`${positionImportsPath}/:id`, async (ctx) =>
    show(ctx, deps, 'personnel/position/import', await loadImport(ctx, deps)),
  )
  form('application', {
    postTo: `${positionImportsPath}/:id/application`,
    run: (tx, _, __, {param, ctx}) => schedulePositionImport(tx, param('id'), parsePreviewVersion(ctx.state.body)),
    redirect: (location) => location,
    flash: 'positionImport.said.planned',
  })
}

function requireEdit(ctx: Ctx): void {
  if (!canSome(ctx.state.caller.ability, 'edit', 'Position')) throw forbidden()
}

async function loadImport(ctx: Ctx, deps: Deps) {
  const {caller, lang} = ctx.state
  const row = orNotFound(await positionImports.one(deps.db, caller.ability, idParam(ctx)))
  const job = row.jobId ? await loadJobProgress(deps.db, row.jobId) : null
  const {events, all} = await loadTimeline(deps, caller, 'PositionImport', row.id, lang)
  const underWay = row.state === 'previewed' && isJobActive(job)
  const reading = buildImportPanel(ctx, await findUploadedTable(deps, row.id), row.state === 'previewed' && !underWay)
  const model = positionImportPage({row, job, underWay, reading, query: parseQueryParams(ctx), t: translatorFor(ctx)})
  const blocked = model.apply && (await checkImportConfirmation(ctx, deps, (tx) => preparePositionImport(tx, row.id)))
  return {...model, blocked, history: events, allHistory: all}
}

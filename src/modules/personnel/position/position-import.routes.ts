import {canSome, type Deps, type Translate} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {writeWorkbook} from '#lib/sheets'
import {timelineFor} from '#services/history'
import {readingPanel, receiving, sentOf, versionSeen} from '#services/imports'
import {isUnderWay, jobProgress} from '#services/jobs'
import {listRoutes} from '#services/lists'
import {type Ctx, formGroup, queryOf, type Routes, sendWorkbook, translatorFor} from '#web'
import {listFile} from '../workbook/listed.page.ts'
import {planPositions} from './position-import.actions.ts'
import {positionImportPage, sendPositionsPage} from './position-import.page.ts'
import {positionImports} from './position-import.store.ts'
import {type ImportField, importColumns, importFields, positionImportsPath} from './position-import.ts'

// An example workbook of posts: the right headings, and two invented posts to overwrite.

const post: Record<ImportField, string | null> = {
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
const invented = [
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
    sheet: t('position.many'),
    headings: importFields.map((field) => importColumns[field]),
    rows: invented.map((each) => importFields.map((field) => each[field])),
  })

/** The pages to send a workbook of posts, look at its preview, and add the posts. */
export function positionImportRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'positionImport'})
  form('send', {
    path: positionImportsPath,
    load: requireEdit,
    fields: {file: listFile},
    view: 'personnel/listed/send',
    model: (_, shown, ctx) => sendPositionsPage(shown.form, translatorFor(ctx)),
    ...receiving(deps, 'positions'),
  })
  router.get(`${positionImportsPath}/example.xlsx`, async (ctx) => {
    requireEdit(ctx)
    const t = translatorFor(ctx)
    sendWorkbook(ctx, t('positionImport.exampleName'), await positionsExample(t))
  })
  listRoutes(router, deps, {
    path: `${positionImportsPath}/:id`,
    view: 'personnel/position/import',
    page: (ctx) => loadImport(ctx, deps),
  })
  form('application', {
    postTo: `${positionImportsPath}/:id/application`,
    run: (tx, _, __, {param, ctx}) => planPositions(tx, param('id'), versionSeen(ctx.state.body)),
    redirect: (location) => location,
    flash: 'positionImport.said.planned',
  })
}

function requireEdit(ctx: Ctx): void {
  if (!canSome(ctx.state.caller.ability, 'edit', 'Position')) throw forbidden()
}

async function loadImport(ctx: Ctx, deps: Deps) {
  const {caller, lang} = ctx.state
  const id = String(ctx.params.id)
  const row = idPattern.test(id) ? await positionImports.one(deps.db, caller.ability, id) : undefined
  if (!row) throw notFound()
  const job = row.jobId ? await jobProgress(deps.db, row.jobId) : null
  const {events, all} = await timelineFor(deps, caller, 'PositionImport', row.id, lang)
  const underWay = row.state === 'previewed' && isUnderWay(job)
  const reading = readingPanel(ctx, await sentOf(deps, id), row.state === 'previewed' && !underWay)
  const model = positionImportPage({row, job, underWay, reading, query: queryOf(ctx), t: translatorFor(ctx)})
  return {...model, history: events, allHistory: all}
}

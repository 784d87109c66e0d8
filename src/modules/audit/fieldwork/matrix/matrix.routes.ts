import {can, type Deps} from '#core'
import {showDocument} from '#services/documents'
import {type Ctx, type Routes, readerOf, show} from '#web'
import {engagementsPath} from '../engagement/engagement.ts'
import {matrixSheet} from '../engagement/engagement-plan.paper.ts'
import {inspects} from '../team/inspected.ts'
import {isBarred} from '../team/unimpaired.ts'
import {earlierMatrices, latestWithMatrix} from './earlier.store.ts'
import {type MatrixRead, matrixPage, rowPage} from './matrix.page.ts'
import {matrixFormRoutes} from './matrix-form.routes.ts'
import {matrixFileOf, rowIn} from './matrix-reading.ts'

const base = `${engagementsPath}/:id/matrix`
/** The matrix of an engagement: its rows, their results and their findings. */
export function matrixRoutes(router: Routes, deps: Deps): void {
  router.get(base, (ctx) => showMatrix(ctx, deps))
  router.get(`${base}/print`, (ctx) => showPrint(ctx, deps))
  matrixFormRoutes(router, deps)
  router.get(`${base}/rows/:row`, (ctx) => showRow(ctx, deps))
}

async function readMatrix(ctx: Ctx, deps: Deps): Promise<MatrixRead> {
  const read = await matrixFileOf(ctx, deps)
  const {engagement} = read
  const {ability, actor} = ctx.state.caller
  // a peer and an assessor read this engagement, and none that came before
  const readsAll = can(ability, 'read', 'MatrixTemplate', engagement)
  return {
    ...read,
    earlier: readsAll ? await earlierMatrices(deps.db, engagement) : [],
    barred: await isBarred(deps.db, engagement, actor.officialId, deps.clock.today()),
  }
}

async function showMatrix(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readMatrix(ctx, deps)
  const copies = (await latestWithMatrix(deps.db, read.engagement)).length > 0
  show(ctx, deps, 'audit/matrix/show', matrixPage({...read, copies}, readerOf(ctx, deps)))
}

async function showRow(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readMatrix(ctx, deps)
  show(ctx, deps, 'audit/matrix/row', rowPage(rowIn(ctx, read), read, readerOf(ctx, deps)))
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await matrixFileOf(ctx, deps)
  const sheet = await matrixSheet(deps, read, inspects(ctx.state.caller.ability, read.engagement))
  await showDocument(ctx, deps, 'audit/matrix/print', sheet)
}

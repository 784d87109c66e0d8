import {can, type Deps} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {showIssued} from '#services/documents'
import {formatDay} from '#thai'
import {type Ctx, changing, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {readerOf} from '../../reader.ts'
import {unitsInspected} from '../board/board.store.ts'
import {editionsIssuedIn} from '../edition/edition.store.ts'
import {editionNote} from '../edition/edition.text.ts'
import {findingStepPage} from '../finding.page.ts'
import {findingOf} from '../finding.routes.ts'
import {urgentFindings} from '../finding.store.ts'
import {findingPath, findingsPath} from '../finding.ts'
import {severitiesOn} from '../severity.ts'
import {reportUrgently} from './urgent.actions.ts'
import {urgentPage} from './urgent.page.ts'
import {urgentLetter} from './urgent.paper.ts'
import {urgentClock, urgentPath, urgentReport} from './urgent.ts'

const report = `${findingsPath}/:id/urgent-report`

/** Runs a change on the record named by the address. */
const change = changing(findingOf, findingPath)

/**
 * Findings the governor must be informed of, and the letter about one. Register before the routes of a single finding,
 * whose `:id` would match the list too.
 */
export function urgentRoutes(router: Routes, deps: Deps): void {
  router.get(urgentPath, (ctx) => showUrgent(ctx as Ctx, deps))
  router.get(`${report}/print`, (ctx) => showLetter(ctx as Ctx, deps))
  formRoute(router, {
    path: report,
    show: (ctx, formState) => showReport(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'finding.said.told', (tx, id) =>
        reportUrgently(tx, deps, id, readForm(urgentReport, ctx.state.body)),
      ),
  })
}

const mostUrgent = 200

async function showUrgent(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if ((await unitsInspected(deps.db, ability)).length === 0) throw notFound()
  const today = deps.clock.today()
  const read = {
    rows: await urgentFindings(deps.db, ability, mostUrgent),
    severities: await severitiesOn(deps.db, today),
    clock: await urgentClock(deps, deps.db, today),
  }
  show(ctx, deps, 'audit/finding/urgent', urgentPage(read, readerOf(ctx, deps)))
}

async function showLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const {id, engagementId} = await findingOf(ctx, deps)
  const editions = (await editionsIssuedIn(deps.db, engagementId ?? '')).filter(({findingId}) => findingId === id)
  await showIssued(ctx, deps, urgentLetter, id, {since: editions.map((each) => editionNote(each, translatorFor(ctx)))})
}

const fields = [
  {name: 'reportedOn', kind: 'date', label: 'finding.urgent.reportedOn'},
  {name: 'letter', kind: 'text', label: 'finding.urgent.letter', help: 'finding.urgent.letterHelp', max: 120},
] as const

async function showReport(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await findingOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'draft', 'Finding', row)) throw forbidden()
  if (row.seriousNotedOn === null) throw conflict('finding.problem.notSerious')
  const usual = {reportedOn: formatDay(deps.clock.today(), 'th', 'numeric')}
  const page = findingStepPage(row, {key: 'urgent-report', fields, usual}, formState, translatorFor(ctx))
  show(ctx, deps, 'form', page, formState.status)
}

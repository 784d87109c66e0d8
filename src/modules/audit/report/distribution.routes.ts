import {can, type Deps, transact} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {shownDocument} from '#services/approvals'
import {showDocument} from '#services/documents'
import {readSetting} from '#services/settings'
import {type Ctx, callerOf, type Done, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {engagementsPath} from '../engagement/engagement.ts'
import {readerOf} from '../reader.ts'
import {inspectedEngagement} from '../team/inspected.ts'
import {distribute} from './distribution.actions.ts'
import {distributionForm, distributionPage, distributionSheet} from './distribution.page.ts'
import {distributionsOf} from './distribution.store.ts'
import {
  distributionPath,
  type IssuedPaper,
  isIssuedPaper,
  issuedPapers,
  issuedSince,
  newDistribution,
  usualRecipients,
} from './distribution.ts'

const one = `${engagementsPath}/:id/distribution`

export function distributionRoutes(router: Routes, deps: Deps): void {
  router.get(one, (ctx) => showList(ctx as Ctx, deps))
  router.get(`${one}/print`, (ctx) => showPrint(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/:paper/new`,
    action: `${one}/:paper`,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) => submit(ctx, deps),
  })
}

function paperOf(ctx: Ctx): IssuedPaper {
  const paper = String(ctx.params.paper)
  if (!isIssuedPaper(paper)) throw notFound()
  return paper
}

async function showList(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await inspectedEngagement(ctx, deps)
  const today = deps.clock.today()
  const usual = new Map<IssuedPaper, string[]>()
  for (const paper of issuedPapers) usual.set(paper, await readSetting(deps.db, usualRecipients(paper), today))
  const rows = await distributionsOf(deps.db, engagement.id)
  show(ctx, deps, 'audit/distribution/index', distributionPage({engagement, rows, usual}, readerOf(ctx, deps)))
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await inspectedEngagement(ctx, deps)
  const rows = await distributionsOf(deps.db, engagement.id)
  const document = shownDocument(distributionSheet({engagement, rows}))
  const back = distributionPath(engagement.id)
  await showDocument(ctx, deps, 'audit/finding/sheet', {title: 'บัญชีการแจกจ่ายเอกสาร', crumbs: [], document, back})
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const engagement = await inspectedEngagement(ctx, deps)
  const paper = paperOf(ctx)
  if (!can(ctx.state.caller.ability, 'work', 'Engagement', engagement)) throw forbidden()
  if (formState.values === null && issuedSince(engagement, paper) === null)
    throw conflict('distribution.problem.notIssued')
  const rows = await distributionsOf(deps.db, engagement.id)
  const params = {
    engagement,
    paper,
    usual: await readSetting(deps.db, usualRecipients(paper), deps.clock.today()),
    given: rows.filter((row) => row.paper === paper).map(({recipient}) => recipient),
  }
  show(ctx, deps, 'form', distributionForm(params, formState, translatorFor(ctx)), formState.status)
}

async function submit(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await inspectedEngagement(ctx, deps)
  const paper = paperOf(ctx)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await distribute(tx, id, paper, readForm(newDistribution, ctx.state.body))
    return distributionPath(id)
  })
  return {location, flash: {key: 'distribution.said.recorded'}}
}

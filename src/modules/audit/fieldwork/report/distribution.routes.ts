import {can, type Deps} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {shownDocument} from '#services/approvals'
import {showDocument} from '#services/documents'
import {listRoutes} from '#services/lists'
import {readSetting} from '#services/settings'
import {type Ctx, formGroup, loadEntry, type Routes, readerOf, withdrawalForm} from '#web'
import {wordOptions} from '../../follow-up/finding/finding.fields.ts'
import {engagementsPath} from '../engagement/engagement.ts'
import {inspectedEngagement} from '../team/inspected.ts'
import {distribute, distributionWithdrawal} from './distribution.actions.ts'
import {distributionPage, distributionSheet, namedRecipients, notYetReceived} from './distribution.page.ts'
import {distributionsOf} from './distribution.store.ts'
import {
  distributionPath,
  type IssuedDocumentKind,
  isIssuedDocumentKind,
  issuedDocumentKinds,
  issuedSince,
  usualRecipients,
} from './distribution.ts'
import {distributionFields} from './report.fields.ts'
import {crumbsTo} from './report.page.ts'

const one = `${engagementsPath}/:id/distribution`

export function distributionRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: one, view: 'audit/distribution/index', page: (ctx) => loadList(ctx, deps)})
  router.get(`${one}/print`, (ctx) => showPrint(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'distribution',
    keyOf: () => 'distribution.form',
    load: (ctx) => documentToSend(ctx, deps),
    above: ({engagement}, t) => [
      ...crumbsTo(engagement, t),
      {label: t('distribution.title'), href: distributionPath(engagement.id)},
    ],
  })
  const loadDistribution = loadEntry(deps, (ctx) => documentToSend(ctx, deps), distributionsOf, 'entry')
  form('withdrawal', {
    path: `${one}/:paper/:entry/mistake`,
    load: loadDistribution,
    ...withdrawalForm(deps, distributionWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}) => ({what: `${entry.recipient} · ${entry.letter}`}),
  })
  form('record', {
    path: `${one}/:paper/new`,
    postTo: `${one}/:paper`,
    requireOpen({engagement, paper}) {
      if (issuedSince(engagement, paper) === null) throw conflict('distribution.problem.notIssued')
    },
    fields: distributionFields,
    widgets: ({usual}) => ({recipients: usual.length > 0 ? {options: wordOptions(usual)} : null}),
    async values({engagement, paper, usual}) {
      const sent = (await distributionsOf(deps.db, engagement.id)).filter((row) => row.paper === paper)
      const received = sent.map(({recipient}) => recipient)
      return {recipients: notYetReceived(usual, received), way: 'letter'}
    },
    page: ({engagement, paper}, t) => ({
      title: t('distribution.form.title', {paper: t(`distribution.paper.${paper}`)}),
      lead: engagement.title,
    }),
    run: (tx, {engagement, paper}, input) => distribute(tx, deps, engagement.id, paper, input),
    flash: 'distribution.said.recorded',
  })
}

async function documentToSend(ctx: Ctx, deps: Deps) {
  const engagement = await inspectedEngagement(ctx, deps)
  const documentKind = String(ctx.params.paper)
  if (!isIssuedDocumentKind(documentKind)) throw notFound()
  if (!can(ctx.state.caller.ability, 'work', 'Engagement', engagement)) throw forbidden()
  const usual = await readSetting(deps.db, usualRecipients(documentKind), deps.clock.today())
  return {id: engagement.id, engagement, paper: documentKind, usual: namedRecipients(usual, engagement)}
}

async function loadList(ctx: Ctx, deps: Deps) {
  const engagement = await inspectedEngagement(ctx, deps)
  const today = deps.clock.today()
  const usual = new Map<IssuedDocumentKind, string[]>()
  for (const documentKind of issuedDocumentKinds)
    usual.set(documentKind, await readSetting(deps.db, usualRecipients(documentKind), today))
  const rows = await distributionsOf(deps.db, engagement.id)
  return distributionPage({engagement, rows, usual}, readerOf(ctx, deps))
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await inspectedEngagement(ctx, deps)
  const rows = await distributionsOf(deps.db, engagement.id)
  const document = shownDocument(distributionSheet({engagement, rows}))
  const back = distributionPath(engagement.id)
  await showDocument(ctx, deps, 'audit/finding/sheet', {title: 'บัญชีการแจกจ่ายเอกสาร', crumbs: [], document, back})
}

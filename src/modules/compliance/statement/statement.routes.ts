// The pages, documents and workbooks of the statement of compliance.

import {type Deps, translator} from '#core'
import {findExpectedSigner, offerRequestSigners} from '#services/approvals'
import {showDocument, showDraftDocument, showIssuedDocument} from '#services/documents'
import {loadTimeline, toHistoryViewModel} from '#services/history'
import {serveList} from '#services/lists'
import {listChangedSourceNotes} from '#services/proposed-texts'
import {readSetting} from '#services/settings'
import {
  type Ctx,
  createRecordByIdLoader,
  getPageViewerContext,
  type PageRouteRegistrar,
  show,
  translatorFor,
} from '#web'
import {editionPage} from './edition.page.ts'
import {editionRoutes} from './edition.routes.ts'
import {statementEditions} from './edition.store.ts'
import {statementTexts} from './edition.texts.ts'
import {
  editionPath,
  emptyStatementCommentary,
  type StatementEdition,
  statementDocumentType,
  statementSubject,
} from './edition.ts'
import {removedBreachList} from './removed.list.ts'
import {buildSecretAnnex} from './secret-annex.ts'
import {
  buildPrintedStatement,
  compareEditionWithRecords,
  statementDocument,
  statementPrintViewName,
} from './statement.paper.ts'
import {buildStatementExtractOrAnnex, buildStatementText} from './statement-text.ts'
import {exportStatementEdition, exportYearStatement, findReplacingEdition, loadYearStatement} from './year-statement.ts'

const thai = translator('th')
const editionRoute = editionPath(':id')

export const statementRoutes: PageRouteRegistrar = (router, deps) => {
  const load = createRecordByIdLoader(deps, statementEditions, 'read')
  router.get('/compliance/years/:year/statement/print', (ctx) => printYear(ctx, deps))
  router.get('/compliance/years/:year/statement.xlsx', (ctx) => exportYearStatement(ctx, deps))
  serveList(router, deps, removedBreachList)
  router.get(editionRoute, async (ctx) => {
    const row = await load(ctx)
    show(ctx, deps, 'compliance/statement/show', {
      ...(await editionPage(deps, getPageViewerContext(ctx, deps), row)),
      ...toHistoryViewModel(await loadTimeline(deps, ctx.state.caller, statementSubject, row.id, ctx.state.lang)),
    })
  })
  router.get(`${editionRoute}/print`, async (ctx) => printEdition(ctx, deps, await load(ctx)))
  router.get(`${editionRoute}/export.xlsx`, async (ctx) => exportStatementEdition(ctx, deps, await load(ctx)))
  router.get(`${editionRoute}/annex/print`, async (ctx) => {
    const row = await createRecordByIdLoader(deps, statementEditions, 'inspect')(ctx)
    const later = await findReplacingEdition(deps, row)
    const replacedBy = later && thai('statement.replacedBy', later.values)
    const {model, notes} = await buildSecretAnnex(deps, getPageViewerContext(ctx, deps), row, replacedBy)
    await showDocument(ctx, deps, statementPrintViewName, model, notes)
  })
  editionRoutes(router, deps)
}

async function printYear(ctx: Ctx, deps: Deps): Promise<void> {
  const {unitId, isExtract, edition, readFigures} = await loadYearStatement(ctx, deps)
  if (edition) return printEdition(ctx, deps, edition)
  const figures = await readFigures()
  const office = await readSetting(deps.db, 'office.name', deps.clock.today())
  const author = ctx.state.caller.actor.name
  const title = thai(isExtract ? 'statement.extractTitle' : 'statement.title', {year: figures.year})
  if (isExtract) {
    const text = buildStatementExtractOrAnnex(figures, thai('statement.extractNotice'), office)
    return showDocument(
      ctx,
      deps,
      statementPrintViewName,
      buildPrintedStatement(figures, text, {kind: 'extract', title, author}),
    )
  }
  // A year without an edition has no record yet, so a choice of signer is stored with the province.
  const toSign = {matter: statementDocumentType, subjectId: unitId, unitId}
  const signers = await offerRequestSigners(ctx, deps, toSign)
  const signature = (await findExpectedSigner(deps, deps.db, toSign)).lines
  const text = buildStatementText(figures, emptyStatementCommentary, office)
  await showDraftDocument(
    ctx,
    deps,
    statementPrintViewName,
    buildPrintedStatement(figures, text, {kind: 'statement', title, author, signature}),
    signers,
  )
}

async function printEdition(ctx: Ctx, deps: Deps, row: StatementEdition): Promise<void> {
  const t = translatorFor(ctx)
  const {id, state, unitId} = row
  const toSign = {matter: statementDocumentType, subjectId: id, unitId}
  const later = await findReplacingEdition(deps, row)
  const differs = !later && (await compareEditionWithRecords(deps, deps.db, row, ctx.state.lang)).length > 0
  const since = [
    ...(later ? [{text: t('statement.replaced'), href: editionPath(later.id)}] : []),
    ...(differs ? [{text: t('statement.differs.title'), href: editionPath(id)}] : []),
    ...(await listChangedSourceNotes(ctx, deps, statementTexts, [row])),
    ...(state === 'signed' ? [] : await offerRequestSigners(ctx, deps, toSign)),
  ]
  await showIssuedDocument(ctx, deps, statementDocument, id, {
    drafting: state !== 'signed',
    isProposed: state === 'proposed',
    since,
    ...(later && {stamp: thai('statement.replacedBy', later.values)}),
  })
}

// The pages, documents and workbooks of the statement of compliance.
import {can, type Deps, translator} from '#core'
import {findExpectedSigner, offerRequestSigners} from '#services/approvals'
import {showDocument, showDraftDocument, showIssuedDocument} from '#services/documents'
import {loadTimeline, toHistoryViewModel} from '#services/history'
import {readSetting} from '#services/settings'
import {
  type Ctx,
  createRecordByIdLoader,
  getPageViewerContext,
  type PageRouteRegistrar,
  parseQueryParams,
  show,
  translatorFor,
} from '#web'
import {findRootUnitId} from '../office-parameter.store.ts'
import {describeStatementState, editionPage} from './edition.page.ts'
import {editionRoutes} from './edition.routes.ts'
import {listStatementEditions, statementEditions} from './edition.store.ts'
import {
  editionPath,
  emptyStatementCommentary,
  formatStatementEditionTitle,
  parseStatementRemedies,
  type StatementEdition,
  statementDocumentType,
  statementSubject,
} from './edition.ts'
import {loadOfficeWideStatementFigures, loadStatementFiguresForUser, requireComplianceYear} from './figures.ts'
import {removedBreachesPage} from './removed.page.ts'
import {buildSecretAnnex} from './secret-annex.ts'
import {
  buildPrintedStatement,
  compareEditionWithRecords,
  loadStatementEditionFigures,
  statementDocument,
  statementPrintViewName,
} from './statement.paper.ts'
import {buildStatementExtractOrAnnex, buildStatementText} from './statement-text.ts'
import {sendStatementWorkbook} from './workbook.ts'

const thai = translator('th')
const editionRoute = editionPath(':id')

export const statementRoutes: PageRouteRegistrar = (router, deps) => {
  const load = createRecordByIdLoader(deps, statementEditions, 'read')
  router.get('/compliance/years/:year/statement/print', (ctx) => printYear(ctx, deps))
  router.get('/compliance/years/:year/statement.xlsx', (ctx) => exportYear(ctx, deps))
  router.get('/compliance/years/:year/removed', async (ctx) => {
    const period = await requireComplianceYear(deps, deps.db, ctx.params.year)
    show(
      ctx,
      deps,
      'compliance/statement/removed',
      await removedBreachesPage(deps, getPageViewerContext(ctx, deps), period),
    )
  })
  router.get(editionRoute, async (ctx) => {
    const row = await load(ctx)
    show(ctx, deps, 'compliance/statement/show', {
      ...(await editionPage(deps, getPageViewerContext(ctx, deps), row)),
      ...toHistoryViewModel(await loadTimeline(deps, ctx.state.caller, statementSubject, row.id, ctx.state.lang)),
    })
  })
  router.get(`${editionRoute}/print`, async (ctx) => printEdition(ctx, deps, await load(ctx)))
  router.get(`${editionRoute}/export.xlsx`, async (ctx) => exportEdition(ctx, deps, await load(ctx)))
  router.get(`${editionRoute}/annex/print`, async (ctx) => {
    const row = await createRecordByIdLoader(deps, statementEditions, 'inspect')(ctx)
    const later = await findReplacement(deps, row)
    const replacedBy = later && thai('statement.replacedBy', later.values)
    const {model, notes} = await buildSecretAnnex(deps, getPageViewerContext(ctx, deps), row, replacedBy)
    await showDocument(ctx, deps, statementPrintViewName, model, notes)
  })
  editionRoutes(router, deps)
}

/**
 * Chooses which compliance statement to show for the year in the URL. Users who may read the office's full statement
 * get its latest signed version, or the draft if none is signed. Other users get an extract limited to what they may
 * see. Anyone can request that extract with `?scope=own`.
 */
async function loadYear(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const {ability} = ctx.state.caller
  const period = await requireComplianceYear(deps, db, ctx.params.year)
  const unitId = (await findRootUnitId(db)) ?? ''
  const isExtract = parseQueryParams(ctx).scope === 'own' || !can(ability, 'read', statementSubject, {unitId})
  const editions = isExtract ? [] : await listStatementEditions(db, period.year)
  const shown = editions.find(({state}) => state === 'signed') ?? editions[0]
  return {
    unitId,
    isExtract,
    edition: shown && (await statementEditions.require(db, ability, shown.id, 'read')),
    readFigures: () =>
      isExtract
        ? loadStatementFiguresForUser(deps, ability, period)
        : loadOfficeWideStatementFigures(deps, db, period.year),
  }
}

async function printYear(ctx: Ctx, deps: Deps): Promise<void> {
  const {unitId, isExtract, edition, readFigures} = await loadYear(ctx, deps)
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

async function exportYear(ctx: Ctx, deps: Deps): Promise<void> {
  const {isExtract, edition, readFigures} = await loadYear(ctx, deps)
  if (edition) return exportEdition(ctx, deps, edition)
  const t = translatorFor(ctx)
  const figures = await readFigures()
  await sendStatementWorkbook(ctx, deps, {
    name: t(isExtract ? 'statement.extractTitle' : 'statement.title', {year: figures.year}),
    status: t(isExtract ? 'statement.extractNotice' : 'statement.state.draft'),
    figures,
    remedies: {},
  })
}

/** Finds the latest signed edition that replaces this one, and the values for the message that says so. */
async function findReplacement({db}: Deps, {fiscalYear, edition}: StatementEdition) {
  const later = (await listStatementEditions(db, fiscalYear)).find(
    (each) => each.edition > edition && each.state === 'signed',
  )
  return later && {id: later.id, values: {edition: later.edition, day: later.signedOn ?? ''}}
}

async function printEdition(ctx: Ctx, deps: Deps, row: StatementEdition): Promise<void> {
  const t = translatorFor(ctx)
  const {id, state, unitId} = row
  const toSign = {matter: statementDocumentType, subjectId: id, unitId}
  const later = await findReplacement(deps, row)
  const differs = !later && (await compareEditionWithRecords(deps, deps.db, row, ctx.state.lang)).length > 0
  const since = [
    ...(later ? [{text: t('statement.replaced'), href: editionPath(later.id)}] : []),
    ...(differs ? [{text: t('statement.differs.title'), href: editionPath(id)}] : []),
    ...(state === 'signed' ? [] : await offerRequestSigners(ctx, deps, toSign)),
  ]
  await showIssuedDocument(ctx, deps, statementDocument, id, {
    drafting: state !== 'signed',
    isProposed: state === 'proposed',
    since,
    ...(later && {stamp: thai('statement.replacedBy', later.values)}),
  })
}

async function exportEdition(ctx: Ctx, deps: Deps, row: StatementEdition): Promise<void> {
  const t = translatorFor(ctx)
  const later = await findReplacement(deps, row)
  await sendStatementWorkbook(ctx, deps, {
    name: formatStatementEditionTitle(row, t),
    status: [describeStatementState(row, t), ...(later ? [t('statement.replacedBy', later.values)] : [])].join(' · '),
    figures: await loadStatementEditionFigures(deps, deps.db, row),
    remedies: parseStatementRemedies(row),
  })
}

import {type Deps, translator} from '#core'
import {orNotFound} from '#lib'
import {showDocument, toDocumentView} from '#services/documents'
import {listFileViews, listFileViewsByRecord} from '#services/files'
import {loadTimeline} from '#services/history'
import {type Ctx, getPageViewerContext, idParam, loadRecordPanels, type Routes, show, translatorFor} from '#web'
import {ledgerFindingTexts} from '../../analytics/analysis/ledger-finding.texts.ts'
import {engagementById} from '../../fieldwork/engagement/engagement.store.ts'
import {loadFindingHistoryBlocks} from './answer/answer.paper.ts'
import {listFindingEditions} from './edition/edition.store.ts'
import {findingName, findingPage} from './finding.page.ts'
import {buildFindingPrintout} from './finding.paper.ts'
import {type FindingRow, findInspectableFinding} from './finding.store.ts'
import {findingPath, findingsPath} from './finding.ts'
import {listFindingWorkingPapers} from './finding-reference.store.ts'
import {externalFindingSheet} from './others/others.paper.ts'
import {listFindingsOfSameLetter, listRepliesToExternalAuditor} from './others/others.store.ts'
import {loadUrgentReportDeadline, urgentReportStatus} from './urgent/urgent.ts'

const findingRoute = `${findingsPath}/:id`

/** Routes for a finding's page and its printout. */
export function findingRoutes(router: Routes, deps: Deps): void {
  router.get(findingRoute, (ctx) => showFinding(ctx, deps))
  router.get(`${findingRoute}/print`, (ctx) => showSheet(ctx, deps))
}

/** Loads the finding named in the URL. Throws not-found unless the user may inspect it. */
export async function loadRequestedFinding(ctx: Ctx, deps: Deps): Promise<FindingRow> {
  return orNotFound(await findInspectableFinding(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

async function showFinding(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const {db} = deps
  const row = await loadRequestedFinding(ctx, deps)
  const {id, engagementId} = row
  const today = deps.clock.today()
  const clock = row.seriousNotedOn === null ? null : await loadUrgentReportDeadline(deps, db, today)
  const files = await listFileViews(deps, 'Finding', id, translatorFor(ctx))
  // An external auditor's letter can report several findings, but its scan is attached to only one of them. If this
  // finding has no files, look at the others from the same letter.
  const siblings = engagementId === null && files.length === 0 ? await listFindingsOfSameLetter(db, row) : []
  const ofSiblings = await listFileViewsByRecord(
    deps,
    'Finding',
    siblings.map((each) => each.id),
    translatorFor(ctx),
  )
  const read = {
    row,
    engagement: engagementId === null ? undefined : await engagementById(db, engagementId),
    urgent: clock && urgentReportStatus(row, clock, today),
    papers: engagementId === null ? [] : await listFindingWorkingPapers(db, engagementId, id),
    files: [...files, ...[...ofSiblings.values()].flat()],
    filesOfLetter: ofSiblings.size > 0,
    editions: row.issuedOn === null ? [] : await listFindingEditions(db, id),
    panels: await loadRecordPanels(deps, caller, {subject: 'Finding', id}, lang),
    history: await loadTimeline(deps, caller, 'Finding', id, lang),
  }
  const page = findingPage(read, getPageViewerContext(ctx, deps))
  const review = page.edit ? await ledgerFindingTexts.findFormToReview(deps, row) : null
  show(ctx, deps, 'audit/finding/show', {...page, changedSource: review?.location ?? null})
}

async function showSheet(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await loadRequestedFinding(ctx, deps)
  const title = findingName(row, translator('th'))
  const historyBlocks = await loadFindingHistoryBlocks(deps.db, row, deps.clock.today())
  const document = toDocumentView(
    row.engagementId === null
      ? externalFindingSheet(row, await listRepliesToExternalAuditor(deps.db, [row.id]), historyBlocks)
      : buildFindingPrintout(row, await listFindingWorkingPapers(deps.db, row.engagementId, row.id), historyBlocks),
  )
  const isDraft = row.engagementId !== null && row.issuedOn === null
  await showDocument(ctx, deps, 'audit/finding/sheet', {
    title,
    crumbs: [],
    document,
    isDraft,
    back: findingPath(row.id),
  })
}

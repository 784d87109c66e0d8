import {type Deps, translator} from '#core'
import {orNotFound} from '#lib'
import {shownDocument} from '#services/approvals'
import {showDocument} from '#services/documents'
import {filesFor, filesForMany} from '#services/files'
import {timelineFor} from '#services/history'
import {type Ctx, idParam, panelsOf, type Routes, readerOf, show, translatorFor} from '#web'
import {engagementById} from '../../fieldwork/engagement/engagement.store.ts'
import {heardBlocks} from './answer/answer.paper.ts'
import {editionsOf} from './edition/edition.store.ts'
import {findingName, findingPage} from './finding.page.ts'
import {findingSheet} from './finding.paper.ts'
import {type FindingRow, inspectedFinding} from './finding.store.ts'
import {findingPath, findingsPath} from './finding.ts'
import {papersOfFinding} from './finding-reference.store.ts'
import {otherFindingSheet} from './others/others.paper.ts'
import {ofSameLetter, repliesTo} from './others/others.store.ts'
import {urgentClock, urgentStanding} from './urgent/urgent.ts'

const one = `${findingsPath}/:id`

/** Routes for a finding's page and its printout. */
export function findingRoutes(router: Routes, deps: Deps): void {
  router.get(one, (ctx) => showFinding(ctx, deps))
  router.get(`${one}/print`, (ctx) => showSheet(ctx, deps))
}

/** Loads the finding named in the URL. Throws not-found unless the user may inspect it. */
export async function findingOf(ctx: Ctx, deps: Deps): Promise<FindingRow> {
  return orNotFound(await inspectedFinding(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

async function showFinding(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const {db} = deps
  const row = await findingOf(ctx, deps)
  const {id, engagementId} = row
  const today = deps.clock.today()
  const clock = row.seriousNotedOn === null ? null : await urgentClock(deps, db, today)
  const files = await filesFor(deps, 'Finding', id, translatorFor(ctx))
  // A letter's scan is uploaded with only one of its findings, so look for it among the letter's other findings.
  const siblings = engagementId === null && files.length === 0 ? await ofSameLetter(db, row) : []
  const ofSiblings = await filesForMany(
    deps,
    'Finding',
    siblings.map((each) => each.id),
    translatorFor(ctx),
  )
  const read = {
    row,
    engagement: engagementId === null ? undefined : await engagementById(db, engagementId),
    urgent: clock && urgentStanding(row, clock, today),
    papers: engagementId === null ? [] : await papersOfFinding(db, engagementId, id),
    files: [...files, ...[...ofSiblings.values()].flat()],
    filesOfLetter: ofSiblings.size > 0,
    editions: row.issuedOn === null ? [] : await editionsOf(db, id),
    panels: await panelsOf(deps, caller, {subject: 'Finding', id}, lang),
    history: await timelineFor(deps, caller, 'Finding', id, lang),
  }
  show(ctx, deps, 'audit/finding/show', findingPage(read, readerOf(ctx, deps)))
}

async function showSheet(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await findingOf(ctx, deps)
  const title = findingName(row, translator('th'))
  const heard = await heardBlocks(deps.db, row, deps.clock.today())
  const document = shownDocument(
    row.engagementId === null
      ? otherFindingSheet(row, await repliesTo(deps.db, [row.id]), heard)
      : findingSheet(row, await papersOfFinding(deps.db, row.engagementId, row.id), heard),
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

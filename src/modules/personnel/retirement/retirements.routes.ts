import {canSome, type Deps} from '#core'
import {conflict, notFound} from '#lib'
import {showWithSignedCopies} from '#services/documents'
import {serveList} from '#services/lists'
import {arabicDigits, fiscalYearOf} from '#thai'
import {type Ctx, parseQueryParams, type Routes} from '#web'
import {unitDirectory} from '../unit/unit-directory.ts'
import {
  buildRetirementAnnouncement,
  editableRetirementNotice,
  findRetirementNoticeWordingId,
  retirementNoticePath,
} from './notice.paper.ts'
import {listUpcomingRetirementYears, retirementDateRange} from './retirement-filter.ts'
import {retirementList} from './retirements.list.ts'
import {listRetirements} from './retirements.store.ts'

export function retirementRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, retirementList)
  router.get(retirementNoticePath, (ctx) => printNotice(ctx, deps))
}

/** The row limit of the retirement announcement, high enough to include everyone who retires in a year. */
const maxNoticeRows = 20_000

/**
 * Shows the printable announcement of who retires in a fiscal year. Only users who may correct personnel files can open
 * it.
 */
async function printNotice(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'correct', 'Official')) throw notFound()
  const today = deps.clock.today()
  const requested = parseQueryParams(ctx).year
  const year = requested ? Number(arabicDigits(requested)) : fiscalYearOf(today)
  // The list has only people who are still in service, so the announcement of a past year would be incomplete.
  if (!listUpcomingRetirementYears(today).includes(year))
    throw conflict('personnel.retirement.yearNotOffered', {
      remedy: {label: 'personnel.retirement.openCurrentNotice', href: retirementNoticePath},
    })
  const question = {span: retirementDateRange(year), units: null, only: {}, may: 'read' as const}
  const rows = await listRetirements(deps.db, ability, question, {after: null, limit: maxNoticeRows})
  const directory = await unitDirectory(deps.db)
  const unitId = [...directory.values()].find(({parentId}) => parentId === null)?.id ?? ''
  const notice = await buildRetirementAnnouncement(deps, {unitId, year, rows, directory})
  const sheet = {view: 'personnel/official/retirement-notice', model: notice, period: `ปีงบประมาณ พ.ศ. ${year}`}
  const wordingId = await findRetirementNoticeWordingId(deps.db, unitId, year)
  await showWithSignedCopies(ctx, deps, editableRetirementNotice, unitId, {...sheet, wordingId})
}

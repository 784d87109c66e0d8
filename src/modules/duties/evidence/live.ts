// A live page is a page that Mukda generates from its own records as evidence for a yearly duty. It shows current data
// while the duty's year is open, and is archived when the year closes.
import {type Deps, type Reader, translator} from '#core'
import type {DocumentTemplate} from '#services/documents'
import {buildReportBlocksModel, collectYearlyReportGenerators, type GeneratedReportBlock} from '#services/live-pages'
import {loadOfficeNames} from '#services/signatures'
import {dutyById, dutyEvidenceById} from '../duty.store.ts'
import {type DutyEvidenceTable, dutyItemPath} from '../duty.ts'
import {loadLatestPublishedPageSnapshot} from '../openness/disclosure.store.ts'

type LivePageKey = Pick<DutyEvidenceTable, 'page' | 'fiscalYear'>

/** Generates a live page's blocks for a fiscal year. Returns null if the page no longer exists or has no content. */
export async function generateLivePage(deps: Deps, db: Reader, provinceId: string, {page, fiscalYear}: LivePageKey) {
  const live = collectYearlyReportGenerators(deps).get(page ?? '')
  if (!live || fiscalYear === null) return null
  const readPublished = (year: number) => loadLatestPublishedPageSnapshot(db, provinceId, page ?? '', year)
  return live({deps, db, provinceId, fiscalYear, readPublished, on: deps.clock.today(), t: translator('th')})
}

/** Builds the model for the print view `duties/sheet`. */
export async function buildDutySheet(
  deps: Deps,
  db: Reader,
  {unitId, ...head}: {unitId: string; title: string; fiscalYear: number | null; back: string},
  blocks: readonly GeneratedReportBlock[],
) {
  const {unit} = await loadOfficeNames(deps, db, unitId)
  return {...head, crumbs: [], province: unit, on: deps.clock.today(), blocks: buildReportBlocksModel(blocks)}
}

export const dutyEvidenceTemplate: DocumentTemplate = {
  name: 'duty-evidence',
  view: 'duties/sheet',
  async draw(deps, db, id) {
    const row = await dutyEvidenceById(db, id)
    if (!row) return null
    const {unitId} = await dutyById(db, row.dutyId)
    const blocks = await generateLivePage(deps, db, unitId, row)
    const head = {unitId, title: row.title, fiscalYear: row.fiscalYear, back: dutyItemPath(row.itemId)}
    return blocks && {model: await buildDutySheet(deps, db, head, blocks), named: []}
  },
  unkept: async () => [],
}

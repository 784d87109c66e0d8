// A live page used as evidence is generated from current data while its duty year is open, and archived when the year
// closes.
import {type Deps, type Reader, translator} from '#core'
import {officeNames} from '#services/approvals'
import type {DocumentTemplate} from '#services/documents'
import {type Block, blocksModel, livePagesOf} from '#services/live-pages'
import {dutyById, evidenceById} from '../duty.store.ts'
import {type EvidenceTable, itemPath} from '../duty.ts'
import {readPublishedBlocks} from '../openness/disclosure.store.ts'

type Which = Pick<EvidenceTable, 'page' | 'fiscalYear'>

/** Generates a live page's blocks for a fiscal year. Returns null if the page no longer exists or has no content. */
export async function drawLive(deps: Deps, db: Reader, provinceId: string, {page, fiscalYear}: Which) {
  const live = livePagesOf(deps).get(page ?? '')
  if (!live || fiscalYear === null) return null
  const readPublished = (year: number) => readPublishedBlocks(db, provinceId, page ?? '', year)
  return live({deps, db, provinceId, fiscalYear, readPublished, on: deps.clock.today(), t: translator('th')})
}

/** Builds the model for the print view `duties/sheet`. */
export async function sheetOf(
  deps: Deps,
  db: Reader,
  {unitId, ...head}: {unitId: string; title: string; fiscalYear: number | null; back: string},
  blocks: readonly Block[],
) {
  const {unit} = await officeNames(deps, db, unitId)
  return {...head, crumbs: [], province: unit, on: deps.clock.today(), blocks: blocksModel(blocks)}
}

export const evidenceTemplate: DocumentTemplate = {
  name: 'duty-evidence',
  view: 'duties/sheet',
  async draw(deps, db, id) {
    const row = await evidenceById(db, id)
    if (!row) return null
    const {unitId} = await dutyById(db, row.dutyId)
    const blocks = await drawLive(deps, db, unitId, row)
    const head = {unitId, title: row.title, fiscalYear: row.fiscalYear, back: itemPath(row.itemId)}
    return blocks && {model: await sheetOf(deps, db, head, blocks), named: []}
  },
  unkept: async () => [],
}

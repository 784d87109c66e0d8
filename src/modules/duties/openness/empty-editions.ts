// Finds disclosure pages that were published without any figures. Earlier releases of Mukda treated such pages as ready
// to publish.

import {addIncompleteRecordsNote, collectYearlyReportGenerators, type GeneratedReportBlock} from '#services/live-pages'
import type {DutyPageContext} from '../kind-hooks.ts'
import {readCurrentDisclosureContents} from './disclosure.store.ts'
import {parseDisclosureSnapshot} from './disclosure.ts'

/**
 * Recognises the 'no records for this period' note by its text. Earlier releases stored that note without the
 * `missingBecause` marker.
 */
const isMissingNote = ({text, missingBecause}: GeneratedReportBlock) =>
  missingBecause || text?.includes('จึงไม่ทราบจำนวนของช่วงเวลา')

function lacksFigures(blocks: GeneratedReportBlock[]): boolean {
  const cells = blocks.flatMap(({table}) => table?.rows.flatMap((row) => row.slice(1)) ?? [])
  if (cells.length === 0) return blocks.every(isMissingNote)
  return cells.includes('*') && !cells.some((cell) => /\d/.test(cell))
}

/**
 * Returns the IDs of the items whose published main page shows only a note about missing records, or only suppressed
 * numbers.
 */
export async function listItemIdsWithEmptyDisclosure(
  {deps, t}: DutyPageContext,
  by: 'itemId' | 'dutyId',
  id: string,
): Promise<string[]> {
  const itemIds: string[] = []
  for (const {itemId, content} of await readCurrentDisclosureContents(deps.db, by, id)) {
    const [part] = parseDisclosureSnapshot(content)
    if (!part) continue
    const counts = collectYearlyReportGenerators(deps).get(part.name)?.counts
    const request = {db: deps.db, fiscalYear: part.fiscalYear, on: deps.clock.today(), t}
    if (
      lacksFigures(part.blocks) ||
      (counts && lacksFigures(await addIncompleteRecordsNote(request, counts, part.blocks)))
    )
      itemIds.push(itemId)
  }
  return itemIds
}

// Reads everything that the report of an assessment contains.

import type {Reader} from '#core'
import {assessorsById} from '../assessor/assessor.store.ts'
import {listAssessmentSelections} from '../assessor/selection.store.ts'
import {isAssessmentAuthor} from '../assessor/selection.ts'
import {
  clearDepartedOwners,
  listAssessmentImprovements,
  readEarlierImprovements,
} from '../improvement/improvement.store.ts'
import {findScoreBandForPercent, isBandName} from '../standard/bands.ts'
import {readVerdictScoreBands} from '../standard/edition-choice.store.ts'
import {requireStandardsEdition} from '../standard/standard.ts'
import type {AssessmentReportData} from './assessment-document.ts'
import {scoresOfAssessments} from './practice-score.store.ts'
import {calculateAssessmentResult} from './practice-score.ts'
import type {QualityAssessmentTable} from './tables.ts'

export const readAssessmentReportData = async (
  db: Reader,
  row: QualityAssessmentTable,
): Promise<AssessmentReportData> => ({
  row,
  by: requireStandardsEdition(row.edition),
  scores: await scoresOfAssessments(db, [row.id]),
  actions: await clearDepartedOwners(db, await listAssessmentImprovements(db, row.id), row.completedOn),
  earlier: await clearDepartedOwners(
    db,
    await readEarlierImprovements(db, row, row.completedOn ?? row.startsOn),
    row.completedOn,
  ),
  team: await readAssessmentAuthors(db, row),
  departedBand: await loadDepartedBand(db, row),
})

export async function readAssessmentAuthors(
  db: Reader,
  {id, completedOn}: QualityAssessmentTable,
): Promise<AssessmentReportData['team']> {
  const selections = (await listAssessmentSelections(db, [id])).filter((part) => isAssessmentAuthor(part, completedOn))
  const chosen = await assessorsById(
    db,
    selections.map(({assessorId}) => assessorId),
  )
  return chosen.map((each) => ({
    ...each,
    leads: selections.some((part) => part.assessorId === each.id && part.role === 'lead'),
  }))
}

/** Finds the office's band for an assessment's total score. There is none without scores, or without bands. */
export async function loadScoreBand(db: Reader, {id, unitId, edition}: QualityAssessmentTable) {
  const by = requireStandardsEdition(edition)
  const result = calculateAssessmentResult(await scoresOfAssessments(db, [id]), by.scale)
  return result ? findScoreBandForPercent(await readVerdictScoreBands(db, unitId, by), result.percent) : undefined
}

/** Finds the band from which a verdict departs. A verdict without a reason was stated before the office had this band. */
async function loadDepartedBand(db: Reader, row: QualityAssessmentTable) {
  if (!row.verdict || !row.verdictReason) return undefined
  const band = await loadScoreBand(db, row)
  return band && !isBandName(band, row.verdict) ? band : undefined
}

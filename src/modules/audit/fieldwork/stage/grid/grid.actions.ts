// Saves one row of a round's grid: its working paper, and the findings of its failed cells.
import {hasChangedFields, type Tx} from '#core'
import {withdrawDraftFinding} from '../../../follow-up/finding/draft/draft.actions.ts'
import {
  addCommonFinding,
  changeFindingParts,
  extendFinding,
} from '../../../follow-up/finding/multi-agency/multi-agency.actions.ts'
import {parseAgencyResults} from '../../paper/agency-results.ts'
import {attachEvidenceAndSign} from '../../paper/paper-sign-off.actions.ts'
import {createWorkingPaper, editWorkingPaper} from '../../paper/working-paper.actions.ts'
import {lastWorkingPaperReference} from '../../paper/working-paper.store.ts'
import {nextWorkingPaperReference} from '../../paper/working-paper.ts'
import {listClearedCells, type TypedGridRow} from './grid.fields.ts'

/** Saves the working paper if it has changed, and signs it if asked. @returns its ID */
async function savePaper(
  tx: Tx,
  engagementId: string,
  {row, typed, cells}: TypedGridRow,
  sign: boolean,
): Promise<string> {
  const {paper} = row
  const {purpose, source, workDone, result, conclusion, files} = typed
  const results = [
    ...cells.flatMap(({agencyId, agencyName, outcome, note, result}) =>
      outcome ? {agencyId, agencyName: result?.agencyName ?? agencyName, outcome, note} : [],
    ),
    // An agency that has left the round keeps what was recorded.
    ...(paper ? parseAgencyResults(paper) : []).filter(({agencyId}) => !cells.some((it) => it.agencyId === agencyId)),
  ]
  const texts = {
    purpose,
    source,
    workDone,
    result,
    conclusion,
    agencyResults: results.length > 0 ? JSON.stringify(results) : null,
  }
  const isChanged = !paper || hasChangedFields(paper, texts)
  const id =
    paper?.id ??
    (await createWorkingPaper(tx, engagementId, {
      ...{...texts, title: row.title, procedureId: row.id, version: 0},
      reference: nextWorkingPaperReference(await lastWorkingPaperReference(tx.db, engagementId)),
    }))
  if (paper && isChanged) {
    const {reference, title, procedureId, version} = paper
    await editWorkingPaper(tx, engagementId, id, {...texts, reference, title, procedureId, version})
  }
  if (isChanged || files.length > 0 || paper.state === 'draft')
    await attachEvidenceAndSign(tx, engagementId, id, {files, sign})
  return id
}

export async function saveGridRow(tx: Tx, engagementId: string, read: TypedGridRow, sign: boolean): Promise<void> {
  const {row, typed, cells, hasNewFinding} = read
  const paperId = await savePaper(tx, engagementId, read, sign)
  const failed = cells.filter(({outcome}) => outcome === 'failed')
  const toPart = ({agencyId, note, amounts}: (typeof cells)[number]) => ({agencyId, ownCondition: note, ...amounts})
  const {
    title,
    severity,
    seriousNotedOn,
    category,
    criteria,
    conditionFound,
    cause,
    effect,
    recommendation,
    owner,
    dueOn,
  } = typed
  if (hasNewFinding && title && severity) {
    const texts = {criteria, conditionFound: conditionFound ?? title, cause, effect, recommendation}
    const shared = {...texts, title, severity, seriousNotedOn, category, owner, dueOn, papers: [paperId]}
    await addCommonFinding(tx, engagementId, shared, failed.map(toPart))
  }
  if (!row.source) return
  const added = failed.filter(
    ({finding, result, hasAmounts}) => !finding && (result?.outcome !== 'failed' || hasAmounts),
  )
  await extendFinding(tx, engagementId, row.source.id, added.map(toPart))
  const cleared = listClearedCells(read)
  for (const cell of cells) {
    const {finding, note, result, amounts} = cell
    if (finding?.state !== 'draft') continue
    if (cleared.includes(cell)) await withdrawDraftFinding(tx, finding.id, 'แก้ไขผลการทดสอบในตาราง')
    // A text that was reworded on the finding stays.
    else
      await changeFindingParts(tx, finding.id, {
        ...amounts,
        ...(finding.ownCondition === (result?.note ?? null) && {ownCondition: note}),
      })
  }
}

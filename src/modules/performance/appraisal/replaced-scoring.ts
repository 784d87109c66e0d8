// The appraiser's scoring stays stored when a total from paper replaces it, but it was never released to the official.
import {type Ability, can, type RecordKind} from '#core'
import {appraisalResultSubject, isImportedAppraisal} from './appraisal.ts'
import type {AppraisalTable} from './tables.ts'

/** Whether the user may see the appraiser's levels and comment, and the reviewers' opinions on them. */
export const canSeeAppraisalLevels = (ability: Ability, form: AppraisalTable): boolean =>
  can(ability, isImportedAppraisal(form) ? 'inspect' : 'read', appraisalResultSubject, form)

export const removeReplacedScoring: NonNullable<RecordKind['removeDraftValues']> = (rowsByTable) => {
  const rowsOf = (table: string) => rowsByTable.get(table) ?? []
  const forms = (rowsOf('appraisal') as AppraisalTable[]).filter(isImportedAppraisal)
  const isReplaced = ({appraisalId}: Record<string, unknown>) => forms.some(({id}) => id === appraisalId)
  const shares = rowsOf('appraisalShare').filter(isReplaced)
  for (const share of shares) Object.assign(share, {resultsScore: null, behaviourScore: null, comment: null})
  for (const item of rowsOf('appraisalItem'))
    if (shares.some(({id}) => id === item.shareId)) Object.assign(item, {score: null, note: null})
  rowsByTable.set(
    'appraisalReview',
    rowsOf('appraisalReview').filter((review) => !isReplaced(review)),
  )
}

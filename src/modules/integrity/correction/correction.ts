// Determines whether a docket step can be corrected or withdrawn.

import type {DocketStepTable} from '../docket/tables.ts'
import {findDocketStepKind} from '../kinds.ts'
import type {StepKind} from '../step/step.ts'

/**
 * Whether a step can be withdrawn. A step signed through an approval request must be amended or revoked instead. A
 * revocation cannot be withdrawn: the document must be issued again.
 */
export const canWithdrawDocketStep = ({
  kind,
  state,
  decisionId,
}: Pick<DocketStepTable, 'kind' | 'state' | 'decisionId'>): boolean =>
  state === 'done' && decisionId === null && kind !== 'revoked' && Boolean(findDocketStepKind(kind)?.by)

/**
 * Whether a docket step can be corrected. A note or message that was not entered through the step's form, such as one
 * sent by the complainant, cannot be corrected. Nor can a step that joins two dockets, which must be withdrawn and
 * recorded again.
 */
export const canCorrectDocketStep = (row: DocketStepTable): boolean =>
  canWithdrawDocketStep(row) && row.kind !== 'joined' && (row.typed !== null || !['note', 'added'].includes(row.kind))

/**
 * Whether the files of this type of step may be deleted. Files from a committee or the complainant may be evidence, so
 * they never are.
 */
export const canDeleteStepFiles = ({by, aside}: StepKind): boolean => by === 'edit' && !aside

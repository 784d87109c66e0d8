import {findOfficeHolderName, formatOfficePosition, formatSignerNameLine, loadOfficeNames} from '#services/approvals'
import {findGovernorSubstitute} from '../power/commander.ts'
import {signerNamePlaceholder} from './paper.ts'
import type {DocketStepContext} from './step.ts'

/** Returns the signature block of a letter that has no approval request. It is blank if the case concerns the governor. */
export async function loadLetterSignatureBlock(at: DocketStepContext): Promise<string[][]> {
  if (await findGovernorSubstitute(at)) return [[signerNamePlaceholder]]
  const {deps, db, docket, today} = at
  const name = await findOfficeHolderName(deps, db, 'governor', docket.unitId, today)
  return [
    [
      name ? formatSignerNameLine(name) : signerNamePlaceholder,
      formatOfficePosition('governor', await loadOfficeNames(deps, db, docket.unitId)),
    ],
  ]
}

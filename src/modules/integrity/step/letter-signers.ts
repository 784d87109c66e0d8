import {holderName, nameLine, officeNames, postOf} from '#services/approvals'
import {pastGovernor} from '../power/commander.ts'
import {pen} from './paper.ts'
import type {At} from './step.ts'

/** Returns the signature block of a letter that has no approval request. It is blank if the case concerns the governor. */
export async function letterSigners(at: At): Promise<string[][]> {
  if (await pastGovernor(at)) return [[pen]]
  const {deps, db, docket, today} = at
  const name = await holderName(deps, db, 'governor', docket.unitId, today)
  return [[name ? nameLine(name) : pen, postOf('governor', await officeNames(deps, db, docket.unitId))]]
}

// The auditors' decisions on findings.
import {can} from '#core'
import {buildSummaryTask, type TaskLoader} from '#services/tasks'
import {findingPath} from '../finding.ts'
import {awaitsVerification, isFindingInFollowUp} from '../follow-up/follow-up.ts'
import {listUnfinishedFindings, type UnfinishedFinding} from '../step/step.store.ts'
import {findingsListPath} from '../step/step.tasks.ts'

/** The permission that the form of each decision needs. */
const decisionActions = {verification: 'verify', extension: 'extend', closure: 'close'} as const

export const findingDecisionTasks: TaskLoader = async ({db}, {ability}) => {
  const open = (await listUnfinishedFindings(db)).filter(isFindingInFollowUp)
  const toDecide = (what: keyof typeof decisionActions, awaits: (row: UnfinishedFinding) => boolean) => {
    const items = open
      .filter((row) => awaits(row) && can(ability, decisionActions[what], 'Finding', row))
      .map((row) => ({
        about: {key: 'myWork.within', values: {title: row.title}},
        form: `${findingPath(row.id)}/${what}`,
        record: row.id,
        ...(what === 'extension' && row.extensionAskedOn && {cameOn: row.extensionAskedOn}),
      }))
    const [cameOn] = items.flatMap((item) => item.cameOn ?? []).sort()
    return buildSummaryTask(`followUp.tile.${what}`, items.length, findingsListPath({what}), {
      items,
      ...(what === 'extension' && {kind: 'request'}),
      ...(cameOn && {cameOn}),
    })
  }
  return [
    ...toDecide('verification', awaitsVerification),
    ...toDecide('extension', ({extensionAskedOn}) => extensionAskedOn !== null),
    ...toDecide('closure', ({verifiedOn}) => verifiedOn !== null),
  ]
}

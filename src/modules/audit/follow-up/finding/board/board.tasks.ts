// The auditors' decisions on findings, and the figures about findings in the JSON of Today.
import {can, canSome} from '#core'
import {buildSummaryTask, type TaskLoader} from '#services/tasks'
import {findingPath} from '../finding.ts'
import {awaitsVerification, isFindingInFollowUp} from '../follow-up/follow-up.ts'
import {listUnfinishedFindings, type UnfinishedFinding} from '../step/step.store.ts'
import {countOverdueActionsByAgency, findingsListPath, listOverdueFindingSteps} from '../step/step.tasks.ts'
import {listInspectableAuditUnitIds} from './board.store.ts'

/** The figures name this many agencies with overdue findings. */
const maxAgencies = 5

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

export const findingFigures: TaskLoader = async (deps, {ability}) => {
  if ((await listInspectableAuditUnitIds(deps.db, ability)).length === 0) return []
  const overdue = await listOverdueFindingSteps(deps, ability)
  const countLate = (kind: string) => overdue.filter((step) => step.kind === kind).length
  const figure = (key: string, count: number, filter: Parameters<typeof findingsListPath>[0]) =>
    buildSummaryTask(key, count, findingsListPath(filter), {tone: 'info'})
  const replies = figure('others.tile.late', countLate('reply'), {what: 'reply'})
  if (canSome(ability, 'follow-up', 'Finding')) {
    const answered = (await listUnfinishedFindings(deps.db)).filter(
      (row) => row.state === 'responded' && can(ability, 'inspect', 'Finding', row),
    )
    const [dueOn = null] = overdue.flatMap((step) => (step.kind === 'action' ? step.dueOn : [])).sort()
    return [
      ...replies,
      ...figure('followUp.tile.answered', answered.length, {state: 'responded'}),
      ...buildSummaryTask('followUp.tile.overdue', countLate('action'), findingsListPath({what: 'overdue'}), {
        dueOn,
        notice: 'none',
      }),
    ]
  }
  const agencies = (await countOverdueActionsByAgency(deps, overdue)).slice(0, maxAgencies)
  return [
    ...figure('followUp.tile.overdueAll', countLate('action'), {what: 'overdue'}),
    ...replies,
    ...agencies.map(({agency, count, href}) => ({
      label: {key: 'followUp.tile.overdueOf', values: {agency}},
      count,
      href,
      notice: 'none' as const,
    })),
  ]
}

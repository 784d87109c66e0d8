// The centre's tasks: triaging matters, notifying petitioners, closing matters and reading petitioners' messages.

import {can} from '#core'
import type {RuleSubject} from '#core/rules'
import type {Task, TaskLoader} from '#services/tasks'
import {addDays} from '#thai'
import {loadIdsWithDeadline, markDiscreet} from '../deadline-wording.ts'
import {matterNumber, matterPath, matterSubject} from '../matter/matter.ts'
import {findMatterForTask, listMattersAwaitingReply, mapMattersNeedingCentreAction} from './notification.store.ts'
import {complaintAnswerRuleId, matterClosingPermission} from './notification.ts'

const recentDays = 90

type PendingMatter = NonNullable<Awaited<ReturnType<typeof findMatterForTask>>>
type Step = 'sort' | 'tell' | 'result' | 'close' | 'read'

/**
 * The form that each task opens. Triage and reading tasks open the matter's page instead, because it shows the
 * petitioner's text.
 */
const forms: Partial<Record<Step, string>> = {tell: 'telling', result: 'telling', close: 'closing'}

const buildTask = (matter: PendingMatter, step: Step): Task => ({
  label: {key: `telling.task.${step}`},
  about: {key: 'telling.task.about', values: {number: matterNumber(matter), title: matter.title}},
  href: matterPath(matter.id),
  ...(step in forms && {form: `${matterPath(matter.id)}/${forms[step]}`}),
  ...((step === 'sort' || step === 'read') && {kind: 'request'}),
})

function findNextStep({state, replyWay, toldOn, hasResult}: PendingMatter): Step {
  if (state === 'new') return 'sort'
  if (replyWay === 'none') return 'close'
  if (state === 'checked' || state === 'closed') return hasResult ? 'close' : 'result'
  return toldOn === null ? 'tell' : 'close'
}

/** Words the deadline for the first answer to a petitioner as the matter's next step. */
export const wordMatterDeadline: RuleSubject['deadlineTask'] = async ({ruleId, subjectId}, {db}) => {
  const matter = ruleId === complaintAnswerRuleId && (await findMatterForTask(db, subjectId))
  return matter ? markDiscreet(buildTask(matter, findNextStep(matter))) : {}
}

/** Lists the steps that have no deadline. Until its petitioner is answered, a matter is on the list of deadlines. */
export const centreMatterTasks: TaskLoader = async (deps, {ability}) => {
  const {db, clock} = deps
  const [withDeadline, waiting, recent] = await Promise.all([
    loadIdsWithDeadline(deps, complaintAnswerRuleId),
    mapMattersNeedingCentreAction(db),
    listMattersAwaitingReply(db, addDays(clock.today(), -recentDays)),
  ])
  const steps = [
    ...[...waiting.values()].map((matter) => ({matter, step: findNextStep(matter), cameOn: matter.receivedOn})),
    ...recent.map(
      (matter) => ({matter, step: matter.kind === 'added' ? 'read' : 'result', cameOn: matter.onDay}) as const,
    ),
  ]
  const tasks = steps
    .filter(({matter, step}) => step === 'read' || !withDeadline.has(matter.id))
    .filter(({matter, step}) =>
      can(ability, step === 'close' ? matterClosingPermission(matter) : 'edit', matterSubject, matter),
    )
    .map(({matter, step, cameOn}) => ({...buildTask(matter, step), cameOn}))
  return [...new Map(tasks.map((task) => [`${task.href} ${task.label.key}`, task])).values()]
}

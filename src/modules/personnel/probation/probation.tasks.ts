// The deadlines of a probation. The office sets the date of the first evaluation, and a rule gives all later dates.
import {can, canSome} from '#core'
import type {RuleSubject} from '#core/rules'
import {literalMessage} from '#services/briefing'
import {
  audienceWithPermission,
  buildSummaryTask,
  defineDeadlineSource,
  summariseAsOneLine,
  type TaskLoader,
} from '#services/tasks'
import {addMonths, fullName} from '#thai'
import {officialPath} from '../official/official.ts'
import {isProbationResultKey} from './occurrences.ts'
import {loadAllProbationers, loadOfficialsWithResultOrder} from './probation.store.ts'
import {
  probationEvaluationPath,
  probationRuleId,
  probationsPath,
  readFirstEvaluationMonths,
  unstartedProbationsPath,
} from './probation.ts'
import {listUnstartedProbations} from './unstarted.store.ts'

const evaluationLabel = {key: 'personnel.tile.probation'}

export const firstEvaluationDeadlines = defineDeadlineSource(audienceWithPermission('correct', 'Official'), {
  async list(deps) {
    const [all, months] = await Promise.all([loadAllProbationers(deps.db), readFirstEvaluationMonths(deps)])
    return [...all.values()].flatMap((row) =>
      row.onProbationSince && row.probationEvaluations === 0
        ? {...row, dueOn: addMonths(row.onProbationSince, months)}
        : [],
    )
  },
  toTasks: (_, {ability}, open) =>
    open
      .filter((row) => can(ability, 'correct', 'Official', row))
      .map((row) => ({
        label: evaluationLabel,
        about: {key: 'personnel.tile.probationStage.first', values: {name: fullName(row)}},
        href: officialPath(row.id),
        form: probationEvaluationPath(row.id),
        dueOn: row.dueOn,
      })),
  summariseOverdue: (_, {ability}, overdue) =>
    summariseAsOneLine(
      'personnel.tile.firstEvaluations',
      `${probationsPath}?tab=overdue`,
      overdue.filter((row) => can(ability, 'read', 'Official', row, 'onProbationSince')).length,
    ),
})

export const unstartedProbationTasks: TaskLoader = async ({db}, {ability}) =>
  buildSummaryTask(
    'newcomer.unstarted.task',
    (await listUnstartedProbations(db, ability)).length,
    unstartedProbationsPath,
  )

/** Words the last evaluation of a probation or of an extension, and the order on the result. */
export const wordProbationDeadline: RuleSubject['deadlineTask'] = async (deadline, {db}) => {
  const {ruleId, subjectId: id, occurrence} = deadline
  if (ruleId !== probationRuleId) return {}
  const official = (await loadAllProbationers(db)).get(id)
  const name = official ? fullName(official) : deadline.label
  const about = literalMessage(name)
  if (!isProbationResultKey(occurrence)) {
    const [stage] = /(second-)?extension$/.exec(occurrence) ?? []
    return {
      label: evaluationLabel,
      about: stage ? {key: `personnel.tile.probationStage.${stage}`, values: {name}} : about,
      form: `${probationEvaluationPath(id)}?stage=${occurrence}`,
    }
  }
  if ((await loadOfficialsWithResultOrder(db)).has(id)) return {label: {key: 'personnel.tile.probationIssue'}, about}
  return {
    label: {key: 'personnel.tile.probationOrder'},
    about,
    // Evaluations do not record whether the official passed. On this list, HR drafts the order for either result.
    form: `${probationsPath}?tab=evaluated`,
    // The official waits for the order from the last evaluation on, although the rule allows months for it.
    kind: 'request',
    isNextStep: true,
  }
}

/** Whoever keeps an official's file records the evaluations, but only HR drafts the order on the result. */
export const owesOfficialDeadline: RuleSubject['owesDeadline'] = ({ability}, {subjectId: id, unitId, occurrence}) =>
  can(ability, 'correct', 'Official', {id, unitId}) &&
  (!isProbationResultKey(occurrence) || canSome(ability, 'draft', 'Order'))

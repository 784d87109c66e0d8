import type {Deps, Translate} from '#core'
import type {RuleParametersAndEvaluator} from '#core/rules'
import {orNotFound} from '#lib'
import {fullName} from '#thai'
import {type Ctx, field, formGroup, idParam, parseQueryParams, type Routes} from '#web'
import {assertCanCorrectOfficial} from '../official/official.actions.ts'
import {officialPath} from '../official/official.ts'
import {findVisibleOfficial} from '../official/official-file.store.ts'
import {
  listProbationEvaluationChoices,
  type ProbationEvaluationChoice,
  saveProbationEvaluation,
} from './evaluation.actions.ts'
import {readProbations} from './history.store.ts'
import type {Probation} from './history.ts'
import {probationStageKey} from './occurrences.ts'
import {countRequiredEvaluations, evaluationStages, loadProbationRules, probationEvaluationPath} from './probation.ts'

const fields = {
  evaluation: field.reference(),
  evaluatedOn: field.actDay({optional: true, neededWhen: 'probationEvaluation.needed.evaluatedOn'}),
  remove: field.checkbox(),
  reason: field.textarea(2000, {rows: 2, optional: true, neededWhen: 'probationEvaluation.needed.reason'}),
}

function choiceLabel({number, stored, probation: {since}}: ProbationEvaluationChoice, t: Translate): string {
  if (stored?.evaluatedOn) return t('probationEvaluation.choice.dated', {number, since, day: stored.evaluatedOn})
  return t(stored ? 'probationEvaluation.choice.undated' : 'probationEvaluation.choice.next', {number, since})
}

/**
 * Chooses which probation evaluation to preselect in the form. If the user came from a compliance result, `key`
 * identifies a stage of the probation, and that stage's evaluation is chosen. Otherwise the next evaluation is chosen.
 */
function suggestEvaluation(probations: readonly Probation[], law: RuleParametersAndEvaluator, key: string | undefined) {
  const [ofStage] = probations.flatMap((probation, index) => {
    const extensions = evaluationStages.findIndex((stage) => probationStageKey(index, stage) === key)
    const required = countRequiredEvaluations(law, probation.since) + extensions
    return extensions < 0 ? [] : listProbationEvaluationChoices([probation]).slice(0, required).slice(-1)
  })
  const choice = ofStage ?? listProbationEvaluationChoices(probations).at(-1)
  return {evaluation: choice?.value, evaluatedOn: choice?.stored?.evaluatedOn}
}

/** The form for the date of a probation evaluation. The form stays open after the probation has ended. */
export function probationEvaluationRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'probationEvaluation'})('record', {
    path: probationEvaluationPath(':id'),
    async load(ctx: Ctx) {
      const row = orNotFound(await findVisibleOfficial(deps.db, ctx.state.caller.ability, idParam(ctx)))
      assertCanCorrectOfficial(ctx.state.caller, row)
      return {...row, probations: (await readProbations(deps.db, [row])).get(row.id) ?? []}
    },
    fields,
    widgets: ({probations}, t) => ({
      evaluation: {
        options: listProbationEvaluationChoices(probations).map((choice) => ({
          value: choice.value,
          label: choiceLabel(choice, t),
        })),
      },
    }),
    suggest: async ({probations}, ctx) =>
      suggestEvaluation(probations, (await loadProbationRules(deps)).all, parseQueryParams(ctx).stage),
    version: ({version}) => version,
    page: (row, t) => ({
      above: [{label: fullName(row), href: officialPath(row.id)}],
      back: officialPath(row.id),
      ...(row.probations.length === 0 && {lead: t('probationEvaluation.noProbation')}),
    }),
    run: (tx, {id}, input, {version}) => saveProbationEvaluation(tx, id, input, version),
    redirect: (_, {id}) => officialPath(id),
  })
}

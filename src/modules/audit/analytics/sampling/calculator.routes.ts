// The pages of the calculators for sample size and upper error limit.
import type {Deps} from '#core'
import {type Problem, Refusal} from '#lib'
import {
  buildFormWidgets,
  type Ctx,
  type Fields,
  formModel,
  getPageViewerContext,
  parseFields,
  parseQueryParams,
  type Routes,
  show,
} from '#web'
import {fieldworkTabs} from '../../fieldwork/engagement/work-tabs.ts'
import {
  assertMayUseCalculators,
  boundCalculator,
  type Calculator,
  calculatorsPath,
  sizeCalculator,
} from './calculator.ts'
import {defaultSamplingPlan} from './plan.fields.ts'

const defaultValues = {
  method: 'attribute',
  distribution: 'binomial',
  ...Object.fromEntries(Object.entries(defaultSamplingPlan).map(([name, value]) => [name, String(value)])),
}

/**
 * Registers the sampling calculators. They store nothing, so their forms use GET and a result can be shared as a link.
 */
export function samplingCalculatorRoutes(router: Routes, deps: Deps): void {
  router.get(`${calculatorsPath}/size`, (ctx) => showCalculator(ctx, deps, 'size', sizeCalculator))
  router.get(`${calculatorsPath}/bound`, (ctx) => showCalculator(ctx, deps, 'bound', boundCalculator))
}

function showCalculator<F extends Fields>(
  ctx: Ctx,
  deps: Deps,
  name: string,
  {fields, check, calculate}: Calculator<F>,
) {
  const {ability, t} = getPageViewerContext(ctx, deps)
  assertMayUseCalculators(ability)
  const query = parseQueryParams(ctx)
  const isSent = Object.keys(fields).some((field) => field in query)
  let answer: object | null = null
  let problems: Problem[] = []
  try {
    if (isSent) answer = calculate(parseFields(fields, query, check), t).answer
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    problems = error.problems
  }
  const other = name === 'size' ? 'bound' : 'size'
  const definition = {fields: buildFormWidgets(fields, 'sampling', t).visible, submission: null}
  const model = {
    title: t(`sampling.${name}.title`),
    lead: t(`sampling.${name}.lead`),
    ...fieldworkTabs('sampling', ability, t),
    action: `${calculatorsPath}/${name}`,
    other: {label: t(`sampling.${other}.title`), href: `${calculatorsPath}/${other}`},
    form: formModel(definition, isSent ? query : defaultValues, problems, t),
    answer,
  }
  show(ctx, deps, 'audit/sampling/calculator', model, problems.length > 0 ? 422 : 200)
}

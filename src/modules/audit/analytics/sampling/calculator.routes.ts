import {canSome, type Deps} from '#core'
import {forbidden, type Problem, Refusal} from '#lib'
import {
  type Ctx,
  type Fields,
  formModel,
  parseFields,
  queryOf,
  type Routes,
  readerOf,
  show,
  wantsJson,
  widgetsOf,
} from '#web'
import {workTabs} from '../../fieldwork/engagement/work-tabs.ts'
import {boundCalculator, type Calculator, sizeCalculator} from './calculator.ts'
import {usualPlan} from './plan.fields.ts'

const path = '/audit/sampling'

const firstValues = {
  method: 'attribute',
  distribution: 'binomial',
  ...Object.fromEntries(Object.entries(usualPlan).map(([name, value]) => [name, String(value)])),
}

/** They store nothing, so their forms are sent by GET and an answer can be linked to. */
export function calculatorRoutes(router: Routes, deps: Deps): void {
  router.get(`${path}/size`, (ctx) => showCalculator(ctx, deps, 'size', sizeCalculator))
  router.get(`${path}/bound`, (ctx) => showCalculator(ctx, deps, 'bound', boundCalculator))
}

function showCalculator<F extends Fields>(
  ctx: Ctx,
  deps: Deps,
  name: string,
  {fields, check, calculate}: Calculator<F>,
) {
  const {ability, t} = readerOf(ctx, deps)
  if (!canSome(ability, 'read', 'AuditUnit')) throw forbidden()
  const query = queryOf(ctx)
  const isSent = Object.keys(fields).some((field) => field in query)
  let result: object = {answer: null}
  let problems: Problem[] = []
  try {
    if (isSent) result = calculate(parseFields(fields, query, check), t)
  } catch (error) {
    if (!(error instanceof Refusal) || wantsJson(ctx)) throw error
    problems = error.problems
  }
  const other = name === 'size' ? 'bound' : 'size'
  const definition = {fields: widgetsOf(fields, 'sampling', t).visible, submission: null}
  const model = {
    title: t(`sampling.${name}.title`),
    lead: t(`sampling.${name}.lead`),
    ...workTabs('sampling', ability, t),
    action: `${path}/${name}`,
    other: {label: t(`sampling.${other}.title`), href: `${path}/${other}`},
    form: formModel(definition, isSent ? query : firstValues, problems, t),
    ...result,
  }
  show(ctx, deps, 'audit/sampling/calculator', model, problems.length > 0 ? 422 : 200)
}

import {z} from 'zod'
import {type Action, can, type Deps, transact} from '#core'
import {notFound, type Problem} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {directoryFor, isGroup} from '#modules/personnel'
import {arabicDigits, type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart, formatBaht, formatDay} from '#thai'
import {
  actionRoute,
  type Ctx,
  callerOf,
  confirmButton,
  type FormState,
  field,
  fieldsIn,
  formGroup,
  formPage,
  formRoute,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {choice, optionalBaht, optionalText, optionalThaiDate, readForm, requiredText, thaiDate} from '#web/fields'
import {recordResult} from './measure.actions.ts'
import {crumbsOf, measuresPage} from './measure.page.ts'
import {
  type Measure,
  measurePath,
  measureSubject,
  measures,
  measuresOf,
  measuresOfYear,
  measuresPath,
  plans,
  points,
  resultOf,
  resultParts,
  resultPath,
} from './measure.ts'

export function measureRoutes(router: Routes, deps: Deps): void {
  router.get(measuresPath, (ctx) => showYear(ctx as Ctx, deps))
  const form = formGroup<{year: number}>(router, deps, {
    messages: 'measure',
    above: ({year}, t) => crumbsOf(year + 1, t),
  })
  form('result', {
    path: `${measuresPath}/result`,
    async load(ctx) {
      const {unitId, year} = await readRequest(ctx, deps, 'edit', 0)
      return {unitId, year, row: await resultOf(deps.db, unitId, year)}
    },
    page: ({year}, t) => ({
      title: t('measure.resultOf', {year}),
      lead: t('measure.resultLead'),
      verb: t('measure.save'),
      action: resultPath(year),
    }),
    fields: resultFields,
    values: ({row}) => (row ? {...row, ...Object.fromEntries(resultParts.map((it) => [it, points(row[it])]))} : {}),
    version: ({row}) => row?.version ?? 0,
    run: (tx, {unitId, year}, input, {version}) => recordResult(tx, {...input, unitId, fiscalYear: year}, version),
    flash: () => ({key: 'measure.said.result'}),
  })
  formRoute(router, {
    path: `${measuresPath}/new`,
    show: (ctx, formState) => showForm(ctx, deps, formState, null),
    async submit(ctx) {
      const {unitId, year} = await readRequest(ctx, deps, 'edit')
      const {version: _, ...input} = readMeasure(ctx, year, deps.clock.today())
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        await measures.add(tx, 'edit', {...input, unitId, fiscalYear: year})
        return measuresOfYear(year)
      })
      return {location, flash: {key: 'measure.said.saved'}, created: true}
    },
  })
  formRoute(router, {
    path: `${measuresPath}/:id`,
    async show(ctx, formState) {
      const row = await measureIn(ctx, deps)
      if (can(ctx.state.caller.ability, 'edit', measureSubject, row)) return showForm(ctx, deps, formState, row)
      ctx.status = 303
      ctx.redirect(measuresOfYear(row.fiscalYear))
    },
    async submit(ctx) {
      const {id, fiscalYear} = await measureIn(ctx, deps)
      const {version, ...input} = readMeasure(ctx, fiscalYear, deps.clock.today())
      await transact(deps, callerOf(ctx), async (tx) =>
        measures.change(tx, await measures.lockForUpdate(tx, id, 'edit', version), input),
      )
      return {location: measuresOfYear(fiscalYear), flash: {key: 'measure.said.saved'}}
    },
  })
  actionRoute(router, `${measuresPath}/:id/remove`, async (ctx) => {
    const {id, fiscalYear} = await measureIn(ctx, deps)
    await transact(deps, callerOf(ctx), async (tx) =>
      measures.remove(tx, await measures.lockForUpdate(tx, id, 'edit', Number(ctx.state.body.version))),
    )
    return {location: measuresOfYear(fiscalYear), flash: {key: 'measure.said.removed'}}
  })
}

const yearsKept = 20

/** This year where none is named. @throws Refusal not-found */
async function readRequest(ctx: Ctx, {db, clock}: Deps, action: Action<'IntegrityMeasure'>, yearsAhead = 1) {
  const unitId = await provinceUnit(db)
  const now = fiscalYearOf(clock.today())
  const year = Number(queryOf(ctx).year ?? now)
  const isYear = Number.isInteger(year) && year <= now + yearsAhead && year > now - yearsKept
  if (!unitId || !isYear || !can(ctx.state.caller.ability, action, measureSubject, {unitId})) throw notFound()
  return {unitId, year}
}

async function measureIn(ctx: Ctx, {db}: Deps): Promise<Measure> {
  const row = await measures.one(db, ctx.state.caller.ability, String(ctx.params.id))
  if (!row) throw notFound()
  return row
}

async function showYear(ctx: Ctx, deps: Deps): Promise<void> {
  const {unitId, year} = await readRequest(ctx, deps, 'read')
  const [rows, result] = await Promise.all([measuresOf(deps.db, unitId, year), resultOf(deps.db, unitId, year - 1)])
  const mayKeep = can(ctx.state.caller.ability, 'edit', measureSubject, {unitId})
  const page = measuresPage({year, rows, result, mayKeep, today: deps.clock.today()}, translatorFor(ctx))
  show(ctx, deps, 'duties/openness/measures', page)
}

const version = z.coerce.number().int().catch(0)
const long = 2000

const measureInput = z.object({
  plan: choice(plans),
  title: requiredText(240),
  goal: requiredText(long),
  owner: requiredText(240),
  dueOn: thaiDate(),
  budget: optionalBaht({zero: true}).transform((satang) => satang ?? 0),
  result: optionalText(long),
  spent: optionalBaht({zero: true}),
  doneOn: optionalThaiDate(),
  version,
})

function readMeasure({state: {body}}: Ctx, year: number, today: Day) {
  const {dueOn, doneOn, result} = measureInput.shape
  const due = dueOn.safeParse(body.dueOn).data
  const done = doneOn.safeParse(body.doneOn).data
  const from = fiscalYearStart(year)
  const until = fiscalYearEnd(year)
  const wrong = {
    dueOn: due && (due < from || due > until),
    doneOn: done && (done < from || done > today),
    result: done && !result.safeParse(body.result).data,
  }
  const problems = Object.entries(wrong).flatMap(([field, is]): Problem[] =>
    is ? [{field, message: {key: `measure.problem.${field}`, values: {from, until}}}] : [],
  )
  return readForm(measureInput, body, problems)
}

const widget = fieldsIn('measure')

async function showForm(ctx: Ctx, deps: Deps, formState: FormState, row: Measure | null): Promise<void> {
  const t = translatorFor(ctx)
  const year = row?.fiscalYear ?? (await readRequest(ctx, deps, 'edit')).year
  const directory = await directoryFor(deps.db, ctx.state.caller.ability)
  const suggestions = [...directory.values()]
    .filter((unit) => isGroup(unit) && directory.get(unit.officeId)?.kind === 'provincial-office')
    .map(({name}) => name)
  const fields = [
    widget('plan', 'radios', {options: plans.map((value) => ({value, label: t(`measure.plan.${value}`)}))}),
    widget('title', 'text', {max: 240}),
    widget('goal', 'textarea', {max: long, rows: 3}),
    widget('owner', 'text', {max: 240, suggestions, help: 'measure.help.owner'}),
    widget('dueOn', 'date'),
    widget('budget', 'money', {optional: true}),
    widget('result', 'textarea', {max: long, rows: 3, optional: true, help: 'measure.help.result'}),
    widget('spent', 'money', {optional: true}),
    widget('doneOn', 'date', {optional: true}),
  ]
  const place = {
    title: t(row ? 'measure.one' : 'measure.add'),
    above: crumbsOf(year, t),
    lead: t('measure.formLead'),
    verb: t('measure.save'),
    action: row ? measurePath(row.id) : `${measuresPath}/new?year=${year}`,
    back: measuresOfYear(year),
    ...(row && {version: row.version}),
  }
  const removal = row && {
    action: `${measurePath(row.id)}/remove`,
    label: t('measure.remove'),
    what: t('measure.removeWhat', {title: row.title}),
    version: row.version,
    danger: true as const,
  }
  const form = formPage(place, fields, formState, t, row ? typedOf(row) : {plan: queryOf(ctx).plan})
  show(ctx, deps, 'duties/openness/measure', {...form, removal: removal && confirmButton(removal, t)}, formState.status)
}

const typedOf = ({plan, title, goal, owner, dueOn, budget, result, spent, doneOn}: Measure) => ({
  ...{plan, title, goal, owner, result},
  dueOn: formatDay(dueOn, 'th', 'numeric'),
  doneOn: doneOn && formatDay(doneOn, 'th', 'numeric'),
  budget: formatBaht(budget),
  spent: spent === null ? null : formatBaht(spent),
})

const score = field.custom(
  {kind: 'number'},
  requiredText(20)
    .transform(arabicDigits)
    .refine((typed) => /^\d{1,3}(\.\d{1,2})?$/.test(typed) && Number(typed) <= 100, 'measure.problem.points')
    .transform((typed) => Math.round(Number(typed) * 100)),
)

const resultFields = {
  iit: score,
  eit: score,
  oit: score,
  total: score,
  analysis: field.textarea(8000, {optional: true, help: true}),
}

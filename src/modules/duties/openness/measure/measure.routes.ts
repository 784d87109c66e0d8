import {type Action, can, type Deps, type Translate} from '#core'
import {notFound, orNotFound, type Problem} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {isSubunitWithinOffice, unitDirectory} from '#modules/personnel'
import {serveList} from '#services/lists'
import {arabicDigits, type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {
  type Ctx,
  confirmButton,
  createRecordByIdLoader,
  field,
  formGroup,
  getPageViewerContext,
  type Input,
  loadPriorYearBacklogCard,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
  withdrawalButton,
} from '#web'
import {buildFieldError, optionalBaht, requiredText} from '#web/fields'
import {entryRemovalFields, validateRemovalReason} from '../../forms.ts'
import {recordItaResult, removeItaResult} from './measure.actions.ts'
import {itaResultList} from './measure.list.ts'
import {integrityMeasureCrumbs, measuresPage} from './measure.page.ts'
import {
  findItaResult,
  formatItaScore,
  type IntegrityMeasure,
  integrityMeasureEntity,
  integrityMeasurePath,
  integrityMeasureSubject,
  itaResultPath,
  itaScoreParts,
  listEarlierUnreportedMeasures,
  listIntegrityMeasures,
  measurePlanTypes,
  measuresPath,
  yearMeasuresPath,
} from './measure.ts'

const measureFields = {
  plan: field.radios(measurePlanTypes, 'measure.plan'),
  title: field.text(240),
  goal: field.textarea(2000, {rows: 3}),
  owner: field.text(240, {help: true}),
  dueOn: field.plannedDay(),
  budget: field.custom(
    {kind: 'money', optional: true},
    optionalBaht({zero: true}).transform((satang) => satang ?? 0),
  ),
  result: field.textarea(2000, {rows: 3, optional: true, help: true}),
  spent: field.money({zero: true}, {optional: true}),
  doneOn: field.actDay({optional: true}),
}

function validateMeasure(
  {dueOn, doneOn, result}: Partial<Input<typeof measureFields>>,
  year: number,
  today: Day,
): Problem[] {
  const from = fiscalYearStart(year)
  const until = fiscalYearEnd(year)
  const wrong = {
    dueOn: dueOn && (dueOn < from || dueOn > until),
    doneOn: doneOn && (doneOn < from || doneOn > today),
    result: doneOn && !result,
  }
  return Object.entries(wrong).flatMap(([name, is]) =>
    is ? [buildFieldError(name, `measure.problem.${name}`, {from, until})] : [],
  )
}

const scoreField = field.custom(
  {kind: 'number'},
  requiredText(20)
    .transform(arabicDigits)
    .refine((typed) => /^\d{1,3}(\.\d{1,2})?$/.test(typed) && Number(typed) <= 100, 'measure.problem.points')
    .transform((typed) => Math.round(Number(typed) * 100)),
)

const resultFields = {
  iit: scoreField,
  eit: scoreField,
  oit: scoreField,
  total: scoreField,
  analysis: field.textarea(8000, {optional: true, help: true}),
}

const measureWithdrawal = integrityMeasureEntity.withdrawal({action: 'edit'})

export function measureRoutes(router: Routes, deps: Deps): void {
  router.get(measuresPath, (ctx) => showYear(ctx, deps))
  serveList(router, deps, itaResultList)
  const form = formGroup<{year: number}>(router, deps, {
    messages: 'measure',
    above: ({year}, t) => integrityMeasureCrumbs(year + 1, t),
  })
  form('result', {
    path: `${measuresPath}/result`,
    async load(ctx) {
      const {unitId, year} = await requireMeasureYear(ctx, deps, 'edit', 0)
      return {unitId, year, row: await findItaResult(deps.db, unitId, year)}
    },
    page: ({year}, t) => ({
      title: t('measure.resultOf', {year}),
      lead: t('measure.resultLead'),
      verb: t('measure.save'),
      action: itaResultPath(year),
    }),
    fields: {...resultFields, ...entryRemovalFields},
    widgets: ({row}) => (row ? {} : {remove: null, reason: null}),
    check: validateRemovalReason,
    values: ({row}) =>
      row ? {...row, ...Object.fromEntries(itaScoreParts.map((it) => [it, formatItaScore(row[it])]))} : {},
    version: ({row}) => row?.version ?? 0,
    run: (tx, {unitId, year, row}, {remove, reason, ...input}, {version}) =>
      remove && reason && row
        ? removeItaResult(tx, row.id, version, reason)
        : recordItaResult(tx, {...input, unitId, fiscalYear: year}, version),
    flash: 'measure.said.result',
  })
  measureForms(router, deps)
}

function measureForms(router: Routes, deps: Deps): void {
  const form = formGroup<{fiscalYear: number}>(router, deps, {
    messages: 'measure',
    flashOf: () => 'measure.said.saved',
    above: ({fiscalYear}, t) => integrityMeasureCrumbs(fiscalYear, t),
    back: ({fiscalYear}) => yearMeasuresPath(fiscalYear),
  })
  const editable = createRecordByIdLoader(deps, integrityMeasureEntity, 'edit')
  const textsOf = (title: string, t: Translate) => ({
    title: t(title),
    lead: t('measure.formLead'),
    verb: t('measure.save'),
  })
  const ofMeasure = {
    fields: measureFields,
    widgets: async () => ({owner: {suggestions: await divisionNames(deps)}}),
    view: 'duties/openness/measure',
  }
  form('new', {
    path: `${measuresPath}/new`,
    load: (ctx) => requireMeasureYear(ctx, deps, 'edit').then(({unitId, year}) => ({unitId, fiscalYear: year})),
    ...ofMeasure,
    values: (_, ctx) => ({plan: parseQueryParams(ctx).plan}),
    page: ({fiscalYear}, t) => ({...textsOf('measure.add', t), action: `${measuresPath}/new?year=${fiscalYear}`}),
    model: async (_, {page}) => ({...(await page()), removal: null}),
    check: (input, {fiscalYear}) => validateMeasure(input, fiscalYear, deps.clock.today()),
    run: (tx, year, input) => integrityMeasureEntity.add(tx, 'edit', {...input, ...year}),
    created: true,
  })
  form('change', {
    path: integrityMeasurePath(':id'),
    load: (ctx) => (ctx.method === 'POST' ? editable(ctx) : requireMeasure(ctx, deps)),
    // The edit form is a measure's only page, so read-only users are redirected to the year's list.
    elsewhere: (row, {state}) =>
      can(state.caller.ability, 'edit', integrityMeasureSubject, row) ? null : yearMeasuresPath(row.fiscalYear),
    ...ofMeasure,
    values: (row) => row,
    version: (row) => row.version,
    page: (_, t) => textsOf('measure.one', t),
    model: async (row, {page}, ctx) => ({...(await page()), removal: removalButton(row, translatorFor(ctx))}),
    check: (input, {fiscalYear}) => validateMeasure(input, fiscalYear, deps.clock.today()),
    run: async (tx, {id}, input, {version}) =>
      integrityMeasureEntity.change(tx, await integrityMeasureEntity.lockForUpdate(tx, id, 'edit', version), input),
  })
  form('removal', {
    postTo: `${integrityMeasurePath(':id')}/remove`,
    load: (ctx) => requireMeasure(ctx, deps),
    ...withdrawalButton(deps, measureWithdrawal),
    flash: 'measure.said.removed',
  })
}

const maxYearsBack = 20

/**
 * Returns the province and the fiscal year in the URL, defaulting to the current year, and checks the permission for
 * `action`.
 * @throws Refusal not-found
 */
async function requireMeasureYear(ctx: Ctx, {db, clock}: Deps, action: Action<'IntegrityMeasure'>, yearsAhead = 1) {
  const unitId = await findRootUnitId(db)
  const now = fiscalYearOf(clock.today())
  const year = Number(parseQueryParams(ctx).year ?? now)
  const isYear = Number.isInteger(year) && year <= now + yearsAhead && year > now - maxYearsBack
  if (!unitId || !isYear || !can(ctx.state.caller.ability, action, integrityMeasureSubject, {unitId})) throw notFound()
  return {unitId, year}
}

async function requireMeasure(ctx: Ctx, {db}: Deps): Promise<IntegrityMeasure> {
  return orNotFound(await integrityMeasureEntity.one(db, ctx.state.caller.ability, String(ctx.params.id)))
}

async function showYear(ctx: Ctx, deps: Deps): Promise<void> {
  const {unitId, year} = await requireMeasureYear(ctx, deps, 'read')
  const [rows, result] = await Promise.all([
    listIntegrityMeasures(deps.db, unitId, year),
    findItaResult(deps.db, unitId, year - 1),
  ])
  const canEdit = can(ctx.state.caller.ability, 'edit', integrityMeasureSubject, {unitId})
  const page = measuresPage({year, rows, result, mayKeep: canEdit, today: deps.clock.today()}, translatorFor(ctx))
  const reader = getPageViewerContext(ctx, deps)
  const earlier = await loadPriorYearBacklogCard(year, reader, async () =>
    (await listEarlierUnreportedMeasures(deps.db, reader.ability, year)).map(({id, title, fiscalYear, owner}) => ({
      label: title,
      note: `${reader.t('list.ofYear', {year: fiscalYear})} · ${owner}`,
      href: canEdit ? integrityMeasurePath(id) : yearMeasuresPath(fiscalYear),
    })),
  )
  show(ctx, deps, 'duties/openness/measures', {...page, earlier})
}

/** The divisions of the Provincial Office. */
async function divisionNames({db}: Deps): Promise<string[]> {
  const directory = await unitDirectory(db)
  return [...directory.values()]
    .filter((unit) => isSubunitWithinOffice(unit) && directory.get(unit.officeId)?.kind === 'provincial-office')
    .map(({name}) => name)
}

const removalButton = ({id, title, version}: IntegrityMeasure, t: Translate) =>
  confirmButton(
    {
      action: `${integrityMeasurePath(id)}/remove`,
      label: t('measure.remove'),
      what: t('measure.removeWhat', {title}),
      version,
      danger: true,
    },
    t,
  )

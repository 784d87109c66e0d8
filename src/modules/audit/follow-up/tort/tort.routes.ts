import {can, type Deps, recordReadAccess} from '#core'
import {conflict, forbidden, notFound, orNotFound, pluckIds} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {listFileViewsByRecord} from '#services/files'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {fullName} from '#thai'
import {type Ctx, field, formGroup, getPageViewerContext, type Routes, show} from '#web'
import {loadAuditorNames, visibleAuditors} from '../../planning/auditor/auditor.store.ts'
import {assertNotBarredFromFinding, listDisqualifyingAuditorImpairments} from '../finding/barring-impairments.ts'
import {loadRequestedFinding} from '../finding/finding.routes.ts'
import type {TortStepKind} from './tables.ts'
import {correctTortStep, handOverTortCase, recordTortStep, withdrawTortStep} from './tort.actions.ts'
import {tortList} from './tort.list.ts'
import {type LoadedTortCase, tortCrumb, tortPage} from './tort.page.ts'
import {findTortCaseByFinding, listTortSteps, loadTortTimeLimits, tortCases, tortStepFileSubject} from './tort.store.ts'
import {
  activeTortSteps,
  calculateTortAmounts,
  hasDamage,
  listAllowedTortSteps,
  nextTortStage,
  tortPath,
  tortStepKinds,
  tortsPath,
} from './tort.ts'
import {type TortStepField, tortFieldsByStepKind, tortOutcomes, validateTortStep} from './tort-step.ts'

/**
 * Builds the form fields for one type of tort step. A field that the type does not use is null, and so is its submitted
 * value.
 */
export function buildTortStepFields(kind: TortStepKind) {
  const parts = tortFieldsByStepKind[kind]
  const absent = Object.keys(stepFields).filter((name) => name !== 'onDay' && !(name in parts))
  return {...allFields(kind), ...Object.fromEntries(absent.map((name) => [name, null]))}
}

function allFields(kind: TortStepKind) {
  const parts = tortFieldsByStepKind[kind]
  const need = (part: TortStepField) => ({optional: !parts[part]})
  const pays = kind === 'order' || kind === 'payment'
  return {
    onDay: field.actDay({help: 'tort.form.onDayHelp'}),
    letter: field.asRemovableField(
      field.text(120, {...need('letter'), label: `tort.form.letter.${kind}`, width: 'medium'}),
    ),
    outcome: field.asRemovableField(field.radios(tortOutcomes, 'tort.outcome')),
    amount: field.asRemovableField(
      field.money(
        {},
        {
          ...need('amount'),
          label: `tort.form.amount.${kind === 'reported' || kind === 'payment' ? kind : 'owed'}`,
          ...(parts.outcome && {help: 'tort.form.whenLiable'}),
        },
      ),
    ),
    occurredOn: field.date({help: 'tort.form.occurredOnHelp', optional: true}),
    persons: field.asRemovableField(
      field.textarea(2000, {
        ...need('persons'),
        label: kind === 'payment' ? 'tort.form.payer' : 'tort.field.persons',
        help: parts.outcome ? 'tort.form.personsWhenLiable' : 'tort.form.personsHelp',
        rows: 3,
      }),
    ),
    nextDueOn: field.plannedDay({
      label: pays ? `tort.form.payBy.${kind}` : 'tort.field.nextDueOn',
      help: kind === 'payment' ? 'tort.form.instalmentHelp' : 'tort.form.nextDueOnHelp',
      optional: true,
    }),
    words: field.asRemovableField(
      field.textarea(4000, {...need('words'), label: parts.words ? 'tort.form.grounds' : 'tort.field.words', rows: 3}),
    ),
  }
}

/** Every field that a step can have. */
const stepFields = allFields('reported')

const tortRoute = tortPath(':id')

const files = field.files({label: 'tort.form.files', accept: buildAcceptAttribute()})
const reasonField = (label = 'tort.form.grounds') => field.textarea(2000, {label, rows: 3})

const version = ({row}: LoadedTortCase) => row?.version ?? 0

const endsEarly = ({finding, steps}: LoadedTortCase, kind: TortStepKind) =>
  kind === 'closed' && nextTortStage(finding, activeTortSteps(steps)) !== 'closing'

const isStale = (tort: LoadedTortCase, ctx: Ctx) =>
  ctx.method === 'POST' && (Number(ctx.state.body.version) || 0) !== version(tort)

function requireInCharge(ctx: Ctx, tort: LoadedTortCase, action: 'edit' | 'settle'): LoadedTortCase {
  if (!can(ctx.state.caller.ability, action, 'TortCase', tort.of)) throw forbidden('tort.problem.notInCharge')
  return tort
}

function requireAllowedStep(ctx: Ctx, tort: LoadedTortCase, kind: TortStepKind): void {
  if (!listAllowedTortSteps(tort.finding, activeTortSteps(tort.steps)).includes(kind))
    throw conflict('tort.problem.notNow')
  if (endsEarly(tort, kind) && !can(ctx.state.caller.ability, 'settle', 'TortCase', tort.of))
    throw forbidden('tort.problem.endsEarly')
}

/** Registers the routes of tort liability cases. A case's address is nested under its finding's address. */
export function tortRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, tortList)
  router.get(`${tortsPath}/:id`, (ctx) => redirectToCase(ctx, deps))
  router.get(tortRoute, (ctx) => showCase(ctx, deps))

  const editable = async (ctx: Ctx) => requireInCharge(ctx, await readTort(ctx, deps), 'edit')
  const form = formGroup(router, deps, {
    messages: 'tort',
    keyOf: (name) => `tort.${name}`,
    load: editable,
    above: ({finding}, t) => [tortCrumb(t), {label: finding.title, href: tortPath(finding.id)}],
  })
  form('step', {
    path: `${tortRoute}/steps/new/:kind`,
    async load(ctx) {
      const kind = orNotFound(tortStepKinds.find((each) => each === ctx.params.kind))
      const tort = await readTort(ctx, deps)
      // The auditor who opens a case is put in charge of it. If two auditors submit the first form at once, the second
      // would get 'forbidden' and lose their input. Skip the check for an outdated form, so that it is shown again with
      // a conflict error instead.
      if (!isStale(tort, ctx)) requireInCharge(ctx, tort, 'edit')
      return {...tort, kind, taken: activeTortSteps(tort.steps)}
    },
    requireOpen: (tort, ctx) => requireAllowedStep(ctx, tort, tort.kind),
    fields: {...stepFields, files},
    adapt: ({kind}) => buildTortStepFields(kind),
    // Prefills the damage report and the order to pay with the amount and the liable persons known so far.
    async suggest(tort, ctx) {
      if (tort.kind === 'reported') return {amount: calculateTortAmounts(tort.finding, tort.taken).amount}
      if (tort.kind !== 'order') return null
      await recordNamesViewed(ctx, deps, tort)
      const ruling = tort.taken.findLast(({outcome}) => outcome !== null)
      return ruling?.amount ? {amount: ruling.amount, persons: ruling.persons} : null
    },
    version,
    page(tort, t) {
      const {finding, kind, taken} = tort
      const early = endsEarly(tort, kind)
      const lead = early ? 'early' : kind === 'payment' ? 'payment' : 'step'
      return {
        title: t(`tort.record.${early ? 'early' : kind}`),
        lead: t(`tort.form.lead.${lead}`, {
          title: finding.title,
          outstanding: calculateTortAmounts(finding, taken).outstanding,
        }),
        verb: t('tort.form.submit'),
      }
    },
    check(input, tort, ctx) {
      // Skip validation if the tort case has changed since the form was opened. The action will report that conflict,
      // and validation errors would only hide it.
      if (isStale(tort, ctx)) return []
      requireAllowedStep(ctx, tort, tort.kind)
      return validateTortStep({kind: tort.kind}, input, tort.taken, deps.clock.today())
    },
    run: (tx, {finding, kind}, {files: uploads, ...input}, {version}) =>
      recordTortStep(tx, finding.id, kind, {...input, version}, {uploads, keys: deps.keys}),
    flash: 'tort.said.recorded',
  })
  form('correction', {
    path: `${tortRoute}/steps/:step`,
    async load(ctx) {
      const tort = await editable(ctx)
      // If the case changed after the form was opened, look among the withdrawn steps too. The user then gets a
      // conflict error with their input kept, instead of 'not found'.
      const step = (isStale(tort, ctx) ? tort.steps : activeTortSteps(tort.steps)).find(
        ({id}) => id === ctx.params.step,
      )
      if (!step) throw notFound()
      return {...tort, step}
    },
    fields: {...stepFields, files, reason: reasonField('followUp.otherForm.reason')},
    adapt: ({step}) => buildTortStepFields(step.kind),
    async values(tort, ctx) {
      await recordNamesViewed(ctx, deps, {...tort, steps: [tort.step]})
      return tort.step
    },
    version,
    lead: ({step}, t) => ({what: t(`tort.kind.${step.kind}`)}),
    page: (_, t) => ({verb: t('tort.form.submit')}),
    check: (input, tort, ctx) =>
      isStale(tort, ctx) ? [] : validateTortStep(tort.step, input, activeTortSteps(tort.steps), deps.clock.today()),
    run: (tx, {finding, step}, {files: uploads, ...input}, {version}) =>
      correctTortStep(tx, finding.id, step.id, {...input, version}, {uploads, keys: deps.keys}),
    flash: 'tort.said.corrected',
  })
  form('withdrawal', {
    path: `${tortRoute}/withdrawal`,
    fields: {reason: reasonField()},
    version,
    page({steps}, t) {
      const last = activeTortSteps(steps).at(-1)
      const lead = last && t('tort.withdrawal.lead', {what: t(`tort.kind.${last.kind}`), day: last.onDay})
      return {lead: lead ?? t('tort.problem.noStep'), verb: t('tort.withdrawal.title')}
    },
    run: (tx, {finding}, {reason}, {version}) => withdrawTortStep(tx, finding.id, {reason, version}),
    flash: 'tort.said.withdrawn',
  })
  form('handover', {
    path: `${tortRoute}/handover`,
    load: async (ctx) => requireInCharge(ctx, await readTort(ctx, deps), 'settle'),
    fields: {auditorId: field.reference({kind: 'radios'}), reason: reasonField()},
    async widgets(tort, _, ctx) {
      const auditors = await visibleAuditors(deps.db, ctx.state.caller.ability)
      const ofUnit = auditors.filter(({id, unitId}) => unitId === tort.of.unitId && id !== tort.row?.auditorId)
      return {auditorId: {options: ofUnit.map((auditor) => ({value: auditor.id, label: fullName(auditor)}))}}
    },
    version,
    page: (_, t) => ({verb: t('tort.form.submit')}),
    run: (tx, {finding}, input, {version}) => handOverTortCase(tx, finding.id, {...input, version}),
    flash: 'tort.said.handedOver',
  })
}

/** Redirects from a case's ID, which the audit trail uses in links, to the case's page under its finding. */
async function redirectToCase(ctx: Ctx, deps: Deps): Promise<void> {
  const row = orNotFound(await tortCases.one(deps.db, ctx.state.caller.ability, String(ctx.params.id)))
  ctx.status = 303
  ctx.redirect(tortPath(row.findingId))
}

async function showCase(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readTort(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  const {row, steps} = read
  const auditorId = row?.auditorId ?? ''
  await recordNamesViewed(ctx, deps, read)
  const extras = {
    limits: await loadTortTimeLimits(deps.db, reader.today),
    auditorName: (await loadAuditorNames(deps.db, [auditorId])).get(auditorId) ?? null,
    files: await listFileViewsByRecord(deps, tortStepFileSubject, pluckIds(steps), reader.t),
    history: row
      ? await loadTimeline(deps, ctx.state.caller, 'TortCase', row.id, reader.lang, 5)
      : {events: [], all: null},
  }
  show(ctx, deps, 'audit/tort/show', tortPage(read, extras, reader))
}

async function readTort(ctx: Ctx, deps: Deps): Promise<LoadedTortCase> {
  const {ability, actor} = ctx.state.caller
  const finding = await loadRequestedFinding(ctx, deps)
  const today = deps.clock.today()
  await assertNotBarredFromFinding({db: deps.db, actor, ability, today}, finding)
  const row = await findTortCaseByFinding(deps.db, ability, finding.id)
  if (!row && !hasDamage(finding)) throw notFound()
  const subject = row ?? {unitId: finding.unitId, auditorId: actor.officialId}
  const [bar] = row?.auditorId ? await listDisqualifyingAuditorImpairments(deps.db, finding, row.auditorId, today) : []
  return {finding, row, of: subject, bar: bar?.what ?? null, steps: row ? await listTortSteps(deps.db, row.id) : []}
}

/** Records in the audit trail that the user viewed the names of people who may be liable. */
async function recordNamesViewed(ctx: Ctx, deps: Deps, {row, steps}: LoadedTortCase): Promise<void> {
  const {caller} = ctx.state
  if (row && can(caller.ability, 'confide', 'TortCase', row) && steps.some(({persons}) => persons !== null))
    await recordReadAccess(deps, caller, async (tx) => tortCases.tell(tx, row, 'viewed'))
}

// The forms that record, correct and withdraw a step of a case, and hand the case over.
import {can, type Deps} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {fullName} from '#thai'
import {type Ctx, field, formGroup, type Routes} from '#web'
import {visibleAuditors} from '../../planning/auditor/auditor.store.ts'
import type {StepKind} from './tables.ts'
import {correctStep, handOver, recordStep, withdrawStep} from './tort.actions.ts'
import {stepFields, stepFieldsOf} from './tort.fields.ts'
import {type TortRead, tortCrumb} from './tort.page.ts'
import {counting, moneyOf, nextStage, possibleSteps, stepKinds, tortPath} from './tort.ts'
import {noteViewed, readTort} from './tort-reading.ts'
import {aroundStep, stepProblems} from './tort-step.ts'

const one = tortPath(':id')

const files = field.files({label: 'tort.form.files', accept: acceptedFiles()})
const reasonField = (label = 'tort.form.grounds') => field.textarea(2000, {label, rows: 3})

const version = ({row}: TortRead) => row?.version ?? 0

const endsEarly = ({finding, steps}: TortRead, kind: StepKind) =>
  kind === 'closed' && nextStage(finding, counting(steps)) !== 'closing'

const isStale = (tort: TortRead, ctx: Ctx) =>
  ctx.method === 'POST' && (Number(ctx.state.body.version) || 0) !== version(tort)

function inCharge(ctx: Ctx, tort: TortRead, action: 'edit' | 'settle'): TortRead {
  if (!can(ctx.state.caller.ability, action, 'TortCase', tort.of)) throw forbidden('tort.problem.notInCharge')
  return tort
}

function requirePossible(ctx: Ctx, tort: TortRead, kind: StepKind): void {
  if (!possibleSteps(tort.finding, counting(tort.steps)).includes(kind)) throw conflict('tort.problem.notNow')
  if (endsEarly(tort, kind) && !can(ctx.state.caller.ability, 'settle', 'TortCase', tort.of))
    throw forbidden('tort.problem.endsEarly')
}

export function tortFormRoutes(router: Routes, deps: Deps): void {
  const editable = async (ctx: Ctx) => inCharge(ctx, await readTort(ctx, deps), 'edit')
  const form = formGroup(router, deps, {
    messages: 'tort',
    keyOf: (name) => `tort.${name}`,
    load: editable,
    above: ({finding}, t) => [tortCrumb(t), {label: finding.title, href: tortPath(finding.id)}],
  })
  form('step', {
    path: `${one}/steps/new/:kind`,
    async load(ctx) {
      const kind = stepKinds.find((each) => each === ctx.params.kind)
      if (!kind) throw notFound()
      const tort = await readTort(ctx, deps)
      // Whoever was second to begin a case is not in charge of it, and still gets back what he typed.
      if (!isStale(tort, ctx)) inCharge(ctx, tort, 'edit')
      return {...tort, kind, taken: counting(tort.steps)}
    },
    requireOpen: (tort, ctx) => requirePossible(ctx, tort, tort.kind),
    fields: {...stepFields, files},
    adapt: ({kind}) => stepFieldsOf(kind),
    // The report and the order begin with the amount and the persons known so far.
    async suggest(tort, ctx) {
      if (tort.kind === 'reported') return {amount: moneyOf(tort.finding, tort.taken).amount}
      if (tort.kind !== 'order') return null
      await noteViewed(ctx, deps, tort)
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
        lead: t(`tort.form.lead.${lead}`, {title: finding.title, outstanding: moneyOf(finding, taken).outstanding}),
        verb: t('tort.form.submit'),
      }
    },
    check(input, tort, ctx) {
      // The action refuses a stale form as a conflict, which these rules would hide.
      if (isStale(tort, ctx)) return []
      requirePossible(ctx, tort, tort.kind)
      return stepProblems(tort.kind, input, {before: tort.taken, later: [], today: deps.clock.today()})
    },
    run: (tx, {finding, kind}, {files: uploads, ...input}, {version}) =>
      recordStep(tx, finding.id, kind, {...input, version}, {uploads, keys: deps.keys}),
    flash: 'tort.said.recorded',
  })
  form('correction', {
    path: `${one}/steps/:step`,
    async load(ctx) {
      const tort = await editable(ctx)
      // A step that was withdrawn meanwhile still gets back what was typed.
      const step = (isStale(tort, ctx) ? tort.steps : counting(tort.steps)).find(({id}) => id === ctx.params.step)
      if (!step) throw notFound()
      return {...tort, step}
    },
    fields: {...stepFields, files, reason: reasonField('followUp.otherForm.reason')},
    adapt: ({step}) => stepFieldsOf(step.kind),
    async values(tort, ctx) {
      await noteViewed(ctx, deps, {...tort, steps: [tort.step]})
      return tort.step
    },
    version,
    lead: ({step}, t) => ({what: t(`tort.kind.${step.kind}`)}),
    page: (_, t) => ({verb: t('tort.form.submit')}),
    check: (input, tort, ctx) =>
      isStale(tort, ctx)
        ? []
        : stepProblems(tort.step.kind, input, aroundStep(counting(tort.steps), tort.step, deps.clock.today())),
    run: (tx, {finding, step}, {files: uploads, ...input}, {version}) =>
      correctStep(tx, finding.id, step.id, {...input, version}, {uploads, keys: deps.keys}),
    flash: 'tort.said.corrected',
  })
  form('withdrawal', {
    path: `${one}/withdrawal`,
    fields: {reason: reasonField()},
    version,
    page({steps}, t) {
      const last = counting(steps).at(-1)
      const lead = last && t('tort.withdrawal.lead', {what: t(`tort.kind.${last.kind}`), day: last.onDay})
      return {lead: lead ?? t('tort.problem.noStep'), verb: t('tort.withdrawal.title')}
    },
    run: (tx, {finding}, {reason}, {version}) => withdrawStep(tx, finding.id, {reason, version}),
    flash: 'tort.said.withdrawn',
  })
  form('handover', {
    path: `${one}/handover`,
    load: async (ctx) => inCharge(ctx, await readTort(ctx, deps), 'settle'),
    fields: {auditorId: field.reference({kind: 'radios'}), reason: reasonField()},
    async widgets(tort, _, ctx) {
      const auditors = await visibleAuditors(deps.db, ctx.state.caller.ability)
      const ofUnit = auditors.filter(({unitId}) => unitId === tort.of.unitId)
      return {auditorId: {options: ofUnit.map((auditor) => ({value: auditor.id, label: fullName(auditor)}))}}
    },
    values: ({row}) => ({auditorId: row?.auditorId}),
    version,
    page: (_, t) => ({verb: t('tort.form.submit')}),
    run: (tx, {finding}, input, {version}) => handOver(tx, finding.id, {...input, version}),
    flash: 'tort.said.handedOver',
  })
}

import {z} from 'zod'
import {branches, canSome, type Deps, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {
  type Ctx,
  callerOf,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {optionalText, readForm} from '#web/fields'
import {periodName} from './report.page.ts'
import {periodOf, reportPath, reportsPath} from './report.ts'
import {countProvince, sendReport} from './sent-report.actions.ts'
import {sentReportOf} from './sent-report.store.ts'
import {fingerprint, hasEnded, sentReportSubject} from './sent-report.ts'

const longestReason = 500

const sendingInput = z.object({
  seen: optionalText(64),
  version: z.coerce.number().int().catch(0),
  reason: optionalText(longestReason),
})

const reasonField: FieldDefinition = {
  name: 'reason',
  kind: 'text',
  label: 'centreReport.field.reason',
  help: 'centreReport.sending.reasonHelp',
  max: longestReason,
}

/** @throws Refusal not-found; forbidden */
function sendingOf(ctx: Ctx, {clock}: Deps) {
  const {ability} = ctx.state.caller
  const unitId = branches(ability, 'edit', sentReportSubject)?.flatMap(({values}) => values)[0]
  if (!unitId) throw canSome(ability, 'read', sentReportSubject) ? forbidden() : notFound()
  return {unitId, period: periodOf(queryOf(ctx), clock.today())}
}

export function sendingRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${reportsPath}/sending`,
    show: (ctx, form) => showForm(ctx, deps, form),
    async submit(ctx) {
      const {unitId, period} = sendingOf(ctx, deps)
      const input = readForm(sendingInput, ctx.state.body)
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        await sendReport(tx, deps, unitId, period, input)
        return reportPath(period)
      })
      return {location, flash: {key: 'centreReport.sending.done'}}
    },
  })
}

async function showForm(ctx: Ctx, deps: Deps, form: FormState): Promise<void> {
  const {unitId, period} = sendingOf(ctx, deps)
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const earlier = await sentReportOf(deps.db, ctx.state.caller.ability, period)
  const counts = await countProvince(deps.db, unitId, period, today)
  const numbers = t('centreReport.lead', {period: periodName(period, ctx.state.lang, t), ...counts.total})
  const title = t(earlier ? 'centreReport.sending.again' : 'centreReport.sending.first')
  const place = {
    title,
    above: [{label: t('centreReport.many'), href: reportPath(period)}],
    lead: `${numbers} · ${t('centreReport.sending.lead')}`,
    verb: title,
    action: reportPath(period, '/sending'),
    back: reportPath(period),
    version: earlier?.version ?? 0,
    hidden: [{name: 'seen', value: fingerprint(counts)}],
  }
  const refused = hasEnded(period, today) ? form.refused : {key: 'centreReport.problem.notEnded'}
  show(ctx, deps, 'form', formPage(place, earlier ? [reasonField] : [], {...form, refused}, t), form.status)
}

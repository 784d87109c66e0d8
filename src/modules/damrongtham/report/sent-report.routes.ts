import {type Ability, branches, canSome, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import {addMonths} from '#thai'
import {callout, field, formGroup, queryOf, type Routes, translatorFor} from '#web'
import {optionalText, problemAt} from '#web/fields'
import {titled} from '../desk/matter-form.ts'
import {periodName} from './report.page.ts'
import {type Period, periodOf, reportPath, reportsPath} from './report.ts'
import {owedMonth, paperReportOf} from './reporting.store.ts'
import {countProvince, recordPaperReport, sendReport} from './sent-report.actions.ts'
import {sentReportOf} from './sent-report.store.ts'
import {fingerprint, hasEnded, sentReportSubject} from './sent-report.ts'

function provinceOf(ability: Ability, action: 'read' | 'edit'): string {
  const unitId = branches(ability, action, sentReportSubject)?.flatMap(({values}) => values)[0]
  if (!unitId) throw canSome(ability, 'read', sentReportSubject) ? forbidden() : notFound()
  return unitId
}

/** For `?month=owed`: the first month without a sending or, before any is on record, the last one that has ended. */
export async function owedPeriod({db, clock}: Deps, ability: Ability): Promise<Period> {
  const today = clock.today()
  const day = (await owedMonth(db, provinceOf(ability, 'read'), today)) ?? addMonths(today, -1)
  return periodOf({month: day.slice(0, 7)}, today)
}

export function sendingRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'centreReport'})('sending', {
    path: `${reportsPath}/sending`,
    async load(ctx) {
      const {ability} = ctx.state.caller
      const unitId = provinceOf(ability, 'edit')
      const period = periodOf(queryOf(ctx), deps.clock.today())
      return {unitId, period, earlier: await sentReportOf(deps.db, ability, period)}
    },
    fields: {
      seen: field.hidden(optionalText(64)),
      reason: field.text(500, {help: 'centreReport.sending.reasonHelp', optional: true}),
    },
    widgets: ({earlier}) => ({reason: earlier ? {optional: false} : null}),
    version: ({earlier}) => earlier?.version ?? 0,
    async page({unitId, period, earlier}, t, ctx) {
      const counts = await countProvince(deps.db, unitId, period, deps.clock.today())
      const numbers = t('centreReport.lead', {period: periodName(period, ctx.state.lang, t), ...counts.total})
      return {
        ...titled(earlier ? 'centreReport.sending.again' : 'centreReport.sending.first', t),
        above: [{label: t('centreReport.many'), href: reportPath(period)}],
        lead: `${numbers} · ${t('centreReport.sending.lead')}`,
        action: reportPath(period, '/sending'),
        back: reportPath(period),
        hidden: [{name: 'seen', value: fingerprint(counts)}],
      }
    },
    async model({period}, shown, ctx) {
      const refused = callout('attention', translatorFor(ctx)('centreReport.problem.notEnded'))
      return {...(await shown.page()), ...(!hasEnded(period, deps.clock.today()) && {refused})}
    },
    run: (tx, {unitId, period}, input, {version}) => sendReport(tx, deps, unitId, period, {...input, version}),
    redirect: (_, {period}) => reportPath(period),
    flash: 'centreReport.sending.done',
  })
}

export function paperReportRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'centreReport'})('paper', {
    path: `${reportsPath}/from-paper`,
    async load(ctx) {
      const {ability} = ctx.state.caller
      const unitId = provinceOf(ability, 'edit')
      const {month} = queryOf(ctx)
      const period = month ? periodOf({month}, deps.clock.today()) : await owedPeriod(deps, ability)
      return {unitId, period, earlier: await paperReportOf(deps.db, ability, period)}
    },
    fields: {sentOn: field.actDay(), letterNumber: field.text(100), remove: field.omissible(field.checkbox())},
    adapt: ({earlier}) => (earlier ? {} : {remove: null}),
    uncheckedIf: 'remove',
    values: ({earlier}) => earlier,
    version: ({earlier}) => earlier?.version ?? 0,
    lead: ({period}, t, ctx) => ({period: periodName(period, ctx.state.lang, t)}),
    page: ({period}, t) => ({
      above: [{label: t('centreReport.many'), href: reportPath(period)}],
      action: reportPath(period, '/from-paper'),
      back: reportPath(period),
    }),
    check: ({sentOn}, {period}) =>
      sentOn && (sentOn < period.until || sentOn > deps.clock.today())
        ? [problemAt('sentOn', 'centreReport.problem.sentOn', {day: period.until})]
        : [],
    run: (tx, {unitId, period}, input, {version}) => recordPaperReport(tx, unitId, period, {...input, version}),
    redirect: (_, {period}) => reportPath(period),
  })
}

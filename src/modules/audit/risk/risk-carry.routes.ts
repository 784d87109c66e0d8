import {can, type Deps, transact} from '#core'
import {conflict, forbidden} from '#lib'
import {
  type Ctx,
  callerOf,
  type Done,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {agenciesById} from '../agencies.ts'
import {ownAuditUnit} from '../own-unit.ts'
import {assertYearOpen} from '../universe/auditable.routes.ts'
import {auditablesOfYear} from '../universe/auditable.store.ts'
import {readTrackRecords} from '../universe/track-record.store.ts'
import {trackText} from '../universe/track-record.ts'
import {lastScores} from './last-score.store.ts'
import {requestedYear} from './risk-assessment.routes.ts'
import {assessmentOf} from './risk-assessment.store.ts'
import {carrying, carryPath, riskPath, sayRisk} from './risk-assessment.ts'
import {carryScores} from './risk-carry.actions.ts'

export function riskCarryRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: carryPath,
    show: (ctx, formState) => showCarry(ctx, deps, formState),
    submit: (ctx) => submitCarry(ctx, deps),
  })
}

/** The rest are offered once these are done. */
const mostOffered = 500

async function showCarry(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  const {unit, year} = await requestedYear(ctx, deps)
  if (!can(ability, 'conclude', 'RiskAssessment', {unitId: unit.id})) throw forbidden()
  await assertYearOpen(deps, {unitId: unit.id, fiscalYear: year}, formState)
  if (!formState.values && (await assessmentOf(db, unit.id, year))?.completedOn)
    throw conflict('audit.problem.concluded')
  const t = translatorFor(ctx)
  const unscored = (await auditablesOfYear(db, unit.id, year)).filter(({risk}) => risk === null)
  const lastOf = await lastScores(db, unit.id, year)
  const trackOf = await readTrackRecords(db, unit.id)
  const agencies = await agenciesById(db, ability)
  const scoredOnce = unscored.flatMap((thing) => [lastOf(thing) ?? []].flat().map((last) => ({thing, last})))
  const options = scoredOnce.slice(0, mostOffered).map(({thing, last}) => ({
    value: thing.id,
    label: `${thing.name} · ${agencies.get(thing.agencyId)?.name ?? ''}`,
    help: `${t('audit.risk.lastYear', {year: last.fiscalYear, risk: sayRisk(last.risk)})} · ${trackText(trackOf(thing), t)}`,
  }))
  const never = unscored.length - scoredOnce.length
  const back = `${riskPath}?year=${year}`
  const place = {
    title: t('risk.carry.title'),
    lead: [
      t(options.length > 0 ? 'risk.carry.lead' : 'risk.carry.none', {year}),
      ...(never > 0 ? [t('risk.carry.never', {count: never})] : []),
    ].join(' '),
    verb: t('risk.carry.submit'),
    above: [{label: t('audit.risk.title'), href: back}],
    action: carryPath,
    back,
    hidden: [{name: 'year', value: String(year)}],
  }
  const fields: FieldDefinition[] = [
    {name: 'things', kind: 'checkboxes', label: 'risk.carry.things', options},
    {name: 'reason', kind: 'textarea', label: 'audit.risk.reason', help: 'risk.carry.reasonHelp', max: 2000},
  ]
  show(
    ctx,
    deps,
    'form',
    formPage(place, fields, formState, t, {things: options.map(({value}) => value)}),
    formState.status,
  )
}

async function submitCarry(ctx: Ctx, deps: Deps): Promise<Done> {
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'conclude', 'RiskAssessment')
  const input = readForm(carrying, ctx.state.body)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await carryScores(tx, unit.id, input)
    return `${riskPath}?year=${input.year}`
  })
  return {location, flash: {key: 'risk.carry.said', values: {count: input.things.length}}}
}

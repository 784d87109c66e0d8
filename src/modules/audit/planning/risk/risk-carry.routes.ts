import type {Deps} from '#core'
import {conflict} from '#lib'
import {field, type Routes} from '#web'
import {ticked} from '#web/fields'
import {agenciesById} from '../../agencies.ts'
import {hiddenYear, yearField} from '../universe/auditable.fields.ts'
import {auditablesOfYear} from '../universe/auditable.store.ts'
import {readTrackRecords} from '../universe/track-record.store.ts'
import {trackText} from '../universe/track-record.ts'
import {lastScores} from './last-score.store.ts'
import {assessmentOf} from './risk-assessment.store.ts'
import {carryPath, formatRisk, isConcluded} from './risk-assessment.ts'
import {carryScores} from './risk-carry.actions.ts'
import {riskForms} from './risk-forms.ts'

/** The rest are offered once these are done. */
const mostOffered = 500

/** The things without a score that had one in an earlier year, and how many never had. */
async function readUnscored({db}: Deps, unitId: string, year: number) {
  const unscored = (await auditablesOfYear(db, unitId, year)).filter(({risk}) => risk === null)
  const lastOf = await lastScores(db, unitId, year)
  const scoredOnce = unscored.flatMap((thing) => [lastOf(thing) ?? []].flat().map((last) => ({thing, last})))
  return {offered: scoredOnce.slice(0, mostOffered), never: unscored.length - scoredOnce.length}
}

export function riskCarryRoutes(router: Routes, deps: Deps): void {
  const form = riskForms(router, deps, 'conclude', 'RiskAssessment')
  // Read once for each showing of the form, and not at all when it is sent.
  const cache = new WeakMap<object, ReturnType<typeof readUnscored>>()
  const unscoredOf = (record: {unit: {id: string}; year: number}) =>
    cache.getOrInsertComputed(record, () => readUnscored(deps, record.unit.id, record.year))
  form('risk.carry', {
    path: carryPath,
    async requireOpen({unit, year}) {
      const assessment = await assessmentOf(deps.db, unit.id, year)
      if (assessment?.frozenAt) throw conflict('audit.problem.frozen')
      if (isConcluded(assessment)) throw conflict('audit.problem.concluded')
    },
    fields: {
      ...yearField,
      things: field.custom({kind: 'checkboxes', label: 'risk.carry.things'}, ticked()),
      reason: field.textarea(2000, {label: 'audit.risk.reason', help: 'risk.carry.reasonHelp'}),
    },
    async widgets(record, t, {state}) {
      const trackOf = await readTrackRecords(deps.db, record.unit.id)
      const agencies = await agenciesById(deps.db, state.caller.ability)
      const options = (await unscoredOf(record)).offered.map(({thing, last}) => ({
        value: thing.id,
        label: `${thing.name} · ${agencies.get(thing.agencyId)?.name ?? ''}`,
        help: `${t('audit.risk.lastYear', {year: last.fiscalYear, risk: formatRisk(last.risk)})} · ${trackText(trackOf(thing), t)}`,
      }))
      return {things: {options}}
    },
    values: async (record) => ({things: (await unscoredOf(record)).offered.map(({thing}) => thing.id)}),
    async page(record, t) {
      const {offered, never} = await unscoredOf(record)
      const lead = t(offered.length > 0 ? 'risk.carry.lead' : 'risk.carry.none', {year: record.year})
      return {
        lead: never > 0 ? `${lead} ${t('risk.carry.never', {count: never})}` : lead,
        hidden: hiddenYear(record.year),
      }
    },
    async run(tx, {unit}, input) {
      await carryScores(tx, unit.id, input)
      return input.things.length
    },
    flash: (count) => ({key: 'risk.carry.said', values: {count}}),
  })
}

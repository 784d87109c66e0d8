// The form in which an auditor scores one thing, beside the scores of the previous year.
import type {Deps, Translate} from '#core'
import {notFound} from '#lib'
import type {Routes} from '#web'
import {agenciesById} from '../../agencies.ts'
import {basisOfYear} from '../plan/planning-basis.store.ts'
import type {FactorKey} from '../plan/planning-basis.ts'
import {type AuditableRow, auditablesOfYear} from '../universe/auditable.store.ts'
import {universePath} from '../universe/auditable.ts'
import {readTrackRecords} from '../universe/track-record.store.ts'
import {trackText} from '../universe/track-record.ts'
import {assertYearOpen, auditableForms} from '../universe/universe-forms.ts'
import {giveOpinion} from './risk-assessment.actions.ts'
import {byFactor, opinionFields} from './risk-assessment.fields.ts'
import {opinionsOf} from './risk-assessment.store.ts'
import {scoresOf} from './risk-assessment.ts'
import {riskPanels} from './risk-forms.ts'
import {type Grounded, groundsOf} from './risk-grounds.store.ts'

export function opinionRoutes(router: Routes, deps: Deps): void {
  const {db} = deps
  const basisOf = (row: AuditableRow) => basisOfYear(db, row.unitId, row.fiscalYear)
  auditableForms(router, deps)('opinion', {
    path: `${universePath}/:id/risk`,
    requireOpen: (row) => assertYearOpen(deps, row),
    fields: opinionFields({scale: 5}),
    adapt: async (row) => opinionFields(await basisOf(row)),
    async widgets(row, t) {
      const {scale} = await basisOf(row)
      const things = await auditablesOfYear(db, row.unitId, row.fiscalYear)
      const [grounds] = await groundsOf(db, {...row, scale, things}, [row])
      if (!grounds) throw notFound()
      return byFactor((key) => ({options: scoreOptions(key, scale, grounds, t)}))
    },
    async values({id}, {state}) {
      const own = (await opinionsOf(db, id)).find(({accountId}) => accountId === state.caller.actor.accountId)
      return own && {...own, ...scoresOf(own)}
    },
    async page(row, t) {
      const lead = t('audit.risk.scoreLead', {name: row.name, agency: row.agencyName, year: row.fiscalYear})
      const track = trackText((await readTrackRecords(db, row.unitId))(row), t)
      return {title: t('audit.risk.scoreTitle'), lead: `${lead} · ${track}`, verb: t('audit.risk.scoreSubmit')}
    },
    view: 'audit/risk/opinion',
    async model({agencyId}, {page}, ctx) {
      const officeId = (await agenciesById(db, ctx.state.caller.ability)).get(agencyId)?.officeId ?? agencyId
      return {...(await page()), panels: await riskPanels(ctx, deps, 'AuditedAgency', officeId)}
    },
    run: (tx, {id}, input) => giveOpinion(tx, id, input),
    flash: 'audit.said.scored',
  })
}

/** Each score says who gave it last time, and whether the records suggest it. */
const scoreOptions = (key: FactorKey, scale: number, {last, suggested}: Grounded, t: Translate) =>
  Array.from({length: scale}, (_, at) => {
    const score = at + 1
    const names = (last?.opinions ?? [])
      .filter((opinion) => scoresOf(opinion)[key] === score)
      .map(({accountName}) => accountName)
    const hints = [
      ...(names.length > 0 ? [t('audit.risk.lastScored', {names: names.join(', ')})] : []),
      ...(suggested[key] === score ? [t('risk.grid.suggested')] : []),
    ]
    return {
      value: String(score),
      label: t(`audit.score.${scale}.${score}`),
      ...(hints.length > 0 && {help: hints.join(' · ')}),
    }
  })

import {can, type Deps} from '#core'
import {forbidden, notFound, pluckIds} from '#lib'
import {unitDirectory} from '#modules/personnel'
import {type Ctx, field, formGroup, idParam, type Routes} from '#web'
import {findVisibleAgreement} from '../agreement/agreement.store.ts'
import {agreementsPath} from '../agreement/agreement.ts'
import {cascadeCoveragePath} from '../dashboard/year-context.ts'
import {formatWeight} from '../decimal.ts'
import {requiredMultipleChoiceSchema} from '../forms.ts'
import {setIndicatorRollUpMethod} from '../indicator/indicator.actions.ts'
import {weightSchema} from '../indicator/indicator.fields.ts'
import {findVisibleIndicator} from '../indicator/indicator.store.ts'
import {measurementFields} from '../indicator/measurement.fields.ts'
import {cascadeIndicator, cascadeIndicatorPath, isLowerAgreementLevel} from './cascade.actions.ts'
import {listVisibleAgreementsOfYear} from './coverage.store.ts'

const buildAgreementsField = (rows: readonly {id: string}[]) =>
  field.custom({kind: 'checkboxes', label: 'cascade.handOn.agreements'}, requiredMultipleChoiceSchema(pluckIds(rows)))

export function cascadeIndicatorRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'cascade',
    keyOf: () => 'cascade.handOn',
    load: (ctx) => readIndicator(ctx, deps),
    above: ({year}, t) => [{label: t('cascade.title'), href: `${cascadeCoveragePath}?year=${year}`}],
  })
  form('handOn', {
    path: cascadeIndicatorPath(':id'),
    fields: {
      agreements: buildAgreementsField([]),
      weight: field.custom(
        {kind: 'text', label: 'cascade.handOn.weight', help: 'cascade.handOn.weightHelp', width: 'short'},
        weightSchema,
      ),
      rollUp: measurementFields.rollUp,
    },
    adapt: ({below, asksRollUp}) => ({agreements: buildAgreementsField(below), ...(!asksRollUp && {rollUp: null})}),
    async widgets({below}) {
      const directory = await unitDirectory(deps.db)
      const options = below.map(({id, unitId, officialId, makerName}) => ({
        value: id,
        label: officialId === null ? (directory.get(unitId)?.label ?? makerName) : makerName,
      }))
      return {agreements: {options}}
    },
    values: ({indicator}) => ({weight: formatWeight(indicator.weight)}),
    lead: ({indicator: {name}, year}) => ({name, year}),
    page: ({indicator: {name}, year, below}, t) =>
      below.length > 0 ? {} : {lead: t('cascade.handOn.none', {name, year}), back: `${agreementsPath}?year=${year}`},
    async run(tx, {indicator}, input) {
      if (input.rollUp) await setIndicatorRollUpMethod(tx, indicator, input.rollUp)
      await cascadeIndicator(tx, indicator.id, input)
      return input.agreements.length
    },
    flash: (count) => ({key: 'cascade.said.handedOn', values: {count}}),
  })
}

/**
 * Loads the indicator in the URL, and the agreements to which it can be cascaded. These are the same year's lower-level
 * draft agreements that the user may edit.
 */
async function readIndicator(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const indicator = await findVisibleIndicator(deps.db, ability, idParam(ctx))
  const above = indicator && (await findVisibleAgreement(deps.db, ability, indicator.agreementId))
  if (!indicator || !above) throw notFound()
  const below = (await listVisibleAgreementsOfYear(deps.db, ability, above.fiscalYear)).filter(
    (each) =>
      each.state === 'draft' &&
      isLowerAgreementLevel(each.level, above.level) &&
      can(ability, 'draft', 'Agreement', each),
  )
  if (below.length === 0 && !can(ability, 'draft', 'Agreement', above)) throw forbidden()
  const drafts = above.state === 'draft' && can(ability, 'draft', 'Agreement', above)
  const asksRollUp = drafts && indicator.rollUp === null && indicator.direction !== 'yes-no'
  return {indicator, year: above.fiscalYear, below, asksRollUp}
}

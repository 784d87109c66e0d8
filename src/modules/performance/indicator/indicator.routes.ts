// The pages for drafting indicators, one by one, and for setting all their weights at once.

import {z} from 'zod'
import type {Deps, Translate} from '#core'
import {conflict, orNotFound, pluckIds} from '#lib'
import {withTextCorrection} from '#services/approvals'
import {type Ctx, confirmButton, field, formGroup, getPageViewerContext, type Routes, translatorFor} from '#web'
import type {AgreementWithUnitName} from '../agreement/agreement.store.ts'
import {agreementPath, parseAgreementPeriods} from '../agreement/agreement.ts'
import {buildAgreementCrumbs} from '../agreement/agreement-crumbs.ts'
import {formatIndicatorTargets} from '../agreement/change.ts'
import {agreementCorrection} from '../agreement/from-paper.actions.ts'
import {loadAgreementWithDraft, loadRequestedAgreement} from '../agreement/load-agreement.routes.ts'
import {formatIndicatorNumber, formatWeight, hundredPercentWeight} from '../decimal.ts'
import type {IndicatorTable} from '../tables.ts'
import {loadIndicatorBaselines} from './baseline.store.ts'
import {
  type AgreementDraft,
  addIndicator,
  buildWeightsVersionToken,
  changeIndicator,
  loadAgreementAsDraft,
  removeIndicator,
  setIndicatorMeasurement,
  setIndicatorWeights,
  validateIndicator,
  validateWeightsTotal,
} from './indicator.actions.ts'
import {indicatorFields, weightSchema} from './indicator.fields.ts'
import {loadIndicatorOwnerNames} from './indicator.store.ts'
import {sumIndicatorWeights, targetFieldNames} from './indicator.ts'
import {
  buildMeasurementFormValues,
  buildPeriodTargetFields,
  getPeriodTargetFieldName,
  measurementFields,
  validateMeasurement,
} from './measurement.fields.ts'
import {fullYearPeriod, parseYearlyTargets} from './measurement.ts'
import {levelPointsByScale} from './score.ts'

const agreementRoutePattern = agreementPath(':id')

type OfAgreement = {agreement: AgreementWithUnitName}

export function indicatorRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<OfAgreement>(router, deps, {
    messages: 'agreement',
    keyOf: (name) => `agreement.${name}`,
    above: ({agreement}, t) => buildAgreementCrumbs(agreement, t),
  })
  const draftOf = (ctx: Ctx) => loadAgreementWithDraft(ctx, deps)
  const correctable = withTextCorrection(form, deps, agreementCorrection)
  async function copyOf(ctx: Ctx) {
    const agreement = await loadRequestedAgreement(ctx, deps)
    return {agreement, draft: await loadAgreementAsDraft(deps.db, agreement)}
  }
  const rowOf = (load: typeof draftOf) => async (ctx: Ctx) => {
    const {agreement, draft} = await load(ctx)
    const row = orNotFound(draft.indicators.find(({id}) => id === ctx.params.indicator))
    return {agreement, draft, row}
  }
  const indicatorForm = {fields: indicatorFields, widgets: targetWidgets, view: 'performance/indicator/form'}
  form('indicator', {
    path: `${agreementRoutePattern}/indicators/new`,
    postTo: `${agreementRoutePattern}/indicators`,
    load: draftOf,
    ...indicatorForm,
    values({draft}) {
      const left = hundredPercentWeight - sumIndicatorWeights(draft.indicators)
      return {weight: left > 0 ? formatWeight(left) : '', direction: 'rising'}
    },
    model: async (_, {page}) => ({...(await page()), removal: null}),
    check: (input, {draft}) => validateIndicator(deps.db, deps.clock.today(), draft, null, input),
    run: (tx, {agreement}, input, {version}) => addIndicator(tx, agreement.id, {...input, version}),
    flash: 'agreement.said.indicatorAdded',
  })
  correctable('indicatorChange', {
    path: `${agreementRoutePattern}/indicators/:indicator`,
    load: rowOf(draftOf),
    inCorrection: {load: rowOf(copyOf)},
    ...indicatorForm,
    merges: true,
    values: async ({row}) => ({
      ...row,
      weight: formatWeight(row.weight),
      ...Object.fromEntries(
        parseYearlyTargets(row).map((target, at) => [targetFieldNames[at], formatIndicatorNumber(target)]),
      ),
      owner: (await loadIndicatorOwnerNames(deps.db, [row])).get(row.ownerOfficialId ?? ''),
    }),
    version: ({row}) => row.version,
    async model({agreement, row}, shown, ctx) {
      const page = await shown.page()
      const baselines = await loadIndicatorBaselines(deps.db, agreement, [row], getPageViewerContext(ctx, deps))
      return {
        ...page,
        lead: [page.lead, ...baselines.values()].join(' · '),
        removal: removalButton(page.action, row, translatorFor(ctx)),
      }
    },
    check: (input, {draft, row}) => validateIndicator(deps.db, deps.clock.today(), draft, row.id, input),
    run: (tx, {agreement, row}, input, {version}) => changeIndicator(tx, agreement.id, row.id, {...input, version}),
    flash: 'agreement.said.indicatorChanged',
  })
  correctable('measurement', {
    path: `${agreementRoutePattern}/indicators/:indicator/measurement`,
    load: rowOf(draftOf),
    inCorrection: {load: rowOf(copyOf)},
    requireOpen({row}) {
      if (row.direction === 'yes-no') throw conflict('agreement.problem.notMeasured')
    },
    fields: measurementFields,
    adapt: ({draft}) => ({targets: buildPeriodTargetFields(listInterimPeriods(draft), draft.agreement.scale)}),
    values: ({row}) => buildMeasurementFormValues(row),
    version: ({row}) => row.version,
    lead: ({row}, t) => ({name: row.name, targets: formatIndicatorTargets(row, t)}),
    view: 'performance/indicator/measurement',
    async model({draft}, shown) {
      const page = await shown.page()
      const levels = levelPointsByScale[draft.agreement.scale]
      const periods = listInterimPeriods(draft).map((months) => ({
        months,
        targets: levels.map((_, level) => page.form.fields[getPeriodTargetFieldName(months, level)]),
      }))
      return {...page, periods}
    },
    check: (input, {draft, row}) => validateMeasurement(input, row, draft.agreement.scale),
    run: (tx, {agreement, row}, input, {version}) =>
      setIndicatorMeasurement(tx, agreement.id, row.id, {...input, version}),
    flash: 'agreement.said.indicatorChanged',
  })
  form('indicatorRemoval', {
    postTo: `${agreementRoutePattern}/indicators/:indicator/removal`,
    load: async (ctx) => ({agreement: await loadRequestedAgreement(ctx, deps)}),
    run: (tx, {agreement}, _, {param, version}) => removeIndicator(tx, agreement.id, param('indicator'), version),
    flash: 'agreement.said.indicatorRemoved',
  })
  correctable('weights', {
    path: `${agreementRoutePattern}/weights`,
    load: draftOf,
    inCorrection: {load: copyOf},
    fields: {weights: weightRows([]), seen: field.hidden(z.string().catch(''))},
    adapt: ({draft}) => ({weights: weightRows(draft.indicators)}),
    values: ({draft}) =>
      Object.fromEntries(draft.indicators.map(({id, weight}) => [`weight-${id}`, formatWeight(weight)])),
    // The hidden field `seen` detects whether someone else has changed the weights meanwhile. Like a record's version,
    // it is refreshed when the form is shown again after an error.
    page: ({draft}) => ({hidden: [{name: 'seen', value: buildWeightsVersionToken(draft.indicators)}]}),
    check({weights = []}, {draft}) {
      const problem =
        weights.every(({weight}) => weight) && validateWeightsTotal(draft.indicators, sumIndicatorWeights(weights))
      return problem ? [problem] : []
    },
    run: (tx, {agreement}, {weights, seen}) =>
      setIndicatorWeights(tx, agreement.id, new Map(weights.map(({key, weight}) => [key, weight])), seen),
    flash: 'agreement.said.weighed',
  })
}

const listInterimPeriods = ({agreement}: AgreementDraft): number[] =>
  parseAgreementPeriods(agreement).filter((months) => months < fullYearPeriod)

/**
 * Labels the target fields for the agreement's scale. Fields beyond the scale are hidden but still parsed, so that
 * submitting one gives an error.
 */
const targetWidgets = ({agreement: {scale}}: OfAgreement) =>
  Object.fromEntries(
    targetFieldNames.map((name, at) => [
      name,
      at < levelPointsByScale[scale].length ? {label: `agreement.target.${scale}.${at + 1}`} : null,
    ]),
  )

const weightRows = (indicators: readonly IndicatorTable[]) =>
  field.rows({
    keys: pluckIds(indicators),
    nameOf: (_, id) => `weight-${id}`,
    fieldsOf(id) {
      const {number = '', name = ''} = indicators.find((row) => row.id === id) ?? {}
      const values = {number: String(number), name}
      return {
        weight: field.custom(
          {kind: 'text', label: 'agreement.weightOf', values, width: 'short', max: 10},
          weightSchema,
        ),
      }
    },
  })

const removalButton = (path: string, {version}: IndicatorTable, t: Translate) =>
  confirmButton(
    {
      action: `${path}/removal`,
      label: t('agreement.indicatorRemoval.title'),
      what: t('agreement.indicatorRemoval.lead'),
      danger: true,
      version,
    },
    t,
  )

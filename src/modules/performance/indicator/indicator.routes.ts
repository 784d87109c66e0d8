// The pages for drafting indicators, one by one, and for setting all their weights at once.

import {z} from 'zod'
import type {Deps, Translate} from '#core'
import {conflict, idsOf, orNotFound} from '#lib'
import {withCorrection} from '#services/approvals'
import {type Ctx, confirmButton, field, formGroup, type Routes, readerOf, translatorFor} from '#web'
import type {NamedAgreement} from '../agreement/agreement.store.ts'
import {agreementPath, periodsOf} from '../agreement/agreement.ts'
import {crumbsTo} from '../agreement/agreement-crumbs.ts'
import {agreementOf, drafted} from '../agreement/agreement-of.routes.ts'
import {targetsText} from '../agreement/change.ts'
import {agreementCorrection} from '../agreement/from-paper.actions.ts'
import {formatValue, formatWeight, wholeWeight} from '../decimal.ts'
import type {IndicatorTable} from '../tables.ts'
import {baselinesOf} from './baseline.store.ts'
import {
  addIndicator,
  asDraft,
  changeIndicator,
  type Draft,
  indicatorProblems,
  notWholeAt,
  removeIndicator,
  setMeasurement,
  weighedVersion,
  weighIndicators,
} from './indicator.actions.ts'
import {indicatorFields, weightSchema} from './indicator.fields.ts'
import {ownersOf} from './indicator.store.ts'
import {targetNames, weightsTotal} from './indicator.ts'
import {
  measurementFields,
  measurementProblems,
  measurementValues,
  periodTargetName,
  periodTargetRows,
} from './measurement.fields.ts'
import {targetsOf, wholeYear} from './measurement.ts'
import {levelPoints} from './score.ts'

const one = agreementPath(':id')

type OfAgreement = {agreement: NamedAgreement}

export function indicatorRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<OfAgreement>(router, deps, {
    messages: 'agreement',
    keyOf: (name) => `agreement.${name}`,
    above: ({agreement}, t) => crumbsTo(agreement, t),
  })
  const draftOf = (ctx: Ctx) => drafted(ctx, deps)
  const correctable = withCorrection(form, deps, agreementCorrection)
  async function copyOf(ctx: Ctx) {
    const agreement = await agreementOf(ctx, deps)
    return {agreement, draft: await asDraft(deps.db, agreement)}
  }
  const rowOf = (load: typeof draftOf) => async (ctx: Ctx) => {
    const {agreement, draft} = await load(ctx)
    const row = orNotFound(draft.indicators.find(({id}) => id === ctx.params.indicator))
    return {agreement, draft, row}
  }
  const indicatorForm = {fields: indicatorFields, widgets: targetWidgets, view: 'performance/indicator/form'}
  form('indicator', {
    path: `${one}/indicators/new`,
    postTo: `${one}/indicators`,
    load: draftOf,
    ...indicatorForm,
    values({draft}) {
      const left = wholeWeight - weightsTotal(draft.indicators)
      return {weight: left > 0 ? formatWeight(left) : '', direction: 'rising'}
    },
    model: async (_, {page}) => ({...(await page()), removal: null}),
    check: (input, {draft}) => indicatorProblems(deps.db, draft, null, input),
    run: (tx, {agreement}, input, {version}) => addIndicator(tx, agreement.id, {...input, version}),
    flash: 'agreement.said.indicatorAdded',
  })
  correctable('indicatorChange', {
    path: `${one}/indicators/:indicator`,
    load: rowOf(draftOf),
    inCorrection: {load: rowOf(copyOf)},
    ...indicatorForm,
    merges: true,
    values: async ({row}) => ({
      ...row,
      weight: formatWeight(row.weight),
      ...Object.fromEntries(targetsOf(row).map((target, at) => [targetNames[at], formatValue(target)])),
      owner: (await ownersOf(deps.db, [row])).get(row.ownerOfficialId ?? ''),
    }),
    version: ({row}) => row.version,
    async model({agreement, row}, shown, ctx) {
      const page = await shown.page()
      const baselines = await baselinesOf(deps.db, agreement, [row], readerOf(ctx, deps))
      return {
        ...page,
        lead: [page.lead, ...baselines.values()].join(' · '),
        removal: removalButton(page.action, row, translatorFor(ctx)),
      }
    },
    check: (input, {draft, row}) => indicatorProblems(deps.db, draft, row.id, input),
    run: (tx, {agreement, row}, input, {version}) => changeIndicator(tx, agreement.id, row.id, {...input, version}),
    flash: 'agreement.said.indicatorChanged',
  })
  correctable('measurement', {
    path: `${one}/indicators/:indicator/measurement`,
    load: rowOf(draftOf),
    inCorrection: {load: rowOf(copyOf)},
    requireOpen({row}) {
      if (row.direction === 'yes-no') throw conflict('agreement.problem.notMeasured')
    },
    fields: measurementFields,
    adapt: ({draft}) => ({targets: periodTargetRows(partsOfYear(draft), draft.agreement.scale)}),
    values: ({row}) => measurementValues(row),
    version: ({row}) => row.version,
    lead: ({row}, t) => ({name: row.name, targets: targetsText(row, t)}),
    view: 'performance/indicator/measurement',
    async model({draft}, shown) {
      const page = await shown.page()
      const levels = levelPoints[draft.agreement.scale]
      const periods = partsOfYear(draft).map((months) => ({
        months,
        targets: levels.map((_, level) => page.form.fields[periodTargetName(months, level)]),
      }))
      return {...page, periods}
    },
    check: (input, {draft, row}) => measurementProblems(input, row, draft.agreement.scale),
    run: (tx, {agreement, row}, input, {version}) => setMeasurement(tx, agreement.id, row.id, {...input, version}),
    flash: 'agreement.said.indicatorChanged',
  })
  form('indicatorRemoval', {
    postTo: `${one}/indicators/:indicator/removal`,
    load: async (ctx) => ({agreement: await agreementOf(ctx, deps)}),
    run: (tx, {agreement}, _, {param, version}) => removeIndicator(tx, agreement.id, param('indicator'), version),
    flash: 'agreement.said.indicatorRemoved',
  })
  correctable('weights', {
    path: `${one}/weights`,
    load: draftOf,
    inCorrection: {load: copyOf},
    fields: {weights: weightRows([]), seen: field.hidden(z.string().catch(''))},
    adapt: ({draft}) => ({weights: weightRows(draft.indicators)}),
    values: ({draft}) =>
      Object.fromEntries(draft.indicators.map(({id, weight}) => [`weight-${id}`, formatWeight(weight)])),
    // Like a record's version, the concurrency token is refreshed when the form is redisplayed after an error.
    page: ({draft}) => ({hidden: [{name: 'seen', value: weighedVersion(draft.indicators)}]}),
    check({weights = []}, {draft}) {
      const problem = weights.every(({weight}) => weight) && notWholeAt(draft.indicators, weightsTotal(weights))
      return problem ? [problem] : []
    },
    run: (tx, {agreement}, {weights, seen}) =>
      weighIndicators(tx, agreement.id, new Map(weights.map(({key, weight}) => [key, weight])), seen),
    flash: 'agreement.said.weighed',
  })
}

const partsOfYear = ({agreement}: Draft): number[] => periodsOf(agreement).filter((months) => months < wholeYear)

/**
 * Labels the target fields for the agreement's scale. Fields beyond the scale are hidden but still parsed, so that
 * submitting one gives an error.
 */
const targetWidgets = ({agreement: {scale}}: OfAgreement) =>
  Object.fromEntries(
    targetNames.map((name, at) => [
      name,
      at < levelPoints[scale].length ? {label: `agreement.target.${scale}.${at + 1}`} : null,
    ]),
  )

const weightRows = (indicators: readonly IndicatorTable[]) =>
  field.rows({
    keys: idsOf(indicators),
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

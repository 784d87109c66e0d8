import {canSome, type Deps} from '#core'
import {forbidden, notFound, once} from '#lib'
import {unitDirectory} from '#modules/personnel'
import {fullName} from '#thai'
import {type Ctx, field, formGroup, type Routes, withQuery} from '#web'
import {requiredCheckboxIdsSchema} from '#web/fields'
import {recordAcknowledgementOnPaper, recordReviewOnPaper} from '../../appraisal/appraisal.actions.ts'
import {appraisalSubject, parseAppraisalIdVersionPairs} from '../../appraisal/appraisal.ts'
import {appraisalsCrumb} from '../../round/round.ts'
import {bulkPaperSignaturesPath, listOfficeUnitIds, pendingAppraisalsPath} from '../calibration.ts'
import {buildEmptyCalibrationPage, canSeeAppraisalProgress, loadCalibrationContext} from '../round-selection.ts'
import {paperSignaturePermissions, type SignedAppraisalStep} from '../step.ts'
import {type AppraisalAwaitingSignature, listAppraisalsAwaitingSignature} from './waiting.store.ts'

/** The number of appraisals on the form for paper signatures. It equals one page of the list of pending appraisals. */
const pendingAppraisalsPageSize = 50

// HR records many paper signatures at once through the form below, because most officials have no account and most
// superiors sign on paper.

/** Returns an appraisal's checkbox value: its ID and the version displayed. */
const toCheckboxValue = ({id, version}: AppraisalAwaitingSignature) => `${id}.${version}`

const optionOf = (row: AppraisalAwaitingSignature) => ({
  value: toCheckboxValue(row),
  label: fullName(row),
  ...(row.positionTitle !== null && {help: row.positionTitle}),
})

export function bulkPaperSignatureRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'appraisal', keyOf: () => 'calibration.signed'})('signed', {
    path: bulkPaperSignaturesPath,
    load: (ctx) => loadBulkSignatureContext(ctx, deps),
    fields: {on: field.actDay(), forms: field.custom({kind: 'checkboxes'}, requiredCheckboxIdsSchema())},
    widgets: async ({step, rows}) => ({
      on: step === 'review' ? {label: 'appraisal.field.signedOn'} : {},
      forms: {label: `calibration.signed.${step}.forms`, options: (await rows()).map(optionOf)},
    }),
    values: async ({rows}) => ({on: deps.clock.today(), forms: (await rows()).map(toCheckboxValue)}),
    page({roundId, step, unit, after}, t) {
      const back = withQuery(pendingAppraisalsPath, {round: roundId, step, unit})
      return {
        title: t(`calibration.signed.${step}.title`),
        lead: t(`calibration.signed.${step}.lead`),
        above: [appraisalsCrumb(t), {label: t(`calibration.progress.step.${step}`), href: back}],
        action: withQuery(bulkPaperSignaturesPath, {round: roundId, step, unit, after}),
        back,
      }
    },
    view: ({roundId}) => (roundId ? 'form' : 'performance/calibration/none'),
    model: ({roundId, reader}, {page}) => (roundId ? page() : buildEmptyCalibrationPage('waiting', reader)),
    async run(tx, {step}, {on, forms}) {
      const seen = parseAppraisalIdVersionPairs(forms.join())
      for (const {id, version} of seen)
        if (step === 'review') await recordReviewOnPaper(tx, deps, id, {agrees: true, on, reason: null, version})
        else await recordAcknowledgementOnPaper(tx, id, {signed: true, on, witness: null, reason: null, version})
      return seen.length
    },
    redirect: (_, {roundId, step}) => withQuery(pendingAppraisalsPath, {round: roundId, step}),
    flash: (count) => ({key: 'calibration.signed.said', values: {count}}),
  })
}

/**
 * Loads the round and step named in the query for the bulk signature form. `rows` lazily loads the appraisals pending
 * at that step.
 */
async function loadBulkSignatureContext(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const {round, asked: query, reader} = await loadCalibrationContext(ctx, deps, 'progress')
  const step: SignedAppraisalStep = query.step === 'review' ? 'review' : 'acknowledge'
  if (!canSeeAppraisalProgress(ability) || !canSome(ability, paperSignaturePermissions[step], appraisalSubject))
    throw forbidden()
  if (!round && ctx.method === 'POST') throw notFound()
  const {unit, after} = query
  const rows = once(async () => {
    const units = unit === null ? null : listOfficeUnitIds(await unitDirectory(deps.db), unit)
    return round
      ? listAppraisalsAwaitingSignature(deps.db, ability, {
          roundId: round.id,
          step,
          units,
          after,
          limit: pendingAppraisalsPageSize,
        })
      : []
  })
  return {roundId: round?.id ?? null, step, unit, after, rows, reader}
}

import {canSome, type Deps} from '#core'
import {forbidden, idsOf, notFound, once} from '#lib'
import {unitDirectory} from '#modules/personnel'
import {officialsWithAccount} from '#services/accounts'
import {exportRoutes} from '#services/exports'
import {listRoutes} from '#services/lists'
import {fullName} from '#thai'
import {type Ctx, field, formGroup, type Routes, withQuery} from '#web'
import {ticked} from '#web/fields'
import {recordReviewOnPaper, recordToldOnPaper} from '../../appraisal/appraisal.actions.ts'
import {appraisalSubject, seenForms} from '../../appraisal/appraisal.ts'
import {appraisalsCrumb} from '../../round/round.ts'
import {exportWaitingJob, signedPath, unitsOfOffice, waitingPath} from '../calibration.ts'
import {followsForms, noRoundPage, readingOf} from '../round-read.ts'
import {readableForms} from '../scores/index.ts'
import {recordedBy, type SignedStep} from '../step.ts'
import {pageSize, waitingPage} from './waiting.page.ts'
import {type FormToSign, formsToSign, formsWaitingAt} from './waiting.store.ts'
import {waitsForOfficial} from './waiting.ts'
import {waitingSheet} from './waiting-sheet.ts'

/**
 * Registers the page and export of pending appraisals. Call it before registering the round routes, whose `:id` pattern
 * would match these URLs.
 */
export function waitingRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: waitingPath,
    view: 'performance/calibration/waiting',
    page: (ctx) => loadWaiting(ctx, deps),
  })
  exportRoutes(router, deps, {
    list: waitingPath,
    title: 'calibration.waiting.title',
    forms: ['xlsx'],
    job: exportWaitingJob,
    sheetOf: waitingSheet,
  })
}

async function loadWaiting(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const {ability} = ctx.state.caller
  if (!followsForms(ability)) throw notFound()
  const reading = await readingOf(ctx, deps, 'progress')
  const {round, asked: params} = reading
  if (!round) return {view: 'performance/calibration/none', model: noRoundPage('waiting', reading.reader)}
  const directory = await unitDirectory(db)
  const {unit, step, after} = params
  const units = unit === null ? null : unitsOfOffice(directory, unit)
  const rows = await formsWaitingAt(db, ability, {roundId: round.id, step, units, after, limit: pageSize + 1})
  const readable = await readableForms(db, ability, idsOf(rows))
  const waitedFor = rows.flatMap((row) => waitsForOfficial(step, row) ?? [])
  const withAccount = new Set(await officialsWithAccount(db, waitedFor))
  return waitingPage({round, rows, directory, readable, withAccount}, reading)
}

// HR records many paper signatures at once through the form below, because most officials have no account and most
// superiors sign on paper.

/** Returns an appraisal's checkbox value: its ID and the version displayed. */
const seenAs = ({id, version}: FormToSign) => `${id}.${version}`

const optionOf = (row: FormToSign) => ({
  value: seenAs(row),
  label: fullName(row),
  ...(row.positionTitle !== null && {help: row.positionTitle}),
})

export function signedFormsRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'appraisal', keyOf: () => 'calibration.signed'})('signed', {
    path: signedPath,
    load: (ctx) => signing(ctx, deps),
    fields: {on: field.actDay(), forms: field.custom({kind: 'checkboxes'}, ticked())},
    widgets: async ({step, rows}) => ({
      on: step === 'review' ? {label: 'appraisal.field.signedOn'} : {},
      forms: {label: `calibration.signed.${step}.forms`, options: (await rows()).map(optionOf)},
    }),
    values: async ({rows}) => ({on: deps.clock.today(), forms: (await rows()).map(seenAs)}),
    page({roundId, step, unit, after}, t) {
      const back = withQuery(waitingPath, {round: roundId, step, unit})
      return {
        title: t(`calibration.signed.${step}.title`),
        lead: t(`calibration.signed.${step}.lead`),
        above: [appraisalsCrumb(t), {label: t(`calibration.progress.step.${step}`), href: back}],
        action: withQuery(signedPath, {round: roundId, step, unit, after}),
        back,
      }
    },
    view: ({roundId}) => (roundId ? 'form' : 'performance/calibration/none'),
    model: ({roundId, reader}, {page}) => (roundId ? page() : noRoundPage('waiting', reader)),
    async run(tx, {step}, {on, forms}) {
      const seen = seenForms(forms.join())
      for (const {id, version} of seen)
        if (step === 'review') await recordReviewOnPaper(tx, deps, id, {agrees: true, on, reason: null, version})
        else await recordToldOnPaper(tx, id, {signed: true, on, witness: null, reason: null, version})
      return seen.length
    },
    redirect: (_, {roundId, step}) => withQuery(waitingPath, {round: roundId, step}),
    flash: (count) => ({key: 'calibration.signed.said', values: {count}}),
  })
}

/**
 * Loads the round and step named in the query for the bulk signature form. `rows` lazily loads the appraisals pending
 * at that step.
 */
async function signing(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const {round, asked: query, reader} = await readingOf(ctx, deps, 'progress')
  const step: SignedStep = query.step === 'review' ? 'review' : 'acknowledge'
  if (!followsForms(ability) || !canSome(ability, recordedBy[step], appraisalSubject)) throw forbidden()
  if (!round && ctx.method === 'POST') throw notFound()
  const {unit, after} = query
  const rows = once(async () => {
    const units = unit === null ? null : unitsOfOffice(await unitDirectory(deps.db), unit)
    return round ? formsToSign(deps.db, ability, {roundId: round.id, step, units, after, limit: pageSize}) : []
  })
  return {roundId: round?.id ?? null, step, unit, after, rows, reader}
}

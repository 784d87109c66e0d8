// Most officials have no account, and most superiors sign on paper. Here HR records many printed signatures at once.
import {z} from 'zod'
import {canSome, type Deps, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {directoryFor} from '#modules/personnel'
import {type Ctx, callerOf, type FormState, formRoute, type Routes, show} from '#web'
import {readForm, thaiDate, ticked} from '#web/fields'
import {recordReviewOnPaper, recordToldOnPaper} from '../../appraisal/appraisal.actions.ts'
import {appraisalSubject, seenForms} from '../../appraisal/appraisal.ts'
import {pathWith, signedPath, unitsOfOffice, waitingPath} from '../calibration.ts'
import {followsForms, noRoundPage, type Reading, readingOf} from '../round-read.ts'
import {recordedBy, type SignedStep} from '../step.ts'
import {signedFormsPage} from './signed-forms.page.ts'
import {pageSize} from './waiting.page.ts'
import {formsToSign} from './waiting.store.ts'

const signedForms = z.object({on: thaiDate(), forms: ticked()})

export function signedFormsRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: signedPath,
    show: (ctx, formState) => showSigned(ctx, deps, formState),
    submit: async (ctx) => {
      const {round, step} = await readingToSign(ctx, deps)
      if (!round) throw notFound()
      const {on, forms} = readForm(signedForms, ctx.state.body)
      const seen = seenForms(forms.join())
      await transact(deps, callerOf(ctx), async (tx) => {
        for (const {id, version} of seen)
          if (step === 'review') await recordReviewOnPaper(tx, id, {agrees: true, on, reason: null, version})
          else await recordToldOnPaper(tx, id, {signed: true, on, witness: null, reason: null, version})
      })
      return {
        location: pathWith(waitingPath, {round: round.id, step}),
        flash: {key: 'calibration.signed.said', values: {count: seen.length}},
      }
    },
  })
}

async function readingToSign(ctx: Ctx, deps: Deps): Promise<Reading & {step: SignedStep}> {
  const {ability} = ctx.state.caller
  const reading = await readingOf(ctx, deps, 'progress')
  const step = reading.asked.step === 'review' ? 'review' : 'acknowledge'
  if (!followsForms(ability) || !canSome(ability, recordedBy[step], appraisalSubject)) throw forbidden()
  return {...reading, step}
}

async function showSigned(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const reading = await readingToSign(ctx, deps)
  const {round, step} = reading
  if (!round) return show(ctx, deps, 'performance/calibration/none', noRoundPage('waiting', reading.reader))
  const {ability} = ctx.state.caller
  const {unit, after} = reading.asked
  const units = unit === null ? null : unitsOfOffice(await directoryFor(deps.db, ability), unit)
  const rows = await formsToSign(deps.db, ability, {roundId: round.id, step, units, after, limit: pageSize})
  show(ctx, deps, 'form', signedFormsPage(round, step, rows, formState, reading), formState.status)
}

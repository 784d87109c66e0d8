import {formatDay, fullName} from '#thai'
import {type FormState, formPage} from '#web'
import {appraisalsPath} from '../../round/round.ts'
import {pathWith, signedPath, waitingPath} from '../calibration.ts'
import type {Reading} from '../round-read.ts'
import type {FollowedRound} from '../rounds-followed.store.ts'
import type {SignedStep} from '../step.ts'
import type {FormToSign} from './waiting.store.ts'

/** The value of a tick box: the form with the version that was shown. */
const seenAs = ({id, version}: FormToSign) => `${id}.${version}`

/** `/appraisal/waiting/signed`: the forms on a page whose printed copies were signed. All are ticked to begin with. */
export function signedFormsPage(
  round: FollowedRound,
  step: SignedStep,
  rows: readonly FormToSign[],
  formState: FormState,
  {asked: params, reader}: Reading,
) {
  const {lang, today, t} = reader
  const fields = {round: round.id, step, unit: params.unit}
  const title = t(`calibration.signed.${step}.title`)
  const back = pathWith(waitingPath, fields)
  return formPage(
    {
      title,
      lead: t(`calibration.signed.${step}.lead`),
      verb: t('calibration.signed.submit'),
      above: [
        {label: t('appraisalRound.many'), href: appraisalsPath},
        {label: t(`calibration.progress.step.${step}`), href: back},
      ],
      action: pathWith(signedPath, {...fields, after: params.after}),
      back,
    },
    [
      {name: 'on', kind: 'date', label: step === 'review' ? 'appraisal.field.signedOn' : 'appraisal.field.on'},
      {
        name: 'forms',
        kind: 'checkboxes',
        label: `calibration.signed.${step}.forms`,
        options: rows.map((row) => ({
          value: seenAs(row),
          label: fullName(row),
          ...(row.positionTitle === null ? {} : {help: row.positionTitle}),
        })),
      },
    ],
    formState,
    t,
    {on: formatDay(today, lang, 'numeric'), forms: rows.map(seenAs)},
  )
}

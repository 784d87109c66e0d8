// HR puts right what was recorded of an interest or a change of post. A day that is emptied takes its step back.
import type {Deps} from '#core'
import {filesFor} from '#services/files'
import {removeScans, scanChoice, wrongScans} from '#services/from-paper'
import {correctionForm, correctionReason, field, formGroup, type Input, loadById, type Routes} from '#web'
import {problemAt} from '#web/fields'
import {agencyField, agencyOptions} from '../gift/gift.fields.ts'
import {dayProblems} from '../record-changes.ts'
import {interestFields} from './interest.fields.ts'
import {interests, postChanges} from './interest.store.ts'
import {interestPath, interestsOfPath, postChangePath, postChangeSubject} from './interest.ts'
import type {InterestTable, PostChangeTable} from './tables.ts'

const stepDay = field.actDay({optional: true})

const interestCorrectionFields = {
  ...interestFields,
  declaredOn: field.actDay(),
  givenUpOn: stepDay,
  remove: field.checkbox({optional: true}),
  reason: correctionReason,
}

const interestCorrection = interests.correction({
  action: 'correct',
  async apply(tx, interest, {remove, reason, ...input}: Input<typeof interestCorrectionFields>) {
    const changes = remove ? {withdrawnOn: tx.today} : input
    // all its fields, by which its disposal finds this event
    const after = interests.fieldsOf({...interest, ...changes})
    await interests.change(tx, interest, changes, remove ? 'removed' : 'changed', {after, reason})
  },
})

const postChangeCorrectionFields = {
  declaredOn: stepDay,
  naccToldOn: stepDay,
  naccLetter: field.text(120, {optional: true}),
  wrongScans,
  reason: correctionReason,
}

const postChangeCorrection = postChanges.correction({
  action: 'correct',
  async apply(tx, change, {reason, wrongScans, ...input}: Input<typeof postChangeCorrectionFields>) {
    await removeScans(tx, postChangeSubject, change.id, {wrongScans, reason})
    await postChanges.change(tx, change, {...input, naccLetter: input.naccToldOn && input.naccLetter}, 'corrected', {
      reason,
    })
  },
})

export function interestCorrectionRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  formGroup<InterestTable>(router, deps, {
    messages: 'interest',
    load: loadById(deps, interests, 'correct'),
    above: ({officialId}, t) => [{label: t('interest.many'), href: interestsOfPath(officialId)}],
  })('correction', {
    path: `${interestPath(':id')}/correction`,
    ...correctionForm(deps, interestCorrection),
    fields: interestCorrectionFields,
    adapt: async () => ({agencyId: agencyField(await agencyOptions(db))}),
    check: ({declaredOn, givenUpOn}) => [
      ...dayProblems('declaredOn', declaredOn, clock.today()),
      ...dayProblems('givenUpOn', givenUpOn, clock.today()),
    ],
  })
  formGroup<PostChangeTable>(router, deps, {
    messages: 'postChange',
    load: loadById(deps, postChanges, 'correct'),
    above: ({id, name}) => [{label: name, href: postChangePath(id)}],
  })('correction', {
    path: `${postChangePath(':id')}/correction`,
    ...correctionForm(deps, postChangeCorrection),
    fields: postChangeCorrectionFields,
    adapt: ({declaredOn, naccToldOn}) => ({
      ...(!declaredOn && {declaredOn: null}),
      ...(!naccToldOn && {naccToldOn: null, naccLetter: null}),
    }),
    widgets: async ({id}, t) => ({wrongScans: scanChoice(await filesFor(deps, postChangeSubject, id, t))}),
    check: ({declaredOn, naccToldOn, naccLetter}, {orderedOn}) => [
      ...dayProblems('declaredOn', declaredOn, clock.today(), orderedOn),
      ...dayProblems('naccToldOn', naccToldOn, clock.today(), orderedOn),
      ...(naccToldOn && naccLetter === null ? [problemAt('naccLetter', 'form.required')] : []),
    ],
  })
}

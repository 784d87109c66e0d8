// HR puts right what was recorded of an interest or a change of post. A day that is emptied takes its step back.
import type {Deps} from '#core'
import {filesFor} from '#services/files'
import {removeScans, scanChoice, wrongScans} from '#services/from-paper'
import {correctionReason, field, formGroup, loadById, type Routes} from '#web'
import {problemAt} from '#web/fields'
import {agencyField, agencyOptions} from '../gift/gift.fields.ts'
import {dayProblems} from '../record-changes.ts'
import {interestFields} from './interest.fields.ts'
import {interests, postChanges} from './interest.store.ts'
import {interestPath, interestsOfPath, postChangePath, postChangeSubject} from './interest.ts'
import type {InterestTable, PostChangeTable} from './tables.ts'

const stepDay = field.actDay({optional: true})

export function interestCorrectionRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  formGroup<InterestTable>(router, deps, {
    messages: 'interest',
    load: loadById(deps, interests, 'correct'),
    above: ({officialId}, t) => [{label: t('interest.many'), href: interestsOfPath(officialId)}],
  })('correction', {
    path: `${interestPath(':id')}/correction`,
    fields: {
      ...interestFields,
      declaredOn: field.actDay(),
      givenUpOn: stepDay,
      remove: field.checkbox({optional: true}),
      reason: correctionReason,
    },
    adapt: async () => ({agencyId: agencyField(await agencyOptions(db))}),
    values: (interest) => interest,
    version: ({version}) => version,
    check: ({declaredOn, givenUpOn}) => [
      ...dayProblems('declaredOn', declaredOn, clock.today()),
      ...dayProblems('givenUpOn', givenUpOn, clock.today()),
    ],
    async run(tx, {id}, {remove, reason, ...input}, {version}) {
      const interest = await interests.lockForUpdate(tx, id, 'correct', version)
      const changes = remove ? {withdrawnOn: tx.today} : input
      // all its fields, by which its disposal finds this event
      const after = interests.fieldsOf({...interest, ...changes})
      await interests.change(tx, interest, changes, remove ? 'removed' : 'changed', {after, reason})
    },
  })
  formGroup<PostChangeTable>(router, deps, {
    messages: 'postChange',
    load: loadById(deps, postChanges, 'correct'),
    above: ({id, name}) => [{label: name, href: postChangePath(id)}],
  })('correction', {
    path: `${postChangePath(':id')}/correction`,
    fields: {
      declaredOn: stepDay,
      naccToldOn: stepDay,
      naccLetter: field.text(120, {optional: true}),
      wrongScans,
      reason: correctionReason,
    },
    adapt: ({declaredOn, naccToldOn}) => ({
      ...(!declaredOn && {declaredOn: null}),
      ...(!naccToldOn && {naccToldOn: null, naccLetter: null}),
    }),
    widgets: async ({id}, t) => ({wrongScans: scanChoice(await filesFor(deps, postChangeSubject, id, t))}),
    values: (change) => change,
    version: ({version}) => version,
    check: ({declaredOn, naccToldOn, naccLetter}, {orderedOn}) => [
      ...dayProblems('declaredOn', declaredOn, clock.today(), orderedOn),
      ...dayProblems('naccToldOn', naccToldOn, clock.today(), orderedOn),
      ...(naccToldOn && naccLetter === null ? [problemAt('naccLetter', 'form.required')] : []),
    ],
    async run(tx, {id}, {reason, wrongScans, ...input}, {version}) {
      const change = await postChanges.lockForUpdate(tx, id, 'correct', version)
      await removeScans(tx, postChangeSubject, id, {wrongScans, reason})
      await postChanges.change(tx, change, {...input, naccLetter: input.naccToldOn && input.naccLetter}, 'corrected', {
        reason,
      })
    },
  })
}

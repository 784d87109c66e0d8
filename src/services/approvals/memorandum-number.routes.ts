// The form in which the submitting office records the registry number of its memorandum.
import type {Deps} from '#core'
import {forbidden} from '#lib'
import {listDuplicateRegistryNumberQuestions} from '#services/documents'
import {type Ctx, field} from '#web'
import {buildFieldError} from '#web/fields'
import {decisionPath} from './decision.ts'
import {readMemorandumNumber, recordMemorandumNumber} from './memorandum-number.ts'
import {loadMemorandumRequest, type RequestForms} from './request-forms.ts'

export function memorandumNumberRoutes(form: RequestForms, deps: Deps): void {
  form('number', {
    path: `${decisionPath(':id')}/number`,
    async load(ctx: Ctx) {
      const decision = await loadMemorandumRequest(ctx, deps)
      if (!decision.isOwn) throw forbidden()
      return {decision, stored: await readMemorandumNumber(deps, deps.db, decision)}
    },
    fields: {
      letter: field.text(120, {label: 'original.field.letter', help: 'original.help.letter', optional: true}),
      reason: field.text(500, {label: 'original.field.reason', optional: true}),
    },
    widgets: ({stored}) => (stored.letter ? {reason: {optional: false}} : {letter: {optional: false}, reason: null}),
    values: ({stored}) => ({letter: stored.letter}),
    version: ({stored}) => stored.version,
    check(input, {stored}) {
      const required = stored.letter ? 'reason' : 'letter'
      return input[required] === null ? [buildFieldError(required, 'form.required')] : []
    },
    questions: ({decision, stored}, {letter}) =>
      listDuplicateRegistryNumberQuestions(deps.db, letter, decision.proposedOn, stored.document),
    run: (tx, {decision}, input, {version}) => recordMemorandumNumber(tx, deps, decision.id, {...input, version}),
  })
}
